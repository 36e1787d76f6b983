//! The files that an SDK has besides the client: a README, and a module for handwritten code.

mod program;
mod readme;

pub(crate) use program::{call_or_outline, example_operation, library_name};
pub(crate) use readme::readme_file;

use crate::context::features::Features;
use crate::context::layout::Modules;
use crate::options::File;
use crate::print::Sheet;
use crate::print::docs::Paragraphs;

/// The first text of `src/extra.rs` in an SDK. Once the file exists, it belongs to the owner of the
/// crate.
pub const HANDWRITTEN_MODULE: &str = r"//! Handwritten additions to the generated client.

// You can edit this file. The generator creates it once and never overwrites it.
// Add methods with `impl crate::client::Client { … }`.
// List any crates you need under `[dependencies]` in `counterpart.toml`.
";

const ABOUT_FEATURES: &str =
    "// Gate code that uses an operation on its feature: `#[cfg(feature = \"tag-…\")]`.\n";

pub(crate) fn handwritten_file(features: Option<&Features>) -> File {
    let more = features.map_or("", |_| ABOUT_FEATURES);
    File { path: "extra.rs".to_owned(), text: format!("{HANDWRITTEN_MODULE}{more}") }
}

/// Begins `lib.rs`. The README is the documentation of the crate, so `cargo test` compiles its
/// example.
pub(crate) fn print_crate_docs(modules: &Modules<'_>, sheet: &mut Sheet) {
    sheet.line(format!("// {}", modules.header));
    sheet.blank();

    // The example is no test without a transport, or without its operation.
    let mut needs = r#"feature = "reqwest", feature = "reqwest-no-tls""#.to_owned();
    if let Some((features, operation)) = modules.features.zip(example_operation(modules.contract)) {
        needs = format!("all(any({needs}), {})", features.of_operation(operation).predicate());
    }
    let condition = format!("any({needs}, not(doctest))");
    sheet.line(format!(r#"#![cfg_attr({condition}, doc = include_str!("../README.md"))]"#));
    sheet.file_docs(&Paragraphs::default());
}
