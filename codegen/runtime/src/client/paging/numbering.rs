//! Counting pages and items, for the styles in which the client computes the next position.
//!
//! If the rule and the server disagree about the first number, every response is valid and the list
//! is still wrong. So the counts and the items of the responses are compared with what was
//! requested. Counts alone prove nothing, since many are estimates: where they suggest a wrong
//! first number, one more request finds out, and only its result can be an error.
//!
//! - If the second page begins with the last item of the first one, the offsets 1 and 0 are
//!   requested. It is an error if both give the first page.
//! - If the list is one item or one page shorter than its count, the position before `first` is
//!   requested. It is an error if that gives items which the server has not sent before, and none
//!   if the server refuses the request.

use super::input::PageInput;
use super::rule::{First, Unit};
use crate::json::Json;
use crate::message::{Draft, RequestSpec};
use std::collections::HashSet;

/// The statement of a response about further pages.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Flag {
    More,
    Last,
}

/// The facts of a response that tell where it is in the list.
#[derive(Default)]
pub(super) struct Summary {
    /// A fingerprint of each item, if the client computes the positions.
    pub(super) items: Vec<u64>,
    pub(super) length: u64,
    pub(super) flag: Option<Flag>,
    pub(super) page_count: Option<u64>,
    pub(super) total: Option<u64>,
}

impl Summary {
    fn announces_items(&self) -> bool {
        self.total.or(self.page_count).is_some_and(|count| count > 0)
    }
}

/// The treatment of a response.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Treatment {
    Deliver,
    /// It only served to find out how the server counts.
    Discard,
}

/// The source of the position in the first request.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Start {
    Caller(u64),
    Rule,
    /// The request has none.
    Server,
}

/// The purpose of the current request.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Purpose {
    NextPage,
    /// The second page began with the last item of the first one. A request for the offset 1 shows
    /// whether the server takes 0 for 1.
    CheckOffsetOne,
    /// The offset 1 gave the first page. A new first item has that effect too, so the offset 0 is
    /// requested again.
    CheckOffsetZero,
    /// The offsets 0 and 1 differ, so the second page is requested again, and delivered.
    SecondPageAgain,
    /// The total is reached, and one more request only makes sure of that.
    CheckEnd,
    /// The list has ended. A request for this position shows whether the start skipped it.
    CheckStart(u64),
}

pub(super) struct Numbering {
    unit: Unit,
    input: PageInput,
    rule: First,
    start: Start,
    /// The number of the first page or item. It is below that of the rule if the caller starts at a
    /// lower page.
    first: u64,
    /// The pages or items before the start.
    skipped: u64,
    /// The amounts that were received.
    pages: u64,
    items: u64,
    longest_page: u64,
    first_page: Summary,
    /// The items of the latest page that had any.
    latest_items: Vec<u64>,
    /// Whether the counts of the latest page promise another one.
    is_page_announced: bool,
    purpose: Purpose,
}

impl Numbering {
    /// Adds a stated first number to a request that has none. Some servers divide a list in another
    /// way without the parameter.
    pub(super) fn new(
        unit: Unit,
        input: PageInput,
        rule: First,
        spec: &RequestSpec,
        draft: &mut Draft,
    ) -> Self {
        let start = match (input.number(draft), rule) {
            (Some(number), _) => Start::Caller(number),
            (None, First::Stated(first)) if input.get(draft).is_none() => {
                input.set(draft, spec, &Json::of(&first));
                Start::Rule
            }
            (None, _) => Start::Server,
        };
        let number = if let Start::Caller(number) = start { number } else { rule.number() };
        let first = match unit {
            Unit::Pages => rule.number().min(number),
            Unit::Items => rule.number(),
        };
        Self {
            unit,
            input,
            rule,
            start,
            first,
            skipped: number.saturating_sub(first),
            pages: 0,
            items: 0,
            longest_page: 0,
            first_page: Summary::default(),
            latest_items: Vec::new(),
            is_page_announced: false,
            purpose: Purpose::NextPage,
        }
    }

