//! The arrays and maps of a response that could have the items, other than the array that a rule
//! reads.

use super::conventions::{ENVELOPES, ITEMS};
use super::extensions::property;
use super::fit::is_array;
use super::rule::PageRule;
use counterpart_core::names::folded;
use counterpart_diagnostic::{Diagnostic, Span, codes};
use counterpart_model::{Additional, Operation, Shape, Type, Types};
use std::collections::{HashSet, VecDeque};

/// Arrays that accompany the content of a response.
const REMARKS: &[&str] = &["errors", "warnings", "links", "schemas"];

/// Returns true if a property with this name usually accompanies a list, and is not the list.
pub fn is_remark(name: &str) -> bool {
    REMARKS.contains(&folded(name).as_str())
}

/// A part of a response that could have the items, and its place in the document.
pub(super) enum OtherList {
    /// With its pointer in the response.
    Array(String, Span),
    Map(Span),
}

/// The outermost array or map that could have the items, and is not at `items`. Those within items
/// do not count.
pub(super) fn other_list(
    items: &[String],
    operation: &Operation,
    types: &Types,
) -> Option<OtherList> {
    let body = operation.page_body()?.ty;
    // Next to a plausible list, a map of plain values has labels or the like.
    let is_plausible = items.last().is_some_and(|name| ITEMS.contains(&folded(name).as_str()))
        || types.item_at(body, items).is_some_and(|item| is_compound(types, item));
    let could_be_item = |value: &Type| !is_plausible || is_compound(types, value);

    // The response may be a map itself, with the array as one of its named properties.
    if map_values(types, body).any(could_be_item) {
        return Some(OtherList::Map(operation.origin.span));
    }

    let mut visited = HashSet::new();
    let mut waiting: VecDeque<(Vec<String>, &Type)> = [(Vec::new(), body)].into();
    while let Some((outer, object)) = waiting.pop_front() {
        for member in types.properties_of(object) {
            let path = [outer.as_slice(), std::slice::from_ref(&member.name.wire)].concat();
            if path == items || is_remark(&member.name.wire) {
                continue;
            }
            if is_array(types, &member.ty) {
                return Some(OtherList::Array(pointer(&path), member.origin.span));
            }
            let is_about_page = path.iter().any(|name| ENVELOPES.contains(&folded(name).as_str()));
            if !is_about_page && map_values(types, &member.ty).any(could_be_item) {
                return Some(OtherList::Map(member.origin.span));
            }
            // The objects on the way to the items can occur in another place too.
            if items.starts_with(&path) || visited.insert(std::ptr::from_ref(member)) {
                waiting.push_back((path, &member.ty));
            }
        }
    }
    None
}

/// Warns if a rule leaves the array open, although one of its operations has another array or a
/// map.
pub(super) fn warning(
    rule: &PageRule,
    number: usize,
    covered: &[&Operation],
    types: &Types,
) -> Option<Diagnostic> {
    let mut doubtful = covered.iter().filter(|_| rule.items.is_none()).filter_map(|operation| {
        let items = &operation.policy.paging.as_ref()?.items;
        Some((&operation.names.wire, pointer(items), other_list(items, operation, types)?))
    });
    let (name, read, other) = doubtful.next()?;

    let message = format!(
        "pagination rule {number} doesn't set `items`, so `{name}` is assumed to return its items \
         at `{read}`"
    );
    let (kind, span, alternative) = match other {
        OtherList::Array(other, span) => ("array", span, format!("`items = \"{other}\"`")),
        OtherList::Map(span) => ("map", span, format!("`except = \"{name}\"`")),
    };
    let warning = Diagnostic::warning(codes::operation::UNCERTAIN_ITEMS, message)
        .at(span, format!("the pager will miss any items in this {kind}"))
        .help(format!("set `items = \"{read}\"` or {alternative} in a rule for `{name}`"));
    let others: Vec<String> = doubtful.map(|(name, ..)| format!("`{name}`")).collect();
    if others.is_empty() {
        return Some(warning);
    }
    Some(warning.note(format!("the same applies to {}", others.join(", "))))
}

/// The types of the values that a map has, or an object next to its named properties.
fn map_values<'t>(types: &'t Types, ty: &'t Type) -> impl Iterator<Item = &'t Type> {
    types.values_at(ty, &[]).into_iter().flat_map(|value| {
        match (value, types.shape_of(value)) {
            (Type::Map(map), _) => vec![&map.values],
            (_, Some(Shape::Object(object))) => {
                let mut values: Vec<&Type> =
                    object.patterns.iter().map(|one| &one.values).collect();
                if let Additional::Kept { values: others, .. } = &object.additional {
                    values.push(others);
                }
                // Further properties without a schema only leave room for extensions.
                values.retain(|value| **value != Type::Json);
                values
            }
            _ => Vec::new(),
        }
    })
}

/// Returns true if the schema says that a value can be an object or an array.
fn is_compound(types: &Types, ty: &Type) -> bool {
    types.values_at(ty, &[]).into_iter().any(|value| {
        let shape = types.shape_of(value);
        matches!(value, Type::Array(_) | Type::Map(_)) || matches!(shape, Some(Shape::Object(_)))
    })
}

fn pointer(path: &[String]) -> String {
    path.iter().map(|name| property(name)).collect()
}
