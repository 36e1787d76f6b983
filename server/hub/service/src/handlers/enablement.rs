//! Enabling and disabling providers in a tenant's workspace.

use super::{Handlers, failure, loading, provider_not_found};
use crate::catalogue::Listing;
use crate::enablement::{Enabled, decide_claims, declared_claims};
use counterpart::server::{Call, Failure};
use counterpart_hub_protocol::if_found;
use counterpart_hub_protocol::kinds::{
    APIBinding, APIBindingSpec, APIExport, BindingClaim, BindingReference, ExportReference,
};
use counterpart_hub_protocol::token::Tenant;
use hub_v2::operations::{
    DisableProviderError, DisableProviderRequest, DisableProviderResponse, EnableProviderError, EnableProviderRequest,
    EnableProviderResponse, ListEnabledProvidersError, ListEnabledProvidersRequest, ListEnabledProvidersResponse,
};
use hub_v2::problem::{
    BindingNameTaken, ClaimNotDeclared, DependenciesMissing, DisableInProgress, Internal, NotAProviderBinding,
    ProviderHasNoExport, ProviderNotProvisioned, RequiredByOthers,
};
use hub_v2::server::Enablement;
use hub_v2::types::{EnabledProviderList, EnablementState as State};
use kube::ResourceExt;
use kube::api::{DeleteParams, Patch, PatchParams, PostParams, Preconditions};
use serde_json::json;
use std::time::Duration;
use tokio::time::{Instant, sleep};

/// How long a request waits for the control plane before it responds with 202.
const PATIENCE: Duration = Duration::from_secs(3);
const POLL_INTERVAL: Duration = Duration::from_millis(150);
/// Seconds after which the caller should repeat the request.
const RETRY_AFTER: u32 = 2;

type EnableFailure = Failure<EnableProviderError>;

impl Enablement for Handlers {
    async fn list_enabled_providers(
        &self,
        call: Call,
        request: ListEnabledProvidersRequest,
    ) -> Result<ListEnabledProvidersResponse, Failure<ListEnabledProvidersError>> {
        let headers = (request.x_kedge_org.as_deref(), request.x_kedge_workspace.as_deref());
        let tenant = self.tenant(&call, headers, (&request.org, &request.ws)).await?;
        let items = self.bindings(&tenant).await?.enabled.iter().filter_map(Enabled::to_response).collect();
        Ok(ListEnabledProvidersResponse::Ok(EnabledProviderList { items, may_enable: true, may_disable: true, usable: Vec::new() }))
    }

    async fn enable_provider(
        &self,
        call: Call,
        request: EnableProviderRequest,
    ) -> Result<EnableProviderResponse, EnableFailure> {
        let headers = (request.x_kedge_org.as_deref(), request.x_kedge_workspace.as_deref());
        let tenant = self.tenant(&call, headers, (&request.org, &request.ws)).await?;
        let provider = self.catalogue.find(request.name.as_str()).map_err(loading)?.ok_or_else(provider_not_found)?;
        let claims = self.claims(&provider, &request).await?;
        // If another request creates the binding at the same time, the next round finds it.
        let binding = loop {
            if let Some(binding) = self.bind(&tenant, &provider, claims.clone()).await? {
                break binding;
            }
            sleep(POLL_INTERVAL).await;
        };
        let enabled = Enabled { provider: provider.name.clone(), listing: Some(provider), binding };
        let enabled = self.wait_until_bound(&tenant, enabled).await.map_err(failure)?;
        let body = enabled.to_response().ok_or_else(|| Internal::new("the provider has an invalid name"))?;
        Ok(match body.state {
            State::Enabling => EnableProviderResponse::Accepted { retry_after: RETRY_AFTER, body },
            _ => EnableProviderResponse::Ok(body),
        })
    }

    async fn disable_provider(
        &self,
        call: Call,
        request: DisableProviderRequest,
    ) -> Result<DisableProviderResponse, Failure<DisableProviderError>> {
        let headers = (request.x_kedge_org.as_deref(), request.x_kedge_workspace.as_deref());
        let tenant = self.tenant(&call, headers, (&request.org, &request.ws)).await?;
        let bindings = self.bindings(&tenant).await?;
        let Some(own) = bindings.of_provider(&request.name) else {
            let detail = "the API binding with this name does not belong to a provider, so it was not deleted";
            return if bindings.has_name(&request.name) {
                Err(NotAProviderBinding::new(detail).into())
            } else {
                Ok(DisableProviderResponse::NoContent)
            };
        };
        if own.binding.metadata.deletion_timestamp.is_none() {
            let dependents = bindings.dependents(&request.name);
            if !dependents.is_empty() {
                let detail = "disable the providers that require this one first".to_owned();
                return Err(RequiredByOthers { detail, dependents }.into());
            }
        }
        let Some(binding) = self.unbind(&tenant, &own.binding).await.map_err(failure)? else {
            return Ok(DisableProviderResponse::NoContent);
        };
        let remaining = Enabled { binding, ..own.clone() };
        let body = remaining.to_response().ok_or_else(|| Internal::new("the provider has an invalid name"))?;
        Ok(DisableProviderResponse::Accepted { retry_after: RETRY_AFTER, body })
    }
}

