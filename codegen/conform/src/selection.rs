//! Selects the operations of a run by patterns.

use std::collections::BTreeSet;

use counterpart_build::UnreadOperation;
use counterpart_diagnostic::nearest_name;
use counterpart_diagnostic::render::escape;
use counterpart_model::{Operation, Served, wildcard};
use counterpart_values::resources::{is_reading, template, title};

use crate::document::Document;
use crate::hints::Hints;
use crate::overlay::MovedOperation;

/// The operations that a run may request, for [`Plan::select`](crate::http::Plan::select). The default
/// has all.
///
/// A pattern is an `operationId`, a tag, a path, or a method and a path: `listPets`, `pets`,
/// `/pets/{id}`, `DELETE /pets/*`. A `*` matches any text, even with slashes. `tag:pets` only
/// matches tags.
#[derive(Debug, Clone, Default)]
pub struct Selection {
    /// The titles of the other operations.
    excluded: BTreeSet<String>,
    /// Skipped operations that the tested document doesn't have. The server may still have them.
    absent: Vec<Entry>,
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
        Self::across_overlays((document, hints), (document, hints), only, skip)
    }

    /// Like [`new`](Self::new), for a document that overlays change. `tested` is what the run uses,
    /// and `other` is the same document before or after the overlays.
    ///
    /// An operation is skipped if a pattern matches it in either document. A pattern of `only`
    /// applies to `other` only if it matches nothing in `tested`.
    pub fn across_overlays(
        tested: (&Document, &Hints),
        other: (&Document, &Hints),
        only: &[String],
        skip: &[String],
    ) -> Result<Self, String> {
        let views = Views { tested: entries(tested), other: entries(other) };
        let mut wanted = BTreeSet::new();
        for pattern in only {
            let [mut found, in_other] = views.matching(pattern)?;
            if found.is_empty() {
                found.extend(in_other.iter().flat_map(|entry| views.equivalents(entry)));
            }
            wanted.extend(found.into_iter().map(|entry| &entry.handler));
        }

        let mut unwanted = BTreeSet::new();
        let mut absent = Vec::new();
        for pattern in skip {
            let [mut found, in_other] = views.matching(pattern)?;
            for entry in in_other {
                found.extend(views.possible_equivalents(entry));
                if !entry.has_route_in(&views.tested) {
                    absent.push(entry.clone());
                }
            }
            unwanted.extend(found.into_iter().map(|entry| &entry.handler));
        }

        let is_selected = |handler: &String| {
            (only.is_empty() || wanted.contains(handler)) && !unwanted.contains(handler)
        };
        let has_call = tested.0.contract.operations.iter().map(handler).any(is_selected);
        if (!skip.is_empty() && !has_call) || (!only.is_empty() && wanted.is_empty()) {
            return Err("the patterns exclude every operation".to_owned());
        }

        let excluded = views.tested.iter().filter(|entry| !is_selected(&entry.handler));
        let excluded = excluded.map(|entry| entry.title.clone()).collect();
        Ok(Self { excluded, absent })
    }

    /// Excludes the selected operations of `tested` that may change data and are missing from
    /// `overlaid`. Returns their titles, such as `POST /reindex`.
    pub fn withhold_removed_writes(
        &mut self,
        tested: &Document,
        overlaid: &Document,
    ) -> Vec<String> {
        let kept: BTreeSet<String> =
            overlaid.contract.operations.iter().map(|one| route(&title(one))).collect();
        let writes = tested.contract.operations.iter().filter(|one| !is_reading(one));
        let removed = writes.map(title).filter(|title| !kept.contains(&route(title)));
        removed.filter(|title| self.excluded.insert(title.clone())).collect()
    }

    /// The same operations, in the document whose paths an overlay has corrected.
    #[must_use]
    pub fn after_moves(&self, moves: &[MovedOperation]) -> Self {
        let new_title = |title: &str, moved: &MovedOperation| {
            let (method, path) = title.split_once(' ')?;
            let (old, new) = (moved.old.split_once(' ')?.1, moved.new.split_once(' ')?.1);
            (path == old).then(|| format!("{method} {new}"))
        };

        let mut selection = self.clone();
        for title in &self.excluded {
            selection.excluded.extend(moves.iter().find_map(|moved| new_title(title, moved)));
        }
        selection
    }

    /// Returns true if a run may request the operation.
    pub fn contains(&self, operation: &Operation) -> bool {
        self.excluded.is_empty() || !self.excluded.contains(&title(operation))
    }

    pub(crate) fn contains_unread(&self, operation: &UnreadOperation) -> bool {
        !self.excluded.contains(&operation.title)
    }

    /// The path templates of the skipped operations that the tested document doesn't have.
    pub(crate) fn absent_templates(&self, method: &str) -> impl Iterator<Item = String> {
        let found =
            self.absent.iter().filter(move |one| one.method().is_none_or(|own| own == method));
        found.map(|entry| entry.template.clone())
    }
}

