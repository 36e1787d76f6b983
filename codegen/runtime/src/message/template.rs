//! Path templates: which part of a path belongs to which parameter.
//!
//! Only characters that are written as they are can separate parameters. `%3A` is always part of a
//! value, so `/pets/7%3Aarchive` has the path `/pets/{id}`, and not `/pets/{id}:archive`.

use super::percent::{Plus, decode};
use super::{Kind, Parameter, Place};
#[cfg(feature = "server")]
use std::borrow::Cow;
use std::ops::Range;

/// A part of a segment.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Part {
    Literal(&'static str),
    Parameter(&'static str),
}

/// The parts of a segment such as `{id}:archive`.
pub(crate) fn parts(segment: &'static str) -> Vec<Part> {
    let mut parts = Vec::new();
    let mut rest = segment;
    while let Some((literal, parameter, after)) = braced(rest) {
        if !literal.is_empty() {
            parts.push(Part::Literal(literal));
        }
        parts.push(Part::Parameter(parameter));
        rest = after;
    }
    if !rest.is_empty() || parts.is_empty() {
        parts.push(Part::Literal(rest));
    }
    parts
}

fn braced(segment: &'static str) -> Option<(&'static str, &'static str, &'static str)> {
    let (literal, rest) = segment.split_once('{')?;
    let (parameter, after) = rest.split_once('}')?;
    Some((literal, parameter, after))
}

/// Finds the values of the parameters in a segment. Each gets at least one character and as few as
/// possible.
pub(crate) fn capture<'s>(parts: &[Part], segment: &'s str, captures: &mut Vec<&'s str>) -> bool {
    let mut rest = segment;
    let mut parts = parts.iter().peekable();
    while let Some(part) = parts.next() {
        match (part, parts.peek()) {
            (Part::Literal(literal), _) => match rest.strip_prefix(literal) {
                Some(after) => rest = after,
                None => return false,
            },
            (Part::Parameter(_), None) => {
                captures.push(rest);
                return !rest.is_empty();
            }
            (Part::Parameter(_), Some(Part::Parameter(_))) => return false,
            (Part::Parameter(_), Some(Part::Literal(literal))) => {
                let last = parts.clone().nth(1).is_none();
                let first = rest.char_indices().nth(1).map_or(rest.len(), |(at, _)| at);
                let tail = rest.get(first..).unwrap_or_default();
                let found = if last {
                    tail.strip_suffix(literal).map(str::len)
                } else {
                    tail.find(literal)
                };
                let Some(length) = found.filter(|_| !rest.is_empty()) else { return false };
                let (value, after) = rest.split_at(first + length);
                captures.push(value);
                rest = after;
            }
        }
    }
    rest.is_empty()
}

