//! The values of path parameters, as ranges of the path.

use crate::json::scan::same_bytes;
use crate::message::Parameter;
use crate::message::template::fit_to_kinds;
use std::ops::Range;

/// The path parameters of a request, still percent-encoded.
#[derive(Debug, Default, PartialEq, Eq)]
pub(crate) struct Captures {
    /// The text that the ranges refer to, unless that is the path of the request.
    text: Option<String>,
    values: Vec<(&'static str, Range<usize>)>,
}

impl Captures {
    pub(crate) fn new(values: Vec<(&'static str, Range<usize>)>) -> Self {
        Self { text: None, values }
    }

    /// See [`fit_to_kinds`]. `path` is the text in which the values were found.
    pub(crate) fn fit_to_kinds(&mut self, path: &str, fields: &[Parameter]) {
        fit_to_kinds(path, &mut self.values, fields);
    }

    /// Keeps a copy of the text in which the values were found, unless they already have one.
    pub(crate) fn keep(&mut self, text: &str) {
        self.text.get_or_insert_with(|| text.to_owned());
    }

    /// For values that were found in the part of the path from `start` on.
    pub(crate) fn shift(&mut self, start: usize) {
        if self.text.is_none() {
            for (_, range) in &mut self.values {
                *range = start + range.start..start + range.end;
            }
        }
    }

    /// Whether the values were found in another text than the path, as they are in each path with a
    /// percent sign.
    pub(crate) fn has_text(&self) -> bool {
        self.text.is_some()
    }

    /// Adds a value behind the text that is kept.
    pub(crate) fn append(&mut self, name: &'static str, value: &str) {
        let text = self.text.get_or_insert_default();
        self.values.push((name, text.len()..text.len() + value.len()));
        text.push_str(value);
    }

    #[cfg(any(feature = "cursors", test))]
    pub(crate) fn names(&self) -> impl Iterator<Item = &'static str> {
        self.values.iter().map(|(name, _)| *name)
    }

    /// The value of a parameter of the request with this path.
    pub(crate) fn get<'a>(&'a self, name: &str, path: &'a str) -> Option<&'a str> {
        let (_, range) =
            self.values.iter().find(|(own, _)| same_bytes(own.as_bytes(), name.as_bytes()))?;
        self.text.as_deref().unwrap_or(path).get(range.clone())
    }
}
