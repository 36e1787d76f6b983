//! Pipes, revisions and projects, in which all commands find a document as `diff` does.

use std::io::Write;
use std::path::Path;
use std::process::{Command, Stdio};

use super::revisions::repository;
use super::{folder_with, pets, run, write};
use crate::command::text;

/// Runs `counterpart LINE` with this standard input, and returns all that it printed.
fn piped(folder: &Path, line: &str, input: &str) -> String {
    let mut command = Command::new(env!("CARGO_BIN_EXE_counterpart"));
    command.args(line.split(' ')).current_dir(folder);
    command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
    let mut child = command.spawn().unwrap();
    child.stdin.take().unwrap().write_all(input.as_bytes()).unwrap();
    text(&child.wait_with_output().unwrap())
}

#[cfg(unix)]
#[test]
fn a_document_can_come_from_a_pipe() {
    let folder = folder_with(&[("openapi.yaml", &pets("1.0.0", 9))]);
    for (pipe, name) in [("-", "stdin"), ("/dev/fd/0", "/dev/fd/0")] {
        let printed = piped(&folder, &format!("diff openapi.yaml {pipe}"), &pets("2.0.0", 3));
        assert!(printed.contains(&format!("from 9 to 3\n  --> {name}:13:")), "{printed}");

        let printed = piped(&folder, &format!("check {pipe}"), &pets("2.0.0", 3));
        assert!(printed.contains("1 of 1 operations are supported"), "{printed}");

        let printed = piped(&folder, &format!("mock --listen 0 {pipe}"), "openapi: 9.0.0");
        assert!(printed.contains(&format!("--> {name}:1:")), "{printed}");
    }
}

#[test]
fn a_project_supplies_the_path_for_a_revision() {
    let manifest = "[package]\nname = 'shop'\n";
    let folder = repository(&[("Cargo.toml", manifest), ("openapi.yaml", &pets("1.0.0", 9))]);
    assert!(run(&folder, "diff main:", 2).contains("specify a document"));
    run(&folder, "init openapi.yaml", 0);

    write(&folder, &[("openapi.yaml", &pets("2.0.0", 3))]);
    assert!(run(&folder, "diff main:", 1).contains("from 9 to 3"));
    assert!(run(&folder.join("api"), "diff main:", 1).contains("from 9 to 3"));

    write(&folder, &[("openapi.yaml", "openapi: 9.0.0"), ("billing.yaml", &pets("1.0.0", 9))]);
    run(&folder, "check main:", 0);
    run(&folder, "init billing.yaml --only client", 0);
    let printed = run(&folder, "mock --listen 0", 2);
    assert!(printed.contains("specify one of `billing.yaml`, `openapi.yaml`"), "{printed}");
}

#[test]
fn a_revision_has_its_own_overlays() {
    let overlay = |length: u32| {
        format!(
            "overlay: 1.0.0\ninfo: {{ title: Limits, version: '1' }}\nactions:\n\
             - {{ target: '$..properties.name', update: {{ maxLength: {length} }} }}\n"
        )
    };
    let folder = repository(&[
        ("Cargo.toml", "[package]\nname = 'shop'\n"),
        ("openapi.yaml", &pets("1.0.0", 9)),
        ("limits.yaml", &overlay(7)),
    ]);
    run(&folder, "init openapi.yaml --overlay limits.yaml", 0);
    run(&folder, "diff main:", 0);
    run(&folder, "diff main: HEAD:", 0);

    write(&folder, &[("limits.yaml", &overlay(3))]);
    for line in ["diff main:", "diff main:openapi.yaml"] {
        assert!(run(&folder, line, 1).contains("from 7 to 3"));
    }
    run(&folder, "diff main: --overlay limits.yaml", 0);

    write(&folder, &[("limits.yaml", "overlay: 9")]);
    run(&folder, "check main:", 0);
}

#[test]
fn a_folder_below_an_include_wins_over_a_branch() {
    let proto = "syntax = 'proto3';\npackage main;\nmessage Item { string name = 1; }\n";
    let folder = repository(&[("protos/main/item.proto", proto)]);
    run(&folder, "check main -I protos", 0);
    assert!(run(&folder, "check main", 2).contains("`main` is not a file"));
}
