//! The keywords that restrict a single value.

use std::collections::BTreeSet;
use std::fmt;

use counterpart_diff::constraints::{Constraint, Keyword, Limit, ValueFormat};
use counterpart_diff::verdict::{Breaks, Change};
use counterpart_model::{Format, JsonType, Literal};
use itertools::Itertools;

use super::constraints::{self, LIMITS, checked_format, json_type, relation};
use super::rules;
use super::site::Site;
use crate::schema::{Flag, Schema};

pub(super) fn changes(site: &Site<'_>, old: &Schema, new: &Schema) -> Vec<Change> {
    let mut changes = enumeration(site, old, new);
    if !changes.is_empty() {
        let relation = relation(Keyword::Enum, old, new);
        changes = changes.into_iter().map(|change| site.sparing(relation, change)).collect();
    }
    changes.extend(nullable(site, old, new));
    changes.extend(LIMITS.into_iter().filter_map(|keyword| limit(site, keyword, old, new)));
    let pattern = |schema: &Schema| schema.pattern.as_ref().map(|pattern| pattern.ecma.clone());
    if pattern(old) != pattern(new) {
        changes.push(constraint(site, Keyword::Pattern, [old, new], pattern));
    }
    changes.extend(format(site, old, new));
    changes.extend(merging(site, old, new));
    changes
}

/// The change of a keyword that differs. `shown` returns its value for the sentence.
fn constraint(
    site: &Site<'_>,
    keyword: Keyword,
    [old, new]: [&Schema; 2],
    shown: impl Fn(&Schema) -> Option<String>,
) -> Change {
    let name = keyword.name();
    let from = shown(old);
    let to = shown(new);
    let rest = match (&from, &to) {
        (Some(from), Some(to)) => format!(": `{name}` changed from `{from}` to `{to}`"),
        (None, Some(to)) => format!(": `{name}: {to}` was added"),
        (from, _) => format!(": `{name}: {}` was removed", from.as_deref().unwrap_or_default()),
    };
    let relation = relation(keyword, old, new);
    let change = site.constraint(relation, &rest);
    let change =
        change.values(format!("{name} {}", from.unwrap_or_default()), to.unwrap_or_default());
    if relation.may_lose() { site.with_example(change, name, None) } else { change }
}

fn json(value: &Literal) -> String {
    value.sorted().to_json()
}

fn enumeration(site: &Site<'_>, old: &Schema, new: &Schema) -> Vec<Change> {
    let [before, after] =
        [old, new].map(|schema| schema.values.iter().map(json).collect::<BTreeSet<_>>());
    let list =
        |values: &BTreeSet<String>| values.iter().map(|value| format!("`{value}`")).join(", ");
    if before.is_empty() && !after.is_empty() {
        let change =
            site.change(&rules::VALUE_REMOVED, &format!(" is now limited to {}", list(&after)));
        return vec![site.with_example(change.values("", list(&after)), "enum", None)];
    }
    if after.is_empty() && !before.is_empty() {
        let change = site
            .change(&rules::VALUE_ADDED, &format!(" is no longer limited to {}", list(&before)));
        let breaks = change.breaks.and(Breaks::RUST_NAMES);
        return vec![change.values(list(&before), "").breaking(breaks)];
    }
    let removed = before.difference(&after).map(|value| {
        let change = site
            .change(&rules::VALUE_REMOVED, &format!(": value `{value}` was removed"))
            .values(value, "");
        site.with_example(change, "enum", Some(value.clone()))
    });
    let added = after.difference(&before);
    let added = added.map(|value| {
        site.change(&rules::VALUE_ADDED, &format!(": value `{value}` was added")).values("", value)
    });
    removed.chain(added).collect()
}

fn nullable(site: &Site<'_>, old: &Schema, new: &Schema) -> Option<Change> {
    let change = match [old, new].map(|schema| schema.is(Flag::Nullable)) {
        [true, false] => site.change(
            &rules::TYPE_NARROWED,
            " is no longer nullable, so `null` will be rejected or pruned",
        ),
        [false, true] => site.change(&rules::TYPE_WIDENED, " is now nullable"),
        _ => return None,
    };
    Some(change.values("nullable", ""))
}

