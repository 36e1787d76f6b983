//! The rules for one type, such as those in `(buf.validate.field).string`.

use counterpart_core::formats::re2;
use counterpart_diagnostic::{Diagnostic, codes};
use counterpart_model::rpc::{Field, Literal, Rule, RuleGroup, Scalar};
use prost_reflect::{DynamicMessage, FieldDescriptor, Value};

use super::choice;
use super::field::group_of;
use super::findings::{Findings, Gap};
use crate::lower::value_kind;

/// What a rule is set to.
#[derive(Clone, Copy)]
enum Argument {
    /// `true` to enable it.
    Flag,
    Size,
    /// A value of the field's type.
    One,
    Several,
    Pattern,
    Duration,
}

/// Names of rules, separated by spaces.
type Names = &'static str;

const STRING_FORMATS: Names = "email hostname ip ipv4 ipv6 uri uri_ref address uuid tuuid \
                               ip_with_prefixlen ipv4_with_prefixlen ipv6_with_prefixlen \
                               ip_prefix ipv4_prefix ipv6_prefix host_and_port ulid protobuf_fqn \
                               protobuf_dot_fqn";
const ORDER: (Argument, Names) = (Argument::One, "const lt lte gt gte");
const LISTS: (Argument, Names) = (Argument::Several, "in not_in");

/// The standard rules. Each has a counterpart of the same name in `counterpart_grpc::validation`.
fn known_rules(group: RuleGroup) -> &'static [(Argument, Names)] {
    match group {
        RuleGroup::Scalar(Scalar::String) => &[
            (Argument::One, "const prefix suffix contains not_contains"),
            (Argument::Size, "len min_len max_len len_bytes min_bytes max_bytes"),
            (Argument::Pattern, "pattern"),
            (Argument::Flag, STRING_FORMATS),
            LISTS,
        ],
        RuleGroup::Scalar(Scalar::Bytes) => &[
            (Argument::One, "const prefix suffix contains"),
            (Argument::Size, "len min_len max_len"),
            (Argument::Pattern, "pattern"),
            (Argument::Flag, "ip ipv4 ipv6 uuid"),
            LISTS,
        ],
        RuleGroup::Scalar(Scalar::Bool) => &[(Argument::One, "const")],
        RuleGroup::Scalar(Scalar::Float | Scalar::Double) => {
            &[ORDER, LISTS, (Argument::Flag, "finite")]
        }
        RuleGroup::Scalar(_) | RuleGroup::Duration => &[ORDER, LISTS],
        RuleGroup::Timestamp => {
            &[ORDER, (Argument::Flag, "lt_now gt_now"), (Argument::Duration, "within")]
        }
        RuleGroup::Enum => &[(Argument::One, "const"), (Argument::Flag, "defined_only"), LISTS],
        RuleGroup::Repeated => {
            &[(Argument::Size, "min_items max_items"), (Argument::Flag, "unique")]
        }
        RuleGroup::Map => &[(Argument::Size, "min_pairs max_pairs")],
        RuleGroup::Any => &[LISTS],
        RuleGroup::FieldMask => &[(Argument::One, "const"), LISTS],
    }
}

pub(super) struct GroupReader<'a> {
    pub(super) group: RuleGroup,
    pub(super) given: &'a DynamicMessage,
    pub(super) field: &'a Field,
    pub(super) descriptor: &'a FieldDescriptor,
    pub(super) findings: &'a mut Findings,
}

