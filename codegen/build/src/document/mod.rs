//! Decides how an OpenAPI document is read: for generated code, for comparisons, and for tools that
//! generate nothing.

pub(crate) mod dialect;
mod from_protos;
pub(crate) mod operations;

use std::io;
use std::path::{Path, PathBuf};

use counterpart_diagnostic::render::{self, Style};
use counterpart_diagnostic::{Diagnostics, Severity, Sources};
use counterpart_document::load::{Files, Version, Workspace};
use counterpart_document::resolve::Resolver;
use counterpart_emit::Sides;
use counterpart_model::Contract;
use counterpart_openapi::{Lowered, Options, QueryMethod};
use counterpart_proto::openapi::{Forms, MARKER};

use crate::build::Build;
use crate::config::{Config, Purpose};
use crate::options::query_method::QueryFallback;

/// The name that diagnostics give to the document of protos, which is in no file.
const REST_DOCUMENT: &str = "openapi-of-protos.json";

/// The input files for a tool that reads a contract: a YAML or JSON OpenAPI document, or protos.
///
/// If you don't need any options, you can pass a path instead.
///
/// ```
/// let input = counterpart_build::DocumentInput::new("openapi.yaml").overlays(["fixes.yaml"]);
/// ```
#[derive(Debug, Clone)]
pub struct DocumentInput {
    path: PathBuf,
    includes: Vec<PathBuf>,
    overlays: Vec<PathBuf>,
    lowering: Options,
}

impl DocumentInput {
    /// Creates an input from a root document, a proto or a directory of protos.
    pub fn new(path: impl AsRef<Path>) -> Self {
        Self {
            path: path.as_ref().to_owned(),
            includes: Vec::new(),
            overlays: Vec::new(),
            lowering: lowering_options(&build_for_tools()),
        }
    }

    /// Adds directories to search for proto imports.
    #[must_use]
    pub fn includes(mut self, folders: impl IntoIterator<Item: AsRef<Path>>) -> Self {
        self.includes.extend(folders.into_iter().map(|folder| folder.as_ref().to_owned()));
        self
    }

    /// Adds OpenAPI Overlay files, which are applied in order.
    #[must_use]
    pub fn overlays(mut self, files: impl IntoIterator<Item: AsRef<Path>>) -> Self {
        self.overlays.extend(files.into_iter().map(|file| file.as_ref().to_owned()));
        self
    }

    /// Does nothing, like [`Build::interface`].
    #[doc(hidden)]
    #[must_use]
    pub fn interface(self, _: crate::Interface) -> Self {
        self
    }

    /// Interprets the document the way the generator does with [`Build::merge_files`].
    #[must_use]
    pub fn merge_files(mut self) -> Self {
        self.lowering.merges_files = true;
        self
    }

    /// Interprets the document with a crate's options, for the CLI.
    #[doc(hidden)]
    pub fn with_config(mut self, config: &Config, purpose: Purpose) -> Result<Self, String> {
        self.lowering = lowering_options(&config.apply(build_for_tools(), purpose)?);
        Ok(self)
    }
}

impl<P: AsRef<Path>> From<P> for DocumentInput {
    fn from(path: P) -> Self {
        Self::new(path)
    }
}

/// An OpenAPI document and the model that a new crate would use, for tools that serve or call its
/// operations.
#[derive(Debug)]
pub struct LoadedDocument {
    workspace: Workspace,
    version: Version,
    lowering: Options,
    /// The model, without webhooks.
    pub contract: Contract,
    /// The source files that positions and diagnostics refer to.
    pub sources: Sources,
    /// Warnings, parts omitted from the model, and errors that would prevent code generation.
    pub diagnostics: Diagnostics,
}

impl LoadedDocument {
    /// Reads a document and the files it references, and applies any overlays.
    ///
    /// Protos are read from disk, and converted to a document that describes their REST API,
    /// including every JSON form that the server accepts.
    ///
    /// # Errors
    ///
    /// Returns the formatted errors if no model could be built.
    pub fn open(input: impl Into<DocumentInput>, files: &dyn Files) -> Result<Self, String> {
        let DocumentInput { path, includes, overlays, lowering } = &input.into();
        let is_proto = counterpart_proto::is_proto_file(path)
            || (path.is_dir() && counterpart_proto::has_protos(path));
        if !is_proto {
            if !includes.is_empty() {
                return Err("`-I` has no effect on OpenAPI documents; remove it".to_owned());
            }
            return Self::read_for(path, overlays, lowering, files);
        }
        let mut protos = Vec::new();
        let text = includes
            .iter()
            .fold(Build::new(path), Build::include)
            .rest_document_with(Forms::Accepted, &mut protos);
        // A caller that watches the files learns of them by their being read.
        protos.iter().for_each(|proto| drop(files.read(proto, 0)));
        Self::read_for(
            REST_DOCUMENT.as_ref(),
            overlays,
            lowering,
            &WithRestDocument { text: text?, others: files },
        )
    }

    /// Like [`open`](Self::open), but always treats the path as an OpenAPI document, so all reads
    /// go through `files`.
    ///
    /// # Errors
    ///
    /// Returns the formatted errors if no model could be built.
    pub fn read_openapi(
        path: &Path,
        overlays: &[PathBuf],
        files: &dyn Files,
    ) -> Result<Self, String> {
        Self::read_for(path, overlays, &lowering_options(&build_for_tools()), files)
    }

