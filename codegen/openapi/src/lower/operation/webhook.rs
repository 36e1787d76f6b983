//! Finds and names webhooks and callbacks: the requests that the owner of an API sends to its
//! callers.

use super::super::context::Lowering;
use super::super::names::{Claim, Scope, pascal};
use super::super::path::{Parsed, Patterns};
use super::super::schema::literal;
use super::super::selection::Selection;
use super::naming;
use super::site::{self, Found, Site};
use counterpart_core::formats::uri::percent_encoded;
use counterpart_document::load::Node;
use counterpart_document::resolve::Position;
use counterpart_model::{Docs, PathPart, PathSegment, PathTemplate};

/// What a webhook has in addition to an operation.
#[derive(Debug, Clone)]
pub(in super::super) struct Webhook<'a> {
    /// The key in `webhooks` or `callbacks`.
    pub(in super::super) name: &'a str,
    /// The operations that have it as a callback.
    pub(in super::super) callers: Vec<String>,
}

impl Webhook<'_> {
    /// Adds the place of the webhook in the document. `url` is the expression of a callback.
    pub(super) fn describe(&self, docs: Docs, url: &str) -> Docs {
        let place = match self.callers.as_slice() {
            [] => format!("Webhook `{}`.", self.name),
            callers => format!("Callback of `{}`, to the URL `{url}`.", callers.join("`, `")),
        };
        let paragraphs: Vec<String> = docs.description.into_iter().chain([place]).collect();
        Docs { summary: docs.summary, description: Some(paragraphs.join("\n\n")) }
    }
}

/// A webhook before it has names.
struct Unnamed<'a> {
    found: Found<'a>,
    webhook: Webhook<'a>,
}

/// All webhooks, and then the callbacks of `operations`. Their names yield to those of the
/// operations.
pub(in super::super) fn webhooks<'a>(
    lowering: &mut Lowering<'a>,
    operations: &[Site<'a>],
) -> Vec<Site<'a>> {
    let root = lowering.root;
    let mut all = Vec::new();
    // `x-webhooks` is Redocly's name for OpenAPI 3.0. Documents that are converted to 3.1 can have
    // both.
    let section = if root.get("webhooks").is_some() { "webhooks" } else { "x-webhooks" };
    for (name, node) in lowering.map(root, section) {
        if lowering.is_unused_and_broken(node) {
            continue;
        }
        let unnamed = |found| Unnamed { found, webhook: Webhook { name, callers: Vec::new() } };
        all.extend(methods(lowering, name, node).into_iter().map(unnamed));
    }
    let selection = lowering.options.selection.expanded(operations, &[]);
    for operation in operations {
        callbacks(lowering, operation, &selection, &mut all);
    }
    named(lowering, &all, operations)
}

fn callbacks<'a>(
    lowering: &mut Lowering<'a>,
    caller: &Site<'a>,
    selection: &Selection,
    all: &mut Vec<Unnamed<'a>>,
) {
    for (name, reference) in lowering.map(caller.operation, "callbacks") {
        if !selection.contains(caller) && is_broken(lowering, reference) {
            continue;
        }
        let urls = lowering.object(reference).into_iter().flat_map(Node::members);
        let urls = urls.filter(|url| !url.name.starts_with("x-"));
        for found in urls.flat_map(|url| methods(lowering, name, url.value)) {
            let caller = caller.names.wire.clone();
            match all.iter_mut().find(|known| known.is_callback(name, &found)) {
                Some(known) if known.webhook.callers.contains(&caller) => {}
                Some(known) => known.webhook.callers.push(caller),
                None => {
                    all.push(Unnamed { found, webhook: Webhook { name, callers: vec![caller] } });
                }
            }
        }
    }
}

/// Returns true if a callback or one of its path items is a broken reference.
fn is_broken<'a>(lowering: &mut Lowering<'a>, callback: Node<'a>) -> bool {
    lowering.survey(callback, Position::Object).is_none_or(|urls| {
        urls.node.members().any(|url| lowering.survey(url.value, Position::PathItem).is_none())
    })
}

