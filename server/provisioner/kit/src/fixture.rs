//! The resource type that the kit works with, as its author describes it.

use std::path::Path;

use counterpart_conform::http::Document;
use counterpart_model::{Content, Type};
use counterpart_secret_names::is_secret_name;
use counterpart_yaml::ReadOptions;
use serde::Deserialize;
use serde_json::{Map, Value, json};

/// The settings of the reference provisioner's directories.
const DEFAULT: &str = include_str!("../directory.yaml");

/// Settings and hooks for the checks.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields, expecting = "an object with `kind`, `type`, `good` and `second`")]
pub(crate) struct Fixture {
    pub(crate) kind: String,
    #[serde(rename = "type")]
    pub(crate) resource_type: String,
    #[serde(default = "default_environment")]
    pub(crate) environment: String,
    /// For a provisioner that only accepts certain environments.
    #[serde(rename = "second-environment")]
    second_environment: Option<String>,
    /// Settings with which a resource can be created.
    pub(crate) good: Map<String, Value>,
    /// Other settings, to which the resource can be changed.
    pub(crate) second: Map<String, Value>,
    /// Valid JSON with which the work fails.
    pub(crate) failing: Option<Map<String, Value>>,
    /// Settings with a value that the system does not accept, so that a plan can foresee the
    /// failure.
    pub(crate) refused: Option<Map<String, Value>>,
    /// Names of outputs that are secrets.
    #[serde(default)]
    pub(crate) sensitive: Vec<String>,
    pub(crate) outputs: Option<Outputs>,
    #[serde(default)]
    pub(crate) hooks: Hooks,
}

fn default_environment() -> String {
    "conformance".to_owned()
}

/// Shell commands. Each returns when its work is complete.
#[derive(Debug, Default, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
pub(crate) struct Hooks {
    pub(crate) restart: Option<String>,
    pub(crate) stop_backend: Option<String>,
    pub(crate) start_backend: Option<String>,
}

/// The schema of the outputs.
#[derive(Debug, Deserialize)]
#[serde(try_from = "Value")]
pub(crate) struct Outputs {
    pub(crate) document: Document,
}

impl TryFrom<Value> for Outputs {
    type Error = String;

    /// The schema becomes a response of a small document, which the toolkit can read.
    fn try_from(schema: Value) -> Result<Self, String> {
        let content = json!({ "application/json": { "schema": schema } });
        let responses = json!({ "200": { "description": "Outputs.", "content": content } });
        let document = json!({
            "openapi": "3.1.0",
            "info": { "title": "Outputs", "version": "1.0.0" },
            "paths": { "/outputs": { "get": { "operationId": "outputs", "responses": responses } } },
        });
        let outputs = Self { document: Document::parse_with_hints(&document.to_string())?.0 };
        if outputs.ty().is_some() {
            Ok(outputs)
        } else {
            Err("`outputs` is not a supported schema".to_owned())
        }
    }
}

impl Outputs {
    pub(crate) fn ty(&self) -> Option<&Type> {
        let response = self.document.contract.operations.first()?.responses.first()?;
        match &response.media.first()?.content {
            Content::Json(ty) => Some(ty),
            _ => None,
        }
    }
}

impl Fixture {
    /// The fixture for directories of `counterpart-provisioner serve`.
    pub(crate) fn directory() -> Result<Self, String> {
        Self::parse(DEFAULT)
    }

    /// Reads a fixture from a YAML file.
    pub(crate) fn read(path: &Path) -> Result<Self, String> {
        let text = counterpart_files::read_text(path)
            .map_err(|error| format!("`{}`: {error}", path.display()))?;
        Self::parse(&text).map_err(|error| format!("`{}`: {error}", path.display()))
    }

    /// The kind and the type of the resources.
    pub(crate) fn pair(&self) -> (&str, &str) {
        (&self.kind, &self.resource_type)
    }

    fn parse(text: &str) -> Result<Self, String> {
        let mut problems = Vec::new();
        let node = ReadOptions::default().read(text, &mut problems);
        if let Some(problem) = problems.first() {
            return Err(problem.to_string());
        }
        let value = node.map_or_default(|node| node.to_json());
        serde_path_to_error::deserialize(value).map_err(|error| error.to_string())
    }

    pub(crate) fn second_environment(&self) -> String {
        let stated = self.second_environment.clone().filter(|second| *second != self.environment);
        stated.unwrap_or_else(|| format!("{}-2", self.environment))
    }

    /// Values of settings whose names suggest that they are secret, at any depth.
    pub(crate) fn secrets(&self) -> Vec<&str> {
        let settings =
            [&self.good, &self.second].into_iter().chain(&self.failing).chain(&self.refused);
        settings.flatten().flat_map(|(name, value)| secrets_in(name, value)).collect()
    }
}

fn secrets_in<'v>(path: &str, value: &'v Value) -> Vec<&'v str> {
    match value {
        // Reports are often published, and the author has the fixture, so every kind of key is
        // hidden.
        Value::String(text) if is_secret_name(path) || path.to_lowercase().contains("key") => {
            vec![text]
        }
        Value::Array(items) => items.iter().flat_map(|item| secrets_in(path, item)).collect(),
        Value::Object(properties) => properties
            .iter()
            .flat_map(|(name, value)| secrets_in(&format!("{path}.{name}"), value))
            .collect(),
        _ => Vec::new(),
    }
}
