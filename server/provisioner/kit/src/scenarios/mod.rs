//! Requests that find out whether a provisioner keeps to a rule.
//!
//! A scenario reports violations to the [`Session`]. It ends early if a response is unusable; its
//! rules are then skipped, because the cause is reported for another one.
//!
//! After each plan and apply, the session inspects the resources of the scenario and two
//! bystanders. Many scenarios therefore only send changes.

mod apply;
mod extensions;
mod identity;
mod inspect;
mod invalid;
mod life_cycle;
mod limits;
mod operation;
mod pair;
mod plan;

use crate::session::{Checked, Session};

pub(crate) struct Scenario {
    /// The rules that hold if the scenario ends without a violation.
    pub(crate) rules: &'static [&'static str],
    pub(crate) run: fn(&mut Session<'_>) -> Checked,
    /// Whether other scenarios rely on it, so that it runs even if its rules are not selected.
    pub(crate) is_basic: bool,
}

const fn scenario(
    rules: &'static [&'static str],
    run: fn(&mut Session<'_>) -> Checked,
) -> Scenario {
    Scenario { rules, run, is_basic: false }
}

const fn basic(rules: &'static [&'static str], run: fn(&mut Session<'_>) -> Checked) -> Scenario {
    Scenario { rules, run, is_basic: true }
}

/// The order decides which rule gets the blame: inspections are checked before their results are
/// trusted, and changes of one resource before those of several.
pub(crate) const SCENARIOS: &[Scenario] = &[
    basic(&["P-01"], plan::paths),
    scenario(&["P-08"], plan::unusual_names),
    basic(&["P-64", "P-62"], inspect::never_created),
    basic(&["P-66"], inspect::repeated),
    basic(&["P-30", "P-38"], apply::repeated),
    scenario(&["P-65", "P-61", "P-69"], inspect::created),
    basic(&["P-21"], plan::placeholders),
    basic(&["P-22"], plan::removal),
    scenario(&["P-23"], apply::without_plan),
    scenario(&["P-31"], apply::removed_twice),
    basic(&["P-33", "P-32"], apply::updated),
    scenario(&["P-81"], inspect::real_settings),
    scenario(&["P-37", "P-24"], life_cycle::one_resource),
    scenario(&["P-39"], life_cycle::history),
    scenario(&["P-18"], life_cycle::several_resources),
    scenario(&["P-20"], plan::changes_nothing),
    scenario(&["P-34"], apply::concurrent),
    scenario(&["P-35", "P-05", "P-06", "P-10", "P-29"], apply::failing),
    scenario(&["P-25"], plan::refused_settings),
    scenario(&["P-36"], apply::one_failing),
    scenario(&["P-14"], apply::order),
    scenario(&["P-15"], identity::environments),
    scenario(&["P-16"], identity::applications),
    scenario(&["P-17"], identity::similar_names),
    scenario(&["P-12"], apply::sensitive_outputs),
    scenario(&["P-13"], apply::outputs),
    scenario(&["P-40"], pair::unknown_type),
    scenario(&["P-41"], pair::other_kind),
    scenario(&["P-42"], pair::inspection),
    scenario(&["P-82"], inspect::references),
    scenario(&["P-67"], inspect::fewer_settings),
    scenario(&["P-56"], operation::unknown),
    scenario(&["P-75"], pair::description),
    scenario(&["P-77"], invalid::hostile_names),
    scenario(&["P-70", "P-78", "P-79"], invalid::faults),
    scenario(&["P-72"], limits::accepted),
    scenario(&["P-76"], limits::code_points),
    scenario(&["P-71"], invalid::every_violation),
    scenario(&["P-73"], invalid::duplicate_properties),
    scenario(&["P-18"], life_cycle::all_resources),
    scenario(&["P-68"], inspect::backend_down),
    scenario(&["P-59"], operation::restart),
    scenario(&["P-74"], invalid::excessive),
    // These come last, so that their requests can't affect any other rule.
    scenario(&["P-93"], extensions::announced_limit),
    scenario(&["P-90", "P-91"], extensions::plans),
];
