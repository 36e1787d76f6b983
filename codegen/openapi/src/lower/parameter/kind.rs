//! The kind of a parameter's type, which says how its text becomes JSON before the type validates
//! it.

use super::super::schema::Schemas;
use super::either::{Alternatives, either};
use super::style::BRACKETS;
use counterpart_model::{
    Additional, Format, Kind, Literal, Object, ParameterStyle, Shape, Type, UnionVariant,
};

/// Maximum depth of nested types.
const DEPTH: usize = 48;

/// Maximum number of types in one kind.
const SIZE: usize = 10_000;

/// Maximum number of types in the kind of a JSON value that has none as a parameter. Types that
/// refer to each other have exponentially many paths, and each becomes generated code.
const PARTIAL_SIZE: usize = 1_000;

/// The reason why a type cannot be used for a parameter, for messages.
pub(in super::super) type Why = &'static str;

const ENDLESS: Why = "its type is recursive or too deeply nested";
const TOO_LARGE: Why = "its type is too complex";
pub(super) const PINNED: Why = "its type contains a constant array or object";

/// What remains of both limits.
struct Left {
    depth: usize,
    size: usize,
    /// Set for [`json_kind`].
    nesting: Option<Nesting>,
    /// Set for [`input_kind`].
    ignores_null: bool,
}

/// The values that enclose the current one.
struct Nesting {
    /// The outermost comes first.
    types: Vec<Type>,
    /// The number of levels below which values are guessed.
    levels: usize,
}

/// The kind of a type.
///
/// The text of a parameter with a union type can be one value, a list or an object, depending on
/// how it is written. Of several plain variants the first one is used that accepts the text. Lists
/// and objects are combined, and validation decides between them as it does for JSON.
pub(in super::super) fn kind(schemas: &Schemas<'_>, ty: &Type) -> Result<Kind, Why> {
    of(schemas, ty, &mut Left::new())
}

/// The kind of a form's field in a request. A browser can't submit `null`, so a nullable number or
/// boolean is read like any other, and an empty input is absent.
pub(in super::super) fn input_kind(schemas: &Schemas<'_>, ty: &Type) -> Result<Kind, Why> {
    of(schemas, ty, &mut Left { ignores_null: true, ..Left::new() })
}

/// The kind of a value that is described as JSON, for callers that send it with brackets.
///
/// Every type has one. Where it recurs, the kind refers to an enclosing one. Only those values are
/// guessed that have no kind of their own, and the deepest ones of a very large type.
pub(in super::super) fn json_kind(schemas: &Schemas<'_>, ty: &Type) -> Kind {
    let down_to = |levels| {
        let nesting = Some(Nesting { types: Vec::new(), levels });
        of_nested(schemas, ty, &mut Left { size: PARTIAL_SIZE, nesting, ..Left::new() }).ok()
    };
    let partial = || (1..=BRACKETS).rev().find_map(down_to);
    kind(schemas, ty).ok().or_else(partial).unwrap_or(Kind::Guess)
}

/// Adds what an enumeration or a format allows to the kind of a list with commas. That tells a
/// server whether an encoded comma can be part of an item.
pub(in super::super) fn with_words(
    schemas: &Schemas<'_>,
    style: &ParameterStyle,
    ty: &Type,
    kind: Kind,
) -> Kind {
    match (style, schemas.target(ty)) {
        (ParameterStyle::Form { explode: false }, Type::Array(array)) => {
            let has_texts = kind == Kind::Array(Box::new(Kind::Text));
            if let Some(words) = words(schemas, &array.items) {
                Kind::Array(Box::new(words))
            } else if has_texts && has_no_commas(schemas, &array.items, &mut Left::new()) {
                Kind::Array(Box::new(Kind::Commaless))
            } else {
                kind
            }
        }
        (_, Type::Nullable(inner)) => with_words(schemas, style, inner, kind),
        _ => kind,
    }
}

