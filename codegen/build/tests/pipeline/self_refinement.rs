//! Schemas that refine a reference to themselves.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

use std::path::Path;

use counterpart_build::{Build, Layout, Membership, Package, Runtime, Sides};

const PARENT: &str = "code: { type: string }, parent: REFINED";
const CHILDREN: &str = "children: { type: array, items: REFINED }";

const REQUEST: &str = "requestBody: { CONTENT }, responses: { '204': { description: A. } }";
const RESPONSE: &str = "responses: { '200': { description: A., CONTENT } }";
const ERROR: &str =
    "responses: { '204': { description: A. }, '409': { description: A., CONTENT } }";

fn client(name: &str, operation: &str, properties: &str) -> Build {
    let text = format!(
        "openapi: 3.1.0
info: {{ title: Shop, version: 1.0.0 }}
paths: {{ /a: {{ post: {{ {operation} }} }} }}
components: {{ schemas: {{ Category: {{ type: object, properties: {{ {properties} }} }} }} }}"
    );
    let text = text
        .replace("CONTENT", "content: { application/json: { schema: { SELF } } }")
        .replace("REFINED", "{ allOf: [{ SELF }, { required: [code] }] }")
        .replace("SELF", "$ref: '#/components/schemas/Category'");
    let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("refinement-{name}.yaml"));
    std::fs::write(&path, text).unwrap();

    let runtime = Runtime::Version("0.3".to_owned());
    let package = Package { name: "shop".to_owned(), runtime, membership: Membership::Plain };
    Build::new(path).layout(Layout::Crate(package)).sides(Sides::Client)
}

/// Returns the names of the types, and the diagnostics' messages.
fn generate(build: &Build) -> (Vec<String>, Vec<String>) {
    let product = build.generate(&mut |_| ()).unwrap().into_product();
    let types = product.contract.unwrap().types;
    let names = types.iter().map(|(_, definition)| definition.name.rust.clone()).collect();
    (names, product.diagnostics.iter().map(|found| found.message.clone()).collect())
}

#[test]
fn requests_and_errors_of_a_client_get_finite_types() {
    for (operation, properties, expected) in [
        (REQUEST, PARENT, "CategoryParent"),
        (ERROR, PARENT, "CategoryParent"),
        (REQUEST, CHILDREN, "CategoryChildrenItem"),
        (REQUEST, "parent: { SELF, properties: { depth: {} } }", "CategoryParent"),
        (REQUEST, "parent: { anyOf: [REFINED, { type: 'null' }] }", "CategoryParent"),
    ] {
        let (names, messages) = generate(&client("finite", operation, properties));
        assert_eq!(names, ["Category", expected], "{properties}");
        assert!(messages.is_empty(), "{messages:?}");
    }
}

#[test]
fn a_broken_reference_is_still_reported_with_finite_types() {
    let build = client("broken", REQUEST, &format!("{PARENT}, owner: {{ $ref: '#/Gone' }}"));
    assert!(build.generate(&mut |_| ()).unwrap().product().is_faulty());
}

#[test]
fn every_kind_of_crate_gets_finite_types() {
    for (build, count) in [
        (client("server", REQUEST, PARENT).sides(Sides::Server), 2),
        (client("both", REQUEST, PARENT).sides(Sides::Both), 2),
        (client("sdk", REQUEST, PARENT).sdk(), 2),
        (client("script", REQUEST, PARENT).layout(Layout::Modules), 2),
        (client("response", RESPONSE, PARENT), 2),
        (client("two", REQUEST, &format!("{PARENT}, {CHILDREN}")), 3),
    ] {
        let (names, messages) = generate(&build);
        assert_eq!(names.len(), count);
        assert!(!messages.iter().any(|text| text.contains("Category")), "{messages:?}");
    }
}

#[test]
fn diff_uses_finite_types_and_keeps_its_ids() {
    for (properties, count) in [(PARENT.to_owned(), 2), (format!("{PARENT}, {CHILDREN}"), 3)] {
        let old = client("old", RESPONSE, &properties);
        let new = client("new", RESPONSE, &properties.replace("string", "integer"));
        let report = new.diff(&old).unwrap().verdict.unwrap().report;
        assert!(report.not_compared.is_empty());
        assert_eq!(report.changes.len(), count);

        let has = |id| report.changes.iter().any(|change| change.has_id(id));
        assert!(has("response-type-changed:6e24670664cf"));
        assert!(count > 2 || has("response-type-changed:532b113fc367"));
    }
}
