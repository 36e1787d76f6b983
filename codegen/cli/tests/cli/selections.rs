//! What `tag` and `operation` select. `generate` fails only for what the selected operations use.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

use std::fs;
use std::path::PathBuf;

use counterpart_build::Build;

use crate::command::folder;
use crate::workspace::run;

/// A crate with these options, for the operations `a` and `b`. `b` has `keys`.
fn project(name: &str, keys: &str, options: &str) -> PathBuf {
    let root = folder(name);
    let document = format!(
        "openapi: 3.1.0
info: {{ title: Jars, version: 1.0.0 }}
paths:
  /a: {{ get: {{ operationId: a, tags: [a], responses: {{ '204': {{ description: Done. }} }} }} }}
  /b: {{ post: {{ operationId: b, {keys} }} }}
components:
  schemas:
    Jar: {{ type: object, properties: {{ price: {{ type: number, format: decimal }} }} }}
"
    );
    fs::write(root.join("openapi.yaml"), document).unwrap();
    let options = format!("document = 'openapi.yaml'\n{options}");
    fs::write(root.join("counterpart.toml"), options).unwrap();
    root
}

fn response(status: u16, schema: &str) -> String {
    let content = format!("{{ application/json: {{ schema: {{ $ref: '{schema}' }} }} }}");
    format!("responses: {{ '{status}': {{ description: It., content: {content} }} }}")
}

#[test]
fn a_broken_reference_counts_only_in_a_selected_operation() {
    let done = "responses: { '204': { description: Done. } }";
    for keys in [
        "responses: { '204': { description: Done. }, '404': { $ref: '#/Gone' } }",
        &response(404, "#/Gone"),
        &response(200, "gone.yaml"),
        &format!("{done}, callbacks: {{ back: {{ $ref: '#/Gone' }} }}"),
        &format!("{done}, callbacks: {{ back: {{ /url: {{ $ref: '#/Gone' }} }} }}"),
    ] {
        for (options, code) in [
            ("operation = 'a'", 0),
            ("tag = 'a'", 0),
            ("operation = 'b'", 1),
            ("operation = 'b*'", 1),
        ] {
            run(&project("selection-broken", keys, options), "generate", code);
        }
    }

    let broken_path = format!("{done} }} }}\n  /c: {{ $ref: '#/Gone', x-more: {{");
    run(&project("selection-broken", &broken_path, "operation = 'a'"), "generate", 0);
    run(&project("selection-broken", &broken_path, "tag = 'a'"), "generate", 1);
    run(&project("selection-broken", &broken_path, "operation = 'a*'"), "generate", 1);

    // An exact name isn't a pattern, even with a star.
    let starred = format!("{done} }} }}\n  /d: {{ get: {{ operationId: 'a*', {broken_path}");
    run(&project("selection-broken", &starred, "operation = 'a*'"), "generate", 0);
}

#[test]
fn options_can_name_what_only_other_operations_use() {
    let keys = response(200, "#/components/schemas/Jar");
    for (right, wrong) in [
        ("formats.decimal = 'f64'", "formats.decimel = 'f64'"),
        ("schemas.Jar = 'u8'", "schemas.Jug = 'u8'"),
        ("schemas.Jar.derive = 'Eq'", "schemas.Jug.derive = 'Eq'"),
        ("idempotent = 'b'", "idempotent = 'c'"),
    ] {
        let root = project("selection-options", &keys, &format!("tag = 'a'\n{right}"));
        run(&root, "check", 0);
        run(&root, "generate", 0);
        run(&project("selection-options", &keys, &format!("tag = 'a'\n{wrong}")), "generate", 2);
    }
}

#[test]
fn check_names_the_options_that_generate_refuses() {
    let keys = response(200, "#/components/schemas/Jar");
    for (options, reason) in [
        ("tag = 'c'", "no operation has the tag `c`"),
        ("operation = 'c'", "no operation has the name `c`"),
        ("operation = ['a', 'c*']", "no operation matches the name `c*`"),
        ("idempotent = 'c'", "`c`"),
        ("formats.decimal = 'money::Decimal'", "not a dependency"),
        ("only = 'server'\ntolerant = true", "`--tolerant` has no effect on servers"),
    ] {
        let root = project("selection-refused", &keys, options);
        assert!(run(&root, "generate", 2).contains(reason));
        for command in ["check", "check openapi.yaml"] {
            let printed = run(&root, command, 0);
            let (_, warning) = printed.split_once("`counterpart generate` will fail: ").unwrap();
            assert!(warning.contains(reason), "{printed}");
        }
    }

    let root = project("selection-refused", &keys, "tag = 'a'\nidempotent = 'b'");
    assert!(!run(&root, "check", 0).contains("will fail"));
}

