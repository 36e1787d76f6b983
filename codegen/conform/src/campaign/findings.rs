//! Collects the differences between the server and the document, and the other results of each
//! operation.

use std::collections::HashSet;
use std::ops::Range;

use counterpart_model::{Contract, Operation};
use counterpart_values::resources::Address;

use super::probe::Sent;
use super::safety::guard::Risk;
use crate::coverage::Reach;
use crate::excerpt::Excerpt;
use crate::id::{Gist, Key};
use crate::report::Outcome;

/// The results of the requests to an operation.
#[derive(Default)]
pub(super) struct Record {
    pub(super) findings: Findings,
    pub(super) reach: Reach,
    /// The ids of the differences that trials without a result could have shown.
    pub(super) untested: HashSet<String>,
    /// Set if a request was not sent, because it could have changed the data of others.
    pub(super) withheld: Option<Risk>,
    /// The name of a reference to existing data without which the baseline has failed.
    pub(super) missing_reference: Option<String>,
    /// Set if a valid request got the status 404 or 410.
    pub(super) has_reported_absence: bool,
    /// For each success that may have created an account, its address if that's known.
    pub(super) accounts: Vec<Option<Address>>,
}

/// The findings for an operation, in the order of their requests.
#[derive(Default)]
pub(super) struct Findings(pub(super) Vec<Finding>);

pub(super) struct Finding {
    pub(super) key: Key,
    /// The [`cause`](crate::http::Mismatch::cause) of a mismatch in a response.
    pub(super) cause: Option<String>,
    pub(super) gist: Gist,
    pub(super) outcome: Outcome,
    pub(super) message: String,
    /// The description of the request, if the message introduces a list.
    pub(super) case: Option<String>,
    pub(super) sent: Sent,
    pub(super) response: Option<Excerpt>,
    /// Set if each body with this mistake begins with another one that the user has accepted. It
    /// is only a warning then, since a file of accepted differences need only have the first.
    pub(super) follows_accepted: bool,
}

impl Record {
    pub(super) fn new(contract: &Contract, operation: &Operation) -> Self {
        Self { reach: Reach::new(contract, operation), ..Self::default() }
    }

    /// The guard checks references and then actions last, so those risks are the ones that keep a
    /// request from passing.
    pub(super) fn note_withheld(&mut self, risk: Risk) {
        // Other requests to the operation don't have that value, so it explains no failure.
        if risk == Risk::DestructiveValue {
            return;
        }
        if risk == Risk::Action || !matches!(self.withheld, Some(Risk::Reference | Risk::Action)) {
            self.withheld = Some(risk);
        }
    }

    /// Returns true if there are responses, and all of them refuse the credentials.
    pub(super) fn refuses_caller(&self) -> bool {
        let statuses = &self.reach.responses;
        !statuses.is_empty() && statuses.keys().all(|status| matches!(status, 401 | 403))
    }
}

impl Findings {
    pub(super) fn has(&self, is_match: impl Fn(&Key) -> bool) -> bool {
        self.0.iter().any(|finding| is_match(&finding.key))
    }

    /// The position of the next finding.
    pub(super) fn end(&self) -> usize {
        self.0.len()
    }

    /// Removes the server errors at these positions, because another request explains them with
    /// fewer values.
    pub(super) fn retract_server_errors(&mut self, positions: Range<usize>) {
        let is_server_error = |one: &mut Finding| matches!(one.key, Key::ServerError { .. });
        self.0.extract_if(positions, is_server_error).for_each(drop);
    }

    pub(super) fn same_as(&mut self, finding: &Finding) -> Option<&mut Finding> {
        self.0.iter_mut().find(|other| {
            other.cause == finding.cause && other.case == finding.case && other.gist == finding.gist
        })
    }
}
