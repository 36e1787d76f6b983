//! The walker. Each function builds one kind of value, and asks the [`Policy`] for the parts.

use std::collections::HashSet;
use std::ops::RangeInclusive;

use counterpart_model::{
    Additional, Array, Literal, Map, Member, Object, Shape, Tuple, Type, TypeId, UnionVariant,
};

use super::{LONGEST, Place, Policy, Step, least, most};
use crate::json::property;
use crate::union::{set_tag, tag_property};

type Members = Vec<(String, Literal)>;

/// A value of any type.
pub fn value<'c, P: Policy<'c>>(
    policy: &mut P,
    ty: &Type,
    place: Place<'_, P::Source>,
) -> Option<Literal> {
    policy.validator().budget.step()?;
    if place.depth > P::MAX_DEPTH {
        return None;
    }
    match ty {
        Type::Null => Some(Literal::Null),
        Type::Literal(constant) => Some(constant.clone()),
        Type::Json
        | Type::Boolean
        | Type::Integer(_)
        | Type::Number(_)
        | Type::Text(_)
        | Type::Cursor(_) => policy.scalar(ty, place),
        Type::Array(array) => {
            let wanted = match place.hint {
                Some(Literal::Array(hints)) => hints.len(),
                _ => policy.item_count(array, place),
            };
            let min = least(array.min_items);
            let built =
                items(policy, array, min..=wanted.min(most(array.max_items)).max(min), place);
            built
                .filter(|built| !must_differ(array) || policy.accepts(ty, built))
                .or_else(|| policy.fallback(ty))
        }
        Type::Tuple(tuple) => {
            let wanted =
                if P::HAS_FIXED_PARTS { tuple.prefix.len().min(most(tuple.max_items)) } else { 0 };
            positions(policy, tuple, wanted.max(tuple.required), place)
        }
        Type::Map(map) => {
            let wanted = match place.hint {
                Some(Literal::Object(hints)) => hints.len(),
                _ => policy.entry_count(map, place),
            };
            let built = entries(
                policy,
                map,
                wanted.min(most(map.max_members)).max(least(map.min_members)),
                place,
            );
            Some(built).filter(|built| policy.accepts(ty, built)).or_else(|| policy.fallback(ty))
        }
        Type::Named(id) | Type::Boxed(id) => policy.definition(*id, place),
        Type::Nullable(inner) if place.hint.is_none() && policy.is_null(inner, place) => {
            Some(Literal::Null)
        }
        Type::Nullable(inner) => Some(value(policy, inner, place).unwrap_or(Literal::Null)),
    }
}

/// A value of a named type that also satisfies its assertions.
pub fn definition<'c, P: Policy<'c>>(
    policy: &mut P,
    id: TypeId,
    place: Place<'_, P::Source>,
) -> Option<Literal> {
    let definition = policy.validator().types().get(id);
    let ty = &Type::Named(id);
    let place = Place { depth: place.depth + 1, ..place };
    let has_rules = !definition.assertions.is_empty();
    let built = match &definition.shape {
        Shape::Object(object) => {
            let members = properties(policy, object, least(object.min_members), place);
            if has_rules || has_limits(object) {
                members.and_then(|members| reduced(policy, ty, object, members))
            } else {
                members.map(Literal::Object)
            }
        }
        Shape::Tagged(_) | Shape::Untagged(_) => union(policy, ty, &definition.shape, place),
        Shape::Enum(values) => {
            policy.listed(values, place).filter(|built| !has_rules || policy.accepts(ty, built))
        }
        Shape::Newtype(inner) | Shape::Alias(inner) => {
            value(policy, inner, place).filter(|built| !has_rules || policy.accepts(ty, built))
        }
    };
    built.or_else(|| policy.fallback(ty))
}

/// The element of a list that the policy chooses.
pub fn chosen<'c, 'l, P: Policy<'c>, T>(
    policy: &mut P,
    list: &'l [T],
    place: Place<'_, P::Source>,
) -> Option<&'l T> {
    if list.is_empty() { None } else { list.get(policy.choose(list.len(), place)) }
}