fn limit(site: &Site<'_>, keyword: Keyword, old: &Schema, new: &Schema) -> Option<Change> {
    if constraints::limit(old, keyword) == constraints::limit(new, keyword) {
        return None;
    }
    let shown = |schema: &Schema| {
        let number = constraints::number(schema, keyword)?.to_json();
        Some(match constraints::limit(schema, keyword)? {
            Constraint::Minimum(Limit { is_exclusive: true, .. })
            | Constraint::Maximum(Limit { is_exclusive: true, .. }) => {
                format!("{number}, exclusive")
            }
            _ => number,
        })
    };
    let mut change = constraint(site, keyword, [old, new], shown);
    // The search for examples does not know that keys must differ.
    change.narrowing.take_if(|_| !old.keys.is_empty());
    Some(change)
}

fn format(site: &Site<'_>, old: &Schema, new: &Schema) -> Option<Change> {
    let checked = [old, new].map(checked_format);
    if checked[0] == checked[1] {
        return None;
    }
    let change = constraint(site, Keyword::Format, [old, new], |schema| schema.format.clone());
    // These formats have Rust types, and a reader that relies on one fails without it.
    let has_rust_type = |format: &ValueFormat| {
        *format == ValueFormat::Int32
            || matches!(format.in_openapi(), Some(Format::DateTime | Format::Base64))
    };
    if !checked.iter().flatten().any(has_rust_type) {
        return Some(change);
    }
    let fails_readers = site.is_in_status() && relation(Keyword::Format, old, new).may_gain();
    let breaks = change.breaks.and(if fails_readers { Breaks::CALLERS } else { Breaks::NOTHING });
    Some(change.breaking(breaks.and(Breaks::RUST_NAMES)))
}

/// How server-side apply merges the values of several managers.
#[derive(PartialEq, Eq)]
enum Merging<'s> {
    Map { keys: BTreeSet<&'s str> },
    Set,
    Granular,
    Atomic,
}

impl<'s> Merging<'s> {
    fn of(schema: &'s Schema) -> Self {
        match json_type(schema) {
            Some(JsonType::Array) if !schema.keys.is_empty() => {
                Self::Map { keys: schema.keys.iter().map(String::as_str).collect() }
            }
            Some(JsonType::Array) if schema.is(Flag::UniqueItems) => Self::Set,
            Some(JsonType::Object) if !schema.is_atomic => Self::Granular,
            _ => Self::Atomic,
        }
    }
}

impl fmt::Display for Merging<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Map { keys } => {
                // Sorted with the quotes, since the text is a part of ids.
                let keys: BTreeSet<String> = keys.iter().map(|key| format!("`{key}`")).collect();
                write!(f, "a map with the keys {}", Vec::from_iter(keys).join(", "))
            }
            Self::Set => f.write_str("a set"),
            Self::Granular => f.write_str("granular"),
            Self::Atomic => f.write_str("atomic"),
        }
    }
}

fn merging(site: &Site<'_>, old: &Schema, new: &Schema) -> Option<Change> {
    let [from, to] = [old, new].map(Merging::of);
    let rule =
        if to == Merging::Granular { &rules::MERGING_REFINED } else { &rules::MERGING_CHANGED };
    (from != to && old.ty == new.ty)
        .then(|| site.change(rule, &format!(" changed from {from} to {to}")).values(from, to))
}

/// The parent decides whether a new default can make objects invalid.
pub(super) fn default_change(
    site: &Site<'_>,
    schemas: [&Schema; 2],
    mention: Option<&str>,
) -> Option<Change> {
    let [old, new] = schemas.map(|schema| schema.default.as_ref().map(json));
    let change = match (&old, &new, mention) {
        _ if old == new => return None,
        (None, Some(to), None) => {
            site.tolerated(&rules::DEFAULT_ADDED, &format!(": default `{to}` was added"))
        }
        (None, Some(to), Some(condition)) => {
            let rest = format!(
                ": default `{to}` was added, which affects {condition} on the parent object"
            );
            site.change(&rules::DEFAULT_ADDED, &rest)
                .breaking(Breaks::CALLERS.and(Breaks::IMPLEMENTATIONS))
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