/// Divides neighbors in a segment at a later separator, if only then both values have their kinds:
/// in `{name}.{format}`, `v1.2.csv` has the format `csv` if `2.csv` is none.
pub(crate) fn fit_to_kinds(
    path: &str,
    values: &mut [(&'static str, Range<usize>)],
    fields: &[Parameter],
) {
    /// The number of separators that are tried, from the end. It keeps the work linear.
    const TRIES: usize = 8;

    let has_kind = |name: &str, range: Range<usize>| {
        let field = fields.iter().find(|field| field.place == Place::Path && field.name == name);
        let kind = field.map_or(Kind::Text, |field| field.kind);
        let text = path.get(range).and_then(|raw| decode(raw, Plus::Itself));
        text.is_some_and(|text| kind.takes(&text))
    };
    for index in (1..values.len()).rev() {
        let Ok([(left_name, left), (right_name, right)]) =
            values.get_disjoint_mut([index - 1, index])
        else {
            continue;
        };
        let separator = path.get(left.end..right.start).filter(|text| !text.contains('/'));
        let Some(separator) = separator else { continue };

        let fits = |end: &usize| {
            has_kind(left_name, left.start..*end)
                && has_kind(right_name, end + separator.len()..right.end)
        };
        if fits(&left.end) {
            continue;
        }
        let is_end = |end: &usize| path.get(*end..).is_some_and(|rest| rest.starts_with(separator));
        let ends = (left.end..right.end - separator.len()).rev().filter(is_end).take(TRIES);
        if let Some(end) = ends.filter(fits).min() {
            left.end = end;
            right.start = end + separator.len();
        }
    }
}

/// Decodes letters, digits and `-._~`, which mean the same with and without encoding: `%7Ea%3a`
/// becomes `~a%3a`.
#[cfg(feature = "server")]
pub(crate) fn normal(path: &str) -> Cow<'_, str> {
    if !path.contains('%') {
        return Cow::Borrowed(path);
    }
    let mut out = String::with_capacity(path.len());
    let mut rest = path;
    while let Some(at) = rest.find('%') {
        let (clean, encoded) = rest.split_at(at);
        out.push_str(clean);
        let length = encoded.len().min(3);
        let plain = encoded
            .get(..length)
            .and_then(|text| decode(text, Plus::Itself))
            .and_then(|text| text.chars().next());
        let plain = plain.filter(|c| c.is_ascii_alphanumeric() || "-._~".contains(*c));
        out.push(plain.unwrap_or('%'));
        rest = encoded.get(plain.map_or(1, |_| length)..).unwrap_or_default();
    }
    out.push_str(rest);
    Cow::Owned(out)
}

/// The parameter that a server would read differently, because its value contains text that
/// separates parameters: in `/compare/{base}...{head}`, the base `a...b` would be read as `a`.
#[cfg(feature = "client")]
pub(crate) fn misread(
    path: &'static str,
    values: &[(&'static str, String)],
    fields: &[Parameter],
) -> Option<&'static str> {
    let value =
        |name: &str| values.iter().find(|(own, _)| *own == name).map_or("", |(_, value)| value);
    // the text around a single parameter cannot be mistaken for a part of its value
    let ambiguous = path.split('/').filter(|segment| segment.matches('{').count() > 1);
    ambiguous.map(parts).find_map(|parts| {
        let text = |part: &Part| match part {
            Part::Literal(literal) => *literal,
            Part::Parameter(name) => value(name),
        };
        let segment: String = parts.iter().map(text).collect();
        let mut read = Vec::new();
        if !capture(&parts, &segment, &mut read) {
            return None;
        }
        let names = parts
            .iter()
            .filter_map(|part| if let Part::Parameter(name) = part { Some(*name) } else { None });
        let range = |text: &str| {
            let start = text.as_ptr().addr() - segment.as_ptr().addr();
            start..start + text.len()
        };
        let mut read: Vec<_> = names.zip(read.into_iter().map(range)).collect();
        fit_to_kinds(&segment, &mut read, fields);
        read.into_iter()
            .find(|(name, range)| segment.get(range.clone()) != Some(value(name)))
            .map(|(name, _)| name)
    })
}

/// Whether a path, without its query, fits a template in one of its spellings.
#[cfg(feature = "client")]
pub(crate) fn fits(path: &str, template: &'static str) -> bool {
    super::encoded_template::spellings(template).any(|template| fits_as_written(path, template))
}

#[cfg(feature = "client")]
fn fits_as_written(path: &str, template: &'static str) -> bool {
    let mut segments = path.split('/');
    let mut templates = template.split('/');
    loop {
        match (segments.next(), templates.next()) {
            (Some(segment), Some(template))
                if capture(&parts(template), segment, &mut Vec::new()) => {}
            (None, None) => return true,
            _ => return false,
        }
    }
}

#[cfg(all(test, feature = "client"))]
mod tests {
    use super::*;

    #[test]
    fn separators_in_values() {
        let check = |path, values: &[(&'static str, &str)], expected| {
            let values: Vec<_> =
                values.iter().map(|(name, value)| (*name, (*value).to_owned())).collect();
            assert_eq!(misread(path, &values, &[]), expected, "{path} {values:?}");
        };
        let range = "/compare/{base}...{head}";
        check(range, &[("base", "a"), ("head", "b...c")], None);
        check(range, &[("base", "a...b"), ("head", "c")], Some("base"));
        check(range, &[("base", "a."), ("head", "b")], Some("base"));
        check("/v1/{a}-{b}.json", &[("a", "1"), ("b", "2-3.json")], None);
        check("/v1/{a}-{b}.json", &[("a", "1-2"), ("b", "3")], Some("a"));
        check("/{a}/{b}.json", &[("a", "1"), ("b", "2.json")], None);
        check("/{a}{b}", &[("a", "1"), ("b", "2")], None);
    }

    #[test]
    fn paths_that_fit() {
        for (path, template, expected) in [
            ("/pets/mine", "/pets/mine", true),
            ("/pets/7", "/pets/mine", false),
            ("/pets/caf%C3%A9", "/pets/café", true),
            ("/pets/7:archive", "/pets/{id}:archive", true),
            ("/pets/7%3Aarchive", "/pets/{id}:archive", false),
            ("/pets/7/toys", "/pets/{id}", false),
            ("/pets", "/pets/{id}", false),
        ] {
            assert_eq!(fits(path, template), expected, "{path} {template}");
        }
    }
}
