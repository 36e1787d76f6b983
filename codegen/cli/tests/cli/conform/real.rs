//! `counterpart conform --all` reaches most operations of real servers, and leaves their data as it
//! was.

use std::fs::{self, File};
use std::net::TcpStream;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::Duration;

use counterpart_conform::http::{Client, Request};
use counterpart_test_support::components::{component, soak_component};
use counterpart_test_support::gitea::Gitea;
use counterpart_test_support::ports::reserve_address;
use counterpart_test_support::programs::Program;
use counterpart_test_support::random::{is_soak_run, sample_or_all};
use counterpart_test_support::wait::eventually_blocking;
use serde_json::{Value, json};

/// The operations that would make Gitea contact other addresses.
pub(super) const OUTGOING: [&str; 6] = [
    "/activitypub/*",
    "*/hooks*",
    "*mirror*",
    "/repos/migrate",
    "/admin/cron/*",
    "POST /user/emails",
];

/// Resources by name, by two parts, and by a number below a parent.
const SAMPLE: [&str; 6] = [
    "/orgs",
    "/orgs/{org}",
    "/user/repos",
    "/repos/{owner}/{repo}",
    "/repos/{owner}/{repo}/issues",
    "/repos/{owner}/{repo}/issues/{index}",
];

#[test]
fn most_operations_of_gitea_succeed_and_its_data_stays() {
    let Some(program) = component("COUNTERPART_GITEA") else { return };
    let folder = empty_folder("gitea");
    let gitea = Gitea::start(&program, &folder);
    let server = Server::new(&gitea.url(), ("Authorization", format!("token {}", gitea.token())));
    add_to_gitea(&server);
    let before = data_of_gitea(&server);

    // Without `auto_init`, a new repository has no commit, and so no branches, tags or files.
    let whole = OUTGOING
        .iter()
        .flat_map(|pattern| ["--skip", pattern])
        .chain(["--value=auto_init=true", "--requests=200"]);
    let sample = SAMPLE.iter().flat_map(|pattern| ["--only", pattern]).chain(["--requests=12"]);
    let flags: Vec<&str> = sample_or_all(sample.collect(), whole.collect());
    let run = server.conform("/swagger.v1.json", &folder, &flags);

    assert!(run.reached * 100 >= run.selected * sample_or_all(100, 60), "{run:?}");
    assert_eq!(data_of_gitea(&server), before, "{run:?}");
    // Gitea has no operation that deletes such a token.
    assert!(run.leftovers.iter().all(|reason| reason.contains("/registration-token")), "{run:?}");
}

pub(super) fn add_to_gitea(server: &Server) {
    let add = |path: &str, body: Value| server.post(&format!("/api/v1{path}"), &body);
    add("/orgs", json!({ "username": "acme" }));
    add("/user/repos", json!({ "name": "notes", "auto_init": is_soak_run() }));
    add("/repos/ada/notes/issues", json!({ "title": "First" }));
    add("/repos/ada/notes/issues/1/comments", json!({ "body": "Agreed." }));
    add("/repos/ada/notes/labels", json!({ "name": "bug", "color": "#ee0701" }));
    if is_soak_run() {
        add(
            "/repos/ada/notes/contents/todo.txt",
            json!({ "content": "dG9kbw==", "new_branch": "draft" }),
        );
        add(
            "/repos/ada/notes/pulls",
            json!({ "title": "Add a list", "head": "draft", "base": "main" }),
        );
        add("/repos/ada/notes/releases", json!({ "tag_name": "v1" }));
    }
}

fn data_of_gitea(server: &Server) -> Vec<Value> {
    read_from_gitea(server, &["/admin/users", "/admin/orgs", "/repos/search"])
}

