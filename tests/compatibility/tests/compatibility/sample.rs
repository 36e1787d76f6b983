//! Copies of stored samples, and the comparison with what the release read from them.

use std::fs;
use std::io::{BufRead, BufReader};
use std::os::unix::fs::PermissionsExt;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::time::Duration;

use counterpart_test_support::postgres::Postgres;
use counterpart_test_support::programs::{Program, program};
use counterpart_test_support::wait::eventually;
use reqwest::{Client, Method, RequestBuilder};
use serde_json::Value;
use tempfile::TempDir;

pub fn fixture(path: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("fixtures").join(path)
}

/// The standard output of a command that has to succeed.
pub fn output(command: &mut Command) -> String {
    let output = command.output().unwrap();
    let text = String::from_utf8(output.stdout).unwrap();
    assert!(
        output.status.success(),
        "{command:?}\n{text}{}",
        String::from_utf8_lossy(&output.stderr)
    );
    text
}

/// A temporary copy of a folder that a release wrote.
pub struct Sample {
    folder: TempDir,
    /// The environment of its commands.
    variables: Vec<(String, String)>,
}

impl Sample {
    pub fn open(release: &str, name: &str) -> Self {
        Self::copy(&fixture(&format!("{release}/data/{name}")))
    }

    pub fn copy(source: &Path) -> Self {
        let sample = Self::in_folder(tempfile::tempdir().unwrap());
        sample.fill_from(source);
        sample
    }

    pub fn in_folder(folder: TempDir) -> Self {
        Self { folder, variables: Vec::new() }
    }

    pub fn fill_from(&self, source: &Path) {
        copy_private(source, self.folder.path());
    }

    pub fn with_variable(mut self, name: &str, value: &str) -> Self {
        self.variables.push((name.to_owned(), value.to_owned()));
        self
    }

    /// Starts `counterpart-provisioner`, and lets all later commands of the control plane reach it.
    ///
    /// A saved plan has the digest of the catalogue, so the URL in that cannot get the port. A
    /// proxy can have any.
    pub fn serve_provisioner(&mut self, arguments: &str, token: &str) -> Server {
        let provisioner = self.serve(&format!("counterpart-provisioner {arguments}"), token);
        self.variables.push(("HTTP_PROXY".to_owned(), provisioner.url.clone()));
        provisioner
    }

    /// A server with the database that `pg_dump` wrote to `postgres.sql`. `None` if PostgreSQL is
    /// not installed.
    pub fn restore_dump(&self) -> Option<Postgres> {
        let postgres = Postgres::start()?;
        // `psql --command` does not take its own commands, such as `\restrict`, together with SQL.
        let dump = self.read("postgres.sql");
        let statements: Vec<&str> = dump.lines().filter(|line| !line.starts_with('\\')).collect();
        postgres.query(&postgres.url(), &statements.join("\n")).unwrap();
        Some(postgres)
    }

    pub fn path(&self, file: &str) -> PathBuf {
        self.folder.path().join(file)
    }

    pub fn read(&self, file: &str) -> String {
        fs::read_to_string(self.path(file)).unwrap()
    }

    /// Replaces a text that the file must contain.
    pub fn replace(&self, file: &str, old: &str, new: &str) {
        let text = self.read(file);
        assert!(text.contains(old), "{file}");
        fs::write(self.path(file), text.replace(old, new)).unwrap();
    }

    /// A command in the folder of the copy. No argument contains a space.
    pub fn command(&self, line: &str) -> Command {
        let mut words = line.split(' ');
        let mut command = Command::new(program(words.next().unwrap()));
        command.args(words).current_dir(&self.folder).env_clear().env("HOME", self.folder.path());
        command.envs(self.variables.iter().cloned());
        command
    }

    pub fn run(&self, line: &str) -> String {
        output(&mut self.command(line))
    }

    /// The output of a command that prints one JSON value.
    pub fn run_json(&self, line: &str) -> Value {
        serde_json::from_str(&self.run(line)).unwrap()
    }

    /// Starts a program that prints `listening on URL`. Requests to it carry the token.
    pub fn serve(&self, line: &str, token: &str) -> Server {
        let log = tempfile::NamedTempFile::new().unwrap();
        let child =
            Program::start(self.command(line).stdout(Stdio::piped()).stderr(log.reopen().unwrap()));
        let client = Client::builder().no_proxy().timeout(Duration::from_secs(60)).build().unwrap();
        let headers = vec![("authorization", format!("Bearer {}", token.trim()))];
        let mut server = Server { child, client, url: String::new(), headers };
        let mut first = String::new();
        BufReader::new(server.child.stdout.as_mut().unwrap()).read_line(&mut first).unwrap();
        let url = first.trim().strip_prefix("listening on ");
        server.url = url
            .unwrap_or_else(|| panic!("{line}\n{}", fs::read_to_string(&log).unwrap()))
            .to_owned();
        server
    }

