//! Finds an example for a change that made a request narrower: a value that was valid, and no
//! longer is.
//!
//! 1. `route` finds the ways from a parameter or body of the old version to the schema that
//!    changed.
//! 2. `candidates` proposes values for that schema, near the limits of both versions, the smallest
//!    first.
//! 3. `values` surrounds a candidate with as little as the old version requires.
//! 4. The validator has to accept the result under the old version, and to reject it under the new
//!    one at that very place, for the keyword that changed.

mod alternative;
mod candidates;
mod parts;
mod rejection;
mod route;
mod values;

use counterpart_diff::verdict::{Narrowing, Segment};
use counterpart_model::{Contract, Operation};
use serde_json::Value;

use crate::budget::Budget;
use crate::vary::Encoding;
use crate::{Side, Validator, Violation};
use alternative::Key;
use parts::Pair;
pub use parts::Part;
use rejection::Aim;
use route::Route;
use values::Values;

/// The number of routes that are tried for one change.
const MAX_ROUTES: usize = 12;

/// A route is given up after this many candidates that no valid request can contain.
const MAX_FAILURES: usize = 4;

/// A part of a request that the old version accepts and the new one rejects.
#[derive(Debug, Clone, PartialEq)]
#[non_exhaustive]
pub struct Example<'c> {
    /// The operation of the old version.
    pub operation: &'c Operation,
    /// The part of the request.
    pub part: Part,
    /// Its value. `None` if the part is absent, which the new version no longer allows.
    pub value: Option<Value>,
    /// The reason why the new version rejects it.
    pub violation: Violation,
}

/// Searches for examples between two versions of a contract. The results are the same in every run.
#[derive(Debug)]
pub struct Search<'c> {
    old: &'c Contract,
    new: &'c Contract,
    values: Values<'c>,
    new_validator: Validator<'c>,
    /// True once a change has had no example, and a route to it may have been too long.
    has_missed_deep_change: bool,
}

impl<'c> Search<'c> {
    /// Prepares a search.
    pub fn new(old: &'c Contract, new: &'c Contract) -> Self {
        Self {
            old,
            new,
            values: Values::new(&old.types, &Budget::default()),
            new_validator: Validator::new(&new.types, Side::Request),
            has_missed_deep_change: false,
        }
    }

    /// Limits the total work for all examples. A step is roughly one value that's built or checked.
    #[must_use]
    pub fn with_budget(self, steps: usize) -> Self {
        let budget = Budget::new(steps);
        Self {
            values: Values::new(&self.old.types, &budget),
            new_validator: self.new_validator.with_budget(&budget),
            ..self
        }
    }

    /// Returns true if an example may be missing because the [budget](Self::with_budget) is spent,
    /// or because a change is nested too deeply.
    pub fn is_exhausted(&self) -> bool {
        self.values.budget().is_exhausted() || self.has_missed_deep_change
    }

    /// An example for a change, if one is found. There is none if other keywords already excluded
    /// the same values.
    pub fn example(&mut self, narrowing: &Narrowing) -> Option<Example<'c>> {
        let found = self.in_operations(narrowing);
        self.has_missed_deep_change |=
            std::mem::take(&mut self.values.is_too_deep) && found.is_none();
        found
    }

    fn in_operations(&mut self, narrowing: &Narrowing) -> Option<Example<'c>> {
        let old = self.old;
        let new = self.new;
        let operations = narrowing.operations.iter();
        let operations = operations
            .filter_map(|[from, to]| old.operations.get(*from).zip(new.operations.get(*to)));
        let mut routes_left = MAX_ROUTES;
        for (operation, successor) in operations {
            self.values.budget().scan(operation.parameters.len() * successor.parameters.len());
            self.values.budget().step()?;
            for pair in parts::pairs(operation, successor, narrowing) {
                let found = if pair.became_required
                    && pair.is_subject()
                    && (narrowing.keyword == "required" || pair.old.is_none())
                {
                    Some((None, Violation::new("is required")))
                } else {
                    self.in_part(&pair, narrowing, &mut routes_left)
                        .map(|(value, violation)| (Some(value), violation))
                };
                if let Some((value, violation)) = found {
                    return Some(Example { operation, part: pair.part, value, violation });
                }
                if routes_left == 0 {
                    return None;
                }
            }
        }
        None
    }

    fn in_part(
        &mut self,
        pair: &Pair<'_>,
        narrowing: &Narrowing,
        routes_left: &mut usize,
    ) -> Option<(Value, Violation)> {
        // A property that became required is missing from its object, so the route ends there.
        let (path, missing) = match pair.path {
            [path @ .., Segment::Property(name)] if narrowing.keyword == "required" => {
                (path, Some(name.as_str()))
            }
            path => (path, None),
        };
        let value = narrowing.value.as_deref().and_then(|text| serde_json::from_str(text).ok());
        let aim = Aim { keyword: narrowing.keyword, missing, value };
        let routes = route::find(&mut self.values, pair.old?, pair.definition, path);
        routes.iter().find_map(|route| {
            *routes_left = routes_left.checked_sub(1)?;
            self.on_route(pair, route, &aim)
        })
    }

    fn on_route(
        &mut self,
        pair: &Pair<'_>,
        route: &Route,
        aim: &Aim<'_>,
    ) -> Option<(Value, Violation)> {
        let old = pair.old?;
        let new = pair.new?;
        let keys: Vec<Key> = route.hops.iter().map(|hop| hop.key.clone()).collect();
        let successors = alternative::at(&self.new_validator, new, &keys);
        let mut proposed =
            candidates::propose(&mut self.values, &route.targets, &self.new.types, &successors);
        proposed.extend(aim.value.clone());
        let mut failures = 0;
        for candidate in &proposed {
            if !aim.allows(candidate, &route.targets, &self.values)
                || !pair.can_carry(candidate)
                || !self.values.is_valid(&route.ty, candidate)
            {
                continue;
            }
            let whole = self.values.surround(&route.hops, candidate.clone());
            let Some(whole) = whole.filter(|whole| self.values.is_valid(old, whole)) else {
                failures += 1;
                if failures == MAX_FAILURES {
                    return None;
                }
                continue;
            };
            let reasons =
                |whole: &Value| rejection::reasons(&self.new_validator, new, whole, &keys);
            let condition = aim.condition_fault(&self.new_validator, &successors, candidate);
            let fault = reasons(&whole).into_iter().find(|found| {
                aim.fits(found, candidate, &keys)
                    || condition.as_ref().is_some_and(|condition| condition.rule == found.rule)
            });
            let Some(fault) = fault else { continue };
            // As text, `5` is both a number and a string, so the new version must reject every
            // reading of it.
            let is_rejected = |reading| {
                alternative::replaced(&whole, &keys, reading)
                    .is_some_and(|other| !reasons(&other).is_empty())
            };
            if pair.encoding == Encoding::Json
                || rejection::readings(candidate).into_iter().all(is_rejected)
            {
                return Some((whole, fault.violation()));
            }
        }
        None
    }
}
