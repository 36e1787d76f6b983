//! Combines changes that the server has accepted one by one. A refusal is no fault here, but a server error is.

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
struct Blend<'t, 'c> {
    draft: Draft<'c>,
    steps: Vec<Step<'t, 'c>>,
}

impl<'c> Blend<'_, 'c> {
    fn into_probe(self) -> Option<Probe<'c>> {
        let descriptions: Vec<&str> = self.steps.iter().map(|step| step.probe.description.as_str()).collect();
        (descriptions.len() > 1).then(|| Probe::valid(self.draft, &descriptions.join(", and ")))
    }
}

impl<'c> Campaign<'c> {
    /// `full` is the request with all optional parts.
    pub(super) fn combine(&mut self, at: usize, full: &Draft<'c>, accepted: &[&Trial<'c>]) {
        let steps: Vec<Step<'_, 'c>> = accepted
            .iter()
            .filter_map(|trial| Some(Step { spot: trial.spot.as_ref()?, probe: &trial.probe }))
            .collect();
        let choices: Vec<Step<'_, 'c>> = steps.iter().copied().filter(|step| self.is_choice(*step)).collect();
        let mut probes = vec![Probe::valid(full.clone(), "the request has all optional parts")];
        probes.extend(self.without_each(full, accepted));
        probes.extend(self.pairs(full, &choices));
        probes.extend(self.random_blends(full, &steps));
        for probe in probes.into_iter().take(self.room(at) / 2) {
            // The cause of a server error would come back in many combinations.
            if self.send_renewed(at, probe, None).is_some_and(|exchange| exchange.response.status >= 500) {
                break;
            }
        }
        if matches!(full.layout.operation.method, Method::Put | Method::Patch) {
            self.send_transitions(at, &choices);
        }
    }

    /// Whether a change selects one of a few values: those of an enumeration, a boolean, or `null`.
    fn is_choice(&self, Step { spot, probe }: Step<'_, 'c>) -> bool {
        probe.draft.at(spot).is_some_and(|value| {
            let is_free = || self.leaves(&probe.draft).iter().any(|(leaf, _)| leaf == spot);
            value.is_null() || !(value.is_array() || value.is_object() || is_free())
        })
    }

    fn without_each(&self, full: &Draft<'c>, accepted: &[&Trial<'c>]) -> Vec<Probe<'c>> {
        let validator = self.sampler.validator();
        let is_valid =
            |draft: &Draft<'c>| draft.present().all(|(input, value)| validator.check(&input.ty, value).is_ok());
        let without = |spot: &Spot| {
            let subject = full.layout.inputs.get(spot.input)?.subject(&spot.pointer);
            let draft = full.without(spot).filter(is_valid)?;
            Some(Probe::valid(draft, &format!("the request has all optional parts but {subject}")))
        };
        accepted.iter().filter(|trial| trial.is_addition).filter_map(|trial| without(trial.spot.as_ref()?)).collect()
    }

    /// Returns false if the request already has a change at that spot, or would be invalid.
    fn blend<'t>(&self, blend: &mut Blend<'t, 'c>, step: Step<'t, 'c>) -> bool {
        let is_free = !blend.steps.iter().any(|other| other.spot.contains(step.spot) || step.spot.contains(other.spot));
        let Some(draft) = is_free.then(|| self.transplanted(&step.probe.draft, step.spot, &blend.draft)).flatten()
        else {
            return false;
        };
        blend.draft = draft;
        blend.steps.push(step);
        true
    }

    /// Requests in which each two choices occur together. A request covers as many new pairs as it can.
    fn pairs(&self, full: &Draft<'c>, choices: &[Step<'_, 'c>]) -> Vec<Probe<'c>> {
        let choices = choices.get(..MOST).unwrap_or(choices);
        let pairs = || (0..choices.len()).flat_map(|second| (0..second).map(move |first| (first, second)));
        let (mut covered, mut probes) = (HashSet::new(), Vec::new());
        for (first, second) in pairs() {
            if probes.len() == MOST || covered.contains(&(first, second)) || choices[first].spot == choices[second].spot
            {
                continue;
            }
            let (mut blend, mut taken) = (Blend { draft: full.clone(), steps: Vec::new() }, Vec::new());
            for next in [first, second].into_iter().chain(0..choices.len()) {
                let is_new = |other: &usize| !covered.contains(&(next.min(*other), next.max(*other)));
                if (taken.is_empty() || taken.iter().any(is_new)) && self.blend(&mut blend, choices[next]) {
                    covered.extend(taken.iter().map(|other| (next.min(*other), next.max(*other))));
                    taken.push(next);
                }
            }
            probes.extend(blend.into_probe());
        }
        probes
    }

    fn random_blends(&mut self, full: &Draft<'c>, steps: &[Step<'_, 'c>]) -> Vec<Probe<'c>> {
        let mut probes = Vec::new();
        for _ in 0..MOST.min(steps.len() / 2) {
            let mut blend = Blend { draft: full.clone(), steps: Vec::new() };
            for _ in 0..self.sampler.random().within(2, 8) {
                if let Some(step) = self.sampler.random().pick(steps) {
                    self.blend(&mut blend, *step);
                }
            }
            probes.extend(blend.into_probe());
        }
        probes
    }

    /// Changes a property from each of its choices to each other one, since it may be the state of the resource.
    fn send_transitions(&mut self, at: usize, choices: &[Step<'_, 'c>]) {
        let all = choices.iter().flat_map(|from| choices.iter().map(move |to| (from, to)));
        let transitions = all.filter(|(from, to)| from.spot == to.spot && !std::ptr::eq(*from, *to));
        for (from, to) in transitions.take(MOST.min(self.room(at) / 4)) {
            let description = format!("{}, after a request in which {}", to.probe.description, from.probe.description);
            self.send_renewed(at, from.probe.clone(), Some(from.spot));
            self.send_renewed(at, Probe { description, ..to.probe.clone() }, Some(to.spot));
        }
    }
}
