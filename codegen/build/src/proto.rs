//! The pipeline for contracts in protocol buffers.

use std::path::Path;

use counterpart_check::evolution::check_version;
use counterpart_diagnostic::{Diagnostic, Diagnostics, Sources, Span, codes};
use counterpart_emit::rpc::{self, Input};
use counterpart_emit::{Enums, Evolution, File, Interface, Layout, Options, Sides};
use counterpart_model::rpc::Contract;
use counterpart_proto::{Documents, Loaded, Request, load};

use crate::pipeline::{Product, broken, changes};
use crate::project::{self, Project, ProjectKind};

/// Generates a crate for gRPC from a contract in protocol buffers, without writing it. `command` is the one to run again
/// after a change, for the headers of files.
pub fn generate_proto(project: &Project, command: &str) -> Product {
    generate_proto_with_interface(project, command, Interface::default())
}

/// Like [`generate_proto`], with the shapes and names of an interface.
pub fn generate_proto_with_interface(project: &Project, command: &str, interface: Interface) -> Product {
    let mut product = Product::default();
    if let Some((files, page)) = run(project, command, interface, &mut product)
        && !product.has_errors()
    {
        product.files = files;
        product.page = Some(page);
    }
    product
}

fn run(project: &Project, command: &str, interface: Interface, product: &mut Product) -> Option<(Vec<File>, String)> {
    let Some(version) = &project.version else {
        let place = version_place(project, &mut product.sources);
        product.diagnostics.push(
            Diagnostic::error(codes::proto::NO_VERSION, format!("the contract `{}` has no version", project.name))
                .at(place, "`version` is missing")
                .help("write `version = \"1.0.0\"`"),
        );
        return None;
    };
    let loaded = load_from(project, &project.folder, version, &mut product.sources, &mut product.diagnostics)?;
    let published = published(project, product);
    let place = version_place(project, &mut product.sources);
    if let Some(diagnostic) = check_version(&loaded.contract, &published, place) {
        product.diagnostics.push(diagnostic);
    }
    product.changes = changes(&loaded.contract, &published);
    let evolution = Evolution::new(&loaded.contract, &published);
    let options = options(project, command, evolution);
    let input = Input { contract: &loaded.contract, descriptors: &loaded.descriptors, options: &options };
    let files = rpc::emit_with_interface(input, interface, &mut product.diagnostics);
    Some((files, rpc::page(&loaded.contract)))
}

/// Lowers every published version. One with errors is itself an error, since the contract cannot be compared with it.
fn published(project: &Project, product: &mut Product) -> Vec<Contract> {
    let mut all = Vec::new();
    for folder in &project.published {
        let version = folder.file_name().unwrap_or_default().to_string_lossy();
        let mut found = Diagnostics::default();
        if let Some(loaded) = load_from(project, folder, &version, &mut product.sources, &mut found) {
            all.push(loaded.contract);
        } else {
            let message = format!("the published version `{}` has errors", folder.display());
            product.diagnostics.push(broken(message, &found));
            product.diagnostics.extend(found);
        }
    }
    all
}

/// The line with the version in `contract.toml`; the start of the file if there is none.
pub(crate) fn version_place(project: &Project, sources: &mut Sources) -> Span {
    let path = project.manifest();
    let text = std::fs::read_to_string(&path).unwrap_or_default();
    let starts = |line: &str| line.split_once('=').is_some_and(|(key, _)| key.trim() == "version");
    let mut start = 0;
    let mut found = (0, 0);
    for line in text.split_inclusive('\n') {
        if starts(line) {
            found = (start, start + line.trim_end().len());
        }
        start += line.len();
    }
    let byte = |at: usize| u32::try_from(at).unwrap_or(u32::MAX);
    Span::new(sources.add(shown(project, project::MANIFEST), text), byte(found.0), byte(found.1))
}

/// The name of a contract's file in diagnostics.
fn shown(project: &Project, file: &str) -> String {
    let folder = project.folder.file_name().unwrap_or_default();
    format!("contracts/{}/{file}", folder.to_string_lossy())
}

fn load_from(
    project: &Project,
    folder: &Path,
    version: &str,
    sources: &mut Sources,
    diagnostics: &mut Diagnostics,
) -> Option<Loaded> {
    let ProjectKind::Proto { document } = &project.kind else { return None };
    let below = folder.strip_prefix(&project.folder).unwrap_or(folder);
    let documents = Documents::folder(folder, shown(project, &below.to_string_lossy()));
    let roots = [document.clone()];
    load(&Request { name: &project.name, version, roots: &roots, documents }, sources, diagnostics)
}

fn options(project: &Project, command: &str, evolution: Option<Evolution>) -> Options {
    Options {
        layout: Layout::Crate(project.generated_package()),
        sides: Sides::Both,
        enums: Enums::Closed,
        command: command.to_owned(),
        source: format!("contracts/{}", project.name),
        evolution,
    }
}
