//! The results of a run: files to write, diagnostics, and what is needed to publish or to watch the
//! contract.

use std::io;
use std::path::PathBuf;

use counterpart_diagnostic::render::{self, Style};
use counterpart_diagnostic::{Diagnostic, Diagnostics, Severity, Sources, codes};
use counterpart_diff::evolution::Versioned as _;
use counterpart_emit::crate_root::RootAttributes;
use counterpart_emit::outline::Outline;
use counterpart_emit::{File, Runtime};
use counterpart_model::{Contract, Version};

use crate::generate::{Details, Output};
use crate::read::dialect::Dialect;
use crate::read::{Facts, Language, Model, Reading};
use crate::settings::Settings;
use crate::versions::diff::Verdict;
use crate::versions::history::History;
use crate::versions::publish::Publication;

/// The result of [`Build::generate`](crate::Build::generate).
#[derive(Debug)]
pub struct Generation {
    pub(crate) product: Product,
    pub(crate) language: Language,
    /// The files or directories that the build was given.
    pub(crate) inputs: Vec<PathBuf>,
    pub(crate) version: Option<Version>,
    grpc: Option<counterpart_model::rpc::Contract>,
    pub(crate) facts: Facts,
    pub(crate) history: History,
    pub(crate) details: Details,
}

/// A file in a copy of a contract.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct ContractFile {
    /// The path relative to the copy's root directory, with `/` as the separator.
    pub path: String,
    /// The content, exactly as it was read.
    pub bytes: Vec<u8>,
    /// Why the contract needs this file.
    pub role: counterpart_proto::Role,
}

impl Generation {
    /// Collects the results of the steps.
    pub(crate) fn new(
        settings: &Settings,
        reading: Reading,
        mut history: History,
        output: Output,
    ) -> Self {
        let Reading { language, model, sources, documents, facts, .. } = reading;
        let version = model.as_ref().map(|model| model.version().clone());
        let (contract, grpc) = match model {
            Some(Model::OpenApi(document)) => (Some(document.contract), None),
            Some(Model::Proto(protos)) => (None, Some(protos.into_loaded().contract)),
            Some(Model::Crd(_)) | None => (None, None),
        };
        history.last = None;

        let Output { files, page, diagnostics, details } = output;
        let product = Product {
            sources,
            diagnostics,
            contract,
            files,
            page,
            documents,
            published: std::mem::take(&mut history.documents),
            changes: history.changes.take(),
            declared: facts.declared,
        };
        let inputs = settings.inputs.clone();
        let mut generation =
            Self { product, language, inputs, version, grpc, facts, history, details };
        generation.offer_replacement();
        generation
    }

    /// Returns the generated files and diagnostics.
    pub fn product(&self) -> &Product {
        &self.product
    }

    /// Returns the runtime's source in the generated manifest, if there is a manifest.
    #[doc(hidden)]
    pub fn runtime_source(&self) -> Option<&Runtime> {
        self.details.runtime_source.as_ref()
    }

    /// Like [`product`](Self::product), but takes ownership.
    pub fn into_product(self) -> Product {
        self.product
    }

    /// The diagnostics of the product, for the command.
    #[doc(hidden)]
    pub fn diagnostics_mut(&mut self) -> &mut Diagnostics {
        &mut self.product.diagnostics
    }

    /// The contract's files that could be private, for the command.
    #[doc(hidden)]
    pub fn unvouched_files(&self) -> &[counterpart_document::load::Unvouched] {
        &self.facts.unvouched
    }

    /// The traits in the files of the product, for the command.
    #[doc(hidden)]
    pub fn outline(&self) -> &Outline {
        &self.details.outline
    }

    /// The attributes that the CLI adds to each target of a new project.
    #[doc(hidden)]
    pub fn root_attributes(&self) -> RootAttributes {
        self.details.root_attributes
    }

    /// Returns the undeclared errors and dropped media types of a crate with an HTTP server.
    #[doc(hidden)]
    pub fn server_gaps(&self) -> Option<&counterpart_openapi::ServerGaps> {
        self.facts.server_gaps.as_ref()
    }

    /// Returns true if the contract is a Swagger 2.0 document.
    #[doc(hidden)]
    pub fn is_swagger(&self) -> bool {
        self.facts.dialect == Some(Dialect::Swagger)
    }

    /// A note with the `recursion_limit` line that users of the generated code should add.
    ///
    /// Returns `None` if the types don't need one, or if the `lib.rs` and `main.rs` of all these
    /// package directories already have it.
    #[doc(hidden)]
    pub fn recursion_limit_note(&self, packages: &[PathBuf]) -> Option<String> {
        let limit = self.details.root_attributes.recursion_limit?;
        let roots = packages
            .iter()
            .flat_map(|package| ["src/lib.rs", "src/main.rs"].map(|root| package.join(root)));
        let sources: Vec<String> = roots.flat_map(std::fs::read_to_string).collect();
        if !sources.is_empty() && sources.iter().all(|source| limit.is_set_in(source)) {
            return None;
        }
        Some(format!(
            "the generated types may nest too deeply for rustc (E0275); add `{limit}` at the top \
             of each `lib.rs`, `main.rs`, test and example that uses them"
        ))
    }

    /// Returns the contract's language.
    pub fn language(&self) -> Language {
        self.language
    }

    /// Summarizes the contract's size, such as `2 services with 14 methods`. Returns `None` if the
    /// contract couldn't be read.
    pub fn summary(&self) -> Option<&str> {
        self.details.summary.as_deref()
    }

