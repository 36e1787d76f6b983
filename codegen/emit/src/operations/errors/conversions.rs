//! The conversions between the error enums of operations: one converts into another that has all of
//! its errors.
//!
//! Their number grows with the square of the operations, but their text does not. Each enum is
//! listed once, in the group of those that behave alike:
//!
//! ```text
//! group { GetPetError, DeletePetError } with { NotFound };
//! group { UpdatePetError } with { NotFound, Conflict(body) } from { GetPetError };
//! ```

use std::collections::BTreeMap;

use counterpart_model::{Content, Contract, ErrorCase, ErrorKind, Operation};

use super::error_enums::error_entry;
use crate::context::features::{Condition, Features};
use crate::context::scope::Scope;
use crate::operations::has_coded_errors;
use crate::print::Sheet;
use crate::print::literal::joined;

/// If more operations have errors, those convert into fewer others, which saves time to compile.
const MOST_CONVERTED: usize = 50;

/// A note for a contract that has so many operations that conversions between their error enums are
/// omitted.
pub fn missing_conversions(contract: &Contract) -> Option<String> {
    let actual = Rule::new(contract, None);
    let unlimited = Rule { is_small: true, ..actual };
    let operations = &contract.operations;
    let (from, into) = operations.iter().filter(|_| !actual.is_small).find_map(|from| {
        let is_missing = |into: &&Operation| {
            !actual.reaches(from, into)
                && unlimited.converts(from, into)
                && from.names != into.names
        };
        Some((from, operations.iter().find(is_missing)?))
    })?;

    Some(format!(
        "more than {MOST_CONVERTED} operations have errors, so `?` does not convert some error \
         enums, such as `{}` into `{}`; propagate another handler's failure with \
         `.map_err(Failure::widen)?`",
        from.names.error, into.names.error
    ))
}

/// The call of `conversions!`, if there are any.
pub(crate) fn conversions_text(
    features: Option<&Features>,
    scope: &mut Scope<'_>,
) -> Option<String> {
    let rule = Rule::new(scope.contract, features);
    let groups = groups(scope.contract, rule);
    let leaders: Vec<&Operation> =
        groups.iter().filter_map(|group| group.first().copied()).collect();
    let mut sheet = Sheet::default();
    let mut is_empty = true;

    sheet.open("counterpart::conversions! {");
    for (group, leader) in groups.iter().zip(&leaders) {
        let others = || leaders.iter().filter(|other| other.names != leader.names);
        let smaller: Vec<&&Operation> =
            others().filter(|other| rule.converts(other, leader)).collect();
        let is_converted = (group.len() > 1 && rule.converts(leader, leader))
            || others().any(|other| rule.converts(leader, other));
        if smaller.is_empty() && !is_converted {
            continue;
        }

        let mut clauses = Vec::new();
        if is_converted {
            let variants = leader.errors.iter().map(|case| variant_pattern(case, scope));
            clauses.push(format!("with {{ {} }}", joined(variants)));
        }
        if !smaller.is_empty() {
            let names = smaller.iter().map(|other| other.names.error.clone());
            clauses.push(format!("from {{ {} }}", joined(names)));
        }
        print_group(group, rule.condition(leader), &clauses, &mut sheet);
        is_empty = false;
    }
    sheet.close("}");
    (!is_empty).then(|| sheet.finish())
}

/// Each enum has a line of its own, so that a new operation changes no other.
fn print_group(
    group: &[&Operation],
    condition: Option<&Condition>,
    clauses: &[String],
    sheet: &mut Sheet,
) {
    sheet.blank();
    if let Some(condition) = condition {
        sheet.line(format!("#[cfg({})]", condition.predicate()));
    }
    sheet.list("group {", group.iter().map(|operation| &operation.names.error), "}");
    for (number, clause) in (1..).zip(clauses) {
        sheet.code(format!("{clause}{}", if number == clauses.len() { ";" } else { "" }));
    }
}

