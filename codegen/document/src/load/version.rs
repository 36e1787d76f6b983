//! Versions of OpenAPI.

use super::node::{Kind, Node};
use counterpart_diagnostic::{Diagnostic, Diagnostics, codes};

const SUPPORTED: &str = "only Swagger 2.0 and OpenAPI 3.0 to 3.2 are supported";

/// A supported version of OpenAPI. A [`Workspace`](super::Workspace) converts Swagger 2.0 to
/// OpenAPI 3.0.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Version {
    V3_0,
    /// OpenAPI 3.1 or 3.2.
    V3_1,
}

impl Version {
    /// Reads the version of a document. Returns `None` and adds an error if it is not supported.
    pub fn of(root: Node<'_>, diagnostics: &mut Diagnostics) -> Option<Self> {
        if let Some(swagger) = root.get("swagger") {
            diagnostics.push(not_converted(root, swagger));
            return None;
        }
        let Some(version) = root.get("openapi") else {
            diagnostics.push(no_version(root));
            return None;
        };
        let text = version.scalar_text().unwrap_or_default();
        let Some((found, whole)) = parse(text) else {
            diagnostics.push(not_read(version, text));
            return None;
        };
        if !whole || version.as_str().is_none() {
            diagnostics.push(
                Diagnostic::warning(
                    codes::load::VERSION_FORM,
                    format!("`{text}` is not a complete OpenAPI version"),
                )
                .at(version.span(), "expected a `major.minor.patch` string")
                .help(format!(
                    "use `openapi: {}`",
                    if text.starts_with("3.2") { "3.2.0" } else { found.written() }
                )),
            );
        }
        Some(found)
    }

    /// The version as it is written in a document.
    pub fn written(self) -> &'static str {
        match self {
            Self::V3_0 => "3.0.3",
            Self::V3_1 => "3.1.0",
        }
    }
}

/// Returns the version, and whether it has three parts.
fn parse(text: &str) -> Option<(Version, bool)> {
    let mut parts = text.splitn(3, '.');
    let version = match (parts.next()?, parts.next()?) {
        ("3", "0") => Version::V3_0,
        // OpenAPI 3.2 only adds to 3.1. What is not supported is reported where it is used.
        ("3", "1" | "2") => Version::V3_1,
        _ => return None,
    };
    match parts.next() {
        None => Some((version, false)),
        Some(patch) => {
            patch.starts_with(|first: char| first.is_ascii_digit()).then_some((version, true))
        }
    }
}

fn no_version(root: Node<'_>) -> Diagnostic {
    let fault = match root.kind() {
        Kind::Object => {
            Diagnostic::error(codes::load::NO_VERSION, "the document has no `openapi` version").at(
                root.members().next().map_or(root.span(), |member| member.name_span),
                "the document begins here",
            )
        }
        other => Diagnostic::error(
            codes::load::NO_VERSION,
            format!("the document is {}, not an object", other.noun()),
        )
        .at(root.span(), "expected an object"),
    };
    // This is how the files that configure buf begin.
    if matches!(root.get_str("version"), Some("v1beta1" | "v1" | "v2")) {
        return fault.help(
            "if this is a file such as `buf.yaml`, pass its directory instead, or the output of \
             `buf build --output api.binpb`",
        );
    }
    fault.help(
        "add `openapi: 3.1.0` at the top; if this file is only part of a contract, pass the root \
         document instead",
    )
}

fn not_converted(root: Node<'_>, swagger: Node<'_>) -> Diagnostic {
    if root.get("openapi").is_some() {
        return Diagnostic::error(
            codes::load::VERSION,
            "the document has both `swagger` and `openapi`",
        )
        .at(swagger.place(), "only one version is allowed")
        .help("remove the one that does not apply");
    }
    Diagnostic::error(
        codes::load::VERSION,
        format!("expected Swagger version 2.0, found {}", swagger.described()),
    )
    .at(swagger.place(), SUPPORTED)
    .help("use `swagger: '2.0'`, or `openapi` with an OpenAPI version")
}

fn not_read(version: Node<'_>, text: &str) -> Diagnostic {
    let message = match text {
        "" => format!("expected an OpenAPI version, found {}", version.kind().noun()),
        text => format!("OpenAPI `{text}` is not supported"),
    };
    Diagnostic::error(codes::load::VERSION, message)
        .at(version.span(), SUPPORTED)
        .help("use `openapi: 3.1.0` if the document doesn't need newer features")
}
