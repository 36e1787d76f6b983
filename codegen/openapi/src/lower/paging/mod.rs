//! Applies the user's rules for pages to the operations of a contract, and suggests further ones.

// How the files fit together:
//
// 1. Applying a rule. This file tries the rules on each operation.
//    - `rule.rs` has a rule as the user writes it, and `fit.rs` matches it with an operation.
//    - `first.rs` finds the number of the first page or item.
//    - `arrays.rs` warns if the items could be in another array than the one that a rule reads.
// 2. Suggesting rules for the other operations.
//    - `conventions.rs` lists the usual names, such as `cursor` and `next_cursor`, and derives
//      candidate rules from them. `extensions.rs` derives them from other generators' extensions.
//    - `agreement.rs` rejects a candidate that doesn't suit the declared types, such as a URL as
//      the cursor for an integer parameter, and `look_alikes.rs` rejects operations that only look
//      like a paged list.
//    - `suggest.rs` picks a few rules that cover most of the operations.

mod agreement;
mod arrays;
mod conventions;
mod extensions;
mod first;
mod fit;
mod look_alikes;
mod rule;
mod suggest;

pub use arrays::is_remark;
pub use conventions::{
    CURSOR_PARAMETERS, LAST_ITEM_PARAMETERS, OFFSET_PARAMETERS, PAGE_PARAMETERS, may_be_paged,
};
pub use rule::PageRule;
pub use suggest::PageSuggestion;

use super::Options;
use super::operation::Site;
use super::selection::Selection;
use counterpart_diagnostic::Diagnostics;
use counterpart_model::{Contract, Operation};
use fit::{Misfit, Trial};
use std::cmp::Reverse;
use std::collections::HashMap;
use suggest::Unpaged;

/// The treatment of operations that look paged, but that no rule covers.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
#[non_exhaustive]
pub enum Suggestions {
    /// Nothing looks for them.
    #[default]
    Skipped,
    /// The result lists rules for them.
    Listed,
    /// These rules are also applied, with an arbitrary `first`. This only serves to count and
    /// compile pagers.
    Applied,
}

/// The user's choices about pages.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct PageOptions {
    /// The first rule that fits an operation applies to it.
    pub rules: Vec<PageRule>,
    /// The treatment of the other operations.
    pub suggestions: Suggestions,
    /// Limits suggestions and warnings to the operations that a crate has, if more are lowered.
    pub generated: Selection,
    /// True if a rule for numbered pages may omit `first`, even if the document doesn't show it.
    pub assumes_first_page: bool,
}

/// The results of applying [`PageOptions`], apart from those in the model.
#[derive(Debug, Default)]
#[non_exhaustive]
pub struct PageReport {
    /// A message for each rule that is invalid or has no effect.
    pub errors: Vec<String>,
    /// Rules for operations that have no pager.
    pub suggestions: Vec<PageSuggestion>,
}

/// All operations of the document, whether they were lowered or not.
struct Sites<'s, 'w> {
    all: &'s [Site<'w>],
    by_name: HashMap<&'s str, &'s Site<'w>>,
}

