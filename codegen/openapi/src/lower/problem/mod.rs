//! Error responses with an error code.
//!
//! A document defines the codes in the schemas of its error responses ([`plain`]), or under
//! `x-counterpart` ([`compact`]).

// How the files fit together:
//
// A *problem* is one error code with its status, body and headers. This file stores the document's
// problems, and merges identical ones.
//
// - `plain.rs` turns an error response's schema into one problem for each code. `pins.rs` finds the
//   codes in `const` and `enum`, and `vocabulary.rs` finds the schemas that several statuses share.
//   If such a schema has several codes, `plain.rs` warns and creates no problems for it.
// - `compact.rs` builds the problems in `x-counterpart.problems`, and adds them to operations.
// - `members.rs` decides which properties generated code fills in, such as the code and `status`,
//   and which become fields.
// - `examples.rs` takes a code's documentation from the response's `examples`.
// - `naming.rs` names the problems, their fields and the variants of error enums.

pub(super) mod compact;
mod examples;
mod members;
pub(super) mod naming;
mod pins;
pub(super) mod plain;
pub(super) mod vocabulary;

use super::schema::Schemas;
use counterpart_document::load::Identity;
use counterpart_model::{HeaderField, MemberSource, Presence, Problem, ProblemId, ProblemMember};
use std::collections::{BTreeSet, HashMap};

/// All problems of a document. Problems with the same code, status and properties are one.
#[derive(Debug, Default)]
pub(super) struct Problems {
    all: Vec<Problem>,
    /// Problems by code and status.
    alike: HashMap<(String, u16), Vec<ProblemId>>,
    /// Problems by schema, response and status, so that shared responses are only read once. `None`
    /// if they have no error code.
    seen: HashMap<(Identity, Identity, u16), Option<Vec<ProblemId>>>,
    /// Error schemas that are used with several statuses.
    pub(super) shared: BTreeSet<Identity>,
    /// Those of them that have been reported.
    told: BTreeSet<Identity>,
    /// Problems of `x-counterpart` by code.
    registry: HashMap<String, ProblemId>,
    /// The number of problems before those that only webhooks have.
    pub(super) before_webhooks: usize,
}

impl Problems {
    pub(super) fn all(&self) -> &[Problem] {
        &self.all
    }

    pub(super) fn get(&self, id: ProblemId) -> Option<&Problem> {
        self.all.get(id.0 as usize)
    }

    /// Returns true if no schema has codes, not even a list of all codes of the API.
    pub(super) fn found_no_codes(&self) -> bool {
        self.all.is_empty() && self.told.is_empty()
    }

    /// The problem of a code under `x-counterpart`.
    pub(super) fn registered(&self, code: &str) -> Option<ProblemId> {
        self.registry.get(code).copied()
    }

    /// Adds a problem, unless there is an equal one.
    fn intern(&mut self, schemas: &Schemas<'_>, problem: Problem) -> ProblemId {
        let alike = self.alike.entry((problem.code.clone(), problem.status)).or_default();
        for id in alike.iter() {
            let Some(known) = self.all.get_mut(id.0 as usize) else { continue };
            if same_shape(schemas, known, &problem) {
                merge_headers(&mut known.headers, problem.headers);
                return *id;
            }
        }
        let id = ProblemId(u32::try_from(self.all.len()).unwrap_or(u32::MAX));
        alike.push(id);
        self.all.push(problem);
        id
    }
}

/// Returns whether two problems have the same code, status and properties. Optional header fields
/// make no difference.
fn same_shape(schemas: &Schemas<'_>, left: &Problem, right: &Problem) -> bool {
    left.code == right.code
        && left.status == right.status
        && left.discriminator == right.discriminator
        && left.media_type == right.media_type
        && left.closed == right.closed
        && left.members.len() == right.members.len()
        && left
            .members
            .iter()
            .zip(&right.members)
            .all(|(left, right)| same_member(schemas, left, right))
        && same_headers(schemas, &left.headers, &right.headers)
        && same_headers(schemas, &right.headers, &left.headers)
}

fn same_member(schemas: &Schemas<'_>, left: &ProblemMember, right: &ProblemMember) -> bool {
    left.wire == right.wire
        && match (&left.source, &right.source) {
            (MemberSource::Field(left), MemberSource::Field(right)) => {
                schemas.comparable(&left.ty) == schemas.comparable(&right.ty)
                    && left.presence == right.presence
                    && left.secret == right.secret
            }
            (left, right) => left == right,
        }
}

/// Returns whether `right` has every header field that is required in `left`.
fn same_headers(schemas: &Schemas<'_>, left: &[HeaderField], right: &[HeaderField]) -> bool {
    left.iter().all(|field| match right.iter().find(|other| other.name.wire == field.name.wire) {
        Some(other) => {
            schemas.comparable(&other.ty) == schemas.comparable(&field.ty)
                && other.presence == field.presence
        }
        None => field.presence != Presence::Required,
    })
}

fn merge_headers(known: &mut Vec<HeaderField>, others: Vec<HeaderField>) {
    for other in others {
        if !known.iter().any(|field| field.name.wire == other.name.wire) {
            known.push(other);
        }
    }
}
