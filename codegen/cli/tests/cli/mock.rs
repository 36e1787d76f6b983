//! `counterpart mock` as a process.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

use std::io::{Read, Write};
use std::net::{TcpListener, TcpStream};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use counterpart_test_support::programs::Program;

const DOCUMENT: &str = "\u{feff}openapi: 3.1.0\r
info: { title: Pets, version: 1.0.0 }\r
paths:\r
  /pets: { get: { operationId: listPets, responses: { 200: { description: '', content: { text/plain: { example: Rex } } } } } }\r
  /silent: { get: { responses: {} } }\r
";

fn file(name: &str, text: &str) -> PathBuf {
    let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
    std::fs::write(&path, text).unwrap();
    path
}

fn mock(document: &Path, listen: &str) -> Command {
    let mut command = Command::new(env!("CARGO_BIN_EXE_counterpart"));
    command
        .arg("mock")
        .arg(document)
        .args(["--listen", listen])
        .stdout(Stdio::piped())
        .stderr(Stdio::piped());
    command
}

#[cfg(unix)]
#[test]
fn it_serves_and_logs_until_it_is_interrupted() {
    let mut program = Program::start(&mut mock(&file("mock-served.yaml", DOCUMENT), "0"));
    let address = program.read_address().unwrap();
    assert!(address.starts_with("127.0.0.1:"), "{address}");
    let mut connection = TcpStream::connect(&address).unwrap();
    let mut response = String::new();
    connection
        .write_all(b"GET /pets HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n")
        .unwrap();
    connection.read_to_string(&mut response).unwrap();
    assert!(
        response.starts_with("HTTP/1.1 200") && response.ends_with("\r\n\r\nRex"),
        "{response}"
    );

    assert!(
        Command::new("sh")
            .args(["-c", &format!("kill -INT {}", program.id())])
            .status()
            .unwrap()
            .success()
    );
    assert_eq!(program.wait().unwrap().code(), Some(0));
    let expected = format!(
        "Pets 1.0.0: 1 of 2 operations are mocked
warning: GET /silent cannot be mocked: it declares no responses
documentation at http://{address}/docs
200 GET /pets  listPets
"
    );
    assert_eq!(std::io::read_to_string(program.stderr.take().unwrap()).unwrap(), expected);
}

#[test]
fn conform_reads_a_document_and_its_overlay_like_the_mock() {
    // NSwag writes inheritance as `allOf` of closed objects, which no value satisfies if it is read
    // literally.
    let closed = |name: &str| {
        format!(
            "{{ type: object, additionalProperties: false, required: [{name}], properties: {{ \
             {name}: {{ type: string }} }} }}"
        )
    };
    let pet = closed("name");
    let dog = closed("breed");
    let document = format!(
        "openapi: 3.0.0
x-generator: NSwag v14.0.0.0
info: {{ title: Pets, version: 1.0.0 }}
paths: {{}}
components:
  schemas:
    Pet: {pet}
    Dog: {{ allOf: [{{ $ref: '#/components/schemas/Pet' }}, {dog}] }}
"
    );
    let overlay = "overlay: 1.0.0
info: { title: Dogs, version: 1.0.0 }
actions:
  - target: $.paths
    update:
      /dog:
        get:
          responses:
            '200': { description: '', content: { application/json: { schema: { $ref: '#/components/schemas/Dog' } } } }
  - { target: $.pahts, remove: true }
";
    let document = file("mock-nswag.yaml", &document);
    let overlay = file("mock-nswag-overlay.yaml", overlay);
    let mut program = Program::start(mock(&document, "0").arg("--overlay").arg(&overlay));
    let url = format!("http://{}", program.read_address().unwrap());
    let mut conform = Command::new(env!("CARGO_BIN_EXE_counterpart"));
    conform.args(["conform", "--format=json", &url]).arg(&document).arg("--overlay").arg(&overlay);
    let output = conform.output().unwrap();
    assert_eq!(output.status.code(), Some(0), "{output:?}");
    let report: serde_json::Value = serde_json::from_slice(&output.stdout).unwrap();
    assert_eq!(report["coverage"]["operations"][0]["succeeded"], true, "{report}");
    program.end();
    let log = std::io::read_to_string(program.stderr.take().unwrap()).unwrap();
    for printed in [log, report.to_string()] {
        assert!(
            printed.contains("`target` doesn't match anything")
                && printed.contains("overlay.yaml:10"),
            "{printed}"
        );
    }
}

#[test]
fn it_accepts_the_port_flags_of_prism() {
    for flag in ["-p", "--port"] {
        let mut command = Command::new(env!("CARGO_BIN_EXE_counterpart"));
        let output = command.args(["mock", "missing.yaml", flag, "0"]).output().unwrap();
        assert!(
            String::from_utf8(output.stderr).unwrap().contains("`missing.yaml` does not exist"),
            "{flag}"
        );
    }
}

#[test]
fn it_names_the_reason_why_it_cannot_start() {
    let taken = TcpListener::bind("127.0.0.1:0").unwrap();
    let taken = taken.local_addr().unwrap().to_string();
    let valid = file("mock-refused.yaml", DOCUMENT);
    for (document, listen, expected) in [
        (&valid, taken.as_str(), "is already in use; choose another port with `--listen`"),
        (&valid, "somewhere", "expected a port, or an IP address"),
        (&file("mock-broken.yaml", "openapi: 3.1.0\npaths: ["), "0", "mock-broken.yaml:2"),
        (&file("mock.proto", "syntax = \"proto3\";"), "0", "CP5004"),
        (&PathBuf::from("missing.yaml"), "0", "`missing.yaml` does not exist"),
    ] {
        let output = mock(document, listen).output().unwrap();
        let errors = String::from_utf8(output.stderr).unwrap();
        assert!(output.status.code() == Some(2) && errors.contains(expected), "{errors}");
    }
}

#[test]
fn a_proto_is_served_as_rest() {
    let toolkit = counterpart_test_support::root().join("tests/toolkit");
    let mut command = mock(&toolkit.join("grpc/rest/library.proto"), "0");
    command.arg("-I").arg(toolkit.join("grpc/rest")).arg("-I").arg(toolkit.join("protos"));
    let mut program = Program::start(&mut command);
    let address = program.read_address().unwrap();
    let get = |target: &str| {
        let mut connection = TcpStream::connect(&address).unwrap();
        let mut response = String::new();
        write!(connection, "GET {target} HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n")
            .unwrap();
        connection.read_to_string(&mut response).unwrap();
        response
    };
    let book = get("/v1/shelves/1/books/2");
    assert!(book.starts_with("HTTP/1.1 200") && book.contains("\"pageCount\":"), "{book}");
    let list = get("/v1/shelves/1/books");
    let has_whole_oneof = list.contains("\"ascending\":") && list.contains("\"descending\":");
    assert!(list.contains("\"pageSize\":") && !has_whole_oneof, "{list}");
    let refusal = get("/v1/shelves/1/books?pageSize=101");
    assert!(refusal.starts_with("HTTP/1.1 400") && refusal.contains("\"code\":3"), "{refusal}");
}
