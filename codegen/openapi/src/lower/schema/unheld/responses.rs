//! Finds the types of responses that follow the document, but evidently not the service: those
//! that drop a `writeOnly` property which it sends, and those that require `@odata.type`.

use super::Lost;
use super::holder::Holders;
use crate::lower::overlay;
use crate::lower::schema::{Schemas, literal};
use counterpart_diagnostic::{
    Diagnostic, Diagnostics, LossKind, Sources, Span, codes::lower as codes,
};
use counterpart_document::load::{Format, Node, Workspace, parse};
use counterpart_document::resolve::{Position, Resolver};
use counterpart_model::{
    Additional, Definition, Direction, Literal, Member, Object, OneWay, Origin, Presence, Shape,
    Type, Types,
};
use std::collections::{BTreeMap, HashSet};

const ODATA_TYPE: &str = "@odata.type";

/// Structs by their position and pointer.
type Structs<'t> = BTreeMap<(Span, &'t str), (&'t Object, &'t Origin)>;

pub(super) fn compare(schemas: &Schemas<'_>) -> Vec<Lost> {
    let mut lost = write_only(schemas);
    // `check` has only this option of a tolerant client.
    if schemas.reader.reconciles_properties {
        lost.extend(odata_type(schemas));
    }
    lost
}

fn odata_type(schemas: &Schemas<'_>) -> Option<Lost> {
    let requires = |object: &Object| {
        let mut required = object.members.iter().filter(|one| one.presence == Presence::Required);
        // A tolerant client reads a missing value as `null`.
        required.any(|one| one.name.wire == ODATA_TYPE && !matches!(one.ty, Type::Nullable(_)))
            || object.pins.iter().any(|pin| pin.required && pin.wire == ODATA_TYPE)
    };
    // Most documents can do without the search for the types of responses.
    let mut shapes = schemas.types.iter().map(|(_, definition)| &definition.shape);
    shapes.find(|shape| matches!(shape, Shape::Object(object) if requires(object)))?;

    let workspace = schemas.reader.resolver.workspace();
    let received = structs(schemas, |direction| direction.response).into_values();
    let requiring = received.filter(|(object, _)| requires(object));
    let nodes: Vec<_> = requiring.filter_map(|(_, at)| overlay::node_at(workspace, at)).collect();
    let is_in_root = nodes.iter().all(|node| node.source() == workspace.root().source());
    let action =
        is_in_root.then(|| overlay::remove_at(&format!("$..required[?@ == '{ODATA_TYPE}']")));

    let message = format!("`{ODATA_TYPE}` is required, but OData services usually omit it");
    let diagnostic = Diagnostic::warning(codes::ODATA_TYPE, message)
        .at(nodes.first()?.place(), "a response without it cannot be read")
        .help_with_actions("remove it from each `required`", action.as_slice());
    let names = nodes.iter().map(|node| workspace.name_of(*node)).collect();
    Some(Lost { kind: LossKind::Values, names, diagnostic })
}

fn write_only(schemas: &Schemas<'_>) -> Vec<Lost> {
    if schemas.declarations.write_only.is_empty() {
        return Vec::new();
    }
    let received = structs(schemas, |direction| direction.response);
    let shown = shown_by_examples(schemas, &received);

    let mut lost = Vec::new();
    for (_, Definition { shape, origin, .. }) in schemas.types.iter() {
        let Shape::Object(object) = shape else { continue };
        let is_empty = received.contains_key(&(origin.span, origin.pointer.as_str()))
            && object.members.iter().all(is_write_only)
            && object.pins.is_empty()
            && !matches!(object.additional, Additional::Kept { .. });
        let dropped = object.members.iter().filter(|member| {
            is_write_only(member)
                && schemas.declarations.write_only.contains_key(&member.origin.span)
                && (is_empty || shown.contains(&member.origin.span))
        });
        let evidence =
            if is_empty { "no field remains" } else { "an example of a response has it" };
        lost.extend(dropped_properties(schemas, &dropped.collect::<Vec<_>>(), evidence));
    }
    lost
}

