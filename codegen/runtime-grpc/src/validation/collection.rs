//! Rules for lists and maps as a whole.

use std::cmp::Ordering;

use prost_types::field_descriptor_proto::Type;

use super::checker::Checker;
use super::rule::Group;

/// Up to this length, `unique` compares all pairs, which needs no allocation.
const SHORT_LIST: usize = 32;

impl Checker {
    #[inline]
    pub fn min_items(&mut self, length: usize, least: u64) {
        if (length as u64) < least {
            self.report(|| {
                Group::Repeated.size(
                    1,
                    "min_items",
                    format!("must contain at least {least} item(s)"),
                )
            });
        }
    }

    #[inline]
    pub fn max_items(&mut self, length: usize, most: u64) {
        if length as u64 > most {
            self.report(|| {
                Group::Repeated.size(
                    2,
                    "max_items",
                    format!("must contain no more than {most} item(s)"),
                )
            });
        }
    }

    pub fn unique<T: PartialOrd>(&mut self, items: &[T]) {
        if has_duplicates(items) {
            let rule = Group::Repeated.typed(3, "unique", Type::Bool);
            self.report(|| rule.violation("repeated value must contain unique items"));
        }
    }

    #[inline]
    pub fn min_pairs(&mut self, length: usize, least: u64) {
        if (length as u64) < least {
            self.report(|| {
                Group::Map.size(1, "min_pairs", format!("map must be at least {least} entries"))
            });
        }
    }

    #[inline]
    pub fn max_pairs(&mut self, length: usize, most: u64) {
        if length as u64 > most {
            self.report(|| {
                Group::Map.size(2, "max_pairs", format!("map must be at most {most} entries"))
            });
        }
    }
}

fn has_duplicates<T: PartialOrd>(items: &[T]) -> bool {
    if items.len() <= SHORT_LIST {
        return items
            .iter()
            .enumerate()
            .any(|(index, item)| items.iter().take(index).any(|other| other == item));
    }
    // NaN equals nothing, and would break the order.
    let mut sorted: Vec<&T> =
        items.iter().filter(|item| item.partial_cmp(item).is_some()).collect();
    sorted.sort_unstable_by(|left, right| left.partial_cmp(right).unwrap_or(Ordering::Equal));
    sorted.array_windows().any(|[left, right]| left == right)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn short_and_long_lists_have_the_same_duplicates() {
        for length in [2, 100] {
            let with = |more: [f64; 2]| (1..length).map(f64::from).chain(more).collect::<Vec<_>>();
            assert!(has_duplicates(&with([f64::NAN, 1.0])));
            assert!(has_duplicates(&with([0.0, -0.0])));
            assert!(!has_duplicates(&with([f64::NAN, f64::NAN])));
        }
    }
}
