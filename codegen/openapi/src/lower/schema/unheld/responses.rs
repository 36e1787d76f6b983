//! Finds the types of responses that follow the document, but evidently not the service: those
//! that drop a `writeOnly` property which it sends, and those that require `@odata.type`.

use super::holder::Holders;
use super::{Lost, WriteOnly};
use crate::lower::overlay;
use crate::lower::schema::{Schemas, literal};
use counterpart_diagnostic::{
    Action, Diagnostic, Diagnostics, LossKind, Sources, Span, Target, codes::lower as codes,
};
use counterpart_document::load::{Format, Node, Workspace, parse};
use counterpart_document::resolve::{Position, Resolver};
use counterpart_model::{
    Additional, Literal, Member, Object, OneWay, Origin, Presence, Shape, Type, Types,
};
use std::collections::{BTreeMap, HashSet};

const ODATA_TYPE: &str = "@odata.type";

type Structs<'t> = [(&'t Object, &'t Origin)];

pub(super) fn compare(schemas: &Schemas<'_>) -> Vec<Lost> {
    let received = received_structs(schemas);
    let mut lost = write_only(schemas, &received);
    // `check` has only this option of a tolerant client.
    if schemas.reader.reconciles_properties {
        lost.extend(odata_type(schemas.reader.resolver.workspace(), &received));
    }
    lost
}

fn odata_type(workspace: &Workspace, received: &Structs<'_>) -> Option<Lost> {
    let requires = |object: &Object| {
        let mut required = object.members.iter().filter(|one| one.presence == Presence::Required);
        // A tolerant client reads a missing value as `null`.
        required.any(|one| one.name.wire == ODATA_TYPE && !matches!(one.ty, Type::Nullable(_)))
            || object.pins.iter().any(|pin| pin.required && pin.wire == ODATA_TYPE)
    };
    let requiring = received.iter().filter(|(object, _)| requires(object));
    let mut nodes: Vec<_> =
        requiring.filter_map(|(_, at)| overlay::node_at(workspace, at)).collect();
    nodes.sort_by_key(|node| node.place());
    let is_in_root = nodes.iter().all(|node| node.source() == workspace.root().source());
    let action =
        is_in_root.then(|| Target::new(&format!("..required[?@ == '{ODATA_TYPE}']")).remove());

    let message = format!("`{ODATA_TYPE}` is required, but OData services usually omit it");
    let diagnostic = Diagnostic::warning(codes::ODATA_TYPE, message)
        .at(nodes.first()?.place(), "responses that omit it fail to decode")
        .help_with_actions("remove it from every `required` list", action.as_slice());
    let names = nodes.iter().map(|node| workspace.name_of(*node)).collect();
    Some(Lost { kind: LossKind::Values, names, diagnostic })
}

/// One loss for each struct that drops properties.
fn write_only(schemas: &Schemas<'_>, received: &Structs<'_>) -> Vec<Lost> {
    let declared = &schemas.declarations.write_only;
    if declared.is_empty() {
        return Vec::new();
    }
    let workspace = schemas.reader.resolver.workspace();
    let shown = shown_by_examples(schemas);

    let mut lost = Vec::new();
    for (_, definition) in schemas.types.iter() {
        let Shape::Object(object) = &definition.shape else { continue };
        let is_empty = object.members.iter().all(is_write_only)
            && object.pins.is_empty()
            && !matches!(object.additional, Additional::Kept { .. })
            && received.iter().any(|(other, _)| std::ptr::eq(*other, object));
        let places = object.members.iter().map(|member| member.origin.span);
        let is_shown = places.clone().any(|at| shown.contains(&at) && declared.contains_key(&at));
        let evident =
            places.filter(|place| if is_shown { shown.contains(place) } else { is_empty });
        let dropped: Vec<_> = evident.filter_map(|place| declared.get(&place)).collect();
        let Some(first) = dropped.first() else { continue };

        let keys: Vec<_> = dropped.iter().filter_map(|one| one.property.key()).collect();
        let message = format!("responses drop `{}` because of `writeOnly`", keys.join("`, `"));
        let warning = Diagnostic::warning(codes::WRITE_ONLY_RESPONSE, message);
        let diagnostic = if is_shown {
            let actions = readable(workspace, &dropped).unwrap_or_default();
            warning
                .at(first.property.place(), "a response example includes this property")
                .help_with_actions("remove `writeOnly`, unless it protects a secret", &actions)
        } else {
            // Frameworks repeat a login's request as its response, so an action could expose the
            // password.
            warning
                .at(first.property.place(), "this leaves the response with no fields")
                .help("the response probably has another schema; describe what the service sends")
        };
        let names = dropped.iter().map(|one| workspace.name_of(one.property)).collect();
        lost.push(Lost { kind: LossKind::Field, names, diagnostic });
    }
    lost
}

