//! Checks a value against a type. As in the runtime, `None` means that a violation was recorded.

use counterpart::{__private as runtime, Items, Json, JsonObject, Names, Pin, Unique, Value};
use counterpart_model::{
    Additional, Array, Bound, Definition, Enum, Integer, Literal, Map, Member, Number, Object,
    OneWay, Presence, Shape, TaggedUnion, Text, Tuple, Type, UnionRule, UnionVariant,
    UntaggedUnion, has_own_type,
};

use super::callbacks::{FIRST, with_types};
use super::rules::{DefinitionRules, size};
use crate::document::Document;
use crate::statics::{self, pattern};

tokio::task_local! {
    /// Set while a parameter is checked, also for the callbacks that check its parts.
    static IN_PARAMETER: ();
}

#[derive(Clone, Copy)]
pub(super) struct Checker<'d>(pub(super) &'d Document);

impl Checker<'_> {
    /// Like [`value`](Self::value), but `readOnly` properties count too.
    pub(super) fn parameter(self, ty: &Type, value: Value<'_>) -> Option<()> {
        IN_PARAMETER.sync_scope((), || self.value(ty, value))
    }

    /// `ty` may be a copy; definitions are always those of the document.
    pub(super) fn value(self, ty: &Type, value: Value<'_>) -> Option<()> {
        match ty {
            Type::Json => value.value::<Json>().map(drop),
            Type::Null => value.value(),
            Type::Boolean => value.boolean().map(drop),
            Type::Integer(limits) if limits.quoted => {
                quoted(Type::Integer(Integer { quoted: false, ..limits.clone() }), value)
            }
            Type::Number(limits) if limits.quoted => {
                quoted(Type::Number(Number { quoted: false, ..limits.clone() }), value)
            }
            Type::Integer(limits) => integer(limits, value),
            Type::Number(limits) => number(limits, value),
            Type::Text(limits) => string(limits, value),
            Type::Cursor(cursor) => string(&cursor.text, value),
            Type::Literal(literal) => value.literal_enum(&[&literal.to_json()], &[()]),
            Type::Array(limits) => array(limits, value),
            Type::Tuple(tuple) => self.tuple(tuple, value),
            Type::Map(limits) => map(limits, value),
            Type::Named(id) | Type::Boxed(id) => {
                self.definition(self.0.contract.types.get(*id), value)
            }
            Type::Nullable(_) if value.is_null() => Some(()),
            Type::Nullable(inner) => self.value(inner, value),
        }
    }

    fn definition(self, definition: &Definition, value: Value<'_>) -> Option<()> {
        let _level = value.descend()?;
        let derived =
            self.0.rules.of(definition, || DefinitionRules::of(definition, &self.0.contract.types));
        match &definition.shape {
            Shape::Object(object) => self.object(object, value),
            Shape::Enum(values) => enumeration(values, value),
            Shape::Tagged(union) => self.tagged(union, value),
            Shape::Untagged(union) => self.untagged(union, &derived, value),
            Shape::Newtype(ty) | Shape::Alias(ty) => self.value(ty, value),
        }?;
        (derived.rules.is_empty() || with_types(derived.types, || value.assert(derived.rules)))
            .then_some(())
    }

    fn object(self, object: &Object, value: Value<'_>) -> Option<()> {
        let mut members = value.object();
        for pinned in object.pins.iter().filter(|pin| pin.required) {
            members.pinned(statics::text(&pinned.wire), pin(&pinned.value)).then_some(())?;
        }
        members.count(
            size(object.min_members.unwrap_or(0)),
            object.max_members.map_or(usize::MAX, size),
        );
        for member in &object.members {
            let name = statics::text(&member.name.wire);
            if member.read_only && IN_PARAMETER.try_with(|()| ()).is_err() {
                members.skip(name);
            } else if let Some(found) =
                if is_required(member) { members.require(name) } else { members.find(name) }
            {
                self.value(&member.ty, found);
            }
        }
        if let Additional::Kept { values, .. } = &object.additional {
            with_types([values.clone()], || members.rest_with(FIRST));
        }
        // With `patternProperties`, the rules of the definition find unknown properties.
        let is_closed = object.additional == Additional::Closed && object.patterns.is_empty();
        if is_closed { members.closed() } else { members.open() }.then_some(())
    }

    fn tuple(self, tuple: &Tuple, value: Value<'_>) -> Option<()> {
        let mut items = value.tuple();
        for (index, ty) in tuple.prefix.iter().enumerate() {
            if let Some(item) =
                if index < tuple.required { items.required() } else { items.optional() }
            {
                self.value(ty, item);
            }
        }
        let Some(rest) = &tuple.rest else { return items.closed().then_some(()) };
        with_types([rest.clone()], || items.rest_with(FIRST));
        items.open().then_some(())
    }

    fn tagged(self, union: &TaggedUnion, value: Value<'_>) -> Option<()> {
        let name = statics::text(&union.tag);
        let Some(tag) = value.tag_if(name)? else {
            let variants = VariantChecks { checker: self, variants: &union.variants };
            return value.lacking_tag(name, runtime::SchemaId::of(union), &variants);
        };
        match union.variants.iter().find(|variant| variant.tags.iter().any(|own| *own == tag)) {
            Some(variant) if variant.carries_tag => self.value(&variant.ty, value),
            Some(variant) => with_types([variant.ty.clone()], || value.without_tag(name, FIRST)),
            None => {
                let tags = union.variants.iter().flat_map(|variant| &variant.tags);
                value.unknown_tag(name, &tags.map(String::as_str).collect::<Vec<_>>())
            }
        }
    }

    fn untagged(
        self,
        union: &UntaggedUnion,
        derived: &DefinitionRules,
        value: Value<'_>,
    ) -> Option<()> {
        let rule = match union.rule {
            UnionRule::OneOf => runtime::UnionRule::OneOf,
            UnionRule::AnyOf => runtime::UnionRule::AnyOf,
        };
        let variants = VariantChecks { checker: self, variants: &union.variants };
        let by_trying = || value.untagged(runtime::SchemaId::of(union), rule, &variants);
        match derived.selector {
            Some(selector) => value.selected_or(selector, &variants, by_trying),
            None => by_trying(),
        }
    }
}

