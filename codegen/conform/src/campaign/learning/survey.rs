//! Records what a collection holds before a `POST` adds to it.
//!
//! `POST /drafts` might return the last existing draft before it starts creating new ones, and its
//! responses wouldn't reveal that. So the run first reads the list, and searches for the *vacancy*:
//! the first unused number. If drafts 1 to 9 exist, it reads 1, 3, 7, 15, 11, 9 and 10. It then
//! knows that draft 10 would be new, and that draft 9 isn't.

use std::collections::HashSet;
use std::ops::Range;

use counterpart_model::Method;
use counterpart_values::resources::{Address, ItemPath, items_in, resource_in, serial_number};
use serde_json::Value;

use super::distant::says_it_creates;
use super::{Learner, last_id};
use crate::campaign::knowledge::keys::Listing;
use crate::campaign::long_lists::may_be_shortened;
use crate::campaign::probe::any_string;
use crate::draft::Draft;
use crate::operation_index::OperationIndex;

/// The largest step in the search for a vacancy. A mock has a resource at every number.
const MAX_STEP: u32 = 1 << 20;

/// A collection's contents before the operation first succeeded.
#[derive(Debug, Default)]
pub(super) struct Survey {
    /// The IDs in the request's path, or `None` before the survey.
    parents: Option<Vec<String>>,
    list: Option<List>,
    /// The numbered resources found in the list or by the search.
    taken: HashSet<Address>,
    /// The numbers between the end of the list and the vacancy. Only a few of them were read.
    beyond_list: Range<u32>,
    /// The first unused address above the known numbers.
    vacancy: Option<Address>,
    /// Whether the operation has returned a resource that the survey [contains](Self::contains).
    pub(super) has_reused: bool,
}

#[derive(Debug)]
struct List {
    reader: OperationIndex,
    kind: ItemPath,
    items: Vec<Value>,
}

impl Survey {
    pub(super) fn was_vacant(&self, address: &Address) -> bool {
        self.vacancy.as_ref() == Some(address)
    }

    /// Whether every listed item omits a property, such as a password.
    pub(super) fn hides(&self, name: &str) -> bool {
        self.list.as_ref().is_some_and(|List { items, .. }| {
            !items.is_empty() && items.iter().all(|item| item.get(name).is_none())
        })
    }

    /// Whether an address's number is too low for a counter to assign it to a new resource.
    pub(super) fn is_below_vacancy(&self, address: &Address) -> bool {
        self.vacancy.as_ref().is_some_and(|vacancy| precedes(address, vacancy))
    }

    /// Whether a resource must be assumed to have existed at the time of the survey.
    pub(super) fn contains(&self, address: &Address) -> bool {
        if self.taken.contains(address) {
            return true;
        }
        if !self.is_below_vacancy(address) {
            return false;
        }

        // Some servers assign random numbers, so a gap in the list is only suspect once the
        // operation has returned an existing resource.
        self.has_reused
            || number_of(address).is_some_and(|number| self.beyond_list.contains(&number))
    }
}

