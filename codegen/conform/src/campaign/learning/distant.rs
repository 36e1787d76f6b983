//! Finds a *distant* resource: one that a `POST` returns from outside the resource's collection.
//!
//! `POST /submit` returns `{"jobId": 7}`, which fits `GET /jobs/{jobId}`. But `POST /tickets` might
//! return an existing agent's `agentId`, so a matching name isn't enough. One of these must hold:
//!
//! - The path says that it creates this kind, like `/jobs/create` or `/addJob`.
//! - The resource contains a string that the request made up, like a user after `/users/signup`.
//! - The operation is already known to write this kind.
//!
//! This only finds the address. The [`rules`](super::rules) decide whether the resource is new.

use counterpart_model::{Method, Operation};
use counterpart_values::names::{has_word, stem, words};
use counterpart_values::resources::{Address, ItemPath, last_segment, resource_in, template};
use serde_json::Value;

use super::addressing::Unlocated;
use super::rules::claim::Intent;
use super::{Learner, last_id};
use crate::draft::Draft;
use crate::success::Success;

/// How many kinds are searched for one resource, at one request each.
const MAX_KINDS: usize = 6;
/// How many consecutive searches may fail before an operation's responses are ignored.
const MAX_MISSES: usize = 8;
const CREATION_VERBS: [&str; 6] = ["create", "new", "add", "submit", "register", "upload"];

impl<'c> Learner<'_, 'c> {
    /// Finds the resource that a `POST` such as `/repos/{owner}/{repo}/forks` returned, going by
    /// the response's schema. Resources that are already known are ignored.
    pub(super) fn find_by_schema(&mut self, success: &Success<'_, 'c>) -> Option<Address> {
        let path = self.kinds().returned_by(self.known.contract, self.operation())?.clone();
        let identity = self.identity_in(&success.body, &path);
        let guess = self.kinds().guessed(&path, resource_in(&success.body, &path), &[]);
        let unlocated = Unlocated { path: &path, identity: &identity, parents: &[] };
        self.locate(&unlocated, guess).filter(|address| !self.is_taken(address))
    }

    /// Finds the resource whose ID is in a response property that's named like a path parameter.
    pub(super) fn find_by_id_property(
        &mut self,
        success: &Success<'_, 'c>,
    ) -> Option<(Address, Intent)> {
        let operation = self.operation();
        let parents = success.draft.ids();
        if self.creations.distant_misses >= MAX_MISSES {
            return None;
        }
        self.creations.distant_misses += 1;

        for (kind, guess) in self.distant_candidates(success).into_iter().take(MAX_KINDS) {
            // Not every request has a made-up string, but an operation always writes the same kind.
            let is_meant = self.has_written(&kind)
                || says_it_creates(operation, &kind)
                || self.repeats_request(success.draft, &kind, &guess);
            if !is_meant {
                continue;
            }

            let object = resource_in(&success.body, &kind);
            let identity = self.kinds().identity(&kind, object, &success.sent());
            let unlocated = Unlocated { path: &kind, identity: &identity, parents: &parents };
            let address = self.locate(&unlocated, Some(guess))?;
            self.known.resources.set_aliases(&address, &identity);
            self.creations.distant_misses = 0;
            self.creations.distant_kind = Some(kind.clone());

            // `POST /teams/{}/addUser` returns an existing user, who isn't under the team.
            let is_in_place =
                success.draft.last_address().is_none_or(|parent| parent.contains(&address));
            let is_announced =
                is_in_place && (says_it_creates(operation, &kind) || is_only_a_verb(operation));
            return Some((address, if is_announced { Intent::Creation } else { Intent::Action }));
        }
        None
    }

    /// The addresses that a response's IDs suggest, likeliest first. An ID that merely echoes the
    /// request is skipped, unless the run made it up.
    fn distant_candidates(&self, success: &Success<'_, 'c>) -> Vec<(ItemPath, Address)> {
        let own = template(self.operation());
        let parents = success.draft.ids();
        let kinds = self.kinds();

        let mut candidates = Vec::new();
        for kind in kinds.paths.iter().filter(|kind| kind.depth <= parents.len() + 1) {
            let end_of_parents = kind.collection().rfind("{}").unwrap_or_default();
            let has_same_parents = own.get(..end_of_parents) == kind.template.get(..end_of_parents);
            let guess = kinds.guessed(kind, resource_in(&success.body, kind), &parents);
            let Some(guess) = guess else { continue };

            let id = last_id(&guess);
            let is_echo = success.has_sent(id) && !self.known.is_made_up(id);
            if has_same_parents && !is_echo {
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
        self.known.contract.operations.iter().any(|operation| {
            operation.method == Method::Post && self.kinds().added_by(operation) == Some(kind)
        })
    }

    /// Whether a resource has one of the request's made-up strings, in the same property.
    fn repeats_request(&mut self, draft: &Draft<'c>, kind: &ItemPath, address: &Address) -> bool {
        let texts = self.made_up_texts(draft);
        let body = if texts.is_empty() { None } else { self.peek_body(address) };
        body.is_some_and(|body| {
            texts.iter().any(|(name, text)| resource_in(&body, kind).get(name) == Some(text))
        })
    }

    /// The request's parameters and top-level properties that hold made-up strings.
    pub(super) fn made_up_texts<'d>(&self, draft: &'d Draft<'c>) -> Vec<(&'d str, &'d Value)> {
        let mut fields = draft.fields();
        fields.retain(|(_, value)| value.as_str().is_some_and(|text| self.known.is_made_up(text)));
        fields
    }
}

/// Whether a path ends like `/jobs/create` or `/addJob`, but not like `/jobs/add-note`.
pub(super) fn says_it_creates(operation: &Operation, kind: &ItemPath) -> bool {
    let last = last_segment(operation);
    let mut object = words(last);
    object.retain(|word| !CREATION_VERBS.contains(&word.as_str()));

    let before = operation.path.text.trim_end_matches('/').rsplit('/').nth(1).unwrap_or_default();
    let noun = if object.is_empty() { stem(before) } else { stem(&object.join("-")) };
    has_word(last, &CREATION_VERBS) && !noun.is_empty() && noun == kind.noun
}

/// Whether a path is like `/submit` or `/api/v1/submit`, and so names no other kind of resource.
fn is_only_a_verb(operation: &Operation) -> bool {
    let mut words = words(&operation.path.text);
    words.retain(|word| !is_api_prefix(word));
    matches!(&words[..], [verb] if CREATION_VERBS.contains(&verb.as_str()))
}

fn is_api_prefix(word: &str) -> bool {
    word == "api" || word.strip_prefix('v').is_some_and(|rest| rest.parse::<u32>().is_ok())
}
