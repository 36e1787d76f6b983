//! Counts the resources that the run created but can't delete, because their paths are unknown.
//!
//! Each successful request counts as one resource, or as one per item if its body is an array of
//! objects. A `POST` that doesn't look like a creation still counts if it returns several IDs that
//! the run hasn't seen. The total is too high if the server merges duplicates, so it's corrected
//! when the same path has an unpaginated list.

use std::collections::HashSet;

use counterpart_values::json::scalar;
use counterpart_values::resources::{Address, declares_created, template};
use serde_json::Value;

use super::{Creations, Learner};
use crate::campaign::knowledge::fields::{Field, Kind};
use crate::resources::{Resources, State};
use crate::success::Success;

/// A new resource whose path is unknown.
#[derive(Debug)]
pub(super) struct Pathless {
    parent: Option<Address>,
    /// A field by which the user can find the resource: `` `name` is "text123" ``.
    mark: Option<String>,
    evidence: Evidence,
}

/// Why a request is thought to have created a resource.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Evidence {
    /// The status is 201, or the operation looks like a creation and returned an ID.
    Strong,
    /// The operation looks like a creation, but may have replaced an earlier resource.
    Operation,
    /// The response has an unknown ID. If it never changes, it may be the caller's own.
    Id,
}

impl<'c> Learner<'_, 'c> {
    /// Returns true if the document or the status suggests that a `POST` has created something.
    pub(super) fn looks_like_creation(&self, success: &Success<'_, 'c>) -> bool {
        let operation = self.operation();
        let has_collection =
            self.kinds().is_creator(operation) || self.known.has_reader(&template(operation));
        success.response.status == 201 || (has_collection && !declares_created(operation))
    }

    fn pathless_evidence(&self, success: &Success<'_, 'c>) -> Option<Evidence> {
        let status = success.response.status;
        if self.looks_like_creation(success) {
            let is_strong = status == 201 || success.id().is_some();
            return Some(if is_strong { Evidence::Strong } else { Evidence::Operation });
        }
        // The operation would have returned 201, unless it creates the resource later.
        if declares_created(self.operation()) && status != 202 {
            return None;
        }

        let id = scalar(success.id()?.1)?;
        let is_known = self.known.provenance.was_shown(&id) || self.known.provenance.is_own_id(&id);
        (!is_known).then_some(Evidence::Id)
    }

    /// Records what a successful `POST` probably created at an unknown path.
    pub(super) fn note_pathless(&mut self, success: &Success<'_, 'c>) {
        let Some(evidence) = self.pathless_evidence(success) else { return };
        let id = success.id();
        let parent = success.draft.last_address();
        let marks = match id {
            Some((name, id)) => vec![Some(format!("`{name}` is {id}"))],
            None => self.marks_in_request(success),
        };
        let pathless = &mut self.creations.pathless;
        for mark in marks {
            // Only an ID shows that two responses are about the same resource.
            let is_duplicate =
                id.is_some() && pathless.iter().any(|one| one.parent == parent && one.mark == mark);
            if !is_duplicate {
                pathless.push(Pathless { parent: parent.clone(), mark, evidence });
            }
        }
    }

    /// A [mark](Pathless::mark) for each resource in a request, whose body may be an array.
    fn marks_in_request(&self, success: &Success<'_, 'c>) -> Vec<Option<String>> {
        let mut fields = self.known.fields(self.at, success.draft);
        fields.retain(|field| {
            field.kind != Kind::Other || self.known.provenance.is_unique_name(&field.text())
        });
        // A number or an enum value also works if it distinguishes the listed items.
        let mut keys = self.known.scalars(success.draft);
        keys.retain(|field| self.known.keys.highest(&field.name).is_some());
        fields.extend(keys);

        match success.draft.body().and_then(Value::as_array) {
            Some(items) if items.iter().all(Value::is_object) => {
                (0..items.len()).map(|index| mark_below(&fields, &format!("/{index}/"))).collect()
            }
            _ => vec![mark_below(&fields, "")],
        }
    }
}

impl Creations {
    /// A description of each resource that the operation has left at an unknown path. `growth`
    /// reads how many items its list has gained.
    pub(crate) fn into_pathless(
        self,
        resources: &Resources,
        growth: impl FnOnce() -> Option<usize>,
    ) -> Vec<String> {
        let mut pathless = self.pathless;
        if matches!(&pathless[..], [only] if only.evidence == Evidence::Id) {
            return Vec::new();
        }
        pathless.retain(|one| {
            let parent_state = one.parent.as_ref().and_then(|parent| resources.state(parent));
            parent_state != Some(State::Gone)
        });

        // A server that merges duplicates stores fewer resources than it accepted.
        let can_be_fewer = !pathless.is_empty()
            && pathless.iter().all(|one| one.evidence != Evidence::Id && one.parent.is_none());
        let descriptions = pathless.iter().map(Pathless::description);
        let Some(growth) = can_be_fewer.then(growth).flatten() else {
            return descriptions.collect();
        };

        let mut seen = HashSet::new();
        let (distinct, repeated): (Vec<_>, Vec<_>) =
            descriptions.partition(|text| seen.insert(text.clone()));
        // With strong evidence, a resource that's missing from the list may just be hidden.
        let is_certain = pathless.iter().any(|one| one.evidence == Evidence::Strong);
        let count = if is_certain { growth.max(distinct.len()) } else { growth };
        distinct.into_iter().chain(repeated).take(count).collect()
    }
}

impl Pathless {
    fn description(&self) -> String {
        let parent = self.parent.as_ref().map(|parent| format!(" under {}", parent.path()));
        let mark = self.mark.as_ref().map(|mark| format!(" where {mark}"));
        format!("a resource{}{}", parent.unwrap_or_default(), mark.unwrap_or_default())
    }
}

/// Describes one of the fields under a JSON pointer, preferring names and IDs.
fn mark_below(fields: &[Field], pointer: &str) -> Option<String> {
    let inside = fields.iter().filter(|field| field.spot.pointer.starts_with(pointer));
    let field = inside.min_by_key(|field| field.kind == Kind::Other)?;
    Some(format!("`{}` is {}", field.place, field.value))
}
