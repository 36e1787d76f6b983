//! Everything that `apply` would do, and what the operator has to agree to.

use provisioner::types::Action;
use serde::{Deserialize, Serialize};

use crate::control_plane::Plan;
use crate::moves::Move;
use crate::plan::{PlannedChange, Presence};
use crate::resource::ResourceKey;
use crate::saved_plan::Basis;
use crate::state::Amendment;

/// The part of an application that a command concerns. The default is all of it.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Scope {
    pub(crate) environment: Option<String>,
    pub(crate) refresh: bool,
}

impl Scope {
    /// The resources of an environment, and the tools that they refer to.
    pub fn environment(name: impl Into<String>) -> Self {
        Self { environment: Some(name.into()), refresh: false }
    }

    /// Also applies the resources without a difference, which renews their outputs.
    #[must_use]
    pub fn with_refresh(self) -> Self {
        Self { refresh: true, ..self }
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
    /// If the state has no resource of this application: its other applications with some of the declared resources.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub similar_applications: Vec<String>,
    #[serde(skip)]
    pub(crate) scope: Scope,
    #[serde(skip)]
    pub(crate) basis: Basis,
    #[serde(skip)]
    pub(crate) amendment: Amendment,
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
    /// Whether a change is not possible, or the state of a resource is unknown. Such a proposal deletes no data.
    pub fn has_errors(&self) -> bool {
        self.plan.has_errors() || !self.unknown.is_empty()
    }

    /// What the operator has to agree to before the proposal is executed.
    pub fn questions(&self) -> Vec<String> {
        let names = |is_meant: &dyn Fn(&PlannedChange) -> bool| {
            let changes = self.plan.changes.iter().filter(|change| change.objection.is_none() && is_meant(change));
            list(&changes.map(|change| change.key.to_string()).collect::<Vec<_>>())
        };
        let deletes = |change: &PlannedChange| change.deletes_data && !self.has_errors();
        let creates =
            |change: &PlannedChange, presence| change.action == Action::Created && change.presence == presence;
        let questions = [
            list(&self.similar_applications).map(|others| {
                format!("The state has the same resources for the application {others}. Is this a new application, with new and empty resources?")
            }),
            names(&|change| creates(change, Presence::Unrecorded)).map(|names| {
                format!("Resources exist that this state does not know, so another state may manage them. Take over {names}?")
            }),
            names(&|change| creates(change, Presence::Vanished)).map(|names| {
                format!("Resources are gone, or their provisioner uses another server now. Create {names} again, without any data?")
            }),
            names(&|change| deletes(change) && change.action != Action::Removed)
                .map(|names| format!("An update may delete the data of a resource. Update {names}?")),
            names(&|change| deletes(change) && change.action == Action::Removed)
                .map(|names| format!("A removal deletes all data of a resource. Remove {names}?")),
        ];
        questions.into_iter().flatten().collect()
    }
}

/// At most five names, or nothing if there are none.
fn list(names: &[String]) -> Option<String> {
    let shown: Vec<String> = names.iter().take(5).map(|name| format!("`{name}`")).collect();
    match names.len() - shown.len() {
        _ if names.is_empty() => None,
        0 => Some(shown.join(", ")),
        others => Some(format!("{} and {others} others", shown.join(", "))),
    }
}
