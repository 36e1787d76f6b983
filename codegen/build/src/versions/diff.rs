//! Comparison of two versions of a contract that are given as files.

use std::collections::HashSet;

use counterpart_check::evolution::Versioned as _;
use counterpart_check::verdict::{NotCompared, Position, Report, Side};
use counterpart_diagnostic::{Diagnostic, Diagnostics, Sources, Span, codes};
use counterpart_model::Contract;

use super::version_step::{Fit, VersionStep};
use crate::build::Build;
use crate::language::Language;
use crate::options::{UsageError, applicability};
use crate::pipeline::Stages;
use crate::product::{Generation, is_fault};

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
    /// targets. The new version's references to hidden files are here too, as they have no effect.
    pub unused_actions: Diagnostics,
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
#[derive(Debug)]
#[non_exhaustive]
pub struct Compared {
    /// The version that the contract declares.
    pub version: Option<String>,
    /// Errors and broken references. Warnings and unsupported features aren't included.
    pub faults: Diagnostics,
    /// The OpenAPI document's model, or the CRD schemas in the same form.
    pub contract: Option<Contract>,
    /// How `merge-files` changes the accepted values, if it's set and does.
    #[doc(hidden)]
    pub merge_effect: Option<String>,
}

impl Build {
    /// Compares the contract with an older version and classifies each change. Published versions
    /// are ignored.
    ///
    /// # Errors
    ///
    /// Fails if [`language`](Self::language) does, if the versions use different languages, or if
    /// an option doesn't apply to the language. Errors in a contract are returned as diagnostics
    /// instead.
    pub fn diff(&self, old: &Self) -> Result<Diff, UsageError> {
        let old_language = old.language()?;
        let language = self.language()?;
        if old_language != language {
            return Err(UsageError(format!("{old_language} cannot be compared with {language}")));
        }
        applicability::check_options(old, language)?;
        applicability::check_options(self, language)?;
        // Generated names derive from the name of the contract, which must not differ just because
        // the files' names do.
        let prepare = |build: &Self| Self {
            inputs: build.inputs(),
            name: Some(self.contract_name()),
            ..build.clone()
        };
        Ok(language.diff(&prepare(old), &prepare(self)))
    }
}

pub(crate) fn run<S: Stages>(language: Language, old: &Build, new: &Build) -> Diff {
    let mut sources = Sources::default();
    let mut old = Loaded::<S>::new(language, old, &mut sources);
    let mut new = Loaded::<S>::new(language, new, &mut sources);
    let report = old.contract().zip(new.contract()).map(|(old, new)| S::judge(old, new));
    let unused_actions = unused_actions(&old.generation, &new.generation, &sources);
    let old = old.finish();
    let new = new.finish();
    let verdict = report.map(|mut report| {
        add_broken_references(&mut report, &old, &new);
        Verdict::new(report, old.version.as_deref(), new.version.as_deref())
    });
    Diff { language, sources, old, new, verdict, unused_actions }
}

/// An action that selects something in only one version is normal: that part was added or removed.
fn unused_actions(old: &Generation, new: &Generation, sources: &Sources) -> Diagnostics {
    // Each version has read the overlays by itself, so their spans differ.
    let place = |found: &Diagnostic| {
        let span = found.labels.first().filter(|_| found.code == codes::load::OVERLAY_TARGET)?.span;
        Some((sources.get(span.source).name(), span.start))
    };
    let unused_in_old: HashSet<_> = old.product.diagnostics.iter().filter_map(place).collect();

    let mut unused = Diagnostics::default();
    for found in &new.product.diagnostics {
        if [codes::load::OVERLAY_COMPARISON, codes::load::OVERLAY_OTHER_FILE].contains(&found.code)
            || found.code == codes::load::HIDDEN_FILE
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

struct Loaded<S> {
    stages: Option<S>,
    generation: Generation,
}

impl<S: Stages> Loaded<S> {
    fn new(language: Language, build: &Build, sources: &mut Sources) -> Self {
        let mut generation = Generation::new(language);
        generation.product.sources = std::mem::take(sources);
        let stages = S::load_to_compare(build, &mut generation);
        *sources = std::mem::take(&mut generation.product.sources);
        Self { stages, generation }
    }

    fn contract(&mut self) -> Option<&S::Contract> {
        let stages = self.stages.as_mut().filter(|_| !self.generation.product.has_errors())?;
        Some(stages.contract())
    }

    fn finish(mut self) -> Compared {
        let version = self.contract().map(|contract| contract.version().text.clone());
        let Self { stages, mut generation } = self;
        if let Some(stages) = stages {
            stages.finish(&mut generation);
        }
        let mut faults = Diagnostics::default();
        generation
            .product
            .diagnostics
            .iter()
            .filter(|found| is_fault(found))
            .for_each(|found| faults.push(found.clone()));
        let version = version.filter(|_| generation.version_place.is_some());
        let merge_effect = generation.merge_advice.effect_on_values();
        Compared { version, faults, contract: generation.product.contract, merge_effect }
    }
}
