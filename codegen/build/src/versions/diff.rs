//! Comparison of two versions of a contract that are given as files.

use std::collections::HashSet;
use std::path::{Path, PathBuf};

use counterpart_diagnostic::{Diagnostic, Diagnostics, Source, Sources, Span, codes};
use counterpart_diff::evolution::Versioned as _;
use counterpart_diff::evolution::judge::PRESENCE_RULES;
use counterpart_diff::verdict::{NotCompared, Position, Report, Side};
use counterpart_document::load::{Disk, Files as _, MAX_BYTES, normalize};
use counterpart_model::{Contract, Operation};
use counterpart_openapi::{FormerRules, Selection};

use super::version_step::{Fit, VersionStep};
use crate::build::Build;
use crate::product::is_fault;
use crate::read::{Language, Model, Reading, Subject, read};
use crate::settings::{Settings, UsageError, applicability};

/// The result of [`Build::diff`].
#[derive(Debug)]
#[non_exhaustive]
pub struct Diff {
    /// The language of both versions.
    pub language: Language,
    /// Both versions' source files, which positions and diagnostics refer to.
    pub sources: Sources,
    /// The old version.
    pub old: Compared,
    /// The new version.
    pub new: Compared,
    /// The comparison result, or `None` if either version has errors.
    pub verdict: Option<Verdict>,
    /// Overlay actions that match nothing in either version, or that may miss some of their
    /// targets. The new version's references to refused files are here too, as they have no effect.
    pub unused_actions: Diagnostics,
}

/// What to do with two versions that read the same bytes.
#[doc(hidden)]
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Unedited {
    /// Compare them, since their options differ or the report's scopes are needed.
    Compare,
    /// Return an empty report.
    Skip,
}

/// The changes between two versions, and the version bump they require.
#[derive(Debug)]
#[non_exhaustive]
pub struct Verdict {
    /// The changes, and the parts that were not compared.
    pub report: Report,
    /// The required and actual version bumps.
    pub step: VersionStep,
}

impl Verdict {
    pub(crate) fn new(report: Report, old: Option<&str>, new: Option<&str>) -> Self {
        Self { step: VersionStep::new(old, new, report.step()), report }
    }

    /// The warning about a version number that does not fit the changes since a published one.
    pub(crate) fn warning(&self, place: Span) -> Option<Diagnostic> {
        let VersionStep { old: Some(old), new: Some(new), needed, fit, suggested } = &self.step
        else {
            return None;
        };
        let warning = match fit {
            Fit::Lower => {
                let message = format!("version {new} is lower than the published version {old}");
                Diagnostic::warning(codes::evolution::VERSION_LOWER, message)
            }
            Fit::TooSmall => {
                let message = format!(
                    "changes since {old} require a {} version bump, but the version is {new}",
                    (*needed)?
                );
                Diagnostic::warning(codes::evolution::STEP_TOO_SMALL, message)
            }
            Fit::Enough | Fit::Unknown => return None,
        };
        let help = suggested
            .as_ref()
            .map_or_else(|| "bump the version".to_owned(), |next| format!("use version {next}"));
        Some(warning.at(place, "version declared here").help(help))
    }
}

/// One side of a [`Diff`].
#[derive(Debug, Clone)]
#[non_exhaustive]
pub struct Compared {
    /// The version that the contract declares.
    pub version: Option<String>,
    /// Errors and broken references. Warnings and unsupported features aren't included.
    pub faults: Diagnostics,
    /// The OpenAPI document's model, or the CRD schemas in the same form.
    pub contract: Option<Contract>,
}

impl Build {
    /// Compares the contract with an older version and classifies each change. Published versions
    /// are ignored. With a [selection](Self::operation), only the selected operations are reported.
    ///
    /// # Errors
    ///
    /// Fails if [`language`](Self::language) does, if the versions use different languages, or if
    /// an option doesn't apply to the language. Errors in a contract are returned as diagnostics
    /// instead.
    pub fn diff(&self, old: &Self) -> Result<Diff, UsageError> {
        self.diff_with_ids(old, &[], Unedited::Compare)
    }

