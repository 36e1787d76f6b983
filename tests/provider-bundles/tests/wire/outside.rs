//! Responses that no handler writes, and header fields that every response has.

use counterpart::server::{CursorKeys, Unimplemented};
use counterpart_test_http::{HttpMessage, exchange, serve};
use provider_bundles::server::Router;

use crate::journal::Journal;
use crate::people::{Backend, People, Relations};
use crate::proxy::Behavior;
use crate::stub_server::{StubServer, good};

#[tokio::test]
async fn problems_for_layers_before_the_router() {
    let service = StubServer::success("GetCloud").service();
    for (error, index) in service.surface().service_errors {
        let prepared = service.surface().responses[*index];
        let answer = service.error_response(*error, "/v1/clouds", "it is what it is");
        let (parts, body) = answer.into_parts();
        let body = axum::body::to_bytes(body, 4096).await.expect("a short body");
        let answer = HttpMessage::response(parts.status.as_u16()).with_body(body);
        assert_eq!(
            (answer.status(), Some(&*answer.code())),
            (prepared.status, prepared.code),
            "{error:?}"
        );
        assert_eq!(answer.json()["detail"], "it is what it is", "{error:?}");
        for (name, value) in prepared.headers {
            assert_eq!(
                parts.headers.get(*name).and_then(|value| value.to_str().ok()),
                Some(*value),
                "{error:?}"
            );
        }
    }
}

#[tokio::test]
async fn responses_have_the_request_id() {
    let mut stub = StubServer::success("GetCloud");
    let request = good("GetCloud").with("X-Request-Id", "a-1");
    let journal = stub.journal.clone();
    for (behavior, request) in [
        (Behavior::Normal, request.clone()),
        (Behavior::Panics, request.clone()),
        (Behavior::Normal, request.clone().without("Authorization")),
        (Behavior::Normal, request.clone().to("/v2")),
    ] {
        stub.behavior = behavior;
        let answer = stub.send(&request).await;
        assert_eq!(answer.header("x-request-id"), Some("a-1"), "{answer:?}");
        let own = stub.send(&request.with("X-Request-Id", "not an id")).await;
        assert_eq!(own.header("x-request-id").map(str::len), Some(32), "{own:?}");
    }
    journal.rows(|rows| assert_eq!(rows.by_adapter[0].request_id, "a-1"));
}

#[tokio::test]
async fn services_without_an_implementation() {
    let router = Router {
        provider_bundles: Unimplemented,
        clouds: Unimplemented,
        authenticator: People,
        gate: Relations(Backend::Up),
        cursors: CursorKeys::parse(&CursorKeys::generate("k1").expect("random bytes"))
            .expect("a key"),
        audit: Journal::default(),
    };
    let answer = exchange(serve(router.into_service()), &good("GetCloud")).await;
    assert_eq!((answer.status(), &*answer.code()), (501, "clouds_not_provisioned"));
}
