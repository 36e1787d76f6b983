//! Reports the inputs that a server would lose, because it ignores `readOnly` properties.
//!
//! Most such properties are meant for responses. One isn't if a schema that no response uses
//! requires it, or if it says `readOnly: false` in vain.

use super::{Lowered, Options, overlay};
use counterpart_diagnostic::{Diagnostic, Diagnostics, LossKind, SourceId, codes::lower as codes};
use counterpart_document::load::{Document, Node};
use counterpart_document::resolve::{Position, Resolver};
use counterpart_model::references::{in_media, in_type};
use counterpart_model::{Additional, Contract, Definition, Media, Shape, Type, Types};
use std::collections::{BTreeSet, HashSet};

/// The keywords whose schemas all apply to a value, and those that may.
const CONJUNCTS: &[&str] = &["allOf"];
const BRANCHES: &[&str] = &["allOf", "anyOf", "oneOf", "then", "else"];

/// `skipped_parts` has the `readOnly` parts of multipart requests, which aren't in the contract.
pub(super) fn check<'a>(
    lowered: &Lowered<'a>,
    options: &Options,
    skipped_parts: Vec<(Node<'a>, &str)>,
    diagnostics: &mut Diagnostics,
) {
    let Lowered { resolver, contract, .. } = lowered;
    let workspace = resolver.workspace();
    let received = received_definitions(contract);
    let parts = skipped_parts.into_iter();
    let mut omitted: Vec<_> =
        parts.map(|(object, name)| Omitted { object, name, is_returned: false }).collect();
    for definition in &received {
        // Identical inline schemas share one struct, for which all but one are aliases.
        let main = match &definition.shape {
            Shape::Alias(ty) => contract.types.definition_of(contract.types.behind(ty)),
            _ => None,
        };
        let main = main.unwrap_or(definition);
        let is_returned = main.direction.response;
        for member in main.members().iter().filter(|member| member.read_only) {
            let object = overlay::node_at(workspace, &definition.origin);
            omitted.extend(object.map(|object| Omitted {
                object,
                name: &member.name.wire,
                is_returned,
            }));
        }
    }
    if omitted.is_empty() {
        return;
    }

    // A resolver reports a broken reference only once, which must not be here.
    let mut reader =
        Reader { resolver: Resolver::new(workspace, resolver.version()), sent: HashSet::new() };
    reader.add_response_parts(&options.schema_files);
    for diagnostic in omitted.into_iter().filter_map(|property| reader.lost_input(property)) {
        diagnostics.push(diagnostic);
    }

    let members = received.iter().flat_map(|definition| definition.members());
    let members = members.filter(|member| !member.read_only);
    let properties = members.map(|member| (&member.name.wire, &member.origin, &member.ty));
    let bodies = contract.operations.iter().filter_map(|operation| {
        let body = operation.body.as_ref()?;
        Some((&operation.names.wire, &body.origin, body.media.iter().find_map(Media::json)?))
    });
    for (name, origin, ty) in properties.chain(bodies) {
        if !has_empty_object(&contract.types, ty) {
            continue;
        }
        let message = format!("`{name}` has no fields in requests, because all are `readOnly`");
        let warning = Diagnostic::warning(codes::EMPTY_REQUEST_OBJECT, message)
            .at(origin.span, "handlers get an empty struct")
            .help(
                "give requests a schema with writable properties; if callers don't send a nested \
                 object, mark its property as `readOnly`",
            );
        let node = overlay::node_at(workspace, origin);
        let name = node.map_or_else(|| name.clone(), |node| workspace.name_of(node));
        diagnostics.push_loss(LossKind::Field, name, warning);
    }
    diagnostics.sort();
}

/// Returns the definitions in request bodies, without those that are only in `readOnly` properties.
fn received_definitions(contract: &Contract) -> Vec<&Definition> {
    let mut waiting = Vec::new();
    for body in contract.operations.iter().filter_map(|operation| operation.body.as_ref()) {
        in_media(&mut body.media.clone(), &mut |id| waiting.push(*id));
    }

    let mut found = BTreeSet::new();
    while let Some(id) = waiting.pop() {
        if !found.insert(id) {
            continue;
        }
        let parts = match &contract.types.get(id).shape {
            Shape::Object(object) => {
                let writable = object.members.iter().filter(|member| !member.read_only);
                writable.map(|member| &member.ty).chain(object.additional.kept_values()).collect()
            }
            other => other.parts(),
        };
        for ty in parts {
            in_type(&mut ty.clone(), &mut |part| waiting.push(*part));
        }
    }
    found.into_iter().map(|id| contract.types.get(id)).collect()
}

/// Returns true for a type with objects whose own properties are all `readOnly`.
fn has_empty_object(types: &Types, ty: &Type) -> bool {
    let mut is_empty = false;
    in_type(&mut types.behind(ty).clone(), &mut |id| {
        let Shape::Object(object) = &types.get(*id).shape else { return };
        is_empty |= !object.members.is_empty()
            && object.members.iter().all(|inner| inner.read_only)
            && object.pins.is_empty()
            && !matches!(object.additional, Additional::Kept { .. });
    });
    is_empty
}

/// A `readOnly` property of an object in a request.
#[derive(Clone, Copy)]
struct Omitted<'a, 'n> {
    object: Node<'a>,
    name: &'n str,
    /// True if a response has the same type, though perhaps from a copy of the schema.
    is_returned: bool,
}

