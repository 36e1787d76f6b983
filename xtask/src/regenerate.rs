//! `cargo xtask regenerate`: generates the crates and pages of this repository's contracts, and the
//! crates of its examples.

use std::path::{MAIN_SEPARATOR, Path};

use counterpart_build::diagnostic::render::{self, Style};
use counterpart_build::write::{self, File};
use counterpart_build::{
    Build, Generation, Language, Layout, Package, Product, Project, ProjectKind, Publication,
    Severity,
};

use crate::workspace::{Outcome, root};

const COMMAND: &str = "cargo xtask regenerate";

/// One of the files that contracts share through a symbolic link.
const LINK: &str = "contracts/plugin-deploy/provider/v1/common.proto";

#[derive(Debug, clap::Args)]
pub(crate) struct Arguments {
    /// Only reports files that are stale, missing or unexpected, and fails if there are any.
    #[arg(long)]
    check: bool,
    /// First publishes the present version of a contract, which then never changes.
    #[arg(long, value_name = "CONTRACT", conflicts_with = "check")]
    publish: Option<String>,
}

/// Generates `generated/<name>` and `docs/contracts/<name>.md` for each folder of `contracts/`, and
/// the crate of each `counterpart.toml`.
pub(crate) fn run(arguments: &Arguments) -> Outcome {
    require_symbolic_links(&root())?;
    if let Some(name) = &arguments.publish {
        publish(name)?;
    }
    let projects = counterpart_build::projects(&root().join("contracts"))?;
    let mut pages = Vec::new();
    let mut differences = Vec::new();
    for project in &projects {
        let (files, page) = product(project)?;
        pages.push(File { path: format!("{}.md", project.name), text: page });
        update(
            &root().join("generated").join(&project.name),
            &files,
            arguments.check,
            &mut differences,
        )?;
        if let Some((name, files)) = objects(project)? {
            update(
                &root().join("generated").join(name),
                &files,
                arguments.check,
                &mut differences,
            )?;
        }
    }
    update(&root().join("docs/contracts"), &pages, arguments.check, &mut differences)?;
    // A test copies only the crates of one system.
    if root().join("examples").is_dir() {
        update_examples(arguments.check, &mut differences)?;
    }
    if differences.is_empty() {
        println!("generated code is up to date");
        return Ok(());
    }
    Err(format!("{}\nrun `{COMMAND}`, and remove unexpected files", differences.join("\n")))
}

/// Generates the crates that have a `counterpart.toml`, as the `xtask` of a user does. The
/// workspace's manifest excludes the stored samples in `tests/`.
fn update_examples(check: bool, differences: &mut Vec<String>) -> Outcome {
    let workspace =
        counterpart_build::generate_workspace(root()).map_err(|error| error.to_string())?;
    eprint!("{}{}", workspace.diagnostics(), workspace.changes());
    if check {
        differences.extend(workspace.check().err().map(|error| error.to_string()));
    } else {
        let changed = workspace.write().map_err(|error| error.to_string())?;
        changed.iter().for_each(|path| println!("updated {}", path.display()));
    }
    if workspace.products().any(|product| product.count(Severity::Skipped) > 0) {
        return Err("the contract of an example cannot be generated completely".to_owned());
    }
    Ok(())
}

/// The name and the files of the crate for the CustomResourceDefinitions in the folder `crds` of a
/// contract.
fn objects(project: &Project) -> Outcome<Option<(String, Vec<File>)>> {
    let folder = project.folder.join("crds");
    if !folder.is_dir() {
        return Ok(None);
    }
    let name = format!("{}-crds", project.name);
    let package = project.generated_package();
    let layout = Layout::Crate(Package { name: format!("{}-crds", package.name), ..package });
    let build =
        Build::new(&folder).name(&name).layout(layout).shown(shown(&folder)).command(COMMAND);
    let files = complete(&build, &name)?.into_product().files;
    Ok(Some((name, files)))
}

/// Fails if a generated file is not up to date.
pub(crate) fn check() -> Outcome {
    run(&Arguments { check: true, publish: None })
}

/// Writes a folder, or with `check` only compares it. Files that need attention are added to
/// `differences`.
fn update(folder: &Path, files: &[File], check: bool, differences: &mut Vec<String>) -> Outcome {
    let fault = |error: std::io::Error| format!("{}: {error}", folder.display());
    if check {
        let mut difference = write::compare(folder, files).map_err(fault)?;
        difference.foreign.retain(|path| !is_kept(path));
        differences
            .extend(difference.lines().map(|(kind, path)| format!("{kind} {}", shown(path))));
        return Ok(());
    }
    let done = write::write(folder, files).map_err(fault)?;
    done.written.iter().for_each(|path| println!("wrote {}", shown(path)));
    done.removed.iter().for_each(|path| println!("removed {}", shown(path)));
    let unexpected = done.foreign.iter().filter(|path| !is_kept(path));
    differences.extend(unexpected.map(|path| format!("unexpected {}", shown(path))));
    Ok(())
}

