//! What a plan of OpenTofu means for the data of a resource. Texts name resources and attributes,
//! and never values.

use std::collections::BTreeSet;

use counterpart_provisioner_starter::api::types::Action;
use counterpart_provisioner_starter::{Effect, Planned};
use counterpart_tofu::{Action as Step, Change, Plan};

pub(super) struct Review<'p> {
    plan: &'p Plan,
    /// Whether the caller expects no data, and there is none.
    is_creation: bool,
}

impl<'p> Review<'p> {
    pub(super) fn new(plan: &'p Plan, action: Action) -> Self {
        Self { plan, is_creation: action == Action::Created && plan.resources().is_empty() }
    }

    /// The steps that an apply may only take if a plan has shown them.
    pub(super) fn risks(&self) -> BTreeSet<String> {
        let losses =
            self.plan.losses().into_iter().map(|address| format!("delete or replace {address}"));
        losses
            .chain(self.made_anew().into_iter().map(|address| format!("make {address} anew")))
            .collect()
    }

    pub(super) fn planned(&self) -> Planned {
        if self.plan.changes().is_empty() && !self.is_creation {
            return Planned::new("needs no change of its resources", Effect::KeepsData);
        }
        let verb = if self.is_creation { "will be created" } else { "will change" };
        let summary = self.plan.summary();
        let made_anew = self.made_anew();
        let (warning, effect) = if !self.plan.losses().is_empty() {
            (
                format!("the data of {} is deleted; ", self.plan.losses().join(", ")),
                Effect::MayDeleteData,
            )
        } else if !made_anew.is_empty() {
            // The data may only be out of reach, and the application would go on with an empty
            // resource.
            (
                format!("{} is lost, and is made anew without data; ", made_anew.join(", ")),
                Effect::CreatesMissing,
            )
        } else {
            (String::new(), Effect::KeepsData)
        };
        // The warning comes first, since a long text is cut off.
        Planned::new(format!("{verb}: {warning}{summary}"), effect)
    }

    /// The resources that have vanished, and that the plan creates again.
    fn made_anew(&self) -> Vec<&'p str> {
        let is_made_anew = |change: &&Change| {
            let has_vanished =
                drift_of(self.plan, change).is_some_and(|drift| drift.action == Step::Delete);
            !self.is_creation && change.action == Step::Create && has_vanished
        };
        self.plan
            .changes()
            .iter()
            .filter(is_made_anew)
            .map(|change| change.address.as_str())
            .collect()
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
            None => format!("OpenTofu has yet to {} {address}{attributes}", change.action),
        }
    };
    plan.changes().iter().map(describe).collect()
}

fn drift_of<'p>(plan: &'p Plan, change: &Change) -> Option<&'p Change> {
    plan.drift().iter().find(|drift| drift.address == change.address)
}
