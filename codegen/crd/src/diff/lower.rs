//! Converts schemas to types of the model, for the search for examples.
//!
//! An example must be valid for the API server, which also runs rules in CEL and has other formats.
//! So the types lack each property that the validator of the model could misjudge, and no example
//! contains one.

use counterpart_diff::constraints::{Constraint, Keyword, Limit, ValueFormat};
use counterpart_model::{
    Additional, Array, Assertion, Bound, Choices, Definition, Direction, Docs, Enum, Integer,
    IntegerRepr, JsonType, Literal, Map, Member, Name, Number, Object, Origin, Presence, Shape,
    Text, Type, Types, UnionRule, UnionVariant, UntaggedUnion, Variant,
};

use super::constraints::{LIMITS, checked_format, constraints, json_type, limit, number};
use crate::schema::{Flag, Schema};

pub(super) struct Lowering {
    pub types: Types,
    /// The position of all definitions. No diagnostic refers to them.
    pub origin: Origin,
}

impl Lowering {
    pub(super) fn object_without_status(&mut self, schema: &Schema) -> Option<Type> {
        self.lower(schema, Some("status"))
    }

    /// `None` if a value of the type could be invalid in Kubernetes.
    fn lower(&mut self, schema: &Schema, omitted: Option<&str>) -> Option<Type> {
        if !is_judged_alike(schema) {
            return None;
        }
        let variant = |ty| UnionVariant {
            rust: String::new(),
            docs: Docs::default(),
            ty,
            tags: Vec::new(),
            carries_tag: false,
            requires_tag: false,
        };
        let shape = match json_type(schema) {
            _ if !schema.values.is_empty() => {
                let values = schema.values.iter().filter(|value| **value != Literal::Null).cloned();
                let variants = values.map(|value| Variant {
                    rust: String::new(),
                    value,
                    docs: Docs::default(),
                });
                return Some(self.define(
                    Shape::Enum(Enum { variants: variants.collect() }),
                    assertions(schema)?,
                ));
            }
            _ if schema.is(Flag::IntOrString) => {
                let variants = [integer(schema)?, text(schema)?].map(variant).into();
                Shape::Untagged(UntaggedUnion { rule: UnionRule::AnyOf, variants, selector: None })
            }
            Some(JsonType::Boolean) => Shape::Alias(Type::Boolean),
            Some(JsonType::Integer) => Shape::Alias(integer(schema)?),
            Some(JsonType::Number) => Shape::Alias(float(schema)),
            Some(JsonType::String) => Shape::Alias(text(schema)?),
            Some(JsonType::Array) => Shape::Alias(self.array(schema)?),
            Some(JsonType::Object) => self.object(schema, omitted)?,
            Some(JsonType::Null) | None => {
                return Some(self.define(Shape::Alias(Type::Json), assertions(schema)?));
            }
        };
        Some(self.define(shape, conditions(schema)?))
    }

    fn array(&mut self, schema: &Schema) -> Option<Type> {
        let items =
            schema.items.as_ref().map_or(Some(Type::Json), |items| self.lower(items, None))?;
        let min_items = count(schema, Keyword::MinItems);
        let max_items = count(schema, Keyword::MaxItems);
        let unique = schema.is(Flag::UniqueItems);
        Some(Type::Array(Box::new(Array {
            items,
            min_items,
            max_items,
            unique,
            unique_by: Vec::new(),
        })))
    }

