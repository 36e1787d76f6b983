//! Choices of the user for which no code can be generated.

use counterpart_diagnostic::nearest_name;
use counterpart_model::references::with_holders;
use counterpart_model::{
    Aggregate, Content, Contract, GateId, Name, Node, Operation, OwnType, Shape, Type, TypeId,
    Types, UnionVariant,
};

use super::schemas::{annotated, deriving, named};
use super::{Own, needs_view, with_choices};
use crate::options::Options;

/// A message for each of the user's types and derives whose schema the contract lacks.
pub fn unknown_choices(contract: &Contract, options: &Options) -> Vec<String> {
    let types = &contract.types;
    let schemas = types.iter().filter(|(_, definition)| definition.has_name());
    let schemas: Vec<&str> = schemas.map(|(_, definition)| definition.name.wire.as_str()).collect();
    let unknown = |name: &str| {
        let nearest = nearest_name(name, schemas.iter().copied());
        let hint = nearest.map_or_default(|found| format!("; did you mean `{found}`?"));
        format!("the generated code has no schema `{name}`{hint}")
    };

    let chosen = with_choices(contract, options);
    let replaced = options.schema_types.keys().filter(|name| named(types, name).is_empty());
    let derived =
        annotated(options).into_iter().filter(|name| deriving(&chosen.types, name).is_empty());
    replaced.chain(derived).map(|name| unknown(name)).collect()
}

/// A message for each of the user's types and derives that the contract has no place for. If there
/// is one, the files of [`emit`](crate::emit) lack a choice or do not
/// compile.
pub fn refused_choices(contract: &Contract, options: &Options) -> Vec<String> {
    let types = &contract.types;
    let chosen = with_choices(contract, options);
    let mut messages = unknown_choices(contract, options);
    for name in options.schema_types.keys() {
        let ids = named(types, name);
        let reason = ids.iter().find_map(|id| irreplaceable(types, *id));
        messages.extend(
            reason.map(|reason| format!("the `{name}` schema cannot use a custom type: {reason}")),
        );
    }
    for name in annotated(options) {
        let ids = deriving(&chosen.types, name);
        if ids.iter().any(|id| !is_declared(&chosen.types, *id)) {
            messages.push(format!(
                "the schema `{name}` is an alias of another type, so it cannot have derives or \
                 attributes"
            ));
        }
    }
    for operation in chosen.all_operations() {
        messages.extend(unsupported_use(&chosen, operation).map(|place| {
            let name = &operation.names.wire;
            format!(
                "{place} in `{name}` cannot use a custom type; change the format or schema \
                 there with an overlay"
            )
        }));
    }
    messages
}

/// Returns true for a struct or an enum of generated code.
fn is_declared(types: &Types, id: TypeId) -> bool {
    !crate::types::is_alias(types.get(id))
        && Own::of(types, &Type::Named(id)).is_none()
        && !is_checker(types, id)
}

fn is_checker(types: &Types, id: TypeId) -> bool {
    types.iter().any(|(_, other)| {
        other.choices.own.is_some() && other.shape == Shape::Alias(Type::Named(id))
    })
}

fn irreplaceable(types: &Types, id: TypeId) -> Option<String> {
    if types.request_types().contains_key(&id) {
        return Some(
            "with `readOnly` or `writeOnly`, it has different types in requests and responses"
                .to_owned(),
        );
    }
    // A custom type is converted from the JSON that the caller sent.
    let requests = || types.iter().filter(|(_, one)| one.direction.request);
    let hiding = requests().filter(|(_, one)| one.hides_read_only()).map(|(id, _)| id);
    if with_holders(hiding.collect(), requests()).contains(&id) {
        return Some("it would let callers set its `readOnly` properties".to_owned());
    }
    let is_it = |variant: &UnionVariant| aliases(types, &variant.ty).any(|found| found == id);
    let is_parent =
        |shape: &Shape| matches!(shape, Shape::Tagged(union) if union.variants.iter().any(is_it));
    let (_, parent) = types.iter().find(|(_, definition)| is_parent(&definition.shape))?;
    Some(format!(
        "it is a variant of `{}`, which has a discriminator; use a custom type for the whole union",
        parent.name.rust
    ))
}

/// The definition that a type refers to, and those that it is an alias of.
fn aliases<'t>(types: &'t Types, ty: &Type) -> impl Iterator<Item = TypeId> + use<'t> {
    std::iter::successors(ty.definition_id(), move |id| match &types.get(*id).shape {
        Shape::Alias(target) => target.definition_id(),
        _ => None,
    })
}

