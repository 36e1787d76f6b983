//! An overlay neither hides a server's changes, nor makes `conform` call an excluded operation.

use std::path::{Path, PathBuf};

use crate::diff::revisions::{commit, repository};
use crate::diff::write;
use crate::remote::Site;
use crate::workspace::run;

const DOCUMENT: &str = "openapi: 3.1.0
info: { title: Pets, version: 1.0.0 }
paths:
  /pets:
    get: { operationId: listPets, responses: &done { '204': { description: Done. } } }
    post: { operationId: addPet, requestBody: &any { content: { '*/*': {} } }, responses: *done }
  /stats: { get: { operationId: getStats, tags: [admin], responses: *done } }
  /reindex: { post: { operationId: reindex, tags: [admin], requestBody: *any, responses: *done } }
";

const CLIENT: &str = "only = 'client'";
const SERVER: &str = "";

const REMOVE: &str = "{ target: $.paths./reindex, remove: true }";
const RENAME: &str = "{ target: $.paths./reindex.post, update: { operationId: rebuild } }";
const RETAG: &str = "{ target: '$.paths./reindex.post.tags[0]', update: search }";
const COPY: &str = "{ target: $.paths, update: { /index: {} } },
  { target: $.paths./index, copy: $.paths./reindex }";

/// A repository with a crate that has these options and overlay actions.
fn project(options: &str, actions: &[&str]) -> PathBuf {
    let common = "document = '../../openapi.yaml'\noverlay = 'fix.yaml'";
    repository(&[
        ("openapi.yaml", DOCUMENT),
        ("empty.yaml", "overlay: 1.1.0\nactions: []"),
        ("rust/api/counterpart.toml", &format!("{common}\n{options}")),
        ("rust/api/fix.yaml", &format!("overlay: 1.1.0\nactions: [{}]", actions.join(", "))),
    ])
}

/// Runs `conform --all`. Returns the requests that the server got, and the output.
fn conform(root: &Path, arguments: &str, code: i32) -> (String, String) {
    let site =
        Site::start(&["/pets", "/stats", "/reindex", "/index"].map(|at| [at, "204 Done", ""]));
    let output = run(root, &format!("conform {} --all {arguments}", site.url), code);
    let mut calls = vec!["get /pets", "post /pets", "get /stats", "post /reindex", "post /index"];
    calls.retain(|call| site.has_seen(call));
    (calls.join(", "), output)
}

#[test]
fn a_clients_overlay_does_not_hide_a_removed_operation() {
    let root = project(CLIENT, &[REMOVE]);
    write(&root, &[("openapi.yaml", &DOCUMENT.replace("/reindex:", "#"))]);

    let output = run(&root, "diff main: openapi.yaml", 1);
    assert!(output.contains("`POST /reindex` was removed"), "{output}");
    assert!(output.contains("pass `--overlay` or run this in `rust/api`"), "{output}");
    run(&root, "diff main: openapi.yaml --overlay rust/api/fix.yaml", 0);
    run(&root.join("rust/api"), "diff main: ../../openapi.yaml", 0);
}

#[test]
fn the_note_only_suggests_what_brings_the_overlays_back() {
    let root = project(CLIENT, &[REMOVE]);
    write(&root, &[("other.yaml", DOCUMENT)]);

    let output = run(&root, "diff other.yaml openapi.yaml", 0);
    assert!(output.contains("(to apply them, pass `--overlay`)"), "{output}");
}

#[test]
fn omitting_overlays_does_not_change_whose_accepted_codes_apply() {
    let root = project(&format!("{CLIENT}\naccept = ['CP1512']"), &[REMOVE]);
    let document = DOCUMENT.replace("/stats:", "/stats/{undeclared}:");
    let server = "document = '../../openapi.yaml'";
    write(&root, &[("openapi.yaml", &document), ("server/api/counterpart.toml", server)]);
    commit(&root);

    let output = run(&root, "check openapi.yaml --fail-on-warnings", 0);
    assert!(output.contains("4 of 4 operations"), "{output}");
    run(&root.join("server/api"), "check ../../openapi.yaml --fail-on-warnings", 1);
}

