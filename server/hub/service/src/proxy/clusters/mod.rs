//! Passes requests on to the control plane, so that `kubectl` and providers only need the address
//! of the hub.
//!
//! The control plane authenticates and authorizes each of them by the token of the caller. The hub
//! adds nothing of its own: these connections have no client certificate, and are not those on
//! which the hub itself works. It keeps back the tokens that the [`TokenGate`] objects to.
//!
//! kcp authorizes a watch only when it begins, and its client chooses how long it lasts. The hub
//! therefore repeats each `GET` that stays open, and cuts it when kcp refuses the repetition. A
//! time limit would also end `kubectl get --watch`.

mod request;
mod shards;

use self::request::{Credentials, Route, credentials, keep_known_fields};
use self::shards::ShardList;
use super::permit::{Access, Lapse, Permit, Renewal};
use super::shares::Shares;
use super::transport::{ForwardError, Passage, Transport, tcp_connector};
use super::{open_places, silence_timeout};
use crate::recent::Recent;
use crate::settings::Settings;
use crate::tenants::{Objection, TokenGate};
use axum::body::Body;
use axum::response::IntoResponse;
use counterpart::server::REQUEST_ID;
use counterpart_hub_protocol::{ControlPlane, error_text, is_watch};
use http::header::{AUTHORIZATION, CONTENT_TYPE, RETRY_AFTER};
use http::{HeaderMap, HeaderValue, Method, Request, Response, StatusCode, Uri};
use kube::Config;
use kube::client::ConfigExt;
use serde_json::json;
use std::fmt;
use std::hash::{BuildHasher, RandomState};
use std::time::Duration;

pub(super) use self::request::is_for_control_plane;

/// Tells the SDK that its server is a hub, which also leads to the shards.
const MARK: &str = "x-kedge-pass-through";

pub(crate) struct PassThrough {
    is_on: bool,
    plane: ControlPlane,
    gate: TokenGate,
    shards: ShardList,
    /// The kubeconfig of the hub can get another authority at any time.
    transports: Recent<Trust, Transport>,
    timeout: Duration,
    /// All requests whose response has not ended.
    open: Shares,
    /// The same by token. A share for each workspace could be used up by strangers, since no token
    /// is verified here.
    open_by_token: Shares,
    /// Keeps the tokens themselves out of the shares.
    hasher: RandomState,
    /// Ends when the shutdown begins. A watch would hold that up, and its client resumes it at
    /// another replica.
    watch_permit: Permit,
    renewal: Renewal,
}

/// How a server is verified.
#[derive(Clone, PartialEq, Eq, Hash)]
struct Trust {
    authorities: Option<Vec<Vec<u8>>>,
    server_name: Option<String>,
    is_insecure: bool,
}

/// A response of the hub itself. It is sent as a `Status` of Kubernetes, which `kubectl` can show.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
struct Refusal {
    status: StatusCode,
    message: &'static str,
}

impl PassThrough {
    pub(crate) fn new(plane: ControlPlane, watch_permit: Permit, settings: &Settings) -> Self {
        Self {
            is_on: settings.pass_through,
            shards: ShardList::new(plane.clone()),
            gate: TokenGate::new(plane.clone(), settings),
            plane,
            transports: Recent::new(Duration::from_hours(1), 8),
            timeout: silence_timeout(settings),
            open: Shares::new(open_places(settings)),
            open_by_token: Shares::new(settings.provider_requests),
            hasher: RandomState::new(),
            watch_permit,
            // A check costs a connection. The watches of the SDK last 20 seconds, and so need none.
            renewal: Renewal {
                interval: 3 * settings.access_check_interval,
                retry: settings.access_check_interval / 2,
                lifetime: settings.access_lifetime,
            },
        }
    }

    pub(super) async fn handle(&self, request: Request<Body>) -> Response<Body> {
        let mut response = Box::pin(self.pass(request)).await.unwrap_or_else(Refusal::into_status);
        response.headers_mut().insert(MARK, HeaderValue::from_static("1"));
        response
    }

    async fn pass(&self, request: Request<Body>) -> Result<Response<Body>, Refusal> {
        // Not 404, after which a controller would take its objects for deleted.
        if !self.is_on {
            let message = "this hub passes no requests on to its control plane; use the address \
                           of the control plane itself";
            return Err(Refusal::new(StatusCode::FORBIDDEN, message));
        }

        let route = Route::parse(request.uri())?;
        let Credentials { token, authorization } = credentials(request.headers())?;
        let own_place = self.open_by_token.take(&self.hasher.hash_one(&authorization).to_string());
        let too_many = Refusal::new(
            StatusCode::TOO_MANY_REQUESTS,
            "too many requests with this token are open",
        );
        let places =
            vec![own_place.ok_or(too_many)?, self.open.take("").ok_or(ForwardError::Overloaded)?];

        // The check can send a request too, so it counts against the limits.
        let request_id = request_id(request.headers());
        let objection = self.gate.objection(&token, request_id.as_deref()).await;
        if let Some(objection) = objection.map_err(|error| unavailable(&error))? {
            return Err(objection.into());
        }

        let config = self.receiver(&route).await?;
        let target =
            format!("{}{}", config.cluster_url.to_string().trim_end_matches('/'), route.target);
        let target: Uri = target
            .parse()
            .map_err(|_| Refusal::new(StatusCode::URI_TOO_LONG, "the address is too long"))?;
        let prepare = |headers: &mut HeaderMap| {
            keep_known_fields(headers);
            headers.insert(AUTHORIZATION, authorization.clone());
        };
        let transport = self.transport(&config).map_err(|error| unavailable(&error))?;
        let is_resumable = request.method().is_safe() && is_watch(request.uri());
        let mut permit = if is_resumable { self.watch_permit.clone() } else { Permit::UNLIMITED };
        // `is_watch` does not know every spelling, such as `/watch/` in the path.
        if request.method() == Method::GET {
            let transport = transport.clone();
            let target = target.clone();
            let authorization = authorization.clone();
            let check = move || {
                Box::pin(check_access(transport.clone(), target.clone(), authorization.clone()))
            };
            permit =
                permit.and_renewed(self.renewal, check, lapse_logger(request.uri(), request_id));
        }
        Ok(transport.pass(request, Passage { target, places, permit }, prepare).await?)
    }

