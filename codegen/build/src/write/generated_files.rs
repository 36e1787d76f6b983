//! Tells the files of an earlier run from those of the user.
//!
//! The evidence is in the files, so it survives a clone and exists in the output of every release:
//! code and manifests have a header, and copies of the contract belong to the generated crate
//! around them.

use std::fs;
use std::path::{Path, PathBuf};

use counterpart_diagnostic::FileText;

use super::reserved_names::module_name;
use super::{File, HEADER, path_below};
use crate::config::{Config, our_lines, with_stored_name};

/// Whether `file` may replace what is at its path.
pub(crate) fn is_replaceable(folder: &Path, file: &File) -> bool {
    let path = folder.join(&file.path);
    let mentions = |name: &str, part: &str| mentions(folder, name, part);
    if path.is_symlink() {
        false
    } else if file.path == "openapi.json" {
        // A crate from an OpenAPI document forwards features of the runtime. Those for
        // CustomResourceDefinitions and for progenitor forward none, and have no such copy.
        if mentions("Cargo.toml", "\"counterpart/") {
            true
        } else if has_rest_marker(&file.text) {
            // Releases wrote no such file for protos, so the crate around it is no evidence.
            fs::read_to_string(&path).is_ok_and(|text| has_rest_marker(&text))
        } else {
            mentions("src/lib.rs", "pub mod types;")
        }
    } else if file.path.starts_with("definitions/") {
        let spellings = [with_stored_name(&path), path];
        spellings.iter().any(|path| mentions("src/lib.rs", &include_literal(folder, path)))
    } else {
        // Other files without a header do not come from the generator, but from the tool that calls
        // it.
        !has_header(&file.text) || generated_text(&path).is_some()
    }
}

/// Returns true if the crate on disk was generated with this copy of its contract.
pub(crate) fn had_copy(folder: &Path, path: &str) -> bool {
    // Of the crates from OpenAPI, only those with a copy have a client or a server feature.
    let has_side = |side| mentions(folder, "Cargo.toml", &format!("\"counterpart/{side}\""));
    match path {
        "openapi.json" => has_side("client") || has_side("server"),
        counterpart_proto::stored::FILE => mentions(folder, "src/lib.rs", "counterpart_grpc::"),
        _ => false,
    }
}

/// Returns true for a CRD copy that the crate on disk includes, but the new `files` don't.
pub(crate) fn is_dropped_copy(folder: &Path, path: &Path, files: &[File]) -> bool {
    let literal = include_literal(folder, path);
    path.starts_with(folder.join("definitions"))
        && mentions(folder, "src/lib.rs", &literal)
        && files.iter().any(|file| file.path == "src/lib.rs" && !file.text.contains(&literal))
}

/// Returns true if one of this run's `inputs`, or a saved one, is among the crate's CRD copies.
pub(crate) fn is_generated_from_copies(folder: &Path, inputs: &[PathBuf]) -> bool {
    let saved = Config::read(folder).ok().flatten().unwrap_or_default();
    let saved = saved.document.0.iter().map(|input| folder.join(input));
    let mut inputs = saved.chain(inputs.iter().cloned()).flat_map(fs::canonicalize);
    let copies = folder.join("definitions").canonicalize();
    copies.is_ok_and(|copies| inputs.any(|input| input.starts_with(&copies)))
}

/// The string literal with which `src/lib.rs` includes a file.
fn include_literal(folder: &Path, path: &Path) -> String {
    format!("\"../{}\"", path_below(path, folder))
}

/// Returns true if the user's own `openapi.json` is where that of protos would be written.
pub(crate) fn is_displaced(folder: &Path, file: &File) -> bool {
    // Searching the text comes last, since a document can have many megabytes.
    file.path == "openapi.json"
        && fs::symlink_metadata(folder.join(&file.path)).is_ok()
        && !is_replaceable(folder, file)
        && has_rest_marker(&file.text)
}

fn has_rest_marker(text: &str) -> bool {
    text.contains(&format!("\"{}\": ", counterpart_proto::openapi::MARKER))
}

/// Returns true for the files of a crate that its owner has taken over, and for
/// [displaced](is_displaced) ones. They are neither compared nor replaced.
pub(crate) fn is_taken_over(folder: &Path, file: &File) -> bool {
    let path = folder.join(&file.path);
    let exists = || fs::symlink_metadata(&path).is_ok();
    if file.path == "src/extra.rs" && !has_header(&file.text) {
        exists() || path.with_extension("").join("mod.rs").exists()
    } else {
        is_displaced(folder, file)
            || (file.path == "README.md"
                && has_header(&file.text)
                && exists()
                && generated_text(&path).is_none())
    }
}

/// Whether a file is generated, and a chain of `mod` declarations in generated files leads to it
/// from `root`.
///
/// The header is not enough: the user's copy of a generated file has it too, and so has another
/// crate further down.
pub(crate) fn is_generated_module(root: &Path, path: &Path) -> bool {
    if path.extension().is_none_or(|extension| extension != "rs") || generated_text(path).is_none()
    {
        return false;
    }
    if path == root {
        return true;
    }
    let module =
        if path.ends_with("mod.rs") { path.with_file_name("") } else { path.with_extension("") };
    let (Some(above), Some(name)) = (module.parent(), module.file_name()) else { return false };
    let declaration = format!("mod {};", module_name(&name.to_string_lossy()));
    let declares = |text: String| {
        // The roots of an SDK and of progenitor's client also declare the module of the crate's
        // owner.
        let marks = ["include_str!(\"../README.md\")", "pub use progenitor_client::"];
        let is_handwritten = name == "extra" && marks.into_iter().any(|mark| text.contains(mark));
        !is_handwritten
            && text
                .lines()
                .any(|line| line.replace("r#", "").trim_start_matches("pub ") == declaration)
    };
    let parents = [above.with_added_extension("rs"), above.join("mod.rs"), above.join("lib.rs")];
    let mut parents = parents.iter().filter(|parent| *parent != path);
    parents.any(|parent| {
        generated_text(parent).is_some_and(declares) && is_generated_module(root, parent)
    })
}

/// Returns true if a crate's file is generated, and contains `part`.
fn mentions(folder: &Path, name: &str, part: &str) -> bool {
    generated_text(&folder.join(name)).is_some_and(|text| text.contains(part))
}

/// The text of a regular file that has the header.
fn generated_text(path: &Path) -> Option<String> {
    fs::symlink_metadata(path).ok().filter(fs::Metadata::is_file)?;
    FileText::read(path).ok().filter(|text| has_header(text))
}

/// Looks for the whole header in the comment at the top, because those of other generators begin
/// with the same words.
fn has_header(text: &str) -> bool {
    let lines = our_lines(text);
    let is_comment =
        |line: &str| ["//", "#", "<!--"].into_iter().any(|start| line.starts_with(start));
    let comment = lines.take_while(|line| is_comment(line) || line.is_empty());
    // A long header can be wrapped.
    let comment: Vec<&str> =
        comment.map(|line| line.trim_start_matches(['/', '!', '#']).trim()).collect();
    comment.join(" ").split(HEADER).skip(1).any(|rest| {
        rest.split_once("` from `").is_some_and(|(_, source)| source.contains("`. Do not edit."))
    })
}
