//! The arrays of a response that could have the items, other than the one that a rule reads.

use super::conventions::folded;
use super::extensions::property;
use super::fit::is_array;
use super::rule::PageRule;
use counterpart_diagnostic::{Diagnostic, codes};
use counterpart_model::{Member, Operation, Type, Types};
use std::collections::{HashSet, VecDeque};

/// Arrays that accompany the content of a response.
const REMARKS: &[&str] = &["errors", "warnings", "links", "schemas"];

/// Returns true if a property with this name usually accompanies a list, and is not the list.
pub fn is_remark(name: &str) -> bool {
    REMARKS.contains(&folded(name).as_str())
}

/// The pointer and the property of the outermost array that is not at `items`. Arrays within items
/// do not count.
pub(super) fn other_array<'t>(
    items: &[String],
    operation: &'t Operation,
    types: &'t Types,
) -> Option<(String, &'t Member)> {
    let mut visited = HashSet::new();
    let mut waiting: VecDeque<(Vec<String>, &Type)> =
        [(Vec::new(), operation.page_body()?.ty)].into();
    while let Some((outer, object)) = waiting.pop_front() {
        for member in types.properties_of(object) {
            let path = [outer.as_slice(), std::slice::from_ref(&member.name.wire)].concat();
            if path == items || is_remark(&member.name.wire) {
                continue;
            }
            if is_array(types, &member.ty) {
                return Some((pointer(&path), member));
            }
            // The objects on the way to the items can occur in another place too.
            if items.starts_with(&path) || visited.insert(std::ptr::from_ref(member)) {
                waiting.push_back((path, &member.ty));
            }
        }
    }
    None
}

/// Warns if a rule leaves the array open, although one of its operations has several.
pub(super) fn warning(
    rule: &PageRule,
    number: usize,
    covered: &[&Operation],
    types: &Types,
) -> Option<Diagnostic> {
    let mut doubtful = covered.iter().filter(|_| rule.items.is_none()).filter_map(|operation| {
        let items = &operation.policy.paging.as_ref()?.items;
        Some((&operation.names.wire, pointer(items), other_array(items, operation, types)?))
    });
    let (name, read, (other, member)) = doubtful.next()?;

    let message = format!(
        "rule {number} for pages has no `items`, so `{name}` is assumed to have them at `{read}`"
    );
    let warning = Diagnostic::warning(codes::operation::UNCERTAIN_ITEMS, message)
        .at(member.origin.span, "if they are in this array, the pager loses them")
        .help(format!("set `items = \"{read}\"` or `items = \"{other}\"` in a rule for `{name}`"));
    let others: Vec<String> = doubtful.map(|(name, ..)| format!("`{name}`")).collect();
    if others.is_empty() {
        return Some(warning);
    }
    Some(warning.note(format!("the same holds for {}", others.join(", "))))
}

fn pointer(path: &[String]) -> String {
    path.iter().map(|name| property(name)).collect()
}
