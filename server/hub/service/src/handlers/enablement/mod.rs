//! Listing, enabling and disabling the providers of a tenant's workspace.

mod change_record;
mod enable;

use self::change_record::{Change, ChangeRecord};
use self::enable::Enabling;
use super::{Handlers, failure, loading};
use crate::enablement::{Binding, Enabled, bindings_of};
use crate::tenants::{Right, keep_allowed};
use counterpart_hub_protocol::token::Tenant;
use hub::prelude::*;
use hub::problem::{Internal, NotAProviderBinding, RequiredByOthers};
use hub::types::{EnabledProviderList, EnablementState as State, ProviderName};
use kube::ResourceExt;
use kube::api::{DeleteParams, Preconditions};
use std::time::Duration;
use tokio::time::{Instant, sleep};

/// How long a request waits for the control plane before it responds with 202.
const PATIENCE: Duration = Duration::from_secs(3);
const POLL_INTERVAL: Duration = Duration::from_millis(150);
/// Seconds after which the caller should repeat the request.
const RETRY_AFTER: i32 = 2;

impl Enablement for Handlers {
    async fn list_enabled_providers(
        &self,
        call: Call,
        request: ListEnabledProvidersRequest,
    ) -> ListEnabledProvidersResult {
        let headers = (request.x_kedge_org.as_deref(), request.x_kedge_workspace.as_deref());
        let tenant = self.tenant(&call, headers, (&request.org, &request.ws), Right::Enter).await?;
        let bindings = self.bindings(&tenant).await?;
        let usable = self.usable_with(&call, &tenant, &bindings).await?;
        let items: Vec<_> = bindings.enabled.iter().filter_map(Enabled::to_response).collect();

        let allows = |right| self.tenants.allows(call.caller(), &tenant, right);
        let may_enable = allows(Right::Enable).await.map_err(failure)?;
        let may_change = allows(Right::ChangeAllClaims).await.map_err(failure)?;
        let may_disable = allows(Right::DisableAll).await.map_err(failure)?;

        // A role can be limited to some bindings, so a right that isn't general is checked for each.
        let names: Vec<_> = items.iter().map(|item| item.provider.clone()).collect();
        let binding_names: Vec<_> = items.iter().map(|item| item.binding_name.as_str()).collect();
        let changeable = if may_change {
            names.clone()
        } else {
            let answers: Vec<_> = binding_names
                .iter()
                .map(|binding| allows(Right::ChangeClaims { binding }))
                .collect();
            keep_allowed(&names, answers).await.map_err(failure)?
        };
        let removable = if may_disable {
            names
        } else {
            let answers: Vec<_> =
                binding_names.iter().map(|binding| allows(Right::Disable { binding })).collect();
            keep_allowed(&names, answers).await.map_err(failure)?
        };

        Ok(EnabledProviderList {
            items,
            may_enable,
            may_disable,
            changeable: Some(changeable),
            removable: Some(removable),
            usable: usable
                .into_iter()
                .filter_map(|provider| ProviderName::new(provider.name).ok())
                .collect(),
        })
    }

    async fn enable_provider(
        &self,
        call: Call,
        request: EnableProviderRequest,
    ) -> EnableProviderResult {
        let headers = (request.x_kedge_org.as_deref(), request.x_kedge_workspace.as_deref());
        let tenant = self.tenant(&call, headers, (&request.org, &request.ws), Right::Enter).await?;
        let provider = self.find_provider(&request.name)?;
        let accepted = request.body.map(|body| body.accepted_claims.unwrap_or_default());
        let enabling = Enabling {
            hub: self,
            call: &call,
            tenant,
            provider,
            accepted,
            reviewed: request.x_kedge_reviewed,
            end: Instant::now() + PATIENCE,
        };
        let body = Box::pin(enabling.run()).await?;
        Ok(match body.state {
            State::Enabling => EnableProviderResponse::Accepted { retry_after: RETRY_AFTER, body },
            _ => EnableProviderResponse::Ok(body),
        })
    }

