//! Problems of single files, which come before linking: missing imports, encodings, editions and
//! syntax.
//!
//! The compiler stops at the first of them. Checking them here reports all in one run.

use std::collections::BTreeSet;
use std::path::Path;

use counterpart_diagnostic::{Diagnostic, Diagnostics, ErrorFor, Span, codes};
use protox::file::File;

use crate::documents::{Content, Document, Documents, Files, VendorDirectory};
use crate::library::{self, Library};
use crate::place::Places;
use crate::{editions, failure};

/// The number of the imports in `FileDescriptorProto`.
const DEPENDENCY: i32 = 3;

/// The maximum depth of an option's name, and of its value. Together they must stay below the 100
/// levels that prost decodes.
const DEEPEST: usize = 45;
/// The most imports in a chain, which the compiler follows by recursion.
/// Without optimisations, the 8 MiB of a main thread are enough for 1,500.
const LONGEST_CHAIN: usize = 1000;

pub(crate) fn check(
    roots: &[String],
    files: &Files,
    documents: &Documents,
    places: &Places,
    diagnostics: &mut Diagnostics,
) {
    for root in roots.iter().filter(|root| !files.contains_key(*root)) {
        let reason = if library::built_in_file(root).is_some() {
            "is already built in"
        } else {
            "does not exist"
        };
        diagnostics.push(Diagnostic::error(codes::proto::IMPORT, format!("`{root}` {reason}")));
    }
    for (name, document) in files {
        check_file(name, document, places, diagnostics);
    }
    check_imports(files, documents, places, diagnostics);
    let mut seen = BTreeSet::new();
    if let Some(file) =
        roots.iter().find_map(|root| imported_too_deeply(root, files, LONGEST_CHAIN, &mut seen))
    {
        let message = format!("chain of imports is more than {LONGEST_CHAIN} levels deep");
        diagnostics.push(
            Diagnostic::error(codes::proto::IMPORT, message)
                .at(
                    places.of_descriptor(file.file_descriptor_proto()).span(&[DEPENDENCY, 0]),
                    "limit exceeded here",
                )
                .help("merge some of the files"),
        );
    }
}

/// Follows imports in the order of the compiler, and returns the file whose imports exceed the
/// depth.
fn imported_too_deeply<'f>(
    name: &'f str,
    files: &'f Files,
    depth: usize,
    seen: &mut BTreeSet<&'f str>,
) -> Option<&'f File> {
    let document =
        files.get(name).filter(|document| !document.imports().is_empty() && seen.insert(name))?;
    let Some(depth) = depth.checked_sub(1) else { return document.file() };
    document.imports().iter().find_map(|import| imported_too_deeply(import, files, depth, seen))
}

fn check_file(name: &str, document: &Document, places: &Places, diagnostics: &mut Diagnostics) {
    let Document { shown, text, content, edition } = document;
    let place = |start: usize, length: usize| {
        places.range(name, start, length).expect("every file has a place")
    };
    let character = |at: usize| place(at, char::REPLACEMENT_CHARACTER.len_utf8());
    if let Some(at) = text.invalid_outside_comments() {
        return diagnostics.push(not_utf8(shown, character(at)));
    }
    if let Some(at) = text.invalid.first() {
        let diagnostic = Diagnostic::warning(
            codes::proto::ENCODING,
            format!("a comment in `{shown}` is not valid UTF-8"),
        );
        diagnostics.push(
            diagnostic
                .at(character(*at), "replaced in the generated documentation")
                .help("save the file as UTF-8"),
        );
    }
    if let Some(edition) = edition {
        for (range, error) in &edition.errors {
            diagnostics.push(error.clone().at(place(range.start, range.len()), "not allowed"));
        }
    } else {
        for range in editions::feature_options(&text.text) {
            diagnostics.push(features_without_edition(place(range.start, range.len())));
        }
    }
    match content {
        Content::Unreadable(reason) => diagnostics.push(unreadable(shown, reason)),
        Content::Parsed(_) => {
            if let Some(at) = text.deeper_than(DEEPEST) {
                let message = format!("a value or name is nested more than {DEEPEST} levels deep");
                diagnostics.push(
                    Diagnostic::error(codes::proto::SYNTAX, message)
                        .at(place(at, 1), "limit exceeded here"),
                );
            }
        }
        Content::Invalid => {
            if let Err(error) = File::from_source(name, document.parser_input()) {
                // Errors of the compiler cannot be cloned, so the document does not keep them.
                failure::report(&error, places, diagnostics);
            }
        }
    }
}

