//! `x-ms-paths`, where `AutoRest` lists further operations for a path and a method. A query tells
//! their keys apart: `/pets?color={color}`.

use super::super::context::Lowering;
use super::site::Found;
use counterpart_diagnostic::{Diagnostic, codes};
use counterpart_document::load::Node;
use counterpart_document::resolve::{Position, Resolver};

pub(super) const SECTION: &str = "x-ms-paths";

/// Returns true if the operations of the section are generated, and reports them otherwise.
pub(super) fn are_generated(lowering: &mut Lowering<'_>) -> bool {
    let Some(paths) = lowering.root.get(SECTION).filter(|paths| !paths.is_empty()) else {
        return false;
    };
    if !lowering.options.has_plain_types() {
        return true;
    }

    let message = format!("the operations under `{SECTION}` are not generated");
    lowering.diagnostics.push(
        Diagnostic::unsupported(codes::load::NOT_CONVERTED, message)
            .at(paths.place(), "ignored")
            .help("copy them to `paths` with an overlay"),
    );
    false
}

/// Removes what only serves to make a key unique: a placeholder, a bare word, `_overload=upload`,
/// or a parameter that the operation declares. A constant such as `export=true` is still sent,
/// since nothing else would select the operation.
pub(super) fn keep_constant_queries<'a>(lowering: &Lowering<'a>, found: &mut [Found<'a>]) {
    // A resolver reports a broken reference only once, and that has to be where it is lowered.
    let resolver = Resolver::new(lowering.resolver.workspace(), lowering.resolver.version());
    for one in found {
        keep_constant_query(&resolver, one);
    }
}

fn keep_constant_query<'a>(resolver: &Resolver<'a>, found: &mut Found<'a>) {
    let holders = found.items.iter().copied().chain([found.operation]);
    let listed = holders.filter_map(|holder| holder.get("parameters")).flat_map(Node::items);
    let declared: Vec<&str> = listed
        .filter_map(|node| resolver.follow_silently(node, Position::Object))
        .filter(|parameter| parameter.node.get_str("in") == Some("query"))
        .filter_map(|parameter| parameter.node.get_str("name"))
        .collect();

    found.template.query.retain(|(name, value)| {
        let is_constant = !value.is_empty() && !value.contains('{');
        is_constant && !name.starts_with('_') && !declared.contains(&name.as_str())
    });
}
