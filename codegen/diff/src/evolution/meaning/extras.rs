//! The facts that only a graph for verdicts has: the remainder of the document, names in Rust and
//! deprecation.
//!
//! The compiler's check of versions leaves them out. A published version may differ in them from
//! the present contract.

use std::collections::{BTreeMap, BTreeSet};

use counterpart_diagnostic::Span;
use counterpart_model::{Details, Docs, Fingerprint, Server, SkippedOperation, UnreadPart};

use super::super::graph::{Fact, Node, NodeId, Part, Role};
use super::super::topic::Topic;
use super::content::{header_part, normalized_media_type};
use super::{Builder, Operation, operation::route};

impl<'c> Builder<'c, '_> {
    pub(super) fn is_for_verdicts(&self) -> bool {
        self.remainder.is_some()
    }

    pub(super) fn details(&self, origin: Span) -> Option<&'c Details> {
        self.remainder?.details.get(&origin)
    }

    pub(super) fn remark(&self, node: &mut Node, topic: impl Into<Topic>, code: &str) {
        if self.is_for_verdicts() {
            node.remarks.insert(topic.into(), Fact::Values([format!("`{code}`")].into()));
        }
    }

    /// Adds a remark that is only compared if both versions have it.
    pub(super) fn dependent_remark<T: Into<Topic>>(
        &self,
        node: &mut Node,
        words: impl FnOnce() -> T,
        code: &str,
    ) {
        if self.is_for_verdicts() {
            node.remarks.insert(words().into(), Fact::Dependent(format!("`{code}`")));
        }
    }

    pub(super) fn remark_state(&self, node: &mut Node, state: impl Into<Topic>, holds: bool) {
        if holds && self.is_for_verdicts() {
            node.remarks.insert(state.into(), Fact::State);
        }
    }

    /// Sets the position of a node, and adds the details that the remainder has for it.
    pub(super) fn locate(&mut self, node: &mut Node, origin: Span) {
        node.origin = Some(origin);
        let Some(details) = self.details(origin) else { return };
        node.state(Topic::ReadOnly, details.is_read_only);
        node.quoted(Topic::Unenforced, &details.unenforced);
        let id_texts = details.id_texts.iter();
        node.id_texts.extend(id_texts.map(|(shown, id)| (format!("`{shown}`"), format!("`{id}`"))));
        node.values(Topic::KnownValue, details.known_values.iter().cloned());
        node.quoted(Topic::Server, &details.servers);
        node.values(
            Topic::Callback,
            details.callbacks.iter().map(|(name, url)| format!("`{name}` to `{url}`")),
        );
        for (part, content) in &details.unread {
            let (part, unread) = unread_part(part, *content);
            // A media type whose schema is ignored has a node already.
            node.parts.insert(part, vec![self.graph.add(unread)]);
        }
    }

    /// Adds the skipped media types and headers of a response with codes, which has no node.
    pub(super) fn unread_problem_parts(
        &mut self,
        operation: &mut Node,
        response: &str,
        origin: Span,
    ) {
        for (part, content) in self.details(origin).into_iter().flat_map(|details| &details.unread)
        {
            let (UnreadPart::Media(name) | UnreadPart::Header(name)) = part else { continue };
            let noun = if matches!(part, UnreadPart::Media(_)) { "media type" } else { "header" };
            let node = self.graph.add(Node { label: None, ..unread_part(part, *content).1 });
            operation
                .parts
                .insert(Part::Response(format!("{response}, {noun} `{name}`")), vec![node]);
        }
    }

    pub(super) fn skipped_operation(&mut self, operation: &'c SkippedOperation) -> Operation<'c> {
        let SkippedOperation { name, method, path, is_webhook, content } = operation;
        let mut node = unread(*content, Role::Operation { credentials: Vec::new() });
        let path = path.split('#').next().unwrap_or_default();
        let (path, query) = path.split_once('?').unwrap_or((path, ""));
        route(&mut node, method, path);
        node.quoted(Topic::FixedQuery, query.split('&').filter(|pair| !pair.is_empty()));
        node.state(Topic::Webhook, *is_webhook);
        Operation { name, service: None, node: self.graph.add(node) }
    }

    /// Adds the servers, and the security schemes that operations use.
    pub(super) fn deployment(&mut self, document: &mut Node) {
        let Some(remainder) = self.remainder else { return };
        document.origin = remainder.servers_span.or(document.origin);
        document.quoted(Topic::Server, &remainder.servers);
        // Unlike the servers of the contract, these URLs cover every value of a variable.
        let server = |url: &String| Server {
            url: url.clone(),
            variables: Vec::new(),
            docs: Docs::default(),
        };
        document.data.has_server_at_root =
            remainder.servers.iter().any(|url| server(url).base_path().is_none());
        let alternatives =
            self.contract.all_operations().flat_map(|operation| &operation.security.alternatives);
        let used: BTreeSet<_> =
            alternatives.flat_map(|one| &one.schemes).map(|(id, _)| id.0 as usize).collect();
        for scheme in used.into_iter().filter_map(|at| self.contract.schemes.get(at)) {
            let label = Some(format!("security scheme `{}`", scheme.name.wire));
            let mut node = Node {
                role: Role::Scheme,
                origin: Some(scheme.origin.span),
                label,
                ..Node::default()
            };
            for (words, value) in remainder.schemes.get(&scheme.name.wire).into_iter().flatten() {
                node.quoted(words.clone(), [value]);
            }
            self.remark(&mut node, Topic::RustName, &scheme.name.rust);
            document.part(Part::Section(self.schemes.words(scheme)), self.graph.add(node));
        }
    }

    /// A node with a part for each schema under `components`, which has a Rust type even if no
    /// operation uses it.
    pub(super) fn catalog(&mut self) -> NodeId {
        let types = &self.contract.types;
        let mut catalog = Node::default();
        let root = self.contract.origin.span.source;
        let request_names: BTreeMap<_, _> = types.request_types();
        for (id, definition) in types.iter().filter(|(_, definition)| definition.is_component(root))
        {
            let mut node = Node { origin: Some(definition.origin.span), ..Node::default() };
            if definition.direction.request {
                let name = request_names.get(&id).unwrap_or(&definition.name.rust);
                self.dependent_remark(&mut node, || "Rust name in requests".to_owned(), name);
            }
            node.part(Part::Schema, self.reference(id));
            catalog.part(
                Part::Section(format!("schema `{}`", definition.name.wire)),
                self.graph.add(node),
            );
        }
        self.graph.add(catalog)
    }
}

fn unread_part(part: &UnreadPart, content: Fingerprint) -> (Part, Node) {
    match part {
        UnreadPart::Media(name) => {
            (Part::Media(normalized_media_type(name)), unread(content, Role::Media(name.clone())))
        }
        UnreadPart::Header(name) => {
            let node =
                Node { label: Some(format!("header `{name}`")), ..unread(content, Role::Header) };
            (header_part(name), node)
        }
        UnreadPart::Body => (Part::Request("request body".to_owned()), unread(content, Role::Body)),
        UnreadPart::Callback(name) => {
            (Part::Section(format!("callback `{name}`")), unread(content, Role::Event))
        }
    }
}

fn unread(content: Fingerprint, role: Role) -> Node {
    let mut node = Node { origin: Some(content.span), role, ..Node::default() };
    node.value(Topic::Fingerprint, Some(content.hash));
    node
}
