//! Finds the operations of a document under `paths`.

use super::super::context::{Lowering, origin};
use super::super::document;
use super::super::path::{self, Parsed, Patterns};
use super::super::path_item::declared_operations;
use super::super::schema::Hint;
use super::super::wire_name;
use super::alike::{self, Role};
use super::webhook::Webhook;
use super::{naming, overloads};
use counterpart_diagnostic::{Diagnostic, Span, codes};
use counterpart_document::load::Node;
use counterpart_document::load::place::ADDITIONAL_OPERATIONS;
use counterpart_document::resolve::Position;
use counterpart_model::{Method, OperationNames, Origin, PathTemplate, Served, Server};

/// An operation of the document, with its names.
#[derive(Debug, Clone)]
pub(in super::super) struct Site<'a> {
    pub(in super::super) template: PathTemplate,
    pub(in super::super) patterns: Patterns,
    /// The key in `paths` or `webhooks`, or the URL of a callback.
    pub(in super::super) path: &'a str,
    pub(in super::super) path_span: Span,
    /// The path item and, if it is a reference, the objects that it leads to. Earlier ones take
    /// precedence.
    pub(in super::super) path_item: Vec<Node<'a>>,
    pub(in super::super) method: Method,
    pub(in super::super) operation: Node<'a>,
    pub(in super::super) names: OperationNames,
    /// The beginning of the names of its types.
    pub(in super::super) stem: String,
    pub(in super::super) served: Served,
    /// Set if the owner of the API sends the request.
    pub(in super::super) webhook: Option<Webhook<'a>>,
}

impl Site<'_> {
    /// The name for its inline schemas.
    pub(in super::super) fn hint(&self) -> Hint {
        Hint::identifier(&self.stem, "Operation")
    }

    pub(in super::super) fn origin(&self) -> Origin {
        origin(self.operation)
    }
}

const METHODS: &[Method] = &[
    Method::Get,
    Method::Put,
    Method::Post,
    Method::Delete,
    Method::Options,
    Method::Head,
    Method::Patch,
    Method::Trace,
    Method::Query,
];

const PATH_ITEM: &[&str] = &[
    "$ref",
    "summary",
    "description",
    "servers",
    "parameters",
    "get",
    "put",
    "post",
    "delete",
    "options",
    "head",
    "patch",
    "trace",
    // From OpenAPI 3.2.
    "query",
    "additionalOperations",
];

/// All operations under `paths`, in the order of the document.
pub(in super::super) fn sites<'a>(lowering: &mut Lowering<'a>) -> Vec<Site<'a>> {
    let found = found(lowering);
    let roles = alike::roles(lowering, &found);
    let mut sites: Vec<Option<Site<'a>>> = Vec::new();
    sites.resize_with(found.len(), || None);
    let generated: Vec<&Found<'a>> = found
        .iter()
        .zip(&roles)
        .filter(|(_, role)| !matches!(role, Role::LeftOut(_)))
        .map(|(one, _)| one)
        .collect();
    let mut names = naming::names(lowering, &generated).into_iter();
    for ((one, role), site) in found.iter().zip(&roles).zip(&mut sites) {
        if !matches!(role, Role::LeftOut(_)) {
            *site = names.next().map(|names| named(one, names));
        }
    }
    for (index, (one, role)) in found.iter().zip(&roles).enumerate() {
        let (Role::ForClients(first) | Role::LeftOut(first)) = *role else { continue };
        let Some(first) = sites.get(first).and_then(Option::clone) else { continue };
        match sites.get_mut(index).and_then(Option::as_mut) {
            Some(site) => site.served = alike::for_clients(lowering, site, &first),
            None => alike::left_out(lowering, one, &first),
        }
    }
    sites.into_iter().flatten().collect()
}

/// An operation of the document, before it has names.
pub(super) struct Found<'a> {
    pub(super) template: PathTemplate,
    pub(super) patterns: Patterns,
    /// Whether the path had a fragment, stray whitespace or no leading slash.
    pub(super) is_altered: bool,
    pub(super) path: Node<'a>,
    /// See [`Site::path_item`].
    pub(super) items: Vec<Node<'a>>,
    pub(super) method: Method,
    pub(super) operation: Node<'a>,
}

