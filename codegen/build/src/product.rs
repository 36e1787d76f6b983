//! The results of a run: files to write, diagnostics, and what is needed to publish or to watch the
//! contract.

use std::collections::{BTreeSet, HashSet};
use std::io;
use std::path::PathBuf;

use counterpart_diagnostic::render::{self, Style};
use counterpart_diagnostic::{Diagnostic, Diagnostics, Severity, Sources, Span, codes};
use counterpart_emit::crate_root::RootAttributes;
use counterpart_emit::outline::Outline;
use counterpart_emit::{File, Options, Runtime};
use counterpart_model::{Contract, Version};
use counterpart_openapi::PageReport;

use crate::language::{Language, merging};
use crate::options::UsageError;
use crate::versions::diff::Verdict;
use crate::versions::publish::{Publication, Publisher};

/// The result of [`Build::generate`](crate::Build::generate).
#[derive(Debug)]
pub struct Generation {
    pub(crate) product: Product,
    pub(crate) outline: Outline,
    pub(crate) root_attributes: RootAttributes,
    pub(crate) uses_recursive_types: bool,
    pub(crate) merge_advice: merging::Advice,
    /// The emitter's settings, with the types that come from other crates. It's kept because
    /// finding those types regenerates their crates. `None` unless an OpenAPI document was emitted.
    pub(crate) settings: Option<Options>,
    pub(crate) language: Language,
    pub(crate) runtime_source: Option<Runtime>,
    pub(crate) summary: Option<String>,
    pub(crate) version: Option<Version>,
    /// The version of OpenAPI in which the document was read.
    pub(crate) dialect: Option<crate::document::dialect::Dialect>,
    /// The place where the contract declares its version.
    pub(crate) version_place: Option<Span>,
    /// The files or directories that the build was given.
    pub(crate) inputs: Vec<PathBuf>,
    pub(crate) published_versions: Vec<PathBuf>,
    /// True if one of those has the current version.
    pub(crate) is_published: bool,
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
    pub(crate) server_gaps: Option<counterpart_openapi::ServerGaps>,
    pub(crate) grpc: Option<counterpart_model::rpc::Contract>,
    pub(crate) publishing_notes: Vec<String>,
    pub(crate) notes: Vec<String>,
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
    pub(crate) fn new(language: Language) -> Self {
        Self {
            product: Product::default(),
            outline: Outline::default(),
            root_attributes: RootAttributes::default(),
            uses_recursive_types: false,
            merge_advice: merging::Advice::default(),
            settings: None,
            language,
            runtime_source: None,
            summary: None,
            version: None,
            dialect: None,
            version_place: None,
            inputs: Vec::new(),
            published_versions: Vec::new(),
            is_published: false,
            verdict: None,
            publisher: None,
            copy: Vec::new(),
            folders: Vec::new(),
            packages: BTreeSet::new(),
            unknown_selections: Vec::new(),
            refusal: None,
            pages: PageReport::default(),
            server_gaps: None,
            grpc: None,
            publishing_notes: Vec::new(),
            notes: Vec::new(),
        }
    }

    /// Returns the generated files and diagnostics.
    pub fn product(&self) -> &Product {
        &self.product
    }

    /// Returns the runtime's source in the generated manifest, if there is a manifest.
    #[doc(hidden)]
    pub fn runtime_source(&self) -> Option<&Runtime> {
        self.runtime_source.as_ref()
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

    /// Returns the undeclared errors and dropped media types of a crate with an HTTP server.
    #[doc(hidden)]
    pub fn server_gaps(&self) -> Option<&counterpart_openapi::ServerGaps> {
        self.server_gaps.as_ref()
    }

    /// Returns true if a self-refining schema got a recursive type instead of being unrolled.
    #[doc(hidden)]
    pub fn uses_recursive_types(&self) -> bool {
        self.uses_recursive_types
    }

    /// Returns true if the contract is a Swagger 2.0 document.
    #[doc(hidden)]
    pub fn is_swagger(&self) -> bool {
        matches!(self.dialect, Some(crate::document::dialect::Dialect::Swagger))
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

    /// Returns the contract's language.
    pub fn language(&self) -> Language {
        self.language
    }

    /// Summarizes the contract's size, such as `2 services with 14 methods`. Returns `None` if the
    /// contract couldn't be read.
    pub fn summary(&self) -> Option<&str> {
        self.summary.as_deref()
    }

    /// Returns advice about the error enums. These notes aren't diagnostics, since nothing is
    /// wrong. Only a [`judged`](crate::Build::judged) build suggests changes to the document.
    pub fn notes(&self) -> &[String] {
        &self.notes
    }

    /// The note about error codes without variants, for `init`. A judged build has it among its
    /// [`notes`](Self::notes).
    #[doc(hidden)]
    pub fn unused_codes(&self) -> Option<String> {
        counterpart_check::discriminator::suggestion(self.product.contract.as_ref()?)
    }

    /// Returns the current version, or `None` if the contract couldn't be read.
    pub fn version(&self) -> Option<&Version> {
        self.version.as_ref()
    }

    /// Returns false for protos and CRDs whose [`version`](Self::version) is only a default.
    #[doc(hidden)]
    pub fn declares_version(&self) -> bool {
        self.version_place.is_some()
    }

    /// Returns the published versions that the contract was compared with, oldest first.
    pub fn published_versions(&self) -> &[PathBuf] {
        &self.published_versions
    }

    /// Returns the verdict on the changes since the last published version. This requires a
    /// published version and a [`judged`](crate::Build::judged) build.
    pub fn verdict(&self) -> Option<&Verdict> {
        self.verdict.as_ref()
    }

    /// Returns a self-contained copy of a proto or CRD contract. For OpenAPI this is empty, so pass
    /// [`Product::documents`] to [`with_relative_paths`](crate::write::with_relative_paths)
    /// instead.
    pub fn contract_files(&self) -> &[ContractFile] {
        &self.copy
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
        match self.publisher.clone() {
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

/// Returns a test for the faults that aren't among `known`, which is from another reading of the
/// same document.
pub(crate) fn is_new_fault(known: &Diagnostics) -> impl Fn(&Diagnostic) -> bool {
    let key = |one: &Diagnostic| (one.code.id, one.labels.first().map(|label| label.span));
    let known: HashSet<_> = known.iter().filter(|one| is_fault(one)).map(key).collect();
    move |one| is_fault(one) && !known.contains(&key(one))
}

/// Counts the combinations of operation, status and problem code in a contract.
pub fn triples(contract: &Contract) -> usize {
    let coded = |case: &&counterpart_model::ErrorCase| {
        matches!(case.kind, counterpart_model::ErrorKind::Coded(_))
    };
    let served = contract.operations.iter().filter(|operation| operation.is_served());
    served.map(|operation| operation.errors.iter().filter(coded).count()).sum()
}