struct VariantChecks<'d> {
    checker: Checker<'d>,
    variants: &'d [UnionVariant],
}

impl<'t> runtime::Variants<'t, ()> for VariantChecks<'_> {
    fn count(&self) -> usize {
        self.variants.len()
    }

    fn read(&self, index: usize, value: Value<'t>) -> Option<()> {
        self.checker.value(&self.variants.get(index)?.ty, value)
    }
}

fn is_required(member: &Member) -> bool {
    match member.one_way {
        None => member.presence == Presence::Required,
        Some(OneWay::ReadOnly) => false,
        Some(OneWay::WriteOnly { required }) => required,
    }
}

fn pin(value: &Literal) -> Pin {
    let json = || Pin::Json(statics::text(&value.to_json()));
    match value {
        Literal::Null => Pin::Null,
        Literal::Boolean(value) => Pin::Boolean(*value),
        Literal::Integer(value) => i64::try_from(*value).map_or_else(|_| json(), Pin::Integer),
        Literal::String(text) => Pin::Text(statics::text(text)),
        Literal::Number(_) | Literal::Array(_) | Literal::Object(_) => json(),
    }
}

fn enumeration(values: &Enum, value: Value<'_>) -> Option<()> {
    let literals = values.variants.iter().map(|variant| &variant.value);
    let units = vec![(); values.variants.len()];
    if let Some(names) = literals.clone().map(Literal::as_str).collect::<Option<Vec<_>>>() {
        return value.string_enum(&names, &units);
    }
    let integer = |literal: &Literal| {
        if let Literal::Integer(number) = literal { i64::try_from(*number).ok() } else { None }
    };
    if let Some(numbers) = literals.clone().map(integer).collect::<Option<Vec<_>>>() {
        return value.integer_enum(&numbers, &units);
    }
    let texts: Vec<String> = literals.map(Literal::to_json).collect();
    value.literal_enum(&texts.iter().map(String::as_str).collect::<Vec<_>>(), &units)
}

fn quoted(number: Type, value: Value<'_>) -> Option<()> {
    with_types([number], || value.quoted(FIRST))
}

