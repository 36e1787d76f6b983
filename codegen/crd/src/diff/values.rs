//! The keywords that restrict a single value.

use std::cmp::Ordering;
use std::collections::BTreeSet;

use counterpart_check::verdict::{Breaks, Change};
use counterpart_model::Literal;
use regex::Regex;

use super::rules;
use super::site::Site;
use crate::schema::{Flag, LIMITS, Schema, UNCHECKED_FORMATS};

/// With [`UNCHECKED_FORMATS`], the formats of strings that the API server checks, without hyphens.
const FORMATS: &str = "bsonobjectid byte cidr date datetime duration email hexcolor hostname ipv4 ipv6 k8slongname \
    k8sshortname mac ssn uri uuid uuid3 uuid4 uuid5";

pub(super) fn changes(site: &Site<'_>, old: &Schema, new: &Schema) -> Vec<Change> {
    let mut changes = enumeration(site, old, new);
    changes.extend(nullable(site, old, new));
    changes.extend(LIMITS.into_iter().filter_map(|(keyword, _)| limit(site, keyword, old, new)));
    let patterns = [old, new].map(|schema| schema.pattern.as_ref().map(|pattern| pattern.ecma.clone()));
    if patterns[0] != patterns[1] {
        let regex = new.pattern.as_ref().filter(|_| !old.values.is_empty()).and_then(|new| Regex::new(&new.rust).ok());
        let matches =
            |value: &Literal| regex.as_ref().zip(value.as_str()).is_some_and(|(regex, text)| regex.is_match(text));
        let direction = Direction::by_presence(&patterns).unless_all_values(old, matches);
        changes.push(constraint(site, "pattern", &patterns, direction));
    }
    changes.extend(format(site, old, new));
    changes.extend(merging(site, old, new));
    changes
}

#[derive(Clone, Copy)]
enum Direction {
    Narrower,
    Wider,
}

impl Direction {
    /// For values that cannot be compared: only a removal is certain to refuse nothing.
    fn by_presence([_, new]: &[Option<String>; 2]) -> Self {
        if new.is_some() { Self::Narrower } else { Self::Wider }
    }

    /// A keyword refuses nothing if it accepts all values of the old `enum`, which it often replaces.
    fn unless_all_values(self, old: &Schema, is_accepted: impl Fn(&Literal) -> bool) -> Self {
        if !old.values.is_empty() && old.values.iter().all(is_accepted) { Self::Wider } else { self }
    }
}

fn constraint(site: &Site<'_>, keyword: &'static str, values: &[Option<String>; 2], direction: Direction) -> Change {
    let rest = match values {
        [Some(from), Some(to)] => format!(": `{keyword}` changed from `{from}` to `{to}`"),
        [None, Some(to)] => format!(": `{keyword}: {to}` was added"),
        [from, _] => format!(": `{keyword}: {}` was removed", from.as_deref().unwrap_or_default()),
    };
    let change = match direction {
        Direction::Narrower => site.with_example(site.change(&rules::NARROWED, &rest), keyword, None),
        Direction::Wider => site.tolerated(&rules::WIDENED, &rest),
    };
    let [from, to] = values.each_ref().map(|value| value.as_deref().unwrap_or_default());
    change.values(format!("{keyword} {from}"), to)
}

fn json(value: &Literal) -> String {
    value.sorted().to_json()
}

fn enumeration(site: &Site<'_>, old: &Schema, new: &Schema) -> Vec<Change> {
    let [before, after] = [old, new].map(|schema| schema.values.iter().map(json).collect::<BTreeSet<_>>());
    let list =
        |values: &BTreeSet<String>| values.iter().map(|value| format!("`{value}`")).collect::<Vec<_>>().join(", ");
    if before.is_empty() && !after.is_empty() {
        let change = site.change(&rules::VALUE_REMOVED, &format!(" is now limited to {}", list(&after)));
        return vec![site.with_example(change.values("", list(&after)), "enum", None)];
    }
    if after.is_empty() && !before.is_empty() {
        let change = site.change(&rules::VALUE_ADDED, &format!(" is no longer limited to {}", list(&before)));
        let breaks = change.breaks.and(Breaks::RUST_NAMES);
        return vec![change.values(list(&before), "").breaking(breaks)];
    }
    let removed = before.difference(&after).map(|value| {
        let change = site.change(&rules::VALUE_REMOVED, &format!(": value `{value}` was removed")).values(value, "");
        site.with_example(change, "enum", Some(value.clone()))
    });
    let added = after.difference(&before);
    let added =
        added.map(|value| site.change(&rules::VALUE_ADDED, &format!(": value `{value}` was added")).values("", value));
    removed.chain(added).collect()
}

fn nullable(site: &Site<'_>, old: &Schema, new: &Schema) -> Option<Change> {
    let change = match [old, new].map(|schema| schema.is(Flag::Nullable)) {
        [true, false] => site.change(&rules::TYPE_NARROWED, " is no longer nullable, so `null` is refused or dropped"),
        [false, true] => site.change(&rules::TYPE_WIDENED, " is now nullable"),
        _ => return None,
    };
    Some(change.values("nullable", ""))
}

struct Limit {
    text: String,
    value: f64,
    is_exclusive: bool,
}

impl Limit {
    fn of(schema: &Schema, keyword: &str) -> Option<Self> {
        let text = schema.limits.iter().find(|(own, _)| *own == keyword)?.1.to_json();
        let value: f64 = text.parse().ok()?;
        let is_exclusive = match keyword {
            "minimum" => schema.is(Flag::ExclusiveMinimum),
            "maximum" => schema.is(Flag::ExclusiveMaximum),
            // No length or count is below zero.
            _ if keyword.starts_with("min") && value <= 0.0 => return None,
            _ => false,
        };
        Some(Self { text: if is_exclusive { format!("{text}, exclusive") } else { text }, value, is_exclusive })
    }