    /// Puts the next position into the request.
    pub(super) fn turn(&self, spec: &RequestSpec, draft: &mut Draft) {
        let position = match self.purpose {
            Purpose::CheckOffsetOne => 1,
            Purpose::CheckOffsetZero => 0,
            Purpose::CheckStart(position) => position,
            Purpose::NextPage | Purpose::SecondPageAgain | Purpose::CheckEnd => {
                self.first.saturating_add(self.passed())
            }
        };
        self.input.set(draft, spec, &Json::of(&position));
    }

    /// The pages or items before the next position.
    pub(super) fn passed(&self) -> u64 {
        self.skipped.saturating_add(match self.unit {
            Unit::Pages => self.pages,
            Unit::Items => self.items,
        })
    }

    pub(super) fn is_page_announced(&self) -> bool {
        self.is_page_announced
    }

    /// Compares the second page with the first one, which shows whether it really follows it.
    pub(super) fn screen(&mut self, page: &Summary) -> Result<Treatment, String> {
        if self.pages != 1 {
            return Ok(Treatment::Deliver);
        }
        match self.unit {
            Unit::Pages => self.screen_second_page(page),
            Unit::Items => self.screen_second_offset(page),
        }
    }

    fn screen_second_page(&mut self, page: &Summary) -> Result<Treatment, String> {
        // The caller has asked for page 0, and the server has taken that for page 1.
        if self.first < self.rule.number() && self.repeats_first_page(page) {
            self.first += 1;
            return Ok(Treatment::Discard);
        }

        // Without a number, Meilisearch pages by offset, with another size and without a count.
        let earlier = &self.first_page;
        let has_new_count = earlier.page_count.is_none() && page.page_count.is_some();
        let overlaps = || page.items.first().is_some_and(|item| earlier.items.contains(item));
        if self.start == Start::Server
            && has_new_count
            && (page.length > earlier.length || overlaps())
        {
            return Err("the server divides the list in another way if the request has no page \
                        number; set `first` in the rule"
                .to_owned());
        }
        Ok(Treatment::Deliver)
    }

    /// A server that counts from 1 begins the second page with the last item of the first one. A
    /// list can also have equal neighbors, so a request for the offset 1 has to tell which it is.
    fn screen_second_offset(&mut self, page: &Summary) -> Result<Treatment, String> {
        let is_from_zero = self.first == 0 && self.skipped == 0;
        let overlaps = page.length > 0 && page.items.first() == self.first_page.items.last();
        let is_first_page = self.repeats_first_page(page);

        self.purpose = match self.purpose {
            Purpose::NextPage if is_from_zero && overlaps && !is_first_page => {
                Purpose::CheckOffsetOne
            }
            Purpose::CheckOffsetOne if is_first_page => Purpose::CheckOffsetZero,
            Purpose::CheckOffsetZero if is_first_page => {
                return Err("the offsets 0 and 1 select the same items; set `first = 1` in the \
                            rule"
                    .to_owned());
            }
            Purpose::CheckOffsetOne | Purpose::CheckOffsetZero => Purpose::SecondPageAgain,
            _ => return Ok(Treatment::Deliver),
        };
        Ok(Treatment::Discard)
    }

    fn repeats_first_page(&self, page: &Summary) -> bool {
        page.length > 0 && page.items == self.first_page.items
    }

    /// Counts a page that is delivered.
    pub(super) fn count(&mut self, page: &Summary) {
        if self.pages == 0 {
            self.first_page = Summary { items: page.items.clone(), ..*page };
        }
        if page.length > 0 {
            self.latest_items.clone_from(&page.items);
        }
        self.pages = self.pages.saturating_add(1);
        self.items = self.items.saturating_add(page.length);
        self.longest_page = self.longest_page.max(page.length);
        self.is_page_announced = match page.page_count {
            Some(all) => self.passed() < all,
            None => self.missing_items(page).is_some(),
        };

        let is_end_unsure =
            self.may_start_at_one() && page.flag.is_none() && page.total == Some(self.passed());
        self.purpose = if is_end_unsure { Purpose::CheckEnd } else { Purpose::NextPage };
    }

