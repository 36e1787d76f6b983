//! Keeps the names of published versions.
//!
//! Code that was written for a published version uses its methods, types, fields and variants.
//! [`keep_names`] gives them the same names in the next version:
//!
//! - Operations, services, properties, parameters and values correspond if the contract has the
//!   same name for them, and types if they are used in corresponding places.
//! - Whatever corresponds keeps its name. A new name that would be equal is changed.
//! - A component that was an inline schema before has both names.

mod fields;
mod pairs;
mod policy;
mod types;

use super::{Claim, Scope};
use crate::lower::problem::naming::short_name;
use counterpart_model::{
    Contract, ErrorCase, ErrorKind, Operation, OperationNames, Problem, Service,
};
use pairs::Pairs;
use std::collections::BTreeSet;

/// Gives a contract the names of an earlier version.
///
/// To keep the names of several versions, lower them from the oldest to the newest, and keep in
/// each one the names of the version before it.
pub fn keep_names(contract: &mut Contract, earlier: &Contract) {
    let pairs = Pairs::new(contract, earlier);
    services(&mut contract.services, &earlier.services);
    services(&mut contract.webhooks.services, &earlier.webhooks.services);
    operations(&mut contract.operations, &earlier.operations);
    operations(&mut contract.webhooks.operations, &earlier.webhooks.operations);
    schemes(contract, earlier);
    problems(contract, earlier);
    for operation in contract.operations.iter_mut().chain(&mut contract.webhooks.operations) {
        let before =
            earlier.all_operations().find(|before| before.names.wire == operation.names.wire);
        if let Some(before) = before {
            fields::operation(operation, before);
            errors(operation, &contract.problems, before, &earlier.problems);
        }
    }
    fields::definitions(contract, earlier, &pairs);
    types::keep(contract, earlier, &pairs);
    policy::refresh(contract);
}

/// One name of a scope.
struct Entry<'n> {
    name: &'n mut String,
    /// The name of the corresponding item in the earlier version.
    earlier: Option<&'n str>,
    /// Other identifiers, if the name belongs to a different item of the earlier version.
    claim: Claim,
}

/// Names the items of one scope. Items without a corresponding one get names that the earlier
/// version does not use.
fn keep<'n>(entries: Vec<Entry<'n>>, earlier: impl IntoIterator<Item = &'n str>) {
    let mut scope = Scope::new();
    let mut free: BTreeSet<&str> = earlier.into_iter().collect();
    free.iter().for_each(|name| scope.take(*name));
    let mut others = Vec::new();
    for Entry { name, earlier, claim } in entries {
        match earlier.filter(|earlier| free.remove(earlier)) {
            Some(earlier) => earlier.clone_into(name),
            None => others.push((claim.preferring(name.as_str()), name)),
        }
    }
    let claims: Vec<Claim> = others.iter().map(|(claim, _)| claim.clone()).collect();
    others
        .into_iter()
        .zip(scope.assign(&claims))
        .for_each(|((_, name), assigned)| *name = assigned);
}

fn services(services: &mut [Service], earlier: &[Service]) {
    let before = |wire: &str| earlier.iter().find(|service| service.wire == wire);
    let mut traits = Vec::new();
    let mut modules = Vec::new();
    for service in services {
        let before = before(&service.wire);
        traits.push(Entry {
            name: &mut service.rust,
            earlier: before.map(|before| before.rust.as_str()),
            claim: Claim::variant(&service.wire),
        });
        modules.push(Entry {
            name: &mut service.field,
            earlier: before.map(|before| before.field.as_str()),
            claim: Claim::field(&service.wire),
        });
    }
    keep(traits, earlier.iter().map(|service| service.rust.as_str()));
    keep(modules, earlier.iter().map(|service| service.field.as_str()));
}

