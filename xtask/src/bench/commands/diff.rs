//! `counterpart diff` and `oasdiff breaking` on GitHub's document.

use std::path::Path;
use std::process::Command;

use super::{Bench, Run, available, print_heading};
use crate::components::require;
use crate::workspace::Outcome;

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

fn write_edited(document: &Path, target: &Path) -> Outcome {
    let text = std::fs::read_to_string(document)
        .map_err(|error| format!("{}: {error}", document.display()))?;
    let edited = text
        .replace("\"maximum\": 100,", "\"maximum\": 99,")
        .replace("\"maxLength\": 100,", "\"maxLength\": 99,");
    std::fs::write(target, edited).map_err(|error| format!("{}: {error}", target.display()))
}
