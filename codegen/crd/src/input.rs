//! Finds the definitions among other files, and among the other documents of a file.

use std::io;
use std::ops::Range;
use std::path::{Path, PathBuf};

use counterpart_diagnostic::{Diagnostics, FileText, SourceId, Sources};
use counterpart_document::load::{
    Disk, Document, Files, Format, MAX_BYTES, Node, parse_part, yaml_documents,
};

pub(crate) const KIND: &str = "CustomResourceDefinition";
const GROUP: &str = "apiextensions.k8s.io";

/// The files with definitions: `input` itself, or those in this folder, sorted by name. Like
/// `kubectl apply -f`, it does not enter other folders.
pub fn definitions_at(input: &Path) -> io::Result<Vec<PathBuf>> {
    let mut files =
        if input.metadata()?.is_dir() { definitions_in(input)? } else { vec![input.to_owned()] };
    // A file that cannot be read may have definitions, so `load` has to report it.
    files.retain(|file| !file.is_dir() && inspect(file).unwrap_or(true));
    Ok(files)
}

/// The YAML and JSON files in a folder, sorted by name.
pub fn definitions_in(folder: &Path) -> io::Result<Vec<PathBuf>> {
    let mut paths = std::fs::read_dir(folder)?
        .map(|entry| Ok(entry?.path()))
        .collect::<io::Result<Vec<_>>>()?;
    let is_document = |end: &std::ffi::OsStr| {
        ["yaml", "yml", "json"].iter().any(|known| end.eq_ignore_ascii_case(known))
    };
    paths.retain(|path| path.extension().is_some_and(is_document));
    paths.sort();
    Ok(paths)
}

/// Whether a file has a CustomResourceDefinition, even an invalid one. Only documents that mention
/// them are parsed.
pub fn holds_definitions(file: &Path) -> bool {
    inspect(file).unwrap_or(false)
}

fn inspect(file: &Path) -> io::Result<bool> {
    let FileText { text, .. } = FileText::decode(&Disk.read(file, MAX_BYTES)?);
    if !mentions_definitions(text.as_bytes()) {
        return Ok(false);
    }
    let mut sources = Sources::default();
    let mut diagnostics = Diagnostics::default();
    let source = sources.add(file.display().to_string(), text);
    Ok(!parts(source, &sources, &mut diagnostics).is_empty() || diagnostics.has_errors())
}

/// Every OpenAPI document is searched too, and the largest have many megabytes.
fn mentions_definitions(bytes: &[u8]) -> bool {
    [KIND, GROUP].iter().any(|word| memchr::memmem::find(bytes, word.as_bytes()).is_some())
}

/// A document that is a definition, or a list with some.
pub(crate) struct Part {
    pub document: Document,
    pub range: Range<usize>,
    /// Set if the file has no other document.
    pub is_alone: bool,
}

/// The documents of a file that have definitions. Faults of other documents are not reported.
pub(crate) fn parts(id: SourceId, sources: &Sources, diagnostics: &mut Diagnostics) -> Vec<Part> {
    let source = sources.get(id);
    let format = Format::of(source.name(), source.text());
    let ranges = match format {
        Format::Json => std::iter::once(0..source.text().len()).collect(),
        Format::Yaml => yaml_documents(source.text()),
    };
    let is_alone = ranges.len() == 1;
    let mut parts = Vec::new();
    for range in ranges {
        let Some(text) =
            source.text().get(range.clone()).filter(|text| mentions_definitions(text.as_bytes()))
        else {
            continue;
        };
        let mut found = Diagnostics::default();
        match parse_part(id, source, format, range.clone(), &mut found) {
            Some(document) if !definitions(document.root()).is_empty() => {
                parts.push(Part { document, range, is_alone });
            }
            None if resembles_definition(text, format) => {}
            _ => continue,
        }
        diagnostics.extend(found);
    }
    parts
}

/// The root if it is meant to be a definition, or else such items of it.
pub(crate) fn definitions(root: Node<'_>) -> Vec<Node<'_>> {
    let text =
        |node: Node<'_>, name| node.get(name).and_then(Node::as_str).unwrap_or_default().to_owned();
    let is_definition = |node: &Node<'_>| {
        text(*node, "kind") == KIND
            || (text(*node, "apiVersion").starts_with(GROUP) && node.get("spec").is_some())
    };
    match text(root, "kind").as_str() {
        // The API server leaves out the kind of the items.
        "CustomResourceDefinitionList" => {
            root.get("items").into_iter().flat_map(Node::items).collect()
        }
        "List" => {
            root.get("items").into_iter().flat_map(Node::items).filter(is_definition).collect()
        }
        _ => root.items().chain([root]).filter(is_definition).collect(),
    }
}

/// Whether a document with a syntax error was meant to be a definition, or a list of them.
fn resembles_definition(text: &str, format: Format) -> bool {
    let states = |line: &str, name: &str, value: &str| {
        line.strip_prefix(name)
            .is_some_and(|rest| rest.trim_start_matches([' ', '"', '\'']).starts_with(value))
    };
    let is_head = |line: &str| {
        states(line, "kind:", KIND)
            || states(line, "kind:", "List")
            || states(line, "apiVersion:", GROUP)
    };
    match format {
        Format::Yaml => text.trim_start_matches('\u{feff}').lines().any(is_head),
        Format::Json => !text.contains("\"openapi\"") && !text.contains("\"swagger\""),
    }
}
