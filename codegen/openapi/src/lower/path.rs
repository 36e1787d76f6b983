//! Parses path templates, including the query that some documents append.

use counterpart_core::path_template::PathTemplate as GoogleTemplate;
use counterpart_model::{PathPart, PathSegment, PathTemplate};
use percent_encoding::percent_decode_str;
use std::collections::BTreeMap;

pub(crate) const QUERY_TEMPLATE_HELP: &str =
    "remove the template from the path, and declare its names as `in: query` parameters";

/// The patterns of the parameters with several segments, by their names.
pub(crate) type Patterns = BTreeMap<String, String>;

#[derive(Debug, PartialEq, Eq)]
pub(crate) enum Fault {
    /// It does not begin with `/`.
    Relative,
    /// Unbalanced, empty or nested braces.
    Brace,
    /// Two parameters without a separator.
    Adjacent(String, String),
}

#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Parsed {
    pub(crate) template: PathTemplate,
    /// The removed fragment.
    pub(crate) fragment: Option<String>,
    pub(crate) patterns: Patterns,
}

pub(crate) fn parse(text: &str) -> Result<Parsed, Fault> {
    let (rest, fragment) = cut(text, '#');
    let (path, query) = cut(rest, '?');
    let inner = path.strip_prefix('/').ok_or(Fault::Relative)?;
    let segments = inner.split('/').map(segment).collect::<Result<_, _>>()?;
    let template =
        PathTemplate { text: path.to_owned(), segments, query: query.map_or_default(pairs) };
    Ok(Parsed { template, fragment: fragment.map(str::to_owned), patterns: Patterns::new() })
}

/// Like [`parse`], and takes the patterns out of a path with the syntax of `google.api.http`:
/// `/v1/{parent=projects/*}/notes` becomes `/v1/{parent}/notes`.
pub(crate) fn parse_with_patterns(text: &str) -> Result<Parsed, Fault> {
    let Some((plain, patterns)) = without_patterns(text) else { return parse(text) };
    Ok(Parsed { patterns, ..parse(&plain)? })
}

/// Gives a path its leading slash, in place of a server's URL if it begins with one. Returns `None`
/// for any other URL.
pub(crate) fn with_slash<'s>(text: &str, servers: impl Iterator<Item = &'s str>) -> Option<String> {
    if text.starts_with('/') {
        return Some(text.to_owned());
    }
    let mut rests = servers.filter_map(|url| text.strip_prefix(url.trim_end_matches('/')));
    let rest = rests.find(|rest| rest.is_empty() || rest.starts_with(['/', '?', '#']));
    let rest = rest.unwrap_or(text);
    let is_url =
        rest.split_once("://").is_some_and(|(scheme, _)| !scheme.contains(['/', '?', '#']));
    (!is_url).then(|| format!("/{}", rest.strip_prefix('/').unwrap_or(rest)))
}

/// Rewrites a path that uses another syntax than OpenAPI's. Returns `None` if it needs no repair.
pub(crate) fn repaired(text: &str) -> Option<String> {
    colons_to_braces(text).or_else(|| without_query_template(text).map(str::to_owned))
}

/// Returns the path before an RFC 6570 query template, as in `/devices{?page,text}`.
pub(crate) fn without_query_template(text: &str) -> Option<&str> {
    let start = text.find("{?").or_else(|| text.find("{&"))?;
    text.get(..start).filter(|_| text.ends_with('}'))
}

/// Rewrites Express-style parameters: `/users/:id` becomes `/users/{id}`. Returns `None` if no
/// segment starts with one.
pub(crate) fn colons_to_braces(text: &str) -> Option<String> {
    let (path, _) = cut(text, '?');
    let has_parameter = path.split('/').any(|segment| colon_parameter(segment).is_some());
    has_parameter.then(|| text.split('/').map(braced_segment).collect::<Vec<_>>().join("/"))
}