/// The operations of a path item.
fn methods<'a>(lowering: &mut Lowering<'a>, name: &str, node: Node<'a>) -> Vec<Found<'a>> {
    let mut found = Vec::new();
    if let Some(items) = site::path_items(lowering, node) {
        site::path_item(
            lowering,
            &mut found,
            &Parsed { template: path_of(name), fragment: None, patterns: Patterns::new() },
            node,
            &items,
        );
    }
    found
}

impl Unnamed<'_> {
    /// Returns true if another operation has the same callback: by a reference, or as a copy, which
    /// FastAPI writes.
    fn is_callback(&self, name: &str, other: &Found<'_>) -> bool {
        let own = &self.found;
        let Webhook { name: own_name, callers } = &self.webhook;
        let content = |found: &Found<'_>| -> Vec<_> {
            found.items.iter().map(|item| (item.source(), literal(*item))).collect()
        };
        let is_same = || own.operation.identity() == other.operation.identity();
        let is_copy = || {
            *own_name == name
                && own.path.key() == other.path.key()
                && content(own) == content(other)
        };
        !callers.is_empty() && own.method == other.method && (is_same() || is_copy())
    }

    /// `operationId`, or the name of the webhook.
    fn claim(&self, id: Option<&str>) -> Claim {
        let name = id.unwrap_or(self.webhook.name);
        let method = self.found.method.as_str().to_ascii_lowercase();
        let qualified = match self.webhook.callers.iter().min() {
            Some(caller) => format!("{caller}{}", pascal(name)),
            None => format!("{name}Webhook"),
        };
        let claim = Claim::identifier(name).or(qualified).or(format!("{method}{}", pascal(name)));
        claim.ordered_by(&self.found.operation.pointer())
    }
}

fn named<'a>(
    lowering: &mut Lowering<'a>,
    all: &[Unnamed<'a>],
    operations: &[Site<'a>],
) -> Vec<Site<'a>> {
    let mut wires = Scope::new();
    let mut stems = Scope::new();
    for operation in operations {
        wires.take(&operation.names.wire);
        // Inline schemas are named after the stem, and all of them are in one module.
        stems.take(&operation.stem);
    }
    let claim = |one: &Unnamed<'a>| {
        one.claim(lowering.text(one.found.operation, "operationId").filter(|id| !id.is_empty()))
    };
    let wires = wires.assign(&all.iter().map(claim).collect::<Vec<_>>());
    let found: Vec<&Found<'a>> = all.iter().map(|one| &one.found).collect();
    let names = naming::identifiers(lowering, &found, &wires, stems);
    let site = |(one, names): (&Unnamed<'a>, _)| Site {
        webhook: Some(one.webhook.clone()),
        ..site::named(&one.found, names)
    };
    let mut sites: Vec<Site<'a>> = all.iter().zip(names).map(site).collect();
    separate_paths(&mut sites);
    sites
}

/// Gives callbacks another path if they have the name of a webhook or of another callback.
fn separate_paths(sites: &mut [Site<'_>]) {
    let mut scope = Scope::new();
    let mut claims = Vec::new();
    let mut templates = Vec::new();
    for site in sites {
        let Some(Webhook { name, callers }) = &site.webhook else { continue };
        if callers.is_empty() {
            scope.take(*name);
        } else {
            claims.push(Claim::identifier(*name).or(&site.names.wire).ordered_by(&site.names.wire));
            templates.push(&mut site.template);
        }
    }
    templates
        .into_iter()
        .zip(scope.assign(&claims))
        .for_each(|(template, name)| *template = path_of(&name));
}

/// A path with one segment. A name is any text, so it is percent-encoded.
fn path_of(name: &str) -> PathTemplate {
    let text = format!("/{}", percent_encoded(name));
    PathTemplate {
        text,
        segments: vec![PathSegment { parts: vec![PathPart::Literal(name.to_owned())] }],
        query: Vec::new(),
    }
}