    fn object(&mut self, schema: &Schema, omitted: Option<&str>) -> Option<Shape> {
        let min_members = count(schema, Keyword::MinProperties);
        let max_members = count(schema, Keyword::MaxProperties);
        let is_counted = min_members.is_some() || max_members.is_some();
        let depends_on_all = is_counted || !schema.conditions.is_empty();
        let others = match &schema.others {
            Some(others) => Some(self.lower(others, None)?),
            None => schema.is(Flag::PreservesUnknown).then_some(Type::Json),
        };
        let mut members = Vec::new();
        for (name, property) in &schema.properties {
            let is_required = schema.requires(name) && property.default.is_none();
            if omitted == Some(name) && !is_required {
                continue;
            }
            if depends_on_all && property.default.is_some() {
                return None;
            }
            let presence = if is_required { Presence::Required } else { Presence::Optional };
            match self.lower(property, None) {
                Some(ty) => members.push(self.member(name, ty, presence)),
                None if depends_on_all || is_required => return None,
                None => {}
            }
        }
        for name in schema.required.iter().filter(|name| schema.property(name).is_none()) {
            members.push(self.member(
                name,
                others.clone().unwrap_or(Type::Json),
                Presence::Required,
            ));
        }
        let additional = match others {
            Some(values) if schema.properties.is_empty() && members.is_empty() => {
                return Some(Shape::Alias(Type::Map(Box::new(Map {
                    values,
                    keys: None,
                    min_members,
                    max_members,
                }))));
            }
            Some(values) if schema.others.is_some() => {
                Additional::Kept { field: String::new(), values }
            }
            // The API server drops unknown properties before it counts.
            None if is_counted => Additional::Closed,
            _ => Additional::Ignored,
        };
        let pins = Vec::new();
        let patterns = Vec::new();
        Some(Shape::Object(Object {
            members,
            pins,
            additional,
            patterns,
            min_members,
            max_members,
        }))
    }

    fn member(&self, name: &str, ty: Type, presence: Presence) -> Member {
        let name = Name::new(name, name);
        let docs = Docs::default();
        let origin = self.origin.clone();
        Member {
            name,
            docs,
            origin,
            ty,
            presence,
            one_way: None,
            read_only: false,
            deprecated: false,
            secret: false,
            null_is_absent: false,
        }
    }

    fn define(&mut self, shape: Shape, assertions: Vec<Assertion>) -> Type {
        match shape {
            Shape::Alias(ty) if assertions.is_empty() => ty,
            shape => {
                let name = format!("Schema{}", self.types.len());
                Type::Named(self.types.add(Definition {
                    name: Name::new(&name, &name),
                    docs: Docs::default(),
                    origin: self.origin.clone(),
                    merged_pointer: None,
                    shape,
                    assertions,
                    direction: Direction { request: true, response: false },
                    choices: Choices::default(),
                    secret: false,
                }))
            }
        }
    }
}

/// Returns true if the model can validate values of this schema as Kubernetes does. It cannot for
/// rules in CEL or formats that OpenAPI lacks, for example. Nested schemas are not examined.
fn is_judged_alike(schema: &Schema) -> bool {
    let has_other_format = checked_format(schema).is_some_and(|format| {
        matches!(format, ValueFormat::Kubernetes(_)) && format.in_openapi().is_none()
    });
    let needs_keys = !schema.keys.is_empty() && count(schema, Keyword::MinItems) > Some(1);
    schema.rules.is_empty()
        && !(schema.is_cut_off
            || schema.is(Flag::EmbeddedResource)
            || has_other_format
            || needs_keys)
}

/// `None` if `multipleOf` has a fraction, or no integer is within the limits.
fn integer(schema: &Schema) -> Option<Type> {
    let range = constraints(schema).integer_range();
    let minimum = (*range.start()).max(i64::MIN.into());
    let maximum = (*range.end()).min(i64::MAX.into());
    let multiple_of = match limit(schema, Keyword::MultipleOf) {
        Some(Constraint::MultipleOf(step)) => {
            Some(u64::try_from(step.to_integer()?).ok().filter(|step| *step > 0)?)
        }
        _ => None,
    };
    let repr = if checked_format(schema) == Some(ValueFormat::Int32) {
        IntegerRepr::I32
    } else {
        IntegerRepr::I64
    };
    let integer = Integer { repr, minimum, maximum, multiple_of, quoted: false, own: None };
    (minimum <= maximum).then_some(Type::Integer(integer))
}

fn float(schema: &Schema) -> Type {
    Type::Number(Number {
        is_float: checked_format(schema) == Some(ValueFormat::Float),
        minimum: bound(schema, Keyword::Minimum),
        maximum: bound(schema, Keyword::Maximum),
        multiple_of: number(schema, Keyword::MultipleOf).map(Literal::to_json),
        ..Number::default()
    })
}

