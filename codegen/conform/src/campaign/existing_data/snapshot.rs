//! The lists, singletons and sample items as they were before the first test.

use std::collections::{BTreeSet, HashMap};

use counterpart_model::{Method, Operation, Place};
use counterpart_values::names::stem;
use counterpart_values::resources::{Address, items_in, last_segment, lists_in, serial_number};
use serde_json::Value;

use super::{Form, Read, Seen, id_of, items};
use crate::campaign::knowledge::Knowledge;
use crate::campaign::lists::{has_pages, is_unpaged};
use crate::campaign::safety::gate::Cleared;
use crate::client::{Request, Response};
use crate::operation_index::OperationIndex;

/// The properties in which an envelope commonly has its items.
const ITEMS: [&str; 7] = ["data", "items", "result", "results", "records", "value", "content"];

pub(crate) type Responses = HashMap<Request, Response>;

#[derive(Default)]
pub(crate) struct Snapshot {
    pub(crate) responses: Vec<FirstResponse>,
    /// The lists and singletons that couldn't be read, like `GET /notes`.
    pub(crate) unread: BTreeSet<String>,
    /// The responses that no test has checked yet. A test uses one instead of repeating its
    /// request, since a server may only send it once, as with the last job in a queue.
    pub(crate) unchecked: Responses,
}

pub(crate) struct FirstResponse {
    pub(crate) at: OperationIndex,
    pub(crate) request: Cleared,
    /// The innermost resource that the path names.
    pub(crate) parent: Option<Address>,
    pub(crate) body: Value,
    pub(crate) is_list: bool,
}

impl Snapshot {
    /// Splits the responses into resources. Call it after the tests, which reveal their paths.
    pub(super) fn reads(&self, known: &Knowledge<'_>) -> impl Iterator<Item = Read> {
        let is_kept = |address: &Option<Address>| address.iter().all(|one| !known.is_given_up(one));
        self.responses.iter().filter(move |first| is_kept(&first.parent)).map(move |first| {
            let operation = known.operation(first.at);
            let kind = known.resources.kinds.collected_by(operation);
            let label = first.request.path().to_owned();
            let whole = Seen { label, value: first.body.clone(), ..Seen::default() };
            let (form, mut resources, envelope) = if first.is_list {
                // Deleting an item that the user named lowers the total too.
                let has_no_named_item =
                    kind.is_none_or(|kind| known.plan.value(&kind.parameter).is_none());
                let form = Form::List(items_in(&first.body).count());
                (form, first.items(known), has_no_named_item.then_some(whole))
            } else {
                (Form::Singleton, vec![whole], None)
            };
            resources.retain(|seen| is_kept(&seen.address));
            Read {
                request: first.request.clone(),
                form,
                follows_write: false,
                resources,
                envelope,
                has_data_properties: first.is_list
                    && !last_segment(operation).ends_with('s')
                    && first.body.is_object()
                    && kind.is_none()
                    && operation.body.is_none()
                    && !is_filterable(operation),
            }
        })
    }

    /// Whether the snapshot already has everything that a later request showed of existing data.
    pub(super) fn covers(&self, later: &Cleared) -> bool {
        self.responses.iter().any(|first| {
            first.request.request() == later.request()
                || (!first.is_list && first.request.path() == later.path())
        })
    }

    /// Whether the list at a path would have had the item with this ID, had it existed then.
    pub(super) fn would_have_listed(
        &self,
        known: &Knowledge<'_>,
        path: &str,
        id: Option<&str>,
    ) -> bool {
        // The filtered views come later, and an empty one says nothing about the whole list.
        let list =
            self.responses.iter().find(|first| first.is_list && first.request.path() == path);
        list.is_some_and(|first| {
            let operation = known.operation(first.at);
            let is_whole =
                is_unpaged(operation, &first.body) || items_in(&first.body).next().is_none();
            // A filter's default may hide items, but a counter only assigns higher numbers.
            let mut numbers = items_in(&first.body).filter_map(|item| serial_number(&id_of(item)?));
            is_whole
                && match id.and_then(serial_number) {
                    Some(number) => numbers.all(|listed| listed < number),
                    None => !is_filterable(operation),
                }
        })
    }
}

impl FirstResponse {
    pub(crate) fn items(&self, known: &Knowledge<'_>) -> Vec<Seen> {
        let parents = self.parent.as_ref().map_or(&[][..], |parent| &parent.ids);
        items(known, (self.at, self.request.path()), parents, &self.body)
    }
}

/// What a successful read shows: its JSON, or plain text as a string.
pub(crate) fn content(response: &Response) -> Option<Value> {
    // Some frameworks respond to every `POST` with 201, even a query.
    if !matches!(response.status, 200 | 201) {
        return None;
    }
    let is_text = response.header("content-type").is_some_and(|ty| ty.starts_with("text/plain"));
    response.json().or_else(|| is_text.then(|| String::from_utf8_lossy(&response.body).into()))
}

/// Tells a list from a singleton that has arrays, like `{"theme": "dark", "admins": […]}`. A list
/// is compared item by item, because test data may change its total and its links.
pub(crate) fn is_list(known: &Knowledge<'_>, operation: &Operation, body: &Value) -> bool {
    let Some(properties) = body.as_object() else { return body.is_array() || body.is_null() };
    if properties.is_empty() {
        return known.resources.kinds.collected_by(operation).is_some();
    }

    let is_paged = has_pages(operation) || operation.method == Method::Post;
    (is_paged && !lists_in(body).is_empty()) || has_items(body, &stem(last_segment(operation)))
}

/// Whether an object has an array that's named like a list's items, or is its only property.
fn has_items(body: &Value, noun: &str) -> bool {
    let Some(properties) = body.as_object() else { return false };
    properties.iter().any(|(name, value)| {
        let is_named = ITEMS.contains(&name.as_str()) || stem(name) == noun;
        match value {
            Value::Array(items) => {
                is_named || (properties.len() == 1 && items.iter().all(Value::is_object))
            }
            Value::Null => stem(name) == noun,
            // In `{"title": "Acme", "menu": {"items": []}}`, the menu is no envelope.
            _ => {
                (is_named || properties.len() == 1 || name == "_embedded") && has_items(value, noun)
            }
        }
    })
}

/// Returns true if an operation takes a query, which may select a part of its list.
fn is_filterable(operation: &Operation) -> bool {
    operation.parameters.iter().any(|one| one.place == Place::Query)
}
