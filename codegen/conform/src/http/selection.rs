//! Selects the operations of a run by patterns.

use std::collections::BTreeSet;

use counterpart_diagnostic::nearest_name;
use counterpart_diagnostic::render::escape;
use counterpart_model::{Operation, Served, wildcard};
use counterpart_values::resources::title;

use super::document::Document;
use super::hints::Hints;

/// The operations that a run may request, for [`Plan::select`](super::Plan::select). The default
/// has all.
///
/// A pattern is an `operationId`, a tag, a path, or a method and a path: `listPets`, `pets`,
/// `/pets/{id}`, `DELETE /pets/*`. A `*` matches any text, even with slashes. `tag:pets` only
/// matches tags.
#[derive(Debug, Clone, Default)]
pub struct Selection {
    /// The titles of the other operations.
    excluded: BTreeSet<String>,
}

impl Selection {
    /// Selects the operations that match a pattern of `only`, or all if it is empty, except those
    /// that match a pattern of `skip`. The hints supply the tags.
    ///
    /// Returns an error if a pattern matches nothing, since a typing error must not let a request
    /// through, or if no operation is left.
    pub fn new(
        document: &Document,
        hints: &Hints,
        only: &[String],
        skip: &[String],
    ) -> Result<Self, String> {
        let wanted = matching(document, hints, only)?;
        let unwanted = matching(document, hints, skip)?;
        let is_selected = |operation: &Operation| {
            (only.is_empty() || wanted.contains(handler(operation)))
                && !unwanted.contains(handler(operation))
        };
        let operations = &document.contract.operations;
        if !skip.is_empty() && !operations.iter().any(is_selected) {
            return Err("the patterns leave no operation to call".to_owned());
        }
        Ok(Self {
            excluded: operations
                .iter()
                .filter(|operation| !is_selected(operation))
                .map(title)
                .collect(),
        })
    }

    /// Returns true if a run may request the operation.
    pub fn contains(&self, operation: &Operation) -> bool {
        self.excluded.is_empty() || !self.excluded.contains(&title(operation))
    }
}

/// Operations that no request distinguishes have the same handler, and are selected together.
fn handler(operation: &Operation) -> &str {
    match &operation.served {
        Served::By(other) => other,
        Served::Itself => &operation.names.wire,
    }
}

/// The handlers of the operations that match one of the patterns.
fn matching<'d>(
    document: &'d Document,
    hints: &Hints,
    patterns: &[String],
) -> Result<BTreeSet<&'d str>, String> {
    let mut known: Vec<(String, &str)> = Vec::new();
    for (at, operation) in document.contract.operations.iter().enumerate() {
        let tags = hints
            .tags
            .get(at)
            .into_iter()
            .flatten()
            .flat_map(|tag| [tag.clone(), format!("tag:{tag}")]);
        let names = [&operation.names.wire, &operation.names.method, &operation.path.text]
            .map(String::clone);
        known.extend(
            names
                .into_iter()
                .chain([title(operation)])
                .chain(tags)
                .map(|name| (name, handler(operation))),
        );
    }
    let mut handlers = BTreeSet::new();
    for pattern in patterns {
        let route = pattern
            .split_once(" /")
            .map(|(method, path)| format!("{} /{path}", method.trim().to_uppercase()));
        let is_match = |name: &str| {
            wildcard::is_match(pattern, name)
                || route.as_ref().is_some_and(|route| wildcard::is_match(route, name))
        };
        let found: Vec<&str> =
            known.iter().filter(|(name, _)| is_match(name)).map(|(_, handler)| *handler).collect();
        if found.is_empty() {
            let advice = match nearest_name(pattern, known.iter().map(|(name, _)| name.as_str())) {
                Some(meant) => format!("did you mean `{}`?", escape(meant)),
                None => "write an `operationId`, a tag, or a path such as `/pets/*` or `GET /pets`"
                    .to_owned(),
            };
            return Err(format!("no operation matches `{}`; {advice}", escape(pattern)));
        }
        handlers.extend(found);
    }
    Ok(handlers)
}