impl<'c> Learner<'_, 'c> {
    /// Surveys the collection that a request adds to. Call this until the operation has succeeded.
    pub(crate) fn survey(&mut self, draft: &Draft<'c>) {
        if draft.layout.operation.method != Method::Post {
            return;
        }

        let parents = draft.ids();
        if self.creations.survey.parents.as_ref() == Some(&parents) {
            return;
        }
        let Some(kind) = self.expected_kind() else { return };

        // Nothing existed under an own parent, but `/tickets/7/agents` may return `/agents/2`.
        let adds_outside =
            kind.depth <= parents.len() && self.kinds().added_by(self.operation()) == Some(&kind);
        if self.known.has_own_parent(draft) && !adds_outside {
            return;
        }

        let list = self.read_list(&kind, draft);
        let items = list.iter().flat_map(|list| &list.items);
        let listed = items.filter_map(|item| self.known.resources.listed(&kind, item, &parents));
        let taken: HashSet<Address> = listed.filter(|one| number_of(one).is_some()).collect();
        let highest = taken.iter().filter_map(number_of).max().unwrap_or(0);

        // `POST /user/repos` is missing the owner for `/repos/{owner}/{repo}`.
        let has_parents = parents.len() + 1 >= kind.depth;
        let start = Address::below(&kind, &parents, highest.to_string());
        let listed = list.as_ref().map(|list| list.items.clone()).filter(|all| !all.is_empty());
        self.creations.survey =
            Survey { parents: Some(parents.clone()), list, taken, ..Survey::default() };
        let found = if has_parents { self.search_vacancy(&start, highest) } else { Vec::new() };
        let survey = &mut self.creations.survey;
        survey.beyond_list = highest + 1..survey.vacancy.as_ref().and_then(number_of).unwrap_or(0);

        // Resources found by the search also reveal keys, and show that the list is incomplete.
        let may_have_pages = listed.as_deref().is_none_or(may_be_shortened) || !found.is_empty();
        let found = found.iter().map(|body| resource_in(body, &kind));
        let items: Vec<&Value> = listed.iter().flatten().chain(found).collect();
        let mut existing = items.clone();
        existing.retain(|item| !self.known.has_made_up_text(item));

        let noun = Some(kind.noun.clone());
        let listing =
            Listing { at: self.at, noun, items: &items, existing: &existing, may_have_pages };
        self.known.keys.note_list(&listing);
        if listed.is_none() {
            self.learn_key(&kind, &existing, &parents);
        }
    }

    /// Finds the next vacancy after the operation returned an unconfirmed resource.
    pub(super) fn survey_after(&mut self, address: &Address) {
        if let Some(number) = number_of(address)
            && !self.creations.survey.is_below_vacancy(address)
        {
            self.search_vacancy(address, number);
        }
    }

    /// Whether a resource has appeared in the list since the survey.
    ///
    /// The list must also have grown, because an update can move an existing resource onto a full
    /// first page.
    pub(super) fn has_list_gained(&mut self, address: &Address) -> bool {
        let survey = &self.creations.survey;
        let Some(reader) = survey.list.as_ref().map(|list| list.reader) else { return false };
        let Some(parents) = survey.parents.clone() else { return false };
        let Some(after) = self.read_items(reader, &parents) else { return false };
        let Some(before) = &self.creations.survey.list else { return false };

        let is_it = |item| self.is_item_at(address, item, &before.kind, &parents);
        after.len() > before.items.len()
            && after.iter().any(is_it)
            && !before.items.iter().any(is_it)
    }

    fn is_item_at(
        &self,
        address: &Address,
        item: &Value,
        kind: &ItemPath,
        parents: &[String],
    ) -> bool {
        // The list may not use the path parameter's name for the ID.
        let has_opaque_id =
            number_of(address).is_none() && any_string(item, &|other| other == last_id(address));
        has_opaque_id || self.known.resources.listed(kind, item, parents).as_ref() == Some(address)
    }

    /// The kind of resource that the operation may create, according to its path or its response.
    pub(super) fn expected_kind(&self) -> Option<ItemPath> {
        let operation = self.operation();
        let kinds = self.kinds();
        // `/users/signup` may add to `/users`.
        let above =
            self.known.operations[self.at].template.rsplit_once('/').map(|(start, _)| start);

        kinds
            .added_by(operation)
            .filter(|_| kinds.is_creator(operation))
            .or_else(|| kinds.paths.iter().find(|kind| says_it_creates(operation, kind)))
            .or_else(|| kinds.returned_by(self.known.contract, operation))
            .or_else(|| kinds.paths.iter().find(|kind| Some(kind.collection()) == above))
            .cloned()
    }

    /// Reads the list at the operation's own path, or else the kind's usual list.
    fn read_list(&mut self, kind: &ItemPath, draft: &Draft<'c>) -> Option<List> {
        let at_same_path = self.known.find(Method::Get, &self.known.operations[self.at].template);
        // An own parent's list also grows when an existing resource is attached to it.
        let at_same_path = at_same_path.filter(|_| !self.known.has_own_parent(draft));
        let reader = at_same_path.or_else(|| self.known.find(Method::Get, kind.collection()))?;
        let items = self.read_items(reader, &draft.ids())?;
        Some(List { reader, kind: kind.clone(), items })
    }

    fn read_items(&mut self, reader: OperationIndex, parents: &[String]) -> Option<Vec<Value>> {
        let template = self.known.operations[reader].template.clone();
        let ids = parents.get(..template.matches("{}").count())?.to_vec();
        let body = self.peek_body(&Address { ids, template })?;
        Some(items_in(&body).cloned().collect())
    }

    /// Finds and records the vacancy above `start` in a resource's collection. Returns the bodies
    /// of the resources read along the way.
    fn search_vacancy(&mut self, sibling: &Address, start: u32) -> Vec<Value> {
        let mut taken = Vec::new();
        let mut bodies = Vec::new();
        let vacant = first_vacant(start, |number| {
            let address = with_number(sibling, number);
            let response = self.peek(&address)?;
            match response.status {
                404 | 410 => Some(false),
                // A 403 may hide another user's resource.
                200..300 | 403 => {
                    taken.push(address);
                    bodies.extend(response.json().filter(|_| response.status != 403));
                    Some(true)
                }
                _ => None,
            }
        });

        // The successes mean nothing unless the server also reports missing resources.
        let survey = &mut self.creations.survey;
        survey.vacancy = vacant.map(|number| with_number(sibling, number));
        if vacant.is_some() {
            survey.taken.extend(taken);
        }
        bodies
    }
}

/// Returns true if two addresses differ only in a serial number, and the first has the lower one.
pub(super) fn precedes(first: &Address, second: &Address) -> bool {
    let numbers = number_of(first).zip(number_of(second));
    numbers.is_some_and(|(low, high)| low < high && with_number(first, high) == *second)
}

/// Finds a vacant number that directly follows `start` or a taken number, by exponential search.
fn first_vacant(start: u32, mut is_taken: impl FnMut(u32) -> Option<bool>) -> Option<u32> {
    let mut taken = start;
    let mut step = 1;
    while is_taken(taken + step)? {
        taken += step;
        step *= 2;
        if step > MAX_STEP {
            return None;
        }
    }

    let mut vacant = taken + step;
    while vacant - taken > 1 {
        let middle = taken.midpoint(vacant);
        if is_taken(middle)? {
            taken = middle;
        } else {
            vacant = middle;
        }
    }
    Some(vacant)
}

fn number_of(address: &Address) -> Option<u32> {
    serial_number(last_id(address))
}

/// `/jobs/8` for `/jobs/7` and 8
fn with_number(sibling: &Address, number: u32) -> Address {
    let mut address = sibling.clone();
    address.ids.pop();
    address.ids.push(number.to_string());
    address
}
