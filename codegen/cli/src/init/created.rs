//! The project for a folder that has none: a service, a small program, or only the crate.

use std::path::{Path, PathBuf};

use counterpart_build::Generation;
use counterpart_build::config::{Paths, RuntimeSource, relative};
use counterpart_build::write::{File, with_relative_paths};

use super::contract_copy::ContractCopy;
use super::manifest::{self, Entry};
use super::needs::Needs;
use super::place::Place;
use crate::changes::Changes;
use crate::installation::Installation;
use crate::project::{exists, library_name, normalized};
use crate::service::folder::fitted;
use crate::service::{Code, Service, call, replace_once};
use crate::shell;
use crate::target::Target;

const MANIFEST: &str = include_str!("../../templates/program/manifest.txt");

/// The program for a client that has an operation which only reads, and is easy to call.
const CALLER: &str = include_str!("../../templates/program/src/main.rs");

/// The program for everything else.
const EMPTY: &str = "fn main() {}\n";

const GITIGNORE: &str = "/target\n";

/// Copies the contract to `contract/`, and makes the crate's options name the copy.
pub(super) fn copy_contract(
    target: &mut Target,
    generation: &Generation,
    changes: &mut Changes,
) -> Result<(), String> {
    let copy = ContractCopy::new(generation, &target.build.inputs())
        .map_err(|error| format!("failed to read the contract: {error}"))?;
    target.config.document = Paths::relative_to(&target.folder, &copy.inputs)?;
    target.config.include = Paths::relative_to(&target.folder, &copy.includes)?;
    copy.files.into_iter().for_each(|(path, bytes)| changes.create(path.into(), bytes));
    Ok(())
}

/// Copies the overlays to `overlays/`, and makes the crate's options name the copies.
pub(super) fn copy_overlays(
    target: &mut Target,
    overlays: &[PathBuf],
    changes: &mut Changes,
) -> Result<(), String> {
    let overlays: Vec<PathBuf> = overlays.iter().map(|path| normalized(path)).collect();
    let files = with_relative_paths(&overlays)
        .map_err(|error| format!("failed to read an overlay: {error}"))?;

    let mut copies = Vec::new();
    for file in files {
        let path = Path::new("overlays").join(file.path);
        changes.create(path.clone(), file.text);
        copies.push(path);
    }
    target.config.overlay = Paths::relative_to(&target.folder, &copies)?;
    Ok(())
}

/// Creates the package around the generated crate, and returns the message for the user.
pub(super) fn project(
    name: &str,
    target: &Target,
    generation: &Generation,
    changes: &mut Changes,
) -> Result<String, String> {
    let here = Path::new(".");
    let needs = &Needs::new(target, generation);
    let runtime = target.config.runtime.clone().map(|runtime| runtime.in_folder(&target.folder));
    let documents = target.config.document.0.iter();
    let documents = documents.map(|path| relative(&normalized(&target.folder.join(path)), here));
    let service = Service {
        name: name.to_owned(),
        folder: here.to_owned(),
        api: target.config.name.clone().unwrap_or_default(),
        api_folder: relative(&target.folder, here)?,
        contract: documents.collect::<Result<_, _>>()?,
        has_client: needs.has_client,
        installation: runtime.unwrap_or_else(RuntimeSource::of_this_command).installation(here)?,
    };

    let served = if needs.has_server { service.code(generation)? } else { None };
    let (kind, Code { files, next }) = match served {
        Some(code) => ("service", code),
        None => ("package", program(&service, generation, needs)?),
    };
    for file in fitted(here, files) {
        changes.create(file.path.into(), file.text);
    }
    Ok(format!("created the `{name}` {kind}; next:\n  {}", next.trim_start()))
}

/// For a contract without a server, or one that the templates cannot serve.
fn program(project: &Service, generation: &Generation, needs: &Needs) -> Result<Code, String> {
    let manifest = replace_once(MANIFEST, &[("my-program", project.name.clone())]);
    let mut manifest = manifest::parse(&manifest).map_err(|error| error.to_string())?;
    let entry = Entry { name: &project.api, path: project.api_folder.clone(), needs };
    manifest::add_to_package(&mut manifest, &entry, &[])?;

    let (main, first_step) = match caller(&project.api, generation) {
        Some(main) => (main, Some(("cargo run -- URL".to_owned(), "makes an example call"))),
        None => (EMPTY.to_owned(), None),
    };
    let files = [
        (".gitignore", GITIGNORE.to_owned()),
        ("Cargo.toml", manifest.to_string()),
        ("src/main.rs", main),
    ];
    let mut files = files.map(|(path, text)| File { path: path.to_owned(), text }).to_vec();
    generation.root_attributes().add_to_package(&project.name, &mut files);
    Ok(Code { files, next: needs.next_steps(first_step) })
}

fn caller(api: &str, generation: &Generation) -> Option<String> {
    let product = generation.product();
    product.files.iter().find(|file| file.path == "src/prelude.rs")?;
    if !generation.published_versions().is_empty() {
        return None;
    }
    let call = call::reading_call(product.contract.as_ref()?)?;
    Some(replace_once(CALLER, &[("my_api", library_name(api)), ("list_entries()", call)]))
}

/// Returns the message for the user.
pub(super) fn crate_alone(place: &Place, changes: &mut Changes) -> String {
    if !exists(Path::new(".gitignore")) {
        changes.create(".gitignore".into(), GITIGNORE);
    }
    let entering = if place.folder == Path::new(".") {
        String::new()
    } else {
        format!("  cd {}\n", shell::quoted(&place.folder.to_string_lossy()))
    };
    format!(
        "created the `{}` crate; next:\n\
         {entering}  cargo doc --open        opens its documentation\n  \
         counterpart generate    regenerates it after you edit the contract or `counterpart.toml`",
        place.name
    )
}
