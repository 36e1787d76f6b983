//! The limits, the format and the default of a value, as sentences for its documentation.

use counterpart_model::{Bound, Integer, Number, Presence, Text, Type, Types};

use super::code;
use crate::context::scope::Scope;
use crate::print::docs::Paragraphs;

/// Longer patterns and defaults would hide the description.
const MOST_QUOTED: usize = 200;

/// Appends a line such as ``From 1 to 100. Default: `20`.``, if there is something to tell.
pub(crate) fn with_limits(
    docs: Paragraphs,
    ty: &Type,
    presence: &Presence,
    scope: &Scope<'_>,
) -> Paragraphs {
    let types = &scope.contract.types;
    let mut sentences: Vec<String> =
        rules(ty, types).iter().map(|rule| format!("{}.", capitalized(rule))).collect();

    let parts = match types.behind(ty) {
        Type::Array(array) => Some(("item", rules(&array.items, types))),
        Type::Map(map) => Some(("value", rules(&map.values, types))),
        _ => None,
    };
    if let Some((part, rules)) = parts.filter(|(_, rules)| !rules.is_empty()) {
        sentences.push(format!("Each {part}: {}.", rules.join("; ")));
    }
    sentences.extend(default_value(presence).map(|value| format!("Default: {value}.")));

    // A line that is wrapped could end within a pattern.
    if sentences.is_empty() { docs } else { docs.and_line(sentences.join(" ")) }
}

/// The default as Markdown code.
pub(crate) fn default_value(presence: &Presence) -> Option<String> {
    let Presence::Defaulted(value) = presence else { return None };
    quoted(&value.to_json())
}

fn rules(ty: &Type, types: &Types) -> Vec<String> {
    let rules = match types.behind(ty) {
        Type::Integer(integer) => integer_rules(integer),
        Type::Number(number) => number_rules(number),
        Type::Text(text) => text_rules(text),
        Type::Array(array) => vec![
            count(array.min_items, array.max_items, ["item", "items"]),
            array.unique.then(|| "items must be unique".to_owned()),
        ],
        Type::Map(map) => vec![count(map.min_members, map.max_members, ["entry", "entries"])],
        _ => Vec::new(),
    };
    rules.into_iter().flatten().collect()
}

fn integer_rules(integer: &Integer) -> Vec<Option<String>> {
    let (least, greatest) = integer.repr.range();
    let minimum = Some(integer.minimum).filter(|minimum| *minimum > least);
    let maximum = Some(integer.maximum).filter(|maximum| *maximum < greatest);
    vec![between(minimum, maximum), integer.multiple_of.map(|of| format!("a multiple of {of}"))]
}

fn number_rules(number: &Number) -> Vec<Option<String>> {
    let inclusive = |end: &Option<Bound>| end.as_ref().filter(|end| !end.exclusive).map(short);
    let exclusive = |end: &Option<Bound>, words: &str| {
        end.as_ref().filter(|end| end.exclusive).map(|end| format!("{words} {}", short(end)))
    };
    vec![
        exclusive(&number.minimum, "greater than"),
        between(inclusive(&number.minimum), inclusive(&number.maximum)),
        exclusive(&number.maximum, "less than"),
        number.multiple_of.as_ref().map(|of| format!("a multiple of {of}")),
    ]
}

fn text_rules(text: &Text) -> Vec<Option<String>> {
    let format = text.format.map(|format| format!("format `{}`", format.name()));
    let length = count(text.min_length, text.max_length, ["character", "characters"]);
    let patterns = text.patterns.iter().map(|pattern| {
        let pattern = quoted(&pattern.ecma).unwrap_or_else(|| "a pattern".to_owned());
        Some(format!("matches {pattern}"))
    });
    [format, length].into_iter().chain(patterns).collect()
}

fn between<T: std::fmt::Display + PartialEq>(min: Option<T>, max: Option<T>) -> Option<String> {
    Some(match (min, max) {
        (Some(min), Some(max)) if min == max => format!("exactly {min}"),
        (Some(min), Some(max)) => format!("from {min} to {max}"),
        (Some(min), None) => format!("at least {min}"),
        (None, Some(max)) => format!("at most {max}"),
        (None, None) => return None,
    })
}

fn count(min: Option<u64>, max: Option<u64>, [one, several]: [&str; 2]) -> Option<String> {
    let unit = if max.or(min) == Some(1) { one } else { several };
    between(min, max).map(|range| format!("{range} {unit}"))
}

/// `Display` would write all 309 digits of `1e308`.
fn short(limit: &Bound) -> String {
    let rounded = || format!("{:?}", limit.value).trim_end_matches(".0").to_owned();
    limit.digits.clone().unwrap_or_else(rounded)
}

/// `None` for a text that Markdown code cannot hold, or that is too long.
fn quoted(text: &str) -> Option<String> {
    let fits = text.len() <= MOST_QUOTED && !text.contains("``") && !text.trim().is_empty();
    fits.then(|| code(text))
}

fn capitalized(rule: &str) -> String {
    let mut letters = rule.chars();
    letters.next().map(|first| first.to_ascii_uppercase()).into_iter().chain(letters).collect()
}
