//! Combines changes that the server has accepted one by one. A refusal is no fault here, but a
//! server error is.

use std::collections::HashSet;

use counterpart_model::Method;

use super::Campaign;
use super::exchange::Probe;
use super::trials::Trial;
use crate::http::draft::{Draft, Spot};

/// Maximum number of requests of each kind.
const MOST: usize = 40;

/// An accepted change.
#[derive(Clone, Copy)]
struct Step<'t, 'c> {
    spot: &'t Spot,
    probe: &'t Probe<'c>,
}

/// A request with several changes.
struct Combination<'t, 'c> {
    draft: Draft<'c>,
    steps: Vec<Step<'t, 'c>>,
}

impl<'c> Combination<'_, 'c> {
    fn probe(&self) -> Probe<'c> {
        let mut descriptions: Vec<&str> =
            self.steps.iter().map(|step| step.probe.description.as_str()).collect();
        // The server has accepted this change in the baseline, so the other parts matter too.
        descriptions
            .extend((self.steps.len() == 1).then_some("the request has further optional parts"));
        Probe::valid(self.draft.clone(), &descriptions.join(", and "))
    }
}

impl<'c> Campaign<'c> {
    /// `full` is the request with all optional parts.
    pub(super) fn combine(&mut self, at: usize, full: &Draft<'c>, accepted: &[&Trial<'c>]) {
        let steps: Vec<Step<'_, 'c>> = accepted
            .iter()
            .filter_map(|trial| Some(Step { spot: trial.spot.as_ref()?, probe: &trial.probe }))
            .collect();
        let choices: Vec<Step<'_, 'c>> =
            steps.iter().copied().filter(|step| self.is_choice(*step)).collect();
        let mut probes = vec![Probe::valid(full.clone(), "the request has all optional parts")];
        probes.extend(self.without_each(full, accepted));
        let mut combinations = self.pairs(full, &choices);
        combinations.extend(self.random_combinations(full, &steps));
        let plain = probes.into_iter().map(|probe| (probe, None));
        let combined =
            combinations.into_iter().map(|combination| (combination.probe(), Some(combination)));
        for (probe, combination) in plain.chain(combined).take(self.requests_left(at) / 2) {
            let start = self.progress[at].findings.end();

            // The cause of a server error would come back in many combinations.
            if self.causes_server_error(at, probe) {
                if let Some(combination) = combination {
                    self.reduce(at, combination, full, start);
                }
                break;
            }
        }

        if matches!(full.layout.operation.method, Method::Put | Method::Patch) {
            self.send_transitions(at, &choices);
        }
    }

    fn causes_server_error(&mut self, at: usize, probe: Probe<'c>) -> bool {
        self.send_renewed(at, probe, None).is_some_and(|exchange| exchange.response.status >= 500)
    }

    /// Takes back each change without which a request still causes a server error. The smallest
    /// such request replaces the finding at the position `start`.
    fn reduce(
        &mut self,
        at: usize,
        mut combination: Combination<'_, 'c>,
        full: &Draft<'c>,
        start: usize,
    ) {
        for step in combination.steps.clone() {
            let reverted = self.with_value_from(full, step.spot, &combination.draft);
            let reverted = reverted.filter(|draft| draft.values != combination.draft.values);
            let draft = reverted.or_else(|| {
                combination.draft.without(step.spot).filter(|draft| self.is_valid_draft(draft))
            });
            let Some(draft) = draft.filter(|_| combination.steps.len() > 1) else { continue };
            let steps =
                combination.steps.iter().copied().filter(|other| other.spot != step.spot).collect();
            let smaller = Combination { draft, steps };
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
    fn is_choice(&self, Step { spot, probe }: Step<'_, 'c>) -> bool {
        probe.draft.at(spot).is_some_and(|value| {
            let is_free = || self.known.leaves(&probe.draft).iter().any(|(leaf, _)| leaf == spot);
            value.is_null() || !(value.is_array() || value.is_object() || is_free())
        })
    }

    /// The request with all optional parts, without each of them in turn.
    fn without_each(&self, full: &Draft<'c>, accepted: &[&Trial<'c>]) -> Vec<Probe<'c>> {
        let without = |spot: &Spot| {
            let subject = full.layout.inputs.get(spot.input)?.subject(&spot.pointer);
            let draft = full.without(spot).filter(|draft| self.is_valid_draft(draft))?;
            Some(Probe::valid(draft, &format!("the request has all optional parts but {subject}")))
        };
        accepted
            .iter()
            .filter(|trial| trial.is_addition)
            .filter_map(|trial| without(trial.spot.as_ref()?))
            .collect()
    }

    /// Adds a change to a request. Returns false if the request already has a change at that spot,
    /// or would be invalid.
    fn add_step<'t>(&self, combination: &mut Combination<'t, 'c>, step: Step<'t, 'c>) -> bool {
        let is_free = !combination
            .steps
            .iter()
            .any(|other| other.spot.contains(step.spot) || step.spot.contains(other.spot));
        let Some(draft) = is_free
            .then(|| self.with_value_from(&step.probe.draft, step.spot, &combination.draft))
            .flatten()
        else {
            return false;
        };

        combination.draft = draft;
        combination.steps.push(step);
        true
    }

    /// Requests in which each two choices occur together. A request covers as many new pairs as it
    /// can.
    fn pairs<'t>(&self, full: &Draft<'c>, choices: &[Step<'t, 'c>]) -> Vec<Combination<'t, 'c>> {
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

            let mut combination = Combination { draft: full.clone(), steps: Vec::new() };
            let mut taken = Vec::new();
            for next in [first, second].into_iter().chain(0..choices.len()) {
                let is_new =
                    |other: &usize| !covered.contains(&(next.min(*other), next.max(*other)));
                if (taken.is_empty() || taken.iter().any(is_new))
                    && self.add_step(&mut combination, choices[next])
                {
                    covered.extend(taken.iter().map(|other| (next.min(*other), next.max(*other))));
                    taken.push(next);
                }
            }
            combinations.extend((combination.steps.len() > 1).then_some(combination));
        }
        combinations
    }

    fn random_combinations<'t>(
        &mut self,
        full: &Draft<'c>,
        steps: &[Step<'t, 'c>],
    ) -> Vec<Combination<'t, 'c>> {
        let mut combinations = Vec::new();
        for _ in 0..MOST.min(steps.len() / 2) {
            let mut combination = Combination { draft: full.clone(), steps: Vec::new() };

            for _ in 0..self.sampler.random().within(2, 8) {
                if let Some(step) = self.sampler.random().pick(steps) {
                    self.add_step(&mut combination, *step);
                }
            }
            combinations.extend((combination.steps.len() > 1).then_some(combination));
        }
        combinations
    }

    /// Changes a property from each of its choices to each other one, since it may be the state of
    /// the resource.
    fn send_transitions(&mut self, at: usize, choices: &[Step<'_, 'c>]) {
        let all = choices.iter().flat_map(|from| choices.iter().map(move |to| (from, to)));
        let transitions =
            all.filter(|(from, to)| from.spot == to.spot && !std::ptr::eq(*from, *to));
        for (from, to) in transitions.take(MOST.min(self.requests_left(at) / 4)) {
            let description = format!(
                "{}, after a request in which {}",
                to.probe.description, from.probe.description
            );
            self.send_renewed(at, from.probe.clone(), Some(from.spot));
            self.send_renewed(at, Probe { description, ..to.probe.clone() }, Some(to.spot));
        }
    }
}