/// `None` if no length is within the limits.
fn text(schema: &Schema) -> Option<Type> {
    let min_length = count(schema, Keyword::MinLength);
    let max_length = count(schema, Keyword::MaxLength);
    let format = checked_format(schema).and_then(|format| format.in_openapi());
    let text = Text {
        format,
        min_length,
        max_length,
        patterns: Vec::from_iter(schema.pattern.clone()),
        ..Text::default()
    };
    (max_length.is_none() || min_length <= max_length).then_some(Type::Text(text))
}

fn bound(schema: &Schema, keyword: Keyword) -> Option<Bound> {
    let (Constraint::Minimum(Limit { is_exclusive, .. })
    | Constraint::Maximum(Limit { is_exclusive, .. })) = limit(schema, keyword)?
    else {
        return None;
    };
    Some(Bound::new(number(schema, keyword)?.to_json().parse().ok()?, is_exclusive))
}

fn count(schema: &Schema, keyword: Keyword) -> Option<u64> {
    match limit(schema, keyword)? {
        Constraint::MinLength(count)
        | Constraint::MaxLength(count)
        | Constraint::MinItems(count)
        | Constraint::MaxItems(count)
        | Constraint::MinProperties(count)
        | Constraint::MaxProperties(count) => Some(count),
        _ => None,
    }
}

/// All keywords of a schema, for places where a type cannot express them.
fn assertions(schema: &Schema) -> Option<Vec<Assertion>> {
    if !is_judged_alike(schema)
        || schema.properties.iter().any(|(_, property)| property.default.is_some())
    {
        return None;
    }
    let mut all = conditions(schema)?;
    all.extend(json_type(schema).map(|ty| Assertion::Types(vec![ty])));
    all.extend((!schema.values.is_empty()).then(|| Assertion::Enum(schema.values.clone())));
    all.extend(LIMITS.into_iter().filter_map(|keyword| {
        Some(match limit(schema, keyword)? {
            Constraint::Minimum(_) => Assertion::Minimum(bound(schema, keyword)?),
            Constraint::Maximum(_) => Assertion::Maximum(bound(schema, keyword)?),
            Constraint::MinLength(count) => Assertion::MinLength(count),
            Constraint::MaxLength(count) => Assertion::MaxLength(count),
            Constraint::MinItems(count) => Assertion::MinItems(count),
            Constraint::MaxItems(count) => Assertion::MaxItems(count),
            Constraint::MinProperties(count) => Assertion::MinMembers(count),
            Constraint::MaxProperties(count) => Assertion::MaxMembers(count),
            _ => Assertion::MultipleOf(number(schema, keyword)?.to_json()),
        })
    }));
    all.extend(schema.pattern.clone().map(Assertion::Pattern));
    all.extend(
        checked_format(schema).and_then(|format| format.in_openapi()).map(Assertion::Format),
    );
    all.extend(schema.is(Flag::UniqueItems).then_some(Assertion::UniqueItems));
    all.extend((!schema.required.is_empty()).then(|| Assertion::Required(schema.required.clone())));
    if let Some(items) = &schema.items {
        all.push(Assertion::Items { prefix: Vec::new(), rest: assertions(items)? });
    }
    if !schema.properties.is_empty() || schema.others.is_some() {
        let named = schema
            .properties
            .iter()
            .map(|(name, property)| Some((name.clone(), assertions(property)?)));
        let additional = schema.others.as_deref().map_or(Some(Vec::new()), assertions)?;
        all.push(Assertion::Members {
            named: named.collect::<Option<_>>()?,
            patterns: Vec::new(),
            additional,
        });
    }
    Some(all)
}

fn conditions(schema: &Schema) -> Option<Vec<Assertion>> {
    let mut all = Vec::new();
    for (keyword, schemas) in &schema.conditions {
        let lists: Vec<Vec<Assertion>> = schemas.iter().map(assertions).collect::<Option<_>>()?;
        match *keyword {
            "allOf" => all.extend(lists.concat()),
            "anyOf" => all.push(Assertion::AnyOf(lists)),
            "oneOf" => all.push(Assertion::OneOf(lists)),
            _ => all.push(Assertion::Not(lists.concat())),
        }
    }
    Some(all)
}