/// Reports each missing file once, where it's first imported, and explains once how to get each
/// repository.
fn check_imports(
    files: &Files,
    documents: &Documents,
    places: &Places,
    diagnostics: &mut Diagnostics,
) {
    let mut seen = BTreeSet::new();
    let mut advised = BTreeSet::new();
    for file in
        files.values().filter_map(|document| document.file()).map(File::file_descriptor_proto)
    {
        for (name, index) in file.dependency.iter().zip(0..) {
            let place = || places.of_descriptor(file).span(&[DEPENDENCY, index]);
            let is_read = files.get(name).is_some_and(|imported| imported.file().is_some());
            if is_read && !crate::is_proto_file(Path::new(name)) {
                diagnostics.push(without_extension(name, place()));
            }
            if files.contains_key(name)
                || !seen.insert(name)
                || library::built_in_file(name).is_some()
            {
                continue;
            }
            let help = match Library::of(name) {
                Some(Library { repository, .. }) if !advised.insert(repository) => {
                    format!("get this file from the `{repository}` repository too")
                }
                _ => missing_import_help(name, documents),
            };
            diagnostics.push(
                Diagnostic::error(codes::proto::IMPORT, format!("import `{name}` not found"))
                    .at(place(), "imported here")
                    .help(help),
            );
        }
    }
}

/// Imports are copied with the contract, so they mustn't reach any other kind of file.
fn without_extension(name: &str, place: Span) -> Diagnostic {
    Diagnostic::warning(codes::proto::IMPORT, format!("import `{name}` doesn't end in `.proto`"))
        .at(place, "imported here")
        .help("rename the file")
        .error_for(ErrorFor::Everyone)
}

fn missing_import_help(name: &str, documents: &Documents) -> String {
    let library = Library::of(name);
    let mut advice = Vec::new();
    if let Some(VendorDirectory { path, options_file, new_include }) = &documents.vendor_directory {
        let setting = new_include
            .as_ref()
            .map(|value| format!(", and set `include = {value}` in `{options_file}`"));
        advice.push(format!("copy the file to `{path}/{name}`{}", setting.unwrap_or_default()));
        advice.extend(library.map(|library| library.vendoring_advice(name, path)));
        advice.push(format!(
            "if it's already in your repository, add its import root to `include` in \
             `{options_file}` instead"
        ));
    } else {
        advice.push(format!("add `-I FOLDER`, where `FOLDER/{name}` is the file"));
        advice
            .extend(library.map(|library| format!("if you do not have it, {}", library.advice())));
    }

    let is_saved = documents.vendor_directory.is_some();
    if let Some(file) = &documents.buf_file {
        let option = if is_saved { "an `include` entry" } else { "`-I`" };
        advice.push(format!(
            "`{}` is not read, so each of its other modules needs {option}, and for its `deps`, \
             pass the result of `buf export` or `buf build`",
            file.display()
        ));
    }
    advice.join(if is_saved { "\n" } else { "; " })
}

fn features_without_edition(place: Span) -> Diagnostic {
    let message = "`features` has no effect in a file without an edition";
    Diagnostic::warning(codes::proto::STRAY_FEATURES, message)
        .at(place, "`protoc` rejects this option")
        .help("remove the option, or convert the file to `edition = \"2023\";`")
}

pub(crate) fn not_utf8(shown: &str, place: Span) -> Diagnostic {
    Diagnostic::error(codes::proto::ENCODING, format!("`{shown}` is not encoded as UTF-8"))
        .at(place, "first invalid byte")
        .help("save the file as UTF-8")
}

pub(crate) fn unreadable(shown: &str, reason: &dyn std::fmt::Display) -> Diagnostic {
    Diagnostic::error(codes::proto::IMPORT, format!("failed to read `{shown}`: {reason}"))
}
