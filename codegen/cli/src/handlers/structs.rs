//! The structs of a generated crate, with the fields that a pattern has to list.
//!
//! They're read from the generated files, because they can differ from the model: requests
//! drop `readOnly` properties, custom types replace structs, and prost prints the messages. Most
//! are declared in macro calls, so the reader relies on the layout rather than on a parser.

use std::collections::BTreeMap;
use std::str::Lines;

use counterpart_build::write::File;
use counterpart_build::{Generation, Language};
use itertools::Itertools;

use super::scope::joined;

/// Structs, aliases and enums by their public path in the crate, such as `types::Entry`.
#[derive(Default)]
pub(super) struct Structs {
    fields: BTreeMap<String, Vec<Field>>,
    aliases: BTreeMap<String, String>,
    /// The name and payload of each tuple variant, for the enums in `operations`.
    variants: BTreeMap<String, Vec<(String, String)>>,
}

pub(super) struct Field {
    pub(super) name: String,
    /// The type as it's written in the generated module.
    pub(super) ty: String,
    pub(super) is_deprecated: bool,
}

impl Structs {
    pub(super) fn read(generation: &Generation) -> Self {
        let mut structs = Self::default();
        for file in &generation.product().files {
            if let Some(module) = public_module(file, generation.language()) {
                structs.read_module(&module, &mut file.text.lines(), None);
            }
        }
        structs
    }

    /// Returns a struct's fields, or `None` if the crate has no struct that a pattern can exhaust.
    pub(super) fn fields(&self, path: &str) -> Option<&[Field]> {
        let path = path.replace("r#", "");
        let targets = std::iter::successors(Some(&path), |alias| self.aliases.get(*alias));
        targets
            .take(self.aliases.len() + 1)
            .find_map(|path| self.fields.get(path))
            .map(Vec::as_slice)
    }

    /// Returns the variants of a body with several media types, or nothing for any other type.
    pub(super) fn variants(&self, path: &str) -> &[(String, String)] {
        self.variants.get(path).map_or_default(Vec::as_slice)
    }

    /// Reads a module's items, up to the line that closes it or else the end of the file.
    fn read_module(&mut self, module: &str, lines: &mut Lines<'_>, closing: Option<&str>) {
        let mut is_exhaustive = true;
        while let Some(line) = lines.next() {
            let code = line.trim_start();
            let indent = line.strip_suffix(code).unwrap_or_default();
            let path = |rest: &str| joined(module, leading_name(rest).trim_start_matches("r#"));

            if let Some(rest) = code.strip_prefix("pub struct ") {
                let fields = read_fields(line, indent, lines).filter(|_| is_exhaustive);
                self.fields.extend(fields.map(|fields| (path(rest), fields)));
            } else if let Some(rest) = code.strip_prefix("pub type ") {
                // A long alias has its target on the next line.
                let target = match rest.split_once(" = ") {
                    None if rest.ends_with('=') => lines.next().map(str::trim),
                    parts => parts.map(|(_, target)| target),
                };
                let target = target.and_then(|target| target.strip_suffix(';'));
                self.aliases.extend(target.map(|target| (path(rest), joined(module, target))));
            } else if let Some(rest) = code.strip_prefix("pub enum ")
                && module == "operations"
                && code.ends_with('{')
            {
                self.variants.insert(path(rest), read_variants(indent, lines));
            } else if let Some(rest) = code.strip_prefix("pub mod ").filter(|_| code.ends_with('{'))
            {
                self.read_module(&path(rest), lines, Some(&format!("{indent}}}")));
            } else if Some(line) == closing {
                return;
            }
            is_exhaustive =
                code != "#[non_exhaustive]" && (is_exhaustive || !code.starts_with("pub "));
        }
    }
}

/// Reads the fields that follow a struct's `head`. Returns `None` for a tuple or unit struct.
fn read_fields<'t>(head: &'t str, indent: &str, lines: &mut Lines<'t>) -> Option<Vec<Field>> {
    // A long head wraps, and its last line has the same indentation as its first.
    let is_outer =
        |line: &str| line.strip_prefix(indent).is_some_and(|rest| !rest.starts_with(' '));
    let ends_head = |line: &&str| is_outer(line) && line.ends_with(['{', '}', ';']);
    let last = std::iter::once(head).chain(lines.by_ref()).find(ends_head)?;
    if !last.ends_with('{') {
        return last.ends_with("{}").then(Vec::new);
    }

    let mut fields = Vec::new();
    let mut is_deprecated = false;
    for line in lines.take_while(|line| line.is_empty() || !is_outer(line)).map(str::trim) {
        is_deprecated |= line.starts_with("#[deprecated");
        if let Some((name, rest)) = line.strip_prefix("pub ").and_then(|rest| rest.split_once(':'))
        {
            let ty = rest.split_whitespace().next().unwrap_or_default().to_owned();
            fields.push(Field { name: name.to_owned(), ty, is_deprecated });
            is_deprecated = false;
        }
    }
    Some(fields)
}

/// Reads the variants of the form `Json(types::Note) = …` that follow an enum's head.
fn read_variants(indent: &str, lines: &mut Lines<'_>) -> Vec<(String, String)> {
    let closing = format!("{indent}}}");
    let variants = lines.take_while(|line| *line != closing).filter_map(|line| {
        let (name, payload) = line.trim().split_once(") =")?.0.split_once('(')?;
        name.starts_with(char::is_uppercase).then(|| (name.to_owned(), payload.to_owned()))
    });
    variants.collect()
}

/// Returns the module that exports a file's items. Each proto package has its own module, while
/// the top-level modules of an HTTP crate export everything below them.
fn public_module(file: &File, language: Language) -> Option<String> {
    let path = file.path.strip_circumfix("src/", ".rs")?;
    let depth = if language == Language::Proto { usize::MAX } else { 1 };
    Some(path.trim_end_matches("/mod").split('/').take(depth).join("::"))
}

fn leading_name(code: &str) -> &str {
    code.split([' ', ',', ':', ';', '(', '<']).next().unwrap_or(code)
}
