//! Parameters, form fields and header fields, whose keywords become a `schema` and a `style`.

use super::plan::Plan;
use super::value::{Object, Value};
use crate::load::Node;
use counterpart_diagnostic::{Diagnostic, codes, is_spelling_of};

/// The properties of a parameter that belong to its schema.
const KEYWORDS: &[&str] = &[
    "type",
    "format",
    "items",
    "default",
    "enum",
    "minimum",
    "maximum",
    "exclusiveMinimum",
    "exclusiveMaximum",
    "multipleOf",
    "minLength",
    "maxLength",
    "pattern",
    "minItems",
    "maxItems",
    "uniqueItems",
    "x-counterpart",
    "x-extensible-enum",
    "x-enum-varnames",
    "x-enum-names",
    "x-enumNames",
    "x-enum-descriptions",
    "x-enumDescriptions",
];

/// Returns [`KEYWORDS`], and a parameter's misspellings of them, which are judged like a schema's.
pub(super) fn keywords(parameter: Node<'_>) -> Vec<&str> {
    let others =
        parameter.members().map(|member| member.name).filter(|name| !KEYWORDS.contains(name));
    let misspelled = others.filter(|name| {
        !name.starts_with("x-") && KEYWORDS.iter().any(|keyword| is_spelling_of(name, keyword))
    });
    KEYWORDS.iter().copied().chain(misspelled).collect()
}

/// The part of a request that contains a parameter.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Place {
    Body,
    Form,
    Query,
    /// Invalid parameters count as these too. They stay in their list, where lowering reports them.
    PathOrHeader,
}

/// Decides which formats of arrays OpenAPI 3.0 can express.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Encoding {
    /// A query, or `application/x-www-form-urlencoded`.
    Url,
    Multipart,
    /// A path segment or a header field.
    Simple,
}

pub(super) struct Serialization<'w> {
    pub(super) schema: Object<'w>,
    /// `style` and `explode`, unless their defaults apply.
    pub(super) style: Object<'w>,
}

impl<'w> Plan<'w> {
    pub(super) fn place(&self, parameter: Node<'w>) -> Place {
        let parameter = self.references.follow(parameter);
        match parameter.get_str("in") {
            Some("body") => Place::Body,
            Some("formData") if parameter.get("name").is_some() => Place::Form,
            Some("query") => Place::Query,
            _ => Place::PathOrHeader,
        }
    }

    pub(super) fn parameter(&mut self, node: Node<'w>) -> Object<'w> {
        match self.place(node) {
            Place::Body => self.body(node, node),
            Place::Form => Object::copy_of(node),
            Place::Query => self.with_schema(node, Encoding::Url),
            Place::PathOrHeader => self.with_schema(node, Encoding::Simple),
        }
    }

    pub(super) fn header(&mut self, node: Node<'w>) -> Object<'w> {
        self.with_schema(node, Encoding::Simple)
    }

    pub(super) fn serialization(
        &mut self,
        node: Node<'w>,
        encoding: Encoding,
    ) -> Serialization<'w> {
        // Swagger allows `schema` only for bodies, but generators also write it for other
        // parameters.
        let described = node.get("schema").filter(|schema| schema.is_object());
        let mut schema = match described {
            Some(schema) => self.schema(schema),
            None => self.convert_keywords(node, Object::selected(node, &keywords(node))),
        };
        let described = self.references.follow(described.unwrap_or(node));
        let items = described.get("items");
        if !described.get_str("type").map_or(items.is_some(), |name| name == "array") {
            return Serialization { schema, style: Object::default() };
        }
        self.report_invalid(node, &["collectionFormat"]);
        let format = if self.has_files(node) {
            "multi"
        } else {
            node.get_str("collectionFormat").unwrap_or("csv")
        };
        let origin = node.get("collectionFormat").or_else(|| node.get("type")).unwrap_or(node);
        let Some(style) = style(format, encoding, origin) else {
            self.report_format(node, origin, &format!("the `{format}` format"));
            return Serialization { schema: string_schema(origin), style: Object::default() };
        };
        if let Some(items) = items {
            let item = self.references.follow(items);
            if item.get_str("type") == Some("array") {
                self.report_format(node, items, "the nested array format");
                schema.set("items", items, Value::Object(string_schema(items)));
                schema.remove(&["default", "enum"]);
            } else if item.get("enum").is_some() {
                // Springfox repeats the values of the items here, where no array could satisfy
                // them.
                schema.entries.retain(|entry| {
                    entry.name != "enum" || entry.origin.items().all(Node::is_array)
                });
            }
        }
        Serialization { schema, style }
    }

    /// Returns `true` if a parameter or a schema describes a file, or an array of files.
    pub(super) fn has_files(&self, node: Node<'w>) -> bool {
        let described = self.references.follow(node.get("schema").unwrap_or(node));
        let single =
            described.get("items").map_or(described, |items| self.references.follow(items));
        single.get_str("type") == Some("file") || single.get_str("format") == Some("binary")
    }

    fn with_schema(&mut self, node: Node<'w>, encoding: Encoding) -> Object<'w> {
        let Serialization { schema, style } = self.serialization(node, encoding);
        let mut converted = Object::copy_of(node);
        converted.remove(&keywords(node));
        converted.remove(&["collectionFormat", "schema"]);
        converted.rename("x-example", "example");
        converted.append(style);
        match node.get("schema").or_else(|| node.get("type")) {
            Some(origin) => converted.push("schema", origin, Value::Object(schema)),
            None => converted.push_object("schema", node, schema),
        }
        converted
    }

    fn report_format(&mut self, parameter: Node<'w>, cause: Node<'w>, format: &str) {
        let name = parameter
            .get("name")
            .and_then(Node::scalar_text)
            .or_else(|| parameter.key())
            .unwrap_or_default();
        let message = format!("cannot convert {format} of `{name}`");
        let diagnostic = Diagnostic::unsupported(codes::load::COLLECTION_FORMAT, message);
        let help = "join and split the items in your code";
        self.report(
            cause,
            diagnostic.at(cause.place(), "the array is treated as a string").help(help),
        );
    }
}

/// The properties that have the effect of a `collectionFormat`. Returns `None` if OpenAPI 3.0 has
/// none.
fn style<'w>(format: &str, encoding: Encoding, origin: Node<'w>) -> Option<Object<'w>> {
    let name = match (encoding, format) {
        (Encoding::Url | Encoding::Multipart, "multi") | (Encoding::Simple, "csv") => {
            return Some(Object::default());
        }
        (Encoding::Url, "csv") => "form",
        (Encoding::Url, "ssv") => "spaceDelimited",
        (Encoding::Url, "pipes") => "pipeDelimited",
        _ => return None,
    };
    let mut properties = Object::single("style", origin, Value::text(name));
    properties.push("explode", origin, Value::Bool(false));
    Some(properties)
}

fn string_schema(origin: Node<'_>) -> Object<'_> {
    Object::single("type", origin, Value::text("string"))
}
