//! Finds the changes between two versions of a crate that was generated from protos.
//!
//! The crate's descriptors have no custom options or declarations, so three more sources fill in.
//! `validation.rs` has the validation rules, and `openapi.json` has the routes. The error enums
//! have the declared errors, which `openapi.json` can't tell from the statuses that any method may
//! return.

use std::collections::{BTreeMap, BTreeSet};

use counterpart_diagnostic::Sources;
use counterpart_diff::verdict::{Change, Rule};
use counterpart_openapi::identifiers::snake;
use counterpart_proto::Model;

use super::advice::{
    BORROWED_FIELD_ADDED, ERRORS_DECLARED, ERRORS_UNDECLARED, RESPELLED, RESPONSE_STREAMED,
    STATUS_REMOVED, proto_rule,
};
use super::{Crate, Damaged, descriptors, openapi, respelled, validation};
use crate::settings::Settings;

const VALIDATION: &str = "src/validation.rs";
/// The macro call that declares the errors of a standard service's method.
const STANDARD_ERRORS: &str = "method_error! {";

pub(super) fn changes(settings: &Settings, generated: &Crate<'_>) -> Result<Vec<Change>, Damaged> {
    let files = generated.product.files.iter();
    let files: Vec<_> = files.filter(|file| file.text.contains("counterpart_grpc::")).collect();
    if files.is_empty() || !generated.folder.join("src/lib.rs").is_file() {
        return Ok(Vec::new());
    }

    let old_rules = generated.old_text(VALIDATION)?.unwrap_or_default();
    let new_rules = generated.new_file(VALIDATION).map_or("", |file| &file.text);
    let models = load_descriptors(generated, old_rules != new_rules)?;
    let contracts = models.as_ref().map(|both| both.each_ref().map(Model::contract));
    let mut changes = validation::changes([&old_rules, new_rules], contracts);
    if let Some([old, new]) = &models {
        changes.extend(descriptor_changes(settings, generated, old, new));
    }

    let rest = Settings::new("api".as_ref());
    if let Some(copies) = openapi::load(&rest, generated)? {
        let all = copies.new.judge_since(&copies.old).changes.into_iter();
        changes.extend(all.filter(|change| change.rule.id == "operation-route-changed"));
    }
    for file in files {
        if let Some(old) = generated.old_text(&file.path)?.filter(|old| *old != file.text) {
            changes.extend(error_changes(&old, &file.text));
        }
    }
    Ok(changes)
}

/// Compiles the old and the new descriptors, if both exist and there's something to compare.
fn load_descriptors(
    generated: &Crate<'_>,
    has_other_rules: bool,
) -> Result<Option<[Model; 2]>, Damaged> {
    let mut files = generated.product.files.iter();
    let Some(file) = files.find(|file| file.text.contains(descriptors::DECLARATION)) else {
        return Ok(None);
    };
    let old = generated.old_text(&file.path)?.filter(|old| has_other_rules || *old != file.text);
    // `validation.rs` only has descriptors while it has CEL rules.
    let has_descriptors =
        |old: &String| file.path != VALIDATION || old.contains(descriptors::DECLARATION);
    let Some(old) = old.filter(has_descriptors) else { return Ok(None) };

    let mut sources = Sources::default();
    let [old, new] = [&old, &file.text]
        .map(|text| Model::of_descriptor_set(descriptors::read(text)?, &mut sources));
    let Some(new) = new else { return Ok(None) };
    Ok(Some([old.ok_or_else(|| generated.damaged(&file.path))?, new]))
}

