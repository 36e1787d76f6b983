//! From arguments and `counterpart.toml` to a [`Build`].

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use counterpart_diagnostic::codes;
use counterpart_document::load::normalize;
use counterpart_model::interface::Difference;
use counterpart_proto::VendorDirectory;

use super::path::with_stored_names;
use super::{
    ClientInterface, Config, FILE, IMPORTS, InterfaceName, Owner, Side, custom_types,
    extern_crates, is_boundary,
};
use crate::options::extern_schemas::ExternCrate;
use crate::{Build, Enums};

/// Paths from the command line. Each list that is not empty replaces the saved one.
#[derive(Debug, Default, Clone, Copy)]
pub struct Inputs<'a> {
    pub documents: &'a [PathBuf],
    pub include: &'a [PathBuf],
    pub overlay: &'a [PathBuf],
}

/// The files of a contract, and the folders of their imports.
#[derive(Clone)]
pub struct Contract {
    pub first: PathBuf,
    pub others: Vec<PathBuf>,
    pub includes: Vec<PathBuf>,
    pub overlays: Vec<PathBuf>,
    /// Files of schemas, with the Rust paths of their crates.
    pub extern_schemas: Vec<(PathBuf, String)>,
    /// The directories of those crates that are path dependencies, by their Rust path.
    pub extern_directories: BTreeMap<String, PathBuf>,
    pub vendor_directory: Option<VendorDirectory>,
}

impl Contract {
    /// The arguments, and else the options that are saved in `folder`. `None` if neither names a
    /// document.
    pub fn new(arguments: Inputs<'_>, saved: &Config, folder: &Path) -> Option<Self> {
        let choose = |given: &[PathBuf], saved| {
            if given.is_empty() {
                saved
            } else {
                given.iter().map(|path| with_stored_names(path)).collect()
            }
        };
        let mut documents =
            choose(arguments.documents, saved.document.in_folder(folder)).into_iter();
        let includes = choose(arguments.include, saved.include.includes_in_folder(folder));
        let overlays = choose(arguments.overlay, saved.overlay.in_folder(folder));
        let extern_schemas = saved
            .extern_schemas
            .iter()
            .map(|(file, module)| (folder.join(file), module.clone()))
            .collect();
        Some(Self {
            first: documents.next()?,
            others: documents.collect(),
            includes,
            overlays,
            extern_schemas,
            extern_directories: extern_crates::directories(saved, folder),
            vendor_directory: vendor_directory(saved, folder),
        })
    }

    /// Like [`new`](Self::new), with the shortest paths for messages: `openapi.yaml`, and not
    /// `api/../openapi.yaml`.
    pub fn of_owner(arguments: Inputs<'_>, owner: &Owner) -> Option<Self> {
        let [documents, overlays] = [owner.documents(), owner.overlays()];
        let arguments = Inputs {
            documents: if arguments.documents.is_empty() {
                &documents
            } else {
                arguments.documents
            },
            overlay: if arguments.overlay.is_empty() { &overlays } else { arguments.overlay },
            ..arguments
        };
        Self::new(arguments, &owner.options, &owner.folder)
    }

    pub fn build(&self) -> Build {
        let build = self.others.iter().fold(Build::new(&self.first), Build::input);
        let build = self.overlays.iter().fold(build, Build::overlay);
        let mut build = self
            .extern_schemas
            .iter()
            .fold(build, |build, (file, module)| build.extern_schemas(file, module));
        for (module, directory) in &self.extern_directories {
            build.extern_crates.insert(module.clone(), ExternCrate::Directory(directory.clone()));
        }
        build.vendor_directory.clone_from(&self.vendor_directory);
        self.includes.iter().fold(build, Build::include)
    }
}

/// Chooses where a crate's missing imports should go. Returns `None` for a new crate.
fn vendor_directory(saved: &Config, folder: &Path) -> Option<VendorDirectory> {
    // A crate that contains its own contract may have no project around it.
    let is_in_project = saved.document.0.first()?.starts_with("..") && !is_boundary(folder);
    let default = if is_in_project { format!("../{IMPORTS}") } else { IMPORTS.to_owned() };
    let existing = saved.include.0.iter().find(|path| path.trim_start_matches("../") == IMPORTS);

    let shown = |path: &str| normalize(&folder.join(path)).display().to_string();
    let includes = saved.include.0.iter().chain([&default]).cloned().collect::<Vec<_>>();
    Some(VendorDirectory {
        path: shown(existing.unwrap_or(&default)),
        options_file: shown(FILE),
        new_include: existing.is_none().then(|| toml::Value::from(includes).to_string()),
    })
}

