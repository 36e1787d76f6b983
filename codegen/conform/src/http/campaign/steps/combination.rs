//! Combines changes that the server has accepted one by one. A refusal is no fault here, but a
//! server error is.

use std::collections::HashSet;
use std::rc::Rc;

use counterpart_model::Method;

use super::trials::Trial;
use super::verdict::Series;
use crate::http::campaign::Campaign;
use crate::http::campaign::agenda::Task;
use crate::http::campaign::sending::exchange::Probe;
use crate::http::draft::{Draft, Spot};

/// Maximum number of requests of each kind.
const MOST: usize = 40;

/// An accepted change.
#[derive(Clone)]
struct Step<'c> {
    spot: Spot,
    trial: Rc<Trial<'c>>,
}

/// A request with several changes, or with many optional parts.
pub(crate) struct Combination<'c> {
    draft: Draft<'c>,
    steps: Vec<Step<'c>>,
    /// For a request without steps.
    description: Option<String>,
}

/// Two requests that change a property from one of its values to another.
pub(crate) struct Transition<'c> {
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
        descriptions
            .extend((self.steps.len() == 1).then_some("the request has further optional parts"));
        Probe::valid(self.draft.clone(), &descriptions.join(", and "))
    }
}

impl<'c> Campaign<'c> {
    /// The tasks that follow the trials of a series.
    pub(crate) fn combinations(&mut self, at: usize, series: &Series<'c>) -> Vec<Task<'c>> {
        let Some(full) = series.full.as_ref().filter(|_| !series.accepted.is_empty()) else {
            return Vec::new();
        };
        let step = |trial: &Rc<Trial<'c>>| {
            Some(Step { spot: trial.spot.clone()?, trial: Rc::clone(trial) })
        };
        let steps: Vec<Step<'c>> = series.accepted.iter().filter_map(step).collect();
        let choices: Vec<Step<'c>> =
            steps.iter().filter(|step| self.is_choice(step)).cloned().collect();

        let description = "the request has all optional parts".to_owned();
        let mut combinations = vec![Combination::described(full.clone(), description)];
        combinations.extend(self.without_each(full, &steps));
        combinations.extend(self.pairs(full, &choices));
        combinations.extend(self.random_combinations(full, &steps));
        combinations.truncate(self.requests_left(at) / 2);

        let left = self.requests_left(at) - combinations.len();
        let mut tasks: Vec<_> = combinations.into_iter().map(Task::Combination).collect();
        if matches!(full.layout.operation.method, Method::Put | Method::Patch) {
            tasks.extend(transitions(&choices).take(MOST.min(left / 4)).map(Task::Transition));
        }
        tasks
    }

    /// Returns true if the request causes a server error.
    pub(crate) fn send_combination(
        &mut self,
        at: usize,
        combination: Combination<'c>,
        series: &Series<'c>,
    ) -> bool {
        let start = self.progress[at].findings.end();
        let send = |campaign: &mut Self| campaign.send_renewed(at, combination.probe(), None);
        let has_failed = self.count_trial(at, send).is_some_and(|one| one.response.status >= 500);

        if let Some(full) = series.full.as_ref().filter(|_| has_failed) {
            self.reduce(at, combination, full, start);
        }
        has_failed
    }

    fn causes_server_error(&mut self, at: usize, probe: Probe<'c>) -> bool {
        self.send_renewed(at, probe, None).is_some_and(|exchange| exchange.response.status >= 500)
    }

    /// Takes back each change without which a request still causes a server error. The smallest
    /// such request replaces the finding at the position `start`.
    fn reduce(
        &mut self,
        at: usize,
        mut combination: Combination<'c>,
        full: &Draft<'c>,
        start: usize,
    ) {
        for step in combination.steps.clone() {
            let reverted = self.with_value_from(full, &step.spot, &combination.draft);
            let reverted = reverted.filter(|draft| draft.values != combination.draft.values);
            let draft = reverted.or_else(|| {
                combination.draft.without(&step.spot).filter(|draft| self.is_valid_draft(draft))
            });
            let Some(draft) = draft.filter(|_| combination.steps.len() > 1) else { continue };
            let steps =
                combination.steps.iter().filter(|other| other.spot != step.spot).cloned().collect();
            let smaller = Combination { steps, ..Combination::new(draft) };
            let end = self.progress[at].findings.end();

            // A declared 503 is no finding, so it cannot take the place of one.
            if self.causes_server_error(at, smaller.probe())
                && self.progress[at].findings.end() > end
            {
                self.progress[at].findings.retract_server_errors(start..end);
                combination = smaller;
            }
        }
    }

    fn is_valid_draft(&self, draft: &Draft<'c>) -> bool {
        draft.present().all(|(input, value)| self.known.validator.check(&input.ty, value).is_ok())
    }

    /// Whether a change selects one of a few values: those of an enumeration, a boolean, or `null`.
    fn is_choice(&self, Step { spot, trial }: &Step<'c>) -> bool {
        let draft = &trial.probe.draft;
        draft.at(spot).is_some_and(|value| {
            let is_free = || self.known.leaves(draft).iter().any(|(leaf, _)| leaf == spot);
            value.is_null() || !(value.is_array() || value.is_object() || is_free())
        })
    }

    /// The request with all optional parts, without each of them in turn.
    fn without_each(&self, full: &Draft<'c>, steps: &[Step<'c>]) -> Vec<Combination<'c>> {
        let without = |Step { spot, .. }: &Step<'c>| {
            let subject = full.layout.inputs.get(spot.input)?.subject(&spot.pointer);
            let draft = full.without(spot).filter(|draft| self.is_valid_draft(draft))?;
            let description = format!("the request has all optional parts but {subject}");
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
        let Some(draft) = is_free
            .then(|| self.with_value_from(&step.trial.probe.draft, &step.spot, &combination.draft))
            .flatten()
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
            || (0..choices.len()).flat_map(|second| (0..second).map(move |first| (first, second)));
        let mut covered = HashSet::new();
        let mut combinations = Vec::new();

        for (first, second) in pairs() {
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

            for _ in 0..self.builder.random().within(2, 8) {
                if let Some(step) = self.builder.random().pick(steps) {
                    self.add_step(&mut combination, step);
                }
            }
            combinations.extend((combination.steps.len() > 1).then_some(combination));
        }
        combinations
    }

    pub(crate) fn send_transition(&mut self, at: usize, Transition { from, to }: &Transition<'c>) {
        let first = from.trial.probe.clone();
        let mut second = to.trial.probe.clone();
        second.description += &format!(", after a request in which {}", first.description);

        self.count_trial(at, |campaign| {
            campaign.send_renewed(at, first, Some(&from.spot));
            campaign.send_renewed(at, second, Some(&to.spot))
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
