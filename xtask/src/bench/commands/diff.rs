//! `counterpart diff` on GitHub's document, next to `oasdiff breaking` and `generate --check`.

use std::path::Path;
use std::process::Command;

use super::super::{read, write};
use super::{Bench, Run, available, print_heading};
use crate::components::require;
use crate::workspace::{self, Outcome, git};

pub(super) fn run(bench: &Bench) -> Outcome {
    let needed = require("COUNTERPART_OASDIFF").and_then(|program| Ok((program, bench.corpus()?)));
    let Some((oasdiff, corpus)) = available("diff", needed) else { return Ok(()) };
    let present = corpus.join("github-full.json");
    let edited = bench.folder.join("github-edited.json");
    write_edited(&present, &edited)?;

    print_heading("diff, seconds", "oasdiff");
    let pairs = [
        ("GitHub's document, with limits of 100 lowered to 99", &present, &edited),
        ("GitHub's document of 2021 and today's", &corpus.join("ogen-github-2021.json"), &present),
    ];
    for (work, old, new) in pairs {
        let time = |command: &mut Command| match Run::of(command.arg(old).arg(new))? {
            run if run.has_findings => Ok(run.time),
            _ => Err(format!("{command:?} found no breaking change")),
        };
        let ours = || time(bench.counterpart().args(["diff", "--format", "json"]));
        bench.compare(work, ours, || {
            time(Command::new(&oasdiff).args(["breaking", "--format", "json", "--fail-on", "ERR"]))
        })?;
    }
    Ok(())
}

/// A workspace in which no contract was edited, as in most pull requests.
pub(super) fn unedited(bench: &Bench) -> Outcome {
    let Some(corpus) = available("diff-unedited", bench.corpus()) else { return Ok(()) };
    let folder = bench.folder.join("unedited");
    let _ = std::fs::remove_dir_all(&folder);
    write(&folder.join("Cargo.toml"), "[workspace]\nresolver = \"3\"\n")?;
    let run_git = |line: &str| workspace::output(git().args(line.split(' ')).current_dir(&folder));
    let time =
        |line: &str| match Run::of(bench.counterpart().args(line.split(' ')).current_dir(&folder))?
        {
            run if run.has_findings => Err(format!("`counterpart {line}` failed")),
            run => Ok(run.cpu_time),
        };

    run_git("init --quiet")?;
    for (document, options) in
        [("github-full.json", "--name github --tag issues"), ("stripe-2022.json", "--name stripe")]
    {
        write(&folder.join(document), &read(&corpus.join(document))?)?;
        time(&format!("init {document} --only client {options}"))?;
    }
    run_git("add --all")?;
    run_git("-c user.name=bench -c user.email=bench@localhost commit --quiet --message clients")?;

    print_heading("diff --workspace without an edit, CPU seconds", "--check");
    bench.compare(
        "Clients for GitHub's issues and for Stripe (aim: 1.3)",
        || time("diff --workspace HEAD:"),
        || time("generate --check --workspace"),
    )
}

fn write_edited(document: &Path, target: &Path) -> Outcome {
    let edited = read(document)?
        .replace("\"maximum\": 100,", "\"maximum\": 99,")
        .replace("\"maxLength\": 100,", "\"maxLength\": 99,");
    write(target, &edited)
}
