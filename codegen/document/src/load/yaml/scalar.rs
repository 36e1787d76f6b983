//! YAML scalars and tags.

use super::core::{Meaning, meaning};
use super::{Reader, Scalar};
use crate::load::builder::Builder;
use crate::load::document::{Tag, Text};
use counterpart_diagnostic::{Diagnostic, codes};
use std::borrow::Cow;
use std::ops::Range;

impl Reader<'_> {
    /// Returns the text of a scalar, which is copied only if it differs from the source.
    pub(super) fn text_of(&mut self, scalar: &Scalar<'_>) -> Text {
        let Range { start, end } = scalar.range;
        let quotes =
            usize::from(scalar.style.is_single_quoted() || scalar.style.is_double_quoted());
        let start = start + quotes;
        let end = end.saturating_sub(quotes);
        if self.text.get(start..end) == Some(scalar.value) {
            return Builder::source_text(start, end);
        }
        self.builder.owned_text(scalar.value)
    }

    /// Adds a scalar according to its style and tag.
    pub(super) fn scalar(&mut self, scalar: &Scalar<'_>, tag: Option<&granit_parser::Tag>) -> u32 {
        let plain = scalar.style.is_plain();
        let meant = match tag {
            None if plain => meaning(scalar.value),
            None => Meaning::String,
            Some(tag) => self.tagged(scalar, tag),
        };
        let Range { start, end } = self.trimmed(&scalar.range);
        match meant {
            Meaning::Null => self.builder.word(Tag::Null, start, end),
            Meaning::Bool(true) => self.builder.word(Tag::True, start, end),
            Meaning::Bool(false) => self.builder.word(Tag::False, start, end),
            Meaning::Number(Cow::Borrowed(_)) => {
                let text = self.text_of(scalar);
                self.builder.number(start, end, text)
            }
            Meaning::Number(Cow::Owned(number)) => {
                let text = self.builder.owned_text(&number);
                self.builder.number(start, end, text)
            }
            Meaning::NotFinite => {
                self.not_finite(scalar);
                self.builder.word(Tag::Null, start, end)
            }
            Meaning::String => {
                let text = self.text_of(scalar);
                self.builder.string(start, end, text)
            }
        }
    }

    /// Removes trailing line breaks, which the parser includes in block scalars.
    fn trimmed(&self, range: &Range<usize>) -> Range<usize> {
        let written = self.text.get(range.clone()).unwrap_or_default();
        range.start..range.start + written.trim_end().len()
    }

    fn not_finite(&mut self, scalar: &Scalar<'_>) {
        self.report_unsupported(
            Diagnostic::error(
                codes::load::YAML_NUMBER,
                format!("`{}` is not a finite number", scalar.value),
            )
            .at(
                self.findings.span(scalar.range.start, scalar.range.end),
                "cannot be represented in JSON",
            )
            .help("use a finite number, or quote the value if it's meant to be a string"),
        );
    }

    /// The value of a scalar with a tag.
    fn tagged<'v>(&mut self, scalar: &Scalar<'v>, tag: &granit_parser::Tag) -> Meaning<'v> {
        let meant = meaning(scalar.value);
        let fits = match (tag.core_suffix(), &meant) {
            (Some("str"), _) => return Meaning::String,
            (Some("int"), Meaning::Number(number)) => {
                number.bytes().all(|byte| byte.is_ascii_digit() || byte == b'-')
            }
            (Some("float"), Meaning::Number(_) | Meaning::NotFinite)
            | (Some("bool"), Meaning::Bool(_))
            | (Some("null"), Meaning::Null) => true,
            _ if tag.original() == "!" => return Meaning::String,
            _ => false,
        };
        if fits {
            return meant;
        }
        self.unknown_tag(tag, &scalar.range);
        Meaning::String
    }

    /// Reports tags of arrays and objects, except for the redundant `!!seq` and `!!map`.
    pub(super) fn check_collection_tag(
        &mut self,
        tag: Option<&granit_parser::Tag>,
        expected: &str,
        range: &Range<usize>,
    ) {
        if let Some(tag) = tag
            && tag.core_suffix() != Some(expected)
            && tag.original() != "!"
        {
            self.unknown_tag(tag, range);
        }
    }

    fn unknown_tag(&mut self, tag: &granit_parser::Tag, range: &Range<usize>) {
        let written = tag.original();
        let end = range.end.max(range.start + 1).min(self.text.len());
        self.report_unsupported(
            Diagnostic::error(
                codes::load::YAML_TAG,
                format!("tag `{written}` is unknown or does not match the value"),
            )
            .at(self.findings.span(range.start, end), "tagged value")
            .help("remove the tag; to include another file, use `$ref`"),
        );
    }
}
