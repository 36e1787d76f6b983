//! The structure of two versions of a schema: types, properties and items.
//!
//! The API server drops the properties that a schema does not name, then fills in defaults, and
//! then validates.

use std::collections::BTreeSet;
use std::sync::LazyLock;

use counterpart_diff::constraints::JsonTypes;
use counterpart_diff::verdict::{Breaks, Change, NotCompared, Position, Report, Segment, Side};

use super::constraints::types;
use super::site::Site;
use super::{conditions, rules, values};
use crate::schema::{Flag, MAX_DEPTH, Schema};

/// The properties that each resource has, whether or not its schema names them.
const BUILT_IN: [&str; 3] = ["apiVersion", "kind", "metadata"];

/// Decides which properties the API server keeps although the schema of their object does not name
/// them.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Role {
    /// None, unless the schema is open.
    Value,
    /// Those in [`BUILT_IN`].
    Resource,
    /// All, since the value is in one of those.
    BuiltIn,
}

impl Role {
    /// The role of a schema that is neither the root nor built in.
    pub(super) fn of(schema: &Schema) -> Self {
        if schema.is(Flag::EmbeddedResource) { Self::Resource } else { Self::Value }
    }

    pub(super) fn keeps(self, name: &str) -> bool {
        self == Self::BuiltIn || self == Self::Resource && BUILT_IN.contains(&name)
    }
}

/// The schema of a value that is kept as it is.
static ANYTHING: LazyLock<Schema> = LazyLock::new(|| Schema {
    flags: vec![Flag::Nullable, Flag::PreservesUnknown],
    ..Schema::default()
});

pub(super) fn compare(site: &Site<'_>, old: &Schema, new: &Schema, report: &mut Report) {
    let site = &site.at(Side::Old, old).at(Side::New, new).with_rules(new);
    if old.is_cut_off || new.is_cut_off {
        let sentence =
            format!("{}: schemas nested more than {MAX_DEPTH} levels deep", site.subject());
        let position = new.place.map(|span| Position { side: Side::New, span });
        return report.not_compared.push(NotCompared { sentence, position });
    }
    if let Some(change) = type_change(site, old, new) {
        report.changes.push(change);
        // Everything else follows from an unrelated type, and from one that was left open.
        if !types(old).intersects(types(new)) || types(old) == JsonTypes::ANY {
            return;
        }
    }
    report.changes.extend(values::changes(site, old, new));
    report.changes.extend(conditions::changes(
        site,
        old,
        new,
        if site.is_root() { Role::Resource } else { Role::of(old) },
    ));
    if matches!(old.ty, None | Some("object")) {
        properties(site, old, new, report);
        unnamed_properties(site, old, new, report);
    }
    if old.items.is_some() || new.items.is_some() {
        let [before, after] = [old, new].map(|schema| schema.items.as_deref().unwrap_or(&ANYTHING));
        compare(&site.inner(Segment::Items), before, after, report);
    }
}

fn type_change(site: &Site<'_>, old: &Schema, new: &Schema) -> Option<Change> {
    let rule = match (types(new).includes(types(old)), types(old).includes(types(new))) {
        (true, true) => return None,
        (true, false) => &rules::TYPE_WIDENED,
        (false, true) => &rules::TYPE_NARROWED,
        (false, false) => &rules::TYPE_CHANGED,
    };
    let [from, to] = [old, new].map(|schema| {
        if schema.is(Flag::IntOrString) {
            "integer or string"
        } else {
            schema.ty.unwrap_or("any value")
        }
    });
    let change = site.change(rule, &format!(": type changed from {from} to {to}")).values(from, to);
    Some(if *rule == rules::TYPE_WIDENED {
        change
    } else {
        site.with_example(change, "type", None)
    })
}

/// The schema of the properties that an object does not name, if they are kept.
pub(super) fn unnamed(schema: &Schema) -> Option<&Schema> {
    schema.others.as_deref().or_else(|| schema.is(Flag::PreservesUnknown).then_some(&*ANYTHING))
}

