//! The walks through one list by one rule.

use counterpart::client::PageErrorKind;
use counterpart_model::Paging;

use super::fault::Fault;
use super::rule::{later_ends, other_starts};
use super::walk::{End, Walk, Walker};
use crate::client::SendError;

const LARGE_SIZE: u64 = 100;
/// A rule with `limit` loses items if the server caps the size, so this is above most caps.
const SIZE_ABOVE_CAPS: u64 = 1000;
/// The size for a server that refuses a larger or a smaller one.
const MODEST_SIZE: u64 = 10;
const ALL_PAGES: usize = usize::MAX;
/// A page before the start, and one that shows where it belongs.
const START_PAGES: usize = 2;

/// The walks by one rule.
pub(super) struct Round {
    pub(super) large: Walk,
    /// `None` if the operation has no parameter for the size.
    pub(super) small: Option<Walk>,
    /// Walks by rules that begin earlier or end later, each with the change to the rule.
    pub(super) searches: Vec<(Walk, String)>,
}

impl Round {
    /// Walks with a large size, and then with one that divides the list in another way.
    pub(super) fn new(walker: &mut Walker<'_, '_>, paging: &Paging) -> Result<Self, SendError> {
        let list = walker.list;
        let Some(allowed) = list.size.as_ref().map(|size| &size.allowed) else {
            let large = walker.walk(paging, None, ALL_PAGES)?;
            return Ok(Self { large, small: None, searches: Vec::new() });
        };
        let nearest = |size: u64| Some(size.min(*allowed.end()).max(*allowed.start()));

        let size = if list.paging.limit.is_some() { SIZE_ABOVE_CAPS } else { LARGE_SIZE };
        let mut large = walker.walk(paging, nearest(size), ALL_PAGES)?;
        if large.is_invalid() && nearest(MODEST_SIZE) != large.size {
            large = walker.walk(paging, nearest(MODEST_SIZE), ALL_PAGES)?;
        }
        if large.is_futile() {
            return Ok(Self { large, small: None, searches: Vec::new() });
        }

        // Three pages have a first, a middle and a last one.
        let size = (large.items.len() / 3).min(large.longest_page().saturating_sub(1));
        let mut small = walker.walk(paging, nearest(size as u64), ALL_PAGES)?;
        if small.is_invalid() && !large.is_unread() {
            small = walker.walk(paging, nearest(MODEST_SIZE), ALL_PAGES)?;
        }
        Ok(Self { large, small: Some(small), searches: Vec::new() })
    }

    /// Walks by the user's rule, and searches for items before and after them.
    pub(super) fn with_searches(walker: &mut Walker<'_, '_>) -> Result<Self, SendError> {
        let paging = walker.list.paging;
        let mut round = Self::new(walker, paging)?;
        if round.large.is_futile() {
            return Ok(round);
        }

        let starts = other_starts(paging).into_iter().map(|variant| (variant, START_PAGES));
        // The next item may follow a few empty pages.
        let beyond = round.large.page_lengths.len() + 3;
        let ends = later_ends(paging).into_iter().filter(|_| round.large.end != End::Cut);
        let searches: Vec<_> = starts.chain(ends.map(|variant| (variant, beyond))).collect();
        for (variant, pages) in searches {
            let mut walk = walker.walk(&variant.paging, round.large.size, pages)?;
            // A search that fails finds nothing, so one bad response would let a wrong rule pass.
            if matches!(walk.end, End::Unavailable(_) | End::Error(PageErrorKind::NotAPage, _)) {
                walk = walker.walk(&variant.paging, round.large.size, pages)?;
            }
            round.searches.push((walk, variant.advice));
        }
        Ok(round)
    }

    pub(super) fn walks(&self) -> impl Iterator<Item = &Walk> {
        [&self.large].into_iter().chain(&self.small)
    }

    pub(super) fn all_walks(&self) -> impl Iterator<Item = &Walk> {
        self.walks().chain(self.searches.iter().map(|(walk, _)| walk))
    }

    pub(super) fn is_complete(&self) -> bool {
        self.walks().all(|walk| walk.end == End::Complete)
    }

    pub(super) fn has_two_pages(&self) -> bool {
        self.walks().any(|walk| walk.filled_pages() > 1)
    }

    pub(super) fn longest(&self) -> usize {
        self.walks().map(|walk| walk.items.len()).max().unwrap_or(0)
    }

    pub(super) fn fault(&self) -> Option<Fault> {
        // If the server refuses every request, other values are more likely wrong than the rule.
        let is_refused = |walk: &Walk| walk.is_unread() && !matches!(walk.end, End::Error(..));
        if self.all_walks().all(is_refused) {
            return None;
        }

        let large = &self.large;
        let other_array = self.small.as_ref().and_then(|small| Fault::other_array(small, large));
        let missing = || {
            let lacks = |walk| self.all_walks().find_map(|other| Fault::missing(walk, other));
            self.walks().find_map(lacks)
        };
        let repeated = || {
            let small = self.small.as_ref()?;
            Fault::repeated(small, large).or_else(|| Fault::repeated(large, small))
        };
        // With one size, equal items may be at the start of two pages by chance.
        let restart = || {
            let restarts: Option<Vec<Fault>> = self.walks().map(Fault::restart).collect();
            restarts?.into_iter().next()
        };
        let is_empty = self.all_walks().all(|walk| walk.items.is_empty());
        other_array
            .or_else(|| self.walks().filter(|_| is_empty).find_map(Fault::unread_array))
            .or_else(|| self.walks().find_map(Fault::at_end))
            .or_else(missing)
            .or_else(repeated)
            .or_else(restart)
    }
}