    /// The address of the server that gets a request, and how to verify it.
    async fn receiver(&self, route: &Route) -> Result<Config, Refusal> {
        // Such a hub works through a proxy that adds an administrator's credentials, and would do
        // so for any caller.
        let message = "the hub passes nothing on, because its own kubeconfig has no credentials";
        let mut config = self
            .plane
            .config_without_credentials()
            .ok_or(Refusal::new(StatusCode::FORBIDDEN, message))?;
        let Some(authority) = &route.shard else { return Ok(config) };
        let shard = self.shards.find(authority).await.map_err(|error| unavailable(&error))?;
        // After a 404, a controller would take the objects of this shard for deleted.
        let unknown = Refusal::new(StatusCode::SERVICE_UNAVAILABLE, "the hub knows no such shard");
        let shard = shard.ok_or(unknown)?;
        if let Some(url) = shard.direct_url {
            if !is_tls(&url) && is_tls(&config.cluster_url) {
                return Err(Refusal::new(
                    StatusCode::BAD_GATEWAY,
                    "the shard does not use TLS, so it gets no token",
                ));
            }
            (config.cluster_url, config.tls_server_name) = (url, None);
        }
        Ok(config)
    }

    fn transport(&self, config: &Config) -> Result<Transport, kube::Error> {
        let trust = Trust {
            authorities: config.root_cert.clone(),
            server_name: config.tls_server_name.clone(),
            is_insecure: config.accept_invalid_certs,
        };
        if let Some(transport) = self.transports.get(&trust) {
            return Ok(transport);
        }
        let transport = Transport::new(
            config.rustls_https_connector_with_connector(tcp_connector())?,
            self.timeout,
        );
        self.transports.insert(trust, transport.clone());
        Ok(transport)
    }
}

impl fmt::Debug for PassThrough {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("PassThrough").finish_non_exhaustive()
    }
}

impl Refusal {
    const fn new(status: StatusCode, message: &'static str) -> Self {
        Self { status, message }
    }

    fn into_status(self) -> Response<Body> {
        let reason = match self.status {
            StatusCode::GATEWAY_TIMEOUT => "Timeout".to_owned(),
            status => status.canonical_reason().unwrap_or_default().replace(' ', ""),
        };
        let object = json!({
            "apiVersion": "v1",
            "kind": "Status",
            "metadata": {},
            "status": "Failure",
            "code": self.status.as_u16(),
            "reason": reason,
            "message": self.message,
        });
        let mut response =
            (self.status, [(CONTENT_TYPE, "application/json")], object.to_string()).into_response();
        // Clients repeat any method after this field, so only a request that was never sent gets
        // it.
        if self.status == StatusCode::TOO_MANY_REQUESTS {
            response.headers_mut().insert(RETRY_AFTER, HeaderValue::from_static("1"));
        }
        response
    }
}

impl From<Objection> for Refusal {
    fn from(objection: Objection) -> Self {
        let status = match objection {
            // Clients renew their token after this status.
            Objection::InvalidToken | Objection::RequiredClaim => StatusCode::UNAUTHORIZED,
            _ => StatusCode::FORBIDDEN,
        };
        Self::new(status, objection.message())
    }
}

impl From<ForwardError> for Refusal {
    fn from(error: ForwardError) -> Self {
        match error {
            ForwardError::Unreachable => Self::new(
                StatusCode::SERVICE_UNAVAILABLE,
                "the connection to the control plane failed",
            ),
            ForwardError::TimedOut => {
                Self::new(StatusCode::GATEWAY_TIMEOUT, "the control plane did not respond in time")
            }
            ForwardError::Overloaded => Self::new(
                StatusCode::TOO_MANY_REQUESTS,
                "too many requests to the control plane are open",
            ),
        }
    }
}

/// Repeats a `GET`, and drops its response unread.
async fn check_access(transport: Transport, target: Uri, authorization: HeaderValue) -> Access {
    let request = Request::get(target).header(AUTHORIZATION, authorization).body(Body::empty());
    let Ok(request) = request else { return Access::Unknown };
    match transport.client.request(request).await.map(|response| response.status().as_u16()) {
        Ok(401 | 403 | 404) => Access::Denied,
        Ok(429 | 500..) | Err(_) => Access::Unknown,
        // Other errors, such as 410 for an old version, come after the authorization.
        Ok(_) => Access::Confirmed,
    }
}

/// The line names no user, because only the control plane verifies the token.
fn lapse_logger(uri: &Uri, request_id: Option<String>) -> impl FnOnce(Lapse) + use<> {
    let path = uri.path().to_owned();
    move |reason| tracing::info!(?reason, request_id, path, "an open request is ended")
}

fn request_id(headers: &HeaderMap) -> Option<String> {
    headers.get(REQUEST_ID).and_then(|id| id.to_str().ok()).map(str::to_owned)
}

fn unavailable(error: &kube::Error) -> Refusal {
    tracing::warn!(error = error_text(error), "a request cannot be passed on to the control plane");
    ForwardError::Unreachable.into()
}

fn is_tls(url: &Uri) -> bool {
    url.scheme_str() == Some("https")
}
