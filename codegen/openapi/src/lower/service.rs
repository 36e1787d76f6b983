//! Creates the traits of the server: one for each tag, and one for operations without a tag, which
//! is named after the contract.

use super::context::{Lowering, docs};
use super::names::{Claim, MODULES, Scope, TRAITS};
use counterpart_document::load::Node;
use counterpart_model::{ContractName, Docs, Operation, Service, ServiceId};
use std::collections::{BTreeMap, BTreeSet};

/// The trait of the operations without a tag.
pub(super) struct Untagged<'u> {
    pub(super) name: &'u ContractName,
    pub(super) summary: &'u str,
}

/// Returns the traits in the order of the declared tags, and assigns each operation to that of its
/// first tag in `tags`.
pub(super) fn services(
    declared: &[(&str, Node<'_>)],
    untagged: &Untagged<'_>,
    operations: &mut [Operation],
    tags: &[Option<&str>],
) -> Vec<Service> {
    let Untagged { name, summary } = *untagged;
    let used: BTreeSet<&str> = tags.iter().copied().flatten().collect();
    let mut order: Vec<Option<&str>> =
        declared.iter().map(|(tag, _)| *tag).filter(|tag| used.contains(tag)).map(Some).collect();
    let mut seen: BTreeSet<Option<&str>> = order.iter().copied().collect();
    order.extend(tags.iter().copied().filter(|tag| seen.insert(*tag)));
    let claims = |claim: fn(&str) -> Claim, untagged: &str, suffix: &str| -> Vec<Claim> {
        let untagged = || Claim::identifier(untagged).or(format!("{untagged}{suffix}"));
        order.iter().map(|tag| tag.map_or_else(untagged, claim)).collect()
    };
    let traits = Scope::avoiding(&TRAITS).assign(&claims(Claim::variant, &name.pascal, "Untagged"));
    let modules = Scope::avoiding(&MODULES).assign(&claims(Claim::field, &name.snake, "_untagged"));

    // Routers tell traits apart by this name, which a tag can have too.
    let mut untagged_name = name.wire.clone();
    while used.contains(untagged_name.as_str()) {
        untagged_name += "-untagged";
    }
    let service = |((tag, rust), field): ((Option<&str>, String), String)| Service {
        wire: tag.unwrap_or(&untagged_name).to_owned(),
        rust,
        field,
        docs: match tag {
            Some(tag) => declared
                .iter()
                .find(|(known, _)| *known == tag)
                .map_or_default(|(_, node)| docs(*node)),
            None => Docs { summary: Some(summary.to_owned()), description: None },
        },
    };
    let services = order.iter().copied().zip(traits).zip(modules).map(service).collect();
    let places: BTreeMap<Option<&str>, u32> = order.iter().copied().zip(0..).collect();
    for (operation, tag) in operations.iter_mut().zip(tags) {
        operation.service = ServiceId(places.get(tag).copied().unwrap_or_default());
    }
    services
}

/// Like [`services`], for webhooks. Those without a tag are in the trait `Webhooks`.
pub(super) fn receivers(
    declared: &[(&str, Node<'_>)],
    webhooks: &mut [Operation],
    tags: &[Option<&str>],
) -> Vec<Service> {
    const NAME: &str = "webhooks";
    // Routers tell traits apart by their tag, so a tag with this name cannot have another trait.
    let default = tags.contains(&Some(NAME)).then_some(NAME);
    let tags: Vec<Option<&str>> = tags.iter().map(|tag| tag.or(default)).collect();
    let untagged = Untagged {
        name: &super::document::name(NAME),
        summary: "Handlers of webhooks and callbacks.",
    };
    services(declared, &untagged, webhooks, &tags)
}

/// The tags that the document declares, in order.
pub(super) fn declared<'a>(lowering: &mut Lowering<'a>) -> Vec<(&'a str, Node<'a>)> {
    let root = lowering.root;
    let mut declared: Vec<(&'a str, Node<'a>)> = Vec::new();
    let mut seen = BTreeSet::new();
    for node in lowering.list(root, "tags") {
        lowering.known(
            node,
            "a tag",
            &["name", "summary", "description", "externalDocs", "parent", "kind"],
        );
        lowering.known_aside(node);
        let Some(name) = lowering.text(node, "name") else { continue };
        if seen.insert(name) {
            declared.push((name, node));
        }
    }
    declared
}
