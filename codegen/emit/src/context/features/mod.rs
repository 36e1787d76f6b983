//! The cargo features of an SDK, with which a program compiles only the operations that it calls.
//!
//! Each operation has the features of its tags, and each type those of all operations that reach
//! it. Items with the same features share a private module, whose file the compiler does not even
//! read while they are off:
//!
//! ```text
//! #[cfg(any(feature = "tag-issues", feature = "tag-pulls"))]
//! mod shared_milestone;
//! ```
//!
//! This file finds the features of each item, `names.rs` those of a tag, and `groups.rs` makes the
//! modules.

mod groups;
mod names;

pub(crate) use groups::{Group, Grouping, print_groups};
pub(crate) use names::path_subjects;

use std::collections::{BTreeMap, BTreeSet};

use counterpart_model::references::{in_definition, in_operation, in_problem};
use counterpart_model::{Contract, ErrorKind, Operation, ProblemId, TypeId};
use itertools::Itertools;

use crate::print::literal::{joined, string};

/// Enables all features of this module.
pub(crate) const FULL: &str = "full";
/// Enables the module `webhooks`.
pub(crate) const WEBHOOKS: &str = "webhooks";
/// Enables the types that neither an operation nor a webhook reaches.
pub(crate) const OTHER_TYPES: &str = "other-types";

/// The features of an item, any of which enables it.
#[derive(Debug, Clone, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Condition(BTreeSet<String>);

impl Condition {
    fn of(feature: &str) -> Self {
        Self(BTreeSet::from([feature.to_owned()]))
    }

    /// One feature that is enough.
    pub(crate) fn first(&self) -> Option<&str> {
        self.0.first().map(String::as_str)
    }

    /// The content of a `cfg`.
    pub(crate) fn predicate(&self) -> String {
        let features = joined(self.0.iter().map(|name| format!("feature = {}", string(name))));
        if self.0.len() == 1 { features } else { format!("any({features})") }
    }

    /// The names in backticks, with "or" between them.
    pub(crate) fn in_words(&self) -> String {
        self.0.iter().map(|name| format!("`{name}`")).join(" or ")
    }

    /// Returns true if an item with the `other` condition exists wherever one with this does.
    pub(crate) fn implies(&self, other: &Self) -> bool {
        self.0.is_subset(&other.0)
    }

    /// Adds the features of `other`. Returns true if one of them is new.
    fn extend(&mut self, other: &Self) -> bool {
        let is_new = !other.implies(self);
        if is_new {
            self.0.extend(other.0.iter().cloned());
        }
        is_new
    }
}

/// The condition of each operation, type and problem of a contract.
#[derive(Debug)]
pub(crate) struct Features {
    /// By the name of the request's type.
    operations: BTreeMap<String, Condition>,
    types: BTreeMap<TypeId, Condition>,
    problems: BTreeMap<ProblemId, Condition>,
    has_webhooks: bool,
}

/// The condition of an item that the contract does not have.
static NEVER: Condition = Condition(BTreeSet::new());

impl Features {
    pub(crate) fn new(contract: &Contract) -> Self {
        let mut features = Self {
            operations: operation_conditions(contract),
            types: BTreeMap::new(),
            problems: BTreeMap::new(),
            has_webhooks: !contract.webhooks.operations.is_empty(),
        };
        for operation in &contract.operations {
            let condition = features.of_operation(operation).clone();
            features.add_parts(operation, &condition);
        }
        for webhook in &contract.webhooks.operations {
            features.add_parts(webhook, &Condition::of(WEBHOOKS));
        }

        let other = Condition::of(OTHER_TYPES);
        for (id, problem) in (0..).map(ProblemId).zip(&contract.problems) {
            let condition = features.problems.entry(id).or_insert_with(|| other.clone());
            in_problem(&mut problem.clone(), &mut |id| {
                features.types.entry(*id).or_default().extend(condition);
            });
        }

        let parts = parts_of_types(contract);
        features.spread(&parts);
        for (id, _) in contract.types.iter() {
            features.types.entry(id).or_insert_with(|| other.clone());
        }
        features.spread(&parts);
        features
    }

    pub(crate) fn of_operation(&self, operation: &Operation) -> &Condition {
        self.operations.get(&operation.names.request).unwrap_or(&NEVER)
    }

    pub(crate) fn of_type(&self, id: TypeId) -> &Condition {
        self.types.get(&id).unwrap_or(&NEVER)
    }

    pub(crate) fn of_problem(&self, id: ProblemId) -> &Condition {
        self.problems.get(&id).unwrap_or(&NEVER)
    }

    /// Returns the features that enable operations.
    pub(crate) fn tags(&self) -> BTreeSet<&str> {
        self.operations.values().flat_map(|condition| &condition.0).map(String::as_str).collect()
    }

    pub(crate) fn has_webhooks(&self) -> bool {
        self.has_webhooks
    }

    /// Gives the condition of an operation to the types and problems that it names.
    fn add_parts(&mut self, operation: &Operation, condition: &Condition) {
        in_operation(&mut operation.clone(), &mut |id| {
            self.types.entry(*id).or_default().extend(condition);
        });
        for case in &operation.errors {
            if let ErrorKind::Coded(id) = case.kind {
                self.problems.entry(id).or_default().extend(condition);
            }
        }
    }

    /// Gives the condition of each type to all types that it contains.
    fn spread(&mut self, parts: &BTreeMap<TypeId, Vec<TypeId>>) {
        let mut waiting: BTreeSet<TypeId> = self.types.keys().copied().collect();
        while let Some(id) = waiting.pop_first() {
            let condition = self.of_type(id).clone();
            for part in parts.get(&id).into_iter().flatten() {
                if self.types.entry(*part).or_default().extend(&condition) {
                    waiting.insert(*part);
                }
            }
        }
    }
}

fn operation_conditions(contract: &Contract) -> BTreeMap<String, Condition> {
    let operations = contract.operations.iter();
    let mut conditions: Vec<Condition> =
        operations.map(|operation| Condition(names::features_of(operation))).collect();

    // The method `wait` of a call needs the operation that it polls.
    let mut waiting: Vec<usize> = (0..conditions.len()).collect();
    while let Some(index) = waiting.pop() {
        let work = contract.operations.get(index).and_then(|one| one.policy.long_running.as_ref());
        let Some((work, condition)) = work.zip(conditions.get(index).cloned()) else { continue };
        if conditions.get_mut(work.poll).is_some_and(|polled| polled.extend(&condition)) {
            waiting.push(work.poll);
        }
    }

    let names = contract.operations.iter().map(|operation| operation.names.request.clone());
    names.zip(conditions).collect()
}

/// The types that each type refers to.
fn parts_of_types(contract: &Contract) -> BTreeMap<TypeId, Vec<TypeId>> {
    let mut parts: BTreeMap<TypeId, Vec<TypeId>> = BTreeMap::new();
    for (id, definition) in contract.types.iter() {
        in_definition(&mut definition.clone(), &mut |part| {
            parts.entry(id).or_default().push(*part);
        });
    }
    parts
}
