//! `counterpart diff`: compares two versions of a contract, and reports whom each change breaks.
//!
//! `comparison` turns the versions into `findings`, applying the file that `accepted` and
//! `exemption` read. `text`, `json`, `markdown`, `github` and `entries` are the formats, and
//! `workspace` repeats all this for every generated crate.

pub(crate) mod accepted;
mod comparison;
mod entries;
mod example;
mod exemption;
mod findings;
pub(crate) mod github;
pub(crate) mod json;
mod languages;
mod markdown;
mod rules;
mod text;
pub(crate) mod workspace;

use std::path::PathBuf;

use clap::{Args, ValueEnum};
use counterpart_build::Unedited;
use counterpart_build::config::Inputs;
use counterpart_build::verdict::Breaks;

use crate::exit_status::ExitStatus;
use crate::source::{Command, Location, Versions};
use accepted::Accepted;
use comparison::Comparison;
use exemption::Moment;
pub(crate) use findings::{Finding, Findings};

const HELP: &str = "\
Examples:
  counterpart diff old.yaml new.yaml
  counterpart diff main:openapi.yaml openapi.yaml             compare against a git revision
  counterpart diff main:                                      same, for the project's contract
  counterpart diff https://example.com/api.json openapi.yaml  compare against a running service
  counterpart diff v1.4.0: protos -I vendor                   compare against the same path at a tag
  counterpart diff main: crds --format markdown               format as a pull request comment
  counterpart diff main: openapi.yaml --accept accepted.txt   allow intentional breaking changes
  counterpart diff --workspace main: --fail-on handlers       check every generated crate

