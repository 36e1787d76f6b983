//! A campaign only proves something if enough has happened in it.

use std::collections::BTreeMap;

use super::audit::AuditLog;
use super::exchange::{Action, Exchange, Kind, Outcome};
use super::operator::{Access, Period};

/// The least number of successes of each operation.
const SUCCESSES: usize = 5;
/// The least number of decisions that follow a revocation, and that follow a grant.
const DECISIONS: usize = 20;

pub(super) fn has_enough_successes(exchanges: &[Exchange]) -> bool {
    let actions = [Action::Create, Action::Patch, Action::Delete, Action::Read, Action::List];
    let operations =
        actions.into_iter().flat_map(|action| [(Kind::Bundle, action), (Kind::Cloud, action)]);
    operations.chain([(Kind::Bundle, Action::Versions)]).all(|operation| {
        let is_success = |sent: &&Exchange| {
            (sent.request.kind, sent.request.action) == operation && sent.succeeded()
        };
        exchanges.iter().filter(is_success).count() >= SUCCESSES
    })
}

pub(super) fn has_enough_decisions(exchanges: &[Exchange], periods: &[Period]) -> bool {
    [Access::Revoked, Access::Granted]
        .into_iter()
        .all(|access| decisions(exchanges, periods, access) >= DECISIONS)
}

pub(super) fn print_counts(exchanges: &[Exchange], audit: &AuditLog, periods: &[Period]) {
    let mut outcomes: BTreeMap<_, usize> = BTreeMap::new();
    exchanges.iter().for_each(|sent| *outcomes.entry(sent.outcome()).or_default() += 1);
    let changes = || exchanges.iter().filter(|sent| audit.changed_object(sent).is_some());
    let unacknowledged = changes().filter(|sent| !sent.succeeded()).count();
    println!("{} requests: {outcomes:?}", exchanges.len());
    println!("{} changes, {unacknowledged} of them without an acknowledgement", changes().count());
    let [denials, successes] =
        [Access::Revoked, Access::Granted].map(|access| decisions(exchanges, periods, access));
    println!(
        "{} commands, {denials} denials after a revocation, {successes} successes after a grant",
        periods.len()
    );
}

/// The number of requests that a revocation has stopped, or that a grant has let pass.
fn decisions(exchanges: &[Exchange], periods: &[Period], access: Access) -> usize {
    let outcome = if access == Access::Revoked { Outcome::Denied } else { Outcome::Success };
    let follows = |sent: &&Exchange| {
        periods.iter().any(|period| period.access == access && period.contains(sent))
    };
    exchanges
        .iter()
        .filter(|sent| sent.request.kind == Kind::Bundle && sent.outcome() == outcome)
        .filter(follows)
        .count()
}
