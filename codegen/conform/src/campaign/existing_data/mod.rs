//! Remembers what the run has seen of other people's data.
//!
//! The guard guesses references from names, and cannot know the side effects of a request. So the
//! run keeps the request that first showed each existing resource, and the module `damage` repeats
//! it. A list may have another form of a resource than its own `GET`, so the two are kept apart.
//!
//! The [`snapshot`] precedes all tests, so everything in it is existing data, whatever the guard
//! later believes. The responses to the tests add resources that it doesn't show.

pub(crate) mod snapshot;

use std::collections::{HashMap, HashSet};

use counterpart_model::Method;
use counterpart_values::json::scalar;
use counterpart_values::resources::{Address, ENVELOPES, items_in, lists_in};
use serde_json::Value;

use self::snapshot::Snapshot;
use super::knowledge::Knowledge;
use super::knowledge::keys::{Listing, distinct_properties};
use super::lists::{Lists, is_unpaged};
use super::safety::gate::Cleared;
use super::sender::Sender;
use crate::hash::hash;
use crate::operation_index::OperationIndex;
use crate::provenance::is_unguessable;
use crate::resources::State;
use crate::success::Success;

/// Maximum number of requests that are repeated.
pub(crate) const MAX_READS: usize = 500;
/// Maximum number of resources whose values are kept.
const MAX_RECORDED: usize = 10_000;

#[derive(Default)]
pub(crate) struct ExistingData {
    pub(crate) snapshot: Snapshot,
    pub(crate) reads: Vec<Read>,
    /// The resources beyond the limits, without their values.
    pub(crate) unrecorded: Vec<Seen>,
    /// The labels of the resources that a list has shown, and of those that were read singly.
    listed: HashSet<String>,
    read_singly: HashSet<String>,
    /// The paths of the lists that the run has read, without their queries.
    paths: HashSet<String>,
    /// Resources that the server has added to those of the run, such as the first team of a new
    /// organisation.
    side_effects: Vec<Address>,
    /// The IDs in the responses to writes.
    returned_ids: HashSet<String>,
    pub(crate) lists: Lists,
}

/// A read, and the existing resources that it was the first to show.
pub(crate) struct Read {
    pub(crate) request: Cleared,
    pub(crate) form: Form,
    /// Whether the run had written before, so that the response may show its test data.
    pub(crate) follows_write: bool,
    pub(crate) resources: Vec<Seen>,
    /// A list's whole response, for the properties beside its items.
    pub(crate) envelope: Option<Seen>,
    /// True if those properties are data, like a cart's coupon. Other lists have cursors,
    /// revisions and timings there, so only their total is compared.
    pub(crate) has_data_properties: bool,
}

/// What the response of a [`Read`] was.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Form {
    Resource,
    /// A resource that isn't JSON, or is a JSON string or `null`, with the hash of its bytes.
    File(u64),
    /// A first response that's compared as a whole, such as `/settings`.
    Singleton,
    /// With the number of all items, of which the read may keep only some.
    List(usize),
}

/// An existing resource, as a response has shown it.
#[derive(Default)]
pub(crate) struct Seen {
    /// `/notes/1`, or ``/notes, the item whose `id` is 1`` if it has no path.
    pub(crate) label: String,
    pub(crate) address: Option<Address>,
    /// The properties by which the resource is recognised in its list, the most reliable first.
    pub(crate) keys: Vec<String>,
    pub(crate) value: Value,
    /// For a list's item, how often its value has occurred in the list so far, including itself.
    /// Zero for a whole response.
    pub(crate) occurrences: usize,
}

