//! Numbers at and beyond their limits.

use counterpart_model::{Bound, Integer, IntegerRepr, Number};
use serde_json::Value;

use super::{Change, Intent};
use crate::json::{exact, plain};

pub(super) fn integers(limits: &Integer, value: &Value) -> Vec<Change> {
    let factor = limits.multiple_of.map_or(1, i128::from).max(1);
    let lowest = -(-limits.minimum).div_euclid(factor) * factor;
    let highest = limits.maximum.div_euclid(factor) * factor;
    // The model gives each integer the limits of its Rust type.
    let is_narrow = matches!(limits.repr, IntegerRepr::I32 | IntegerRepr::U32);
    let is_natural =
        |limit: i128| limit.abs() >= if is_narrow { i32::MAX.into() } else { i64::MAX.into() };
    let has_minimum = !is_natural(limits.minimum);
    let has_maximum = !is_natural(limits.maximum);
    let inside = |number: i128| match number {
        1..=100 => Intent::Promised,
        ..=0 if has_minimum => Intent::Promised,
        101.. if has_maximum => Intent::Promised,
        -1_000..=1_000 => Intent::Implied,
        _ => Intent::Unusual,
    };
    let outside =
        |limit: i128| if is_natural(limit) && !is_narrow { Intent::Beyond } else { Intent::Fault };
    let usual = [
        lowest,
        highest,
        lowest + factor,
        highest - factor,
        i128::midpoint(lowest, highest) / factor * factor,
    ];
    let round = [0, 1, -1, 1_000, 1 << 31, (1 << 53) + 1].map(|number| number * factor);
    let mut numbers: Vec<(i128, Intent)> =
        usual.into_iter().chain(round).map(|number| (number, inside(number))).collect();
    numbers.extend([
        (lowest - factor, outside(limits.minimum)),
        (highest + factor, outside(limits.maximum)),
    ]);
    numbers.extend(
        [0, -factor]
            .into_iter()
            .filter(|number| *number < lowest)
            .map(|number| (number, Intent::Fault)),
    );
    let base = value.as_i64().unwrap_or(1);
    numbers.extend((factor > 1).then_some((i128::from(base) + 1, Intent::Fault)));
    numbers.extend((factor > 1).then_some((i128::from(base) - 1, Intent::Fault)));
    let mut changes: Vec<Change> = numbers
        .into_iter()
        .filter_map(|(number, intent)| Some(Change::new(intent, exact(number)?)))
        .collect();
    let fraction =
        format!("{}.5", if i128::from(base) < highest { base } else { base.saturating_sub(1) });
    changes.extend(
        fraction.parse::<Value>().ok().map(|fraction| Change::new(Intent::Fault, fraction)),
    );
    changes
}

pub(super) fn numbers(limits: &Number, value: &Value) -> Vec<Change> {
    let factor = limits.multiple_of.as_ref().and_then(|factor| factor.parse::<f64>().ok());
    let base = value.as_f64().unwrap_or(1.0);
    let small = factor.unwrap_or(0.01);
    let mut numbers = Vec::new();
    for (bound, inward) in [(&limits.minimum, 1.0), (&limits.maximum, -1.0)] {
        let Some(Bound { value, exclusive, digits }) = bound else {
            numbers.push((-inward * if limits.is_float { 1e38 } else { 1e100 }, Intent::Unusual));
            continue;
        };
        // An `f64` can't tell on which side of such a limit its neighbors are.
        if digits.is_some() && limits.own.is_some() {
            continue;
        }
        numbers.push((*value, if *exclusive { Intent::Fault } else { Intent::Promised }));
        numbers.extend([
            (rounded(value + inward * small), Intent::Promised),
            (value + inward * 1e-9, Intent::Unusual),
        ]);
        numbers.extend(
            [small, 1.0].map(|distance| (rounded(value - inward * distance), Intent::Fault)),
        );
    }
    let low = if limits.minimum.is_some() { Intent::Promised } else { Intent::Implied };
    numbers.extend([(0.0, low), (-1.5, low), (rounded(base + 0.123_456), Intent::Unusual)]);
    match factor {
        Some(factor) => {
            numbers.extend([
                (rounded(base + factor), Intent::Promised),
                (rounded(base + factor / 2.0), Intent::Fault),
            ]);
        }
        None => numbers.extend([(base + 0.25, Intent::Promised), (base.floor(), Intent::Promised)]),
    }
    numbers.retain(|(number, _)| number.is_finite());
    // Adding zero turns -0 into 0.
    numbers.into_iter().map(|(number, intent)| Change::new(intent, plain(number + 0.0))).collect()
}

/// Removes the error of binary fractions from a sum.
fn rounded(number: f64) -> f64 {
    format!("{number:.9}").parse().unwrap_or(number)
}
