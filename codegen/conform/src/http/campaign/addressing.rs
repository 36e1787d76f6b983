//! Finds the values by which the server addresses a resource.
//!
//! `POST /teams` responds with `{"id": 3, "name": "red"}`, and `/teams/{team}` may take either. The
//! run reads both paths, and keeps the key at which it finds the same resource. An operation that
//! takes another value than the `GET` has a [`Spelling`]: the run still knows the resource by one
//! address, and only the written request differs.

use counterpart_model::Method;
use serde_json::Value;

use super::Campaign;
use super::exchange::{Exchange, Probe, Sent};
use super::life_cycle::READ_BY_ID;
use crate::http::client::{Request, Response};
use crate::http::draft::Draft;
use crate::http::identity::{Identity, Mark, find};
use crate::http::names::is_id;
use crate::http::paths::{ItemPath, is_reading, item_paths, serial_number, template};
use crate::http::provenance::is_unguessable;
use crate::http::resources::{Address, Candidate, State};
use crate::http::success::{Success, resource_in};
use crate::http::wire;

/// Maximum number of paths that are read in search of one resource.
const MAX_CANDIDATES: usize = 6;
/// The resources of an operation are no longer searched after this many searches without a result.
const MAX_MISSES: usize = 3;

/// The value that an operation takes for one kind of resource in its path.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct Spelling {
    path: ItemPath,
    /// See [`Mark::place`].
    place: String,
}

/// A resource before its removal.
struct Snapshot {
    address: Address,
    body: Vec<u8>,
    /// The resources of the run at and below the address.
    own: Vec<Address>,
}

impl<'c> Campaign<'c> {
    /// The address of a resource in a response. `guess` is the one that the names of the properties
    /// suggest.
    pub(super) fn locate(
        &mut self,
        at: usize,
        sought: &Sought<'_>,
        guess: Option<Address>,
    ) -> Option<Address> {
        self.search(at, sought, guess).filter(|address| !self.may_be_another(at, address, sought))
    }

    /// A path may take a number that no response has, so `/teams/9` need not be the team with the
    /// id 9. Each small number is read, because the two can be equal for the first resources.
    fn may_be_another(
        &mut self,
        at: usize,
        address: &Address,
        Sought { path, identity, .. }: &Sought<'_>,
    ) -> bool {
        let Some(id) = address.ids.last().filter(|id| serial_number(id).is_some()) else {
            return false;
        };
        let Some(read) = self.read_identity(address, path) else {
            return self.subjects[at].evidence.has_misled;
        };
        let is_refuted = identity.is_refuted_by(&read, id);
        self.subjects[at].evidence.has_misled |= is_refuted;
        is_refuted
    }

    fn search(
        &mut self,
        at: usize,
        sought: &Sought<'_>,
        guess: Option<Address>,
    ) -> Option<Address> {
        let Sought { path, identity, parents } = *sought;
        let candidates = self.resources.candidates(path, identity, parents);
        let is_proven = self.resources.has_key(path);
        let mut addresses: Vec<Address> = guess.iter().filter(|_| !is_proven).cloned().collect();
        for Candidate { address, .. } in &candidates {
            if !addresses.contains(address) {
                addresses.push(address.clone());
            }
        }
        if addresses.len() == 1 && (is_proven || guess.is_some()) {
            return addresses.pop();
        }
        if self.find(Method::Get, &path.template).is_none() {
            // Nothing but the new resource can have a name that the run has made up.
            let is_made_up =
                |address: &Address| address.ids.last().is_some_and(|id| self.is_made_up(id));
            return guess.or_else(|| addresses.into_iter().find(is_made_up));
        }
        if self.subjects[at].misses < MAX_MISSES && !addresses.is_empty() {
            let is_shown =
                |address: &&Address| self.shows(address, sought, guess.as_ref() == Some(*address));
            let found = addresses.iter().take(MAX_CANDIDATES).find(is_shown);
            if let Some(found) = found {
                let keys =
                    candidates.into_iter().filter(|one| one.address == *found).map(|one| one.key);
                self.resources.set_keys(path, keys.collect());
                return Some(found.clone());
            }
            self.subjects[at].misses += 1;
        }
        guess.filter(|guess| !is_proven || addresses.contains(guess))
    }

