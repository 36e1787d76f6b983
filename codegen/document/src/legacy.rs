//! The way of loading that came before overlays.

use std::path::Path;

use counterpart_diagnostic::{Diagnostics, Sources};

use crate::load::{Files, Workspace};

impl Workspace {
    /// Its successor is `load_with_overlays`.
    #[doc(hidden)]
    pub fn load(
        path: &Path,
        files: &dyn Files,
        sources: &mut Sources,
        diagnostics: &mut Diagnostics,
    ) -> Option<Self> {
        Self::load_with_overlays(path, &[], files, sources, diagnostics)
    }
}
