//! OpenAPI 3.2's `defaultMapping`, which names the variant for a missing or unmapped discriminator
//! value.
//!
//! It isn't supported, so it's reported with an overlay that says the same without
//! a discriminator.

use super::SchemaReader;
use crate::lower::overlay;
use counterpart_diagnostic::{Action, Diagnostic, Diagnostics, codes::lower as codes};
use counterpart_document::load::Node;
use counterpart_document::resolve::{Position, Resolver};

impl<'a> SchemaReader<'a> {
    pub(super) fn report_default_mapping(&mut self, union: Node<'a>, keyword: Node<'a>) {
        // A resolver reports a broken reference only once, and that report is needed later.
        let resolver = Resolver::new(self.resolver.workspace(), self.version);
        self.report.push_grouped(keyword, &keyword.pointer(), codes::UNKNOWN_KEYWORD, || {
            let message = "`defaultMapping` from OpenAPI 3.2 is not supported";
            let advice = "remove `discriminator`, require each variant's own value, and exclude \
                          those values from the default variant with `not`";
            let actions = actions(&resolver, union, keyword).unwrap_or_default();
            let diagnostic = Diagnostic::unsupported(codes::UNKNOWN_KEYWORD, message).harmless();
            (diagnostic.help_with_actions(advice, &actions), "ignored")
        });
    }
}

/// Returns `None` unless the union lists the default variant, and an overlay reaches all variants.
fn actions<'a>(resolver: &Resolver<'a>, union: Node<'a>, keyword: Node<'a>) -> Option<Vec<Action>> {
    let workspace = resolver.workspace();
    let follow = |node| resolver.follow_silently(node, Position::Schema);
    let mapped = |name| {
        let schema = resolver.resolve_mapping(name, &mut Diagnostics::default())?;
        Some(follow(schema)?.node)
    };
    let discriminator = keyword.parent()?;
    let property = discriminator.get_str("propertyName")?;
    let key = overlay::yaml_string(property);
    let tag_of = |variant: Node<'a>| Some(follow(variant.get("properties")?.get(property)?)?.node);
    let restrict = |variant: Node<'a>, rule: &str| {
        let ty = if tag_of(variant).is_some() { "" } else { "type: string, " };
        format!("properties: {{ {key}: {{ {ty}{rule} }} }}")
    };
    let update = |variant: Node<'a>, content: &str| {
        Some(overlay::target(workspace, variant)?.update(&format!("{{ {content} }}")))
    };

    let default = mapped(keyword)?;
    let variants = union.get("oneOf").or_else(|| union.get("anyOf"))?.items();
    let variants: Vec<Node<'a>> =
        variants.map(|one| Some(follow(one)?.node)).collect::<Option<_>>()?;
    let mut actions = vec![overlay::target(workspace, discriminator)?.remove()];
    let mut excluded = Vec::new();
    for variant in variants.iter().copied().filter(|variant| *variant != default) {
        let mapping = discriminator.members_of("mapping");
        let own = mapping.filter(|entry| mapped(entry.value) == Some(variant));
        let mut values: Vec<String> = own.map(|entry| overlay::yaml_string(entry.name)).collect();
        if values.is_empty() {
            values.push(overlay::yaml_string(variant.key()?));
        }

        // An update appends to an array, so it must leave out what the variant already has.
        let mut missing = Vec::new();
        if tag_of(variant).is_none_or(|tag| tag.get("const").or(tag.get("enum")).is_none()) {
            missing.push(restrict(variant, &format!("enum: [{}]", values.join(", "))));
        }
        let mut required = variant.items_of("required");
        if required.all(|name| name.as_str() != Some(property)) {
            missing.push(format!("required: [{key}]"));
        }
        if !missing.is_empty() {
            actions.push(update(variant, &missing.join(", "))?);
        }
        excluded.extend(values);
    }

    let rule = format!("not: {{ enum: [{}] }}", excluded.join(", "));
    actions.push(update(default, &restrict(default, &rule))?);
    variants.contains(&default).then_some(actions)
}
