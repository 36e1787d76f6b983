//! The option `(buf.validate.field)`.

use counterpart_diagnostic::{Diagnostic, codes};
use counterpart_model::rpc::{
    Cardinality, Field, FieldKind, FieldRules, Nested, Requirement, RuleGroup, Scalar, ValueRules,
};
use prost_reflect::{DynamicMessage, FieldDescriptor, Value};

use super::cel::{CelReader, Subject};
use super::choice;
use super::findings::{Findings, Gap};
use super::standard::GroupReader;
use crate::lower::Lowering;
use crate::options::option;

/// When the rules of a value are skipped.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Ignore {
    Never,
    IfUnset,
    /// Also if a field with presence is set to zero. Removed in protovalidate 1.0.
    IfZero,
    Always,
}

/// One `buf.validate.FieldRules`: that of a field, or that of its items, keys or values.
struct Options<'o> {
    given: Option<&'o DynamicMessage>,
    subject: Subject<'o>,
    required: bool,
    ignore: Ignore,
    /// The name and the value of a field such as `string`.
    typed: Option<(String, &'o DynamicMessage)>,
}

pub(super) struct FieldReader<'a> {
    pub(super) lowering: &'a Lowering<'a>,
    pub(super) field: &'a Field,
    pub(super) descriptor: &'a FieldDescriptor,
    pub(super) findings: &'a mut Findings,
}

impl FieldReader<'_> {
    /// `ignore` applies unless the field specifies its own.
    pub(super) fn read(mut self, ignore: Ignore) -> FieldRules {
        self.findings.legacy(&self.descriptor.options(), self.field.origin.span);
        let given = option(&self.descriptor.options(), "buf.validate.field");
        let descriptor = self.descriptor;
        let options = self.options(given.as_ref(), Subject::Field(descriptor), ignore);
        let mut rules = FieldRules::default();
        if options.ignore == Ignore::Always {
            return rules;
        }
        // prost cannot tell whether a field with the label `required` was sent.
        let can_be_unset = self.field.cardinality != Cardinality::Required;
        rules.required = (options.required && can_be_unset).then_some(Requirement::Always);
        let kind = &self.field.kind;
        match self.field.cardinality {
            Cardinality::Repeated => {
                rules.value =
                    self.value(&options, Some(RuleGroup::Repeated), &self.field.written());
                rules.elements =
                    self.element(inner(&options, "items"), Subject::Element(descriptor), kind);
            }
            Cardinality::Map(key) => {
                rules.value = self.value(&options, Some(RuleGroup::Map), &self.field.written());
                let key = FieldKind::Scalar(key);
                rules.keys = self.element(inner(&options, "keys"), Subject::Key(descriptor), &key);
                rules.elements =
                    self.element(inner(&options, "values"), Subject::Element(descriptor), kind);
            }
            Cardinality::Implicit | Cardinality::Optional | Cardinality::Required => {
                rules.value = self.single(&options, kind);
                rules.value.skip_zero &=
                    !self.descriptor.supports_presence() || options.ignore == Ignore::IfZero;
            }
        }
        rules
    }

    /// An element is never absent, so `required` has no effect on it.
    fn element(
        &mut self,
        given: Option<&DynamicMessage>,
        subject: Subject<'_>,
        kind: &FieldKind,
    ) -> ValueRules {
        let options = self.options(given, subject, Ignore::Never);
        if options.ignore == Ignore::Always {
            ValueRules::default()
        } else {
            self.single(&options, kind)
        }
    }

    fn single(&mut self, options: &Options<'_>, kind: &FieldKind) -> ValueRules {
        let nested = matches!(kind, FieldKind::Message(_)).then_some(Nested::Whole);
        ValueRules { nested, ..self.value(options, group_of(kind), &kind.to_string()) }
    }

    /// `written` is the type of the value, for messages.
    fn value(
        &mut self,
        options: &Options<'_>,
        group: Option<RuleGroup>,
        written: &str,
    ) -> ValueRules {
        let mut value =
            ValueRules { skip_zero: options.ignore != Ignore::Never, ..ValueRules::default() };
        if let Some(given) = options.given {
            value.expressions = self.cel(options.subject).listed(given);
        }

        let Some((name, given)) = &options.typed else { return value };
        match group.filter(|group| group.word() == name) {
            Some(group) => {
                value.expressions.extend(self.cel(options.subject).predefined(group, given));
                let field = self.field;
                let descriptor = self.descriptor;
                value.rules =
                    GroupReader { group, given, field, descriptor, findings: self.findings }.read();
            }
            None => self.misfit(name, group, written),
        }
        value
    }

    fn cel<'r>(&'r mut self, subject: Subject<'r>) -> CelReader<'r> {
        let span = self.field.origin.span;
        CelReader { lowering: self.lowering, subject, span, findings: self.findings }
    }

    fn misfit(&mut self, given: &str, expected: Option<RuleGroup>, written: &str) {
        let message = format!(
            "`{given}` rules do not apply to `{written}` (field `{}`)",
            self.field.origin.pointer
        );
        let help = match expected {
            Some(RuleGroup::Repeated) => {
                "use `repeated` rules, and put per-item rules in `repeated.items`".to_owned()
            }
            Some(RuleGroup::Map) => {
                "use `map` rules, and put per-entry rules in `map.keys` and `map.values`".to_owned()
            }
            Some(group) => format!("use `{}` rules", group.word()),
            None => "put the rules on the fields of that message".to_owned(),
        };
        let diagnostic = Diagnostic::error(codes::proto::RULE_TYPE, message);
        self.findings.error(diagnostic.at(self.field.origin.span, "this field").help(help));
    }

    fn options<'o>(
        &mut self,
        given: Option<&'o DynamicMessage>,
        subject: Subject<'o>,
        ignore: Ignore,
    ) -> Options<'o> {
        let mut options = Options { given, subject, required: false, ignore, typed: None };
        let span = self.field.origin.span;
        for (field, value) in given.into_iter().flat_map(DynamicMessage::fields) {
            match (field.name(), value) {
                ("required", Value::Bool(required)) => options.required = *required,
                ("ignore", _) => {
                    options.ignore = self.ignore(&choice(&field.kind(), value).unwrap_or_default());
                }
                // The predecessors of `ignore`.
                ("skipped", Value::Bool(true)) => options.ignore = Ignore::Always,
                ("ignore_empty", Value::Bool(true)) if options.ignore != Ignore::Always => {
                    options.ignore = Ignore::IfUnset;
                }
                ("skipped" | "ignore_empty", _) => {}
                ("cel" | "cel_expression", _) => {
                    self.findings.expressions(&self.field.origin.pointer, value);
                }
                (name, Value::Message(typed)) if is_group(name) => {
                    options.typed = Some((name.to_owned(), typed));
                }
                (name, _) => self.findings.gap(Gap::Unknown(name.to_owned()), span),
            }
        }
        options
    }

    fn ignore(&mut self, name: &str) -> Ignore {
        let has_default = self.descriptor.field_descriptor_proto().default_value.is_some();
        match name {
            "IGNORE_UNSPECIFIED" => Ignore::Never,
            "IGNORE_IF_ZERO_VALUE" | "IGNORE_IF_UNPOPULATED" | "IGNORE_EMPTY" => Ignore::IfUnset,
            "IGNORE_IF_DEFAULT_VALUE" | "IGNORE_DEFAULT" if !has_default => Ignore::IfZero,
            "IGNORE_ALWAYS" => Ignore::Always,
            // Checking the other rules could reject values that this one permits.
            _ => {
                self.findings.gap(Gap::Unknown(format!("ignore = {name}")), self.field.origin.span);
                Ignore::Always
            }
        }
    }
}

