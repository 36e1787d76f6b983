//! Ctrl-C and SIGTERM during `counterpart conform --all`.

use std::collections::BTreeSet;
use std::fs;
use std::io::{BufRead, BufReader, Read, Write};
use std::net::{TcpListener, TcpStream};
use std::process::{Command, Stdio};
use std::sync::mpsc::{Receiver, channel};

use counterpart_test_support::programs::Program;

use crate::command::folder;

const DOCUMENT: &str = "openapi: 3.1.0
info: { title: Users, version: 1.0.0 }
paths:
  /users:
    post:
      parameters: [{ name: age, in: query, schema: { type: integer } }]
      responses: { '201': { description: Created. } }
  /users/{id}:
    delete:
      parameters: [{ name: id, in: path, required: true, schema: { type: integer } }]
      responses: { '204': { description: Deleted. }, '404': { description: Unknown. } }
";

/// A run whose requests the test responds to one by one.
struct Run {
    process: Program,
    /// Ends with `None` when the process has closed its output.
    connections: Receiver<Option<TcpStream>>,
    report: Receiver<String>,
    users: BTreeSet<usize>,
    created: usize,
}

impl Run {
    /// Returns when the run has created some users.
    fn start(name: &str) -> Self {
        let document = folder(name).join("openapi.yaml");
        fs::write(&document, DOCUMENT).unwrap();
        let listener = TcpListener::bind("127.0.0.1:0").unwrap();
        let url = format!("http://{}", listener.local_addr().unwrap());

        let mut command = Command::new(env!("CARGO_BIN_EXE_counterpart"));
        command.args(["conform", "--all", "--time=600", "--timeout=120", &url]).arg(document);
        let mut process = Program::start(command.stdout(Stdio::piped()).stderr(Stdio::piped()));

        let (events, connections) = channel();
        let (end, (texts, report)) = (events.clone(), channel());
        let output = process.stdout.take().unwrap();
        std::thread::spawn(move || listener.incoming().try_for_each(|one| events.send(one.ok())));
        std::thread::spawn(move || {
            let _ = texts.send(std::io::read_to_string(output).unwrap());
            let _ = end.send(None);
        });

        let mut run = Self { process, connections, report, users: BTreeSet::new(), created: 0 };
        while run.users.len() < 2 {
            assert!(run.respond());
        }
        run
    }

    /// Returns false if the run has ended.
    fn respond(&mut self) -> bool {
        let Some(mut stream) = self.connections.recv().unwrap() else { return false };
        let lines = BufReader::new(&stream).lines().map_while(Result::ok);
        let head: Vec<String> = lines.take_while(|line| !line.is_empty()).collect();
        let line = head.first().map_or("", String::as_str);

        let id = line.strip_prefix("DELETE /users/").and_then(|rest| rest.split(' ').next());
        let status = if line.starts_with("POST /users ") || line.starts_with("POST /users?") {
            self.created += 1;
            self.users.insert(self.created);
            format!("201 Created\r\nLocation: /users/{}", self.created)
        } else if id.and_then(|id| id.parse().ok()).is_some_and(|id| self.users.remove(&id)) {
            "204 No Content".to_owned()
        } else {
            "404 Not Found".to_owned()
        };
        let _ =
            write!(stream, "HTTP/1.1 {status}\r\nConnection: close\r\nContent-Length: 0\r\n\r\n");
        true
    }

    /// Returns when the process has printed its reaction, which ends with `last`.
    fn signal(&mut self, name: &str, last: &str) {
        let script = format!("kill -{name} {}", self.process.id());
        assert!(Command::new("sh").args(["-c", &script]).status().unwrap().success());

        let errors = self.process.stderr.as_mut().unwrap();
        let mut printed = Vec::new();
        while !printed.ends_with(last.as_bytes()) {
            let mut byte = [0];
            errors.read_exact(&mut byte).unwrap();
            printed.extend(byte);
        }
    }
}

#[test]
fn an_interrupted_run_cleans_up_and_reports() {
    let mut run = Run::start("conform-interrupted");
    run.signal("INT", "to exit immediately\n");
    while run.respond() {}

    let report = run.report.recv().unwrap();
    assert!(report.contains("didn't run because the run was interrupted"), "{report}");
    assert_eq!((run.process.wait().unwrap().code(), run.users.len()), (Some(1), 0), "{report}");
}

#[test]
fn a_second_interruption_ends_the_run_at_once() {
    let mut run = Run::start("conform-aborted");
    run.signal("INT", "to exit immediately\n");
    run.signal("INT", "test data may have been left behind\n");
    assert_eq!(run.process.wait().unwrap().code(), Some(130));
}

#[test]
fn a_terminated_run_cleans_up_despite_a_further_signal() {
    let mut run = Run::start("conform-terminated");
    run.signal("TERM", "cleaning up after SIGTERM\n");
    run.signal("TERM", "");
    while run.respond() {}

    let report = run.report.recv().unwrap();
    assert!(report.contains("the run was interrupted"), "{report}");
    assert_eq!((run.process.wait().unwrap().code(), run.users.len()), (Some(1), 0), "{report}");
}
