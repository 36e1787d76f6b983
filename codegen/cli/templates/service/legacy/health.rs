//! Tests the health endpoint.

use axum::body::Body;
use axum::http::{Request, StatusCode};
use my_service::App;
use tower::ServiceExt;

#[tokio::test]
async fn the_service_is_healthy() {
    let request = Request::get("/healthz").body(Body::empty()).unwrap();
    let response = App::default().into_router().oneshot(request).await.unwrap();
    assert_eq!(response.status(), StatusCode::OK);
}
