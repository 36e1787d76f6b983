//! `cargo xtask regenerate`: generates the crates and pages of this repository's contracts, and the crates of its examples.

use std::path::{Path, PathBuf};

use counterpart_build::diagnostic::render::{self, Style};
use counterpart_build::write::{self, File};
use counterpart_build::{
    Layout, Membership, Package, Product, Project, ProjectKind, Publication, Runtime, Settings, Severity, generate,
};
use counterpart_crd::definitions_in;

use crate::workspace::{Outcome, root};

const COMMAND: &str = "cargo xtask regenerate";

/// The document of an example, as `counterpart new` places it.
const EXAMPLE_DOCUMENT: &str = "contract/openapi.yaml";

/// The options of `counterpart generate`, which a generated folder can contain.
const OPTIONS: &str = "counterpart.toml";

#[derive(Debug, clap::Args)]
pub(crate) struct Arguments {
    /// Only reports files that are stale, missing or unexpected, and fails if there are any.
    #[arg(long)]
    check: bool,
    /// First publishes the present version of a contract, which then never changes.
    #[arg(long, value_name = "CONTRACT", conflicts_with = "check")]
    publish: Option<String>,
}

/// Generates `generated/<name>` and `docs/contracts/<name>.md` for each folder of `contracts/`, and `examples/<name>/api`
/// for each example.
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
        update(&root().join("generated").join(&project.name), &files, arguments.check, &mut differences)?;
        if let Some((name, files)) = objects(project)? {
            update(&root().join("generated").join(name), &files, arguments.check, &mut differences)?;
        }
    }
    update(&root().join("docs/contracts"), &pages, arguments.check, &mut differences)?;
    for example in examples()? {
        let files = example_files(&example)?;
        update(&example.join("api"), &files, arguments.check, &mut differences)?;
    }
    let quickstart = root().join("server/hub/quickstart");
    if let Ok(definitions) = definitions_in(&quickstart.join("crds")) {
        update(&quickstart.join("api"), &quickstart_files(definitions)?, arguments.check, &mut differences)?;
    }
    if differences.is_empty() {
        println!("generated code is up to date");
        return Ok(());
    }
    Err(format!("{}\nrun `{COMMAND}`, and remove unexpected files", differences.join("\n")))
}

/// The name and the files of the crate for the CustomResourceDefinitions in the folder `crds` of a contract.
fn objects(project: &Project) -> Outcome<Option<(String, Vec<File>)>> {
    let folder = project.folder.join("crds");
    let Ok(definitions) = definitions_in(&folder) else { return Ok(None) };
    let name = format!("{}-crds", project.name);
    let package = project.generated_package();
    let request = counterpart_crd::Request {
        definitions,
        name: name.clone(),
        package: Package { name: format!("{}-crds", package.name), ..package },
        shown: folder.strip_prefix(root()).unwrap_or(&folder).display().to_string(),
        command: COMMAND.to_owned(),
    };
    Ok(Some((name, object_files(&request)?)))
}

/// The files that `counterpart generate crds --output api` writes in the folder of the example provider.
fn quickstart_files(definitions: Vec<PathBuf>) -> Outcome<Vec<File>> {
    let (name, runtime) = ("quickstart-api".to_owned(), Runtime::Path("../../../../codegen/runtime".to_owned()));
    object_files(&counterpart_crd::Request {
        definitions,
        package: Package { name: name.clone(), runtime, membership: Membership::Plain },
        name,
        shown: "crds".to_owned(),
        command: "counterpart generate".to_owned(),
    })
}

fn object_files(request: &counterpart_crd::Request) -> Outcome<Vec<File>> {
    let mut product = Product::default();
    product.files = counterpart_crd::generate(request, &mut product.sources, &mut product.diagnostics);
    Ok(complete(product, &request.name)?.files)
}

/// Fails if a generated file is not up to date.
pub(crate) fn check() -> Outcome {
    run(&Arguments { check: true, publish: None })
}

