//! Finds the parts of a document that can describe a request.

use counterpart_document::load::{Identity, Node};
use counterpart_document::resolve::Resolver;
use std::collections::HashSet;

const METHODS: [&str; 5] = ["get", "put", "post", "delete", "patch"];

/// Returns every value that the operations lead to, except through their responses. Their schemas
/// must have been lowered, so that the references are known.
pub(super) fn request_parts<'a>(root: Node<'a>, resolver: &Resolver<'a>) -> HashSet<Identity> {
    let mut found = HashSet::new();
    let sections = root.members().filter(|section| section.name != "components");
    let mut waiting: Vec<_> = sections.map(|section| section.value).collect();
    while let Some(node) = waiting.pop() {
        if !found.insert(node.identity()) {
            continue;
        }

        // A discriminator can select schemas that nothing refers to.
        if node.key() == Some("discriminator") {
            waiting.extend(root.at("/components/schemas"));
        }
        let is_operation = node.key().is_some_and(|key| METHODS.contains(&key));
        let members = node.members().filter(|member| !is_operation || member.name != "responses");
        waiting.extend(members.map(|member| member.value));
        waiting.extend(node.items().chain(resolver.known_target(node)));
    }
    found
}
