//! The root of a document: servers, components and security schemes.

use super::parameter::Place;
use super::plan::{Plan, Role};
use super::value::{Object, Value, is_extension, texts};
use crate::load::{Node, Version};
use counterpart_diagnostic::{Diagnostic, codes};

/// The sections of Swagger 2.0, each with the section of `components` that gets its entries.
const SECTIONS: [(&str, &str); 5] = [
    ("definitions", "schemas"),
    ("parameters", "parameters"),
    ("parameters", "requestBodies"),
    ("responses", "responses"),
    ("securityDefinitions", "securitySchemes"),
];

/// `https` comes first, since tools use the first server.
pub(super) const SCHEMES: [&str; 4] = ["https", "http", "wss", "ws"];

impl<'w> Plan<'w> {
    pub(super) fn root_document(&mut self) -> Object<'w> {
        let root = self.root;
        self.report_invalid(root, &["schemes", "host", "basePath", "consumes", "produces"]);
        self.report_invalid(
            root,
            &["definitions", "parameters", "responses", "securityDefinitions"],
        );
        self.visit(root.values_of("definitions"), Role::Schema);
        self.visit(root.values_of("parameters"), Role::Parameter);
        self.visit(root.values_of("responses"), Role::Response);
        self.visit(root.values_of("securityDefinitions"), Role::SecurityScheme);
        self.visit(root.values_of("paths").filter(|item| !is_extension(*item)), Role::PathItem);
        self.visit(root.values_of("x-webhooks"), Role::PathItem);
        self.visit(
            root.values_of("x-ms-paths").filter(|item| !is_extension(*item)),
            Role::PathItem,
        );
        let mut document = self.with_components(root);
        document.set("swagger", root, Value::text(Version::V3_0.written()));
        document.rename("swagger", "openapi");
        document.remove(&["schemes", "host", "basePath", "consumes", "produces"]);
        document.append(self.servers());
        document
    }

    /// Moves the shared objects of a document to `components`.
    pub(super) fn with_components(&self, document: Node<'w>) -> Object<'w> {
        let mut converted = Object::copy_of(document);
        let written = document.get("components");
        let mut components = Object::default();
        for (old, new) in SECTIONS {
            let Some(origin) = document.get(old) else { continue };
            let mut section = Object::copy_of(origin);
            if old == "parameters" {
                section.entries.retain(|entry| match self.place(entry.origin) {
                    Place::Body => new == "requestBodies",
                    // Fields are copied into the forms that have them.
                    Place::Form => false,
                    Place::Query | Place::PathOrHeader => new == "parameters",
                });
            }
            section.append(
                written.and_then(|written| written.get(new)).map_or_default(Object::copy_of),
            );
            components.push_object(new, origin, section);
            converted.remove(&[old]);
        }
        components.append(written.map_or_default(Object::copy_of));
        converted.remove(&["components"]);
        converted.push_object("components", written.unwrap_or(document), components);
        converted
    }

    /// An object with the property `servers`, or an empty one.
    fn servers(&mut self) -> Object<'w> {
        let root = self.root;
        let filled = |name: &str| {
            root.get(name).filter(|node| node.as_str().is_some_and(|value| !value.is_empty()))
        };
        let Some(origin) = filled("host").or_else(|| filled("basePath")) else {
            return Object::default();
        };
        let path = root.get_str("basePath").unwrap_or_default().trim_matches('/');
        let urls: Vec<String> = match filled("host") {
            Some(host) => {
                let url =
                    |start: &String| format!("{start}/{path}").trim_end_matches('/').to_owned();
                self.hosts_with_scheme(host).iter().map(url).collect()
            }
            None => vec![format!("/{path}")],
        };
        let server =
            |url: String| Value::Object(Object::single("url", origin, Value::Text(url.into())));
        Object::single("servers", origin, Value::Array(urls.into_iter().map(server).collect()))
    }

    fn hosts_with_scheme(&mut self, host: Node<'w>) -> Vec<String> {
        let name = host.as_str().unwrap_or_default().trim_end_matches('/');
        if name.contains("://") {
            return vec![name.to_owned()];
        }
        if self.schemes.is_empty() {
            let diagnostic = Diagnostic::unsupported(
                codes::load::NO_SCHEME,
                "the document doesn't specify a URL scheme",
            );
            let diagnostic = diagnostic.at(host.span(), "`https` is assumed for this host");
            self.report(host, diagnostic.help("add `schemes: [https]` or `schemes: [http]`"));
            return vec![format!("https://{name}")];
        }
        self.schemes.iter().map(|scheme| format!("{scheme}://{name}")).collect()
    }
}

/// The `schemes` of a document or an operation.
pub(super) fn schemes(holder: Node<'_>) -> Vec<&'static str> {
    let Some(list) = holder.get("schemes") else { return Vec::new() };
    let is_listed = |scheme: &&str| texts(list).any(|listed| listed.eq_ignore_ascii_case(scheme));
    SCHEMES.into_iter().filter(is_listed).collect()
}

pub(super) fn security_scheme(node: Node<'_>) -> Object<'_> {
    const OF_FLOW: &[&str] = &["authorizationUrl", "tokenUrl", "scopes"];
    let mut scheme = Object::copy_of(node);
    if node.get_str("type") == Some("basic") {
        scheme.set("type", node, Value::text("http"));
        scheme.push("scheme", node, Value::text("basic"));
    }
    if let Some(origin) = node.get("flow") {
        let name = match origin.as_str().unwrap_or_default() {
            "application" => "clientCredentials",
            "accessCode" => "authorizationCode",
            same => same,
        };
        let mut flow = Object::selected(node, OF_FLOW);
        // OpenAPI requires `scopes`, which many documents omit.
        flow.push("scopes", origin, Value::Object(Object::default()));
        scheme.remove(OF_FLOW);
        scheme.remove(&["flow"]);
        scheme.push_object("flows", origin, Object::single(name, origin, Value::Object(flow)));
    }
    scheme
}
