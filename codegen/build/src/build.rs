//! The input and all options of a run. The larger features' builder methods are in `options/`.

use std::collections::BTreeMap;
use std::path::{Component, Path, PathBuf};

use counterpart_diagnostic::Diagnostics;
use counterpart_document::resolve::Resolver;
use counterpart_emit::{Enums, Evolution, Layout, Options, Sides};
use counterpart_model::Contract;
use counterpart_openapi::{Naming, PageOptions, Selection};
use counterpart_proto::Include;

use crate::options::custom_types::OwnTypes;
use crate::options::extern_schemas::ExternCrate;
use crate::options::prost::Prost;
use crate::project::Project;

/// A builder that generates code from a contract in any [`Language`](crate::Language). Finish with
/// [`compile`](Self::compile) in a build script, or [`generate`](Self::generate) in other tools.
///
/// ```no_run
/// use counterpart_build::{Build, Sides};
///
/// Build::new("petstore.yaml").name("pets").sides(Sides::Client).compile();
/// Build::new("protos/orders.proto").input("protos/stock.proto").name("shop").compile();
/// Build::new("crds").compile();
/// ```
///
/// Build scripts don't read `counterpart.toml`. Instead, every key except `runtime` has a method of
/// the same name, with `-` replaced by `_`. The exceptions are:
///
/// | Key | Method |
/// |---|---|
/// | `client` | `progenitor` |
/// | `dependencies` | `dependency` |
/// | `document` | `new` and `input` |
/// | `extern-schemas` | `extern_schemas` and `extern_schemas_from` |
/// | `formats` | `format_type` |
/// | `only` | `sides` and `only_types` |
/// | `package` | `package_key` |
/// | `progenitor` | `progenitor_options` |
/// | `schemas` | `schema_type` and `schema_derive` |
/// | `words` | `word` |
#[derive(Debug, Clone)]
#[expect(clippy::struct_excessive_bools, reason = "each is an option with a method of its own")]
pub struct Build {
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
    pub(crate) keeps_undeclared: bool,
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
    /// The default depends on the sides and the layout.
    pub(crate) recursive_types: Option<bool>,
    pub(crate) merges_files: bool,
    pub(crate) has_query_method: bool,
    pub(crate) has_portable_openapi: bool,
    pub(crate) sides: Sides,
    /// The default depends on `is_tolerant`.
    pub(crate) enums: Option<Enums>,
    pub(crate) is_tolerant: bool,
    /// Keeps the properties that a tolerant client has, without being tolerant otherwise.
    pub(crate) reconciles_properties: bool,
    pub(crate) idempotent: Vec<String>,
    /// Set if the includes come from a `counterpart.toml`.
    pub(crate) vendor_directory: Option<counterpart_proto::VendorDirectory>,
    /// Codes of diagnostics that are not reported.
    pub(crate) accepted: Vec<String>,
    /// The keys of `counterpart.toml` that weren't applied, although they can affect a report.
    pub(crate) ignored_keys: Vec<&'static str>,
    pub(crate) client: Client,
    #[cfg(feature = "progenitor")]
    pub(crate) progenitor: crate::options::progenitor::Choices,
    pub(crate) command: String,
    pub(crate) shown: Option<String>,
    pub(crate) published: Option<Vec<PathBuf>>,
    pub(crate) is_judged: bool,
    pub(crate) omits_code: bool,
    pub(crate) lint: Option<Lint>,
    pub(crate) advice: Vec<&'static counterpart_diagnostic::Code>,
    /// The folder that references cannot leave.
    pub(crate) root: Option<PathBuf>,
    /// The `contract.toml` that the options come from.
    pub(crate) project: Option<Project>,
}

/// The argument of [`Build::interface`]. A script that names an earlier interface doesn't compile,
/// because its program would behave differently.
#[doc(hidden)]
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Interface {
    V4,
}