/// The operations whose error enums convert from the same enums and into the same ones, in the order
/// of the contract.
fn groups<'c>(contract: &'c Contract, rule: Rule<'_>) -> Vec<Vec<&'c Operation>> {
    // Enums that convert into each other also convert into the same others, so the first of them
    // represents all.
    let mut representatives: Vec<&Operation> = Vec::new();
    let is_alike = |one, other| rule.converts(one, other) && rule.converts(other, one);
    for operation in contract.operations.iter().filter(|one| rule.converts(one, one)) {
        if !representatives.iter().any(|other| is_alike(operation, other)) {
            representatives.push(operation);
        }
    }

    let mut groups: Vec<Vec<&Operation>> = Vec::new();
    let mut positions = BTreeMap::new();
    for operation in &contract.operations {
        let own = representatives.iter().position(|other| is_alike(operation, other));
        let smaller: Vec<bool> =
            representatives.iter().map(|other| rule.converts(other, operation)).collect();
        let key = (own, smaller, rule.condition(operation));
        let position = *positions.entry(key).or_insert(groups.len());
        match groups.get_mut(position) {
            Some(group) => group.push(operation),
            None => groups.push(vec![operation]),
        }
    }
    groups
}

/// Decides which error enums convert.
#[derive(Clone, Copy)]
struct Rule<'f> {
    /// True if at most [`MOST_CONVERTED`] operations have errors.
    is_small: bool,
    features: Option<&'f Features>,
}

impl<'f> Rule<'f> {
    fn new(contract: &Contract, features: Option<&'f Features>) -> Self {
        let with_errors = contract.operations.iter().filter(|one| !one.errors.is_empty());
        Self { is_small: with_errors.count() <= MOST_CONVERTED, features }
    }

    /// An enum that can convert at all does so into itself.
    fn converts(self, from: &Operation, into: &Operation) -> bool {
        !from.errors.is_empty()
            && self.reaches(from, into)
            && self
                .features
                .is_none_or(|all| all.of_operation(into).implies(all.of_operation(from)))
            && from.errors.iter().all(|case| has(into, case))
    }

    /// Errors without codes mostly have a type in common, which converts into all enums, so that
    /// fewer conversions are enough.
    fn reaches(self, from: &Operation, into: &Operation) -> bool {
        if from.service == into.service {
            self.is_small || has_coded_errors(from)
        } else {
            self.is_small && has_coded_errors(from)
        }
    }

    fn condition(self, operation: &Operation) -> Option<&'f Condition> {
        self.features.map(|all| all.of_operation(operation))
    }
}

fn has(operation: &Operation, case: &ErrorCase) -> bool {
    operation.errors.iter().any(|own| {
        let alike = match (&own.kind, &case.kind) {
            (ErrorKind::Coded(own), ErrorKind::Coded(other)) => own == other,
            // Enums over media types differ from operation to operation.
            (ErrorKind::Codeless { choice: Some(_), .. }, _) => false,
            (own, other) => own == other && !multipart(own),
        };
        alike && own.rust == case.rust && own.status == case.status
    })
}

fn multipart(kind: &ErrorKind) -> bool {
    kind.media().iter().any(|media| matches!(media.content, Content::Multipart(_)))
}

/// A variant with names for its content, which is both a pattern and an expression.
fn variant_pattern(case: &ErrorCase, scope: &mut Scope<'_>) -> String {
    if matches!(case.kind, ErrorKind::Coded(_)) {
        return format!("{}(problem)", case.rust);
    }
    let entry = error_entry("", case, scope);
    let fields: Vec<&str> =
        entry.inner.iter().filter_map(|field| field.left.split(':').next()).collect();
    match (fields.is_empty(), case.kind.media().is_empty()) {
        (true, true) => case.rust.clone(),
        (true, false) => format!("{}(body)", case.rust),
        (false, _) => format!("{} {{ {} }}", case.rust, fields.join(", ")),
    }
}
