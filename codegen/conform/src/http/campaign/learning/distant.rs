//! Finds the resource of a `POST` whose path does not lead to it.
//!
//! `POST /submit` responds with `{"jobId": 7}`, which `GET /jobs/{jobId}` takes. But `POST
//! /tickets` may respond with the `agentId` of an existing agent, whom the run must not delete. So
//! the name of the property is not enough, and one of these must hold too:
//!
//! - The path says that it creates this kind, as `/jobs/create` and `/addJob` do.
//! - The resource has a text that the request has made up, as a user has after `/users/signup`.
//!
//! The module `ownership` then still needs a proof that the resource is new. That is stricter in
//! the second case, since a request can also write its text into an existing resource.
//!
//! The run deletes the resource of a request to another path if the operation has shown that it
//! assigns the next free number, or if both of these hold:
//!
//! - It has the request's value in each property that the usual creation, `POST /users`, fills with
//!   a made-up text, except those that no item of the list shows.
//! - The list has grown by it.
//!
//! Otherwise the resource stays, and the report lists it.

use counterpart_model::{Method, Operation};
use counterpart_values::names::{has_word, stem, words};
use counterpart_values::resources::{Address, ItemPath, last_segment, resource_in, template};
use serde_json::Value;

use super::Learner;
use super::addressing::Unlocated;
use crate::http::draft::Draft;
use crate::http::success::Success;

/// Maximum number of kinds in which a resource is searched, with one request each.
const MAX_KINDS: usize = 6;
/// The responses of an operation are no longer searched after this many in a row without a result.
const MAX_MISSES: usize = 8;
const CREATIONS: [&str; 6] = ["create", "new", "add", "submit", "register", "upload"];

/// A resource whose id is in a response.
pub(super) struct Distant {
    pub(super) address: Address,
    /// Whether the path of the operation can only mean that it creates this resource.
    pub(super) is_announced: bool,
}