impl Handlers {
    /// Decides about the permission claims of a provider.
    async fn claims(
        &self,
        provider: &Listing,
        request: &EnableProviderRequest,
    ) -> Result<Vec<BindingClaim>, EnableFailure> {
        let export = provider.entry.spec.api_export.as_ref();
        let export = export.ok_or_else(|| ProviderHasNoExport::new("the provider has no API to enable"))?;
        let (declared, accepted) = (declared_claims(provider), request.body.as_ref().map(|body| body.accepted_claims()).unwrap_or_default());
        let is_declared = |group: &str, resource: &str| {
            declared.iter().any(|claim| claim.group() == group && claim.resource == resource)
        };
        if let Some(other) = accepted.iter().find(|claim| !is_declared(claim.group(), &claim.resource)) {
            let detail = format!("the provider does not ask for access to `{}`", other.resource);
            return Err(ClaimNotDeclared::new(detail).into());
        }
        let found = if_found(self.plane.objects::<APIExport>(&provider.cluster).get(&export.name).await);
        let found = found.map_err(failure::<EnableProviderError>)?;
        let found = found.ok_or_else(|| ProviderNotProvisioned::new("the provider has not created its API yet"))?;
        Ok(decide_claims(declared, &accepted, &found))
    }

    /// Creates the binding, or changes the claims of the present one. Returns `None` if another request was faster.
    async fn bind(
        &self,
        tenant: &Tenant,
        provider: &Listing,
        claims: Vec<BindingClaim>,
    ) -> Result<Option<APIBinding>, EnableFailure> {
        let bindings = self.bindings(tenant).await?;
        let missing = bindings.missing_dependencies(provider);
        if !missing.is_empty() {
            let detail = "enable the providers that this one requires first".to_owned();
            return Err(DependenciesMissing { detail, missing }.into());
        }
        let api = self.plane.objects::<APIBinding>(&tenant.cluster);
        let present = bindings.of_provider(&provider.name).filter(|own| own.listing.is_some());
        let written = match present.map(|own| &own.binding) {
            Some(binding) if binding.metadata.deletion_timestamp.is_some() => {
                return Err(DisableInProgress::new("objects of the provider are still being deleted").into());
            }
            Some(binding) if binding.spec.permission_claims == claims => Ok(binding.clone()),
            Some(binding) => {
                let metadata = json!({ "resourceVersion": binding.resource_version() });
                let patch = Patch::Merge(json!({ "metadata": metadata, "spec": { "permissionClaims": claims } }));
                api.patch(&binding.name_any(), &PatchParams::default(), &patch).await
            }
            None if bindings.has_name(&provider.name) => {
                let detail = "an API binding with the provider's name refers to another API";
                return Err(BindingNameTaken::new(detail).into());
            }
            None => api.create(&PostParams::default(), &APIBinding::new(&provider.name, spec(provider, claims))).await,
        };
        match written {
            Err(kube::Error::Api(status)) if status.code == 409 => Ok(None),
            written => written.map(Some).map_err(failure),
        }
    }

    async fn wait_until_bound(&self, tenant: &Tenant, mut enabled: Enabled) -> Result<Enabled, kube::Error> {
        let (api, end) = (self.plane.objects::<APIBinding>(&tenant.cluster), Instant::now() + PATIENCE);
        while enabled.state().0 == State::Enabling && Instant::now() < end {
            sleep(POLL_INTERVAL).await;
            enabled.binding = api.get(&enabled.binding.name_any()).await?;
        }
        Ok(enabled)
    }

    /// Deletes a binding, and returns it if it still exists after a while.
    async fn unbind(&self, tenant: &Tenant, binding: &APIBinding) -> Result<Option<APIBinding>, kube::Error> {
        let (api, end) = (self.plane.objects::<APIBinding>(&tenant.cluster), Instant::now() + PATIENCE);
        let name = binding.name_any();
        if binding.metadata.deletion_timestamp.is_none() {
            // The name may belong to another binding by now.
            let same = Preconditions { uid: binding.uid(), resource_version: None };
            match api.delete(&name, &DeleteParams::default().preconditions(same)).await {
                Err(kube::Error::Api(status)) if matches!(status.code, 404 | 409) => return Ok(None),
                deleted => deleted?,
            };
        }
        loop {
            let found = api.get_opt(&name).await?;
            // Another request may have enabled the provider again.
            let found = found.filter(|found| found.metadata.uid == binding.metadata.uid);
            if found.is_none() || Instant::now() >= end {
                return Ok(found);
            }
            sleep(POLL_INTERVAL).await;
        }
    }
}

fn spec(provider: &Listing, permission_claims: Vec<BindingClaim>) -> APIBindingSpec {
    let name = provider.entry.spec.api_export.as_ref().map(|export| export.name.clone()).unwrap_or_default();
    let export = ExportReference { path: provider.path.clone(), name };
    APIBindingSpec { reference: BindingReference { export }, permission_claims }
}
