//! Reads the existing resources again after the run, and finds those that are gone or changed.
//!
//! A resource is only left out of the result if a response shows that it is as it was.
//!
//! The check includes lists whose items have no id. A resource is `unknown`, and a second warning
//! says that it could not be checked, in these cases:
//!
//! - The request for it fails, or the time is up.
//! - It was read as a [`Form::File`], and its bytes differ.
//! - It's missing, but was first seen after a write, so it may have been test data.
//! - It has no `GET` of its own, and is missing from a list that may have moved it to another page.
//! - The run had already recorded 500 requests or 10,000 resources.

use std::collections::{HashMap, HashSet};
use std::time::Duration;

use counterpart_values::json::scalar;
use counterpart_values::names::{has_word, is_id, words};
use counterpart_values::resources::{Address, items_in};
use serde_json::Value;

use crate::campaign::existing_data::snapshot::content;
use crate::campaign::existing_data::{ExistingData, Form, Read, Seen, id_of};
use crate::campaign::session::Session;
use crate::changes::{Change, Changes, Obstacle};
use crate::draft::step;
use crate::hash::hash;

/// A clock that counts seconds shows another value after this time.
const TICK: Duration = Duration::from_millis(1_050);
/// Maximum number of changed responses that are rechecked individually. The rest share one pause.
const MAX_PAUSES: u32 = 4;
/// The properties in which a page counts the items of all pages, without case and separators.
const TOTALS: [&str; 6] =
    ["total", "count", "totalcount", "totalelements", "totalitems", "totalresults"];

/// A [`Read`] that was repeated, and the differences that it showed.
struct Recheck<'r> {
    read: &'r Read,
    repetition: Repetition,
    found: Vec<(&'r Seen, Change)>,
}

/// The result of repeating a [`Read`].
enum Repetition {
    Body(Value),
    Absent,
    Unknown(Obstacle),
}

/// Finds the resources of a [`Read`] in another response.
#[derive(Default)]
struct Index<'b> {
    body: Option<&'b Value>,
    /// How often each item occurs.
    items: HashMap<&'b Value, usize>,
    /// By the name and the value of a key.
    by_key: HashMap<(&'b str, &'b Value), &'b Value>,
}

/// A part of a resource that has another value than before.
struct ChangedPart<'v> {
    pointer: String,
    /// The name of its property.
    name: &'v str,
    before: Option<&'v Value>,
    now: Option<&'v Value>,
}

pub(crate) struct DamageCheck<'s, 'c> {
    session: &'s mut Session<'c>,
}

impl<'s, 'c> DamageCheck<'s, 'c> {
    /// It follows the clean-up, whose removals can cascade.
    pub(crate) fn run(session: &'s mut Session<'c>) -> Changes {
        session.sender.begin_comparison(MAX_PAUSES * TICK + TICK);

        let unread = session.existing.snapshot.unread.clone();
        let compared = session.existing.take_comparable(&session.known);
        Changes { unread, ..Self { session }.find_changes(&compared) }
    }

