//! Visits each object of a contract once, and records its replacement.

use super::references::References;
use super::schema::Inheritance;
use super::value::Object;
use super::{root, too_large};
use crate::load::findings::Fault;
use crate::load::{Document, Identity, MAX_NODES, Node, Workspace};
use counterpart_diagnostic::{Diagnostic, Diagnostics};
use std::collections::{HashMap, HashSet, VecDeque};

/// The kind of an object of Swagger 2.0.
#[derive(Clone, Copy)]
pub(super) enum Role<'w> {
    Root,
    SecurityScheme,
    PathItem,
    Operation { path_item: Node<'w> },
    Parameter,
    Response,
    Header,
    Schema,
}

pub(super) struct Plan<'w> {
    pub(super) root: Node<'w>,
    /// The `schemes` of the root.
    pub(super) schemes: Vec<&'static str>,
    pub(super) references: References<'w>,
    pub(super) inheritance: Inheritance<'w>,
    pub(super) replacements: HashMap<Identity, Object<'w>>,
    pub(super) diagnostics: Diagnostics,
    /// The number of values that were created or compared so far, which is limited.
    pub(super) work: usize,
    waiting: VecDeque<(Node<'w>, Role<'w>)>,
    reported: HashSet<Identity>,
}

impl<'w> Plan<'w> {
    pub(super) fn make(workspace: &'w Workspace) -> Result<Self, Fault> {
        let references = References::resolve(workspace);
        let mut plan = Self {
            root: workspace.root(),
            schemes: root::schemes(workspace.root()),
            inheritance: Inheritance::find(workspace, &references),
            references,
            replacements: HashMap::new(),
            diagnostics: Diagnostics::default(),
            work: 0,
            waiting: VecDeque::from([(workspace.root(), Role::Root)]),
            reported: HashSet::new(),
        };
        while let Some((node, role)) = plan.waiting.pop_front() {
            if node.is_object() && !plan.replacements.contains_key(&node.identity()) {
                let replacement = plan.convert(node, role);
                plan.work += replacement.size();
                plan.replacements.insert(node.identity(), replacement);
            }
            if plan.work > MAX_NODES {
                return Err(too_large(node.place()));
            }
        }
        // Lowering names types after the components of other files too.
        for document in workspace
            .documents()
            .map(Document::root)
            .filter(|document| document.get("swagger").is_some())
        {
            let replacement = plan.with_components(document);
            plan.replacements.entry(document.identity()).or_insert(replacement);
        }
        Ok(plan)
    }

    /// Has these objects converted later, so that the depth of schemas needs no recursion.
    pub(super) fn visit(&mut self, nodes: impl IntoIterator<Item = Node<'w>>, role: Role<'w>) {
        for node in nodes {
            self.work += 1;
            self.waiting.push_back((node, role));
        }
    }

    /// Adds a diagnostic, unless an operation that shares this value has done so.
    pub(super) fn report(&mut self, node: Node<'w>, diagnostic: Diagnostic) {
        if self.reported.insert(node.identity()) {
            self.diagnostics.push(diagnostic);
        }
    }

    fn convert(&mut self, node: Node<'w>, role: Role<'w>) -> Object<'w> {
        let target = self.references.step(node);
        self.visit(target, role);
        match role {
            Role::Root => self.root_document(),
            Role::PathItem => self.path_item(node),
            Role::Response => self.response(node),
            Role::Schema => self.schema(node),
            _ if node.get("$ref").is_some() => Object::copy_of(node),
            Role::SecurityScheme => root::security_scheme(node),
            Role::Operation { path_item } => self.operation(node, path_item),
            Role::Parameter => self.parameter(node),
            Role::Header => self.header(node),
        }
    }
}
