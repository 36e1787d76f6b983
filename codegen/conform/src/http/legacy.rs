//! The functions that came before [`Document::open`] and [`Plan`].

use std::path::{Path, PathBuf};

use super::{Client, Document, DocumentInput, Hints, Options, Plan, Report, SendError};

/// Its successor is `Plan::check_server`.
#[doc(hidden)]
pub fn check_server(
    client: &Client,
    document: &Document,
    options: &Options,
    report: &mut Report,
) -> Result<(), SendError> {
    Plan::new(options.clone()).check_server(client, document, report)
}

impl Document {
    /// Its successor is `open`, with a path or a `DocumentInput`.
    #[doc(hidden)]
    pub fn read(path: &Path) -> Result<Self, String> {
        Self::open(path).map(|(document, _)| document)
    }

    /// Its successor is `open`, with a path or a `DocumentInput`.
    #[doc(hidden)]
    pub fn read_with_hints(path: &Path) -> Result<(Self, Hints), String> {
        Self::open(path)
    }

    /// Its successor is `open`, with a path or a `DocumentInput`.
    #[doc(hidden)]
    pub fn read_with_overlays(path: &Path, overlays: &[PathBuf]) -> Result<(Self, Hints), String> {
        Self::open(DocumentInput::new(path).overlays(overlays))
    }

    /// Its successor is `open`, with a path or a `DocumentInput`.
    #[doc(hidden)]
    pub fn read_with_includes(
        path: &Path,
        includes: &[PathBuf],
        overlays: &[PathBuf],
    ) -> Result<(Self, Hints), String> {
        Self::open(DocumentInput::new(path).includes(includes).overlays(overlays))
    }

    /// Its successor is `Document::parse_with_hints`.
    #[doc(hidden)]
    pub fn parse(text: &str) -> Result<Self, String> {
        Self::parse_with_hints(text).map(|(document, _)| document)
    }
}
