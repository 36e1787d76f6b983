//! The checks of one field.

use counterpart_model::rpc::{
    Cardinality, Field, FieldKind, FieldRules, Message, Nested, RuleGroup, Scalar, ValueRules,
    primitive_type,
};

use super::rule::{self, pascal};
use super::{cel, is_missing};
use crate::patterns::Patterns;
use crate::print::{Sheet, literal};
use crate::rpc::rust_type;

pub(super) struct FieldPrinter<'a> {
    pub(super) message: &'a Message,
    pub(super) field: &'a Field,
    pub(super) patterns: &'a mut Patterns,
    pub(super) sheet: &'a mut Sheet,
}

/// The part of a field that `value` is. The runtime's `Subject` has variants of these names.
#[derive(Debug, Clone, Copy)]
enum Part {
    Field,
    Key,
    Element,
}

impl FieldPrinter<'_> {
    pub(super) fn print(mut self, rules: &FieldRules) {
        self.sheet.open_unbroken(format!("at.field({}, |at| {{", self.description(rules)));
        if let Some(requirement) = rules.required {
            let condition = is_missing(&is_absent(self.message, self.field), requirement);
            self.sheet.line(format!("if {condition} {{ return at.missing(); }}"));
        }
        if rules.checks_value() {
            self.sheet.line(self.binding());
            let kind = &self.field.kind;
            self.value(Part::Field, kind, &rules.value);
            if let Cardinality::Map(key) = self.field.cardinality {
                self.elements(Part::Key, &FieldKind::Scalar(key), &rules.keys);
            }
            self.elements(Part::Element, kind, &rules.elements);
        }
        self.sheet.close("});");
    }

    fn description(&self, rules: &FieldRules) -> String {
        let kind = match &self.field.kind {
            FieldKind::Scalar(scalar) => pascal(scalar.word()),
            FieldKind::Enum(_) => "Enum".to_owned(),
            FieldKind::Message(_) => if rules.is_group { "Group" } else { "Message" }.to_owned(),
        };
        let name = literal::string(&self.field.name.wire);
        let mut description = format!("Field::new({}, {name}, Type::{kind})", self.field.number);
        if let Cardinality::Map(key) = self.field.cardinality {
            description.push_str(&format!(".by_key(Type::{})", pascal(key.word())));
        }
        if self.field.secret {
            description.push_str(".secret()");
        }
        description
    }

    /// Defines `value`, or returns if the field is unset.
    fn binding(&self) -> String {
        match Storage::of(self.message, self.field) {
            Storage::Plain(place) => format!("let value = &{place};"),
            Storage::Optional(place) => format!("let Some(value) = &{place} else {{ return }};"),
            Storage::Variant { place, variant } => {
                format!("let Some({variant}(value)) = &{place} else {{ return }};")
            }
        }
    }

    fn value(&mut self, part: Part, kind: &FieldKind, rules: &ValueRules) {
        let primitive = self.primitive_to_unwrap(kind);
        if let Some(primitive) = primitive
            && rules.rules.iter().any(|rule| matches!(rule.group, RuleGroup::Scalar(_)))
        {
            self.sheet.line(format!("let value = &unwrapped::<{primitive}>(value);"));
        }
        if rules.skip_zero {
            self.sheet.line("if is_zero(value) { return; }");
        }
        for rule in &rules.rules {
            match primitive.filter(|_| rule.name == "unique") {
                Some(primitive) => self.sheet.line(format!(
                    "at.unique(&value.iter().map(|item| \
                     unwrapped::<{primitive}>(item)).collect::<Vec<_>>());"
                )),
                None => self.sheet.code(rule::call(rule, self.patterns)),
            }
        }
        self.expressions(part, kind, rules);
        let message = match kind {
            // With the type, a `Box` around the value is dereferenced.
            FieldKind::Message(name) if !rust_type::is_generated(name) => {
                format!("&Extern::<{}>(value)", name.rust)
            }
            _ => "value".to_owned(),
        };
        match rules.nested {
            Some(Nested::Whole) => self.sheet.line(format!("at.message({message});")),
            Some(Nested::Partial) => self.sheet.line(format!("at.partial_message({message});")),
            None => {}
        }
    }

    fn expressions(&mut self, part: Part, kind: &FieldKind, rules: &ValueRules) {
        let single = if matches!(kind, FieldKind::Message(_)) { "message" } else { "scalar" };
        let input = match (part, &self.field.cardinality) {
            (Part::Field, Cardinality::Repeated) => format!("list(value, Input::{single})"),
            (Part::Field, Cardinality::Map(_)) => format!("map(value, Input::{single})"),
            _ => format!("{single}(value)"),
        };
        let message = literal::string(&self.message.name.wire);
        let subject = format!("{part:?}({message}, {})", self.field.number);
        cel::print_check(&rules.expressions, &subject, &input, self.sheet);
    }

    /// The type inside a wrapper such as `Int32Value`, if the field can have the wrapper as a
    /// struct.
    fn primitive_to_unwrap(&self, kind: &FieldKind) -> Option<&'static str> {
        let FieldKind::Message(wrapper) = kind else { return None };
        let is_in_other_crate = !rust_type::is_generated(&self.message.name);
        primitive_type(&wrapper.wire)
            .filter(|primitive| is_in_other_crate || wrapper.rust != *primitive)
    }

    fn elements(&mut self, part: Part, kind: &FieldKind, rules: &ValueRules) {
        let call = match (part, &self.field.cardinality) {
            (Part::Key, _) => "at.keys(value.keys()",
            (_, Cardinality::Map(_)) => "at.values(value",
            _ => "at.items(value",
        };
        if !rules.is_empty() {
            self.sheet.open_unbroken(format!("{call}, |at, value| {{"));
            self.value(part, kind, rules);
            self.sheet.close("});");
        }
    }
}

/// A condition that is true if a field is unset.
pub(super) fn is_absent(message: &Message, field: &Field) -> String {
    let has_length = matches!(field.kind, FieldKind::Scalar(Scalar::String | Scalar::Bytes))
        || matches!(field.cardinality, Cardinality::Repeated | Cardinality::Map(_));
    match Storage::of(message, field) {
        Storage::Plain(_) if field.cardinality == Cardinality::Required => "false".to_owned(),
        Storage::Plain(place) if has_length => format!("{place}.is_empty()"),
        Storage::Plain(place) => format!("is_zero(&{place})"),
        Storage::Optional(place) => format!("{place}.is_none()"),
        Storage::Variant { place, variant } => format!("!matches!({place}, Some({variant}(_)))"),
    }
}

/// The expression for a field of the checked message.
pub(super) fn place(message: &Message, field: &str) -> String {
    if rust_type::is_generated(&message.name) {
        format!("self.{field}")
    } else {
        format!("self.0.{field}")
    }
}

/// Where prost keeps the value of a field.
enum Storage {
    Plain(String),
    Optional(String),
    Variant { place: String, variant: String },
}

impl Storage {
    fn of(message: &Message, field: &Field) -> Self {
        if let Some(oneof) = field.oneof.and_then(|index| message.oneofs.get(index)) {
            let module = if rust_type::is_generated(&message.name) { "types::" } else { "" };
            let variant = format!("{module}{}::{}", oneof.rust, field.variant);
            return Self::Variant { place: place(message, &oneof.name.rust), variant };
        }
        let place = place(message, &field.name.rust);
        match (&field.cardinality, &field.kind) {
            (Cardinality::Optional, _) | (Cardinality::Implicit, FieldKind::Message(_)) => {
                Self::Optional(place)
            }
            _ => Self::Plain(place),
        }
    }
}
