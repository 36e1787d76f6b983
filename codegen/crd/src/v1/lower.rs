//! Lowers the schema of a definition, by way of an OpenAPI document that refers to it.

use std::path::Path;

use counterpart_diagnostic::{Diagnostics, Sources};
use counterpart_document::load::{Format, Node, Version, Workspace, yaml_documents};
use counterpart_document::resolve::Resolver;
use counterpart_model::{Contract, Direction, Origin, Shape, Type};
use heck::ToKebabCase;

use super::naming::rename;
use crate::definition::{Definition, KindVersion, SCHEMA};
use crate::pattern;

/// The name of the OpenAPI document, which exists only in memory.
const ROOT: &str = "openapi.yaml";

/// The parts of an object that get a type of their own.
const PARTS: [(&str, &str); 2] = [("spec", "Spec"), ("status", "Status")];

/// Returns a contract that has only types: `ProviderSpec`, `ProviderStatus` and those that they
/// consist of.
///
/// Diagnostics are dropped: they speak of OpenAPI, and those for Kubernetes were reported when the
/// definition was read.
pub(super) fn lower(definition: &Definition, version: &KindVersion) -> Option<Contract> {
    let text = document(definition, version);
    // The file can have empty documents around the definition.
    let content = &definition.text.content;
    let content = content.get(yaml_documents(content).into_iter().next()?)?;
    let files =
        |path: &Path| Ok(if path.ends_with(ROOT) { &text } else { content }.as_bytes().to_vec());
    let mut sources = Sources::default();
    let mut diagnostics = Diagnostics::default();
    let workspace = Workspace::load_with_overlays(
        Path::new(ROOT),
        &[],
        &files,
        &mut sources,
        &mut diagnostics,
    )?;
    let resolver = Resolver::new(&workspace, Version::of(workspace.root(), &mut diagnostics)?);
    let settings =
        counterpart_openapi::Settings { name: definition.kind.to_kebab_case(), version: None };
    let (lowered, found) =
        counterpart_openapi::lower_with_patterns(&resolver, &settings, pattern::translate);
    let mut contract = lowered.filter(|_| !found.has_errors())?.contract;
    complete(&mut contract, &workspace);
    rename(&mut contract, &definition.kind);
    let has_type = |(_, suffix): &(&str, &str)| {
        contract
            .types
            .iter()
            .any(|(_, declared)| declared.name.rust == format!("{}{suffix}", definition.kind))
    };
    PARTS.iter().all(has_type).then_some(contract)
}

/// The OpenAPI document. Schemas of Kubernetes have the dialect of OpenAPI 3.0.
fn document(
    Definition { kind, text, .. }: &Definition,
    KindVersion { index, .. }: &KindVersion,
) -> String {
    let file =
        if Format::of(&text.file, &text.content) == Format::Json { "crd.json" } else { "crd.yaml" };
    let component = |(part, suffix): (&str, &str)| {
        format!(
            "    {kind}{suffix}: {{ $ref: \"./{file}#/spec/versions/{index}{SCHEMA}/properties/{part}\" }}\n"
        )
    };
    format!(
        "openapi: 3.0.3\ninfo: {{ title: {kind}, version: 0.0.0 }}\npaths: {{}}\ncomponents:\n  schemas:\n{}",
        PARTS.map(component).concat()
    )
}

/// Adds what OpenAPI does not have: lists whose items are identified by some of their properties.
/// Callers only make the types below `spec`; the controller decides about each new property of a
/// status.
fn complete(contract: &mut Contract, workspace: &Workspace) {
    let ids: Vec<_> = contract.types.iter().map(|(id, _)| id).collect();
    for id in ids {
        let definition = contract.types.get_mut(id);
        let is_spec = definition.origin.pointer.contains(&format!("{SCHEMA}/properties/spec"));
        definition.direction = Direction { request: is_spec, response: true };
        let origin = definition.origin.clone();
        match &mut definition.shape {
            Shape::Object(object) => {
                object
                    .members
                    .iter_mut()
                    .for_each(|member| identify(&mut member.ty, &member.origin, workspace));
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
    let schema = counterpart_openapi::node_at(workspace, origin);
    let get = |name: &str| schema.and_then(|schema| schema.get(name));
    let keys = get("x-kubernetes-list-map-keys").into_iter().flat_map(Node::items);
    array.unique_by = keys.filter_map(Node::as_str).map(str::to_owned).collect();
    array.unique |= get("x-kubernetes-list-type").and_then(Node::as_str) == Some("set");
}