    /// Like [`diff`](Self::diff), for a caller that looks up these stored IDs. One that only an
    /// earlier release printed is matched with its changes too.
    #[doc(hidden)]
    pub fn diff_with_ids(
        &self,
        old: &Self,
        ids: &[&str],
        unedited: Unedited,
    ) -> Result<Diff, UsageError> {
        let old_language = old.language()?;
        let language = self.language()?;
        if old_language != language {
            return Err(UsageError(format!("{old_language} cannot be compared with {language}")));
        }
        applicability::check_options(&old.settings, language)?;
        applicability::check_options(&self.settings, language)?;
        // Generated names derive from the name of the contract, which must not differ just because
        // the files' names do.
        let name = Some(self.settings.contract_name());
        let selected =
            [old, self].map(|one| Settings { name: name.clone(), ..one.settings.located() });
        // IDs come from the whole contract, so that they don't depend on a selection.
        let settings =
            selected.clone().map(|one| Settings { selection: Selection::default(), ..one });

        let rules = FormerRules::default();
        let mut old = read_old(&selected[0], language, rules);
        let can_skip = unedited == Unedited::Skip
            && old.valid_model().is_some()
            && !old.diagnostics.iter().any(is_fault);
        if can_skip && language == Language::OpenApi && has_same_documents(&old, &selected) {
            return Ok(Diff::without_changes(old));
        }
        let new = old.read_another(&selected[1], Subject::Compared(rules));
        let mut pair = Pair { old, new };
        if can_skip && language != Language::OpenApi && pair.has_same_files() {
            return Ok(Diff::without_changes(pair.old));
        }

        let has_selection = selected.iter().any(|one| !one.selection.is_empty());
        let whole = || Pair::read(&settings, language, rules);
        let narrow = has_selection.then(|| std::mem::replace(&mut pair, whole()));
        let report = pair.judge().map(|mut report| {
            adopt_former_ids(&mut report, ids, &pair, &settings);
            if let Some(narrow) = &narrow {
                retain_selected(&mut report, &pair, narrow, &selected);
            }
            report
        });

        let sources = std::mem::take(&mut pair.old.sources);
        let unused_actions = unused_actions(&pair.old, &pair.new, &sources);
        let [old, new] = [pair.old, pair.new].map(Compared::new);
        let verdict = report.map(|mut report| {
            add_broken_references(&mut report, &old, &new);
            Verdict::new(report, old.version.as_deref(), new.version.as_deref())
        });
        Ok(Diff { language, sources, old, new, verdict, unused_actions })
    }
}

impl Diff {
    /// The result for two versions that are both like `reading`.
    fn without_changes(mut reading: Reading) -> Self {
        let (language, sources) = (reading.language, std::mem::take(&mut reading.sources));
        let unused_actions = unused_actions(&reading, &reading, &sources);
        let new = Compared { contract: None, ..Compared::new(reading) };
        let version = new.version.as_deref();
        let verdict = Some(Verdict::new(Report::default(), version, version));
        Self { language, sources, old: new.clone(), new, verdict, unused_actions }
    }
}

impl Compared {
    fn new(reading: Reading) -> Self {
        let declared = reading.valid_model().filter(|_| reading.facts.version_place.is_some());
        let version = declared.map(|model| model.version().text.clone());
        let contract = match reading.model {
            Some(Model::OpenApi(document)) => Some(document.contract),
            Some(Model::Crd(definitions)) => counterpart_crd::object_contract(&definitions),
            Some(Model::Proto(_)) | None => None,
        };
        let mut faults = Diagnostics::default();
        reading
            .diagnostics
            .iter()
            .filter(|one| is_fault(one))
            .for_each(|one| faults.push(one.clone()));
        Self { version, faults, contract }
    }
}

/// Two versions that were read alike. The old one has the sources of both.
struct Pair {
    old: Reading,
    new: Reading,
}

impl Pair {
    fn read([old, new]: &[Settings; 2], language: Language, rules: FormerRules) -> Self {
        let mut old = read_old(old, language, rules);
        let new = old.read_another(new, Subject::Compared(rules));
        Self { old, new }
    }

    /// Returns true if both versions of protos or CRDs have read the same bytes. Only reading finds
    /// the files that were added to a directory.
    fn has_same_files(&self) -> bool {
        let Self { old, new } = self;
        let all = old.sources.all();
        let (old_texts, new_texts) = all.split_at(all.len() / 2);
        let models = old.valid_model().zip(new.valid_model());

        models.is_some_and(|(old, new)| old.version().text == new.version().text)
            // Vendored imports are only among the sources, and a proto's name is only in the copy.
            && old_texts.iter().map(Source::text).eq(new_texts.iter().map(Source::text))
            && old.facts.copy == new.facts.copy
    }

    /// Returns `None` if either version has errors.
    fn judge(&self) -> Option<Report> {
        Some(self.new.valid_model()?.judge_since(self.old.valid_model()?))
    }

    fn operations(&self) -> impl Iterator<Item = &Operation> {
        let contracts = [&self.old, &self.new].into_iter().filter_map(Reading::http_contract);
        contracts.flat_map(Contract::all_operations)
    }

    /// Returns the name of each operation, and the name that it has in `earlier` if it's skipped
    /// there.
    fn skipped_names<'p>(&'p self, earlier: &'p Self) -> Vec<(&'p str, &'p str)> {
        let mut names = Vec::new();
        for versions in [[&self.old, &earlier.old], [&self.new, &earlier.new]] {
            let [Some(Model::OpenApi(own)), Some(Model::OpenApi(earlier))] =
                versions.map(|reading| &reading.model)
            else {
                continue;
            };
            names.extend(earlier.remainder.skipped.iter().filter_map(|skipped| {
                let mut operations = own.contract.all_operations();
                let operation = operations.find(|one| one.origin.span == skipped.content.span)?;
                Some((operation.names.wire.as_str(), skipped.name.as_str()))
            }));
        }
        names
    }
}

fn read_old(settings: &Settings, language: Language, rules: FormerRules) -> Reading {
    let mut old = read(settings, language, Subject::Compared(rules), &mut |_| ());
    old.excuse_newer_errors();
    old
}

