//! What `generate` says about the changes since the last generation. The drift tables in
//! `tests/toolkit` cover each kind of change.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

mod foreign_types;
mod replace;
mod repositories;
mod stored_protos;
mod validation;
mod workflow;

use std::fs;
use std::path::{Path, PathBuf};

use crate::command::{counterpart, folder, text};
use crate::workspace::run;

const ORDERS: &str = "openapi: 3.1.0
info: { title: Orders, version: 1.0.0 }
paths:
  /orders:
    delete:
      operationId: cancelOrders
      parameters: []
      responses: { '204': { description: Done. }, '400': { description: Invalid. } }
    post:
      operationId: placeOrder
      parameters: []
      requestBody: { content: { application/json: { schema: { $ref: 'order.yaml' } } } }
      responses: { '204': { description: Done. }, '400': { description: Invalid. } }
";
const ORDER: &str = "properties: { total: { type: integer }, note: { type: string } }\n";
const DRY_RUN: &str = "parameters: [{ name: dryRun, in: query, schema: { type: boolean } }]";
const PROTO: &str = "syntax = 'proto3'; package shop;
service Shop { rpc Cancel(Order) returns (Order); }
message Order { string id = 1; }
";

/// Generates the crate `api` in a new directory.
fn project(name: &str, arguments: &[&str]) -> PathBuf {
    let folder = folder(&format!("drift-{name}"));
    for (file, text) in [("openapi.yaml", ORDERS), ("order.yaml", ORDER), ("shop.proto", PROTO)] {
        fs::write(folder.join(file), text).unwrap();
    }
    assert_eq!(notes(&folder, arguments), "");
    folder
}

fn edit(file: &Path, from: &str, to: &str) {
    let text = fs::read_to_string(file).unwrap();
    assert!(text.contains(from), "{text}");
    fs::write(file, text.replace(from, to)).unwrap();
}

/// Runs `generate`, and returns its note about changes.
fn notes(folder: &Path, arguments: &[&str]) -> String {
    let output = counterpart(folder, &[&["generate", "--output", "api"], arguments].concat());
    assert!(output.status.success() && output.stdout.is_empty(), "{}", text(&output));

    let text = text(&output);
    let mut lines = text.split_inclusive('\n').skip_while(|line| !line.contains("last generated"));
    let first = lines.next();
    first.into_iter().chain(lines.take_while(|line| line.starts_with("  "))).collect()
}

#[test]
fn changes_are_listed_until_the_crate_is_written() {
    let folder = project("listed", &["openapi.yaml"]);
    edit(&folder.join("openapi.yaml"), "parameters: []", DRY_RUN);
    edit(&folder.join("order.yaml"), ", note: { type: string }", "");

    let expected = "note: these changes since `api` was last generated may still compile:
  cancelOrders, placeOrder: query parameter `dryRun` was added; handlers ignore it unless they read `dry_run`
  plus 1 change that the compiler reports
";
    assert_eq!(notes(&folder, &["--dry-run"]), expected);
    assert_eq!(notes(&folder, &["--format", "json"]), expected);
    assert_eq!(notes(&folder, &[]), "");
}

#[test]
fn descriptions_and_unselected_operations_are_ignored() {
    let folder = project("ignored", &["openapi.yaml", "--operation", "cancelOrders"]);
    edit(&folder.join("openapi.yaml"), "Done.", "Finished.");
    edit(&folder.join("order.yaml"), "note", "remark");

    assert_eq!(notes(&folder, &[]), "");
}

#[test]
fn a_damaged_copy_is_reported() {
    for (index, (contract, copy, line, inserted)) in [
        ("openapi.yaml", "openapi.json", "  \"paths\"", "<<<<<<< HEAD\n"),
        ("openapi.yaml", "openapi.json", "  \"paths\"", "]"),
        ("shop.proto", "compiled-protos.toml", "[entries]", "<<<<<<< HEAD\n"),
        ("shop.proto", "compiled-protos.toml", "[entries]", "]"),
        ("shop.proto", "compiled-protos.toml", "Order", "Long"),
    ]
    .into_iter()
    .enumerate()
    {
        let folder = project(&format!("damaged-{index}"), &[contract]);
        edit(&folder.join("api").join(copy), line, &format!("{inserted}{line}"));

        let notes = notes(&folder, &[]).replace('\\', "/");
        let expected = format!("weren't compared, because `api/{copy}` is damaged");
        assert!(notes.contains(&expected) && notes.lines().count() == 1, "{notes}");
    }
}

