//! The pipeline: load, resolve, lower, check, emit.

use std::path::{Path, PathBuf};

use counterpart_check::evolution::{Versioned, check_version};
use counterpart_check::lint;
use counterpart_diagnostic::{Diagnostic, Diagnostics, Severity, Sources, codes};
use counterpart_document::load::{Disk, Node, Version, Workspace};
use counterpart_document::resolve::Resolver;
use counterpart_emit::{Enums, Evolution, File, Interface, Layout, Options, Sides};
use counterpart_model::Contract;

use crate::published::published_versions;

/// Input and options of [`generate`].
#[derive(Debug, Clone)]
pub struct Settings {
    /// The root document.
    pub document: PathBuf,
    /// Name of the document in the headers of generated files.
    pub shown: String,
    /// Name of the contract, in kebab case.
    pub name: String,
    /// Replaces `info.version`.
    pub version: Option<String>,
    /// Root documents of the published versions, oldest first: see [`published_versions`](crate::published_versions).
    pub published: Vec<PathBuf>,
    /// A whole crate, or only its modules.
    pub layout: Layout,
    /// A client, a server, or both.
    pub sides: Sides,
    /// The treatment of values that enumerations do not list.
    pub enums: Enums,
    /// The command to run again after a change, for headers and messages: `counterpart generate`.
    pub command: String,
}

