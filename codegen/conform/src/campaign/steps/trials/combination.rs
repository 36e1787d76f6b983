//! Combines changes that the server has accepted one by one. A refusal is no fault here, but a
//! server error is.

use std::collections::HashSet;
use std::rc::Rc;

use counterpart_model::Method;

use super::variants::Trial;
use super::{Task, Tester};
use crate::campaign::probe::Probe;
use crate::campaign::session::Session;
use crate::draft::{Draft, Spot};

/// Maximum number of requests of each kind.
const MOST: usize = 40;

/// An accepted change.
#[derive(Clone)]
struct Step<'c> {
    spot: Spot,
    trial: Rc<Trial<'c>>,
}

/// A request with several changes, or with many optional parts.
pub(super) struct Combination<'c> {
    draft: Draft<'c>,
    steps: Vec<Step<'c>>,
    /// For a request without steps.
    description: Option<String>,
}

/// Two requests that change a property from one of its values to another.
pub(super) struct Transition<'c> {
    from: Step<'c>,
    to: Step<'c>,
}

impl<'c> Combination<'c> {
    fn new(draft: Draft<'c>) -> Self {
        Self { draft, steps: Vec::new(), description: None }
    }

    fn described(draft: Draft<'c>, description: String) -> Self {
        Self { description: Some(description), ..Self::new(draft) }
    }

    fn probe(&self) -> Probe<'c> {
        if let Some(description) = &self.description {
            return Probe::valid(self.draft.clone(), description);
        }

        let mut descriptions: Vec<&str> =
            self.steps.iter().map(|step| step.trial.probe.description.as_str()).collect();
        // The server has accepted this change in the baseline, so the other parts matter too.
        descriptions.extend((self.steps.len() == 1).then_some("other optional fields are set"));
        Probe::valid(self.draft.clone(), &descriptions.join(", and "))
    }
}

