//! Rules in CEL, and `allOf`, `anyOf`, `oneOf` and `not`. They are compared by their text.

use std::collections::BTreeSet;

use counterpart_check::verdict::Change;
use counterpart_model::Literal;

use super::objects::plain_keywords;
use super::rules;
use super::schemas::unnamed;
use super::site::Site;
use crate::schema::{Flag, Schema};

pub(super) fn changes(site: &Site<'_>, old: &Schema, new: &Schema) -> Vec<Change> {
    let [before, after] = [old, new].map(expressions);
    let added = after.difference(&before);
    let mut changes: Vec<Change> = added
        .map(|rule| site.change(&rules::RULE_ADDED, &format!(": rule {rule} was added")).values("", rule))
        .collect();
    for rule in before.difference(&after) {
        changes.push(site.tolerated(&rules::RULE_REMOVED, &format!(": rule {rule} was removed")).values(rule, ""));
    }
    changes.extend(
        ["allOf", "anyOf", "oneOf", "not"].into_iter().filter_map(|keyword| condition(site, keyword, old, new)),
    );
    changes
}

/// The words for a condition of an object that depends on whether it has a property.
pub(super) fn mention(object: &Schema, name: &str) -> Option<&'static str> {
    fn requires(schema: &Schema, name: &str) -> bool {
        let mut inner = schema.conditions.iter().flat_map(|(_, schemas)| schemas);
        inner.any(|one| one.requires(name) || requires(one, name))
    }
    if object.rules.iter().any(|rule| rule.contains(&format!("has(self.{name})"))) {
        return Some("a rule");
    }
    requires(object, name).then_some("a condition")
}

/// The rules in words. Line breaks and indentation have no meaning.
fn expressions(schema: &Schema) -> BTreeSet<String> {
    let words = |rule: &String| {
        let option = if schema.rules_without_old.contains(rule) { " with `optionalOldSelf`" } else { "" };
        format!("`{}`{option}", rule.lines().map(str::trim).collect::<Vec<_>>().join(" ").trim())
    };
    schema.rules.iter().map(words).collect()
}

fn condition(site: &Site<'_>, keyword: &'static str, old: &Schema, new: &Schema) -> Option<Change> {
    if old.conditions.is_empty() && new.conditions.is_empty() {
        return None;
    }
    let [before, after] = [old, new].map(|schema| alternatives(schema, keyword, &[]));
    if before == after {
        return None;
    }
    // No old object has a new property, so an alternative that requires one neither accepts nor refuses any.
    let is_absent = |(name, schema): &&(String, Schema)| {
        unnamed(old).is_none() && old.property(name).is_none() && schema.default.is_none()
    };
    let absent: Vec<&str> = new.properties.iter().filter(is_absent).map(|(name, _)| name.as_str()).collect();
    let for_old_objects = alternatives(new, keyword, &absent);
    let is_wider = match keyword {
        _ if after.is_empty() => true,
        "allOf" => after.is_subset(&before),
        "anyOf" => !before.is_empty() && before.is_subset(&for_old_objects),
        "oneOf" => !before.is_empty() && before == for_old_objects,
        _ => for_old_objects.is_subset(&before),
    };
    let verb = match () {
        () if before.is_empty() => "was added",
        () if after.is_empty() => "was removed",
        () if is_wider => "accepts more",
        () => "changed",
    };
    let rest = format!(": `{keyword}` {verb}");
    let change = if is_wider { site.tolerated(&rules::WIDENED, &rest) } else { site.change(&rules::NARROWED, &rest) };
    let [from, to] = [before, after].map(|all| all.into_iter().collect::<Vec<_>>().join(" "));
    Some(change.values(format!("{keyword} {from}"), to))
}

/// The texts of the schemas in a keyword. Those that require one of the `absent` properties are skipped, except in `allOf`.
fn alternatives(schema: &Schema, keyword: &str, absent: &[&str]) -> BTreeSet<String> {
    let all = schema.conditions.iter().filter(|(own, _)| *own == keyword).flat_map(|(_, schemas)| schemas);
    // Generators spell out `x-kubernetes-int-or-string` as an `anyOf` of the two types.
    let repeats_type =
        |one: &Schema| schema.is(Flag::IntOrString) && one.ty.is_some() && plain_keywords(one).len() == 1;
    let is_possible = |one: &Schema| keyword == "allOf" || !absent.iter().any(|name| one.requires(name));
    all.filter(|one| is_possible(one) && !repeats_type(one)).map(|one| text(one, absent)).collect()
}

/// A form that does not depend on the order of keywords, properties and alternatives.
fn text(schema: &Schema, absent: &[&str]) -> String {
    let keywords = plain_keywords(schema).into_iter().map(|(keyword, value)| match value {
        Literal::Array(items) => format!("{keyword}:{:?}", items.iter().map(Literal::to_json).collect::<BTreeSet<_>>()),
        value => format!("{keyword}:{}", value.to_json()),
    });
    let mut parts: BTreeSet<String> = keywords.collect();
    parts.extend(schema.required.iter().map(|name| format!("required:{name:?}")));
    parts.extend(schema.properties.iter().map(|(name, inner)| format!("{name:?}:{}", text(inner, &[]))));
    parts.extend(schema.items.iter().map(|items| format!("items:{}", text(items, &[]))));
    parts.extend(expressions(schema));
    for (keyword, _) in &schema.conditions {
        parts.insert(format!(
            "{keyword}:[{}]",
            alternatives(schema, keyword, absent).into_iter().collect::<Vec<_>>().join(",")
        ));
    }
    format!("{{{}}}", parts.into_iter().collect::<Vec<_>>().join(","))
}
