//! Turns rounds of walks through one list into its result, and finds the key to correct.

use counterpart::client::PageErrorKind;
use counterpart_model::{Method, Paging, PagingStyle};

use super::fault::{Fault, Kind};
use super::round::Round;
use super::rule::{
    assumed_first, counted_ends, cursor_as_url, later_ends, numbered_rules, other_starts,
    other_styles, position_keys,
};
use super::walk::{End, Walk, Walker};
use crate::client::SendError;
use crate::report::Outcome;

/// A fault counts if two rounds show it, since other people may change the list.
const MOST_ROUNDS: usize = 3;

/// The result for a list.
pub(super) struct Verdict {
    pub(super) outcome: Outcome,
    pub(super) message: String,
    pub(super) curl: Option<String>,
}

impl Verdict {
    pub(super) fn skip(message: String) -> Self {
        Self { outcome: Outcome::Skip, message, curl: None }
    }
}

pub(super) fn examine(walker: &mut Walker<'_, '_>) -> Result<Verdict, SendError> {
    let paging = walker.list.paging;
    let mut earlier: Vec<(Fault, Round)> = Vec::new();
    for _ in 0..MOST_ROUNDS {
        let round = Round::with_searches(walker)?;
        let Some(fault) = round.fault() else {
            // A round that was cut short may not have reached the fault.
            return match earlier.pop().filter(|_| !round.is_complete()) {
                Some((fault, round)) => failure(walker, &fault, &round),
                None => Ok(result(&round, paging)),
            };
        };
        // Counts aren't compared, because they depend on how far a walk got.
        if earlier.iter().any(|(earlier, _)| earlier.kind == fault.kind) {
            return failure(walker, &fault, &round);
        }
        earlier.push((fault, round));
    }

    let (fault, _) = earlier.pop().expect("each round has had a fault");
    let message = format!(
        "{fault}\nresults differ between attempts, so the list is changing or its order is \
         unstable; if only item properties are changing, set `id` in the rule"
    );
    Ok(Verdict { outcome: Outcome::Warn, message, curl: fault.curl })
}

fn failure(
    walker: &mut Walker<'_, '_>,
    fault: &Fault,
    round: &Round,
) -> Result<Verdict, SendError> {
    let message = format!("{fault}\n{}", advice(walker, fault, round)?);
    Ok(Verdict { outcome: Outcome::Fail, message, curl: fault.curl.clone() })
}

/// Names the key to correct. If possible, a rule with that correction has delivered the list.
fn advice(walker: &mut Walker<'_, '_>, fault: &Fault, round: &Round) -> Result<String, SendError> {
    let paging = walker.list.paging;
    if let Kind::OtherArray(pointer) = &fault.kind {
        return Ok(format!("set `items = \"{pointer}\"` in the rule"));
    }

    // A `POST` is never sent to a URL that the server names.
    let may_follow = walker.list.operation.method == Method::Get;
    let by_url = round.walks().find_map(|walk| cursor_as_url(paging, walk)).filter(|_| may_follow);
    let variants = [
        other_starts(paging),
        later_ends(paging),
        counted_ends(paging, &round.large),
        by_url.into_iter().collect(),
        other_styles(paging),
    ];
    for variant in variants.into_iter().flatten().filter(|variant| variant.paging != *paging) {
        if walker.is_used_up() {
            break;
        }
        let other = Round::new(walker, &variant.paging)?;
        let has_all = round.all_walks().all(|walk| Fault::missing(&other.large, walk).is_none());
        // An endless list of empty pages is cut short too, if little time is left.
        let goes_on = |walk: &Walk| walk.end == End::Cut && walk.page_lengths.last() > Some(&0);
        let is_read = other.walks().all(|walk| walk.end == End::Complete || goes_on(walk));
        let is_as_far = other.is_complete() || other.longest() > round.longest();
        if has_all && is_read && is_as_far && other.has_two_pages() && other.fault().is_none() {
            return Ok(format!("{} in the rule to fix this", variant.advice));
        }
    }

    if matches!(fault.kind, Kind::Missing(_) | Kind::Error(PageErrorKind::NoPosition, _))
        && let Some(change) = cursor_replacement(walker, round)?
    {
        return Ok(format!("the cursor ends the list early; for this operation, {change}"));
    }

    let is_counted =
        matches!(paging.style, PagingStyle::PageNumber { .. } | PagingStyle::Offset { .. });
    // Searches have the large size. With the small one, a rule may lose nothing.
    let finds_more = |(search, _): &&(Walk, String)| Fault::missing(&round.large, search).is_some();
    Ok(match (&fault.kind, round.searches.iter().find(finds_more)) {
        (_, Some((_, change))) => format!("{change} in the rule to fetch more items"),
        (Kind::Error(PageErrorKind::ForeignUrl, _), _) => {
            "use the same base URL as the server's links, or a `style` that doesn't follow URLs"
                .to_owned()
        }
        (Kind::Error(PageErrorKind::NotAPage, _), _) => "check `items` in the rule".to_owned(),
        (Kind::Refused(_) | Kind::Error(PageErrorKind::Repeated, _), _) if is_counted => format!(
            "check {} in the rule; if this page is past the end, use `more`, `done`, `total` or \
             `page-count` to detect the last page",
            position_keys(paging)
        ),
        _ => format!("check {} in the rule", position_keys(paging)),
    })
}

