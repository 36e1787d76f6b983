//! Compares versions of a contract by what they mean for objects. Descriptions and the order of
//! properties do not count.

use std::collections::BTreeMap;

use counterpart_diff::evolution::outline::{Outline, Step, changes};
use counterpart_diff::evolution::{Change, Versioned};
use counterpart_model::{Literal, Version};

use crate::Model;
use crate::definition::{Definition, KindVersion};
use crate::schema::{Flag, LIMITS, Schema};

impl Versioned for Model {
    fn version(&self) -> &Version {
        &self.version
    }

    fn services(&self) -> Vec<&str> {
        Vec::new()
    }

    fn changes_since(&self, earlier: &Self) -> Vec<Change> {
        changes(&groups(&earlier.definitions), &groups(&self.definitions))
    }
}

/// Whether two definitions of a kind have different meanings.
pub(crate) fn differ(one: &Definition, other: &Definition) -> bool {
    !changes(&groups([one]), &groups([other])).is_empty()
}

fn groups<'d>(definitions: impl IntoIterator<Item = &'d Definition>) -> BTreeMap<&'d str, Outline> {
    let mut kinds: BTreeMap<(&str, &str), Outline> = BTreeMap::new();
    for Definition {
        group,
        kind,
        plural,
        scope,
        versions,
        text: _,
        place: _,
        release: _,
        extras: _,
    } in definitions
    {
        let outline = kinds.entry((group, kind)).or_default();
        outline
            .facts
            .extend([("plural", format!("`{plural}`")), ("scope", format!("`{scope:?}`"))]);
        outline.parts.extend(
            versions
                .iter()
                .map(|one| (Step::Section(format!("version `{}`", one.name)), version(one))),
        );
    }
    let mut groups: BTreeMap<&str, Outline> = BTreeMap::new();
    for ((group, kind), outline) in kinds {
        groups
            .entry(group)
            .or_default()
            .parts
            .push((Step::Section(format!("kind `{kind}`")), outline));
    }
    groups
}

fn version(version: &KindVersion) -> Outline {
    let KindVersion {
        is_served,
        is_stored,
        subresources,
        schema,
        name: _,
        deprecation: _,
        place: _,
        features: _,
        schema_json: _,
    } = version;
    let mut outline = outline(schema);
    outline
        .states
        .extend(is_served.then_some("served").into_iter().chain(is_stored.then_some("stored")));
    outline.facts.extend(quoted("subresource", subresources));
    outline
}

fn outline(schema: &Schema) -> Outline {
    // Without `..`, so that a new keyword does not compile until it is compared.
    let Schema {
        ty,
        format,
        flags,
        default,
        values,
        pattern,
        limits,
        required,
        properties,
        others,
        items,
        keys,
        conditions,
        rules,
        place: _,
        description: _,
        // Only `diff` compares these, since generated code does not depend on them.
        rules_without_old: _,
        is_atomic: _,
        is_cut_off: _,
    } = schema;
    let json = |value: &Literal| value.sorted().to_json();
    let mut facts = vec![("type", ty.unwrap_or("any value").to_owned())];
    facts.extend(quoted("format", format));
    facts.extend(quoted("pattern", pattern.iter().map(|pattern| &pattern.ecma)));
    facts.extend(quoted("property that makes items unique", keys));
    facts.extend(quoted("rule", rules));
    facts.extend(quoted(
        "required property",
        required.iter().filter(|name| schema.property(name).is_none()),
    ));
    facts.extend(default.iter().map(|value| ("default", json(value))));
    for (keyword, words) in LIMITS {
        facts.extend(
            limits.iter().filter(|(own, _)| *own == keyword).map(|(_, limit)| (words, json(limit))),
        );
    }
    let mut parts = Vec::new();
    for (name, property) in properties {
        let mut inner = outline(property);
        inner.states.extend(schema.requires(name).then_some("required"));
        parts.push((Step::Property(name.clone()), inner));
    }
    parts.extend(others.iter().map(|others| (Step::Others, outline(others))));
    parts.extend(items.iter().map(|items| (Step::Items, outline(items))));
    for (keyword, schemas) in conditions {
        let alternatives =
            schemas.iter().map(|one| (Step::Condition(keyword), outline(one))).collect();
        parts.push((
            Step::Condition(keyword),
            Outline { parts: alternatives, ..Outline::default() },
        ));
    }
    let allowed = (!values.is_empty()).then(|| values.iter().map(json).collect());
    Outline { facts, states: flags.iter().copied().map(state).collect(), allowed, parts }
}

fn quoted<'t>(
    words: &'static str,
    texts: impl IntoIterator<Item = &'t String>,
) -> impl Iterator<Item = (&'static str, String)> {
    texts.into_iter().map(move |text| (words, format!("`{text}`")))
}

fn state(flag: Flag) -> &'static str {
    match flag {
        Flag::Nullable => "nullable",
        Flag::ExclusiveMinimum => "limited to values above the minimum",
        Flag::ExclusiveMaximum => "limited to values below the maximum",
        Flag::UniqueItems => "limited to unique items",
        Flag::IntOrString => "an integer or a string",
        Flag::PreservesUnknown => "open to unknown properties",
        Flag::EmbeddedResource => "an embedded resource",
    }
}
