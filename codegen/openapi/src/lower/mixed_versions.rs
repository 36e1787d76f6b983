//! Referenced documents that declare another version than the root document.
//!
//! All schemas are read in the root document's version, so a valid file can get diagnostics. Their
//! usual advice would break that file.

use counterpart_diagnostic::{Code, Diagnostics, Span, codes};
use counterpart_document::load::{Document, Version};
use counterpart_document::resolve::Resolver;

/// The diagnostics for keywords that can be valid in another version.
const VERSION_DEPENDENT: [&Code; 5] = [
    codes::lower::MISTYPED_KEYWORD,
    codes::lower::UNKNOWN_KEYWORD,
    codes::lower::UNKNOWN_TYPE,
    codes::lower::NULLABLE,
    codes::resolve::IGNORED_SIBLINGS,
];

/// Replaces the help of the diagnostics that the difference in versions can cause.
pub(super) fn explain(resolver: &Resolver<'_>, diagnostics: &mut Diagnostics) {
    let workspace = resolver.workspace();
    let name = |version| match version {
        Version::V3_0 => "OpenAPI 3.0",
        Version::V3_1 => "OpenAPI 3.1",
    };
    let read_as = if workspace.is_converted() { "Swagger 2.0" } else { name(resolver.version()) };

    diagnostics.amend(|found| {
        let place = found.labels.first().filter(|_| VERSION_DEPENDENT.contains(&found.code))?;
        let document = workspace.document(place.span.source)?;
        let root = document.root();
        let declared = match root.get("swagger") {
            Some(_) => "Swagger 2.0",
            None => name(Version::of(root, &mut Diagnostics::default())?),
        };
        if declared == read_as || root == workspace.root() {
            return None;
        }

        let is_mistake = found.code == codes::lower::UNKNOWN_TYPE
            && !is_valid_type(document, place.span, declared);
        (!is_mistake).then(|| {
            found.clone().help(format!(
                "this file is {declared}, but the contract reads its schemas as {read_as}; use the \
                 same version in both documents"
            ))
        })
    });
}

/// Returns true if the `type` at `place` is valid in the file's own version.
fn is_valid_type(document: &Document, place: Span, version: &str) -> bool {
    let mut values = document.nodes().filter(|node| node.place() == place);
    values.any(|value| match version {
        "Swagger 2.0" => value.as_str() == Some("file"),
        "OpenAPI 3.1" => value.is_array() || value.scalar_text() == Some("null"),
        _ => false,
    })
}
