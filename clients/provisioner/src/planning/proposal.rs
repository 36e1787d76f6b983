//! Everything that `apply` would do, and what the operator has to agree to.

use counterpart_clients::console::{Agreement, AllowedLosses, RiskFlags};
use provisioner::types::Action;
use serde::{Deserialize, Serialize};

use super::loss::Effect;
use super::plan::{PlannedChange, Presence};
use super::saved_plan::Basis;
use crate::moves::Move;
use crate::resource::ResourceKey;
use crate::state::Amendment;

/// The part of an application that a command concerns. The default is all of it.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[expect(clippy::struct_excessive_bools, reason = "they are the properties of a saved plan")]
pub struct Scope {
    pub(crate) environment: Option<String>,
    pub(crate) refresh: bool,
    /// Whether it is the scope of a saved plan, whose changes must keep their fingerprints. Other
    /// applies work even if a provisioner reads data that always differs.
    #[serde(default)]
    pub(crate) is_saved: bool,
    /// Set if it is the scope of a plan that a release up to 0.1.4 has saved, which must be
    /// proposed again by the rules of that release.
    #[serde(default = "is_absent")]
    pub(crate) is_legacy: bool,
    /// Set if a release up to 0.1.5 has saved the plan, to which all outputs of a resource with a
    /// change were unknown.
    #[serde(default = "is_absent")]
    pub(crate) ignores_unchanged_outputs: bool,
    /// Set if a release up to 0.1.7 saved the plan. Those releases treated an extension with a
    /// malformed part as absent.
    #[serde(default = "is_absent")]
    pub(crate) predates_extension_checks: bool,
    /// A saved plan does not have them, so that an edit of its file cannot get past a protection.
    #[serde(skip)]
    pub(crate) flags: RiskFlags,
    #[serde(skip)]
    pub(crate) allowed_losses: AllowedLosses,
}

impl Scope {
    /// The resources of an environment, and the tools that they refer to.
    pub fn environment(name: impl Into<String>) -> Self {
        Self { environment: Some(name.into()), ..Self::default() }
    }

    /// Also applies the resources without a difference, which renews their outputs.
    #[must_use]
    pub fn with_refresh(self) -> Self {
        Self { refresh: true, ..self }
    }

    /// Accepts these risks, also for protected resources.
    #[must_use]
    pub fn with_risks(self, flags: RiskFlags) -> Self {
        Self { flags, ..self }
    }

    /// Accepts that these parts of resources lose their data, also under protection.
    #[must_use]
    pub fn with_allowed_losses(self, allowed_losses: AllowedLosses) -> Self {
        Self { allowed_losses, ..self }
    }
}

/// The result of [`ControlPlane::propose`](crate::ControlPlane::propose).
#[derive(Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Proposal {
    #[serde(flatten)]
    pub plan: Plan,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub moves: Vec<Move>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub protections: Vec<ProtectionChange>,
    /// Removals that may be meant as renames. A general agreement does not cover them.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub renames: Vec<Rename>,
    /// Resources whose inspection has failed. This is an error.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub unknown: Vec<ResourceKey>,
    /// Resources that cannot be inspected: tools, and those of provisioners without `inspect`.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub unchecked: Vec<ResourceKey>,
    /// If the state has no resource of this application: its other applications with some of the
    /// declared resources.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub similar_applications: Vec<String>,
    #[serde(skip)]
    pub(crate) scope: Scope,
    #[serde(skip)]
    pub(crate) basis: Basis,
    #[serde(skip)]
    pub(crate) amendment: Amendment,
}

/// The changes that need a provisioner.
#[derive(Debug, Default, Serialize)]
pub struct Plan {
    /// In the order in which they are applied, except that independent changes are made at the same
    /// time.
    pub changes: Vec<PlannedChange>,
    /// Reasons why the present state of resources is unknown. They are planned from the record.
    pub notes: Vec<String>,
}

impl Plan {
    /// Whether a change is not possible. Such a plan removes nothing.
    pub fn has_errors(&self) -> bool {
        self.changes.iter().any(|change| change.objection.is_some())
    }
}

/// A resource whose protection begins or ends.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct ProtectionChange {
    pub resource: ResourceKey,
    pub protected: bool,
}

/// A removal, and a creation of the same type.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct Rename {
    pub removed: ResourceKey,
    pub created: ResourceKey,
}

impl Proposal {
    /// Whether a change is not possible, or the state of a resource is unknown. Such a proposal
    /// holds back its losses.
    pub fn has_errors(&self) -> bool {
        self.plan.has_errors() || !self.unknown.is_empty()
    }