fn operations(operations: &mut [Operation], earlier: &[Operation]) {
    let before =
        |wire: &str| earlier.iter().map(|before| &before.names).find(|names| names.wire == wire);
    let mut stems = Vec::new();
    let mut methods = Vec::new();
    for OperationNames { wire, stem, method, .. } in
        operations.iter_mut().map(|found| &mut found.names)
    {
        let before = before(wire);
        let earlier = before.map(|before| before.stem.as_str());
        stems.push(Entry { name: stem, earlier, claim: Claim::variant(wire) });
        let earlier = before.map(|before| before.method.as_str());
        methods.push(Entry { name: method, earlier, claim: Claim::field(wire) });
    }
    keep(stems, earlier.iter().map(|operation| operation.names.stem.as_str()));
    keep(methods, earlier.iter().map(|operation| operation.names.method.as_str()));
    for operation in operations {
        let names = &mut operation.names;
        names.request = format!("{}Request", names.stem);
        names.response = format!("{}Response", names.stem);
        names.error = format!("{}Error", names.stem);
    }
}

fn schemes(contract: &mut Contract, earlier: &Contract) {
    let names = contract.schemes.iter_mut().map(|scheme| &mut scheme.name);
    fields::by_wire(names, earlier.schemes.iter().map(|scheme| &scheme.name));
}

fn problems(contract: &mut Contract, earlier: &Contract) {
    // Snapshots don't record whether their code had long names or numbers. So if `coupon-expired`
    // joins `/coupon/expired`, programs may use `CouponExpired` for either, and neither gets it.
    let wanted: BTreeSet<String> = contract.problems.iter().map(|one| one.rust.clone()).collect();
    let is_contested = |before: &Problem, current: &Problem| {
        before.rust != current.rust
            && wanted.contains(&before.rust)
            && !before.rust.starts_with(&short_name(&before.code))
    };

    let mut free: Vec<&Problem> = earlier.problems.iter().collect();
    let mut entries = Vec::new();
    for problem in &mut contract.problems {
        let before = corresponding(problem, &free);
        free.retain(|other| before.is_none_or(|before| !std::ptr::eq(*other, before)));
        if let Some(before) = before {
            fields::problem(problem, before);
        }
        let before = before.filter(|before| !is_contested(before, problem));
        let claim = Claim::variant(&problem.code);
        entries.push(Entry {
            name: &mut problem.rust,
            earlier: before.map(|before| before.rust.as_str()),
            claim,
        });
    }
    keep(entries, earlier.problems.iter().map(|problem| problem.rust.as_str()));
}

/// The problem with the same code and status. If there are several, one with the same properties is
/// preferred.
fn corresponding<'p>(problem: &Problem, earlier: &[&'p Problem]) -> Option<&'p Problem> {
    let wires = |problem: &Problem| -> BTreeSet<String> {
        problem.members.iter().map(|member| member.wire.clone()).collect()
    };
    let same =
        earlier.iter().filter(|other| other.code == problem.code && other.status == problem.status);
    same.copied().max_by_key(|other| wires(other) == wires(problem))
}

/// Names the error variants of an operation: after the problem, or after the status if there is no
/// code.
fn errors(
    operation: &mut Operation,
    problems: &[Problem],
    before: &Operation,
    earlier: &[Problem],
) {
    let key = |case: &ErrorCase, problems: &[Problem]| match case.kind {
        ErrorKind::Coded(id) => problems.get(id.0 as usize).map(|problem| problem.rust.clone()),
        ErrorKind::Codeless { .. } | ErrorKind::Bare { .. } => None,
    };
    let find = |case: &ErrorCase| {
        let wanted = (case.status, key(case, problems));
        before.errors.iter().find(|other| (other.status, key(other, earlier)) == wanted)
    };
    let entries = operation.errors.iter_mut().map(|case| {
        let earlier = find(case).map(|before| before.rust.as_str());
        // The name of the problem may have changed since the variant got its name.
        let claim = Claim::identifier(key(case, problems).unwrap_or_else(|| case.rust.clone()));
        Entry { name: &mut case.rust, earlier, claim }
    });
    keep(entries.collect(), before.errors.iter().map(|case| case.rust.as_str()));
}
