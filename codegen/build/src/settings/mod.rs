//! Everything that a run depends on, apart from the contract's content.
//!
//! [`Build`](crate::Build)'s methods fill the [`Settings`], and so does `counterpart.toml`, through
//! `config/keys.rs`. Each larger feature has a file here, with its methods and its checks.
//!
//! An option that would have no effect is refused rather than ignored. `checks.rs` lists the
//! checks. `applicability.rs` says which contract languages each simple option applies to, and runs
//! the language's checks on paths. `rust_path.rs` validates the Rust paths that options put into
//! generated code.

pub(crate) mod applicability;
pub(crate) mod checks;
pub(crate) mod custom_types;
pub(crate) mod extern_schemas;
mod idempotent;
mod kubernetes;
mod naming;
mod package;
mod pagination;
#[cfg(feature = "progenitor")]
pub(crate) mod progenitor;
pub(crate) mod prost;
mod proto_paths;
pub(crate) mod rust_path;
pub(crate) mod sdk;
pub(crate) mod undeclared_properties;
pub(crate) mod warnings;

use std::collections::BTreeMap;
use std::fmt;
use std::path::{Path, PathBuf};

use counterpart_diagnostic::Diagnostics;
use counterpart_document::resolve::Resolver;
use counterpart_emit::{Enums, Layout, Options, Sides};
use counterpart_model::Contract;
use counterpart_openapi::{Naming, PageOptions, Selection};
use counterpart_proto::Include;

use self::custom_types::OwnTypes;
use self::extern_schemas::ExternCrate;
use self::prost::Prost;
use crate::config::ClientInterface;
use crate::project::Project;

/// The inputs and options of a run. Most fields are explained by the `Build` method that sets them.
#[derive(Debug, Clone, Default)]
#[expect(clippy::struct_excessive_bools, reason = "each is an option with a method of its own")]
pub(crate) struct Settings {
    /// Never empty.
    pub(crate) inputs: Vec<PathBuf>,
    pub(crate) includes: Vec<PathBuf>,
    /// Rust paths by package.
    pub(crate) extern_packages: BTreeMap<String, String>,
    pub(crate) prost: Prost,
    /// Rust paths by file of schemas.
    pub(crate) extern_schemas: BTreeMap<PathBuf, String>,
    /// The crates in `extern_schemas` whose options can be read, by their Rust path.
    pub(crate) extern_crates: BTreeMap<String, ExternCrate>,
    /// The directories of the lenders that are being read, to detect a cycle.
    pub(crate) borrowers: Vec<PathBuf>,
    /// The root of the workspace, if this run regenerates all of its crates.
    pub(crate) regenerated_workspace: Option<PathBuf>,
    pub(crate) keeps_undeclared: Option<bool>,
    pub(crate) only_types: bool,
    /// Values of `Cargo.toml` by crate.
    pub(crate) dependencies: BTreeMap<String, String>,
    pub(crate) own: OwnTypes,
    pub(crate) naming: Naming,
    pub(crate) pages: PageOptions,
    pub(crate) selection: Selection,
    pub(crate) overlays: Vec<PathBuf>,
    pub(crate) name: Option<String>,
    pub(crate) version: Option<String>,
    pub(crate) kubernetes_version: Option<counterpart_crd::KubernetesVersion>,
    pub(crate) layout: Layout,
    /// Values of `[package]` in TOML, by key.
    pub(crate) package: BTreeMap<String, String>,
    pub(crate) is_sdk: bool,
    /// Judges the overlays like those of an SDK, without generating one.
    pub(crate) has_sdk_overlays: bool,
    pub(crate) sides: Sides,
    /// The default depends on `is_tolerant`.
    pub(crate) enums: Option<Enums>,
    pub(crate) is_tolerant: bool,
    /// Keeps the properties that a tolerant client has, without being tolerant otherwise.
    pub(crate) reconciles_properties: bool,
    /// Whether a comparison counts an operation that enters or leaves the selection as added or
    /// removed. A client's selection only decides what it can call.
    pub(crate) serves_selection: bool,
    pub(crate) idempotent: Vec<String>,
    /// Set if the includes come from a `counterpart.toml`.
    pub(crate) vendor_directory: Option<counterpart_proto::VendorDirectory>,
    /// Codes of diagnostics that are not reported.
    pub(crate) accepted: Vec<String>,
    /// The keys of `counterpart.toml` that weren't applied, although they can affect a report.
    pub(crate) ignored_keys: Vec<&'static str>,
    pub(crate) client: ClientInterface,
    #[cfg(feature = "progenitor")]
    pub(crate) progenitor: progenitor::Choices,
    pub(crate) command: String,
    pub(crate) shown: Option<String>,
    pub(crate) published: Option<Vec<PathBuf>>,
    pub(crate) is_judged: bool,
    pub(crate) omits_code: bool,
    pub(crate) lint: Option<Lint>,
    /// The folder that references cannot leave.
    pub(crate) root: Option<PathBuf>,
    /// The temporary folder with the inputs, if they were copied from a git revision.
    pub(crate) revision: Option<PathBuf>,
    /// The `contract.toml` that the options come from.
    pub(crate) project: Option<Project>,
}

