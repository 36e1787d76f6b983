//! Rules in CEL: the options `cel` and `cel_expression`, and predefined rules.

use counterpart_diagnostic::{Diagnostic, Span, codes};
use counterpart_model::rpc::{Expression, ExpressionOrigin, RuleGroup};
use prost::Message as _;
use prost_reflect::{
    DynamicMessage, ExtensionDescriptor, FieldDescriptor, MessageDescriptor, Value,
};

use super::findings::{Findings, Gap};
use crate::documents::CelRules;
use crate::lower::Lowering;
use crate::options::{list, option, text};

/// What `this` is in a rule.
#[derive(Clone, Copy)]
pub(super) enum Subject<'a> {
    Message(&'a MessageDescriptor),
    Field(&'a FieldDescriptor),
    Key(&'a FieldDescriptor),
    Element(&'a FieldDescriptor),
}

/// An extension of a group of rules such as `StringRules`, and the group that sets it.
type Predefined<'a> = (&'a ExtensionDescriptor, &'a DynamicMessage);

pub(super) struct CelReader<'a> {
    pub(super) lowering: &'a Lowering<'a>,
    pub(super) subject: Subject<'a>,
    /// The place of the subject.
    pub(super) span: Span,
    pub(super) findings: &'a mut Findings,
}

impl CelReader<'_> {
    /// Reads a `buf.validate.FieldRules` or `MessageRules`.
    pub(super) fn listed(&mut self, options: &DynamicMessage) -> Vec<Expression> {
        let mut all = Vec::new();
        for (index, rule) in items(options, "cel") {
            all.extend(expression(&rule, ExpressionOrigin::Cel(index)));
        }
        for (index, source) in items(options, "cel_expression") {
            all.extend(expression(&source, ExpressionOrigin::CelExpression(index)));
        }
        all.retain(|one| self.is_enforced(one, None));
        all
    }

    /// Reads the extensions in the rules of a group.
    pub(super) fn predefined(
        &mut self,
        group: RuleGroup,
        rules: &DynamicMessage,
    ) -> Vec<Expression> {
        let mut all = Vec::new();
        for (extension, value) in rules.extensions() {
            let name = extension.full_name();
            let Some(definition) = option(&extension.options(), "buf.validate.predefined") else {
                self.findings.gap(Gap::Unknown(name.to_owned()), self.span);
                continue;
            };

            let origin = ExpressionOrigin::Predefined {
                group,
                extension: name.to_owned(),
                rules: rules.encode_to_vec(),
            };
            let defined = items(&definition, "cel");
            for one in defined.filter_map(|(_, rule)| expression(&rule, origin.clone())) {
                // Another value is another rule.
                let compared = format!("({name}) = {value}: {}", one.source);
                self.findings.expression(self.subject.name(), compared);
                if self.is_enforced(&one, Some((&extension, rules))) {
                    all.push(one);
                }
            }
        }
        all
    }

    /// Reports the reason if it is not.
    fn is_enforced(&mut self, expression: &Expression, predefined: Option<Predefined<'_>>) -> bool {
        let fault = match self.lowering.cel {
            CelRules::Uncompiled => return true,
            CelRules::Enforced => match compile(&expression.source, self.subject, predefined) {
                Ok(()) => return true,
                Err(fault) => fault,
            },
        };

        let (file, path) = match (predefined, self.subject) {
            (Some((extension, _)), _) => (extension.parent_file(), extension.path()),
            (None, Subject::Message(message)) => (message.parent_file(), message.path()),
            (None, Subject::Field(field) | Subject::Key(field) | Subject::Element(field)) => {
                (field.parent_file(), field.path())
            }
        };
        let span = self.lowering.places(&file).span_of_string(path, &expression.source);
        match fault {
            Fault::Gap(gap) => self.findings.gap(gap, span),
            Fault::Invalid(reason) => {
                let owner = predefined.map_or(self.subject.name(), |(rule, _)| rule.full_name());
                let message = format!("failed to compile a rule on `{owner}`: {reason}");
                let diagnostic = Diagnostic::error(codes::proto::RULE_EXPRESSION, message);
                self.findings.error_once(diagnostic.at(span, "this expression"));
            }
        }
        false
    }
}

impl<'a> Subject<'a> {
    fn name(self) -> &'a str {
        match self {
            Self::Message(message) => message.full_name(),
            Self::Field(field) | Self::Key(field) | Self::Element(field) => field.full_name(),
        }
    }
}

enum Fault {
    Gap(Gap),
    #[cfg_attr(not(feature = "cel"), expect(dead_code, reason = "nothing is compiled"))]
    Invalid(String),
}

#[cfg(feature = "cel")]
fn compile(
    source: &str,
    subject: Subject<'_>,
    predefined: Option<Predefined<'_>>,
) -> Result<(), Fault> {
    use counterpart_cel::{self as cel, CompileError};

    let subject = match subject {
        Subject::Message(message) => cel::Subject::Message(message.clone()),
        Subject::Field(field) => cel::Subject::Field(field.clone()),
        Subject::Key(field) => cel::Subject::Key(field.clone()),
        Subject::Element(field) => cel::Subject::Element(field.clone()),
    };
    let predefined = predefined.map(|(extension, rules)| cel::Predefined { extension, rules });
    match cel::Program::compile(source, &subject, predefined) {
        Ok(_) => Ok(()),
        Err(CompileError::Invalid(reason)) => Err(Fault::Invalid(reason)),
        Err(CompileError::Unsupported(what)) => Err(Fault::Gap(Gap::CelWith(what))),
    }
}

#[cfg(not(feature = "cel"))]
fn compile(_: &str, _: Subject<'_>, _: Option<Predefined<'_>>) -> Result<(), Fault> {
    Err(Fault::Gap(Gap::CelFeature))
}

/// The items of a list in an option, each with its index.
fn items(options: &DynamicMessage, name: &str) -> impl Iterator<Item = (usize, Value)> + use<> {
    list(options, name).into_iter().enumerate()
}

/// Reads a `buf.validate.Rule`, or an expression that is its own id.
fn expression(rule: &Value, origin: ExpressionOrigin) -> Option<Expression> {
    if let Some(source) = rule.as_str() {
        let (id, source) = (source.to_owned(), source.to_owned());
        return Some(Expression { origin, id, message: String::new(), source });
    }
    let rule = rule.as_message()?;
    Some(Expression {
        origin,
        id: text(rule, "id"),
        message: text(rule, "message"),
        source: text(rule, "expression"),
    })
}