/// Rewrites a segment such as `:id` or `:name.:extension`.
fn braced_segment(mut rest: &str) -> String {
    let mut braced = String::new();
    while let Some((name, after)) = colon_parameter(rest) {
        braced.extend(["{", name, "}"]);
        // A path template can't express an optional parameter (`:id?`) or a pattern (`:id(\d+)`).
        if after == "?" || after.starts_with('(') {
            return braced;
        }
        let next = after.find(':').filter(|at| *at > 0).unwrap_or(after.len());
        let (literal, remaining) = after.split_at(next);
        braced.push_str(literal);
        rest = remaining;
    }
    braced + rest
}

/// Splits text that starts with `:name` into the name and the rest.
fn colon_parameter(text: &str) -> Option<(&str, &str)> {
    let text = text.strip_prefix(':')?;
    let word = text.split(|c: char| !c.is_alphanumeric() && !"_-".contains(c)).next()?;
    let name = word.trim_end_matches('-');
    name.starts_with(|c: char| c.is_alphabetic() || c == '_').then(|| text.split_at(name.len()))
}

/// `None` if the path has no patterns.
fn without_patterns(text: &str) -> Option<(String, Patterns)> {
    GoogleTemplate::parse(text).ok()?;

    let mut plain = String::new();
    let mut patterns = Patterns::new();
    let mut rest = text;
    while let Some((literal, behind)) = rest.split_once('{') {
        let (variable, behind) = behind.split_once('}')?;
        let (name, pattern) = variable.split_once('=').unwrap_or((variable, "*"));
        plain.extend([literal, "{", name, "}"]);
        if pattern != "*" {
            patterns.insert(name.to_owned(), pattern.to_owned());
        }
        rest = behind;
    }
    plain.push_str(rest);
    (plain != text).then_some((plain, patterns))
}

/// Splits a text at the first `mark` outside of braces.
fn cut(text: &str, mark: char) -> (&str, Option<&str>) {
    let mut depth = 0_usize;
    for (at, character) in text.char_indices() {
        match character {
            '{' => depth += 1,
            '}' => depth = depth.saturating_sub(1),
            _ if character == mark && depth == 0 => {
                let (before, after) = text.split_at(at);
                return (before, after.strip_prefix(mark));
            }
            _ => {}
        }
    }
    (text, None)
}

fn pairs(query: &str) -> Vec<(String, String)> {
    query
        .split('&')
        .filter(|pair| !pair.is_empty())
        .map(|pair| {
            let (name, value) = pair.split_once('=').unwrap_or((pair, ""));
            (decoded(name), decoded(value))
        })
        .collect()
}

fn segment(text: &str) -> Result<PathSegment, Fault> {
    let mut parts = Vec::new();
    let mut rest = text;
    while let Some((literal, behind)) = rest.split_once('{') {
        push_literal(literal, &mut parts)?;
        let (name, behind) = behind.split_once('}').ok_or(Fault::Brace)?;
        if name.is_empty() || name.contains('{') {
            return Err(Fault::Brace);
        }
        if let Some(PathPart::Parameter(before)) = parts.last() {
            return Err(Fault::Adjacent(before.clone(), name.to_owned()));
        }
        parts.push(PathPart::Parameter(name.to_owned()));
        rest = behind;
    }
    push_literal(rest, &mut parts)?;
    Ok(PathSegment { parts })
}

fn push_literal(text: &str, parts: &mut Vec<PathPart>) -> Result<(), Fault> {
    if text.contains('}') {
        return Err(Fault::Brace);
    }
    if !text.is_empty() {
        parts.push(PathPart::Literal(decoded(text)));
    }
    Ok(())
}

/// Decodes `%XX`, unless the result is not UTF-8.
fn decoded(text: &str) -> String {
    percent_decode_str(text).decode_utf8().unwrap_or(text.into()).into_owned()
}

/// Returns true if a parameter has another one in its segment, as in `{name}.{format}`.
pub(super) fn shares_segment(template: &PathTemplate, name: &str) -> bool {
    let is_own = |part: &PathPart| matches!(part, PathPart::Parameter(own) if own == name);
    let is_other = |part: &PathPart| matches!(part, PathPart::Parameter(own) if own != name);
    let mut segments = template.segments.iter().map(|segment| &segment.parts);
    segments.any(|parts| parts.iter().any(is_own) && parts.iter().any(is_other))
}

