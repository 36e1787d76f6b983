//! Secrets from outside the file: `!env NAME` and `!file PATH`.

use std::path::Path;

use counterpart_secret_names::looks_like_reference;
use counterpart_yaml::{External, Node, Position, Problem, Severity, Tagged, Value as Yaml};

#[derive(Debug, Clone)]
pub(super) struct Reference {
    pub(super) at: Position,
    source: External,
}

/// All references of a file, sorted by position.
pub(super) struct References(Vec<Reference>);

impl References {
    pub(super) fn new(tagged: Vec<Tagged>, problems: &mut Vec<Problem>) -> Self {
        let mut references = Vec::new();
        for scalar in tagged {
            let at = scalar.at;
            match External::new(scalar) {
                Ok(source) => references.push(Reference { at, source }),
                Err(problem) => problems.push(problem),
            }
        }
        references.sort_by_key(|reference| reference.at);
        Self(references)
    }

    pub(super) fn at(&self, at: Position) -> Option<&Reference> {
        self.0
            .binary_search_by_key(&at, |reference| reference.at)
            .ok()
            .and_then(|index| self.0.get(index))
    }

    /// Reports the references that are not values in these settings of providers.
    pub(super) fn confine<'n>(
        &self,
        settings: impl Iterator<Item = &'n Node>,
        problems: &mut Vec<Problem>,
    ) {
        let mut allowed: Vec<Position> =
            settings.flat_map(scalars).map(|scalar| scalar.at).collect();
        allowed.sort();
        let misplaced =
            self.0.iter().filter(|reference| allowed.binary_search(&reference.at).is_err());
        let message = "`!env` and `!file` are only allowed as values under `target.<provider>` and \
                       `settings`";
        problems.extend(misplaced.map(|reference| Problem::error(reference.at, message)));
    }
}

impl Reference {
    pub(super) fn read(&self, folder: &Path) -> Result<String, Problem> {
        self.source.read(folder).map_err(|reason| Problem::error(self.at, reason))
    }

    /// The value, if it is available. A pipe is not read, since that could block, and works only
    /// once.
    pub(super) fn peek(&self, folder: &Path) -> Option<String> {
        match &self.source {
            External::File(path) if !folder.join(path).is_file() => None,
            _ => self.read(folder).ok(),
        }
    }
}

/// Warns about text that other programs would replace by a variable. The message omits it, since it
/// can be a password.
pub(super) fn look_alikes(node: &Node) -> Vec<Problem> {
    let message = "this looks like a reference, but will be used literally; to pass a secret to a \
                   provider, write `!env NAME` or `!file PATH` without quotes";
    let is_suspect =
        |node: &&Node| matches!(&node.value, Yaml::Text(text) if looks_like_reference(text));
    let found = scalars(node).into_iter().filter(is_suspect);
    found
        .map(|node| Problem {
            at: node.at,
            severity: Severity::Warning,
            message: message.to_owned(),
        })
        .collect()
}

/// All values that are neither lists nor mappings.
pub(super) fn scalars(node: &Node) -> Vec<&Node> {
    match &node.value {
        Yaml::List(items) => items.iter().flat_map(scalars).collect(),
        Yaml::Map(entries) => entries.iter().flat_map(|entry| scalars(&entry.node)).collect(),
        _ => vec![node],
    }
}
