//! Decides who may use the pages, backends and tools of a provider.
//!
//! It takes two things: the caller has the right to use the provider in a workspace, and that
//! workspace has enabled the provider's API, if there is one.

pub(super) mod page_files;
pub(super) mod page_token;
mod public_paths;
mod renewal;

pub(super) use self::public_paths::require_public_or_token;
pub(super) use self::renewal::OpenRequest;

use super::authenticator::KeyUnavailable;
use super::{Handlers, admit, failure, loading, not_a_member};
use crate::catalogue::Listing;
use crate::enablement::Bindings;
use crate::proxy::Identity;
use crate::tenants::{Right, TenantName, keep_allowed};
use counterpart::server::{Call, Failure};
use counterpart_hub_protocol::token::{Claims, Tenant};
use hub::operations::{CreatePageTokenError, CreatePageTokenRequest, ProxyProviderBackendError};
use hub::problem::{ControlPlaneUnavailable, NotAMember, ProviderNotEnabled, Unauthenticated};
use hub::types::PageToken;
use std::time::Duration;

/// The portal renews the token of an open page after half of this time.
const PAGE_TOKEN_LIFETIME: Duration = Duration::from_mins(5);

/// The providers that a caller may use in a workspace.
pub(super) struct UsableProviders {
    pub(super) tenant: Tenant,
    pub(super) providers: Vec<Listing>,
}

impl Handlers {
    pub(super) async fn usable_providers<E: From<NotAMember> + From<ControlPlaneUnavailable>>(
        &self,
        call: &Call,
        name: &TenantName,
    ) -> Result<UsableProviders, Failure<E>> {
        let tenant = self.authorize(call, name, Right::Enter).await?;
        let bindings = self.bindings(&tenant).await?;
        let providers = self.usable_with(call, &tenant, &bindings).await?;
        Ok(UsableProviders { tenant, providers })
    }

    /// The providers that a caller may use in a workspace with these bindings, sorted by name.
    pub(super) async fn usable_with<E: From<ControlPlaneUnavailable>>(
        &self,
        call: &Call,
        tenant: &Tenant,
        bindings: &Bindings,
    ) -> Result<Vec<Listing>, Failure<E>> {
        let mut available = self.catalogue.list().map_err(loading)?;
        available.retain(|provider| bindings.admit(provider));
        if available.is_empty()
            || self.tenants.allows(call.caller(), tenant, Right::UseAll).await.map_err(failure)?
        {
            return Ok(available);
        }
        let rights = available.iter().map(|provider| Right::Use { provider: &provider.name });
        let answers: Vec<_> =
            rights.map(|right| self.tenants.allows(call.caller(), tenant, right)).collect();
        keep_allowed(&available, answers).await.map_err(failure)
    }

    pub(super) async fn page_token(
        &self,
        call: &Call,
        request: &CreatePageTokenRequest,
    ) -> Result<PageToken, Failure<CreatePageTokenError>> {
        let headers = (request.x_kedge_org.as_deref(), request.x_kedge_workspace.as_deref());
        let right = Right::Use { provider: request.name.as_str() };
        let tenant = self.tenant(call, headers, (&request.org, &request.ws), right).await?;
        let provider = self.find_provider(&request.name)?;
        self.require_enabled(&tenant, &provider).await?;
        let claims =
            Claims::new(call.caller().subject(), &provider.name, Some(tenant), PAGE_TOKEN_LIFETIME);
        let key = self.keys.for_pages().await.map_err(failure)?;
        let token = page_token::issue(&key, &claims, call.caller())
            .ok_or("the system has no random numbers")?;
        Ok(PageToken { token, expires_in: PAGE_TOKEN_LIFETIME.as_secs().try_into()? })
    }

    /// The caller with the workspace that the request or its page token names; `None` for a request
    /// without a token.
    pub(super) async fn backend_identity(
        &self,
        call: &Call,
        provider: &Listing,
    ) -> Result<Option<Identity>, Failure<ProxyProviderBackendError>> {
        if let Some(KeyUnavailable(reason)) = call.caller().get() {
            return Err(failure(kube::Error::Service(reason.as_str().into())));
        }
        let header =
            |name: &str| call.headers().get(name).map(|value| value.to_str().unwrap_or_default());
        let names = match call.caller().get::<Claims>() {
            Some(page) if page.provider != provider.name => {
                return Err(
                    Unauthenticated::because("the page token is for another provider").into()
                );
            }
            Some(page) => {
                page.tenant.as_ref().map(|tenant| (&*tenant.org, &*tenant.workspace)).unzip()
            }
            None => (header("x-kedge-org"), header("x-kedge-workspace")),
        };
        let tenant = match names {
            (None, None) if call.caller().is_anonymous() => return Ok(None),
            (None, None) if provider.entry.spec.api_export.is_some() => {
                let detail = "name a workspace that has enabled the provider, in `X-Kedge-Org` \
                              and `X-Kedge-Workspace`";
                return Err(ProviderNotEnabled::because(detail).into());
            }
            (None, None) => None,
            (Some(org), Some(workspace)) => {
                let name = TenantName::parse(org, workspace).ok_or_else(not_a_member)?;
                Some(self.tenant_using(call, &name, provider).await?)
            }
            _ => return Err(not_a_member().into()),
        };
        Ok(Some(Identity { user: call.caller().subject().to_owned(), tenant }))
    }

    /// Returns the workspace, if it has enabled the provider and the caller may use it there.
    async fn tenant_using(
        &self,
        call: &Call,
        name: &TenantName,
        provider: &Listing,
    ) -> Result<Tenant, Failure<ProxyProviderBackendError>> {
        let verdict = self
            .tenants
            .authorize_use(call.caller(), name, &provider.name)
            .await
            .map_err(failure)?;
        let tenant = admit(verdict, Right::Use { provider: &provider.name })?;
        self.require_enabled(&tenant, provider).await?;
        Ok(tenant)
    }

    async fn require_enabled<E: From<ProviderNotEnabled> + From<ControlPlaneUnavailable>>(
        &self,
        tenant: &Tenant,
        provider: &Listing,
    ) -> Result<(), Failure<E>> {
        if self.recent_bindings.admit(tenant, provider).await.map_err(failure)? {
            return Ok(());
        }
        Err(Failure::Problem(
            ProviderNotEnabled::because("the workspace has not enabled this provider").into(),
        ))
    }
}
