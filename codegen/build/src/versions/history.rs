//! Reads a contract's published versions, and compares the current one with them.

use std::path::{Path, PathBuf};

use counterpart_diagnostic::{Diagnostic, Diagnostics, codes};
use counterpart_diff::evolution::judge::{self, Document};
use counterpart_diff::evolution::{Versioned as _, check_version};
use counterpart_diff::verdict::Report;
use counterpart_emit::Evolution;
use counterpart_model::{Contract, Member, Remainder};

use super::diff::Verdict;
use super::directory::{published_versions, snapshot_folder, snapshots};
use crate::drift;
use crate::product::Changes;
use crate::read::{Language, Model, Reading, Subject};
use crate::settings::Settings;

/// How a contract relates to its published versions.
#[derive(Debug, Default)]
pub(crate) struct History {
    /// Oldest first.
    pub(crate) published_versions: Vec<PathBuf>,
    /// The files that make them up.
    pub(crate) documents: Vec<PathBuf>,
    /// True if one of them has the current version number.
    pub(crate) is_published: bool,
    /// The model of the last one, if it's an OpenAPI document.
    pub(crate) last: Option<Contract>,
    /// The versions that generated code can still name.
    pub(crate) evolution: Option<Evolution>,
    pub(crate) changes: Option<Changes>,
    /// Only a judged build has one.
    pub(crate) verdict: Option<Verdict>,
}

impl History {
    /// Reads the published versions. The `current` one keeps the Rust names of the last, and gets
    /// the diagnostics about both.
    pub(crate) fn read(settings: &Settings, current: &mut Reading) -> Self {
        // A progenitor-style client names no version.
        if current.model.is_none() || settings.is_for_progenitor() {
            return Self::default();
        }
        let paths = settings.published.clone().unwrap_or_else(|| match current.language {
            Language::OpenApi => published_versions(settings.first_input()),
            Language::Proto | Language::Crd => snapshots(&snapshot_folder(&settings.inputs)),
        });
        let is_judged = settings.is_judged && !current.has_errors();

        let mut history = Self::default();
        let mut published: Vec<Model> = Vec::new();
        for path in &paths {
            let mut reading = current.read_another(settings, Subject::Published(path));
            reading.excuse_newer_errors();
            history.documents.append(&mut reading.documents);
            // A published version can't change, so its warnings are of no use.
            if let Some(mut model) = reading.model.filter(|_| !reading.diagnostics.has_errors()) {
                keep_names(settings, &mut model, published.last());
                published.push(model);
            } else {
                current.diagnostics.push(broken(path, &reading.diagnostics));
                current.diagnostics.extend(reading.diagnostics);
            }
        }
        history.published_versions = paths;

        if let Some(model) = &mut current.model {
            keep_names(settings, model, published.last());
        }
        history.compare(current, &published);
        if let Some(last) = published.last().filter(|_| is_judged) {
            history.verdict = judge(current, last);
        }
        history.evolution = current.valid_model().and_then(|one| Evolution::new(one, &published));
        if let Some(Model::OpenApi(last)) = published.pop() {
            history.last = Some(last.contract);
        }
        history
    }

    /// Reports changes under a published version's number, and lists those since the last version.
    fn compare(&mut self, current: &mut Reading, published: &[Model]) {
        let Some(model) = &current.model else { return };
        let place = current.facts.version_place;
        if let Some(error) = place.and_then(|place| check_version(model, published, place)) {
            current.diagnostics.push(error);
        }

        let is_current = |other: &Model| other.version().text == model.version().text;
        self.is_published = published.iter().any(is_current);
        let last = published.last().filter(|last| place.is_none() || !is_current(last));
        self.changes = last.map(|last| {
            let mut notes: Vec<_> =
                model.changes_since(last).iter().map(ToString::to_string).collect();
            // An empty list would claim that nothing has changed.
            if notes.is_empty()
                && let Some((old, new)) = last.http_contract().zip(model.http_contract())
            {
                notes = direction_changes(old, new);
            }
            Changes { since: last.version().text.clone(), notes }
        });
    }
}

/// Gives generated items the names that they had in the version before.
fn keep_names(settings: &Settings, model: &mut Model, earlier: Option<&Model>) {
    if let (Model::OpenApi(document), Some(Model::OpenApi(earlier))) = (model, earlier) {
        settings.naming.keep_names(&mut document.contract, &earlier.contract);
    }
}

/// Classifies the changes since the `last` version, and warns if the version number hides them.
fn judge(current: &mut Reading, last: &Model) -> Option<Verdict> {
    let (model, place) = (current.model.as_ref()?, current.facts.version_place);
    let version = place.map(|_| model.version().text.as_str());
    let verdict = Verdict::new(model.judge_since(last), Some(&last.version().text), version);
    // A version that is used again is an error already.
    if let Some(warning) = place.and_then(|place| verdict.warning(place))
        && !current.has_errors()
    {
        current.diagnostics.push(warning);
    }
    Some(verdict)
}

/// The error for a published version that has errors, at the first of them.
fn broken(version: &Path, found: &Diagnostics) -> Diagnostic {
    let message = format!("the published version `{}` has errors", version.display());
    let diagnostic = Diagnostic::error(codes::evolution::PUBLISHED_BROKEN, message);
    match found.iter().find_map(|found| found.labels.first()) {
        Some(first) => diagnostic.at(first.span, "the first error is here"),
        None => diagnostic,
    }
}

/// Describes the edits of `readOnly` and `writeOnly` that don't affect the model. They're worth
/// listing, but don't need a new version.
fn direction_changes(old: &Contract, new: &Contract) -> Vec<String> {
    // This saves a second comparison in every run.
    let [before, after] = [old, new].map(|contract| {
        one_way_properties(contract).map(|member| (&member.origin.pointer, member.read_only))
    });
    if before.eq(after) {
        return Vec::new();
    }

    let Report { mut changes, .. } = judge::judge(
        Document { contract: old, remainder: &read_only_remainder(old) },
        Document { contract: new, remainder: &read_only_remainder(new) },
    );
    changes.retain(|change| judge::DIRECTION_RULES.contains(&change.rule));
    changes.iter().map(|one| drift::with_operations(&one.operations, &one.sentence)).collect()
}

fn one_way_properties(contract: &Contract) -> impl Iterator<Item = &Member> {
    contract.types.all_members().filter(|member| member.read_only || member.one_way.is_some())
}

/// Returns a remainder that only says which properties are `readOnly`.
fn read_only_remainder(contract: &Contract) -> Remainder {
    let mut remainder = Remainder::default();
    for member in one_way_properties(contract).filter(|member| member.read_only) {
        remainder.details.entry(member.origin.span).or_default().is_read_only = true;
    }
    remainder
}
