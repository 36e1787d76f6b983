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
struct Blend<'t, 'c> {
    draft: Draft<'c>,
    steps: Vec<Step<'t, 'c>>,
}

impl<'c> Blend<'_, 'c> {
    fn probe(&self) -> Probe<'c> {
        let mut descriptions: Vec<&str> =
            self.steps.iter().map(|step| step.probe.description.as_str()).collect();
        // The server has accepted a single change in the baseline.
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
        let mut blends = self.pairs(full, &choices);
        blends.extend(self.random_blends(full, &steps));
        let plain = probes.into_iter().map(|probe| (probe, None));
        let blended = blends.into_iter().map(|blend| (blend.probe(), Some(blend)));
        for (probe, blend) in plain.chain(blended).take(self.room(at) / 2) {
            let start = self.subjects[at].findings.end();
            // The cause of a server error would come back in many combinations.
            if self.causes_server_error(at, probe) {
                blend.into_iter().for_each(|blend| self.reduce(at, blend, full, start));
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

    /// Takes back each change that a server error does not need. The finding at `start` gives way
    /// to the smallest request.
    fn reduce(&mut self, at: usize, mut blend: Blend<'_, 'c>, full: &Draft<'c>, start: usize) {
        for step in blend.steps.clone() {
            let reverted = self.transplanted(full, step.spot, &blend.draft);
            let reverted = reverted.filter(|draft| draft.values != blend.draft.values);
            let draft = reverted.or_else(|| {
                blend.draft.without(step.spot).filter(|draft| self.is_valid_draft(draft))
            });
            let Some(draft) = draft.filter(|_| blend.steps.len() > 1) else { continue };
            let steps =
                blend.steps.iter().copied().filter(|other| other.spot != step.spot).collect();
            let smaller = Blend { draft, steps };
            let end = self.subjects[at].findings.end();
            // A declared 503 is no finding, so it cannot take the place of one.
            if self.causes_server_error(at, smaller.probe())
                && self.subjects[at].findings.end() > end
            {
                self.subjects[at].findings.retract_server_errors(start..end);
                blend = smaller;
            }
        }
    }

    fn is_valid_draft(&self, draft: &Draft<'c>) -> bool {
        draft
            .present()
            .all(|(input, value)| self.sampler.validator().check(&input.ty, value).is_ok())
    }

    /// Whether a change selects one of a few values: those of an enumeration, a boolean, or `null`.
    fn is_choice(&self, Step { spot, probe }: Step<'_, 'c>) -> bool {
        probe.draft.at(spot).is_some_and(|value| {
            let is_free = || self.leaves(&probe.draft).iter().any(|(leaf, _)| leaf == spot);
            value.is_null() || !(value.is_array() || value.is_object() || is_free())
        })
    }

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

    /// Returns false if the request already has a change at that spot, or would be invalid.
    fn blend<'t>(&self, blend: &mut Blend<'t, 'c>, step: Step<'t, 'c>) -> bool {
        let is_free = !blend
            .steps
            .iter()
            .any(|other| other.spot.contains(step.spot) || step.spot.contains(other.spot));
        let Some(draft) = is_free
            .then(|| self.transplanted(&step.probe.draft, step.spot, &blend.draft))
            .flatten()
        else {
            return false;
        };
        blend.draft = draft;
        blend.steps.push(step);
        true
    }

    /// Requests in which each two choices occur together. A request covers as many new pairs as it
    /// can.
    fn pairs<'t>(&self, full: &Draft<'c>, choices: &[Step<'t, 'c>]) -> Vec<Blend<'t, 'c>> {
        let choices = choices.get(..MOST).unwrap_or(choices);
        let pairs =
            || (0..choices.len()).flat_map(|second| (0..second).map(move |first| (first, second)));
        let mut covered = HashSet::new();
        let mut blends = Vec::new();
        for (first, second) in pairs() {
            if blends.len() == MOST
                || covered.contains(&(first, second))
                || choices[first].spot == choices[second].spot
            {
                continue;
            }
            let mut blend = Blend { draft: full.clone(), steps: Vec::new() };
            let mut taken = Vec::new();
            for next in [first, second].into_iter().chain(0..choices.len()) {
                let is_new =
                    |other: &usize| !covered.contains(&(next.min(*other), next.max(*other)));
                if (taken.is_empty() || taken.iter().any(is_new))
                    && self.blend(&mut blend, choices[next])
                {
                    covered.extend(taken.iter().map(|other| (next.min(*other), next.max(*other))));
                    taken.push(next);
                }
            }
            blends.extend((blend.steps.len() > 1).then_some(blend));
        }
        blends
    }

    fn random_blends<'t>(
        &mut self,
        full: &Draft<'c>,
        steps: &[Step<'t, 'c>],
    ) -> Vec<Blend<'t, 'c>> {
        let mut blends = Vec::new();
        for _ in 0..MOST.min(steps.len() / 2) {
            let mut blend = Blend { draft: full.clone(), steps: Vec::new() };
            for _ in 0..self.sampler.random().within(2, 8) {
                if let Some(step) = self.sampler.random().pick(steps) {
                    self.blend(&mut blend, *step);
                }
            }
            blends.extend((blend.steps.len() > 1).then_some(blend));
        }
        blends
    }

    /// Changes a property from each of its choices to each other one, since it may be the state of
    /// the resource.
    fn send_transitions(&mut self, at: usize, choices: &[Step<'_, 'c>]) {
        let all = choices.iter().flat_map(|from| choices.iter().map(move |to| (from, to)));
        let transitions =
            all.filter(|(from, to)| from.spot == to.spot && !std::ptr::eq(*from, *to));
        for (from, to) in transitions.take(MOST.min(self.room(at) / 4)) {
            let description = format!(
                "{}, after a request in which {}",
                to.probe.description, from.probe.description
            );
            self.send_renewed(at, from.probe.clone(), Some(from.spot));
            self.send_renewed(at, Probe { description, ..to.probe.clone() }, Some(to.spot));
        }
    }
}
