//! Runs the command as a separate process.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

use crate::support::ServerFiles;
use counterpart_test_support::programs::Program;
use std::fs;
use std::io::{Read, Write};
use std::net::TcpStream;
use std::process::{Command, Output, Stdio};

/// The program, with this folder as its current one.
impl ServerFiles {
    fn bare(&self, arguments: &[&str]) -> Command {
        let mut command = Command::new(env!("CARGO_BIN_EXE_counterpart-server"));
        command.args(arguments).current_dir(self.path()).env_clear();
        command
    }

    fn command(&self, arguments: &[&str]) -> Command {
        let mut command = self.bare(arguments);
        command.env("COUNTERPART_DATABASE_URL", "sqlite://bundles.db");
        command.env("COUNTERPART_JWT_SECRET_FILE", "secret");
        command
    }

    fn run(&self, arguments: &[&str]) -> Output {
        self.command(arguments).output().unwrap()
    }

    fn serve(&self, log: &str) -> Serving {
        let mut command = self.command(&["serve", "--listen", "127.0.0.1:0", "--log", log]);
        command.env("COUNTERPART_RELATIONSHIPS_FILE", "relationships.yaml");
        let mut child = Program::start(command.stdout(Stdio::piped()).stderr(Stdio::piped()));
        let address = child.read_address().unwrap();
        Serving { child, address }
    }
}

/// A running server, which is killed when a test fails.
struct Serving {
    child: Program,
    address: String,
}

impl Serving {
    fn get(&self, path: &str, token: &str) -> String {
        let mut stream = TcpStream::connect(&self.address).unwrap();
        let head = "Host: test\r\nConnection: close";
        write!(stream, "GET {path} HTTP/1.1\r\n{head}\r\nAuthorization: bearer {token}\r\n\r\n")
            .unwrap();
        let mut answer = String::new();
        stream.read_to_string(&mut answer).unwrap();
        answer
    }

    fn signal(&self, name: &str) {
        let sent = Command::new("sh")
            .args(["-c", &format!("kill -{name} {}", self.child.id())])
            .status()
            .unwrap();
        assert!(sent.success());
    }

    /// Waits for the process to end, and returns its exit status and its log.
    fn end(mut self) -> (Option<i32>, String) {
        let mut log = String::new();
        self.child.stderr.take().unwrap().read_to_string(&mut log).unwrap();
        (self.child.wait().unwrap().code(), log)
    }
}

fn text(bytes: &[u8]) -> String {
    String::from_utf8_lossy(bytes).into_owned()
}

#[test]
fn serve_runs_until_a_signal_and_logs_no_secret() {
    for (signal, log) in [("TERM", "text"), ("INT", "json")] {
        let files = ServerFiles::new();
        let serving = files.serve(log);
        let token = text(&files.run(&["token", "--subject", "ada", "--ttl", "5m"]).stdout)
            .trim()
            .to_owned();
        assert!(serving.get("/v1/provider-bundles", &token).starts_with("HTTP/1.1 200 "));
        assert!(serving.get("/v1/provider-bundles", &token[1..]).starts_with("HTTP/1.1 401 "));
        assert!(
            serving.get("/v1/clouds?cursor=secret-cursor", &token).starts_with("HTTP/1.1 400 ")
        );
        serving.signal("HUP");
        serving.signal("USR1");
        assert!(serving.get("/healthz", &token).starts_with("HTTP/1.1 200 "));
        serving.signal(signal);
        let (code, log) = serving.end();
        assert_eq!(code, Some(0), "{log}");
        assert!(log.contains("dead events are pending again"), "{log}");
        assert!(log.contains("invalid_cursor") && log.contains("server stopped"), "{log}");
        for part in token.split('.').chain(["secret-cursor", "thirty-two"]) {
            assert!(!log.contains(part), "{part}: {log}");
        }
        assert_eq!(log.lines().all(|line| line.starts_with('{')), signal == "INT", "{log}");
    }
}

