//! Remembers what the run has seen of other people's data, and reads it again at the end.
//!
//! The guard guesses references from names, and cannot know the side effects of a request. So the
//! run repeats the request that first showed each existing resource, and compares the responses.
//! A list may have another form of a resource than its own `GET`, so the two are never compared.

use std::collections::HashSet;

use counterpart_model::Method;
use serde_json::Value;

use super::{Calls, Campaign};
use crate::http::changes::{Change, Changes};
use crate::http::client::Request;
use crate::http::draft::step;
use crate::http::names::is_removal;
use crate::http::paths::{item_paths, last_segment};
use crate::http::resources::{Address, State};
use crate::http::success::{Success, items_in};
use crate::http::wire::scalar;

/// Maximum number of requests that are repeated.
const MAX_READS: usize = 500;

#[derive(Default)]
pub(super) struct ExistingData {
    reads: Vec<Read>,
    /// The labels of the resources that a list has shown, and of those that were read singly.
    listed: HashSet<String>,
    read_singly: HashSet<String>,
    /// Whether the run has sent a request that may change data.
    pub(super) has_written: bool,
}

/// A `GET`, and the existing resources that it was the first to show.
struct Read {
    at: usize,
    request: Request,
    /// The number of all items. `None` if the response is one resource.
    length: Option<usize>,
    resources: Vec<Seen>,
}

struct Seen {
    /// `/notes/1`, or ``/notes, the item whose `id` is 1`` if it has no path.
    label: String,
    address: Option<Address>,
    /// The property by which the resource is recognised in its list.
    key: Option<String>,
    value: Value,
}

impl<'c> Campaign<'c> {
    /// Takes note of the existing resources in the response to a valid request.
    pub(super) fn note_existing(
        &mut self,
        at: usize,
        request: &Request,
        success: &Success<'_, 'c>,
    ) {
        let operation = success.draft.layout.operation;
        if self.plan.options.calls != Calls::All
            || operation.method != Method::Get
            || is_removal(last_segment(operation))
            || success.response.status != 200
            || self.existing.reads.len() == MAX_READS
        {
            return;
        }

        let target = item_paths(operation).pop();
        let target = target.map(|path| Address::new(&path, &success.draft.ids()));
        let state = target.as_ref().and_then(|address| self.known.resources.state(address));
        if matches!(state, Some(State::Own | State::Gone)) {
            return;
        }

        let template = &self.known.operations[at].template;
        let single = target.filter(|address| address.template == *template);
        let length = single.is_none().then(|| items_in(&success.body).count());
        let mut resources = match single {
            Some(address) => {
                let value = success.body.clone();
                vec![Seen { label: address.path(), address: Some(address), key: None, value }]
            }
            None => {
                success.listed().filter_map(|item| self.listed(request, success, item)).collect()
            }
        };

        // What appears after the first write may be a result of it.
        let has_written = self.existing.has_written;
        resources.retain(|seen| {
            self.is_existing(seen) && !(has_written && self.has_made_up_text(&seen.value))
        });
        let ExistingData { reads, listed, read_singly, .. } = &mut self.existing;
        let labels = if length.is_some() { listed } else { read_singly };
        resources.retain(|seen| labels.insert(seen.label.clone()));
        if !resources.is_empty() {
            reads.push(Read { at, request: request.clone(), length, resources });
        }
    }

    fn listed(&self, request: &Request, success: &Success<'_, 'c>, item: &Value) -> Option<Seen> {
        let resources = &self.known.resources;
        let kind = resources.collected_by(success.draft.layout.operation);
        let address = kind.and_then(|kind| resources.listed(kind, item, &success.draft.ids()));

        let path_id = address.as_ref().and_then(|address| address.ids.last());
        let mut properties = item.as_object().into_iter().flatten();
        let key = if item.get("id").and_then(scalar).is_some() {
            Some("id".to_owned())
        } else {
            let is_in_path = |value: &Value| path_id.is_some() && scalar(value).as_ref() == path_id;
            properties.find(|(_, value)| is_in_path(value)).map(|(name, _)| name.clone())
        };

        let label = if let Some(address) = &address {
            address.path()
        } else {
            let path = request.path.split('?').next().unwrap_or_default();
            format!("{path}, the item whose `id` is {}", item.get(key.as_ref()?)?)
        };
        Some(Seen { label, address, key, value: item.clone() })
    }

