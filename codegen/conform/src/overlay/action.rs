//! The actions of an overlay, and their targets in JSONPath.

use std::collections::BTreeSet;

use counterpart_diagnostic::Change;
use counterpart_document::load::{Identity, Node};
use counterpart_model::Literal;
use counterpart_openapi::json_path;

use super::source::Source;

#[derive(Debug, Default)]
pub(super) struct Actions {
    pub(super) list: Vec<Literal>,
    /// A line for each difference that an action repairs.
    pub(super) repairs: Vec<String>,
    /// True if a property has become a union, or has gained a variant.
    pub(super) has_union: bool,
    pub(super) omissions: BTreeSet<String>,
    /// A sentence for each difference that needs no repair.
    pub(super) harmless: BTreeSet<String>,
    /// The schemas that an action has made the first variant of a union.
    moved: BTreeSet<Identity>,
}

impl Actions {
    /// Where a value is after the actions so far: `$.paths['/pets'].get`.
    pub(super) fn path(&self, node: Node<'_>) -> String {
        json_path(node, &|node| if self.is_moved(node) { ".anyOf[0]" } else { "" })
    }

    /// Makes later actions find a schema in the first variant of the union that replaces it.
    pub(super) fn note_moved(&mut self, schema: Node<'_>) {
        self.moved.insert(schema.identity());
    }

    pub(super) fn is_moved(&self, schema: Node<'_>) -> bool {
        self.moved.contains(&schema.identity())
    }

    /// Repairs a difference by merging a value into the target.
    pub(super) fn update(&mut self, target: Node<'_>, difference: &str, value: Literal) {
        self.repair(&self.path(target), difference, Change::Update(value));
    }

    /// Adds the action that completes a repair.
    pub(super) fn repair(&mut self, target: &str, difference: &str, change: Change<Literal>) {
        self.repairs.push(format!("{difference}: `{target}`"));
        self.prepare(target, difference, change);
    }

    /// Adds an action that a later one needs.
    pub(super) fn prepare(&mut self, target: &str, description: &str, change: Change<Literal>) {
        let change = match change {
            Change::Update(value) => ("update", value),
            Change::Remove => ("remove", Literal::Boolean(true)),
            Change::Copy(source) => ("copy", Literal::String(source)),
        };
        let description = ("description", text(&format!("{description}.")));
        self.list.push(object([("target", text(target)), description, change]));
    }

    /// Makes room for the next action, whose update would otherwise merge with this value.
    pub(super) fn remove(&mut self, target: &str, description: &str) {
        self.prepare(target, description, Change::Remove);
    }

    pub(super) fn omit(&mut self, difference: &str, reason: &str) {
        self.omissions.insert(format!("{difference}, but {reason}"));
    }

    pub(super) fn tolerate(&mut self, difference: &str) {
        self.harmless.insert(format!("{difference}, which a tolerant client reads"));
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
