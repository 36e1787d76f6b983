//! `counterpart coverage`: lists the declared errors that no test has provoked.

use std::ffi::{OsStr, OsString};
use std::path::{Path, PathBuf};
use std::process::Command;

use clap::{Args, ValueEnum};
use counterpart_build::config::saved_crates;
use counterpart_build::coverage::{self, ContractReport, Report, VARIABLE};
use counterpart_build::{Build, Language};
use counterpart_diagnostic::FileText;
use serde_json::{Value, json};

use crate::exit_status::ExitStatus;
use crate::temporary::temporary_folder;

const EXAMPLES: &str = "\
Examples:
  counterpart coverage -- cargo test                    every workspace crate that has a server
  counterpart coverage openapi.yaml -- cargo test       a document used by a build script
  counterpart coverage --exempt exempt.txt -- cargo nextest run

Exit codes:
  0  every declared error was triggered or is exempt
  1  a declared error was never triggered
  2  usage error, the tests failed, or no server ran";

/// Arguments of `counterpart coverage`.
#[derive(Debug, Args)]
#[command(after_help = EXAMPLES)]
pub(crate) struct Coverage {
    /// OpenAPI documents, protos or proto directories, each treated as a separate contract. NAME is
    /// the contract's name in your build script [default: the contracts from every
    /// `counterpart.toml` in the workspace]
    #[arg(value_name = "[NAME=]DOCUMENT")]
    documents: Vec<String>,
    /// Directory to search for proto imports. Can be repeated.
    #[arg(short = 'I', long, value_name = "FOLDER", requires = "documents")]
    include: Vec<PathBuf>,
    /// Overlay that your build script applies to the OpenAPI documents. Can be repeated.
    #[arg(long, value_name = "FILE", requires = "documents")]
    overlay: Vec<PathBuf>,
    /// File listing errors that can't be triggered, one per line, such as `api Divide 500` or
    /// `api * 500`.
    #[arg(long, value_name = "FILE")]
    exempt: Option<PathBuf>,
    /// Count only the handlers in this crate, module or type. Can be repeated [default: everything
    /// except test doubles]
    #[arg(long, value_name = "PATH")]
    handlers: Vec<String>,
    /// Read coverage records from an earlier test run [default: the directory set in
    /// `COUNTERPART_COVERAGE`]
    #[arg(long, value_name = "FOLDER", conflicts_with = "tests")]
    records: Option<PathBuf>,
    /// Report format.
    #[arg(long, value_enum, default_value_t = Format::Text)]
    format: Format,
    /// The test command to run. Its output is redirected to stderr.
    #[arg(last = true, value_name = "COMMAND")]
    tests: Vec<OsString>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
enum Format {
    /// Uncovered errors, plus a summary for each contract
    Text,
    /// A single JSON object with every error's coverage status
    Json,
}

pub(crate) fn run(arguments: &Coverage) -> Result<ExitStatus, String> {
    // Mistakes in the arguments are reported before the tests take their time.
    let coverage = arguments.coverage()?;
    let report = match arguments.tests.split_first() {
        Some((program, words)) => {
            let folder = temporary_folder().map_err(|error| {
                format!("failed to create a directory for coverage records: {error}")
            })?;
            run_tests(program, words, folder.path())?;
            coverage.report(folder.path())?
        }
        None => coverage.report(&arguments.records()?)?,
    };
    match arguments.format {
        Format::Text => anstream::print!("{report}"),
        Format::Json => anstream::println!("{:#}", to_json(&report)),
    }
    for note in &report.notes {
        eprintln!("note: {}", counterpart_diagnostic::render::escape(note));
    }
    Ok(if report.is_complete() { ExitStatus::Success } else { ExitStatus::Failure })
}

impl Coverage {
    fn coverage(&self) -> Result<coverage::Coverage, String> {
        let builds: Vec<Build> = if self.documents.is_empty() {
            workspace_builds()?
        } else {
            self.documents.iter().map(|document| self.build(document)).collect::<Result<_, _>>()?
        };
        let coverage =
            builds.iter().try_fold(coverage::Coverage::default(), coverage::Coverage::contract)?;
        if coverage.is_empty() {
            return Err("no contract with a server found; run this in a workspace with a \
                        `counterpart.toml`, or specify the document: `counterpart coverage \
                        openapi.yaml -- cargo test`"
                .to_owned());
        }
        let coverage = self.handlers.iter().fold(coverage, coverage::Coverage::handlers);
        let Some(file) = &self.exempt else { return Ok(coverage) };
        let bytes =
            std::fs::read(file).map_err(|error| format!("`{}`: {error}", file.display()))?;
        let text = FileText::decode(&bytes).text;
        let patterns = text.lines().map(without_comment).filter(|line| !line.is_empty());
        Ok(patterns.fold(coverage, coverage::Coverage::exempt))
    }

    fn build(&self, document: &str) -> Result<Build, String> {
        if document == "cargo" && !Path::new(document).exists() {
            return Err(
                "put `--` before the test command: `counterpart coverage -- cargo test`".to_owned()
            );
        }
        let build = match document.split_once('=') {
            Some((name, path)) if !Path::new(document).exists() => Build::new(path).name(name),
            _ => Build::new(document),
        };
        if build.language()? != Language::OpenApi {
            return Ok(self.include.iter().fold(build, Build::include));
        }
        Ok(self.overlay.iter().fold(build, Build::overlay))
    }

    fn records(&self) -> Result<PathBuf, String> {
        let of_variable =
            || std::env::var_os(VARIABLE).filter(|folder| !folder.is_empty()).map(PathBuf::from);
        let advice =
            "specify the command that runs your tests: `counterpart coverage -- cargo test`";
        self.records.clone().or_else(of_variable).ok_or_else(|| advice.to_owned())
    }
}

/// A `#` inside a word begins no comment, because the id of an operation can be `orders#create`.
fn without_comment(line: &str) -> &str {
    let mut texts_before = line.match_indices('#').filter_map(|(index, _)| line.get(..index));
    texts_before
        .find(|text| text.is_empty() || text.ends_with(char::is_whitespace))
        .unwrap_or(line)
        .trim()
}

fn workspace_builds() -> Result<Vec<Build>, String> {
    let advice = |error| {
        format!("{error}\nif a build script generates the server, pass its document instead")
    };
    let crates = saved_crates(Path::new(".")).map_err(advice)?;
    crates
        .iter()
        .map(|saved| {
            saved.build().map_err(|error| format!("`{}`: {error}", saved.folder.display()))
        })
        .collect()
}

fn run_tests(program: &OsStr, words: &[OsString], records: &Path) -> Result<(), String> {
    // The standard output is kept for the report.
    let status =
        Command::new(program).args(words).env(VARIABLE, records).stdout(std::io::stderr()).status();
    let status =
        status.map_err(|error| format!("failed to run `{}`: {error}", program.display()))?;
    if status.success() {
        Ok(())
    } else {
        Err(format!("the tests failed ({status}), so their coverage is unknown"))
    }
}

fn to_json(report: &Report) -> Value {
    let contract = |contract: &ContractReport| {
        let errors = contract.pairs.iter().map(|pair| {
            json!({
                "operation": pair.operation,
                "error": pair.error,
                "state": pair.state.to_string(),
            })
        });
        json!({
            "name": contract.name,
            "errors": errors.collect::<Vec<_>>(),
            "counted": contract.counted,
            "ignored": contract.ignored,
        })
    };
    json!({ "complete": report.is_complete(), "contracts": report.contracts.iter().map(contract).collect::<Vec<_>>() })
}