    /// What the operator has to agree to before the proposal is executed.
    pub fn questions(&self) -> Vec<String> {
        let names = |is_meant: &dyn Fn(&PlannedChange) -> bool| {
            self.names(|change| change.agreement == Agreement::Required && is_meant(change))
        };
        let questions = [
            list(&self.similar_applications).map(|others| {
                format!(
                    "The state already has these resources under application {others}. Is this a \
                     new application that needs its own, empty resources?"
                )
            }),
            self.take_overs().map(|names| {
                format!(
                    "Some resources already exist but aren't in this state, so another state may \
                     manage them. Take over {names}?"
                )
            }),
            names(&is_created_again).map(|names| {
                format!(
                    "Some resources are missing, or their provisioner now uses a different \
                     server. Recreate {names} without any data?"
                )
            }),
            names(&|change| change.creates_missing).map(|names| {
                format!(
                    "Parts of {names} are missing or unreachable. Recreate them without their data?"
                )
            }),
            names(&|change| change.effect == Effect::Unknown).map(|names| {
                format!("Changes with an unknown effect may delete data. Change {names}?")
            }),
            names(&|change| change.deletes_data && change.action != Action::Removed)
                .map(|names| format!("This update may delete data. Update {names}?")),
            names(&|change| change.action == Action::Removed)
                .map(|names| format!("Removing a resource deletes all its data. Remove {names}?")),
        ];
        questions.into_iter().flatten().collect()
    }

    /// Returns true if unknown effects are the only reason for [`questions`](Self::questions).
    pub fn only_asks_about_unknown_effects(&self) -> bool {
        let is_asked = |change: &PlannedChange| {
            change.agreement == Agreement::Required && change.effect == Effect::Unknown
        };
        self.sent().any(is_asked) && self.questions().len() == 1
    }

    /// Lists the resources that exist without a record. A general agreement does not cover them,
    /// since their protection may be in another state.
    pub fn take_overs(&self) -> Option<String> {
        self.names(|change| change.presence == Presence::Unrecorded)
    }

    /// Lists the resources whose `forgotten` list is malformed. Even a saved plan can't show its
    /// reviewer which parts they give up.
    pub fn unknown_forgotten_parts(&self) -> Option<String> {
        self.names(|change| change.malformed.forgotten)
    }

    /// Risks with which a script goes on. An operator at a terminal has to agree to them too.
    pub fn warnings(&self) -> Vec<String> {
        let names = |is_meant: &dyn Fn(&PlannedChange) -> bool| {
            self.names(|change| change.agreement != Agreement::Required && is_meant(change))
        };
        let warnings = [
            names(&|change| change.presence == Presence::Unconfirmed).map(|names| {
                format!(
                    "{names} can't be inspected, and will be taken over if already managed by \
                     another state"
                )
            }),
            names(&is_created_again)
                .map(|names| format!("{names} will be recreated without any data")),
            names(&|change| change.creates_missing)
                .map(|names| format!("parts of {names} will be recreated without any data")),
            names(&|change| change.effect == Effect::Unknown).map(|names| {
                format!(
                    "changing {names} may delete data, because the effect is unknown; if updates \
                     to this type never delete data, set `updates: keep-data` in the catalog"
                )
            }),
            self.unknown_forgotten_parts().map(|names| {
                format!(
                    "parts of {names} may be left unmanaged, because `x-details.forgotten` can't \
                     be read"
                )
            }),
        ];
        let of_parts = self.sent().flat_map(|change| {
            let key = &change.key;
            let lost = list(&change.allowed_losses).map(|parts| {
                format!("the data in {parts} of `{key}` will be lost, as allowed by `--allow-loss`")
            });
            let forgotten = list(&change.details.forgotten).map(|parts| {
                format!("{parts} will still exist, but will no longer belong to `{key}`")
            });
            [lost, forgotten]
        });
        warnings.into_iter().chain(of_parts).flatten().collect()
    }

    fn sent(&self) -> impl Iterator<Item = &PlannedChange> {
        let changes = self.plan.changes.iter();
        changes.filter(|change| change.objection.is_none() && change.hindrance.is_none())
    }

    /// Lists some of the changes that will be sent.
    fn names(&self, is_meant: impl Fn(&PlannedChange) -> bool) -> Option<String> {
        let meant = self.sent().filter(|change| is_meant(change));
        list(&meant.map(|change| change.key.to_string()).collect::<Vec<_>>())
    }
}

/// Only the plans of earlier releases lack the properties with this default.
fn is_absent() -> bool {
    true
}

fn is_created_again(change: &PlannedChange) -> bool {
    change.action == Action::Created && change.presence == Presence::Vanished
}

/// At most five names, or nothing if there are none.
fn list(names: &[String]) -> Option<String> {
    let shown: Vec<String> = names.iter().take(5).map(|name| format!("`{name}`")).collect();
    match names.len() - shown.len() {
        _ if names.is_empty() => None,
        0 => Some(shown.join(", ")),
        others => Some(format!("{} and {others} more", shown.join(", "))),
    }
}
