//! Serves the portal and the control plane next to the operations, and adds the header fields that
//! browsers and MCP clients need.

use super::clusters::{PassThrough, is_for_control_plane};
use crate::mcp::ProtectedResource;
use crate::portal::PortalFiles;
use crate::settings::Settings;
use axum::body::Body;
use axum::response::IntoResponse;
use counterpart::server::Service;
use counterpart_process::Operations;
use http::header::{
    ACCESS_CONTROL_ALLOW_HEADERS, ACCESS_CONTROL_ALLOW_METHODS, ACCESS_CONTROL_ALLOW_ORIGIN,
    ACCESS_CONTROL_EXPOSE_HEADERS, ACCESS_CONTROL_REQUEST_METHOD, HOST, WWW_AUTHENTICATE,
};
use http::{HeaderValue, Method, Request, Response, StatusCode};

const ANY: HeaderValue = HeaderValue::from_static("*");
const MCP_SERVERS: &str = "/services/mcpserver/";

/// A part of providers that the hub serves below its own address.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Mount {
    Ui,
    Backend,
}

impl Mount {
    pub(super) fn containing(path: &str) -> Option<Self> {
        [Self::Ui, Self::Backend].into_iter().find(|mount| path.starts_with(mount.folder()))
    }

    /// The path of a provider at the hub, without a final slash.
    pub(super) fn prefix(self, provider: &str) -> String {
        format!("{}{provider}", self.folder())
    }

    fn folder(self) -> &'static str {
        match self {
            Self::Ui => "/ui/providers/",
            Self::Backend => "/services/providers/",
        }
    }
}

/// Handles all requests except those for the operator pages.
#[derive(Debug)]
pub(crate) struct Front {
    service: Service,
    files: PortalFiles,
    pass_through: PassThrough,
    resource: ProtectedResource,
}

impl Operations for Front {
    async fn handle(&self, mut request: Request<Body>) -> Response<Body> {
        if let Some(file) = self.files.response(&request) {
            return file;
        }
        // HTTP/2 has the host in the URI, which handlers do not see.
        if let Some(host) =
            request.uri().authority().and_then(|host| HeaderValue::from_str(host.as_str()).ok())
        {
            request.headers_mut().entry(HOST).or_insert(host);
        }
        match request.uri().path() {
            path if is_for_control_plane(path) => self.pass_through.handle(request).await,
            path if Mount::containing(path).is_some() => self.for_any_origin(request).await,
            path if path.starts_with(MCP_SERVERS) => self.for_mcp_client(request).await,
            _ => self.operation(request).await,
        }
    }

    fn service(&self) -> &Service {
        &self.service
    }

    /// Tools wait for providers too, and count towards their shares.
    fn has_own_limits(&self, request: &Request<Body>) -> bool {
        let path = request.uri().path();
        path.starts_with(MCP_SERVERS)
            || is_for_control_plane(path)
            || self.service.is_pass_through(request.method(), request.uri())
    }

    /// The metrics name every provider, so they're hidden from whoever comes through a proxy.
    ///
    /// `X-Forwarded-Proto` doesn't count, since an Envoy sidecar adds it to direct scrapes too.
    fn may_read_metrics(&self, request: &Request<Body>) -> bool {
        let proxy_headers = ["forwarded", "x-forwarded-for", "x-forwarded-host", "x-real-ip"];
        !proxy_headers.iter().any(|name| request.headers().contains_key(*name))
    }
}

impl Front {
    pub(crate) fn new(service: Service, pass_through: PassThrough, settings: &Settings) -> Self {
        Self {
            service,
            files: PortalFiles::new(settings),
            pass_through,
            resource: ProtectedResource::new(settings),
        }
    }

    /// A sandboxed page has no origin, so all of its requests are cross-origin. The hub uses no
    /// cookies.
    async fn for_any_origin(&self, request: Request<Body>) -> Response<Body> {
        let mut response =
            if is_preflight(&request) { preflight() } else { self.operation(request).await };
        response.headers_mut().insert(ACCESS_CONTROL_ALLOW_ORIGIN, ANY);
        response.headers_mut().insert(ACCESS_CONTROL_EXPOSE_HEADERS, ANY);
        response
    }

    /// Adds a challenge that depends on the request's URL, which the generated service can't do.
    async fn for_mcp_client(&self, request: Request<Body>) -> Response<Body> {
        let challenge = self.resource.challenge(request.headers(), request.uri().path());
        let mut response = self.operation(request).await;
        if let Some(challenge) = challenge.filter(|_| response.status() == StatusCode::UNAUTHORIZED)
        {
            response.headers_mut().insert(WWW_AUTHENTICATE, challenge);
        }
        response
    }

    async fn operation(&self, request: Request<Body>) -> Response<Body> {
        let Ok(response) = self.service.handle(request).await;
        response
    }
}

fn is_preflight(request: &Request<Body>) -> bool {
    request.method() == Method::OPTIONS
        && request.headers().contains_key(ACCESS_CONTROL_REQUEST_METHOD)
}

fn preflight() -> Response<Body> {
    (
        StatusCode::NO_CONTENT,
        [(ACCESS_CONTROL_ALLOW_METHODS, ANY), (ACCESS_CONTROL_ALLOW_HEADERS, ANY)],
    )
        .into_response()
}
