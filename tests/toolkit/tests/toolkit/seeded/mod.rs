//! A contract with random schemas and error responses, and tests for the crate that is generated
//! from it.
//!
//! - A valid value that is decoded and encoded keeps every declared property and its variant.
//! - A valid value of a random schema returns from a server, except for the properties that a
//!   warning names.
//! - An error status is never `Ok`.
//! - A server rejects requests with documented responses, or generation warns.

mod echoes;
mod refusals;
mod statuses;
mod unions;

use std::path::Path;

use counterpart_build::write::File;
use counterpart_build::{Build, Layout, Product};
use counterpart_test_support::random::{Random, sample_or_all, seed};
use serde_json::{Map, Value, json};

/// The document, and the code that tests it.
#[derive(Default)]
pub(crate) struct Seeded {
    paths: Map<String, Value>,
    schemas: Map<String, Value>,
    /// Statements of a test.
    checks: Vec<String>,
    /// The methods of the server's trait.
    handlers: Vec<String>,
    /// Operations that respond with their request body, each with a valid one.
    echoes: Vec<(String, Value)>,
    /// The properties that the schemas of these bodies require.
    required: Vec<String>,
}

impl Seeded {
    pub(crate) fn new() -> Self {
        let mut seeded = Self::default();
        let mut random = Random::new(seed());
        for number in 0..sample_or_all(16, 200) {
            unions::add(&mut seeded, number, &mut random);
            statuses::add(&mut seeded, number, &mut random);
        }
        for number in 0..sample_or_all(32, 200) {
            refusals::add(&mut seeded, number, &mut random);
        }
        for number in 0..sample_or_all(12, 200) {
            echoes::add(&mut seeded, number, &mut random);
        }
        seeded
    }

    pub(crate) fn files(&self, layout: Layout) -> Vec<File> {
        let product = self.generate(&self.paths, layout);
        let mut others = product.diagnostics.iter().filter(|found| {
            !matches!(
                found.code.id,
                "CP1169" | "CP1170" | "CP2021" | "CP2026" | "CP2901" | "CP2908"
            )
        });
        assert_eq!(others.next(), None);
        product.files
    }

    /// The source of the crate's test.
    pub(crate) fn test(&self) -> String {
        let source = include_str!("../../../constructs/seeded.rs");
        let echo = |(name, body): &(String, Value)| format!("({name:?}, {:?}),", body.to_string());
        source
            .replace("// echoes", &self.echoes.iter().map(echo).collect::<Vec<_>>().join("\n"))
            .replace("// handlers", &self.handlers.join("\n"))
            .replace("// checks", &self.checks.join("\n"))
    }

    /// Checks the responses that the crate's test has recorded in its folder.
    pub(crate) fn check_responses(&self, folder: &Path) {
        let recorded = |name: &str| std::fs::read_to_string(folder.join(name)).unwrap();
        refusals::check(self, &recorded("refusals.tsv"));
        echoes::check(self, &recorded("echoes.tsv"));
    }

    fn generate(&self, paths: &Map<String, Value>, layout: Layout) -> Product {
        let document = json!({
            "openapi": "3.1.0",
            "info": { "title": "Seeded", "version": "1.0.0" },
            "paths": paths,
            "components": { "schemas": self.schemas, "securitySchemes": { "login": { "type": "http", "scheme": "bearer" } } },
        });
        let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join("seeded.json");
        std::fs::write(&path, document.to_string()).unwrap();
        let build = Build::new(path).published(Vec::new()).layout(layout);
        build.generate(&mut |_| ()).unwrap().into_product()
    }

    /// Adds an operation that only the client calls.
    fn add_call(&mut self, name: &str, responses: &Value) {
        let operation = json!({ "operationId": name, "responses": responses });
        self.paths.insert(format!("/{name}"), json!({ "get": operation }));
        self.add_handler(name);
    }

    /// Adds a handler that no request reaches.
    fn add_handler(&mut self, name: &str) {
        let stem = capitalized(name);
        self.handlers.push(format!(
            "async fn {name}(&self, _: Call, _: {stem}Request) -> {stem}Result {{ unreachable!() }}"
        ));
    }
}

fn capitalized(name: &str) -> String {
    name.get(..1).unwrap().to_uppercase() + name.get(1..).unwrap()
}

fn reference(name: &str) -> Value {
    json!({ "$ref": format!("#/components/schemas/{name}") })
}

fn json_response(schema: &Value) -> Value {
    json!({ "description": "A response.", "content": { "application/json": { "schema": schema } } })
}

/// A name without digits, which generated names could separate: `aa`, `ab`.
fn letters(number: usize) -> String {
    [number / 26, number % 26]
        .iter()
        .map(|digit| char::from(b'a' + u8::try_from(*digit).unwrap()))
        .collect()
}
