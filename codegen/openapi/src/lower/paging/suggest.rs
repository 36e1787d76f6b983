//! Finds a few rules that cover most of the paged operations that have none.

use super::agreement::types_agree;
use super::arrays::other_list;
use super::conventions::{candidates, declares_total};
use super::extensions::{extension, property};
use super::first;
use super::fit::Trial;
use super::look_alikes::is_look_alike;
use super::rule::{PageRule, Style};
use counterpart_document::load::Node;
use counterpart_model::{Operation, Paging, PagingStyle, Types};
use std::cmp::Reverse;

/// After the user has added these, the next run suggests rules for the rest.
const MOST_RULES: usize = 5;

/// A suggested pagination rule.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct PageSuggestion {
    /// The rule to add, after any existing rules and earlier suggestions.
    pub rule: PageRule,
    /// The names of the operations that would get a pager from it. Never empty.
    pub operations: Vec<String>,
    /// The extension that the rule came from, or `None` if it was inferred from names.
    pub extension: Option<&'static str>,
    /// Set if the document doesn't specify the first page or offset, so the rule still needs
    /// [`first`](PageRule::first). The text completes the sentence "find out …".
    pub open_question: Option<String>,
}

impl PageSuggestion {
    /// The styles with a page number or an offset that could replace an operation's cursor. Their
    /// `first` is arbitrary. Empty if `current` doesn't use a cursor.
    #[doc(hidden)]
    pub fn numbered_alternatives(
        current: &Paging,
        operation: &Operation,
        types: &Types,
    ) -> Vec<PagingStyle> {
        let (PagingStyle::Cursor { input, .. } | PagingStyle::HeaderCursor { input, .. }) =
            &current.style
        else {
            return Vec::new();
        };
        let items: String = current.items.iter().map(|name| property(name)).collect();
        let rules = candidates(operation, types).into_iter();
        let mut styles: Vec<PagingStyle> = rules
            .filter(|rule| rule.numbered_input().is_some_and(|number| number != *input))
            .filter_map(|rule| paging(&rule.items(&items), operation, types))
            .filter(|paging| is_plausible(paging, operation, types))
            .map(|paging| paging.style)
            .collect();
        styles.dedup();
        styles
    }
}

/// An operation without a pager.
pub(super) struct Unpaged<'o, 'w> {
    pub(super) operation: &'o Operation,
    pub(super) node: Node<'w>,
}

/// A rule, and the number of operations for which it is the best one.
struct Proposal {
    rule: PageRule,
    extension: Option<&'static str>,
    votes: usize,
}

pub(super) fn suggestions(mut unpaged: Vec<Unpaged<'_, '_>>, types: &Types) -> Vec<PageSuggestion> {
    let mut proposals: Vec<Proposal> = Vec::new();
    for proposal in unpaged.iter().filter_map(|one| proposal(one, types)) {
        match proposals.iter_mut().find(|known| known.rule == proposal.rule) {
            Some(known) => known.votes += 1,
            None => proposals.push(proposal),
        }
    }
    proposals.sort_by_key(|proposal| Reverse(proposal.votes));
    proposals.truncate(MOST_RULES);
    // The first rule that fits an operation applies, so a rule has to precede those that are more
    // general.
    proposals.sort_by_key(|proposal| (proposal.rule.style, Reverse(proposal.rule.keys().count())));
    proposals.into_iter().filter_map(|proposal| suggestion(proposal, &mut unpaged, types)).collect()
}

/// The rule with a `first`, if it counts pages or items. Which operations fit does not depend on
/// the number.
pub(super) fn with_any_first(rule: &PageRule) -> PageRule {
    PageRule { first: rule.numbered_input().map(|_| 1), ..rule.clone() }
}

/// Removes the operations that a proposal covers from `unpaged`.
fn suggestion(
    Proposal { mut rule, extension, .. }: Proposal,
    unpaged: &mut Vec<Unpaged<'_, '_>>,
    types: &Types,
) -> Option<PageSuggestion> {
    let covered = unpaged
        .extract_if(.., |one| is_suitable(&rule, one, types) && !is_outranked(&rule, one, types));
    let covered: Vec<&Operation> = covered.map(|one| one.operation).collect();
    if covered.is_empty() {
        return None;
    }
    let operations: Vec<String> =
        covered.iter().map(|operation| operation.names.wire.clone()).collect();

    // A pasted rule would also apply to the operations that fit, but for which it is not suitable.
    let unsuitable = unpaged.iter().filter(|one| paging(&rule, one.operation, types).is_some());
    let unsuitable: Vec<String> = unsuitable.map(|one| one.operation.names.wire.clone()).collect();
    if unsuitable.len() < operations.len() {
        rule.except = unsuitable;
    } else {
        rule.operations.clone_from(&operations);
    }

    let is_open = covered.iter().any(|operation| first::is_open(&rule, operation, types));
    let open_question = is_open.then(|| first::question(&rule));
    Some(PageSuggestion { rule, operations, extension, open_question })
}

fn proposal(unpaged: &Unpaged<'_, '_>, types: &Types) -> Option<Proposal> {
    let operation = unpaged.operation;
    // Such an operation has a stream of items already.
    if operation.policy.page.is_some() {
        return None;
    }
    let (rules, extension) = match extension(unpaged.node) {
        Some(found) => (found.rule.into_iter().collect(), Some(found.name)),
        None => (candidates(operation, types), None),
    };
    let mut suitable = rules.into_iter().filter(|rule| is_suitable(rule, unpaged, types));
    let mut rule = suitable.next()?;
    if is_outranked(&rule, unpaged, types) {
        // A last-item rule could put an ID into the cursor's parameter.
        rule = suitable.find(|other| {
            !matches!(other.style, Style::Cursor | Style::LastItem)
                && other.parameter != rule.parameter
        })?;
    }
    Some(Proposal { rule, extension, votes: 1 })
}

fn is_suitable(rule: &PageRule, unpaged: &Unpaged<'_, '_>, types: &Types) -> bool {
    let operation = unpaged.operation;
    let Some(paging) = paging(rule, operation, types) else { return false };

    // Among several arrays or maps, only an extension can tell which one has the items.
    let stated = extension(unpaged.node).and_then(|found| found.rule?.items);
    let has_certain_items = stated.is_some() && stated == rule.items
        || other_list(&paging.items, operation, types).is_none();
    has_certain_items && is_plausible(&paging, operation, types)
}

fn is_plausible(paging: &Paging, operation: &Operation, types: &Types) -> bool {
    types_agree(paging, operation, types) && !is_look_alike(paging, operation, types)
}

/// Returns true for a cursor rule if the operation can also count its items. Such a server may only
/// send a cursor if the request has one, as Airflow does, so the list would end after a page.
fn is_outranked(rule: &PageRule, unpaged: &Unpaged<'_, '_>, types: &Types) -> bool {
    let operation = unpaged.operation;
    rule.style == Style::Cursor
        && extension(unpaged.node).is_none()
        && declares_total(operation, types)
        && paging(rule, operation, types).is_some_and(|cursor| {
            !PageSuggestion::numbered_alternatives(&cursor, operation, types).is_empty()
        })
}

fn paging(rule: &PageRule, operation: &Operation, types: &Types) -> Option<Paging> {
    let rule = &with_any_first(rule);
    Trial { rule, number: 0, operation, types, is_named: false }.paging().ok()
}
