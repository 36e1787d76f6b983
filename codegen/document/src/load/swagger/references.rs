//! The targets of all references, before the conversion moves them.

use crate::load::reference::is_reference;
use crate::load::{Document, Identity, Node, Version, Workspace};
use crate::resolve::{MAX_CHAIN, Resolver};
use counterpart_diagnostic::{Diagnostic, Diagnostics, codes};
use std::collections::HashMap;

/// A target, or the diagnostic for one that does not exist.
pub(super) type Target<'w> = Result<Node<'w>, Box<Diagnostic>>;

/// References that are broken in other ways are left out. The conversion does not affect their
/// diagnostics.
pub(super) struct References<'w>(HashMap<Identity, Target<'w>>);

impl<'w> References<'w> {
    pub(super) fn resolve(workspace: &'w Workspace) -> Self {
        let resolver = Resolver::new(workspace, Version::V3_0);
        let mut targets = HashMap::new();
        for text in
            workspace.documents().flat_map(Document::nodes).filter(|node| is_reference(*node))
        {
            let mut found = Diagnostics::default();
            // Tools for Java write `$ref: Pet` for `#/definitions/Pet`.
            let by_name = || text.document().root().get("definitions")?.get(text.as_str()?);
            if let Some(target) = resolver.resolve_text(text, &mut found).or_else(by_name) {
                targets.insert(text.identity(), Ok(target));
            } else if let Some(missing) =
                found.iter().find(|one| one.code == codes::resolve::DANGLING)
            {
                targets.insert(text.identity(), Err(Box::new(missing.clone())));
            }
        }
        Self(targets)
    }

    /// The target of a string, if it is a reference.
    pub(super) fn target(&self, text: Node<'w>) -> Option<&Target<'w>> {
        self.0.get(&text.identity())
    }

    /// The target of the `$ref` in an object.
    pub(super) fn step(&self, object: Node<'w>) -> Option<Node<'w>> {
        self.target(object.get("$ref")?)?.as_ref().ok().copied()
    }

    /// An object, and those to which it refers one after the other.
    pub(super) fn chain(&self, object: Node<'w>) -> impl Iterator<Item = Node<'w>> {
        std::iter::successors(Some(object), move |node| self.step(*node)).take(MAX_CHAIN + 1)
    }

    /// The end of the [`chain`](Self::chain). It still has a `$ref` if that is broken or part of a
    /// cycle.
    pub(super) fn follow(&self, object: Node<'w>) -> Node<'w> {
        self.chain(object).last().unwrap_or(object)
    }
}