pub(super) fn apply(
    options: &Options,
    sites: &[Site<'_>],
    contract: &mut Contract,
    diagnostics: &mut Diagnostics,
) -> PageReport {
    let requires_first = !options.pages.assumes_first_page;
    let options = &options.pages;
    let sites = Sites {
        all: sites,
        by_name: sites.iter().map(|site| (site.names.wire.as_str(), site)).collect(),
    };
    let generated = options.generated.expanded(sites.all, &[]);
    let generated_site = |operation: &Operation| {
        let site = sites.by_name.get(operation.names.wire.as_str());
        site.filter(|site| generated.contains(site))
    };

    let mut report = PageReport::default();
    for (index, rule) in options.rules.iter().enumerate() {
        let number = index + 1;
        match apply_rule(rule, number, &sites, contract) {
            Ok(covered) => {
                let covered = covered.into_iter().filter_map(|at| contract.operations.get(at));
                let covered: Vec<&Operation> =
                    covered.filter(|operation| generated_site(operation).is_some()).collect();
                let types = &contract.types;
                let missing =
                    first::error(rule, number, &covered, types).filter(|_| requires_first);
                let first = missing.or_else(|| first::warning(rule, number, &covered, types));
                let items = arrays::warning(rule, number, &covered, types);
                for found in first.into_iter().chain(items) {
                    diagnostics.push(found);
                }
            }
            Err(errors) => {
                let located = |error: &String| format!("`[[pages]]` rule {number}: {error}");
                report.errors.extend(errors.iter().map(located));
            }
        }
    }

    if options.suggestions != Suggestions::Skipped {
        let unpaged =
            contract.operations.iter().filter(|operation| operation.policy.paging.is_none());
        let unpaged = unpaged.filter_map(|operation| {
            Some(Unpaged { operation, node: generated_site(operation)?.operation })
        });
        report.suggestions = suggest::suggestions(unpaged.collect(), &contract.types);
    }
    if options.suggestions == Suggestions::Applied {
        for (suggestion, number) in report.suggestions.iter().zip(options.rules.len() + 1..) {
            let rule = suggest::with_any_first(&suggestion.rule);
            let errors = apply_rule(&rule, number, &sites, contract).err();
            report.errors.extend(errors.unwrap_or_default());
        }
    }
    report
}

/// Gives a pager to each operation that fits the rule and has none. Returns their indexes, or the
/// reasons why the rule is wrong.
fn apply_rule(
    rule: &PageRule,
    number: usize,
    sites: &Sites<'_, '_>,
    contract: &mut Contract,
) -> Result<Vec<usize>, Vec<String>> {
    let scope = Selection::new(rule.tags.clone(), rule.operations.clone());
    let named = Selection::new(Vec::new(), rule.operations.clone());
    let excepted = Selection::new(Vec::new(), rule.except.clone());
    let unknown = [&scope, &excepted].map(|selection| selection.unknown(sites.all, &[]));
    let mut errors = [rule.faults(), unknown.concat()].concat();
    if !errors.is_empty() {
        if scope.has_patterns() || excepted.has_patterns() {
            errors.push("a rule's `operation` and `except` don't support `*`".to_owned());
        }
        return Err(errors);
    }
    let mut covered = Vec::new();
    let mut shadowed = 0;
    let mut misfits: Vec<(&str, Misfit)> = Vec::new();
    for (index, operation) in contract.operations.iter_mut().enumerate() {
        let site = sites.by_name.get(operation.names.wire.as_str());
        let Some(site) = site.filter(|site| scope.contains(site)) else { continue };
        if !excepted.is_empty() && excepted.contains(site) {
            continue;
        }

        let name = site.names.wire.as_str();
        let is_named = !named.is_empty() && named.contains(site);
        let outcome = Trial { rule, number, operation, types: &contract.types, is_named }.paging();
        match outcome {
            Ok(_) if operation.policy.paging.is_some() => shadowed += 1,
            Ok(paging) => {
                operation.policy.paging = Some(paging);
                covered.push(index);
            }
            Err(misfit) if is_named => {
                errors.push(format!("`{name}` does not match: {}", misfit.reason));
            }
            Err(misfit) => misfits.push((name, misfit)),
        }
    }
    if covered.is_empty() && errors.is_empty() {
        errors.push(match misfits.iter().min_by_key(|(_, misfit)| Reverse(misfit.stage)) {
            _ if shadowed > 0 => {
                "earlier rules already cover every matching operation; move this rule up or \
                 remove it"
                    .to_owned()
            }
            Some((name, misfit)) if contract.operations.len() < sites.all.len() => format!(
                "no generated operation matches; the closest is `{name}`, but {}; remove the rule \
                 if its operations are not selected",
                misfit.reason
            ),
            Some((name, misfit)) => {
                format!("no operation matches; the closest is `{name}`, but {}", misfit.reason)
            }
            None => "none of its operations is generated".to_owned(),
        });
    }
    if errors.is_empty() { Ok(covered) } else { Err(errors) }
}
