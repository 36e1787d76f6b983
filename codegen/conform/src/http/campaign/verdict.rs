//! Sends the variants of an operation's baseline, and decides whether the server was right to
//! accept or refuse each.

use std::rc::Rc;

use counterpart_model::Type;
use counterpart_values::names::is_id;
use serde_json::Value;

use super::exchange::{Exchange, Probe, Purpose};
use super::findings::Cause;
use super::trials::{Expectation, Trial};
use super::{Campaign, Topic};
use crate::http::draft::{Draft, Layout, Spot};
use crate::http::id::{Case, Key};
use crate::http::report::Outcome;
use crate::http::symptom::Heading;
use crate::http::values::{Fill, Recipe};

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Reply {
    Success,
    ServerError,
    /// Another status, or none.
    Other,
}

/// A valid request that was sent, and with which later ones are compared.
#[derive(Clone, Copy)]
struct Control<'d, 'c> {
    draft: &'d Draft<'c>,
    /// `None` for the request from which the trials are derived.
    spot: Option<&'d Spot>,
    reply: Reply,
}

impl<'c> Campaign<'c> {
    /// Sends the trials of an operation, in each media type.
    pub(super) fn vary(&mut self, at: usize) {
        let progress = &self.progress[at];
        if progress.reach.responses.is_empty() || progress.refuses_caller() || self.has_ended() {
            return;
        }
        let Some(baseline) = progress.baseline.clone() else { return };

        let mut others = progress.layouts.clone();
        others.retain(|layout| !Rc::ptr_eq(layout, &baseline.draft.layout));
        let failure = if progress.findings.has(&Cause::List(Heading::ServerError)) {
            Reply::ServerError
        } else {
            Reply::Other
        };
        let reply = if baseline.has_succeeded { Reply::Success } else { failure };
        let control = Control { draft: &baseline.draft, spot: None, reply };
        let trials = self.trials(at, &baseline.draft, 0);
        self.run_trials(at, control, trials, others.len() + 1);

        for (done, layout) in others.iter().enumerate() {
            self.vary_media_type(at, control, layout, others.len() - done);
        }

        for probe in self.further_reads(at, &baseline.draft) {
            self.send(at, &probe);
        }
    }

    fn vary_media_type(
        &mut self,
        at: usize,
        control: Control<'_, 'c>,
        layout: &Rc<Layout<'c>>,
        shares: usize,
    ) {
        let baseline = control.draft;
        let recipe =
            self.progress[at].baseline.as_ref().map(|baseline| baseline.recipe).unwrap_or_default();
        let (Some(mut base), Some(media)) = (self.draft(at, layout, recipe), layout.media) else {
            return;
        };
        let parameters = layout.operation.parameters.len();
        (0..parameters).for_each(|input| base.set(input, baseline.value(input).cloned()));

        // The content of a file may be the reason for a refusal.
        let is_same_type = layout.inputs.last().map(|input| &input.ty)
            == baseline.layout.inputs.last().map(|input| &input.ty);
        let outcome = if is_same_type { Outcome::Fail } else { Outcome::Warn };
        let probe = Probe::valid(base.clone(), &format!("the body is `{}`", media.media_type));
        let reply = self.run_trial(
            at,
            &Trial::new(probe, Expectation::Accepted(outcome), Case::other_media_type()),
            None,
            &[control],
        );
        let mut trials = self.trials(at, &base, parameters);
        trials.retain(|trial| reply == Reply::Success || trial.probe.purpose != Purpose::Valid);
        self.run_trials(at, Control { draft: &base, spot: None, reply }, trials, shares);
    }

    /// Sends and judges trials. The requests that the operation has left are divided among `shares`
    /// media types, of which this is one.
    fn run_trials(
        &mut self,
        at: usize,
        base: Control<'_, 'c>,
        mut trials: Vec<Trial<'c>>,
        shares: usize,
    ) {
        // A third is kept for confirming refusals, and for creating and reading the resources of
        // other operations.
        self.select(at, &mut trials, self.requests_left(at) * 2 / 3 / shares);
        let full = self.full(at, base.draft);
        let mut controls = vec![base];
        let mut refused: Vec<Spot> = Vec::new();
        let mut accepted: Vec<&Trial<'c>> = Vec::new();

        for trial in &trials {
            let is_in_refused_part = trial
                .spot
                .as_ref()
                .is_some_and(|spot| refused.iter().any(|outer| outer.contains(spot)));
            let reply = match trial.expectation {
                Expectation::Accepted(_) if is_in_refused_part => self.run_trial(
                    at,
                    &Trial { expectation: Expectation::Declared, ..trial.clone() },
                    None,
                    &controls,
                ),
                _ => self.run_trial(at, trial, full.as_ref(), &controls),
            };

            if trial.probe.purpose == Purpose::Valid && trial.spot.is_some() {
                controls.push(Control {
                    draft: &trial.probe.draft,
                    spot: trial.spot.as_ref(),
                    reply,
                });
            }

            let is_success = reply == Reply::Success;
            if is_success && matches!(trial.expectation, Expectation::Accepted(_)) {
                accepted.push(trial);
            } else if !is_success && trial.is_addition {
                refused.extend(trial.spot.clone());
            }
        }

        if let Some(full) = full.filter(|_| !accepted.is_empty()) {
            self.combine(at, &full, &accepted);
        }
    }

