//! The HTTP server of a provider: user interface, backend and MCP tools.

use crate::readiness::serve_readiness;
use crate::{Error, Hub, Provider, Tenant};
use axum::extract::{FromRequestParts, Request};
use axum::http::StatusCode;
use axum::http::header::AUTHORIZATION;
use axum::http::request::Parts;
use axum::middleware::from_fn_with_state;
use axum::routing::{MethodRouter, post};
use axum::{Extension, Router};
use counterpart_process::{HttpServer, Limits, Metrics};
use rmcp::ServerHandler;
use rmcp::transport::streamable_http_server::session::never::NeverSessionManager;
use rmcp::transport::{StreamableHttpServerConfig, StreamableHttpService};
use std::sync::Arc;
use std::time::Duration;
use tokio::net::TcpListener;

impl Provider {
    /// Serves the routes and `/healthz` until `shutdown` completes, and sends heartbeats if there
    /// is a hub.
    ///
    /// Unless the routes have these paths, `/metrics` counts the responses, and `/readyz` responds
    /// with 503 while the provider cannot use the control plane. After `shutdown`, running requests
    /// get 30 seconds.
    ///
    /// The server logs each request. The provider cannot use the control plane in these cases:
    ///
    /// - The kubeconfig or the catalogue entry is missing.
    /// - kcp is unavailable, or rejects the provider's token.
    /// - The watch of a controller is interrupted on all shards.
    ///
    /// When the token is replaced, controllers, clients and heartbeats take the new one from the
    /// kubeconfig. `Caller` accepts tokens that were signed with the former one for another minute.
    ///
    /// # Limits
    ///
    /// The server accepts 10,000 open connections, 10,000 concurrent requests, and a header section
    /// of 32 KiB. A route must respond within an hour.
    ///
    /// # Behind the hub
    ///
    /// The hub is a reverse proxy:
    ///
    /// - It sets `X-Forwarded-For`, `X-Forwarded-Host`, `X-Forwarded-Proto` and
    ///   `X-Forwarded-Prefix`.
    /// - It rewrites a `Location` that points to the provider's own address, or to a path there.
    /// - It passes bodies on as they arrive, and marks streams with `X-Accel-Buffering: no` for
    ///   nginx; other `X-Accel-*` headers are removed. An upload may take any time, unless it
    ///   pauses for longer than four fifths of the hub's `--request-timeout`.
    /// - It removes cookies in both directions, since all providers share the portal's origin.
    pub async fn serve_with(
        &self,
        listener: TcpListener,
        routes: Router,
        hub: Option<Hub>,
        shutdown: impl Future<Output = ()> + Send + 'static,
    ) -> Result<(), Error> {
        if let Err(error) = self.plane() {
            tracing::warn!(
                %error,
                "there is no kubeconfig, so only pages and public routes are served; \
                 controllers, tools and routes that need a caller wait until the file appears"
            );
        }
        let routes = routes
            .layer(Extension(self.clone()))
            .layer(from_fn_with_state(self.clone(), serve_readiness));
        let server = HttpServer::start_router(listener, routes, Metrics::new(|_| {}), limits());
        tokio::select! {
            () = shutdown => {
                server.drain().await;
                Ok(())
            }
            outcome = self.send_heartbeats(hub) => outcome,
            () = self.follow_token() => Ok(()),
        }
    }
}

/// Wider than the limits of a hub, so that a provider accepts whatever its hubs pass on.
fn limits() -> Limits {
    Limits {
        // Several replicas of the hub can call one provider.
        connections: 10_000,
        requests: 10_000,
        // The hub adds fields to those of the user.
        header_bytes: 32 << 10,
        header_fields: 200,
        // The largest `--request-timeout` of the hub.
        request_timeout: Duration::from_hours(1),
        ..Limits::default()
    }
}

/// The user of a request to the backend, as an axum extractor.
///
/// The identity comes from a token that the hub has signed for this provider, so other programs in
/// the network cannot forge it. Requests without such a token are rejected with 401, and those that
/// name no workspace with 403. A provider that runs without a kubeconfig rejects all with 503.
#[derive(Debug, Clone)]
pub struct Caller {
    /// The subject of the user at the identity provider.
    pub user: String,
    /// The workspace in which the user acts. The hub has checked that the user may use the provider
    /// there.
    pub tenant: Tenant,
    provider: Provider,
}

impl Caller {
    /// A client for the provider's kinds, and for those of accepted claims, in the workspace of
    /// this user.
    pub async fn workspace(&self) -> Result<kube::Client, Error> {
        self.provider.tenant_workspace(&self.tenant.cluster).await
    }
}

impl<S: Sync> FromRequestParts<S> for Caller {
    type Rejection = (StatusCode, &'static str);

    async fn from_request_parts(parts: &mut Parts, _: &S) -> Result<Self, Self::Rejection> {
        const INVALID: (StatusCode, &str) =
            (StatusCode::UNAUTHORIZED, "the request has no valid token of the hub");
        let provider = parts.extensions.get::<Provider>().ok_or(INVALID)?.clone();
        let keys = provider.current_keys();
        if keys.is_empty() {
            return Err((
                StatusCode::SERVICE_UNAVAILABLE,
                "the provider has no kubeconfig, and cannot verify callers",
            ));
        }
        let verify = || {
            let token = parts.headers.get(AUTHORIZATION)?.to_str().ok()?.strip_prefix("Bearer ")?;
            keys.iter()
                .find_map(|key| key.verify(token))
                .filter(|claims| claims.provider == provider.name())
        };
        let claims = verify().ok_or(INVALID)?;
        let tenant =
            claims.tenant.ok_or((StatusCode::FORBIDDEN, "the request names no workspace"))?;
        Ok(Self { user: claims.user, tenant, provider })
    }
}

/// Serves the Model Context Protocol. The hub looks for it at `/mcp`.
///
/// `tools` creates a handler for each message, so the handler knows its caller.
///
/// ```
/// use counterpart_provider::{Caller, mcp, rmcp};
///
/// struct Tools(Caller);
/// impl rmcp::ServerHandler for Tools {}
///
/// let routes = axum::Router::new().route("/mcp", mcp(Tools));
/// ```
pub fn mcp<H: ServerHandler>(
    tools: impl Fn(Caller) -> H + Clone + Send + Sync + 'static,
) -> MethodRouter {
    post(move |caller: Caller, request: Request| async move {
        // The check of the host protects servers without authentication from DNS rebinding. This
        // one requires a token.
        let config = StreamableHttpServerConfig::default()
            .with_legacy_session_mode(false)
            .disable_allowed_hosts();
        let sessions = Arc::new(NeverSessionManager::default());
        let service =
            StreamableHttpService::new(move || Ok(tools(caller.clone())), sessions, config);
        Box::pin(service.handle(request)).await
    })
}