fn descriptor_changes(
    settings: &Settings,
    generated: &Crate<'_>,
    old: &Model,
    new: &Model,
) -> Vec<Change> {
    let rests = generated.product.files.iter().flat_map(|file| file.text.split("pub ").skip(1));
    let fields: BTreeSet<&str> =
        rests.filter_map(|rest| rest.split_whitespace().next()?.strip_suffix(':')).collect();

    let mut changes = counterpart_proto::judge(old, new).changes;
    for change in &mut changes {
        // These characters can't occur in a proto's names.
        let (parent, name) = change.place.rsplit_once(['.', ' ', '/']).unwrap_or_default();
        // A keyword, a name in camel case or a `oneof` member is spelled differently in Rust.
        change.rust_name = fields.contains(name).then(|| format!("`{name}`"));
        parent.clone_into(&mut change.context.parent);
        change.context.rust_names = vec![snake(name)];
        if is_respelled_field(change) {
            change.rule = &RESPELLED;
        }
        if is_response_streamed(change) {
            change.rule = &RESPONSE_STREAMED;
        }
        // The sentence about a method already names it.
        change.operations.retain(|method| *method != change.place);
        for method in &mut change.operations {
            *method = method.rsplit('/').next().unwrap_or_default().to_owned();
        }
    }

    let mut changes = respelled::merge(changes);
    for change in changes.iter_mut().filter(|change| change.rule.id == "field-added") {
        let message = format!("{}.", change.context.parent);
        if settings.extern_paths().any(|(name, _)| message.starts_with(&format!("{name}."))) {
            change.rule = &BORROWED_FIELD_ADDED;
        }
    }
    changes
}

fn is_respelled_field(change: &Change) -> bool {
    let names = change.values.as_deref().and_then(|values| values.split_once('\0'));
    change.rule.id == "field-renamed" && names.is_some_and(|(old, new)| snake(old) == snake(new))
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

    // A strict service's handlers can only return an error by its name.
    let is_standard = new.contains(STANDARD_ERRORS);
    let removal = if is_standard { &STATUS_REMOVED } else { proto_rule("error-removed") };
    let [before, after] = [old, new].map(error_enums);
    for (name, new) in &after {
        let Some(old) = before.get(name) else { continue };
        let method = name.trim_suffix("Error");
        let found = list_changes([old.as_deref(), new.as_deref()], removal).into_iter();
        changes.extend(
            found.map(|(rule, sentence)| Change::new(rule, *name, sentence).operations([method])),
        );
    }
    changes
}

/// Returns true if a method's single response has become a stream.
fn is_response_streamed(change: &Change) -> bool {
    let streamed = Change::new(proto_rule("streaming-changed"), "", "").values("response", true);
    change.rule == streamed.rule && change.values == streamed.values
}

/// Returns a rule and a sentence for each change to a method's errors. `None` allows any status.
fn list_changes(
    lists: [Option<&[&str]>; 2],
    removal: &'static Rule,
) -> Vec<(&'static Rule, String)> {
    match lists {
        [None, None] => Vec::new(),
        [None, Some(_)] => {
            vec![(&ERRORS_DECLARED, "it can now only fail with declared errors".to_owned())]
        }
        [Some(_), None] => {
            vec![(&ERRORS_UNDECLARED, "it no longer declares its errors".to_owned())]
        }
        [Some(old), Some(new)] => {
            let added = new.iter().filter(|error| !old.contains(error));
            let added = added
                .map(|error| (proto_rule("error-added"), format!("error `{error}` was added")));
            let removed = old.iter().filter(|error| !new.contains(error));
            added
                .chain(removed.map(|error| (removal, format!("error `{error}` was removed"))))
                .collect()
        }
    }
}

/// Returns the variants of each error enum in a file, or `None` for a method that declares no
/// errors, and has an alias instead.
fn error_enums(source: &str) -> BTreeMap<&str, Option<Vec<&str>>> {
    let enums = definitions(source, &[STANDARD_ERRORS, "errors! {"]).into_iter();
    let enums = enums.map(|(name, lines)| {
        (name, Some(lines.iter().filter_map(|line| Some(line.split_once('(')?.0)).collect()))
    });

    let aliases = source.lines().filter_map(|line| line.strip_prefix("pub type ")?.split_once(' '));
    enums.chain(aliases.map(|(name, _)| (name, None))).collect()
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
