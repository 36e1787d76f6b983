//! Makes the values of a writing request unique, so that it cannot select an existing resource.
//!
//! A name is always made unique. Any other borrowed value may be a name too, so it is only sent as
//! it is after the server has refused the request without it. For the example
//! `{"name": "nightly", "cron": "0 0 * * *"}`, the requests are
//! `{"name": "nightlyqhzvke", "cron": "0 0 * * *wbdmxa"}` and then
//! `{"name": "nightlyuuprcf", "cron": "0 0 * * *"}`.

use super::Session;
use crate::campaign::builder::Rewritten;
use crate::campaign::probe::{Exchange, Probe, Purpose};
use crate::campaign::safety::guard::{Risk, stores_values};
use crate::draft::Draft;
use crate::operation_index::OperationIndex;

/// Maximum number of requests that keep one or two borrowed values, before a request keeps all of
/// them.
const MAX_ATTEMPTS: usize = 32;
/// Maximum number of names that are tried for one request. Earlier runs may have left a long row of
/// them.
const MAX_TAKEN: usize = 200;

impl<'c> Session<'c> {
    /// Sends a request, with unique values if it writes. Returns `None` if it is not sent, or gets
    /// no response.
    pub(super) fn send_with_unique_values(
        &mut self,
        at: OperationIndex,
        probe: &Probe<'c>,
    ) -> Option<Exchange> {
        let operation = probe.draft.layout.operation;
        let writes = stores_values(operation);
        // The values that the request must avoid are among the results.
        if self.sender.hindrance_to_trial(at).is_none() && !self.records[at].reach.has_succeeded {
            self.learner(at).survey(&probe.draft);
        }

        // Even a creation that may overwrite is tried with unique values first, since only then can
        // the run delete its resource.
        let may_overwrite = self.plan.may_overwrite(operation);
        if !writes
            || (may_overwrite && !self.known.resources.kinds.is_creator(operation))
            || self.sender.have_tests_ended()
        {
            return self.send_unchanged(at, probe);
        }

        let Rewritten { draft, places } = self.with_free_names(at, &probe.draft, &[])?;
        let mut last = self.send_instead(at, probe, draft)?;
        // The server may insist on some of the original values.
        for kept in choices(&places, MAX_ATTEMPTS.min(self.sender.requests_left(at) / 4)) {
            let may_miss_value =
                !last.is_success && !matches!(last.response.status, 401 | 405 | 429);
            if probe.purpose != Purpose::Valid || !may_miss_value {
                break;
            }

            let draft = self.with_free_names(at, &probe.draft, &kept)?.draft;
            let Some(exchange) = self.send_instead(at, probe, draft) else { continue };
            if exchange.is_success {
                self.known.operations[at].verbatim.extend(kept);
            }
            last = exchange;
        }

        if may_overwrite
            && probe.purpose == Purpose::Valid
            && !last.is_success
            && last.rewritten.is_some()
        {
            return self.send_unchanged(at, probe);
        }
        Some(last)
    }

    /// Sends a probe with other values.
    fn send_instead(
        &mut self,
        at: OperationIndex,
        probe: &Probe<'c>,
        draft: Draft<'c>,
    ) -> Option<Exchange> {
        if draft.values == probe.draft.values {
            return self.send_unchanged(at, probe);
        }
        let instead = Probe { draft, ..probe.clone() };
        let exchange = self.send_unchanged(at, &instead)?;
        Some(Exchange { rewritten: Some(instead.draft.values), ..exchange })
    }

    /// Returns `None` if each name that the run tries is taken.
    fn with_free_names(
        &mut self,
        at: OperationIndex,
        original: &Draft<'c>,
        kept: &[String],
    ) -> Option<Rewritten<'c>> {
        for _ in 0..MAX_TAKEN {
            let rewritten = self.builder.rewritten(&mut self.known, at, original, kept);
            if !self.has_taken_name(at, &rewritten.draft) {
                return Some(rewritten);
            }
        }
        self.records[at].note_withheld(Risk::Name);
        None
    }
}

/// The sets of places whose values are kept, the smallest first: at most `most` of one or two, and
/// then all.
fn choices(places: &[String], most: usize) -> Vec<Vec<String>> {
    let singles = places.iter().map(|place| vec![place.clone()]);
    let pairs = places.iter().enumerate().flat_map(|(index, second)| {
        places.iter().take(index).map(move |first| vec![first.clone(), second.clone()])
    });
    let smaller = singles.chain(pairs).filter(|kept| kept.len() < places.len()).take(most);
    smaller.chain((!places.is_empty()).then(|| places.to_vec())).collect()
}