/// A further check of an OpenAPI document.
pub(crate) type Lint = fn(&Contract, &Resolver<'_>) -> Diagnostics;

/// The interface of the client for an OpenAPI document.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Client {
    Counterpart,
    #[cfg(feature = "progenitor")]
    Progenitor,
    #[cfg(feature = "progenitor")]
    ProgenitorBuilder,
}

impl Build {
    /// Creates a builder for the given input. By default, it generates client and server modules,
    /// named after the input.
    ///
    /// The input can be an OpenAPI document, a `.proto` file, a directory of protos, a descriptor
    /// set, or a file or directory containing CustomResourceDefinitions.
    ///
    /// For protos, code is generated for every service and type in the *entry files*. In a
    /// directory, that means all files except:
    ///
    /// - hidden files, build output and `node_modules`
    /// - published versions
    /// - copies of well-known libraries, such as `google/api`
    /// - files in a nested include directory
    ///
    /// In a descriptor set, the entry files are those that no other file imports, the rest of their
    /// packages, and any files that define services, again excluding well-known libraries. In a
    /// `buf` image, they're the files that aren't marked as imports.
    ///
    /// Protos can be UTF-8 or UTF-16, with any line endings.
    pub fn new(document: impl AsRef<Path>) -> Self {
        Self {
            inputs: vec![document.as_ref().to_owned()],
            includes: Vec::new(),
            extern_packages: BTreeMap::new(),
            prost: Prost::default(),
            extern_schemas: BTreeMap::new(),
            extern_crates: BTreeMap::new(),
            borrowers: Vec::new(),
            regenerated_workspace: None,
            keeps_undeclared: false,
            only_types: false,
            dependencies: BTreeMap::new(),
            own: OwnTypes::default(),
            naming: Naming::default(),
            pages: PageOptions::default(),
            selection: Selection::default(),
            overlays: Vec::new(),
            name: None,
            version: None,
            kubernetes_version: None,
            layout: Layout::Modules,
            package: BTreeMap::new(),
            is_sdk: false,
            recursive_types: None,
            merges_files: false,
            has_query_method: false,
            has_portable_openapi: false,
            sides: Sides::Both,
            enums: None,
            is_tolerant: false,
            reconciles_properties: false,
            idempotent: Vec::new(),
            vendor_directory: None,
            accepted: Vec::new(),
            ignored_keys: Vec::new(),
            client: Client::Counterpart,
            #[cfg(feature = "progenitor")]
            progenitor: crate::options::progenitor::Choices::default(),
            command: "counterpart-build".to_owned(),
            shown: None,
            published: None,
            is_judged: false,
            omits_code: false,
            lint: None,
            advice: Vec::new(),
            root: None,
            project: None,
        }
    }

    /// Adds another file or directory of protos or CustomResourceDefinitions to the contract.
    #[must_use]
    pub fn input(mut self, path: impl AsRef<Path>) -> Self {
        self.inputs.push(path.as_ref().to_owned());
        self
    }

    /// Adds a directory to search for proto imports, like the `-I` flag of `protoc`. For a proto
    /// outside all include directories, its own directory and parent directories are searched too.
    /// Use `PREFIX=FOLDER` to make a directory's files importable as `PREFIX/…`.
    ///
    /// The search through parent directories stops at the root of the proto's git repository.
    #[must_use]
    pub fn include(mut self, folder: impl AsRef<Path>) -> Self {
        self.includes.push(folder.as_ref().to_owned());
        self
    }

    /// Uses another crate's types for a proto package and its subpackages, instead of generating
    /// them: `extern_package("google.type", "::google_types::r#type")`. You can also pass the fully
    /// qualified name of a single type.
    #[must_use]
    pub fn extern_package(mut self, package: impl Into<String>, module: impl Into<String>) -> Self {
        // `extern_path` of prost has a leading dot.
        self.extern_packages
            .insert(package.into().trim_start_matches('.').to_owned(), module.into());
        self
    }

