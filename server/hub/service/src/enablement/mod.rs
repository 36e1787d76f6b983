//! The providers that a workspace uses, which its API bindings tell.

mod binding;
mod claims;

pub(crate) use self::binding::{
    Binding, BindingExt, Content, bindings_of, count_objects, find_content, new_binding,
};
pub(crate) use self::claims::{
    Claims, Unacceptable, claims_digest, declared_claims, listed_claims,
};

use crate::catalogue::{Catalogue, Listing, Loading};
use crate::platform::PROVIDERS;
use crate::recent::Recent;
use crate::tenants::MEMORY;
use counterpart_hub_protocol::ControlPlane;
use counterpart_hub_protocol::kinds::{ExportReference, ExportedClaim, qualified_name};
use counterpart_hub_protocol::token::Tenant;
use hub::types::{EnabledProvider, EnablementState as State, PermissionClaim, ProviderName};
use kube::ResourceExt;
use kube::api::ListParams;
use std::sync::Arc;

/// The binding of a provider's API in a workspace.
#[derive(Debug, Clone)]
pub(crate) struct Enabled {
    pub(crate) provider: String,
    /// `None` if the provider has been deleted, or is unknown.
    pub(crate) listing: Option<Listing>,
    /// The entry of the provider may be on a shard that cannot be read.
    pub(crate) is_unknown: bool,
    pub(crate) binding: Binding,
}

/// The API bindings of a workspace.
#[derive(Debug, Default)]
pub(crate) struct Bindings {
    /// Those that belong to providers, sorted by the names of the providers.
    pub(crate) enabled: Vec<Enabled>,
    /// The names of all bindings.
    names: Vec<String>,
}

impl Bindings {
    pub(crate) fn new(bindings: Vec<Binding>, catalogue: &Catalogue) -> Result<Self, Loading> {
        let mut all = Self::default();
        for binding in bindings {
            all.names.push(binding.name_any());
            all.enabled.extend(Enabled::from_binding(binding, catalogue)?);
        }
        all.enabled.sort_by(|one, other| one.provider.cmp(&other.provider));
        Ok(all)
    }

    pub(crate) fn of_provider(&self, name: &str) -> Option<&Enabled> {
        self.enabled.iter().find(|own| own.provider == name)
    }

    pub(crate) fn has_name(&self, name: &str) -> bool {
        self.names.iter().any(|own| own == name)
    }

    /// Whether the page, backend and tools of a provider are available. One without an API has
    /// nothing to enable.
    pub(crate) fn admit(&self, provider: &Listing) -> bool {
        // The binding of an unknown provider may refer to another export of its workspace.
        let mut known = self.enabled.iter().filter(|own| !own.is_unknown);
        let is_enabled = known.any(|own| own.provider == provider.name && own.is_active());
        is_enabled || provider.entry.spec.api_export.is_none()
    }

    /// The providers that have to be enabled before this one.
    pub(crate) fn missing_dependencies(&self, provider: &Listing) -> Vec<ProviderName> {
        let missing = dependencies(provider)
            .filter(|name| !self.of_provider(name).is_some_and(Enabled::is_active));
        missing.filter_map(|name| ProviderName::new(name).ok()).collect()
    }

    /// The other providers that have to be disabled before this one. Fails if an unknown one may be
    /// among them.
    pub(crate) fn dependents(&self, name: &str) -> Result<Vec<ProviderName>, Loading> {
        if self.enabled.iter().any(|own| own.is_unknown) {
            return Err(Loading);
        }
        let others = self.enabled.iter().filter(|own| own.provider != name && own.is_active());
        let dependents = others
            .filter(|own| own.listing.iter().flat_map(dependencies).any(|other| other == name));
        Ok(dependents.filter_map(|own| ProviderName::new(own.provider.as_str()).ok()).collect())
    }
}

fn dependencies(provider: &Listing) -> impl Iterator<Item = &str> {
    provider.entry.spec.dependencies.iter().flatten().map(|dependency| dependency.name.as_str())
}

fn is_export_of(provider: &Listing, export: &ExportReference) -> bool {
    let is_own_workspace = export.path == provider.path || export.path == provider.cluster;
    is_own_workspace
        && provider.entry.spec.api_export.as_ref().is_some_and(|own| own.name == export.name)
}