impl GroupReader<'_> {
    pub(super) fn read(mut self) -> Vec<Rule> {
        let span = self.field.origin.span;
        let mut rules = Vec::new();
        for (option, value) in self.given.fields() {
            let rule = match option.name() {
                // These check nothing, or are read with other rules.
                "example" | "strict" | "items" | "keys" | "values" => continue,
                "well_known_regex" => {
                    self.header(&choice(&option.kind(), value).unwrap_or_default())
                }
                name => self.rule(name, value),
            };
            match rule {
                Outcome::Rule(name, arguments) => {
                    rules.push(Rule { group: self.group, name, arguments });
                }
                Outcome::Nothing => {}
                Outcome::Unknown => {
                    self.findings.gap(
                        Gap::Unknown(format!("{}.{}", self.group.word(), option.name())),
                        span,
                    );
                }
            }
        }
        join_bounds(&mut rules);
        rules
    }

    fn rule(&mut self, name: &str, value: &Value) -> Outcome {
        let mut known = known_rules(self.group)
            .iter()
            .flat_map(|(kind, names)| names.split(' ').map(|name| (*kind, name)));
        let Some((argument, name)) = known.find(|(_, known)| *known == name) else {
            return Outcome::Unknown;
        };
        let literal = match (argument, value) {
            (Argument::Flag, Value::Bool(false)) => return Outcome::Nothing,
            (Argument::Flag, Value::Bool(true)) => return self.flag(name),
            (Argument::Pattern, Value::String(pattern)) => return self.pattern(pattern),
            (Argument::Size, Value::U64(size)) => Some(Literal::Integer((*size).into())),
            (Argument::Duration, _) => literal(RuleGroup::Duration, value),
            (Argument::One, Value::Message(mask)) if self.group == RuleGroup::FieldMask => {
                mask.get_field_by_name("paths").and_then(|paths| list(self.group, &paths))
            }
            (Argument::One, _) if self.group != RuleGroup::FieldMask => literal(self.group, value),
            (Argument::Several, _) => list(self.group, value),
            _ => None,
        };
        literal.map_or(Outcome::Unknown, |literal| Outcome::Rule(name, vec![literal]))
    }

    fn flag(&mut self, name: &'static str) -> Outcome {
        match name {
            "defined_only" => Outcome::Rule(name, vec![defined_numbers(self.descriptor)]),
            "unique"
                if !matches!(
                    group_of(&self.field.kind),
                    Some(RuleGroup::Scalar(_) | RuleGroup::Enum)
                ) =>
            {
                let message = format!(
                    "`unique` does not apply to messages (field `{}`)",
                    self.field.origin.pointer
                );
                let diagnostic = Diagnostic::error(codes::proto::RULE_TYPE, message);
                self.findings.error(
                    diagnostic.at(self.field.origin.span, "this field").help("remove the rule"),
                );
                Outcome::Nothing
            }
            _ => Outcome::Rule(name, Vec::new()),
        }
    }

    fn pattern(&mut self, original: &str) -> Outcome {
        match translate(original) {
            Ok(translated) => Outcome::Rule(
                "pattern",
                vec![Literal::Pattern { original: original.to_owned(), translated }],
            ),
            Err(reason) => {
                let message =
                    format!("invalid pattern on `{}`: {reason}", self.field.origin.pointer);
                let diagnostic = Diagnostic::error(codes::proto::RULE_PATTERN, message)
                    .at(self.field.origin.span, "this field");
                self.findings.error(
                    diagnostic.help("use RE2 syntax: https://github.com/google/re2/wiki/Syntax"),
                );
                Outcome::Nothing
            }
        }
    }

    fn header(&self, choice: &str) -> Outcome {
        let is_loose = self
            .given
            .fields()
            .any(|(option, value)| option.name() == "strict" && value.as_bool() == Some(false));
        let name = match (choice, is_loose) {
            _ if self.group != RuleGroup::Scalar(Scalar::String) => return Outcome::Unknown,
            ("KNOWN_REGEX_UNSPECIFIED", _) => return Outcome::Nothing,
            ("KNOWN_REGEX_HTTP_HEADER_NAME", false) => "header_name",
            ("KNOWN_REGEX_HTTP_HEADER_NAME", true) => "loose_header_name",
            ("KNOWN_REGEX_HTTP_HEADER_VALUE", false) => "header_value",
            ("KNOWN_REGEX_HTTP_HEADER_VALUE", true) => "loose_header_value",
            _ => return Outcome::Unknown,
        };
        Outcome::Rule(name, Vec::new())
    }
}