/// The template without the names of its parameters. It is the same for paths that a server cannot
/// distinguish.
pub(super) fn shape(template: &PathTemplate, patterns: &Patterns) -> String {
    let mut shape = String::new();
    for segment in &template.segments {
        shape.push('/');
        for part in &segment.parts {
            match part {
                PathPart::Literal(text) => shape.push_str(text),
                PathPart::Parameter(name) => {
                    let pattern = patterns.get(name).map_or("*", String::as_str);
                    shape.push_str(&pattern.replace('*', "{}"));
                }
            }
        }
    }
    for (name, value) in &template.query {
        shape.push('\u{0}');
        shape.push_str(name);
        shape.push('=');
        shape.push_str(value);
    }
    shape
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Compares the parts of a path. Parameters are in braces, and `|` separates the parts of a
    /// segment.
    fn check(text: &str, expected: &str) {
        let shown = match parse(text) {
            Ok(Parsed { template, fragment, .. }) => {
                let segments: Vec<String> = template.segments.iter().map(show).collect();
                let query: Vec<String> = template
                    .query
                    .iter()
                    .map(|(name, value)| format!(" ?{name}={value}"))
                    .collect();
                let fragment = fragment.map_or_default(|fragment| format!(" #{fragment}"));
                format!("/{}{}{fragment}", segments.join("/"), query.concat())
            }
            Err(fault) => format!("{fault:?}"),
        };
        assert_eq!(shown, expected, "{text}");
    }

    fn show(segment: &PathSegment) -> String {
        let parts = segment.parts.iter().map(|part| match part {
            PathPart::Literal(text) => text.clone(),
            PathPart::Parameter(name) => format!("{{{name}}}"),
        });
        parts.collect::<Vec<_>>().join("|")
    }

    #[test]
    fn templates() {
        check("/", "/");
        check("/a/{id}", "/a/{id}");
        check("/a/{id}/", "/a/{id}/");
        check("/repos/{base}...{head}", "/repos/{base}|...|{head}");
        check("/2010/{Sid}.json", "/2010/{Sid}|.json");
        check("/x/{id}:cancel", "/x/{id}|:cancel");
        check("/x?beta=true&y", "/x ?beta=true ?y=");
        check("/x#multipart", "/x #multipart");
        check("/a%20b", "/a b");
        check("/100%", "/100%");
    }

    #[test]
    fn invalid_paths() {
        check("a", "Relative");
        check("/{a", "Brace");
        check("/a}", "Brace");
        check("/{}", "Brace");
        check("/{a{b}}", "Brace");
        check("/{a}{b}", "Adjacent(\"a\", \"b\")");
    }

    #[test]
    fn a_path_gets_its_slash() {
        for (text, expected) in [
            ("pets", Some("/pets")),
            ("/pets", Some("/pets")),
            ("https://a.example/v1/toys", Some("/toys")),
            ("https://a.example/v1", Some("/")),
            ("https://a.example/v1?q=1", Some("/?q=1")),
            ("https://a.example/v10/toys", None),
            ("https://b.example/v1/toys", None),
            ("go?to=https://b.example", Some("/go?to=https://b.example")),
        ] {
            let servers = ["/", "https://a.example/v1/"].into_iter();
            assert_eq!(with_slash(text, servers).as_deref(), expected, "{text}");
        }
    }

    #[test]
    fn shapes() {
        let shape_of =
            |text| parse(text).map(|parsed| shape(&parsed.template, &Patterns::new())).unwrap();
        assert_eq!(shape_of("/a/{id}"), shape_of("/a/{name}"));
        assert_ne!(shape_of("/a/{id}"), shape_of("/a/{id}.json"));
        assert_ne!(shape_of("/a"), shape_of("/a?beta=true"));
    }
}
