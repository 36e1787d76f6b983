//! The block of a provider, and its checks against what the provider publishes.

use counterpart_secret_names::is_secret_name;
use counterpart_yaml::{Entry, Node, Problem, Severity, Value as Yaml};
use jsonschema::error::ValidationErrorKind;
use plugin::types::{self, TargetBlock};
use serde_json::Value as Json;

use crate::secrets::Secrets;

/// `target.<provider>`. Only the provider knows the meaning of its keys.
#[derive(Clone)]
pub(crate) struct Block {
    pub(crate) provider: String,
    node: Node,
}

impl Block {
    pub(super) fn new(entry: &Entry) -> Self {
        let mut node = entry.node.clone();
        if node.value == Yaml::Null {
            node.value = Yaml::Map(Vec::new());
        }
        Self { provider: entry.name.clone(), node }
    }

    /// The block as JSON, so that providers need no YAML parser.
    pub(crate) fn to_target(&self) -> TargetBlock {
        TargetBlock { media_type: "application/json".to_owned(), content: self.node.to_json().to_string().into_bytes() }
    }

    /// Checks the block against the provider's schema. Messages contain no values of the block.
    ///
    /// # Errors
    ///
    /// If the schema itself is invalid.
    pub(crate) fn check(&self, schema: &Json) -> Result<Vec<Problem>, String> {
        let validator = jsonschema::validator_for(schema).map_err(|error| error.to_string())?;
        let block = self.node.to_json();
        let mut problems = Vec::new();
        for error in validator.iter_errors(&block) {
            let path = error.instance_path().as_str();
            match error.kind() {
                ValidationErrorKind::AdditionalProperties { unexpected } => {
                    problems.extend(unexpected.iter().map(|name| self.unknown_key(path, name)));
                }
                _ => problems.push(Problem::error(self.node.locate(path), error.masked_with("the value").to_string())),
            }
        }
        Ok(problems)
    }

    fn unknown_key(&self, path: &str, name: &str) -> Problem {
        let pointer = format!("{path}/{}", name.replace('~', "~0").replace('/', "~1"));
        let message = format!("the provider `{}` has no setting `{name}`", self.provider);
        Problem::error(self.node.locate(&pointer), message)
    }

    /// A problem that the provider has found, at its position in the file.
    pub(crate) fn problem(&self, found: &types::Problem) -> Problem {
        let is_warning = found.severity() == types::problem::Severity::Warning;
        let severity = if is_warning { Severity::Warning } else { Severity::Error };
        Problem { at: self.node.locate(&found.path), severity, message: found.message.clone() }
    }

    /// Adds the secrets in the block: strings that the schema marks with `writeOnly`, and those with names of secrets.
    pub(crate) fn collect_secrets(&self, schema: &Json, secrets: &mut Secrets) {
        collect(&self.node, schema, false, secrets);
    }
}

fn collect(node: &Node, schema: &Json, is_secret: bool, secrets: &mut Secrets) {
    let is_secret = is_secret || schema["writeOnly"] == true || schema["format"] == "password";
    match &node.value {
        Yaml::Text(text) if is_secret => secrets.add(text),
        Yaml::Number(number) if is_secret => secrets.add(&number.to_string()),
        Yaml::List(items) => items.iter().for_each(|item| collect(item, &schema["items"], is_secret, secrets)),
        Yaml::Map(entries) => {
            for entry in entries {
                let is_secret = is_secret || names_secret(&entry.name);
                collect(&entry.node, &schema["properties"][&entry.name], is_secret, secrets);
            }
        }
        _ => {}
    }
}

/// Users also mark settings as private, as in `private_pem`. In logs that word is too common to be redacted.
fn names_secret(name: &str) -> bool {
    is_secret_name(name) || name.to_ascii_lowercase().contains("private")
}
