//! Inspects resources after each step, and compares them with what the step should have done.
//!
//! A resource that a successful change names must agree with that change. Every other must be as it
//! was at the last inspection. What was found then becomes the new expectation, so that a fault is
//! reported once, at the step that caused it.

use std::collections::{BTreeMap, BTreeSet};
use std::slice::from_ref;

use counterpart_conform::http::Request;

use super::{Blocked, Checked, Existence, Session};
use crate::change::{Change, Identity, Settings, Work};
use crate::state::{State, differing_outputs};

#[derive(Default)]
pub(super) struct Watch {
    entries: BTreeMap<Identity, Entry>,
    /// The resources of the present scenario.
    near: BTreeSet<Identity>,
    /// Resources that are inspected in all scenarios.
    bystanders: Vec<Identity>,
    ignored: BTreeSet<Identity>,
    /// The rule that is broken if a change reaches another resource.
    rule: &'static str,
    /// The outputs in which two unrelated resources with the same settings differ.
    telling_outputs: Vec<String>,
    has_seen_any: bool,
}

struct Entry {
    applied: Settings,
    /// `None` until an inspection has told.
    seen: Option<State>,
}

/// A step after which resources must be unchanged.
pub(crate) struct Cause<'c> {
    pub(crate) rule: &'static str,
    /// For example `a plan`.
    pub(crate) event: &'c str,
    pub(crate) request: &'c Request,
}

/// The result of an inspection; `None` for the state `unknown`.
type Sightings = BTreeMap<Identity, Option<State>>;