/// The actions that take `writeOnly` from these properties, with one for all of an object.
fn readable(workspace: &Workspace, dropped: &[&WriteOnly<'_>]) -> Option<Vec<Action>> {
    let mut selectors: BTreeMap<_, Vec<String>> = BTreeMap::new();
    for WriteOnly { property, is_own } in dropped {
        let parent = overlay::target(workspace, property.parent()?).filter(|_| *is_own)?;
        selectors.entry(parent).or_default().push(overlay::quoted(property.key()?));
    }
    let paths =
        selectors.iter().map(|(parent, names)| parent.join(&format!("[{}]", names.join(", "))));
    Some(paths.map(|path| path.update("{ writeOnly: false }")).collect())
}

/// The positions of the `writeOnly` properties that examples of responses have. The example of a
/// component is no evidence, since it may show a request.
fn shown_by_examples(schemas: &Schemas<'_>) -> HashSet<Span> {
    // A resolver reports a broken reference only once, which must not be here.
    let resolver = Resolver::new(schemas.reader.resolver.workspace(), schemas.reader.version);
    let mut shown = HashSet::new();
    for (schema, ty) in &schemas.declarations.responses {
        let owners = schema.parent().into_iter().chain([*schema]);
        for example in owners.flat_map(|owner| examples(&resolver, owner)) {
            find_write_only(&schemas.types, vec![ty], &example, &mut shown);
        }
    }
    shown
}

/// The examples of a media type or a schema. Some documents have them as JSON in a string.
fn examples<'a>(resolver: &Resolver<'a>, owner: Node<'a>) -> Vec<Literal> {
    let several = owner.get("examples").into_iter();
    let named = several.clone().flat_map(Node::members).filter_map(|entry| {
        let example = resolver.follow_silently(entry.value, Position::Object)?;
        example.node.get("value").or_else(|| example.node.get("dataValue"))
    });
    let parsed = |example: Node<'a>| {
        let mut sources = Sources::default();
        let id = sources.add("example", example.as_str()?);
        let document = parse(id, sources.get(id), Format::Json, &mut Diagnostics::default())?;
        Some(literal(document.root()))
    };
    let all = named.chain(several.flat_map(Node::items)).chain(owner.get("example"));
    all.map(|example| parsed(example).unwrap_or_else(|| literal(example))).collect()
}

/// Adds the properties of a value that are `writeOnly` in each struct that declares them.
fn find_write_only(
    types: &Types,
    candidates: Vec<&Type>,
    value: &Literal,
    found: &mut HashSet<Span>,
) {
    let holders = Holders::of_types(types, candidates);
    match value {
        Literal::Array(items) => {
            for item in items {
                find_write_only(types, holders.items(None), item, found);
            }
        }
        Literal::Object(properties) => {
            for (name, value) in properties.iter().filter(|(_, value)| *value != Literal::Null) {
                let members: Vec<_> =
                    holders.members().filter(|one| one.name.wire == *name).collect();
                if members.iter().copied().all(is_write_only) {
                    found.extend(members.iter().map(|member| member.origin.span));
                }
                let mut inner: Vec<_> = members.iter().map(|member| &member.ty).collect();
                if inner.is_empty() {
                    inner = holders.further_values();
                }
                find_write_only(types, inner, value, found);
            }
        }
        _ => {}
    }
}

/// The structs that responses can have, some of them several times. Unlike the direction of a
/// type, this excludes what is inside a `writeOnly` property.
fn received_structs<'t>(schemas: &'t Schemas<'_>) -> Vec<(&'t Object, &'t Origin)> {
    let roots = schemas.roots.iter().filter(|(_, direction)| direction.response);
    let mut waiting: Vec<&Type> = roots.map(|(ty, _)| ty).collect();
    let mut visited = HashSet::new();
    let mut found = Vec::new();
    while !waiting.is_empty() {
        let holders = Holders::of_types(&schemas.types, waiting);
        found.extend(&holders.structs);

        let members = holders.members().filter(|one| !is_write_only(one));
        waiting = [holders.items(None), holders.further_values()].concat();
        waiting.extend(members.map(|member| &member.ty));
        waiting.retain(|ty| visited.insert(std::ptr::from_ref(*ty)));
    }
    found
}

fn is_write_only(member: &Member) -> bool {
    matches!(member.one_way, Some(OneWay::WriteOnly { .. }))
}