    fn read_for(
        path: &Path,
        overlays: &[PathBuf],
        lowering: &Options,
        files: &dyn Files,
    ) -> Result<Self, String> {
        let mut sources = Sources::default();
        let mut diagnostics = Diagnostics::default();
        let mut workspace =
            Workspace::load_with_overlays(path, overlays, files, &mut sources, &mut diagnostics);
        let mut lowering = lowering.clone();
        if let Some(followed) = workspace.as_mut().and_then(Workspace::take_followed) {
            diagnostics.extend(followed.diagnostics);
            lowering.merges_files |= followed.supplies_all_schemas;
            workspace = Some(followed.workspace);
        }
        let version = workspace
            .as_ref()
            .and_then(|workspace| Version::of(workspace.root(), &mut diagnostics));
        let Some((workspace, version)) = workspace.zip(version) else {
            return Err(errors(&diagnostics, &sources));
        };
        let (contract, found) = lower_with_valid_queries(&workspace, version, &mut lowering);
        diagnostics.extend(found);
        let contract = contract.ok_or_else(|| errors(&diagnostics, &sources))?;
        Ok(Self { workspace, version, lowering, contract, sources, diagnostics })
    }

    /// Returns the formatted error diagnostics, if there are any.
    pub fn errors(&self) -> Option<String> {
        self.diagnostics.has_errors().then(|| errors(&self.diagnostics, &self.sources))
    }

    /// Returns `true` if the document describes a REST API generated from protos, whose errors are
    /// gRPC statuses.
    pub fn is_from_protos(&self) -> bool {
        self.workspace.root().get(MARKER).is_some()
    }

    /// Returns the parsed files with overlays applied. They include details that the model omits,
    /// such as examples.
    pub fn workspace(&self) -> &Workspace {
        &self.workspace
    }

    /// Returns a resolver for references in the [`workspace`](Self::workspace).
    pub fn resolver(&self) -> Resolver<'_> {
        Resolver::new(&self.workspace, self.version)
    }

    /// Bundles the document and all the files it references into one JSON string. This lowers the
    /// document again.
    #[doc(alias = "bundle")]
    pub fn expanded(&self) -> Option<String> {
        let resolver = self.resolver();
        let mut lowered = lower_for_tools(&resolver, self.lowering.clone()).0?;
        if self.workspace.is_split() && !self.lowering.merges_files {
            let mut merged = self.lowering.clone();
            merged.merges_files = true;
            lowered.compare_with_merged(&lower_for_tools(&resolver, merged).0?);
        }
        Some(counterpart_openapi::expand(&lowered))
    }
}

/// The options with which the document of a build is lowered.
pub(crate) fn lowering_options(build: &Build) -> Options {
    let mut options = Options { name: build.contract_name(), ..Options::default() };
    options.selection = build.selection.clone();
    options.format_types = build.own.format_types();
    options.naming = build.naming.clone();
    // progenitor derives its types from the unmerged bundle.
    options.merges_files = build.merges_files && !build.is_for_progenitor();
    if build.is_for_progenitor() {
        options.query_method = QueryMethod::Unsupported;
    } else if build.has_query_method {
        options.query_method = QueryMethod::Lowered;
    }
    options.advice.clone_from(&build.advice);
    options.has_no_server = build.sides == Sides::Client || build.is_for_progenitor();
    options.has_no_client = build.sides == Sides::Server;
    options.is_tolerant_client = build.is_tolerant && build.sides == Sides::Client;
    options.reconciles_properties = build.reconciles_properties;
    options.is_for_progenitor = build.is_for_progenitor();
    options.omits_webhooks = build.is_for_progenitor();
    options
}

/// Returns the options with which tools read a document that has no known crate.
fn build_for_tools() -> Build {
    Build::new("api")
}

/// Lowers a document for tools, with its `QUERY` operations unless the crate skips them and they add
/// a fault. Records that choice in `options`.
fn lower_with_valid_queries(
    workspace: &Workspace,
    version: Version,
    options: &mut Options,
) -> (Option<Contract>, Diagnostics) {
    let lower = |options: &Options| {
        // A resolver reports each broken reference only once.
        let resolver = Resolver::new(workspace, version);
        let (lowered, found) = lower_for_tools(&resolver, options.clone());
        let declares_query = lowered.as_ref().is_some_and(|lowered| lowered.declares_query);
        ((lowered.map(|lowered| lowered.contract), found), declares_query)
    };
    let of_crate = options.clone();
    options.query_method = QueryMethod::Lowered;
    let ((contract, found), declares_query) = lower(options);

    if of_crate.query_method != QueryMethod::Lowered
        && let Some(fallback) = QueryFallback::find(declares_query, &found, || lower(&of_crate).0)
    {
        *options = of_crate;
        return (Some(fallback.reading), fallback.diagnostics);
    }
    (contract, found)
}

fn lower_for_tools<'w>(
    resolver: &'w Resolver<'w>,
    mut options: Options,
) -> (Option<Lowered<'w>>, Diagnostics) {
    options.has_no_server = true;
    options.has_no_client = true;
    options.is_for_progenitor = false;
    // Webhooks are neither served nor called, so their faults must not be reported.
    options.omits_webhooks = true;
    counterpart_openapi::lower(resolver, &options)
}

/// Adds [`REST_DOCUMENT`] to other files, such as overlays.
struct WithRestDocument<'f> {
    text: String,
    others: &'f dyn Files,
}

impl Files for WithRestDocument<'_> {
    fn read(&self, path: &Path, limit: u64) -> io::Result<Vec<u8>> {
        if path.ends_with(REST_DOCUMENT) {
            Ok(self.text.clone().into_bytes())
        } else {
            self.others.read(path, limit)
        }
    }
}

pub(crate) fn errors(diagnostics: &Diagnostics, sources: &Sources) -> String {
    let errors = diagnostics.iter().filter(|found| found.severity == Severity::Error);
    let errors: Vec<String> =
        errors.map(|error| render::text_of(error, sources, Style::Plain)).collect();
    errors.join("\n").trim_end().to_owned()
}
