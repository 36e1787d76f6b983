//! `counterpart diff --workspace`: compares the contract of every generated crate with a revision.
//!
//! `pairs` finds each crate's old version, and `report` formats the results. A crate opts in to
//! failing by having an [accept file](ACCEPT_FILE); all others are only reported.

mod pairs;
mod report;

use std::path::{Path, PathBuf};

use clap::ValueEnum;
use counterpart_build::Unedited;
use counterpart_build::config::{Config, Owner};
use counterpart_diagnostic::render::escape;

use self::pairs::{Crate, Pairs};
use self::report::{Outcome, Report, Section};
use super::accepted::Accepted;
use super::comparison::{Comparison, Obstacle};
use super::{Diff, Format, entries};
use crate::exit_status::ExitStatus;
use crate::project::exists;
use crate::source::{Failure, Gap, Revision, Source, Versions};
use crate::{repository, shell};

/// The name of a crate's accept file, next to its `counterpart.toml`.
pub(crate) const ACCEPT_FILE: &str = "accepted-changes.txt";

pub(super) fn run(arguments: &Diff, argument: &Path) -> Result<ExitStatus, String> {
    let argument = argument.to_string_lossy();
    let name = argument.strip_suffix(':').ok_or_else(|| {
        format!("`--workspace` expects a git revision such as `main:`, found `{argument}`")
    })?;
    let revision = Revision::open(name)?;
    let Pairs { current, removed } = Pairs::find(&revision)?;

    let mut run = Run {
        arguments,
        revision: &revision,
        report: Report::new(arguments.format, current.len()),
        unaccepted: Vec::new(),
        unreadable: Vec::new(),
    };
    for (new, old) in &current {
        run.add_crate(new, old.as_ref());
    }
    for old in &removed {
        let section = Section { subject: old, old: None, accept_file: None };
        run.report.add(&section, &Outcome::Removed);
    }
    run.finish()
}

struct Run<'a> {
    arguments: &'a Diff,
    revision: &'a Revision,
    report: Report,
    /// The accept file of each crate with failing changes, and the lines that would accept them.
    unaccepted: Vec<(PathBuf, String)>,
    /// The crates that fail because they can't be read.
    unreadable: Vec<String>,
}

