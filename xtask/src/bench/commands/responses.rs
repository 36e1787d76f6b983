//! Long lists: the CPU time that `mock` needs to serve them, and the memory that `conform` needs to
//! check them.

use std::net::TcpListener;
use std::path::PathBuf;
use std::process::{Command, Stdio};
use std::time::Duration;

use serde_json::{Value, json};
use wait4::Wait4;

use super::super::write;
use super::server::Server;
use super::{Bench, available, print_heading, print_row};
use crate::components::require;
use crate::workspace::Outcome;

const STORED: usize = 10_000;

pub(super) fn stateful(bench: &Bench) -> Outcome {
    let (small, _) = filled(bench, 50)?;
    let (large, creation) = filled(bench, STORED)?;

    print_heading(&format!("mock with {STORED} items, CPU seconds"), "baseline");
    for (work, request) in [
        ("200 pages, against 50 items", "GET /todos?limit=10&page=2"),
        ("200 filtered pages, against 50 items", "GET /todos?limit=10&page=2&done=true"),
    ] {
        let time = |server: &Server| server.cpu_time(200, request, "");
        bench.compare(work, || time(&large), || time(&small))?;
    }
    print_row(
        "deleting all, against creating them",
        large.cpu_time(1, "DELETE /todos", "")?,
        creation,
    );
    Ok(())
}

pub(super) fn whole_list(bench: &Bench) -> Outcome {
    let Some(program) = available("mock-list", require("COUNTERPART_JSON_SERVER")) else {
        return Ok(());
    };
    let data = bench.folder.join("todos-data.json");
    write(&data, &format!(r#"{{"todos":{}}}"#, todos(STORED)))?;
    // json-server doesn't print the port that the system chooses.
    let free = TcpListener::bind("127.0.0.1:0").and_then(|listener| listener.local_addr());
    let port = free.map_err(|error| format!("failed to find a free port: {error}"))?.port();
    let mut command = Command::new(program);
    command.args(["--host", "127.0.0.1", "--port", &port.to_string()]).arg(data);
    let peer = Server::start_with_marker(&mut command, "http://")?;
    let (ours, _) = filled(bench, STORED)?;

    print_heading("mock, CPU seconds", "json-server");
    let time = |server: &Server| server.cpu_time(10, "GET /todos", "");
    bench.compare(&format!("10 lists of {STORED} items"), || time(&ours), || time(&peer))
}

pub(super) fn example(bench: &Bench) -> Outcome {
    let Some(prism) = available("mock-example", require("COUNTERPART_PRISM")) else {
        return Ok(());
    };
    let document = document(bench, 2_500)?;
    let ours = Server::start(mock(bench).arg(&document))?;
    let peer = Server::start(
        Command::new(prism).args(["mock", "--host", "127.0.0.1", "--port", "0"]).arg(&document),
    )?;

    print_heading("mock, CPU seconds", "Prism");
    let work = format!("50 responses with a {} KB example", todos(2_500).len() / 1000);
    let time = |server: &Server| server.cpu_time(50, "GET /todos", "");
    bench.compare(&work, || time(&ours), || time(&peer))
}

pub(super) fn conform_memory(bench: &Bench) -> Outcome {
    const LISTED: usize = 200_000;
    let server = Server::start(mock(bench).arg(document(bench, LISTED)?))?;
    let mut command = bench.counterpart();
    command.args(["conform", &server.url, "--requests", "3"]).arg(document(bench, 0)?);
    let usage = command.stdout(Stdio::null()).spawn().and_then(Wait4::wait4);
    let peak = usage.map_err(|error| format!("{command:?} failed: {error}"))?.rusage.maxrss;

    let size = todos(LISTED).len();
    println!("\nconform needs {} MB for a list of {} KB", peak / 1_000_000, size / 1000);
    Ok(())
}

fn mock(bench: &Bench) -> Command {
    let mut command = bench.counterpart();
    command.args(["mock", "--listen", "127.0.0.1:0"]);
    command
}

/// A stateful mock with this many items, and the CPU time for creating them.
fn filled(bench: &Bench, count: usize) -> Outcome<(Server, Duration)> {
    let server = Server::start(mock(bench).arg("--stateful").arg(document(bench, 0)?))?;
    let create = |done: bool| {
        let body = json!({ "title": "Water the plants", "done": done }).to_string();
        server.cpu_time(count / 2, "POST /todos", &body)
    };
    let time = create(true)? + create(false)?;
    Ok((server, time))
}

/// A JSON array. It's built as text because a child's peak memory starts at its parent's.
fn todos(count: usize) -> String {
    let todo =
        |id| json!({ "id": id, "title": "Water the plants", "done": id % 2 == 0 }).to_string();
    format!("[{}]", (1..=count).map(todo).collect::<Vec<_>>().join(","))
}

/// Writes a document whose list has an example of this length.
fn document(bench: &Bench, length: usize) -> Outcome<PathBuf> {
    let properties = json!({
        "id": { "type": "integer", "readOnly": true },
        "title": { "type": "string" },
        "done": { "type": "boolean" },
    });
    let todo = json!({ "type": "object", "required": ["title"], "properties": properties });
    let body =
        |media: Value| json!({ "description": "", "content": { "application/json": media } });
    let one = body(json!({ "schema": todo }));
    let all = body(json!({ "schema": { "type": "array", "items": todo }, "example": "TODOS" }));
    let query = [("limit", "integer"), ("page", "integer"), ("done", "boolean")]
        .map(|(name, ty)| json!({ "name": name, "in": "query", "schema": { "type": ty } }));
    let id =
        json!({ "name": "id", "in": "path", "required": true, "schema": { "type": "integer" } });

    let paths = json!({
        "/todos": {
            "get": { "parameters": query, "responses": { "200": all } },
            "post": { "requestBody": one, "responses": { "201": one } },
            "delete": { "responses": { "204": { "description": "" } } },
        },
        "/todos/{id}": { "get": { "parameters": [id], "responses": { "200": one } } },
    });
    let info = json!({ "title": "To-dos", "version": "1.0.0" });
    let path = bench.folder.join(format!("todos-{length}.json"));
    let text = json!({ "openapi": "3.1.0", "info": info, "paths": paths }).to_string();
    write(&path, &text.replace("\"TODOS\"", &todos(length)))?;
    Ok(path)
}
