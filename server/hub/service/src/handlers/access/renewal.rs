//! Repeats the decision about a request for as long as it is open.

use super::{page_token, require_public_or_token};
use crate::catalogue::Listing;
use crate::handlers::{Handlers, failure, loading, not_a_member, provider_not_found};
use crate::proxy::{Access, Lapse, Permit};
use crate::tenants::TenantName;
use counterpart::server::{Call, Failure};
use counterpart_hub_protocol::token::{Claims, Tenant};
use hub::operations::ProxyProviderBackendError as Problem;
use hub::problem::Unauthenticated;
use std::sync::Arc;
use std::time::SystemTime;

/// A request for a backend or a tool that has been let through.
pub(in crate::handlers) struct OpenRequest {
    pub(in crate::handlers) call: Call,
    pub(in crate::handlers) provider: Listing,
    pub(in crate::handlers) tenant: Option<Tenant>,
    /// The path at the backend.
    pub(in crate::handlers) path: String,
}

impl OpenRequest {
    fn log_lapse(&self, reason: Lapse) {
        tracing::info!(
            ?reason,
            request_id = self.call.request_id(),
            user = self.call.caller().subject(),
            provider = self.provider.name,
            workspace =
                self.tenant.as_ref().map(|tenant| format!("{}:{}", tenant.org, tenant.workspace)),
            "an open request is ended"
        );
    }
}

impl Handlers {
    pub(in crate::handlers) fn permit(&self, request: OpenRequest) -> Permit {
        let handlers = self.clone();
        let request = Arc::new(request);
        let logged = request.clone();
        let check = move || {
            let handlers = handlers.clone();
            let request = request.clone();
            async move {
                match Box::pin(handlers.confirm(&request)).await {
                    Ok(()) => Access::Confirmed,
                    Err(
                        Failure::Problem(Problem::ControlPlaneUnavailable(_))
                        | Failure::Internal(_),
                    ) => Access::Unknown,
                    Err(_) => Access::Denied,
                }
            }
        };
        Permit::UNLIMITED.and_renewed(self.renewal, check, move |reason| logged.log_lapse(reason))
    }

    /// Checks the token and the caller's right again. It does not check whether the provider is
    /// ready, so a missed heartbeat ends no request.
    ///
    /// The provider and the workspace are compared by their logical clusters. If either was deleted
    /// and then created with the same name, it is another one, and the request ends.
    async fn confirm(&self, request: &OpenRequest) -> Result<(), Failure<Problem>> {
        let OpenRequest { call, provider, tenant, path } = request;
        if !call.caller().is_anonymous() && !self.has_valid_token(call).await.map_err(failure)? {
            return Err(Unauthenticated::because("the token is no longer valid").into());
        }
        let present = self.catalogue.find(&provider.name).map_err(loading)?;
        let present = present
            .filter(|present| present.cluster == provider.cluster)
            .ok_or_else(provider_not_found)?;
        require_public_or_token(call, &present, path)?;
        let Some(tenant) = tenant else { return Ok(()) };
        let name = TenantName { org: tenant.org.clone(), workspace: tenant.workspace.clone() };
        if self.tenant_using(call, &name, &present).await? == *tenant {
            Ok(())
        } else {
            Err(not_a_member().into())
        }
    }

    async fn has_valid_token(&self, call: &Call) -> Result<bool, kube::Error> {
        let token_in = |field: &str| {
            let value = call.headers().get(field).and_then(|value| value.to_str().ok());
            value.and_then(|value| value.split_whitespace().next_back()).unwrap_or_default()
        };
        if call.caller().get::<Claims>().is_none() {
            return Ok(self.verifier.verify(token_in("authorization"), SystemTime::now()).is_ok());
        }
        let key = self.keys.for_pages().await?;
        Ok(page_token::verify(&key, token_in("x-kedge-page-token")).is_some())
    }
}
