//! Rules in CEL, and `allOf`, `anyOf`, `oneOf` and `not`.

use std::collections::BTreeSet;
use std::fmt;

use counterpart_diff::constraints::{Constraints, Relation};
use counterpart_diff::verdict::{Breaks, Change};
use counterpart_model::Literal;
use itertools::Itertools;

use super::constraints::{cases, checked_format, constraints};
use super::schemas::{Role, unnamed};
use super::site::Site;
use super::{cel, rules};
use crate::schema::{Flag, Schema};

pub(super) fn changes(site: &Site<'_>, old: &Schema, new: &Schema, role: Role) -> Vec<Change> {
    let [before, after] = [old, new].map(expressions);
    let mut changes = Vec::new();
    for rule in after.iter().filter(|rule| !rule.is_among(&before)) {
        let change =
            site.change(&rules::RULE_ADDED, &format!(": rule {rule} was added")).values("", rule);
        let is_harmless = cel::holds_for_old_values(rule.source, cel::Versions { old, new, role });
        changes.push(if is_harmless { change.breaking(Breaks::NOTHING) } else { change });
    }
    for rule in before.iter().filter(|rule| !rule.is_among(&after)) {
        changes.push(
            site.tolerated(&rules::RULE_REMOVED, &format!(": rule {rule} was removed"))
                .values(rule, ""),
        );
    }
    changes.extend(
        ["allOf", "anyOf", "oneOf", "not"]
            .into_iter()
            .filter_map(|keyword| condition(site, keyword, old, new)),
    );
    changes
}

/// The words for a condition of an object that depends on whether it has a property.
pub(super) fn mention(site: &Site<'_>, object: &Schema, name: &str) -> Option<&'static str> {
    fn requires(schema: &Schema, name: &str) -> bool {
        let mut inner = schema.conditions.iter().flat_map(|(_, schemas)| schemas);
        inner.any(|one| one.requires(name) || requires(one, name))
    }
    if site.is_tested() {
        return Some("a rule");
    }
    requires(object, name).then_some("a condition")
}

/// A rule in CEL. Line breaks and indentation do not distinguish rules.
struct Expression<'s> {
    source: &'s str,
    one_line: String,
    /// `optionalOldSelf`
    is_without_old: bool,
}

impl Expression<'_> {
    fn is_among(&self, others: &[Expression<'_>]) -> bool {
        others.iter().any(|other| {
            other.one_line == self.one_line && other.is_without_old == self.is_without_old
        })
    }
}

impl fmt::Display for Expression<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(
            f,
            "`{}`{}",
            self.one_line,
            if self.is_without_old { " with `optionalOldSelf`" } else { "" }
        )
    }
}

fn expressions(schema: &Schema) -> Vec<Expression<'_>> {
    let all = schema.rules.iter().map(|source| Expression {
        source,
        one_line: source.lines().map(str::trim).join(" ").trim().to_owned(),
        is_without_old: schema.rules_without_old.contains(source),
    });
    let mut all: Vec<Expression<'_>> = all.collect();
    all.sort_by_cached_key(ToString::to_string);
    all
}

fn condition(site: &Site<'_>, keyword: &'static str, old: &Schema, new: &Schema) -> Option<Change> {
    if old.conditions.is_empty() && new.conditions.is_empty() {
        return None;
    }
    let [before, after] = [old, new].map(|schema| alternatives(schema, keyword, &[]));
    if before == after {
        return None;
    }
    // No old object has a new property, so an alternative that requires one neither accepts nor
    // refuses any.
    let is_absent = |(name, schema): &&(String, Schema)| {
        unnamed(old).is_none() && old.property(name).is_none() && schema.default.is_none()
    };
    let absent: Vec<&str> =
        new.properties.iter().filter(is_absent).map(|(name, _)| name.as_str()).collect();
    let for_old_objects = alternatives(new, keyword, &absent);
    let is_wider = match keyword {
        _ if after.is_empty() => true,
        "allOf" => after.is_subset(&before),
        "anyOf" => !before.is_empty() && before.is_subset(&for_old_objects),
        "oneOf" => !before.is_empty() && before == for_old_objects,
        _ => for_old_objects.is_subset(&before),
    };
    let is_wider = is_wider || accepts_old_values(keyword, old, new);
    let verb = match () {
        () if before.is_empty() => "was added",
        () if after.is_empty() => "was removed",
        () if is_wider => "now accepts more values",
        () => "changed",
    };
    let rest = format!(": `{keyword}` {verb}");
    let change = site.constraint(Relation::wider_if(is_wider), &rest);
    let [from, to] = [before, after].map(|all| all.into_iter().join(" "));
    Some(change.values(format!("{keyword} {from}"), to))
}