    fn find_changes(&mut self, existing: &ExistingData) -> Changes {
        let mut changes = Changes::default();
        let reads = &existing.reads;
        let older =
            reads.iter().filter(|read| !read.follows_write).flat_map(|read| &read.resources);
        let older: HashSet<&String> = older.map(|seen| &seen.label).collect();

        let rechecks = self.recheck_all(reads);
        for Recheck { read, repetition, found } in rechecks.iter().rev() {
            if !matches!(repetition, Repetition::Unknown(_)) {
                let request = format!("{} {}", read.request.request().method, read.request.path());
                changes.requests.insert(self.session.sender.redact(&request));
                changes.resources.extend(read.resources.iter().map(|seen| seen.label.clone()));
            }
            for (seen, mut change) in found.clone() {
                let is_missing =
                    matches!(change, Change::Gone | Change::Hidden | Change::Unknown(_));
                if is_missing && is_on_other_page(read, seen, &rechecks) {
                    continue;
                }

                let is_older = older.contains(&seen.label)
                    || seen
                        .address
                        .iter()
                        .any(|one| self.session.known.resources.precedes_run(one));
                if matches!(change, Change::Gone | Change::Unknown(Obstacle::Unlisted)) && !is_older
                {
                    change = Change::Unknown(Obstacle::MayBeOwn);
                }
                if let Change::Changed(pointers) = &mut change {
                    for pointer in pointers {
                        *pointer = self.session.sender.redact(pointer);
                    }
                }
                changes.add(self.session.sender.redact(&seen.label), change);
            }
        }

        for seen in &existing.unrecorded {
            changes.entries.push((
                self.session.sender.redact(&seen.label),
                Change::Unknown(Obstacle::Unrecorded),
            ));
        }
        changes
    }

