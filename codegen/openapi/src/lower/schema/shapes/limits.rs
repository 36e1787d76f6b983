//! Lowers numbers.

use super::shape::LoweredSchema;
use crate::lower::schema::SchemaReader;
use crate::lower::schema::reading::facts::{End, Facts};
use counterpart_core::formats::decimal::Decimal;
use counterpart_diagnostic::{Diagnostic, LossKind, codes::lower as codes};
use counterpart_document::load::Node;
use counterpart_model::{Assertion, Bound, Integer, IntegerRepr, Number, OwnType, Type};
use std::cmp::Ordering;

impl<'a> SchemaReader<'a> {
    pub(crate) fn integer(&mut self, facts: &Facts<'a>) -> LoweredSchema {
        let stated_least = facts.number.minimum.map_or(i128::MIN, least);
        let stated_greatest = facts.number.maximum.map_or(i128::MAX, greatest);
        let own = self.own_type(facts);
        for format in &facts.formats {
            let name = format.as_str().unwrap_or_default();
            if by_format(name, true).is_none() && !self.format_types.contains_key(name) {
                self.report_unknown_format(*format, name, "for integers");
            }
        }
        let (repr, least, greatest) = self.representation(facts);
        let minimum = stated_least.max(least);
        let maximum = stated_greatest.min(greatest);
        if minimum > maximum {
            let reason = if stated_least > stated_greatest {
                "`minimum` is greater than `maximum`"
            } else {
                "the limits are outside the format's range"
            };
            self.report_empty_range(facts, reason);
            return LoweredSchema::never();
        }
        self.report_beyond(facts, stated_least < least, stated_greatest > greatest);
        let multiple_of = self.integer_multiple(facts);
        LoweredSchema::ty(Type::Integer(Integer {
            repr,
            minimum,
            maximum,
            multiple_of,
            quoted: false,
            own,
        }))
    }

    /// The Rust type and range of an integer. With several formats, the one with the smallest range
    /// is used.
    pub(crate) fn representation(&self, facts: &Facts<'_>) -> (IntegerRepr, i128, i128) {
        let is_natural = facts.number.minimum.is_some_and(|end| least(end) >= 0);
        let unsigned = is_natural && self.has_plain_types;
        let known = facts.formats.iter().filter_map(|node| by_format(node.as_str()?, unsigned));
        if let Some(narrowest) = known.min_by_key(|(_, least, greatest)| greatest - least) {
            return narrowest;
        }

        let limits = [facts.number.minimum.map(least), facts.number.maximum.map(greatest)];
        let is_large = limits.into_iter().flatten().any(|limit| limit > i64::MAX.into());
        let repr =
            if unsigned || is_natural && is_large { IntegerRepr::U64 } else { IntegerRepr::I64 };
        let (least, greatest) = repr.range();
        (repr, least, greatest)
    }

    /// Combines several `multipleOf` to their least common multiple.
    fn integer_multiple(&mut self, facts: &Facts<'a>) -> Option<u64> {
        let mut all: Option<u64> = None;
        for node in &facts.number.multiples {
            let factor = node.as_number().and_then(whole_factor);
            let common = match (all, factor) {
                (_, None) => None,
                (None, Some(factor)) => Some(factor),
                (Some(known), Some(factor)) => (known / gcd(known, factor)).checked_mul(factor),
            };
            if common.is_none() {
                self.report_odd_multiple(*node);
            }
            all = common.or(all);
        }
        all.filter(|factor| *factor != 1)
    }

    pub(crate) fn number(&mut self, facts: &Facts<'a>) -> LoweredSchema {
        let mut own = self.own_type(facts);
        let mut is_float = false;
        for format in &facts.formats {
            match format.as_str().unwrap_or_default() {
                "float" => is_float = true,
                "double" => {}
                other if self.format_types.contains_key(other) => {}
                other if is_decimal(other) && !self.has_plain_types => {
                    own.get_or_insert_with(|| Box::new(OwnType::decimal()));
                }
                other if is_decimal(other) => self.report_rounded_decimal(*format, other),
                other => self.report_rounding(*format, other),
            }
        }
        // A float is compared with the rounded limit, so additional digits make no difference.
        let mut formats = facts.formats.iter().filter_map(|format| format.as_str());
        let is_exact = own.is_some() || formats.any(is_decimal);
        let limit = |end: End<'a>| {
            let exact = bound(end);
            if is_exact { exact } else { Bound::new(exact.value, exact.exclusive) }
        };
        let minimum = facts.number.minimum.map(limit);
        let maximum = facts.number.maximum.map(limit);
        if let (Some(minimum), Some(maximum)) = (&minimum, &maximum) {
            let exact = |limit: &Bound| Decimal::parse(&limit.to_json());
            let touching = if own.is_some() {
                exact(minimum).cmp(&exact(maximum))
            } else {
                minimum.value.total_cmp(&maximum.value)
            };
            if touching.is_gt() || touching.is_eq() && (minimum.exclusive || maximum.exclusive) {
                self.report_empty_range(
                    facts,
                    "`minimum` excludes all values that `maximum` allows",
                );
                return LoweredSchema::never();
            }
        }
        // The short forms only widen the check. They must not decide whether the range is empty.
        let minimum =
            facts.number.minimum.and_then(|end| short_form(end, Ordering::Less)).or(minimum);
        let maximum =
            facts.number.maximum.and_then(|end| short_form(end, Ordering::Greater)).or(maximum);

