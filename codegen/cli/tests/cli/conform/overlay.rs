//! `counterpart conform --write-overlay`

use std::fs;
use std::io::{BufRead, BufReader, Read, Write};
use std::net::TcpListener;
use std::path::{Path, PathBuf};
use std::process::Command;

use crate::command::{counterpart, text};
use crate::init::package;
use crate::workspace::run;

const DOCUMENT: &str = "openapi: 3.1.0
info: { title: Pets, version: 1.0.0 }
paths: { /pets: { get: { responses: { '200': { description: Done. } } } } }
";

/// Serves until the test process ends, and returns the URL. `respond` gets a request such as
/// `GET /pets`, and returns the status with the JSON body, or with a redirect's target.
pub(super) fn serve(respond: impl Fn(&str) -> (u16, &'static str) + Send + 'static) -> String {
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let address = listener.local_addr().unwrap();
    std::thread::spawn(move || {
        for mut stream in listener.incoming().flatten() {
            let mut reader = BufReader::new(&stream);
            let lines = reader.by_ref().lines().map_while(Result::ok);
            let head: Vec<String> = lines.take_while(|line| !line.is_empty()).collect();
            let length = head.iter().find_map(|line| line.strip_prefix("content-length: "));
            let mut body = vec![0; length.map_or(0, |length| length.parse().unwrap())];
            let Some(first) = head.first().filter(|_| reader.read_exact(&mut body).is_ok()) else {
                continue;
            };

            let (status, text) = respond(first.trim_end_matches(" HTTP/1.1"));
            let (header, body) = match status {
                302 => (format!("Location: {text}\r\n"), ""),
                _ if text.is_empty() => (String::new(), ""),
                _ => ("Content-Type: application/json\r\n".to_owned(), text),
            };
            // The client ends a connection when it needs no more.
            let _ = write!(
                stream,
                "HTTP/1.1 {status} X\r\nConnection: close\r\n{header}Content-Length: {}\r\n\r\n{body}",
                body.len()
            );
        }
    });
    format!("http://{address}")
}

/// Serves `GET /pets`.
fn listen(status: u16, body: &'static str) -> String {
    serve(move |request| if request.starts_with("GET /pets") { (status, body) } else { (404, "") })
}

#[test]
fn a_run_with_the_overlay_of_a_failed_one_passes() {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("write-overlay");
    fs::create_dir_all(&folder).unwrap();
    fs::write(folder.join("openapi.yaml"), DOCUMENT).unwrap();
    // An earlier run of the tests may have filled it.
    fs::write(folder.join("observed.yaml"), "").unwrap();
    let url = listen(202, "");
    for (arguments, code, expected) in [
        ("--write-overlay observed.yaml", 0, "wrote 1 action to observed.yaml"),
        ("--write-overlay observed.yaml --overlay ./observed.yaml", 0, "wrote 0 actions"),
        ("--write-overlay observed.yaml", 0, "wrote 0 actions"),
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

#[test]
fn a_run_says_how_to_apply_its_overlay_and_the_next_one_appends_to_it() {
    let root = package("write-overlay-crate");
    let content = "content: { application/json: { schema: { $ref: '#/components/schemas/Pet' } } }";
    let pet = "{ properties: { name: { type: string }, tags: { type: string } } }";
    let document = DOCUMENT.replace("Done.", &format!("Done., {content}"));
    let document = format!("{document}components: {{ schemas: {{ Pet: {pet} }} }}");
    fs::write(root.join("openapi.yaml"), document).unwrap();
    run(&root, "init openapi.yaml --only client", 0);
    let conform = |body, document: &str| {
        let flags = "--timeout=120 --time=600 --write-overlay observed.yaml";
        run(&root, &format!("conform {} {flags}{document}", listen(200, body)), 0)
    };

    let printed = conform(r#"{"name":{},"age":3}"#, "");
    let setting = r#"overlay = ["../observed.yaml"]"#;
    assert!(printed.contains("change for callers:\n  Pet: `age`, `name`\n"), "{printed}");
    assert!(printed.contains(&format!("set `{setting}` at the top of `api")), "{printed}");
    let settings = root.join("api/counterpart.toml");
    fs::write(&settings, format!("{setting}\n{}", fs::read_to_string(&settings).unwrap())).unwrap();

    // A named document is usually read without the overlays of a client.
    for (body, document) in [(r#"{"tags":[]}"#, ""), (r#"{"tags":null}"#, " openapi.yaml")] {
        let printed = conform(body, document);
        assert!(printed.contains("  Pet: `tags`\n"), "{printed}");
        assert!(printed.contains("then run `counterpart generate`"), "{printed}");
    }
    run(&root, "generate", 0);
    let types = fs::read_to_string(root.join("api/src/types.rs")).unwrap();
    assert!(types.contains("pub name: Option<PetName>"), "{types}");
    assert!(types.contains("pub tags: Option<PetTags>"), "{types}");
}

const FILES: &str = "openapi: 3.1.0
info: { title: Files, version: 1.0.0 }
paths:
  /version/:
    get: { responses: { '200': { description: A., content: { application/json: { schema: { properties: { major: { type: string } } } } } } } }
  /files/{name}:
    parameters: [{ name: name, in: path, required: true, schema: { type: string } }]
    get: { responses: &file { '200': { description: A., content: { application/json: { schema: { $ref: '#/components/schemas/File' } } } } } }
    put:
      requestBody: { required: true, content: { application/json: { schema: { properties: { content: { type: string } } } } } }
      responses: *file
  /pets: { get: { responses: { '200': { description: Done. } } } }
components:
  schemas:
    File: { type: object, required: [content], properties: { content: { type: string, maxLength: 3 } } }
";

fn files(request: &str) -> (u16, &'static str) {
    match request {
        "GET /version/" => (302, "/version"),
        "GET /version" => (200, r#"{"major":{}}"#),
        "GET /files/doc" => (200, r#"{"content":{"a":1}}"#),
        "GET /files/dir" => (200, r#"{"content":[{"content":"x"}]}"#),
        "GET /files/long" => (200, r#"{"content":"text"}"#),
        "GET /pets" => (200, ""),
        _ if request.starts_with("GET /files/") && request.len() > 100 => (500, ""),
        _ if request.starts_with("GET") => (404, ""),
        _ => {
            assert!(!request.starts_with("PUT"), "{request}");
            (405, "")
        }
    }
}

/// A project with its own contract, and a client for `FILES`.
fn backend(name: &str) -> PathBuf {
    let root = package(name);
    fs::write(root.join("openapi.yaml"), DOCUMENT).unwrap();
    fs::write(root.join("files.yaml"), FILES).unwrap();
    run(&root, "init openapi.yaml", 0);
    run(&root, "init files.yaml --only client --output files", 0);
    root
}

/// Writes a new overlay for `files`, and returns the output.
#[track_caller]
fn repair(root: &Path, arguments: &[&str], code: i32) -> String {
    fs::write(root.join("observed.yaml"), "").unwrap();
    let url = serve(files);
    let start = ["conform", &url, "--timeout=120", "--time=600", "--write-overlay=observed.yaml"];
    let output = counterpart(root, &[&start, arguments].concat());
    assert_eq!(output.status.code(), Some(code), "{}", text(&output));
    text(&output)
}

#[test]
fn a_run_uses_each_value_and_calls_no_write() {
    let root = backend("write-overlay-backend");
    let arguments = ["--only=/files/{name}", "--value=name=doc", "--value=name=dir"];
    let printed = repair(&root, &arguments, 0);
    for expected in [
        "pass `--response`",
        "type array and object: `$.components.schemas.File.properties.content`",
        "type array and object: `$.paths['/files/{name}'].put.requestBody",
        "at the top of `files",
    ] {
        assert!(printed.contains(expected), "{expected}\n{printed}");
    }
    assert!(!printed.contains("fail ") && !printed.contains("server error"), "{printed}");

    let printed = repair(&root, &["--only=PUT /files/{name}"], 1);
    assert!(printed.contains("no operations were called"), "{printed}");
}

#[test]
fn only_chooses_the_document() {
    let root = backend("write-overlay-choice");
    // Both documents have this operation, but only one has a tolerant client.
    assert!(repair(&root, &["--only=/pets"], 0).contains("against Files"));
    assert!(repair(&root, &["--only=/cats"], 2).contains("no document matches `--only`"));

    let conform = |only, code| run(&root, &format!("conform {} --only={only}", serve(files)), code);
    assert!(conform("/pets", 2).contains("multiple documents"));
    assert!(conform("/version/", 1).contains("against Files"));
}

#[test]
fn a_corrected_path_is_checked_in_the_same_run() {
    let root = backend("write-overlay-slash");
    let printed = repair(&root, &["--only=GET /version/"], 0);
    assert!(printed.contains("GET /version/ redirects to /version"), "{printed}");
    assert!(printed.contains("GET /version responds with a value of type object"), "{printed}");
}

#[test]
fn a_corrected_path_gets_its_id_from_a_list_and_keeps_what_is_skipped() {
    const SHELF: &str = "openapi: 3.1.0
info: { title: Shelf, version: 1.0.0 }
paths:
  /books:
    get: { responses: { '200': { description: A., content: { application/json: { schema: { type: array, items: { $ref: '#/components/schemas/Book' } } } } } } }
  /books/{id}/:
    parameters: [{ name: id, in: path, required: true, schema: { type: integer } }]
    get: { responses: { '200': { description: A., content: { application/json: { schema: { $ref: '#/components/schemas/Book' } } } } } }
    options: { responses: { '204': { description: A. } } }
components:
  schemas:
    Book: { type: object, required: [id], properties: { id: { type: integer }, title: { type: string } } }
";
    let root = package("write-overlay-moved-item");
    fs::write(root.join("shelf.yaml"), SHELF).unwrap();
    fs::write(root.join("observed.yaml"), "").unwrap();
    let url = serve(|request| match request {
        "GET /books" => (200, r#"[{"id":4711}]"#),
        "GET /books/4711/" => (302, "/books/4711"),
        "GET /books/4711" => (200, r#"{"id":4711,"title":{}}"#),
        _ => (404, ""),
    });

    let flags = ["--timeout=120", "--time=600", "--write-overlay=observed.yaml"];
    let start = ["conform", &url, "shelf.yaml", "--skip=OPTIONS /books/{id}/"];
    let output = counterpart(&root, &[&start[..], &flags].concat());
    let printed = text(&output);
    assert!(output.status.success(), "{printed}");
    assert!(printed.contains("GET /books/{id} responds with a value of type object"), "{printed}");
}

#[test]
fn a_repair_fails_for_what_it_never_sees() {
    let root = backend("write-overlay-rest");
    let printed = repair(&root, &["files.yaml"], 1);
    let (_, rest) = printed.split_once("fail  never succeeded").expect(&printed);
    assert!(rest.contains("`--value`:\n        - GET /files/{name}\n"), "{printed}");
    assert!(!rest.contains("version"), "{printed}");

    let arguments = ["--only=GET /files/{name}", "--value=name=long", "--value=name=gone"];
    let printed = repair(&root, &arguments, 0);
    assert!(printed.contains("needs no repair\n        - GET /files/{name}"), "{printed}");
    assert!(printed.contains("- GET /files/{name}, with value 2"), "{printed}");
}

#[test]
fn an_operation_that_never_succeeds_gets_no_action() {
    let root = package("write-overlay-forbidden");
    fs::write(root.join("files.yaml"), FILES).unwrap();
    let conform = |url: String, flags: &str, code| {
        let common = "files.yaml --timeout=120 --time=600 --write-overlay=observed.yaml";
        run(&root, format!("conform {url} {common} {flags}").trim_end(), code)
    };
    let forbidden = (403, r#"{"message":"Forbidden"}"#);

    let printed = conform(serve(move |_| forbidden), "", 1);
    assert!(!printed.contains("repaired") && !printed.contains("review the"), "{printed}");
    assert!(!root.join("observed.yaml").exists());

    let url = serve(move |request| if request == "GET /pets" { (200, "") } else { forbidden });
    let printed = conform(url, "--only=/pets --only=/version/", 1);
    assert!(printed.contains("wrote 0 actions"), "{printed}");

    // The error that comes before the first success counts too.
    conform(serve(files), "--only=/files/{name} --value=name=gone --value=name=doc", 0);
    let overlay = fs::read_to_string(root.join("observed.yaml")).unwrap();
    assert!(overlay.contains("responds with 404") && !overlay.contains("403"), "{overlay}");
}

#[test]
fn only_the_types_of_selected_operations_are_listed_as_changed() {
    let root = package("write-overlay-selected");
    fs::write(root.join("files.yaml"), FILES).unwrap();
    run(&root, "init files.yaml --only client --output files --operation get_pets", 0);

    let printed = repair(&root, &["--only=GET /files/{name}", "--value=name=doc"], 0);
    assert!(printed.contains("schemas.File.properties.content"), "{printed}");
    assert!(!printed.contains("  File: "), "{printed}");
}

#[test]
fn a_repeated_value_is_refused_without_an_overlay() {
    let root = package("repeated-value");
    fs::write(root.join("files.yaml"), FILES).unwrap();
    let conform = format!("conform {} files.yaml --value=name=a --value=name=b", serve(files));
    assert!(run(&root, &conform, 2).contains("`--value` sets `name` more than once"));
}