#[test]
fn a_deleted_copy_is_reported_unless_the_crate_never_had_one() {
    for (contract, copy) in
        [("openapi.yaml", "openapi.json"), ("shop.proto", "compiled-protos.toml")]
    {
        let folder = project(&format!("deleted-{contract}"), &[contract]);
        fs::remove_file(folder.join("api").join(copy)).unwrap();

        let note = notes(&folder, &[]).replace('\\', "/");
        assert!(note.contains(&format!("compared, because `api/{copy}` is missing")), "{note}");
        assert_eq!(notes(&folder, &[]), "");
    }

    let folder = project("deleted-types", &["openapi.yaml", "--only", "types"]);
    edit(&folder.join("api/counterpart.toml"), "only = \"types\"", "");
    assert_eq!(notes(&folder, &[]), "");
    assert!(folder.join("api/openapi.json").exists());
}

#[test]
fn a_part_that_was_skipped_last_time_is_named() {
    let reference = "{ $ref: 'order.yaml' }";
    let mistyped = "{ $ref: '#/components/schemas/Ordr' }";
    let both = |first| format!("{{ allOf: [{first}, {{ properties: {{ id: {{}} }} }}] }}");
    let operation = "placeOrder: operation was skipped last time";
    let named = "operationId: placeOrder\n      parameters: []";
    let broken = "parameters: [{ $ref: '#/Typo' }]";
    // Each row has a text in the document, its two successive replacements, and the expected line.
    for (index, (original, faulty, repaired, expected)) in [
        (named, format!("operationId: placeOrder\n      {broken}").as_str(), named, operation),
        (named, broken, "parameters: []", "postOrders: operation was skipped"),
        (reference, mistyped, reference, "placeOrder: request body: type changed from any value"),
        (
            reference,
            &both(mistyped),
            &both(reference),
            "`#/components/schemas/Ordr` does not exist",
        ),
    ]
    .into_iter()
    .enumerate()
    {
        let folder = project(&format!("skipped-{index}"), &["openapi.yaml"]);
        edit(&folder.join("openapi.yaml"), original, faulty);
        counterpart(&folder, &["generate", "--output", "api"]);

        edit(&folder.join("openapi.yaml"), faulty, repaired);
        let notes = notes(&folder, &[]);
        let line = notes.lines().nth(1).unwrap_or_default();
        assert!(line.contains(expected) && line.contains("weren't compared"), "{faulty}: {notes}");
    }
}

#[test]
fn a_clients_operation_with_malformed_security_is_still_compared() {
    let folder = project("malformed-security", &["openapi.yaml", "--only", "client"]);
    let faulty = "Id: placeOrder\n      security: 7";
    edit(&folder.join("openapi.yaml"), "Id: placeOrder", faulty);
    assert_eq!(notes(&folder, &[]), "");

    edit(&folder.join("openapi.yaml"), faulty, "Id: placeOrder");
    edit(&folder.join("order.yaml"), "type: string", "type: string, maxLength: 9");
    let notes = notes(&folder, &[]);
    assert!(notes.contains("placeOrder: request property `order.note`"), "{notes}");
    assert!(!notes.contains("weren't compared"), "{notes}");
}

/// Regenerates with these `security` alternatives, and returns the note about changes.
fn notes_with_security(folder: &Path, security: &str) -> String {
    let schemes =
        ["a", "b", "c"].map(|name| format!("{name}: {{ type: apiKey, in: header, name: {name} }}"));
    let components = format!("components: {{ securitySchemes: {{ {} }} }}", schemes.join(", "));
    let document = format!("{ORDERS}security: [{security}]\n{components}\n");
    fs::write(folder.join("openapi.yaml"), document).unwrap();
    notes(folder, &[])
}

