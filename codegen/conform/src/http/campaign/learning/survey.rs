//! Looks at a collection before a `POST` adds to it, to recognise the new resource afterwards.
//!
//! `POST /drafts` may respond with the last existing draft, and only then create new ones. No
//! response shows that, so the run needs to know what was there before. It reads the list, and
//! searches for the first number at which nothing is. If the drafts 1 to 9 exist, it reads the
//! numbers 1, 3, 7, 15, 11, 9 and 10. A response with 10 then has a new draft, and one with 9 not.

use std::collections::HashSet;
use std::ops::Range;

use counterpart_model::Method;
use counterpart_values::resources::{Address, ItemPath, items_in, resource_in, serial_number};
use serde_json::Value;

use super::Learner;
use super::distant::says_it_creates;
use crate::http::campaign::probe::has_string;
use crate::http::campaign::safety::keys::Listing;
use crate::http::draft::Draft;
use crate::http::operation_index::OperationIndex;

/// The search for a vacant number gives up at this distance, since a mock finds every number.
const MAX_STEP: u32 = 1 << 20;

/// What was in a collection before an operation has first succeeded.
#[derive(Debug, Default)]
pub(super) struct Survey {
    /// The ids in the path of the request. `None` if the run has not looked yet.
    parents: Option<Vec<String>>,
    list: Option<List>,
    /// The resources with a serial number that the list or the search has shown.
    taken: HashSet<Address>,
    /// The numbers between the list and the first vacancy, of which the search has read a few.
    beyond_list: Range<u32>,
    /// The first address above the known numbers at which nothing was.
    vacancy: Option<Address>,
    /// Whether the operation has responded with one of `taken`.
    has_reused: bool,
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

    /// Returns true if no item of the list has a property, as with a password.
    pub(super) fn hides(&self, name: &str) -> bool {
        self.list.as_ref().is_some_and(|List { items, .. }| {
            !items.is_empty() && items.iter().all(|item| item.get(name).is_none())
        })
    }

    /// Returns true if the number in an address is below the first one that the survey found free.
    /// A server that counts upwards would not give such a number to a new resource.
    pub(super) fn is_below_vacancy(&self, address: &Address) -> bool {
        self.vacancy.as_ref().is_some_and(|vacancy| precedes(address, vacancy))
    }

    /// Returns true if the resource in a response has existed before, whatever the status says.
    ///
    /// Some servers assign random numbers, so a low one is only suspect once the operation has
    /// responded with a resource that the run has seen.
    pub(super) fn recognise(&mut self, address: &Address) -> bool {
        let is_taken = self.taken.contains(address)
            || (self.is_below_vacancy(address)
                && number_of(address).is_some_and(|number| self.beyond_list.contains(&number)));
        self.has_reused |= is_taken;
        is_taken || (self.has_reused && self.is_below_vacancy(address))
    }
}