    /// Repeats the reads in reverse, so that the lists also show what the other reads removed.
    ///
    /// A changed response is checked for clocks before the next request. Otherwise, a balance that
    /// another `GET` lowers would look like one.
    fn recheck_all<'r>(&mut self, reads: &'r [Read]) -> Vec<Recheck<'r>> {
        let mut rechecks = Vec::new();
        let mut pending = Vec::new();
        let mut pauses = 0;
        for (remaining, read) in reads.iter().enumerate().rev() {
            let repetition = self.repeat(read);
            let found = self.compare(read, &repetition);
            if found.iter().any(|(_, change)| matches!(change, Change::Changed(_))) {
                pending.push(rechecks.len());
            }
            rechecks.push(Recheck { read, repetition, found });

            if !pending.is_empty() && (pauses < MAX_PAUSES || remaining == 0) {
                std::thread::sleep(TICK);
                pauses += 1;
                for index in pending.drain(..) {
                    self.remove_volatile_parts(&mut rechecks[index]);
                }
            }
        }
        rechecks
    }

    fn repeat(&mut self, read: &Read) -> Repetition {
        let Some(response) = self.session.sender.read(&read.request) else {
            return Repetition::Unknown(Obstacle::Unreadable);
        };
        if let (Form::File(before), 200) = (read.form, response.status) {
            // The same bytes give the value that was recorded.
            return if hash(&response.body) == before {
                Repetition::Body(response.json().unwrap_or_default())
            } else {
                Repetition::Unknown(Obstacle::ContentDiffers)
            };
        }

        match content(&response) {
            // A maintenance page would otherwise look like a list without any item.
            Some(body) if !body.is_string() || read.form == Form::Singleton => {
                Repetition::Body(body)
            }
            None if matches!(response.status, 404 | 410) => Repetition::Absent,
            _ => Repetition::Unknown(Obstacle::Unreadable),
        }
    }

    /// The resources of a read that the new response does not show as they were.
    fn compare<'r>(&mut self, read: &'r Read, repetition: &Repetition) -> Vec<(&'r Seen, Change)> {
        let index = Index::new(read, repetition);
        let length = index.items.values().sum();
        // A page with fewer items than before is the last one.
        let is_shorter = matches!(read.form, Form::List(before) if before > length);
        let unlisted = if is_shorter { Change::Gone } else { Change::Unknown(Obstacle::Unlisted) };

        let mut found = Vec::new();

        for seen in &read.resources {
            let change = match (repetition, index.find(seen)) {
                (Repetition::Absent, _) => Some(Change::Gone),
                (Repetition::Unknown(obstacle), _) => Some(Change::Unknown(*obstacle)),
                (Repetition::Body(_), Some(now)) => change_of(seen, now, |part| {
                    read.follows_write && self.has_only_lost_test_data(part)
                }),
                (Repetition::Body(_), None) => self.look_up_unlisted(read, seen, unlisted.clone()),
            };
            found.extend(change.map(|change| (seen, change)));
        }

        // The items already explain why a shorter page has a lower total.
        if !is_shorter && let (Some(seen), Repetition::Body(now)) = (&read.envelope, repetition) {
            // Leftover items would explain a change in the other properties.
            let compares_properties = read.has_data_properties && read.form == Form::List(length);
            let change = change_of(seen, now, |part| {
                // A total may rise because of test data on a later page.
                if TOTALS.contains(&words(part.name).concat().as_str()) {
                    return !part.has_fallen();
                }
                !compares_properties
                    || [part.before, part.now].into_iter().flatten().any(Value::is_array)
            });
            found.extend(change.map(|change| (seen, change)));
        }
        found
    }

    /// Whether the clean-up explains a change. If the run has added task 4 to an existing project
    /// before it first read that, `"taskIds": [1, 4]` becomes `[1]`, and `taskCount` falls.
    fn has_only_lost_test_data(&self, part: &ChangedPart<'_>) -> bool {
        let is_own = |value: &Value| self.names_own_resource(part.name, value);
        match (part.before, part.now) {
            (Some(Value::Array(before)), Some(Value::Array(now))) => {
                before.iter().filter(|item| now.contains(item) || !is_own(item)).eq(now)
            }
            _ if has_word(part.name, &["count", "num"]) && part.has_fallen() => true,
            (Some(before), _) => (is_id(part.name) || before.is_object()) && is_own(before),
            (None, _) => false,
        }
    }

    /// Whether the value of a property is the id or the URL of a resource that the run has created,
    /// or an object with that id.
    fn names_own_resource(&self, name: &str, value: &Value) -> bool {
        let Some(text) = scalar(value.get("id").unwrap_or(value)) else { return false };
        let id = text.trim_end_matches('/').rsplit('/').next();

        let resources = &self.session.known.resources;
        let kinds: Vec<&String> =
            resources.kinds.referred_by(name).map(|kind| &kind.template).collect();
        let mut own = resources.created_by_run();
        own.any(|address| {
            let path_id = address.ids.last().map(String::as_str);
            (kinds.is_empty() || kinds.contains(&&address.template))
                && (path_id == id || resources.id_for("id", address) == id)
        })
    }

    /// Reads a resource that its list no longer shows. Returns `fallback` without a usable `GET`.
    fn look_up_unlisted(&mut self, read: &Read, seen: &Seen, fallback: Change) -> Option<Change> {
        // A `GET` that has never succeeded may take other ids than the run assumes.
        let is_readable = |address: &&Address| {
            let reader = self.session.known.reader_of(address);
            reader.is_some_and(|at| self.session.records[at].reach.has_succeeded)
        };
        let Some(address) = seen.address.as_ref().filter(is_readable) else {
            return Some(fallback);
        };

        let response = self.session.peek(address);
        match response.as_ref().map(|response| response.status) {
            Some(200..300) => {
                let now = response?.json()?;
                // `Gone` means that the list has no later page for the item to be on.
                let is_hidden = fallback == Change::Gone
                    && !read.follows_write
                    && id_of(&now) == id_of(&seen.value);
                // A list may show other properties than the resource's own path.
                change_of(seen, &now, |part| part.before.is_none() || part.now.is_none())
                    .or(is_hidden.then_some(Change::Hidden))
            }
            Some(404 | 410) => Some(Change::Gone),
            _ => Some(Change::Unknown(Obstacle::Unreadable)),
        }
    }

    /// Reads once more, and removes the parts that differ again, such as an age in seconds. An
    /// array that has lost an item always counts, since a read may be what drains it.
    fn remove_volatile_parts(&mut self, Recheck { read, repetition, found }: &mut Recheck<'_>) {
        let second = self.repeat(read);
        let first = Index::new(read, repetition);
        let second = Index::new(read, &second);

        found.retain_mut(|(seen, change)| {
            let Change::Changed(pointers) = change else { return true };
            if let Some((now, again)) = first.find(seen).zip(second.find(seen)) {
                pointers.retain(|pointer| {
                    let now = now.pointer(pointer);
                    now == again.pointer(pointer)
                        || has_lost_items(seen.value.pointer(pointer), now)
                });
            }
            !pointers.is_empty()
        });
    }
}