/// The loss of these properties of one struct, if there are any.
fn dropped_properties(schemas: &Schemas<'_>, members: &[&Member], evidence: &str) -> Option<Lost> {
    let place = members.first()?.origin.span;
    let workspace = schemas.reader.resolver.workspace();
    let marked =
        members.iter().filter_map(|one| schemas.declarations.write_only.get(&one.origin.span));
    let actions = readable(workspace, marked.flatten().copied()).unwrap_or_default();

    let quoted: Vec<_> = members.iter().map(|member| format!("`{}`", member.name.wire)).collect();
    let message = format!("responses drop {} because of `writeOnly`", quoted.join(", "));
    let diagnostic = Diagnostic::warning(codes::WRITE_ONLY_RESPONSE, message)
        .at(place, evidence)
        .help_with_actions("unless it guards a secret, remove `writeOnly`", &actions);
    let nodes = members.iter().filter_map(|member| overlay::node_at(workspace, &member.origin));
    let names = nodes.map(|node| workspace.name_of(node)).collect();
    Some(Lost { kind: LossKind::Field, names, diagnostic })
}

/// The actions that take `writeOnly` from these schemas, with one for all entries of an object.
fn readable<'a>(
    workspace: &Workspace,
    marked: impl Iterator<Item = Node<'a>>,
) -> Option<Vec<String>> {
    let mut selectors: BTreeMap<String, Vec<String>> = BTreeMap::new();
    for schema in marked {
        let parent = schema.parent()?;
        let selector = schema.key().map_or("?@.writeOnly".to_owned(), overlay::quoted);
        selectors.entry(overlay::target(workspace, parent)?).or_default().push(selector);
    }
    let paths = selectors.iter().map(|(parent, names)| format!("{parent}[{}]", names.join(", ")));
    Some(paths.map(|path| overlay::update_at(&path, "{ writeOnly: false }")).collect())
}

/// The positions of the `writeOnly` properties that examples of responses have.
fn shown_by_examples<'a>(schemas: &Schemas<'a>, received: &Structs<'_>) -> HashSet<Span> {
    let workspace = schemas.reader.resolver.workspace();
    // A resolver reports a broken reference only once, which must not be here.
    let resolver = Resolver::new(workspace, schemas.reader.version);
    let mut shown = HashSet::new();
    let mut search = |owner: Option<Node<'a>>, holders: &Holders<'_>| {
        for example in owner.into_iter().flat_map(|owner| examples(&resolver, owner)) {
            find_write_only(&schemas.types, holders, &example, &mut shown);
        }
    };

    for (schema, ty) in &schemas.declarations.responses {
        let holders = Holders::of_types(&schemas.types, vec![ty]);
        search(schema.parent(), &holders);
        search(Some(*schema), &holders);
    }
    // The example of a schema that requests use too may show a request.
    let sent = structs(schemas, |direction| direction.request);
    for (_, &(object, origin)) in received.iter().filter(|(key, _)| !sent.contains_key(*key)) {
        let holders = Holders { structs: vec![(object, origin)], ..Holders::default() };
        search(overlay::node_at(workspace, origin), &holders);
    }
    shown
}

/// The examples of a media type or a schema. Some documents have them as JSON in a string.
fn examples<'a>(resolver: &Resolver<'a>, owner: Node<'a>) -> Vec<Literal> {
    let several = owner.get("examples").into_iter();
    let named = several.clone().flat_map(Node::members).filter_map(|entry| {
        let example =
            resolver.follow(entry.value, Position::Object, &mut Diagnostics::default())?;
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
    holders: &Holders<'_>,
    value: &Literal,
    found: &mut HashSet<Span>,
) {
    match value {
        Literal::Array(items) => {
            let holders = Holders::of_types(types, holders.items(None));
            items.iter().for_each(|item| find_write_only(types, &holders, item, found));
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
                find_write_only(types, &Holders::of_types(types, inner), value, found);
            }
        }
        _ => {}
    }
}

/// The structs that the messages of one direction can have.
fn structs<'t>(schemas: &'t Schemas<'_>, is_wanted: fn(Direction) -> bool) -> Structs<'t> {
    let roots = schemas.roots.iter().filter(|(_, direction)| is_wanted(*direction));
    let has_write_only = is_wanted(Direction { request: true, response: false });
    let mut waiting: Vec<&Type> = roots.map(|(ty, _)| ty).collect();
    let mut visited = HashSet::new();
    let mut found = Structs::new();
    while !waiting.is_empty() {
        let holders = Holders::of_types(&schemas.types, waiting);
        found.extend(
            holders
                .structs
                .iter()
                .map(|&(object, at)| ((at.span, at.pointer.as_str()), (object, at))),
        );

        let members = holders.members().filter(|one| has_write_only || !is_write_only(one));
        waiting = [holders.items(None), holders.further_values()].concat();
        waiting.extend(members.map(|member| &member.ty));
        waiting.retain(|ty| visited.insert(std::ptr::from_ref(*ty)));
    }
    found
}

fn is_write_only(member: &Member) -> bool {
    matches!(member.one_way, Some(OneWay::WriteOnly { .. }))
}
