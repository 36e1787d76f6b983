//! What the walks through one list show to be wrong.

use std::collections::HashSet;
use std::fmt;

use counterpart::client::PageErrorKind;
use itertools::Itertools;
use serde_json::Value;

use super::walk::{End, MOST_EMPTY_PAGES, Walk, pointer};

/// The most characters of an item in a message.
const MOST_SHOWN: usize = 80;

/// A reason why a walk is not the list.
#[derive(Debug, Clone)]
pub(super) struct Fault {
    pub(super) kind: Kind,
    /// The page size of the walk.
    size: Option<u64>,
    /// The number of items that are missing or repeated.
    count: usize,
    pub(super) curl: Option<String>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum Kind {
    /// This is the first of the items.
    Missing(String),
    Repeated(String),
    Refused(u16),
    Error(PageErrorKind, String),
    EmptyPages,
    /// The array at this pointer follows the page size, and that of the rule does not. Or it is
    /// filled, and that of the rule never is.
    OtherArray(String),
}

impl Fault {
    fn new(walk: &Walk, kind: Kind, count: usize) -> Self {
        Self { kind, size: walk.size, count, curl: walk.curl.clone() }
    }

    /// The failure with which a walk has ended.
    pub(super) fn at_end(walk: &Walk) -> Option<Self> {
        let kind = match &walk.end {
            End::Refused(status) => Kind::Refused(*status),
            End::Error(kind, reason) => Kind::Error(*kind, reason.clone()),
            End::EmptyPages => Kind::EmptyPages,
            End::Complete | End::Cut | End::Unavailable(_) => return None,
        };
        Some(Self::new(walk, kind, 0))
    }

    /// The items of another walk that this one lacks. One that was cut short only lacks those
    /// before an item that it has.
    pub(super) fn missing(walk: &Walk, other: &Walk) -> Option<Self> {
        let own: HashSet<&String> = walk.items.iter().collect();
        let is_own = |item: &String| own.contains(item);
        let reached = match walk.end {
            End::Cut | End::Unavailable(_) => other.items.iter().rposition(is_own).unwrap_or(0),
            _ => other.items.len(),
        };
        let missing = other.items.iter().take(reached).filter(|item| !is_own(item));
        let missing: Vec<&String> = missing.unique().collect();
        let first = *missing.first()?;
        Some(Self::new(walk, Kind::Missing(first.clone()), missing.len()))
    }

    /// The items that this walk has more often than another one. A list may have equal items, so
    /// the other walk must have come as far.
    pub(super) fn repeated(walk: &Walk, other: &Walk) -> Option<Self> {
        let compared = if other.end == End::Complete { usize::MAX } else { other.items.len() };
        let own = walk.items.iter().take(compared).counts();
        let others = other.items.iter().counts();
        let is_repeated = |item: &&String| {
            own.get(*item).zip(others.get(*item)).is_some_and(|(own, other)| own > other)
        };
        let repeated: Vec<&String> = walk.items.iter().filter(is_repeated).unique().collect();
        let first = *repeated.first()?;
        Some(Self::new(walk, Kind::Repeated(first.clone()), repeated.len()))
    }

    /// The repeated items of a walk whose second page begins the list again. Gitea takes the page 0
    /// for the whole list, so each page size gives the same repetitions.
    pub(super) fn restart(walk: &Walk) -> Option<Self> {
        let [first, second, ..] = walk.page_lengths[..] else { return None };
        let (first_page, rest) = walk.items.split_at_checked(first)?;
        let second_page = rest.get(..second).filter(|page| first_page.starts_with(page))?;
        let repeated = walk.items.iter().duplicates().count();
        Some(Self::new(walk, Kind::Repeated(second_page.first()?.clone()), repeated))
    }

    /// Finds the array of the items, if it is not the one that the rule reads.
    pub(super) fn other_array(small: &Walk, large: &Walk) -> Option<Self> {
        let size = usize::try_from(small.size?).ok()?;
        if small.page_lengths.first()? != large.page_lengths.first()? {
            return None;
        }

        let length = |value: &Value| value.as_array().map(Vec::len);
        let larger = large.first_values();
        let grows = |path: &[String]| {
            larger.iter().any(|(other, value)| other == path && length(value) > Some(size))
        };
        let mut values = small.first_values().into_iter();
        let (path, _) = values.find(|(path, value)| length(value) == Some(size) && grows(path))?;
        Some(Self::new(small, Kind::OtherArray(pointer(&path)), 0))
    }

    /// Finds a filled array in the responses of a walk that has ended without any item.
    pub(super) fn unread_array(walk: &Walk) -> Option<Self> {
        let has_ended = !matches!(walk.end, End::Cut | End::Unavailable(_));
        let pointer = walk.other_array.clone().filter(|_| has_ended)?;
        Some(Self::new(walk, Kind::OtherArray(pointer), 0))
    }
}

impl fmt::Display for Fault {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if let Some(size) = self.size {
            write!(f, "with page size {size}, ")?;
        }
        let items = |f: &mut fmt::Formatter<'_>, state: &str, item: &str| {
            let shown: String = item.chars().take(MOST_SHOWN).collect();
            let rest = if shown.len() < item.len() { "…" } else { "" };
            match self.count {
                1 => write!(f, "1 item is {state}: {shown}{rest}"),
                count => write!(f, "{count} items are {state}, such as {shown}{rest}"),
            }
        };
        match &self.kind {
            Kind::Missing(item) => items(f, "missing", item),
            Kind::Repeated(item) => items(f, "duplicated", item),
            Kind::Refused(status) => write!(f, "a page request returned status {status}"),
            Kind::Error(_, reason) => f.write_str(reason),
            Kind::EmptyPages => write!(
                f,
                "the server returned {MOST_EMPTY_PAGES} empty pages in a row, but still reports \
                 more"
            ),
            Kind::OtherArray(pointer) => {
                write!(f, "the page's items are at `{pointer}`, but the rule looks elsewhere")
            }
        }
    }
}
