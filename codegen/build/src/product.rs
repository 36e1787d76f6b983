//! The results of a run: files to write, diagnostics, and what is needed to publish or to watch the
//! contract.

use std::collections::BTreeSet;
use std::io;
use std::path::PathBuf;

use counterpart_diagnostic::{Diagnostic, Diagnostics, Severity, Sources, Span, codes};
use counterpart_emit::File;
use counterpart_emit::crate_root::RootAttributes;
use counterpart_emit::outline::Outline;
use counterpart_model::{Contract, Version};
use counterpart_openapi::PageReport;

use crate::diff::Verdict;
use crate::language::Language;
use crate::publish::{Publication, Publisher};
use crate::usage::UsageError;

/// Result of [`Build::generate`](crate::Build::generate).
#[derive(Debug)]
pub struct Generation {
    pub(crate) product: Product,
    pub(crate) outline: Outline,
    pub(crate) root_attributes: RootAttributes,
    pub(crate) uses_recursive_types: bool,
    pub(crate) language: Language,
    pub(crate) summary: Option<String>,
    pub(crate) version: Option<Version>,
    /// The version of OpenAPI in which the document was read.
    pub(crate) dialect: Option<crate::dialect::Dialect>,
    /// The place where the contract declares its version.
    pub(crate) version_place: Option<Span>,
    pub(crate) published_versions: Vec<PathBuf>,
    pub(crate) verdict: Option<Verdict>,
    pub(crate) publisher: Option<Publisher>,
    /// The protos or definitions, for a copy of the contract.
    pub(crate) copy: Vec<ContractFile>,
    /// Folders in which a new file can change the result.
    pub(crate) folders: Vec<PathBuf>,
    /// The packages of the protos and their imports.
    pub(crate) packages: BTreeSet<String>,
    /// A message for each `--tag` and `--operation` that selects nothing.
    pub(crate) unknown_selections: Vec<String>,
    /// An option that turned out to be wrong while code was generated.
    pub(crate) refusal: Option<UsageError>,
    pub(crate) pages: PageReport,
    pub(crate) grpc: Option<counterpart_model::rpc::Contract>,
    pub(crate) publishing_notes: Vec<String>,
    pub(crate) notes: Vec<String>,
}

/// A file in a copy of a contract.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct ContractFile {
    /// The path below the folder of the copy, with `/` between folders.
    pub path: String,
    /// The content, exactly as it was read.
    pub bytes: Vec<u8>,
    /// The reason why the contract needs it.
    pub role: counterpart_proto::Role,
}

impl Generation {
    pub(crate) fn new(language: Language) -> Self {
        Self {
            product: Product::default(),
            outline: Outline::default(),
            root_attributes: RootAttributes::default(),
            uses_recursive_types: false,
            language,
            summary: None,
            version: None,
            dialect: None,
            version_place: None,
            published_versions: Vec::new(),
            verdict: None,
            publisher: None,
            copy: Vec::new(),
            folders: Vec::new(),
            packages: BTreeSet::new(),
            unknown_selections: Vec::new(),
            refusal: None,
            pages: PageReport::default(),
            grpc: None,
            publishing_notes: Vec::new(),
            notes: Vec::new(),
        }
    }

    /// The files to write, and the diagnostics.
    pub fn product(&self) -> &Product {
        &self.product
    }

    /// Like [`product`](Self::product), by value.
    pub fn into_product(self) -> Product {
        self.product
    }

    /// The diagnostics of the product, for the command.
    #[doc(hidden)]
    pub fn diagnostics_mut(&mut self) -> &mut Diagnostics {
        &mut self.product.diagnostics
    }

    /// The traits in the files of the product, for the command.
    #[doc(hidden)]
    pub fn outline(&self) -> &Outline {
        &self.outline
    }

    /// The attributes that the CLI adds to each target of a new project.
    #[doc(hidden)]
    pub fn root_attributes(&self) -> RootAttributes {
        self.root_attributes
    }

    /// Returns true if a self-refining schema got a recursive type instead of being unrolled.
    #[doc(hidden)]
    pub fn uses_recursive_types(&self) -> bool {
        self.uses_recursive_types
    }