impl Session<'_> {
    /// Stops watching all resources except the bystanders.
    pub(crate) fn focus(&mut self, rule: &'static str) {
        self.watch.near = self.watch.bystanders.iter().cloned().collect();
        self.blame(rule);
    }

    /// Sets the rule that is broken if a change reaches another resource.
    pub(crate) fn blame(&mut self, rule: &'static str) {
        self.watch.rule = rule;
    }

    /// Watches all resources of the run that should exist.
    pub(crate) fn watch_all(&mut self) {
        let existing = self
            .watch
            .entries
            .iter()
            .filter(|(_, entry)| matches!(entry.seen, Some(State::Present(_))));
        self.watch.near.extend(existing.map(|(identity, _)| identity.clone()));
    }

    /// Expects nothing of any resource any more.
    pub(crate) fn forget_all(&mut self) {
        self.watch.entries.values_mut().for_each(|entry| entry.seen = None);
    }

    /// Never inspects these resources.
    pub(crate) fn ignore(&mut self, resources: &[Change]) {
        self.watch.ignored.extend(resources.iter().map(Change::identity));
    }

    /// Inspects these resources after each further step of the scenario. New ones must not be
    /// present.
    pub(crate) fn watch(&mut self, resources: &[Change]) {
        let mut new = BTreeSet::new();
        // An inspection needs an environment.
        for identity in
            resources.iter().filter(|resource| resource.environment.is_some()).map(Change::identity)
        {
            if self.watch.ignored.contains(&identity) {
                continue;
            }
            if !self.watch.entries.contains_key(&identity) {
                self.watch.entries.insert(
                    identity.clone(),
                    Entry { applied: self.fixture.good.clone(), seen: None },
                );
                new.insert(identity.clone());
            }
            self.watch.near.insert(identity);
        }
        let (sightings, request) = self.look_at(&new);
        let is_present =
            |(_, state): &(&Identity, &Option<State>)| matches!(state, Some(State::Present(_)));
        if let (Some((identity, _)), Some(request)) = (sightings.iter().find(is_present), request) {
            self.violate("P-64", format!("{identity} is present before it is created"), &request);
        }
        self.remember(sightings);
    }

    /// Creates two resources that no change is meant to reach. Their settings differ, so that any
    /// overwriting shows.
    pub(crate) fn add_bystanders(&mut self) -> Checked {
        let [one, other] = ["bystander", "witness"].map(|name| self.new_resource(name));
        let outputs = self.prepare(from_ref(&one))?.outputs(&one);
        self.watch.telling_outputs =
            differing_outputs(&outputs, &self.prepare(from_ref(&other))?.outputs(&other));
        self.watch.bystanders = vec![one.identity(), other.identity()];
        self.apply(&[other.updated(&self.fixture.second)]).map(drop)
    }

    pub(crate) fn telling_outputs(&self) -> &[String] {
        &self.watch.telling_outputs
    }

    /// The state at the last inspection.
    pub(crate) fn seen(&self, resource: &Change) -> Option<&State> {
        self.watch.entries.get(&resource.identity())?.seen.as_ref()
    }

    /// Without inspections, a rule about effects is skipped, since it would pass whatever happens.
    pub(crate) fn require_inspections(&self) -> Checked {
        self.check_running()?;
        let reason = if !self.has_inspect {
            "`POST /inspect` isn't implemented"
        } else if self.is_violated("P-66") {
            "inspections are not reliable; see P-66"
        } else if !self.watch.has_seen_any {
            "no inspection found any resources"
        } else {
            return Ok(());
        };
        Err(Blocked(reason.to_owned()))
    }

    pub(crate) fn remove_later(&mut self, resource: &Change) {
        self.resources.entry(resource.identity()).or_insert(Existence::Unlikely);
    }

    /// Checks that no watched resource has changed.
    pub(crate) fn audit(&mut self, cause: &Cause<'_>) {
        let (sightings, _) = self.look_at(&self.watch.near.clone());
        for (identity, state) in &sightings {
            self.check_unchanged(identity, state.as_ref(), cause);
        }
        self.remember(sightings);
    }

    pub(super) fn audit_plan(&mut self, request: &Request) {
        self.audit(&Cause { rule: "P-20", event: "a plan", request });
    }

    pub(super) fn audit_apply(
        &mut self,
        request: &Request,
        changes: &[Change],
        succeeded: impl Fn(&Change) -> Option<bool>,
    ) {
        for change in changes.iter().filter(|change| succeeded(change) == Some(true)) {
            if let (Some(entry), Some(spec)) =
                (self.watch.entries.get_mut(&change.identity()), &change.spec)
            {
                entry.applied.clone_from(spec);
            }
        }
        let (sightings, _) = self.look_at(&self.watch.near.clone());
        let event = match changes {
            [only] => format!("{} was {}", only.identity(), only.action),
            _ => "changes to other resources".to_owned(),
        };
        for (identity, state) in &sightings {
            match changes.iter().find(|change| change.identity() == *identity) {
                Some(change) if succeeded(change) == Some(true) => {
                    self.check_made(change, state.as_ref(), request);
                }
                Some(change) => self.check_survived(change, state.as_ref(), request),
                None => self.check_unchanged(
                    identity,
                    state.as_ref(),
                    &Cause { rule: self.watch.rule, event: &event, request },
                ),
            }
        }
        // If they cannot be seen now, their earlier state says nothing about the next.
        for change in changes {
            self.watch.entries.entry(change.identity()).and_modify(|entry| entry.seen = None);
        }
        self.remember(sightings);
    }

    /// Checks that a step does not change the outputs of a resource, which shows what no inspection
    /// does: that it was replaced, or has a new password. The outputs are read by applying the
    /// resource again.
    ///
    /// Outputs can also change with each apply or with the time. So they have to change with the
    /// step twice, and not without.
    pub(crate) fn check_outputs_stay(
        &mut self,
        rule: &'static str,
        resource: &Change,
        step: impl Fn(&mut Self) -> Option<Work>,
    ) -> Checked {
        let repeat = resource.with("updated", resource.spec.as_ref());
        let read = |session: &mut Self| {
            session.prepare(from_ref(&repeat)).map(|work| work.outputs(resource))
        };
        let mut evidence = None;
        for _ in 0..2 {
            let before = read(self)?;
            let Some(work) = step(self) else { return Ok(()) };
            let after = read(self)?;
            let later = read(self)?;
            let unsteady = differing_outputs(&after, &later);
            let changed = differing_outputs(&before, &after)
                .into_iter()
                .find(|name| !unsteady.contains(name));
            let Some(name) = changed else { return Ok(()) };
            evidence = Some((name, work.request));
        }
        if let Some((name, request)) = evidence {
            let message = format!(
                "the output `{name}` of {} changes after these requests, but is otherwise stable",
                resource.identity()
            );
            self.violate(rule, message, &request);
        }
        Ok(())
    }

    fn check_made(&mut self, change: &Change, state: Option<&State>, request: &Request) {
        let subject = format!("after {} was {}", change.identity(), change.action);
        let Some(state) = state else {
            return self.require("P-69", self.has_unusual_names, request, || {
                format!("{subject}, its state is unknown")
            });
        };
        // Settings that should have failed have a rule of their own.
        if change.spec.is_some() && change.spec == self.fixture.failing {
            return;
        }
        if let Some(contradiction) = state.contradiction(change) {
            let rule = match change.action {
                "removed" => "P-37",
                "updated" => "P-33",
                _ => "P-65",
            };
            let causes = "the change was not made, or the inspection is stale or found a different \
                          resource";
            self.violate(rule, format!("{subject}, it {contradiction}: {causes}"), request);
        }
    }

    fn check_survived(&mut self, change: &Change, state: Option<&State>, request: &Request) {
        let was_present = matches!(self.seen(change), Some(State::Present(_)));
        let is_lost = was_present && !change.is_removal() && state == Some(&State::Absent);
        self.require("P-29", !is_lost, request, || {
            format!("after the failure, {} is absent", change.identity())
        });
        let (Some(State::Present(found)), Some(spec)) = (state, &change.spec) else { return };
        let is_unusable = |name: &String| {
            [&self.fixture.good, &self.fixture.second]
                .iter()
                .all(|usable| usable.get(name) != spec.get(name))
        };
        let unusable: Vec<&String> = spec.keys().filter(|name| is_unusable(name)).collect();
        let looks_made =
            !unusable.is_empty() && unusable.iter().all(|name| found.get(*name) == spec.get(*name));
        self.require("P-29", !looks_made, request, || {
            format!("{} is reported with the settings from the failed change", change.identity())
        });
    }

    fn check_unchanged(&mut self, identity: &Identity, state: Option<&State>, cause: &Cause<'_>) {
        let Some(Entry { applied, seen: Some(before) }) = self.watch.entries.get(identity) else {
            return;
        };
        if let Some(difference) = state.and_then(|state| state.change_since(before, Some(applied)))
        {
            self.violate(
                cause.rule,
                format!("after {}, {identity} {difference}", cause.event),
                cause.request,
            );
        }
    }

    fn remember(&mut self, sightings: Sightings) {
        for (identity, state) in sightings.into_iter().filter(|(_, state)| state.is_some()) {
            if state != Some(State::Absent) {
                self.watch.has_seen_any = true;
                // It has to be removed, even if no apply has created it.
                self.resources.entry(identity.clone()).or_insert(Existence::Likely);
            }
            self.watch.entries.entry(identity).and_modify(|entry| entry.seen = state);
        }
    }

    /// Inspects resources, with a request for each application and environment. Also returns the
    /// last request in which one was present.
    fn look_at(&mut self, identities: &BTreeSet<Identity>) -> (Sightings, Option<Request>) {
        let mut sightings = Sightings::new();
        let mut witness = None;
        if self.is_cleaning || self.is_violated("P-66") {
            return (sightings, witness);
        }
        let resources: Vec<Change> =
            identities.iter().map(|identity| self.question(identity)).collect();
        let is_together = |one: &Change, next: &Change| {
            (&one.application, &one.environment) == (&next.application, &next.environment)
        };
        let mut groups: Vec<&[Change]> = resources.chunk_by(is_together).collect();
        // A failed inspection is no fault of the rule that the scenario is about.
        let subject = self.subject.take();
        while let Some(group) = groups.pop() {
            match self.inspect(group) {
                Ok((request, results)) => {
                    witness = results
                        .iter()
                        .any(|result| result["state"] == "present")
                        .then_some(request)
                        .or(witness);
                    let read = |(asked, result): (&Change, _)| {
                        (asked.identity(), State::read(asked, result))
                    };
                    sightings.extend(group.iter().zip(&results).map(read));
                }
                // A single unusual name can make the whole request fail.
                Err(_) if group.len() > 1 && self.has_unusual_names => {
                    groups.extend(group.chunks(1));
                }
                Err(_) => {}
            }
        }
        self.subject = subject;
        (sightings, witness)
    }

    /// Asks for the applied settings, and for those that another change could have added.
    fn question(&self, identity: &Identity) -> Change {
        let applied = self.watch.entries.get(identity).map(|entry| &entry.applied);
        let all = [&self.fixture.second, &self.fixture.good].into_iter().chain(applied).flatten();
        let spec: Settings = all.map(|(name, value)| (name.clone(), value.clone())).collect();
        Change::removal_of(identity.clone()).updated(&spec)
    }
}