impl<'c> Tester<'_, 'c> {
    /// The tasks that follow the trials of a series.
    pub(super) fn combinations(&mut self) -> Vec<Task<'c>> {
        let Some(full) = &self.series.full.clone().filter(|_| !self.series.accepted.is_empty())
        else {
            return Vec::new();
        };
        let step = |trial: &Rc<Trial<'c>>| {
            Some(Step { spot: trial.spot.clone()?, trial: Rc::clone(trial) })
        };
        let steps: Vec<Step<'c>> = self.series.accepted.iter().filter_map(step).collect();
        let choices: Vec<Step<'c>> =
            steps.iter().filter(|step| self.is_choice(step)).cloned().collect();

        let description = "all optional fields are set".to_owned();
        let mut combinations = vec![Combination::described(full.clone(), description)];
        combinations.extend(self.without_each(full, &steps));
        combinations.extend(self.pairs(full, &choices));
        combinations.extend(self.random_combinations(full, &steps));
        combinations.truncate(self.session.sender.requests_left(self.at) / 2);

        let left = self.session.sender.requests_left(self.at) - combinations.len();
        let mut tasks: Vec<_> = combinations.into_iter().map(Task::Combination).collect();
        if matches!(full.layout.operation.method, Method::Put | Method::Patch) {
            tasks.extend(transitions(&choices).take(MOST.min(left / 4)).map(Task::Transition));
        }
        tasks
    }

    /// Returns true if the request causes a server error.
    pub(super) fn send_combination(&mut self, combination: Combination<'c>) -> bool {
        let start = self.record().findings.end();
        let send =
            |session: &mut Session<'c>| session.send_renewed(self.at, combination.probe(), None);
        let has_failed =
            self.session.count_trial(self.at, send).is_some_and(|one| one.response.status >= 500);

        if let Some(full) = &self.series.full.clone().filter(|_| has_failed) {
            self.reduce(combination, full, start);
        }
        has_failed
    }

    fn causes_server_error(&mut self, probe: Probe<'c>) -> bool {
        self.send_renewed(probe, None).is_some_and(|exchange| exchange.response.status >= 500)
    }

    /// Takes back each change without which a request still causes a server error. The smallest
    /// such request replaces the finding at the position `start`.
    fn reduce(&mut self, mut combination: Combination<'c>, full: &Draft<'c>, start: usize) {
        for step in combination.steps.clone() {
            let reverted = full
                .at(&step.spot)
                .and_then(|value| self.with_value(&combination.draft, &step.spot, value));
            let reverted = reverted.filter(|draft| draft.values != combination.draft.values);
            let draft = reverted.or_else(|| {
                combination.draft.without(&step.spot).filter(|draft| self.is_valid_draft(draft))
            });
            let Some(draft) = draft.filter(|_| combination.steps.len() > 1) else { continue };
            let steps =
                combination.steps.iter().filter(|other| other.spot != step.spot).cloned().collect();
            let smaller = Combination { steps, ..Combination::new(draft) };
            let end = self.record().findings.end();

            // A declared 503 is no finding, so it cannot take the place of one.
            if self.causes_server_error(smaller.probe()) && self.record().findings.end() > end {
                self.record().findings.retract_server_errors(start..end);
                combination = smaller;
            }
        }
    }

    fn is_valid_draft(&self, draft: &Draft<'c>) -> bool {
        draft.present().all(|(input, value)| self.session.known.is_valid(&input.ty, value))
    }

    /// Whether a change selects one of a few values: those of an enumeration, a boolean, or `null`.
    fn is_choice(&self, Step { spot, trial }: &Step<'c>) -> bool {
        let draft = &trial.probe.draft;
        draft.at(spot).is_some_and(|value| {
            let is_free = || self.session.known.leaves(draft).iter().any(|(leaf, _)| leaf == spot);
            value.is_null() || !(value.is_array() || value.is_object() || is_free())
        })
    }

    /// The request with all optional parts, without each of them in turn.
    fn without_each(&self, full: &Draft<'c>, steps: &[Step<'c>]) -> Vec<Combination<'c>> {
        let without = |Step { spot, .. }: &Step<'c>| {
            let subject = full.layout.inputs.get(spot.input)?.subject(&spot.pointer);
            let draft = full.without(spot).filter(|draft| self.is_valid_draft(draft))?;
            let description = format!("all optional fields except {subject} are set");
            Some(Combination::described(draft, description))
        };
        steps.iter().filter(|step| step.trial.is_addition).filter_map(without).collect()
    }

    /// Adds a change to a request. Returns false if the request already has a change at that spot,
    /// or would be invalid.
    fn add_step(&self, combination: &mut Combination<'c>, step: &Step<'c>) -> bool {
        let is_free = !combination
            .steps
            .iter()
            .any(|other| other.spot.contains(&step.spot) || step.spot.contains(&other.spot));
        let value = step.trial.probe.draft.at(&step.spot).filter(|_| is_free);
        let Some(draft) =
            value.and_then(|value| self.with_value(&combination.draft, &step.spot, value))
        else {
            return false;
        };

        combination.draft = draft;
        combination.steps.push(step.clone());
        true
    }

    /// Requests in which each two choices occur together. A request covers as many new pairs as it
    /// can.
    fn pairs(&self, full: &Draft<'c>, choices: &[Step<'c>]) -> Vec<Combination<'c>> {
        let choices = choices.get(..MOST).unwrap_or(choices);
        let pairs =
            (0..choices.len()).flat_map(|second| (0..second).map(move |first| (first, second)));
        let mut covered = HashSet::new();
        let mut combinations = Vec::new();

        for (first, second) in pairs {
            if combinations.len() == MOST
                || covered.contains(&(first, second))
                || choices[first].spot == choices[second].spot
            {
                continue;
            }

            let mut combination = Combination::new(full.clone());
            let mut taken = Vec::new();
            for next in [first, second].into_iter().chain(0..choices.len()) {
                let is_new =
                    |other: &usize| !covered.contains(&(next.min(*other), next.max(*other)));
                if (taken.is_empty() || taken.iter().any(is_new))
                    && self.add_step(&mut combination, &choices[next])
                {
                    covered.extend(taken.iter().map(|other| (next.min(*other), next.max(*other))));
                    taken.push(next);
                }
            }
            combinations.extend((combination.steps.len() > 1).then_some(combination));
        }
        combinations
    }

    fn random_combinations(
        &mut self,
        full: &Draft<'c>,
        steps: &[Step<'c>],
    ) -> Vec<Combination<'c>> {
        let mut combinations = Vec::new();
        for _ in 0..MOST.min(steps.len() / 2) {
            let mut combination = Combination::new(full.clone());

            for _ in 0..self.session.builder.random().within(2, 8) {
                if let Some(step) = self.session.builder.random().pick(steps) {
                    self.add_step(&mut combination, step);
                }
            }
            combinations.extend((combination.steps.len() > 1).then_some(combination));
        }
        combinations
    }

    pub(super) fn send_transition(&mut self, Transition { from, to }: &Transition<'c>) {
        let first = from.trial.probe.clone();
        let mut second = to.trial.probe.clone();
        second.description += &format!(", after a request where {}", first.description);

        self.session.count_trial(self.at, |session| {
            session.send_renewed(self.at, first, Some(&from.spot));
            session.send_renewed(self.at, second, Some(&to.spot))
        });
    }
}

/// Changes a property from each of its choices to each other one, since it may be the state of the
/// resource.
fn transitions<'c>(choices: &[Step<'c>]) -> impl Iterator<Item = Transition<'c>> {
    let all = choices.iter().flat_map(|from| choices.iter().map(move |to| (from, to)));
    all.filter(|(from, to)| from.spot == to.spot && !Rc::ptr_eq(&from.trial, &to.trial))
        .map(|(from, to)| Transition { from: from.clone(), to: to.clone() })
}
