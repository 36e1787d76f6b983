//! Selects the operations of a run by patterns.

use std::collections::BTreeSet;

use counterpart_build::UnreadOperation;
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
        let is_selected = |handler: &str| {
            (only.is_empty() || wanted.contains(handler)) && !unwanted.contains(handler)
        };
        let operations = &document.contract.operations;
        if !skip.is_empty() && !operations.iter().map(handler).any(is_selected) {
            return Err("the patterns leave no operation to call".to_owned());
        }

        let read = operations.iter().filter(|one| !is_selected(handler(one))).map(title);
        let unread = hints.unread.iter().map(|one| one.title.clone());
        Ok(Self { excluded: read.chain(unread.filter(|title| !is_selected(title))).collect() })
    }

    /// Returns true if a run may request the operation.
    pub fn contains(&self, operation: &Operation) -> bool {
        self.excluded.is_empty() || !self.excluded.contains(&title(operation))
    }

    pub(super) fn contains_unread(&self, operation: &UnreadOperation) -> bool {
        !self.excluded.contains(&operation.title)
    }
}

/// Operations that no request distinguishes have the same handler, and are selected together.
fn handler(operation: &Operation) -> &str {
    match &operation.served {
        Served::By(other) => other,
        Served::Itself => &operation.names.wire,
    }
}

/// The handlers of the operations that match one of the patterns. An operation that was not read
/// has its title in place of one.
fn matching<'d>(
    document: &'d Document,
    hints: &'d Hints,
    patterns: &[String],
) -> Result<BTreeSet<&'d str>, String> {
    let mut known: Vec<(String, &str)> = Vec::new();
    let mut add = |handler: &'d str, names: &[String], tags: &[String]| {
        let tags = tags.iter().flat_map(|tag| [tag.clone(), format!("tag:{tag}")]);
        known.extend(names.iter().cloned().chain(tags).map(|name| (name, handler)));
    };
    for (index, operation) in document.contract.operations.iter().enumerate() {
        let Operation { names, path, .. } = operation;
        let names = [&names.wire, &names.method, &path.text, &title(operation)].map(String::clone);
        add(handler(operation), &names, hints.tags.get(index).map_or(&[], Vec::as_slice));
    }
    for operation in &hints.unread {
        add(&operation.title, &operation.names, &operation.tags);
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