/// The responses for some paths, and for the parts of the existing user, organisation and
/// repository.
pub(super) fn read_from_gitea(server: &Server, paths: &[&str]) -> Vec<Value> {
    let all = paths.iter().chain(&["/user/settings", "/user/emails", "/orgs/acme/members"]);
    let parts =
        ["branches", "tags", "issues", "issues/comments", "labels", "releases", "collaborators"];
    // A repository without a commit has no list of pull requests.
    let parts = parts.into_iter().chain(sample_or_all(None, Some("pulls")));
    let paths =
        all.copied().map(String::from).chain(parts.map(|part| format!("/repos/ada/notes/{part}")));
    let mut data: Vec<Value> =
        paths.map(|path| server.send(&Request::new("GET", format!("/api/v1{path}")))).collect();
    data.iter_mut().for_each(remove_derived);
    data
}

/// Removes the properties that Gitea computes in the background, some time after a change.
fn remove_derived(value: &mut Value) {
    match value {
        Value::Object(members) => {
            members.retain(|name, _| {
                !["size", "updated_at", "mergeable", "language", "licenses"]
                    .contains(&name.as_str())
            });
            members.values_mut().for_each(remove_derived);
        }
        Value::Array(items) => items.iter_mut().for_each(remove_derived),
        _ => {}
    }
}

#[test]
fn most_operations_of_chroma_succeed_and_its_data_stays() {
    const DATABASES: &str = "/api/v2/tenants/default_tenant/databases";
    let Some(program) = soak_component("COUNTERPART_CHROMA") else {
        return;
    };
    let folder = empty_folder("chroma");
    let (url, _process) = start_chroma(&program, &folder);
    let server = Server::new(&url, ("x-chroma-token", "test-token".to_owned()));
    let collections = format!("{DATABASES}/default_database/collections");
    let notes = server.post(&collections, &json!({ "name": "notes" }));
    let notes = format!("{collections}/{}", notes["id"].as_str().unwrap());
    server.post(
        &format!("{notes}/add"),
        &json!({ "ids": ["a"], "embeddings": [[1, 2]], "documents": ["First"] }),
    );
    let data = || {
        let records = server.post(
            &format!("{notes}/get"),
            &json!({ "include": ["documents", "embeddings", "metadatas"] }),
        );
        [
            server.send(&Request::new("GET", DATABASES)),
            server.send(&Request::new("GET", &*collections)),
            records,
        ]
    };
    let before = data();

    let run = server.conform("/openapi.json", &folder, &["--requests=200"]);

    assert!(run.reached * 100 >= run.selected * 60, "{run:?}");
    assert_eq!(data(), before, "{run:?}");
    // Chroma cannot delete tenants.
    assert!(run.leftovers.iter().all(|reason| reason.contains("no usable `DELETE`")), "{run:?}");
}

/// Returns its URL. This server computes no embeddings, so it calls no embedding function that a
/// request names.
pub(super) fn start_chroma(program: &Path, folder: &Path) -> (String, Program) {
    let address = reserve_address();
    let log = folder.join("log");
    let mut command = Command::new(program);
    command
        .args(["run", "--host=127.0.0.1", &format!("--port={}", address.port()), "--path"])
        .arg(folder.join("data"));
    command
        .env("HOME", folder)
        .env("ANONYMIZED_TELEMETRY", "False")
        .stdout(File::create(&log).unwrap());
    let mut process = Program::start(command.stderr(File::create(folder.join("errors")).unwrap()));
    eventually_blocking("Chroma listens", || {
        let printed = fs::read_to_string(&log).unwrap_or_default();
        assert!(matches!(process.try_wait(), Ok(None)), "Chroma has ended: {printed}");
        printed.contains(&address.to_string()) && TcpStream::connect(address).is_ok()
    });
    (format!("http://{address}"), process)
}

pub(super) fn empty_folder(name: &str) -> PathBuf {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("conform").join(name);
    let _ = fs::remove_dir_all(&folder);
    fs::create_dir_all(&folder).unwrap();
    folder
}

pub(super) struct Server {
    client: Client,
    /// The credentials, as the value of `--header`.
    header: String,
}