impl Run<'_> {
    fn add_crate(&mut self, new: &Crate, old: Option<&Crate>) {
        let accept_file = Some(new.folder.join(ACCEPT_FILE)).filter(|file| exists(file));
        let section = Section { subject: new, old, accept_file: accept_file.as_deref() };
        let Err(obstacle) = self.compare(&section) else { return };

        let path = escape(&new.path()).into_owned();
        if section.accept_file.is_some() {
            eprintln!("error: failed to compare `{path}`: {}", obstacle.message());
            match &obstacle {
                Obstacle::Unavailable(Gap::RemovedSubmodule(_)) => eprintln!(
                    "  help: compare the versions in a clone that has the submodule, and remove \
                     `{path}/{ACCEPT_FILE}` until this change is merged"
                ),
                Obstacle::Unavailable(gap) if gap.is_permanent() => eprintln!(
                    "  help: for an OpenAPI document, it's enough to commit the crate's \
                     `openapi.json` as an ordinary file; remove `{path}/{ACCEPT_FILE}` until the \
                     base branch has the file"
                ),
                Obstacle::Old(_) => eprintln!(
                    "  help: review the change yourself, and remove `{path}/{ACCEPT_FILE}` until \
                     the base branch is readable; for an OpenAPI document, a readable \
                     `{path}/openapi.json` is enough"
                ),
                Obstacle::Unavailable(_) | Obstacle::New(_) => {}
            }
            self.unreadable.push(format!("`{path}`"));
        } else {
            eprintln!("warning: failed to compare `{path}`: {}", obstacle.message());
        }
        self.report.add(&section, &Outcome::Unreadable(&obstacle));
    }

    /// Adds the crate to the report, unless there's an obstacle.
    fn compare(&mut self, section: &Section<'_>) -> Result<(), Obstacle> {
        let accepted = section.accept_file.map(Accepted::read).transpose();
        let mut accepted = accepted.map_err(Obstacle::New)?;
        // Annotations of errors would suggest that a crate without the file has failed.
        let format = if accepted.is_some() { self.arguments.format } else { Format::Text };
        let Some(old) = section.old else {
            check_readable(section.subject, format)?;
            self.report.add(section, &Outcome::New);
            return Ok(());
        };

        let old_file = self.revision.file(&old.folder.join(ACCEPT_FILE));
        if let Some((accepted, old_file)) = accepted.as_mut().zip(old_file) {
            accepted.inherit(&old_file);
        }
        let comparison = match self.read_versions(old, section.subject, accepted.as_ref()) {
            Ok(comparison) => comparison,
            Err(obstacle) => {
                check_readable(section.subject, format)?;
                return Err(obstacle);
            }
        };
        comparison.print_diagnostics(format);

        let mut findings = comparison.findings()?;
        match &accepted {
            Some(accepted) => comparison.judge(&mut findings, self.arguments, Some(accepted)),
            None => comparison.advise(&mut findings),
        }

        if let Some(file) = section.accept_file.filter(|_| findings.fails()) {
            self.unaccepted.push((file.to_owned(), entries::of_failures(&findings)));
        }
        self.report.add(section, &Outcome::Compared(&findings, comparison.new_version()));
        Ok(())
    }

    /// Compares the contracts, or the generated documents if the old contract can't be read whole.
    fn read_versions(
        &self,
        old: &Crate,
        new: &Crate,
        accepted: Option<&Accepted>,
    ) -> Result<Comparison, Obstacle> {
        let new = new.owner.as_ref().map_err(|error| Obstacle::New(error.clone()))?;
        let obstacle = match self.read_sources(old, new, accepted) {
            Err(obstacle @ Obstacle::Old(_)) => obstacle,
            // Only a gap that every clone has, so that IDs are the same in CI and locally.
            Err(Obstacle::Unavailable(gap)) if gap.is_permanent() => Obstacle::Unavailable(gap),
            result => return result,
        };

        let old =
            old.owner.clone().unwrap_or_else(|_| Owner::new(&old.folder, new.options.clone()));
        let versions = self.revision.generated_documents(&old, new).map_err(Obstacle::New)?;
        let comparison =
            versions.and_then(|both| Comparison::new(both, accepted, Unedited::Compare).ok());
        comparison.filter(|comparison| comparison.verdict().is_ok()).ok_or(obstacle)
    }

    fn read_sources(
        &self,
        old: &Crate,
        new: &Owner,
        accepted: Option<&Accepted>,
    ) -> Result<Comparison, Obstacle> {
        let old = old.owner.as_ref().map_err(|error| Obstacle::Old(error.clone()))?;
        let old = self.revision.contract(old).map_err(|failure| match failure {
            Failure::Invalid(message) => Obstacle::Old(message),
            Failure::Unavailable(gap) => Obstacle::Unavailable(gap),
        })?;
        // A directory of generated files is committed without them.
        if old.files.first.is_dir() && old.files.build().language().is_err() {
            return Err(Obstacle::Unavailable(Gap::Uncommitted(old.path)));
        }

        let new = Source::of_crate(new).map_err(Obstacle::New)?;
        let has_same_options =
            old.options().map(Config::to_text) == new.options().map(Config::to_text);
        // Only a comparison shows whether a new exemption's conditions match anything.
        let mut exemptions = accepted.iter().flat_map(|file| &file.exemptions);
        let can_skip = has_same_options && exemptions.all(|exemption| exemption.is_inherited);
        let unedited = if can_skip { Unedited::Skip } else { Unedited::Compare };
        let comparison =
            Comparison::new(Versions { old, new }, accepted, unedited).map_err(Obstacle::Old)?;
        if let Some(gap) = comparison.gap() {
            return Err(Obstacle::Unavailable(gap));
        }
        comparison.old_fault().map_or(Ok(comparison), |fault| Err(Obstacle::Old(fault)))
    }

    fn finish(self) -> Result<ExitStatus, String> {
        let fails = !self.unaccepted.is_empty() || !self.unreadable.is_empty();
        anstream::print!("{}", self.report.text(fails));

        if !self.unaccepted.is_empty() && self.arguments.format != Format::Accepted {
            for (file, lines) in &self.unaccepted {
                eprintln!(
                    "\nerror: some contract changes haven't been accepted\n  \
                     help: check that callers and handlers are ready for them, then add these \
                     lines to `{}`, with a reason after each ID, even if it has them for an \
                     earlier change:\n\n{lines}",
                    escape(&file.to_string_lossy())
                );
            }
            eprintln!("note: to print these lines locally, run `{}`", self.local_command());
        }
        if !self.unreadable.is_empty() {
            return Err(format!("failed to compare {}", self.unreadable.join(", ")));
        }
        Ok(if fails { ExitStatus::Failure } else { ExitStatus::Success })
    }

    /// The command that prints the missing lines in another checkout.
    fn local_command(&self) -> String {
        // In CI, `HEAD^` is the base of a merge commit that the author doesn't have.
        let name = &self.revision.name;
        let is_relative = name.starts_with("HEAD^") || name.starts_with("HEAD~");
        let commit = is_relative.then(|| repository::git(&["rev-parse", "--short", name]).ok());
        let revision = format!("{}:", commit.flatten().as_ref().unwrap_or(name).trim());

        let mut command = format!("counterpart diff --workspace {}", shell::quoted(&revision));
        for party in self.arguments.fail_on.iter().filter_map(ValueEnum::to_possible_value) {
            command += &format!(" --fail-on {}", party.get_name());
        }
        command + " --format accepted"
    }
}

/// Fails if a crate's contract can't even be compared with itself.
fn check_readable(subject: &Crate, format: Format) -> Result<(), Obstacle> {
    let read = || Source::of_crate(subject.owner.as_ref()?);
    let compare =
        || Comparison::new(Versions { old: read()?, new: read()? }, None, Unedited::Compare);
    let comparison = compare().map_err(Obstacle::New)?;
    comparison.print_new_diagnostics(format);
    comparison.verdict().map(drop)
}
