//! The operations of the contract.

mod authenticator;
mod enablement;
mod providers;
mod proxies;
mod tools;

use crate::catalogue::{Catalogue, Loading};
use crate::enablement::Bindings;
use crate::mcp::Upstreams;
use crate::provider_tokens::ProviderTokens;
use crate::proxy::Forwarder;
use crate::signing_keys::SigningKeys;
use crate::tenants::{TenantName, Tenants};
use counterpart::server::{Call, Failure, Options, Service};
use counterpart_hub_protocol::token::Tenant;
use counterpart_hub_protocol::{ControlPlane, is_unavailable};
use counterpart_identity::TokenVerifier;
use hub::problem::{ControlPlaneUnavailable, NotAMember, ProviderNotFound, TenantMismatch};
use hub::server::Router;
use hub::types::WorkspaceName;
use kube::api::ListParams;
use std::time::Duration;

#[derive(Clone)]
pub(crate) struct Handlers {
    plane: ControlPlane,
    catalogue: Catalogue,
    tenants: Tenants,
    provider_tokens: ProviderTokens,
    keys: SigningKeys,
    forwarder: Forwarder,
    upstreams: Upstreams,
}

impl Handlers {
    /// `timeout` is the time that an operation may take.
    pub(crate) fn new(plane: ControlPlane, catalogue: Catalogue, timeout: Duration) -> reqwest::Result<Self> {
        // The rest of the time is left for reporting that a provider has timed out.
        let provider_timeout = timeout * 4 / 5;
        let keys = SigningKeys::new(plane.clone());
        Ok(Self {
            tenants: Tenants::new(plane.clone()),
            provider_tokens: ProviderTokens::new(plane.clone()),
            forwarder: Forwarder::new(provider_timeout),
            upstreams: Upstreams::new(catalogue.clone(), keys.clone(), provider_timeout)?,
            keys,
            plane,
            catalogue,
        })
    }

    pub(crate) fn into_service(self, verifier: TokenVerifier, options: Options) -> Service {
        let router = Router {
            authenticator: authenticator::HubAuthenticator { verifier, keys: self.keys.clone() },
            providers: self.clone(),
            enablement: self.clone(),
            proxies: self.clone(),
            tools: self,
        };
        router.into_service().with_options(options)
    }

    /// Returns the workspace in the path, if the headers agree with it and the caller administers it.
    async fn tenant<E: From<TenantMismatch> + From<NotAMember> + From<ControlPlaneUnavailable>>(
        &self,
        call: &Call,
        headers: (&str, &str),
        (org, workspace): (&WorkspaceName, &WorkspaceName),
    ) -> Result<Tenant, Failure<E>> {
        if headers != (org.as_str(), workspace.as_str()) {
            let detail = "`X-Kedge-Org` and `X-Kedge-Workspace` must equal the names in the path";
            return Err(Failure::Problem(TenantMismatch::new(detail).into()));
        }
        let name = TenantName { org: org.as_str().to_owned(), workspace: workspace.as_str().to_owned() };
        let tenant = self.tenants.find(call.caller(), &name).await.map_err(failure)?;
        tenant.ok_or_else(|| Failure::Problem(not_a_member().into()))
    }

    async fn bindings<E: From<ControlPlaneUnavailable>>(&self, tenant: &Tenant) -> Result<Bindings, Failure<E>> {
        let list = self.plane.objects(&tenant.cluster).list(&ListParams::default()).await.map_err(failure)?;
        Bindings::new(list.items, &self.catalogue).map_err(loading)
    }
}

fn not_a_member() -> NotAMember {
    NotAMember::new("you do not administer this workspace, or it does not exist")
}

fn provider_not_found() -> ProviderNotFound {
    ProviderNotFound::new("the catalogue has no provider with this name")
}

fn loading<E: From<ControlPlaneUnavailable>>(loading: Loading) -> Failure<E> {
    Failure::Problem(ControlPlaneUnavailable::new(loading.to_string()).into())
}

/// The failure of a request to the control plane.
fn failure<E: From<ControlPlaneUnavailable>>(error: kube::Error) -> Failure<E> {
    if is_unavailable(&error) {
        tracing::warn!(error = &error as &dyn std::error::Error, "the control plane is unavailable");
        let detail = "the control plane does not respond; repeat the request";
        return Failure::Problem(ControlPlaneUnavailable::new(detail).into());
    }
    error.into()
}