    /// Whether the counts of the latest page make it the last one; `None` if it has no counts.
    pub(super) fn is_last(&self, page: &Summary) -> Option<bool> {
        let Some(all) = page.page_count else {
            return page
                .total
                .map(|total| !self.may_start_at_one() && self.items_so_far() == Some(total));
        };
        // If page 0 was empty, the pages may count from 1, and one would be left.
        let is_unsure = self.first == 0 && self.first_page.length == 0 && all > 1;
        // A count below what was received is wrong, so only an empty page ends such a list.
        Some(self.passed() == all && !is_unsure || self.passed() > all && page.length == 0)
    }

    /// A caller who starts at 1 may know that the server counts from there. One item is then left
    /// when the total seems to be reached.
    fn may_start_at_one(&self) -> bool {
        self.unit == Unit::Items && self.start == Start::Caller(1) && self.rule == First::Assumed(0)
    }

    /// The number of items before the next position. It is unknown if pages were skipped.
    fn items_so_far(&self) -> Option<u64> {
        match self.unit {
            Unit::Pages => (self.skipped == 0).then_some(self.items),
            Unit::Items => Some(self.passed()),
        }
    }

    fn missing_items(&self, page: &Summary) -> Option<u64> {
        page.total?.checked_sub(self.items_so_far()?).filter(|missing| *missing > 0)
    }

    /// Returns true if the counts of the last page are what a wrong first number would cause. The
    /// next request is then for the position that it would have skipped.
    pub(super) fn suspects_start(&mut self, page: &Summary) -> bool {
        let is_suspicious = self.skipped == 0
            && if self.first == 0 {
                // A server that counts from 1 may have nothing at 0.
                self.items == 0 && self.pages == 1 && page.announces_items()
            } else {
                self.items == 0 && page.announces_items()
                    || self.lacks_one_unit(page)
                    || self.lacks_last_page(page)
            };
        if !is_suspicious {
            return false;
        }

        let position = match (self.first, self.start) {
            (0, _) => 1,
            // The first response was the server's own first page, so the gap is after it.
            (first, Start::Server) => first,
            (first, _) => first - 1,
        };
        self.purpose = Purpose::CheckStart(position);
        true
    }

    /// A `first` that is too high skips one item or one full page.
    fn lacks_one_unit(&self, page: &Summary) -> bool {
        self.missing_items(page).is_some_and(|missing| match self.unit {
            Unit::Items => missing == 1,
            // The pages that arrived may all be shorter than the skipped one.
            Unit::Pages => missing >= self.longest_page,
        })
    }

    /// With a `first` that is too high, the list ends one page earlier than its count says.
    fn lacks_last_page(&self, page: &Summary) -> bool {
        let has_all_items = page.total.is_some_and(|total| self.items >= total);
        page.page_count.filter(|all| *all > 1 && !has_all_items).is_some_and(|all| {
            let is_beyond_end = page.length == 0 && self.passed() == all;
            let is_flagged_early = page.flag == Some(Flag::Last) && self.passed() == all - 1;
            is_beyond_end || is_flagged_early
        })
    }

    pub(super) fn is_checking_start(&self) -> bool {
        matches!(self.purpose, Purpose::CheckStart(_))
    }

    /// Returns true if the list seems complete, and the current request only makes sure of that.
    pub(super) fn is_optional(&self) -> bool {
        matches!(self.purpose, Purpose::CheckStart(_) | Purpose::CheckEnd)
    }

    /// Returns true if the server has taken a position after its last item for the last one.
    pub(super) fn repeats_end(&self, page: &Summary) -> bool {
        self.purpose == Purpose::CheckEnd && page.items.last() == self.latest_items.last()
    }

    /// Judges the response for the suspected position. A server for which that is no position sends
    /// nothing, or its first or last page again.
    pub(super) fn check_start(&self, page: &Summary) -> Result<(), String> {
        let known: HashSet<&u64> = self.first_page.items.iter().chain(&self.latest_items).collect();
        let is_new = |item: &u64| !known.contains(item);
        let has_skipped_items = match self.unit {
            Unit::Pages => !page.items.is_empty() && page.items.iter().all(is_new),
            Unit::Items => page.items.first().is_some_and(is_new),
        };
        match self.purpose {
            Purpose::CheckStart(position) if has_skipped_items => Err(format!(
                "the list lacks the items at position {position}, so the server does not count \
                 from {}; correct `first` in the rule",
                self.first
            )),
            _ => Ok(()),
        }
    }
}
