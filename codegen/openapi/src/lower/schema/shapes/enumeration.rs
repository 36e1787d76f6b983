//! Lowers `enum` and `const`.

use super::shape::LoweredSchema;
use crate::lower::names::{Claim, Scope};
use crate::lower::schema::SchemaReader;
use crate::lower::schema::reading::facts::{Facts, Value};
use crate::lower::schema::reading::type_set::TypeSet;
use crate::lower::schema::reading::values::{quoted, quoting_advice};
use counterpart_diagnostic::{Diagnostic, LossKind, codes::lower as codes};
use counterpart_model::{Assertion, Docs, Enum, Literal, Shape, Type, Variant};

impl<'a> SchemaReader<'a> {
    pub(crate) fn enumeration(&mut self, facts: &Facts<'a>) -> LoweredSchema {
        let values = self.fitting_values(facts);
        let only_null =
            !values.is_empty() && values.iter().all(|value| value.literal == Literal::Null);
        if only_null {
            return LoweredSchema::ty(Type::Null);
        }
        let values: Vec<Value<'a>> =
            values.into_iter().filter(|value| value.literal != Literal::Null).collect();
        let structured =
            |value: &Value<'a>| matches!(value.literal, Literal::Array(_) | Literal::Object(_));
        let booleans =
            values.iter().filter(|value| matches!(value.literal, Literal::Boolean(_))).count();
        match values.as_slice() {
            [] => LoweredSchema::never(),
            _ if values.iter().any(structured) => {
                let literals = values.into_iter().map(|value| value.literal).collect();
                LoweredSchema {
                    assertions: vec![Assertion::Enum(literals)],
                    ..LoweredSchema::ty(Type::Json)
                }
            }
            [_, _] if booleans == 2 => LoweredSchema::ty(Type::Boolean),
            _ => LoweredSchema::shape(Shape::Enum(enum_of(&values))),
        }
    }

    /// Returns the values that satisfy the other keywords, and reports all others.
    fn fitting_values(&mut self, facts: &Facts<'a>) -> Vec<Value<'a>> {
        let values = facts.values.clone().unwrap_or_default();
        let limited = facts.number.is_restricted()
            || facts.text.is_restricted()
            || facts.array.is_restricted()
            || facts.object.is_restricted();
        let limited = limited || !facts.unions.is_empty();
        let mut limits = Vec::new();
        if limited {
            limits.extend(facts.sources.iter().map(|source| self.read(*source)));
            // Values of several schemas were combined before.
            limits.iter_mut().for_each(|source| source.values = None);
        }
        let mut fitting = Vec::with_capacity(values.len());
        let mut excluded = Vec::new();
        for value in values {
            let of_type = facts.types.meets(TypeSet::of(&value.literal));
            let fits =
                of_type && limits.iter().all(|source| self.source_accepts(source, &value.literal));
            if fits {
                fitting.push(value);
            } else if !of_type && let Some(advice) = quoting_advice(value.node, facts.types) {
                let message = format!(
                    "{} in `enum` is {}, which `type` excludes",
                    value.node.described(),
                    value.node.kind().noun()
                );
                let diagnostic = Diagnostic::warning(codes::ENUM_IMPOSSIBLE, message)
                    .at(value.node.place(), "ignored");
                excluded.push((value.node, diagnostic.help(advice)));
            } else if value.literal != Literal::Null {
                let by = if of_type { "another keyword" } else { "`type`" };
                excluded.push((value.node, impossible_value(&value, by)));
            }
        }

        let has_no_value = fitting.iter().all(|value| value.literal == Literal::Null);
        for (node, diagnostic) in excluded {
            if has_no_value {
                self.report_loss(LossKind::Type, node, diagnostic);
            } else {
                self.report.push_once(node, diagnostic);
            }
        }
        fitting
    }

    pub(crate) fn report_impossible_value(&mut self, value: &Value<'a>, by: &str) {
        self.report.push_once(value.node, impossible_value(value, by));
    }
}

fn impossible_value(value: &Value<'_>, by: &str) -> Diagnostic {
    let message = format!("{} in `enum` is excluded by {by}", quoted(&value.literal));
    Diagnostic::warning(codes::ENUM_IMPOSSIBLE, message)
        .at(value.node.place(), "ignored")
        .help("fix either the value or the keyword that excludes it")
}

pub(crate) fn enum_of(values: &[Value<'_>]) -> Enum {
    let names = Scope::new().assign(&values.iter().map(claim).collect::<Vec<_>>());
    let variants = values
        .iter()
        .zip(names)
        .map(|(value, rust)| Variant {
            rust,
            value: value.literal.clone(),
            docs: Docs {
                summary: None,
                description: value.description.map(|text| text.trim().to_owned()),
            },
        })
        .collect();
    Enum { variants }
}

fn claim(value: &Value<'_>) -> Claim {
    let json = value.literal.to_json();
    let name = value.name.filter(|name| !name.is_empty()).or(value.literal.as_str());
    Claim::variant(name.unwrap_or(&json)).ordered_by(&json)
}