    /// Adds a dependency to the generated crate, for a custom type, derive or
    /// [`extern_package`](Self::extern_package). `value` is TOML, as in `Cargo.toml`: `"1.2"`
    /// including the quotes, or `{ path = "../types" }`.
    #[must_use]
    pub fn dependency(mut self, name: impl Into<String>, value: impl Into<String>) -> Self {
        self.dependencies.insert(name.into(), value.into());
        self
    }

    /// Selects the OpenAPI operations with the given tag. Once you select anything, only the
    /// selected operations and the types they use are generated.
    ///
    /// A leading `!`, as in `!admin`, excludes the operations instead, unless a tag really has that
    /// name. Exclusions win, except for an operation that a selected one needs. With only
    /// exclusions, everything else is selected.
    #[must_use]
    pub fn tag(mut self, tag: impl Into<String>) -> Self {
        self.selection.tags.push(tag.into());
        self
    }

    /// Like [`tag`](Self::tag), but selects operations by `operationId` or method name. The name
    /// can have `*` wildcards, as in `list_*` or `!delete_*`.
    #[must_use]
    pub fn operation(mut self, name: impl Into<String>) -> Self {
        self.selection.operations.push(name.into());
        self
    }

    /// Applies an OpenAPI Overlay file to the root document and its published versions. Overlays
    /// are applied in the order they're added.
    ///
    /// Diagnostics for a value added by an overlay point to the object it was added to.
    #[must_use]
    pub fn overlay(mut self, path: impl AsRef<Path>) -> Self {
        self.overlays.push(path.as_ref().to_owned());
        self
    }

    /// Sets the contract's name, which is also used for the subdirectory of `OUT_DIR`.
    #[must_use]
    pub fn name(mut self, name: impl Into<String>) -> Self {
        self.name = Some(name.into());
        self
    }

    /// Sets the contract version for CustomResourceDefinitions, which are unversioned unless one
    /// has an `app.kubernetes.io/version` label. Other contracts declare their own version.
    #[must_use]
    pub fn version(mut self, version: impl Into<String>) -> Self {
        self.version = Some(version.into());
        self
    }

    /// Generates only the client or only the server.
    #[must_use]
    pub fn sides(mut self, sides: Sides) -> Self {
        self.sides = sides;
        self
    }

    /// Sets how to handle enum values that aren't listed in the OpenAPI document.
    #[must_use]
    pub fn enums(mut self, enums: Enums) -> Self {
        self.enums = Some(enums);
        self
    }

    /// Makes an OpenAPI client accept responses that violate formats and constraints, as long as
    /// its types can represent them. Enums become [open](Enums::Open), unless
    /// [`enums`](Self::enums) is set. Servers stay strict.
    #[doc(alias = "lenient")]
    #[must_use]
    pub fn tolerant(mut self) -> Self {
        self.is_tolerant = true;
        self
    }

    /// Does nothing. Build scripts from the 0.1 manual call it.
    #[doc(hidden)]
    #[must_use]
    pub fn interface(self, _: Interface) -> Self {
        self
    }

