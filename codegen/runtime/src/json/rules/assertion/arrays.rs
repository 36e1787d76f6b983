//! Keywords for arrays.

use super::{Assertion, Rules, Seen, Tracking, all, objects, violates};
use crate::json::{Kind, Value, error_text};

pub(super) fn holds(value: Value<'_>, rule: &Assertion, mut seen: Tracking<'_>) -> bool {
    if value.kind() != Kind::Array {
        return true;
    }
    let count = || value.elements().count();
    match rule {
        Assertion::MinItems(min) => {
            count() >= *min || violates(value, &error_text::items(*min, usize::MAX))
        }
        Assertion::MaxItems(max) => count() <= *max || violates(value, &error_text::items(0, *max)),
        Assertion::UniqueItems => value.is_unique(),
        Assertion::UniqueBy(members) => value.is_unique_by(members),
        Assertion::PrefixItems(schemas) => {
            let each = |holds, (item, rules): (Value<'_>, &Rules)| {
                Seen::add(seen.as_deref_mut(), item);
                all(item, rules, None) && holds
            };
            value.elements().zip(*schemas).fold(true, each)
        }
        Assertion::Items(covered, rules) => {
            let each = |holds, item| {
                Seen::add(seen.as_deref_mut(), item);
                objects::additional(item, rules, error_text::ADDITIONAL_ITEM) && holds
            };
            value.elements().skip(*covered).fold(true, each)
        }
        Assertion::Contains { rules, min, max } => contains(value, rules, (*min, *max), seen),
        _ => true,
    }
}

fn contains(
    value: Value<'_>,
    rules: Rules,
    (min, max): (usize, usize),
    mut seen: Tracking<'_>,
) -> bool {
    let mut count = 0;
    for item in value.elements() {
        if item.quietly(|item| all(item, rules, None).then_some(())).is_some() {
            count += 1;
            Seen::add(seen.as_deref_mut(), item);
        }
    }
    let holds = (min..=max).contains(&count);
    holds || violates(value, &error_text::matching_items(min, max))
}
