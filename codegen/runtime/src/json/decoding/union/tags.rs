//! Tags that no discriminator names: properties for which the variants list different values.
//!
//! ```yaml
//! oneOf:
//!   - properties: { kind: { enum: [paid] } }
//!   - properties: { kind: { enum: [lost] } }
//! ```
//!
//! Here `kind` is an open enumeration in each variant, so both accept `{"kind":"refunded"}`. An
//! open union must choose neither.
//!
//! Generated code does not state such tags, so a *survey* asks the variants for their lists. Each
//! reads a copy of the object whose values no list has, and the failing checks record what they
//! expected. The copy has no nested values, so a survey costs little and never causes another.

use super::slots::{Rule, Union};
use crate::json::{Kind, Tape, Value};
use std::cell::RefCell;
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

/// The content of strings, and the JSON text of other values.
type List = BTreeSet<String>;

/// On the tape of a survey: the lists of the current variant, by the node of the value.
#[derive(Default)]
pub(crate) struct Survey(RefCell<Option<BTreeMap<u32, List>>>);

/// A property of an object, and the list of each variant that has one for it.
struct Property<'t> {
    value: Value<'t>,
    lists: BTreeMap<usize, List>,
}

impl Property<'_> {
    /// `None` if the property is no tag. The best tag distinguishes most variants with the shortest
    /// lists: a `kind` with one value for each, rather than a `state` with several.
    fn rank_as_tag(&self) -> Option<(usize, Reverse<usize>)> {
        let lists: BTreeSet<&List> = self.lists.values().collect();
        let is_tag = lists.iter().any(|list| lists.iter().any(|other| list.is_disjoint(other)));
        let longest = lists.iter().map(|list| list.len()).max()?;
        is_tag.then_some((lists.len(), Reverse(longest)))
    }

    /// Whether each variant lists several values, as for a `status` that each kind has its own of.
    fn has_only_long_lists(&self) -> bool {
        self.lists.values().all(|list| list.len() > 1)
    }

    /// The variants whose list lacks the value.
    fn refusing_variants(&self) -> impl Iterator<Item = usize> {
        let is_listed = |list: &List| list.iter().any(|text| self.value.is_tag_value(text));
        self.lists.iter().filter(move |(_, list)| !is_listed(list)).map(|(variant, _)| *variant)
    }
}

impl<'t> Value<'t> {
    /// Tells a survey which values a failed check has expected here.
    #[cold]
    #[inline(never)]
    pub(crate) fn record_list(self, values: &mut dyn Iterator<Item = String>) {
        if let Some(lists) = self.tape.survey.0.borrow_mut().as_mut() {
            lists.entry(self.node).or_default().extend(values);
        }
    }

    /// The variants that the tags of this value rule out.
    #[cold]
    pub(super) fn variants_with_other_tags(self, union: &dyn Union<'t>) -> BTreeSet<usize> {
        let properties = self.survey(union).unwrap_or_default();
        let ranks: Vec<_> = properties.iter().map(Property::rank_as_tag).collect();
        let Some(best) = ranks.iter().flatten().max() else { return BTreeSet::new() };
        let tags = properties.iter().zip(&ranks).filter(|(_, rank)| rank.as_ref() == Some(best));
        let tags: Vec<&Property<'t>> = tags.map(|(property, _)| property).collect();

        // If the other properties leave one variant, such a property is only an enumeration in it.
        if tags.iter().all(|tag| tag.has_only_long_lists()) && self.has_one_variant(union) {
            return BTreeSet::new();
        }

        let mut excluded: BTreeSet<usize> =
            tags.iter().flat_map(|tag| tag.refusing_variants()).collect();

        // A variant without the tag can be meant for all other values, unless it keeps nothing.
        for variant in 0..union.outline().variants {
            if !excluded.contains(&variant) && self.is_dropped_by(union, variant) {
                excluded.insert(variant);
            }
        }
        excluded
    }

    fn has_one_variant(self, union: &dyn Union<'t>) -> bool {
        let accepts = |variant: &usize| self.trial(|| self.is_variant(union, *variant)).0;
        (0..union.outline().variants).filter(accepts).take(2).count() == 1
    }

    /// Returns true if the variant accepts this object only by dropping all of its properties.
    pub(super) fn is_dropped_by(self, union: &dyn Union<'t>, variant: usize) -> bool {
        let look = || self.tracking_for(Rule::Several, || self.dropped_nodes(union, variant));
        let (dropped, _) = self.trial(look);
        dropped.is_some_and(|nodes| nodes as usize == self.nodes() - 1)
    }

    /// The properties that could be tags, with their lists.
    fn survey(self, union: &dyn Union<'t>) -> Option<Vec<Property<'t>>> {
        if self.kind() != Kind::Object {
            return None;
        }
        let mut properties = Vec::new();
        let mut members = Vec::new();
        for key in self.tape.keys(self.node) {
            let value = self.at(key + 1);
            // The discriminator of an enclosing union is no part of the variants.
            let is_set_aside = self.tag_set_aside().is_some_and(|name| self.tape.key_is(key, name));
            if let Some(unlisted) = unlisted_value(value.kind()).filter(|_| !is_set_aside) {
                members.push(format!("{}:{unlisted}", self.tape.raw(key)));
                properties.push(Property { value, lists: BTreeMap::new() });
            }
        }
        let text = format!("{{{}}}", members.join(","));

        let tape = Tape::new(text.as_bytes()).ok()?;
        for variant in 0..union.outline().variants {
            tape.survey.0.replace(Some(BTreeMap::new()));
            tape.notes.reasons(|| union.survey(variant, Value::root(&tape)));
            let mut lists = tape.survey.0.take().unwrap_or_default();
            for (key, property) in tape.keys(0).zip(&mut properties) {
                let list = lists.remove(&(key + 1)).filter(|list| !list.is_empty());
                property.lists.extend(list.map(|list| (variant, list)));
            }
        }
        Some(properties)
    }
}

/// A value that passes the check of the type, and that no document lists.
fn unlisted_value(kind: Kind) -> Option<&'static str> {
    match kind {
        Kind::String | Kind::Boolean => Some(r#""\u0000unlisted""#),
        Kind::Number => Some("-9223372036854775783"),
        Kind::Null | Kind::Array | Kind::Object => None,
    }
}
