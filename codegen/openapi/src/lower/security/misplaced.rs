//! Finds security requirements under a misspelled or misplaced key. Nothing enforces them, so they
//! would leave an operation public.
//!
//! They're recognized by their value, which also catches `auth:`, and `security` in a path item.

use std::collections::HashSet;

use counterpart_diagnostic::{Diagnostic, Diagnostics, ErrorFor, codes};
use counterpart_document::load::Node;
use counterpart_document::load::place::{Kind, Place};
use counterpart_document::resolve::Position;

use crate::lower::context::Lowering;

/// Reports each such key, in place of a general diagnostic about an unknown key.
pub(in crate::lower) fn check(lowering: &mut Lowering<'_>) {
    let Some(schemes) = lowering.root.at("/components/securitySchemes") else { return };
    for key in find(lowering, schemes) {
        let name = key.key().unwrap_or_default();
        let message = if name == "security" {
            "`security` only applies at the top level or in an operation".to_owned()
        } else {
            format!("security requirements under the unknown key `{name}`")
        };
        let general = [codes::operation::UNKNOWN_MEMBER, codes::operation::STATUS];
        lowering.diagnostics.retain(|found| {
            !general.contains(&found.code) || found.labels.iter().all(|one| one.span != key.place())
        });
        lowering.diagnostics.push(
            Diagnostic::warning(codes::operation::UNKNOWN_MEMBER, message)
                .at(key.place(), "not enforced")
                .help("move the requirements to `security`, at the top level or in each operation")
                .error_for(ErrorFor::Servers),
        );
    }
}

fn find<'a>(lowering: &Lowering<'a>, schemes: Node<'a>) -> Vec<Node<'a>> {
    let mut found = Vec::new();
    let mut seen = HashSet::new();
    let mut waiting = vec![(lowering.root, Place::Root)];
    while let Some((node, place)) = waiting.pop() {
        let is_data = matches!(place, Place::Data | Place::One(Kind::Schema | Kind::Link));
        if is_data || node.is_empty() || !seen.insert(node) {
            continue;
        }
        let target = lowering.silent.follow(node, Position::PathItem, &mut Diagnostics::default());
        waiting.extend(target.map(|target| (target.direct_target(), place)));
        waiting.extend(node.items().map(|item| (item, place.item())));

        for member in node.members().filter(|member| !member.name.starts_with("x-")) {
            match (member.name, place.member(member.name)) {
                (_, Place::Data) => {}
                ("security", _) if matches!(place, Place::Root | Place::One(Kind::Operation)) => {}
                // The items of these lists have keys such as `name`, which a scheme can have too.
                (name, _)
                    if !matches!(name, "tags" | "servers" | "parameters")
                        && has_requirement(member.value, schemes) =>
                {
                    found.push(member.value);
                }
                (_, inner) => waiting.push((member.value, inner)),
            }
        }
    }
    found
}

/// Returns true for a list in which an object names a declared scheme, or for one such object.
/// Under a `security` key, the bare name of a scheme counts too.
fn has_requirement(value: Node<'_>, schemes: Node<'_>) -> bool {
    // An operation isn't a requirement, even if a scheme is called `security` or `tags`.
    let has_only_scopes = value.members().all(|entry| entry.value.is_array());
    let bare = value.members().filter(|_| has_only_scopes);
    let keys = value.items().flat_map(Node::members).chain(bare).map(|entry| entry.name);

    let is_security = value.key() == Some("security");
    let names = value.items().chain([value]).filter(|_| is_security).filter_map(Node::as_str);
    keys.chain(names).any(|name| schemes.get(name).is_some())
}
