//! The crate to generate, as arguments and `counterpart.toml` describe it.
//!
//! The first run writes its choices to `counterpart.toml` in the crate's folder. Later runs need no
//! arguments; an argument wins over the file for one run.

use std::path::{Path, PathBuf};

use counterpart_build::config::{
    self, Config, Contract, Paths, Purpose, RuntimeSource, SavedCrate, Side, for_crate,
    package_name,
};
use counterpart_build::{Build, Generation, Membership, Package};
use counterpart_diagnostic::{codes, render};

use crate::arguments::{CrateOptions, Format};
use crate::installation::{self, Installation};
use crate::report::short::Audience;
use crate::{report, suggested_overlay};

pub(crate) struct Target {
    pub(crate) folder: PathBuf,
    pub(crate) build: Build,
    /// The options of this run.
    pub(crate) config: Config,
    /// The folder has no `counterpart.toml` yet.
    pub(crate) is_new: bool,
    /// True while `init` creates a crate with an HTTP server.
    pub(crate) is_new_service: bool,
}

impl Target {
    pub(crate) fn new(arguments: &CrateOptions) -> Result<Self, String> {
        let folder = arguments.output.as_deref().unwrap_or(Path::new("."));
        Self::with_saved(arguments, Config::read(folder)?)
    }

    /// `found` has the options that the crate's directory has already.
    pub(crate) fn with_saved(
        arguments: &CrateOptions,
        found: Option<Config>,
    ) -> Result<Self, String> {
        let folder = arguments.output.clone().unwrap_or_else(|| PathBuf::from("."));
        if arguments.output.is_none() && found.is_none() {
            return Err(format!(
                "could not find `{}` in this directory; create a crate with `counterpart init \
                 CONTRACT`, specify its directory with `--output my-api`, or pass `--workspace` \
                 to generate every crate in the workspace",
                config::FILE
            ));
        }
        let is_new = found.is_none();
        let saved = found.unwrap_or_default();

        let contract = Contract::new(arguments.input.paths(), &saved, &folder);
        let contract = contract.ok_or_else(|| {
            if is_new {
                "specify a document: `counterpart generate openapi.yaml --output my-api`".to_owned()
            } else {
                config::missing_document(&folder)
            }
        })?;
        let build = contract.build();
        let language = build.language()?;

        let mut options = chosen_options(arguments, &saved, &folder)?;
        options.check_interface(language, &folder)?;
        let name = options.name.clone().unwrap_or_else(|| package_name(&folder));
        let runtime = options.runtime.clone().map(|runtime| runtime.in_folder(&folder));
        let runtime =
            arguments.runtime.clone().or(runtime).unwrap_or_else(RuntimeSource::of_this_command);
        // In a workspace, cargo makes the crate a member as soon as another member depends on it.
        let runtime = runtime.dependency(&folder, language)?;
        let package = Package { name: name.clone(), runtime, membership: Membership::Plain };

        options.document = Paths::relative_to(&folder, &build.inputs())?;
        options.include = Paths::includes_relative_to(&folder, &contract.includes)?;
        options.overlay = Paths::relative_to(&folder, &contract.overlays)?;
        options.name = Some(name);
        if !is_new {
            note_unsaved_options(arguments, &options, &saved);
        }

        let build = for_crate(options.apply(build, Purpose::Generate)?, package)?;
        config::check_requirement(&build, &options, &folder)?;
        Ok(Self { folder, build, config: options, is_new, is_new_service: false })
    }

    /// A crate of a workspace, which keeps the runtime of its manifest.
    pub(crate) fn of_saved(saved: &SavedCrate, config: Config) -> Result<Self, String> {
        let build = saved.build()?;
        if config.runtime.is_none() && config::names_version(&build) {
            installation::warn_unless_published();
        }
        Ok(Self {
            folder: saved.folder.clone(),
            build,
            config,
            is_new: false,
            is_new_service: false,
        })
    }

    /// Returns who the output is condensed for, or `None` if it's complete.
    pub(crate) fn audience(&self, format: Format) -> Option<Audience> {
        let config = &self.config;
        let is_tolerant_client = config.tolerant && config.only == Some(Side::Client);
        if format != Format::Text {
            None
        } else if is_tolerant_client && !config.sdk {
            Some(Audience::Client)
        } else {
            self.is_new_service.then_some(Audience::Service)
        }
    }

