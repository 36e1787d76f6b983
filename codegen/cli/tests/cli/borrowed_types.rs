//! `extern-schemas` with the client crate of another contract.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

use std::fs;
use std::path::{Path, PathBuf};

use counterpart_test_support::drift::write_if_changed;

use crate::command::folder;
use crate::workspace::run;

const SCHEMAS: &str = "
    Name: { type: string, maxLength: 5 }
    Pet: { type: object, properties: { name: { $ref: '#/components/schemas/Name' }, age: { type: number, format: years } } }
    Login: { type: object, properties: { user: { type: string }, password: { type: string, writeOnly: true } } }
    Account: { type: object, properties: { user: { type: string }, admin: { type: boolean, readOnly: true } } }
    Note: { type: object, properties: { text: { type: [string, 'null'] } } }
    Loose: { type: object, properties: { any: { type: object } } }
    Page: { type: object, required: [items], properties: { items: { type: array, items: { $ref: '#/components/schemas/Pet' } }, next: { type: string } } }
    Shape: { oneOf: [{ $ref: '#/components/schemas/Dot' }, { $ref: '#/components/schemas/Bar' }], discriminator: { propertyName: kind } }
    Dot: { type: object, required: [kind], properties: { kind: { type: string } } }
    Bar: { type: object, required: [kind], properties: { kind: { type: string } } }
";
const CLIENT: &str = "only = 'client'\ntolerant = true";
const DROP: &str = "keep-undeclared-properties = false";
const BORROWING: &str =
    "extern-schemas.'../upstream.yaml' = '::upstream'\ndependencies.upstream.path = '../upstream'";

/// A document with an operation for each use, such as `takes Pet`, `returns Pet` or `pages Page`.
fn document(uses: &[&str], file: &str) -> String {
    let operation = |(index, text): (usize, &&str)| {
        let (verb, name) = text.split_once(' ').unwrap();
        let content = format!(
            "content: {{ application/json: {{ schema: {{ $ref: '{file}#/components/schemas/{name}' }} }} }}"
        );
        let returns = format!("responses: {{ '200': {{ description: A., {content} }} }}");
        let rest = match verb {
            "takes" => format!(
                "requestBody: {{ {content} }}, responses: {{ '204': {{ description: A. }} }}"
            ),
            "returns" => returns,
            _ => format!(
                "{returns}, parameters: [{{ name: after, in: query, schema: {{ type: string }} }}], \
                 x-counterpart: {{ page: {{ items: /items, next: /next, \
                 cursor: {{ parameter: after, position: {{ type: integer }} }} }} }}"
            ),
        };
        format!("  /{index}: {{ post: {{ operationId: call{index}, {rest} }} }}\n")
    };
    let paths: String = uses.iter().enumerate().map(operation).collect();
    format!("openapi: 3.1.0\ninfo: {{ title: A, version: 1.0.0 }}\npaths:\n{paths}")
}

fn write_options(root: &Path, name: &str, options: &str) {
    write_if_changed(
        &root.join(name).join("counterpart.toml"),
        &format!("document = '../{name}.yaml'\n{options}\n"),
    );
}

/// A workspace with the `upstream` and `api` crates, neither of which is generated yet.
fn workspace(name: &str, theirs: &[&str], ours: &[&str]) -> PathBuf {
    let root = folder(name);
    write_if_changed(&root.join("Cargo.toml"), "[workspace]\n");
    let upstream = format!("{}components:\n  schemas:{SCHEMAS}", document(theirs, ""));
    write_if_changed(&root.join("upstream.yaml"), &upstream);
    write_if_changed(&root.join("api.yaml"), &document(ours, "upstream.yaml"));
    write_options(&root, "upstream", &format!("{CLIENT}\n{DROP}"));
    write_options(&root, "api", BORROWING);
    root
}

/// Generates one crate after the other, and returns the output for `api`.
fn generate(root: &Path, code: i32) -> String {
    run(&root.join("upstream"), "generate", 0);
    run(&root.join("api"), "generate", code)
}

