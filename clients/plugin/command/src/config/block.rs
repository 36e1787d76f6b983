//! The settings of a provider for one environment, and their checks against what the provider
//! publishes.

use std::path::Path;
use std::sync::OnceLock;

use counterpart_core::formats::json_pointer;
use counterpart_secret_names::{
    UNEXPANDED_SECRET, has_reference_as_password, looks_like_reference,
};
use counterpart_yaml::{Entry, Node, Position, Problem, Severity, Value as Yaml};
use jsonschema::error::ValidationErrorKind;
use plugin::types::{self, TargetBlock};
use serde_json::Value as Json;

use super::marks::{collect_secrets, find_secrets};
use super::references::{Reference, References, scalars};
use crate::secrets::Secrets;

/// `target.<provider>`, with the `settings` of a preset and an environment. Only the provider knows
/// the meaning of its keys.
#[derive(Clone)]
pub(crate) struct Block {
    pub(crate) provider: String,
    node: Node,
    /// Sorted by position.
    references: Vec<Reference>,
    /// The value of each reference. It is read once, so that what was checked is also what is
    /// planned.
    values: OnceLock<Vec<Result<String, Problem>>>,
}

impl Block {
    /// Merges the layers into the provider's entry in `target`, in their order.
    pub(super) fn new<'n>(
        entry: &Entry,
        layers: impl Iterator<Item = &'n Node>,
        references: &References,
    ) -> Self {
        let mut node = entry.node.clone();
        if node.value == Yaml::Null {
            node.value = Yaml::Map(Vec::new());
        }
        layers.for_each(|layer| merge(&mut node, layer));
        let used = scalars(&node).into_iter().filter_map(|scalar| references.at(scalar.at));
        let mut references: Vec<Reference> = used.cloned().collect();
        references.sort_by_key(|reference| reference.at);
        Self { provider: entry.name.clone(), node, references, values: OnceLock::new() }
    }

    /// Reads the variables and files that the block refers to, and returns a problem for each that
    /// cannot be read.
    pub(crate) fn resolve(&self, folder: &Path, secrets: &mut Secrets) -> Vec<Problem> {
        let values = self
            .values
            .get_or_init(|| self.references.iter().map(|found| found.read(folder)).collect());
        values.iter().flatten().for_each(|value| secrets.add(value));
        values.iter().filter_map(|value| value.as_ref().err()).cloned().collect()
    }

    pub(crate) fn has_references(&self) -> bool {
        !self.references.is_empty()
    }

    /// The block must have been resolved.
    pub(crate) fn to_target(&self) -> TargetBlock {
        target_block(&self.to_json())
    }

    /// The block must have been resolved.
    pub(crate) fn to_json(&self) -> Json {
        self.resolved().to_json()
    }

    /// The block with the values of its references, if all of them happen to be available.
    pub(crate) fn peek(&self, folder: &Path) -> Option<Json> {
        let values: Option<Vec<_>> =
            self.references.iter().map(|found| found.peek(folder).map(Ok)).collect();
        Some(Self { values: OnceLock::from(values?), ..self.clone() }.to_json())
    }

    /// Like [`Self::peek`], with an empty text for each value that is not available.
    pub(crate) fn peek_available(&self, folder: &Path) -> Json {
        self.with_available(folder).to_json()
    }

    fn with_available(&self, folder: &Path) -> Node {
        let values = self.references.iter().map(|found| Ok(found.peek(folder).unwrap_or_default()));
        Self { values: OnceLock::from(values.collect::<Vec<_>>()), ..self.clone() }.resolved()
    }

    /// The JSON pointers of the references.
    pub(crate) fn reference_paths(&self) -> Vec<String> {
        self.paths_below(&self.node, "").into_iter().map(|(path, _)| path).collect()
    }

    /// The values of those references that are available, by their JSON pointers.
    pub(crate) fn reference_values(&self, folder: &Path) -> Json {
        let values = self.paths_below(&self.node, "").into_iter().filter_map(|(path, at)| {
            let peek = || self.references.iter().find(|found| found.at == at)?.peek(folder);
            Some((path, Json::String(self.value(at).map(str::to_owned).or_else(peek)?)))
        });
        Json::Object(values.collect())
    }

    fn paths_below(&self, node: &Node, path: &str) -> Vec<(String, Position)> {
        let below = |token: String, node: &Node| self.paths_below(node, &format!("{path}/{token}"));
        match &node.value {
            Yaml::List(items) => items
                .iter()
                .enumerate()
                .flat_map(|(index, item)| below(index.to_string(), item))
                .collect(),
            Yaml::Map(entries) => entries
                .iter()
                .flat_map(|entry| below(json_pointer::escape(&entry.name), &entry.node))
                .collect(),
            _ if self.is_reference(node.at) => vec![(path.to_owned(), node.at)],
            _ => Vec::new(),
        }
    }

    /// The block with the values of the references that have been read.
    fn resolved(&self) -> Node {
        let mut node = self.node.clone();
        self.insert_values(&mut node);
        node
    }

    fn insert_values(&self, node: &mut Node) {
        match &mut node.value {
            Yaml::List(items) => items.iter_mut().for_each(|item| self.insert_values(item)),
            Yaml::Map(entries) => {
                entries.iter_mut().for_each(|entry| self.insert_values(&mut entry.node));
            }
            value if self.is_reference(node.at) => {
                *value = Yaml::Text(self.value(node.at).unwrap_or("").to_owned());
            }
            _ => {}
        }
    }

    fn is_reference(&self, at: Position) -> bool {
        self.references.binary_search_by_key(&at, |reference| reference.at).is_ok()
    }

    fn value(&self, at: Position) -> Option<&str> {
        let index = self.references.binary_search_by_key(&at, |reference| reference.at).ok()?;
        self.values.get()?.get(index)?.as_deref().ok()
    }

    /// Checks the block against the provider's schema, except for references that have not been
    /// read. Messages contain no values of the block.
    ///
    /// # Errors
    ///
    /// If the schema itself is invalid.
    pub(crate) fn check(&self, schema: &Json) -> Result<Vec<Problem>, String> {
        let validator = jsonschema::validator_for(schema).map_err(|error| error.to_string())?;
        let block = self.resolved().to_json();
        let mut problems = Vec::new();
        for error in validator.iter_errors(&block) {
            let path = error.instance_path().as_str();
            let at = self.node.locate(path);
            let message = error.masked_with("the value").to_string();
            match error.kind() {
                ValidationErrorKind::AdditionalProperties { unexpected } => {
                    problems.extend(unexpected.iter().map(|name| self.unknown_key(path, name)));
                }
                ValidationErrorKind::Type { .. } if self.is_reference(at) => {
                    problems.push(Problem::error(
                        at,
                        format!("{message}; `!env` and `!file` always produce strings"),
                    ));
                }
                ValidationErrorKind::Type { .. }
                    if message.contains("\"string\"") && error.instance().is_number() =>
                {
                    problems
                        .push(Problem::error(at, format!("{message}; put the number in quotes")));
                }
                _ if self.depends_on_unread(&block, path) => {}
                _ => problems.push(Problem::error(at, message)),
            }
        }
        Ok(problems)
    }

    /// Whether the value at a path is, or contains, a reference whose value is unknown.
    fn depends_on_unread(&self, block: &Json, path: &str) -> bool {
        let is_unread = |at| self.is_reference(at) && self.value(at).is_none();
        let inside = |token: String| self.depends_on_unread(block, &format!("{path}/{token}"));
        match block.pointer(path) {
            Some(Json::Object(entries)) => {
                entries.keys().map(|name| json_pointer::escape(name)).any(inside)
            }
            Some(Json::Array(items)) => (0..items.len()).map(|index| index.to_string()).any(inside),
            _ => is_unread(self.node.locate(path)),
        }
    }

    fn unknown_key(&self, path: &str, name: &str) -> Problem {
        let message = format!("the provider `{}` has no setting `{name}`", self.provider);
        Problem::error(self.node.locate(&format!("{path}/{}", json_pointer::escape(name))), message)
    }

    /// A problem that the provider has found, at its position in the file.
    pub(crate) fn problem(&self, found: &types::Problem) -> Problem {
        let is_warning = found.severity() == types::problem::Severity::Warning;
        let severity = if is_warning { Severity::Warning } else { Severity::Error };
        Problem { at: self.node.locate(&found.path), severity, message: found.message.clone() }
    }

    /// Returns an error for each secret such as `${PASSWORD}`. A plan would hide that mistake.
    pub(crate) fn unexpanded_secrets(&self, schema: &Json) -> Vec<Problem> {
        let secrets = find_secrets(&self.node, schema);
        let is_mistake = |node: &&Node| {
            let Yaml::Text(text) = &node.value else { return false };
            let is_secret = secrets.iter().any(|it| it.at == node.at);
            !self.is_reference(node.at)
                && (has_reference_as_password(text) || is_secret && looks_like_reference(text))
        };
        let mistakes = scalars(&self.node).into_iter().filter(is_mistake);
        mistakes.map(|node| Problem::error(node.at, UNEXPANDED_SECRET)).collect()
    }

    /// The secrets to hide in outputs. Coming from `!env` or `!file` isn't enough for that, since a
    /// region or a host name can come from there too.
    pub(crate) fn secrets_in_outputs(&self, folder: &Path, schema: &Json) -> Secrets {
        let mut secrets = Secrets::default();
        collect_secrets(&self.with_available(folder), schema, &mut secrets);
        secrets
    }

    /// Adds the secrets in the block, and those of its references that happen to be available.
    pub(crate) fn collect_secrets(&self, folder: &Path, schema: &Json, secrets: &mut Secrets) {
        collect_secrets(&self.resolved(), schema, secrets);
        self.references
            .iter()
            .filter_map(|found| found.peek(folder))
            .for_each(|value| secrets.add(&value));
    }
}

/// Settings are sent as JSON, so that providers need no YAML parser.
pub(crate) fn target_block(settings: &Json) -> TargetBlock {
    TargetBlock {
        media_type: "application/json".to_owned(),
        content: settings.to_string().into_bytes(),
    }
}

/// JSON Merge Patch (RFC 7396), but each value keeps its position in the file.
fn merge(base: &mut Node, patch: &Node) {
    let Yaml::Map(changes) = &patch.value else { return base.clone_from(patch) };
    let mut entries = match std::mem::replace(&mut base.value, Yaml::Null) {
        Yaml::Map(entries) => entries,
        _ => Vec::new(),
    };
    for change in changes {
        let present = entries
            .iter()
            .position(|entry| entry.name == change.name)
            .map(|index| entries.remove(index));
        if change.node.value != Yaml::Null {
            let mut node =
                present.map_or(Node { at: change.at, value: Yaml::Null }, |entry| entry.node);
            merge(&mut node, &change.node);
            entries.push(Entry { name: change.name.clone(), at: change.at, node });
        }
    }
    *base = Node { at: patch.at, value: Yaml::Map(entries) };
}
