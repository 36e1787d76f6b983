//! The names of problems, and the values that `because` and the server give their properties.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

use std::path::{Path, PathBuf};

use counterpart_build::{Build, Product};

const PROBLEM: &str = "application/problem+json";

/// A response whose body requires all of these properties.
fn response(status: u16, media_type: &str, properties: &[(&str, &str)]) -> String {
    let names: Vec<&str> = properties.iter().map(|(name, _)| *name).collect();
    let all: Vec<String> = properties.iter().map(|(name, ty)| format!("{name}: {ty}")).collect();
    let schema = format!("required: [{}], properties: {{ {} }}", names.join(", "), all.join(", "));
    let content = format!("{{ '{media_type}': {{ schema: {{ type: object, {schema} }} }} }}");
    format!("'{status}': {{ description: Failed., content: {content} }}")
}

/// Writes a document with one operation that has these errors.
fn document(name: &str, version: &str, errors: &[String]) -> PathBuf {
    let text = format!(
        "openapi: 3.1.0
info: {{ title: Shop, version: {version} }}
paths:
  /orders:
    post:
      operationId: order
      parameters: [{{ name: count, in: query, schema: {{ type: integer }} }}]
      responses: {{ '204': {{ description: Done. }}, {} }}",
        errors.join(", ")
    );
    let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("{name}-{version}.yaml"));
    std::fs::write(&path, text).unwrap();
    path
}

fn generate(document: PathBuf, published: Vec<PathBuf>) -> Product {
    let build = Build::new(document).name("shop").published(published);
    let product = build.generate(&mut |_| ()).unwrap().into_product();
    assert!(!product.has_errors(), "{:?}", product.diagnostics);
    product
}

/// The text of a generated file on one line, without the marks of comments.
fn file(name: &str, error: String, path: &str) -> String {
    let files = generate(document(name, "1.0.0", &[error]), Vec::new()).files;
    let text = &files.iter().find(|file| file.path == path).unwrap().text;
    text.split_whitespace().filter(|word| *word != "///").collect::<Vec<_>>().join(" ")
}

/// The module of a problem that requires a property.
fn problem(name: &str, media_type: &str, property: (&str, &str)) -> String {
    let properties = [("code", "{ const: late }"), ("detail", "{ type: string }"), property];
    file(name, response(409, media_type, &properties), "problem.rs")
}

/// Generates a contract with the codes of each status, after a version with the `published` codes.
fn with_codes(name: &str, codes: &[(u16, &str)], published: Option<&str>) -> Product {
    let error = |&(status, codes): &(u16, &str)| {
        response(status, PROBLEM, &[("code", &format!("{{ enum: [{codes}] }}"))])
    };
    let published = published.map(|codes| document(name, "1.0.0", &[error(&(409, codes))]));
    let present = document(name, "1.1.0", &codes.iter().map(error).collect::<Vec<_>>());
    generate(present, Vec::from_iter(published))
}

/// The names that have the warning.
fn numbered(codes: &[(u16, &str)], published: Option<&str>) -> Vec<String> {
    let product = with_codes("numbered", codes, published);
    let found = product.diagnostics.iter().filter(|found| found.code.id == "CP2908");
    found.map(|found| found.message.split('`').nth(3).unwrap().to_owned()).collect()
}

#[test]
fn codes_with_the_same_end_take_as_many_segments_as_they_need() {
    for (codes, published, expected) in [
        ("/p/order/expired, /p/coupon/expired", None, "OrderExpired CouponExpired"),
        (
            "/p/card/expired, /q/card/expired, /p/pass/expired",
            None,
            "PCardExpired QCardExpired PassExpired",
        ),
        ("/card/expired, /old/card/expired", None, "CardExpired409 OldCardExpired"),
        ("/card/expired, expired", None, "CardExpired Expired409"),
        ("'urn:a:option', 'https://example.com/b#option'", None, "AOption BOption"),
        ("/p/coupon/expired, /p/card/expired", Some("/p/coupon/expired"), "Expired CardExpired"),
        (
            "/coupon/expired, /order/expired, coupon-expired",
            Some("/coupon/expired, /order/expired"),
            "CouponExpired409 OrderExpired CouponDashExpired",
        ),
    ] {
        let product = with_codes("segments", &[(409, codes)], published);
        assert!(product.diagnostics.iter().all(|found| found.code.id != "CP2908"), "{codes}");

        let problems = product.contract.unwrap().problems;
        let name = |code: &str| {
            let mut problems = problems.iter();
            problems.find(|one| one.code == code.trim_matches('\'')).unwrap().rust.as_str()
        };
        assert_eq!(codes.split(", ").map(name).collect::<Vec<_>>().join(" "), expected);
    }
}