#[test]
fn a_revision_has_the_files_whose_references_an_overlay_removes() {
    let root = project(CLIENT, &[REMOVE]);
    let document = DOCUMENT.replace("/reindex:", "/reindex: { $ref: item.yaml } #");
    let item = "post: { responses: { '204': { description: Done. } } }";
    write(&root, &[("openapi.yaml", &document), ("item.yaml", item)]);
    commit(&root);

    run(&root, "check main:openapi.yaml", 0);
}

#[test]
fn options_that_depend_on_omitted_overlays_do_not_fail_check() {
    let add = "{ target: $, update: { components: { schemas: { Pin: { type: string } } } } }";
    let root = project(
        &format!("{CLIENT}\noperation = 'rebuild'\nschemas.Pin = 'String'"),
        &[add, RENAME],
    );

    run(&root, "check openapi.yaml --fail-on-warnings", 0);
}

#[test]
fn writes_that_an_omitted_overlay_removes_are_withheld() {
    let root = project(CLIENT, &[REMOVE, "{ target: $.paths./stats, remove: true }"]);
    for document in ["openapi.yaml", "main:openapi.yaml"] {
        let (calls, output) = conform(&root, document, 0);
        assert_eq!(calls, "get /pets, post /pets, get /stats");
        assert!(output.contains("not calling `POST /reindex` (removed"), "{output}");
    }
    assert!(conform(&root, "openapi.yaml --overlay empty.yaml", 0).0.contains("post /reindex"));

    write(&root, &[("rust/api/fix.yaml", "broken")]);
    assert_eq!(conform(&root, "openapi.yaml", 2).0, "");
}

#[test]
fn a_skipped_operation_stays_skipped_whatever_an_overlay_does_to_it() {
    let cases: [(&[&str], &str); 7] = [
        (&[RETAG], "tag:admin"),
        (&[RETAG], "tag:search"),
        (&[RENAME], "reindex"),
        (&[RENAME], "rebuild"),
        (&[REMOVE], "reindex"),
        (&[COPY, REMOVE], "/reindex"),
        (&[RETAG, RENAME, COPY, REMOVE], "tag:admin"),
    ];
    for options in [SERVER, CLIENT] {
        for (actions, pattern) in cases {
            let arguments = format!("openapi.yaml --skip getStats --skip {pattern}");
            let (calls, _) = conform(&project(options, actions), &arguments, 0);
            assert_eq!(calls, "get /pets, post /pets", "{options} {actions:?} {pattern}");
        }
    }
}

#[test]
fn a_skipped_operation_is_not_probed_as_an_undeclared_method() {
    let root = project(SERVER, &["{ target: $.paths./pets.get, remove: true }"]);
    assert_eq!(conform(&root, "openapi.yaml --only /pets --skip listPets", 0).0, "post /pets");
}

#[test]
fn patterns_must_match_before_or_after_the_overlays() {
    let root = project(SERVER, &[RETAG, RENAME]);
    assert_eq!(conform(&root, "openapi.yaml --only reindex", 0).0, "post /reindex");
    assert_eq!(conform(&root, "openapi.yaml --only admin", 0).0, "get /stats");
    assert!(conform(&root, "openapi.yaml --skip other", 2).1.contains("no operation matches"));
}

#[test]
fn only_diff_tolerates_a_comparison_of_several_values() {
    let root =
        project(SERVER, &[r#"{ target: "$.paths.*[?@.tags[*] == 'admin']", remove: true }"#]);
    for output in [
        run(&root, "check openapi.yaml", 1),
        run(&root, "diff main: openapi.yaml", 0),
        conform(&root, "openapi.yaml", 2).1,
    ] {
        assert!(output.contains("`[?@.tags[?@ == 'admin']]`"), "{output}");
    }
}
