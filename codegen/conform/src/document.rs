//! Reads OpenAPI documents.

use std::path::Path;

use counterpart_build::{DocumentInput, LoadedDocument};
use counterpart_diagnostic::{Severity, codes, render};
use counterpart_document::load::Disk;
use counterpart_model::Contract;

use crate::hints::Hints;

/// An OpenAPI document that a server has to keep to.
#[derive(Debug)]
pub struct Document {
    /// The model of the contract.
    pub contract: Contract,
    /// Reasons for which operations of the document are not in the model.
    pub skipped: Vec<String>,
}

impl Document {
    /// Reads a document with the files that it refers to, or protos, whose REST interface is read.
    /// The error explains what is wrong with them.
    ///
    /// It also returns the examples and links for [`Plan::hints`](crate::http::Plan::hints).
    pub fn open(input: impl Into<DocumentInput>) -> Result<(Self, Hints), String> {
        LoadedDocument::open(input, &Disk).map(Self::from_loaded)
    }

    /// Like [`open`](Self::open), for the text of a document that refers to no other file.
    pub fn parse_with_hints(text: &str) -> Result<(Self, Hints), String> {
        let files = |_: &Path| Ok(text.as_bytes().to_vec());
        LoadedDocument::open("openapi.yaml", &files).map(Self::from_loaded)
    }

    /// Takes a document that the caller has read, for example from a server.
    pub fn from_loaded(loaded: LoadedDocument) -> (Self, Hints) {
        let hints = hints(&loaded);
        let skipped = loaded.diagnostics.iter().filter(|found| found.severity == Severity::Skipped);
        let skipped = skipped.map(|found| render::escape(&found.message).into_owned()).collect();
        (Self { contract: loaded.contract, skipped }, hints)
    }
}

fn hints(loaded: &LoadedDocument) -> Hints {
    let mut hints = Hints::collect(&loaded.resolver(), &loaded.contract);
    // Other warnings are for the author of the document, who runs `counterpart check`.
    let shown = [codes::load::OVERLAY_TARGET, codes::load::OVERLAY_PATH];
    let warnings = loaded.diagnostics.iter().filter(|found| shown.contains(&found.code));
    hints.warnings = warnings
        .map(|found| render::text_of(found, &loaded.sources, render::Style::Plain))
        .collect();
    hints.unread = loaded.unread_operations();
    hints.is_from_protos = loaded.is_from_protos();
    hints.texts = crate::overlay::Texts::of(loaded);
    hints
}
