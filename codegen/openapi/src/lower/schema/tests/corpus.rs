//! Lowers a folder of real documents. Set `COUNTERPART_CORPUS` to the folder.

use super::super::{Hint, Schemas};
use counterpart_diagnostic::{Diagnostics, Severity, Sources};
use counterpart_document::load::{Identity, Node, Version, Workspace};
use counterpart_document::resolve::Resolver;
use counterpart_model::{Direction, Shape};
use counterpart_test_support::corpus::documents;
use std::collections::HashSet;
use std::path::Path;
use std::time::Instant;

#[test]
fn every_document_of_a_folder_lowers() {
    for file in documents() {
        lower(&file);
    }
}

fn lower(file: &Path) {
    let mut sources = Sources::default();
    let mut diagnostics = Diagnostics::default();
    let files = counterpart_document::load::Disk;
    let Some(workspace) =
        Workspace::load_with_overlays(file, &[], &files, &mut sources, &mut diagnostics)
    else {
        return;
    };
    let Some(version) = Version::of(workspace.root(), &mut Diagnostics::default()) else { return };
    let begin = Instant::now();
    let resolver = Resolver::new(&workspace, version);
    let mut schemas = Schemas::new(&resolver);
    let mut seen = HashSet::new();
    places(&resolver, workspace.root(), &mut schemas, "Root", &mut seen, 0);
    let mut found = Diagnostics::default();
    let types = schemas.finish(&mut found).types;
    let elapsed = begin.elapsed();
    let members: usize = types
        .iter()
        .map(|(_, definition)| match &definition.shape {
            Shape::Object(object) => object.members.len() + object.pins.len(),
            _ => 0,
        })
        .sum();
    let unsupported =
        found.iter().filter(|diagnostic| diagnostic.severity == Severity::Unsupported).count();
    let name = file.file_name().and_then(|name| name.to_str()).unwrap_or_default();
    println!(
        "{name}: {} definitions, {members} members, {unsupported} unsupported, {} other \
         diagnostics, {elapsed:.2?}",
        types.len(),
        found.iter().count() - unsupported,
    );
    if std::env::var_os("COUNTERPART_SHOW").is_some() {
        println!("{}", super::super::print::types(&types));
        for diagnostic in &found {
            let place = diagnostic.labels.first().map(|label| {
                let source = sources.get(label.span.source);
                format!("{}:{}", source.name(), source.position(label.span.start).line)
            });
            println!(
                "{:?} {} {}: {}",
                diagnostic.severity,
                diagnostic.code,
                place.unwrap_or_default(),
                diagnostic.message
            );
        }
    }
}

/// Collects all schemas outside `components`.
fn places<'a>(
    resolver: &Resolver<'a>,
    node: Node<'a>,
    schemas: &mut Schemas<'a>,
    name: &str,
    seen: &mut HashSet<Identity>,
    depth: usize,
) {
    if depth > 40 || !seen.insert(node.identity()) {
        return;
    }
    if node.is_array() {
        for item in node.items() {
            places(resolver, item, schemas, name, seen, depth + 1);
        }
        return;
    }
    if node.get("paths").is_none()
        && let Some(resolved) = resolver.follow(
            node,
            counterpart_document::resolve::Position::Object,
            &mut Diagnostics::default(),
        )
        && resolved.is_reference()
    {
        places(resolver, resolved.node, schemas, name, seen, depth + 1);
    }
    let name = node.get("operationId").and_then(Node::as_str).unwrap_or(name);
    for member in node.members() {
        let hint = if node.key() == Some("responses") {
            format!("{name}{}", member.name)
        } else {
            name.to_owned()
        };
        match member.name {
            "schema" => {
                let request = node.pointer().contains("/requestBody");
                let direction = Direction { request, response: !request };
                schemas.lower(member.value, &Hint::new(name, "Operation"), direction);
            }
            "schemas" | "example" | "examples" => {}
            _ => places(resolver, member.value, schemas, &hint, seen, depth + 1),
        }
    }
}