fn found<'a>(lowering: &mut Lowering<'a>) -> Vec<Found<'a>> {
    let mut found = found_under(lowering, "paths");
    if overloads::are_generated(lowering) {
        let mut further = found_under(lowering, overloads::SECTION);
        overloads::keep_constant_queries(lowering, &mut further);
        found.append(&mut further);
    }
    found
}

fn found_under<'a>(lowering: &mut Lowering<'a>, section: &str) -> Vec<Found<'a>> {
    let mut found = Vec::new();
    let root = lowering.root;
    for (text, node) in lowering.map(root, section) {
        if text.starts_with("x-") || lowering.is_unused_and_broken(node) {
            continue;
        }
        let Some(items) = path_items(lowering, node) else { continue };
        let Some(repaired) = repair(lowering, text, node, &items) else { continue };
        if let Some(parsed) = template(lowering, &repaired, node) {
            let first = found.len();
            path_item(lowering, &mut found, &parsed, node, &items);
            found.iter_mut().skip(first).for_each(|one| one.is_altered |= repaired != text);
        }
    }
    found
}

/// Trims a path, and gives it a leading slash. Reports a foreign URL, and returns `None` for it.
fn repair(
    lowering: &mut Lowering<'_>,
    text: &str,
    node: Node<'_>,
    items: &[Node<'_>],
) -> Option<String> {
    let text = wire_name::trimmed(lowering, text);
    // A key without operations is no path, but a `$ref` or a section that's indented too far.
    let has_operations = || items.iter().any(|item| !declared_operations(*item).is_empty());
    if text.starts_with('/') || lowering.options.is_literal() || !has_operations() {
        return Some(text.to_owned());
    }

    let servers = lowering.root.items_of("servers");
    let repaired = path::with_slash(text, servers.filter_map(|one| one.get_str("url")));
    // The messages don't name the path, so that all paths share one diagnostic.
    let code = codes::operation::PATH_TEMPLATE;
    lowering.diagnostics.push(match repaired {
        Some(_) => Diagnostic::warning(code, "a path does not begin with `/`")
            .at(node.place(), "treated as relative to the server's URL")
            .help("begin the path with `/`, and leave out the server's URL"),
        None => Diagnostic::skipped(code, "a path is a URL that doesn't belong to any server")
            .at(node.place(), "this path's operations are skipped")
            .help("move the URL's scheme and host to the path's own `servers`"),
    });
    repaired
}

/// See [`Site::path_item`].
pub(super) fn path_items<'a>(lowering: &mut Lowering<'a>, node: Node<'a>) -> Option<Vec<Node<'a>>> {
    let resolved = lowering.resolver.follow(node, Position::PathItem, &mut lowering.diagnostics)?;
    let mut items: Vec<Node<'a>> = resolved.siblings().collect();
    items.push(resolved.node);
    items.retain(|item| lowering.object(*item).is_some());
    Some(items)
}

pub(super) fn named<'a>(one: &Found<'a>, names: OperationNames) -> Site<'a> {
    Site {
        template: one.template.clone(),
        patterns: one.patterns.clone(),
        path: one.path.key().unwrap_or_default(),
        path_span: one.path.place(),
        path_item: one.items.clone(),
        method: one.method,
        operation: one.operation,
        stem: names.stem.clone(),
        names,
        served: Served::Itself,
        webhook: None,
    }
}