/// Writes a folder, or with `check` only compares it. Files that need attention are added to `differences`.
fn update(folder: &Path, files: &[File], check: bool, differences: &mut Vec<String>) -> Outcome {
    let fault = |error: std::io::Error| format!("{}: {error}", folder.display());
    let shown = |path: &Path| path.strip_prefix(root()).unwrap_or(path).display().to_string();
    if check {
        let mut difference = write::compare(folder, files).map_err(fault)?;
        difference.foreign.retain(|path| !is_kept(path));
        differences.extend(difference.lines().map(|(kind, path)| format!("{kind} {}", shown(path))));
        return Ok(());
    }
    let done = write::write(folder, files).map_err(fault)?;
    done.written.iter().for_each(|path| println!("wrote {}", shown(path)));
    done.removed.iter().for_each(|path| println!("removed {}", shown(path)));
    let unexpected = done.foreign.iter().filter(|path| !is_kept(path));
    differences.extend(unexpected.map(|path| format!("unexpected {}", shown(path))));
    Ok(())
}

/// Files that belong into a generated crate although they are not generated. Published crates link to the licences.
fn is_kept(path: &Path) -> bool {
    [OPTIONS, "LICENSE-APACHE", "LICENSE-MIT"].iter().any(|name| path.ends_with(name))
}

/// The files of a contract's crate, and its page of documentation.
pub(crate) fn product(project: &Project) -> Outcome<(Vec<File>, String)> {
    let Product { files, page, .. } = complete(generated(project), &project.name)?;
    Ok((files, page.unwrap_or_default()))
}

/// Prints the diagnostics of a contract, and fails if a part of it was not generated.
fn complete(product: Product, name: &str) -> Outcome<Product> {
    let text = render::text(&product.diagnostics, &product.sources, Style::Plain);
    if product.has_errors() || product.count(Severity::Skipped) > 0 {
        return Err(format!("{text}the contract `{name}` cannot be generated completely"));
    }
    eprint!("{text}");
    Ok(product)
}

/// The folders of the examples that generate code.
fn examples() -> Outcome<Vec<PathBuf>> {
    let folder = root().join("examples");
    // a test copies only a part of the repository
    if !folder.is_dir() {
        return Ok(Vec::new());
    }
    let entries = std::fs::read_dir(&folder).map_err(|error| format!("{}: {error}", folder.display()))?;
    let mut examples: Vec<PathBuf> = entries.flatten().map(|entry| entry.path()).collect();
    examples.retain(|example| example.join(EXAMPLE_DOCUMENT).is_file());
    examples.sort();
    Ok(examples)
}

/// The files that `counterpart generate --output api` writes in the folder of an example.
fn example_files(example: &Path) -> Outcome<Vec<File>> {
    let name = format!("{}-api", example.file_name().unwrap_or_default().to_string_lossy());
    let runtime = Runtime::Path("../../../codegen/runtime".to_owned());
    let settings = Settings {
        shown: "openapi.yaml".to_owned(),
        name: name.clone(),
        layout: Layout::Crate(Package { name: name.clone(), runtime, membership: Membership::Plain }),
        command: "counterpart generate".to_owned(),
        ..Settings::new(example.join(EXAMPLE_DOCUMENT))
    };
    Ok(complete(generate(&settings, &mut |_| ()), &name)?.files)
}

/// Settings for a contract of this repository.
pub(crate) fn settings(project: &Project, document: &Path) -> Settings {
    Settings {
        shown: document.strip_prefix(root()).unwrap_or(document).display().to_string(),
        name: project.name.clone(),
        version: project.version.clone(),
        published: project.published.clone(),
        layout: Layout::Crate(project.generated_package()),
        command: COMMAND.to_owned(),
        ..Settings::new(document)
    }
}

fn generated(project: &Project) -> Product {
    match &project.kind {
        ProjectKind::OpenApi { document } => generate(&settings(project, document), &mut |_| ()),
        ProjectKind::Proto { .. } => counterpart_build::generate_proto(project, COMMAND),
    }
}

fn publish(name: &str) -> Outcome {
    let projects = counterpart_build::projects(&root().join("contracts"))?;
    let Some(project) = projects.iter().find(|project| project.name == name) else {
        let names: Vec<&str> = projects.iter().map(|project| project.name.as_str()).collect();
        return Err(format!("there is no contract `{name}`; choose one of: {}", names.join(", ")));
    };
    let mut product = generated(project);
    match counterpart_build::publish(project, &mut product).map_err(|error| error.to_string())? {
        Publication::New(path) => println!("published {}", path.display()),
        Publication::Unchanged(path) => println!("already published: {}", path.display()),
        Publication::Rejected => {
            let text = render::text(&product.diagnostics, &product.sources, Style::Plain);
            return Err(format!("{text}the contract `{name}` was not published"));
        }
    }
    Ok(())
}
