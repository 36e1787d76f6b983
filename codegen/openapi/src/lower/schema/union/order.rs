//! The order in which the variants of a union are tried.

use super::super::SchemaReader;
use super::super::reading::facts::Facts;
use super::super::reading::type_set::TypeSet;
use super::super::shapes::format;
use super::variants::VariantFacts;

/// Returns `true` if all variants have different JSON types.
pub(super) fn are_disjoint(variants: &[VariantFacts<'_>]) -> bool {
    let mut seen = TypeSet::NONE;
    for variant in variants {
        let types = variant.facts.effective();
        if seen.meets(types) {
            return false;
        }
        seen = seen.with(types);
    }
    true
}

/// Sorts the variants so that the first match preserves as much of a value as possible. Otherwise,
/// the order of the document is kept.
pub(super) fn least_lossy_first<'a>(
    reader: &mut SchemaReader<'a>,
    variants: &mut [VariantFacts<'a>],
) {
    let mut keyed: Vec<(Rank, VariantFacts<'a>)> =
        variants.iter().map(|variant| (rank(reader, &variant.facts), variant.clone())).collect();
    keyed.sort_by_key(|(rank, _)| *rank);
    for (slot, (_, variant)) in variants.iter_mut().zip(keyed) {
        *slot = variant;
    }
}

/// Smaller ranks are tried first: narrow types, then many required properties, then many
/// properties.
type Rank = (u8, std::cmp::Reverse<usize>, std::cmp::Reverse<usize>);

fn rank<'a>(reader: &mut SchemaReader<'a>, facts: &Facts<'a>) -> Rank {
    let none = std::cmp::Reverse(0);
    let types = facts.effective().without(TypeSet::NULL);
    if facts.values.is_some() {
        return (0, none, none);
    }
    if types == TypeSet::OBJECT {
        let members = reader.members(facts);
        let required = members.iter().filter(|found| found.required).count();
        return (2, std::cmp::Reverse(required), std::cmp::Reverse(members.len()));
    }
    let has_type = facts.formats.iter().any(|node| {
        let known = node.as_str().and_then(format::of_strings);
        matches!(known, Some(format::Known::Checked(_)))
    });
    let width = match types {
        TypeSet::STRING if has_type => 1,
        TypeSet::STRING if facts.text.is_restricted() => 2,
        TypeSet::INTEGER => 1,
        types if types.kinds().count() > 1 => 4,
        _ => 3,
    };
    (width, none, none)
}
