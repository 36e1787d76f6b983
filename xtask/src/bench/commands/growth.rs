//! The CPU time of the generator's commands on large contracts.

use std::path::PathBuf;
use std::process::Command;

use serde_json::{Map, json};

use super::super::write;
use super::{Bench, Run, available, print_heading};
use crate::components::require;
use crate::workspace::Outcome;

/// Returns a contract with this many linked types. The number is a limit or a width in the first.
type Contract = fn(usize, u32) -> String;

const SMALL: usize = 200;
const LARGE: usize = 2_000;

pub(super) fn run(bench: &Bench) -> Outcome {
    for (name, contract) in [("api.json", schemas as Contract), ("api.proto", messages)] {
        let time = |count: usize, command: &str| {
            let folder = bench.folder.join("growth");
            let _ = std::fs::remove_dir_all(&folder);
            let (old, new) = (format!("old/{name}"), format!("new/{name}"));
            write(&folder.join(&old), &contract(count, 64))?;
            write(&folder.join(&new), &contract(count, 32))?;
            write(&folder.join("Cargo.toml"), "[workspace]\nresolver = \"3\"\n")?;
            let run = |arguments: &[&str]| {
                Ok(Run::of(bench.counterpart().args(arguments).current_dir(&folder))?.cpu_time)
            };

            match command {
                "diff" => run(&["diff", &old, &new]),
                "diff without an edit" => run(&["diff", &old, &old]),
                "generate" => {
                    run(&["init", &old])?;
                    write(&folder.join(&old), &contract(count, 32))?;
                    run(&["generate"])
                }
                _ => run(&[command, &old]),
            }
        };

        print_heading(&format!("{name} with {LARGE} linked types, CPU seconds"), "baseline");
        for command in ["init", "generate", "check", "diff"] {
            let work = format!("{command}, against {SMALL} types");
            bench.compare(&work, || time(LARGE, command), || time(SMALL, command))?;
        }
        let unedited = || time(LARGE, "diff without an edit");
        bench.compare("diff, against no edit", || time(LARGE, "diff"), unedited)?;
    }
    Ok(())
}

pub(super) fn temporal(bench: &Bench) -> Outcome {
    let needed =
        require("COUNTERPART_BUF").and_then(|buf| Ok((buf, require("COUNTERPART_PROTOS")?)));
    let Some((buf, protos)): Option<(PathBuf, PathBuf)> = available("temporal", needed) else {
        return Ok(());
    };
    let time =
        |command: &mut Command| Ok(Run::of(command.current_dir(protos.join("temporal")))?.cpu_time);

    print_heading("check, CPU seconds", "buf lint");
    let ours = || time(bench.counterpart().args(["check", "temporal", "-I", "."]));
    bench.compare("Temporal's API", ours, || time(Command::new(&buf).arg("lint")))
}

/// The four types that one refers to. They're scattered, so nearly every type leads to all others.
fn links(index: usize, count: usize) -> impl Iterator<Item = (usize, usize)> {
    [7, 31, 101, 997].map(|factor| (index * factor + factor / 2) % count).into_iter().enumerate()
}

fn schemas(count: usize, limit: u32) -> String {
    let reference = |index: usize| json!({ "$ref": format!("#/components/schemas/S{index}") });
    let (mut paths, mut schemas) = (Map::new(), Map::new());
    for index in 0..count {
        let length = if index == 0 { limit } else { 64 };
        let mut properties = json!({ "id": { "type": "string", "maxLength": length } });
        links(index, count).for_each(|(at, to)| properties[format!("link{at}")] = reference(to));
        schemas.insert(format!("S{index}"), json!({ "type": "object", "properties": properties }));

        let content = json!({ "application/json": { "schema": reference(index) } });
        let body = json!({ "description": "", "content": content });
        let get = json!({ "responses": { "200": body } });
        let put = json!({ "requestBody": body, "responses": { "204": { "description": "" } } });
        paths.insert(format!("/s{index}"), json!({ "get": get, "put": put }));
    }

    let info = json!({ "title": "Linked", "version": "1.0.0" });
    let components = json!({ "schemas": schemas });
    format!(
        "{:#}",
        json!({ "openapi": "3.1.0", "info": info, "paths": paths, "components": components })
    )
}

fn messages(count: usize, width: u32) -> String {
    let mut text = "syntax = \"proto3\";\npackage linked.v1;\n".to_owned();
    let mut methods = String::new();
    for index in 0..count {
        text +=
            &format!("message M{index} {{\n  int{} id = 1;\n", if index == 0 { width } else { 64 });
        text.extend(
            links(index, count).map(|(at, to)| format!("  M{to} link{at} = {};\n", at + 2)),
        );
        text += "}\n";
        for verb in ["Get", "Put"] {
            methods += &format!("  rpc {verb}{index}(M{index}) returns (M{index});\n");
        }
    }
    format!("{text}service Linked {{\n{methods}}}\n")
}