/// The rules of the items, keys or values.
fn inner<'o>(options: &Options<'o>, name: &str) -> Option<&'o DynamicMessage> {
    options.typed.as_ref()?.1.fields().find(|(field, _)| field.name() == name)?.1.as_message()
}

fn is_group(name: &str) -> bool {
    let groups = "float double int32 int64 uint32 uint64 sint32 sint64 fixed32 fixed64 sfixed32 \
                  sfixed64 bool string bytes enum repeated map any duration timestamp field_mask";
    groups.split(' ').any(|group| group == name)
}

/// The rules that fit a single value.
pub(super) fn group_of(kind: &FieldKind) -> Option<RuleGroup> {
    let name = match kind {
        FieldKind::Scalar(scalar) => return Some(RuleGroup::Scalar(*scalar)),
        FieldKind::Enum(_) => return Some(RuleGroup::Enum),
        FieldKind::Message(name) => name.wire.strip_prefix("google.protobuf.")?,
    };
    Some(match name {
        "Any" => RuleGroup::Any,
        "Duration" => RuleGroup::Duration,
        "Timestamp" => RuleGroup::Timestamp,
        "FieldMask" => RuleGroup::FieldMask,
        "BoolValue" => RuleGroup::Scalar(Scalar::Bool),
        "BytesValue" => RuleGroup::Scalar(Scalar::Bytes),
        "DoubleValue" => RuleGroup::Scalar(Scalar::Double),
        "FloatValue" => RuleGroup::Scalar(Scalar::Float),
        "Int32Value" => RuleGroup::Scalar(Scalar::Int32),
        "Int64Value" => RuleGroup::Scalar(Scalar::Int64),
        "StringValue" => RuleGroup::Scalar(Scalar::String),
        "UInt32Value" => RuleGroup::Scalar(Scalar::Uint32),
        "UInt64Value" => RuleGroup::Scalar(Scalar::Uint64),
        _ => return None,
    })
}
