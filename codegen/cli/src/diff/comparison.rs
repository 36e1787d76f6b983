//! The steps from two versions of a contract to the findings, with or without `--workspace`.

use std::path::Path;

use counterpart_build::verdict::{Breaks, Report};
use counterpart_build::{Language, Unedited, Verdict};
use counterpart_diagnostic::{Diagnostics, Label, codes, render};

use super::accepted::Accepted;
use super::exemption::Moment;
use super::github::NewVersion;
use super::{Diff, Findings, Format, Party};
use crate::diagnostics;
use crate::project::repository_around;
use crate::repository::is_ignored_by;
use crate::source::{self, Gap, Versions};

pub(super) struct Comparison {
    versions: Versions,
    diff: counterpart_build::Diff,
}

/// The reason why nothing was compared, by the version that's at fault.
pub(super) enum Obstacle {
    /// The old version was read, and has errors.
    Old(String),
    /// Git can't supply all files of the old version.
    Unavailable(Gap),
    New(String),
}

impl Comparison {
    pub(super) fn new(
        versions: Versions,
        accepted: Option<&Accepted>,
        unedited: Unedited,
    ) -> Result<Self, String> {
        source::print_note(&[&versions.old, &versions.new]);
        let entries = accepted.iter().flat_map(|file| &file.entries);
        let ids: Vec<&str> = entries.map(|entry| entry.id.as_str()).collect();
        let diff = versions.compare(&ids, unedited).map_err(|error| versions.shown(&error))?;
        Ok(Self { versions, diff })
    }

    pub(super) fn print_diagnostics(&self, format: Format) {
        // The lines of the old version are not those of a pull request.
        self.print(&self.diff.old.faults, Format::Text);
        self.print_new_diagnostics(format);
    }

    pub(super) fn print_new_diagnostics(&self, format: Format) {
        self.print(&self.diff.new.faults, format);
        self.print(&self.diff.unused_actions, format);
    }

    pub(super) fn verdict(&self) -> Result<&Verdict, Obstacle> {
        let counterpart_build::Diff { old, new, verdict, .. } = &self.diff;
        let message = |fault| format!("the {fault}, so nothing was compared");
        if let Some(gap) = self.gap().filter(|_| !new.faults.has_errors()) {
            return Err(Obstacle::Unavailable(gap));
        }
        match verdict {
            None if new.faults.has_errors() => {
                Err(Obstacle::New(message("new version has errors")))
            }
            None => Err(Obstacle::Old(message("old version has errors"))),
            // A reference that was broken before must not block every later change.
            Some(_) if new.faults.len() > old.faults.len() => {
                Err(Obstacle::New(message("new version has broken references")))
            }
            Some(verdict) => Ok(verdict),
        }
    }

    /// Describes why a part of the old version is unreadable, unless the new one has as many faults.
    /// A change in that part would go unnoticed.
    pub(super) fn old_fault(&self) -> Option<String> {
        let counterpart_build::Diff { old, new, verdict, sources, .. } = &self.diff;
        let is_unreadable = verdict.is_none() || old.faults.len() > new.faults.len();
        (is_unreadable && !new.faults.has_errors()).then(|| {
            let faults = render::text(&old.faults, sources, render::Style::Plain);
            format!("the old version has errors\n{}", self.versions.shown(faults.trim_end()))
        })
    }

    /// The file that the old version has faults without, if git couldn't supply it.
    pub(super) fn gap(&self) -> Option<Gap> {
        let old = &self.versions.old;
        let (faults, recorded) = (&self.diff.old.faults, old.gap.clone());
        if self.diff.language != Language::Proto {
            return recorded.filter(|_| !faults.is_empty());
        }

        // All protos of the repository are copied, whether or not they're imported.
        let imports = || faults.iter().filter(|fault| fault.code == codes::proto::IMPORT);
        imports().next()?;
        let is_imported = |file: &Path| {
            imports().flat_map(|fault| &fault.labels).any(|Label { span, .. }| {
                let text = self.diff.sources.get(span.source).text();
                let import = text.get(span.start as usize..span.end as usize).unwrap_or_default();
                import.split(['"', '\'']).any(|name| !name.is_empty() && file.ends_with(name))
            })
        };
        let was_uncommitted = |file: &&Path| {
            let paths = repository_around(file).zip(file.canonicalize().ok());
            paths.is_some_and(|(top, real)| {
                let is_new = || real.strip_prefix(&top).is_ok_and(|path| old.copy_lacks(path));
                is_ignored_by(&top, &real) || is_imported(file) && is_new()
            })
        };
        let mut files = self.diff.sources.all().iter().map(|source| Path::new(source.name()));
        recorded.or_else(|| Some(Gap::Uncommitted(files.find(was_uncommitted)?.to_owned())))
    }

    /// The findings, before `--fail-on` and the accept file apply.
    pub(super) fn findings(&self) -> Result<Findings<'_>, Obstacle> {
        Ok(Findings::new(self.verdict()?, &self.diff.sources, &|text| self.versions.shown(text)))
    }

    /// Decides which findings fail the command, and adds examples to them.
    pub(super) fn judge<'a>(
        &'a self,
        findings: &mut Findings<'a>,
        arguments: &Diff,
        accepted: Option<&Accepted>,
    ) {
        let parties = arguments.fail_on.iter().map(|party| Breaks::from(*party));
        findings.fail_on(parties.fold(Breaks::NOTHING, Breaks::and));
        if arguments.fail_on.contains(&Party::Handlers) {
            findings.fail_on_new_input();
        }
        findings.search_examples(&self.diff);

        let Some((accepted, verdict)) = accepted.zip(self.diff.verdict.as_ref()) else { return };
        findings.accept(accepted);
        findings.exempt(accepted, arguments.today.unwrap_or_else(Moment::now));
        warn_about_unmatched_conditions(accepted, &verdict.report);
        if accepted.exemptions.iter().any(|exemption| exemption.needs_sunset) {
            for sunset in findings.unreadable_sunsets().into_iter().map(render::escape) {
                eprintln!(
                    "warning: ignoring `x-sunset: {sunset}`: expected a date such as 2030-01-31"
                );
            }
        }
    }

    /// Adds examples to findings that never fail the command.
    pub(super) fn advise<'a>(&'a self, findings: &mut Findings<'a>) {
        findings.is_advisory = true;
        findings.search_examples(&self.diff);
    }

    pub(super) fn new_version(&self) -> NewVersion<'_> {
        NewVersion { path: &self.versions.new.path, sources: &self.diff.sources }
    }

    fn print(&self, found: &Diagnostics, format: Format) {
        use crate::arguments::Format::{Github, Text};
        let format = if format == Format::Github { Github } else { Text };
        let shown = |text: &str| self.versions.shown(text);
        diagnostics::print_diagnostics(found, &self.diff.sources, &shown, format);
    }
}

impl Obstacle {
    pub(super) fn message(&self) -> String {
        match self {
            Self::Old(message) | Self::New(message) => message.clone(),
            Self::Unavailable(gap) => gap.to_string(),
        }
    }
}

fn warn_about_unmatched_conditions(accepted: &Accepted, report: &Report) {
    for exemption in accepted.exemptions.iter().filter(|exemption| !exemption.is_inherited) {
        for condition in exemption.unmatched_conditions(report) {
            eprintln!(
                "warning: {}:{}: `{}` matches nothing in either version; use a single full name, \
                 or `*` as a wildcard",
                accepted.file,
                exemption.line,
                render::escape(&condition)
            );
        }
    }
}
