//! `counterpart conform --write-overlay`

use std::fs;
use std::io::{BufRead, BufReader, Write};
use std::net::TcpListener;
use std::path::Path;
use std::process::Command;

const DOCUMENT: &str = "openapi: 3.1.0
info: { title: Pets, version: 1.0.0 }
paths: { /pets: { get: { responses: { '200': { description: Done. } } } } }
";

/// Serves `GET /pets` with the status 202 until the test process ends, and returns the URL.
fn listen() -> String {
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let address = listener.local_addr().unwrap();
    std::thread::spawn(move || {
        for mut stream in listener.incoming().flatten() {
            let lines = BufReader::new(&stream).lines().map_while(Result::ok);
            let head: Vec<String> = lines.take_while(|line| !line.is_empty()).collect();
            let status = if head.first().is_some_and(|line| line.starts_with("GET /pets")) {
                202
            } else {
                404
            };
            // The client ends a connection when it needs no more.
            let _ = write!(
                stream,
                "HTTP/1.1 {status} X\r\nConnection: close\r\nContent-Length: 0\r\n\r\n"
            );
        }
    });
    format!("http://{address}")
}

#[test]
fn a_run_with_the_overlay_of_a_failed_one_passes() {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("write-overlay");
    fs::create_dir_all(&folder).unwrap();
    fs::write(folder.join("openapi.yaml"), DOCUMENT).unwrap();
    // An earlier run of the tests may have filled it.
    fs::write(folder.join("observed.yaml"), "").unwrap();
    let url = listen();
    for (arguments, code, expected) in [
        ("--write-overlay observed.yaml", 1, "wrote 1 action to observed.yaml"),
        ("--write-overlay observed.yaml --overlay ./observed.yaml", 0, "wrote 0 actions"),
        (
            "--write-overlay observed.yaml",
            2,
            "delete it, or append to it by also passing it as the last `--overlay`",
        ),
        ("--overlay observed.yaml", 0, ""),
        ("--write-overlay openapi.yaml", 2, "refusing to overwrite"),
    ] {
        let mut command = Command::new(env!("CARGO_BIN_EXE_counterpart"));
        command.current_dir(&folder).args([
            "conform",
            "--timeout=120",
            "--time=600",
            &url,
            "openapi.yaml",
        ]);
        let output = command.args(arguments.split(' ')).output().unwrap();
        assert_eq!(output.status.code(), Some(code), "{arguments}: {output:?}");
        assert!(
            String::from_utf8_lossy(&output.stderr).contains(expected),
            "{arguments}: {output:?}"
        );
    }
}