An accept file lists one change per line: its ID, then a reason. `--format accepted` prints these
lines for you. An `exempt` line accepts every change that meets its conditions (`*` is a wildcard):
  exempt rule=response-enum-value-added   # a reason
  exempt rule=operation-removed path=/internal/*
  exempt package=*.v1alpha*
  exempt sunset                           # operations past their `x-sunset` date in the old version

Exit codes:
  0  no changes break callers, or all that do are accepted
  1  a change breaks callers (for protos, this includes the binary and JSON formats)
  2  the versions can't be compared: one is missing or invalid, or the new one has more broken
     references";

/// Arguments of `counterpart diff`.
#[derive(Debug, Args)]
#[command(after_help = HELP)]
pub(crate) struct Diff {
    /// The old version: a file, a directory, a URL, `-` for stdin, or `REVISION:PATH` in the
    /// current git repository.
    #[arg(required_unless_present = "rules")]
    old: Option<PathBuf>,
    /// The new version: an OpenAPI document; a `.proto` file, proto directory or descriptor set; or
    /// a CRD file or directory. Uses the same syntax as OLD [default: the project's contract]
    new: Option<PathBuf>,
    /// Compare the contract of every generated crate in the Cargo workspace with OLD, which must be
    /// `REVISION:`.
    ///
    /// A crate's accept file is the `accepted-changes.txt` next to its `counterpart.toml`. A crate
    /// without that file is reported, but never fails. With it, only lines that OLD doesn't have
    /// accept a change, and the crate also fails if neither its old contract nor its old
    /// `openapi.json` can be read. New and removed crates are only reported. Types-only crates are
    /// skipped.
    ///
    /// `--format json` prints an object with `fails` and `crates`. Each crate has `name`, `path`,
    /// `old_path`, `accept_file`, `fails`, `error`, the usual `report`, and a `status` of
    /// `compared`, `new`, `removed`, `unreadable`, `old-unreadable` or `old-unavailable`.
    #[arg(long, conflicts_with_all = ["new", "include", "old_include", "overlay", "accept", "rules"])]
    workspace: bool,
    /// Directory to search for proto imports. Can be repeated. When comparing a git revision, the
    /// directory is read from that revision.
    #[arg(short = 'I', long, value_name = "FOLDER", aliases = ["proto_path", "proto-path"])]
    include: Vec<PathBuf>,
    /// Override `-I` for the old version.
    #[arg(long, value_name = "FOLDER")]
    old_include: Vec<PathBuf>,
    /// Apply an OpenAPI Overlay file to both versions. Can be repeated.
    ///
    /// You get a warning if an action matches nothing in either version. This flag overrides the
    /// overlays in `counterpart.toml`. Without it, a git revision uses those overlays as they were
    /// at that revision.
    #[arg(long, value_name = "FILE")]
    overlay: Vec<PathBuf>,
    /// File listing exemptions and the IDs of changes that shouldn't cause a failure.
    ///
    /// An ID is derived from the rule, the location in the API, and the old and new values, not
    /// from line numbers or file names. IDs from earlier releases still match, even if the change
    /// now falls under a different rule. A change to a schema such as `schemas.yaml#/Pet` is listed
    /// once, and its ID also depends on where the schema is used.
    ///
    /// Unused exemptions are normal. You only get a warning if an exemption's `path=` or `package=`
    /// matches nothing in either version, which usually means a typo.
    #[arg(long, value_name = "FILE")]
    accept: Option<PathBuf>,
    /// Date to treat as today for `exempt sunset`, such as 2030-01-31 [default: now]
    #[arg(long, value_name = "DATE", requires = "accept", value_parser = date)]
    today: Option<Moment>,
    /// Fail on changes that break any of these, in addition to callers.
    #[arg(long, value_enum, value_name = "WHOM", value_delimiter = ',')]
    fail_on: Vec<Party>,
    /// Format of the report printed to stdout.
    ///
    /// With `github`, failing changes are errors, changes that are safe for callers or couldn't be
    /// compared are warnings, and accepted or exempt changes are notices. Compatible changes aren't
    /// annotated. Removals have no line in the new version, so they're annotated at the top of the
    /// file. GitHub only shows the first ten errors per step; see the log for the rest.
    ///
    /// Markdown output fits in a pull request comment (`gh pr comment --body-file`): it lists the
    /// most serious changes first and is truncated at 60,000 bytes. It includes compatible changes,
    /// so you can also use it to draft a changelog.
    ///
    /// `--format json` prints a single object with `changes`, `not_compared`, `unused_entries`,
    /// `fails` and `version`. Each change contains `id`, `rule`, `place`, `operations`, `message`,
    /// `position`, `breaks`, `step`, `example`, `accepted`, `exempt_by` and `reason`. The exit code
    /// doesn't tell you whether anything changed; check `changes` and `not_compared` instead.
    #[arg(long, value_enum, default_value_t = Format::Text)]
    format: Format,
    /// List the rules used to classify changes, then exit.
    #[arg(long, conflicts_with_all = ["old", "new", "include", "old_include", "overlay", "accept", "fail_on"])]
    rules: bool,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
enum Format {
    /// Human-readable text
    Text,
    /// A single JSON object, for scripts
    Json,
    /// Markdown for a pull request comment
    Markdown,
    /// A GitHub Actions annotation on the line of each breaking change
    Github,
    /// An `--accept` file entry for each failing change
    Accepted,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
enum Party {
    /// Servers written for the old version
    Implementations,
    /// Like `implementations`, plus new proto fields and enum values in requests, unless they're
    /// `OUTPUT_ONLY`
    Handlers,
    /// Code that depends on bindings generated from the protos
    Source,
    /// Code that uses the generated crate
    RustNames,
}

impl From<Party> for Breaks {
    fn from(party: Party) -> Self {
        match party {
            Party::Implementations | Party::Handlers => Self::IMPLEMENTATIONS,
            Party::Source => Self::SOURCE,
            Party::RustNames => Self::RUST_NAMES,
        }
    }
}

pub(crate) fn run(arguments: &Diff) -> Result<ExitStatus, String> {
    let Some(old) = &arguments.old else {
        anstream::print!("{}", rules::list(arguments.format)?);
        return Ok(ExitStatus::Success);
    };
    if arguments.workspace {
        return workspace::run(arguments, old);
    }

    let accepted = arguments.accept.as_deref().map(Accepted::read).transpose()?;
    let comparison = Comparison::new(versions(arguments)?, accepted.as_ref(), Unedited::Compare)?;
    comparison.print_diagnostics(arguments.format);
    let mut findings = comparison.findings().map_err(|obstacle| obstacle.message())?;
    comparison.judge(&mut findings, arguments, accepted.as_ref());

    let report = match arguments.format {
        Format::Text => text::report(&findings),
        Format::Json => json::to_text(&json::object(&findings)) + "\n",
        Format::Markdown => markdown::report(&findings, markdown::MAX_BYTES),
        Format::Github => {
            github::report(&findings, comparison.new_version(), "counterpart diff", Vec::new())
        }
        Format::Accepted => entries::report(&findings),
    };
    anstream::print!("{report}");
    Ok(if findings.fails() { ExitStatus::Failure } else { ExitStatus::Success })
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

fn date(text: &str) -> Result<Moment, &'static str> {
    Moment::parse(text).ok_or("expected a date such as 2030-01-31")
}