impl<'c> Learner<'_, 'c> {
    /// Looks at the collection of a request to an operation that has not succeeded yet.
    pub(crate) fn survey(&mut self, draft: &Draft<'c>) {
        if draft.layout.operation.method != Method::Post {
            return;
        }

        // Nothing has existed below a resource of the run.
        let parents = draft.ids();
        let has_looked = self.creations.survey.parents.as_ref() == Some(&parents);
        if has_looked || self.known.has_own_parent(draft) {
            return;
        }
        let Some(kind) = self.expected_kind() else { return };

        let list = self.read_list(&kind, &parents);
        let items = list.iter().flat_map(|list| &list.items);
        let listed = items.filter_map(|item| self.known.resources.listed(&kind, item, &parents));
        let taken: HashSet<Address> = listed.filter(|one| number_of(one).is_some()).collect();
        let highest = taken.iter().filter_map(number_of).max().unwrap_or(0);

        // `POST /user/repos` lacks the owner for `/repos/{owner}/{repo}`.
        let has_parents = parents.len() + 1 >= kind.depth;
        let start = Address::below(&kind, &parents, highest.to_string());
        let listed = list.as_ref().map(|list| list.items.clone()).filter(|all| !all.is_empty());
        self.creations.survey =
            Survey { parents: Some(parents.clone()), list, taken, ..Survey::default() };
        let found = if has_parents { self.search_vacancy(&start, highest) } else { Vec::new() };
        let survey = &mut self.creations.survey;
        survey.beyond_list = highest + 1..survey.vacancy.as_ref().and_then(number_of).unwrap_or(0);

        // The resources that the search has read show the keys too, and that the list is a page.
        let may_have_pages = listed.is_none() || !found.is_empty();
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

    /// Searches for the address that the next new resource will have, after a response with a
    /// resource that may have existed.
    pub(super) fn survey_after(&mut self, address: &Address) {
        if let Some(number) = number_of(address)
            && !self.creations.survey.is_below_vacancy(address)
        {
            self.search_vacancy(address, number);
        }
    }

    /// Returns true if the list has a resource now, and lacked it before.
    ///
    /// The list must have grown too. A full page may not have shown an existing resource, which a
    /// change then moves to the top.
    pub(super) fn has_list_gained(&mut self, address: &Address) -> bool {
        let survey = &self.creations.survey;
        let Some(reader) = survey.list.as_ref().map(|list| list.reader) else { return false };
        let Some(parents) = survey.parents.clone() else { return false };
        let Some(after) = self.read_items(reader, &parents) else { return false };
        let Some(before) = &self.creations.survey.list else { return false };

        // A list may have the id under another name than the path.
        let opaque_id = address.ids.last().filter(|_| number_of(address).is_none());
        let is_wanted = |item: &Value| {
            self.known.resources.listed(&before.kind, item, &parents).as_ref() == Some(address)
                || opaque_id.is_some_and(|id| has_string(item, id))
        };
        after.len() > before.items.len()
            && after.iter().any(is_wanted)
            && !before.items.iter().any(is_wanted)
    }

    /// The kind of resource that the operation may create, according to its path or its response.
    pub(super) fn expected_kind(&self) -> Option<ItemPath> {
        let operation = self.known.operation(self.at);
        let kinds = &self.known.resources.kinds;
        let added = kinds.added_by(operation).filter(|_| kinds.is_creator(operation));
        let announced = || kinds.paths.iter().find(|kind| says_it_creates(operation, kind));
        let returned = || kinds.returned_by(self.known.contract, operation);
        // `/users/signup` may add to `/users`.
        let above =
            self.known.operations[self.at].template.rsplit_once('/').map(|(start, _)| start);
        let adjacent = || kinds.paths.iter().find(|kind| Some(kind.collection()) == above);
        added.or_else(announced).or_else(returned).or_else(adjacent).cloned()
    }

    /// Prefers the list at the path of the creation to others of the same kind.
    fn read_list(&mut self, kind: &ItemPath, parents: &[String]) -> Option<List> {
        let at_same_path = self.known.find(Method::Get, &self.known.operations[self.at].template);
        let reader = at_same_path.or_else(|| self.known.find(Method::Get, kind.collection()))?;
        let items = self.read_items(reader, parents)?;
        Some(List { reader, kind: kind.clone(), items })
    }

    fn read_items(&mut self, reader: OperationIndex, parents: &[String]) -> Option<Vec<Value>> {
        let template = self.known.operations[reader].template.clone();
        let ids = parents.get(..template.matches("{}").count())?.to_vec();
        let body = self.peek_body(&Address { template, ids })?;
        Some(items_in(&body).cloned().collect())
    }

    /// Searches the numbers above `start` next to an address, and keeps the result. Returns the
    /// bodies of the resources on the way.
    fn search_vacancy(&mut self, sibling: &Address, start: u32) -> Vec<Value> {
        let mut taken = Vec::new();
        let mut bodies = Vec::new();
        let vacant = first_vacant(start, |number| {
            let address = with_number(sibling, number);
            let response = self.peek(&address)?;
            match response.status {
                404 | 410 => Some(false),
                // The resource may be that of another user.
                200..300 | 403 => {
                    taken.push(address);
                    bodies.extend(response.json().filter(|_| response.status != 403));
                    Some(true)
                }
                _ => None,
            }
        });

        // A success only shows a resource if the operation can also fail.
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

/// A vacant number right after `start` or after a taken one. The step doubles, and then halves.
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
    serial_number(address.ids.last()?)
}

/// `/jobs/8` for `/jobs/7` and 8
fn with_number(sibling: &Address, number: u32) -> Address {
    let mut address = sibling.clone();
    address.ids.pop();
    address.ids.push(number.to_string());
    address
}