/// The properties of an object, at least `min` of them if there are so many. They may break its
/// assertions.
pub(crate) fn properties<'c, P: Policy<'c>>(
    policy: &mut P,
    object: &Object,
    min: usize,
    place: Place<'_, P::Source>,
) -> Option<Members> {
    policy.validator().budget.scan(object.members.len());
    let pins = object.pins.iter().filter(|pin| pin.required || P::HAS_FIXED_PARTS);
    let mut members: Members = pins.map(|pin| (pin.wire.clone(), pin.value.clone())).collect();
    let mut count = members.len()
        + object.members.iter().filter(|member| policy.validator().requires(member)).count();
    let mut unwanted = Vec::new();
    for member in &object.members {
        if policy.validator().requires(member) {
            members.push(declared(policy, member, place)?);
        } else if policy.is_sent(member) && count < most(object.max_members) {
            if !is_wanted(policy, member, count, place) {
                unwanted.push(member);
            } else if let Some(built) = declared(policy, member, place) {
                members.push(built);
                count += 1;
            }
        }
    }
    members.extend(undeclared_hints(policy, object, place.hint));
    for member in unwanted {
        if members.len() < min {
            members.extend(declared(policy, member, place));
        }
    }
    if let Some(values) = undeclared_type(object).filter(|_| members.len() < min) {
        let map = Map { values: values.clone(), keys: None, min_members: None, max_members: None };
        add_entries(policy, &map, &mut members, min, &|name| object.declares(name), place);
    }
    Some(members)
}

/// With a hint, an object has the optional properties of that hint.
fn is_wanted<'c, P: Policy<'c>>(
    policy: &mut P,
    member: &Member,
    count: usize,
    place: Place<'_, P::Source>,
) -> bool {
    match place.hint {
        Some(hints @ Literal::Object(_)) => {
            property(hints, &member.name.wire).is_some_and(|hint| {
                *hint != Literal::Null || policy.validator().allows(&member.ty, hint)
            })
        }
        _ => policy.wants(
            member,
            count,
            Place { name: &member.name.wire, objects: place.objects + 1, ..place },
        ),
    }
}

fn declared<'c, P: Policy<'c>>(
    policy: &mut P,
    member: &Member,
    place: Place<'_, P::Source>,
) -> Option<(String, Literal)> {
    let name = &member.name.wire;
    let hint = place.hint.and_then(|hints| property(hints, name));
    let source = policy.source(place.source, Step::Property(member));
    Some((
        name.clone(),
        policy
            .property(member, Place { name, hint, source, objects: place.objects + 1, ..place })?,
    ))
}

/// The properties of a hint that an object allows without declaring them.
fn undeclared_hints<'c>(
    policy: &impl Policy<'c>,
    object: &Object,
    hint: Option<&Literal>,
) -> Members {
    let (Some(Literal::Object(hints)), Some(ty)) = (hint, undeclared_type(object)) else {
        return Vec::new();
    };
    hints
        .iter()
        .filter(|(name, hint)| !object.declares(name) && policy.validator().allows(ty, hint))
        .cloned()
        .collect()
}

/// The type of the properties that an object does not declare, if it allows any.
pub(crate) fn undeclared_type(object: &Object) -> Option<&Type> {
    match &object.additional {
        Additional::Closed => None,
        Additional::Ignored => Some(&Type::Json),
        Additional::Kept { values, .. } => Some(values),
    }
}

fn has_limits(object: &Object) -> bool {
    object.min_members.is_some() || object.max_members.is_some() || !object.patterns.is_empty()
}

