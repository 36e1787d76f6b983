//! Sends the variants of an operation's baseline, and decides whether the server was right to
//! accept or refuse each.
//!
//! If a trial fails, the report names the changed value only if the same request without that
//! change does not fail in the same way.

use std::rc::Rc;

use counterpart_model::Type;
use counterpart_values::names::is_id;
use serde_json::Value;

use super::Tester;
use super::duplicates::says_value_is_taken;
use super::variants::{Expectation, Trial};
use crate::campaign::findings::Findings;
use crate::campaign::knowledge::Baseline;
use crate::campaign::options::Topic;
use crate::campaign::probe::{Exchange, Probe, Purpose, USUAL};
use crate::campaign::session::Session;
use crate::draft::{Draft, Layout, Spot};
use crate::id::{Case, Key};
use crate::operation_index::OperationIndex;
use crate::report::Outcome;
use crate::symptom::Heading;
use crate::trial_count::Hindrance;
use crate::values::{Fill, Recipe};

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Reply {
    Success,
    ServerError,
    /// Another status, or none.
    Other,
}

/// Maximum number of the items of a refused array that are sent alone.
const MAX_SINGLE_ITEMS: usize = 3;

/// A valid request that was sent, and with which later ones are compared.
#[derive(Clone)]
pub(super) struct Control<'c> {
    pub(super) draft: Draft<'c>,
    /// `None` for the request from which the trials are derived.
    spot: Option<Spot>,
    reply: Reply,
}

/// The results so far of an operation's trials in one media type.
#[derive(Default)]
pub(super) struct Series<'c> {
    /// The request from which the trials are derived comes first.
    controls: Vec<Control<'c>>,
    /// The request with all optional parts.
    pub(super) full: Option<Draft<'c>>,
    refused_parts: Vec<Spot>,
    pub(super) accepted: Vec<Rc<Trial<'c>>>,
    /// The statuses of the refusals since the last success. The reason may not be their trials, but
    /// a token that has expired, or a resource that is gone.
    unconfirmed: Vec<u16>,
}

impl<'c> Control<'c> {
    pub(super) fn from_baseline(baseline: &Baseline<'c>, findings: &Findings) -> Self {
        let reply = if baseline.has_succeeded {
            Reply::Success
        } else if findings.has(|key| matches!(key, Key::ServerError { .. })) {
            Reply::ServerError
        } else {
            Reply::Other
        };
        Self { draft: baseline.draft.clone(), spot: None, reply }
    }
}

impl<'c> Series<'c> {
    pub(super) fn new(base: Control<'c>, full: Option<Draft<'c>>) -> Self {
        Self { controls: vec![base], full, ..Self::default() }
    }
}

