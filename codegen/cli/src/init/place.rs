//! Decides which project gets the crate, and the crate's folder and name.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use counterpart_build::Build;
use counterpart_build::config::{self, Config, Side, Workspace, package_name, relative};

use super::needs;
use crate::arguments::CrateOptions;
use crate::changes::Changes;
use crate::project::{self, exists, is_member_of_workspace, is_usable_name, library_name};
use crate::service;
use crate::service::folder::part_of_package;

/// The folder and the name of a project's first crate.
const DEFAULT: &str = "api";

/// Names of documents and their folders that do not tell contracts apart.
const GENERIC: [&str; 9] =
    ["api", "contract", "contracts", "crds", "docs", "openapi", "proto", "protos", "swagger"];

pub(super) struct Place {
    pub(super) project: Project,
    /// The folder of the crate, relative to the current one.
    pub(super) folder: PathBuf,
    pub(super) name: String,
}

pub(super) enum Project {
    /// The folder of its manifest, relative to the current one.
    Existing(PathBuf),
    /// The current folder becomes a package of this name.
    New(String),
    /// The crate is a library for others, and needs no project around it.
    CrateAlone,
}

impl Place {
    pub(super) fn choose(options: &CrateOptions, contract: &Build) -> Result<Self, String> {
        let here = Path::new(".");
        let project = match existing_project()? {
            Some(folder) => Project::Existing(folder),
            None if options.sdk || options.only == Some(Side::Types) => Project::CrateAlone,
            None => Project::New(service::package_name(here, contract.language()?)),
        };
        let folder = match (&options.output, &project) {
            (Some(folder), _) => folder.clone(),
            (None, Project::CrateAlone) => folder_of_library(),
            (None, Project::New(_)) => default_folder(here, &project, options, contract)?,
            (None, Project::Existing(root)) => default_folder(root, &project, options, contract)?,
        };
        let folder = PathBuf::from(relative(&folder, here)?);
        // Only identical files are kept, so completing a run never replaces anything.
        if !is_unfinished(&folder, &project) {
            check_free(&folder, &project)?;
        }
        let name = choose_name(&project, &folder, options, contract)?;
        Ok(Self { project, folder, name })
    }

    /// Fails if a file is in the way, and names the crate if that only seemed to be unfinished.
    pub(super) fn check_room_for(&self, changes: &Changes) -> Result<(), String> {
        let result = changes.check();
        if result.is_err() && exists(&self.folder.join("Cargo.toml")) {
            check_free(&self.folder, &self.project)?;
        }
        result
    }
}

/// The package that contains the current folder, or the workspace whose root it is. Any other
/// folder of a workspace is the place for a new package.
fn existing_project() -> Result<Option<PathBuf>, String> {
    let here = Path::new(".");
    let Some(folder) = project::nearest_manifest(here) else { return Ok(None) };
    let folder = PathBuf::from(relative(&folder, here)?);
    if folder != here {
        let is_virtual =
            project::read_manifest(&folder).is_some_and(|own| !own.contains_key("package"));
        if is_virtual || is_member_of_workspace(here) {
            return Ok(None);
        }
    }
    if exists(&folder.join(config::FILE)) {
        return Err(format!(
            "`{}` is a generated crate; run `counterpart generate` to update it",
            project::normalized(&folder).display()
        ));
    }
    Ok(Some(folder))
}

/// Returns true if an interrupted run has begun a crate in this folder. A run writes the crate's
/// `counterpart.toml` first, and the manifests last.
fn is_unfinished(folder: &Path, project: &Project) -> bool {
    if !exists(&folder.join(config::FILE)) {
        return false;
    }
    match project {
        _ if !exists(&folder.join("Cargo.toml")) => true,
        Project::New(_) => true,
        Project::Existing(root) => !has_path_dependency(root, folder),
        Project::CrateAlone => false,
    }
}

/// Returns true if the package or workspace at `root` lists the crate in `folder` as a dependency.
fn has_path_dependency(root: &Path, folder: &Path) -> bool {
    let manifest = project::read_manifest(root).unwrap_or_default();
    project::own_and_shared_dependencies(&manifest)
        .filter_map(|(_, entry)| entry.get("path")?.as_str())
        .any(|path| project::normalized(&root.join(path)) == project::normalized(folder))
}

/// The current folder, unless the crate would replace a file of it, such as `openapi.json`.
fn folder_of_library() -> PathBuf {
    let here = Path::new(".");
    let is_free = obstacle(here).is_none() || is_unfinished(here, &Project::CrateAlone);
    if is_free { here.to_owned() } else { package_name(here).into() }
}