#[test]
fn a_star_is_a_wildcard_unless_it_is_part_of_a_name() {
    let path = |(index, id): (usize, &&str)| {
        let responses = "responses: { '204': { description: Done. } }";
        format!("  /{index}: {{ get: {{ operationId: '{id}', {responses} }} }}\n")
    };
    let paths = ["listCats", "listDogs", "get*", "getCat"].iter().enumerate().map(path);
    let head = "openapi: 3.1.0\ninfo: { title: Pets, version: 1.0.0 }\npaths:\n";
    let document = paths.fold(head.to_owned(), |text, path| text + &path);

    for (pattern, expected) in
        [("list*", "01"), ("list_*", "01"), ("*Cat*", "03"), ("*", "0123"), ("get*", "2")]
    {
        let root = folder("selection-wildcards");
        fs::write(root.join("openapi.yaml"), &document).unwrap();
        run(&root, &format!("generate openapi.yaml --output api --operation {pattern}"), 0);
        run(&root.join("api"), "generate --check", 0);

        let code = fs::read_to_string(root.join("api/src/operations.rs")).unwrap();
        let generated = "0123".chars().filter(|index| code.contains(&format!("GET \"/{index}\"")));
        assert_eq!(generated.collect::<String>(), expected, "{pattern}");
    }
}

#[test]
fn a_pagination_rule_takes_no_wildcard_but_fits_operations_selected_by_one() {
    let keys = "parameters: [{ name: page, in: query, schema: { type: integer } }], responses: \
                { '200': { description: It., content: { application/json: { schema: { type: array } } } } }";
    let options = |name: &str| {
        format!(
            "operation = 'b*'\n[[pages]]\noperation = '{name}'\nstyle = 'page-number'\n\
             parameter = 'page'\nfirst = 1"
        )
    };
    let root = project("selection-pages", keys, &options("b"));
    run(&root, "generate", 0);
    assert!(!run(&root, "check", 0).contains("will fail"));

    let printed = run(&project("selection-pages", keys, &options("b*")), "generate", 2);
    assert!(printed.contains("don't support `*`"), "{printed}");
}

/// A shop whose `order` has a callback, and whose `cancel` can only be served by `archive`.
const SHOP: &str = "openapi: 3.1.0
info: { title: Shop, version: 1.0.0 }
paths:
  /items:
    get: { operationId: listItems, tags: [items], responses: &done { '204': { description: Done. } } }
    delete: { operationId: deleteItems, tags: [items, admin], responses: *done }
  /orders:
    post:
      operationId: order
      responses: *done
      callbacks: { shipped: { '{$url}': { post: { responses: *done } } } }
  /orders/{id}: { delete: { operationId: archive, parameters: [&id { name: id, in: path, required: true, schema: { type: string } }], responses: *done } }
  /orders/{id}#cancel: { delete: { operationId: cancel, parameters: [*id], responses: *done } }
  /alarm: { get: { operationId: '!alarm', tags: ['!urgent'], responses: *done } }
webhooks:
  restocked: { post: { responses: *done } }
";

/// Returns the operations and webhooks that are generated, or the error.
fn select(tags: &[&str], operations: &[&str]) -> String {
    let document = folder("selection-exclusions").join("openapi.yaml");
    fs::write(&document, SHOP).unwrap();
    let build = Build::new(document);
    let build = tags.iter().copied().fold(build, Build::tag);
    let build = operations.iter().copied().fold(build, Build::operation);
    match build.generate(&mut |_| ()) {
        Ok(generation) => {
            let contract = generation.into_product().contract.unwrap();
            contract.all_operations().map(|one| &*one.names.wire).collect::<Vec<_>>().join(" ")
        }
        Err(error) => error.to_string(),
    }
}

#[test]
fn an_exclamation_mark_excludes() {
    let cases: &[(&[&str], &[&str], &str)] = &[
        (&["!admin"], &[], "listItems order archive cancel !alarm restocked shipped"),
        (&[], &["!*Items", "!restocked"], "order archive cancel !alarm shipped"),
        (&["items"], &["!delete_*"], "listItems"),
        (&["!admin"], &["*Items"], "listItems"),
        // A callback goes with its operation, unless it's excluded itself.
        (&["!items"], &["!order"], "archive cancel !alarm restocked"),
        (&[], &["order", "!shipped"], "order"),
        // What a selected operation needs is kept.
        (&[], &["cancel", "!archive"], "archive cancel"),
        // Real names still select.
        (&["!urgent"], &[], "!alarm"),
        (&[], &["!al*"], "!alarm"),
        (&[], &["listItems", "!alarm", "!!alarm"], "listItems"),
        (
            &["!admn"],
            &[],
            "nothing to exclude: no operation has the tag `admn`; did you mean `admin`?",
        ),
        (&[], &["!purge*"], "nothing to exclude: no operation matches the name `purge*`"),
        (&["admin"], &["!deleteItems"], "every selected operation is also excluded"),
    ];
    for (tags, operations, expected) in cases {
        assert_eq!(select(tags, operations), *expected, "{tags:?} {operations:?}");
    }
}

#[test]
fn the_flags_exclude_too_and_a_broken_reference_in_an_excluded_operation_is_harmless() {
    let root = project("selection-excluded", &response(200, "#/Gone"), "");
    run(&root, "generate --tag !a", 1);
    let printed = run(&root, "generate --operation !b", 0);
    assert!(printed.contains("1 of 1 selected operations"), "{printed}");
}
