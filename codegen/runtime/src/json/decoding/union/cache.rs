//! Remembered verdicts, which keep the time for a tree of overlapping unions linear.
//!
//! If two variants have a union at the same place, each level of a tree doubles the work below it.
//! So from the moment at which a nested value is visited again, the verdict for each is remembered.
//!
//! A verdict is not enough, as a variant can only be tried by decoding it, and it needs values for
//! its fields. In a trial it gets a placeholder: any other value of the type, which is cheap to
//! clone. The outermost union discards a result with placeholders, and decodes the chosen variants
//! once more, this time by the verdicts alone.

use super::choice::{Choice, Mismatch};
use super::probe::Probe;
use super::slots::UnionWithPlaceholders;
use super::visit::{SchemaId, Visit};
use crate::json::decoding::enumeration::Listing;
use crate::json::{Mode, Value};
use std::any::Any;
use std::cell::{Cell, RefCell, RefMut};
use std::collections::BTreeMap;

#[derive(Clone)]
pub(super) enum Verdict {
    Union(Result<Choice, Mismatch>),
    /// Whether an asserted type accepts the value.
    Type(bool),
}

/// What becomes of the values that are being decoded.
#[derive(Clone, Copy, PartialEq, Eq, Default)]
pub(super) enum Purpose {
    #[default]
    Result,
    /// They are the result only if they need no placeholder.
    Trial,
    /// A trial that has used a placeholder.
    Verdict,
}

#[derive(Default)]
pub(crate) struct VerdictCache {
    pub(super) purpose: Cell<Purpose>,
    /// Most texts have no nested unions, and pay for one word.
    table: RefCell<Option<Box<Table>>>,
}

struct Table {
    /// Whether a value was visited twice. Until then, no verdict is kept.
    is_needed: bool,
    /// For each node: `UNVISITED`, `VISITED`, or `FIRST_ENTRY` plus the index of its latest entry.
    latest: Vec<u32>,
    entries: Vec<Entry>,
    placeholders: BTreeMap<SchemaId, Placeholder>,
}

const UNVISITED: u32 = 0;
const VISITED: u32 = 1;
const FIRST_ENTRY: u32 = 2;

struct Entry {
    key: Key,
    verdict: Verdict,
    /// Whether a value was refused only because its enumeration does not list it.
    has_unlisted: bool,
    /// The previous value of `latest` for the node.
    earlier: u32,
}

/// All that a verdict depends on, apart from the value.
#[derive(Clone, Copy, PartialEq, Eq)]
struct Key {
    schema: SchemaId,
    mode: Mode,
    probe: Probe,
    is_listed: bool,
    is_tracked: bool,
    tag_set_aside: Option<&'static str>,
}

struct Placeholder {
    /// The length of its text.
    len: usize,
    /// The memory of each clone.
    memory: usize,
    value: Box<dyn Any>,
}

impl Table {
    fn find(&self, node: u32, key: Key) -> Option<&Entry> {
        let entry = |link: u32| self.entries.get(link.checked_sub(FIRST_ENTRY)? as usize);
        let latest = entry(*self.latest.get(node as usize)?);
        std::iter::successors(latest, |later| entry(later.earlier)).find(|entry| entry.key == key)
    }

    /// The size is bounded, since each of many variants could have another union for the same
    /// value.
    fn is_full(&self) -> bool {
        self.entries.len() >= 100_000 + 4 * self.latest.len()
    }

    fn insert(&mut self, node: u32, key: Key, verdict: Verdict, has_unlisted: bool) {
        let link = u32::try_from(self.entries.len() + FIRST_ENTRY as usize);
        if let (Some(latest), Ok(link)) = (self.latest.get_mut(node as usize), link) {
            self.entries.push(Entry {
                key,
                verdict,
                has_unlisted,
                earlier: std::mem::replace(latest, link),
            });
        }
    }
}