    /// Learns the key of the resources in a list from the first of them.
    pub(super) fn locate_listed(&mut self, at: usize, success: &Success<'_, 'c>) {
        let operation = success.draft.layout.operation;
        let path = self
            .resources
            .collected_by(operation)
            .filter(|_| operation.method == Method::Get)
            .cloned();
        let (Some(path), Some(item)) = (path, success.listed().next()) else { return };
        let identity = self.resources.identity(&path, item, &Value::Null);
        let parents = success.draft.ids();
        let guess = self.resources.guessed(&path, item, &parents);
        self.search(at, &Sought { path: &path, identity: &identity, parents: &parents }, guess);
    }

    fn shows(
        &mut self,
        address: &Address,
        Sought { path, identity, .. }: &Sought<'_>,
        is_guess: bool,
    ) -> bool {
        let id = address.ids.last().map_or("", String::as_str);
        // Any other value may lead to an unrelated resource by chance.
        let is_telling = is_guess || self.is_made_up(id) || is_unguessable(id);
        self.read_identity(address, path).is_some_and(|read| {
            !identity.contradicts(&read) && (is_telling || identity.accounts_for(&read, id))
        })
    }

    /// The identifying values of the resource at an address, if it can be read.
    fn read_identity(&mut self, address: &Address, path: &ItemPath) -> Option<Identity> {
        let response =
            self.peek(address).filter(|response| (200..300).contains(&response.status))?;
        let body = response.json().unwrap_or_default();
        Some(self.resources.identity(path, resource_in(&body, path), &Value::Null))
    }

    /// Reads a resource without learning from the response, which would make it one that has
    /// existed before.
    pub(super) fn peek(&mut self, address: &Address) -> Option<Response> {
        let reader =
            self.find(Method::Get, &address.template).filter(|at| self.can_clean_up(*at))?;
        let probe = Probe::valid(self.valid_draft_for(reader, address)?, READ_BY_ID);
        let mut sent = Sent::new(self.written(reader, &probe.draft)?);
        self.query_keys(reader).iter().for_each(|edit| sent.apply(edit));
        let is_allowed =
            !self.reaches_unselected(reader, &sent.request) && self.is_harmless(reader, &probe);
        let response = is_allowed.then(|| self.client.send(&sent.request))?;
        self.subjects[reader].unanswered += usize::from(response.is_err());
        response.ok()
    }

    /// Returns true for a name that the run has written, and that is too random to be that of
    /// another resource.
    pub(super) fn is_made_up(&self, name: &str) -> bool {
        self.provenance.was_written(name) && self.provenance.is_unique_name(name)
    }

    /// Sends a request. If it fails, it is sent with the other identifying values of the resource
    /// in its path.
    pub(super) fn send_in_any_spelling(
        &mut self,
        at: usize,
        probe: &Probe<'c>,
    ) -> Option<Exchange> {
        let former = self.subjects[at].spelling.clone();
        let mut spellings: Vec<Option<Spelling>> =
            self.spellings(&probe.draft).into_iter().map(Some).collect();
        spellings.retain(|spelling| *spelling != former);
        let is_unclear = former.is_none() && self.may_misread_id(at, &probe.draft);
        let read_by_name = spellings
            .iter()
            .flatten()
            .find(|_| is_unclear)
            .and_then(|one| self.peek_as(probe, one));
        // If the path takes both, the `GET` has shown which one it prefers for this number.
        self.subjects[at].takes_ids |= read_by_name.is_some_and(|status| status < 300);
        let took_ids = self.subjects[at].takes_ids;
        let usual =
            if is_unclear && self.may_misread_id(at, &probe.draft) { spellings.len() } else { 0 };
        spellings.insert(usual, former.clone());
        // Some servers fail when they cannot parse an id.
        let is_miss = |exchange: &Exchange| {
            let status = exchange.response.status;
            exchange.is_absent()
                || exchange.is_refused
                || (status >= 500 && read_by_name == Some(status))
        };
        let mut failure = None;
        for (index, spelling) in spellings.into_iter().enumerate() {
            self.subjects[at].spelling = spelling;
            let before = if index < usual { self.removed_by(probe) } else { None };
            let Some(exchange) = self.send(at, probe) else { break };
            if !is_miss(&exchange)
                && !before.is_some_and(|before| self.restore_if_unchanged(before, &exchange))
            {
                return Some(exchange);
            }
            if index == usual {
                failure = Some(exchange);
            } else {
                self.subjects[at].takes_ids = true;
            }
        }
        // If the id is refused too, the reason may be the rest of the request.
        if failure.as_ref().is_some_and(|exchange| exchange.is_refused) {
            self.subjects[at].takes_ids = took_ids;
        }
        self.subjects[at].spelling = former;
        failure
    }

