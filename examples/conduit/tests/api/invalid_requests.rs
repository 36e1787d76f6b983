//! Invalid requests never reach a handler, and callers receive the error that the contract
//! documents.

use axum::body::{Body, to_bytes};
use axum::http::{Request, StatusCode};
use conduit::App;

#[tokio::test]
async fn all_reasons_are_listed() {
    let folder = tempfile::tempdir().expect("a temporary folder");
    let service =
        App::open(folder.path().join("conduit.db")).await.expect("a new database").into_service();
    let request = Request::post("/users").header("content-type", "application/json");
    let request = request
        .body(Body::from(r#"{"user": {"username": "ada", "email": 7}}"#))
        .expect("a request");

    let Ok(response) = service.handle(request).await;
    assert_eq!(response.status(), StatusCode::UNPROCESSABLE_ENTITY);
    let body = to_bytes(response.into_body(), 10_000).await.expect("a body");
    let expected =
        r#"{"errors":{"body":["/user/password is required","/user/email must be a string"]}}"#;
    assert_eq!(String::from_utf8_lossy(&body), expected);
}