#[derive(Debug)]
pub(super) struct Run {
    pub(super) selected: usize,
    pub(super) reached: usize,
    /// The operations with `PUT` or `PATCH`.
    pub(super) changing: Progress,
    pub(super) deleting: Progress,
    /// The number of operations that lack trials because `--time` was up.
    pub(super) late: usize,
    /// The reason for each.
    pub(super) leftovers: Vec<String>,
}

/// Numbers of operations.
#[derive(Debug)]
pub(super) struct Progress {
    selected: usize,
    pub(super) succeeded: usize,
    pub(super) with_trials: usize,
}

impl Progress {
    fn new(operations: &[Value], methods: &[&str]) -> Self {
        let has_method = |operation: &&Value| {
            methods.iter().any(|method| operation["id"].as_str().unwrap().starts_with(method))
        };
        let selected = operations.iter().filter(has_method);
        Self {
            selected: selected.clone().count(),
            succeeded: selected.clone().filter(|one| one["succeeded"] == true).count(),
            with_trials: selected.filter(|one| one["trials"]["made"] != 0).count(),
        }
    }

    pub(super) fn summary(&self) -> String {
        let Self { selected, succeeded, with_trials } = self;
        format!("of {selected} operations, {succeeded} succeeded and {with_trials} had trials")
    }
}

impl Server {
    pub(super) fn new(url: &str, (name, value): (&str, String)) -> Self {
        // Another test may have installed it.
        #[expect(
            deprecated,
            reason = "the command uses this provider too, and the tests use no TLS"
        )]
        let _ = rustls::crypto::ring::default_provider().install_default();
        let header = format!("{name}: {value}");
        let client =
            Client::new(url, vec![(name.to_owned(), value)], Duration::from_mins(2)).unwrap();
        Self { client, header }
    }

    pub(super) fn send(&self, request: &Request) -> Value {
        let response = self.client.send(request).unwrap();
        assert!(
            response.status < 300,
            "{}: {}",
            request.path,
            String::from_utf8_lossy(&response.body)
        );
        response.json().unwrap_or_default()
    }

    pub(super) fn post(&self, path: &str, body: &Value) -> Value {
        self.send(&Request::new("POST", path).with_json(body.to_string()))
    }

    /// Checks the server against the document that it serves at a path. The report stays in the
    /// folder.
    pub(super) fn conform(&self, path: &str, folder: &Path, flags: &[&str]) -> Run {
        let document = folder.join("document.json");
        fs::write(&document, self.client.send(&Request::new("GET", path)).unwrap().body).unwrap();
        self.conform_with(&document, folder, flags)
    }

    pub(super) fn conform_with(&self, document: &Path, folder: &Path, flags: &[&str]) -> Run {
        let mut command = Command::new(env!("CARGO_BIN_EXE_counterpart"));
        command
            .args(["conform", self.client.base()])
            .arg(document)
            .args(["--header", &self.header]);
        // A test program must print something within 20 minutes.
        if !flags.iter().any(|flag| flag.starts_with("--time=")) {
            command.arg("--time=900");
        }
        let output =
            command.args(["--all", "--format=json", "--timeout=120"]).args(flags).output().unwrap();
        fs::write(folder.join("report.json"), &output.stdout).unwrap();
        assert!(!output.stdout.is_empty(), "{output:?}");
        let report: Value = serde_json::from_slice(&output.stdout).unwrap();
        let operations = report["coverage"]["operations"].as_array().unwrap();
        let leftovers =
            report["leftovers"].as_array().unwrap().iter().map(|one| one["reason"].to_string());
        let reached = operations.iter().filter(|operation| operation["succeeded"] == true).count();
        let late = operations.iter().filter(|one| one["trials"]["reasons"].get("time").is_some());
        let run = Run {
            selected: operations.len(),
            reached,
            changing: Progress::new(operations, &["PUT", "PATCH"]),
            deleting: Progress::new(operations, &["DELETE"]),
            late: late.count(),
            leftovers: leftovers.collect(),
        };
        println!(
            "reached {} of {} operations, and left {} resources",
            run.reached,
            run.selected,
            run.leftovers.len()
        );
        run
    }
}
