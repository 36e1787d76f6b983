//! `cargo xtask up plugin`: installs a provider, and takes a stack through its life with it.

use std::fs;
use std::path::PathBuf;
use std::process::{Command, Stdio};

use super::process::{random, shown};
use crate::workspace::{Outcome, cargo, root, run, target};

const IDENTITY: &str = "release@example.com";
const ISSUER: &str = "https://accounts.example.com";

const ADD_NOTE: &str = "echo 'water the plants' >> notes.txt";

/// The commands of the demonstration. `BACKUP` stands for the ID that `backup` has printed.
const STEPS: &[(&str, &[&str])] = &[
    (
        "install the provider, which must be signed",
        &["install", "./local", "--identity", IDENTITY, "--issuer", ISSUER],
    ),
    ("plan a stack, which changes nothing", &["plan", "demo"]),
    ("create it: a small web application on this machine", &["apply", "demo"]),
    ("ask for its health", &["status", "demo"]),
    ("find its address", &["outputs", "demo"]),
    ("read its log", &["logs", "demo"]),
    (
        "run a command in it, which adds a note",
        &["exec", "demo", "-w", "application", "--", "sh", "-c", ADD_NOTE],
    ),
    ("back up its database", &["backup", "demo"]),
    ("delete everything except backups", &["destroy", "demo", "--yes"]),
    ("create it again, without data", &["apply", "demo"]),
    ("restore its data", &["restore", "demo", "BACKUP", "--yes"]),
    (
        "see that the note is there again",
        &["exec", "demo", "-w", "application", "--", "cat", "notes.txt"],
    ),
    ("list what was done", &["history", "demo"]),
    ("delete everything", &["destroy", "demo", "--yes"]),
    ("delete the backups as well", &["teardown", "demo", "--delete-backups", "--yes"]),
];

pub(super) const SELECTION: &[&str] = &[
    "--package",
    "counterpart-plugins",
    "--package",
    "counterpart-plugin-local",
    "--package",
    "counterpart-test-signing",
    "--bins",
];

#[derive(Debug, clap::Args)]
pub(super) struct Arguments {
    /// Keep the folder of the previous run, with its provider and signature.
    #[arg(long)]
    keep: bool,
    /// The folder for the configuration, the provider and the states.
    #[arg(long, value_name = "FOLDER", default_value = "target/up/plugin")]
    data: PathBuf,
}

/// `cargo xtask up plugin`
pub(super) fn run_up(arguments: &Arguments) -> Outcome {
    println!("building the host and a provider");
    run(cargo().arg("build").args(SELECTION))?;
    let place = Place { data: root().join(&arguments.data), programs: target().join("debug") };
    if !arguments.keep || !place.data.exists() {
        place.prepare()?;
    }
    place.show()?;
    let host = place.programs.join("counterpart-plugins");
    println!("\nto try it yourself:\n\ncd {}", shown(&place.data));
    println!("export COUNTERPART_LOCAL_ROOT=sites");
    println!("{} --trust-root trust-root.json apply demo", host.display());
    Ok(())
}

struct Place {
    data: PathBuf,
    programs: PathBuf,
}

impl Place {
    /// Creates the folder with a configuration and a signed provider.
    fn prepare(&self) -> Outcome {
        let fault = |error: std::io::Error| format!("{}: {error}", self.data.display());
        if self.data.exists() {
            // The folder may hold something else: only data of this command is deleted.
            if !["local", "trust-root.json"].iter().all(|name| self.data.join(name).is_file()) {
                return Err(format!(
                    "{} was not created by this command, and is not deleted",
                    self.data.display()
                ));
            }
            // An application that the user has started could not be found without its files.
            let _ = self.host(&["teardown", "demo", "--without-destroy", "--yes"]).output();
            fs::remove_dir_all(&self.data).map_err(fault)?;
        }
        fs::create_dir_all(&self.data).map_err(fault)?;
        let password = random(16)?;
        let configuration = format!(
            "project: example\nenvironments:\n  demo: {{}}\n\
             target:\n  local:\n    title: Notes\n    password: '{password}'\n"
        );
        fs::write(self.data.join("counterpart.yaml"), configuration).map_err(fault)?;
        fs::copy(self.programs.join("counterpart-plugin-local"), self.data.join("local"))
            .map_err(fault)?;
        let mut sign = Command::new(self.programs.join("counterpart-test-sign"));
        run(sign
            .args([IDENTITY, ISSUER])
            .arg(self.data.join("trust-root.json"))
            .arg(self.data.join("local")))
    }

    fn host(&self, arguments: &[&str]) -> Command {
        let mut command = Command::new(self.programs.join("counterpart-plugins"));
        command.current_dir(&self.data).env("COUNTERPART_LOCAL_ROOT", "sites");
        command.args(["--trust-root", "trust-root.json"]).args(arguments);
        command
    }

    /// Runs the steps, each with its command.
    fn show(&self) -> Outcome {
        let mut backup = String::new();
        for (purpose, arguments) in STEPS {
            let arguments = arguments
                .iter()
                .map(|argument| if *argument == "BACKUP" { &backup } else { *argument });
            let arguments: Vec<&str> = arguments.collect();
            println!("\n# {purpose}\n$ counterpart-plugins {}", in_shell(&arguments));
            let output = self.host(&arguments).stderr(Stdio::inherit()).output();
            let output = output.map_err(|error| format!("the host cannot be started: {error}"))?;
            if !output.status.success() {
                return Err(format!("this step failed: {purpose}"));
            }
            let text = String::from_utf8_lossy(&output.stdout);
            print!("{text}");
            if arguments.first() == Some(&"backup") {
                let id = text.lines().nth(1).and_then(|line| line.split_whitespace().next());
                id.ok_or("`backup` printed no ID")?.clone_into(&mut backup);
            }
        }
        Ok(())
    }
}

/// The arguments as a user would write them. None of them contains a double quote.
fn in_shell(arguments: &[&str]) -> String {
    let quoted = arguments.iter().map(|argument| {
        if argument.contains(' ') { format!("\"{argument}\"") } else { (*argument).to_owned() }
    });
    quoted.collect::<Vec<_>>().join(" ")
}
