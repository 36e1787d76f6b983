//! The input and all options of a run.

use std::collections::BTreeMap;
use std::path::{Component, Path, PathBuf};

use counterpart_diagnostic::Diagnostics;
use counterpart_document::resolve::Resolver;
use counterpart_emit::{Enums, Evolution, Interface, Layout, Options, Settings, Sides};
use counterpart_model::Contract;
use counterpart_model::runtime::TargetRuntime;
use counterpart_openapi::{Naming, PageOptions, Selection};
use counterpart_proto::Include;

use crate::config::OlderRuntime;
use crate::language::Language;
use crate::own_types::{self, OwnTypes};
use crate::product::{Generation, Stage};
use crate::project::Project;
use crate::prost::Prost;
use crate::usage::{self, UsageError};

/// Generates code from a contract in any [`Language`]. Build scripts end with
/// [`compile`](Self::compile), and tools with [`generate`](Self::generate).
///
/// ```no_run
/// use counterpart_build::{Build, Interface, Sides};
///
/// Build::new("petstore.yaml").interface(Interface::V4).name("pets").sides(Sides::Client).compile();
/// Build::new("protos/orders.proto").input("protos/stock.proto").interface(Interface::V4).name("shop").compile();
/// Build::new("crds").interface(Interface::V4).compile();
/// ```
///
/// A build script does not read `counterpart.toml`. Each key of that file except `runtime` has a
/// method, which has the key's name with `_` for `-`, except for these:
///
/// | key | method |
/// |---|---|
/// | `client` | `progenitor` |
/// | `dependencies` | `dependency` |
/// | `document` | `new` and `input` |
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
    pub(crate) older_runtime: Option<OlderRuntime>,
    /// Values of `[package]` in TOML, by key.
    pub(crate) package: BTreeMap<String, String>,
    pub(crate) is_sdk: bool,
    /// The default depends on the sides and the layout.
    pub(crate) recursive_types: Option<bool>,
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
    pub(crate) interface: Interface,
    pub(crate) client: Client,
    #[cfg(feature = "progenitor")]
    pub(crate) progenitor: crate::progenitor::Choices,
    pub(crate) command: String,
    pub(crate) shown: Option<String>,
    pub(crate) published: Option<Vec<PathBuf>>,
    pub(crate) is_judged: bool,
    pub(crate) lint: Option<Lint>,
    pub(crate) advice: Vec<&'static counterpart_diagnostic::Code>,
    /// The folder that references cannot leave.
    pub(crate) root: Option<PathBuf>,
    /// The `contract.toml` that the options come from.
    pub(crate) project: Option<Project>,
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
    /// Generates modules with a client and a server, which are named after the input.
    ///
    /// The input is an OpenAPI document; a `.proto` file, a folder of them or a descriptor set; or
    /// a file or folder with CustomResourceDefinitions.
    ///
    /// All services and types of the *entry files* of protos are generated. In a folder, these do
    /// not count as entry files:
    ///
    /// - hidden files, build output and `node_modules`
    /// - published versions
    /// - copies of well-known libraries, such as `google/api`
    /// - the files of an include folder inside it
    ///
    /// The entry files of a descriptor set are those that no other file imports, the rest of their
    /// packages, and files with services, again without well-known libraries. In an image of `buf`,
    /// they are the files that it does not mark as imports.
    ///
    /// Protos can be UTF-8 or UTF-16, with any line ends.
    pub fn new(document: impl AsRef<Path>) -> Self {
        Self {
            inputs: vec![document.as_ref().to_owned()],
            includes: Vec::new(),
            extern_packages: BTreeMap::new(),
            prost: Prost::default(),
            extern_schemas: BTreeMap::new(),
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
            older_runtime: None,
            package: BTreeMap::new(),
            is_sdk: false,
            recursive_types: None,
            sides: Sides::Both,
            enums: None,
            is_tolerant: false,
            reconciles_properties: false,
            idempotent: Vec::new(),
            vendor_directory: None,
            accepted: Vec::new(),
            interface: Interface::default(),
            client: Client::Counterpart,
            #[cfg(feature = "progenitor")]
            progenitor: crate::progenitor::Choices::default(),
            command: "counterpart-build".to_owned(),
            shown: None,
            published: None,
            is_judged: false,
            lint: None,
            advice: Vec::new(),
            root: None,
            project: None,
        }
    }

    /// Adds another file or folder of protos or CustomResourceDefinitions to the contract.
    #[must_use]
    pub fn input(mut self, path: impl AsRef<Path>) -> Self {
        self.inputs.push(path.as_ref().to_owned());
        self
    }

    /// Adds a folder in which the imports of protos are looked up, like `-I` of `protoc`. A proto
    /// that is in no such folder also finds its imports in its own folder and in those above it.
    /// With `PREFIX=FOLDER`, the files of the folder are imported as `PREFIX/…`.
    ///
    /// The search in the folders above a proto stays within its git repository.
    #[must_use]
    pub fn include(mut self, folder: impl AsRef<Path>) -> Self {
        self.includes.push(folder.as_ref().to_owned());
        self
    }

    /// Takes the types of a package of protos, and of the packages below it, from another crate
    /// instead of generating them: `extern_package("google.type", "::google_types::r#type")`. It
    /// also takes the full name of a single type.
    #[must_use]
    pub fn extern_package(mut self, package: impl Into<String>, module: impl Into<String>) -> Self {
        // `extern_path` of prost has a leading dot.
        self.extern_packages
            .insert(package.into().trim_start_matches('.').to_owned(), module.into());
        self
    }

    /// Adds the crate of a type, a derive or an [`extern_package`](Self::extern_package) to a
    /// generated crate. `value` is TOML, as in `Cargo.toml`: `"1.2"` with the quotes, or
    /// `{ path = "../types" }`.
    #[must_use]
    pub fn dependency(mut self, name: impl Into<String>, value: impl Into<String>) -> Self {
        self.dependencies.insert(name.into(), value.into());
        self
    }

    /// Selects the operations of an OpenAPI document that have this tag. If anything is selected,
    /// only that is generated, with the types that it uses.
    #[must_use]
    pub fn tag(mut self, tag: impl Into<String>) -> Self {
        self.selection.tags.push(tag.into());
        self
    }

    /// Like [`tag`](Self::tag), for one operation: its `operationId`, or the name of its method.
    #[must_use]
    pub fn operation(mut self, name: impl Into<String>) -> Self {
        self.selection.operations.push(name.into());
        self
    }

    /// Applies a file in the format OpenAPI Overlay to the root document and its published
    /// versions, after those that were added before.
    ///
    /// A diagnostic about an added value points to the object that received it.
    #[must_use]
    pub fn overlay(mut self, path: impl AsRef<Path>) -> Self {
        self.overlays.push(path.as_ref().to_owned());
        self
    }

    /// Sets the name of the contract, which is also the folder below `OUT_DIR`.
    #[must_use]
    pub fn name(mut self, name: impl Into<String>) -> Self {
        self.name = Some(name.into());
        self
    }

    /// Sets the version of CustomResourceDefinitions, which have none unless one has the label
    /// `app.kubernetes.io/version`. Other contracts state their own.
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

    /// Decides what happens to values that the enumerations of an OpenAPI document do not list.
    #[must_use]
    pub fn enums(mut self, enums: Enums) -> Self {
        self.enums = Some(enums);
        self
    }

    /// Makes the client of an OpenAPI document accept responses that break formats and constraints,
    /// as far as its types can hold them. Enumerations become [open](Enums::Open), unless
    /// [`enums`](Self::enums) is set. Servers stay strict.
    #[must_use]
    pub fn tolerant(mut self) -> Self {
        self.is_tolerant = true;
        self
    }

    /// Selects the shapes and names of the generated code. The default is [`Interface::V1`].
    #[must_use]
    pub fn interface(mut self, interface: Interface) -> Self {
        self.interface = interface;
        self
    }

    /// Generates a client with progenitor's interface instead of Counterpart's own, and no server.
    ///
    /// An OpenAPI document that progenitor accepts gives exactly the client that progenitor makes
    /// of it. Other documents, such as those of OpenAPI 3.1, are adapted first; the diagnostics
    /// then list what the client lacks.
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

    /// Sets the command to run again after a change, for the headers of generated files.
    #[must_use]
    pub fn command(mut self, command: impl Into<String>) -> Self {
        self.command = command.into();
        self
    }

    /// Sets the name of the input in the headers of generated files. The default is its path, and
    /// for an [SDK](Self::sdk) its file name.
    #[must_use]
    pub fn shown(mut self, shown: impl Into<String>) -> Self {
        self.shown = Some(shown.into());
        self
    }

    /// Compares with these published versions, oldest first, instead of those next to the input.
    #[must_use]
    pub fn published(mut self, versions: Vec<PathBuf>) -> Self {
        self.published = Some(versions);
        self
    }

    /// Judges the changes since the last published version, for [`Generation::verdict`], and warns
    /// if the version number does not fit them.
    #[must_use]
    pub fn judged(mut self) -> Self {
        self.is_judged = true;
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

    /// The files and folders of the contract. As with `protoc`, the path of a proto can be relative
    /// to an include folder.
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

    /// Detects the language of the inputs.
    ///
    /// # Errors
    ///
    /// An input is missing or has no contract, or the inputs cannot be one contract.
    pub fn language(&self) -> Result<Language, UsageError> {
        usage::language(&self.inputs())
    }

    /// Generates code, without writing it. `progress` is called at the start of each stage.
    ///
    /// It needs neither `OUT_DIR` nor `counterpart.toml`. The `files` of the result's product each
    /// have a `path` and a `text`, which are both a `String`. If the contract has errors, `files`
    /// is empty, `has_errors()` is true, and `diagnostics` has the reasons.
    ///
    /// Even one proto gives several files, with `mod.rs` as their root. They refer to each other
    /// with `mod`, `include!` and `include_str!`, so a procedural macro of yours should write them
    /// all and expand to an `include!` of `mod.rs`. `generate` does not tell cargo which files it
    /// has read, so the macro also has to make cargo notice a change of the contract.
    ///
    /// # Errors
    ///
    /// Those of [`language`](Self::language), and options that are invalid or have no effect on the
    /// language. Errors in the contract are diagnostics of the result.
    pub fn generate(&self, progress: &mut dyn FnMut(Stage)) -> Result<Generation, UsageError> {
        let language = self.language()?;
        let accepted = crate::accepted::codes(self)?;
        let mut generation = self.run_checked(language, |build| language.run(build, progress))?;
        crate::dependencies::add(self, &mut generation.product.files)?;
        crate::package::set_rust_version(self, &mut generation);
        crate::package::complete_manifest(self, &mut generation);
        generation.product.diagnostics.accept(&accepted);
        Ok(generation)
    }

    /// Returns the arguments passed to [`include`](Self::include).
    #[doc(hidden)]
    pub fn includes(&self) -> &[PathBuf] {
        &self.includes
    }

    /// Finds the options that [`generate`](Self::generate) refuses, except those that only emitting
    /// can judge: shared types, and the settings of progenitor.
    pub(crate) fn check_options(&self) -> Result<(), UsageError> {
        let language = self.language()?;
        self.run_checked(language, |build| language.load(build)).map(drop)
    }

    /// Checks the options, runs the stages, and checks the options against their contract.
    fn run_checked(
        &self,
        language: Language,
        stages: impl FnOnce(&Self) -> Generation,
    ) -> Result<Generation, UsageError> {
        crate::sdk::check_options(self, language)?;
        crate::kubernetes::check_options(self, language)?;
        crate::package::check_keys(self)?;
        crate::shared_types::check_options(self, language)?;
        usage::check_options(self, language)?;
        crate::naming::check_words(self)?;
        crate::pages::check_options(self, language)?;
        crate::prost::check_options(self, language)?;
        #[cfg(feature = "progenitor")]
        crate::progenitor::check_options(self)?;
        let mut generation = stages(&Self { inputs: self.inputs(), ..self.clone() });
        if !generation.unknown_selections.is_empty() {
            return Err(UsageError(generation.unknown_selections.join("\n")));
        }
        if let Some(refusal) = generation.refusal.take() {
            return Err(refusal);
        }
        crate::pages::check_rules(&generation)?;
        usage::check_extern_packages(self, &generation)?;
        crate::prost::check_contract(&generation)?;
        if let Some(contract) =
            generation.product.contract.as_ref().filter(|_| !generation.product.has_errors())
        {
            crate::idempotent::check_options(self)?;
            self.check_spelling(contract)?;
            own_types::check_contract(self, contract)?;
        }
        Ok(generation)
    }

    /// Refuses options that name a format, a schema or an operation which the document lacks. It
    /// is no mistake if only the selection lacks it.
    fn check_spelling(&self, contract: &Contract) -> Result<(), UsageError> {
        let mut unknown = own_types::unknown_names(self, contract);
        unknown.extend(counterpart_emit::unknown_idempotent_operations(contract, &self.settings()));
        if unknown.is_empty() {
            return Ok(());
        }

        if !self.selection.is_empty() {
            let whole = Self { selection: Selection::default(), ..self.clone() };
            if let Some(contract) = Language::OpenApi.load(&whole).product.contract {
                return whole.check_spelling(&contract);
            }
        }
        Err(UsageError(unknown.join("\n")))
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

    pub(crate) fn settings(&self) -> Settings {
        let mut settings = Settings::default();
        settings.interface = self.interface;
        settings.is_schema_crate = self.only_types;
        settings.is_sdk = self.is_sdk;
        settings.is_tolerant = self.is_tolerant;
        settings.idempotent.clone_from(&self.idempotent);
        settings.schema_types = self.own.schema_types();
        settings.derives.clone_from(&self.own.derives);
        settings.schema_derives.clone_from(&self.own.schema_derives);
        settings.runtime = self.target_runtime();
        settings
    }

    pub(crate) fn target_runtime(&self) -> TargetRuntime {
        let older = self.older_runtime.as_ref();
        older.map_or(TargetRuntime::Current, |older| TargetRuntime::Pinned(older.release))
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
        }
    }
}
