//! Finds the changes between two versions of a crate that was generated from protos.
//!
//! The crate's descriptors have no custom options or declarations, so two more sources fill in.
//! `openapi.json` has the validation rules and routes. The error enums have the declared errors,
//! which `openapi.json` can't tell from the statuses that any method may return.

use std::collections::{BTreeMap, BTreeSet};

use counterpart_check::verdict::Change;
use counterpart_diagnostic::Sources;
use counterpart_openapi::identifiers::snake;
use counterpart_proto::Model;

use super::advice::{VALIDATION_CHANGED, proto_rule};
use super::{Crate, descriptors, openapi};
use crate::build::Build;

/// Parts of the names of `request-` rules for changes that the descriptors show too.
const STRUCTURAL: [&str; 7] =
    ["parameter-", "body-", "property-", "type-", "variant-", "enum-value-", "nullable"];

/// Returns `None` if the crate has no readable descriptors.
pub(super) fn changes(generated: &Crate<'_>) -> Option<Vec<Change>> {
    let mut changes = descriptor_changes(generated)?;
    let mut rest = rest_changes(generated).unwrap_or_default();
    remove_restatements(&mut rest, &changes);
    changes.extend(rest);
    for file in generated.files.iter().filter(|file| file.text.contains("counterpart_grpc::")) {
        if let Some(old) = generated.old_text(file).filter(|old| *old != file.text) {
            changes.extend(error_changes(&old, &file.text));
        }
    }
    Some(changes)
}

fn descriptor_changes(generated: &Crate<'_>) -> Option<Vec<Change>> {
    let file = generated.files.iter().find(|file| file.text.contains(descriptors::DECLARATION))?;
    let old = generated.old_text(file)?;
    if old == file.text {
        return Some(Vec::new());
    }

    let mut sources = Sources::default();
    let [old, new] = [&old, &file.text]
        .map(|text| Model::of_descriptor_set(descriptors::read(text)?, &mut sources));
    let mut changes = counterpart_proto::judge(&old?, &new?).changes;
    let declared = generated.words_after("pub ");
    let is_field = |name: &&str| declared.contains(format!("{name}:").as_str());
    for change in &mut changes {
        // A keyword, a name in camel case or a `oneof` member is spelled differently in Rust.
        let field = change.place.rsplit('.').next().filter(is_field);
        change.rust_name = field.map(|field| format!("`{field}`"));
        // The sentence about a method already names it.
        change.operations.retain(|method| *method != change.place);
        for method in &mut change.operations {
            *method = method.rsplit('/').next().unwrap_or_default().to_owned();
        }
    }
    Some(changes)
}

/// Finds the changes to REST routes and to the validation of requests.
fn rest_changes(generated: &Crate<'_>) -> Option<Vec<Change>> {
    let [old, new] = openapi::load(&Build::new("api").interface(crate::Interface::V4), generated)?;
    let mut changes = new.judge_since(&old).changes;
    changes.retain_mut(|change| match change.rule.id.strip_prefix("request-") {
        Some(kind) => {
            change.rule = &VALIDATION_CHANGED;
            // `openapi.json` adds this suffix to a message that differs in requests.
            change.sentence = change.sentence.replacen("-Input", "", 1);
            !STRUCTURAL.iter().any(|part| kind.contains(part))
        }
        None => change.rule.id == "operation-route-changed",
    });
    Some(changes)
}

/// Removes the changes to `openapi.json` that probably just restate a changed field: its new type,
/// or its message's `oneof`, which that document describes with `not`.
fn remove_restatements(rest: &mut Vec<Change>, descriptor_changes: &[Change]) {
    let mut places = BTreeSet::new();
    for cause in descriptor_changes {
        let mut path = cause.place.rsplit('.');
        let Some((field, message)) = path.next().zip(path.next()) else { continue };
        places.insert(format!("schema {message}, condition not"));
        if cause.rule.id.starts_with("field-type-") {
            places.insert(format!("property {message}.{}", snake(field)));
        }
    }

    rest.retain(|change| {
        let place = change.place.replacen("-Input", "", 1);
        let property =
            place.split_once('.').map(|(owner, name)| format!("{owner}.{}", snake(name)));
        !places.contains(&property.unwrap_or(place))
    });
}

/// Compares the errors that two versions of a generated file declare.
fn error_changes(old: &str, new: &str) -> Vec<Change> {
    let mut changes = Vec::new();
    let [before, after] = [old, new].map(|source| definitions(source, &["declared_error! {"]));
    for (name, lines) in &after {
        if before.get(name).is_some_and(|old| old != lines) {
            let sentence = format!("error `{name}` is sent with another status or other details");
            changes.push(Change::new(proto_rule("error-changed"), *name, sentence));
        }
    }

    let [before, after] = [old, new].map(error_enums);
    for (own, other, rule, verb) in
        [(&after, &before, "error-added", "added"), (&before, &after, "error-removed", "removed")]
    {
        for (name, variants) in own {
            let Some(others) = other.get(name) else { continue };
            let method = name.strip_suffix("Error").unwrap_or(name);
            for variant in variants.iter().filter(|variant| !others.contains(variant)) {
                let sentence = format!("error `{variant}` was {verb}");
                changes.push(Change::new(proto_rule(rule), *name, sentence).operations([method]));
            }
        }
    }
    changes
}

/// Returns the variants of each error enum in a file. A method that declares no errors has an alias
/// instead, which counts as an empty enum.
fn error_enums(source: &str) -> BTreeMap<&str, Vec<&str>> {
    let mut enums = definitions(source, &["method_error! {", "errors! {"]);
    for lines in enums.values_mut() {
        *lines = lines.iter().filter_map(|line| Some(line.split_once('(')?.0)).collect();
    }

    let aliases = source.lines().filter_map(|line| line.strip_prefix("pub type ")?.split_once(' '));
    enums.extend(aliases.map(|(name, _)| (name, Vec::new())));
    enums
}

/// Returns the lines that define a type in each call of these runtime macros, by the type's name.
///
/// ```text
/// counterpart_grpc::declared_error! {
///     Rusty = FailedPrecondition {
///         reason: "RUSTY",
///     }
/// ```
fn definitions<'s>(source: &'s str, macros: &[&str]) -> BTreeMap<&'s str, Vec<&'s str>> {
    let is_call = |line: &str| {
        line.strip_prefix("counterpart_grpc::").is_some_and(|name| macros.contains(&name))
    };
    let mut all = BTreeMap::new();
    let mut lines = source.lines().map(str::trim).filter(|line| !line.starts_with("//"));
    while lines.any(is_call) {
        let mut definition: Vec<&str> = lines.next().into_iter().collect();
        let Some(head) = definition.first().copied() else { break };
        if !head.ends_with('}') {
            definition.extend(lines.by_ref().take_while(|line| *line != "}"));
        }
        all.insert(head.split(' ').next().unwrap_or(head), definition);
    }
    all
}
