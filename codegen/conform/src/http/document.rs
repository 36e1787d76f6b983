//! Reads OpenAPI documents.

use std::path::Path;

use counterpart_diagnostic::render::{self, Style};
use counterpart_diagnostic::{Diagnostics, Severity, Sources};
use counterpart_document::load::{Disk, Files, Version, Workspace};
use counterpart_document::resolve::Resolver;
use counterpart_model::Contract;

/// An OpenAPI document that a server has to keep to.
#[derive(Debug)]
pub struct Document {
    /// The model of the contract.
    pub contract: Contract,
    /// Reasons for which operations of the document are not in the model.
    pub skipped: Vec<String>,
}

impl Document {
    /// Reads a document, YAML or JSON, with the files that it refers to. The error explains what is wrong with them.
    pub fn read(path: &Path) -> Result<Self, String> {
        Self::load(path, &Disk)
    }

    /// Parses the text of a document that refers to no other file.
    pub fn parse(text: &str) -> Result<Self, String> {
        Self::load("openapi.yaml".as_ref(), &|_: &Path| Ok(text.as_bytes().to_vec()))
    }

    fn load(path: &Path, files: &dyn Files) -> Result<Self, String> {
        let (mut sources, mut diagnostics) = (Sources::default(), Diagnostics::default());
        let contract = lower(path, files, &mut sources, &mut diagnostics);
        let Some(contract) = contract else {
            return Err(render::text(&diagnostics, &sources, Style::Plain).trim_end().to_owned());
        };
        let skipped = diagnostics.iter().filter(|found| found.severity == Severity::Skipped);
        Ok(Self { contract, skipped: skipped.map(|found| render::escape(&found.message).into_owned()).collect() })
    }
}

fn lower(path: &Path, files: &dyn Files, sources: &mut Sources, diagnostics: &mut Diagnostics) -> Option<Contract> {
    let workspace = Workspace::load(path, files, sources, diagnostics)?;
    let version = Version::of(workspace.root(), diagnostics)?;
    let resolver = Resolver::new(&workspace, version);
    let settings = counterpart_openapi::Settings { name: "api".to_owned(), version: None };
    let (lowered, found) = counterpart_openapi::lower(&resolver, &settings);
    diagnostics.extend(found);
    Some(lowered?.contract)
}