    /// A note with the `recursion_limit` line that users of the generated code should add.
    ///
    /// Returns `None` if the types don't need one, or if the `lib.rs` and `main.rs` of all these
    /// package directories already have it.
    #[doc(hidden)]
    pub fn recursion_limit_note(&self, packages: &[PathBuf]) -> Option<String> {
        let limit = self.root_attributes.recursion_limit?;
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

    /// The language of the contract.
    pub fn language(&self) -> Language {
        self.language
    }

    /// The size of the contract in the words of its language: `2 services with 14 methods`. `None`
    /// if it cannot be read.
    pub fn summary(&self) -> Option<&str> {
        self.summary.as_deref()
    }

    /// Advice about the error enums that is no diagnostic, since nothing is wrong. Only a
    /// [`judged`](crate::Build::judged) build proposes changes of the document.
    pub fn notes(&self) -> &[String] {
        &self.notes
    }

    /// The note about error codes without variants, for `init`. A judged build has it among its
    /// [`notes`](Self::notes).
    #[doc(hidden)]
    pub fn unused_codes(&self) -> Option<String> {
        counterpart_check::discriminator::suggestion(self.product.contract.as_ref()?)
    }

    /// The present version. `None` if the contract cannot be read.
    pub fn version(&self) -> Option<&Version> {
        self.version.as_ref()
    }

    /// The published versions that the contract was compared with, oldest first.
    pub fn published_versions(&self) -> &[PathBuf] {
        &self.published_versions
    }

    /// The verdict on the changes since the last published version, if there is one and the build
    /// is [`judged`](crate::Build::judged).
    pub fn verdict(&self) -> Option<&Verdict> {
        self.verdict.as_ref()
    }

    /// A self-contained copy of a contract in protos or CustomResourceDefinitions. Empty for
    /// OpenAPI, where [`with_relative_paths`](crate::write::with_relative_paths) makes one of
    /// [`Product::documents`].
    pub fn contract_files(&self) -> &[ContractFile] {
        &self.copy
    }

    /// The model of a contract in protos. That of an OpenAPI document is [`Product::contract`].
    pub fn grpc_contract(&self) -> Option<&counterpart_model::rpc::Contract> {
        self.grpc.as_ref()
    }

    /// Publishes the present version next to the contract. Other content under a published version
    /// is rejected, with a diagnostic in the product.
    ///
    /// # Errors
    ///
    /// A file or folder cannot be read or written.
    pub fn publish(&mut self) -> io::Result<Publication> {
        match self.publisher.clone() {
            Some(publisher) if !self.product.has_errors() => publisher.publish(self),
            _ => Ok(Publication::Rejected),
        }
    }
}

/// A step of the pipeline, reported for a progress display.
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

/// Files to write, and diagnostics.
#[derive(Debug, Default)]
pub struct Product {
    /// Text of all files that were read, to which diagnostics refer.
    pub sources: Sources,
    /// Problems, in the order of the document.
    pub diagnostics: Diagnostics,
    /// The model of an OpenAPI document; `None` if it cannot be read, and for other languages.
    pub contract: Option<Contract>,
    /// Files to write; empty if there is an error.
    pub files: Vec<File>,
    /// Documentation of the contract in Markdown.
    pub page: Option<String>,
    /// Files of the contract, the root document first.
    pub documents: Vec<PathBuf>,
    /// Files of its published versions.
    pub published: Vec<PathBuf>,
    /// Changes since the last published version; `None` if there is none, or the present version is
    /// published itself.
    pub changes: Option<Changes>,
    /// Number of operations in an OpenAPI document, including skipped ones.
    pub declared: usize,
}

/// Changes since a published version.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Changes {
    /// The published version: `1.0.0`.
    pub since: String,
    /// One sentence per change, without those of documentation.
    pub notes: Vec<String>,
}

impl Product {
    /// Returns true if there is an error. Nothing was generated then.
    pub fn has_errors(&self) -> bool {
        self.diagnostics.has_errors()
    }

    /// Returns true if the document itself is wrong: it has an error, or a part was skipped because
    /// of a broken reference. Parts that are only unsupported do not count.
    pub fn is_faulty(&self) -> bool {
        self.faults().next().is_some()
    }

    /// The diagnostics because of which the document [is faulty](Self::is_faulty).
    pub fn faults(&self) -> impl Iterator<Item = &Diagnostic> {
        self.diagnostics.iter().filter(|found| is_fault(found))
    }

    /// Returns true if a diagnostic belongs to the [`faults`](Self::faults), for the command.
    #[doc(hidden)]
    pub fn is_fault(diagnostic: &Diagnostic) -> bool {
        is_fault(diagnostic)
    }

    /// Number of diagnostics with a severity.
    pub fn count(&self, severity: Severity) -> usize {
        self.diagnostics.iter().filter(|diagnostic| diagnostic.severity == severity).count()
    }
}

/// Whether a diagnostic is an error, or reports a part that was skipped because of a broken
/// reference.
pub(crate) fn is_fault(found: &Diagnostic) -> bool {
    let mut reading = codes::load::ALL.iter().chain(codes::resolve::ALL);
    found.severity == Severity::Error
        || (found.severity == Severity::Skipped && reading.any(|code| *code == found.code))
}

/// Number of combinations of operation, status and problem code in a contract.
pub fn triples(contract: &Contract) -> usize {
    let coded = |case: &&counterpart_model::ErrorCase| {
        matches!(case.kind, counterpart_model::ErrorKind::Coded(_))
    };
    let served = contract.operations.iter().filter(|operation| operation.is_served());
    served.map(|operation| operation.errors.iter().filter(coded).count()).sum()
}
