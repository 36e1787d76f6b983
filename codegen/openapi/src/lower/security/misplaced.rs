//! Finds security requirements under a misspelled or misplaced key. Nothing enforces them, so they
//! would leave an operation public.
//!
//! A `security` key is recognized by its place. Any other key is recognized by its value, which
//! also catches `auth:`.

use std::collections::HashSet;

use counterpart_diagnostic::{Code, Diagnostic, ErrorFor, codes};
use counterpart_document::load::Node;
use counterpart_document::load::place::{Kind, Place};
use counterpart_document::resolve::Position;

use crate::lower::context::Lowering;
use crate::lower::operation::Site;
use crate::lower::schema::literal;

/// Reports each such key, in place of a general diagnostic about an ignored key. `selected` has the
/// operations that are generated.
pub(in crate::lower) fn check<'a>(lowering: &mut Lowering<'a>, selected: &[Site<'a>]) {
    let general = [
        codes::operation::UNKNOWN_MEMBER,
        codes::operation::STATUS,
        codes::resolve::IGNORED_SIBLINGS,
        codes::load::OVERLAY_REFERENCE,
    ];
    let found = find(lowering);
    let places: HashSet<_> =
        found.iter().filter_map(|one| Some(one.labels.first()?.span)).collect();
    lowering.diagnostics.retain(|other| {
        !general.contains(&other.code)
            || !matches!(&other.labels[..], [label] if places.contains(&label.span))
    });

    let borrowed = in_other_documents(lowering, selected);
    for diagnostic in found.into_iter().chain(borrowed) {
        lowering.diagnostics.push(diagnostic);
    }
}

fn find(lowering: &Lowering<'_>) -> Vec<Diagnostic> {
    let schemes = lowering.root.at("/components/securitySchemes");
    let mut found = Vec::new();
    let mut seen = HashSet::new();
    let mut waiting = vec![(lowering.root, Place::Root)];
    while let Some((node, place)) = waiting.pop() {
        let is_data = matches!(place, Place::Data | Place::One(Kind::Schema | Kind::Link));
        if is_data || node.is_empty() || !seen.insert(node) {
            continue;
        }
        let target = lowering.silent.follow_silently(node, Position::PathItem);
        waiting.extend(target.iter().map(|target| (target.direct_target(), place)));
        waiting.extend(node.items().map(|item| (item, place.item())));

        for member in node.members().filter(|member| !member.name.starts_with("x-")) {
            let (name, value) = (member.name, member.value);
            match (name, place, place.member(name)) {
                (_, _, Place::Data) | ("security", Place::Root, _) => {}
                ("security", Place::One(Kind::Operation), _) => {
                    let operation = target.as_ref().map(|target| target.node);
                    found.extend(operation.and_then(|own| next_to_reference(value, own)));
                }
                // The items of these lists have keys such as `name`, which a scheme can have too.
                _ if !matches!(name, "tags" | "servers" | "parameters")
                    && schemes.is_some_and(|schemes| has_requirement(value, schemes)) =>
                {
                    let diagnostic = misplaced(codes::operation::UNKNOWN_MEMBER, value);
                    found.push(diagnostic.error_for(ErrorFor::Servers));
                }
                // In a map, `security` may be the name of an entry, which is never a list.
                ("security", ..)
                    if value.is_array() || matches!(place, Place::One(_) | Place::Components) =>
                {
                    let diagnostic = misplaced(codes::operation::INEFFECTIVE_SECURITY, value);
                    let is_public = value.is_array()
                        && value.is_empty()
                        && lowering.root.get("security").is_none();
                    found.push(if is_public { diagnostic.harmless() } else { diagnostic });
                }
                (_, _, inner) => waiting.push((value, inner)),
            }
        }
    }
    found
}

fn misplaced(code: &'static Code, key: Node<'_>) -> Diagnostic {
    let message = match key.key().unwrap_or_default() {
        "security" => "`security` only applies at the top level or in an operation".to_owned(),
        name => format!("security requirements under the unknown key `{name}`"),
    };
    Diagnostic::warning(code, message)
        .at(key.place(), "not enforced")
        .help("move the requirements to `security`, at the top level or in each operation")
}

/// Reports a list next to the `$ref` that leads to `operation`, unless that has the same list.
fn next_to_reference(list: Node<'_>, operation: Node<'_>) -> Option<Diagnostic> {
    let reference = list.parent()?.get_str("$ref")?;
    if operation.get("security").map(literal) == Some(literal(list)) {
        return None;
    }

    let origin = if list.is_from_overlay() { " that an overlay adds" } else { "" };
    let message = format!("the `security`{origin} next to an operation's `$ref` has no effect");
    let warning = Diagnostic::warning(codes::operation::INEFFECTIVE_SECURITY, message);
    Some(warning.at(list.place(), "not enforced").help(format!("move it into `{reference}`")))
}

/// Reports the top-level `security` of each other file whose operations would inherit it there, but
/// inherit another one from the root document.
fn in_other_documents<'a>(lowering: &Lowering<'a>, selected: &[Site<'a>]) -> Vec<Diagnostic> {
    let inherited = lowering.root.get("security");
    let requirements = |list: Option<Node<'a>>| -> HashSet<_> {
        list.into_iter().flat_map(Node::items).map(|one| literal(one).to_json()).collect()
    };

    let mut found = Vec::new();
    let mut seen = HashSet::from([lowering.root]);
    for site in selected.iter().filter(|site| site.operation.get("security").is_none()) {
        let path = lowering.root.get("paths").and_then(|paths| paths.get(site.path));
        let chain = path.and_then(|path| lowering.silent.follow_silently(path, Position::PathItem));
        let mut holders = chain.map_or_default(|chain| chain.through);
        holders.extend(site.path_item.iter().chain([&site.operation]));

        for top in holders.iter().map(|holder| holder.document().root()) {
            // A file that is a path item has a diagnostic from `find`.
            let list =
                top.get("security").filter(|list| list.is_array() && !holders.contains(&top));
            let Some(list) = list.filter(|_| seen.insert(top)) else { continue };
            if requirements(Some(list)) == requirements(inherited) {
                continue;
            }
            let message = "the top-level `security` of a referenced document has no effect";
            found.push(
                Diagnostic::warning(codes::operation::INEFFECTIVE_SECURITY, message)
                    .at(list.place(), "not enforced")
                    .at(site.operation.place(), "only inherits the root document's `security`")
                    .help(
                        "copy the list into each of this file's operations, or to the top level \
                         of the root document, which must also define its schemes",
                    ),
            );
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
