//! Walks through a message and collects violations.
//!
//! The checker does not keep track of its position. A violation starts with an empty path, and each
//! field around it adds itself when its checks are done. A valid field therefore costs one
//! comparison of lengths.

use super::Validate;
use super::path::{Field, Key, Step, Subscript};
use super::rule::{Part, RuleField};
use super::violations::{Violation, Violations};

/// The number of violations that are described. Further ones are only counted.
const MOST_VIOLATIONS: usize = 100;

#[derive(Debug, Default)]
pub struct Checker {
    found: Vec<Violation>,
    omitted: usize,
    is_partial: bool,
    /// Of all rules in CEL. The first of them creates it.
    #[cfg(feature = "cel")]
    pub(super) budget: Option<counterpart_cel::Budget>,
}

/// Whether a field without presence is unset.
pub fn is_zero<T: Default + PartialEq>(value: &T) -> bool {
    *value == T::default()
}

impl Checker {
    /// Runs the checks of a field.
    #[inline]
    pub fn field(&mut self, field: Field, check: impl FnOnce(&mut Self)) {
        let start = self.found.len();
        check(self);
        if self.found.len() > start {
            self.since(start).iter_mut().for_each(|violation| violation.enclose(field));
        }
    }

    pub fn message(&mut self, message: &impl Validate) {
        message.check(self);
    }

    /// Checks a message in which `REQUIRED` fields can be absent, at any depth.
    pub fn partial_message(&mut self, message: &impl Validate) {
        let outer = std::mem::replace(&mut self.is_partial, true);
        message.check(self);
        self.is_partial = outer;
    }

    #[inline]
    pub fn is_partial(&self) -> bool {
        self.is_partial
    }

    pub fn items<T>(&mut self, items: &[T], check: impl Fn(&mut Self, &T)) {
        for (index, item) in items.iter().enumerate() {
            self.element(Part::Items, || Subscript::Index(index as u64), |at| check(at, item));
        }
    }

    pub fn keys<'m, K: Key + 'm>(
        &mut self,
        keys: impl Iterator<Item = &'m K>,
        check: impl Fn(&mut Self, &K),
    ) {
        let start = self.found.len();
        keys.for_each(|key| self.element(Part::Keys, || key.subscript(), |at| check(at, key)));
        self.sort_by_key(start);
    }

    pub fn values<'m, K: Key + 'm, V: 'm>(
        &mut self,
        map: impl IntoIterator<Item = (&'m K, &'m V)>,
        check: impl Fn(&mut Self, &V),
    ) {
        let start = self.found.len();
        for (key, value) in map {
            self.element(Part::Values, || key.subscript(), |at| check(at, value));
        }
        self.sort_by_key(start);
    }

    /// Reports that the current field is required.
    pub fn missing(&mut self) {
        self.report(|| {
            Violation::new("required", "value is required").of_rule(RuleField::REQUIRED)
        });
    }

    /// `names` lists the fields of the `oneof`.
    pub fn missing_one_among(&mut self, name: &'static str, names: &str) {
        self.report(|| {
            let mut violation =
                Violation::new("required", "exactly one field is required in oneof").among(names);
            violation.path.push(Step::Oneof(name));
            violation
        });
    }

    /// `names` lists the fields for the message, and `absent` has an item for each of them.
    pub fn at_most_one(&mut self, names: &str, absent: &[bool]) {
        if absent.iter().filter(|absent| !**absent).count() > 1 {
            self.report(|| {
                Violation::new("message.oneof", format!("only one of {names} can be set"))
                    .among(names)
            });
        }
    }

    pub fn exactly_one(&mut self, names: &str, absent: &[bool]) {
        self.at_most_one(names, absent);
        if !absent.contains(&false) {
            self.report(|| {
                Violation::new("message.oneof", format!("one of {names} must be set")).among(names)
            });
        }
    }

    #[cold]
    pub(super) fn report(&mut self, violation: impl FnOnce() -> Violation) {
        if self.found.len() < MOST_VIOLATIONS {
            self.found.push(violation());
        } else {
            self.omitted += 1;
        }
    }

    #[inline]
    pub(crate) fn finish(self) -> Result<(), Violations> {
        if self.found.is_empty() {
            Ok(())
        } else {
            Err(Violations { found: self.found, omitted: self.omitted })
        }
    }

    fn element(
        &mut self,
        part: Part,
        subscript: impl Fn() -> Subscript,
        check: impl FnOnce(&mut Self),
    ) {
        let start = self.found.len();
        check(self);
        for violation in self.since(start) {
            // Otherwise the rule belongs to a field inside the element.
            if violation.path.is_empty() {
                violation.part = Some(part);
            }
            violation.path.push(Step::Subscript(subscript()));
        }
    }

    /// The order of a `HashMap` differs from run to run.
    fn sort_by_key(&mut self, start: usize) {
        self.since(start).sort_by(|left, right| left.path.subscript().cmp(&right.path.subscript()));
    }

    #[inline]
    fn since(&mut self, start: usize) -> &mut [Violation] {
        self.found.get_mut(start..).unwrap_or_default()
    }
}
