//! Generated code, the mock, `conform` and the check of defaults give the same verdicts on one
//! table of values.

mod generated;
mod table;

use std::fmt::Write as _;
use std::path::Path;

use axum::body::Body;
use axum::http::Request;
use counterpart_build::{LoadedDocument, Severity};
use counterpart_conform::http::Document;
use counterpart_conform::{Side, Validator};
use counterpart_mock::Mock;
use counterpart_model::{Content, Presence, Shape};
use counterpart_test_support::random::sample_within;
use serde_json::{Map, Value, json};

use table::{Case, Row, own_rows, suite_rows};

impl Row {
    /// A document whose only operation takes a `Holder` with these properties.
    fn document(&self, properties: &Value, required: &[&str]) -> String {
        let mut thing = self.schema.clone();
        if let Some(members) = thing.as_object_mut() {
            members.entry("$id").or_insert_with(|| json!("https://schemas.example/thing"));
        }
        let content =
            json!({ "application/json": { "schema": { "$ref": "#/components/schemas/Holder" } } });
        let operation = json!({
            "operationId": "hold",
            "requestBody": { "required": true, "content": content },
            "responses": { "204": { "description": "Valid." } },
        });
        let holder = json!({ "type": "object", "required": required, "properties": properties });
        let document = json!({
            "openapi": "3.1.0",
            "info": { "title": "Agreement", "version": "1.0.0" },
            "paths": { "/": { "post": operation } },
            "components": { "schemas": { "Thing": thing, "Holder": holder } },
        });
        document.to_string()
    }

    /// The document for the [bodies](Case::body) of the cases.
    fn with_value(&self) -> String {
        self.document(&json!({ "value": { "$ref": THING } }), &["value"])
    }

    /// A document with a property for each case, which has the value as its default.
    fn with_defaults(&self) -> String {
        let property = |(index, case): (usize, &Case)| {
            (index.to_string(), json!({ "$ref": THING, "default": case.value }))
        };
        self.document(
            &self.cases.iter().enumerate().map(property).collect::<Map<_, _>>().into(),
            &[],
        )
    }

    fn name(&self) -> String {
        self.title.clone().unwrap_or_else(|| self.schema.to_string())
    }
}

const THING: &str = "#/components/schemas/Thing";

impl Case {
    fn body(&self) -> Value {
        json!({ "value": self.value })
    }
}

fn load(text: &str) -> Option<LoadedDocument> {
    LoadedDocument::open("openapi.json", &|path: &Path| {
        if path.ends_with("openapi.json") {
            Ok(text.as_bytes().to_vec())
        } else {
            Err(std::io::ErrorKind::NotFound.into())
        }
    })
    .ok()
}

/// Whether the generator enforces the whole schema. It reports remote references and a few keywords
/// instead.
fn is_supported(row: &Row) -> bool {
    load(&row.with_value()).is_some_and(|loaded| {
        loaded.diagnostics.iter().all(|one| one.severity == Severity::Warning)
    })
}

/// Our rows, and a seeded sample of the suite.
fn supported_rows() -> Vec<Row> {
    let sample = sample_within(suite_rows(), 80, |row| row.cases.len() as u64);
    own_rows().into_iter().chain(sample.into_iter().filter(is_supported)).collect()
}

fn by_table(row: &Row) -> Vec<bool> {
    row.cases.iter().map(|case| case.is_valid).collect()
}

/// The verdicts to which all others are compared.
fn by_conform(row: &Row) -> Vec<bool> {
    let (Document { contract, .. }, _) = Document::parse_with_hints(&row.with_value()).unwrap();
    let Content::Json(ty) = &contract.operations[0].body.as_ref().unwrap().media[0].content else {
        unreachable!()
    };
    let validator = Validator::new(&contract.types, Side::Request);
    row.cases.iter().map(|case| validator.check(ty, &case.body()).is_ok()).collect()
}

async fn by_mock(row: &Row) -> Vec<bool> {
    let mock = Mock::parse(&row.with_value()).unwrap();
    let mut verdicts = Vec::new();
    for case in &row.cases {
        let request = Request::post("/").header("content-type", "application/json");
        let status =
            mock.respond(request.body(Body::from(case.body().to_string())).unwrap()).await.status();
        assert!(matches!(status.as_u16(), 204 | 400), "{}: {status}", row.name());
        verdicts.push(status == 204);
    }
    verdicts
}

fn by_defaults(row: &Row) -> Vec<bool> {
    let contract = load(&row.with_defaults()).unwrap().contract;
    let holder = contract.types.iter().find(|(_, one)| one.origin.pointer.ends_with("/Holder"));
    let members = match holder.map(|(_, holder)| &holder.shape) {
        Some(Shape::Object(object)) => object.members.as_slice(),
        _ => &[],
    };
    let is_kept = |name: String| {
        members.iter().any(|member| {
            member.name.wire == name && matches!(member.presence, Presence::Defaulted(_))
        })
    };
    (0..row.cases.len()).map(|index| is_kept(index.to_string())).collect()
}

/// A line for each case on which the verdicts differ from the expected ones.
fn differences(row: &Row, verdicts: &[bool], expected: &[bool]) -> String {
    assert_eq!(verdicts.len(), row.cases.len());
    let mut lines = String::new();
    for ((case, verdict), expected) in row.cases.iter().zip(verdicts).zip(expected) {
        if verdict != expected {
            writeln!(
                lines,
                "{} {} ({})",
                if *verdict { "accepts" } else { "rejects" },
                case.value,
                row.name()
            )
            .unwrap();
        }
    }
    lines
}

fn differences_from_table(row: &Row) -> String {
    differences(row, &by_conform(row), &by_table(row))
}

#[test]
fn conform_agrees_with_our_rows() {
    for row in own_rows() {
        assert!(is_supported(&row), "{}", row.schema);
        assert_eq!(differences_from_table(&row), "");
    }
}

#[test]
fn conform_agrees_with_the_suite() {
    let mut rows = suite_rows();
    if rows.is_empty() {
        return;
    }
    rows.retain(is_supported);
    let found: String = rows.iter().map(differences_from_table).collect();
    assert!(found.lines().all(|line| line.starts_with("rejects")), "{found}");
    // Expected differences: schemas with keywords for objects or arrays, but without `type`; one
    // with its own vocabulary.
    let cases: usize = rows.iter().map(|row| row.cases.len()).sum();
    assert_eq!((cases, found.lines().count()), (1088, 24), "{found}");
}

#[tokio::test]
async fn the_mock_agrees_with_conform() {
    let mut found = String::new();
    for row in supported_rows() {
        found += &differences(&row, &by_mock(&row).await, &by_conform(&row));
    }
    assert!(found.is_empty(), "{found}");
}

#[test]
fn the_check_of_defaults_agrees_with_conform() {
    // Within a default, a schema with `properties` and without `type` allows other values than
    // objects. Its struct does not.
    let as_in_table = ["ref: root pointer ref", "ref: simple URN base URI with $ref via the URN"];
    let mut found = String::new();
    for row in supported_rows() {
        let expected = if as_in_table.contains(&row.name().as_str()) {
            by_table(&row)
        } else {
            by_conform(&row)
        };
        found += &differences(&row, &by_defaults(&row), &expected);
    }
    assert!(found.is_empty(), "{found}");
}
