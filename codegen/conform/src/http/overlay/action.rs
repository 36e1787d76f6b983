//! The actions of an overlay, and their targets in JSONPath.

use std::collections::BTreeSet;

use counterpart_document::load::Node;
use counterpart_model::Literal;
use counterpart_openapi::member_step;

use super::source::Source;

#[derive(Debug, Default)]
pub(super) struct Actions {
    pub(super) list: Vec<Literal>,
    pub(super) omissions: BTreeSet<String>,
}

impl Actions {
    pub(super) fn update(&mut self, target: Node<'_>, description: &str, value: Literal) {
        self.push(&json_path(target), description, ("update", value));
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

/// `$.paths['/pets'].get.parameters[0]`
pub(super) fn json_path(node: Node<'_>) -> String {
    let Some(parent) = node.parent() else { return "$".to_owned() };
    let step = match node.key() {
        Some(name) => member_step(name),
        None => format!("[{}]", parent.items().position(|item| item == node).unwrap_or_default()),
    };
    json_path(parent) + &step
}
