//! The baseline: axum, `serde_json::from_slice`, and the validation of `contracts/orders.yaml`
//! written by hand.

mod check;
mod metrics;
pub mod types;

use std::hint::black_box;

use axum::body::Bytes;
use axum::extract::{FromRequest, Path, Query, Request};
use axum::http::{HeaderMap, StatusCode};
use axum::response::{IntoResponse, Response};
use axum::routing::{post, put};
use axum::{Json, Router};
use serde::Serialize;
use serde::de::DeserializeOwned;
use uuid::Uuid;

use check::Violations;
pub use metrics::with_health_and_metrics;
use types::{Bulk, BulkResult, Order, OrderPut, PutQuery};

pub fn router() -> Router {
    Router::new()
        .route("/tenants/{tenantId}/orders/{orderNo}", put(put_order))
        .route("/bulk", post(bulk))
}

async fn put_order(
    Path((tenant, order_no)): Path<(Uuid, i32)>,
    Query(query): Query<PutQuery>,
    headers: HeaderMap,
    Body(body): Body<OrderPut>,
) -> Response {
    let mut violations = Violations::default();
    let Some(request_id) = headers.get("x-request-id").and_then(|value| value.to_str().ok()) else {
        violations.add("header:X-Request-Id", "required");
        return reject(violations);
    };
    violations.check_parameters(order_no, &query, request_id);
    violations.check_order(&body, &String::new);
    if !violations.is_empty() {
        return reject(violations);
    }
    black_box((&tenant, order_no, &query, request_id, &body));
    Json(Order { sku: "ABC-1234", quantity: 2, note: None }).into_response()
}

async fn bulk(Body(body): Body<Bulk>) -> Response {
    let mut violations = Violations::default();
    violations.check_bulk(&body);
    if !violations.is_empty() {
        return reject(violations);
    }
    black_box(&body);
    Json(BulkResult { count: 100 }).into_response()
}

#[derive(Serialize)]
struct Problem {
    title: &'static str,
    status: u16,
    violations: Violations,
}

fn reject(violations: Violations) -> Response {
    let problem = Problem { title: "invalid request", status: 422, violations };
    (StatusCode::UNPROCESSABLE_ENTITY, Json(problem)).into_response()
}

/// A JSON body. It costs less than `axum::Json`, which tracks the path to each value for its error
/// messages.
struct Body<T>(T);

impl<S: Send + Sync, T: DeserializeOwned> FromRequest<S> for Body<T> {
    type Rejection = Response;

    async fn from_request(request: Request, state: &S) -> Result<Self, Response> {
        let content_type =
            request.headers().get("content-type").and_then(|value| value.to_str().ok());
        let media_type = content_type.and_then(|value| value.split(';').next());
        if !media_type
            .is_some_and(|media_type| media_type.trim().eq_ignore_ascii_case("application/json"))
        {
            return Err(StatusCode::UNSUPPORTED_MEDIA_TYPE.into_response());
        }
        let bytes =
            Bytes::from_request(request, state).await.map_err(IntoResponse::into_response)?;
        let body = serde_json::from_slice(&bytes);
        body.map(Body).map_err(|error| (StatusCode::BAD_REQUEST, error.to_string()).into_response())
    }
}
