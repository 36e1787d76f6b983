//! The checks for a single field.

use counterpart_model::rpc::{
    Cardinality, Field, FieldKind, FieldRules, Message, Nested, RuleGroup, Scalar, ValueRules,
    primitive_type,
};

use super::rule::{self, pascal};
use super::{cel, is_missing};
use crate::context::patterns::Patterns;
use crate::print::{Sheet, literal, template};
use crate::rpc::rust_type;

pub(super) struct FieldPrinter<'a> {
    pub(super) message: &'a Message,
    pub(super) field: &'a Field,
    pub(super) patterns: &'a mut Patterns,
    pub(super) sheet: &'a mut Sheet,
}

/// The part of a field that `value` refers to. The names match the runtime's `Subject` variants.
#[derive(Debug, Clone, Copy)]
enum Part {
    Field,
    Key,
    Element,
}

impl FieldPrinter<'_> {
    pub(super) fn print(mut self, rules: &FieldRules) {
        let field = self.runtime_field(rules);
        template!(
            self.sheet,
            "
            at.field({field}, |at| {{
                {presence_check}
                {content_checks}
            }});
            ",
            presence_check => if let Some(requirement) = rules.required {
                let is_missing = is_missing(&is_absent(self.message, self.field), requirement);
                self.sheet.line(format!("if {is_missing} {{ return at.missing(); }}"));
            },
            content_checks => if rules.checks_value() {
                self.print_content_checks(rules);
            },
        );
    }

    /// Prints the checks for the field as a whole, then for its keys and elements.
    fn print_content_checks(&mut self, rules: &FieldRules) {
        let kind = &self.field.kind;
        self.sheet.line(self.value_binding());
        self.print_value_checks(Part::Field, kind, &rules.value);
        if let Cardinality::Map(key) = self.field.cardinality {
            self.print_loop(Part::Key, &FieldKind::Scalar(key), &rules.keys);
        }
        self.print_loop(Part::Element, kind, &rules.elements);
    }

    /// Returns an expression such as `Field::new(1, "name", Type::String)`.
    fn runtime_field(&self, rules: &FieldRules) -> String {
        let kind = match &self.field.kind {
            FieldKind::Scalar(scalar) => pascal(scalar.word()),
            FieldKind::Enum(_) => "Enum".to_owned(),
            FieldKind::Message(_) => if rules.is_group { "Group" } else { "Message" }.to_owned(),
        };
        let name = literal::string(&self.field.name.wire);
        let number = self.field.number;
        let secret = if self.field.secret { ".secret()" } else { "" };

        if let Cardinality::Map(key) = self.field.cardinality {
            let key = pascal(key.word());
            format!("Field::new({number}, {name}, Type::{kind}).by_key(Type::{key}){secret}")
        } else {
            format!("Field::new({number}, {name}, Type::{kind}){secret}")
        }
    }

    /// Returns the `let value` statement, which skips the remaining checks if the field is unset.
    fn value_binding(&self) -> String {
        match Storage::of(self.message, self.field) {
            Storage::Plain(place) => format!("let value = &{place};"),
            Storage::Optional(place) => format!("let Some(value) = &{place} else {{ return }};"),
            Storage::Variant { place, variant } => {
                format!("let Some({variant}(value)) = &{place} else {{ return }};")
            }
        }
    }

    /// Prints a statement for each rule on `value`, such as `at.string(value, Text::MinLen(3));`.
    fn print_value_checks(&mut self, part: Part, kind: &FieldKind, rules: &ValueRules) {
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
                None => self.sheet.code(rule::check_statement(rule, self.patterns)),
            }
        }
        self.print_cel_check(part, kind, rules);
        let message = match kind {
            // Naming the type lets deref coercion remove a `Box` around the value.
            FieldKind::Message(name) if !rust_type::is_generated(name) => {
                let ty = &name.rust;
                format!("&Extern::<{ty}>(value)")
            }
            _ => "value".to_owned(),
        };
        match rules.nested {
            Some(Nested::Whole) => self.sheet.line(format!("at.message({message});")),
            Some(Nested::Partial) => self.sheet.line(format!("at.partial_message({message});")),
            None => {}
        }
    }

    fn print_cel_check(&mut self, part: Part, kind: &FieldKind, rules: &ValueRules) {
        let single = if matches!(kind, FieldKind::Message(_)) { "message" } else { "scalar" };
        let input = match (part, &self.field.cardinality) {
            (Part::Field, Cardinality::Repeated) => format!("list(value, Input::{single})"),
            (Part::Field, Cardinality::Map(_)) => format!("map(value, Input::{single})"),
            _ => format!("{single}(value)"),
        };
        let message = literal::string(&self.message.name.wire);
        let number = self.field.number;
        let subject = format!("{part:?}({message}, {number})");
        cel::print_check(&rules.expressions, &subject, &input, self.sheet);
    }

    /// Returns the primitive in a wrapper such as `Int32Value`, if the field may store the wrapper
    /// as a struct.
    fn primitive_to_unwrap(&self, kind: &FieldKind) -> Option<&'static str> {
        let FieldKind::Message(wrapper) = kind else { return None };
        let is_in_other_crate = !rust_type::is_generated(&self.message.name);
        primitive_type(&wrapper.wire)
            .filter(|primitive| is_in_other_crate || wrapper.rust != *primitive)
    }

    /// Prints the checks for each map key, map value or list item, if there are any.
    fn print_loop(&mut self, part: Part, kind: &FieldKind, rules: &ValueRules) {
        if rules.is_empty() {
            return;
        }

        let (for_each, collection) = match (part, &self.field.cardinality) {
            (Part::Key, _) => ("keys", "value.keys()"),
            (_, Cardinality::Map(_)) => ("values", "value"),
            _ => ("items", "value"),
        };
        template!(
            self.sheet,
            "
            at.{for_each}({collection}, |at, value| {{
                {checks}
            }});
            ",
            checks => self.print_value_checks(part, kind, rules),
        );
    }
}

/// Returns a condition that holds if a field is unset.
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

/// Returns the expression that accesses a field of the message being checked.
pub(super) fn place(message: &Message, field: &str) -> String {
    if rust_type::is_generated(&message.name) {
        format!("self.{field}")
    } else {
        format!("self.0.{field}")
    }
}

/// How prost stores a field's value.
enum Storage {
    Plain(String),
    Optional(String),
    Variant { place: String, variant: String },
}

impl Storage {
    fn of(message: &Message, field: &Field) -> Self {
        if let Some(oneof) = field.oneof.and_then(|index| message.oneofs.get(index)) {
            let module = if rust_type::is_generated(&message.name) { "types::" } else { "" };
            let ty = &oneof.rust;
            let name = &field.variant;
            let variant = format!("{module}{ty}::{name}");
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
