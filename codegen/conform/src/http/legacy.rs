//! The functions that came before [`Document::open`] and [`Plan`]. See `docs/upgrading.md`.

use std::path::{Path, PathBuf};

use super::{Client, Document, DocumentInput, Hints, Options, Plan, Report, SendError};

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
    #[doc(hidden)]
    pub fn read(path: &Path) -> Result<Self, String> {
        Self::open(path).map(|(document, _)| document)
    }

    #[doc(hidden)]
    pub fn read_with_hints(path: &Path) -> Result<(Self, Hints), String> {
        Self::open(path)
    }

    #[doc(hidden)]
    pub fn read_with_overlays(path: &Path, overlays: &[PathBuf]) -> Result<(Self, Hints), String> {
        Self::open(DocumentInput::new(path).overlays(overlays))
    }

    #[doc(hidden)]
    pub fn read_with_includes(
        path: &Path,
        includes: &[PathBuf],
        overlays: &[PathBuf],
    ) -> Result<(Self, Hints), String> {
        Self::open(DocumentInput::new(path).includes(includes).overlays(overlays))
    }

    #[doc(hidden)]
    pub fn parse(text: &str) -> Result<Self, String> {
        Self::parse_with_hints(text).map(|(document, _)| document)
    }
}