    /// Generates the files and prints the diagnostics. It is `None` if the contract has errors.
    pub(crate) fn generate(&self, format: Format) -> Result<Option<Generation>, String> {
        Ok(self.report(report::with_progress(&self.build)?, format))
    }

    /// The part of [`generate`](Self::generate) that follows the generator's run.
    pub(crate) fn report(&self, generation: Generation, format: Format) -> Option<Generation> {
        if let Some(audience) = self.audience(format) {
            report::short::print(&generation, audience, &self.folder.join(config::FILE));
        } else {
            report::print(&generation, format);
        }
        let product = generation.product();
        if !product.has_errors() {
            return Some(generation);
        }

        if product.diagnostics.iter().any(|found| found.code == codes::load::NO_VERSION) {
            eprintln!(
                "note: if the file only contains schemas, pass `--only types` to generate a \
                 types-only crate"
            );
        }
        // The diagnostics are grouped, so they only show a few of these.
        let actions = render::combined_actions(product.faults());
        if !actions.is_empty()
            && let Err(error) = suggested_overlay::print(self, "repairs", &actions)
        {
            eprintln!("error: {error}");
        }
        eprintln!("nothing was written");
        None
    }
}

/// The options of this run, except the contract: the arguments, and else the saved ones.
fn chosen_options(
    arguments: &CrateOptions,
    saved: &Config,
    folder: &Path,
) -> Result<Config, String> {
    let mut options = saved.clone();
    options.name = arguments.name.clone().or(options.name);
    options.sdk |= arguments.sdk;
    options.only = arguments.only.or(options.only);
    options.client = arguments.client.or(options.client);
    options.enums = arguments.enums.or(options.enums);
    options.tolerant |= arguments.tolerant;
    let is_new = |code: &&String| !saved.accept.0.iter().any(|id| id.eq_ignore_ascii_case(code));
    options.accept.0.extend(arguments.accept.iter().filter(is_new).cloned());
    // Both flags make one selection.
    if !arguments.tag.is_empty() || !arguments.operation.is_empty() {
        (options.tag, options.operation) =
            (Paths(arguments.tag.clone()), Paths(arguments.operation.clone()));
    }
    if let Some(runtime) = &arguments.runtime {
        options.runtime = Some(runtime.clone().relative_to(folder)?);
    }
    let packages = arguments.extern_package.iter();
    options.extern_package.extend(packages.map(|one| (one.package.clone(), one.module.clone())));
    for dependency in &arguments.dependency {
        options.dependencies.insert(dependency.name.clone(), dependency.value(folder)?);
    }
    Ok(options)
}

/// The next run without these flags would undo their effect.
fn note_unsaved_options(arguments: &CrateOptions, chosen: &Config, saved: &Config) {
    let differences = [
        ("name", "name", arguments.name.is_some() && chosen.name != saved.name),
        ("sdk", "sdk", chosen.sdk != saved.sdk),
        ("only", "only", chosen.only != saved.only),
        ("client", "client", chosen.client != saved.client),
        ("enums", "enums", chosen.enums != saved.enums),
        ("tolerant", "tolerant", chosen.tolerant != saved.tolerant),
        (
            "include",
            "include",
            !arguments.input.include.is_empty() && chosen.include != saved.include,
        ),
        (
            "overlay",
            "overlay",
            !arguments.input.overlay.is_empty() && chosen.overlay != saved.overlay,
        ),
        ("tag", "tag", !arguments.tag.is_empty() && chosen.tag != saved.tag),
        (
            "operation",
            "operation",
            !arguments.operation.is_empty() && chosen.operation != saved.operation,
        ),
        ("accept", "accept", chosen.accept != saved.accept),
        ("runtime", "runtime", chosen.runtime != saved.runtime),
        ("extern-package", "extern-package", chosen.extern_package != saved.extern_package),
        ("dependency", "dependencies", chosen.dependencies != saved.dependencies),
    ];
    for (flag, key, _) in differences.iter().filter(|(.., differs)| *differs) {
        eprintln!(
            "note: `--{flag}` applies to this run only; to keep it, set `{key}` in `{}`",
            config::FILE
        );
    }
    if !arguments.input.documents.is_empty() && chosen.document != saved.document {
        eprintln!(
            "note: these inputs apply to this run only; to keep them, set `document` in `{}`",
            config::FILE
        );
    }
}
