//! Installs the command of an earlier release and that of this checkout, and compares what they
//! cost.

use std::ffi::OsString;
use std::path::{Path, PathBuf};
use std::process::Command;

use super::baseline::{BASELINE, Pair, print_heading, print_row};
use super::{Arguments, megabytes};
use crate::cost::Cost;
use crate::release::export_release;
use crate::workspace::{self, Outcome, cargo, root, target};

const INSTALLATION_AIM: f64 = 1.0;
const SIZE_AIM: f64 = 0.5;
const GENERATION_AIM: f64 = 1.2;

/// A document of the corpus, and the options with which it is generated.
struct Job {
    document: &'static str,
    options: &'static [&'static str],
}

const JOBS: [Job; 4] = [
    Job { document: "github-full.json", options: &[] },
    Job { document: "mistral31.yaml", options: &[] },
    Job { document: "svix-server.json", options: &[] },
    Job { document: "box.json", options: &["--client", "progenitor"] },
];

pub(super) fn run(arguments: &Arguments) -> Outcome {
    let corpus = arguments
        .corpus()
        .ok_or("pass the folder of the corpus with --corpus or COUNTERPART_CORPUS")?;
    let folder = target().join("bench/install");
    let _ = std::fs::remove_dir_all(&folder);
    let released =
        Installation::create(&export_release(BASELINE, &folder)?, &folder.join("released"))?;
    let current = Installation::create(&root(), &folder.join("current"))?;

    print_heading("CPU seconds, or size");
    print_row(
        "size of the program in MB",
        Pair { current: megabytes(&current.program())?, released: megabytes(&released.program())? },
        SIZE_AIM,
    );
    print_row(
        "cargo install",
        Pair { current: current.seconds, released: released.seconds },
        INSTALLATION_AIM,
    );
    let rounds = if arguments.quick { 3 } else { 7 };
    for job in &JOBS {
        let mut all = Vec::new();
        for _ in 0..rounds {
            all.push(Pair {
                current: current.generate(&corpus, job)?,
                released: released.generate(&corpus, job)?,
            });
        }
        all.sort_by(|one, other| one.ratio().total_cmp(&other.ratio()));
        print_row(
            &format!("generate {} {}", job.document, job.options.join(" ")),
            all[rounds / 2],
            GENERATION_AIM,
        );
    }
    Ok(())
}

struct Installation {
    folder: PathBuf,
    /// The CPU time of `cargo install`.
    seconds: f64,
}

impl Installation {
    /// Builds in an empty folder. Downloading is not measured.
    fn create(source: &Path, folder: &Path) -> Outcome<Self> {
        workspace::run(
            cargo().args(["fetch", "--locked", "--manifest-path"]).arg(source.join("Cargo.toml")),
        )?;
        let mut install = cargo();
        install.args(["install", "--locked", "--path"]).arg(source.join("codegen/cli"));
        install.arg("--root").arg(folder).arg("--target-dir").arg(folder.join("target"));
        let (outcome, cost) = Cost::children(|| workspace::run(&mut install))?;
        outcome.map(|()| Self { folder: folder.to_owned(), seconds: cost.seconds })
    }

    fn program(&self) -> PathBuf {
        self.folder.join("bin/counterpart")
    }

    fn generate(&self, corpus: &Path, job: &Job) -> Outcome<f64> {
        let output = self.folder.join("generated");
        let _ = std::fs::remove_dir_all(&output);
        let arguments: [OsString; 4] =
            ["generate".into(), corpus.join(job.document).into(), "--output".into(), output.into()];
        let mut command = Command::new(self.program());
        let (outcome, cost) =
            Cost::children(|| workspace::output(command.args(arguments).args(job.options)))?;
        outcome.map(|_| cost.seconds)
    }
}