/// An operation as patterns see it, whether or not it could be read.
#[derive(Debug, Clone)]
struct Entry {
    /// `GET /pets/{id}`
    title: String,
    /// `GET /pets/{}`
    route: String,
    /// `/pets/{}`
    template: String,
    /// From [`handler`], or the title of an operation that wasn't read.
    handler: String,
    /// Everything that a pattern can match.
    names: Vec<String>,
}

impl Entry {
    /// `None` for a path item whose reference is broken.
    fn method(&self) -> Option<&str> {
        self.title.split_once(" /").map(|(method, _)| method)
    }

    fn has_route_in(&self, view: &[Self]) -> bool {
        view.iter().any(|entry| entry.route == self.route)
    }
}

/// The operations of a document on both sides of its overlays.
struct Views {
    tested: Vec<Entry>,
    other: Vec<Entry>,
}

impl Views {
    /// The matches of a pattern in `tested` and in `other`. Fails if there are none.
    fn matching(&self, pattern: &str) -> Result<[Vec<&Entry>; 2], String> {
        let route = pattern
            .split_once(" /")
            .map(|(method, path)| format!("{} /{path}", method.trim().to_uppercase()));
        let is_match = |name: &String| {
            wildcard::is_match(pattern, name)
                || route.as_ref().is_some_and(|route| wildcard::is_match(route, name))
        };
        let views = [&self.tested, &self.other];
        let found: [Vec<&Entry>; 2] =
            views.map(|view| view.iter().filter(|one| one.names.iter().any(is_match)).collect());
        if !found.iter().all(Vec::is_empty) {
            return Ok(found);
        }

        let names = views.into_iter().flatten().flat_map(|entry| &entry.names);
        let advice = match nearest_name(pattern, names.map(String::as_str)) {
            Some(meant) => format!("did you mean `{}`?", escape(meant)),
            None => "expected an `operationId`, a tag, or a path such as `/pets/*` or `GET /pets`"
                .to_owned(),
        };
        Err(format!("no operation matches `{}`; {advice}", escape(pattern)))
    }

    /// The tested operations for one of `other`: those with its route, or with its `operationId`
    /// at a route that `other` doesn't have.
    fn equivalents(&self, entry: &Entry) -> Vec<&Entry> {
        let has_moved =
            |one: &Entry| one.handler == entry.handler && !one.has_route_in(&self.other);
        self.tested.iter().filter(|one| one.route == entry.route || has_moved(one)).collect()
    }

    /// Like [`equivalents`](Self::equivalents), but errs on the safe side. An operation that seems
    /// to be gone may have been moved and renamed, so it could be any new one with its method.
    fn possible_equivalents(&self, entry: &Entry) -> Vec<&Entry> {
        let certain = self.equivalents(entry);
        if !certain.is_empty() {
            return certain;
        }

        let is_new = |one: &Entry| {
            self.other.iter().all(|known| known.route != one.route && known.handler != one.handler)
        };
        self.tested.iter().filter(|one| one.method() == entry.method() && is_new(one)).collect()
    }
}

fn entries((document, hints): (&Document, &Hints)) -> Vec<Entry> {
    let with_tags = |names: &[String], tags: &[String]| -> Vec<String> {
        let tags = tags.iter().flat_map(|tag| [tag.clone(), format!("tag:{tag}")]);
        names.iter().cloned().chain(tags).collect()
    };
    let read = document.contract.operations.iter().enumerate().map(|(index, operation)| {
        let Operation { names, path, .. } = operation;
        let title = title(operation);
        let names = [&names.wire, &names.method, &path.text, &title].map(String::clone);
        Entry {
            route: route(&title),
            title,
            template: template(operation),
            handler: handler(operation).clone(),
            names: with_tags(&names, hints.tags.get(index).map_or(&[], Vec::as_slice)),
        }
    });
    let unread = hints.unread.iter().map(|operation| Entry {
        title: operation.title.clone(),
        route: route(&operation.title),
        template: operation.template.clone(),
        handler: operation.title.clone(),
        names: with_tags(&operation.names, &operation.tags),
    });
    read.chain(unread).collect()
}

/// A title without the names of its path parameters, which don't affect requests.
fn route(title: &str) -> String {
    title.split(['{', '}']).step_by(2).collect::<Vec<_>>().join("{}")
}

/// Operations that no request distinguishes have the same handler, and are selected together.
fn handler(operation: &Operation) -> &String {
    match &operation.served {
        Served::By(other) => other,
        Served::Itself => &operation.names.wire,
    }
}
