//! `$dynamicRef`, which is supported if it has a single possible target.

use super::{Resolver, messages};
use crate::load::Node;
use counterpart_diagnostic::Diagnostics;

impl<'w> Resolver<'w> {
    /// Follows a `$dynamicRef`. With a single `$dynamicAnchor` of its name, it is equivalent to a
    /// `$ref`.
    pub(super) fn dynamic_target(
        &self,
        node: Node<'w>,
        reference: Node<'w>,
        diagnostics: &mut Diagnostics,
    ) -> Option<Node<'w>> {
        let name =
            reference.as_str().and_then(|text| text.split_once('#')).map_or("", |(_, name)| name);
        let anchors = self.identifiers().dynamic(name);
        if anchors.len() > 1 {
            diagnostics.push(messages::dynamic(reference, anchors));
            return None;
        }
        self.text_target(node, reference, diagnostics)
    }
}
