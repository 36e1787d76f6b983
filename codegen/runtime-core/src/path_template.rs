//! The path templates of `google.api.http`, such as `/v1/{name=shelves/*/books/*}:archive`.
//!
//! ```
//! use counterpart_core::path_template::PathTemplate;
//!
//! let template = PathTemplate::parse("/v1/{name=shelves/*}/files/{path=**}:read").unwrap();
//! assert_eq!(template.capture("/v1/shelves/7/files/a/b:read"), Some(vec!["shelves/7", "a/b"]));
//! assert_eq!(template.capture("/v1/shelves/7/files/a/b"), None);
//! ```

use std::ops::Range;

/// A parsed template.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct PathTemplate {
    /// The template as it was written.
    pub text: String,
    /// All segments, including those inside of variables. At most one is [`Segment::Many`].
    pub segments: Vec<Segment>,
    /// The variables, from left to right.
    pub variables: Vec<Variable>,
    /// The text after the last segment, without its colon.
    pub verb: Option<String>,
}

/// The part of a template between two slashes.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub enum Segment {
    /// Matches only this text.
    Literal(String),
    /// `*` matches one segment that is not empty.
    One,
    /// `**` matches any number of segments, or none.
    Many,
}

/// `{book.name=shelves/*}`, or `{id}`, which stands for `{id=*}`.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Variable {
    /// The names of fields, joined by dots.
    pub field: String,
    /// The positions in [`PathTemplate::segments`] whose text becomes the value of the field.
    pub segments: Range<usize>,
}

impl PathTemplate {
    /// Parses a template. The error is a sentence about "it".
    ///
    /// Unlike the grammar in `google/api/http.proto`, it accepts segments after `**`, which
    /// Google's own APIs have, and a slash at the end.
    pub fn parse(text: &str) -> Result<Self, &'static str> {
        let (mut rest, verb) = split_verb(text.strip_prefix('/').ok_or("it must begin with `/`")?);
        let verb = verb.map(literal).transpose()?;
        let mut template =
            Self { text: text.to_owned(), segments: Vec::new(), variables: Vec::new(), verb };
        loop {
            rest = template.push_next(rest)?;
            if rest.is_empty() {
                break;
            }
            rest = rest.strip_prefix('/').ok_or("a variable must be a whole segment")?;
        }
        if template.segments.iter().filter(|segment| **segment == Segment::Many).count() > 1 {
            return Err("it has `**` more than once");
        }
        Ok(template)
    }

    /// Returns the text of each variable, still percent-encoded, if the path matches.
    pub fn capture<'p>(&self, path: &'p str) -> Option<Vec<&'p str>> {
        let mut path = path.strip_prefix('/')?;
        if let Some(verb) = &self.verb {
            path = path.strip_suffix(verb.as_str())?.strip_suffix(':')?;
        }
        let mut parts = path.split('/');
        let mut taken_by_many = 0;
        for (index, segment) in self.segments.iter().enumerate() {
            match segment {
                Segment::Literal(text) => _ = parts.next().filter(|part| *part == text.as_str())?,
                Segment::One => _ = parts.next().filter(|part| !part.is_empty())?,
                Segment::Many => {
                    let later_segments = self.segments.len() - index - 1;
                    taken_by_many = parts.clone().count().checked_sub(later_segments)?;
                    parts.by_ref().take(taken_by_many).for_each(drop);
                }
            }
        }
        if parts.next().is_some() {
            return None;
        }
        let offset = |index: usize| -> usize {
            let width =
                |segment: &Segment| if *segment == Segment::Many { taken_by_many } else { 1 };
            let earlier_parts = self.segments.iter().take(index).map(width).sum();
            path.split('/').take(earlier_parts).map(|part| part.len() + 1).sum()
        };
        let text = |variable: &Variable| {
            let end = offset(variable.segments.end).saturating_sub(1);
            path.get(offset(variable.segments.start)..end).unwrap_or_default()
        };
        Some(self.variables.iter().map(text).collect())
    }

    /// Returns true if the value of a variable can have several segments. `%2F` then stays encoded
    /// in it.
    pub fn has_several_segments(&self, variable: &Variable) -> bool {
        !matches!(
            self.segments.get(variable.segments.clone()),
            Some([Segment::One | Segment::Literal(_)])
        )
    }

    /// Returns a key by which the more specific of two templates that match a path is sorted first.
    pub fn precedence(&self) -> Vec<u8> {
        // The end lies between `*` and `**`, so that both `/a` and `/a/**/b` come before `/a/**`.
        const END: u8 = 2;
        let ranks = self.segments.iter().map(|segment| match segment {
            Segment::Literal(_) => 0,
            Segment::One => 1,
            Segment::Many => END + 1,
        });
        std::iter::once(u8::from(self.verb.is_none())).chain(ranks).chain([END]).collect()
    }

    /// Adds the segment or variable at the start of `text`, and returns what follows it.
    fn push_next<'t>(&mut self, text: &'t str) -> Result<&'t str, &'static str> {
        let Some(variable) = text.strip_prefix('{') else {
            let (first, rest) = text.split_at(text.find('/').unwrap_or(text.len()));
            self.segments.push(if text.is_empty() {
                Segment::Literal(String::new())
            } else {
                segment(first)?
            });
            return Ok(rest);
        };
        let (variable, rest) = variable.split_once('}').ok_or("a `{` is not closed")?;
        let (field, pattern) = variable.split_once('=').unwrap_or((variable, "*"));
        if !field.split('.').all(is_identifier) {
            return Err("a variable must begin with a field name");
        }
        if self.variables.iter().any(|earlier| earlier.field == field) {
            return Err("two variables refer to the same field");
        }
        let start = self.segments.len();
        for part in pattern.split('/') {
            self.segments.push(segment(part)?);
        }
        self.variables
            .push(Variable { field: field.to_owned(), segments: start..self.segments.len() });
        Ok(rest)
    }
}

