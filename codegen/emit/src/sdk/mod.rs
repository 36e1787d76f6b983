//! The files that an SDK has besides the client: a README, and a module for handwritten code.

mod program;
mod readme;

pub(crate) use program::{call_or_outline, example_operation, library_name};
pub(crate) use readme::readme_file;

use crate::options::File;
use crate::print::Sheet;
use crate::print::docs::Paragraphs;

/// The first text of `src/extra.rs` in an SDK. Once the file exists, it belongs to the owner of the
/// crate.
pub const HANDWRITTEN_MODULE: &str = r"//! Handwritten additions to the generated client.

// This file is yours: the generator has created it, and never changes it.
// Add methods with `impl crate::client::Client { … }`.
// List the crates that you need below `[dependencies]` in `counterpart.toml`.
";

pub(crate) fn handwritten_file() -> File {
    File { path: "extra.rs".to_owned(), text: HANDWRITTEN_MODULE.to_owned() }
}

/// Begins `lib.rs`. The README is the documentation of the crate, so `cargo test` compiles its
/// example.
pub(crate) fn print_crate_docs(header: &str, sheet: &mut Sheet) {
    sheet.line(format!("// {header}"));
    sheet.blank();
    // The example needs the transport, so it is no test without one of its features.
    let condition = r#"any(feature = "reqwest", feature = "reqwest-no-tls", not(doctest))"#;
    sheet.line(format!(r#"#![cfg_attr({condition}, doc = include_str!("../README.md"))]"#));
    sheet.file_docs(&Paragraphs::default());
}
