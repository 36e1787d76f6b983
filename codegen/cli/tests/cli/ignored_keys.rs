//! The note about the keys of `counterpart.toml` that `check` doesn't follow.

use counterpart_test_support::drift::write_if_changed;

use crate::command::folder;
use crate::workspace::run;

const NOTE: &str = "note: `counterpart generate` reports different results, because `check` \
                    doesn't follow ";

const PLAIN: &str = "openapi: 3.1.0
info: { title: Shop, version: 1.0.0 }
paths:
  /ping: { post: { operationId: ping, tags: [ping], responses: { '204': { description: A. } } } }
";
const UPLOAD: &str = "  /files:
    post:
      operationId: upload
      requestBody:
        content:
          multipart/form-data: { schema: { properties: { file: { type: string, format: binary } } } }
      responses: { '204': { description: A. } }
";

/// Checks a client crate, and returns the end of the note. The note must not fail the command.
fn note(name: &str, paths: &str, keys: &str) -> Option<String> {
    let root = folder(name);
    write_if_changed(&root.join("Cargo.toml"), "[workspace]\n");
    write_if_changed(&root.join("openapi.yaml"), &format!("{PLAIN}{paths}"));
    let head = "document = '../openapi.yaml'\nonly = 'client'";
    write_if_changed(&root.join("api/counterpart.toml"), &format!("{head}\n{keys}\n"));

    let printed = run(&root.join("api"), "check --fail-on-warnings", 0);
    printed.lines().find_map(|line| line.strip_prefix(NOTE)).map(str::to_owned)
}

#[test]
fn a_note_names_the_keys_that_would_change_the_report() {
    for (paths, keys, named) in [
        (UPLOAD, "client = 'progenitor'", "`client`"),
        (UPLOAD, "tag = 'ping'\noperation = 'ping'", "`operation` or `tag`"),
    ] {
        let expected = format!("{named} in `counterpart.toml`");
        assert_eq!(note("ignored-keys", paths, keys), Some(expected));
    }
}

#[test]
fn there_is_no_note_if_the_report_is_the_same() {
    for (paths, keys) in [
        (UPLOAD, ""),
        ("", "client = 'progenitor'"),
        (UPLOAD, "sdk = true"),
        // `generate` refuses this, which has its own warning.
        (UPLOAD, "tag = 'pong'"),
    ] {
        assert_eq!(note("ignored-keys-same", paths, keys), None, "{keys}");
    }
}
