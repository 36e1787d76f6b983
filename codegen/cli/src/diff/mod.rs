//! `counterpart diff`: compares two versions of a contract, and reports whom each change breaks.

pub(crate) mod accepted;
mod example;
mod exemption;
mod findings;
pub(crate) mod github;
pub(crate) mod json;
mod markdown;
mod rules;
mod text;

use std::path::PathBuf;

use clap::{Args, ValueEnum};
use counterpart_build::config::Inputs;
use counterpart_build::verdict::{Breaks, Report};
use counterpart_diagnostic::Diagnostics;
use counterpart_diagnostic::render;

use crate::source::{self, Command, Location, Versions};
use crate::{ExitStatus, report};
use accepted::Accepted;
pub(crate) use accepted::decode;
use exemption::Moment;
pub(crate) use findings::{Finding, Findings};

const HELP: &str = "\
Examples:
  counterpart diff old.yaml new.yaml
  counterpart diff main:openapi.yaml openapi.yaml             the old version is in a git revision
  counterpart diff main:                                      the same for the contract of the project
  counterpart diff https://example.com/api.json openapi.yaml  the old version is that of a running service
  counterpart diff v1.4.0: protos -I vendor                   the same path as NEW, at a tag
  counterpart diff main: crds --format markdown               for a comment on a pull request
  counterpart diff main: openapi.yaml --accept accepted.txt   some breaking changes are intended

