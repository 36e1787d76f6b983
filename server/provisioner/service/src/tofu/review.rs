//! What a plan of OpenTofu means for the data of a resource. Texts name resources and attributes;
//! the values are in the [details](super::details).

use std::collections::BTreeSet;

use counterpart_provisioner_starter::api::types::Action;
use counterpart_provisioner_starter::{Details, Effect, Planned};
use counterpart_tofu::{Action as Step, Change, Plan};

use super::instance::Instance;

pub(super) struct Review<'p> {
    plan: &'p Plan,
    /// Whether the caller expects no data, and there is none.
    is_creation: bool,
}

impl<'p> Review<'p> {
    pub(super) fn new(plan: &'p Plan, action: Action, instance: &Instance) -> Self {
        let expects_data = action != Action::Created || instance.is_imported;
        Self { plan, is_creation: !expects_data && plan.resources().is_empty() }
    }

    /// Names the parts to which an operator can agree one by one.
    pub(super) fn name_parts(&self, details: &mut Details) {
        let owned = |addresses: Vec<&str>| addresses.into_iter().map(str::to_owned).collect();
        details.losses = owned(self.plan.losses());
        details.missing = owned(self.vanished());
        details.forgotten = owned(self.plan.forgotten());
    }

    /// The steps that an apply may only take if a plan has shown them.
    pub(super) fn risks(&self) -> BTreeSet<String> {
        let losses =
            self.plan.losses().into_iter().map(|address| format!("delete or replace {address}"));
        let vanished = self.vanished().into_iter().map(|address| {
            if self.creates(address) {
                format!("make {address} anew")
            } else {
                format!("forget {address}")
            }
        });
        losses.chain(vanished).collect()
    }

    /// `uncompared` has the arguments that the fingerprint does not cover.
    pub(super) fn planned(&self, uncompared: &[String]) -> Planned {
        let caveat = if uncompared.is_empty() {
            String::new()
        } else {
            format!(" (warning: a saved plan cannot compare {})", uncompared.join(", "))
        };
        if self.plan.changes().is_empty() && self.vanished().is_empty() && !self.is_creation {
            return Planned::new(
                format!("needs no change of its resources{caveat}"),
                Effect::KeepsData,
            );
        }
        let verb = if self.is_creation { "will be created" } else { "will change" };
        let summary = self.plan.summary();
        let (warning, effect) = if !self.plan.losses().is_empty() {
            (
                format!("the data of {} is deleted; ", self.plan.losses().join(", ")),
                Effect::MayDeleteData,
            )
        } else if !self.vanished().is_empty() {
            // The data may only be out of reach, and the application would go on with an empty
            // resource.
            (self.describe_vanished(), Effect::CreatesMissing)
        } else {
            (String::new(), Effect::KeepsData)
        };
        // The warnings come first, since a long text is cut off. That of a loss must not be.
        let text = if warning.is_empty() {
            format!("{verb}{caveat}: {summary}")
        } else {
            format!("{verb}: {}{caveat}; {summary}", warning.trim_end_matches("; "))
        };
        Planned::new(text, effect)
    }

    fn vanished(&self) -> Vec<&'p str> {
        if self.is_creation { Vec::new() } else { self.plan.vanished() }
    }

    /// A vanished resource that the module no longer has is not created, only forgotten.
    fn creates(&self, address: &str) -> bool {
        let mut changes = self.plan.changes().iter();
        changes.any(|change| change.address == address && change.action == Step::Create)
    }

    fn describe_vanished(&self) -> String {
        let (made_anew, forgotten): (Vec<_>, Vec<_>) =
            self.vanished().into_iter().partition(|address| self.creates(address));
        let mut text = String::new();
        for (addresses, fate) in [(made_anew, "made anew without data"), (forgotten, "forgotten")] {
            if !addresses.is_empty() {
                text += &format!("{} is lost, and is {fate}; ", addresses.join(", "));
            }
        }
        text
    }
}

/// Why the resources differ from the module, given a plan with the variables of the last apply.
pub(super) fn damage(plan: &Plan) -> Vec<String> {
    let describe = |change: &Change| {
        let address = &change.address;
        let attributes = change.attributes.join(", ");
        let attributes =
            if attributes.is_empty() { attributes } else { format!(" ({attributes})") };
        match drift_of(plan, change).map(|drift| drift.action) {
            Some(Step::Delete) => format!("{address} is missing"),
            Some(_) => format!("{address} was changed outside of OpenTofu{attributes}"),
            None => format!("OpenTofu has yet to {} {address}{attributes}", change.word()),
        }
    };
    if plan.changes().is_empty() {
        let outputs = plan.changed_outputs().into_iter();
        return outputs.map(|name| format!("the output `{name}` is out of date")).collect();
    }
    plan.changes().iter().map(describe).collect()
}

fn drift_of<'p>(plan: &'p Plan, change: &Change) -> Option<&'p Change> {
    plan.drift().iter().find(|drift| drift.address == change.address)
}
