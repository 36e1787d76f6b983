//! Reads OpenAPI documents.

use std::path::{Path, PathBuf};

use counterpart_build::LoadedDocument;
use counterpart_diagnostic::{Severity, codes, render};
use counterpart_document::load::{Disk, Files};
use counterpart_model::Contract;

use super::hints::Hints;

/// An OpenAPI document that a server has to keep to.
#[derive(Debug)]
pub struct Document {
    /// The model of the contract.
    pub contract: Contract,
    /// Reasons for which operations of the document are not in the model.
    pub skipped: Vec<String>,
}

impl Document {
    /// Reads a document, YAML or JSON, with the files that it refers to. The error explains what is
    /// wrong with them.
    pub fn read(path: &Path) -> Result<Self, String> {
        Self::load(path, &Disk, |_| ()).map(|(document, ())| document)
    }

    /// Like [`read`](Self::read), and also returns the examples and links for
    /// [`Plan::hints`](super::Plan::hints).
    pub fn read_with_hints(path: &Path) -> Result<(Self, Hints), String> {
        Self::read_with_overlays(path, &[])
    }

    /// Like [`read_with_hints`](Self::read_with_hints), and applies files in the format OpenAPI
    /// Overlay, in their order.
    pub fn read_with_overlays(path: &Path, overlays: &[PathBuf]) -> Result<(Self, Hints), String> {
        Self::read_with_includes(path, &[], overlays)
    }

    /// Like [`read_with_overlays`](Self::read_with_overlays), with the include folders of protos,
    /// whose REST interface is read.
    pub fn read_with_includes(
        path: &Path,
        includes: &[PathBuf],
        overlays: &[PathBuf],
    ) -> Result<(Self, Hints), String> {
        Ok(Self::new(LoadedDocument::read_with_includes(path, includes, overlays, &Disk)?, hints))
    }

    /// Takes a document that the caller has read, for example from a server.
    pub fn from_loaded(loaded: LoadedDocument) -> (Self, Hints) {
        Self::new(loaded, hints)
    }

    /// Parses the text of a document that refers to no other file.
    pub fn parse(text: &str) -> Result<Self, String> {
        let files = |_: &Path| Ok(text.as_bytes().to_vec());
        Self::load("openapi.yaml".as_ref(), &files, |_| ()).map(|(document, ())| document)
    }

    /// Like [`parse`](Self::parse), and also returns the examples and links for
    /// [`Plan::hints`](super::Plan::hints).
    pub fn parse_with_hints(text: &str) -> Result<(Self, Hints), String> {
        Self::load("openapi.yaml".as_ref(), &|_: &Path| Ok(text.as_bytes().to_vec()), hints)
    }

    fn load<T>(path: &Path, files: &dyn Files, extract: Extract<T>) -> Result<(Self, T), String> {
        Ok(Self::new(LoadedDocument::read(path, &[], files)?, extract))
    }

    fn new<T>(loaded: LoadedDocument, extract: Extract<T>) -> (Self, T) {
        let extracted = extract(&loaded);
        let skipped = loaded.diagnostics.iter().filter(|found| found.severity == Severity::Skipped);
        let skipped = skipped.map(|found| render::escape(&found.message).into_owned()).collect();
        (Self { contract: loaded.contract, skipped }, extracted)
    }
}

/// Reads parts of the document that are not in the model.
type Extract<T> = fn(&LoadedDocument) -> T;

fn hints(loaded: &LoadedDocument) -> Hints {
    let mut hints = Hints::collect(&loaded.resolver(), &loaded.contract);
    // Other warnings are for the author of the document, who runs `counterpart check`.
    let idle = loaded.diagnostics.iter().filter(|found| found.code == codes::load::OVERLAY_TARGET);
    hints.warnings =
        idle.map(|found| render::text_of(found, &loaded.sources, render::Style::Plain)).collect();
    hints.texts = super::overlay::Texts::of(loaded);
    hints
}
