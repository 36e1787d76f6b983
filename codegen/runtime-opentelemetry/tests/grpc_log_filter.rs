//! A gRPC server whose log filter disables its spans. The warning is only logged once per process,
//! so this can't share a binary with the HTTP test.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

mod log;

use spicedb::schema_service;
use tower_service::Service as _;

struct Schemas;

impl schema_service::PartialHandlers for Schemas {}

#[tokio::test]
async fn only_the_first_traced_call_gets_a_warning() {
    let trace = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01";
    let log = log::Log::default();
    let _subscriber = log.capture("warn,my_app=debug");
    assert!(counterpart_opentelemetry::install());

    for (header, warnings) in [("x-other", 0), ("traceparent", 1), ("traceparent", 1)] {
        let request = http::Request::post("/authzed.api.v1.SchemaService/ReadSchema")
            .header("content-type", "application/grpc")
            .header(header, trace)
            .body(axum::body::Body::from(vec![0; 5]));
        schema_service::service(Schemas).call(request.unwrap()).await.unwrap();
        assert_eq!(log.warnings(), warnings, "{header}");
    }
}
