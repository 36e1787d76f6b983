//! Reads the parts of a document outside its operations, such as `info` and `servers`.

use super::context::{Lowering, docs};
use super::names::{pascal, snake};
use counterpart_diagnostic::{Diagnostic, codes};
use counterpart_document::load::Node;
use counterpart_model::{ContractName, Server, Version};

pub(super) const ROOT: &[&str] = &[
    "openapi",
    "info",
    "jsonSchemaDialect",
    "servers",
    "paths",
    "webhooks",
    "components",
    "security",
    "tags",
    "externalDocs",
    "$self",
];

/// Paths, names and properties of objects to check for unknown properties.
const OBJECTS: &[(&[&str], &str, &[&str])] = &[
    (
        &["info"],
        "`info`",
        &["title", "summary", "description", "termsOfService", "contact", "license", "version"],
    ),
    (&["info", "contact"], "`contact`", &["name", "url", "email"]),
    (&["info", "license"], "`license`", &["name", "identifier", "url"]),
    (
        &["components"],
        "`components`",
        &[
            "schemas",
            "responses",
            "parameters",
            "examples",
            "requestBodies",
            "headers",
            "securitySchemes",
            "links",
            "callbacks",
            "pathItems",
            "mediaTypes",
        ],
    ),
];

const LINK: &[&str] = &[
    "operationRef",
    "operationId",
    "parameters",
    "requestBody",
    "description",
    "server",
    "$ref",
    "summary",
];

/// How the URIs of supported dialects begin: any revision of OpenAPI 3.1's and 3.2's, and JSON
/// Schema 2020-12.
const DIALECTS: &[&str] = &[
    "https://spec.openapis.org/oas/3.1/dialect/",
    "https://spec.openapis.org/oas/3.2/dialect/",
    "https://json-schema.org/draft/2020-12/schema",
];

fn dialect(lowering: &mut Lowering<'_>) {
    let root = lowering.root;
    let Some(node) = root.get("jsonSchemaDialect") else { return };
    let known = node
        .as_str()
        .is_some_and(|dialect| DIALECTS.iter().any(|start| dialect.starts_with(start)));
    if !known {
        lowering.diagnostics.push(
            Diagnostic::unsupported(codes::operation::DIALECT, "unsupported JSON Schema dialect")
                .at(node.span(), "treated as the OpenAPI 3.1 dialect"),
        );
    }
}

/// Reports unknown properties.
pub(super) fn root(lowering: &mut Lowering<'_>) {
    let root = lowering.root;
    lowering.known(root, "the document", ROOT);
    dialect(lowering);
    for (path, what, known) in OBJECTS {
        if let Some(node) = path.iter().try_fold(root, |node, member| node.get(member)) {
            lowering.known(node, what, known);
        }
    }
    lowering.known_aside(root);
    let Some(components) = root.get("components") else { return };
    lowering.known_aside(components);
    for (_, link) in lowering.map(components, "links") {
        lowering.known(link, "a link", LINK);
    }
}

/// Reports each webhook as omitted.
pub(super) fn webhooks(lowering: &mut Lowering<'_>) {
    let root = lowering.root;
    for (name, webhook) in lowering.map(root, "webhooks") {
        lowering.diagnostics.push(
            Diagnostic::unsupported(
                codes::operation::WEBHOOKS,
                format!("webhook `{name}` is not generated"),
            )
            .at(webhook.place(), "ignored")
            .help(super::operation::WEBHOOKS_HELP),
        );
    }
}

pub(super) fn name(wire: &str) -> ContractName {
    ContractName { wire: wire.to_owned(), snake: snake(wire), pascal: pascal(wire) }
}

/// Creates the name of the Rust type for a version.
pub(crate) fn version(text: &str) -> Version {
    let plain = match text.strip_prefix(['v', 'V']) {
        Some(rest) if rest.starts_with(|first: char| first.is_ascii_digit()) => rest,
        _ => text,
    };
    let mut rust = String::from("V");
    let mut before = ' ';
    for character in plain.chars().take(100) {
        if character.is_ascii_digit() {
            // `1.4` needs a separator, but `1rc` does not.
            if rust.ends_with(|last: char| last.is_ascii_digit()) && !before.is_ascii_digit() {
                rust.push('_');
            }
            rust.push(character);
        } else if character.is_ascii_alphabetic() {
            let starts = !before.is_ascii_alphabetic();
            rust.push(if starts {
                character.to_ascii_uppercase()
            } else {
                character.to_ascii_lowercase()
            });
        }
        before = character;
    }
    if rust == "V" {
        rust.push('0');
    }
    Version { text: text.to_owned(), rust }
}

/// Reads `servers` of the document, a path or an operation.
pub(super) fn servers<'a>(lowering: &mut Lowering<'a>, holder: Node<'a>) -> Vec<Server> {
    let mut servers = Vec::new();
    for node in lowering.list(holder, "servers") {
        let Some(node) = lowering.object(node) else { continue };
        lowering.known(node, "a server", &["url", "name", "description", "variables"]);
        let Ok(url) = lowering.required_text(node, "url") else { continue };
        let mut variables = Vec::new();
        for (name, variable) in lowering.map(node, "variables") {
            lowering.known(variable, "a server variable", &["default", "enum", "description"]);
            lowering.unused(variable, &["enum"], "clients choose the server");
            let default = lowering.text(variable, "default").unwrap_or_default();
            variables.push((name.to_owned(), default.to_owned()));
        }
        servers.push(Server { url: url.to_owned(), variables, docs: docs(node) });
    }
    servers
}

#[cfg(test)]
mod tests {
    use super::version;

    #[test]
    fn versions() {
        let shown = [
            "1.4.0",
            "v1",
            "2020-08-27",
            "master",
            "1.0.0-rc.1+5",
            "1.0.0-rc1",
            "",
            "v0.1.0-wip",
            "…",
        ]
        .map(|text| version(text).rust);
        assert_eq!(
            shown.join(" "),
            "V1_4_0 V1 V2020_08_27 VMaster V1_0_0Rc1_5 V1_0_0Rc1 V0 V0_1_0Wip V0"
        );
    }
}
