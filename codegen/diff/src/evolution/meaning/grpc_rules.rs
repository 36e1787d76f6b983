//! Validation rules of messages and their fields.

use counterpart_model::rpc::{
    Contract, ExclusiveFields, Field, FieldKind, FieldRules, Literal, Message, MessageRules,
    Nested, Requirement, Rule, ValueRules,
};

use super::super::graph::{Fact, Node};
use super::super::topic::Topic;

/// Adds the rules that concern a message as a whole.
pub(super) fn add_to_message(contract: &Contract, message: &Message, node: &mut Node) {
    add_expressions(contract, &message.name.wire, node);
    let Some(MessageRules { required_oneofs, exclusive, fields: _, expressions: _ }) =
        contract.rules.messages.get(&message.name.wire)
    else {
        return;
    };
    for (index, requirement) in required_oneofs {
        let exception =
            if *requirement == Requirement::Always { "" } else { " except in partial updates" };
        node.value(
            "required group",
            message.oneofs.get(*index).map(|oneof| format!("`{}`{exception}", oneof.name.wire)),
        );
    }
    for ExclusiveFields { fields, required } in exclusive {
        let fields = fields.iter().filter_map(|index| message.fields.get(*index));
        let mut names: Vec<_> = fields.map(|field| format!("`{}`", field.name.wire)).collect();
        names.sort();
        let count = if *required { "exactly" } else { "at most" };
        node.value("rule", Some(format!("\"{count} one of {}\"", names.join(", "))));
    }
}

pub(super) fn add_to_field(contract: &Contract, message: &Message, field: &Field, node: &mut Node) {
    add_expressions(contract, &field.origin.pointer, node);
    let index = message.fields.iter().position(|other| other.number == field.number);
    let rules = contract
        .rules
        .messages
        .get(&message.name.wire)
        .zip(index)
        .and_then(|(all, index)| all.fields.get(&index));
    let is_nested =
        rules.is_some_and(|rules| rules.value.nested.or(rules.elements.nested).is_some());
    if matches!(&field.kind, FieldKind::Message(inner) if contract.has_rules(&inner.wire))
        && !is_nested
    {
        node.value("rule", Some("`ignore = IGNORE_ALWAYS`"));
    }
    let Some(FieldRules { required, value, keys, elements, is_group: _ }) = rules else { return };
    if let Some(requirement) = required {
        node.state(Topic::Required, true);
        let presence = if *requirement == Requirement::Always { "required" } else { "optional" };
        node.fact("presence in partial updates", Fact::Dependent(presence.to_owned()));
    }
    add_value(value, "rule", node);
    add_value(keys, "key rule", node);
    add_value(elements, "element rule", node);
}

fn add_expressions(contract: &Contract, owner: &str, node: &mut Node) {
    let expressions = contract.rules.expressions.get(owner).into_iter().flatten();
    node.quoted("CEL rule", expressions);
}

fn add_value(
    ValueRules { skip_zero, rules, nested, expressions: _ }: &ValueRules,
    kind: &'static str,
    node: &mut Node,
) {
    node.value(kind, skip_zero.then_some("`ignore`"));
    if let Some(nested) = nested {
        // Comes and goes with the rules of the nested message.
        let extent = if *nested == Nested::Whole { "whole" } else { "partial" };
        node.fact("validation of the message", Fact::Dependent(extent.to_owned()));
    }
    for Rule { group, name, arguments } in rules {
        let rule = |name: &str| format!("`{}.{name}`", group.word());
        match arguments.as_slice() {
            // The values of an enum are compared as a part of the enum.
            _ if arguments.is_empty() || *name == "defined_only" => {
                node.value(kind, Some(rule(name)));
            }
            [Literal::List(items)] if *name != "const" => {
                node.values(format!("{kind} {}", rule(name)), items.iter().map(Literal::to_string));
            }
            [argument] => node.value(format!("{kind} {}", rule(name)), Some(argument)),
            bounds => {
                for (name, bound) in name.split('_').zip(bounds) {
                    node.value(format!("{kind} {}", rule(name)), Some(bound));
                }
            }
        }
    }
}
