//! `QUERY` operations in each command, with and without `query-method`.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use counterpart_test_support::programs::Program;

use crate::command::folder;
use crate::workspace::run;

const KEY: &str = "query-method = true";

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
fn the_key_adds_the_operation_wherever_it_is_written() {
    let additional = format!("x-oai-additionalOperations: {{ QUERY: {SEARCH} }}");
    for document in [books(), books().replace("3.2.0", "3.1.0"), document("3.1.0", &additional)] {
        let api = project("query-key", &document, "");
        let printed = run(&api, "generate", 0);
        assert!(printed.contains(KEY) && printed.contains("`searchBooks` (CP1504)"), "{printed}");
        assert!(!read(&api, "src/operations.rs").contains("QUERY"));
        assert!(run(&api, "generate --operation searchBooks", 2).contains(KEY));

        // A path that only has a skipped operation left isn't published.
        let with_health = document.replace("paths:", HEALTH);
        let api = project("query-key", &with_health, "operation = 'health'");
        run(&api, "generate", 0);
        assert!(!read(&api, "openapi.json").contains("/books"));

        let api = project("query-key", &document, KEY);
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
    let printed = run(&project("query-others", &document("3.2.0", &item), KEY), "generate", 0);
    assert!(printed.contains("missing operations: `PURGE /books` (CP1504)\n"), "{printed}");

    let client = "client = 'progenitor'";
    let printed = run(&project("query-others", &books(), client), "generate", 0);
    assert!(printed.contains("can't send `QUERY`") && !printed.contains(KEY), "{printed}");
    let printed =
        run(&project("query-others", &books(), &format!("{client}\n{KEY}")), "generate", 2);
    assert!(printed.contains("`query-method` has no effect on progenitor"), "{printed}");
}

#[test]
fn the_key_renames_no_other_operation() {
    for [get, query] in [["find", "find"], ["find_books_get", "find_books_query"], ["Find", "find"]]
    {
        let document = books().replace("listBooks", get).replace("searchBooks", query);
        let api = project("query-names", &document, KEY);
        run(&api, "generate", 0);
        let operations = read(&api, "src/operations.rs");
        assert!(operations.contains(" FindRequest: GET "), "{operations}");
        assert!(operations.contains("Request: QUERY "), "{operations}");
    }
}

#[test]
fn init_only_sets_the_key_for_a_client_whose_types_stay() {
    // A request has to tell `null` from a missing property, so `Book::note` would change.
    let changing = books().replace("schemas/Filter", "schemas/Book");
    let broken = books().replace("schemas/Filter", "schemas/Gone");
    for (document, flags, has_key) in [
        (books(), " --only client", true),
        (books(), " --only client --operation searchBooks", true),
        (books(), " --only client --operation !searchBooks", true),
        (books(), " --only client --operation listBooks", false),
        (books(), "", false),
        (changing, " --only client", false),
        (broken, " --only client", false),
    ] {
        let root = folder("query-init");
        fs::write(root.join("openapi.yaml"), &document).unwrap();
        let printed = run(&root, &format!("init openapi.yaml --output api{flags}"), 0);
        assert_eq!(
            read(&root, "api/counterpart.toml").contains(KEY),
            has_key,
            "{flags}\n{document}"
        );
        assert_eq!(printed.contains(KEY), !has_key, "{printed}");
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

/// Documents whose only fault is in the `QUERY` operation.
fn faulty_books() -> [String; 2] {
    [
        books().replace("searchBooks,", "searchBooks, x-counterpart: 1,"),
        books().replace("schemas/Filter", "schemas/Gone"),
    ]
}

#[test]
fn diff_skips_a_faulty_operation_without_the_key() {
    for faulty in faulty_books() {
        let api = project("query-faulty-diff", &faulty, "");
        fs::write(api.join("../valid.yaml"), books()).unwrap();
        run(&api, "diff ../openapi.yaml ../openapi.yaml", 0);

        // It's also skipped in the version where it's valid.
        for versions in ["../valid.yaml ../openapi.yaml", "../openapi.yaml ../valid.yaml"] {
            let printed = run(&api, &format!("diff {versions}"), 1);
            assert!(printed.contains("unsupported-part-changed"), "{printed}");
            assert!(!printed.contains("operation-removed"), "{printed}");
            let fault = if faulty.contains("Gone") { "Gone" } else { "x-counterpart" };
            let gap = printed.lines().find(|line| line.contains("skipped due to an error"));
            assert!(gap.is_some_and(|line| line.contains(fault)), "{printed}");
        }
    }

    let [invalid, _] = faulty_books();
    run(&project("query-faulty-diff", &invalid, KEY), "diff ../openapi.yaml ../openapi.yaml", 2);
}

#[test]
fn mock_and_conform_skip_a_faulty_operation_without_the_key() {
    for faulty in faulty_books() {
        let api = project("query-faulty-mock", &faulty, "");
        let (_mock, url) = start_mock(&api);
        let printed = run(&api, &format!("conform {url} ../openapi.yaml --time 600"), 0);
        assert!(!printed.contains("not called: name it in `--only`"), "{printed}");
    }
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
fn conform_only_sends_it_to_the_mock_if_asked() {
    let document = books()
        .replace("        '200':", "        '400': { description: Invalid. }\n        '200':");
    let api = project("query-conform", &document, "");
    let (_mock, url) = start_mock(&api);

    let is_called = |flags: &str| {
        let printed = run(&api, &format!("conform {url} ../openapi.yaml --time 600{flags}"), 0);
        !printed.contains("not called: name it in `--only`")
    };
    assert!(!is_called("") && !is_called(" --all") && !is_called(" --only books"));
    assert!(is_called(" --only searchBooks --fail-on-untested"));

    fs::write(api.join("counterpart.toml"), read(&api, "counterpart.toml") + KEY).unwrap();
    assert!(is_called(" --fail-on-untested"));
}