fn properties(site: &Site<'_>, old: &Schema, new: &Schema, report: &mut Report) {
    let is_resource =
        site.is_root() || (old.is(Flag::EmbeddedResource) && new.is(Flag::EmbeddedResource));
    let mut seen = BTreeSet::new();
    let named = old.properties.iter().chain(&new.properties).map(|(name, _)| name);
    for name in named.chain(&old.required).chain(&new.required).filter(|name| seen.insert(*name)) {
        let before = old.property(name);
        let after = new.property(name);
        let site = site.inner(Segment::Property(name.clone()));
        let site = after.map_or_else(
            || site.at(Side::Old, before.unwrap_or(old)),
            |after| site.at(Side::New, after),
        );
        if is_resource && BUILT_IN.contains(&name.as_str()) {
            built_in(&site, before, after, report);
            continue;
        }
        match (before, after) {
            (Some(before), Some(after)) => {
                compare(&site, before, after, report);
                let mention = conditions::mention(&site, new, name);
                report.changes.extend(values::default_change(&site, [before, after], mention));
            }
            (Some(before), None) => {
                let removed = |rest| site.change(&rules::PROPERTY_REMOVED, rest);
                let Some(kept) = unnamed(new) else {
                    report
                        .changes
                        .push(removed(" was removed, so its values will be rejected or pruned"));
                    continue;
                };
                report.changes.push(
                    removed(" was removed, but its values are preserved")
                        .breaking(Breaks::RUST_NAMES),
                );
                compare(&site, before, kept, report);
                report.changes.extend(values::default_change(&site, [before, &ANYTHING], None));
            }
            (None, Some(after)) => {
                if !new.requires(name) || after.default.is_some() {
                    report.changes.push(site.change(&rules::PROPERTY_ADDED, " was added"));
                }
                unnamed(old).into_iter().for_each(|kept| compare(&site, kept, after, report));
            }
            (None, None) => {}
        }
        report.changes.extend(requirement(&site, name, old, new));
    }
}

/// A schema can only restrict these properties. They are never dropped, and always there.
fn built_in(site: &Site<'_>, old: Option<&Schema>, new: Option<&Schema>, report: &mut Report) {
    let plain = Schema { ty: old.or(new).and_then(|schema| schema.ty), ..Schema::default() };
    let old = old.unwrap_or(&plain);
    let new = new.unwrap_or(&plain);
    report.changes.extend(values::changes(site, old, new));
    report.changes.extend(conditions::changes(site, old, new, Role::BuiltIn));
    let names: BTreeSet<&String> =
        old.properties.iter().chain(&new.properties).map(|(name, _)| name).collect();
    for name in names {
        let before = old.property(name);
        let after = new.property(name);
        let site = site.inner(Segment::Property(name.clone()));
        built_in(
            &after.map_or_else(|| site.clone(), |after| site.at(Side::New, after)),
            before,
            after,
            report,
        );
    }
}

fn requirement(site: &Site<'_>, name: &str, old: &Schema, new: &Schema) -> Option<Change> {
    let has_default = new.property(name).is_some_and(|property| property.default.is_some());
    let is_added = old.property(name).is_none() && new.property(name).is_some();
    let change = match (old.requires(name), new.requires(name)) {
        (false, true) if has_default && is_added => return None,
        (false, true) if has_default => site
            .change(&rules::REQUIRED_ADDED, " is now required, but has a default")
            .breaking(Breaks::RUST_NAMES),
        (false, true) => {
            let rest = if is_added { " was added (required)" } else { " is now required" };
            let change =
                site.with_example(site.change(&rules::REQUIRED_ADDED, rest), "required", None);
            // Callers create objects without a `status`.
            let breaks = change.breaks.and(Breaks::CALLERS);
            if site.is_status() { change.breaking(breaks) } else { change }
        }
        (true, false) if has_default => site
            .change(&rules::REQUIRED_REMOVED, " is no longer required, but has a default")
            .breaking(Breaks::RUST_NAMES),
        (true, false) => site.change(&rules::REQUIRED_REMOVED, " is no longer required"),
        _ => return None,
    };
    Some(change)
}

fn unnamed_properties(site: &Site<'_>, old: &Schema, new: &Schema, report: &mut Report) {
    match (unnamed(old), unnamed(new)) {
        (Some(_), None) => {
            report.changes.push(
                site.change(&rules::UNKNOWN_PRUNED, " no longer preserves unknown properties"),
            );
        }
        (None, Some(_)) => {
            report
                .changes
                .push(site.change(&rules::UNKNOWN_KEPT, " now preserves unknown properties"));
        }
        (Some(before), Some(after)) if old.others.is_some() || new.others.is_some() => {
            compare(&site.inner(Segment::Others), before, after, report);
        }
        _ => {}
    }
    let change = match [old, new].map(|schema| schema.is(Flag::EmbeddedResource)) {
        [false, true] => site.change(
            &rules::NARROWED,
            " is now an embedded resource, which requires `apiVersion` and `kind`",
        ),
        [true, false] if unnamed(new).is_some() => {
            site.tolerated(&rules::WIDENED, " is no longer an embedded resource")
        }
        [true, false] => site.change(
            &rules::UNKNOWN_PRUNED,
            " is no longer an embedded resource, so its metadata will be pruned",
        ),
        _ => return,
    };
    report.changes.push(change.values(Flag::EmbeddedResource.keyword(), ""));
}