    /// Returns advice about the error enums. These notes aren't diagnostics, since nothing is
    /// wrong. Only a [`judged`](crate::Build::judged) build suggests changes to the document.
    pub fn notes(&self) -> &[String] {
        &self.details.notes
    }

    /// The note about error codes without variants, for `init`. A judged build has it among its
    /// [`notes`](Self::notes).
    #[doc(hidden)]
    pub fn unused_codes(&self) -> Option<String> {
        crate::lint::discriminator::suggestion(self.product.contract.as_ref()?)
    }

    /// Returns the current version, or `None` if the contract couldn't be read.
    pub fn version(&self) -> Option<&Version> {
        self.version.as_ref()
    }

    /// Returns false for protos and CRDs whose [`version`](Self::version) is only a default.
    #[doc(hidden)]
    pub fn declares_version(&self) -> bool {
        self.facts.version_place.is_some()
    }

    /// Returns the published versions that the contract was compared with, oldest first.
    pub fn published_versions(&self) -> &[PathBuf] {
        &self.history.published_versions
    }

    /// Returns the verdict on the changes since the last published version. This requires a
    /// published version and a [`judged`](crate::Build::judged) build.
    pub fn verdict(&self) -> Option<&Verdict> {
        self.history.verdict.as_ref()
    }

    /// Returns a self-contained copy of a proto or CRD contract. For OpenAPI this is empty, so pass
    /// [`Product::documents`] to [`with_relative_paths`](crate::write::with_relative_paths)
    /// instead.
    pub fn contract_files(&self) -> &[ContractFile] {
        &self.facts.copy
    }

    /// Returns the model of a proto contract. For OpenAPI, use [`Product::contract`].
    pub fn grpc_contract(&self) -> Option<&counterpart_model::rpc::Contract> {
        self.grpc.as_ref()
    }

    /// Publishes the current version by saving a snapshot next to the contract. If that version was
    /// already published with different content, it's rejected and a diagnostic is added to the
    /// product.
    ///
    /// # Errors
    ///
    /// Fails if a file or directory can't be read or written.
    pub fn publish(&mut self) -> io::Result<Publication> {
        match self.facts.publisher.clone() {
            Some(publisher) if !self.product.has_errors() => publisher.publish(self),
            _ => Ok(Publication::Rejected),
        }
    }
}

/// A pipeline stage, used for progress reporting.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Stage {
    /// Reading the documents.
    Load,
    /// Resolving references and building the model.
    Lower,
    /// Comparing the contract with its published versions.
    Check,
    /// Generating Rust.
    Emit,
}

/// The generated files and diagnostics.
#[doc(alias = "Output")]
#[derive(Debug, Default)]
pub struct Product {
    /// The contents of every file that was read, which diagnostics refer to.
    pub sources: Sources,
    /// The diagnostics, in document order.
    pub diagnostics: Diagnostics,
    /// The OpenAPI document's model. This is `None` for other languages, or if the document
    /// couldn't be read.
    pub contract: Option<Contract>,
    /// The files to write. Empty if there were errors.
    pub files: Vec<File>,
    /// Markdown documentation for the contract.
    pub page: Option<String>,
    /// The contract's files, starting with the root document.
    pub documents: Vec<PathBuf>,
    /// The files that make up the published versions.
    pub published: Vec<PathBuf>,
    /// The changes since the last published version. This is `None` if nothing has been published,
    /// or if the current version already has been.
    pub changes: Option<Changes>,
    /// The number of operations in the OpenAPI document, including skipped ones.
    pub declared: usize,
}

/// Changes since a published version.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Changes {
    /// The published version, such as `1.0.0`.
    pub since: String,
    /// One sentence per change, excluding documentation changes.
    pub notes: Vec<String>,
}

impl Product {
    /// Returns `true` if there were errors, in which case nothing was generated.
    pub fn has_errors(&self) -> bool {
        self.diagnostics.has_errors()
    }

    /// Returns `true` if the document itself is invalid: it has an error, or part of it was skipped
    /// because of a broken reference. Unsupported features don't count.
    pub fn is_faulty(&self) -> bool {
        self.faults().next().is_some()
    }

    /// Returns the diagnostics that make the document [invalid](Self::is_faulty).
    pub fn faults(&self) -> impl Iterator<Item = &Diagnostic> {
        self.diagnostics.iter().filter(|found| is_fault(found))
    }

    /// Returns true if a diagnostic belongs to the [`faults`](Self::faults), for the command.
    #[doc(hidden)]
    pub fn is_fault(diagnostic: &Diagnostic) -> bool {
        is_fault(diagnostic)
    }

    /// Counts the diagnostics with the given severity.
    pub fn count(&self, severity: Severity) -> usize {
        self.diagnostics.count(severity)
    }

    /// Renders the diagnostics without colors.
    pub(crate) fn diagnostics_text(&self) -> String {
        render::text(&self.diagnostics, &self.sources, Style::Plain)
    }
}

/// Whether a diagnostic is an error, or reports a part that was skipped because of a broken
/// reference.
pub(crate) fn is_fault(found: &Diagnostic) -> bool {
    let mut reading = codes::load::ALL.iter().chain(codes::resolve::ALL);
    found.severity == Severity::Error
        || (found.severity == Severity::Skipped && reading.any(|code| *code == found.code))
}

/// Counts the combinations of operation, status and problem code in a contract.
pub fn triples(contract: &Contract) -> usize {
    let coded = |case: &&counterpart_model::ErrorCase| {
        matches!(case.kind, counterpart_model::ErrorKind::Coded(_))
    };
    let served = contract.operations.iter().filter(|operation| operation.is_served());
    served.map(|operation| operation.errors.iter().filter(coded).count()).sum()
}