        let mut multiples = facts.number.multiples.iter().filter_map(|node| node.as_number());
        let multiple_of = multiples.next().map(str::to_owned);
        let assertions = multiples.map(|text| Assertion::MultipleOf(text.to_owned())).collect();
        let single = is_float && (self.is_for_progenitor || own.is_some());
        let ty = Type::Number(Number {
            is_float,
            single,
            minimum,
            maximum,
            multiple_of,
            quoted: false,
            own,
        });
        LoweredSchema { assertions, ..LoweredSchema::ty(ty) }
    }

    /// Reports a format such as `money`, whose values can have more digits than the Rust type.
    fn report_rounding(&mut self, node: Node<'a>, format: &str) {
        self.report.push_grouped(
            node,
            &format!("{format} for numbers"),
            codes::UNKNOWN_FORMAT,
            || {
                let message = format!(
                    "`format: {format}` is not enforced for numbers, which are rounded to `f64`"
                );
                let help = format!(
                    "to keep all digits, map `{format}` to a type such as `rust_decimal::Decimal` \
                     with `[formats]` in `counterpart.toml` or `Build::format_type`"
                );
                (
                    Diagnostic::unsupported(codes::UNKNOWN_FORMAT, message).help(help),
                    "only 15 digits of precision are guaranteed",
                )
            },
        );
    }

    pub(crate) fn report_empty_range(&mut self, facts: &Facts<'a>, reason: &str) {
        let Some(place) = facts.place() else { return };
        self.report_loss(
            LossKind::Type,
            place,
            Diagnostic::warning(codes::EMPTY_RANGE, format!("{reason}, so no value is valid"))
                .at(place.place(), "in this schema")
                .help("fix one of the limits"),
        );
    }

    fn report_beyond(&mut self, facts: &Facts<'a>, below: bool, above: bool) {
        let ends = [(below, facts.number.minimum), (above, facts.number.maximum)];
        for end in ends.into_iter().filter_map(|(beyond, end)| end.filter(|_| beyond)) {
            let keyword = end.node.key().unwrap_or_default();
            let message = format!(
                "`{keyword}: {}` is outside the range of this integer type",
                end.node.scalar_text().unwrap_or_default()
            );
            self.report.push_once(
                end.node,
                Diagnostic::warning(codes::LIMIT_BEYOND, message)
                    .at(end.node.place(), "the type's own limit is used instead")
                    .help("fix the limit, or use a larger `format`"),
            );
        }
    }

    fn report_odd_multiple(&mut self, node: Node<'a>) {
        let factor = node.scalar_text().unwrap_or_default();
        let message = format!("`multipleOf: {factor}` is not enforced because it exceeds 64 bits");
        self.report.push_once(
            node,
            Diagnostic::unsupported(codes::MULTIPLE, message).at(node.place(), "ignored"),
        );
    }
}

/// `decimal`, `decimal128`, `BigDecimal` and the like.
pub(crate) fn is_decimal(format: &str) -> bool {
    format.to_ascii_lowercase().contains("decimal")
}

fn by_format(name: &str, unsigned: bool) -> Option<(IntegerRepr, i128, i128)> {
    let (repr, least, greatest): (_, i128, i128) = match name {
        "int8" => (IntegerRepr::I32, i8::MIN.into(), i8::MAX.into()),
        "int16" => (IntegerRepr::I32, i16::MIN.into(), i16::MAX.into()),
        "int32" => (IntegerRepr::I32, i32::MIN.into(), i32::MAX.into()),
        "int64" => (IntegerRepr::I64, i64::MIN.into(), i64::MAX.into()),
        "uint8" | "u-int8" => (IntegerRepr::U32, 0, u8::MAX.into()),
        "uint16" | "u-int16" => (IntegerRepr::U32, 0, u16::MAX.into()),
        "uint32" | "u-int32" => (IntegerRepr::U32, 0, u32::MAX.into()),
        "uint64" | "u-int64" | "uint" => (IntegerRepr::U64, 0, u64::MAX.into()),
        _ => return None,
    };
    let repr = match repr {
        IntegerRepr::I32 if unsigned => IntegerRepr::U32,
        IntegerRepr::I64 if unsigned => IntegerRepr::U64,
        repr => repr,
    };
    Some((repr, least, greatest))
}