impl<'t> Value<'t> {
    fn table(self) -> RefMut<'t, Table> {
        RefMut::map(self.tape.verdicts.table.borrow_mut(), |table| {
            &mut **table.get_or_insert_with(|| {
                let latest = vec![UNVISITED; self.tape.after(0) as usize];
                Box::new(Table {
                    is_needed: false,
                    latest,
                    entries: Vec::new(),
                    placeholders: BTreeMap::new(),
                })
            })
        })
    }

    /// Whether the verdict of this visit is looked up and kept.
    #[inline]
    pub(super) fn needs_cache(self, visit: &Visit<'_>) -> bool {
        visit.can_recur() && self.mark_as_visited()
    }

    /// Returns whether any value has been visited twice.
    fn mark_as_visited(self) -> bool {
        let table = &mut *self.table();
        match table.latest.get_mut(self.node as usize) {
            Some(latest @ &mut UNVISITED) => *latest = VISITED,
            _ => table.is_needed = true,
        }
        table.is_needed
    }

    /// The remembered verdict of a schema, or else that of `judge`. `None` if a limit is exceeded.
    pub(super) fn verdict(
        self,
        schema: SchemaId,
        judge: &mut dyn FnMut() -> Verdict,
    ) -> Option<Verdict> {
        let tape = self.tape;
        let listing = self.tape.listing.get();
        let key = Key {
            schema,
            mode: tape.mode.get(),
            probe: tape.probes.current.get(),
            is_listed: listing != Listing::Optional,
            is_tracked: tape.tracker.is_on(),
            tag_set_aside: self.tag_set_aside(),
        };

        if let Some(entry) = self.table().find(self.node, key) {
            tape.listing.set(if entry.has_unlisted { Listing::Missed } else { listing });
            return Some(entry.verdict.clone());
        }

        // An unlisted value before this one is no part of the verdict.
        tape.listing.set(if key.is_listed { Listing::Required } else { listing });
        let verdict = judge();
        let has_unlisted = tape.listing.get() == Listing::Missed;
        tape.listing.set(if has_unlisted { Listing::Missed } else { listing });

        // Without room in the table, the work may be repeated, so it counts against the limit.
        if self.table().is_full() {
            self.spend_on_repeating(self.nodes())?;
        } else {
            self.spend_scratch(size_of::<Entry>())?;
            self.table().insert(self.node, key, verdict.clone(), has_unlisted);
        }
        Some(verdict)
    }

    /// Caches the result as the schema's placeholder in later trials. The shortest value wins, as
    /// it is cheapest to clone.
    pub(super) fn offer_placeholder(
        self,
        schema: SchemaId,
        union: &dyn UnionWithPlaceholders<'t>,
        choice: &Choice,
    ) {
        let len = self.tape.raw_len(self.node);
        let mut table = self.table();
        if table.placeholders.get(&schema).is_none_or(|known| len < known.len)
            && self.spend_scratch(choice.memory()).is_some()
            && let Some(value) = union.copy_result()
        {
            table.placeholders.insert(schema, Placeholder { len, memory: choice.memory(), value });
        }
    }

    /// Makes another value of the schema the result of the union, if this is a trial.
    pub(super) fn use_placeholder(
        self,
        schema: SchemaId,
        union: &dyn UnionWithPlaceholders<'t>,
    ) -> Option<()> {
        if self.tape.verdicts.purpose.get() == Purpose::Result {
            return None;
        }
        let table = self.table();
        let placeholder = table.placeholders.get(&schema)?;
        self.spend_memory(placeholder.memory)?;
        union.keep_copy(&*placeholder.value)
    }

    /// Runs a trial. Also returns whether its values are real ones, without a placeholder.
    #[inline]
    pub(super) fn trial<R>(self, read: impl FnOnce() -> R) -> (R, bool) {
        let purpose = &self.tape.verdicts.purpose;
        let outer = purpose.replace(Purpose::Trial);
        let outcome = read();
        (outcome, purpose.replace(outer) == Purpose::Trial)
    }
}
