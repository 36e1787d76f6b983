//! The providers that a workspace uses, which its API bindings tell.

use crate::catalogue::{Catalogue, Listing, Loading};
use crate::platform::PROVIDERS;
use counterpart_hub_protocol::kinds::{APIBinding, APIExport, BindingClaim, ClaimState};
use hub_v2::types::{AcceptedClaim, EnabledProvider, EnablementState as State, PermissionClaim, ProviderName};
use hub_crds::catalog_entry::CatalogEntrySpecApiExportPermissionClaim as DeclaredClaim;
use kube::ResourceExt;
use serde_json::json;

/// The binding of a provider's API in a workspace.
#[derive(Debug, Clone)]
pub(crate) struct Enabled {
    pub(crate) provider: String,
    /// `None` if the provider has been deleted.
    pub(crate) listing: Option<Listing>,
    pub(crate) binding: APIBinding,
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
    pub(crate) fn new(bindings: Vec<APIBinding>, catalogue: &Catalogue) -> Result<Self, Loading> {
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

    /// The providers that have to be enabled before this one.
    pub(crate) fn missing_dependencies(&self, provider: &Listing) -> Vec<ProviderName> {
        let missing = dependencies(provider).filter(|name| !self.of_provider(name).is_some_and(Enabled::is_active));
        missing.filter_map(|name| ProviderName::new(name).ok()).collect()
    }

    /// The other providers that have to be disabled before this one.
    pub(crate) fn dependents(&self, name: &str) -> Vec<ProviderName> {
        let others = self.enabled.iter().filter(|own| own.provider != name && own.is_active());
        let dependents = others.filter(|own| own.listing.iter().flat_map(dependencies).any(|other| other == name));
        dependents.filter_map(|own| ProviderName::new(own.provider.as_str()).ok()).collect()
    }
}

fn dependencies(provider: &Listing) -> impl Iterator<Item = &str> {
    provider.entry.spec.dependencies.iter().flatten().map(|dependency| dependency.name.as_str())
}

impl Enabled {
    /// Returns `None` for a binding to an API that is not that of a provider.
    fn from_binding(binding: APIBinding, catalogue: &Catalogue) -> Result<Option<Self>, Loading> {
        let export = &binding.spec.reference.export;
        let name = export.path.strip_prefix(PROVIDERS).and_then(|rest| rest.strip_prefix(':'));
        let listing = match name {
            Some(name) => catalogue.find(name)?,
            None if export.path.split(':').next() == Some("root") => None,
            // Bindings that were not made by the hub may name the cluster instead of the path.
            None => catalogue.find_by_cluster(&export.path)?,
        };
        let listing = listing.filter(|own| own.entry.spec.api_export.iter().any(|api| api.name == export.name));
        let provider = name.map(str::to_owned).or_else(|| Some(listing.as_ref()?.name.clone()));
        Ok(provider.map(|provider| Self { provider, listing, binding }))
    }

    /// The state, and what is being waited for or wrong. The phase `Bound` is not enough: a binding keeps it while it is
    /// being deleted, and after its export is gone.
    pub(crate) fn state(&self) -> (State, Option<String>) {
        let status = self.binding.status.clone().unwrap_or_default();
        let problem = |name: &str| {
            let found =
                status.conditions.iter().find(|condition| condition.r#type == name && condition.status == "False");
            found.map(|condition| condition.message.clone())
        };
        if self.binding.metadata.deletion_timestamp.is_some() {
            return (State::Disabling, problem("BindingResourceDeleteSuccess"));
        }
        if let Some(message) = problem("APIExportValid") {
            return (State::Broken, Some(message));
        }
        if self.listing.is_none() {
            return (State::Broken, Some("the provider has been deleted".to_owned()));
        }
        if status.phase == "Bound" {
            return (State::Enabled, problem("PermissionClaimsValid"));
        }
        (State::Enabling, problem("Ready"))
    }

    /// Whether others can rely on it.
    pub(crate) fn is_active(&self) -> bool {
        matches!(self.state().0, State::Enabled | State::Enabling)
    }

    /// The response body; `None` if the name of the provider is not valid in the contract.
    pub(crate) fn to_response(&self) -> Option<EnabledProvider> {
        let (state, message) = self.state();
        let claims = self.binding.spec.permission_claims.iter();
        let rejected = claims.filter(|claim| claim.state == ClaimState::Rejected).map(|claim| PermissionClaim {
            group: claim.group.clone(),
            resource: claim.resource.clone(),
            verbs: claim.verbs.clone(),
        });
        Some(EnabledProvider {
            provider: ProviderName::new(self.provider.as_str()).ok()?,
            binding_name: self.binding.name_any(),
            state,
            message: message.filter(|message| !message.is_empty()),
            accepted_claims: Vec::new(),
            undecided_claims: Vec::new(),
            rejected_claims: rejected.collect(),
        })
    }
}

/// The permission claims that a provider declares in the catalogue.
pub(crate) fn declared_claims(listing: &Listing) -> &[DeclaredClaim] {
    let export = listing.entry.spec.api_export.as_ref();
    export.and_then(|export| export.permission_claims.as_deref()).unwrap_or_default()
}

/// Decides about every declared claim. Verbs are always the declared ones, whatever the caller or the export says.
pub(crate) fn decide_claims(
    declared: &[DeclaredClaim],
    accepted: &[AcceptedClaim],
    export: &APIExport,
) -> Vec<BindingClaim> {
    let decide = |claim: &DeclaredClaim| {
        let is_accepted = accepted.iter().any(|own| own.group() == claim.group() && own.resource == claim.resource);
        let exported = export.spec.permission_claims.iter();
        let mut exported = exported.filter(|own| own.group == claim.group() && own.resource == claim.resource);
        BindingClaim {
            group: claim.group().to_owned(),
            resource: claim.resource.clone(),
            identity_hash: exported.next().map(|own| own.identity_hash.clone()).unwrap_or_default(),
            verbs: claim.verbs.clone(),
            selector: json!({ "matchAll": true }),
            state: if is_accepted { ClaimState::Accepted } else { ClaimState::Rejected },
        }
    };
    declared.iter().map(decide).collect()
}