#[test]
fn flags_override_variables_and_variables_override_the_file() {
    let files = ServerFiles::new();
    fs::write(files.file("settings.toml"), "listen = 'from the file'\nlog = 'from the file'\n")
        .unwrap();
    let with = |flags: &[&str], variable: Option<&str>| {
        let mut command = files.command(&[&["serve", "--config", "settings.toml"], flags].concat());
        command.envs(variable.map(|value| ("COUNTERPART_LISTEN", value)));
        let output = command.output().unwrap();
        assert_eq!(output.status.code(), Some(2));
        text(&output.stderr)
    };
    let file = with(&[], None);
    assert!(file.matches("from the file").count() == 2, "{file}");
    assert!(with(&[], Some("from the environment")).contains("`from the environment`"));
    assert!(
        with(&["--listen", "from the flag"], Some("from the environment"))
            .contains("`from the flag`")
    );
    fs::write(files.file("settings.toml"), "secret = 'x'\n").unwrap();
    assert!(with(&[], None).contains("unknown field `secret`"));
    let nothing = files.bare(&["serve"]).output().unwrap();
    assert_eq!(nothing.status.code(), Some(2));
    let nothing = text(&nothing.stderr);
    assert!(
        nothing.contains("COUNTERPART_DATABASE_URL") && nothing.contains("COUNTERPART_JWKS_FILE"),
        "{nothing}"
    );
}

#[test]
fn a_failed_start_reports_the_reason() {
    let files = ServerFiles::new();
    let failed = |variable: (&str, &str)| {
        let output =
            files.command(&["serve", "--listen", "127.0.0.1:0"]).envs([variable]).output().unwrap();
        assert_eq!(output.status.code(), Some(1));
        text(&output.stderr)
    };
    assert!(failed(("COUNTERPART_JWT_SECRET_FILE", "missing")).contains("missing"));
    assert!(
        failed(("COUNTERPART_DATABASE_URL", "sqlite://no/such/folder/bundles.db"))
            .contains("does not exist")
    );
    assert!(failed(("COUNTERPART_CURSOR_KEYS_FILE", "secret")).contains("line 1"));
    fs::write(files.file("broken.db"), "this is no database, however long it is".repeat(100))
        .unwrap();
    assert!(
        failed(("COUNTERPART_DATABASE_URL", "sqlite://broken.db"))
            .contains("damaged or not a database")
    );
}

#[test]
fn commands_read_and_change_the_database() {
    let files = ServerFiles::new();
    let done = |arguments: &[&str], code: i32| {
        let output = files.run(arguments);
        assert_eq!(output.status.code(), Some(code), "{arguments:?} {}", text(&output.stderr));
        text(&output.stdout) + &text(&output.stderr)
    };
    assert!(done(&["audit", "verify"], 2).contains("does not exist"));
    done(&["migrate"], 0);
    assert!(done(&["audit", "verify"], 0).starts_with("sound: 0 rows"));
    assert_eq!(
        done(&["relationships", "touch", "relationships.yaml"], 0),
        "relationships added or already present: 1\n"
    );
    let document = "relationships: |-\n  platform:plexsphere#admin@user:ada\n";
    assert_eq!(done(&["relationships", "export"], 0), document);

    let serving = files.serve("text");
    let token = done(&["token", "--subject", "ada"], 0);
    serving.get("/v1/provider-bundles", token.trim());
    done(&["relationships", "touch", "relationships.yaml"], 0);
    assert!(done(&["migrate"], 1).contains("in use by another process"));
    assert_eq!(done(&["relationships", "export"], 0), document);
    assert!(done(&["audit", "list"], 0).contains("\tuser:ada\tprovider_bundle\t0\t"));
    let row: serde_json::Value =
        serde_json::from_str(done(&["audit", "export"], 0).lines().last().unwrap()).unwrap();
    assert_eq!((row["sequence"].as_i64(), row["decision"].as_str()), (Some(2), Some("granted")));
    assert_eq!(done(&["outbox", "list"], 0), "");
    done(&["backup", "copy.db"], 0);
    serving.signal("TERM");
    assert_eq!(serving.end().0, Some(0));

    assert_eq!(done(&["outbox", "redrive"], 0), "events to retry: 0\n");
    assert!(
        done(&["audit", "verify", "--database-url", "sqlite://copy.db"], 0)
            .starts_with("sound: 2 rows")
    );
    done(&["relationships", "delete", "relationships.yaml"], 0);
    assert_eq!(done(&["relationships", "export"], 0), "relationships: |-\n");
    fs::write(files.file("wrong.yaml"), "relationships: |-\n\n  nonsense\n").unwrap();
    assert!(done(&["relationships", "touch", "wrong.yaml"], 1).contains("line 3"));
    assert_eq!(done(&["subject", "ada@example.com"], 0), "==ada=40example=2Ecom\n");
    assert_eq!(done(&["subject", "--decode", "==ada=40example=2Ecom"], 0), "ada@example.com\n");
    assert!(done(&["completions", "bash"], 0).contains("counterpart-server"));
}
