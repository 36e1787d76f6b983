//! The generated crate: types of the schemas, a struct for each kind, and the definitions.

use counterpart_emit::{Enums, File, Layout, Manifest, Options, Runtime, Sides, header};
use counterpart_model::Contract;
use heck::ToSnakeCase;

use crate::Request;
use crate::definition::{Definition, Scope};
use crate::schema::file_name;

/// Columns of a documentation comment.
const WIDTH: usize = 96;

/// All files, sorted by path.
pub(crate) fn files(request: &Request, kinds: &[(&Definition, Contract)]) -> Vec<File> {
    let header = header(&request.command, &request.shown);
    let mut files = vec![
        File { path: "Cargo.toml".to_owned(), text: manifest(request, &header) },
        File { path: "src/lib.rs".to_owned(), text: root(kinds, &header) },
    ];
    for (definition, contract) in kinds {
        files.extend(types(request, definition, contract));
        let path = format!("definitions/{}", file_name(&definition.path));
        files.push(File { path, text: definition.text.clone() });
    }
    files.sort_by(|one, other| one.path.cmp(&other.path));
    files
}

/// The module with the types of a kind. It has several files if there are very many types.
fn types(request: &Request, definition: &Definition, contract: &Contract) -> Vec<File> {
    let options = Options {
        layout: Layout::Crate(request.package.clone()),
        sides: Sides::Client,
        enums: Enums::Closed,
        command: request.command.clone(),
        source: format!("{}/{}", request.shown, file_name(&definition.path)),
        evolution: None,
    };
    let files = counterpart_emit::emit(contract, &options).into_iter();
    let renamed = files.filter_map(|file| {
        let path = format!("src/{}{}", module(definition), file.path.strip_prefix("src/types")?);
        Some(File { path, text: file.text })
    });
    renamed.collect()
}

fn module(definition: &Definition) -> String {
    definition.kind.to_snake_case()
}

fn manifest(request: &Request, header: &str) -> String {
    let runtime = &request.package.runtime;
    let kube_runtime = match runtime {
        // In a checkout, `runtime-kube` is next to `runtime`.
        Runtime::Path(path) => Runtime::Path(format!("{}-kube", path.trim_end_matches('/'))),
        other => other.clone(),
    };
    let manifest = Manifest {
        package: &request.package,
        header,
        contract: &request.name,
        // The condition in `types.rs`, which is always met here.
        features: vec!["default = [\"serde\"]".to_owned(), "serde = []".to_owned()],
        dependencies: vec![
            runtime.dependency("counterpart", &["pattern", "serde"]),
            kube_runtime.dependency("counterpart-kube", &[]),
        ],
    };
    manifest.text()
}

fn root(kinds: &[(&Definition, Contract)], header: &str) -> String {
    let mut text = format!("//! Kubernetes objects and their types.\n//!\n//! {header}\n\n");
    text.push_str("#![cfg_attr(rustfmt, rustfmt_skip)]\n\n");
    text.extend(kinds.iter().map(|(definition, _)| format!("pub mod {};\n", module(definition))));
    text.push_str("\npub use counterpart;\npub use counterpart_kube;\n");
    text.extend(kinds.iter().map(|(definition, _)| resource(definition)));
    text
}

/// The declaration of a kind.
fn resource(definition: &Definition) -> String {
    let Definition { group, version, kind, plural, .. } = definition;
    let scope = match definition.scope {
        Scope::Cluster => "ClusterResourceScope",
        Scope::Namespaced => "NamespaceResourceScope",
    };
    let (module, file) = (module(definition), format!("../definitions/{}", file_name(&definition.path)));
    let docs = comment(definition.description.as_deref().unwrap_or(&format!("The kind `{kind}`.")));
    format!(
        "\ncounterpart_kube::custom_resource! {{\n{docs}    \
         pub struct {kind}: {group:?} {version:?} {plural:?} {scope} {{\n        \
         spec: {module}::{kind}Spec,\n        status: {module}::{kind}Status,\n        \
         definition: include_str!({file:?}),\n    }}\n}}\n"
    )
}

/// A documentation comment. Its text cannot contain Markdown links, which rustdoc would try to follow.
fn comment(text: &str) -> String {
    let text = text.replace('[', "\\[").replace('<', "\\<");
    let mut lines = vec![String::new()];
    for word in text.split_whitespace() {
        let line = lines.last_mut().filter(|line| line.len() + word.len() < WIDTH);
        match line {
            Some(line) => {
                line.push(' ');
                line.push_str(word);
            }
            None => lines.push(format!(" {word}")),
        }
    }
    format!("    ///{}\n", lines.join("\n    ///"))
}