struct Reader<'a> {
    resolver: Resolver<'a>,
    /// The values that a response, a webhook or a callback leads to, whether or not it's selected.
    sent: HashSet<Node<'a>>,
}

impl<'a> Reader<'a> {
    /// Reports a property that requests leave out, if it can only be meant as input.
    fn lost_input(&self, omitted: Omitted<'a, '_>) -> Option<Diagnostic> {
        let Omitted { object, name, is_returned } = omitted;
        let owners = self.applied(object, CONJUNCTS);
        let declarations: Vec<_> =
            owners.iter().filter_map(|owner| owner.get("properties")?.get(name)).collect();
        let schemas = declarations.iter().flat_map(|one| self.applied(*one, &["allOf", "items"]));
        let flags: Vec<_> = schemas.filter_map(|schema| schema.get("readOnly")).collect();
        let mark = flags.iter().find(|flag| flag.as_bool() == Some(true));
        let property = *declarations.first()?;

        // A property may be `readOnly` although its schema says that it isn't.
        let is_own_mark =
            flags.first() == mark && mark.and_then(|it| it.parent()) == Some(property);
        let contradiction = flags.iter().find(|flag| flag.as_bool() == Some(false) && !is_own_mark);
        let (place, label) = if let Some(flag) = contradiction {
            (flag.place(), "this can't override `readOnly: true`")
        } else {
            let schemas = self.applied(object, BRANCHES).into_iter();
            let unsent = schemas.filter(|schema| !is_returned && !self.sent.contains(schema));
            let mut required = unsent.filter_map(|one| one.get("required")).flat_map(Node::items);
            let entry = required.find(|entry| entry.as_str() == Some(name))?;
            (entry.place(), "required in a schema that no response uses")
        };

        let message = format!("handlers never get `{name}`, because it's `readOnly`");
        let keyword = mark.copied().unwrap_or(property);
        let warning = Diagnostic::warning(codes::READ_ONLY_INPUT, message)
            .at(place, label)
            .at(keyword.place(), "makes the server ignore the value");

        let removal =
            if contradiction.is_some() { "`readOnly: false`" } else { "it from `required`" };
        Some(warning.help(format!(
            "if callers don't send `{name}`, remove {removal}; otherwise, give it a schema without \
             `readOnly` in this request"
        )))
    }

    /// Returns a schema and those that it includes by `$ref` or these keywords. Each comes before
    /// the ones that it's likely to override.
    fn applied(&self, schema: Node<'a>, keywords: &[&str]) -> Vec<Node<'a>> {
        let mut found = Vec::new();
        let mut seen = HashSet::new();
        let mut waiting = vec![schema];
        while let Some(next) = waiting.pop() {
            if seen.insert(next) {
                found.push(next);
                waiting.extend(self.target(next));
                let values = keywords.iter().filter_map(|keyword| next.get(keyword));
                waiting.extend(values.flat_map(|value| value.items().chain([value])));
            }
        }
        found
    }

    fn target(&self, node: Node<'a>) -> Option<Node<'a>> {
        let chain = self.resolver.follow_silently(node, Position::Schema)?;
        chain.is_reference().then(|| chain.direct_target())
    }

    /// Returns the parts of a document that describe what its server sends.
    fn responses(&self, root: Node<'a>) -> Vec<Node<'a>> {
        let sections = ["/webhooks", "/x-webhooks", "/components/responses", "/x-counterpart"];
        let mut found: Vec<_> = sections.iter().filter_map(|pointer| root.at(pointer)).collect();
        let paths = ["paths", "x-ms-paths"].iter().filter_map(|section| root.get(section));
        let items = paths.flat_map(Node::members).flat_map(|path| self.applied(path.value, &[]));
        for (_, operation) in items.flat_map(super::path_item::declared_operations) {
            for one in self.applied(operation, &[]) {
                found.extend(["responses", "callbacks"].iter().filter_map(|key| one.get(key)));
            }
        }
        found
    }

    /// The `shared` files have types from other crates, which another contract may return.
    fn add_response_parts(&mut self, shared: &[SourceId]) {
        let mut waiting = Vec::new();
        for root in self.resolver.workspace().documents().map(Document::root) {
            waiting.extend(self.responses(root));
            waiting.extend(shared.contains(&root.source()).then_some(root));
        }

        while !waiting.is_empty() {
            while let Some(node) = waiting.pop() {
                if !node.is_empty() && self.sent.insert(node) {
                    waiting.extend(node.members().map(|member| member.value));
                    waiting.extend(node.items().chain(self.target(node)));
                    let mapping = node.at("/discriminator/mapping").into_iter();
                    waiting.extend(mapping.flat_map(Node::members).filter_map(|entry| {
                        self.resolver.resolve_mapping(entry.value, &mut Diagnostics::default())
                    }));
                }
            }
            waiting = self.unsent_children();
        }
    }

    /// Returns the schemas that responses only reach through their parent's discriminator.
    fn unsent_children(&self) -> Vec<Node<'a>> {
        let schemas = self.resolver.workspace().root().at("/components/schemas");
        let all = schemas.into_iter().flat_map(Node::members).map(|entry| entry.value);
        let is_parent =
            |one: &Node<'a>| one.get("discriminator").is_some() && self.sent.contains(one);
        let unsent = all.filter(|schema| !self.sent.contains(schema));
        unsent.filter(|schema| self.applied(*schema, CONJUNCTS).iter().any(is_parent)).collect()
    }
}