fn split_verb(text: &str) -> (&str, Option<&str>) {
    let last_segment = text.rfind(['/', '}']).map_or(0, |at| at + 1);
    match text[last_segment..].find(':').map(|at| last_segment + at) {
        Some(colon) => (&text[..colon], Some(&text[colon + 1..])),
        None => (text, None),
    }
}

fn segment(text: &str) -> Result<Segment, &'static str> {
    match text {
        "*" => Ok(Segment::One),
        "**" => Ok(Segment::Many),
        _ => literal(text).map(Segment::Literal),
    }
}

fn literal(text: &str) -> Result<String, &'static str> {
    if text.is_empty() {
        return Err("a segment or the verb is empty");
    }
    if !text
        .bytes()
        .all(|byte| byte.is_ascii_alphanumeric() || b"-._~!$&'()+,;=:@%".contains(&byte))
    {
        return Err("a segment has a character that must be percent-encoded");
    }
    Ok(text.to_owned())
}

fn is_identifier(text: &str) -> bool {
    text.starts_with(|first: char| !first.is_ascii_digit())
        && text.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'_')
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn templates_are_parsed() {
        crate::formats::check(
            |text| PathTemplate::parse(text).is_ok(),
            &["/", "/a/", "/a.B/C", "/a:b", "/{a}:b", "/{a.b=c/*}/**", "/{a=**}/{b}", "/a:b/c"],
            &[
                "", "a", "//a", "/a:", "/{a", "/{a}b", "/a{b}", "/{}", "/{1}", "/{a=}", "/{a={b}}",
                "/{a}/{a}", "/**/**", "/ä",
            ],
        );
    }

    #[test]
    fn variables_get_the_text_of_their_segments() {
        let cases: [(&str, &str, Option<&[&str]>); 12] = [
            ("/", "/", Some(&[])),
            ("/a/{b}", "/a/x%2Fy", Some(&["x%2Fy"])),
            ("/a/{b}", "/a/x:y", Some(&["x:y"])),
            ("/a/{b}", "/a/", None),
            ("/a/{b}", "/a/x/", None),
            ("/a/{b}:c", "/a/x:y:c", Some(&["x:y"])),
            ("/a/{b}:c", "/a/xc", None),
            ("/a/{b=**}", "/a", Some(&[""])),
            ("/{b=a/**}", "/a", Some(&["a"])),
            ("/{b=a/**}/{c}", "/a/x/y/z", Some(&["a/x/y", "z"])),
            ("/{b=**}/{c}", "/z", Some(&["", "z"])),
            ("/a/**/b/c", "/a/c", None),
        ];
        for (template, path, expected) in cases {
            assert_eq!(
                PathTemplate::parse(template).unwrap().capture(path).as_deref(),
                expected,
                "{template} {path}"
            );
        }
    }

    #[test]
    fn specific_templates_come_first() {
        let ordered = ["/a/**:v", "/a/b", "/a/*", "/a", "/a/**/b", "/a/**", "/*/b"];
        assert!(
            ordered
                .map(|text| PathTemplate::parse(text).unwrap().precedence())
                .is_sorted_by(|a, b| a < b)
        );
    }
}
