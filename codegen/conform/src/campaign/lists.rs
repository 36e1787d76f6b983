//! Remembers how long the lists of a server were, to count their new items after the run.
//!
//! The run does not recognise every creation: `PATCH /indexes/{uid}/settings` may add an index. So
//! it reads each list as early as it can and again at its end, also with a large page size. New
//! items are those by which a response has grown. If a full page has only changed its items, they
//! are those with a text that the run has made up.

use std::collections::{BTreeMap, HashSet};

use counterpart_model::{Operation, Place, Type};
use counterpart_values::names::has_word;
use counterpart_values::resources::items_in;
use serde_json::Value;

use super::knowledge::Knowledge;
use super::knowledge::keys::distinct_properties;
use super::long_lists::may_be_shortened;
use super::probe::{Probe, USUAL};
use super::safety::gate::Cleared;
use super::sender::Sender;
use crate::draft::Draft;
use crate::leftovers::Leftovers;
use crate::operation_index::OperationIndex;
use crate::success::Success;

/// Maximum number of lists that are read again.
const MAX_LISTS: usize = 500;
/// The page sizes that are tried, since a server may have a maximum that its document lacks.
const LARGE_SIZES: [i128; 2] = [1_000, 100];
/// Words in the name of a parameter by which a list shows only a part of its items.
const PAGING: [&str; 9] =
    ["page", "limit", "offset", "cursor", "size", "top", "after", "max", "count"];

/// Successful requests for one list, with their response bodies.
pub(super) type Views = Vec<(Cleared, Value)>;

/// By their paths, without the query.
#[derive(Default)]
pub(super) struct Lists(BTreeMap<String, List>);

struct List {
    at: OperationIndex,
    first: Page,
    large: Vec<Page>,
    /// The names and values that tell the existing items of the first response apart.
    keys: HashSet<(String, Value)>,
    /// Whether the first response had all items, as they were before the run had written anything.
    is_whole: bool,
}

struct Page {
    request: Cleared,
    /// The number of its items that were no test data.
    length: usize,
}

impl Lists {
    /// Takes note of the first response at a path that may be a list. An empty one may also be
    /// `null` or `{}`.
    pub(super) fn note<'c>(
        &mut self,
        known: &Knowledge<'c>,
        sender: &mut Sender,
        (at, request): (OperationIndex, &Cleared),
        success: &Success<'_, 'c>,
    ) {
        let Success { draft, body, .. } = success;
        let path = request.path();
        if self.0.len() >= MAX_LISTS
            || self.0.contains_key(path)
            || draft.last_address().is_some_and(|parent| known.has_own_ancestor(&parent))
            || success.response.json().is_none()
        {
            return;
        }

        let old: Vec<&Value> = items_in(body).filter(|one| !known.has_made_up_text(one)).collect();
        let mut keys = HashSet::new();
        for name in distinct_properties(&old) {
            keys.extend(old.iter().map(|item| (name.clone(), item[&name].clone())));
        }

        let first = Page { request: request.clone(), length: old.len() };
        let is_whole = is_unpaged(draft.layout.operation, body) && !known.has_written;
        let mut list = List { at, first, large: Vec::new(), keys, is_whole };
        for (request, body) in read_large_pages(known, sender, (at, draft), &LARGE_SIZES) {
            let length = list.count_old(known, &body);
            // A parameter that shows fewer items is no page size.
            if length >= list.first.length {
                list.large.push(Page { request, length });
            }
        }
        self.0.insert(path.to_owned(), list);
    }

    /// The number of items that the list of an operation has gained. `None` if that is not known,
    /// or if the list shows no new item at all, and so may hide them.
    pub(super) fn exact_growth(&self, sender: &mut Sender, at: OperationIndex) -> Option<usize> {
        let list = self.0.values().find(|list| list.at == at && list.is_whole)?;
        let body = read_json(sender, &list.first.request)?;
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
                let body = read_json(sender, &page.request)?;
                Some(items_in(&body).count() - list.count_old(known, &body).min(page.length))
            };
            let count = [&list.first].into_iter().chain(&list.large).filter_map(new_items).max();
            if let Some(count @ 1..) = count {
                leftovers.add_growth(sender.redact(&format!("GET {path}")), count);
            }
        }
    }
}

impl List {
    /// The number of items that are no test data. An existing one may have got a made-up text.
    fn count_old(&self, known: &Knowledge<'_>, body: &Value) -> usize {
        let has_old_key = |item: &Value| {
            let mut properties = item.as_object().into_iter().flatten();
            properties.any(|(name, value)| self.keys.contains(&(name.clone(), value.clone())))
        };
        items_in(body).filter(|item| !known.has_made_up_text(item) || has_old_key(item)).count()
    }
}

/// Tries a large number in each paging parameter, and returns the requests that succeed with their
/// response bodies. Each of `sizes` is a fallback for the one before it.
pub(super) fn read_large_pages<'c>(
    known: &Knowledge<'c>,
    sender: &mut Sender,
    (at, draft): (OperationIndex, &Draft<'c>),
    sizes: &[i128],
) -> Views {
    let mut pages = Vec::new();
    for (index, input) in draft.layout.inputs.iter().enumerate() {
        let Type::Integer(limits) = known.contract.types.behind(&input.ty) else { continue };
        if !input.is_in(Place::Query) || !has_word(input.name, &PAGING) {
            continue;
        }

        pages.extend(sizes.iter().find_map(|size| {
            let size = i64::try_from(limits.maximum.min(*size)).ok()?;
            read_draft(known, sender, at, draft.with(index, Some(size.into())))
        }));
    }
    pages
}

/// Sends a read if the guard allows it, and returns the request with its JSON response.
pub(super) fn read_draft<'c>(
    known: &Knowledge<'c>,
    sender: &mut Sender,
    at: OperationIndex,
    draft: Draft<'c>,
) -> Option<(Cleared, Value)> {
    let request = known.clear(at, &Probe::valid(draft, USUAL)).ok()?;
    read_json(sender, &request).map(|body| (request, body))
}

fn read_json(sender: &mut Sender, request: &Cleared) -> Option<Value> {
    sender.read(request).filter(|response| response.status == 200)?.json()
}

/// Whether nothing suggests that a list has other pages: no parameter, request body or envelope.
/// A list that may have been shortened counts as a page.
pub(super) fn is_unpaged(operation: &Operation, response: &Value) -> bool {
    response.as_array().is_some_and(|items| !may_be_shortened(items))
        && operation.body.is_none()
        && !has_pages(operation)
}

pub(super) fn has_pages(operation: &Operation) -> bool {
    operation.parameters.iter().any(|one| has_word(&one.name.wire, &PAGING))
}
