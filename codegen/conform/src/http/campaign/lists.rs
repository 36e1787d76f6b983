//! Remembers how long the lists of a server were, to count their new items after the run.
//!
//! The run does not recognise every creation: `PATCH /indexes/{uid}/settings` may add an index. So
//! it reads each list again, with its first request and with the largest page size that the server
//! has accepted. New items are those by which a response has grown. If a full page has only changed
//! its items, they are those with a text that the run has made up.

use std::collections::{BTreeMap, HashSet};

use counterpart_model::Operation;
use counterpart_values::names::has_word;
use counterpart_values::resources::items_in;
use serde_json::Value;

use super::knowledge::Knowledge;
use super::safety::keys::distinct_properties;
use super::sender::Sender;
use crate::http::client::Request;
use crate::http::leftovers::Leftovers;
use crate::http::operation_index::OperationIndex;
use crate::http::success::Success;

/// Maximum number of lists that are read again.
const MAX_LISTS: usize = 500;
/// Words in the name of a parameter by which a list shows only a part of its items.
const PAGING: [&str; 9] =
    ["page", "limit", "offset", "cursor", "size", "top", "after", "max", "count"];

/// By their paths, without the query.
#[derive(Default)]
pub(super) struct Lists(BTreeMap<String, List>);

struct List {
    at: OperationIndex,
    first: Page,
    largest: Option<Page>,
    /// The names and values that tell the existing items of the first response apart.
    keys: HashSet<(String, Value)>,
    /// Whether the first response had all items, as they were before the run had written anything.
    is_whole: bool,
}

struct Page {
    request: Request,
    /// The highest value of a parameter for pages.
    size: Option<u64>,
    /// The number of its items that were no test data.
    length: usize,
}

impl Lists {
    /// Takes note of a response that may be a list. An empty one may also be `null` or `{}`.
    pub(super) fn note(
        &mut self,
        known: &Knowledge<'_>,
        at: OperationIndex,
        request: &Request,
        success: &Success<'_, '_>,
    ) {
        let Success { draft, body, .. } = success;
        if draft.last_address().is_some_and(|parent| known.has_own_ancestor(&parent)) {
            return;
        }

        let sizes = draft.present().filter(|(input, _)| has_word(input.name, &PAGING));
        let size = sizes.filter_map(|(_, value)| value.as_u64()).max();
        let path = request.path.split('?').next().unwrap_or_default();

        if let Some(list) = self.0.get_mut(path) {
            // A large offset shows fewer items.
            if size > list.largest.as_ref().unwrap_or(&list.first).size
                && items_in(body).count() >= list.first.length.max(1)
            {
                let length = list.count_old(known, body);
                list.largest = Some(Page { request: request.clone(), size, length });
            }
        } else if self.0.len() < MAX_LISTS && success.response.json().is_some() {
            let old: Vec<&Value> =
                items_in(body).filter(|one| !known.has_made_up_text(one)).collect();
            let mut keys = HashSet::new();
            for name in distinct_properties(&old) {
                keys.extend(old.iter().map(|item| (name.clone(), item[&name].clone())));
            }

            let first = Page { request: request.clone(), size, length: old.len() };
            let is_whole =
                body.is_array() && !has_pages(draft.layout.operation) && !known.has_written;
            self.0.insert(path.to_owned(), List { at, first, largest: None, keys, is_whole });
        }
    }

    /// The number of items that the list of an operation has gained. `None` if that is not known,
    /// or if the list shows no new item at all, and so may hide them.
    pub(super) fn exact_growth(&self, sender: &mut Sender, at: OperationIndex) -> Option<usize> {
        let list = self.0.values().find(|list| list.at == at && list.is_whole)?;
        let body = list.read_again(sender, &list.first)?;
        items_in(&body).count().checked_sub(list.first.length).filter(|growth| *growth > 0)
    }

    /// Reads the lists again, and adds those with new items to what the run leaves behind.
    pub(super) fn count_new_items(
        &self,
        known: &Knowledge<'_>,
        sender: &mut Sender,
        leftovers: &mut Leftovers,
    ) {
        for (path, list) in &self.0 {
            let new_items = |page: &Page| {
                let body = list.read_again(sender, page)?;
                Some(items_in(&body).count() - list.count_old(known, &body).min(page.length))
            };
            let count = [&list.first].into_iter().chain(&list.largest).filter_map(new_items).max();
            if let Some(count @ 1..) = count {
                leftovers.add_growth(sender.client.redact(&format!("GET {path}")), count);
            }
        }
    }
}

impl List {
    fn read_again(&self, sender: &mut Sender, page: &Page) -> Option<Value> {
        sender.read(self.at, &page.request).filter(|response| response.status == 200)?.json()
    }

    /// The number of items that are no test data. An existing one may have got a made-up text.
    fn count_old(&self, known: &Knowledge<'_>, body: &Value) -> usize {
        let has_old_key = |item: &Value| {
            let mut properties = item.as_object().into_iter().flatten();
            properties.any(|(name, value)| self.keys.contains(&(name.clone(), value.clone())))
        };
        items_in(body).filter(|item| !known.has_made_up_text(item) || has_old_key(item)).count()
    }
}

pub(super) fn has_pages(operation: &Operation) -> bool {
    operation.parameters.iter().any(|one| has_word(&one.name.wire, &PAGING))
}
