//! The statements that destructure a stub's input, so that a new field fails the build:
//!
//! ```text
//! let SignRequest { dry_run: _, body: _ } = request;
//! let types::Entry { name: _, words: _ } = request.body;
//! ```
//!
//! `_` neither moves a field nor leaves an unused variable, so accessors such as `request.limit()`
//! still work afterward.

use super::declared::Api;
use super::scope::joined;
use super::structs::Field;
use super::stub::Spelling;

/// A longer pattern would bury the handler.
const MAX_FIELDS: usize = 12;

const EXPLANATION: [&str; 2] = [
    "// These patterns have no `..`, so the build fails when the contract adds a field.",
    "// To use a field, replace `name: _` with `name`.",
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
    let Some((path, fields)) = path.and_then(|path| Some((path, api.structs().fields(path)?)))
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
        body_statement(api, field, parameter, spell)
    });
    let statements = whole.into_iter().chain(body);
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

/// Returns the statement for a request's body, if that's a struct or an optional one.
fn body_statement(
    api: &Api<'_>,
    body: &Field,
    request: &str,
    spell: &mut Spelling<'_>,
) -> Option<String> {
    let optional = body.ty.strip_prefix("Option<").and_then(|rest| rest.strip_suffix('>'));
    let written = optional.unwrap_or(&body.ty);
    let is_schema = written.starts_with("types::");
    let path = if is_schema { written.to_owned() } else { joined("operations", written) };
    let fields = api.structs().fields(&path).filter(|fields| fields.len() <= MAX_FIELDS)?;

    let (module, name) = path.split_once("::")?;
    let ty = if is_schema {
        joined(&spell(&api.name, module), name)
    } else {
        spell(&joined(&api.name, module), name)
    };
    let (attribute, list) = pattern_parts(fields);
    let value = format!("{request}.{}", body.name);
    Some(match optional {
        Some(_) => format!("{attribute} if let Some({ty} {{ {list} }}) = {value} {{}}"),
        None => format!("{attribute} let {ty} {{ {list} }} = {value};"),
    })
}

/// Returns the attribute that a pattern for these fields needs, and the list between its braces.
fn pattern_parts(fields: &[Field]) -> (&'static str, String) {
    let has_deprecated = fields.iter().any(|field| field.is_deprecated);
    let list: Vec<String> = fields.iter().map(|field| format!("{}: _", field.name)).collect();
    (if has_deprecated { "#[allow(deprecated)]" } else { "" }, list.join(", "))
}
