//! The keys `formats`, `schemas` and `derive` of `counterpart.toml`.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

use std::fs;
use std::path::{Path, PathBuf};

use counterpart_test_support::cargo::nested_cargo;
use counterpart_test_support::components::slow_tests;
use counterpart_test_support::root;

use crate::command::{counterpart, folder, text};

const DOCUMENT: &str = r"openapi: 3.1.0
info: { title: Shop, version: 1.0.0 }
paths:
  /users:
    post:
      operationId: watch
      requestBody: { content: { application/json: { schema: { $ref: '#/components/schemas/User' } } } }
      responses:
        '200': { description: A user., content: { application/json: { schema: { $ref: '#/components/schemas/User' } } } }
        '206': { description: Times., content: { application/jsonl: { itemSchema: { type: string, format: date-time } } } }
components:
  schemas:
    Name: { type: string }
    User: { type: object, properties: { password: { type: string, writeOnly: true } } }
    Order: { type: object, properties: { total: { type: number, format: decimal }, state: { enum: [open, paid] } } }
    Cat: { type: object, required: [kind], properties: { kind: { const: cat } } }
    Dog: { type: object, required: [kind], properties: { kind: { const: dog } } }
    Pet: { oneOf: [{ $ref: '#/components/schemas/Cat' }, { $ref: '#/components/schemas/Dog' }] }
";

/// The folder of a crate whose `counterpart.toml` ends with these options.
fn project(name: &str, options: &str) -> PathBuf {
    let folder = folder(name);
    fs::write(folder.join("openapi.yaml"), DOCUMENT).unwrap();
    fs::write(folder.join("counterpart.toml"), format!("document = 'openapi.yaml'\n{options}"))
        .unwrap();
    folder
}

fn run(folder: &Path, command: &str, code: i32) -> String {
    let output = counterpart(folder, &[command]);
    assert_eq!(output.status.code(), Some(code), "{}", text(&output));
    text(&output)
}

#[test]
fn a_decimal_is_exact_and_can_have_a_custom_type() {
    let folder = project("own-default-decimal", "");
    assert!(!run(&folder, "generate", 0).contains("decimal"));
    let types = fs::read_to_string(folder.join("src/types.rs")).unwrap();
    assert!(types.contains("pub total: Option<counterpart::Decimal>"), "{types}");

    let folder =
        project("own-exact", "formats.decimal = 'exact::Decimal'\ndependencies.exact = '1'");
    for command in ["check", "generate"] {
        assert!(!run(&folder, command, 0).contains("decimal"));
    }
    assert!(fs::read_to_string(folder.join("Cargo.toml")).unwrap().contains("\nexact = \"1\"\n"));
}

#[test]
fn derives_reach_their_types_once() {
    let options = "derive = ['std::fmt::Debug', 'db::Type']\ndependencies.db = '1'\n[schemas]\n\
                   User.derive = ['db::Row', 'db::Type', 'Clone']\nOrderState.derive = 'Ord'";
    let folder = project("own-derives", options);
    run(&folder, "generate", 0);
    let types = fs::read_to_string(folder.join("src/types.rs")).unwrap();
    let expected = [
        ("db::Type, db::Row", "struct User,"),
        ("db::Type, db::Row", "struct UserRequest,"),
        ("db::Type", "struct Order,"),
        ("PartialOrd, Ord, db::Type", "enum OrderState"),
    ];
    for (derives, item) in expected {
        assert!(
            types.contains(&format!("#[derive({derives})]\n    pub {item}")),
            "{item}\n{types}"
        );
    }
}

#[test]
fn attributes_follow_the_derives() {
    let options = "dependencies.db = '1'\n[schemas]\nOrderState.attribute = '#[repr(u8)]'\n\
                   User = { attribute = ['#[db(a)]', '#[db(b)]'], derive = 'db::Row' }";
    let folder = project("own-attributes", options);
    run(&folder, "generate", 0);

    let types = fs::read_to_string(folder.join("src/types.rs")).unwrap();
    let types = types.split_whitespace().collect::<Vec<_>>().join(" ");
    for item in [
        "#[derive(db::Row)] #[db(a)] #[db(b)] pub struct User,",
        "#[derive(db::Row)] #[db(a)] #[db(b)] pub struct UserRequest,",
        "#[repr(u8)] pub enum OrderState",
    ] {
        assert!(types.contains(item), "{item}\n{types}");
    }
}