    /// Returns false for a resource that the run may have created, or that the user has named.
    fn is_existing(&self, seen: &Seen) -> bool {
        let Some(address) = &seen.address else { return true };
        let is_named = self.known.resources.paths.iter().any(|kind| {
            let id = address.ids.get(kind.depth - 1).map(String::as_str);
            address.template.starts_with(&kind.template)
                && id.is_some_and(|id| self.plan.value(&kind.parameter) == Some(id))
        });
        self.known.resources.state(address) == Some(State::Found)
            && !self.known.has_own_ancestor(address)
            && !is_named
    }

    fn has_made_up_text(&self, value: &Value) -> bool {
        match value {
            Value::String(text) => self.known.is_made_up(text),
            Value::Array(items) => items.iter().any(|item| self.has_made_up_text(item)),
            Value::Object(properties) => properties.values().any(|one| self.has_made_up_text(one)),
            _ => false,
        }
    }

    /// Reads the existing resources again. It follows the clean-up, whose removals can cascade.
    pub(super) fn find_changes(&mut self) -> Changes {
        let mut changes = Changes::default();
        if !self.existing.has_written {
            return changes;
        }

        for mut read in std::mem::take(&mut self.existing.reads) {
            read.resources.retain(|seen| self.is_existing(seen));
            if !read.resources.is_empty() {
                self.compare_again(&read, &mut changes);
            }
        }
        changes
    }

    fn compare_again(&mut self, read: &Read, changes: &mut Changes) {
        let (status, body) = self.repeat(read).unwrap_or_default();
        let mut second_body = None;

        for seen in &read.resources {
            let change = match (status, read.find(seen, &body)) {
                (200, Some(now)) if *now == seen.value => continue,
                (200, Some(now)) => {
                    // A clock or a count of views differs in every response.
                    let second = second_body.get_or_insert_with(|| self.repeat(read));
                    let again = second.as_ref().and_then(|(_, body)| read.find(seen, body));
                    let Some(change) = stable_change(&seen.value, now, again.unwrap_or(now)) else {
                        continue;
                    };
                    change
                }
                (200, None) if self.is_gone(read, seen, &body) => Change::Gone,
                (200, None) => continue,
                (404 | 410, _) => Change::Gone,
                _ => Change::Unknown,
            };
            let change = change.map_names(|name| self.client.redact(name));
            changes.add(self.client.redact(&seen.label), change);
        }
    }

    /// The status and the JSON of the response.
    fn repeat(&mut self, read: &Read) -> Option<(u16, Value)> {
        if !self.may_send_uncounted(read.at) {
            return None;
        }
        let response = self.client.send(&read.request);
        self.progress[read.at].unanswered += usize::from(response.is_err());
        response.ok().map(|response| (response.status, response.json().unwrap_or_default()))
    }

    /// A resource that its list no longer shows may just have moved to the next page.
    fn is_gone(&mut self, read: &Read, seen: &Seen, list: &Value) -> bool {
        // A `GET` that has never succeeded may take other ids than the run assumes.
        let is_readable = |address: &&Address| {
            let reader = self.known.find(Method::Get, &address.template);
            reader.is_some_and(|at| self.progress[at].reach.has_succeeded)
        };
        let address = seen.address.as_ref().filter(is_readable);

        match address.and_then(|address| self.peek(address)) {
            Some(response) => matches!(response.status, 404 | 410),
            None => read.length.is_some_and(|length| items_in(list).count() < length),
        }
    }
}

impl Read {
    /// A resource in another response to the request.
    fn find<'b>(&self, seen: &Seen, body: &'b Value) -> Option<&'b Value> {
        if self.length.is_none() {
            return Some(body);
        }
        let has_key = |item: &&Value| {
            seen.key.as_ref().is_some_and(|key| item.get(key) == seen.value.get(key))
        };
        items_in(body).find(|item| **item == seen.value).or_else(|| items_in(body).find(has_key))
    }
}

/// The change from `before` to `now`, without the parts that differ `again` in the next response.
fn stable_change(before: &Value, now: &Value, again: &Value) -> Option<Change> {
    let mut pointers = Vec::new();
    collect_changes(String::new(), [Some(before), Some(now), Some(again)], &mut pointers);
    (!pointers.is_empty()).then_some(Change::Changed(pointers))
}

fn collect_changes(pointer: String, values: [Option<&Value>; 3], pointers: &mut Vec<String>) {
    let [before, now, again] = values;
    if let (Some(Value::Object(old)), Some(Value::Object(new))) = (before, now) {
        for name in old.keys().chain(new.keys().filter(|name| !old.contains_key(*name))) {
            let below = values.map(|value| value?.get(name));
            collect_changes(pointer.clone() + &step(name), below, pointers);
        }
    } else if before != now && now == again {
        pointers.push(pointer);
    }
}
