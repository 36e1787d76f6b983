//! Rules of messages whose types are in other crates. prost makes their fields public, so generated
//! code can check them.

use counterpart_model::rpc::{Message, MessageRules, Rules};

use super::RuleReader;
use super::findings::{Findings, Gap};
use super::nesting::{leads_to_rules, message_type, nested_fields};
use crate::lower::selection::Entries;
use crate::lower::types::lower_message;

/// Adds the rules of the extern messages that are requests or inside the `own` ones, and returns
/// these messages.
pub(super) fn lower(
    reader: &RuleReader<'_>,
    entries: &Entries,
    own: &[Message],
    rules: &mut Rules,
    findings: &mut Findings,
) -> Vec<Message> {
    let lowering = reader.lowering;

    let mut waiting: Vec<String> =
        entries.methods().map(|method| method.input().full_name().to_owned()).collect();
    waiting.extend(own.iter().flat_map(|message| inner_messages(message, rules)));

    let mut externs = Vec::new();
    while let Some(name) = waiting.pop() {
        let is_new = lowering.paths.is_extern(&name) && !rules.messages.contains_key(&name);
        let Some(descriptor) = lowering.compiled.pool.get_message_by_name(&name).filter(|_| is_new)
        else {
            continue;
        };
        let message = lower_message(lowering, &descriptor);
        let mut lowered = read_if_valid(reader, &message, findings);
        skip_unknown_types(reader, &message, &mut lowered, findings);
        rules.messages.insert(name, lowered);
        waiting.extend(inner_messages(&message, rules));
        externs.push(message);
    }
    externs.sort_by(|left, right| left.name.wire.cmp(&right.name.wire));
    externs
}

fn inner_messages(message: &Message, rules: &Rules) -> Vec<String> {
    nested_fields(message, rules).into_iter().map(|(_, inner)| inner.to_owned()).collect()
}

/// A wrong rule in the proto of another crate is not the user's to fix, so it only counts as unenforced.
fn read_if_valid(
    reader: &RuleReader<'_>,
    message: &Message,
    findings: &mut Findings,
) -> MessageRules {
    let mut trial = Findings::default();
    let rules = reader.read(message, &mut trial);
    findings.is_in_request = trial.is_in_request;
    if trial.has_errors() {
        findings.gap(Gap::InvalidExtern, message.origin.span);
        return MessageRules::default();
    }
    findings.append(trial);
    rules
}

/// For a package that is not extern, the other crate has types of its own, and nothing tells their
/// paths.
fn skip_unknown_types(
    reader: &RuleReader<'_>,
    message: &Message,
    rules: &mut MessageRules,
    findings: &mut Findings,
) {
    let lowering = reader.lowering;
    for (index, field_rules) in &mut rules.fields {
        let Some(field) = message.fields.get(*index) else { continue };
        let Some(inner) = message_type(field).filter(|inner| !lowering.paths.is_extern(inner))
        else {
            continue;
        };
        let was_checked =
            field_rules.value.nested.take().or(field_rules.elements.nested.take()).is_some();
        if was_checked
            && lowering.compiled.pool.get_message_by_name(inner).is_some_and(leads_to_rules)
        {
            findings.gap(Gap::UnknownType, field.origin.span);
        }
    }
}