impl<'c> Tester<'_, 'c> {
    /// Sends the baseline in another media type. Returns that request, and its variants.
    pub(super) fn change_media_type(
        &mut self,
        baseline: &Control<'c>,
        layout: &Rc<Layout<'c>>,
    ) -> Option<(Control<'c>, Vec<Trial<'c>>)> {
        let Session { known, builder, .. } = &mut *self.session;
        let recipe = known.baseline(self.at)?.recipe;
        let mut draft = builder.draft(known, self.at, layout, recipe)?;
        let parameters = layout.operation.parameters.len();
        (0..parameters).for_each(|input| draft.set(input, baseline.draft.value(input).cloned()));

        // The content of a file may be the reason for a refusal.
        let is_same_type = layout.inputs.last().map(|input| &input.ty)
            == baseline.draft.layout.inputs.last().map(|input| &input.ty);
        let outcome = if is_same_type { Outcome::Fail } else { Outcome::Warn };
        let description = format!("the body is `{}`", layout.media?.media_type);
        let probe = Probe::valid(draft.clone(), &description);
        let trial = Trial::new(probe, Expectation::Accepted(outcome), Case::other_media_type());
        let series = &mut Series::new(baseline.clone(), None);
        let reply = Tester { session: self.session, at: self.at, series }.run_trial(&trial);

        // Valid variants of a refused request prove nothing. If nothing can be sent, they are
        // missing.
        let mut trials = self.trials(&draft, parameters);
        if reply != Reply::Success && self.session.sender.hindrance_to_trial(self.at).is_none() {
            trials.retain(|trial| trial.probe.purpose != Purpose::Valid);
        }
        Some((Control { draft, spot: None, reply }, trials))
    }

    /// Sends and judges a trial, and keeps what later ones are compared with.
    pub(super) fn run_in_series(&mut self, mut trial: Trial<'c>) {
        let is_in_refused_part =
            |spot: &Spot| self.series.refused_parts.iter().any(|outer| outer.contains(spot));
        let is_promised = matches!(trial.expectation, Expectation::Accepted(_));
        if is_promised && trial.spot.as_ref().is_some_and(is_in_refused_part) {
            trial.expectation = Expectation::Declared;
        }

        let reply = self.run_trial(&trial);
        if trial.probe.purpose == Purpose::Valid && trial.spot.is_some() {
            let draft = trial.probe.draft.clone();
            self.series.controls.push(Control { draft, spot: trial.spot.clone(), reply });
        }

        if reply == Reply::Success && is_promised {
            self.series.accepted.push(Rc::new(trial));
        } else if reply != Reply::Success && trial.is_addition {
            self.series.refused_parts.extend(trial.spot);
        }
    }

    /// Sends the valid request again. If it now gets the status of the last refusals, these have
    /// tested nothing.
    pub(super) fn confirm_refusals(&mut self) {
        let base = self.series.controls.first().filter(|base| base.reply == Reply::Success);
        let Some(base) = base.filter(|_| !self.series.unconfirmed.is_empty()) else { return };
        if self.session.sender.hindrance_to_trial(self.at).is_some() {
            return;
        }

        let probe = Probe::valid(base.draft.clone(), USUAL);
        if let Some(exchange) = self.send_renewed(probe, None) {
            let status = exchange.response.status;
            let count = self.series.unconfirmed.iter().filter(|other| **other == status).count();
            self.record().reach.trials.retract(count, Hindrance::BaselineFails);
        }
    }

    /// The request with all optional parts.
    pub(super) fn full(&mut self, base: &Draft<'c>) -> Option<Draft<'c>> {
        let Session { known, builder, .. } = &mut *self.session;
        let recipe = known.baseline(self.at)?.recipe;
        let mut full =
            builder.draft(known, self.at, &base.layout, Recipe { fill: Fill::Most, ..recipe })?;
        full.aim(&known.validator, &base.ids());
        Some(full)
    }

    /// Sends a trial, and reports it if the server's response is not the expected one.
    fn run_trial(&mut self, trial: &Trial<'c>) -> Reply {
        let start = self.record().findings.end();
        let send = |session: &mut Session<'c>| send_trial(session, self.at, trial);
        let Some(exchange) = self.session.count_trial(self.at, send) else {
            self.note_untested(trial);
            return Reply::Other;
        };
        if exchange.is_success {
            self.series.unconfirmed.clear();
        } else if exchange.response.status < 500 {
            self.series.unconfirmed.push(exchange.response.status);
        }

        // A server error is not blamed on the trial if the request fails without its change too. A
        // declared 503 adds no finding, and does not count.
        let end = self.record().findings.end();
        if exchange.response.status >= 500 && end > start {
            if reply_without_change(trial, &self.series.controls) == Reply::ServerError {
                self.record().findings.retract_server_errors(start..end);
            }
            return Reply::ServerError;
        }
        let description = &trial.probe.description;
        match trial.expectation {
            Expectation::Refused(outcome) if exchange.is_success => {
                let heading = acceptance_heading(outcome);
                let case =
                    self.session.stored_case(self.at, heading, (&trial.probe.draft, &trial.case));
                self.session.report_case(self.at, heading, (description, case), &exchange);
            }
            // The reason may be a value that was made unique.
            Expectation::Accepted(_) if exchange.rewritten.is_some() => {}
            Expectation::Accepted(outcome)
                if exchange.is_refused
                    && reply_without_change(trial, &self.series.controls) == Reply::Success =>
            {
                if self.is_refused_for_its_change(trial) {
                    self.report_refusal(trial, outcome, &exchange);
                } else if let Some(hindrance) = self.session.sender.hindrance_to_trial(self.at) {
                    // The requests that would have confirmed the refusal were not sent.
                    self.record().reach.trials.retract(1, hindrance);
                }
            }
            _ => {}
        }
        if exchange.is_success { Reply::Success } else { Reply::Other }
    }

    fn report_refusal(&mut self, trial: &Trial<'c>, outcome: Outcome, exchange: &Exchange) {
        let is_failure = outcome == Outcome::Fail
            && !says_value_is_taken(trial, exchange)
            && !self.may_break_hidden_rule(trial)
            && !self.may_name_unknown_data(trial);
        let heading = if is_failure { Heading::ValidRefused } else { Heading::RefusedByHiddenRule };

        let case = format!("{} (status {})", trial.probe.description, exchange.response.status);
        self.session.report_case(self.at, heading, (&case, trial.case.clone()), exchange);
    }

    /// The differences that a trial without a result could have shown may still exist.
    fn note_untested(&mut self, trial: &Trial<'c>) {
        let possible = match trial.expectation {
            Expectation::Refused(outcome) => vec![acceptance_heading(outcome)],
            Expectation::Accepted(_) => vec![Heading::ValidRefused, Heading::RefusedByHiddenRule],
            Expectation::Declared => Vec::new(),
        };
        for heading in possible {
            self.session.note_untested_case(self.at, heading, &trial.case);
        }
    }

    /// Rules out other reasons for a refusal: the value is taken, it needs another one next to it,
    /// or the server's state has changed.
    fn is_refused_for_its_change(&mut self, trial: &Trial<'c>) -> bool {
        if !self.session.plan.checks(Topic::Acceptance)
            || !self.session.known.is_established(self.at)
        {
            return false;
        }
        if self.accepts_similar_text(trial) {
            return false;
        }

        let draft = &trial.probe.draft;
        let spot = trial.spot.as_ref();
        let with_all = spot
            .zip(self.series.full.as_ref())
            .and_then(|(spot, full)| self.with_value(full, spot, draft.at(spot)?));
        let equalised =
            spot.and_then(|spot| self.with_equal_numbers(with_all.as_ref().unwrap_or(draft), spot));
        for draft in
            with_all.into_iter().chain(equalised).filter(|other| other.values != draft.values)
        {
            if self
                .send_renewed(Probe { draft, ..trial.probe.clone() }, spot)
                .is_some_and(|exchange| exchange.is_success)
            {
                return false;
            }
        }
        self.session.send_usual(self.at).is_some_and(|exchange| exchange.is_success)
    }

    /// Whether the trial has invented text where the server may expect a currency, a time zone or
    /// the like.
    fn may_break_hidden_rule(&self, trial: &Trial<'c>) -> bool {
        let needs_examples = self
            .session
            .known
            .baseline(self.at)
            .is_some_and(|baseline| baseline.recipe.uses_examples);
        let Some(changed) = &trial.spot else { return false };
        let is_container = trial.probe.draft.at(changed).is_some_and(|value| {
            value.is_object() || value.as_array().is_some_and(|items| items.len() == 1)
        });

        let is_free = |ty: &Type| matches!(ty, Type::Text(text) if text.format.is_none() && text.patterns.is_empty());
        let mut leaves = self.session.known.leaves(&trial.probe.draft).into_iter();
        (trial.is_addition || is_container || needs_examples)
            && leaves.any(|(spot, leaf)| changed.contains(&spot) && is_free(leaf.ty))
    }

    /// Whether the server may have refused a trial because it has nothing with an id or a name in
    /// it. No schema can list those.
    fn may_name_unknown_data(&mut self, trial: &Trial<'c>) -> bool {
        let Some(changed) = &trial.spot else { return false };
        let draft = &trial.probe.draft;

        let singles = self.with_single_items(draft, changed);
        if singles.is_empty() {
            let references = self.session.known.references(self.at, draft);
            return references
                .iter()
                .any(|one| one.default.is_none() && changed.contains(&one.spot));
        }

        // If each item is accepted alone, the reason is the length of the array.
        singles.into_iter().any(|draft| {
            let probe = Probe { draft, ..trial.probe.clone() };
            let exchange = self.send_renewed(probe, Some(changed));
            exchange.is_none_or(|exchange| !exchange.is_success || exchange.rewritten.is_some())
        })
    }

    /// The valid requests in which a longer array has only one of its last items.
    fn with_single_items(&self, draft: &Draft<'c>, spot: &Spot) -> Vec<Draft<'c>> {
        let items = draft.at(spot).and_then(Value::as_array).filter(|items| items.len() > 1);
        let last = items.into_iter().flatten().rev().take(MAX_SINGLE_ITEMS);
        last.filter_map(|item| self.with_value(draft, spot, &vec![item.clone()].into())).collect()
    }

    /// A request with another value at a spot, if that is valid.
    pub(super) fn with_value(
        &self,
        draft: &Draft<'c>,
        spot: &Spot,
        value: &Value,
    ) -> Option<Draft<'c>> {
        let mut draft = draft.clone();
        draft.at_mut(spot)?.clone_from(value);
        let ty = &draft.layout.inputs.get(spot.input)?.ty;
        self.session.known.is_valid(ty, draft.value(spot.input)?).then_some(draft)
    }

    /// A request in which all numbers are equal to one of them where they can, so that no minimum
    /// exceeds a maximum.
    fn with_equal_numbers(&self, draft: &Draft<'c>, changed: &Spot) -> Option<Draft<'c>> {
        let number = draft.at(changed).filter(|value| value.is_number())?;
        let mut equalised = draft.clone();
        for (spot, leaf) in self.session.known.leaves(draft) {
            if !is_id(leaf.name) && self.session.known.is_valid(leaf.ty, number) {
                equalised.at_mut(&spot)?.clone_from(number);
            }
        }
        Some(equalised)
    }
}

/// Returns `None` if no response tells whether the server accepts the value of the trial.
fn send_trial<'c>(
    session: &mut Session<'c>,
    at: OperationIndex,
    trial: &Trial<'c>,
) -> Option<Exchange> {
    let draft = &trial.probe.draft;
    let spot = trial.spot.as_ref();
    let changed = spot.filter(|_| !trial.is_addition);
    let Some(reference) = changed.and_then(|spot| session.look_up_forbidden_at(at, draft, spot))
    else {
        return session.send_renewed(at, trial.probe.clone(), spot);
    };

    // A trial for the value 1 would test nothing with another id, but one for its type does.
    let drafts = match trial.expectation {
        Expectation::Refused(_) => session.with_own_id_in_wrong_type(at, draft, &reference),
        _ => Vec::new(),
    };

    // An id of the wrong kind is refused whatever its type is, so the others are tried too.
    let mut refusal = None;
    for draft in drafts {
        let exchange = session.send_renewed(at, Probe { draft, ..trial.probe.clone() }, spot)?;
        if exchange.is_success || exchange.is_inconclusive || exchange.response.status >= 500 {
            return Some(exchange);
        }
        if exchange.is_refused {
            refusal = Some(exchange);
        }
    }
    refusal
}

/// The heading for an invalid request that the server has accepted.
fn acceptance_heading(outcome: Outcome) -> Heading {
    if outcome == Outcome::Fail { Heading::InvalidAccepted } else { Heading::InvalidConverted }
}

/// The reply to the same request without the change of a trial. Within an optional part or another
/// variant of a union, that request is not the baseline, but the trial that has introduced the
/// part.
fn reply_without_change(trial: &Trial<'_>, controls: &[Control<'_>]) -> Reply {
    let is_control = |control: &&Control<'_>| {
        let Some(spot) = &trial.spot else { return true };
        control.spot.as_ref().is_none_or(|outer| outer != spot && outer.contains(spot))
            && values_around(&control.draft, spot) == values_around(&trial.probe.draft, spot)
    };
    controls.iter().find(is_control).map_or(Reply::Other, |control| control.reply)
}

/// The values of a request, except the one at a spot.
fn values_around(draft: &Draft<'_>, spot: &Spot) -> Vec<Option<Value>> {
    let mut rest = draft.without(spot).unwrap_or_else(|| draft.clone());
    // An item of an array keeps its place.
    if let Some(item) = rest.at_mut(spot) {
        *item = Value::Null;
    }
    rest.values
}