impl ChangedPart<'_> {
    /// Returns true if the value is a number that has decreased.
    fn has_fallen(&self) -> bool {
        let now = self.now.and_then(Value::as_f64);
        now.is_some() && now < self.before.and_then(Value::as_f64)
    }
}

impl<'b> Index<'b> {
    fn new(read: &'b Read, repetition: &'b Repetition) -> Self {
        let Repetition::Body(body) = repetition else { return Self::default() };
        let keys: HashSet<&str> =
            read.resources.iter().flat_map(|seen| &seen.keys).map(String::as_str).collect();
        let mut index = Self { body: Some(body), ..Self::default() };
        for item in items_in(body) {
            *index.items.entry(item).or_default() += 1;
            for key in &keys {
                if let Some(value) = item.get(key) {
                    index.by_key.entry((key, value)).or_insert(item);
                }
            }
        }
        index
    }

    fn find(&self, seen: &'b Seen) -> Option<&'b Value> {
        if seen.occurrences == 0 {
            return self.body;
        }

        let with_key =
            |key: &'b String| self.by_key.get(&(key.as_str(), seen.value.get(key)?)).copied();
        match self.items.get(&seen.value) {
            Some(count) => (*count >= seen.occurrences).then_some(&seen.value),
            None => seen.keys.iter().find_map(with_key),
        }
    }
}

/// Whether the same list has a resource unchanged under another query, such as an earlier offset.
fn is_on_other_page(read: &Read, seen: &Seen, rechecks: &[Recheck<'_>]) -> bool {
    let path = read.request.path();
    rechecks.iter().any(|Recheck { read: other, repetition, .. }| {
        let Repetition::Body(body) = repetition else { return false };
        !std::ptr::eq(read, *other)
            && other.request.path() == path
            && items_in(body).filter(|item| **item == seen.value).count() >= seen.occurrences.max(1)
    })
}

/// Whether an array is shorter than before, or no longer has one of its IDs.
fn has_lost_items(before: Option<&Value>, now: Option<&Value>) -> bool {
    let Some(Value::Array(before)) = before else { return false };
    let now = now.and_then(Value::as_array).map_or_default(Vec::as_slice);
    let mut ids = before.iter().filter_map(|item| item.get("id"));
    now.len() < before.len() || ids.any(|id| now.iter().all(|item| item.get("id") != Some(id)))
}

fn change_of(
    seen: &Seen,
    now: &Value,
    is_ignored: impl Fn(&ChangedPart<'_>) -> bool,
) -> Option<Change> {
    let whole =
        ChangedPart { pointer: String::new(), name: "", before: Some(&seen.value), now: Some(now) };
    let mut parts = Vec::new();
    collect_changed_parts(whole, &mut parts);
    parts.retain(|part| !is_ignored(part));

    let pointers: Vec<String> = parts.into_iter().map(|part| part.pointer).collect();
    (!pointers.is_empty()).then_some(Change::Changed(pointers))
}

fn collect_changed_parts<'v>(part: ChangedPart<'v>, parts: &mut Vec<ChangedPart<'v>>) {
    if part.before == part.now {
        return;
    }
    let (Some(Value::Object(before)), Some(Value::Object(now))) = (part.before, part.now) else {
        return parts.push(part);
    };

    for name in before.keys().chain(now.keys().filter(|name| !before.contains_key(*name))) {
        let pointer = part.pointer.clone() + &step(name);
        let below = ChangedPart { pointer, name, before: before.get(name), now: now.get(name) };
        collect_changed_parts(below, parts);
    }
}