fn integer(limits: &Integer, value: Value<'_>) -> Option<()> {
    let factor = limits.multiple_of.unwrap_or(1);
    if let (Ok(minimum), Ok(maximum)) =
        (i64::try_from(limits.minimum), i64::try_from(limits.maximum))
    {
        return value
            .i64_multiple(minimum, maximum, i64::try_from(factor).unwrap_or(i64::MAX))
            .map(drop);
    }
    let minimum = limits.minimum.try_into().unwrap_or(0);
    let maximum = limits.maximum.try_into().unwrap_or(u64::MAX);
    value.u64_multiple(minimum, maximum, factor).map(drop)
}

fn number(limits: &Number, value: Value<'_>) -> Option<()> {
    let multiple_of = limits.multiple_of.as_deref().map(statics::text);
    let mut number = counterpart::Number { multiple_of, ..counterpart::Number::ANY };
    if limits.has_long_limit() && !limits.single {
        let (minimum, maximum) = (exact(limits.minimum.as_ref()), exact(limits.maximum.as_ref()));
        return value.exact_between(minimum, maximum, &number);
    }

    match limits.minimum {
        Some(Bound { value, exclusive: true, .. }) => number.exclusive_minimum = value,
        Some(Bound { value, exclusive: false, .. }) => number.minimum = value,
        None => {}
    }
    match limits.maximum {
        Some(Bound { value, exclusive: true, .. }) => number.exclusive_maximum = value,
        Some(Bound { value, exclusive: false, .. }) => number.maximum = value,
        None => {}
    }
    if limits.single {
        value.f32_where(&number).map(drop)
    } else {
        value.f64_where(&number).map(drop)
    }
}

fn exact(bound: Option<&Bound>) -> std::ops::Bound<&'static str> {
    match bound {
        Some(bound) if bound.exclusive => {
            std::ops::Bound::Excluded(statics::text(&bound.to_json()))
        }
        Some(bound) => std::ops::Bound::Included(statics::text(&bound.to_json())),
        None => std::ops::Bound::Unbounded,
    }
}

fn string(limits: &Text, value: Value<'_>) -> Option<()> {
    // A format with a Rust type is only checked if all other limits hold.
    let typed = limits.format.filter(|format| has_own_type(*format));
    value.text_where(&counterpart::Text {
        format: limits.format.filter(|_| typed.is_none()),
        ..text(limits)
    })?;
    let any = counterpart::Text { trim: limits.trim, ..counterpart::Text::ANY };
    for further in limits.patterns.iter().skip(1) {
        value.text_where(&counterpart::Text { pattern: Some(pattern(further)), ..any })?;
    }
    value.text_where(&counterpart::Text { format: typed, ..counterpart::Text::ANY }).map(drop)
}

/// The limits of a string, with the first of its patterns.
fn text(limits: &Text) -> counterpart::Text {
    counterpart::Text {
        min: size(limits.min_length.unwrap_or(0)),
        max: limits.max_length.map_or(usize::MAX, size),
        pattern: limits.patterns.first().map(pattern),
        format: limits.format,
        trim: limits.trim,
    }
}

fn array(array: &Array, value: Value<'_>) -> Option<()> {
    let unique = match (array.unique, array.unique_by.as_slice()) {
        (false, []) => Unique::Nothing,
        (true, []) => Unique::Items,
        (_, names) => Unique::By(statics::texts(names)),
    };
    let items = Items {
        min: size(array.min_items.unwrap_or(0)),
        max: array.max_items.map_or(usize::MAX, size),
        unique,
    };
    with_types([array.items.clone()], || value.array_where(&items, FIRST)).map(drop)
}

fn map(map: &Map, value: Value<'_>) -> Option<()> {
    if let Map { values: Type::Json, keys: None, min_members: None, max_members: None } = map {
        return value.value::<JsonObject>().map(drop);
    }
    let keys = map.keys.as_ref().map_or(counterpart::Text::ANY, text);
    let min = size(map.min_members.unwrap_or(0));
    let max = map.max_members.map_or(usize::MAX, size);
    with_types([map.values.clone()], || {
        value.map_where(&Names { min, max, text: &keys, patterns: &[] }, FIRST)
    })
    .map(drop)
}