    async fn disable_provider(
        &self,
        call: Call,
        request: DisableProviderRequest,
    ) -> DisableProviderResult {
        let headers = (request.x_kedge_org.as_deref(), request.x_kedge_workspace.as_deref());
        let tenant = self.tenant(&call, headers, (&request.org, &request.ws), Right::Enter).await?;
        let bindings = self.bindings(&tenant).await?;
        let own = bindings.of_provider(&request.name);
        let name = own.map_or_else(|| request.name.clone(), |own| own.binding.name_any());
        self.require(&call, &tenant, Right::Disable { binding: &name }).await?;
        // Another replica may have begun the work, or completed it.
        self.recent_bindings.forget(&tenant);
        let Some(own) = own else {
            let detail = "the API binding with this name does not belong to a provider, so it was \
                          not deleted";
            return if bindings.has_name(&request.name) {
                Err(NotAProviderBinding::because(detail).into())
            } else {
                Ok(DisableProviderResponse::NoContent)
            };
        };
        if own.binding.metadata.deletion_timestamp.is_none() {
            let dependents = bindings.dependents(&request.name).map_err(loading)?;
            if !dependents.is_empty() {
                let detail = "disable the providers that require this one first".to_owned();
                return Err(RequiredByOthers { detail, dependents }.into());
            }
            // The name may belong to another binding by now.
            let same = Preconditions { uid: own.binding.uid(), resource_version: None };
            let record = ChangeRecord {
                call: &call,
                tenant: &tenant,
                provider: &own.provider,
                change: Change::Disable,
            };
            self.delete_binding(record, &name, same).await.map_err(failure)?;
        }
        let remaining =
            self.wait_until_gone(&tenant, &own.binding, Instant::now() + PATIENCE).await;
        let Some(binding) = remaining.map_err(failure)? else {
            return Ok(DisableProviderResponse::NoContent);
        };
        let remaining = Enabled { binding, ..own.clone() };
        let body = remaining
            .to_response()
            .ok_or_else(|| Internal::because("the provider has an invalid name"))?;
        Ok(DisableProviderResponse::Accepted { retry_after: RETRY_AFTER, body })
    }
}

impl Handlers {
    /// Returns false if there is no binding that meets the preconditions.
    async fn delete_binding(
        &self,
        record: ChangeRecord<'_>,
        name: &str,
        same: Preconditions,
    ) -> Result<bool, kube::Error> {
        let tenant = record.tenant;
        let api = bindings_of(&self.plane, &tenant.cluster);
        let parameters = DeleteParams::default().preconditions(same);
        let deleted = record.around(Box::pin(api.delete(name, &parameters))).await;
        // A request that has failed may have had its effect too.
        self.recent_bindings.forget(tenant);
        match deleted {
            Err(kube::Error::Api(status)) if matches!(status.code, 404 | 409) => Ok(false),
            deleted => deleted.map(|_| true),
        }
    }

    /// Returns the binding if it still exists at the end.
    async fn wait_until_gone(
        &self,
        tenant: &Tenant,
        binding: &Binding,
        end: Instant,
    ) -> Result<Option<Binding>, kube::Error> {
        loop {
            let found = self.read_again(tenant, binding).await?;
            if found.is_none() || Instant::now() >= end {
                return Ok(found);
            }
            sleep(POLL_INTERVAL).await;
        }
    }

    /// Returns `None` if the binding is gone, even if another request has created one with the same
    /// name since.
    async fn read_again(
        &self,
        tenant: &Tenant,
        binding: &Binding,
    ) -> Result<Option<Binding>, kube::Error> {
        let found = bindings_of(&self.plane, &tenant.cluster).get_opt(&binding.name_any()).await?;
        Ok(found.filter(|found| found.metadata.uid == binding.metadata.uid))
    }
}
