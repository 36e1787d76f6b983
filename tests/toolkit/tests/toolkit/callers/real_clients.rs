//! The programs in `tests/toolkit/callers` send lists and objects with real clients. Each call
//! arrives with all its values, or is refused.

use std::path::{Path, PathBuf};
use std::process::Command;

use counterpart_test_support::components::{component, soak_component};
use counterpart_test_support::root;
use serde_json::Value;
use tokio::net::TcpListener;
use tokio::runtime::Runtime;

use super::Echo;
use super::generated::server::Router;

fn source(name: &str) -> PathBuf {
    root().join("tests/toolkit/callers").join(name)
}

fn run(command: &mut Command) -> String {
    let output = command.output().unwrap();
    assert!(output.status.success(), "{command:?}: {}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8(output.stdout).unwrap()
}

/// Runs a program with the URL of a server as its last argument. It prints a line for each call.
fn check(program: &mut Command, calls: usize, refused: &[&str]) {
    let runtime = Runtime::new().unwrap();
    let listener = runtime.block_on(TcpListener::bind("127.0.0.1:0")).unwrap();
    let url = format!("http://{}", listener.local_addr().unwrap());
    println!("listening on {url}");
    runtime.spawn(async {
        let server = counterpart::server::serve(listener, Router { callers: Echo }.into_service());
        server.with_shutdown(std::future::pending()).await
    });

    let printed = run(program.arg(url));
    println!("{printed}");
    let mut found = Vec::new();
    for line in printed.lines() {
        let call: Value = serde_json::from_str(line).unwrap();
        if call["status"] == 400 {
            found.push(call["call"].clone());
        } else {
            assert!(call["status"] == 200 && call["received"] == call["sent"], "{line}");
        }
    }
    assert_eq!(printed.lines().count(), calls);
    assert_eq!(found, refused);
}

#[test]
fn axios_loses_no_value() {
    let Some(package) = soak_component("COUNTERPART_AXIOS") else { return };
    // The document asks for commas.
    let refused = ["query states repeated", "query tags repeated"];
    check(Command::new("node").arg(source("with_axios.cjs")).arg(package), 27, &refused);
}

#[test]
fn requests_loses_no_value() {
    let Some(python) = soak_component("COUNTERPART_REQUESTS") else { return };
    let refused = [
        // The document asks for commas.
        "query states",
        "query tags",
        // Of a dictionary, requests sends only the keys.
        "query page",
        "query filter",
        "form meta",
        "parts meta",
        "form crew",
        "parts crew",
        // A form has a list of objects as one array of JSON, or with brackets.
        "form crew JSON",
    ];
    check(Command::new(python).arg(source("with_requests.py")), 19, &refused);
}

#[test]
fn a_client_of_oapi_codegen_loses_no_value() {
    let Some(generator) = soak_component("COUNTERPART_OAPI_CODEGEN") else { return };
    let Some(go) = component("COUNTERPART_GO") else { return };
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("oapi-codegen");
    std::fs::create_dir_all(&folder).unwrap();
    for name in ["go.mod", "main.go"] {
        std::fs::copy(source(name), folder.join(name)).unwrap();
    }

    let document = root().join("tests/toolkit/constructs/callers.yaml");
    let flags = ["-generate", "types,client", "-package", "main", "-o", "client.go"];
    run(Command::new(generator).current_dir(&folder).args(flags).arg(document));
    check(Command::new(go).current_dir(&folder).args(["run", "-mod=mod", "."]), 9, &[]);
}
