//! Finds the parts of a document that can describe a request.

use super::SchemaReader;
use counterpart_document::load::Identity;
use counterpart_model::Method;
use std::collections::HashSet;

impl SchemaReader<'_> {
    /// Returns every value that the operations lead to, except through their responses. Their
    /// schemas must have been lowered, so that the references and variants are known.
    pub(super) fn request_parts(&self) -> HashSet<Identity> {
        let mut found = HashSet::new();
        let sections = self.root.members().filter(|section| section.name != "components");
        let mut waiting: Vec<_> = sections.map(|section| section.value).collect();
        while let Some(node) = waiting.pop() {
            if !found.insert(node.identity()) {
                continue;
            }

            let is_operation =
                node.key().is_some_and(|key| key == "query" || Method::KEYS.contains(&key));
            let members =
                node.members().filter(|member| !is_operation || member.name != "responses");
            waiting.extend(members.map(|member| member.value));
            waiting.extend(node.items().chain(self.resolver.known_target(node)));
            // Through its parent, a child also leads to its siblings, which errs on the safe side.
            waiting.extend(self.selected_children.get(&node).into_iter().flatten());
        }
        found
    }
}