fn imports(root: &Path) -> Vec<String> {
    let types = fs::read_to_string(root.join("api/src/types.rs")).unwrap();
    let names = types.lines().filter_map(|line| line.strip_prefix("pub use ::upstream::types::"));
    let mut names: Vec<String> = names.map(|name| name.replace(';', "")).collect();
    names.sort();
    names
}

#[test]
fn a_type_is_only_borrowed_if_it_fits_its_use() {
    type Names<'n> = &'n [&'n str];
    let cases: [(Names<'_>, Names<'_>, Names<'_>, &str); 13] = [
        (&["returns Pet"], &["takes Pet", "returns Pet"], &["Name", "Pet"], ""),
        // A request type would send the password back, and a response type would drop it.
        (&["takes Login"], &["returns Login"], &[], "Login"),
        (&["returns Login"], &["takes Login"], &[], "Login"),
        (&["takes Login", "returns Login"], &["takes Login"], &["LoginRequest as Login"], ""),
        // A client's request type would let callers set `admin`.
        (&["takes Account"], &["takes Account", "returns Account"], &["Account"], "AccountRequest"),
        // The client reads `null` as absent, and accepts any value for a bare object.
        (&["returns Note"], &["takes Note"], &[], "Note"),
        (&["returns Loose"], &["takes Loose"], &[], "Loose"),
        (
            &["returns Note", "returns Loose"],
            &["returns Note", "returns Loose"],
            &["Loose", "Note"],
            "",
        ),
        // A server can't send the upstream's cursor type, so only the items are borrowed.
        (&["pages Page"], &["returns Page"], &["Name", "Pet"], "Page"),
        (&["pages Page"], &["pages Page"], &["Name", "Pet"], "Page"),
        (&["pages Page"], &["takes Page"], &["Name", "Pet"], "Page"),
        // A variant only has a field for its discriminator if it's also used by itself.
        (&["takes Shape", "takes Dot"], &["takes Shape"], &["Bar", "Dot", "Shape"], ""),
        (&["takes Shape"], &["takes Dot"], &[], "Dot"),
    ];
    for (theirs, ours, borrowed, local) in cases {
        let root = workspace("borrowed-uses", theirs, ours);
        let printed = generate(&root, 0);
        assert_eq!(imports(&root), borrowed, "{theirs:?}, {ours:?}\n{printed}");

        let noted = printed.split("declares its own `").nth(1).unwrap_or_default();
        assert_eq!(noted.split('`').next(), Some(local), "{theirs:?}, {ours:?}\n{printed}");
    }
}

#[test]
fn crates_that_do_not_match_are_refused() {
    let keep = "keep-undeclared-properties = true";
    let cases = [
        ("overlay = '../longer.yaml'", "", "`Name` is different in `::upstream`"),
        (
            "overlay = '../more.yaml'",
            "",
            "`Pet` is different in `::upstream`, in the `admin` property",
        ),
        ("overlay = '../open.yaml'", "", "`Pet` is different in `::upstream`"),
        ("formats.years = 'u8'", "", "in the `age` property"),
        ("", "schemas.Pet.derive = 'Ord'", "`[schemas]` cannot change it"),
        ("", "schemas.Pet.attribute = '#[non_exhaustive]'", "`[schemas]` cannot change it"),
        (keep, "", "a server cannot use the types of `::upstream`"),
        (keep, "only = 'server'", "a server cannot use the types of `::upstream`"),
        (keep, CLIENT, "set it in both"),
        ("", &format!("{CLIENT}\n{keep}"), "set it in both"),
    ];
    for (theirs, ours, expected) in cases {
        let root = workspace("borrowed-refused", &["takes Pet"], &["takes Pet"]);
        for (file, schema, update) in [
            ("longer.yaml", "Name", "maxLength: 500"),
            ("more.yaml", "Pet", "properties: { admin: { type: boolean } }"),
            ("open.yaml", "Pet", "additionalProperties: true"),
        ] {
            let action =
                format!("{{ target: $.components.schemas.{schema}, update: {{ {update} }} }}");
            write_if_changed(&root.join(file), &format!("overlay: 1.1.0\nactions: [{action}]"));
        }
        write_options(&root, "upstream", &format!("{CLIENT}\n{theirs}"));
        write_options(&root, "api", &format!("{ours}\n{BORROWING}"));

        let printed = generate(&root, 2);
        assert!(printed.contains(expected), "{theirs}, {ours}\n{printed}");
    }
}

#[test]
fn a_server_only_borrows_types_without_undeclared_properties() {
    let theirs = ["takes Pet", "returns Pet", "returns Note", "returns Page"];
    for (ours, options, code) in [
        ("returns Note", "", 0),
        ("returns Pet", "only = 'client'", 0),
        ("returns Pet", "", 2),
        ("takes Pet", "only = 'server'", 2),
        ("returns Page", "", 2),
    ] {
        let root = workspace("borrowed-undeclared", &theirs, &[ours]);
        write_options(&root, "upstream", CLIENT);
        write_options(&root, "api", &format!("{options}\n{BORROWING}"));
        let printed = generate(&root, code);
        let is_refused =
            printed.contains("cannot use `Pet` from `::upstream`") && printed.contains(DROP);
        assert_eq!(is_refused, code == 2, "{ours}, {options}\n{printed}");

        write_options(&root, "upstream", &format!("{CLIENT}\n{DROP}"));
        generate(&root, 0);
        assert!(!imports(&root).is_empty(), "{ours}, {options}");
    }
}

#[test]
fn clients_that_both_keep_undeclared_properties_share_types() {
    let root = workspace("borrowed-keeping", &["takes Pet"], &["takes Pet"]);
    let keeping = format!("{CLIENT}\nkeep-undeclared-properties = true");
    write_options(&root, "upstream", &keeping);
    write_options(&root, "api", &format!("{keeping}\n{BORROWING}"));
    generate(&root, 0);
    assert_eq!(imports(&root), ["Name", "Pet"]);
    run(&root.join("api"), "check", 0);
}

#[test]
fn a_stale_upstream_is_refused_unless_it_is_regenerated_too() {
    let root = workspace("borrowed-stale", &["takes Pet"], &["takes Pet"]);
    generate(&root, 0);
    let document = fs::read_to_string(root.join("upstream.yaml")).unwrap();
    write_if_changed(
        &root.join("upstream.yaml"),
        &document.replace("maxLength: 5", "maxLength: 4"),
    );

    let printed = run(&root.join("api"), "generate", 2);
    assert!(printed.contains("the types of `::upstream` are out of date"), "{printed}");
    run(&root, "generate", 0);
    run(&root.join("api"), "generate --check", 0);
}

#[test]
fn the_upstream_has_to_be_found_and_use_the_same_file() {
    let root = workspace("borrowed-sources", &["takes Pet"], &["takes Pet"]);
    let manifest = "[workspace]\ndependencies.upstream.path = 'upstream'\n";
    write_if_changed(&root.join("Cargo.toml"), manifest);
    write_options(&root, "api", &BORROWING.replace("path = '../upstream'", "workspace = true"));
    generate(&root, 0);
    assert_eq!(imports(&root), ["Name", "Pet"]);

    write_options(&root, "api", &BORROWING.replace("path = '../upstream'", "version = '1'"));
    assert!(generate(&root, 0).contains("make it a `path` dependency"));
    write_options(&root, "api", &BORROWING.replace("path = '../upstream'", "path = 'upstream'"));
    assert!(generate(&root, 0).contains("there's no crate for `::upstream`"));

    fs::copy(root.join("upstream.yaml"), root.join("copy.yaml")).unwrap();
    write_if_changed(&root.join("api.yaml"), &document(&["takes Pet"], "copy.yaml"));
    write_options(&root, "api", &BORROWING.replace("upstream.yaml", "copy.yaml"));
    assert!(generate(&root, 2).contains("use the same file"));

    write_options(&root, "api", BORROWING);
    assert!(generate(&root, 2).contains("does not refer to"));
    write_options(&root, "upstream", &format!("{CLIENT}\n{BORROWING}"));
    assert!(run(&root.join("api"), "generate", 2).contains("borrows its own types"));
}

#[test]
fn a_schema_that_tolerance_changes_is_declared_locally() {
    let schemas = "
    Order: { allOf: [{ type: object, additionalProperties: false, properties: { name: { $ref: '#/components/schemas/Name' } } }, { properties: { note: { type: string } } }] }
    Cart: { type: object, properties: { last: { $ref: '#/components/schemas/Order' } } }
";
    let uses = ["returns Cart", "returns Pet"];
    let root = workspace("borrowed-reconciled", &uses, &uses);
    let upstream = fs::read_to_string(root.join("upstream.yaml")).unwrap();
    write_if_changed(&root.join("upstream.yaml"), &format!("{}{schemas}", upstream.trim_end()));

    for (theirs, ours) in [(CLIENT, ""), ("only = 'client'", CLIENT)] {
        write_options(&root, "upstream", theirs);
        write_options(&root, "api", &format!("{ours}\n{BORROWING}"));
        let printed = generate(&root, 0);
        assert!(printed.contains("declares its own `Cart`, `Order`, because"), "{printed}");
        assert_eq!(imports(&root), ["Name", "Pet"]);
    }

    // Tolerance doesn't excuse another difference.
    write_options(&root, "upstream", &format!("{CLIENT}\nformats.years = 'u8'"));
    write_options(&root, "api", BORROWING);
    assert!(generate(&root, 2).contains("`Pet` is different"));
}

#[test]
fn a_swagger_upstream_lends_its_types_after_the_advised_conversion() {
    let root = workspace("borrowed-swagger", &[], &["returns Name"]);
    let swagger = "swagger: '2.0'\ninfo: { title: A, version: 1.0.0 }\npaths: {}\n\
                   definitions: { Name: { type: string, maxLength: 5 } }\n";
    write_if_changed(&root.join("upstream.yaml"), swagger);
    let api = document(&["returns Name"], "upstream.yaml");
    write_if_changed(&root.join("api.yaml"), &api.replace("components/schemas", "definitions"));
    let printed = generate(&root, 0);
    assert!(
        printed.contains("`Name`, because `::upstream` is generated from Swagger"),
        "{printed}"
    );
    assert!(imports(&root).is_empty());

    fs::copy(root.join("upstream/openapi.json"), root.join("upstream.yaml")).unwrap();
    write_if_changed(&root.join("api.yaml"), &api);
    generate(&root, 0);
    assert_eq!(imports(&root), ["Name"]);
}

#[test]
fn a_borrower_can_list_the_lenders_formats_but_no_other_unused_ones() {
    let root = workspace("borrowed-formats", &["takes Pet"], &["takes Name"]);
    write_options(&root, "upstream", &format!("{CLIENT}\nformats.years = 'u8'"));
    write_options(&root, "api", &format!("formats.years = 'u8'\n{BORROWING}"));
    generate(&root, 0);

    write_options(&root, "api", &format!("formats.yaers = 'u8'\n{BORROWING}"));
    assert!(generate(&root, 2).contains("uses `format: yaers`"));

    // The options of a crate from a registry are unknown.
    let from_registry = BORROWING.replace(".path = '../upstream'", " = '1'");
    write_options(&root, "api", &format!("formats.yaers = 'u8'\n{from_registry}"));
    assert!(generate(&root, 2).contains("uses `format: yaers`"));
}

#[test]
fn the_note_on_enums_follows_the_declarations() {
    let union = "{ oneOf: [{ type: string }, { type: integer }] }";
    for (schema, conflicts) in [(union, true), ("{ enum: [1.5, a, true] }", false)] {
        let root = workspace("borrowed-enums", &[], &["returns Value"]);
        let upstream = format!("openapi: 3.1.0\ncomponents: {{ schemas: {{ Value: {schema} }} }}");
        write_if_changed(&root.join("upstream.yaml"), &upstream);
        write_options(&root, "upstream", "only = 'types'");
        write_options(&root, "api", &format!("{CLIENT}\n{BORROWING}"));

        let printed = generate(&root, 0);
        assert_eq!(printed.contains("won't compile"), conflicts, "{schema}\n{printed}");
    }
}
