//! A gRPC server whose log filter disables its spans. The warning is only logged once per process,
//! so this can't share a binary with the HTTP test.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

mod log;

use std::process::Command;

use spicedb::schema_service;
use tower_service::Service as _;

struct Schemas;

impl schema_service::PartialHandlers for Schemas {}

async fn call_with(header: &str) {
    let request = http::Request::post("/authzed.api.v1.SchemaService/ReadSchema")
        .header("content-type", "application/grpc")
        .header(header, "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01")
        .body(axum::body::Body::from(vec![0; 5]));
    schema_service::service(Schemas).call(request.unwrap()).await.unwrap();
}

#[tokio::test]
async fn only_the_first_traced_call_gets_a_warning() {
    let log = log::Log::default();
    let _subscriber = log.capture("warn,my_app=debug");
    assert!(counterpart_opentelemetry::install());

    for (header, warnings) in [("x-other", 0), ("traceparent", 1), ("traceparent", 1)] {
        call_with(header).await;
        assert_eq!(log.warnings(), warnings, "{header}");
    }
}

/// The test reruns itself in a child process for each filter, and reads the child's stderr.
#[tokio::test]
async fn a_hidden_warning_goes_to_stderr() {
    if let Ok(filter) = std::env::var("CHILD_LOG_FILTER") {
        let _subscriber = log::Log::default().capture(&filter);
        assert!(counterpart_opentelemetry::install());
        call_with("traceparent").await;
        call_with("traceparent").await;
        return;
    }

    for (filter, warnings) in [("my_app=info", 1), ("warn,my_app=info", 0), ("error", 0)] {
        let mut child = Command::new(std::env::current_exe().unwrap());
        child.args(["--exact", "a_hidden_warning_goes_to_stderr"]).env("CHILD_LOG_FILTER", filter);
        let output = child.output().unwrap();

        let stderr = String::from_utf8_lossy(&output.stderr);
        assert!(output.status.success(), "{filter}: {output:?}");
        assert_eq!(stderr.matches("`counterpart=info`").count(), warnings, "{filter}: {stderr}");
    }
}