/// Finds a rule without a cursor that delivers all the items seen so far, with every page size. Its
/// walks don't have to reach the end, since the list may be long.
fn cursor_replacement(
    walker: &mut Walker<'_, '_>,
    round: &Round,
) -> Result<Option<String>, SendError> {
    for variant in numbered_rules(walker.list) {
        let other = Round::new(walker, &variant.paging)?;
        let has_all = |walk| round.all_walks().all(|seen| Fault::missing(walk, seen).is_none());
        if other.has_two_pages() && other.walks().all(has_all) {
            return Ok(Some(variant.advice));
        }
    }
    Ok(None)
}

/// The result of a round without a fault.
fn result(round: &Round, paging: &Paging) -> Verdict {
    let (outcome, message) = summary(round, paging);
    let unfinished = round.walks().find(|walk| !matches!(walk.end, End::Complete | End::Cut));
    Verdict { outcome, message, curl: unfinished.and_then(|walk| walk.curl.clone()) }
}

fn summary(round: &Round, paging: &Paging) -> (Outcome, String) {
    let count = round.walks().map(|walk| walk.items.len()).min().unwrap_or(0);
    let unread = if round.large.is_unread() { Outcome::Skip } else { Outcome::Warn };
    for walk in round.walks() {
        let reason = match &walk.end {
            End::Unavailable(reason) => reason.clone(),
            End::Refused(status @ 300..400) => format!(
                "the request was redirected (status {status}); check the URL's scheme and base \
                 path"
            ),
            End::Refused(status) => {
                format!("the server returned status {status}; use `--value` to set parameters")
            }
            End::Cut => "increase `--time` and `--requests`, or use `--only`".to_owned(),
            _ => continue,
        };
        let extent = match count {
            0 => "the list was not compared".to_owned(),
            _ => format!("the list was only compared up to item {count}"),
        };
        return (unread, format!("{extent}: {reason}"));
    }

    if !round.has_two_pages() {
        let noun = if count == 1 { "item" } else { "items" };
        let reason = format!("the server returned only one page, with {count} {noun}");
        return (Outcome::Skip, reason);
    }
    let sizes = match round.large.size.zip(round.small.as_ref().and_then(|walk| walk.size)) {
        Some((large, small)) => format!("page sizes {small} and {large}"),
        None => "the server's default page size (no page size parameter is known)".to_owned(),
    };
    let passed = format!("{count} items with {sizes}");
    match assumed_first(paging) {
        Some(first) => (Outcome::Warn, format!("{passed}\nset `first = {first}` in the rule")),
        None => (Outcome::Pass, passed),
    }
}
