//! Attributes that rustc only accepts at the root of a crate.
//!
//! They don't carry over to dependent crates, so a service needs the same ones as its generated
//! crate. Most contracts need none.

mod recursion;

pub use recursion::RecursionLimit;

use proc_macro2::{TokenStream, TokenTree};

use crate::options::File;

/// The lints that names such as `nº`, `µg` and `ＩＤ` trigger.
const UNICODE_LINTS: &str = "confusable_idents, mixed_script_confusables, uncommon_codepoints";

/// The attributes for every crate that contains or uses a contract's generated code.
#[derive(Debug, Clone, Copy, Default)]
pub struct RootAttributes {
    /// `None` if rustc's default is enough.
    pub recursion_limit: Option<RecursionLimit>,
    has_non_ascii_names: bool,
}

impl RootAttributes {
    pub fn new(generated: &[File], recursion_limit: Option<RecursionLimit>) -> Self {
        let code = generated.iter().filter(|file| file.path.strip_suffix(".rs").is_some());
        let mut lines = code.flat_map(|file| file.text.lines());
        Self { recursion_limit, has_non_ascii_names: lines.any(has_non_ascii_identifier) }
    }

    /// Adds the attributes to each target among the files of a package.
    pub fn add_to_package(self, name: &str, files: &mut [File]) {
        for file in files.iter_mut().filter(|file| is_crate_root(&file.path)) {
            let attributes = self.text(name, file);
            if !attributes.is_empty() {
                file.text.insert_str(header_length(&file.text), &(attributes + "\n"));
            }
        }
    }

    fn text(self, package: &str, root: &File) -> String {
        let mut text = self.recursion_limit.map_or_default(|limit| format!("{limit}\n"));
        let mut allow = |lints: &str, source: &str| {
            text += &format!("#![allow({lints}, reason = \"names come from the {source}\")]\n");
        };
        if self.has_non_ascii_names {
            allow(UNICODE_LINTS, "contract");
        }
        if root.text.contains("\npub mod main;") {
            allow("special_module_name", "contract");
        }

        let library = package.replace('-', "_");
        let is_snake_case = !library.contains("__") && !library.contains(char::is_uppercase);
        if !is_snake_case && root.path == "src/lib.rs" {
            allow("non_snake_case", "package");
        }
        text
    }
}

fn is_crate_root(path: &str) -> bool {
    matches!(path.split_once('/'), Some(("src", "lib.rs" | "main.rs") | ("examples" | "tests", _)))
}

/// The length in bytes of the comments and blank lines at the top of a file.
fn header_length(text: &str) -> usize {
    let is_header = |line: &&str| ["//!", "// ", "\n"].iter().any(|start| line.starts_with(start));
    text.split_inclusive('\n').take_while(is_header).map(str::len).sum()
}

/// Returns true if a line of code has a non-ASCII character outside its comments and strings.
fn has_non_ascii_identifier(line: &str) -> bool {
    if line.is_ascii() {
        return false;
    }

    // A single line can have unbalanced brackets, which the lexer would reject.
    let tokens = line.replace(['(', ')', '[', ']', '{', '}'], " ").parse::<TokenStream>();
    let mut tokens = tokens.into_iter().flatten();
    tokens.any(|token| matches!(token, TokenTree::Ident(name) if !name.to_string().is_ascii()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn comments_and_strings_are_not_identifiers() {
        assert!(has_non_ascii_identifier("pub fn new(nº: i64) -> Self {"));
        assert!(!has_non_ascii_identifier("/// The nº of an order."));
        assert!(!has_non_ascii_identifier(r#"Number = text("\u{a0}\" nº", "#));
    }
}