/// Returns true if the limits, patterns and other constraints of the old schema prove that a new
/// condition accepts its values.
fn accepts_old_values(keyword: &str, old: &Schema, new: &Schema) -> bool {
    let all =
        new.conditions.iter().filter(|(own, _)| *own == keyword).flat_map(|(_, schemas)| schemas);
    let has_only_constraints = |one: &Schema| {
        one.children().next().is_none()
            && one.required.is_empty()
            && one.conditions.is_empty()
            && one.rules.is_empty()
    };
    let accepts = |one: &Schema, case: &Constraints| {
        has_only_constraints(one)
            && one.keys.is_empty()
            && !one.is_cut_off
            && constraints(one).includes(case)
    };
    let rejects = |one: &Schema, case: &Constraints| constraints(one).and(case).is_contradictory();
    cases(old).iter().all(|case| match keyword {
        "allOf" => all.clone().all(|one| accepts(one, case)),
        "anyOf" => all.clone().any(|one| accepts(one, case)),
        "oneOf" => {
            let mut possible = all.clone().filter(|one| !rejects(one, case));
            possible.next().is_some_and(|one| accepts(one, case)) && possible.next().is_none()
        }
        _ => all.clone().all(|one| rejects(one, case)),
    })
}

/// The texts of the schemas in a keyword. Those that require one of the `absent` properties are
/// skipped, except in `allOf`.
fn alternatives(schema: &Schema, keyword: &str, absent: &[&str]) -> BTreeSet<String> {
    let all = schema
        .conditions
        .iter()
        .filter(|(own, _)| *own == keyword)
        .flat_map(|(_, schemas)| schemas);
    // Generators spell out `x-kubernetes-int-or-string` as an `anyOf` of the two types.
    let repeats_type = |one: &Schema| {
        schema.is(Flag::IntOrString) && one.ty.is_some() && plain_keywords(one).len() == 1
    };
    let is_possible =
        |one: &Schema| keyword == "allOf" || !absent.iter().any(|name| one.requires(name));
    let mut texts = BTreeSet::new();
    for own in all.filter(|one| is_possible(one) && !repeats_type(one)).map(|one| text(one, absent))
    {
        // `oneOf` refuses the values of an alternative that it has twice.
        let is_repeated = keyword == "oneOf" && texts.contains(&own);
        texts.insert(if is_repeated { format!("{own} again") } else { own });
    }
    texts
}

/// A form that does not depend on the order of keywords, properties and alternatives.
fn text(schema: &Schema, absent: &[&str]) -> String {
    let keywords = plain_keywords(schema).into_iter().map(|(keyword, value)| match value {
        Literal::Array(items) => {
            format!("{keyword}:{:?}", items.iter().map(Literal::to_json).collect::<BTreeSet<_>>())
        }
        value => format!("{keyword}:{}", value.to_json()),
    });
    let mut parts: BTreeSet<String> = keywords.collect();
    parts.extend(schema.required.iter().map(|name| format!("required:{name:?}")));
    parts.extend(
        schema.properties.iter().map(|(name, inner)| format!("{name:?}:{}", text(inner, &[]))),
    );
    parts.extend(schema.items.iter().map(|items| format!("items:{}", text(items, &[]))));
    parts.extend(expressions(schema).iter().map(ToString::to_string));
    for (keyword, _) in &schema.conditions {
        parts.insert(format!(
            "{keyword}:[{}]",
            alternatives(schema, keyword, absent).into_iter().join(",")
        ));
    }
    format!("{{{}}}", parts.into_iter().join(","))
}

/// The keywords that contain no schema and no names of properties, as OpenAPI 3.0 writes them.
fn plain_keywords(schema: &Schema) -> Vec<(&'static str, Literal)> {
    let string = |text: &str| Literal::String(text.to_owned());
    let mut keywords = schema.limits.clone();
    keywords.extend(schema.ty.map(|ty| ("type", string(ty))));
    keywords.extend(
        checked_format(schema)
            .and(schema.format.as_deref())
            .map(|format| ("format", string(format))),
    );
    keywords.extend(schema.pattern.iter().map(|pattern| ("pattern", string(&pattern.ecma))));
    keywords.extend(
        (!schema.values.is_empty()).then(|| ("enum", Literal::Array(schema.values.clone()))),
    );
    let flags = [Flag::ExclusiveMinimum, Flag::ExclusiveMaximum, Flag::UniqueItems].into_iter();
    keywords.extend(
        flags.filter(|flag| schema.is(*flag)).map(|flag| (flag.keyword(), Literal::Boolean(true))),
    );
    keywords
}
