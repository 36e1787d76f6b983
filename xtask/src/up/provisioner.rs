//! `cargo xtask up provisioner`: shows the control plane with a provisioner for directories, step
//! by step.

use std::fs;
use std::io::{BufRead, BufReader};
use std::net::SocketAddr;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};

use super::process::{shown, stop};
use crate::workspace::{Outcome, cargo, root, run, target};

/// The page that explains the files and commands.
const PAGE: &str = "docs/provisioner/control-plane.md";

/// What an operator would do, with a reason for each command.
const STEPS: &[(&str, &str)] = &[
    (
        "the changes that would create the resources of `application.yaml`",
        "counterpart-control plan",
    ),
    ("make them", "counterpart-control apply"),
    ("change a resource by hand", "chmod 700 directories/uploads_*/"),
    ("the control plane finds the difference", "counterpart-control drift"),
    ("and repairs it", "counterpart-control apply"),
];

pub(super) const SELECTION: &[&str] =
    &["--package", "counterpart-provisioner", "--package", "control-plane"];

#[derive(Debug, clap::Args)]
pub(super) struct Arguments {
    /// Delete the data of the previous run first.
    #[arg(long)]
    fresh: bool,
    /// The address on which the provisioner listens.
    #[arg(long, default_value = "127.0.0.1:8080", value_name = "ADDRESS")]
    listen: SocketAddr,
    /// The folder for the data.
    #[arg(long, value_name = "FOLDER", default_value = "target/up/provisioner")]
    data: PathBuf,
}

/// `cargo xtask up provisioner`
pub(super) fn run_up(arguments: &Arguments) -> Outcome {
    println!("building the programs");
    run(cargo().arg("build").args(SELECTION))?;
    let data = root().join(&arguments.data);
    prepare(&data, arguments)?;
    // The terminal sends Ctrl-C to the provisioner too. This process ignores it and waits until the
    // provisioner has ended.
    ctrlc::set_handler(|| ()).map_err(|error| format!("signals cannot be handled: {error}"))?;
    let mut provisioner = start(&data, arguments.listen)?;
    let outcome = STEPS.iter().try_for_each(|(reason, line)| {
        println!("\n# {reason}\n$ {line}");
        let status =
            Command::new("sh").args(["-c", line]).current_dir(&data).env("PATH", path()?).status();
        if status.is_ok_and(|status| status.success()) {
            Ok(())
        } else {
            Err(format!("`{line}` failed"))
        }
    });
    match outcome {
        Ok(()) => print_instructions(&data, arguments.listen),
        Err(_) => stop(&provisioner),
    }
    let ended = provisioner.wait().map_err(|error| format!("the provisioner was lost: {error}"))?;
    outcome?;
    if ended.success() { Ok(()) } else { Err(format!("the provisioner ended with {ended}")) }
}

/// Writes the files of the documentation, with this address.
fn prepare(data: &Path, arguments: &Arguments) -> Outcome {
    let fault = |path: &Path, error: std::io::Error| format!("{}: {error}", path.display());
    if arguments.fresh && data.exists() {
        // The folder may hold something else: only data of this command is deleted.
        if !data.join("catalogue.yaml").is_file() {
            let data = data.display();
            return Err(format!(
                "{data} was not created by `cargo xtask up provisioner`, and is not deleted"
            ));
        }
        fs::remove_dir_all(data).map_err(|error| fault(data, error))?;
    }
    fs::create_dir_all(data).map_err(|error| fault(data, error))?;
    let page =
        fs::read_to_string(root().join(PAGE)).map_err(|error| fault(Path::new(PAGE), error))?;
    for name in ["application.yaml", "catalogue.yaml"] {
        let block = page
            .split_once(&format!("```yaml {name}\n"))
            .and_then(|(_, after)| after.split_once("```"));
        let (text, _) = block.ok_or_else(|| format!("{PAGE} has no example of `{name}`"))?;
        // The application may have been edited since the last run, but the address may be another
        // one now.
        if name == "catalogue.yaml" || !data.join(name).exists() {
            let text = text.replace("127.0.0.1:8080", &arguments.listen.to_string());
            fs::write(data.join(name), text).map_err(|error| fault(&data.join(name), error))?;
        }
    }
    Ok(())
}

/// The search path of a shell that finds the programs.
fn path() -> Outcome<String> {
    let path = std::env::var("PATH").map_err(|error| format!("PATH: {error}"))?;
    Ok(format!("{}:{path}", target().join("debug").display()))
}

fn start(data: &Path, listen: SocketAddr) -> Outcome<Child> {
    let log = fs::File::create(data.join("provisioner.log"))
        .map_err(|error| format!("provisioner.log: {error}"))?;
    let mut command = Command::new(target().join("debug/counterpart-provisioner"));
    command.arg("serve").arg("--listen").arg(listen.to_string()).current_dir(data);
    let started = command.stdout(Stdio::piped()).stderr(log).spawn();
    let mut provisioner =
        started.map_err(|error| format!("the provisioner cannot be started: {error}"))?;
    let mut line = String::new();
    if let Some(output) = provisioner.stdout.take() {
        BufReader::new(output)
            .read_line(&mut line)
            .map_err(|error| format!("the provisioner was lost: {error}"))?;
    }
    if line.is_empty() {
        let log = fs::read_to_string(data.join("provisioner.log")).unwrap_or_default();
        return Err(format!(
            "the provisioner does not start; `--listen` selects another address:\n{log}"
        ));
    }
    println!("the provisioner is {line}data and log are in {}", shown(data));
    Ok(provisioner)
}

fn print_instructions(data: &Path, listen: SocketAddr) {
    println!(
        "\nnow it is your turn: edit application.yaml, or paste these lines into another terminal\n"
    );
    println!(
        "cd '{}' && export PATH=\"{}:$PATH\"",
        data.display(),
        target().join("debug").display()
    );
    println!("counterpart-control status");
    println!("rm -r directories/thumbnails_*/ && counterpart-control drift");
    println!("counterpart-control apply --yes && counterpart-control history --limit 5");
    println!("counterpart-provisioner check http://{listen}");
    println!("\n{PAGE} explains them");
    println!(
        "Ctrl-C stops the provisioner; the next `cargo xtask up provisioner` keeps the data, \
         `--fresh` deletes it"
    );
}