#[test]
fn sqlx_stores_an_enum_as_its_attribute_says() {
    const PROGRAM: &str = r#"
use shop::types::OrderState;
use sqlx::{Connection, SqliteConnection};

#[tokio::main(flavor = "current_thread")]
async fn main() -> sqlx::Result<()> {
    let mut database = SqliteConnection::connect("sqlite::memory:").await?;
    let query = sqlx::query_as("select ?, 'paid'").bind(OrderState::OnHold);
    let (written, read): (String, OrderState) = query.fetch_one(&mut database).await?;
    print!("{written} {read:?}");
    Ok(())
}
"#;
    if !slow_tests() {
        return;
    }

    let runtime = root().join("codegen/runtime").display().to_string();
    let options = format!(
        r#"name = "shop"
only = "types"
runtime = '{runtime}'

[schemas.OrderState]
derive = "sqlx::Type"
attribute = '#[sqlx(rename_all = "snake_case")]'

[dependencies]
sqlx = {{ version = "0.9", default-features = false, features = ["derive", "runtime-tokio", "sqlite-bundled"] }}
tokio = {{ version = "1", features = ["macros", "rt"] }}
"#
    );
    let folder = project("own-sqlx", &options);
    fs::write(folder.join("openapi.yaml"), "OrderState: { enum: [on_hold, paid] }").unwrap();
    run(&folder, "generate", 0);

    let manifest = fs::read_to_string(folder.join("Cargo.toml")).unwrap();
    fs::write(folder.join("Cargo.toml"), manifest + "\n[workspace]\n").unwrap();
    fs::write(folder.join("src/main.rs"), PROGRAM).unwrap();
    fs::copy(root().join("Cargo.lock"), folder.join("Cargo.lock")).unwrap();
    let output = nested_cargo(&folder).args(["run", "--quiet", "--offline"]).output().unwrap();
    assert_eq!(text(&output), "on_hold Paid");
}

#[test]
fn a_decimal_string_is_pointed_to_formats() {
    let document =
        DOCUMENT.replace("type: number, format: decimal", "type: string, format: decimal");
    for (options, is_reported) in [("", true), ("formats.decimal = 'f64'", false)] {
        let folder = project("own-decimal-string", options);
        fs::write(folder.join("openapi.yaml"), &document).unwrap();
        let printed = run(&folder, "generate", 0);
        assert_eq!(printed.contains("with `[formats]`"), is_reported, "{printed}");
    }
}

#[test]
fn a_decimal_limit_that_is_a_printed_double_only_accepts_more() {
    for (limit, expected) in [
        ("maximum: 99.989999999999995, default: 99.99", "99.99"),
        ("minimum: 0.10000000000000001, default: 0.1", "0.1"),
        ("minimum: -99.989999999999995", "-99.99"),
        ("minimum: 99.989999999999995", "99.989999999999995"),
        ("maximum: 0.10000000000000001", "0.10000000000000001"),
        ("exclusiveMaximum: 99.989999999999995", "99.989999999999995"),
        ("maximum: 99.989999999999999", "99.989999999999999"),
        ("minimum: 0.30000000000000004", "0.30000000000000004"),
        ("maximum: 9999999999999999.99", "9999999999999999.99"),
    ] {
        let folder = project("own-decimal-limits", "");
        let document = DOCUMENT.replace("format: decimal", &format!("format: decimal, {limit}"));
        fs::write(folder.join("openapi.yaml"), document).unwrap();
        let printed = run(&folder, "generate", 0);
        assert!(!printed.contains("CP1140"), "{limit}\n{printed}");

        let types = fs::read_to_string(folder.join("src/types.rs")).unwrap();
        let words = types.split(|letter: char| !letter.is_ascii_digit() && !".-".contains(letter));
        let numbers = words.map(|word| word.trim_end_matches('.'));
        let longest =
            numbers.filter(|word| word.matches('.').count() == 1).max_by_key(|word| word.len());
        assert_eq!(longest, Some(expected), "{limit}\n{types}");
    }
}

