//! Finds the changes between two versions of a crate's stored protos.

use counterpart_diagnostic::Sources;
use counterpart_diff::verdict::{Change, Rule};
use counterpart_model::Docs;
use counterpart_model::rpc::{Contract, DeclaredError, Expression, MessageRules};
use counterpart_openapi::identifiers::snake;
use counterpart_proto::stored;

use super::advice::{
    BORROWED_FIELD_ADDED, ERRORS_DECLARED, ERRORS_UNDECLARED, RESPELLED, RESPONSE_STREAMED,
    RULE_MOVED, RULE_RELABELED, STATUS_REMOVED, UNLISTED_ERROR_CHANGED,
};
use super::{Crate, Damaged, respelled};
use crate::settings::Settings;

/// The rules that add or remove a part of their place, such as a method's route. A removal and an
/// addition in the same place aren't a respelling.
const PART_RULES: [&str; 3] = ["error-", "field-behavior-", "http-route-"];

pub(super) fn changes(settings: &Settings, generated: &Crate<'_>) -> Result<Vec<Change>, Damaged> {
    let Some(file) = generated.new_file(stored::FILE) else { return Ok(Vec::new()) };
    let Some(old) = generated.old_text(stored::FILE)?.filter(|old| *old != file.text) else {
        return Ok(Vec::new());
    };
    let mut sources = Sources::default();
    let [Some(old), Some(new)] = [&old, &file.text].map(|text| stored::read(text, &mut sources))
    else {
        return Err(generated.damaged(stored::FILE));
    };

    let mut changes = counterpart_proto::judge(&old, &new).changes;
    changes.retain(|change| !follows_its_enum(change));
    changes.iter_mut().for_each(|change| refine(change, new.contract()));

    let mut changes = respelled::merge(changes);
    for change in changes.iter_mut().filter(|change| change.rule.id == "field-added") {
        let message = format!("{}.", change.context.parent);
        if settings.extern_paths().any(|(name, _)| message.starts_with(&format!("{name}."))) {
            change.rule = &BORROWED_FIELD_ADDED;
        }
    }
    for find in [relabeled_rules, moved_rules, unlisted_errors] {
        changes.extend(find(old.contract(), new.contract()));
    }
    Ok(changes)
}

/// Returns a change's old and new value.
fn values(change: &Change) -> Option<(&str, &str)> {
    change.values.as_deref()?.split_once('\0')
}

/// Returns true if a `defined_only` rule only changed with its enum's values, which have their own
/// lines.
fn follows_its_enum(change: &Change) -> bool {
    let is_defined_only = |rule: &str| rule.contains("rule `defined_only = ");
    values(change).is_some_and(|(old, new)| is_defined_only(old) && is_defined_only(new))
}

/// Adds a change's Rust names, and replaces its rule if the advice needs a narrower one.
fn refine(change: &mut Change, contract: &Contract) {
    // These characters can't occur in a proto's names.
    let (parent, name) = change.place.rsplit_once(['.', ' ', '/']).unwrap_or_default();
    let mut fields = contract.message(parent).into_iter().flat_map(|message| &message.fields);
    let field = fields.find(|field| field.name.wire == name && field.oneof.is_none());
    change.rust_name = field.map(|field| format!("`{}`", field.name.rust));

    parent.clone_into(&mut change.context.parent);
    if !PART_RULES.iter().any(|start| change.rule.id.starts_with(start)) {
        change.context.rust_names = vec![snake(name)];
    }
    change.rule = narrower_rule(change, contract);

    // The sentence about a method already names it.
    change.operations.retain(|method| *method != change.place);
    for method in &mut change.operations {
        *method = method.rsplit('/').next().unwrap_or_default().to_owned();
    }
}

fn narrower_rule(change: &Change, contract: &Contract) -> &'static Rule {
    // A strict service's handlers can only return an error by its name.
    let is_strict =
        contract.strict_services.iter().any(|one| one.name.wire == change.context.parent);
    match (change.rule.id, values(change)) {
        ("field-renamed", Some((old, new))) if snake(old) == snake(new) => &RESPELLED,
        ("streaming-changed", Some(("response", "true"))) => &RESPONSE_STREAMED,
        ("error-added", None) => &ERRORS_UNDECLARED,
        ("error-removed", None) => &ERRORS_DECLARED,
        ("error-removed", Some(_)) if !is_strict => &STATUS_REMOVED,
        _ => change.rule,
    }
}

/// Finds the messages with a CEL rule whose ID or message changed. `diff` only compares the
/// expression.
fn relabeled_rules(old: &Contract, new: &Contract) -> Vec<Change> {
    let is_relabeled = |before: &Expression, rules: &MessageRules| {
        let mut same = rules.all_expressions().filter(|one| one.source == before.source).peekable();
        same.peek().is_some()
            && same.all(|one| one.id != before.id || one.message != before.message)
    };

    let mut changes = Vec::new();
    for (name, before) in &old.rules.messages {
        let Some(after) = new.rules.messages.get(name) else { continue };
        if before.all_expressions().any(|rule| is_relabeled(rule, after)) {
            let sentence = format!("message `{name}`: a CEL rule's ID or message changed");
            changes.push(Change::new(&RULE_RELABELED, name, sentence));
        }
    }
    changes
}

/// Finds the fields that have the same CEL rules, but enforce them elsewhere. `diff` doesn't tell a
/// list from its items, or an ignored rule from an enforced one.
fn moved_rules(old: &Contract, new: &Contract) -> Vec<Change> {
    let mut changes = Vec::new();
    for (name, rules) in &new.rules.expressions {
        let is_kept = old.rules.expressions.get(name) == Some(rules);
        if is_kept && enforced_sources(old, name) != enforced_sources(new, name) {
            let sentence = format!("field `{name}`: a CEL rule applies to other values");
            changes.push(Change::new(&RULE_MOVED, name, sentence));
        }
    }
    changes
}

/// Returns the enforced CEL rules of a field's value, keys and elements.
fn enforced_sources<'c>(contract: &'c Contract, field: &str) -> Option<[Vec<&'c str>; 3]> {
    let (message, name) = field.rsplit_once('.')?;
    let index = contract.message(message)?.fields.iter().position(|one| one.name.wire == name)?;
    let rules = contract.rules.messages.get(message)?.fields.get(&index)?;
    let sources = [&rules.value, &rules.keys, &rules.elements]
        .map(|part| Vec::from_iter(part.expressions.iter().map(|one| one.source.as_str())));
    Some(sources).filter(|all| all.iter().any(|sources| !sources.is_empty()))
}

/// Finds the changed errors that no method lists. `diff` ignores them, but a method without a list
/// can return any.
fn unlisted_errors(old: &Contract, new: &Contract) -> Vec<Change> {
    let methods = new.services.iter().flat_map(|service| &service.methods);
    if methods.clone().all(|method| method.errors.is_some()) {
        return Vec::new();
    }
    let listed: Vec<usize> = methods.flat_map(|one| one.errors.iter().flatten()).copied().collect();
    let sent = |error: &DeclaredError| DeclaredError { docs: Docs::default(), ..error.clone() };

    let mut changes = Vec::new();
    for (index, error) in new.errors.iter().enumerate() {
        let before = old.errors.iter().find(|before| before.name == error.name);
        if !listed.contains(&index) && before.is_some_and(|before| sent(before) != sent(error)) {
            let name = &error.name;
            let sentence = format!("error `{name}` is sent with another status or other details");
            changes.push(Change::new(&UNLISTED_ERROR_CHANGED, name, sentence));
        }
    }
    changes
}
