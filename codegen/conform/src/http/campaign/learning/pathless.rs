//! Counts the resources that a run has created and cannot delete, because it knows no path to them.
//!
//! The run counts one resource for each successful request of a creation whose responses lead to no
//! path. Any `POST` counts as a creation if its responses have different ids that the run has not
//! seen before. If the body is a list of objects, the run counts one for each of them. That is too
//! many for a server that merges equal resources. The run corrects the number if the same path has
//! a `GET` that returns an array without pages.

use std::collections::HashSet;

use counterpart_model::Method;
use counterpart_values::json::scalar;
use counterpart_values::resources::{Address, declares_created, template};
use serde_json::Value;

use super::{Creations, Learner};
use crate::http::campaign::safety::fields::Kind;
use crate::http::resources::{Resources, State};
use crate::http::success::Success;

/// A new resource whose path is not known.
#[derive(Debug)]
pub(super) struct Pathless {
    parent: Option<Address>,
    /// A field by which the user can find the resource: `` `name` is "text123" ``.
    mark: Option<String>,
    evidence: Evidence,
}

/// The reason for taking a response for that to a creation.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Evidence {
    /// It has status 201, or the operation looks like a creation and the response has an id.
    Strong,
    /// The operation looks like a creation, but may have replaced an earlier resource.
    Operation,
    /// The response has an unknown id. If that is always the same, it may be the caller's.
    Id,
}

impl<'c> Learner<'_, 'c> {
    /// Returns true if the document or the status suggests that a `POST` has created something.
    pub(super) fn looks_like_creation(&self, success: &Success<'_, 'c>) -> bool {
        let operation = success.draft.layout.operation;
        let has_collection = self.known.resources.kinds.is_creator(operation)
            || self.known.find(Method::Get, &template(operation)).is_some();
        success.response.status == 201 || (has_collection && !declares_created(operation))
    }

    /// Takes note of what a successful `POST` has probably created, at an unknown path.
    pub(super) fn note_pathless(&mut self, success: &Success<'_, 'c>) {
        let id = success.id();
        let is_unknown = |text: String| {
            let provenance = &self.known.provenance;
            !provenance.was_shown(&text) && !provenance.is_own_id(&text)
        };
        let evidence = match (self.looks_like_creation(success), id) {
            (true, None) if success.response.status != 201 => Evidence::Operation,
            (true, _) => Evidence::Strong,
            (false, Some((_, id)))
                if (success.response.status == 202
                    || !declares_created(success.draft.layout.operation))
                    && scalar(id).is_some_and(is_unknown) =>
            {
                Evidence::Id
            }
            (false, _) => return,
        };

        let parent = success.draft.last_address();
        let marks = match id {
            Some((name, id)) => vec![Some(format!("`{name}` is {id}"))],
            None => self.marks_in_request(success),
        };
        let pathless = &mut self.creations.pathless;
        for mark in marks {
            // Only an id shows that two responses are about the same resource.
            let is_same = |other: &Pathless| other.parent == parent && other.mark == mark;
            if id.is_none() || !pathless.iter().any(is_same) {
                pathless.push(Pathless { parent: parent.clone(), mark, evidence });
            }
        }
    }

    /// One for each resource in a request, whose body may be a list of them.
    fn marks_in_request(&self, success: &Success<'_, 'c>) -> Vec<Option<String>> {
        let mut fields = self.known.fields(self.at, success.draft);
        fields.retain(|field| {
            field.kind != Kind::Other || self.known.provenance.is_unique_name(&field.text())
        });
        // A number or an enum value serves too if it tells the listed items apart.
        let mut keys = self.known.scalars(success.draft);
        keys.retain(|field| self.known.keys.highest(&field.name).is_some());
        fields.extend(keys);
        let mark_below = |start: &str| {
            let inside = fields.iter().filter(|field| field.spot.pointer.starts_with(start));
            let field = inside.min_by_key(|field| field.kind == Kind::Other)?;
            Some(format!("`{}` is {}", field.place, field.value))
        };

        let body = success.draft.present().find(|(input, _)| input.name.is_empty());
        match body.and_then(|(_, body)| body.as_array()) {
            Some(items) if items.iter().all(Value::is_object) => {
                (0..items.len()).map(|index| mark_below(&format!("/{index}/"))).collect()
            }
            _ => vec![mark_below("")],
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
        let is_gone = |parent: &Address| resources.state(parent) == Some(State::Gone);
        pathless.retain(|resource| !resource.parent.as_ref().is_some_and(is_gone));

        // A server that merges equal alerts has fewer of them than it has accepted.
        let may_be_merged = |one: &Pathless| one.evidence != Evidence::Id && one.parent.is_none();
        let can_be_fewer = !pathless.is_empty() && pathless.iter().all(may_be_merged);
        let descriptions = pathless.iter().map(Pathless::description);
        let Some(growth) = can_be_fewer.then(growth).flatten() else {
            return descriptions.collect();
        };

        let mut seen = HashSet::new();
        let (distinct, repeated): (Vec<_>, Vec<_>) =
            descriptions.partition(|text| seen.insert(text.clone()));
        // After status 201 or an id, a resource may also be hidden from the list.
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