    /// Runs the commands of a recording, which print JSON values.
    pub fn check_commands(&self, recording: &str) {
        self.check_adjusted_commands(recording, |_| {});
    }

    /// Like [`Self::check_commands`], but `adjust` first changes what each command prints.
    pub fn check_adjusted_commands(&self, recording: &str, adjust: fn(&mut Value)) {
        for (line, recorded) in self.recording(recording) {
            let text = self.run(&line);
            let values =
                serde_json::Deserializer::from_str(&text).into_iter::<Value>().map(Result::unwrap);
            let mut present = values.collect();
            adjust(&mut present);
            assert_eq!(difference(&recorded, &present), None, "{line}");
        }
    }

    /// Gets the paths of a recording.
    pub async fn check_responses(&self, recording: &str, server: &Server) {
        for (path, recorded) in self.recording(recording) {
            assert_eq!(difference(&recorded, &server.get(&path).await), None, "GET {path}");
        }
    }

    /// Each line of the file is a command or a path, a tab, and the JSON that the release returned
    /// for it.
    fn recording(&self, file: &str) -> Vec<(String, Value)> {
        let text = self.read(file);
        assert!(!text.is_empty(), "{file}");
        let rows = text.lines().map(|row| row.split_once('\t').unwrap());
        rows.map(|(request, json)| (request.to_owned(), serde_json::from_str(json).unwrap()))
            .collect()
    }
}

/// Copies a fixture with owner-only permissions, which git doesn't keep. An archive `NAME.tar`
/// becomes the directory `NAME`.
fn copy_private(from: &Path, to: &Path) {
    if from.extension().is_some_and(|extension| extension == "tar") {
        let unpacked = tempfile::tempdir().unwrap();
        output(Command::new("tar").arg("-xf").arg(from).current_dir(&unpacked));
        return copy_private(unpacked.path(), &to.with_extension(""));
    }

    let mode = if from.is_dir() {
        fs::create_dir_all(to).unwrap();
        for entry in fs::read_dir(from).unwrap().map(Result::unwrap) {
            copy_private(&entry.path(), &to.join(entry.file_name()));
        }
        0o700
    } else {
        fs::copy(from, to).unwrap();
        0o600
    };
    fs::set_permissions(to, fs::Permissions::from_mode(mode)).unwrap();
}

/// A running program. Dropping it sends SIGKILL.
pub struct Server {
    pub url: String,
    /// Sent with each request.
    pub headers: Vec<(&'static str, String)>,
    client: Client,
    child: Program,
}

impl Server {
    fn request(&self, method: Method, path: &str) -> RequestBuilder {
        let request = self.client.request(method, format!("{}{path}", self.url));
        self.headers.iter().fold(request, |request, (name, value)| request.header(*name, value))
    }

    /// The body of the response; `null` if it is not JSON.
    pub async fn get(&self, path: &str) -> Value {
        self.request(Method::GET, path).send().await.unwrap().json().await.unwrap_or_default()
    }

    pub async fn create(&self, path: &str, body: &Value) {
        let response = self.request(Method::POST, path).json(body).send().await.unwrap();
        assert_eq!(response.status(), 201, "{:?}", response.text().await);
    }

    /// Waits until the response contains `expected`.
    pub async fn wait_for(&self, path: &str, expected: &Value) {
        let matches = async || difference(expected, &self.get(path).await).is_none();
        eventually(&format!("GET {path} returns {expected}"), matches).await;
    }
}

/// The first recorded value that is lost or changed. Objects may gain properties.
pub fn difference(recorded: &Value, present: &Value) -> Option<String> {
    match (recorded, present) {
        (Value::Object(recorded), Value::Object(present)) => {
            recorded.iter().find_map(|(name, recorded)| {
                let Some(present) = present.get(name) else {
                    return Some(format!("/{name} is missing"));
                };
                Some(format!("/{name}{}", difference(recorded, present)?))
            })
        }
        (Value::Array(recorded), Value::Array(present)) if recorded.len() == present.len() => (0
            ..recorded.len())
            .find_map(|at| Some(format!("/{at}{}", difference(&recorded[at], &present[at])?))),
        _ => (recorded != present).then(|| format!(" was {recorded}, and is {present}")),
    }
}

#[test]
fn only_new_properties_are_no_difference() {
    use serde_json::json;
    let compare = |present| difference(&json!({ "a": [{ "b": 1 }] }), &present);
    assert_eq!(compare(json!({ "a": [{ "b": 1, "c": 2 }] })), None);
    assert_eq!(compare(json!({ "a": [{ "b": 2 }] })).unwrap(), "/a/0/b was 1, and is 2");
    assert_eq!(compare(json!({ "a": [{}] })).unwrap(), "/a/0/b is missing");
    assert!(compare(json!({ "a": [] })).is_some());
}