    /// Returns true if this limit is one of the length, and a string keeps it.
    fn accepts_length(&self, keyword: &str, value: &Literal) -> bool {
        let length = value.as_str().and_then(|text| u32::try_from(text.chars().count()).ok()).map(f64::from);
        match keyword {
            "minLength" => length.is_some_and(|length| length >= self.value),
            "maxLength" => length.is_some_and(|length| length <= self.value),
            _ => false,
        }
    }

    fn order(&self, other: &Self) -> Ordering {
        // Large integers are not exact as `f64`.
        let exact = self.text.parse::<i128>().ok().zip(other.text.parse::<i128>().ok());
        exact.map_or_else(|| self.value.total_cmp(&other.value), |(own, other)| own.cmp(&other))
    }
}

fn limit(site: &Site<'_>, keyword: &'static str, old: &Schema, new: &Schema) -> Option<Change> {
    let limits = [old, new].map(|schema| Limit::of(schema, keyword));
    let texts = limits.each_ref().map(|limit| limit.as_ref().map(|limit| limit.text.clone()));
    let direction = match &limits {
        [None, None] => return None,
        [Some(from), Some(to)] => {
            let is_narrower = match to.order(from) {
                Ordering::Equal if from.is_exclusive == to.is_exclusive => return None,
                Ordering::Equal => to.is_exclusive,
                _ if keyword == "multipleOf" => (from.value / to.value).fract() != 0.0,
                order => order.is_gt() == keyword.starts_with("min"),
            };
            if is_narrower { Direction::Narrower } else { Direction::Wider }
        }
        _ => Direction::by_presence(&texts),
    };
    let is_accepted = |value: &Literal| limits[1].as_ref().is_some_and(|limit| limit.accepts_length(keyword, value));
    let mut change = constraint(site, keyword, &texts, direction.unless_all_values(old, is_accepted));
    // The search for examples does not know that keys must differ.
    change.narrowing.take_if(|_| !old.keys.is_empty());
    Some(change)
}

/// The format of a schema, without hyphens, if it restricts values.
pub(super) fn checked_format(schema: &Schema) -> Option<String> {
    let format = schema.format.as_ref()?.replace('-', "");
    let is_checked = match schema.ty {
        Some("integer") => format == "int32",
        Some("number") => format == "float",
        _ => FORMATS.split(' ').chain(UNCHECKED_FORMATS).any(|known| known == format),
    };
    is_checked.then_some(format)
}

fn format(site: &Site<'_>, old: &Schema, new: &Schema) -> Option<Change> {
    let checked = [old, new].map(checked_format);
    if checked[0] == checked[1] {
        return None;
    }
    let change =
        constraint(site, "format", &[old.format.clone(), new.format.clone()], Direction::by_presence(&checked));
    // These formats have Rust types, and a reader that relies on one fails without it.
    if !checked.iter().flatten().any(|format| ["int32", "datetime", "byte"].contains(&format.as_str())) {
        return Some(change);
    }
    let readers = if site.is_in_status() && checked[0].is_some() { Breaks::CALLERS } else { Breaks::NOTHING };
    let breaks = change.breaks.and(readers).and(Breaks::RUST_NAMES);
    Some(change.breaking(breaks))
}

fn merging(site: &Site<'_>, old: &Schema, new: &Schema) -> Option<Change> {
    let [from, to] = [old, new].map(|schema| match schema.ty {
        Some("array") if !schema.keys.is_empty() => {
            let keys: BTreeSet<String> = schema.keys.iter().map(|key| format!("`{key}`")).collect();
            format!("a map with the keys {}", keys.into_iter().collect::<Vec<_>>().join(", "))
        }
        Some("array") if schema.is(Flag::UniqueItems) => "a set".to_owned(),
        Some("object") if !schema.is_atomic => "granular".to_owned(),
        _ => "atomic".to_owned(),
    });
    let rule = if to == "granular" { &rules::MERGING_REFINED } else { &rules::MERGING_CHANGED };
    (from != to && old.ty == new.ty)
        .then(|| site.change(rule, &format!(" was {from}, and is now {to}")).values(from, to))
}

/// The parent decides whether a new default can make objects invalid.
pub(super) fn default_change(site: &Site<'_>, schemas: [&Schema; 2], mention: Option<&str>) -> Option<Change> {
    let [old, new] = schemas.map(|schema| schema.default.as_ref().map(json));
    let change = match (&old, &new, mention) {
        _ if old == new => return None,
        (None, Some(to), None) => site.tolerated(&rules::DEFAULT_ADDED, &format!(": default `{to}` was added")),
        (None, Some(to), Some(condition)) => {
            let rest = format!(": default `{to}` was added, which {condition} of its object sees");
            site.change(&rules::DEFAULT_ADDED, &rest).breaking(Breaks::CALLERS.and(Breaks::IMPLEMENTATIONS))
        }
        (Some(from), Some(to), _) => site
            .change(&rules::DEFAULT_CHANGED, &format!(": default changed from `{from}` to `{to}`"))
            .breaking(Breaks::CALLERS),
        (from, None, _) => {
            let rest = format!(": default `{}` was removed", from.as_deref().unwrap_or_default());
            site.change(&rules::DEFAULT_CHANGED, &rest).breaking(Breaks::CALLERS)
        }
    };
    Some(change.values(old.unwrap_or_default(), new.unwrap_or_default()))
}
