//! The page of the guide: its server compiles without warnings, and gives the response that the
//! page shows.

use std::process::Command;

use counterpart_test_support::components::slow_tests;
use counterpart_test_support::dependencies::{manifest_table, reusing_cargo};
use counterpart_test_support::drift::write_if_changed;
use counterpart_test_support::markdown::blocks;
use counterpart_test_support::programs::program;
use counterpart_test_support::root;

use crate::projects::folder;

/// Sends the request of the page to its server, and prints the response.
const CALLER: &str = r#"
use std::io::{Read, Write};

#[tokio::main]
async fn main() {
    let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
    let mut stream = std::net::TcpStream::connect(listener.local_addr().unwrap()).unwrap();
    tokio::spawn(my_service::serve(listener));
    let path = std::env::args().nth(1).unwrap();
    write!(stream, "GET {path} HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n").unwrap();
    let mut response = String::new();
    stream.read_to_string(&mut response).unwrap();
    print!("{response}");
}
"#;

#[test]
fn the_code_of_the_page_works() {
    if !slow_tests() {
        return;
    }

    let project = folder("rest-guide");
    let codegen = root().join("codegen");
    let page = std::fs::read_to_string(root().join("docs/guide/rest.md")).unwrap();
    let mut expected = None;
    for block in blocks(&page) {
        match block.head.split_once(' ') {
            Some((_, file)) => write_if_changed(&project.join(file), &block.text),
            None if block.head == "text" => expected = Some(block.text.trim().to_owned()),
            None => assert_eq!(block.head, "sh", "this block is not tested: {}", block.text),
        }
    }

    let arguments = page.lines().find_map(|line| line.strip_prefix("counterpart init ")).unwrap();
    let mut generate = Command::new(program("counterpart"));
    // The test writes the manifest itself, so it only needs the crate that `init` generates.
    generate.args(["generate", "--output", "api"]);
    generate.args(arguments.split(' ')).args(["--name", "rest-guide-api", "--runtime"]);
    let output = generate.arg(codegen.join("runtime")).current_dir(&project).output().unwrap();
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));

    let manifest = "[package]\nname = \"rest-guide\"\nedition = \"2024\"\n[workspace]\n[lib]\nname = \"my_service\"\n\
        [dependencies]\napi = { package = \"rest-guide-api\", path = \"api\", features = [\"rest\"] }\n\
        tokio = { version = \"1\", features = [\"macros\", \"net\", \"rt-multi-thread\"] }\n";
    write_if_changed(&project.join("Cargo.toml"), &format!("{manifest}{}", manifest_table()));
    write_if_changed(&project.join("src/main.rs"), CALLER);
    std::fs::copy(root().join("Cargo.lock"), project.join("Cargo.lock")).unwrap();
    let path =
        page.lines().find_map(|line| line.strip_prefix("curl 'http://localhost:8080")).unwrap();
    let output = reusing_cargo(&project)
        .args(["run", "--quiet", "--", path.trim_end_matches('\'')])
        .output()
        .unwrap();
    let text = String::from_utf8([output.stderr, output.stdout].concat()).unwrap();
    assert!(text.starts_with("HTTP/1.1 200") && text.ends_with(&expected.unwrap()), "{text}");
}