/// `api`, and for a further contract a name from its document.
fn default_folder(
    root: &Path,
    project: &Project,
    options: &CrateOptions,
    contract: &Build,
) -> Result<PathBuf, String> {
    if let Some(name) = &options.name {
        return Ok(root.join(name));
    }
    let folder = root.join(DEFAULT);
    let inputs = contract.inputs();
    let is_input = |path: PathBuf| {
        let path = path.canonicalize().ok();
        path.is_some() && inputs.iter().any(|input| input.canonicalize().ok() == path)
    };
    let is_other_crate = Config::read(&folder)?
        .is_some_and(|saved| !saved.document.0.iter().any(|path| is_input(folder.join(path))));
    // A new project may have a copy of the contract.
    let is_begun = matches!(project, Project::New(_))
        && Config::read(&folder)?.is_some_and(|saved| {
            saved.document.0.iter().all(|path| path.starts_with("../contract"))
        });
    if is_begun || !is_other_crate && !is_input(folder.join("openapi.json")) {
        return Ok(folder);
    }

    let name = name_of_contract(contract).or((!is_other_crate).then(|| "generated-api".to_owned()));
    name.map(|name| root.join(name)).ok_or_else(|| {
        format!(
            "`{DEFAULT}` was generated from another contract; give the new crate a name, such as \
             `--name billing`"
        )
    })
}

/// `billing-api` for `billing.yaml` and for `billing/openapi.yaml`.
fn name_of_contract(contract: &Build) -> Option<String> {
    let input = contract.inputs().into_iter().next()?;
    let names = [input.file_stem(), input.parent().and_then(Path::file_name)];
    let mut names = names.into_iter().flatten().map(|name| package_name(Path::new(name)));
    let name = names.find(|name| !GENERIC.contains(&name.as_str()))?;
    Some(if name.ends_with("-api") { name } else { format!("{name}-api") })
}

/// A file or folder that the crate would need. Others, such as the contract, can stay.
fn obstacle(folder: &Path) -> Option<PathBuf> {
    let mut own = [config::FILE, "openapi.json"].into_iter().map(|name| folder.join(name));
    part_of_package(folder).or_else(|| own.find(|path| exists(path)))
}

fn check_free(folder: &Path, project: &Project) -> Result<(), String> {
    if let (Project::New(_), Some(path)) = (project, part_of_package(Path::new(""))) {
        return Err(format!(
            "this directory contains `{}` but no `Cargo.toml`; run `cargo init` first, or use an \
             empty directory",
            path.display()
        ));
    }
    if matches!(project, Project::New(_)) && (folder == Path::new(".") || folder.starts_with(".."))
    {
        return Err(
            "the generated crate must be in a subdirectory of the new project, such as `--output \
             api`"
                .to_owned(),
        );
    }
    if exists(&folder.join(config::FILE)) {
        return Err(format!(
            "`{}` is already a generated crate; run `counterpart generate` to update it, or pass \
             `--name` to add another",
            folder.display()
        ));
    }
    obstacle(folder).map_or(Ok(()), |path| {
        Err(format!(
            "`{}` already exists; choose another directory for the crate with `--output`",
            path.display()
        ))
    })
}

/// The name of the folder. Cargo allows a name once in a workspace, so a second `api` is named
/// after its package.
fn choose_name(
    project: &Project,
    folder: &Path,
    options: &CrateOptions,
    contract: &Build,
) -> Result<String, String> {
    let taken = taken_names(project, folder);
    let is_free = |name: &String| is_usable_name(name) && !taken.contains(&library_name(name));
    if let Some(name) = &options.name {
        return match name {
            _ if is_free(name) => Ok(name.clone()),
            _ if is_usable_name(name) => Err(format!(
                "the project already contains or needs a crate named `{name}`; choose another name"
            )),
            _ => Err(format!(
                "invalid crate name `{name}`; use letters, digits, `-` and `_`, and avoid Rust \
                 keywords"
            )),
        };
    }

    let own = package_name(folder);
    let above = project::normalized(folder).parent().map_or_default(package_name);
    let names = [Some(own.clone()), Some(format!("{above}-{own}")), name_of_contract(contract)];
    names.into_iter().flatten().find(is_free).ok_or_else(|| {
        format!("the project already has a crate named `{own}`; choose another name with `--name`")
    })
}

/// The packages of the workspace, and the dependencies that the project has or gets. The crate in
/// `own_folder` doesn't count.
fn taken_names(project: &Project, own_folder: &Path) -> BTreeSet<String> {
    let here = Path::new(".");
    let mut taken: Vec<String> = needs::THIRD_PARTIES.map(str::to_owned).to_vec();
    let own = match project {
        Project::Existing(folder) => folder.canonicalize().ok(),
        Project::New(name) => {
            taken.push(name.clone());
            None
        }
        Project::CrateAlone => None,
    };

    let is_in_workspace = own.is_some() || is_member_of_workspace(here);
    let workspace = Workspace::around(here).ok().filter(|_| is_in_workspace);
    let own_folder = own_folder.canonicalize().ok();
    let manifests = workspace.iter().flat_map(Workspace::manifests);
    for (folder, manifest) in manifests.filter(|(folder, _)| own_folder.as_deref() != Some(folder))
    {
        let name = manifest.get("package").and_then(|package| package.get("name")?.as_str());
        taken.extend(name.map(str::to_owned));
        if own.as_deref() == Some(folder) {
            let library = manifest.get("lib").and_then(|library| library.get("name")?.as_str());
            taken.extend(library.map(str::to_owned));
            taken.extend(
                project::own_and_shared_dependencies(&manifest).map(|(key, _)| key.clone()),
            );
        }
    }
    taken.iter().map(|name| library_name(name)).collect()
}