    /// The status of a `GET` for the resource of a request, in another spelling.
    fn peek_as(&mut self, probe: &Probe<'c>, Spelling { path, place }: &Spelling) -> Option<u16> {
        let address = Address::new(path, &probe.draft.ids());
        let name = find(self.resources.aliases(&address), place)?.text.clone();
        Some(self.peek(&Address::below(path, &address.ids, name))?.status)
    }

    /// The resource that a `DELETE` is about to remove, if it can be read.
    fn removed_by(&mut self, probe: &Probe<'c>) -> Option<Snapshot> {
        let operation = probe.draft.layout.operation;
        let path =
            item_paths(operation).pop().filter(|path| path.template == template(operation))?;
        let address = Address::new(&path, &probe.draft.ids());
        let body = (operation.method == Method::Delete)
            .then(|| self.peek(&address))?
            .filter(|response| response.status == 200)?
            .body;
        let own = self
            .resources
            .in_state(State::Own)
            .filter(|other| address.contains(other))
            .cloned()
            .collect();
        Some(Snapshot { address, body, own })
    }

    /// Many servers confirm the removal of anything that they do not find. Returns true if this one
    /// has done so.
    fn restore_if_unchanged(&mut self, before: Snapshot, removal: &Exchange) -> bool {
        let is_unchanged = matches!(removal.response.status, 200 | 204)
            && self
                .peek(&before.address)
                .is_some_and(|after| after.status == 200 && after.body == before.body);
        if is_unchanged {
            before.own.into_iter().for_each(|address| self.resources.set(address, State::Own));
        }
        is_unchanged
    }

    /// Returns true if nothing has shown that `DELETE /teams/{team}` takes the id 3, rather than
    /// the name of a team `3`.
    fn may_misread_id(&self, at: usize, draft: &Draft<'c>) -> bool {
        let last = item_paths(draft.layout.operation).pop();
        last.is_some_and(|path| self.is_ambiguous(draft, &path, self.subjects[at].takes_ids))
    }

    /// Returns true if `DELETE /teams/3/members/ann` may change a member of the team with the name
    /// `3`.
    fn may_misread_parent(&self, draft: &Draft<'c>) -> bool {
        item_paths(draft.layout.operation).iter().rev().skip(1).any(|parent| {
            let takes_ids = if self.find(Method::Get, &parent.template).is_some() {
                let mut spellings =
                    self.subjects.iter().filter_map(|subject| subject.spelling.as_ref());
                spellings.all(|spelling| spelling.path.template != parent.template)
            } else {
                self.subjects.iter().filter(|subject| subject.takes_ids).any(|subject| {
                    item_paths(subject.operation)
                        .last()
                        .is_some_and(|last| last.template == parent.template)
                })
            };
            self.is_ambiguous(draft, parent, takes_ids)
        })
    }

