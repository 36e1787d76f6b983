//! Checks the rules for pages against a server.
//!
//! The server's data is unknown, but a list must be the same for every page size. So each list is
//! read twice with the steps of a generated client, and the items are compared. Both walks can lose
//! the same items, as with a `first` that is too high, so further walks with other keys look for
//! items outside the list. After a fault, rules that differ in one key show which key is wrong.
//! If a cursor ends early, the operation's offset or page number is tried too.
//!
//! Items are compared by the rule's `id`, else by a property such as `id` or `uuid`, and else as a
//! whole. Two empty lists are equal too, so such a list fails if its responses fill another array.
//!
//! | file | job |
//! |---|---|
//! | `list.rs` | builds the first request of a list, with a page size |
//! | `rule.rs` | states a rule for the runtime, and lists the rules that differ in one key |
//! | `walk.rs` | sends the requests of one walk, within a share of the limits |
//! | `fault.rs` | compares walks |
//! | `round.rs` | chooses the page sizes and the walks for one rule |
//! | `examination.rs` | repeats rounds until a fault is certain, and finds the key to correct |

mod examination;
mod fault;
mod list;
mod round;
mod rule;
mod walk;

use std::time::Instant;

use counterpart::client::Tolerance;
use counterpart_model::{Contract, Operation, Paging};
use counterpart_values::resources::title;

use crate::client::{Client, SendError, base_paths, hiding_keys};
use crate::document::Document;
use crate::hints::Hints;
use crate::http::Options;
use crate::report::{self, Check, Level, Outcome, Report};
use crate::selection::Selection;
use examination::{Verdict, examine};
use list::List;
use walk::{Budget, Walker};

/// Checks whether the pagers of a client would deliver each item of a server once.
///
/// The operations of the document need their rules, as `counterpart conform --pages` reads them
/// from a `counterpart.toml`. Only `GET` is sent, unless [`Calls::All`](crate::http::Calls::All) allows
/// lists with `POST`.
#[derive(Debug, Clone)]
pub struct PageCheck {
    options: Options,
    hints: Hints,
    selection: Selection,
    tolerance: Tolerance,
}

impl PageCheck {
    /// A check of all lists, without hints, as a strict client reads them.
    pub fn new(options: Options) -> Self {
        let tolerance = Tolerance::Strict;
        Self { options, hints: Hints::default(), selection: Selection::default(), tolerance }
    }

    /// Uses the examples of the document for required parameters.
    #[must_use]
    pub fn hints(self, hints: Hints) -> Self {
        Self { hints, ..self }
    }

    /// Limits the check to some operations.
    #[must_use]
    pub fn select(self, selection: Selection) -> Self {
        Self { selection, ..self }
    }

    /// Reads JSON as a tolerant client does.
    #[must_use]
    pub fn tolerant(self) -> Self {
        Self { tolerance: Tolerance::Tolerant, ..self }
    }

    /// Adds a check for each operation that has a rule. A run that has compared no list has a
    /// failed check, too.
    ///
    /// Returns an error if the server accepts no connection.
    pub fn check_server(
        &self,
        client: &Client,
        document: &Document,
        report: &mut Report,
    ) -> Result<(), SendError> {
        let started = Instant::now();
        let contract = &document.contract;
        let mut lists = Vec::new();
        let mut skipped = Vec::new();
        for operation in contract.operations.iter().filter(|one| self.selection.contains(one)) {
            let Some(paging) = &operation.policy.paging else { continue };
            match List::new(self, client, contract, (operation, paging)) {
                Ok(list) => lists.push(list),
                Err(reason) => skipped.push(check(operation, paging, Verdict::skip(reason))),
            }
        }

        let client = hiding_keys(client, contract, &self.options.values).accepting_only_decodable();
        let mut clients = candidates(&client, contract);
        let mut has_compared = false;
        for (done, list) in lists.iter().enumerate() {
            report.progress(&format!("reading {} …", title(list.operation)));
            // Most lists need less than an equal share of the time, so each may take twice that.
            let shares = u32::try_from((lists.len() - done).div_ceil(2)).unwrap_or(u32::MAX);
            let left = self.options.time.saturating_sub(started.elapsed());
            let budget = Budget::new(left / shares, left, self.options.requests);

            let mut verdict = examine(&mut Walker::new(list, &mut clients, budget))?;
            verdict.message = client.redact(&verdict.message);
            has_compared |= verdict.outcome != Outcome::Skip;
            report.add(check(list.operation, list.paging, verdict));
        }

        let reason = if lists.is_empty() && skipped.is_empty() {
            "none apply to the selected operations"
        } else {
            "no second page was fetched for any list"
        };
        skipped.into_iter().for_each(|check| report.add(check));
        if !has_compared {
            let message = format!("no pagination rules were checked: {reason}");
            report.add(report::check("run", Outcome::Fail, message));
        }
        Ok(())
    }
}

/// The clients for the base paths that a list may have. A URL with a path is taken as it is.
fn candidates(given: &Client, contract: &Contract) -> Vec<Client> {
    let paths = base_paths(given.base(), contract);
    paths.iter().map(|path| given.below(path)).chain([given.clone()]).collect()
}

fn check(operation: &Operation, paging: &Paging, verdict: Verdict) -> Check {
    Check {
        id: title(operation),
        rule: format!("Pagination rule {} must return each item exactly once.", paging.rule),
        level: Level::Must,
        outcome: verdict.outcome,
        message: verdict.message,
        curl: verdict.curl,
    }
}
