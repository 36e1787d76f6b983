//! The operations, statuses and error codes that a run has reached.

use std::collections::{BTreeMap, BTreeSet};

use counterpart_diagnostic::render::escape;
use counterpart_model::{Contract, ErrorKind, Operation, Status};
use counterpart_values::resources::title;
use itertools::Itertools;
use serde_json::{Value, json};

use crate::listing::abridged;
use crate::trial_count::TrialCount;

/// Maximum number of operations that the text lists.
const LISTED: usize = 12;

#[derive(Debug)]
pub(crate) struct Coverage {
    pub(crate) operations: Vec<Reach>,
}

/// The responses of one operation.
#[derive(Debug, Clone, Default)]
pub(crate) struct Reach {
    id: String,
    /// Whether a valid request has succeeded.
    pub(crate) has_succeeded: bool,
    /// The number of responses by status.
    pub(crate) responses: BTreeMap<u16, usize>,
    pub(crate) trials: TrialCount,
    statuses: Tally,
    codes: Tally,
}

/// Declared statuses or codes.
#[derive(Debug, Clone, Default)]
struct Tally {
    reached: BTreeSet<String>,
    missed: BTreeSet<String>,
}

impl Tally {
    fn new(declared: impl Iterator<Item = String>) -> Self {
        Self { reached: BTreeSet::new(), missed: declared.collect() }
    }

    fn reach(&mut self, name: &str) {
        self.reached.extend(self.missed.take(name));
    }

    fn json(&self) -> Value {
        json!({ "reached": self.reached, "missed": self.missed })
    }
}

impl Reach {
    pub(crate) fn new(contract: &Contract, operation: &Operation) -> Self {
        let statuses = operation.responses.iter().map(|response| response.status);
        let statuses = statuses.chain(operation.errors.iter().map(|error| error.status));
        let codes = operation.errors.iter().filter_map(|error| match error.kind {
            ErrorKind::Coded(id) => Some(contract.problems.get(id.0 as usize)?.code.clone()),
            _ => None,
        });
        let statuses = Tally::new(statuses.map(Status::key));
        let codes = Tally::new(codes);
        Self { statuses, codes, ..Self::titled(title(operation)) }
    }

    /// An operation of which no status is known.
    pub(crate) fn titled(id: String) -> Self {
        Self { id, ..Self::default() }
    }

    pub(crate) fn record(&mut self, status: u16, declared: Option<Status>, code: Option<&str>) {
        *self.responses.entry(status).or_default() += 1;
        declared.into_iter().for_each(|declared| self.statuses.reach(&declared.key()));
        code.into_iter().for_each(|code| self.codes.reach(code));
    }

    /// `404, 409, stale`
    fn missed(&self) -> String {
        self.statuses.missed.iter().chain(&self.codes.missed).join(", ")
    }
}

/// The number of reached and of declared things of one kind.
struct Total {
    name: &'static str,
    reached: usize,
    declared: usize,
}

impl Coverage {
    fn totals(&self) -> [Total; 3] {
        let total = |name, tally: fn(&Reach) -> &Tally| {
            let reached: usize =
                self.operations.iter().map(|reach| tally(reach).reached.len()).sum();
            let missed: usize = self.operations.iter().map(|reach| tally(reach).missed.len()).sum();
            Total { name, reached, declared: reached + missed }
        };
        let reached = self.operations.iter().filter(|reach| reach.has_succeeded).count();
        let operations = Total { name: "operations", reached, declared: self.operations.len() };
        [
            operations,
            total("statuses", |reach| &reach.statuses),
            total("codes", |reach| &reach.codes),
        ]
    }

    pub(crate) fn text(&self) -> String {
        let totals = self.totals().into_iter().filter(|total| total.declared > 0);
        let totals: Vec<String> = totals
            .map(|Total { name, reached, declared }| format!("{reached} of {declared} {name}"))
            .collect();
        let mut text = format!(
            "reached {}\n",
            if totals.is_empty() { "nothing".to_owned() } else { totals.join(", ") }
        );
        let made: usize = self.operations.iter().map(|reach| reach.trials.made).sum();
        let missing: usize = self.operations.iter().map(|reach| reach.trials.missing()).sum();
        if missing > 0 {
            text += &format!("        {missing} of {} test cases didn't run\n", made + missing);
        }

        // The checks already name the operations that were not called.
        let gaps = self
            .operations
            .iter()
            .filter(|reach| !reach.responses.is_empty() && !reach.missed().is_empty());
        let lines = gaps.map(|reach| format!("{}: not reached: {}", reach.id, reach.missed()));
        for line in abridged(lines, LISTED) {
            text += &format!("        {}\n", escape(&line));
        }
        text
    }

    pub(crate) fn json(&self) -> Value {
        let operation = |reach: &Reach| {
            json!({
                "id": reach.id,
                "succeeded": reach.has_succeeded,
                "responses": reach.responses,
                "trials": reach.trials.json(),
                "statuses": reach.statuses.json(),
                "codes": reach.codes.json(),
            })
        };
        let total = |total: Total| {
            (total.name, json!({ "reached": total.reached, "declared": total.declared }))
        };
        let totals: Value = self.totals().into_iter().map(total).collect();
        json!({ "totals": totals, "operations": self.operations.iter().map(operation).collect::<Vec<_>>() })
    }

    /// Names and values for the `properties` of a JUnit test suite.
    pub(crate) fn properties(&self) -> Vec<(String, String)> {
        let total = |total: Total| {
            (format!("reached {}", total.name), format!("{} of {}", total.reached, total.declared))
        };
        let mut properties = Vec::from(self.totals().map(total));
        for reach in &self.operations {
            let reached = reach.statuses.reached.iter().chain(&reach.codes.reached).join(", ");
            properties.push((format!("{} reached", reach.id), reached));
            properties.push((format!("{} not reached", reach.id), reach.missed()));
        }
        properties
    }
}