/// The runtime encodes these values by itself, or generated code looks into them.
fn unsupported_use(contract: &Contract, operation: &Operation) -> Option<&'static str> {
    let types = &contract.types;
    let policy = &operation.policy;
    let is_own = |ty: &Type| needs_view(types, ty);
    let mut streams_own = false;
    contract.visit_operation(operation, &mut |node| {
        if let Node::Media(media) = node
            && let Content::EventStream(item) | Content::JsonLines(item) = &media.content
        {
            // The runtime can encode its own decimals.
            streams_own |= is_own(item) && !has_only_decimals(types, item);
        }
    });
    let gate = policy
        .gate
        .as_ref()
        .and_then(|gate| if let GateId::Path(name) = &gate.id { Some(name) } else { None });
    let aggregate = policy.event.as_ref().and_then(|event| match &event.aggregate {
        Aggregate::Path(name) => Some(name),
        _ => None,
    });
    let mut ids =
        operation.parameters.iter().filter(|one| [gate, aggregate].contains(&Some(&one.name.wire)));
    let mut bodies =
        operation.request_media().iter().filter_map(|media| media.content.single_type());
    let places = [
        ("the stream items", streams_own),
        ("the path ID that `x-counterpart` refers to", ids.any(|parameter| is_own(&parameter.ty))),
        ("the event", policy.event.as_ref().is_some_and(|event| is_own(&event.ty))),
        ("the body with deferred constraints", policy.defer_constraints && bodies.any(is_own)),
        ("the page, its cursor or its row IDs", has_own_page(types, operation)),
        ("the long-running work's ID or state", has_own_work(contract, operation)),
    ];
    places.into_iter().find_map(|(place, is_used)| is_used.then_some(place))
}

fn has_only_decimals(types: &Types, ty: &Type) -> bool {
    match types.behind(ty) {
        Type::Array(array) => array.items.own() == Some(&OwnType::decimal()),
        other => other.own() == Some(&OwnType::decimal()),
    }
}

fn has_own_page(types: &Types, operation: &Operation) -> bool {
    let page = operation.policy.page.as_ref();
    let rows = operation.policy.rows.as_ref();
    let Some(items) = page.map(|page| &page.items).or(rows.map(|rows| &rows.items)) else {
        return false;
    };
    let has_own_rows = |list: &Type| match (target(types, list), rows) {
        (Type::Array(array), Some(rows)) => has_own_property(types, &array.items, &rows.id),
        _ => false,
    };
    let is_own = |ty: &Type| Own::of(types, ty).is_some();
    let is_own_list = |list: &Type| is_own(list) || has_own_rows(list);
    page.is_some_and(|page| needs_view(types, &page.cursor.position))
        || responses(operation)
            .any(|body| is_own(body) || property(types, body, items).is_some_and(is_own_list))
}

fn has_own_work(contract: &Contract, operation: &Operation) -> bool {
    let types = &contract.types;
    let Some(work) = &operation.policy.long_running else { return false };
    let Some(poll) = contract.operations.get(work.poll) else { return false };
    responses(operation).any(|body| has_own_property(types, body, &work.id))
        || responses(poll).any(|body| has_own_property(types, body, &work.running_field))
        || poll
            .parameters
            .iter()
            .any(|one| one.name == work.poll_parameter && needs_view(types, &one.ty))
}

/// Returns true if an object is a type of the user, or if a property is one or wraps one.
fn has_own_property(types: &Types, object: &Type, name: &Name) -> bool {
    let is_own = |ty: &Type| needs_view(types, ty) || needs_view(types, target(types, ty));
    Own::of(types, object).is_some() || property(types, object, name).is_some_and(is_own)
}

fn property<'t>(types: &'t Types, object: &Type, name: &Name) -> Option<&'t Type> {
    let object = types.get(aliases(types, object).last()?).shape.object()?;
    object.members.iter().find(|member| member.name == *name).map(|member| &member.ty)
}

/// The type behind aliases and a newtype.
fn target<'t>(types: &'t Types, ty: &'t Type) -> &'t Type {
    match aliases(types, ty).last().map(|id| &types.get(id).shape) {
        Some(Shape::Alias(inner) | Shape::Newtype(inner)) => inner,
        _ => ty,
    }
}

fn responses(operation: &Operation) -> impl Iterator<Item = &Type> {
    operation
        .responses
        .iter()
        .flat_map(|response| &response.media)
        .filter_map(|media| media.content.single_type())
}
