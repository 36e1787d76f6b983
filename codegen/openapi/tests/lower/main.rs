//! Tests that lower a part of a document, and compare the model and the diagnostics with a
//! snapshot.

mod bodies;
mod codes;
mod contracts;
mod corpus;
mod expand;
mod faults;
mod hostile;
mod keywords;
mod names;
mod parameters;
mod paths;
mod plain;
mod policies;
mod print;
mod problems;
mod progenitor;
mod repaired;
mod responses;
mod security;
mod subtypes;
mod unheld;
mod xml;

use counterpart_diagnostic::{Diagnostics, Severity, Sources};
use counterpart_document::load::{Disk, Files, Version, Workspace};
use counterpart_document::resolve::Resolver;
use counterpart_model::Contract;
use counterpart_openapi::lower::{Options, lower};
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

struct Lowered {
    /// `None` if there are errors.
    contract: Option<Contract>,
    /// All diagnostics, including those about invalid syntax.
    diagnostics: Diagnostics,
    sources: Sources,
    expanded: Option<String>,
}

impl Lowered {
    /// The model and all diagnostics as text.
    fn text(&self) -> String {
        let contract = self.contract.as_ref().map_or_default(print::contract);
        let diagnostics = print::diagnostics(&self.diagnostics, &self.sources);
        if diagnostics.is_empty() { contract } else { format!("{contract}\n{diagnostics}") }
    }

    /// Everything that stops the run, as text.
    fn errors(&self) -> String {
        let mut errors = Diagnostics::default();
        for diagnostic in
            self.diagnostics.iter().filter(|diagnostic| diagnostic.severity == Severity::Error)
        {
            errors.push(diagnostic.clone());
        }
        print::diagnostics(&errors, &self.sources)
    }
}

/// Lowers a document that can refer to other files.
fn lowered_from(path: &Path, files: &dyn Files) -> Lowered {
    lowered_with(path, files, &Options::default())
}

fn lowered_with(path: &Path, files: &dyn Files, options: &Options) -> Lowered {
    let mut sources = Sources::default();
    let mut diagnostics = Diagnostics::default();
    let workspace = Workspace::load_with_overlays(path, &[], files, &mut sources, &mut diagnostics);
    let Some(workspace) = workspace else {
        return Lowered { contract: None, diagnostics, sources, expanded: None };
    };
    let Some(version) = Version::of(workspace.root(), &mut diagnostics) else {
        return Lowered { contract: None, diagnostics, sources, expanded: None };
    };
    let resolver = Resolver::new(&workspace, version);
    let stem = path.file_stem().unwrap_or_default().to_string_lossy().into_owned();
    let (lowered, found) = lower(&resolver, &Options { name: stem, ..options.clone() });
    let expanded = lowered.as_ref().map(counterpart_openapi::expand);
    diagnostics.extend(found);
    Lowered { contract: lowered.map(|lowered| lowered.contract), diagnostics, sources, expanded }
}

fn lowered_file(path: &Path) -> Lowered {
    lowered_from(path, &Disk)
}

fn lowered(text: &str) -> Lowered {
    lowered_text(text, &Options::default())
}

fn lowered_text(text: &str, options: &Options) -> Lowered {
    let files = BTreeMap::from([(PathBuf::from("test.yaml"), text.as_bytes().to_vec())]);
    lowered_with(Path::new("test.yaml"), &files, options)
}

/// The options for a progenitor-style client.
fn for_progenitor() -> Options {
    Options {
        interpretation: counterpart_openapi::Interpretation::Progenitor,
        ..Options::default()
    }
}

/// Indents all lines.
fn indented(text: &str, spaces: usize) -> String {
    let spaces = " ".repeat(spaces);
    text.lines().flat_map(|line| [spaces.as_str(), line, "\n"]).collect()
}

/// Completes a part of a document with `openapi` and `info`.
fn document(fragment: &str) -> String {
    if fragment.starts_with("openapi:") {
        return fragment.to_owned();
    }
    format!("openapi: 3.1.0\ninfo: {{ title: Test, version: 1.2.0 }}\n{fragment}")
}

/// Lowers a part of a document, and compares the result with the snapshot of this name.
fn check(name: &str, fragment: &str) {
    let text = lowered(&document(fragment)).text();
    insta::with_settings!({ description => fragment, omit_expression => true }, {
        insta::assert_snapshot!(name, text);
    });
}
