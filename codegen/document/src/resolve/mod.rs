//! Following references.
//!
//! ```
//! use counterpart_diagnostic::{Diagnostics, Sources};
//! use counterpart_document::load::{Version, Workspace};
//! use counterpart_document::resolve::{Position, Resolver};
//! use std::{collections::BTreeMap, path::{Path, PathBuf}};
//!
//! let text = "openapi: 3.1.0\ncomponents: { schemas: { A: { $ref: '#/components/schemas/B' }, B: { type: string } } }\n";
//! let files = BTreeMap::from([(PathBuf::from("openapi.yaml"), text.as_bytes().to_vec())]);
//! let mut sources = Sources::default();
//! let mut diagnostics = Diagnostics::default();
//! let path = Path::new("openapi.yaml");
//! let workspace = Workspace::load_with_overlays(path, &[], &files, &mut sources, &mut diagnostics);
//! let workspace = workspace.unwrap();
//! let resolver = Resolver::new(&workspace, Version::V3_1);
//! let a = workspace.root().at("/components/schemas/A").unwrap();
//! let resolved = resolver.follow(a, Position::Schema, &mut diagnostics).unwrap();
//! assert_eq!(resolved.node.pointer(), "/components/schemas/B");
//! assert_eq!(resolved.through, [a]);
//! ```

mod dynamic;
mod identifiers;
mod messages;
mod siblings;
mod target;

use crate::load::{Identity, Node, Version, Workspace};
use counterpart_diagnostic::{Diagnostics, SourceId};
use identifiers::Identifiers;
use std::cell::{Cell, OnceCell, RefCell};
use std::collections::{HashMap, HashSet};

pub use siblings::Position;

/// Maximum number of references that follow each other.
pub const MAX_CHAIN: usize = 100;

/// Follows references. Each broken reference is reported once.
#[derive(Debug)]
pub struct Resolver<'w> {
    workspace: &'w Workspace,
    version: Version,
    /// Known targets by the object that contains the reference. `None` for broken references.
    targets: RefCell<HashMap<Identity, Option<Node<'w>>>>,
    /// See [`broken_references`](Self::broken_references).
    broken: RefCell<Vec<(Node<'w>, Position)>>,
    /// Documents whose warnings were already reported.
    entered: RefCell<HashSet<SourceId>>,
    identifiers: OnceCell<Identifiers<'w>>,
    /// The remaining number of searches for similar names, which are slow.
    suggestions: Cell<usize>,
}

/// The result of following a reference.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Resolved<'w> {
    /// The final target.
    pub node: Node<'w>,
    /// The objects whose references were followed, in order. Empty if the start was not a
    /// reference.
    pub through: Vec<Node<'w>>,
    kept: bool,
}

impl<'w> Resolved<'w> {
    pub fn is_reference(&self) -> bool {
        !self.through.is_empty()
    }

    /// Returns the target of the first reference, which may be a reference itself.
    pub fn direct_target(&self) -> Node<'w> {
        self.through.get(1).copied().unwrap_or(self.node)
    }

    /// Objects with further properties next to `$ref` that have an effect. Only schemas of OpenAPI
    /// 3.1 and path items allow them.
    pub fn siblings(&self) -> impl Iterator<Item = Node<'w>> {
        let kept = self.kept;
        self.through.iter().copied().filter(move |node| kept && node.len() > 1)
    }

    /// The `summary` of the first reference that has one, or of the target.
    pub fn summary(&self) -> Option<Node<'w>> {
        self.nearest("summary")
    }

    /// The `description` of the first reference that has one, or of the target.
    pub fn description(&self) -> Option<Node<'w>> {
        self.nearest("description")
    }

    fn nearest(&self, name: &str) -> Option<Node<'w>> {
        let mut nodes = self.through.iter().chain([&self.node]);
        nodes.find_map(|node| node.get(name).filter(|found| found.as_str().is_some()))
    }
}

impl<'w> Resolver<'w> {
    pub fn new(workspace: &'w Workspace, version: Version) -> Self {
        Self {
            workspace,
            version,
            targets: RefCell::default(),
            broken: RefCell::default(),
            entered: RefCell::default(),
            identifiers: OnceCell::new(),
            suggestions: Cell::new(100),
        }
    }