/// Whether the type only allows strings that cannot have a comma, such as UUIDs.
fn has_no_commas(schemas: &Schemas<'_>, ty: &Type, left: &mut Left) -> bool {
    use Format::{Base64, Date, DateTime, Duration, Hostname, Ipv4, Ipv6, Time, Uuid};

    let is_word = |value: &Literal| matches!(value, Literal::String(text) if !text.contains(','));
    let judge = |left: &mut Left| match ty {
        Type::Null => true,
        Type::Literal(value) => is_word(value),
        Type::Text(text) => matches!(
            text.format,
            Some(Uuid | Date | DateTime | Time | Duration | Ipv4 | Ipv6 | Hostname | Base64)
        ),
        Type::Nullable(inner) => has_no_commas(schemas, inner, left),
        Type::Named(id) | Type::Boxed(id) => match &schemas.get(*id).shape {
            Shape::Newtype(inner) | Shape::Alias(inner) => has_no_commas(schemas, inner, left),
            Shape::Enum(values) => values.variants.iter().all(|variant| is_word(&variant.value)),
            Shape::Untagged(union) => {
                union.variants.iter().all(|variant| has_no_commas(schemas, &variant.ty, left))
            }
            Shape::Object(_) | Shape::Tagged(_) => false,
        },
        _ => false,
    };
    left.within(|left| Ok(judge(left))) == Ok(true)
}

/// The values of a type that only allows listed strings.
pub(super) fn words(schemas: &Schemas<'_>, ty: &Type) -> Option<Kind> {
    let mut alternatives = Alternatives::default();
    gather(schemas, ty, &mut Left::new(), &mut alternatives).ok()?;
    alternatives.only_words()
}

/// Returns whether it is a single value, not a list or object.
pub(in super::super) fn is_scalar(kind: &Kind) -> bool {
    match kind {
        Kind::Text
        | Kind::Bare
        | Kind::Whole
        | Kind::Guess
        | Kind::Boolean
        | Kind::Number
        | Kind::Commaless
        | Kind::Words(_) => true,
        Kind::Either(kinds) => kinds.iter().all(is_scalar),
        Kind::Array(_) | Kind::Object(..) | Kind::Enclosing(_) => false,
    }
}

impl Left {
    fn new() -> Self {
        Self { depth: DEPTH, size: SIZE, nesting: None, ignores_null: false }
    }

    fn within<T>(&mut self, go: impl FnOnce(&mut Self) -> Result<T, Why>) -> Result<T, Why> {
        self.size = self.size.checked_sub(1).ok_or(TOO_LARGE)?;
        self.depth = self.depth.checked_sub(1).ok_or(ENDLESS)?;
        let found = go(self);
        self.depth += 1;
        found
    }
}

fn of(schemas: &Schemas<'_>, ty: &Type, left: &mut Left) -> Result<Kind, Why> {
    left.within(|left| of_type(schemas, ty, left))
}

/// The kind of an item or a property.
fn of_nested(schemas: &Schemas<'_>, ty: &Type, left: &mut Left) -> Result<Kind, Why> {
    let Some(Nesting { types, levels }) = &mut left.nesting else { return of(schemas, ty, left) };
    let identity = identity(schemas, ty);
    if let Some(level) = types.iter().rev().position(|enclosing| *enclosing == identity) {
        return Ok(Kind::Enclosing(level));
    }
    if types.len() > *levels {
        return Ok(Kind::Guess);
    }

    types.push(identity);
    let found = of(schemas, ty, left);
    if let Some(nesting) = &mut left.nesting {
        nesting.types.pop();
    }
    found.or_else(|why| if why == TOO_LARGE { Err(why) } else { Ok(Kind::Guess) })
}

/// The type behind aliases, boxes and `null`, by which one that recurs is recognised.
fn identity(schemas: &Schemas<'_>, ty: &Type) -> Type {
    let present = match schemas.target(ty) {
        Type::Nullable(inner) => schemas.target(inner),
        other => other,
    };
    if let Type::Boxed(id) = present { Type::Named(*id) } else { present.clone() }
}

fn of_type(schemas: &Schemas<'_>, ty: &Type, left: &mut Left) -> Result<Kind, Why> {
    Ok(match ty {
        Type::Json => Kind::Guess,
        Type::Null | Type::Boolean | Type::Number(_) => Kind::Bare,
        Type::Integer(_) => Kind::Whole,
        Type::Text(_) | Type::Cursor(_) => Kind::Text,
        Type::Literal(literal) => of_literal(literal).ok_or(PINNED)?,
        Type::Array(array) => Kind::Array(Box::new(of_nested(schemas, &array.items, left)?)),
        Type::Tuple(tuple) => {
            let items =
                tuple.prefix.iter().chain(&tuple.rest).map(|item| of_nested(schemas, item, left));
            Kind::Array(Box::new(joined(items)?))
        }
        Type::Map(map) => {
            Kind::Object(Vec::new(), Some(Box::new(of_nested(schemas, &map.values, left)?)))
        }
        Type::Named(id) | Type::Boxed(id) => of_shape(schemas, &schemas.get(*id).shape, left)?,
        Type::Nullable(inner) => match of(schemas, inner, left)? {
            Kind::Bare | Kind::Whole if !left.ignores_null => Kind::Guess,
            other => other,
        },
    })
}