    /// Generates a progenitor-style client instead of Counterpart's own. No server is generated.
    ///
    /// If progenitor accepts the document, the client is identical to progenitor's output. Other
    /// documents, such as OpenAPI 3.1 documents, are adapted first, and the diagnostics list
    /// anything that's missing from the client.
    #[cfg(feature = "progenitor")]
    #[must_use]
    #[expect(
        clippy::needless_pass_by_value,
        reason = "like the other options; progenitor's enum is not `Copy`"
    )]
    pub fn progenitor(mut self, style: crate::InterfaceStyle) -> Self {
        self.client = match style {
            crate::InterfaceStyle::Positional => Client::Progenitor,
            crate::InterfaceStyle::Builder => Client::ProgenitorBuilder,
        };
        self
    }

    /// Generates a whole crate instead of modules.
    #[must_use]
    pub fn layout(mut self, layout: Layout) -> Self {
        self.layout = layout;
        self
    }

    /// Sets the regeneration command shown in the header of each generated file.
    #[must_use]
    pub fn command(mut self, command: impl Into<String>) -> Self {
        self.command = command.into();
        self
    }

    /// Sets the input name shown in the header of each generated file. The default is the input's
    /// path, or its file name for an [SDK](Self::sdk).
    #[must_use]
    pub fn shown(mut self, shown: impl Into<String>) -> Self {
        self.shown = Some(shown.into());
        self
    }

    /// Compares against the given published versions, oldest first, instead of the versions stored
    /// next to the input.
    #[must_use]
    pub fn published(mut self, versions: Vec<PathBuf>) -> Self {
        self.published = Some(versions);
        self
    }

    /// Classifies the changes since the last published version, and warns if the version number
    /// doesn't reflect them. The result is available from
    /// [`Generation::verdict`](crate::Generation::verdict).
    #[must_use]
    pub fn judged(mut self) -> Self {
        self.is_judged = true;
        self
    }

    /// Skips the emitters that can't report anything, so the product may have no files.
    #[doc(hidden)]
    #[must_use]
    pub fn without_code(mut self) -> Self {
        self.omits_code = true;
        self
    }

    /// Adds a check of an OpenAPI document that needs crates which build scripts do without.
    #[doc(hidden)]
    #[must_use]
    pub fn with_lint(mut self, lint: Lint) -> Self {
        self.lint = Some(lint);
        self
    }

    /// Makes a folder the root of all references of an OpenAPI document, so that the copy of a
    /// download reaches no other local file.
    #[doc(hidden)]
    #[must_use]
    pub fn confined_to(mut self, folder: impl AsRef<Path>) -> Self {
        self.root = Some(folder.as_ref().to_owned());
        self
    }

    /// Returns the contract's input files and directories. As with `protoc`, a proto's path can be
    /// relative to an include directory.
    pub fn inputs(&self) -> Vec<PathBuf> {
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

    /// Returns the arguments passed to [`include`](Self::include).
    #[doc(hidden)]
    pub fn includes(&self) -> &[PathBuf] {
        &self.includes
    }

    /// The file for a path that the reader of documents asks for.
    pub(crate) fn file_for(&self, path: &Path) -> PathBuf {
        match &self.root {
            Some(root)
                if !path.starts_with(root) && !self.overlays.iter().any(|own| own == path) =>
            {
                let names = path.components().filter(|part| matches!(part, Component::Normal(_)));
                root.components().chain(names).collect()
            }
            _ => path.to_owned(),
        }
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
        self.client != Client::Counterpart
    }

    pub(crate) fn settings(&self) -> Options {
        let mut settings = self.options(None);
        settings.is_schema_crate = self.only_types;
        settings.is_sdk = self.is_sdk;
        settings.merges_files = self.merges_files;
        settings.is_tolerant = self.is_tolerant;
        settings.keeps_undeclared = self.keeps_undeclared;
        settings.idempotent.clone_from(&self.idempotent);
        settings.schema_types = self.own.schema_types();
        settings.derives.clone_from(&self.own.derives);
        settings.schema_derives.clone_from(&self.own.schema_derives);
        settings.schema_attributes.clone_from(&self.own.schema_attributes);
        settings
    }

    pub(crate) fn options(&self, evolution: Option<Evolution>) -> Options {
        // The folders of this machine do not belong into a published crate.
        let file_name = self.first_input().file_name().filter(|_| self.is_sdk);
        let input = file_name.map_or(self.first_input(), Path::new);
        let input = input.to_string_lossy().replace(std::path::MAIN_SEPARATOR, "/");
        Options {
            layout: self.layout.clone(),
            sides: self.sides,
            enums: self.enums.unwrap_or(if self.is_tolerant { Enums::Open } else { Enums::Closed }),
            command: self.command.clone(),
            source: self.shown.clone().unwrap_or(input),
            evolution,
            ..Options::default()
        }
    }
}