/// The object without the optional properties that its other keywords exclude.
fn reduced<'c>(
    policy: &impl Policy<'c>,
    ty: &Type,
    object: &Object,
    members: Members,
) -> Option<Literal> {
    let valid = |members: &Members| {
        Some(Literal::Object(members.clone())).filter(|built| policy.accepts(ty, built))
    };
    if let Some(whole) = valid(&members) {
        return Some(whole);
    }
    let is_required = |name: &str| {
        let is_field = object
            .members
            .iter()
            .any(|one| one.name.wire == name && policy.validator().requires(one));
        is_field || object.pins.iter().any(|pin| pin.wire == name && pin.required)
    };
    let (mut kept, optional): (Members, Members) =
        members.into_iter().partition(|(name, _)| is_required(name));
    for member in optional {
        kept.push(member);
        if valid(&kept).is_none() {
            kept.pop();
        }
    }
    valid(&kept)
}

/// A map with this many properties, or with fewer if no more are found.
pub(crate) fn entries<'c, P: Policy<'c>>(
    policy: &mut P,
    map: &Map,
    count: usize,
    place: Place<'_, P::Source>,
) -> Literal {
    let mut members = Members::new();
    if let Some(Literal::Object(hints)) = place.hint {
        let inner = entry_place(policy, place);
        for (name, hint) in hints.iter().take(count) {
            let built = policy.value(&map.values, Place { hint: Some(hint), ..inner });
            members.extend(built.map(|built| (name.clone(), built)));
        }
    }
    add_entries(policy, map, &mut members, count, &|_| false, place);
    Literal::Object(members)
}

/// Adds properties with new names until there are `count`.
fn add_entries<'c, P: Policy<'c>>(
    policy: &mut P,
    map: &Map,
    members: &mut Members,
    count: usize,
    is_reserved: &dyn Fn(&str) -> bool,
    place: Place<'_, P::Source>,
) {
    let inner = entry_place(policy, place);
    let keys = Type::Text(map.keys.clone().unwrap_or_default());
    let mut names: HashSet<String> = members.iter().map(|(name, _)| name.clone()).collect();
    for number in 0..attempts(count) {
        if members.len() >= count {
            break;
        }
        let name = match P::KEY.filter(|_| map.keys.is_none()) {
            Some(key) if number == 0 => Some(Literal::String(key.to_owned())),
            Some(key) => Some(Literal::String(format!("{key}{number}"))),
            None => policy.scalar(&keys, Place { variation: number, ..inner }),
        };
        let Some(Literal::String(name)) = name else { break };
        if !is_reserved(&name) && names.insert(name.clone()) {
            let Some(built) = policy.value(&map.values, inner) else { break };
            members.push((name, built));
        }
    }
}

fn entry_place<'a, 'c, P: Policy<'c>>(
    policy: &P,
    place: Place<'a, P::Source>,
) -> Place<'a, P::Source> {
    let source = policy.source(place.source, Step::Entry);
    Place {
        name: "",
        depth: place.depth + 1,
        objects: place.objects + 1,
        hint: None,
        source,
        ..place
    }
}

/// The number of values that are built to get `count` different ones. None are built for a count
/// that is too large.
fn attempts(count: usize) -> usize {
    if count > LONGEST { 0 } else { 3 * count + 10 }
}

/// Builds an array with as many items as possible within this range.
pub fn items<'c, P: Policy<'c>>(
    policy: &mut P,
    array: &Array,
    count: RangeInclusive<usize>,
    place: Place<'_, P::Source>,
) -> Option<Literal> {
    let (min, max) = count.into_inner();
    let hints = if let Some(Literal::Array(hints)) = place.hint { hints.as_slice() } else { &[] };
    let inner =
        Place { depth: place.depth + 1, source: policy.source(place.source, Step::Item), ..place };
    let mut items = Vec::new();
    let mut repetitions = Vec::new();
    let mut unique_keys = HashSet::new();
    let mut identities = HashSet::new();
    for index in 0..attempts(max) {
        if items.len() == max || index >= max && items.len() >= min {
            break;
        }
        let variation =
            place.variation + if must_differ(array) || P::VARIES_ITEMS { index } else { 0 };
        let hint = hints.get(index);
        let Some(item) = policy.item(&array.items, items.len(), Place { variation, hint, ..inner })
        else {
            break;
        };
        if must_differ(array) && !unique_keys.insert(unique_key(array, &item)) {
            continue;
        }
        let is_repetition =
            P::VARIES_ITEMS && !identities.insert(policy.identity(&item)) && hint.is_none();
        if is_repetition { repetitions.push(item) } else { items.push(item) }
    }
    // A policy can run out of steps before a long array is full.
    if P::VARIES_ITEMS && !must_differ(array) && items.len() + repetitions.len() < min {
        repetitions.extend(items.iter().cycle().take(min).cloned());
    }
    items.extend(repetitions.into_iter().take(min.saturating_sub(items.len())));
    (items.len() >= min).then_some(Literal::Array(items))
}

