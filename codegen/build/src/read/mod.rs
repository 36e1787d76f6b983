//! The first step of every command: reads one version of a contract into its language's model.
//!
//! `language.rs` detects the language, and `openapi.rs`, `proto.rs` and `crd.rs` each read one.
//! `dialect.rs` finds the OpenAPI version of a file that only has schemas.
//! `strictness.rs` decides which warnings are errors.

mod crd;
pub(crate) mod dialect;
mod language;
pub(crate) mod openapi;
mod proto;
mod strictness;

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use counterpart_diagnostic::render::{self, Style};
use counterpart_diagnostic::{Diagnostic, Diagnostics, Severity, Sources, Span};
use counterpart_diff::evolution::{Change, Versioned};
use counterpart_diff::verdict::Report;
use counterpart_document::load::{Public, Unvouched};
use counterpart_model::{Contract, Version, rpc};
use counterpart_openapi::{FormerRules, PageReport, ServerGaps};

use self::dialect::Dialect;
pub use self::language::Language;
use crate::product::{ContractFile, Stage};
use crate::settings::Settings;
use crate::versions::publish::Publisher;

/// The version of protos and CRDs that declare none.
const UNVERSIONED: &str = "0.0.0";

/// The version to read, and what it's read for.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Subject<'a> {
    /// The inputs, for generating or checking them.
    Current,
    /// The snapshot at this path.
    Published(&'a Path),
    /// The inputs, as one side of `diff`.
    Compared(FormerRules),
    /// The inputs, for a tool that serves or calls their operations.
    Tool,
    /// The text of a generated crate's `openapi.json`, which already has its overlays.
    Copy(&'a str),
}

/// One version of a contract, as far as it could be read.
pub(crate) struct Reading {
    pub(crate) language: Language,
    /// There can be a model despite errors.
    pub(crate) model: Option<Model>,
    pub(crate) sources: Sources,
    pub(crate) diagnostics: Diagnostics,
    /// The files that were read, starting with the root document.
    pub(crate) documents: Vec<PathBuf>,
    pub(crate) facts: Facts,
}

pub(crate) enum Model {
    OpenApi(Box<openapi::Document>),
    Proto(Box<counterpart_proto::Model>),
    Crd(Box<counterpart_crd::Model>),
}

/// What reading finds out besides the model.
#[derive(Debug, Default)]
pub(crate) struct Facts {
    /// Where the contract declares its version.
    pub(crate) version_place: Option<Span>,
    pub(crate) publisher: Option<Publisher>,

    // Protos and CRDs.
    /// The files for a copy of the contract.
    pub(crate) copy: Vec<ContractFile>,
    /// Directories in which a new file can change the result.
    pub(crate) folders: Vec<PathBuf>,
    /// The packages of the protos and their imports.
    pub(crate) packages: BTreeSet<String>,

    // OpenAPI.
    pub(crate) dialect: Option<Dialect>,
    /// The number of operations in the document, including skipped and unselected ones.
    pub(crate) declared: usize,
    pub(crate) unselected: usize,
    pub(crate) selected_webhooks: usize,
    /// A message for each `--tag` and `--operation` that selects nothing.
    pub(crate) unknown_selections: Vec<String>,
    pub(crate) pages: PageReport,
    /// The files that were looked for, including missing and refused ones, but no overlays.
    pub(crate) requested: Vec<PathBuf>,
    /// The files that could be private, unless `accept` allows copying them.
    pub(crate) unvouched: Vec<Unvouched>,
    pub(crate) server_gaps: Option<ServerGaps>,
    /// The rules under which this document would mean something else.
    pub(crate) former_rules: FormerRules,
}

/// Reads a contract. The settings' inputs must be [located](Settings::located).
pub(crate) fn read(
    settings: &Settings,
    language: Language,
    subject: Subject<'_>,
    progress: &mut dyn FnMut(Stage),
) -> Reading {
    progress(Stage::Load);
    Reading::new(language).fill(settings, subject, progress)
}

/// Returns the directory whose files an old version reads, even if they have no definitions.
fn public_directory<'s>(settings: &'s Settings, subject: Subject<'s>) -> Option<&'s Path> {
    let snapshots = |root: &'s Path| root.ancestors().find(|above| above.ends_with("published"));
    match subject {
        Subject::Published(root) => snapshots(root),
        Subject::Compared(_) => {
            settings.revision.as_deref().or_else(|| snapshots(settings.first_input()))
        }
        Subject::Current | Subject::Tool | Subject::Copy(_) => None,
    }
}

impl Reading {
    pub(crate) fn new(language: Language) -> Self {
        Self {
            language,
            model: None,
            sources: Sources::default(),
            diagnostics: Diagnostics::default(),
            documents: Vec::new(),
            facts: Facts::default(),
        }
    }

    /// Reads a version to compare with this one. Its files are added to this reading's sources, so
    /// that one report can point into both.
    pub(crate) fn read_another(&mut self, settings: &Settings, subject: Subject<'_>) -> Self {
        let other = Self { sources: std::mem::take(&mut self.sources), ..Self::new(self.language) };
        let mut other = other.fill(settings, subject, &mut |_| ());
        self.sources = std::mem::take(&mut other.sources);
        other
    }

    /// Keeps a snapshot or an old revision readable if its errors may be in parts that the release
    /// which accepted it didn't read. Those parts count as skipped.
    pub(crate) fn excuse_newer_errors(&mut self) {
        if self.model.is_some() && self.facts.former_rules.omits_operations() {
            self.diagnostics.amend(|found| {
                let excused = || Diagnostic { severity: Severity::Skipped, ..found.clone() };
                (found.severity == Severity::Error).then(excused)
            });
        }
    }

    pub(crate) fn has_errors(&self) -> bool {
        self.diagnostics.has_errors()
    }

    /// Returns the model, unless there are errors.
    pub(crate) fn valid_model(&self) -> Option<&Model> {
        self.model.as_ref().filter(|_| !self.has_errors())
    }

    pub(crate) fn http_contract(&self) -> Option<&Contract> {
        self.model.as_ref()?.http_contract()
    }

    pub(crate) fn grpc_contract(&self) -> Option<&rpc::Contract> {
        let Some(Model::Proto(protos)) = &self.model else { return None };
        Some(protos.contract())
    }

    /// Renders the diagnostics without colors.
    pub(crate) fn diagnostics_text(&self) -> String {
        render::text(&self.diagnostics, &self.sources, Style::Plain)
    }

    fn fill(
        mut self,
        settings: &Settings,
        subject: Subject<'_>,
        progress: &mut dyn FnMut(Stage),
    ) -> Self {
        self.model = match self.language {
            Language::OpenApi => {
                let files = |path: &Path| openapi::read_file(settings, subject, path);
                let files = Public { files, directory: public_directory(settings, subject) };
                let document = openapi::read(settings, subject, &files, &mut self, progress);
                document.map(|document| Model::OpenApi(document.into()))
            }
            Language::Proto => proto::read(settings, subject, &mut self, progress)
                .map(|protos| Model::Proto(protos.into())),
            Language::Crd => crd::read(settings, subject, &mut self, progress)
                .map(|definitions| Model::Crd(definitions.into())),
        };
        strictness::raise_errors(settings, subject, &mut self.diagnostics);
        self
    }
}

impl Model {
    pub(crate) fn http_contract(&self) -> Option<&Contract> {
        let Self::OpenApi(document) = self else { return None };
        Some(&document.contract)
    }

    /// Classifies the changes since an older version, whose positions are in the same sources.
    pub(crate) fn judge_since(&self, old: &Self) -> Report {
        match (old, self) {
            (Self::OpenApi(old), Self::OpenApi(new)) => new.judge_since(old),
            (Self::Proto(old), Self::Proto(new)) => counterpart_proto::judge(old, new),
            (Self::Crd(old), Self::Crd(new)) => counterpart_crd::judge(old, new),
            _ => unreachable!("both versions are read in one language"),
        }
    }
}

impl Versioned for Model {
    fn version(&self) -> &Version {
        match self {
            Self::OpenApi(document) => document.contract.version(),
            Self::Proto(protos) => protos.version(),
            Self::Crd(definitions) => definitions.version(),
        }
    }

    fn services(&self) -> Vec<&str> {
        match self {
            Self::OpenApi(document) => document.contract.services(),
            Self::Proto(protos) => protos.services(),
            Self::Crd(definitions) => definitions.services(),
        }
    }

    fn changes_since(&self, earlier: &Self) -> Vec<Change> {
        match (earlier, self) {
            (Self::OpenApi(old), Self::OpenApi(new)) => new.contract.changes_since(&old.contract),
            (Self::Proto(old), Self::Proto(new)) => new.changes_since(old),
            (Self::Crd(old), Self::Crd(new)) => new.changes_since(old),
            _ => unreachable!("both versions are read in one language"),
        }
    }
}
