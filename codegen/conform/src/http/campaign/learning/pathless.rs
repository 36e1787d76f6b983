//! Counts the resources that a run has created and cannot delete, because it knows no path to them.

use std::collections::HashSet;

use counterpart_model::{Method, Operation};
use counterpart_values::json::scalar;
use counterpart_values::names::has_word;
use counterpart_values::resources::{Address, declares_created, items_in, last_segment, template};
use serde_json::Value;

use super::distant::CREATIONS;
use super::ownership::parent;
use crate::http::campaign::Campaign;
use crate::http::campaign::safety::fields::Kind;
use crate::http::client::Request;
use crate::http::resources::State;
use crate::http::success::Success;

/// Words in the name of a parameter by which a list shows only a part of its items.
const PAGING: [&str; 9] =
    ["page", "limit", "offset", "cursor", "size", "top", "after", "max", "count"];

/// A new resource whose path is not known.
#[derive(Debug)]
pub(crate) struct Pathless {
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

/// A list without pages, as it was before the run had written anything.
pub(crate) struct WholeList {
    request: Request,
    length: usize,
}

impl<'c> Campaign<'c> {
    /// Returns true if the document or the status suggests that a `POST` has created something.
    pub(crate) fn looks_like_creation(&self, success: &Success<'_, 'c>) -> bool {
        let operation = success.draft.layout.operation;
        let has_collection = self.known.resources.kinds.is_creator(operation)
            || self.known.find(Method::Get, &template(operation)).is_some();
        success.response.status == 201 || (has_collection && !declares_created(operation))
    }

    /// Takes note of what a successful `POST` has probably created, at an unknown path.
    pub(crate) fn note_pathless(&mut self, at: usize, success: &Success<'_, 'c>) {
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
                    || may_be_collection(success.draft.layout.operation))
                    && scalar(id).is_some_and(is_unknown) =>
            {
                Evidence::Id
            }
            (false, _) => return,
        };

        let parent = parent(success.draft);
        let marks = match id {
            Some((name, id)) => vec![Some(format!("`{name}` is {id}"))],
            None => self.marks_in_request(at, success),
        };
        let pathless = &mut self.progress[at].creations.pathless;
        for mark in marks {
            // Only an id shows that two responses are about the same resource.
            let is_same = |other: &Pathless| other.parent == parent && other.mark == mark;
            if id.is_none() || !pathless.iter().any(is_same) {
                pathless.push(Pathless { parent: parent.clone(), mark, evidence });
            }
        }
    }

    /// One for each resource in a request, whose body may be a list of them.
    fn marks_in_request(&self, at: usize, success: &Success<'_, 'c>) -> Vec<Option<String>> {
        let mut fields = self.known.fields(at, success.draft);
        fields.retain(|field| {
            field.kind != Kind::Other || self.known.provenance.is_unique_name(&field.text())
        });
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

    /// Keeps the length of a list, if its growth can show how many resources a `POST` has added.
    pub(crate) fn note_whole_list(&mut self, at: usize, request: &Request, body: &Value) {
        let operation = self.operation(at);
        if operation.method == Method::Get && !has_pages(operation) && !self.existing.has_written {
            let list = body.as_array().map(Vec::len);
            let list = list.map(|length| WholeList { request: request.clone(), length });
            self.progress[at].whole_list = self.progress[at].whole_list.take().or(list);
        }
    }

    /// A description of each resource that an operation has left at an unknown path.
    pub(crate) fn remaining_pathless(&mut self, at: usize) -> Vec<String> {
        let mut pathless = std::mem::take(&mut self.progress[at].creations.pathless);
        if matches!(&pathless[..], [only] if only.evidence == Evidence::Id) {
            return Vec::new();
        }
        let is_gone = |parent: &Address| self.known.resources.state(parent) == Some(State::Gone);
        pathless.retain(|resource| !resource.parent.as_ref().is_some_and(is_gone));

        // A server that merges equal alerts has fewer of them than it has accepted.
        let may_be_merged =
            |one: &Pathless| one.evidence == Evidence::Operation && one.parent.is_none();
        let can_be_fewer = !pathless.is_empty() && pathless.iter().all(may_be_merged);
        let growth = if can_be_fewer { self.growth_of_list(at) } else { None };

        let mut descriptions: Vec<String> = pathless.iter().map(Pathless::description).collect();
        if let Some(growth) = growth {
            let mut seen = HashSet::new();
            let (distinct, repeated): (Vec<_>, Vec<_>) =
                descriptions.into_iter().partition(|text| seen.insert(text.clone()));
            descriptions = distinct.into_iter().chain(repeated).take(growth).collect();
        }
        descriptions
    }

    /// The number of items that the list at the path of an operation has gained. `None` if that is
    /// not known, or if the list shows no new item at all, and so may hide them.
    fn growth_of_list(&mut self, at: usize) -> Option<usize> {
        let reader = self.known.find(Method::Get, &self.known.operations[at].template)?;
        let list = self.progress[reader].whole_list.as_ref()?;
        let response = self.sender.read(reader, &list.request)?;

        let body = response.json().filter(|_| response.status == 200)?;
        items_in(&body).count().checked_sub(list.length).filter(|growth| *growth > 0)
    }
}

pub(crate) fn has_pages(operation: &Operation) -> bool {
    operation.parameters.iter().any(|one| has_word(&one.name.wire, &PAGING))
}

/// Whether a path ends like `/jobs` or `/submit`, and its operation has no other status for a new
/// resource.
fn may_be_collection(operation: &Operation) -> bool {
    let name = last_segment(operation);
    !declares_created(operation)
        && (name.ends_with('s')
            || has_word(name, &CREATIONS)
            || has_word(name, &["enqueue", "schedule"]))
}

impl Pathless {
    fn description(&self) -> String {
        let parent = self.parent.as_ref().map(|parent| format!(" below {}", parent.path()));
        let mark = self.mark.as_ref().map(|mark| format!(" in which {mark}"));
        format!("a resource{}{}", parent.unwrap_or_default(), mark.unwrap_or_default())
    }
}
