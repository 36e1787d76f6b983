//! Validation rules: the options of `buf/validate/validate.proto` and
//! `google/api/field_behavior.proto`.
//!
//! Both files come from the user, in any version. Options are therefore read by name, and one that
//! is set but not known here is reported.

mod behavior;
mod cel;
mod extern_messages;
mod field;
mod findings;
mod nesting;
mod standard;

use std::collections::BTreeSet;

use counterpart_diagnostic::{Diagnostic, Diagnostics, Span, codes};
use counterpart_model::rpc::{
    ExclusiveFields, FieldRules, Message, MessageRules, Requirement, Rules,
};
use prost_reflect::{DynamicMessage, MessageDescriptor, Value};

use self::behavior::Behavior;
pub(crate) use self::behavior::{is_input_only, is_output_only};
use self::cel::{CelReader, Subject};
use self::field::{FieldReader, Ignore};
use self::findings::{Findings, Gap};
use super::Lowering;
use super::field_guards::reachable;
use super::selection::Entries;
use crate::options::{flag, list, option};

/// Lowers the rules of the contract's own messages, and of those in other crates that these or the
/// requests contain.
pub(super) fn lower(
    lowering: &Lowering<'_>,
    entries: &Entries,
    messages: &[Message],
    diagnostics: &mut Diagnostics,
) -> Rules {
    let pool = &lowering.compiled.pool;
    let methods = pool.services().flat_map(|service| service.methods().collect::<Vec<_>>());
    let streamed = methods.filter(prost_reflect::MethodDescriptor::is_client_streaming);
    let reader = RuleReader {
        lowering,
        streamed: streamed.map(|method| method.input().full_name().to_owned()).collect(),
        requested: messages_in_requests(entries),
    };

    let mut rules = Rules::default();
    let mut findings = Findings::default();
    for message in messages {
        rules.messages.insert(message.name.wire.clone(), reader.read(message, &mut findings));
    }
    let mut externs = extern_messages::lower(&reader, entries, messages, &mut rules, &mut findings);
    nesting::prune(&messages.iter().chain(&externs).collect::<Vec<_>>(), &mut rules);
    externs.retain(|message| rules.messages.contains_key(&message.name.wire));
    rules.extern_messages = externs;
    rules.expressions = findings.report(diagnostics);
    rules
}

/// Returns the full names of the served methods' requests, and of the messages inside them.
fn messages_in_requests(entries: &Entries) -> BTreeSet<String> {
    reachable(entries.methods().map(|method| method.input())).into_keys().collect()
}

struct RuleReader<'a> {
    lowering: &'a Lowering<'a>,
    /// The messages of which a method receives a stream.
    streamed: BTreeSet<String>,
    requested: BTreeSet<String>,
}

impl RuleReader<'_> {
    fn read(&self, message: &Message, findings: &mut Findings) -> MessageRules {
        let Some(descriptor) = self.lowering.compiled.pool.get_message_by_name(&message.name.wire)
        else {
            return MessageRules::default();
        };
        findings.is_in_request = self.requested.contains(&message.name.wire);
        let mut rules =
            MessageReader { lowering: self.lowering, message, descriptor: &descriptor, findings }
                .protovalidate();
        let is_streamed = self.streamed.contains(&message.name.wire);
        Behavior { message, descriptor: &descriptor, is_streamed }.add_to(&mut rules, findings);
        rules
    }
}

struct MessageReader<'a> {
    lowering: &'a Lowering<'a>,
    message: &'a Message,
    descriptor: &'a MessageDescriptor,
    findings: &'a mut Findings,
}

