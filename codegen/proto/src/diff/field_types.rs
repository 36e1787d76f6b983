//! Changes of the type of a field.

use std::ops::RangeInclusive;

use counterpart_diff::verdict::Breaks;
use prost_reflect::Kind;

use super::difference::{Difference, Effect, Subject};
use super::field::Field;
use super::version::Type;
use super::{Comparison, rules};
use crate::editions;

const FORMATS: Breaks = Breaks::BINARY.and(Breaks::JSON);

/// The relation of an old type to a new one.
pub(super) enum Fit {
    /// The same type, which may have been renamed.
    Same,
    /// The encodings have nothing in common.
    Different(Effect),
    /// The binary encoding is the same for the values that both have.
    Converted(Effect),
    /// Two messages or two enums, whose differences add to the effect.
    Replaced(Effect, [Type; 2]),
}

pub(super) fn difference(
    comparison: &Comparison<'_>,
    subject: &Subject,
    [old, new]: [&Field; 2],
) -> Option<Difference> {
    let fits = match (old.entry(), new.entry()) {
        (Some(before), Some(after)) => {
            before.iter().zip(&after).map(|(old, new)| fit(comparison, old, new)).collect()
        }
        _ if old.is_group != new.is_group => {
            vec![Fit::Different(Effect::both_ways(Breaks::BINARY))]
        }
        _ => vec![fit(comparison, &old.kind, &new.kind)],
    };
    let rule = match () {
        () if fits.iter().any(|fit| matches!(fit, Fit::Different(_))) => &rules::FIELD_TYPE_CHANGED,
        () if fits.iter().any(|fit| matches!(fit, Fit::Converted(_))) => {
            &rules::FIELD_TYPE_CONVERTED
        }
        () if fits.iter().any(|fit| matches!(fit, Fit::Replaced(..))) => {
            &rules::FIELD_TYPE_REPLACED
        }
        () => return None,
    };
    let from = old.written_type();
    let to = new.written_type();
    // A message can become an enum of the same name.
    let now =
        Type::of(new.value_kind()).filter(|_| from == to).map(|one| format!("the {} ", one.noun()));
    let clause = format!("type changed from `{from}` to {}`{to}`", now.unwrap_or_default());
    let difference = subject.has(rule, clause).values(from, to).on_data(Effect::NONE);
    Some(fits.into_iter().fold(difference, |difference, fit| fit.add_to(difference)))
}

impl Fit {
    pub(super) fn add_to(self, mut difference: Difference) -> Difference {
        let effect = match self {
            Self::Same => Effect::NONE,
            Self::Different(effect) | Self::Converted(effect) => effect,
            Self::Replaced(effect, types) => {
                difference.replaced.push(types);
                effect
            }
        };
        difference.effect = difference.effect.and(effect);
        difference
    }
}

pub(super) fn fit(comparison: &Comparison<'_>, old: &Kind, new: &Kind) -> Fit {
    match (Type::of(old.clone()), Type::of(new.clone())) {
        (Some(old), Some(new)) if old.noun() == new.noun() => {
            if comparison.matching.new_name(old.full_name()) == new.full_name() {
                return Fit::Same;
            }
            let json = if has_special_json(&old) || has_special_json(&new) {
                Breaks::JSON
            } else {
                Breaks::NOTHING
            };
            Fit::Replaced(Effect::both_ways(json), [old, new])
        }
        (None, None) if old == new => Fit::Same,
        _ => {
            let effect = Effect {
                forward: misread(old, new),
                backward: misread(new, old),
                always: Breaks::NOTHING,
            };
            let is_bytes = *old == Kind::Bytes || *new == Kind::Bytes;
            let is_converted = Encoding::of(old) == Encoding::of(new)
                && (Encoding::of(old) != Encoding::Length || is_bytes);
            if is_converted { Fit::Converted(effect) } else { Fit::Different(effect) }
        }
    }
}

/// Most well-known types are not written as an object with their fields: a `Duration` is `"1.5s"`.
fn has_special_json(one: &Type) -> bool {
    let special = ["Any", "Duration", "FieldMask", "Struct", "Timestamp"];
    let name = one.full_name().strip_prefix("google.protobuf.");
    name.is_some_and(|name| {
        special.contains(&name) || (name.ends_with("Value") && name != "EnumValue")
    })
}

/// The formats in which some value of `writer` is refused by `reader`, or read as another value.
fn misread(writer: &Kind, reader: &Kind) -> Breaks {
    let holds_all = values(writer).zip(values(reader)).is_some_and(|(written, read)| {
        read.contains(written.start()) && read.contains(written.end())
    });
    // A closed enum drops the numbers that it does not list.
    let is_closed = reader.as_enum().is_some_and(editions::is_closed);
    let binary = Encoding::of(writer) == Encoding::of(reader)
        && ((holds_all && !is_closed) || *reader == Kind::Bytes);
    // Parsers of JSON accept each integer as a number and as a string.
    let is_number = |kind: &Kind| !matches!(kind, Kind::Bool | Kind::Enum(_));
    let json = (holds_all && is_number(writer) && is_number(reader))
        || (*writer == Kind::Float && *reader == Kind::Double);
    match (binary, json) {
        (true, true) => Breaks::NOTHING,
        (true, false) => Breaks::JSON,
        (false, true) => Breaks::BINARY,
        (false, false) => FORMATS,
    }
}

#[derive(PartialEq, Eq)]
enum Encoding {
    Varint,
    ZigZag,
    Fixed32,
    Fixed64,
    Float,
    Double,
    Length,
}

impl Encoding {
    fn of(kind: &Kind) -> Self {
        match kind {
            Kind::Int32
            | Kind::Int64
            | Kind::Uint32
            | Kind::Uint64
            | Kind::Bool
            | Kind::Enum(_) => Self::Varint,
            Kind::Sint32 | Kind::Sint64 => Self::ZigZag,
            Kind::Fixed32 | Kind::Sfixed32 => Self::Fixed32,
            Kind::Fixed64 | Kind::Sfixed64 => Self::Fixed64,
            Kind::Float => Self::Float,
            Kind::Double => Self::Double,
            Kind::String | Kind::Bytes | Kind::Message(_) => Self::Length,
        }
    }
}

/// The values of a type that is encoded as an integer.
fn values(kind: &Kind) -> Option<RangeInclusive<i128>> {
    Some(match kind {
        Kind::Bool => 0..=1,
        Kind::Int32 | Kind::Sint32 | Kind::Sfixed32 | Kind::Enum(_) => {
            i32::MIN.into()..=i32::MAX.into()
        }
        Kind::Int64 | Kind::Sint64 | Kind::Sfixed64 => i64::MIN.into()..=i64::MAX.into(),
        Kind::Uint32 | Kind::Fixed32 => 0..=u32::MAX.into(),
        Kind::Uint64 | Kind::Fixed64 => 0..=u64::MAX.into(),
        Kind::Float | Kind::Double | Kind::String | Kind::Bytes | Kind::Message(_) => return None,
    })
}
