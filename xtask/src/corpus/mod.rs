//! `cargo xtask corpus`: generates and compiles a folder of documents, and prints a table.

mod document;
mod table;

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::Mutex;
use std::sync::atomic::{AtomicUsize, Ordering};

use crate::workspace::{Outcome, processors, root};

pub(crate) use document::{DocumentArguments, build, crate_name, lines};

#[derive(Debug, clap::Args)]
pub(crate) struct Arguments {
    /// The folder: the documents that its `INDEX.tsv` lists, or else all JSON and YAML files with a
    /// property `openapi`.
    #[arg(long, value_name = "FOLDER")]
    from: PathBuf,
    /// Only documents whose name contains this text.
    #[arg(long, value_name = "TEXT")]
    only: Option<String>,
    /// Do not compile the generated code.
    #[arg(long)]
    no_check: bool,
    /// Compile only a seeded sample, in which small documents are more likely than large ones.
    #[arg(long)]
    quick: bool,
    /// Write the table to this file, without times and memory.
    #[arg(long, value_name = "FILE")]
    write: Option<PathBuf>,
    /// Fail if the table differs from this file.
    #[arg(long, value_name = "FILE", conflicts_with = "write")]
    expect: Option<PathBuf>,
    /// Fail if fewer operations get a pager from the suggested rules.
    #[arg(long, value_name = "NUMBER", default_value_t = 0)]
    least_pagers: usize,
    /// How many documents are generated at the same time; by default one for each processor.
    #[arg(long, value_name = "NUMBER")]
    jobs: Option<usize>,
}

/// `cargo xtask corpus`
pub(crate) fn run(arguments: &Arguments) -> Outcome {
    let documents = documents(&arguments.from)?;
    let chosen: Vec<&String> = documents
        .iter()
        .filter(|name| arguments.only.as_ref().is_none_or(|only| name.contains(only)))
        .collect();
    table::head();
    let rows = all(arguments, &chosen)?;
    table::summary(&rows);
    let text = table::text(&rows);
    if let Some(path) = &arguments.write {
        std::fs::write(path, &text).map_err(|error| format!("{}: {error}", path.display()))?;
        println!("wrote {}", path.display());
    }
    if let Some(path) = &arguments.expect {
        table::expect(path, &text)?;
    }
    let pagers = table::pagers(&rows);
    let least = arguments.least_pagers;
    if pagers < least {
        Err(format!("only {pagers} operations have a pager; expected {least}"))
    } else {
        Ok(())
    }
}

/// Processes several documents at the same time. Rows are printed as soon as they are known and
/// returned in document order.
fn all(arguments: &Arguments, names: &[&String]) -> Outcome<Vec<document::Row>> {
    let next = AtomicUsize::new(0);
    let rows: Mutex<BTreeMap<usize, Outcome<document::Row>>> = Mutex::default();
    std::thread::scope(|scope| {
        for _ in 0..arguments.jobs.unwrap_or_else(processors).max(1) {
            let next = &next;
            let rows = &rows;
            scope.spawn(move || {
                // From last to first: an index lists the largest documents last, and those should
                // begin early.
                while let Some(index) =
                    names.len().checked_sub(1 + next.fetch_add(1, Ordering::Relaxed))
                {
                    let row = one(arguments, names[index]);
                    row.iter().for_each(table::row);
                    rows.lock().expect("no worker panics").insert(index, row);
                }
            });
        }
    });
    rows.into_inner().expect("no worker panics").into_values().collect()
}

/// Processes one document in a process of its own: its peak memory can be measured, and a crash
/// becomes a row.
fn one(arguments: &Arguments, name: &str) -> Outcome<document::Row> {
    let own = std::env::current_exe()
        .map_err(|error| format!("this program cannot be found: {error}"))?;
    let mut command = Command::new(own);
    command.arg("corpus-document").arg(arguments.from.join(name)).args(["--shown", name]);
    command.args(arguments.quick.then_some("--quick"));
    if arguments.no_check {
        command.arg("--no-check");
    }
    let output =
        command.current_dir(root()).output().map_err(|error| format!("{name}: {error}"))?;
    if !output.status.success() {
        let last =
            String::from_utf8_lossy(&output.stderr).lines().last().unwrap_or_default().to_owned();
        return Ok(document::Row::crashed(name, &last));
    }
    serde_json::from_slice(&output.stdout).map_err(|error| format!("{name}: {error}"))
}

/// The documents of a folder, relative to it.
fn documents(folder: &Path) -> Outcome<Vec<String>> {
    let index = folder.join("INDEX.tsv");
    if let Ok(text) = std::fs::read_to_string(&index) {
        return Ok(text
            .lines()
            .skip(1)
            .filter_map(|line| line.split('\t').next())
            .map(str::to_owned)
            .collect());
    }
    let mut found = Vec::new();
    for extension in ["json", "yaml", "yml"] {
        for path in crate::workspace::files(folder, extension) {
            let text = std::fs::read_to_string(&path).unwrap_or_default();
            let is_document = text.lines().any(|line| {
                let line = line.trim_start_matches(['{', ' ', '"']);
                ["openapi:", "openapi\"", "swagger:", "swagger\""]
                    .iter()
                    .any(|word| line.starts_with(word))
            });
            if is_document {
                let name = path.strip_prefix(folder).unwrap_or(&path);
                found.push(name.display().to_string());
            }
        }
    }
    found.sort();
    if found.is_empty() {
        Err(format!("{} contains no documents", folder.display()))
    } else {
        Ok(found)
    }
}

/// `cargo xtask corpus-document`, which `corpus` starts for each document.
pub(crate) fn run_document(arguments: &DocumentArguments) -> Outcome {
    document::run(arguments)
}
