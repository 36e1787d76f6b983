//! The help for a reference to a whole section, such as `headers: { $ref: headers.yaml }`.
//!
//! Lowering takes `$ref` for the name of an entry, so it reports an invalid path, status or header,
//! and later misses the real entries. All of those diagnostics have the same fix.

use std::cell::RefCell;
use std::collections::{HashMap, HashSet};

use counterpart_core::formats::json_pointer;
use counterpart_diagnostic::{Action, Diagnostics, codes};
use counterpart_document::load::Node;
use counterpart_document::resolve::{Position, Resolver};
use counterpart_model::Literal;

use super::overlay::{self, yaml_string};
use super::schema::literal;
use crate::files::reference_to;

/// The most diagnostics that get actions, and the most sections that `components` may have. Each
/// lists a whole section, so a document could multiply their size.
const MAX_OFFERS: usize = 32;

/// Replaces the help of each diagnostic that such a reference causes.
pub(super) fn explain(resolver: &Resolver<'_>, diagnostics: &mut Diagnostics) {
    if diagnostics.is_empty() {
        return;
    }
    let workspace = resolver.workspace();
    // A resolver reports a broken reference only once.
    let silent = Resolver::new(workspace, resolver.version());

    let mut by_place = HashMap::new();
    let mut for_schemes = None;
    for section in workspace.section_references() {
        let Some(reference) = section.get("$ref") else { continue };
        let help = (help(&silent, section, reference), section);
        let mut places = vec![section.span(), reference.place(), reference.span()];
        if section.source() == workspace.root().source() {
            let pointer = section.pointer();
            let inside = format!("#{pointer}/");
            let broken = resolver.broken_references().into_iter().map(|(text, _)| text);
            let leads_inside =
                |text: &Node<'_>| text.as_str().is_some_and(|to| to.contains(&inside));
            places.extend(broken.filter(leads_inside).map(Node::span));
            if ["/components", "/components/securitySchemes"].contains(&pointer.as_str()) {
                for_schemes = Some(help.clone());
            }
        }
        by_place.extend(places.into_iter().map(|place| (place, help.clone())));
    }

    // A section can have hundreds of entries, and cause as many diagnostics.
    let offered = RefCell::new(HashSet::new());
    diagnostics.amend(|found| {
        let help = if found.code == codes::operation::SECURITY_UNKNOWN {
            for_schemes.as_ref()
        } else {
            by_place.get(&found.labels.first()?.span)
        };
        let (advice, section) = help?;
        let mut offered = offered.borrow_mut();
        let is_first = offered.len() < MAX_OFFERS && offered.insert((found.code.id, *section));
        let actions = if is_first { actions(&silent, *section) } else { Vec::new() };
        Some(found.clone().help_with_actions(advice, &actions))
    });
}

/// Returns the actions that replace the reference with all entries of the section.
fn actions<'w>(resolver: &Resolver<'w>, section: Node<'w>) -> Vec<Action> {
    let workspace = resolver.workspace();
    let Some(path) = overlay::target(workspace, section) else { return Vec::new() };
    match entries(resolver, section) {
        Some(Literal::Object(mut entries)) if !entries.is_empty() => {
            // An entry next to the reference takes precedence.
            entries.retain(|(name, _)| section.get(name).is_none());
            vec![path.join("['$ref']").remove(), path.update(&Literal::Object(entries).to_json())]
        }
        Some(list @ Literal::Array(_)) => {
            let name = yaml_string(section.key().unwrap_or_default());
            overlay::replace(workspace, section, &format!("{{ {name}: {} }}", list.to_json()))
        }
        _ => Vec::new(),
    }
}

/// Returns a section with a reference to each entry, or with a copy where OpenAPI allows none.
fn entries<'w>(resolver: &Resolver<'w>, section: Node<'w>) -> Option<Literal> {
    let workspace = resolver.workspace();
    let target = resolver.follow_silently(section, Position::Object)?.node;
    let name = section.key().unwrap_or_default();
    if ["info", "tags", "servers", "security", "externalDocs"].contains(&name) {
        return Some(literal(target));
    }

    if name == "components" && target.len() > MAX_OFFERS {
        return None;
    }

    let entry = |entry: Node<'w>| {
        let is_extension =
            name != "headers" && entry.key().is_some_and(|key| key.starts_with("x-"));
        if !entry.is_object() || is_extension {
            return Some(literal(entry));
        }
        if name == "components" && entry.key() != Some(name) {
            return entries(resolver, entry);
        }
        let reference = Literal::String(reference_to(workspace, workspace.root(), entry));
        Some(Literal::Object(vec![("$ref".to_owned(), reference)]))
    };
    if target.is_array() {
        return target.items().map(entry).collect::<Option<_>>().map(Literal::Array);
    }
    let members = target.members().map(|one| Some((one.name.to_owned(), entry(one.value)?)));
    members.collect::<Option<_>>().map(Literal::Object)
}

/// Shows how to refer to the section's first entry.
fn help<'w>(resolver: &Resolver<'w>, section: Node<'w>, reference: Node<'w>) -> String {
    let name = section.key().unwrap_or_default();
    let text = reference.as_str().unwrap_or_default();
    let mut causes = Diagnostics::default();
    let target = resolver.follow(section, Position::Object, &mut causes);
    let Some(target) = target.filter(|target| !target.node.is_empty()) else {
        let cause = causes.iter().next().map_or("it has no entries", |cause| &cause.message);
        let holder = section.key().map_or("this item".to_owned(), |name| format!("`{name}`"));
        return format!("correct `{text}`, which {holder} refers to: {cause}");
    };

    let separator = if text.contains('#') { "" } else { "#" };
    let to = |pointer: &str| {
        format!("{{ $ref: {} }}", yaml_string(&format!("{text}{separator}/{pointer}")))
    };
    let first = target.node.members().next();
    let inner = first.and_then(|first| first.value.members().next());
    let example = match (name, first, inner) {
        ("components", Some(first), Some(inner)) => {
            let entry = to(&format!("{}/{}", first.name, json_pointer::escape(inner.name)));
            format!("{}: {{ {}: {entry} }}", first.name, yaml_string(inner.name))
        }
        ("info" | "tags", ..) | (_, Some(_), None) => {
            return format!("replace the reference with the contents of `{text}`");
        }
        (_, Some(first), _) => {
            format!("{}: {}", yaml_string(first.name), to(&json_pointer::escape(first.name)))
        }
        (_, None, _) => format!("- {}", to("0")),
    };
    format!("`{name}` can't be a reference here; refer to each entry instead, as in `{example}`")
}
