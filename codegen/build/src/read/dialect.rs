//! The version of OpenAPI in which a file of schemas is read, if it names none.
//!
//! The crate of the file and the crates of its contracts are generated separately, and have to
//! agree. So only the file decides.

use std::fmt;

use counterpart_document::load::{Document, Node, Version, Workspace};

/// The values of these keywords are data, and no schemas.
const DATA: [&str; 5] = ["const", "default", "enum", "example", "examples"];

/// Keywords that OpenAPI 3.0 lacks.
const LATER_KEYWORDS: [&str; 12] = [
    "$defs",
    "$schema",
    "const",
    "contains",
    "contentEncoding",
    "dependentRequired",
    "dependentSchemas",
    "if",
    "patternProperties",
    "prefixItems",
    "propertyNames",
    "unevaluatedProperties",
];

/// The language in which schemas are read.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Dialect {
    Swagger,
    OpenApi(Version),
}

impl Dialect {
    /// The line with which a file selects it.
    pub(crate) fn declaration(self) -> String {
        match self {
            Self::Swagger => "swagger: '2.0'".to_owned(),
            Self::OpenApi(version) => format!("openapi: {}", version.written()),
        }
    }
}

impl fmt::Display for Dialect {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Swagger => f.write_str("Swagger 2.0"),
            Self::OpenApi(version) => write!(f, "OpenAPI {}", version.written()),
        }
    }
}

/// OpenAPI 3.0 if the files have a keyword in a form that only it allows, and none that only 3.1
/// allows. Otherwise 3.1.
pub(crate) fn of_schema_file(workspace: &Workspace) -> Version {
    let nodes = workspace.documents().flat_map(Document::nodes);
    let mut signs = nodes.filter_map(sign).peekable();
    let is_earlier = signs.peek().is_some() && signs.all(|version| version == Version::V3_0);
    if is_earlier { Version::V3_0 } else { Version::V3_1 }
}

/// The only version that allows a keyword with this value.
fn sign(value: Node<'_>) -> Option<Version> {
    let version = match value.key()? {
        "nullable" | "exclusiveMinimum" | "exclusiveMaximum" if value.as_bool().is_some() => {
            Version::V3_0
        }
        "exclusiveMinimum" | "exclusiveMaximum" if value.as_number().is_some() => Version::V3_1,
        "type" if value.is_array() || value.as_str() == Some("null") => Version::V3_1,
        key if LATER_KEYWORDS.contains(&key) => Version::V3_1,
        _ => return None,
    };

    let is_property = |node: Node<'_>| node.parent().and_then(Node::key) == Some("properties");
    let is_data =
        |node: Node<'_>| node.key().is_some_and(|key| DATA.contains(&key)) && !is_property(node);
    let mut around = std::iter::successors(value.parent(), |node| node.parent());
    (!is_property(value) && !around.any(is_data)).then_some(version)
}
