//! Kinds and their versions.

use std::collections::BTreeMap;

use counterpart_diagnostic::Span;
use counterpart_diff::evolution::Versioned as _;
use counterpart_diff::verdict::{Breaks, Change, Report, Rule, Scope, Side};

use super::site::{Site, version_scope};
use super::{objects, rules, schemas};
use crate::Model;
use crate::definition::{Definition, KindVersion};

// The ids that users store are computed from these values, so they must not change.
const DEPRECATED: &str = " is now deprecated";
const NOT_DEPRECATED: &str = " is no longer deprecated";

/// A kind, whose versions can be in several definitions.
struct Kind<'m> {
    first: &'m Definition,
    /// Each with the index of its operation in [`objects::object_contract`].
    versions: Vec<(usize, &'m KindVersion)>,
    listed: Vec<&'m String>,
}

impl<'m> Kind<'m> {
    /// The kinds by their names: `Greeting.example.com`.
    fn all_of(model: &'m Model) -> BTreeMap<String, Self> {
        let mut kinds = BTreeMap::new();
        for (index, (first, version)) in objects::versions(model).enumerate() {
            let name = format!("{}.{}", first.kind, first.group);
            let kind = kinds.entry(name).or_insert(Self {
                first,
                versions: Vec::new(),
                listed: Vec::new(),
            });
            kind.versions.push((index, version));
            kind.listed.extend(&first.extras.version_names);
        }
        kinds
    }

    fn version(&self, name: &str) -> Option<(usize, &'m KindVersion)> {
        self.versions.iter().copied().find(|(_, version)| version.name == name)
    }

    fn scopes(&self, name: &str) -> Vec<Scope> {
        self.versions
            .iter()
            .map(|(_, version)| version_scope(&format!("{name}/{}", version.name)))
            .collect()
    }

    fn stored(&self) -> Option<&'m KindVersion> {
        self.versions.iter().map(|(_, version)| *version).find(|version| version.is_stored)
    }
}

/// A kind or a version, as the subject of sentences.
struct Subject {
    noun: &'static str,
    /// `Greeting.example.com`, `Greeting.example.com/v1`
    name: String,
    /// The version, or all versions that the kind had.
    scopes: Vec<Scope>,
    side: Side,
    span: Span,
}

impl Subject {
    fn change(&self, rule: &'static Rule, rest: &str) -> Change {
        let mut change =
            Change::new(rule, &self.name, format!("{} `{}`{rest}", self.noun, self.name));
        change.scopes.clone_from(&self.scopes);
        change.at(self.side, self.span)
    }

    fn changed(
        &self,
        rule: &'static Rule,
        property: &str,
        [old, new]: [&str; 2],
    ) -> Option<Change> {
        (old != new).then(|| {
            self.change(rule, &format!(": {property} changed from `{old}` to `{new}`"))
                .values(old, new)
        })
    }

    /// A change for each text that only the first list has.
    fn only_in(
        &self,
        rule: &'static Rule,
        [own, other]: [&[String]; 2],
        verb: &str,
    ) -> Vec<Change> {
        let texts = own.iter().filter(|text| !other.contains(text));
        texts
            .map(|text| {
                self.change(rule, &format!(": {} was {verb}", label(text))).values(text, "")
            })
            .collect()
    }
}

pub(super) fn compare(old: &Model, new: &Model, report: &mut Report) {
    let before = Kind::all_of(old);
    let after = Kind::all_of(new);
    let subject = |name: &String, side, kind: &Kind<'_>| {
        let scopes = before.get(name).map_or_else(|| kind.scopes(name), |old| old.scopes(name));
        Subject { noun: "kind", name: name.clone(), scopes, side, span: kind.first.place }
    };
    for (name, old) in &before {
        match after.get(name) {
            Some(new) => {
                let subject = subject(name, Side::New, new);
                report.changes.extend(names_and_storage(&subject, old, new));
                versions(name, old, new, report);
            }
            None => report
                .changes
                .push(subject(name, Side::Old, old).change(&rules::KIND_REMOVED, " was removed")),
        }
    }
    let added = after.iter().filter(|(name, _)| !before.contains_key(*name));
    report.changes.extend(
        added.map(|(name, new)| {
            subject(name, Side::New, new).change(&rules::KIND_ADDED, " was added")
        }),
    );
    if report.changes.is_empty() {
        // `publish` refuses these under the same version, so the report must not be empty.
        report.changes.extend(new.changes_since(old).iter().map(|change| {
            Change::new(&rules::NOTATION_CHANGED, change.key(), change.to_string())
                .at(Side::New, new.place())
        }));
    }
}