#[test]
fn a_public_operation_and_a_new_scope_get_one_line_each() {
    let folder = project("public", &["openapi.yaml"]);
    let (public, scope) =
        ("; anyone can now call it", "callers now need the `admin` scope for `a`;");
    for (old, new, expected) in [
        ("{ a: [] }", "", public),
        ("{ a: [] }", "{ a: [] }, {}", public),
        ("{ a: [] }, {}", "", "expect these callers"),
        ("{ a: [] }", "{ a: [admin] }", scope),
        (
            "{ a: [admin] }",
            "{ a: [read] }",
            "no longer need the `admin` scope for `a`, and now need the `read` scope for `a`; \
             check who can now call it",
        ),
        ("{ a: [] }, { b: [] }", "{ a: [admin] }, { b: [] }", scope),
        ("{ a: [] }, { b: [] }", "{ a: [x] }, { b: [y] }", "for `a`, or the `y` scope for `b`;"),
    ] {
        notes_with_security(&folder, old);
        let notes = notes_with_security(&folder, new);
        assert!(notes.contains(expected) && notes.lines().count() == 2, "{new}: {notes}");
    }

    // A new scope doesn't hide that another alternative lost one.
    notes_with_security(&folder, "{ a: [] }, { b: [x] }");
    let notes = notes_with_security(&folder, "{ a: [admin] }, { b: [] }");
    assert!(notes.contains("expect these callers"), "{notes}");
}

#[test]
fn the_advice_on_credentials_keeps_alternatives_apart() {
    let folder = project("alternatives", &["openapi.yaml", "--only", "client"]);
    let generate = |security: &str| notes_with_security(&folder, security);

    for (old, new, expected) in [
        ("{ a: [] }, { b: [] }, { c: [] }", "{ a: [] }, { b: [] }", "no caller relies on it"),
        ("{ a: [] }, {}", "{ a: [] }", "no caller relies on it"),
        ("{ a: [] }", "{ b: [] }, { c: [] }", "the client sends `b` or `c`"),
        ("{ a: [] }, { b: [] }", "{ a: [], b: [] }", "the client sends `a` and `b`"),
        ("{ b: [x] }, { b: [y] }", "{ b: [x] }, { b: [z] }", "the client sends `b`"),
    ] {
        generate(old);
        let notes = generate(new);
        assert!(notes.contains(&format!("; check that {expected}\n")), "{new}: {notes}");
    }
}

#[test]
fn constructors_of_request_types_and_multipart_bodies_are_compared() {
    let item = "required: [id, sku]
properties: { id: { type: string, readOnly: true }, sku: { type: string } }";
    let response = "'200': { description: A., content: { application/json: { schema: { $ref: 'order.yaml' } } } }";
    for (index, (media, constructor)) in
        [("application/json", "OrderRequest"), ("multipart/form-data", "PlaceOrderBodyMultipart")]
            .into_iter()
            .enumerate()
    {
        let folder = project(&format!("constructors-{index}"), &["openapi.yaml"]);
        edit(&folder.join("openapi.yaml"), "application/json", media);
        edit(&folder.join("openapi.yaml"), "'204': { description: Done. }", response);
        fs::write(folder.join("order.yaml"), item).unwrap();
        notes(&folder, &[]);

        edit(&folder.join("order.yaml"), "sku", "site");
        let notes = notes(&folder, &[]);
        let expected = format!("`{constructor}::new` now takes `(site)` instead of `(sku)`");
        assert!(notes.contains(&expected), "{notes}");
    }
}

#[test]
fn a_body_with_several_media_types_has_its_property_named_once() {
    let folder = project("media-types", &["openapi.yaml"]);
    let media = ["application/json", "application/x-www-form-urlencoded", "multipart/form-data"];
    let [json, form, multipart] =
        media.map(|name| format!("{name}: {{ schema: {{ $ref: 'order.yaml' }} }}"));
    edit(&folder.join("openapi.yaml"), &json, &format!("{json}, {form}, {multipart}"));
    notes(&folder, &[]);

    edit(&folder.join("order.yaml"), "note:", "private: { type: boolean }, note:");
    assert_eq!(
        notes(&folder, &[]),
        "note: these changes since `api` was last generated may still compile:
  placeOrder: request property `order.private` was added; handlers ignore it unless they read `private`
"
    );
}