/// Gives the build of `check` or `publish` the options of the contract's crate, if it has one.
pub fn for_inspection(build: Build, options: Option<&Config>) -> Result<Build, String> {
    let Some(saved) = options else {
        let released = InterfaceName::for_new_crate(build.language()?);
        return Ok(build.suggest_pages().interface(released.into()));
    };
    let interface = saved.interface();
    let build = custom_types::apply(saved.with_names(build), saved)?;
    let build = saved.accept.0.iter().fold(build, Build::accept);
    let build = saved.pages.iter().cloned().fold(build, Build::pages);
    let has_pagers = matches!(saved.client, None | Some(ClientInterface::Counterpart));
    let mut build = if has_pagers { build.suggest_pages() } else { build };
    // The whole document is checked, but a rule has to fit an operation that the crate has.
    build.pages.generated.tags.clone_from(&saved.tag.0);
    build.pages.generated.operations.clone_from(&saved.operation.0);
    // The rest of tolerance would hide mistakes of the document, and changes of it.
    build.reconciles_properties =
        saved.is_tolerant_client() && interface.has(Difference::LooseObjects);
    build.keeps_undeclared = saved.keep_undeclared_properties;
    let build = if saved.only == Some(Side::Types) { build.only_types() } else { build };
    Ok(build.sides(saved.sides()).interface(interface))
}

/// Applies the options that shape the generated code.
pub fn with_options(build: Build, options: &Config) -> Result<Build, String> {
    let build = if options.sdk { build.sdk() } else { build };
    let build = if options.only == Some(Side::Types) { build.only_types() } else { build };
    let build = options
        .package
        .iter()
        .fold(build, |build, (key, value)| build.package_key(key, value.to_string()));
    let build =
        custom_types::apply(build, options)?.sides(options.sides()).interface(options.interface());
    let build = options.enums.map(Enums::from).into_iter().fold(build, Build::enums);
    let build = if options.tolerant { build.tolerant() } else { build };
    let build =
        if options.keep_undeclared_properties { build.keep_undeclared_properties() } else { build };
    let build = if options.is_tolerant_client() && options.is_present() {
        build.advise(codes::lint::UNDESCRIBED_BODY)
    } else {
        build
    };
    let build = options.kubernetes_version.into_iter().fold(build, Build::kubernetes_version);
    let build = options.idempotent.0.iter().fold(build, Build::idempotent);
    let build = options.with_names(build);
    let build = options.accept.0.iter().fold(build, Build::accept);
    let build = options.tag.0.iter().fold(build, Build::tag);
    let build = options.operation.0.iter().fold(build, Build::operation);
    let build = options.pages.iter().cloned().fold(build, Build::pages);
    let build = options.prost.iter().cloned().fold(build, Build::prost);
    let packages = options.extern_package.iter();
    let build =
        packages.fold(build, |build, (package, module)| build.extern_package(package, module));
    let build = options
        .dependencies
        .iter()
        .fold(build, |build, (name, value)| build.dependency(name, value.to_string()));
    #[cfg(feature = "progenitor")]
    let build = options.progenitor.iter().cloned().fold(build, Build::progenitor_options);
    match options.client {
        None | Some(ClientInterface::Counterpart) => Ok(build),
        Some(ClientInterface::Progenitor | ClientInterface::ProgenitorBuilder) => {
            for_progenitor(build, options)
        }
    }
}

#[cfg(feature = "progenitor")]
fn for_progenitor(build: Build, options: &Config) -> Result<Build, String> {
    let is_builder = options.client == Some(ClientInterface::ProgenitorBuilder);
    let style =
        if is_builder { crate::InterfaceStyle::Builder } else { crate::InterfaceStyle::Positional };
    // These clients are not closed either, so the library's default is no choice here.
    if options.enums.is_some() {
        return Err("`--enums` has no effect on progenitor-style clients; remove it".to_owned());
    }
    Ok(build.progenitor(style))
}

#[cfg(not(feature = "progenitor"))]
fn for_progenitor(_: Build, _: &Config) -> Result<Build, String> {
    Err("progenitor-style clients require the `progenitor` feature of `counterpart-build`"
        .to_owned())
}
