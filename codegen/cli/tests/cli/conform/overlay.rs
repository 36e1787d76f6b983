//! `counterpart conform --write-overlay`

use std::fs;
use std::io::{BufRead, BufReader, Write};
use std::net::TcpListener;
use std::path::Path;
use std::process::Command;

use crate::init::package;
use crate::workspace::run;

const DOCUMENT: &str = "openapi: 3.1.0
info: { title: Pets, version: 1.0.0 }
paths: { /pets: { get: { responses: { '200': { description: Done. } } } } }
";

/// Serves `GET /pets` until the test process ends, and returns the URL.
fn listen(status: u16, body: &'static str) -> String {
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let address = listener.local_addr().unwrap();
    std::thread::spawn(move || {
        for mut stream in listener.incoming().flatten() {
            let lines = BufReader::new(&stream).lines().map_while(Result::ok);
            let head: Vec<String> = lines.take_while(|line| !line.is_empty()).collect();
            let is_known = head.first().is_some_and(|line| line.starts_with("GET /pets"));
            let (status, body) = if is_known { (status, body) } else { (404, "") };
            let label = if body.is_empty() { "" } else { "Content-Type: application/json\r\n" };
            // The client ends a connection when it needs no more.
            let _ = write!(
                stream,
                "HTTP/1.1 {status} X\r\nConnection: close\r\n{label}Content-Length: {}\r\n\r\n{body}",
                body.len()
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
    let url = listen(202, "");
    for (arguments, code, expected) in [
        ("--write-overlay observed.yaml", 1, "wrote 1 action to observed.yaml"),
        ("--write-overlay observed.yaml --overlay ./observed.yaml", 0, "wrote 0 actions"),
        (
            "--write-overlay observed.yaml",
            2,
            "delete it, or append to it by making it the last `overlay`",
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
        run(&root, &format!("conform {} {flags}{document}", listen(200, body)), 1)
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
