//! Recognizes requests for providers, and leads them through the operations of the contract.

use super::passage::Passage;
use crate::portal;
use axum::body::Body;
use axum::response::IntoResponse;
use counterpart::server::Service;
use counterpart_process::Operations;
use http::header::{
    ACCESS_CONTROL_ALLOW_HEADERS, ACCESS_CONTROL_ALLOW_METHODS, ACCESS_CONTROL_ALLOW_ORIGIN,
    ACCESS_CONTROL_REQUEST_METHOD,
};
use http::{HeaderValue, Method, Request, Response, StatusCode, Uri};

const ANY: HeaderValue = HeaderValue::from_static("*");
const UI: &str = "/ui/providers/";
const BACKEND: &str = "/services/providers/";

/// Handles all requests: those for the portal, for providers, and for the other operations.
#[derive(Debug)]
pub(crate) struct Front(Service);

impl Operations for Front {
    async fn handle(&self, request: Request<Body>) -> Response<Body> {
        if let Some(file) = portal::response(&request) {
            return file;
        }
        let Some(target) = target(&request) else {
            let Ok(response) = self.0.handle(request).await;
            return response;
        };
        let mut response = if is_preflight(&request) { preflight() } else { self.pass_on(request, target).await };
        // A sandboxed page has no origin, so all of its requests are cross-origin. The hub uses no cookies.
        response.headers_mut().insert(ACCESS_CONTROL_ALLOW_ORIGIN, ANY);
        response
    }

    fn service(&self) -> &Service {
        &self.0
    }
}

impl Front {
    pub(crate) fn new(service: Service, _: &crate::Settings, _: &crate::Options) -> Self {
        Self(service)
    }

    async fn pass_on(&self, request: Request<Body>, target: (Method, Uri)) -> Response<Body> {
        let mut inner = Request::new(Body::empty());
        (*inner.method_mut(), *inner.uri_mut()) = target;
        *inner.headers_mut() = request.headers().clone();
        let passage = Passage::new(request);
        inner.extensions_mut().insert(passage.clone());
        let Ok(response) = self.0.handle(inner).await;
        let Some(mut own) = passage.take_response() else { return response };
        // The log and the metrics need the name of the operation.
        own.extensions_mut().extend(response.into_parts().0.extensions);
        own
    }
}

fn is_preflight(request: &Request<Body>) -> bool {
    request.method() == Method::OPTIONS && request.headers().contains_key(ACCESS_CONTROL_REQUEST_METHOD)
}

fn preflight() -> Response<Body> {
    (StatusCode::NO_CONTENT, [(ACCESS_CONTROL_ALLOW_METHODS, ANY), (ACCESS_CONTROL_ALLOW_HEADERS, ANY)]).into_response()
}

/// The method and the path of the operation, if the request is for a provider. Backends receive requests with any method.
fn target(request: &Request<Body>) -> Option<(Method, Uri)> {
    let path = request.uri().path();
    let (prefix, rest, method) = match (path.strip_prefix(UI), path.strip_prefix(BACKEND)) {
        (Some(rest), _) => (UI, rest, request.method().clone()),
        (None, Some(rest)) => (BACKEND, rest, Method::GET),
        (None, None) => return None,
    };
    let (name, path) = rest.split_once('/').unwrap_or((rest, ""));
    // The whole path becomes one parameter, whose value is the text as it was sent.
    let path = path.replace('%', "%25").replace('/', "%2F");
    Some((method, format!("{prefix}{name}/%2F{path}").parse().ok()?))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_rest_of_the_path_is_one_parameter() {
        let target = |method: &str, path: &str| {
            let request = Request::builder().method(method).uri(path).body(Body::empty()).unwrap();
            target(&request).map(|(method, uri)| format!("{method} {uri}"))
        };
        assert_eq!(target("GET", "/ui/providers/q").unwrap(), "GET /ui/providers/q/%2F");
        assert_eq!(target("PUT", "/ui/providers/q/").unwrap(), "PUT /ui/providers/q/%2F");
        let deep = target("PUT", "/services/providers/q/a/b%2Fc/?d=e").unwrap();
        assert_eq!(deep, "GET /services/providers/q/%2Fa%2Fb%252Fc%2F");
        assert_eq!(target("GET", "/api/providers"), None);
    }
}
