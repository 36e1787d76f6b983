//! Collects errors in rules, and counts the rules that are not enforced, so that each kind is
//! reported once.

use std::collections::BTreeMap;

use counterpart_diagnostic::{Diagnostic, Diagnostics, Span, codes};
use prost_reflect::{DynamicMessage, Value};

/// Why a rule is not enforced.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Gap {
    /// With the part of CEL that the runtime lacks.
    #[cfg_attr(not(feature = "cel"), expect(dead_code, reason = "nothing is compiled"))]
    CelWith(&'static str),
    /// The generator was built without its feature `cel`.
    #[cfg_attr(feature = "cel", expect(dead_code, reason = "it has the feature"))]
    CelFeature,
    /// An option of protoc-gen-validate.
    Legacy,
    /// With the name of the rule.
    Unknown(String),
    /// A message of another crate has a rule that would be an error in the contract's own.
    InvalidExtern,
    /// A message of another crate contains one with rules whose package is not extern.
    UnknownType,
    /// `REQUIRED` on a field without presence whose zero can be meant.
    Zero,
    /// `REQUIRED` on some of the fields of a `oneof`.
    Alternative,
    /// `REQUIRED` for the first message of a stream.
    FirstMessage,
}

/// A place with a rule that isn't enforced. Those that let invalid requests in sort first.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Use {
    is_harmless: bool,
    span: Span,
}

#[derive(Default)]
pub(super) struct Findings {
    errors: Diagnostics,
    gaps: BTreeMap<Gap, Vec<Use>>,
    /// Whether a request can contain the message that's being read.
    pub(super) is_in_request: bool,
    expressions: BTreeMap<String, Vec<String>>,
}

impl Findings {
    pub(super) fn error(&mut self, diagnostic: Diagnostic) {
        self.errors.push(diagnostic);
    }

    /// For a predefined rule, which is compiled for each of its uses.
    pub(super) fn error_once(&mut self, diagnostic: Diagnostic) {
        if !self.errors.iter().any(|known| *known == diagnostic) {
            self.errors.push(diagnostic);
        }
    }

    pub(super) fn has_errors(&self) -> bool {
        self.errors.has_errors()
    }

    pub(super) fn gap(&mut self, gap: Gap, span: Span) {
        self.gaps.entry(gap).or_default().push(Use { is_harmless: !self.is_in_request, span });
    }

    /// Adds the findings of a separate reading.
    pub(super) fn append(&mut self, other: Self) {
        self.errors.extend(other.errors);
        for (gap, uses) in other.gaps {
            self.gaps.entry(gap).or_default().extend(uses);
        }
        for (owner, expressions) in other.expressions {
            self.expressions.entry(owner).or_default().extend(expressions);
        }
    }

    /// Records the value of `cel` or `cel_expression`. `owner` is the full name of the message or
    /// field.
    pub(super) fn expressions(&mut self, owner: &str, rules: &Value) {
        for rule in rules.as_list().unwrap_or_default() {
            let inner = rule.as_message().and_then(|rule| rule.get_field_by_name("expression"));
            let expression = inner.as_deref().unwrap_or(rule).as_str().unwrap_or_default();
            self.expression(owner, expression.to_owned());
        }
    }

    /// Records a rule in CEL for the comparison of versions.
    pub(super) fn expression(&mut self, owner: &str, text: String) {
        self.expressions.entry(owner.to_owned()).or_default().push(text);
    }

    /// Records options of protoc-gen-validate on a field or `oneof`.
    pub(super) fn legacy(&mut self, options: &DynamicMessage, span: Span) {
        let has = |names: [&str; 2]| {
            options.extensions().any(|(option, _)| names.contains(&option.full_name()))
        };
        if has(["validate.rules", "validate.required"]) {
            let is_migrated = has(["buf.validate.field", "buf.validate.oneof"]);
            let is_harmless = is_migrated || !self.is_in_request;
            self.gaps.entry(Gap::Legacy).or_default().push(Use { is_harmless, span });
        }
    }

    /// Reports everything, and returns the CEL expressions.
    pub(super) fn report(self, diagnostics: &mut Diagnostics) -> BTreeMap<String, Vec<String>> {
        diagnostics.extend(self.errors);
        for (gap, uses) in self.gaps {
            let Some(first) = uses.iter().min() else { continue };
            let label = if uses.len() == 1 {
                "used here".to_owned()
            } else {
                format!("the first of {} uses", uses.len())
            };
            let diagnostic = gap.diagnostic().at(first.span, label);
            diagnostics.push(if first.is_harmless { diagnostic.harmless() } else { diagnostic });
        }
        self.expressions
    }
}

impl Gap {
    fn diagnostic(&self) -> Diagnostic {
        let rule = |what: &str| {
            Diagnostic::unsupported(codes::proto::RULE_NOT_ENFORCED, format!("{what} not enforced"))
        };
        let required = |place: &str| {
            Diagnostic::unsupported(
                codes::proto::REQUIRED_NOT_ENFORCED,
                format!("`REQUIRED` is not enforced on {place}"),
            )
        };
        let in_handler = "check the condition in the handler";
        match self {
            Self::CelWith(what) => Diagnostic::unsupported(
                codes::proto::RULE_EXPRESSION,
                format!("CEL rules with {what} are not enforced"),
            )
            .help(in_handler),
            Self::CelFeature => Diagnostic::error(
                codes::proto::RULE_NOT_ENFORCED,
                "CEL rules require the `cel` feature of `counterpart-build`",
            )
            .help("in `Cargo.toml`, enable `cel` for `counterpart-build` and `counterpart-grpc`"),
            Self::Legacy => rule("protoc-gen-validate rules are")
                .note("`buf.validate` rules on the same fields are enforced")
                .help("convert them to protovalidate: https://protovalidate.com/migration-guides/"),
            Self::Unknown(name) => rule(&format!("the unknown rule `{name}` is")).help(in_handler),
            Self::InvalidExtern => rule("an extern message has an invalid rule, so its rules are")
                .help(
                    "run `counterpart check` on its file to see the error, or check the message \
                     in the handler",
                ),
            Self::UnknownType => rule("rules nested in an extern message's field are")
                .note(
                    "the field's message is not in an extern package, so its type in the other \
                     crate is unknown",
                )
                .help("add that package to `extern-package` too"),
            Self::Zero => required("numbers, booleans and enums for which zero is a valid value")
                .note(
                    "a field without presence is omitted when it's zero, so a deliberate zero \
                     looks like a missing value",
                )
                .help(
                    "make the field `optional`, or reject zero with \
                     `(buf.validate.field).required`",
                ),
            Self::Alternative => required("fields of a `oneof` that also has other fields").help(
                "to require one of its fields, mark them all, or use \
                 `(buf.validate.oneof).required`",
            ),
            Self::FirstMessage => {
                required("fields whose comment limits them to the first message of a stream")
                    .help("check the first message in the handler")
            }
        }
    }
}
