//! From arguments and `counterpart.toml` to a [`Build`].

use std::path::{Path, PathBuf};
use std::str::FromStr;

use counterpart_build::{Build, Enums, InterfaceStyle};
use semver::VersionReq;

use crate::arguments::{ClientInterface, Input, InterfaceName};
use crate::config::{self, Config};
use crate::path::relative;

/// The files of a contract, and the folders of their imports.
pub(crate) struct Contract {
    first: PathBuf,
    others: Vec<PathBuf>,
    pub(crate) includes: Vec<PathBuf>,
    pub(crate) overlays: Vec<PathBuf>,
}

impl Contract {
    /// The arguments, and else the options that are saved in `folder`. `None` if neither names a document.
    pub(crate) fn new(arguments: &Input, saved: &Config, folder: &Path) -> Option<Self> {
        let choose = |given: &Vec<PathBuf>, saved| if given.is_empty() { saved } else { given.clone() };
        let mut documents = choose(&arguments.documents, saved.document.in_folder(folder)).into_iter();
        let includes = choose(&arguments.include, saved.include.in_folder(folder));
        let overlays = choose(&arguments.overlay, saved.overlay.in_folder(folder));
        Some(Self { first: documents.next()?, others: documents.collect(), includes, overlays })
    }

    pub(crate) fn build(&self) -> Build {
        let build = self.others.iter().fold(Build::new(&self.first), Build::input);
        let build = self.overlays.iter().fold(build, Build::overlay);
        self.includes.iter().fold(build, Build::include)
    }
}

/// The build of `check` and `publish`. Without a document, it is the contract of the crate in the current folder.
pub(crate) fn for_inspection(arguments: &Input) -> Result<Build, String> {
    let here = Path::new("");
    let saved = if arguments.documents.is_empty() { Config::read(here)? } else { None };
    let is_saved = saved.is_some();
    let saved = saved.unwrap_or_default();
    let contract = Contract::new(arguments, &saved, here)
        .ok_or_else(|| format!("name a document, or run this in a folder with a `{}`", config::FILE))?;
    let build = crate::own_types::apply(contract.build(), &saved)?;
    let interface = if is_saved { saved.interface() } else { InterfaceName::for_new_crate(build.language()?).into() };
    let build = saved.pages.iter().cloned().fold(build, Build::pages);
    let has_pagers = matches!(saved.client, None | Some(ClientInterface::Counterpart));
    let build = if has_pagers { build.suggest_pages() } else { build };
    Ok(build.sides(saved.sides()).interface(interface))
}

/// Applies the options that shape the generated code.
pub(crate) fn with_options(build: Build, options: &Config) -> Result<Build, String> {
    let build = if options.sdk { build.sdk() } else { build };
    let build = options.package.iter().fold(build, |build, (key, value)| build.package_key(key, value.to_string()));
    let build = crate::own_types::apply(build, options)?.sides(options.sides()).interface(options.interface());
    let build = options.enums.map(Enums::from).into_iter().fold(build, Build::enums);
    let build = if options.tolerant { build.tolerant() } else { build };
    let build = options.idempotent.0.iter().fold(build, Build::idempotent);
    let build = options.tag.0.iter().fold(build, Build::tag);
    let build = options.operation.0.iter().fold(build, Build::operation);
    let build = options.pages.iter().cloned().fold(build, Build::pages);
    let packages = options.extern_package.iter();
    let build = packages.fold(build, |build, (package, module)| build.extern_package(package, module));
    let build =
        options.dependencies.iter().fold(build, |build, (name, value)| build.dependency(name, value.to_string()));
    let style = match options.client {
        None | Some(ClientInterface::Counterpart) => return Ok(build),
        Some(ClientInterface::Progenitor) => InterfaceStyle::Positional,
        Some(ClientInterface::ProgenitorBuilder) => InterfaceStyle::Builder,
    };
    // These clients are not closed either, so the library's default is no choice here.
    if options.enums.is_some() {
        return Err("`--enums` has no effect on clients with the interface of progenitor; remove it".to_owned());
    }
    Ok(build.progenitor(style))
}

/// The value of `--extern-package`.
#[derive(Debug, Clone)]
pub(crate) struct ExternPackage {
    pub(crate) package: String,
    pub(crate) module: String,
}

impl FromStr for ExternPackage {
    type Err = &'static str;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        let expected = "expected a package, an equals sign and a path: `google.type=::google_types::r#type`";
        let (package, module) = text.split_once('=').ok_or(expected)?;
        Ok(Self { package: package.trim().to_owned(), module: module.trim().to_owned() })
    }
}

/// The value of `--dependency`.
#[derive(Debug, Clone)]
pub(crate) struct Dependency {
    pub(crate) name: String,
    source: String,
}

impl FromStr for Dependency {
    type Err = &'static str;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        let expected =
            "expected a crate, an equals sign and a version, a git repository or a folder: `google-types=0.3`";
        let (name, source) = text.split_once('=').ok_or(expected)?;
        Ok(Self { name: name.trim().to_owned(), source: source.trim().to_owned() })
    }
}

impl Dependency {
    /// Its value in the manifest of a crate in `folder`.
    pub(crate) fn value(&self, folder: &Path) -> Result<toml::Value, String> {
        let source = self.source.as_str();
        let mut table = toml::Table::new();
        if VersionReq::parse(source).is_ok() {
            return Ok(source.into());
        } else if let Some((url, revision)) = crate::runtime::git_repository(source) {
            table.insert("git".to_owned(), url.into());
            table.extend(revision.map(|revision| ("rev".to_owned(), revision.into())));
        } else if Path::new(source).join("Cargo.toml").is_file() {
            table.insert("path".to_owned(), relative(Path::new(source), folder)?.into());
        } else {
            return Err(format!("`{source}` is not a version, a git repository or the folder of a crate"));
        }
        Ok(table.into())
    }
}