#[test]
fn the_short_form_of_a_decimal_limit_changes_no_type() {
    let folder = project("own-decimal-enum", "");
    let keywords = "format: decimal, maximum: 99.989999999999995, enum: [1, 99.99], default: 99.99";
    fs::write(folder.join("openapi.yaml"), DOCUMENT.replace("format: decimal", keywords)).unwrap();
    assert!(run(&folder, "generate", 0).contains("CP1140"));

    let types = fs::read_to_string(folder.join("src/types.rs")).unwrap();
    assert!(types.contains("N1 = 1,") && !types.contains("N99_99"), "{types}");
}

#[test]
fn wrong_choices_are_refused() {
    let cases = [
        (
            "[dependencies]\ndb = '1'\ntolerant = true",
            "`tolerant` in `[dependencies]` must be a version or a table",
        ),
        ("[dependencies]\nonly = 'client'", "move it above the first table"),
        ("format.decimal = 'f64'", "unknown field `format`"),
        (
            "schemas.Order.derives = ['Eq']",
            "unknown field `derives`, expected one of `type`, `via`, `derive`",
        ),
        ("formats.decimal = 7", "expected the path of a Rust type, or a table"),
        (
            "formats.decimal = { type = 'f64', via = 'json' }",
            "unknown variant `json`, expected `serde`",
        ),
        ("formats.decimal = { type = 'f64', attribute = '#[a]' }", "doesn't support `derive` or"),
        ("schemas.Order.attribute = 'repr(C)'", "invalid attribute `repr(C)` for the `Order`"),
        ("schemas.Order.attribute = '#[a] struct B;'", "invalid attribute"),
        ("schemas.Order.attribute = '#![a]'", "invalid attribute"),
        ("schemas.Order.attribute = ''", "invalid attribute"),
        ("schemas.Ordre.attribute = '#[a]'", "no schema `Ordre`"),
        ("schemas.Name.attribute = '#[a]'", "`Name` is an alias of another type"),
        ("client = 'progenitor'\nschemas.Order.attribute = '#[a]'", "`schemas` has no effect"),
        ("formats.decimal.derive = 'Eq'", "`decimal` in `[formats]` requires `type`"),
        ("schemas.Order.via = 'serde'", "`Order` in `[schemas]` sets `via` without `type`"),
        ("formats.decimal = 'a::B<'", "`a::B<` is not a valid path to a Rust type"),
        ("formats.decimal = 'Decimal'", "`Decimal` must start with its crate's name"),
        ("formats.decimal = 'exact::Decimal'", "the `exact` crate, which is not a dependency"),
        ("formats.decimal = 'crate::Decimal'", "points into the generated crate"),
        ("derive = 'Eq, Hash'", "`Eq, Hash` is not a valid path to a derive macro"),
        (
            "formats.decimel = 'f64'",
            "no string or number in the generated code uses `format: decimel`",
        ),
        ("schemas.Ordre = 'u8'", "no schema `Ordre`"),
        ("schemas.order.derive = 'Eq'", "no schema `order`; did you mean `Order`?"),
        ("schemas.Name.derive = 'Eq'", "`Name` is an alias of another type"),
        ("schemas.Order = { type = 'u8', derive = 'Eq' }", "`Order` is an alias of another type"),
        ("schemas.User = 'u8'", "different types in requests and responses"),
        ("schemas.Cat = 'u8'", "it is a variant of `Pet`"),
        ("formats.date-time = 'String'", "the stream items in `watch` cannot use a custom type"),
        (
            "client = 'progenitor'\nschemas.Order = 'u8'",
            "`schemas` has no effect on progenitor-style clients",
        ),
    ];
    for (options, message) in cases {
        let folder = project("own-wrong", options);
        let output = run(&folder, "generate", 2);
        assert!(output.contains(message), "{options}: {output}");
        assert!(!folder.join("src").exists(), "{options}");
    }
}