impl Enabled {
    /// Returns `None` for a binding to an API that is not that of a provider.
    fn from_binding(binding: Binding, catalogue: &Catalogue) -> Result<Option<Self>, Loading> {
        let export = &binding.spec.reference.export;
        let name = export.path.strip_prefix(PROVIDERS).and_then(|rest| rest.strip_prefix(':'));
        let provider = match name {
            Some(name) => Some(name.to_owned()),
            None if export.path.split(':').next() == Some("root") => None,
            // Bindings that were not made by the hub may name the cluster instead of the path.
            None => catalogue.name_of_cluster(&export.path)?,
        };
        let Some(provider) = provider else { return Ok(None) };
        let found = catalogue.find(&provider);
        let is_unknown = found.is_err();
        let listing = found.ok().flatten().filter(|own| is_export_of(own, export));
        let is_of_provider = name.is_some() || listing.is_some() || is_unknown;
        Ok(is_of_provider.then_some(Self { provider, listing, is_unknown, binding }))
    }

    fn is_active(&self) -> bool {
        (self.listing.is_some() || self.is_unknown) && self.binding.is_active()
    }

    /// The response body; `None` if the name of the provider is not valid in the contract.
    pub(crate) fn to_response(&self) -> Option<EnabledProvider> {
        self.to_response_for(self.binding.exported_claims())
    }

    /// Like [`to_response`](Self::to_response), for a caller who has just read the export. Its copy
    /// in the binding lags.
    pub(crate) fn to_response_for(
        &self,
        exported: Option<&[ExportedClaim]>,
    ) -> Option<EnabledProvider> {
        let (state, problem) = match self.binding.state() {
            (state @ (State::Enabled | State::Enabling), _) if self.is_unknown => {
                (state, Some("the provider cannot be read from the control plane at present"))
            }
            (State::Enabled | State::Enabling, _) if self.listing.is_none() => {
                (State::Broken, Some("the provider has been deleted"))
            }
            state => state,
        };
        let declared = self.listing.as_ref().map_or_default(declared_claims);
        let claims =
            Claims { declared, exported, decided: &self.binding.spec.permission_claims }.report();
        let reminder = reminder(&claims.undecided).filter(|_| state == State::Enabled);
        let messages: Vec<_> = reminder
            .as_deref()
            .into_iter()
            .chain(problem)
            .filter(|text| !text.is_empty())
            .collect();
        let digest = claims_digest(&[&claims.accepted, &claims.rejected, &claims.undecided]);
        Some(EnabledProvider {
            provider: ProviderName::new(self.provider.as_str()).ok()?,
            binding_name: self.binding.name_any(),
            state,
            message: (!messages.is_empty()).then(|| messages.join("; ")),
            accepted_claims: claims.accepted,
            rejected_claims: claims.rejected,
            undecided_claims: claims.undecided,
            decisions_digest: Some(digest),
        })
    }
}

fn reminder(undecided: &[PermissionClaim]) -> Option<String> {
    let kinds: Vec<_> =
        undecided.iter().map(|claim| qualified_name(&claim.group, &claim.resource)).collect();
    let text = format!(
        "the provider asks for access to `{}`, which has not been accepted or rejected",
        kinds.join("`, `")
    );
    (!kinds.is_empty()).then_some(text)
}

/// Knows which providers the workspaces had enabled a few seconds ago. Clones share their memory.
#[derive(Clone)]
pub(crate) struct RecentBindings {
    plane: ControlPlane,
    /// The exports of the active bindings of each logical cluster.
    exports: Recent<String, Arc<[ExportReference]>>,
}

impl RecentBindings {
    pub(crate) fn new(plane: ControlPlane) -> Self {
        Self { plane, exports: Recent::new(MEMORY, 10_000) }
    }

    /// Like [`Bindings::admit`]. A yes can be as old as [`MEMORY`], but a no is always current.
    pub(crate) async fn admit(
        &self,
        tenant: &Tenant,
        provider: &Listing,
    ) -> Result<bool, kube::Error> {
        if provider.entry.spec.api_export.is_none() {
            return Ok(true);
        }
        let has_provider = |exports: &Arc<[ExportReference]>| {
            exports.iter().any(|own| is_export_of(provider, own))
        };
        let exports = self
            .exports
            .get_or_confirm(tenant.cluster.clone(), has_provider, Box::pin(self.read(tenant)))
            .await?;
        Ok(has_provider(&exports))
    }

    pub(crate) fn forget(&self, tenant: &Tenant) {
        self.exports.remove(&tenant.cluster);
    }

    async fn read(&self, tenant: &Tenant) -> Result<Arc<[ExportReference]>, kube::Error> {
        let bindings =
            bindings_of(&self.plane, &tenant.cluster).list(&ListParams::default()).await?;
        Ok(bindings
            .into_iter()
            .filter(Binding::is_active)
            .map(|binding| binding.spec.reference.export)
            .collect())
    }
}
