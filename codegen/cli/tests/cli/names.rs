//! The keys `words` and `keep-repeated-ids` of `counterpart.toml`.

use std::fs;
use std::path::PathBuf;

use counterpart_test_support::drift::write_if_changed;

use crate::command::folder;
use crate::workspace::run;

const DOCUMENT: &str = "openapi: 3.1.0
info: { title: Post, version: 1.0.0 }
paths:
  /signal: { post: { operationId: SendSignal, responses: { '204': { description: Done. } } } }
  /api/v1/boxes/signal: { post: { operationId: SendSignal, responses: { '204': { description: Done. } } } }
  /api/v1/signal: { post: { operationId: SendSignal, responses: { '204': { description: Done. } } } }
  /api/v1b/s: { post: { operationId: SendSignal, responses: { '204': { description: Done. } } } }
  /old/ping: { get: { operationId: Ping, responses: { '204': { description: Done. } } } }
  /ping: { get: { operationId: Ping, responses: { '204': { description: Done. } } } }
  /letters:
    get:
      operationId: listIDs
      parameters: [{ name: boxIDs, in: query, schema: { type: string } }]
      responses:
        '200':
          description: The letters.
          headers: { Next-IDs: { schema: { type: string } } }
          content: { application/json: { schema: { $ref: '#/components/schemas/LetterIDs' } } }
components:
  schemas:
    LetterIDs:
      type: object
      properties:
        IDs: { type: array, items: { type: string } }
        kindOfIDs: { enum: [shortIDs, longIDs] }
";

/// A workspace whose crate `api` has these keys.
fn project(name: &str, keys: &str) -> PathBuf {
    let root = folder(name);
    write_if_changed(&root.join("Cargo.toml"), "[workspace]\n");
    write_if_changed(&root.join("openapi.yaml"), DOCUMENT);
    let head = "document = '../openapi.yaml'\nruntime = '0.3'\nonly = 'client'";
    write_if_changed(&root.join("api/counterpart.toml"), &format!("{head}\n{keys}\n"));
    root
}

#[test]
fn a_listed_word_is_whole_in_every_name_and_unchanged_on_the_wire() {
    let root = project("names-words", "words = ['IDs']");
    run(&root, "generate --workspace", 0);
    run(&root, "generate --output api --check", 0);

    let read = |file| fs::read_to_string(root.join("api/src").join(file)).unwrap();
    let code = ["types.rs", "operations.rs", "client.rs"].map(read).concat();
    let in_rust = ["fn list_ids(", "box_ids", "next_ids", "LetterIdsKindOfIds", "ShortIds", " ids"];
    for part in in_rust.into_iter().chain([r#""IDs""#, r#""boxIDs""#, r#""shortIDs""#]) {
        assert!(code.contains(part), "{part}\n{code}");
    }
    assert!(!code.contains("i_ds"), "{code}");
}

#[test]
fn the_shortest_path_below_the_preferred_one_keeps_a_repeated_id() {
    let root = project("names-repeated", "");
    let printed = run(&root, "check openapi.yaml", 0);
    assert!(printed.contains("set `keep-repeated-ids = \"/\"`"), "{printed}");

    for (preferred, keeps, loses) in [
        ("/", "post_signal", "post_api_v1_signal"),
        ("/api/v1", "post_api_v1_signal", "post_signal"),
        ("/api/v1/", "post_api_v1_signal", "post_api_v1b_s"),
    ] {
        let root = project("names-repeated", &format!("keep-repeated-ids = '{preferred}'"));
        for command in
            ["generate --output api", "generate --workspace --check", "check openapi.yaml"]
        {
            let printed = run(&root, command, 0);
            assert!(!printed.contains("CP1520"), "{printed}");
        }

        let client = fs::read_to_string(root.join("api/src/client.rs")).unwrap();
        let has = |method: &str| client.contains(&format!("fn {method}("));
        assert!(has("send_signal") && !has(keeps) && has(loses), "{client}");
        assert!(has("ping") && has("get_old_ping"), "{client}");
    }
}

#[test]
fn a_comparison_has_the_names_of_the_crate() {
    let root = project("names-diff", "keep-repeated-ids = '/'");
    let without_shortest = DOCUMENT.replace("  /signal:", "  x-removed:");
    write_if_changed(&root.join("old.yaml"), &without_shortest);

    let output = crate::command::counterpart(&root, &["diff", "old.yaml", "openapi.yaml"]);
    let printed = crate::command::text(&output);
    assert!(printed.contains("operation ID changed from `SendSignal`"), "{printed}");
}

#[test]
fn conform_selects_the_operation_that_keeps_a_repeated_id() {
    let root = project("names-conform", "keep-repeated-ids = '/api/v1'");
    let conform = |pattern: &str, code| {
        // A dry run sends nothing.
        run(&root, &format!("conform http://127.0.0.1:0 --all --dry-run --only {pattern}"), code)
    };

    let by_route = conform("/api/v1/signal", 0);
    assert_ne!(by_route, conform("/signal", 0));
    assert_eq!(conform("SendSignal", 0), by_route);
    assert_eq!(conform("postApiV1Signal", 0), by_route);

    project("names-conform", "");
    assert!(conform("SendSignal", 2).contains("no operation matches `SendSignal`"));
}

#[test]
fn a_key_that_would_have_no_effect_is_refused() {
    for (keys, expected) in [
        ("words = ['ids']", "`ids` in `words` has no effect"),
        ("words = ['IDs, IPs']", "`IDs, IPs` in `words` has no effect"),
        ("keep-repeated-ids = '/api/v'", "no operation is under `/api/v`"),
        (
            "words = 'IDs'\nclient = 'progenitor'",
            "`words` has no effect on progenitor-style clients",
        ),
    ] {
        let printed = run(&project("names-refused", keys), "generate --output api", 2);
        assert!(printed.contains(expected), "{printed}");
    }
}
