//! Prints Rust: lines with indentation, documentation comments, and the declarative items of the
//! runtime.

mod brackets;
pub(crate) mod constant;
pub(crate) mod declaration;
pub(crate) mod docs;
pub(crate) mod free_name;
pub(crate) mod identifier;
mod layout;
pub(crate) mod literal;
mod sheet;
mod template;
pub(crate) mod uses;

pub(crate) use sheet::Sheet;
pub(crate) use template::{NO_WRAP, TemplatePrinter, template};

/// Columns of a line. Only what has no brackets to break at is longer.
const WIDTH: usize = 100;

/// A description from a contract as a documentation comment within `depth` blocks. It is wrapped,
/// and safe for rustdoc.
pub fn doc_comment(description: &str, depth: usize) -> String {
    let mut sheet = Sheet::default();
    (0..depth).for_each(|_| sheet.indent());
    sheet.docs(&docs::Paragraphs::of(&counterpart_model::Docs {
        summary: None,
        description: Some(description.to_owned()),
    }));
    sheet.finish()
}