    pub fn workspace(&self) -> &'w Workspace {
        self.workspace
    }

    pub fn version(&self) -> Version {
        self.version
    }

    /// Follows references until the first value that is not a reference, which can be `node`
    /// itself.
    ///
    /// Returns `None` and adds a diagnostic if a reference is broken.
    pub fn follow(
        &self,
        node: Node<'w>,
        position: Position,
        diagnostics: &mut Diagnostics,
    ) -> Option<Resolved<'w>> {
        let mut through = Vec::new();
        let mut node = node;
        while let Some(reference) = self.reference(node, position) {
            if let Some(begin) = through.iter().position(|held| *held == node) {
                self.give_up(&through);
                diagnostics.push(messages::circle(through.get(begin..).unwrap_or_default()));
                return None;
            }
            if through.len() >= MAX_CHAIN {
                self.give_up(&through);
                diagnostics.push(messages::chain(&through));
                return None;
            }
            through.push(node);
            node = self.step(node, reference, position, diagnostics)?;
        }
        Some(Resolved { node, through, kept: position.keeps_siblings(self.version) })
    }

    /// Like [`Self::follow`], but drops the diagnostics. A resolver only reports a reference once,
    /// so use a separate one if a later step should still report it.
    pub fn follow_silently(&self, node: Node<'w>, position: Position) -> Option<Resolved<'w>> {
        self.follow(node, position, &mut Diagnostics::default())
    }

    /// Each `$ref` that was followed so far and has no target.
    pub fn broken_references(&self) -> Vec<(Node<'w>, Position)> {
        self.broken.borrow().clone()
    }

    /// The `$ref` at which an earlier [`follow`](Self::follow) of this object has failed.
    pub fn broken_link(&self, node: Node<'w>) -> Option<Node<'w>> {
        let chain = std::iter::successors(Some(node), |link| self.known_target(*link));
        chain.take(MAX_CHAIN + 1).last()?.get("$ref")
    }

    /// The direct target of a reference that has already been followed.
    pub fn known_target(&self, node: Node<'w>) -> Option<Node<'w>> {
        *self.targets.borrow().get(&node.identity())?
    }

    /// Follows one reference, and remembers its target.
    fn step(
        &self,
        node: Node<'w>,
        reference: Node<'w>,
        position: Position,
        diagnostics: &mut Diagnostics,
    ) -> Option<Node<'w>> {
        let identity = node.identity();
        if let Some(known) = self.targets.borrow().get(&identity) {
            return *known;
        }
        let target = self.target(node, reference, diagnostics);
        if target.is_none() {
            self.broken.borrow_mut().push((reference, position));
        }
        siblings::report(node, target, position, self, diagnostics);
        self.targets.borrow_mut().insert(identity, target);
        target
    }

    /// The `$ref` of a node, or its `$dynamicRef`.
    fn reference(&self, node: Node<'w>, position: Position) -> Option<Node<'w>> {
        let reference = node.get("$ref").filter(|reference| !reference.is_object());
        reference.or_else(|| {
            let schema = position == Position::Schema && self.version == Version::V3_1;
            schema
                .then(|| node.get("$dynamicRef"))
                .flatten()
                .filter(|reference| reference.as_str().is_some())
        })
    }

    /// Marks references as broken and reported.
    fn give_up(&self, nodes: &[Node<'w>]) {
        let mut targets = self.targets.borrow_mut();
        targets.extend(nodes.iter().map(|node| (node.identity(), None)));
    }

    /// Follows a string that is a reference without `$ref`, such as `operationRef`.
    ///
    /// Returns `None` and adds a diagnostic if the reference is broken. Does not follow further
    /// references at the target.
    pub fn resolve_text(&self, text: Node<'w>, diagnostics: &mut Diagnostics) -> Option<Node<'w>> {
        let identity = text.identity();
        if let Some(known) = self.targets.borrow().get(&identity) {
            return *known;
        }
        let target = self.target(text, text, diagnostics);
        self.targets.borrow_mut().insert(identity, target);
        target
    }

    /// Returns the schema that an entry of `discriminator.mapping` names, by reference or by the
    /// name of a component.
    pub fn resolve_mapping(
        &self,
        value: Node<'w>,
        diagnostics: &mut Diagnostics,
    ) -> Option<Node<'w>> {
        let name = value.as_str()?;
        let plain = |byte: u8| byte.is_ascii_alphanumeric() || b"._-".contains(&byte);
        if !name.is_empty() && name.bytes().all(plain) {
            let roots = [value.document().root(), self.workspace.root()];
            let found = roots.iter().find_map(|root| root.at("/components/schemas")?.get(name));
            if found.is_some() {
                return found;
            }
        }
        self.resolve_text(value, diagnostics)
    }
}