/// The range of an integer format, as assertions.
pub(crate) fn range_of(format: &str) -> Option<[Assertion; 2]> {
    let (_, least, greatest) = by_format(format, false)?;
    #[expect(
        clippy::cast_precision_loss,
        reason = "zero, a power of two, or the number below one that is a double"
    )]
    let bound = |value: i128, exclusive| Bound::new(value as f64, exclusive);
    // `f64` cannot represent the greatest 64-bit integer, but the next one.
    let upper = if greatest < 1 << 53 { bound(greatest, false) } else { bound(greatest + 1, true) };
    Some([Assertion::Minimum(bound(least, false)), Assertion::Maximum(upper)])
}

/// The smallest integer that satisfies a minimum.
fn least(end: End<'_>) -> i128 {
    match end.node.as_i128() {
        Some(value) => value.saturating_add(i128::from(end.exclusive)),
        None => rounded(end.node, f64::ceil),
    }
}

/// The greatest integer that satisfies a maximum.
fn greatest(end: End<'_>) -> i128 {
    match end.node.as_i128() {
        Some(value) => value.saturating_sub(i128::from(end.exclusive)),
        None => rounded(end.node, f64::floor),
    }
}

/// Rounds a limit that is not an integer. Very large values become the limits of `i128`.
fn rounded(node: Node<'_>, round: fn(f64) -> f64) -> i128 {
    let value = round(node.as_f64().unwrap_or_default());
    let edge = 1e38;
    if value >= edge {
        i128::MAX
    } else if value <= -edge {
        i128::MIN
    } else {
        format!("{value:.0}").parse().unwrap_or_default()
    }
}

pub(crate) fn bound(end: End<'_>) -> Bound {
    Bound::parse(end.node.as_number().unwrap_or("0"), end.exclusive)
}

/// Returns `99.99` for `maximum: 99.989999999999995`, which is how some JSON writers print that
/// double. This only applies to an inclusive limit whose short form is `outside` it, so no value
/// that the document allows is rejected.
pub(crate) fn short_form(end: End<'_>, outside: Ordering) -> Option<Bound> {
    let text = end.node.as_number().filter(|_| !end.exclusive)?;
    let double = end.node.as_f64().filter(|double| double.is_finite())?;
    let shortest = format!("{double:e}");
    let short = Bound::parse(&shortest, false);

    let written = Decimal::parse(text);
    let is_printed_double = Decimal::parse(&format!("{double:.16e}")) == written;
    let accepts_more = Decimal::parse(&shortest).cmp(&written) == outside;
    (is_printed_double && short.digits.is_none() && accepts_more).then_some(short)
}

/// Converts `multipleOf` to an integer with the same multiples among the integers: `2.5` to `5`.
fn whole_factor(text: &str) -> Option<u64> {
    let (mantissa, exponent) = match text.split_once(['e', 'E']) {
        Some((mantissa, exponent)) => (mantissa, exponent.parse::<i32>().ok()?),
        None => (text, 0),
    };
    let (whole, fraction) = mantissa.split_once('.').unwrap_or((mantissa, ""));
    let digits: u64 = format!("{whole}{fraction}").parse().ok()?;
    let scale = i32::try_from(fraction.len()).ok()?.checked_sub(exponent)?;
    let power = 10_u64.checked_pow(scale.unsigned_abs())?;
    if scale <= 0 { digits.checked_mul(power) } else { Some(digits / gcd(digits, power)) }
}

fn gcd(mut left: u64, mut right: u64) -> u64 {
    while right != 0 {
        (left, right) = (right, left % right);
    }
    left.max(1)
}

#[cfg(test)]
mod tests {
    use super::whole_factor;

    #[test]
    fn factors_of_whole_numbers() {
        for (text, factor) in [
            ("2", Some(2)),
            ("0.01", Some(1)),
            ("2.5", Some(5)),
            ("1.20", Some(6)),
            ("1e2", Some(100)),
            ("5e-1", Some(1)),
            ("1e40", None),
        ] {
            assert_eq!(whole_factor(text), factor, "{text}");
        }
    }
}