enum Outcome {
    Rule(&'static str, Vec<Literal>),
    /// The rule is disabled, or an error was reported.
    Nothing,
    Unknown,
}

fn translate(pattern: &str) -> Result<String, String> {
    let translated = re2::translate(pattern)?;
    match regex_syntax::parse(&translated) {
        Ok(_) => Ok(translated),
        Err(regex_syntax::Error::Parse(error)) => Err(error.kind().to_string()),
        Err(regex_syntax::Error::Translate(error)) => Err(error.kind().to_string()),
        Err(error) => Err(error.to_string()),
    }
}

/// Replaces a lower and an upper bound by one rule.
fn join_bounds(rules: &mut Vec<Rule>) {
    for joined in ["gt_lt", "gt_lte", "gte_lt", "gte_lte"] {
        let position = |name: &str| rules.iter().position(|rule| rule.name == name);
        let Some((lower, upper)) =
            joined.split_once('_').and_then(|(lower, upper)| position(lower).zip(position(upper)))
        else {
            continue;
        };
        let mut bound = std::mem::take(&mut rules[upper].arguments);
        rules[lower].name = joined;
        rules[lower].arguments.append(&mut bound);
        rules.remove(upper);
    }
}

/// The sorted numbers of the enum of a field, or of its items or values.
fn defined_numbers(field: &FieldDescriptor) -> Literal {
    let kind = value_kind(field);
    let values = kind.as_enum().into_iter().flat_map(prost_reflect::EnumDescriptor::values);
    let numbers: std::collections::BTreeSet<i32> = values.map(|value| value.number()).collect();
    Literal::List(numbers.into_iter().map(|number| Literal::Integer(number.into())).collect())
}

fn list(group: RuleGroup, value: &Value) -> Option<Literal> {
    value
        .as_list()?
        .iter()
        .map(|item| literal(group, item))
        .collect::<Option<_>>()
        .map(Literal::List)
}

/// Returns `None` if `validate.proto` declares another type than the runtime expects.
fn literal(group: RuleGroup, value: &Value) -> Option<Literal> {
    let seconds = || value.as_message()?.get_field_by_name("seconds")?.as_i64();
    let nanos = || value.as_message()?.get_field_by_name("nanos")?.as_i32();
    let scalar = match group {
        RuleGroup::Scalar(scalar) => scalar,
        RuleGroup::Enum => Scalar::Int32,
        RuleGroup::Any | RuleGroup::FieldMask => Scalar::String,
        RuleGroup::Duration => {
            return Some(Literal::Duration { seconds: seconds()?, nanos: nanos()? });
        }
        RuleGroup::Timestamp => {
            return Some(Literal::Timestamp { seconds: seconds()?, nanos: nanos()? });
        }
        RuleGroup::Repeated | RuleGroup::Map => return None,
    };
    Some(match scalar {
        Scalar::Double => Literal::Double(value.as_f64()?),
        Scalar::Float => Literal::Float(value.as_f32()?),
        Scalar::Int32 | Scalar::Sint32 | Scalar::Sfixed32 => {
            Literal::Integer(value.as_i32()?.into())
        }
        Scalar::Int64 | Scalar::Sint64 | Scalar::Sfixed64 => {
            Literal::Integer(value.as_i64()?.into())
        }
        Scalar::Uint32 | Scalar::Fixed32 => Literal::Integer(value.as_u32()?.into()),
        Scalar::Uint64 | Scalar::Fixed64 => Literal::Integer(value.as_u64()?.into()),
        Scalar::Bool => Literal::Bool(value.as_bool()?),
        Scalar::String => Literal::Text(value.as_str()?.to_owned()),
        Scalar::Bytes => Literal::Bytes(value.as_bytes()?.to_vec()),
    })
}