impl Settings {
    /// Settings that generate modules for both sides of a document, which are named after its file. Versions that are
    /// published next to the document are found.
    pub fn new(document: impl Into<PathBuf>) -> Self {
        let document = document.into();
        Self {
            shown: document.display().to_string(),
            name: document.file_stem().map_or_else(|| "api".into(), |stem| stem.to_string_lossy().into_owned()),
            version: None,
            published: published_versions(&document),
            document,
            layout: Layout::Modules,
            sides: Sides::Both,
            enums: Enums::Closed,
            command: "counterpart-build".to_owned(),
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

/// Result of [`generate`]: files to write, and diagnostics.
#[derive(Debug, Default)]
pub struct Product {
    /// Text of all files that were read, to which diagnostics refer.
    pub sources: Sources,
    /// Problems, in the order of the document.
    pub diagnostics: Diagnostics,
    /// The model of the contract; `None` if the document cannot be read.
    pub contract: Option<Contract>,
    /// Files to write; empty if there is an error.
    pub files: Vec<File>,
    /// Documentation of the contract in Markdown.
    pub page: Option<String>,
    /// Files of the contract, the root document first.
    pub documents: Vec<PathBuf>,
    /// Files of its published versions.
    pub published: Vec<PathBuf>,
    /// Changes since the last published version; `None` if there is none, or the present version is published itself.
    pub changes: Option<Changes>,
    /// Number of operations in the document, including skipped ones.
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

    /// Returns true if the document itself is wrong: it has an error, or a part was skipped because of a broken reference. Parts that
    /// are only unsupported do not count.
    pub fn is_faulty(&self) -> bool {
        let reading = || codes::load::ALL.iter().chain(codes::resolve::ALL);
        let broken =
            |found: &Diagnostic| found.severity == Severity::Skipped && reading().any(|code| *code == found.code);
        self.has_errors() || self.diagnostics.iter().any(broken)
    }

    /// Number of diagnostics with a severity.
    pub fn count(&self, severity: Severity) -> usize {
        self.diagnostics.iter().filter(|diagnostic| diagnostic.severity == severity).count()
    }
}

/// Generates code from an OpenAPI document, without writing it. `progress` is called at the start of each stage.
pub fn generate(settings: &Settings, progress: &mut dyn FnMut(Stage)) -> Product {
    generate_with_interface(settings, Interface::default(), progress)
}

/// Like [`generate`], with the shapes and names of an interface.
pub fn generate_with_interface(settings: &Settings, interface: Interface, progress: &mut dyn FnMut(Stage)) -> Product {
    let mut product = Product::default();
    progress(Stage::Load);
    // A crate contains its document.
    let expand = if matches!(settings.layout, Layout::Crate(_)) { Expand::Yes } else { Expand::No };
    let Some(mut loaded) = lower(settings, &settings.document, expand, &mut product, progress) else {
        return product;
    };
    progress(Stage::Check);
    let published = published(settings, &mut product);
    if let Some(last) = published.last() {
        counterpart_openapi::keep_names(&mut loaded.contract, last);
    }
    if let Some(diagnostic) = check_version(&loaded.contract, &published, loaded.contract.origin.span) {
        product.diagnostics.push(diagnostic);
    }
    product.diagnostics.extend(lint::lint(&loaded.contract));
    product.changes = changes(&loaded.contract, &published);
    if !product.has_errors() {
        progress(Stage::Emit);
        let options = options(settings, &loaded.contract, &published);
        let mut files = counterpart_emit::emit_with_interface(&loaded.contract, &options, interface);
        files.extend(loaded.expanded.map(|text| File { path: "openapi.json".to_owned(), text }));
        product.files = files;
        product.page = Some(counterpart_emit::page(&loaded.contract));
    }
    product.contract = Some(loaded.contract);
    product
}

pub(crate) struct Loaded {
    pub(crate) contract: Contract,
    /// The expanded document as JSON, if [`Expand::Yes`] was asked for.
    pub(crate) expanded: Option<String>,
}

/// Whether [`lower`] also returns the expanded document, which takes a while for large contracts.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Expand {
    Yes,
    No,
}

pub(crate) fn lower(
    settings: &Settings,
    path: &Path,
    expand: Expand,
    product: &mut Product,
    progress: &mut dyn FnMut(Stage),
) -> Option<Loaded> {
    let workspace = Workspace::load(path, &Disk, &mut product.sources, &mut product.diagnostics);
    let workspace = workspace?;
    product.documents.extend(workspace.files().map(Path::to_owned));
    product.declared = declared(workspace.root());
    progress(Stage::Lower);
    let version = Version::of(workspace.root(), &mut product.diagnostics)?;
    let resolver = Resolver::new(&workspace, version);
    let lowering = counterpart_openapi::Settings { name: settings.name.clone(), version: settings.version.clone() };
    let (lowered, diagnostics) = counterpart_openapi::lower(&resolver, &lowering);
    product.diagnostics.extend(diagnostics);
    let lowered = lowered?;
    let expanded = (expand == Expand::Yes).then(|| counterpart_openapi::expand(&lowered));
    Some(Loaded { contract: lowered.contract, expanded })
}

/// The number of operations in a document, before any is skipped.
fn declared(root: Node<'_>) -> usize {
    const METHODS: &[&str] = &["get", "put", "post", "delete", "options", "head", "patch", "trace"];
    let items = root.get("paths").into_iter().flat_map(Node::members);
    items.map(|item| METHODS.iter().filter(|method| item.value.get(method).is_some()).count()).sum()
}

/// Number of combinations of operation, status and problem code in a contract.
pub fn triples(contract: &Contract) -> usize {
    let coded = |case: &&counterpart_model::ErrorCase| matches!(case.kind, counterpart_model::ErrorKind::Coded(_));
    let served = contract.operations.iter().filter(|operation| operation.is_served());
    served.map(|operation| operation.errors.iter().filter(coded).count()).sum()
}

/// Lowers every published version. Each keeps the names of the one before it. One with errors is itself an error, since
/// the contract cannot be compared with it.
fn published(settings: &Settings, product: &mut Product) -> Vec<Contract> {
    let mut all: Vec<Contract> = Vec::new();
    for path in &settings.published {
        let mut apart = Product { sources: std::mem::take(&mut product.sources), ..Product::default() };
        let settings = Settings { version: None, ..settings.clone() };
        let loaded = lower(&settings, path, Expand::No, &mut apart, &mut |_| ());
        product.sources = apart.sources;
        product.published.extend(apart.documents);
        match loaded {
            Some(Loaded { mut contract, .. }) if !apart.diagnostics.has_errors() => {
                if let Some(last) = all.last() {
                    counterpart_openapi::keep_names(&mut contract, last);
                }
                all.push(contract);
            }
            _ => {
                let message = format!("the published version `{}` has errors", path.display());
                product.diagnostics.push(broken(message, &apart.diagnostics));
                product.diagnostics.extend(apart.diagnostics);
            }
        }
    }
    all
}

/// A published version has errors: the diagnostic is placed at the first of them.
pub(crate) fn broken(message: String, found: &Diagnostics) -> Diagnostic {
    let diagnostic = Diagnostic::error(codes::evolution::PUBLISHED_BROKEN, message);
    match found.iter().find_map(|found| found.labels.first()) {
        Some(first) => diagnostic.at(first.span, "the first error is here"),
        None => diagnostic,
    }
}

/// The changes since the last published version, if it is not the current one.
pub(crate) fn changes<C: Versioned>(current: &C, published: &[C]) -> Option<Changes> {
    let last = published.last().filter(|last| last.version().text != current.version().text)?;
    let notes = current.changes_since(last).iter().map(ToString::to_string).collect();
    Some(Changes { since: last.version().text.clone(), notes })
}

fn options(settings: &Settings, contract: &Contract, published: &[Contract]) -> Options {
    Options {
        layout: settings.layout.clone(),
        sides: settings.sides,
        enums: settings.enums,
        command: settings.command.clone(),
        source: settings.shown.clone(),
        evolution: Evolution::new(contract, published),
    }
}
