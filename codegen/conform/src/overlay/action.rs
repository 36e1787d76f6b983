//! The actions of an overlay, and their targets in JSONPath.

use std::collections::BTreeSet;

use counterpart_document::load::{Identity, Node};
use counterpart_model::Literal;
use counterpart_openapi::member_step;

use super::source::Source;

#[derive(Debug, Default)]
pub(super) struct Actions {
    pub(super) list: Vec<Literal>,
    pub(super) omissions: BTreeSet<String>,
    /// The schemas that an action has made the first variant of a union.
    moved: BTreeSet<Identity>,
}

impl Actions {
    /// Where a value is after the actions so far: `$.paths['/pets'].get.parameters[0]`.
    pub(super) fn path(&self, node: Node<'_>) -> String {
        let Some(parent) = node.parent() else { return "$".to_owned() };
        let index = || parent.items().position(|item| item == node).unwrap_or_default();
        let step = node.key().map_or_else(|| format!("[{}]", index()), member_step);
        let variant = if self.is_moved(node) { ".anyOf[0]" } else { "" };
        format!("{}{step}{variant}", self.path(parent))
    }

    /// Makes later actions find a schema in the first variant of the union that replaces it.
    pub(super) fn note_moved(&mut self, schema: Node<'_>) {
        self.moved.insert(schema.identity());
    }

    pub(super) fn is_moved(&self, schema: Node<'_>) -> bool {
        self.moved.contains(&schema.identity())
    }

    pub(super) fn update(&mut self, target: Node<'_>, description: &str, value: Literal) {
        self.push(&self.path(target), description, ("update", value));
    }

    pub(super) fn remove(&mut self, target: &str, description: &str) {
        self.push(target, description, ("remove", Literal::Boolean(true)));
    }

    fn push(&mut self, target: &str, description: &str, effect: (&str, Literal)) {
        self.list.push(object([
            ("target", text(target)),
            ("description", text(&format!("{description}."))),
            effect,
        ]));
    }

    pub(super) fn omit(&mut self, difference: &str, reason: &str) {
        self.omissions.insert(format!("{difference}, but {reason}"));
    }

    /// Returns false, and records the omission, if no action can change a value.
    pub(super) fn can_reach(
        &mut self,
        source: &Source<'_>,
        node: Node<'_>,
        difference: &str,
    ) -> bool {
        let is_editable = source.is_editable(node);
        if !is_editable {
            self.omit(difference, &format!("`{}` is not in the root document", source.place(node)));
        }
        is_editable
    }
}

pub(super) fn object<'n>(members: impl IntoIterator<Item = (&'n str, Literal)>) -> Literal {
    Literal::Object(members.into_iter().map(|(name, value)| (name.to_owned(), value)).collect())
}

pub(super) fn text(text: &str) -> Literal {
    Literal::String(text.to_owned())
}
