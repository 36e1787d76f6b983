//! The help for a reference to a whole section, such as `headers: { $ref: headers.yaml }`.
//!
//! Lowering takes `$ref` for the name of an entry, so it reports an invalid path, status or header,
//! and later misses the real entries. All of those diagnostics have the same fix.

use std::collections::HashMap;

use counterpart_diagnostic::{Diagnostics, codes};
use counterpart_document::load::Node;
use counterpart_document::resolve::{Position, Resolver};
use counterpart_formats::json_pointer;

use super::overlay::yaml_string;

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
        let help = help(&silent, section, reference);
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

    diagnostics.amend(|found| {
        let help = if found.code == codes::operation::SECURITY_UNKNOWN {
            for_schemes.as_ref()
        } else {
            by_place.get(&found.labels.first()?.span)
        };
        Some(found.clone().help(help?))
    });
}

/// Shows how to refer to the section's first entry.
fn help<'w>(resolver: &Resolver<'w>, section: Node<'w>, reference: Node<'w>) -> String {
    let name = section.key().unwrap_or_default();
    let text = reference.as_str().unwrap_or_default();
    let mut causes = Diagnostics::default();
    let target = resolver.follow(section, Position::Object, &mut causes);
    let Some(target) = target.filter(|target| !target.node.is_empty()) else {
        let cause = causes.iter().next().map_or("it has no entries", |cause| &cause.message);
        return format!("correct `{text}`, which `{name}` refers to: {cause}");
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
