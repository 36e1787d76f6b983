//! Rewrites the text of an edition to the grammar of proto2.
//!
//! Fields get the label `optional`, and reserved names their quotes. Visibility and the features
//! that do not affect Rust are removed, because the built-in `descriptor.proto` lacks them.

use std::ops::Range;

use counterpart_diagnostic::{Diagnostic, codes};

use super::tokens::{inside, range, tokens};
use super::{Edition, Rewrite};

/// The depth of blocks at which the recursion ends. The parser refuses deeper ones.
const DEEPEST: usize = 128;

/// Rewrites a file that begins with the tokens `keyword = value`.
pub(super) fn to_proto2(text: &str, keyword: &str, value: &str) -> Edition {
    let mut scan = Scan::of_file(text);
    scan.replace(keyword, "syntax");
    scan.replace(value, "\"proto2\"");
    Edition { proto2: Rewrite::new(text, scan.edits), errors: scan.errors }
}

/// The positions of all options `features` in a file, which need not have an edition.
pub(crate) fn feature_options(text: &str) -> Vec<Range<usize>> {
    if text.contains("features") { Scan::of_file(text).feature_options } else { Vec::new() }
}

/// One pass over a file. In its methods, `owner` is the kind of item that has the statement or the
/// option: `file`, `field`, `other`, or the keyword of a block, such as `enum`.
#[derive(Default)]
struct Scan<'t> {
    text: &'t str,
    edits: Vec<(Range<usize>, String)>,
    errors: Vec<(Range<usize>, Diagnostic)>,
    feature_options: Vec<Range<usize>>,
}

impl<'t> Scan<'t> {
    fn of_file(text: &'t str) -> Self {
        let mut scan = Self { text, ..Self::default() };
        scan.block(&tokens(text).collect::<Vec<_>>(), "file", 0);
        scan
    }

    fn block(&mut self, tokens: &[&str], owner: &str, depth: usize) {
        let is_block = |token: &str| token.starts_with('{');
        for mut statement in tokens.split_inclusive(|token| *token == ";" || is_block(token)) {
            if let [visibility @ ("export" | "local"), rest @ ..] = statement
                && let ["message" | "enum", _, _] = rest
            {
                self.remove(&[visibility]);
                statement = rest;
            }

            match statement.strip_suffix(&[";"]).unwrap_or(statement) {
                whole @ ["option", option @ ..] => {
                    if !self.keeps_option(option, owner) {
                        self.remove(whole);
                    }
                }
                ["import", option @ "option", ..] if owner == "file" => self.remove(&[option]),
                ["reserved", names @ ..] => {
                    names.split(|token| *token == ",").for_each(|name| self.reserved(name));
                }
                whole @ [keyword, .., body] if is_block(body) => {
                    if let ["group", ..] | [_, "group", _, "=", ..] = whole {
                        let help = "declare the group in a proto2 file";
                        self.refuse(
                            keyword,
                            "starts a group, which is not allowed in editions",
                            help,
                        );
                        self.remove(whole);
                    } else if depth < DEEPEST {
                        self.block(&inside(body), keyword, depth + 1);
                    }
                }
                field @ [_, _, rest @ ..] if rest.contains(&"=") => self.field(field, owner),
                other => self.option_list(other, "other"),
            }
        }
    }

    /// Rewrites one of the names or ranges after `reserved`.
    fn reserved(&mut self, tokens: &[&str]) {
        let [name] = tokens else { return };
        if name.starts_with(['"', '\'']) {
            self.refuse(name, "is not allowed in editions", "remove the quotes");
        } else if name.starts_with(|first: char| first.is_ascii_alphabetic() || first == '_') {
            self.replace(name, &format!("\"{name}\""));
        }
    }