A file of accepted changes has one line for each: its id, and then a reason. `--format accepted` prints such lines.
Other lines exempt all changes that meet their conditions, in which `*` matches any text:
  exempt rule=response-enum-value-added   # a reason
  exempt rule=operation-removed path=/internal/*
  exempt package=*.v1alpha*
  exempt sunset                           # operations past the `x-sunset` of the old version

Exit codes:
  0  no change breaks callers, or those that do are accepted
  1  a change breaks callers; for protos, the binary or the JSON format counts too
  2  the versions cannot be compared: one is missing or has errors, or the new one has more broken references";

/// Arguments of `counterpart diff`.
#[derive(Debug, Args)]
#[command(after_help = HELP)]
pub(crate) struct Diff {
    /// The old version: a file or folder, a URL, `-` for the standard input, or `REVISION:PATH` in
    /// the git repository of the current folder.
    #[arg(required_unless_present = "rules")]
    old: Option<PathBuf>,
    /// The new version: an OpenAPI document; a `.proto` file, a folder of them or a descriptor set;
    /// or a file or folder with CustomResourceDefinitions. It is named like OLD [default: the
    /// contract of the project]
    new: Option<PathBuf>,
    /// Folder in which the imports of protos are looked up. Can be repeated. For a revision, it is
    /// taken from there.
    #[arg(short = 'I', long, value_name = "FOLDER", aliases = ["proto_path", "proto-path"])]
    include: Vec<PathBuf>,
    /// Like `-I`, for the old version, where it replaces `-I`.
    #[arg(long, value_name = "FOLDER")]
    old_include: Vec<PathBuf>,
    /// Apply a file in the format OpenAPI Overlay to both versions. Can be repeated.
    ///
    /// An action that selects nothing in either version gets a warning. The flag replaces the
    /// overlays in `counterpart.toml`, which a revision gets as they were in that revision.
    #[arg(long, value_name = "FILE")]
    overlay: Vec<PathBuf>,
    /// File with the ids of changes that must not fail the command, and with exemptions.
    ///
    /// An id depends on the rule, the place and the old and new value, but not on lines or files.
    /// The ids of earlier releases still match, also where a change now has another rule. A change
    /// of a schema such as `schemas.yaml#/Pet` is listed once, and its id also depends on the
    /// places that use the schema.
    ///
    /// An exemption that accepts no change is normal, and gets no warning. It gets one if its
    /// `path=` or `package=` matches nothing in either version, which suggests a misspelling.
    #[arg(long, value_name = "FILE")]
    accept: Option<PathBuf>,
    /// The date with which `exempt sunset` compares, such as 2030-01-31 [default: now]
    #[arg(long, value_name = "DATE", requires = "accept", value_parser = date)]
    today: Option<Moment>,
    /// Also fail for changes that break these, and not only callers.
    #[arg(long, value_enum, value_name = "WHOM", value_delimiter = ',')]
    fail_on: Vec<Party>,
    /// Format of the report, which is on the standard output.
    ///
    /// With `github`, a change that fails the command is an error, one that is safe for callers or
    /// was not compared is a warning, and an accepted or exempt one is a notice. A compatible
    /// change has no annotation. A removed part has no line in the new version, so its annotation
    /// is at the top of the file. GitHub shows only the first ten errors of a step, and the log has
    /// all.
    ///
    /// The Markdown fits into a comment (`gh pr comment --body-file`): it begins with the most
    /// serious changes and ends after 60,000 bytes. It lists compatible changes too, so you can
    /// start a changelog from it.
    ///
    /// `--format json` prints one object with `changes`, `not_compared`, `unused_entries`, `fails`
    /// and `version`. A change has `id`, `rule`, `place`, `operations`, `message`, `position`,
    /// `breaks`, `step`, `example`, `accepted`, `exempt_by` and `reason`. The exit code does not
    /// show whether anything has changed, so for that, test whether `changes` is empty.
    #[arg(long, value_enum, default_value_t = Format::Text)]
    format: Format,
    /// List the rules by which changes are judged, and compare nothing.
    #[arg(long, conflicts_with_all = ["old", "new", "include", "old_include", "overlay", "accept", "fail_on"])]
    rules: bool,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
enum Format {
    /// For people
    Text,
    /// For scripts, one JSON object
    Json,
    /// For a comment on a pull request
    Markdown,
    /// For GitHub Actions, an annotation at the line of each change that breaks something
    Github,
    /// A line for the file of `--accept` for each change that fails the command
    Accepted,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
enum Party {
    /// Servers that were written for the old version
    Implementations,
    /// Code that uses what is generated from protos
    Source,
    /// Code that uses the generated crate
    RustNames,
}

impl From<Party> for Breaks {
    fn from(party: Party) -> Self {
        match party {
            Party::Implementations => Self::IMPLEMENTATIONS,
            Party::Source => Self::SOURCE,
            Party::RustNames => Self::RUST_NAMES,
        }
    }
}

pub(crate) fn run(arguments: &Diff) -> Result<ExitStatus, String> {
    if arguments.old.is_none() {
        anstream::print!("{}", rules::list(arguments.format)?);
        return Ok(ExitStatus::Success);
    }
    let accepted = arguments.accept.as_deref().map(Accepted::read).transpose()?;
    let versions = versions(arguments)?;
    source::print_note(&[&versions.old, &versions.new]);
    let shown = |text: &str| versions.shown(text);
    let diff = versions.compare().map_err(|error| shown(&error))?;

    let print = |found: &Diagnostics, format| {
        use crate::arguments::Format::{Github, Text};
        let format = if format == Format::Github { Github } else { Text };
        report::print_diagnostics(found, &diff.sources, &shown, format);
    };
    // The lines of the old version are not those of a pull request.
    print(&diff.old.faults, Format::Text);
    print(&diff.new.faults, arguments.format);
    print(&diff.unused_actions, arguments.format);
    let Some(verdict) = &diff.verdict else {
        let faulty = if diff.new.faults.has_errors() { "new" } else { "old" };
        return Err(format!("the {faulty} version has errors, so nothing was compared"));
    };
    // A reference that was broken before must not block every later change, nor the one that
    // repairs it.
    if diff.new.faults.len() > diff.old.faults.len() {
        return Err("the new version has broken references, so nothing was compared".to_owned());
    }

    let mut findings = Findings::new(verdict, &diff.sources, &shown);
    findings.fail_on(
        arguments.fail_on.iter().fold(Breaks::NOTHING, |all, party| all.and((*party).into())),
    );
    findings.search_examples(&diff);
    if let Some(accepted) = &accepted {
        findings.accept(accepted);
        findings.exempt(accepted, arguments.today.unwrap_or_else(Moment::now));
        warn_about_unmatched_conditions(accepted, &verdict.report);
        if accepted.exemptions.iter().any(|exemption| exemption.needs_sunset) {
            for sunset in findings.unreadable_sunsets().into_iter().map(render::escape) {
                anstream::eprintln!(
                    "warning: `x-sunset: {sunset}` exempts nothing, since it is no date such as \
                     2030-01-31"
                );
            }
        }
    }
    let report = match arguments.format {
        Format::Text => text::report(&findings),
        Format::Json => json::report(&findings),
        Format::Markdown => markdown::report(&findings),
        Format::Github => github::report(
            &findings,
            github::NewVersion { path: &versions.new.path, sources: &diff.sources },
        ),
        Format::Accepted => accepted::entries(&findings),
    };
    anstream::print!("{report}");
    Ok(if findings.changes.iter().any(Finding::fails) {
        ExitStatus::Failure
    } else {
        ExitStatus::Success
    })
}

fn versions(arguments: &Diff) -> Result<Versions, String> {
    let Diff { old, new, include, old_include, overlay, .. } = arguments;
    let format = match arguments.format {
        Format::Json => crate::arguments::Format::Json,
        Format::Github => crate::arguments::Format::Github,
        Format::Text | Format::Markdown | Format::Accepted => crate::arguments::Format::Text,
    };
    let at = |documents, include| {
        Location::new(Command::Diff, Inputs { documents, include, overlay }, format)
    };
    let old_include = if old_include.is_empty() { include } else { old_include };
    Versions::find(at(old.as_slice(), old_include), at(new.as_slice(), include))
}

fn warn_about_unmatched_conditions(accepted: &Accepted, report: &Report) {
    for exemption in &accepted.exemptions {
        for condition in exemption.unmatched_conditions(report) {
            anstream::eprintln!(
                "warning: {}:{}: `{}` matches nothing in either version; write one whole name, \
                 with `*` for any text",
                accepted.file,
                exemption.line,
                render::escape(&condition)
            );
        }
    }
}

fn date(text: &str) -> Result<Moment, &'static str> {
    Moment::parse(text).ok_or("expected a date such as 2030-01-31")
}
