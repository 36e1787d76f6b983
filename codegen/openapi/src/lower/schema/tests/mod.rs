//! Tests that compare the types and diagnostics of schemas with snapshots.

mod arrays;
mod codes;
mod combination;
mod conditions;
mod conventions;
mod corpus;
mod defaults;
mod enums;
mod hostile;
mod keywords;
mod objects;
mod progenitor;
mod recursion;
mod references;
mod scalars;
mod unions;

use super::{Hint, SchemaReader, Schemas, print};
use crate::lower::Options;
use counterpart_diagnostic::{Diagnostics, Sources};
use counterpart_document::load::{Node, Version, Workspace};
use counterpart_document::resolve::Resolver;
use counterpart_model::Direction;
use std::collections::BTreeMap;
use std::fmt::Write;
use std::path::{Path, PathBuf};

/// Lowers the schemas of an OpenAPI 3.1 document. Requests use the components `Request…`, responses
/// the components `Response…`.
fn lower(schemas: &str) -> String {
    lower_as(Version::V3_1, schemas, &Options::default())
}

/// Lowers the schemas of an OpenAPI 3.0 document.
fn lower_30(schemas: &str) -> String {
    lower_as(Version::V3_0, schemas, &Options::default())
}

/// Like [`lower`], for a progenitor-style client.
fn lower_for_progenitor(schemas: &str) -> String {
    lower_as(
        Version::V3_1,
        schemas,
        &Options { interpretation: crate::Interpretation::Progenitor, ..Options::default() },
    )
}

fn lower_as(version: Version, schemas: &str, options: &Options) -> String {
    let mut text = format!("openapi: {}\ncomponents:\n  schemas:\n", version.written());
    let margin = schemas
        .lines()
        .filter(|line| !line.trim().is_empty())
        .map(indent)
        .min()
        .unwrap_or_default();
    for line in schemas.lines().filter(|line| !line.trim().is_empty()) {
        let _ = writeln!(text, "    {}", line.get(margin..).unwrap_or_default());
    }
    let files = BTreeMap::from([(PathBuf::from("openapi.yaml"), text.clone().into_bytes())]);
    let schemas = text.split_once("schemas:\n").map_or("", |(_, schemas)| schemas);
    format!("{schemas}---\n{}", lower_files(version, &files, options))
}

fn indent(line: &str) -> usize {
    line.len() - line.trim_start().len()
}

fn lower_files(version: Version, files: &BTreeMap<PathBuf, Vec<u8>>, options: &Options) -> String {
    let mut sources = Sources::default();
    let mut diagnostics = Diagnostics::default();
    let workspace = Workspace::load_with_overlays(
        Path::new("openapi.yaml"),
        &[],
        files,
        &mut sources,
        &mut diagnostics,
    );
    let mut out = String::new();
    if let Some(workspace) = &workspace {
        let resolver = Resolver::new(workspace, version);
        let mut schemas = Schemas::with_most(
            SchemaReader::new(&resolver, workspace.root(), version, options),
            5_000,
        );
        for component in
            workspace.root().at("/components/schemas").into_iter().flat_map(Node::members)
        {
            let request = component.name.starts_with("Request");
            let response = component.name.starts_with("Response");
            schemas.lower(
                component.value,
                &Hint::new(component.name, "Schema"),
                Direction { request, response },
            );
        }
        let types = schemas.finish(&mut diagnostics).types;
        out = print::types(&types);
    }
    for diagnostic in &diagnostics {
        let lines: Vec<String> = diagnostic
            .labels
            .iter()
            .map(|label| {
                sources
                    .get(label.span.source)
                    .position(label.span.start)
                    .line
                    .saturating_sub(3)
                    .to_string()
            })
            .collect();
        let notes =
            diagnostic.notes.iter().map(|note| format!(" ({note})")).collect::<Vec<_>>().concat();
        let _ = writeln!(
            out,
            "{} {} line {}: {}{notes}",
            diagnostic.severity,
            diagnostic.code,
            lines.join(", "),
            diagnostic.message
        );
    }
    out
}

/// Compares the result with a snapshot.
macro_rules! check {
    ($name:literal, $($lowered:tt)*) => {
        insta::with_settings!({ omit_expression => true, prepend_module_to_snapshot => false }, {
            insta::assert_snapshot!($name, $($lowered)*);
        });
    };
}

use check;
