//! `cargo xtask regenerate`: generates the crates and pages of this repository's contracts, and the
//! crates of its examples.

use std::path::Path;

use counterpart_build::diagnostic::render::{self, Style};
use counterpart_build::write::{self, File};
use counterpart_build::{
    Build, Interface, Language, Layout, Package, Product, Project, Publication, Severity,
};

use crate::workspace::{Outcome, root};

const COMMAND: &str = "cargo xtask regenerate";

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
/// workspace's manifest excludes the frozen ones in `tests/`.
fn update_examples(check: bool, differences: &mut Vec<String>) -> Outcome {
    let workspace =
        counterpart_build::generate_workspace(root()).map_err(|error| error.to_string())?;
    eprint!("{}", workspace.diagnostics());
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
    let files = complete(&build, &name)?.files;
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

fn shown(path: &Path) -> String {
    path.strip_prefix(root()).unwrap_or(path).display().to_string()
}

/// Files that belong into a generated crate although they are not generated. Published crates link
/// to the licences.
fn is_kept(path: &Path) -> bool {
    ["LICENSE-APACHE", "LICENSE-MIT"].iter().any(|name| path.ends_with(name))
}

/// The files of a contract's crate, and its page of documentation.
pub(crate) fn product(project: &Project) -> Outcome<(Vec<File>, String)> {
    let Product { files, page, .. } = complete(&build(project)?, &project.name)?;
    Ok((files, page.unwrap_or_default()))
}

/// Generates a contract and prints its diagnostics. Fails if a part of it was not generated.
fn complete(build: &Build, name: &str) -> Outcome<Product> {
    let product = build.generate(&mut |_| ())?.into_product();
    let text = render::text(&product.diagnostics, &product.sources, Style::Plain);
    if product.has_errors() || product.count(Severity::Skipped) > 0 {
        return Err(format!("{text}the contract `{name}` cannot be generated completely"));
    }
    eprint!("{text}");
    Ok(product)
}

/// The build of a contract of this repository.
fn build(project: &Project) -> Outcome<Build> {
    let build = Build::from(project).command(COMMAND);
    if build.language()? == Language::Proto {
        // Protos are many files, so headers name their folder.
        return Ok(build.shown(shown(&project.folder)));
    }
    // A published crate keeps the interface with which it was released. Others have the one that
    // new users get.
    let build = if project.package.is_some() { build } else { build.interface(Interface::V2) };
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