/// The kind of a constant; `None` for lists and objects.
pub(super) fn of_literal(literal: &Literal) -> Option<Kind> {
    match literal {
        Literal::String(_) => Some(Kind::Text),
        Literal::Integer(_) => Some(Kind::Whole),
        Literal::Null | Literal::Boolean(_) | Literal::Number(_) => Some(Kind::Bare),
        Literal::Array(_) | Literal::Object(_) => None,
    }
}

fn of_shape(schemas: &Schemas<'_>, shape: &Shape, left: &mut Left) -> Result<Kind, Why> {
    match shape {
        Shape::Object(object) => of_object(schemas, object, left),
        Shape::Enum(values) => {
            joined(values.variants.iter().map(|variant| of_literal(&variant.value).ok_or(PINNED)))
        }
        Shape::Tagged(_) | Shape::Untagged(_) => {
            let mut alternatives = Alternatives::default();
            all(schemas, shape.variants(), left, &mut alternatives)?;
            Ok(alternatives.kind())
        }
        Shape::Newtype(inner) | Shape::Alias(inner) => of(schemas, inner, left),
    }
}

fn of_object(schemas: &Schemas<'_>, object: &Object, left: &mut Left) -> Result<Kind, Why> {
    let mut named = Vec::new();
    for pin in &object.pins {
        named.push((pin.wire.clone(), of_literal(&pin.value).ok_or(PINNED)?));
    }
    for member in &object.members {
        named.push((member.name.wire.clone(), of_nested(schemas, &member.ty, left)?));
    }
    let others = match &object.additional {
        Additional::Kept { values, .. } => Some(Box::new(of_nested(schemas, values, left)?)),
        Additional::Closed | Additional::Ignored => None,
    };
    Ok(Kind::Object(named, others))
}

/// Adds the variants of a type, each with as few accepted texts as possible.
fn gather(
    schemas: &Schemas<'_>,
    ty: &Type,
    left: &mut Left,
    into: &mut Alternatives,
) -> Result<(), Why> {
    left.within(|left| {
        match ty {
            // A `null` is sent by omitting the parameter.
            Type::Null => {}
            Type::Boolean => return into.add(Kind::Boolean),
            Type::Number(_) => return into.add(Kind::Number),
            Type::Literal(literal) => return into.add_literal(literal),
            Type::Nullable(inner) => return gather(schemas, inner, left, into),
            Type::Named(id) | Type::Boxed(id) => match &schemas.get(*id).shape {
                Shape::Newtype(inner) | Shape::Alias(inner) => {
                    return gather(schemas, inner, left, into);
                }
                Shape::Enum(values) => {
                    return values
                        .variants
                        .iter()
                        .try_for_each(|variant| into.add_literal(&variant.value));
                }
                union @ (Shape::Tagged(_) | Shape::Untagged(_)) => {
                    return all(schemas, union.variants(), left, into);
                }
                Shape::Object(object) => return into.add(of_object(schemas, object, left)?),
            },
            other => return into.add(of_type(schemas, other, left)?),
        }
        Ok(())
    })
}

fn all(
    schemas: &Schemas<'_>,
    variants: &[UnionVariant],
    left: &mut Left,
    into: &mut Alternatives,
) -> Result<(), Why> {
    variants.iter().try_for_each(|variant| gather(schemas, &variant.ty, left, into))
}

/// The kind that accepts the texts of all these kinds; any text if there are none.
fn joined(kinds: impl Iterator<Item = Result<Kind, Why>>) -> Result<Kind, Why> {
    let kinds = kinds.collect::<Result<Vec<_>, _>>()?;
    if kinds.is_empty() { Ok(Kind::Guess) } else { either(kinds) }
}
