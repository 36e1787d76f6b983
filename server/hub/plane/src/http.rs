//! Routes, and the way from an HTTP request to the verb that handles it.

use crate::failure::{Failure, PAGE_NOT_FOUND};
use crate::plane::Shared;
use crate::request::{Address, Options, Request};
use crate::{discovery, table, watch};
use axum::body::Bytes;
use axum::extract::{DefaultBodyLimit, Path, Query, State};
use axum::http::request::Parts;
use axum::http::{HeaderMap, Method, StatusCode};
use axum::response::{IntoResponse, Response};
use axum::routing::{MethodRouter, any, get};
use axum::{Json, Router};
use serde_json::{Value, json};

/// The limit of Kubernetes, in bytes.
pub(crate) const MAX_BODY: usize = 3 << 20;

pub(crate) fn router(shared: Shared) -> Router {
    let objects = Router::new()
        .route("/{plural}", any(handle))
        .route("/{plural}/{name}", any(handle))
        .route("/{plural}/{name}/{subresource}", any(handle));
    let group = objects.clone().nest("/namespaces/{namespace}", objects);
    let version = Json(json!({"major": "1", "minor": "34", "gitVersion": "v1.34.0"}));
    let server = Router::new().route("/readyz", public("ok")).route("/version", public(version));
    let workspace = discovery::router()
        .nest("/api/{version}", group.clone())
        .nest("/apis/{group}/{version}", group);
    Router::new()
        .nest("/clusters/{cluster}", workspace.clone().merge(server.clone()))
        .nest("/services/apiexport/{cluster}/{export}/clusters/{tenant}", workspace)
        .merge(server)
        .fallback(async || PAGE_NOT_FOUND)
        .layer(DefaultBodyLimit::max(MAX_BODY))
        .with_state(shared)
}

pub(crate) fn header<'h>(headers: &'h HeaderMap, name: &str) -> &'h str {
    headers.get(name).and_then(|value| value.to_str().ok()).unwrap_or_default()
}

/// A page that needs no token. As on kcp, a wrong one is still refused.
fn public(page: impl IntoResponse + Clone + Send + Sync + 'static) -> MethodRouter<Shared> {
    get(move |State(shared): State<Shared>, headers: HeaderMap| async move {
        if headers.contains_key("authorization") {
            shared.lock().authenticate(&headers)?;
        }
        Ok::<_, Failure>(page)
    })
}

/// Responds to a request about objects, after the built-in controllers have done all work that it
/// causes.
async fn handle(
    State(shared): State<Shared>,
    Path(address): Path<Address>,
    Query(options): Query<Options>,
    head: Parts,
    body: Bytes,
) -> Result<Response, Failure> {
    let mut state = shared.lock();
    state.requests += 1;
    let content_type = header(&head.headers, "content-type").split(';').next().unwrap_or_default();
    let program = header(&head.headers, "user-agent").split('/').next().unwrap_or_default();
    let request = Request {
        user: state.authenticate(&head.headers)?,
        verb: verb(&head.method, &address, &options)?,
        manager: options.field_manager.as_deref().unwrap_or(program).chars().take(128).collect(),
        body: parse_body(content_type, &body)?,
        content_type: content_type.to_owned(),
        address,
        options,
    };
    let scope = state.scope(&request, request.verb)?;
    let response = match request.verb {
        _ if scope.key.table == table::REVIEWS => {
            (StatusCode::CREATED, Json(state.review(&scope, request)?)).into_response()
        }
        "get" => Json(state.find(&scope)?).into_response(),
        "list" => Json(state.list(&scope, &request.options)?).into_response(),
        "watch" => watch::start(shared.clone(), &mut state, scope, &request.options),
        "delete" => Json(state.delete_one(&scope, &request)?).into_response(),
        "deletecollection" => Json(state.delete_selected(&scope, &request)?).into_response(),
        _ => state.write(scope, request)?,
    };
    state.settle().map_err(|error| {
        Failure::new(500, "InternalError", &format!("the change is not stored: {error}"))
    })?;
    Ok(response)
}

fn verb(method: &Method, address: &Address, options: &Options) -> Result<&'static str, Failure> {
    match (method, address.name.as_str()) {
        (&Method::GET, "") if matches!(&*options.watch, "true" | "1") => Ok("watch"),
        (&Method::GET, "") => Ok("list"),
        (&Method::POST, "") => Ok("create"),
        (&Method::DELETE, "") => Ok("deletecollection"),
        (&Method::GET, _) => Ok("get"),
        (&Method::PUT, _) => Ok("update"),
        (&Method::PATCH, _) => Ok("patch"),
        (&Method::DELETE, _) if address.subresource.is_empty() => Ok("delete"),
        _ => Err(Failure::method_not_allowed()),
    }
}

fn parse_body(content_type: &str, body: &[u8]) -> Result<Value, Failure> {
    if content_type == "application/vnd.kubernetes.protobuf" {
        let message = "the embedded control plane reads JSON only: use `kubectl apply` with a file";
        return Err(Failure::new(415, "UnsupportedMediaType", message));
    }
    let invalid = |error| Failure::bad_request(&format!("the body is not JSON: {error}"));
    if body.is_empty() { Ok(Value::Null) } else { serde_json::from_slice(body).map_err(invalid) }
}
