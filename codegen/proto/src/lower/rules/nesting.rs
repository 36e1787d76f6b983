//! Decides which messages have rules through their fields.

use std::collections::{BTreeMap, BTreeSet};

use counterpart_model::rpc::{Field, FieldKind, FieldRules, Message, Rules};
use prost_reflect::MessageDescriptor;

use super::behavior::{REQUIRED, has_behavior};
use crate::options::option_value;

/// At first every message is listed, and every field of a message type is nested. Keeps only what
/// leads to a rule.
pub(super) fn prune(messages: &[&Message], rules: &mut Rules) {
    let mut holders: BTreeMap<&str, Vec<&str>> = BTreeMap::new();
    for message in messages {
        for (_, inner) in nested_fields(message, rules) {
            holders.entry(inner).or_default().push(&message.name.wire);
        }
    }
    let mut direct = rules.clone();
    retain_nested(messages, &mut direct, &BTreeSet::new());
    let mut waiting: Vec<&str> = direct.messages.keys().map(String::as_str).collect();
    let mut checked = BTreeSet::new();
    while let Some(name) = waiting.pop() {
        if checked.insert(name) {
            waiting.extend(holders.get(name).into_iter().flatten());
        }
    }
    retain_nested(messages, rules, &checked);
}

/// The fields whose message is checked, each with the full name of that message.
pub(super) fn nested_fields<'m>(message: &'m Message, rules: &Rules) -> Vec<(&'m Field, &'m str)> {
    let own = rules.messages.get(&message.name.wire).into_iter().flat_map(|own| &own.fields);
    let nested = own.filter(|(_, field)| field.value.nested.or(field.elements.nested).is_some());
    let fields = nested.filter_map(|(index, _)| message.fields.get(*index));
    fields.filter_map(|field| Some((field, message_type(field)?))).collect()
}

/// Keeps the nested messages that are in `checked`, and removes fields and messages that then have
/// nothing to check.
fn retain_nested(messages: &[&Message], rules: &mut Rules, checked: &BTreeSet<&str>) {
    for message in messages {
        let Some(own) = rules.messages.get_mut(&message.name.wire) else { continue };
        own.fields.retain(|index, field: &mut FieldRules| {
            if !message
                .fields
                .get(*index)
                .and_then(message_type)
                .is_some_and(|inner| checked.contains(inner))
            {
                (field.value.nested, field.elements.nested) = (None, None);
            }
            !field.is_empty()
        });
    }
    rules.messages.retain(|_, own| !own.is_empty());
}

pub(super) fn message_type(field: &Field) -> Option<&str> {
    match &field.kind {
        FieldKind::Message(name) => Some(&name.wire),
        FieldKind::Scalar(_) | FieldKind::Enum(_) => None,
    }
}

/// Whether a message has options for rules, or contains one that has.
pub(super) fn leads_to_rules(start: MessageDescriptor) -> bool {
    let mut waiting = vec![start];
    let mut seen = BTreeSet::new();
    while let Some(message) = waiting.pop() {
        if has_options(&message) {
            return true;
        }
        if seen.insert(message.full_name().to_owned()) {
            waiting.extend(message.fields().filter_map(|field| field.kind().as_message().cloned()));
        }
    }
    false
}

fn has_options(message: &MessageDescriptor) -> bool {
    option_value(&message.options(), "buf.validate.message").is_some()
        || message
            .oneofs()
            .any(|oneof| option_value(&oneof.options(), "buf.validate.oneof").is_some())
        || message
            .fields()
            .any(|field| option_value(&field.options(), "buf.validate.field").is_some())
        || message.fields().any(|field| has_behavior(&field, REQUIRED))
}
