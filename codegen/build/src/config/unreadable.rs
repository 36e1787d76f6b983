//! A `counterpart.toml` that cannot be read, as a diagnostic with its place.

use std::io;
use std::ops::Range;
use std::path::Path;

use counterpart_diagnostic::{Diagnostic, Diagnostics, Sources, Span, codes, invisible_character};

use crate::document::errors;
use crate::runtime_pin::{hide_credentials, mask_credentials};

/// The reason why a file of options cannot be read.
#[derive(Debug)]
pub struct Unreadable {
    pub diagnostics: Diagnostics,
    /// The text of the file, if it has any.
    pub sources: Sources,
}

impl Unreadable {
    pub(super) fn file(path: &Path, error: &io::Error) -> Self {
        let message = format!("{}: {error}", path.display());
        Self::new(Diagnostic::error(codes::load::FILE, message), Sources::default())
    }

    /// Names an invisible character at the error, which pasted text often has.
    pub(super) fn syntax(path: &Path, text: &str, error: &toml::de::Error) -> Self {
        let place = error.span().unwrap_or_default();
        let found: String = text.get(place.start..).unwrap_or_default().chars().take(1).collect();
        let message = invisible_character(&found).map_or_else(
            || error.message().to_owned(),
            |character| format!("found {character}; remove it, or replace it with a regular space"),
        );
        Self::content(path, text, &message, place)
    }

    /// `place` has the bytes of the mistake in `text`.
    pub(super) fn content(path: &Path, text: &str, message: &str, place: Range<usize>) -> Self {
        let mut sources = Sources::default();
        // An excerpt can begin or end inside a URL, where a token would no longer be recognized.
        let source = sources.add(path.display().to_string(), mask_credentials(text));
        let span = Span { end: Span::at(source, place.end).end, ..Span::at(source, place.start) };
        let message = hide_credentials(message.trim_end());
        Self::new(Diagnostic::error(codes::load::FILE, message).at(span, ""), sources)
    }

    fn new(diagnostic: Diagnostic, sources: Sources) -> Self {
        let mut diagnostics = Diagnostics::default();
        diagnostics.push(diagnostic);
        Self { diagnostics, sources }
    }

    /// Returns true if any value in the text is a path that `is_wanted`, or if there is no text.
    /// The mistake can be in the syntax or in the key `document`, so neither is relied on.
    pub(super) fn may_name(&self, is_wanted: impl Fn(&str) -> bool) -> bool {
        self.sources.all().first().is_none_or(|file| {
            let values =
                file.text().split(['"', '\'', '=', ':', '[', ']', ',', '#', '\n']).map(str::trim);
            values.filter(|value| !value.is_empty()).any(is_wanted)
        })
    }
}

impl From<Unreadable> for String {
    fn from(error: Unreadable) -> Self {
        let reason = errors(&error.diagnostics, &error.sources);
        format!("failed to read a crate's configuration\n{reason}")
    }
}
