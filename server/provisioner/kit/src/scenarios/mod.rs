//! Requests that find out whether a provisioner keeps to a rule.
//!
//! A scenario reports violations to the [`Session`]. It ends early if a response is unusable; its rules are then skipped,
//! because the cause is reported for another one.

mod apply;
mod inspect;
mod invalid;
mod operation;
mod pair;
mod plan;

use crate::session::{Checked, Session};

pub(crate) struct Scenario {
    /// The rules that hold if the scenario ends without a violation.
    pub(crate) rules: &'static [&'static str],
    pub(crate) run: fn(&mut Session<'_>) -> Checked,
}

const fn scenario(rules: &'static [&'static str], run: fn(&mut Session<'_>) -> Checked) -> Scenario {
    Scenario { rules, run }
}

pub(crate) const SCENARIOS: &[Scenario] = &[
    scenario(&["P-01"], plan::paths),
    scenario(&["P-08"], plan::unusual_names),
    scenario(&["P-30"], apply::repeated),
    scenario(&["P-20"], plan::changes_nothing),
    scenario(&["P-21"], plan::placeholders),
    scenario(&["P-22"], plan::removal),
    scenario(&["P-23"], apply::without_plan),
    scenario(&["P-31"], apply::removed_twice),
    scenario(&["P-33", "P-32"], apply::updated),
    scenario(&["P-34"], apply::concurrent),
    scenario(&["P-35", "P-05", "P-10"], apply::failing),
    scenario(&["P-36"], apply::one_failing),
    scenario(&["P-14"], apply::order),
    scenario(&["P-15"], apply::two_environments),
    scenario(&["P-12"], apply::sensitive_outputs),
    scenario(&["P-13"], apply::outputs),
    scenario(&["P-40"], pair::unknown_type),
    scenario(&["P-41"], pair::other_kind),
    scenario(&["P-42"], pair::inspection),
    scenario(&["P-64", "P-62"], inspect::never_created),
    scenario(&["P-65", "P-61"], inspect::created),
    scenario(&["P-66"], inspect::repeated),
    scenario(&["P-67"], inspect::fewer_settings),
    scenario(&["P-68"], inspect::backend_down),
    scenario(&["P-56"], operation::unknown),
    scenario(&["P-59"], operation::restart),
    scenario(&["P-75"], pair::description),
    scenario(&["P-77"], invalid::hostile_names),
    scenario(&["P-70", "P-72"], invalid::faults_and_limits),
    scenario(&["P-71"], invalid::every_violation),
    scenario(&["P-73"], invalid::duplicate_properties),
    scenario(&["P-74"], invalid::excessive),
];
