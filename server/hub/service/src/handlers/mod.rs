//! The operations of the contract.

mod access;
mod authenticator;
mod enablement;
mod portal;
mod providers;
mod proxies;
mod sign_in;
mod tools;
mod workspaces;

use crate::catalogue::{Catalogue, Listing, Loading};
use crate::enablement::{Bindings, RecentBindings, bindings_of};
use crate::health::HealthChecker;
use crate::mcp::Gateway;
use crate::provider_tokens::ProviderTokens;
use crate::provision::{authority_data, public_authority};
use crate::proxy::{ACCESS_ENDED, Forwarder, Renewal};
use crate::public_address::PublicAddress;
use crate::settings::Settings;
use crate::sign_in::SignInFlow;
use crate::signing_keys::SigningKeys;
use crate::tenants::{Directory, Right, TenantName, Tenants, TokenGate, UserNameRule, Verdict};
use counterpart::server::{Call, Failure, Options, Service};
use counterpart_hub_protocol::token::Tenant;
use counterpart_hub_protocol::{ControlPlane, error_text, is_unavailable};
use counterpart_identity::TokenVerifier;
use hub::problem::{ControlPlaneUnavailable, NotAMember, ProviderNotFound, TenantMismatch};
use hub::server::Router;
use hub::types::WorkspaceName;
use kube::api::ListParams;

#[derive(Clone)]
pub(crate) struct Handlers {
    plane: ControlPlane,
    catalogue: Catalogue,
    tenants: Tenants,
    directory: Directory,
    recent_bindings: RecentBindings,
    provider_tokens: ProviderTokens,
    keys: SigningKeys,
    forwarder: Forwarder,
    pub(crate) health: HealthChecker,
    mcp: Gateway,
    sign_in: SignInFlow,
    public_address: PublicAddress,
    /// For the kubeconfigs of users.
    authority_data: Option<String>,
    verifier: TokenVerifier,
    user_names: UserNameRule,
    groups_claim: String,
    renewal: Renewal,
}

impl Handlers {
    pub(crate) fn new(
        plane: ControlPlane,
        catalogue: Catalogue,
        verifier: TokenVerifier,
        settings: &Settings,
    ) -> Result<Self, counterpart_process::Failure> {
        let keys = SigningKeys::new(plane.clone());
        let forwarder = Forwarder::new(settings)?;
        let gate = TokenGate::new(plane.clone(), settings);
        let tenants = Tenants::new(plane.clone(), &settings.groups_prefix);
        Ok(Self {
            directory: Directory::new(tenants.clone()),
            recent_bindings: RecentBindings::new(plane.clone()),
            provider_tokens: ProviderTokens::new(plane.clone(), gate),
            health: HealthChecker {
                plane: plane.clone(),
                catalogue: catalogue.clone(),
                forwarder: forwarder.clone(),
            },
            mcp: Gateway::new(catalogue.clone(), keys.clone(), &forwarder, settings)?,
            sign_in: SignInFlow::new(settings, verifier.clone())?,
            public_address: PublicAddress::new(settings.public_url.clone()),
            authority_data: public_authority(settings)?.as_deref().map(authority_data),
            renewal: Renewal {
                interval: settings.access_check_interval,
                retry: settings.access_check_interval,
                lifetime: settings.access_lifetime,
            },
            user_names: UserNameRule::new(settings),
            groups_claim: settings.groups_claim.clone(),
            verifier,
            tenants,
            forwarder,
            keys,
            plane,
            catalogue,
        })
    }

    pub(crate) fn into_service(self, settings: &Settings) -> Service {
        let mut options = Options::default();
        options.deadline = Some(settings.limits.request_timeout);
        Router::shared(self).into_service().with_options(options)
    }

    /// Returns the workspace in the path, if the headers agree with it and the caller has the right
    /// there.
    async fn tenant<E: From<TenantMismatch> + From<NotAMember> + From<ControlPlaneUnavailable>>(
        &self,
        call: &Call,
        headers: (Option<&str>, Option<&str>),
        (org, workspace): (&WorkspaceName, &WorkspaceName),
        right: Right<'_>,
    ) -> Result<Tenant, Failure<E>> {
        if headers.0.is_some_and(|own| own != org.as_str())
            || headers.1.is_some_and(|own| own != workspace.as_str())
        {
            let detail = "`X-Kedge-Org` and `X-Kedge-Workspace` must equal the names in the path";
            return Err(Failure::Problem(TenantMismatch::because(detail).into()));
        }
        self.authorize(call, &TenantName::new(org, workspace), right).await
    }

    /// Returns the workspace, if the caller has the right there.
    async fn authorize<E: From<NotAMember> + From<ControlPlaneUnavailable>>(
        &self,
        call: &Call,
        name: &TenantName,
        right: Right<'_>,
    ) -> Result<Tenant, Failure<E>> {
        admit(self.tenants.authorize(call.caller(), name, right).await.map_err(failure)?, right)
    }

    /// Checks a further right of a caller who may enter the workspace.
    async fn require<E: From<NotAMember> + From<ControlPlaneUnavailable>>(
        &self,
        call: &Call,
        tenant: &Tenant,
        right: Right<'_>,
    ) -> Result<(), Failure<E>> {
        let is_allowed =
            self.tenants.allows(call.caller(), tenant, right).await.map_err(failure)?;
        if is_allowed { Ok(()) } else { Err(Failure::Problem(lacks(right).into())) }
    }

    async fn bindings<E: From<ControlPlaneUnavailable>>(
        &self,
        tenant: &Tenant,
    ) -> Result<Bindings, Failure<E>> {
        let list = bindings_of(&self.plane, &tenant.cluster)
            .list(&ListParams::default())
            .await
            .map_err(failure)?;
        Bindings::new(list.items, &self.catalogue).map_err(loading)
    }

    /// The catalogue's provider with the name in a request.
    fn find_provider<E: From<ControlPlaneUnavailable> + From<ProviderNotFound>>(
        &self,
        name: &str,
    ) -> Result<Listing, Failure<E>> {
        Ok(self.catalogue.find(name).map_err(loading)?.ok_or_else(provider_not_found)?)
    }
}

fn admit<E: From<NotAMember>>(verdict: Verdict, right: Right<'_>) -> Result<Tenant, Failure<E>> {
    match verdict {
        Verdict::Allowed(tenant) => Ok(tenant),
        Verdict::Denied => Err(Failure::Problem(lacks(right).into())),
        Verdict::Stranger => Err(Failure::Problem(not_a_member().into())),
    }
}

fn not_a_member() -> NotAMember {
    NotAMember::because("you have no access to this workspace, or it does not exist")
}

fn access_ended() -> NotAMember {
    NotAMember::because(ACCESS_ENDED)
}

fn lacks(right: Right<'_>) -> NotAMember {
    NotAMember::because(format!("you need {right} in this workspace"))
}

fn provider_not_found() -> ProviderNotFound {
    ProviderNotFound::because("the catalogue has no provider with this name")
}

fn loading<E: From<ControlPlaneUnavailable>>(loading: Loading) -> Failure<E> {
    Failure::Problem(ControlPlaneUnavailable::because(loading.to_string()).into())
}

/// The failure of a request to the control plane.
fn failure<E: From<ControlPlaneUnavailable>>(error: kube::Error) -> Failure<E> {
    if !is_unavailable(&error) {
        return error.into();
    }
    tracing::warn!(error = error_text(&error), "the control plane is unavailable");
    let detail = "the control plane does not respond; repeat the request";
    Failure::Problem(ControlPlaneUnavailable::because(detail).into())
}