impl ExistingData {
    /// Takes note of the existing resources in the response to a valid request.
    pub(crate) fn note_existing<'c>(
        &mut self,
        known: &mut Knowledge<'c>,
        sender: &mut Sender,
        (at, request): (OperationIndex, &Cleared),
        success: &Success<'_, 'c>,
    ) {
        if !may_show_existing(known, at, success) {
            return;
        }

        let (form, mut resources) = if let Some(address) = success.draft.target() {
            let form = match success.body {
                Value::Null | Value::String(_) => Form::File(hash(&success.response.body)),
                _ => Form::Resource,
            };
            let seen = Seen {
                label: address.path(),
                address: Some(address),
                value: success.body.clone(),
                ..Seen::default()
            };
            (form, vec![seen])
        } else {
            let path = request.path();
            let is_first = self.paths.insert(path.to_owned()) || !known.has_written;
            let mut items = items(known, (at, path), &success.draft.ids(), &success.body);
            // Without an id, nothing tells the test data in a later response from older items.
            items.retain(|seen| {
                let is_own = scalar(&seen.value).is_some_and(|id| known.provenance.is_own_id(&id));
                seen.address.is_some()
                    || id_property(&seen.value, None).is_some()
                    || (is_first && !is_own)
            });
            (Form::List(items_in(&success.body).count()), items)
        };

        // What appears after the first write may be a result of it.
        let follows_write = known.has_written;
        resources.retain(|seen| known.is_existing(seen));
        if follows_write {
            resources.retain(|seen| !self.note_side_effect(known, seen));
        }

        if matches!(form, Form::List(_)) && known.plan.allows_writes() {
            note_keys(known, at, success, &resources);
            self.lists.note(known, sender, (at, request), success);
        }
        self.add(Read {
            request: request.clone(),
            form,
            follows_write,
            resources,
            envelope: None,
            has_data_properties: false,
        });
    }

    /// Takes note of the resource in the response to a write, which may be test data even if the
    /// run can't tell its path.
    pub(crate) fn note_written(&mut self, success: &Success<'_, '_>) {
        self.returned_ids.extend(success.id().and_then(|(_, id)| scalar(id)));
    }

    /// The reads to compare after the run: the snapshot, and what later responses added to it.
    pub(crate) fn take_comparable(&mut self, known: &Knowledge<'_>) -> Self {
        let mut all = Self::default();
        self.snapshot.reads(known).for_each(|read| all.add(read));

        for mut read in std::mem::take(&mut self.reads) {
            if self.snapshot.covers(&read.request) {
                continue;
            }
            read.resources.retain(|seen| {
                !read.follows_write
                    || all.listed.contains(&seen.label)
                    || (known.is_existing(seen) && !self.is_test_data(known, &read.request, seen))
            });
            all.add(read);
        }

        self.unrecorded.retain(|seen| known.is_existing(seen) && !all.listed.contains(&seen.label));
        all.unrecorded.append(&mut self.unrecorded);
        all
    }

    /// Whether a resource that was first seen after a write came from the run. For example,
    /// `/containers/0` may be the run's container with the name `0`.
    fn is_test_data(&self, known: &Knowledge<'_>, request: &Cleared, seen: &Seen) -> bool {
        let id = id_of(&seen.value);
        let has_own_id = id.as_deref().is_some_and(|id| {
            let resources = &known.resources;
            let mut own = resources.created_by_run();
            let kind = seen.address.as_ref().map(|address| &address.template);
            (is_unguessable(id) && self.returned_ids.contains(id))
                || own.any(|own| {
                    Some(&own.template) == kind && resources.id_for("id", own) == Some(id)
                })
        });

        let path = seen.address.as_ref().and_then(|_| seen.label.rsplit_once('/'));
        let list = path.map_or(request.path(), |(list, _)| list);
        has_own_id || self.snapshot.would_have_listed(known, list, id.as_deref())
    }

    /// Returns true if a resource shows test data, or is below one that came with test data.
    fn note_side_effect(&mut self, known: &Knowledge<'_>, seen: &Seen) -> bool {
        let has_test_data = known.has_made_up_text(&seen.value);
        let Some(address) = &seen.address else { return has_test_data };

        let is_below = self.side_effects.iter().any(|other| other.contains(address));
        let was_seen = self.listed.contains(&seen.label) || self.read_singly.contains(&seen.label);
        if has_test_data && !is_below && !was_seen {
            self.add_side_effect(address);
        }
        has_test_data || is_below
    }

    /// Keeps the resources of a read that no other one of its form has, within the limits.
    fn add(&mut self, mut read: Read) {
        let (labels, in_other_form) = match read.form {
            Form::List(_) => (&mut self.listed, &self.read_singly),
            _ => (&mut self.read_singly, &self.listed),
        };
        read.resources.retain(|seen| labels.insert(seen.label.clone()));

        let recorded: usize = self.reads.iter().map(|read| read.resources.len()).sum();
        let room = if self.reads.len() < MAX_READS { MAX_RECORDED - recorded } else { 0 };
        let excess = read.resources.split_off(room.min(read.resources.len()));
        for seen in excess.into_iter().filter(|seen| !in_other_form.contains(&seen.label)) {
            self.unrecorded.push(Seen { value: Value::Null, ..seen });
        }

        if !read.resources.is_empty() || read.has_data_properties {
            self.reads.push(read);
        }
    }

    /// Takes a resource for one that came with test data, and forgets those below it, which the run
    /// may have read already.
    fn add_side_effect(&mut self, address: &Address) {
        let is_below = |seen: &Seen| seen.address.as_ref().is_some_and(|one| address.contains(one));
        for read in self.reads.iter_mut().filter(|read| read.follows_write) {
            read.resources.retain(|seen| !is_below(seen));
        }
        self.reads.retain(|read| !read.resources.is_empty());
        self.side_effects.push(address.clone());
    }
}