/// Returns true if the new version of an OpenAPI document would read the same bytes as `old` did.
/// References are relative, so each file is in the same place relative to its root document.
fn has_same_documents(old: &Reading, [old_settings, new_settings]: &[Settings; 2]) -> bool {
    let is_same =
        |old: &Path, new: &Path| Disk.read(old, MAX_BYTES).ok() == Disk.read(new, MAX_BYTES).ok();
    let old_root = normalize(old_settings.first_input());
    let is_same_file = |file: &PathBuf| {
        let new =
            pathdiff::diff_paths(file, &old_root).map(|to| new_settings.first_input().join(to));
        new.is_some_and(|new| is_same(file, &normalize(&new)))
    };
    let [old_overlays, new_overlays] = [&old_settings.overlays, &new_settings.overlays];

    old_settings.version == new_settings.version
        && old_overlays.len() == new_overlays.len()
        && old_overlays.iter().zip(new_overlays).all(|(old, new)| is_same(old, new))
        && old.facts.requested.iter().all(is_same_file)
}

/// Matches the stored IDs that no change answers to, by comparing the versions under the rules that
/// may have printed them. The same files are read in the same order, so positions stay comparable.
fn adopt_former_ids(report: &mut Report, ids: &[&str], pair: &Pair, settings: &[Settings; 2]) {
    report.adopt_ids_of_regrouped(ids);
    let relevant = [&pair.old, &pair.new].map(|reading| reading.facts.former_rules);
    for rules in FormerRules::combinations(relevant) {
        let unmatched: Vec<&str> = ids.iter().copied().filter(|id| !report.has_id(id)).collect();
        if unmatched.is_empty() || report.changes.is_empty() {
            return;
        }
        let earlier = Pair::read(settings, Language::OpenApi, rules);
        if let Some(mut former) = earlier.judge() {
            former.adopt_ids_of_regrouped(ids);
            report.former_ids.append(&mut former.former_ids);
            let known = unmatched.iter().filter(|id| former.has_id(id));
            report.former_ids.extend(known.map(|id| (*id).to_owned()));
            report.adopt_ids(&former, ids);
            report.adopt_ids_of_skipped(&former, &unmatched, &pair.skipped_names(&earlier));
        }
    }
}

/// Narrows the report about `whole` to the operations that each version's `settings` have selected.
fn retain_selected(report: &mut Report, whole: &Pair, selected: &Pair, settings: &[Settings; 2]) {
    let Some(mut own) = selected.judge() else { return };

    let is_served = settings.iter().all(|one| one.serves_selection);
    own.changes.retain(|change| {
        is_served && PRESENCE_RULES.contains(&change.rule) && !report.has_id(&change.id())
    });

    // An operation that is renamed can leave the selection, and is reported under its new name.
    let routes: HashSet<_> = selected.operations().map(route).collect();
    let operations = whole.operations().filter(|one| routes.contains(&route(one)));
    let operations = operations.chain(selected.operations());
    let mut names: HashSet<_> = operations.map(|one| one.names.wire.as_str()).collect();
    // The edits of an operation that only one version serves affect nobody.
    for name in own.changes.iter().flat_map(|change| &change.operations) {
        names.remove(name.as_str());
    }

    report.retain_operations(&names);
    report.changes.append(&mut own.changes);
    report.not_compared.retain(|gap| own.not_compared.contains(gap));
    report.has_uncompared_changes &= own.has_uncompared_changes;
}

fn route(operation: &Operation) -> (&str, &str) {
    (operation.method.as_str(), &operation.path.text)
}

/// An action that selects something in only one version is normal: that part was added or removed.
fn unused_actions(old: &Reading, new: &Reading, sources: &Sources) -> Diagnostics {
    // Each version has read the overlays by itself, so their spans differ.
    let place = |found: &Diagnostic| {
        let span = found.labels.first().filter(|_| found.code == codes::load::OVERLAY_TARGET)?.span;
        Some((sources.get(span.source).name(), span.start))
    };
    let unused_in_old: HashSet<_> = old.diagnostics.iter().filter_map(place).collect();

    let mut unused = Diagnostics::default();
    for found in &new.diagnostics {
        if [codes::load::OVERLAY_COMPARISON, codes::load::OVERLAY_OTHER_FILE].contains(&found.code)
            || found.code == codes::load::UNRELATED_FILE
            || place(found).is_some_and(|place| unused_in_old.contains(&place))
        {
            unused.push(found.clone());
        }
    }
    unused
}

/// Lists each target that cannot be read, unless the report has it already. A change in such a
/// target goes unnoticed.
fn add_broken_references(report: &mut Report, old: &Compared, new: &Compared) {
    let mut listed: HashSet<String> =
        report.not_compared.iter().map(|gap| gap.sentence.clone()).collect();
    for (side, version) in [(Side::Old, old), (Side::New, new)] {
        let unlisted = version.faults.iter().filter(|fault| listed.insert(fault.message.clone()));
        report.not_compared.extend(unlisted.map(|fault| NotCompared {
            sentence: fault.message.clone(),
            position: fault.labels.first().map(|label| Position { side, span: label.span }),
        }));
    }
}