    fn field(&mut self, tokens: &[&str], owner: &str) {
        match tokens {
            [label @ ("optional" | "required"), ..] => {
                let help = "remove the label; a field is optional unless \
                            `features.field_presence` is `IMPLICIT` or `LEGACY_REQUIRED`";
                self.refuse(label, "is not allowed in editions", help);
            }
            ["repeated", ..] => {}
            ["map", types, ..] if types.starts_with('<') => {}
            [first, ..] if matches!(owner, "message" | "extend") => {
                let start = range(self.text, first).start;
                self.edits.push((start..start, "optional ".to_owned()));
            }
            _ => {}
        }
        self.option_list(tokens, "field");
    }

    /// Rewrites the options in the square brackets of a statement.
    fn option_list(&mut self, statement: &[&str], owner: &str) {
        let Some(list) = statement.iter().find(|token| token.starts_with('[')) else { return };
        let tokens = inside(list);
        let earlier_edits = self.edits.len();
        let mut has_options = false;
        // Each item but the first begins with its comma.
        for item in tokens.chunk_by(|_, next| *next != ",") {
            let (comma, option) = item.split_at(usize::from(item.starts_with(&[","])));
            if !self.keeps_option(option, owner) {
                self.remove(item);
            } else if !has_options {
                self.remove(comma);
                has_options = true;
            }
        }

        if !has_options {
            self.edits.truncate(earlier_edits);
            self.remove(&[list]);
        }
    }

    /// Checks the tokens `name = value`. Returns false if the caller has to remove them.
    fn keeps_option(&mut self, option: &[&str], owner: &str) -> bool {
        if let [name @ "features", ..] = option {
            self.feature_options.push(range(self.text, name));
        }
        match option {
            // Further tokens mean that a separator is missing, which the parser has to see.
            ["features", ".", name, path @ .., "=", _] if !path.contains(&"=") => {
                return self.keeps_feature(name, owner);
            }
            ["features", "=", literal] => self.feature_literal(&inside(literal), owner),
            [name @ "packed", ..] => {
                let help = "repeated fields are packed unless `features.repeated_field_encoding` \
                            is `EXPANDED`";
                self.refuse(name, "is not allowed in editions", help);
            }
            _ => {}
        }
        true
    }

    /// Rewrites the content of `features = { name: VALUE }`, in which separators are optional.
    fn feature_literal(&mut self, mut tokens: &[&str], owner: &str) {
        while let [name, ":", _, "," | ";", rest @ ..]
        | [name, ":", _, rest @ ..]
        | [name, _, "," | ";", rest @ ..]
        | [name, _, rest @ ..] = tokens
        {
            if !self.keeps_feature(name, owner) {
                self.remove(tokens.strip_suffix(rest).unwrap_or_default());
            }
            tokens = rest;
        }
    }

    /// Checks that a feature applies to its owner. Returns false for one that cannot affect Rust.
    fn keeps_feature(&mut self, name: &str, owner: &str) -> bool {
        let target = match name {
            "enum_type" => "enum",
            "field_presence"
            | "message_encoding"
            | "repeated_field_encoding"
            | "utf8_validation" => "field",
            "default_symbol_visibility" | "enforce_naming_style" => return false,
            // Extensions belong to other generators. A misspelled name is left to the compiler.
            _ => return !name.starts_with(['(', '[']),
        };
        if owner != "file" && owner != target {
            let help = format!("set it on the file, or on each {target}");
            self.refuse(name, "cannot be set here", &help);
        }
        true
    }

    fn replace(&mut self, token: &str, replacement: &str) {
        self.edits.push((range(self.text, token), replacement.to_owned()));
    }

    fn remove(&mut self, tokens: &[&str]) {
        tokens.iter().for_each(|token| self.replace(token, " "));
    }

    fn refuse(&mut self, token: &str, reason: &str, help: &str) {
        let error = Diagnostic::error(codes::proto::SYNTAX, format!("`{token}` {reason}"));
        self.errors.push((range(self.text, token), error.help(help)));
    }
}