/// A path for headers and messages: relative to the root, and with `/` on every platform.
fn shown(path: &Path) -> String {
    with_slashes(path.strip_prefix(root()).unwrap_or(path), MAIN_SEPARATOR)
}

fn with_slashes(path: &Path, separator: char) -> String {
    path.to_string_lossy().replace(separator, "/")
}

/// Fails if git checked out symbolic links as text files, as it does by default on Windows.
fn require_symbolic_links(root: &Path) -> Outcome {
    if root.join(LINK).symlink_metadata().is_ok_and(|file| !file.is_symlink()) {
        return Err(
            "some contracts share files through symbolic links, but this clone has none\n  \
                    help: enable Developer Mode on Windows, and clone again with \
                    `git clone -c core.symlinks=true`"
                .to_owned(),
        );
    }
    Ok(())
}

/// Files that belong into a generated crate although they are not generated. Published crates link
/// to the licences.
fn is_kept(path: &Path) -> bool {
    ["LICENSE-APACHE", "LICENSE-MIT"].iter().any(|name| path.ends_with(name))
}

/// Returns the files of a contract's crate and its page of documentation, and prints what has
/// changed since the crate was written.
pub(crate) fn product(project: &Project) -> Outcome<(Vec<File>, String)> {
    let build = build(project)?;
    let generation = complete(&build, &project.name)?;
    let folder = root().join("generated").join(&project.name);
    eprint!("{}", build.drift_note(&folder, &generation));

    let Product { files, page, .. } = generation.into_product();
    let page = match schema_file(project) {
        Some(file) => schema_page(&project.name, file)?,
        None => page.unwrap_or_default(),
    };
    Ok((files, page))
}

/// Returns the document of a types-only contract, which is named `schemas.yaml` by convention.
pub(crate) fn schema_file(project: &Project) -> Option<&Path> {
    let ProjectKind::OpenApi { document } = &project.kind else { return None };
    document.ends_with("schemas.yaml").then_some(document.as_path())
}

/// Returns the page for a types-only contract. With no operations to list, it shows the schemas.
fn schema_page(name: &str, file: &Path) -> Outcome<String> {
    let path = shown(file);
    let schemas = std::fs::read_to_string(file).map_err(|error| format!("{path}: {error}"))?;
    Ok(format!(
        "# Contract `{name}`\n\nThis contract only defines types.\n\
         To generate them in your language, use [`schemas.yaml`](../../{path}).\n\n\
         ```yaml\n{schemas}```\n"
    ))
}

/// Generates a contract and prints its diagnostics. Fails if a part of it was not generated.
fn complete(build: &Build, name: &str) -> Outcome<Generation> {
    let generation = build.generate(&mut |_| ())?;
    let product = generation.product();
    let text = render::text(&product.diagnostics, &product.sources, Style::Plain);
    if product.has_errors() || product.count(Severity::Skipped) > 0 {
        return Err(format!("{text}the contract `{name}` cannot be generated completely"));
    }
    eprint!("{text}");
    Ok(generation)
}

/// The build of a contract of this repository.
fn build(project: &Project) -> Outcome<Build> {
    let build = Build::from(project).command(COMMAND);
    if build.language()? == Language::Proto {
        // Protos are many files, so headers name their folder.
        return Ok(build.shown(shown(&project.folder)));
    }
    let build = if schema_file(project).is_some() { build.only_types() } else { build };
    // MCP prescribes the bodies of its errors, and they have no problem code.
    let build = if project.name == "hub" { build.accept("CP2901") } else { build };
    let document = build.inputs().remove(0);
    Ok(build.shown(shown(&document)))
}

fn publish(name: &str) -> Outcome {
    let projects = counterpart_build::projects(&root().join("contracts"))?;
    let Some(project) = projects.iter().find(|project| project.name == name) else {
        let names: Vec<&str> = projects.iter().map(|project| project.name.as_str()).collect();
        return Err(format!("there is no contract `{name}`; choose one of: {}", names.join(", ")));
    };
    let mut generation = build(project)?.generate(&mut |_| ())?;
    match generation.publish().map_err(|error| error.to_string())? {
        Publication::New(path) => println!("published {}", path.display()),
        Publication::Unchanged(path) => println!("already published: {}", path.display()),
        Publication::Rejected => {
            let product = generation.product();
            let text = render::text(&product.diagnostics, &product.sources, Style::Plain);
            return Err(format!("{text}the contract `{name}` was not published"));
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn headers_have_slashes_on_windows() {
        let path = Path::new(r"contracts\hub\openapi.yaml");
        assert_eq!(with_slashes(path, '\\'), "contracts/hub/openapi.yaml");
    }

    #[test]
    fn a_clone_without_symbolic_links_is_rejected() {
        let clone = std::env::temp_dir().join(format!("xtask-links-{}", std::process::id()));
        let target = root().join(LINK).read_link().unwrap();
        write::replace(&clone.join(LINK), target.to_str().unwrap()).unwrap();

        assert!(require_symbolic_links(&clone).unwrap_err().contains("core.symlinks=true"));
        assert_eq!(require_symbolic_links(&root()), Ok(()));
        std::fs::remove_dir_all(clone).unwrap();
    }
}
