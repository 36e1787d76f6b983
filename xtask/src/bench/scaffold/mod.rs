//! Measures a new service's first build and its rebuild after a handler edit, next to
//! openapi-generator's rust-axum.

mod rust_axum;
mod tutorial;

use std::path::{Path, PathBuf};
use std::process::Command;

use super::{Arguments, megabytes, read, write};
use crate::cost::Cost;
use crate::workspace::{self, Outcome, cargo, root, target};

const DOCUMENT: &str = "resend31.yaml";
const OPERATIONS: f64 = 104.0;

/// The file with the handler to edit, which has the same path in every service.
const EDITED_FILE: &str = "src/handlers/emails.rs";

const PEER: &str = "rust-axum";

/// The highest acceptable number of functions per operation in the handlers' crate.
const FUNCTIONS_AIM: f64 = 20.0;

/// Writes a package named `service` for a document (the first path) into a directory.
type Scaffold = fn(&Path, &Path) -> Outcome;

const SCAFFOLDS: [(&str, Scaffold); 2] = [("counterpart", init), (PEER, rust_axum::scaffold)];

pub(super) fn run(arguments: &Arguments) -> Outcome {
    if arguments.only.as_deref() == Some("tutorial") {
        return tutorial::run();
    }
    let corpus = arguments
        .corpus()
        .ok_or("pass the corpus directory with --corpus or COUNTERPART_CORPUS")?;
    let document = read(&corpus.join(DOCUMENT))?;

    let mut services = Vec::new();
    for (name, scaffold) in SCAFFOLDS {
        if arguments.only.as_ref().is_some_and(|only| !name.contains(only.as_str())) {
            continue;
        }
        match Service::create(name, scaffold, &document) {
            Ok(service) => services.push(service),
            Err(reason) if name == PEER => println!("{name} is skipped: {reason}"),
            Err(reason) => return Err(reason),
        }
    }

    // The services take turns, so that other load on the machine affects them equally.
    let rounds = if arguments.quick { 3 } else { 7 };
    for _ in 0..rounds {
        services.iter_mut().try_for_each(Service::edit_and_rebuild)?;
    }

    println!("\nCPU seconds for a new service from {DOCUMENT}, with the median of {rounds} edits");
    print_table(&services)
}

fn print_table(services: &[Service]) -> Outcome {
    println!("{:<18} first build  handler edit  binary (MB)  functions per operation", "");
    for service in services {
        println!(
            "{:<18} {:>11.1} {:>13.2} {:>12.1} {:>24.1}",
            service.name,
            service.first_build,
            service.median_rebuild(),
            megabytes(&service.directory.join("target/debug/service"))?,
            service.count_functions()? / OPERATIONS,
        );
    }

    println!("aim: at most {FUNCTIONS_AIM} functions per operation");
    Ok(())
}

/// A service that has been built, with its build times in CPU seconds.
struct Service {
    name: &'static str,
    directory: PathBuf,
    first_build: f64,
    /// In ascending order.
    rebuilds: Vec<f64>,
}

impl Service {
    /// Scaffolds the service and builds it from scratch. Downloads aren't measured.
    fn create(name: &'static str, scaffold: Scaffold, document: &str) -> Outcome<Self> {
        let parent = target().join("bench/scaffold").join(name);
        let _ = std::fs::remove_dir_all(&parent);
        let directory = parent.join("service");
        // A repository of its own keeps `init` from adding the service to this workspace.
        workspace::run(workspace::git().args(["init", "--quiet"]).arg(&directory))?;
        write(&parent.join(DOCUMENT), document)?;
        scaffold(&parent.join(DOCUMENT), &directory)?;

        write(&directory.join("Cargo.lock"), &read(&root().join("Cargo.lock"))?)?;
        workspace::output(&mut default_cargo("fetch", &directory))?;
        let first_build = time_build(&directory)?;
        Ok(Self { name, directory, first_build, rebuilds: Vec::new() })
    }

    /// Adds a line to one handler, and times the next build.
    fn edit_and_rebuild(&mut self) -> Outcome {
        let file = self.directory.join(EDITED_FILE);
        let code = read(&file)?;
        let (before, after) = code.split_once("todo!()").ok_or("there is no handler to edit")?;
        write(&file, &format!("{before}println!(\"edited\");\ntodo!(){after}"))?;

        self.rebuilds.push(time_build(&self.directory)?);
        self.rebuilds.sort_by(f64::total_cmp);
        Ok(())
    }

    fn median_rebuild(&self) -> f64 {
        self.rebuilds[self.rebuilds.len() / 2]
    }

    /// Counts the functions that were compiled into the handlers' crate.
    fn count_functions(&self) -> Outcome<f64> {
        let library = self.directory.join("target/debug/libservice.rlib");
        let symbols = workspace::output(Command::new("nm").arg(library))?;
        let kinds = symbols.lines().filter_map(|line| line.split_whitespace().nth(1));
        Ok(kinds.filter(|kind| matches!(*kind, "t" | "T")).map(|_| 1.0).sum())
    }
}

fn init(document: &Path, directory: &Path) -> Outcome {
    init_with(document, directory, &[])
}

/// Runs `counterpart init` with the runtime from this checkout.
fn init_with(document: &Path, directory: &Path, options: &[&str]) -> Outcome {
    let program = super::commands::program()?;
    let mut command = Command::new(&program);
    command.arg("init").arg(document).arg("--runtime").arg(root().join("codegen/runtime"));
    let output = command.args(options).current_dir(directory).output();
    let output = output.map_err(|error| format!("{}: {error}", program.display()))?;
    if !output.status.success() {
        return Err(String::from_utf8_lossy(&output.stderr).into_owned());
    }
    Ok(())
}

fn time_build(directory: &Path) -> Outcome<f64> {
    let mut build = default_cargo("build", directory);
    let (outcome, cost) = Cost::children(|| workspace::output(&mut build))?;
    outcome.map(|_| cost.seconds)
}

/// Returns a Cargo command that uses the project's own profile and target directory.
fn default_cargo(subcommand: &str, project: &Path) -> Command {
    let mut command = cargo();
    command.args([subcommand, "--quiet", "--manifest-path"]).arg(project.join("Cargo.toml"));
    command.env("CARGO_TARGET_DIR", project.join("target"));
    command.env_remove("CARGO_BUILD_BUILD_DIR").env_remove("CARGO_INCREMENTAL");
    for (name, _) in std::env::vars_os() {
        if name.to_string_lossy().starts_with("CARGO_PROFILE_") {
            command.env_remove(name);
        }
    }
    command
}