fn names_and_storage(subject: &Subject, old: &Kind<'_>, new: &Kind<'_>) -> Vec<Change> {
    let before = old.first;
    let after = new.first;
    let mut changes = Vec::new();
    changes.extend(subject.changed(
        &rules::PLURAL_CHANGED,
        "plural",
        [&before.plural, &after.plural],
    ));
    let [from, to] = [before.scope, after.scope].map(|scope| format!("{scope:?}"));
    changes.extend(subject.changed(&rules::SCOPE_CHANGED, "scope", [&from, &to]));
    changes.extend(subject.only_in(
        &rules::NAME_REMOVED,
        [&before.extras.names, &after.extras.names],
        "removed",
    ));
    changes.extend(subject.only_in(
        &rules::NAME_ADDED,
        [&after.extras.names, &before.extras.names],
        "added",
    ));
    let strategies = [before, after].map(|definition| definition.extras.conversion.as_str());
    if let Some(change) = subject.changed(&rules::CONVERSION_CHANGED, "conversion", strategies) {
        let is_needed = strategies[1] == "None" && new.versions.len() > 1;
        changes.push(if is_needed {
            change.breaking(Breaks::CALLERS.and(Breaks::IMPLEMENTATIONS))
        } else {
            change
        });
    }
    if let Some((from, to)) = old.stored().zip(new.stored()) {
        changes.extend(subject.changed(
            &rules::STORAGE_CHANGED,
            "storage version",
            [&from.name, &to.name],
        ));
    }
    for name in old.listed.iter().filter(|name| !new.listed.contains(name)) {
        let change = |consequence: &str| {
            let rest = format!(": `{name}` was removed from `spec.versions`, {consequence}");
            subject.change(&rules::VERSION_UNLISTED, &rest).values(name, "")
        };
        match old.version(name) {
            Some((_, version)) if version.is_stored => {
                changes.push(
                    change("but it was the storage version")
                        .breaking(Breaks::CALLERS.and(Breaks::IMPLEMENTATIONS)),
                );
            }
            _ => {
                changes.push(change("so make sure no cluster lists it in `status.storedVersions`"));
            }
        }
    }
    changes
}

fn versions(kind: &str, old: &Kind<'_>, new: &Kind<'_>, report: &mut Report) {
    let subject = |side, version: &KindVersion| {
        let name = format!("{kind}/{}", version.name);
        Subject {
            noun: "version",
            scopes: vec![version_scope(&name)],
            name,
            side,
            span: version.place,
        }
    };
    for (old_index, before) in &old.versions {
        let after = new.version(&before.name);
        if before.is_served && !after.is_some_and(|(_, after)| after.is_served) {
            report.changes.push(
                subject(Side::Old, before).change(&rules::VERSION_REMOVED, " is no longer served"),
            );
        }
        // The schema of a version that is only stored still prunes and defaults.
        let Some((new_index, after)) = after else { continue };
        let subject = subject(Side::New, after);
        report.changes.extend(features(&subject, before, after));
        let site = Site::root(&subject.name, [*old_index, new_index], after.place);
        schemas::compare(&site, &before.schema, &after.schema, report);
    }
    for (_, after) in new.versions.iter().filter(|(_, after)| after.is_served) {
        if !old.version(&after.name).is_some_and(|(_, before)| before.is_served) {
            report
                .changes
                .push(subject(Side::New, after).change(&rules::VERSION_ADDED, " is now served"));
        }
    }
}

fn features(subject: &Subject, old: &KindVersion, new: &KindVersion) -> Vec<Change> {
    let subresource = |name: &str| format!("subresource `{name}`");
    let [before, after] = [old, new].map(|version| {
        let subresources = version.subresources.iter().map(|name| subresource(name));
        subresources.chain(version.features.iter().cloned()).collect::<Vec<_>>()
    });
    let mut changes = subject.only_in(&rules::FEATURE_REMOVED, [&before, &after], "removed");
    let (status, others): (Vec<_>, Vec<_>) =
        after.into_iter().partition(|text| *text == subresource("status"));
    changes.extend(subject.only_in(&rules::STATUS_ADDED, [&status, &before], "added"));
    changes.extend(subject.only_in(&rules::FEATURE_ADDED, [&others, &before], "added"));
    if old.deprecation.is_some() != new.deprecation.is_some() {
        let (rest, value) = if new.deprecation.is_some() {
            (" is now deprecated", DEPRECATED)
        } else {
            (" is no longer deprecated", NOT_DEPRECATED)
        };
        changes.push(subject.change(&rules::DEPRECATION_CHANGED, rest).values(value, ""));
    }
    changes
}

/// The display label for a name or feature, whose key is hashed into IDs.
fn label(key: &str) -> String {
    key.strip_prefix("kind of lists")
        .map_or_else(|| key.to_owned(), |name| format!("list kind{name}"))
}
