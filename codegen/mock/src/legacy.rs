//! The constructors that came before [`Mock::open`].

use std::path::{Path, PathBuf};

use crate::{DocumentInput, Mock};

impl Mock {
    /// Its successor is `open`, with a path or a `DocumentInput`.
    #[doc(hidden)]
    pub fn read(path: &Path) -> Result<Self, String> {
        Self::open(path)
    }

    /// Its successor is `open`, with a path or a `DocumentInput`.
    #[doc(hidden)]
    pub fn read_with_overlays(path: &Path, overlays: &[PathBuf]) -> Result<Self, String> {
        Self::open(DocumentInput::new(path).overlays(overlays))
    }

    /// Its successor is `open`, with a path or a `DocumentInput`.
    #[doc(hidden)]
    pub fn read_with_includes(
        path: &Path,
        includes: &[PathBuf],
        overlays: &[PathBuf],
    ) -> Result<Self, String> {
        Self::open(DocumentInput::new(path).includes(includes).overlays(overlays))
    }
}
