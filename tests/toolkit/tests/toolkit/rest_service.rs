//! `counterpart init` with a proto that has routes: `conform` passes on the service, and a page in
//! Chromium calls it over REST and gRPC-Web on one port.

use std::fs;
use std::io::Read as _;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use counterpart_test_support::cargo::shared_target;
use counterpart_test_support::chromium::browser;
use counterpart_test_support::components::soak_component;
use counterpart_test_support::dependencies::{
    manifest_table, reusing_cargo, without_profile_overrides,
};
use counterpart_test_support::drift::write_if_changed;
use counterpart_test_support::programs::{Program, program};
use counterpart_test_support::root;

const PROTO: &str = r#"syntax = "proto3";
package notes.v1;
import "google/api/annotations.proto";
import "google/api/httpbody.proto";
import "google/protobuf/empty.proto";

service Notes {
  rpc GetNote(Note) returns (Note) { option (google.api.http).get = "/v1/{name=notes/*}"; }
  rpc WatchNotes(google.protobuf.Empty) returns (stream Note) { option (google.api.http).get = "/v1/notes:watch"; }
  rpc GetPage(google.protobuf.Empty) returns (google.api.HttpBody) { option (google.api.http).get = "/page"; }
  rpc Report(Note) returns (Note) { option (google.api.http) = { post: "/report" body: "*" }; }
}

message Note { string name = 1; }
"#;

/// The bodies of the handlers, in the order of the methods.
const HANDLERS: [&str; 4] = [
    "Ok(request)",
    "let _open = _responses.open(); std::future::pending().await",
    r#"Ok(types::google::api::HttpBody {
        content_type: "text/html".to_owned(),
        data: include_bytes!("page.html").to_vec(),
        ..Default::default()
    })"#,
    r#"println!("{}", request.name); std::process::exit(0)"#,
];

const PAGE: &str = r#"<!doctype html><script type="module">
const results = [];
try {
  results.push((await (await fetch("/v1/notes/7")).json()).name);
  results.push((await fetch("/v1/notes:watch")).status);

  const name = new TextEncoder().encode("notes/8");
  const body = new Uint8Array([0, 0, 0, 0, name.length + 2, 10, name.length, ...name]);
  const headers = { "content-type": "application/grpc-web+proto" };
  const response = await fetch("/notes.v1.Notes/GetNote", { method: "POST", headers, body });
  results.push(...(await response.text()).match(/notes\/8|grpc-status:\d+/g));
} catch (error) {
  results.push(error);
}
await fetch("/report", { method: "POST", body: JSON.stringify({ name: results.join(" ") }) });
</script>"#;

#[test]
fn conform_and_chromium_call_a_new_service() {
    let Some(chromium) = soak_component("COUNTERPART_CHROMIUM") else {
        return;
    };
    let project = empty_project("rest-notes");
    create_service(&project);
    let mut command = Command::new(shared_target().join("debug/rest-notes"));
    // The log would share stdout with the browser's results.
    command.env("RUST_LOG", "off");
    let mut server = Program::start(command.env("ADDRESS", "127.0.0.1:0").stdout(Stdio::piped()));
    let url = format!("http://{}", server.read_address().unwrap());

    // Without `--all`, it only reads, so it does not end the server. Each request for the quiet
    // stream lasts until the timeout.
    let arguments = ["conform", &url, "notes.proto", "-I", ".", "--requests", "1"];
    let report = run(counterpart(&project).args(arguments));
    assert!(report.contains("GET /v1/notes:watch"), "{report}");

    let mut command = browser(&chromium, &project.join("profile"));
    let _browser =
        Program::start(command.arg(url + "/page").stdout(Stdio::null()).stderr(Stdio::null()));
    let mut results = String::new();
    server.stdout.as_mut().unwrap().read_to_string(&mut results).unwrap();
    assert_eq!(results, "notes/7 200 notes/8 grpc-status:0\n");
}

fn create_service(project: &Path) {
    write_if_changed(&project.join("notes.proto"), PROTO);
    init_service(project, &["notes.proto", "-I", "."]);

    let fill_in =
        |text: String, body: &&str| text.replacen("Err(grpc::Failure::Unimplemented)", body, 1);
    edit(project, "src/handlers/notes.rs", |text| HANDLERS.iter().fold(text, fill_in));
    write_if_changed(&project.join("src/handlers/page.html"), PAGE);
    build_service(project);
}

/// Creates the directory for a service, whose program gets the same name.
pub(crate) fn empty_project(name: &str) -> PathBuf {
    let project = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
    let _ = fs::remove_dir_all(&project);
    // `init` looks for no project above a repository.
    fs::create_dir_all(project.join(".git")).unwrap();
    project
}

pub(crate) fn init_service(project: &Path, contract: &[&str]) {
    let runtime = root().join("codegen/runtime");
    run(counterpart(project).arg("init").args(contract).arg("--runtime").arg(runtime));
}

pub(crate) fn edit(project: &Path, file: &str, change: impl FnOnce(String) -> String) {
    let path = project.join(file);
    fs::write(&path, change(fs::read_to_string(&path).unwrap())).unwrap();
}

/// Compiles a service into the shared target directory, with the workspace's third-party crates.
pub(crate) fn build_service(project: &Path) {
    edit(project, "Cargo.toml", |text| without_profile_overrides(&text) + &manifest_table());
    fs::copy(root().join("Cargo.lock"), project.join("Cargo.lock")).unwrap();

    let printed = run(reusing_cargo(project).args(["build", "--quiet"]));
    assert!(!printed.contains("warning"), "{printed}");
}

fn counterpart(folder: &Path) -> Command {
    let mut command = Command::new(program("counterpart"));
    command.current_dir(folder);
    command
}

pub(crate) fn run(command: &mut Command) -> String {
    let output = command.output().unwrap();
    let text = String::from_utf8([output.stdout, output.stderr].concat()).unwrap();
    assert!(output.status.success(), "{command:?}\n{text}");
    text
}