    /// Keeps at most `most` trials, in their order. Additions and trials with a definite
    /// expectation are preferred.
    fn select(&mut self, at: usize, trials: &mut Vec<Trial<'c>>, most: usize) {
        let mut rank = |trial: &Trial<'_>| {
            (
                !trial.is_addition,
                trial.expectation == Expectation::Declared,
                self.sampler.random().number(),
            )
        };
        let ranks: Vec<_> = trials.iter().map(&mut rank).collect();
        let mut sorted = ranks.clone();
        sorted.sort_unstable();
        if let Some(limit) = sorted.get(most) {
            self.progress[at].left_out += trials.len() - most;
            let mut ranks = ranks.iter();
            trials.retain(|_| ranks.next().is_some_and(|rank| rank < limit));
        }
    }

    /// The request with all optional parts.
    fn full(&mut self, at: usize, base: &Draft<'c>) -> Option<Draft<'c>> {
        let recipe = self.progress[at].baseline.as_ref()?.recipe;
        let mut full = self.draft(at, &base.layout, Recipe { fill: Fill::Most, ..recipe })?;
        full.aim(&self.known.validator, &base.ids());
        Some(full)
    }

    /// Sends a trial, and reports it if the server's response is not the expected one.
    fn run_trial(
        &mut self,
        at: usize,
        trial: &Trial<'c>,
        full: Option<&Draft<'c>>,
        controls: &[Control<'_, 'c>],
    ) -> Reply {
        let start = self.progress[at].findings.end();
        let Some(exchange) = self.send_trial(at, trial) else {
            self.note_untested(at, trial);
            return Reply::Other;
        };
        // A server error is not blamed on the trial if the request fails without its change too. A
        // declared 503 adds no finding, and does not count.
        let end = self.progress[at].findings.end();
        if exchange.response.status >= 500 && end > start {
            if reply_without_change(trial, controls) == Reply::ServerError {
                self.progress[at].findings.retract_server_errors(start..end);
            }
            return Reply::ServerError;
        }
        let description = &trial.probe.description;
        match trial.expectation {
            Expectation::Refused(outcome) if exchange.is_success => {
                let heading = acceptance_heading(outcome);
                let key = Key::List(heading, trial.case.clone());
                self.report_case(at, (outcome, heading), (description, key), &exchange.sent);
            }
            // The reason may be a value that was made unique.
            Expectation::Accepted(_) if exchange.rewritten.is_some() => {}
            Expectation::Accepted(outcome)
                if exchange.is_refused
                    && reply_without_change(trial, controls) == Reply::Success
                    && self.is_refused_for_its_change(at, trial, full) =>
            {
                let (outcome, heading) = match outcome {
                    Outcome::Fail if !self.may_break_hidden_rule(at, trial) => {
                        (outcome, Heading::ValidRefused)
                    }
                    _ => (Outcome::Warn, Heading::RefusedByHiddenRule),
                };
                let case = format!("{description} (status {})", exchange.response.status);
                let key = Key::List(heading, trial.case.clone());
                self.report_case(at, (outcome, heading), (&case, key), &exchange.sent);
            }
            _ => {}
        }
        if exchange.is_success { Reply::Success } else { Reply::Other }
    }

    /// Returns `None` if no response tells whether the server accepts the value of the trial.
    fn send_trial(&mut self, at: usize, trial: &Trial<'c>) -> Option<Exchange> {
        let draft = &trial.probe.draft;
        let spot = trial.spot.as_ref();
        let changed = spot.filter(|_| !trial.is_addition);
        let Some(reference) = changed.and_then(|spot| self.look_up_forbidden_at(at, draft, spot))
        else {
            return self.send_renewed(at, trial.probe.clone(), spot);
        };

        // A trial for the value 1 would test nothing with another id, but one for its type does.
        let drafts = match trial.expectation {
            Expectation::Refused(_) => self.with_own_id_in_wrong_type(at, draft, &reference),
            _ => Vec::new(),
        };
        self.progress[at].withheld_trials += usize::from(drafts.is_empty());

        // An id of the wrong kind is refused whatever its type is, so the others are tried too.
        let mut refusal = None;
        for draft in drafts {
            let exchange = self.send_renewed(at, Probe { draft, ..trial.probe.clone() }, spot)?;
            if exchange.is_success || exchange.response.status >= 500 {
                return Some(exchange);
            }
            if exchange.is_refused {
                refusal = Some(exchange);
            }
        }
        refusal
    }

    /// The differences that a trial without a result could have shown may still exist.
    fn note_untested(&mut self, at: usize, trial: &Trial<'c>) {
        let possible = match trial.expectation {
            Expectation::Refused(outcome) => vec![(outcome, acceptance_heading(outcome))],
            Expectation::Accepted(_) => vec![
                (Outcome::Fail, Heading::ValidRefused),
                (Outcome::Warn, Heading::RefusedByHiddenRule),
            ],
            Expectation::Declared => Vec::new(),
        };
        for finding in possible {
            self.note_untested_case(at, finding, &trial.case);
        }
    }

    pub(super) fn send_renewed(
        &mut self,
        at: usize,
        probe: Probe<'c>,
        changed: Option<&Spot>,
    ) -> Option<Exchange> {
        let draft = self.renewed(at, probe.draft, changed);
        self.send(at, &Probe { draft, ..probe })
    }

    /// Rules out other reasons for a refusal: the value needs another one next to it, or the
    /// server's state has changed.
    fn is_refused_for_its_change(
        &mut self,
        at: usize,
        trial: &Trial<'c>,
        full: Option<&Draft<'c>>,
    ) -> bool {
        if !self.plan.checks(Topic::Acceptance) || !self.progress[at].is_established() {
            return false;
        }

        let draft = &trial.probe.draft;
        let spot = trial.spot.as_ref();
        let with_all =
            spot.zip(full).and_then(|(spot, full)| self.with_value_from(draft, spot, full));
        let equalised =
            spot.and_then(|spot| self.with_equal_numbers(with_all.as_ref().unwrap_or(draft), spot));
        for draft in with_all
            .into_iter()
            .chain(equalised)
            .filter(|other| other.values != draft.values)
            .collect::<Vec<_>>()
        {
            if self
                .send_renewed(at, Probe { draft, ..trial.probe.clone() }, spot)
                .is_some_and(|exchange| exchange.is_success)
            {
                return false;
            }
        }
        self.send_usual(at).is_some_and(|exchange| exchange.is_success)
    }

    /// Whether the trial has invented text where the server may expect a currency, a time zone or
    /// the like.
    fn may_break_hidden_rule(&self, at: usize, trial: &Trial<'c>) -> bool {
        let needs_examples = self.progress[at]
            .baseline
            .as_ref()
            .is_some_and(|baseline| baseline.recipe.uses_examples);
        let Some(changed) = &trial.spot else { return false };
        let is_container = trial.probe.draft.at(changed).is_some_and(|value| {
            value.is_object() || value.as_array().is_some_and(|items| items.len() == 1)
        });

        let is_free = |ty: &Type| matches!(ty, Type::Text(text) if text.format.is_none() && text.patterns.is_empty());
        let mut leaves = self.known.leaves(&trial.probe.draft).into_iter();
        (trial.is_addition || is_container || needs_examples)
            && leaves.any(|(spot, leaf)| changed.contains(&spot) && is_free(leaf.ty))
    }

    /// A request with the value that another one has at a spot, if that is valid.
    pub(super) fn with_value_from(
        &self,
        from: &Draft<'c>,
        spot: &Spot,
        into: &Draft<'c>,
    ) -> Option<Draft<'c>> {
        let mut draft = into.clone();
        draft.at_mut(spot)?.clone_from(from.at(spot)?);
        let ty = &draft.layout.inputs.get(spot.input)?.ty;
        self.known.validator.check(ty, draft.value(spot.input)?).is_ok().then_some(draft)
    }

    /// A request in which all numbers are equal to one of them where they can, so that no minimum
    /// exceeds a maximum.
    fn with_equal_numbers(&self, draft: &Draft<'c>, changed: &Spot) -> Option<Draft<'c>> {
        let number = draft.at(changed).filter(|value| value.is_number())?;
        let mut equalised = draft.clone();
        for (spot, leaf) in self.known.leaves(draft) {
            if !is_id(leaf.name) && self.known.validator.check(leaf.ty, number).is_ok() {
                equalised.at_mut(&spot)?.clone_from(number);
            }
        }
        Some(equalised)
    }
}

/// The heading for an invalid request that the server has accepted.
fn acceptance_heading(outcome: Outcome) -> Heading {
    if outcome == Outcome::Fail { Heading::InvalidAccepted } else { Heading::InvalidConverted }
}

/// The reply to the same request without the change of a trial. Within an optional part or another
/// variant of a union, that request is not the baseline, but the trial that has introduced the
/// part.
fn reply_without_change(trial: &Trial<'_>, controls: &[Control<'_, '_>]) -> Reply {
    let is_control = |control: &&Control<'_, '_>| {
        let Some(spot) = &trial.spot else { return true };
        control.spot.is_none_or(|outer| outer != spot && outer.contains(spot))
            && values_around(control.draft, spot) == values_around(&trial.probe.draft, spot)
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
