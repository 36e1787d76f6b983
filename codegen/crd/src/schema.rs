//! Lowers the schema of a definition, by way of an OpenAPI document that refers to it.

use std::path::Path;

use counterpart_diagnostic::{Diagnostic, Diagnostics, Sources, codes};
use counterpart_document::load::{Disk, Files, MAX_BYTES, Node, Version, Workspace};
use counterpart_document::resolve::Resolver;
use counterpart_model::{Contract, Direction, Origin, Shape, Type};
use heck::ToKebabCase;

use crate::definition::{Definition, SCHEMA};
use crate::naming::rename;

/// The name of the OpenAPI document, which exists only in memory.
const ROOT: &str = "counterpart-crds.yaml";

/// The parts of an object that get a type of their own.
const PARTS: [(&str, &str); 2] = [("spec", "Spec"), ("status", "Status")];

/// Kubernetes' extensions of JSON Schema that generated code implements, or need not know.
const KNOWN_EXTENSIONS: [&str; 3] = ["x-kubernetes-list-type", "x-kubernetes-list-map-keys", "x-kubernetes-map-type"];

/// Returns a contract that has only types: `ProviderSpec`, `ProviderStatus` and those that they consist of.
pub(crate) fn lower(definition: &Definition, sources: &mut Sources, diagnostics: &mut Diagnostics) -> Option<Contract> {
    let root = definition.path.with_file_name(ROOT);
    let text = document(definition);
    // The loader normalizes paths, so only the name is compared.
    let files =
        |path: &Path| if path.ends_with(ROOT) { Ok(text.clone().into_bytes()) } else { Disk.read(path, MAX_BYTES) };
    let workspace = Workspace::load(&root, &files, sources, diagnostics)?;
    let version = Version::of(workspace.root(), diagnostics)?;
    let resolver = Resolver::new(&workspace, version);
    let settings = counterpart_openapi::Settings { name: definition.kind.to_kebab_case(), version: None };
    let (lowered, found) = counterpart_openapi::lower(&resolver, &settings);
    // A document without operations is unusual elsewhere.
    found
        .iter()
        .filter(|one| one.code != codes::operation::NO_OPERATIONS)
        .for_each(|one| diagnostics.push(one.clone()));
    report_extensions(&workspace, diagnostics);
    let mut contract = lowered?.contract;
    complete(&mut contract, &workspace);
    rename(&mut contract, &definition.kind);
    Some(contract)
}

/// The OpenAPI document. Schemas of Kubernetes have the dialect of OpenAPI 3.0.
fn document(definition: &Definition) -> String {
    let Definition { path, kind, pointer, .. } = definition;
    let file = [('%', "%25"), ('#', "%23"), ('"', "%22"), ('\\', "%5C")]
        .iter()
        .fold(file_name(path), |name, (character, encoded)| name.replace(*character, encoded));
    let component = |(part, suffix): (&str, &str)| {
        format!("    {kind}{suffix}: {{ $ref: \"./{file}#{pointer}{SCHEMA}/properties/{part}\" }}\n")
    };
    format!(
        "openapi: 3.0.3\ninfo: {{ title: {kind}, version: 0.0.0 }}\npaths: {{}}\ncomponents:\n  schemas:\n{}",
        PARTS.map(component).concat()
    )
}

/// Reports extensions that change the meaning of a schema, such as rules in CEL.
fn report_extensions(workspace: &Workspace, diagnostics: &mut Diagnostics) {
    for node in workspace.documents().flat_map(|document| document.nodes().collect::<Vec<_>>()) {
        let Some(name) = node.key().filter(|name| name.starts_with("x-kubernetes-")) else { continue };
        if !KNOWN_EXTENSIONS.contains(&name) {
            let message = format!("`{name}` is not checked by generated code");
            diagnostics
                .push(Diagnostic::unsupported(codes::crd::UNSUPPORTED, message).at(node.place(), "not supported"));
        }
    }
}

/// Adds what OpenAPI does not have: lists whose items are identified by some of their properties. Callers only make the
/// types below `spec`; the controller decides about each new property of a status.
fn complete(contract: &mut Contract, workspace: &Workspace) {
    let ids: Vec<_> = contract.types.iter().map(|(id, _)| id).collect();
    for id in ids {
        let definition = contract.types.get_mut(id);
        let is_spec = definition.origin.pointer.contains(&format!("{SCHEMA}/properties/spec"));
        definition.direction = Direction { request: is_spec, response: true };
        let origin = definition.origin.clone();
        match &mut definition.shape {
            Shape::Object(object) => {
                object.members.iter_mut().for_each(|member| identify(&mut member.ty, &member.origin, workspace));
            }
            Shape::Newtype(ty) | Shape::Alias(ty) => identify(ty, &origin, workspace),
            _ => {}
        }
    }
}

/// Sets the keys of a list from `x-kubernetes-list-map-keys`.
fn identify(ty: &mut Type, origin: &Origin, workspace: &Workspace) {
    let ty = if let Type::Nullable(inner) = ty { &mut **inner } else { ty };
    let Type::Array(array) = ty else { return };
    let schema = workspace.document(origin.span.source).and_then(|document| document.root().at(&origin.pointer));
    let get = |name: &str| schema.and_then(|schema| schema.get(name));
    let keys = get("x-kubernetes-list-map-keys").into_iter().flat_map(Node::items);
    array.unique_by = keys.filter_map(Node::as_str).map(str::to_owned).collect();
    array.unique |= get("x-kubernetes-list-type").and_then(Node::as_str) == Some("set");
}

/// The name of a definition's file.
pub(crate) fn file_name(path: &Path) -> String {
    path.file_name().unwrap_or_default().to_string_lossy().into_owned()
}