impl<'c> Learner<'_, 'c> {
    /// The resource whose id is in a response, under the name of a path parameter.
    pub(super) fn distant_resource(&mut self, success: &Success<'_, 'c>) -> Option<Distant> {
        let operation = success.draft.layout.operation;
        let parents = success.draft.ids();
        if self.creations.distant_misses >= MAX_MISSES {
            return None;
        }
        self.creations.distant_misses += 1;

        for (kind, guess) in self.distant_candidates(success).into_iter().take(MAX_KINDS) {
            // Not every request has a made-up text, but all that succeed do the same.
            let is_meant = self.has_written(&kind)
                || says_it_creates(operation, &kind)
                || self.repeats_request(success.draft, &kind, &guess);
            if !is_meant {
                continue;
            }

            let object = resource_in(&success.body, &kind);
            let identity = self.known.resources.kinds.identity(&kind, object, &success.sent());
            let unlocated = Unlocated { path: &kind, identity: &identity, parents: &parents };
            let address = self.locate(&unlocated, Some(guess))?;
            self.known.resources.set_aliases(&address, &identity);
            self.creations.distant_misses = 0;
            self.creations.distant_kind = Some(kind.clone());

            // `POST /teams/{}/addUser` responds with an existing user, who is not below the team.
            let is_in_place =
                success.draft.last_address().is_none_or(|parent| parent.contains(&address));
            let is_announced =
                is_in_place && (says_it_creates(operation, &kind) || is_only_a_verb(operation));
            return Some(Distant { address, is_announced });
        }
        None
    }

    /// The kinds for whose path a response has an id that its request lacks.
    fn distant_candidates(&self, success: &Success<'_, 'c>) -> Vec<(ItemPath, Address)> {
        let operation = success.draft.layout.operation;
        let own = template(operation);
        let parents = success.draft.ids();
        let kinds = &self.known.resources.kinds;

        let mut candidates = Vec::new();
        for kind in kinds.paths.iter().filter(|kind| kind.depth <= parents.len() + 1) {
            let end_of_parents = kind.collection().rfind("{}").unwrap_or_default();
            let has_same_parents = own.get(..end_of_parents) == kind.template.get(..end_of_parents);
            let guess = kinds.guessed(kind, resource_in(&success.body, kind), &parents);

            let is_new_id = |id: &String| !success.has_sent(id) || self.known.is_made_up(id);
            let is_new = |guess: &Address| guess.ids.last().is_some_and(is_new_id);
            if let Some(guess) = guess.filter(|guess| has_same_parents && is_new(guess)) {
                candidates.push((kind.clone(), guess));
            }
        }
        let expected = self.expected_kind();
        candidates.sort_by_key(|(kind, _)| {
            (!self.has_written(kind), expected.as_ref() != Some(kind), self.has_other_creator(kind))
        });
        candidates
    }

    fn has_written(&self, kind: &ItemPath) -> bool {
        self.creations.distant_kind.as_ref() == Some(kind)
            || self.known.creators.get(&kind.template) == Some(&self.at)
    }

    fn has_other_creator(&self, kind: &ItemPath) -> bool {
        let kinds = &self.known.resources.kinds;
        self.known.contract.operations.iter().any(|operation| {
            operation.method == Method::Post && kinds.added_by(operation) == Some(kind)
        })
    }

    /// Whether the resource at an address has a made-up text of the request, in the same property.
    fn repeats_request(&mut self, draft: &Draft<'c>, kind: &ItemPath, address: &Address) -> bool {
        let texts = self.made_up_texts(draft);
        let body = if texts.is_empty() { None } else { self.peek_body(address) };
        body.is_some_and(|body| {
            texts.iter().any(|(name, text)| resource_in(&body, kind).get(name) == Some(text))
        })
    }

    /// Returns true if a resource has the texts of a request in each property that the usual
    /// creation of its kind fills. A new user has the `email` of the request, but a job that a
    /// worker has claimed still has its old `payload`. `None` if no such property can be read.
    pub(super) fn is_filled_by(&mut self, draft: &Draft<'c>, address: &Address) -> Option<bool> {
        let creator = *self.known.creators.get(&address.template)?;
        let body = self.peek_body(address)?;
        let resource = resource_in(&body, self.known.operations[creator].target.path.as_ref()?);

        let usual = self.made_up_texts(&self.known.baseline(creator)?.draft);
        let shown = usual.into_iter().filter_map(|(name, _)| match resource.get(name) {
            None if self.creations.survey.hides(name) => None,
            value => Some((name, value.unwrap_or(&Value::Null))),
        });

        // Trials also send short texts and omit properties, which says too little at first.
        let is_proven = self.creations.is_proven;
        let sent = if is_proven { draft.fields() } else { self.made_up_texts(draft) };
        let is_sent =
            |(name, value): (&str, &Value)| match sent.iter().find(|(own, _)| *own == name) {
                Some((_, own)) => *own == value,
                None => is_proven && value.is_null(),
            };
        shown.map(is_sent).reduce(|all, one| all && one)
    }

    fn made_up_texts<'d>(&self, draft: &'d Draft<'c>) -> Vec<(&'d str, &'d Value)> {
        let mut fields = draft.fields();
        fields.retain(|(_, value)| value.as_str().is_some_and(|text| self.known.is_made_up(text)));
        fields
    }
}

/// Whether a path ends like `/jobs/create` or `/addJob`, but not like `/jobs/add-note`.
pub(super) fn says_it_creates(operation: &Operation, kind: &ItemPath) -> bool {
    let last = last_segment(operation);
    let mut object = words(last);
    object.retain(|word| !CREATIONS.contains(&word.as_str()));

    let before = operation.path.text.trim_end_matches('/').rsplit('/').nth(1).unwrap_or_default();
    let noun = if object.is_empty() { stem(before) } else { stem(&object.join("-")) };
    has_word(last, &CREATIONS) && !noun.is_empty() && noun == kind.noun
}

/// Whether a path is like `/submit` or `/api/v1/submit`, and so names no other kind of resource.
fn is_only_a_verb(operation: &Operation) -> bool {
    let is_prefix = |word: &str| {
        word == "api" || word.strip_prefix('v').is_some_and(|rest| rest.parse::<u32>().is_ok())
    };
    let mut words = words(&operation.path.text);
    words.retain(|word| !is_prefix(word));
    matches!(&words[..], [verb] if CREATIONS.contains(&verb.as_str()))
}
