//! `QUERY` operations in each command.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use counterpart_test_support::programs::Program;

use crate::command::folder;
use crate::workspace::run;

const LIST: &str = "get:
      operationId: listBooks
      tags: [books]
      responses: &books
        '200':
          description: The books.
          content: { application/json: { schema: { type: array, items: { $ref: '#/components/schemas/Book' } } } }";

const SEARCH: &str = "{ operationId: searchBooks, tags: [books], responses: *books, requestBody: { required: true, \
    content: { application/json: { schema: { $ref: '#/components/schemas/Filter' } } } } }";

const HEALTH: &str = "paths:
  /health: { get: { operationId: health, responses: { '204': { description: Healthy. } } } }";

/// A document with `listBooks`, and with `item` in the same path item.
fn document(version: &str, item: &str) -> String {
    format!(
        "openapi: {version}
info: {{ title: Books, version: 1.0.0 }}
paths:
  /books:
    {LIST}
    {item}
components:
  schemas:
    Book: {{ type: object, properties: {{ title: {{ type: string }}, note: {{ type: [string, 'null'] }} }} }}
    Filter: {{ type: object, properties: {{ title: {{ type: string, maxLength: 20 }} }} }}
"
    )
}

fn books() -> String {
    document("3.2.0", &format!("query: {SEARCH}"))
}

fn project(name: &str, document: &str, options: &str) -> PathBuf {
    let root = folder(name);
    fs::write(root.join("openapi.yaml"), document).unwrap();
    fs::create_dir(root.join("api")).unwrap();
    let options = format!("document = '../openapi.yaml'\n{options}");
    fs::write(root.join("api/counterpart.toml"), options).unwrap();
    root.join("api")
}

fn read(folder: &Path, file: &str) -> String {
    fs::read_to_string(folder.join(file)).unwrap()
}

#[test]
fn it_is_generated_wherever_it_is_written() {
    let additional = format!("x-oai-additionalOperations: {{ QUERY: {SEARCH} }}");
    for document in [books(), books().replace("3.2.0", "3.1.0"), document("3.1.0", &additional)] {
        // A path that has no selected operation isn't in the crate's copy.
        let with_health = document.replace("paths:", HEALTH);
        let api = project("query-key", &with_health, "operation = 'health'");
        run(&api, "generate", 0);
        assert!(!read(&api, "openapi.json").contains("/books"));

        let api = project("query-key", &document, "");
        let printed = run(&api, "generate", 0);
        assert!(printed.contains("2 of 2 operations") && !printed.contains("CP1504"), "{printed}");
        assert!(read(&api, "src/server.rs").contains("fn search_books("));

        // The crate's copy of the document has what the crate has.
        for (kept, removed) in [("searchBooks", "listBooks"), ("listBooks", "searchBooks")] {
            run(&api, &format!("generate --operation {kept}"), 0);
            let copy = read(&api, "openapi.json");
            assert!(copy.contains(kept) && !copy.contains(removed), "{copy}");
        }
    }
}

#[test]
fn other_additional_methods_and_progenitor_clients_are_still_skipped() {
    let item =
        format!("additionalOperations: {{ QUERY: {SEARCH}, PURGE: {{ responses: *books }} }}");
    let printed = run(&project("query-others", &document("3.2.0", &item), ""), "generate", 0);
    assert!(printed.contains("missing operations: `PURGE /books` (CP1504)\n"), "{printed}");

    let client = "client = 'progenitor'";
    let printed = run(&project("query-others", &books(), client), "generate", 0);
    assert!(printed.contains("can't send `QUERY`"), "{printed}");
}

#[test]
fn it_takes_no_name_from_another_operation() {
    for [get, query] in [["find", "find"], ["find_books_get", "find_books_query"], ["Find", "find"]]
    {
        let document = books().replace("listBooks", get).replace("searchBooks", query);
        let api = project("query-names", &document, "");
        run(&api, "generate", 0);
        let operations = read(&api, "src/operations.rs");
        assert!(operations.contains(" FindRequest: GET "), "{operations}");
        assert!(operations.contains("Request: QUERY "), "{operations}");
    }
}

#[test]
fn diff_compares_it_in_detail_and_accepts_the_ids_of_0_1_10() {
    let root = folder("query-diff");
    fs::write(root.join("old.yaml"), books()).unwrap();
    let diff = |new: String, accepted: &str, code| {
        fs::write(root.join("new.yaml"), new).unwrap();
        fs::write(root.join("accepted.txt"), accepted).unwrap();
        run(&root, "diff old.yaml new.yaml --accept accepted.txt", code)
    };
    let with_limit = |limit| books().replace("maxLength: 20", &format!("maxLength: {limit}"));

    diff(with_limit(30), "", 0);
    let printed = diff(with_limit(10), "", 1);
    assert!(printed.contains("request-max-length-decreased"), "{printed}");

    let changed = "unsupported-part-changed:aa19955f868f@1.0.0 # agreed";
    diff(with_limit(10), changed, 0);
    diff(
        with_limit(10).replace("listBooks", "listBooks\n      security: [{ key: [] }]"),
        changed,
        1,
    );
    diff(document("3.2.0", ""), "", 1);
    diff(document("3.2.0", ""), "operation-removed:d64dc9c74fbf@1.0.0 # agreed", 0);
}

#[test]
fn an_error_in_it_leaves_an_old_revision_and_a_snapshot_readable() {
    let api = project("query-faulty", &books().replace("1.0.0", "1.1.0"), "");
    // 0.1.12 skipped the operation, and published this.
    let faulty = books().replace("searchBooks,", "searchBooks, x-counterpart: 1,");
    fs::create_dir(api.join("../published")).unwrap();
    fs::write(api.join("../published/1.0.0.yaml"), faulty).unwrap();

    run(&api, "generate", 0);
    run(&api, "diff ../published/1.0.0.yaml ../openapi.yaml", 0);
    run(&api, "diff ../openapi.yaml ../published/1.0.0.yaml", 2);
}

/// Returns the running mock and its URL.
fn start_mock(api: &Path) -> (Program, String) {
    let mut command = Command::new(env!("CARGO_BIN_EXE_counterpart"));
    command.current_dir(api).args(["mock", "../openapi.yaml", "--listen", "0"]);
    let mut mock = Program::start(command.stdout(Stdio::piped()).stderr(Stdio::null()));
    let url = format!("http://{}", mock.read_address().unwrap());
    (mock, url)
}

#[test]
fn conform_sends_it_to_the_mock() {
    let document = books()
        .replace("        '200':", "        '400': { description: Invalid. }\n        '200':");
    let api = project("query-conform", &document, "");
    let (_mock, url) = start_mock(&api);

    let printed =
        run(&api, &format!("conform {url} ../openapi.yaml --time 600 --fail-on-untested"), 0);
    assert!(
        printed.contains("reached 2 of 2 operations") && !printed.contains("not called"),
        "{printed}"
    );
}