/// A further check of an OpenAPI document.
pub(crate) type Lint = fn(&Contract, &Resolver<'_>) -> Diagnostics;

impl Settings {
    pub(crate) fn new(input: &Path) -> Self {
        let command = "counterpart-build".to_owned();
        Self { inputs: vec![input.to_owned()], command, ..Self::default() }
    }

    /// Returns these settings with the paths at which the inputs are found. As with `protoc`, a
    /// proto's path can be relative to an include directory.
    pub(crate) fn located(&self) -> Self {
        Self { inputs: self.located_inputs(), ..self.clone() }
    }

    pub(crate) fn located_inputs(&self) -> Vec<PathBuf> {
        let locate = |input: &PathBuf| {
            let included =
                self.includes.iter().filter_map(|include| Include::new(include).locate(input));
            std::iter::once(input.clone())
                .chain(included)
                .find(|path| path.exists())
                .unwrap_or_else(|| input.clone())
        };
        self.inputs.iter().map(locate).collect()
    }

    pub(crate) fn first_input(&self) -> &Path {
        self.inputs.first().expect("`new` sets an input")
    }

    pub(crate) fn contract_name(&self) -> String {
        let of_input =
            || self.first_input().file_stem().map_or("api".into(), |stem| stem.to_string_lossy());
        self.name.clone().unwrap_or_else(|| of_input().into_owned())
    }

    pub(crate) fn is_for_progenitor(&self) -> bool {
        self.client != ClientInterface::Counterpart
    }

    /// Returns true if schemas are lowered for a tolerant client, which `check` does too.
    pub(crate) fn reads_as_tolerant_client(&self) -> bool {
        self.reconciles_properties || self.is_tolerant && self.sides == Sides::Client
    }

    pub(crate) fn enums(&self) -> Enums {
        self.enums.unwrap_or(if self.is_tolerant { Enums::Open } else { Enums::Closed })
    }

    /// Returns the emitters' options, without the published versions and the shared types.
    pub(crate) fn emit_options(&self) -> Options {
        // A published crate mustn't reveal local directories.
        let file_name = self.first_input().file_name().filter(|_| self.is_sdk);
        let input = file_name.map_or(self.first_input(), Path::new);
        let input = input.to_string_lossy().replace(std::path::MAIN_SEPARATOR, "/");
        Options {
            layout: self.layout.clone(),
            sides: self.sides,
            enums: self.enums(),
            command: self.command.clone(),
            source: self.shown.clone().unwrap_or(input),
            is_schema_crate: self.only_types,
            is_sdk: self.is_sdk,
            is_tolerant: self.is_tolerant,
            undeclared: self.undeclared(),
            idempotent: self.idempotent.clone(),
            schema_types: self.own.schema_types(),
            derives: self.own.derives.clone(),
            schema_derives: self.own.schema_derives.clone(),
            schema_attributes: self.own.schema_attributes.clone(),
            ..Options::default()
        }
    }
}

/// The error returned when a [`Build`](crate::Build) has invalid inputs or options. The message
/// refers to options by their CLI flags.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct UsageError(pub(crate) String);

impl fmt::Display for UsageError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

impl std::error::Error for UsageError {}

impl From<UsageError> for String {
    fn from(error: UsageError) -> Self {
        error.0
    }
}

fn without_effect(flag: &str, subject: &dyn fmt::Display) -> UsageError {
    UsageError(format!("`{flag}` has no effect on {subject}; remove it"))
}

/// Fails if there are any messages, with one per line.
fn fail_with(messages: &[String]) -> Result<(), UsageError> {
    if messages.is_empty() { Ok(()) } else { Err(UsageError(messages.join("\n"))) }
}