fn must_differ(array: &Array) -> bool {
    array.unique || !array.unique_by.is_empty()
}

/// A text that is equal for items of which a unique array can have only one.
fn unique_key(array: &Array, item: &Literal) -> String {
    let parts =
        array.unique_by.iter().map(|name| property(item, name).cloned().unwrap_or(Literal::Null));
    if array.unique_by.is_empty() {
        item.sorted().to_json()
    } else {
        Literal::Array(parts.collect()).sorted().to_json()
    }
}

/// A tuple with this many items.
pub(crate) fn positions<'c, P: Policy<'c>>(
    policy: &mut P,
    tuple: &Tuple,
    count: usize,
    place: Place<'_, P::Source>,
) -> Option<Literal> {
    let source = policy.source(place.source, Step::Position);
    let inner = Place { depth: place.depth + 1, hint: None, source, ..place };
    let item = |index: usize| policy.value(tuple.prefix.get(index).or(tuple.rest.as_ref())?, inner);
    (count <= LONGEST).then_some(0..count)?.map(item).collect::<Option<_>>().map(Literal::Array)
}

/// The first variant that yields a valid value. Other validators ignore discriminators, so with
/// one, values that match no other variant are preferred.
fn union<'c, P: Policy<'c>>(
    policy: &mut P,
    ty: &Type,
    shape: &Shape,
    place: Place<'_, P::Source>,
) -> Option<Literal> {
    let tag = tag_property(shape);
    let mut order: Vec<&UnionVariant> = shape.variants().iter().collect();
    let first = policy.choose(order.len().max(1), place);
    order.rotate_left(first);
    policy.order(&mut order, tag, place);
    let mut ambiguous = None;
    for own in &order {
        let Some(built) =
            variant(policy, shape, own, place).filter(|built| policy.accepts(ty, built))
        else {
            continue;
        };
        let matches = |other: &&UnionVariant| {
            other.ty != own.ty && policy.validator().allows(&other.ty, &built)
        };
        if tag.is_none() || !order.iter().any(matches) {
            return Some(built);
        }
        ambiguous = ambiguous.or(Some(built));
    }
    if let (Some(tag), Some(_)) = (tag, &ambiguous) {
        policy.note_ambiguity(tag, place);
    }
    ambiguous
}

/// A value of one variant of a union, with its tag. It may match other variants too.
pub fn variant<'c, P: Policy<'c>>(
    policy: &mut P,
    union: &Shape,
    variant: &UnionVariant,
    place: Place<'_, P::Source>,
) -> Option<Literal> {
    let tag = chosen(policy, &variant.tags, place);
    let source = policy.source(place.source, Step::Variant);
    let mut built = policy.value(&variant.ty, Place { source, ..place })?;
    let Some((name, tag)) = tag_property(union).zip(tag) else { return Some(built) };
    let own = property(&built, name);
    if own.and_then(Literal::as_str).is_some_and(|own| variant.tags.iter().any(|tag| tag == own)) {
        return Some(built);
    }
    // Only a tagged union hides its tag from a variant that allows no such property.
    let without_tag = (own.is_none() && matches!(union, Shape::Untagged(_))).then(|| built.clone());
    set_tag(&mut built, name, tag);
    Some(without_tag.filter(|_| !policy.validator().allows(&variant.ty, &built)).unwrap_or(built))
}