fn template<'a>(lowering: &mut Lowering<'a>, text: &str, node: Node<'a>) -> Option<Parsed> {
    let parsed = if lowering.options.has_plain_types() {
        path::parse(text)
    } else {
        path::parse_with_patterns(text)
    };
    let (code, message) = match parsed {
        Ok(parsed) => {
            if let Some(fragment) = &parsed.fragment {
                lowering.diagnostics.push(
                    Diagnostic::unsupported(
                        codes::operation::PATH_FRAGMENT,
                        format!("fragment `#{fragment}` is not sent to the server"),
                    )
                    .at(node.place(), "removed from the path"),
                );
            }
            return Some(parsed);
        }
        Err(path::Fault::Relative) => {
            (codes::operation::PATH_TEMPLATE, format!("path `{text}` does not begin with `/`"))
        }
        Err(path::Fault::Brace) => {
            (codes::operation::PATH_TEMPLATE, format!("invalid braces in path `{text}`"))
        }
        Err(path::Fault::Adjacent(first, second)) => (
            codes::operation::PATH_ADJACENT,
            format!("no separator between the path parameters `{first}` and `{second}`"),
        ),
    };
    let mut diagnostic =
        Diagnostic::skipped(code, message).at(node.place(), "this path's operations are skipped");
    if path::parse_with_patterns(text).is_ok() {
        diagnostic =
            diagnostic.help("generate Counterpart's native client, which supports these patterns");
    } else if path::without_query_template(text).is_some() {
        diagnostic = diagnostic.help(path::QUERY_TEMPLATE_HELP);
    }
    lowering.diagnostics.push(diagnostic);
    None
}

pub(super) fn path_item<'a>(
    lowering: &mut Lowering<'a>,
    found: &mut Vec<Found<'a>>,
    parsed: &Parsed,
    path: Node<'a>,
    items: &[Node<'a>],
) {
    for item in items {
        report_other_methods(lowering, *item);
        lowering.known(*item, "a path item", PATH_ITEM);
        if lowering.options.has_plain_types() {
            report_servers(lowering, *item);
        }
    }
    for (name, node) in items.iter().copied().flat_map(declared_operations) {
        let Some(method) = METHODS.iter().find(|method| method.as_str() == name) else { continue };
        let skips_query =
            lowering.options.former_rules().skips_query || lowering.options.is_for_progenitor();
        if *method == Method::Query && skips_query {
            let message = "this kind of client can't send `QUERY` requests";
            let skipped = Diagnostic::skipped(codes::operation::NEWER_CONSTRUCT, message);
            lowering.diagnostics.push(skipped.at(node.place(), "skipped"));
            continue;
        }
        // No other method that has a key of its own may be an additional operation.
        if *method != Method::Query && node.key() == Some(method.as_str()) {
            continue;
        }
        let Some(operation) = lowering.object(node) else { continue };
        found.push(Found {
            template: parsed.template.clone(),
            patterns: parsed.patterns.clone(),
            is_altered: parsed.fragment.is_some(),
            path,
            items: items.to_vec(),
            method: *method,
            operation,
        });
    }
}

/// Reports the additional operations of OpenAPI 3.2, except for `QUERY`.
fn report_other_methods<'a>(lowering: &mut Lowering<'a>, item: Node<'a>) {
    for name in ADDITIONAL_OPERATIONS {
        let Some(list) = item.get(name) else { continue };
        let label = match list.get("QUERY") {
            Some(_) if list.len() == 1 => continue,
            Some(_) => "methods other than `QUERY` are skipped",
            None => "skipped",
        };
        lowering.diagnostics.push(
            Diagnostic::skipped(
                codes::operation::NEWER_CONSTRUCT,
                format!("`{name}` is an unsupported OpenAPI 3.2 feature"),
            )
            .at(list.place(), label),
        );
    }
}

/// The `servers` of an operation, or else of its path.
pub(super) fn servers<'a>(lowering: &mut Lowering<'a>, site: &Site<'a>) -> Vec<Server> {
    if lowering.options.has_plain_types() {
        report_servers(lowering, site.operation);
        return Vec::new();
    }
    let holders = std::iter::once(site.operation).chain(site.path_item.iter().copied());
    if site.webhook.is_some() {
        // The subscriber chooses the URL.
        holders.for_each(|holder| report_servers(lowering, holder));
        return Vec::new();
    }
    holders
        .map(|holder| document::servers(lowering, holder))
        .find(|servers| !servers.is_empty())
        .unwrap_or_default()
}

/// Reports `servers` of a single path or operation as ignored.
fn report_servers<'a>(lowering: &mut Lowering<'a>, of: Node<'a>) {
    if let Some(node) = of.get("servers") {
        lowering.diagnostics.push(
            Diagnostic::unsupported(
                codes::operation::OWN_SERVERS,
                "`servers` is not supported on paths or operations",
            )
            .at(node.place(), "ignored"),
        );
    }
}