#[test]
fn an_edit_that_keeps_its_rust_names_is_listed_in_one_line() {
    let header = DRY_RUN.replace("query", "header");
    let [asc, upper] = ["asc", "ASC"].map(|value| format!("type: string, enum: [{value}, desc]"));
    let oneof = "id = 1; oneof pay { string card = 2; string cash = 3; }";
    // Each row has a file, a text in it, its two successive replacements, and the expected line.
    for (index, (file, original, old, new, expected)) in [
        (
            "openapi.yaml",
            "parameters: []",
            DRY_RUN,
            &*DRY_RUN.replace("dryRun", "dry_run"),
            "compare both",
        ),
        ("openapi.yaml", "parameters: []", DRY_RUN, &header, "and header parameter `dryRun` was"),
        (
            "openapi.yaml",
            "parameters: []",
            &DRY_RUN.replace("dryRun", "page.size"),
            &DRY_RUN.replace("dryRun", "page_size"),
            "`page.size` was removed, and",
        ),
        ("order.yaml", "note", "'a.b'", "a_b", "`order.a.b` was removed, and"),
        ("order.yaml", "note", "note", "Note", "`order.note` was removed, and"),
        ("order.yaml", "type: string", &asc, &upper, "\"asc\" was removed, and"),
        ("order.yaml", "string", "string, format: password", "string", "no longer secret; check"),
        ("shop.proto", "Cancel", "GetURL", "GetUrl", "`shop.Shop/GetURL` was removed, and"),
        ("shop.proto", "id", "dryRun", "dry_run", "renamed from `dryRun`; its Rust name"),
        ("shop.proto", "id = 1", "dryRun = 1", "dry_run = 2", "its Rust name"),
        ("shop.proto", "string", "int32", "int64", "from `int32` to `int64`"),
        ("shop.proto", "id = 1;", oneof, &oneof.replace('}', "string gift = 4; }"), "gift` = 4"),
    ]
    .into_iter()
    .enumerate()
    {
        let contract = if file == "shop.proto" { file } else { "openapi.yaml" };
        let folder = project(&format!("same-names-{index}"), &[contract]);
        edit(&folder.join(file), original, old);
        notes(&folder, &[]);

        edit(&folder.join(file), old, new);
        let notes = notes(&folder, &[]);
        assert!(notes.contains(expected) && notes.lines().count() == 2, "{new}: {notes}");
    }
}

#[test]
fn values_that_swap_their_variants_are_listed() {
    let union = "oneOf: [{ $ref: '#/$defs/Card' }, { $ref: '#/$defs/Cash' }]
discriminator: { propertyName: kind, mapping: { ONE: '#/$defs/Card', TWO: '#/$defs/Cash' } }
$defs: { Card: { properties: { pin: {} } }, Cash: { properties: { coins: {} } } }";
    let named = "{ type: string, enum: [ONE, TWO], x-enum-varnames: [Card, Cash] }";
    for (index, schema) in [union, named].into_iter().enumerate() {
        let folder = project(&format!("remapped-{index}"), &["openapi.yaml"]);
        let generate = |one, two| {
            let schema = schema.replace("ONE", one).replace("TWO", two);
            fs::write(folder.join("order.yaml"), schema).unwrap();
            notes(&folder, &[])
        };

        generate("a", "b");
        let notes = generate("b", "a");
        assert!(notes.contains("`\"a\"` is now `Order::Cash` instead of `Order::Card`"), "{notes}");
    }
}

#[test]
fn a_name_that_now_means_something_else_is_listed() {
    let (short, long) = ("{ $ref: '#/$defs/Short' }", "{ $ref: '#/$defs/Long' }");
    let any_of = |first, second| {
        format!(
            "anyOf: [{first}, {second}]
$defs: {{ Short: {{ properties: {{ a: {{}} }} }}, Long: {{ properties: {{ b: {{}} }} }} }}"
        )
    };
    let swapped_ids = ORDERS
        .replace("cancelOrders", "?")
        .replace("placeOrder", "cancelOrders")
        .replace('?', "placeOrder");
    let one = "properties: { userId: {} }";
    let both = "properties: { userId: {}, user_id: {} }";
    for (index, (file, old, new, expected)) in [
        ("openapi.yaml", ORDERS, &*swapped_ids, "`DELETE /orders` is now `place_order` instead of"),
        ("order.yaml", one, both, "instead of `Order::user_id`; check"),
        ("order.yaml", both, one, "`userId` is now `Order::user_id` instead of"),
        ("order.yaml", &any_of(short, long), &any_of(long, short), "in another order"),
    ]
    .into_iter()
    .enumerate()
    {
        let folder = project(&format!("reassigned-{index}"), &["openapi.yaml"]);
        fs::write(folder.join(file), old).unwrap();
        notes(&folder, &[]);

        fs::write(folder.join(file), new).unwrap();
        let notes = notes(&folder, &[]);
        assert!(notes.contains(expected), "{new}: {notes}");
    }
}

