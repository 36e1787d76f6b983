//! The operations of the contract.

mod access;
mod authenticator;
mod enablement;
mod providers;
mod proxies;
mod sign_in;
mod tools;
mod workspaces;

use crate::catalogue::{Catalogue, Loading};
use crate::enablement::Bindings;
use crate::mcp::Gateway;
use crate::provider_tokens::ProviderTokens;
use crate::proxy::Forwarder;
use crate::public_address::PublicAddress;
use crate::settings::{Options, Settings};
use crate::sign_in::SignInFlow;
use crate::signing_keys::SigningKeys;
use crate::tenants::{TenantName, Tenants};
use counterpart::server::{Call, Failure, Service};
use counterpart_hub_protocol::token::Tenant;
use counterpart_hub_protocol::{ControlPlane, is_unavailable};
use counterpart_identity::TokenVerifier;
use hub_v2::problem::{ControlPlaneUnavailable, NotAMember, ProviderNotFound, TenantMismatch};
use hub_v2::server::Router;
use hub_v2::types::WorkspaceName;
use kube::api::ListParams;

#[derive(Clone)]
pub(crate) struct Handlers {
    plane: ControlPlane,
    catalogue: Catalogue,
    tenants: Tenants,
    provider_tokens: ProviderTokens,
    keys: SigningKeys,
    forwarder: Forwarder,
    mcp: Gateway,
    sign_in: SignInFlow,
    public_address: PublicAddress,
}

impl Handlers {
    pub(crate) fn new(
        plane: ControlPlane,
        catalogue: Catalogue,
        verifier: TokenVerifier,
        settings: &Settings,
        options: &Options,
    ) -> Result<Self, counterpart_process::Failure> {
        let keys = SigningKeys::new(plane.clone());
        let forwarder = Forwarder::new(settings, options)?;
        Ok(Self {
            tenants: Tenants::new(plane.clone()),
            provider_tokens: ProviderTokens::new(plane.clone()),
            mcp: Gateway::new(catalogue.clone(), keys.clone(), &forwarder, settings, options)?,
            sign_in: SignInFlow::new(settings, options, verifier)?,
            public_address: PublicAddress::new(options.public_url.clone()),
            forwarder,
            keys,
            plane,
            catalogue,
        })
    }

    pub(crate) fn into_service(self, verifier: TokenVerifier, settings: &Settings, _: &Options) -> Service {
        let mut options = counterpart::server::Options::default();
        options.deadline = Some(settings.limits.request_timeout);
        let router = Router {
            authenticator: authenticator::HubAuthenticator { verifier, keys: self.keys.clone() },
            sign_in: self.clone(),
            workspaces: self.clone(),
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
        headers: (Option<&str>, Option<&str>),
        (org, workspace): (&WorkspaceName, &WorkspaceName),
    ) -> Result<Tenant, Failure<E>> {
        if headers.0.is_some_and(|own| own != org.as_str()) || headers.1.is_some_and(|own| own != workspace.as_str()) {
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