#[test]
fn a_longer_name_for_one_code_leaves_the_numbers_of_the_others() {
    let codes = "/a/not_found, /a/NOT_FOUND, /b/not_found";
    let problems = with_codes("mixed-numbers", &[(409, codes)], None).contract.unwrap().problems;
    let name = |code: &str| problems.iter().find(|one| one.code == code).unwrap().rust.as_str();
    let names: Vec<&str> = codes.split(", ").map(name).collect();
    assert_eq!(names, ["NotFound", "NotFound2", "BNotFound"]);
}

#[test]
fn a_problem_has_no_write_only_field() {
    let text = problem("write-only", PROBLEM, ("password", "{ type: string, writeOnly: true }"));
    assert!(text.contains("pub struct") && !text.contains("password"), "{text}");
}

#[test]
fn a_number_in_a_name_causes_a_warning_until_it_is_published() {
    let two = "not_found, NOT_FOUND";
    assert_eq!(numbered(&[(409, two)], None), ["NotFound2"]);
    assert_eq!(numbered(&[(409, "expired, Expired")], None), ["Expired409"]);
    assert!(numbered(&[(409, "expired, expired2")], None).is_empty());
    assert!(numbered(&[(409, "expired"), (410, "expired")], None).is_empty());

    assert!(numbered(&[(409, two)], Some(two)).is_empty());
    assert_eq!(numbered(&[(409, &format!("{two}, notFound"))], Some(two)).len(), 1);
}

#[test]
fn because_takes_a_decimal() {
    let text = problem("decimal", PROBLEM, ("missing", "{ type: number, format: decimal }"));
    assert!(text.contains("because(detail: impl Into<String>, missing: counterpart::Decimal)"));
}

#[test]
fn the_comment_of_because_names_what_it_fills() {
    for (property, value) in [
        (("missingItems", "{ type: array, items: { type: integer } }"), "[]"),
        (("retryAt", "{ type: [string, 'null'], format: date-time }"), "null"),
        (("title", "{ type: string }"), "\"Conflict\""),
    ] {
        let text = problem("filled", PROBLEM, property);
        let comment = format!("sets these required properties: `{}` to `{value}`.", property.0);
        assert!(text.contains(&comment), "{text}");
        assert!(text.contains("because(detail: impl Into<String>)"), "{text}");
    }

    let text = problem("filled", PROBLEM, ("request_id", "{ type: string }"));
    assert!(text.contains("request_id: String)") && !text.contains("Also sets"), "{text}");
}

#[test]
fn the_type_of_a_problem_document_is_blank_if_its_schema_allows_that() {
    for (media_type, schema, value) in [
        (PROBLEM, "{ type: string }", "about:blank"),
        (PROBLEM, "{ type: [string, 'null'] }", "about:blank"),
        ("Application/Problem+JSON; charset=utf-8", "{ type: string }", "about:blank"),
        (PROBLEM, "{ type: string, maxLength: 9 }", "conflict"),
        ("application/json", "{ type: string }", "conflict"),
    ] {
        let text = problem("blank", media_type, ("type", schema));
        assert!(text.contains(&format!("`type` to `\"{value}\"`")), "{schema}: {text}");
    }

    let nested = "{ required: [type], properties: { type: { type: string } } }";
    let refusal = response(400, PROBLEM, &[("type", "{ type: string }"), ("cause", nested)]);
    let text = file("blank", refusal, "surface.rs");
    assert!(text.contains("about:blank") && text.contains("bad_request"), "{text}");
}