impl MessageReader<'_> {
    fn protovalidate(&mut self) -> MessageRules {
        let mut rules = MessageRules::default();
        let options = option(&self.descriptor.options(), "buf.validate.message");
        let span = self.span(self.descriptor.path(), "buf.validate.message");
        for (field, value) in options.iter().flat_map(DynamicMessage::fields) {
            match (field.name(), value) {
                // Removed in protovalidate 1.0.
                ("disabled", Value::Bool(true)) => return MessageRules::default(),
                ("disabled", _) => {}
                ("oneof", Value::List(all)) => {
                    let all = all.iter().filter_map(Value::as_message);
                    rules.exclusive = all.filter_map(|rule| self.exclusive(rule, span)).collect();
                }
                ("cel" | "cel_expression", _) => {
                    self.findings.expressions(&self.message.name.wire, value);
                }
                (name, _) => self.findings.gap(Gap::Unknown(name.to_owned()), span),
            }
        }
        if let Some(options) = &options {
            let subject = Subject::Message(self.descriptor);
            let findings = &mut *self.findings;
            rules.expressions =
                CelReader { lowering: self.lowering, subject, span, findings }.listed(options);
        }
        self.oneofs(&mut rules);
        for (index, field) in self.message.fields.iter().enumerate() {
            let Some(descriptor) = self.descriptor.get_field(field.number) else { continue };
            let is_exclusive = rules.exclusive.iter().any(|rule| rule.fields.contains(&index));
            // Only one of these fields is set, so the others could not satisfy their rules.
            let ignore = if is_exclusive { Ignore::IfUnset } else { Ignore::Never };
            let reader = FieldReader {
                lowering: self.lowering,
                field,
                descriptor: &descriptor,
                findings: self.findings,
            };
            let lowered = FieldRules { is_group: descriptor.is_group(), ..reader.read(ignore) };
            rules.fields.insert(index, lowered);
        }
        rules
    }

    fn oneofs(&mut self, rules: &mut MessageRules) {
        for oneof in self.descriptor.oneofs() {
            let Some(index) =
                self.message.oneofs.iter().position(|own| own.name.wire == oneof.name())
            else {
                continue;
            };
            let options = oneof.options();
            let span = self.span(oneof.path(), oneof.name());
            self.findings.legacy(&options, span);
            for (field, value) in
                option(&options, "buf.validate.oneof").iter().flat_map(DynamicMessage::fields)
            {
                match (field.name(), value) {
                    ("required", Value::Bool(true)) => {
                        _ = rules.required_oneofs.insert(index, Requirement::Always);
                    }
                    ("required", Value::Bool(false)) => {}
                    (name, _) => self.findings.gap(Gap::Unknown(name.to_owned()), span),
                }
            }
        }
    }

    fn exclusive(&mut self, rule: &DynamicMessage, span: Span) -> Option<ExclusiveFields> {
        let required = flag(rule, "required");
        let names = list(rule, "fields");
        self.positions(names.iter().filter_map(Value::as_str))
            .map(|fields| ExclusiveFields { fields, required })
            .map_err(|fault| {
                let message = format!("the `oneof` rule of `{}` {fault}", self.message.name.wire);
                let diagnostic =
                    Diagnostic::error(codes::proto::ONEOF_RULE, message).at(span, "this rule");
                self.findings.error(
                    diagnostic
                        .help("list only this message's fields in `fields`, without duplicates"),
                );
            })
            .ok()
    }

    fn positions<'n>(&self, names: impl Iterator<Item = &'n str>) -> Result<Vec<usize>, String> {
        let mut positions = Vec::new();
        for name in names {
            let position = self.message.fields.iter().position(|field| field.name.wire == name);
            let position = position.ok_or_else(|| format!("lists the unknown field `{name}`"))?;
            if positions.contains(&position) {
                return Err(format!("lists `{name}` twice"));
            }
            positions.push(position);
        }
        if positions.is_empty() { Err("lists no fields".to_owned()) } else { Ok(positions) }
    }

    fn span(&self, path: &[i32], text: &str) -> Span {
        self.lowering.places(&self.descriptor.parent_file()).span_of(path, text)
    }
}

/// The name of an enum value in an option. Names have changed less between versions than numbers.
fn choice(kind: &prost_reflect::Kind, value: &Value) -> Option<String> {
    Some(kind.as_enum()?.get_value(value.as_enum_number()?)?.name().to_owned())
}