    /// Returns true if a request writes at a small id, while the operation may take the name of the
    /// resource instead, or its number if no `GET` has confirmed the id.
    fn is_ambiguous(&self, draft: &Draft<'c>, path: &ItemPath, takes_ids: bool) -> bool {
        if is_reading(draft.layout.operation) || is_id(&path.parameter) {
            return false;
        }
        let address = Address::new(path, &draft.ids());
        let is_unnamed_number = |id: &String| {
            serial_number(id).is_some() && self.plan.value(&path.parameter) != Some(id.as_str())
        };
        let is_readable = self.find(Method::Get, &path.template).is_some();
        let is_name = |text: &String| {
            let ids = Address::below(path, &address.ids, text.clone()).ids;
            let is_plausible =
                || text.parse::<i64>().is_err() && draft.allows_ids(self.sampler.validator(), &ids);
            !takes_ids && self.provenance.was_written(text) && (!is_readable || is_plausible())
        };
        let has_rival = |one: &Address| {
            let aliases = self.resources.aliases(one);
            let has_id_in_path =
                find(aliases, "id").is_some_and(|mark| one.ids.last() == Some(&mark.text));
            aliases.iter().filter(|mark| one.ids.last() != Some(&mark.text)).any(|mark| {
                let is_number =
                    ["number", "index", "iid"].iter().any(|word| mark.place.ends_with(*word));
                (is_number && has_id_in_path && !is_readable) || is_name(&mark.text)
            })
        };
        // The name of this resource may be missing, or fit in no path, so the others of its kind
        // count too.
        let mut kind =
            self.resources.at(path, State::Own).chain(self.resources.at(path, State::Gone));
        address.ids.last().is_some_and(is_unnamed_number)
            && !self.resources.aliases(&address).is_empty()
            && !(is_readable && self.resources.is_addressed_by_name(path))
            && kind.any(has_rival)
    }

    /// A value that the operation is not known to take may be the name or the number of another
    /// resource. It is only tried if that is impossible.
    fn spellings(&self, draft: &Draft<'c>) -> Vec<Spelling> {
        let operation = draft.layout.operation;
        let ids = draft.ids();
        let Some(path) = item_paths(operation).pop() else { return Vec::new() };
        let address = Address::new(&path, &ids);
        let may_try = is_reading(operation) || self.resources.state(&address) == Some(State::Own);
        let is_distinct = |Mark { text, .. }: &&Mark| {
            let is_read_name = is_reading(operation) && text.parse::<i64>().is_err();
            may_try
                && ids.last() != Some(text)
                && (is_read_name || self.is_made_up(text) || is_unguessable(text))
        };
        let marks = self.resources.aliases(&address).iter().filter(is_distinct);
        marks.map(|mark| Spelling { path: path.clone(), place: mark.place.clone() }).collect()
    }

    /// Writes a request with the values in its path that the operation takes.
    pub(super) fn written(&self, at: usize, draft: &Draft<'c>) -> Option<Request> {
        if self.may_misread_parent(draft) {
            return None;
        }
        let Some(Spelling { path, place }) = &self.subjects[at].spelling else {
            return wire::request(draft).filter(|_| !self.may_misread_id(at, draft));
        };
        let address = Address::new(path, &draft.ids());
        // A server that takes names and ids would read the name `7` as an id.
        let is_clear =
            |mark: &&Mark| mark.text.parse::<i64>().is_err() || is_unguessable(&mark.text);
        let Some(mark) = find(self.resources.aliases(&address), place).filter(is_clear) else {
            // In this spelling, the address of a resource of the run may mean another one.
            let is_clear =
                is_reading(draft.layout.operation) || self.resources.aliases(&address).is_empty();
            return wire::request(draft).filter(|_| is_clear);
        };
        let mut spelled = draft.clone();
        spelled.aim(
            self.sampler.validator(),
            &Address::below(path, &address.ids, mark.text.clone()).ids,
        );
        wire::request(&spelled)
    }
}

/// A resource in a response, whose address is not known yet.
#[derive(Clone, Copy)]
pub(super) struct Sought<'s> {
    pub(super) path: &'s ItemPath,
    pub(super) identity: &'s Identity,
    /// The ids in the path of the request.
    pub(super) parents: &'s [String],
}
