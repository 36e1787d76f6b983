//! An OpenAPI document as plain JSON. Only the loader is shared with the generator, so that errors
//! in lowering are found.

use std::path::Path;

use counterpart_diagnostic::{Diagnostics, Sources};
use counterpart_document::load::{self, Format, Kind, Node};
use serde_json::{Map, Number, Value};

#[derive(Debug, Clone)]
pub struct Document(Value);

impl Document {
    /// The document of one of this repository's contracts.
    ///
    /// # Panics
    ///
    /// If it cannot be read.
    pub fn of_contract(name: &str) -> Self {
        let file = Path::new(env!("CARGO_MANIFEST_DIR"))
            .join("../../../contracts")
            .join(name)
            .join("openapi.yaml");
        let text = std::fs::read_to_string(&file);
        Self::parse(&text.unwrap_or_else(|error| panic!("{}: {error}", file.display())))
    }

    /// Parses a document.
    ///
    /// # Panics
    ///
    /// If it has a syntax error.
    pub fn parse(text: &str) -> Self {
        let mut sources = Sources::default();
        let mut diagnostics = Diagnostics::default();
        let id = sources.add("openapi.yaml", text);
        let source = sources.get(id);
        let document =
            load::parse(id, source, Format::of(source.name(), source.text()), &mut diagnostics);
        let document = document.unwrap_or_else(|| panic!("{diagnostics:?}"));
        Self(value(document.root()))
    }

    pub fn value(&self) -> &Value {
        &self.0
    }

    /// The names of all component schemas.
    pub fn schemas(&self) -> Vec<&str> {
        let schemas = self.0.pointer("/components/schemas").and_then(Value::as_object);
        schemas.into_iter().flat_map(|schemas| schemas.keys().map(String::as_str)).collect()
    }

    /// The component schema of this name.
    pub fn schema(&self, name: &str) -> &Value {
        self.at(&format!("#/components/schemas/{name}"))
    }

    /// The target of a `$ref`.
    ///
    /// # Panics
    ///
    /// If there is none.
    pub fn at(&self, reference: &str) -> &Value {
        let found = reference.strip_prefix('#').and_then(|pointer| self.0.pointer(pointer));
        found.unwrap_or_else(|| panic!("`{reference}` leads nowhere"))
    }

    /// A copy of the document with another value at this JSON pointer.
    ///
    /// # Panics
    ///
    /// If the document has no such place.
    #[must_use]
    pub fn with(&self, pointer: &str, value: Value) -> Self {
        let mut document = self.clone();
        *document.0.pointer_mut(pointer).unwrap_or_else(|| panic!("`{pointer}` leads nowhere")) =
            value;
        document
    }
}

fn value(node: Node<'_>) -> Value {
    match node.kind() {
        Kind::Null => Value::Null,
        Kind::Bool(value) => Value::Bool(value),
        Kind::Number(text) => text.parse::<Number>().map_or(Value::Null, Value::Number),
        Kind::String(text) => Value::String(text.to_owned()),
        Kind::Array => Value::Array(node.items().map(value).collect()),
        Kind::Object => {
            let members =
                node.members().map(|member| (member.name.to_owned(), value(member.value)));
            Value::Object(members.collect::<Map<_, _>>())
        }
    }
}
