//! The statements that destructure a stub's input, so that a new field fails the build:
//!
//! ```text
//! let SignRequest { dry_run: _, body: _ } = request;
//! let types::Entry { name: _, words: _ } = request.body;
//! ```
//!
//! `_` neither moves a field nor leaves an unused variable, so accessors such as `request.limit()`
//! still work afterward.

use std::collections::BTreeSet;

use counterpart_emit::outline::FieldOutline;

use super::declared::Api;
use super::scope::joined;
use super::stub::Spelling;

/// A longer pattern would bury the handler.
const MAX_FIELDS: usize = 12;

const EXPLANATION: [&str; 3] = [
    "// These patterns have no `..`, so the build fails when the contract adds a field.",
    "// To use a field, replace `name: _` with `name`.",
    "// That may move it, so call the request's accessors before destructuring.",
];

/// Returns the statements for a parameter. `path` is its type's full path, and `ty` is how the
/// user's module writes it.
pub(super) fn destructuring(
    api: &Api<'_>,
    parameter: &str,
    (path, ty): (&str, &str),
    spell: &mut Spelling<'_>,
) -> Vec<syn::Stmt> {
    let path = path.strip_prefix(&format!("{}::", api.name));
    let Some((path, fields)) = path.and_then(|path| Some((path, api.outline().fields(path)?)))
    else {
        return Vec::new();
    };

    let whole = (fields.len() <= MAX_FIELDS).then(|| {
        let (attribute, list) = pattern_parts(fields);
        format!("{attribute} let {ty} {{ {list} }} = {parameter};")
    });
    let body = path.strip_prefix("operations::").and_then(|request| {
        let name = api.body_field(request)?;
        let field = fields.iter().find(|field| field.name == name)?;
        Some(body_statements(api, field, parameter, spell))
    });
    let statements = whole.into_iter().chain(body.into_iter().flatten());
    statements.map(|code| syn::parse_str(&code).expect("generated names are valid Rust")).collect()
}

/// Adds a comment above the first pattern in `code`, unless the `file` that it's for has one.
pub(super) fn explained(code: &str, file: &str) -> String {
    let mut lines: Vec<String> = code.split_inclusive('\n').map(str::to_owned).collect();
    let is_pattern = |line: &&mut String| {
        ["let ", "if let ", "#[allow("].iter().any(|start| line.trim_start().starts_with(start))
    };
    if !EXPLANATION.iter().any(|comment| file.contains(comment))
        && let Some(line) = lines.iter_mut().find(is_pattern)
    {
        let indent = line.strip_suffix(line.trim_start()).unwrap_or_default();
        *line = EXPLANATION.map(|comment| format!("{indent}{comment}\n")).concat() + line;
    }
    lines.concat()
}

/// Returns the statements for a request's body, if that's a struct or an optional one. A body with
/// several media types gets one for each distinct list of fields.
fn body_statements(
    api: &Api<'_>,
    body: &FieldOutline,
    request: &str,
    spell: &mut Spelling<'_>,
) -> Vec<String> {
    let optional = body.ty.strip_circumfix("Option<", '>');
    let written = optional.unwrap_or(&body.ty);
    let variants = api.outline().variants(&crate_path(written)).iter();
    let variants = variants.map(|(name, payload)| (Some(name), payload.as_str()));

    let value = format!("{request}.{}", body.name);
    let mut known = BTreeSet::new();
    let mut statements = Vec::new();
    for (variant, ty) in variants.chain([(None, written)]) {
        let fields = api.outline().fields(&crate_path(ty));
        let Some(fields) = fields.filter(|fields| fields.len() <= MAX_FIELDS) else { continue };
        if !known.insert(fields.iter().map(|field| &field.name).collect::<BTreeSet<_>>()) {
            continue;
        }

        let (attribute, list) = pattern_parts(fields);
        let mut pattern = format!("{} {{ {list} }}", spell_type(api, ty, spell));
        if let Some(variant) = variant {
            pattern = format!("{}::{variant}({pattern})", spell_type(api, written, spell));
        }
        statements.push(match (optional, variant) {
            (Some(_), _) => format!("{attribute} if let Some({pattern}) = {value} {{}}"),
            (None, Some(_)) => format!("{attribute} if let {pattern} = {value} {{}}"),
            (None, None) => format!("{attribute} let {pattern} = {value};"),
        });
    }
    statements
}

/// Returns the path in the generated crate of a type as the `operations` module writes it.
fn crate_path(ty: &str) -> String {
    if ty.starts_with("types::") { ty.to_owned() } else { joined("operations", ty) }
}

/// Returns how the user's module writes such a type.
fn spell_type(api: &Api<'_>, ty: &str, spell: &mut Spelling<'_>) -> String {
    match ty.strip_prefix("types::") {
        Some(name) => joined(&spell(&api.name, "types"), name),
        None => spell(&joined(&api.name, "operations"), ty),
    }
}

/// Returns the attribute that a pattern for these fields needs, and the list between its braces.
fn pattern_parts(fields: &[FieldOutline]) -> (&'static str, String) {
    let has_deprecated = fields.iter().any(|field| field.is_deprecated);
    let list: Vec<String> = fields.iter().map(|field| format!("{}: _", field.name)).collect();
    (if has_deprecated { "#[allow(deprecated)]" } else { "" }, list.join(", "))
}
