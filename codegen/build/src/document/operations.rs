//! Lists the operations of a document for `mock` and `conform`, also those that the model lacks.

use std::collections::{HashMap, HashSet};

use counterpart_diagnostic::{Diagnostic, Diagnostics, Severity, Span};
use counterpart_document::load::place::ADDITIONAL_OPERATIONS;
use counterpart_document::load::{Member, Node};
use counterpart_document::resolve::{MAX_CHAIN, Resolver};
use counterpart_model::{Method, Operation};
use counterpart_openapi::declared_operations;

use crate::LoadedDocument;
use crate::product::is_fault;

/// An operation in the `paths` of a document.
#[derive(Debug)]
pub struct DeclaredOperation<'d> {
    /// In capitals. `None` for all operations of a path item whose own reference is broken.
    pub method: Option<String>,
    /// As in the document.
    pub path: &'d str,
    /// The operation in the model, or what is known without that.
    pub model: Result<&'d Operation, UnreadOperation>,
}

/// An operation that the model lacks.
#[derive(Debug, Clone)]
pub struct UnreadOperation {
    /// `GET /pets/{id}`, or only the path if its methods are not known.
    pub title: String,
    /// Its title, its path and its `operationId`.
    pub names: Vec<String>,
    /// All of its tags.
    pub tags: Vec<String>,
    /// The path without the names of its parameters: `/pets/{}`.
    pub template: String,
    /// `None` if no diagnostic is in the operation, or in a part that it refers to.
    pub cause: Option<Diagnostic>,
    /// False if the document is right, and only uses something that is not supported.
    pub is_broken_reference: bool,
}

impl UnreadOperation {
    /// Returns true if it has this method, or its method is not known.
    pub fn may_have_method(&self, method: &str) -> bool {
        self.title.starts_with('/') || self.title.split(' ').next() == Some(method)
    }

    /// The reason for which it was not read, as a sentence without its full stop.
    pub fn reason(&self) -> &str {
        self.cause.as_ref().map_or("run `counterpart check` to see why", |cause| &cause.message)
    }
}

impl LoadedDocument {
    /// The operations in the order of their paths.
    #[doc(hidden)]
    pub fn declared_operations(&self) -> Vec<DeclaredOperation<'_>> {
        let resolver = self.resolver();
        let key = |place: Span| (place.source, place.start);
        let lowered: HashMap<_, _> =
            self.contract.operations.iter().map(|one| (key(one.origin.span), one)).collect();

        let mut all = Vec::new();
        let paths = self.workspace().root().get("paths").into_iter().flat_map(Node::members);
        for path in paths.filter(|path| !path.name.starts_with("x-")) {
            let item = followed(&resolver, path.value);
            let mut operations = [path.value, item].map(declared_operations).concat();
            let mut seen = HashSet::new();
            operations.retain(|(method, _)| seen.insert(method.clone()));
            operations.sort_by_key(|(method, _)| {
                let index = Method::KEYS.iter().position(|key| key.eq_ignore_ascii_case(method));
                index.unwrap_or(usize::MAX)
            });
            let operations = operations
                .into_iter()
                .map(|(method, node)| (Some(method), followed(&resolver, node)));
            let broken_item = item.get("$ref").map(|_| (None, path.value));

            for (method, node) in operations.chain(broken_item) {
                let model = lowered.get(&key(node.place())).copied();
                let model =
                    model.ok_or_else(|| self.unread(&resolver, method.as_deref(), path, node));
                all.push(DeclaredOperation { method, path: path.name, model });
            }
        }
        all
    }

    /// The operations that the model lacks.
    #[doc(hidden)]
    pub fn unread_operations(&self) -> Vec<UnreadOperation> {
        self.declared_operations().into_iter().filter_map(|one| one.model.err()).collect()
    }

    fn unread<'w>(
        &self,
        resolver: &Resolver<'w>,
        method: Option<&str>,
        path: Member<'w>,
        node: Node<'w>,
    ) -> UnreadOperation {
        let shared = followed(resolver, path.value).get("parameters");
        let Extent { mut places, has_dangling_reference } =
            extent(resolver, [node].into_iter().chain(shared).collect());
        let broken = self.skipping_in(&places).find(|found| is_fault(found));

        // Operations refer to security schemes by name.
        let schemes = self.workspace().root().at("/components/securitySchemes");
        places.push(path.name_span);
        places.extend(
            node.parent()
                .filter(|list| list.key().is_some_and(|key| ADDITIONAL_OPERATIONS.contains(&key)))
                .map(Node::place),
        );
        places.extend(schemes.map(Node::span));
        let cause = broken.or_else(|| self.skipping_in(&places).next());

        let path = path.name;
        let title = method.map_or(path.to_owned(), |method| format!("{method} {path}"));
        let id = node.get("operationId").and_then(Node::as_str);
        let tags = node.get("tags").into_iter().flat_map(Node::items).filter_map(Node::as_str);
        let literals: Vec<&str> = path.trim_end_matches('/').split(['{', '}']).step_by(2).collect();
        UnreadOperation {
            names: [title.as_str(), path].into_iter().chain(id).map(str::to_owned).collect(),
            title,
            tags: tags.map(str::to_owned).collect(),
            template: literals.join("{}"),
            cause: cause.cloned(),
            // A file that cannot be read has one diagnostic, however many references lead to it.
            is_broken_reference: cause.map_or(has_dangling_reference, is_fault),
        }
    }

    /// The diagnostics that skip something, in the order of these places.
    fn skipping_in<'d>(&'d self, places: &[Span]) -> impl Iterator<Item = &'d Diagnostic> {
        places.iter().flat_map(move |place| {
            self.diagnostics.iter().filter(move |found| {
                let is_within = |span: Span| {
                    span.source == place.source && (place.start..place.end).contains(&span.start)
                };
                found.severity == Severity::Skipped
                    && found.labels.first().is_some_and(|label| is_within(label.span))
            })
        })
    }
}

/// Some nodes, and all that they refer to.
struct Extent {
    places: Vec<Span>,
    has_dangling_reference: bool,
}

fn extent<'w>(resolver: &Resolver<'w>, mut waiting: Vec<Node<'w>>) -> Extent {
    let whole =
        |node: &Node<'_>| Span { start: node.place().start.min(node.span().start), ..node.span() };
    let mut places: Vec<Span> = waiting.iter().map(whole).collect();
    let mut has_dangling_reference = false;

    let mut seen = HashSet::new();
    while let Some(node) = waiting.pop() {
        let target = target(resolver, node);
        has_dangling_reference |= target.is_none() && reference(node).is_some();
        if let Some(target) = target.filter(|target| seen.insert(target.identity())) {
            places.push(whole(&target));
            waiting.push(target);
        }
        waiting.extend(node.items().chain(node.members().map(|member| member.value)));
    }
    Extent { places, has_dangling_reference }
}

fn reference(node: Node<'_>) -> Option<Node<'_>> {
    node.get("$ref").filter(|reference| reference.as_str().is_some())
}

fn target<'w>(resolver: &Resolver<'w>, node: Node<'w>) -> Option<Node<'w>> {
    resolver.resolve_text(reference(node)?, &mut Diagnostics::default())
}

/// The end of a chain of references.
fn followed<'w>(resolver: &Resolver<'w>, node: Node<'w>) -> Node<'w> {
    let chain = std::iter::successors(Some(node), |node| target(resolver, *node));
    chain.take(MAX_CHAIN).last().unwrap_or(node)
}