impl Knowledge<'_> {
    /// Returns false for a resource that the run may have created, or that the user has named.
    pub(crate) fn is_existing(&self, seen: &Seen) -> bool {
        let Some(address) = &seen.address else { return true };
        // The run only learns the addresses of the first items of a list.
        matches!(self.resources.state(address), Some(State::Found) | None)
            && !self.has_own_ancestor(address)
            && !self.is_given_up(address)
    }

    /// Whether the user has let the run change a resource, by naming it or an ancestor.
    fn is_given_up(&self, address: &Address) -> bool {
        self.plan.allows_writes()
            && self.resources.kinds.paths.iter().any(|kind| {
                let id = address.ids.get(kind.depth - 1).map(String::as_str);
                address.template.starts_with(&kind.template)
                    && id.is_some_and(|id| self.plan.value(&kind.parameter) == Some(id))
            })
    }
}

/// Returns true for a `GET` that can be repeated, and whose data the run has to protect.
fn may_show_existing(known: &Knowledge<'_>, at: OperationIndex, success: &Success<'_, '_>) -> bool {
    let state = success.draft.last_address().and_then(|address| known.resources.state(&address));
    known.operation(at).method == Method::Get
        && known.is_plain_read(at)
        && success.response.status == 200
        && !matches!(state, Some(State::Own | State::Gone))
}

/// The items of the lists in a response.
fn items(
    known: &Knowledge<'_>,
    (at, path): (OperationIndex, &str),
    parents: &[String],
    body: &Value,
) -> Vec<Seen> {
    let resources = &known.resources;
    let kind = resources.kinds.collected_by(known.operation(at));

    let mut all = Vec::new();
    let mut counts = HashMap::new();
    let mut used_keys = HashSet::new();
    for list in lists_in(body) {
        let distinct = distinct_properties(&list.iter().collect::<Vec<_>>());
        for item in list {
            let address = kind.and_then(|kind| resources.listed(kind, item, parents));
            let id = id_property(item, address.as_ref());

            // A property that the run only assumes the path to take may be the one to change.
            let is_reliable = id.as_deref() == Some("id")
                || kind.is_some_and(|kind| {
                    resources.has_key(kind)
                        || resources.kinds.guessed(kind, item, parents).is_some()
                });
            let others = distinct.iter().filter(|_| !is_reliable).cloned();
            let keys: Vec<String> = id.into_iter().chain(others).collect();

            let label = match (&address, keys.first()) {
                (Some(address), _) => address.path(),
                // An ID may repeat, as in `{"users": [{"id": 1}], "teams": [{"id": 1}]}`.
                (None, Some(key)) if used_keys.insert(&item[key]) => {
                    format!("{path}, the item whose `{key}` is {}", item[key])
                }
                _ => format!("{path}, item {}", all.len() + 1),
            };
            let count = counts.entry(item).or_default();
            *count += 1;
            all.push(Seen { label, address, keys, value: item.clone(), occurrences: *count });
        }
    }
    all
}

/// Tells the guard which values the existing items of the lists in a response have.
fn note_keys(
    known: &mut Knowledge<'_>,
    at: OperationIndex,
    success: &Success<'_, '_>,
    existing: &[Seen],
) {
    let operation = known.operation(at);
    let kind = known.resources.kinds.collected_by(operation);
    let existing: HashSet<&Value> = existing.iter().map(|seen| &seen.value).collect();

    for list in lists_in(&success.body) {
        let items: Vec<&Value> = list.iter().collect();
        let mut old = items.clone();
        old.retain(|item| existing.contains(item));
        known.keys.note_list(&Listing {
            at,
            noun: kind.map(|kind| kind.noun.clone()),
            items: &items,
            existing: &old,
            may_have_pages: !is_unpaged(operation, &success.body),
        });
    }
}

/// The value of a resource's `id` property, which may be in an envelope.
pub(crate) fn id_of(resource: &Value) -> Option<String> {
    let mut properties = resource.as_object()?.iter();
    match properties.find(|(name, _)| name.eq_ignore_ascii_case("id")) {
        Some((_, id)) => scalar(id),
        None => ENVELOPES.iter().find_map(|name| id_of(resource.get(name)?)),
    }
}

/// `id`, or else the property of an item whose value is in its path.
fn id_property(item: &Value, address: Option<&Address>) -> Option<String> {
    if item.get("id").and_then(scalar).is_some() {
        return Some("id".to_owned());
    }

    let id = address?.ids.last()?;
    let mut properties = item.as_object()?.iter();
    properties.find(|(_, value)| scalar(value).as_ref() == Some(id)).map(|(name, _)| name.clone())
}
