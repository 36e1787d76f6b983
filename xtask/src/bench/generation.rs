//! Measures how long generating takes, and compiling the generated server and client.

use std::path::{Path, PathBuf};

use super::Arguments;
use super::compile::Generated;
use super::step::step;
use crate::corpus::crate_name;
use crate::cost::Cost;
use crate::regenerate::schema_file;
use crate::tidy::build_script;
use crate::workspace::{Outcome, root};

/// A document, and the most that `cargo check` of its crate should take.
struct Subject {
    name: String,
    package: String,
    /// `None` for a contract of this repository, whose crate is in `generated/`.
    document: Option<PathBuf>,
    seconds: f64,
    megabytes: Option<u64>,
}

/// Large documents: name, and limits for `cargo check` in CPU seconds and megabytes.
const LARGE: [(&str, f64, u64); 2] = [("box.json", 7.0, 550), (GITHUB, 45.0, 2500)];
/// Limit for `cargo check` of a contract of this repository, in CPU seconds.
const OWN: f64 = 2.0;

const GITHUB: &str = "github-full.json";
/// Common calls with large responses, and the limit for their share of the time for all operations.
const SELECTED: [&str; 5] =
    ["issues/create", "issues/list-for-repo", "pulls/get", "repos/get", "users/get-authenticated"];
const SELECTED_SHARE: f64 = 0.1;

pub(super) fn run(arguments: &Arguments) -> Outcome {
    println!(
        "\ncrates of a build script: {}; the aim is at most {}",
        build_script::crates()?.len(),
        build_script::MOST_CRATES
    );

    println!("\nCPU seconds and peak of memory, each step in a process of its own; {}", load());
    println!(
        "{:<18} {:>7} {:>14} {:>16} {:>16}  aim of check",
        "document", "lines", "generate", "cargo check", "cargo build"
    );
    let mut left_out = 0;
    let mut met = Vec::new();
    let mut faults = Vec::new();
    for subject in subjects(arguments)? {
        if arguments.only.as_ref().is_some_and(|only| !subject.name.contains(only.as_str())) {
            left_out += 1;
            continue;
        }
        // A failure does not stop the other measurements.
        match one(arguments, &subject) {
            Ok(aim) => met.push(aim),
            Err(fault) => faults.push(format!("{}: {fault}", subject.name)),
        }
    }
    if left_out > 0 {
        println!("{left_out} documents skipped because of --only");
    }
    println!("{} of {} aims met; {}", met.iter().filter(|met| **met).count(), met.len(), load());
    if faults.is_empty() { Ok(()) } else { Err(faults.join("\n")) }
}

/// The contracts of this repository, and the large documents that are available.
fn subjects(arguments: &Arguments) -> Outcome<Vec<Subject>> {
    let contracts = counterpart_build::projects(&root().join("contracts"))?.into_iter();
    // A crate with only types has neither a client nor a server to measure.
    let contracts = contracts.filter(|project| schema_file(project).is_none());
    let own = contracts.map(|project| Subject {
        package: project.generated_package().name,
        name: project.name,
        document: None,
        seconds: OWN,
        megabytes: None,
    });
    let mut subjects: Vec<Subject> = own.collect();
    let corpus = arguments.corpus();
    for (name, seconds, megabytes) in LARGE {
        let document =
            corpus.as_ref().map(|folder| folder.join(name)).filter(|path| path.is_file());
        if document.is_some() {
            subjects.push(Subject {
                name: name.to_owned(),
                package: crate_name(name),
                document,
                seconds,
                megabytes: Some(megabytes),
            });
        } else {
            println!("{name:<18} not found; pass its folder with --corpus or COUNTERPART_CORPUS");
        }
    }
    Ok(subjects)
}

/// Measures a document and prints its line. Returns whether it is within the limits.
fn one(arguments: &Arguments, subject: &Subject) -> Outcome<bool> {
    let begun = std::time::Instant::now();
    let now = |what: &str| {
        eprintln!("{}: {what}, {:.0} s so far", subject.name, begun.elapsed().as_secs_f64());
    };
    now("generating");
    let (found, generated) = match &subject.document {
        None => (step(&["contract", &subject.name])?, Generated::contract(&subject.package)),
        Some(path) => {
            (step(&["document", &path.display().to_string()])?, Generated::document(&subject.name)?)
        }
    };
    now("checking, what it depends on first");
    let check = generated.cost("check")?;
    let large_and_quick = arguments.quick && subject.document.is_some();
    let build = if large_and_quick {
        None
    } else {
        now("building, what it depends on first");
        Some(generated.cost("build")?)
    };
    let met = check.seconds <= subject.seconds
        && subject.megabytes.is_none_or(|most| check.megabytes <= most);
    println!(
        "{:<18} {:>7} {:>14} {:>16} {:>16}  {:.0} s{}: {}",
        subject.name,
        found.lines,
        shown(found.cost),
        shown(check),
        build.map_or_else(|| "skipped".to_owned(), shown),
        subject.seconds,
        subject.megabytes.map_or_default(|most| format!(" and {most} MB")),
        if met { "met" } else { "not met" },
    );
    match &subject.document {
        Some(path) if subject.name == GITHUB => Ok(selection(path, check)? && met),
        _ => Ok(met),
    }
}

/// Measures five operations of GitHub, and prints their line. Returns true if they are within their
/// share of `whole`.
fn selection(document: &Path, whole: Cost) -> Outcome<bool> {
    let path = document.display().to_string();
    let found = step(&[&["document", &path], SELECTED.as_slice()].concat())?;
    let check = Generated::document(GITHUB)?.cost("check")?;
    let share = check.seconds / whole.seconds;
    let met = share < SELECTED_SHARE;
    println!(
        "{:<18} {:>7} {:>14} {:>16} {:>16}  {SELECTED_SHARE} of all: {share:.3}, {}",
        "five of these",
        found.lines,
        shown(found.cost),
        shown(check),
        "skipped",
        if met { "met" } else { "not met" },
    );
    Ok(met)
}

fn shown(cost: Cost) -> String {
    format!("{:.2} s {} MB", cost.seconds, cost.megabytes)
}

/// The load of the machine, which affects the measurements.
fn load() -> String {
    let processors = std::thread::available_parallelism().map_or(1, std::num::NonZero::get);
    let load = std::fs::read_to_string("/proc/loadavg").unwrap_or_default();
    match load.split(' ').next() {
        Some(load) if !load.is_empty() => format!("load {load} on {processors} processors"),
        _ => format!("load not known, {processors} processors"),
    }
}
