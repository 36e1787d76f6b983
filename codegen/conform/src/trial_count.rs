//! How many of an operation's trials have taken place, and why the others have not.

use std::collections::BTreeMap;

use itertools::Itertools;
use serde_json::{Value, json};

/// The reason for which a trial was not sent, or its response says nothing about its value.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Hindrance {
    Time,
    Interruption,
    Requests,
    Busy,
    NoResponse,
    /// The valid request gets the same status as the trial, as it does after a token has expired.
    BaselineFails,
}

impl Hindrance {
    fn text(self) -> &'static str {
        match self {
            Self::Time => "the `--time` limit was reached",
            Self::Interruption => "the run was interrupted",
            Self::Requests => "the `--requests` limit was reached",
            Self::Busy => "the server was busy or rate limiting requests",
            Self::NoResponse => "the server stopped responding",
            Self::BaselineFails => "a request that had succeeded earlier started failing",
        }
    }

    fn as_str(self) -> &'static str {
        match self {
            Self::Time => "time",
            Self::Interruption => "interrupted",
            Self::Requests => "requests",
            Self::Busy => "busy",
            Self::NoResponse => "no-response",
            Self::BaselineFails => "valid-request-fails",
        }
    }
}

#[derive(Debug, Clone, Default)]
pub(crate) struct TrialCount {
    pub(crate) made: usize,
    /// Those that could have changed existing data. They are not missing, since no run sends them.
    pub(crate) withheld: usize,
    missing: BTreeMap<Hindrance, usize>,
    /// True if there was not even the time to list all trials.
    pub(crate) is_lower_bound: bool,
}

impl TrialCount {
    pub(crate) fn miss(&mut self, count: usize, hindrance: Hindrance) {
        if count > 0 {
            *self.missing.entry(hindrance).or_default() += count;
        }
    }

    /// Takes back trials that were counted as made.
    pub(crate) fn retract(&mut self, count: usize, hindrance: Hindrance) {
        self.made = self.made.saturating_sub(count);
        self.miss(count, hindrance);
    }

    pub(crate) fn missing(&self) -> usize {
        self.missing.values().sum()
    }

    /// `12 of 19 test cases didn't run`
    pub(crate) fn shortfall(&self) -> String {
        let missing = self.missing();
        if self.is_lower_bound {
            format!("{missing} or more test cases didn't run")
        } else {
            format!("{missing} of {} test cases didn't run", self.made + missing)
        }
    }

    /// ``because the `--time` limit was reached``
    pub(crate) fn reasons(&self) -> String {
        let reasons = self.missing.keys().map(|hindrance| hindrance.text()).join(", or ");
        format!("because {reasons}")
    }

    pub(crate) fn json(&self) -> Value {
        let reasons = self.missing.iter().map(|(hindrance, count)| (hindrance.as_str(), *count));
        json!({
            "made": self.made,
            "missing": self.missing(),
            "reasons": reasons.collect::<Value>(),
            "withheld": self.withheld,
        })
    }
}
