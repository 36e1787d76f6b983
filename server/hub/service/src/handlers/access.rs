//! Decides who may use the pages, backends and tools of a provider.

use super::{Handlers, failure, loading, not_a_member, provider_not_found};
use crate::catalogue::Listing;
use crate::enablement::Enabled;
use crate::proxy::Identity;
use crate::tenants::TenantName;
use counterpart::server::{Call, Failure};
use counterpart_hub_protocol::token::{Claims, Tenant};
use hub_v2::operations::{CreatePageTokenError, CreatePageTokenRequest, ProxyProviderBackendError};
use hub_v2::problem::{ControlPlaneUnavailable, NotAMember, Unauthenticated};
use hub_v2::types::PageToken;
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
        let tenant = self.tenants.find(call.caller(), name).await.map_err(failure)?;
        let tenant = tenant.ok_or_else(|| Failure::Problem(not_a_member().into()))?;
        let enabled = self.bindings(&tenant).await?.enabled.into_iter().filter(Enabled::is_active);
        Ok(UsableProviders { providers: enabled.filter_map(|enabled| enabled.listing).collect(), tenant })
    }

    pub(super) async fn page_token(
        &self,
        call: &Call,
        request: &CreatePageTokenRequest,
    ) -> Result<PageToken, Failure<CreatePageTokenError>> {
        let headers = (request.x_kedge_org.as_deref(), request.x_kedge_workspace.as_deref());
        let tenant = self.tenant(call, headers, (&request.org, &request.ws)).await?;
        let provider = self.catalogue.find(request.name.as_str()).map_err(loading)?.ok_or_else(provider_not_found)?;
        let claims = Claims::new(call.caller().subject(), &provider.name, Some(tenant), PAGE_TOKEN_LIFETIME);
        let token = self.keys.for_pages().await.map_err(failure)?.sign(&claims);
        Ok(PageToken { token, expires_in: PAGE_TOKEN_LIFETIME.as_secs() })
    }

    /// The caller with the workspace that the request or its page token names; `None` for a request without a token.
    pub(super) async fn backend_identity(
        &self,
        call: &Call,
        provider: &Listing,
    ) -> Result<Option<Identity>, Failure<ProxyProviderBackendError>> {
        let header = |name: &str| call.headers().get(name).map(|value| value.to_str().unwrap_or_default());
        let names = match call.caller().get::<Claims>() {
            Some(page) if page.provider != provider.name => {
                return Err(Unauthenticated::new("the page token is for another provider").into());
            }
            Some(page) => page.tenant.as_ref().map(|tenant| (&*tenant.org, &*tenant.workspace)).unzip(),
            None => (header("x-kedge-org"), header("x-kedge-workspace")),
        };
        let tenant = match names {
            (None, None) if call.caller().is_anonymous() => return Ok(None),
            (None, None) => None,
            (Some(org), Some(workspace)) if !call.caller().is_anonymous() => {
                let name = TenantName::parse(org, workspace).ok_or_else(not_a_member)?;
                Some(self.tenants.find_recent(call.caller(), &name).await?.ok_or_else(not_a_member)?)
            }
            _ => return Err(not_a_member().into()),
        };
        Ok(Some(Identity { user: call.caller().subject().to_owned(), tenant }))
    }
}