#[test]
fn a_similar_name_is_not_taken_for_a_respelling() {
    for (index, (old, new)) in [
        ("username: {}", "user_name: {}"),
        ("op: { type: string, enum: [a, '<'] }", "op: { type: string, enum: [a, '>='] }"),
    ]
    .into_iter()
    .enumerate()
    {
        let folder = project(&format!("similar-{index}"), &["openapi.yaml"]);
        edit(&folder.join("order.yaml"), "note: { type: string }", old);
        notes(&folder, &[]);

        edit(&folder.join("order.yaml"), old, new);
        let notes = notes(&folder, &[]);
        assert!(notes.contains("plus 1 change that the compiler reports"), "{new}: {notes}");
    }
}

#[test]
fn a_published_version_keeps_its_list_and_names_read_only_properties() {
    let folder = project("published", &["openapi.yaml"]);
    assert!(counterpart(&folder, &["publish", "openapi.yaml"]).status.success());
    edit(&folder.join("openapi.yaml"), "1.0.0", "1.1.0");
    edit(&folder.join("order.yaml"), "type: integer", "type: integer, readOnly: true");

    let output = text(&counterpart(&folder, &["generate", "--output", "api"]));
    let change = "\n  placeOrder: request property `order.total` is now read-only";
    assert!(output.contains(&format!("changes since version 1.0.0:{change}\n")), "{output}");
    assert!(output.contains(&format!("may still compile:{change}; check")), "{output}");
}

/// The FAQ names these among the changes that publishing doesn't turn into errors.
#[test]
fn write_only_properties_and_overlay_edits_are_only_listed_after_publishing() {
    let overlay = "overlay: 1.0.0
info: { title: Limits, version: '1' }
actions: [{ target: $.components.schemas.Order.properties.note, update: { maxLength: 100 } }]
";
    let response = "description: Done., content: { application/json: { schema: \
                    { $ref: '#/components/schemas/Order' } } }";
    let document = ORDERS.replace("'204'", "'200'").replace("description: Done.", response);
    let folder = project("published-exceptions", &["openapi.yaml"]);
    let document = format!("{document}components:\n  schemas:\n    Order:\n      {ORDER}");
    fs::write(folder.join("openapi.yaml"), document).unwrap();
    fs::write(folder.join("overlay.yaml"), overlay).unwrap();
    let generate = || notes(&folder, &["--overlay", "overlay.yaml"]);
    run(&folder, "publish openapi.yaml", 0);
    generate();

    edit(&folder.join("overlay.yaml"), "100", "5");
    assert!(generate().contains("from 100 to 5"));
    edit(&folder.join("openapi.yaml"), "type: integer", "type: integer, writeOnly: true");
    assert!(generate().contains("write-only"));
}

#[test]
fn a_change_to_an_unpublished_version_gets_a_note() {
    let note = "note: version 1.1.0 isn't published, so further edits won't fail the build";
    let folder = project("unpublished", &["openapi.yaml"]);
    let generate = || run(&folder, "generate --output api", 0);
    fs::write(folder.join("Cargo.toml"), "[workspace]\nmembers = ['api']\n").unwrap();
    run(&folder, "publish openapi.yaml", 0);
    assert!(!generate().contains("isn't published"));

    edit(&folder.join("openapi.yaml"), "1.0.0", "1.1.0");
    for (from, to) in [("total", "sum"), ("note", "remark")] {
        edit(&folder.join("order.yaml"), from, to);
        assert!(counterpart_build::generate_workspace(&folder).unwrap().changes().contains(note));
        assert!(generate().contains(note));
        assert!(!generate().contains(note));
    }

    run(&folder, "publish openapi.yaml", 0);
    assert!(!generate().contains(note));
}

#[test]
fn a_workspace_returns_the_same_lines() {
    let folder = project("workspace", &["openapi.yaml"]);
    fs::write(folder.join("Cargo.toml"), "[workspace]\nmembers = ['api']\n").unwrap();
    edit(&folder.join("openapi.yaml"), "parameters: []", DRY_RUN);
    let printed = notes(&folder, &["--dry-run"]);

    let workspace = counterpart_build::generate_workspace(&folder).unwrap();
    workspace.write().unwrap();
    let lines = |text: &str| text.lines().skip(1).map(str::to_owned).collect::<Vec<_>>();
    assert_eq!((lines(workspace.changes()), printed.lines().count()), (lines(&printed), 2));
    assert_eq!(counterpart_build::generate_workspace(&folder).unwrap().changes(), "");
}
