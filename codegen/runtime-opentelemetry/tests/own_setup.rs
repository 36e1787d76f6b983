//! A backend with its own `tracing-opentelemetry` layer, and an HTTP and a gRPC upstream.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

mod log;

use std::sync::{Arc, Mutex};

use api::prelude::*;
use counterpart::client::TestDouble;
use gitea::operations::UserCurrentListReposRequest;
use http::HeaderMap;
use opentelemetry::propagation::TextMapCompositePropagator;
use opentelemetry::trace::TracerProvider;
use opentelemetry_sdk::propagation::{BaggagePropagator, TraceContextPropagator};
use opentelemetry_sdk::trace::SdkTracerProvider;
use spicedb::types::authzed::api::v1::{ReadSchemaRequest, ReadSchemaResponse};
use spicedb::{grpc, schema_service};
use tower_service::Service as _;
use tracing_subscriber::prelude::*;

const TRACE: &str = "0af7651916cd43dd8448eb211c80319c";
const CALLERS_SPAN: &str = "b7ad6b7169203331";

/// The last hop, over HTTP.
struct Schemas(gitea::client::Client, Arc<Mutex<HeaderMap>>);

impl schema_service::PartialHandlers for Schemas {
    async fn read_schema(
        &self,
        call: grpc::Call,
        _: ReadSchemaRequest,
    ) -> Result<ReadSchemaResponse, grpc::Failure<schema_service::ReadSchemaError>> {
        *self.1.lock().unwrap() = call.metadata().clone().into_headers();
        self.0.user_current_list_repos().await?;
        Ok(ReadSchemaResponse::default())
    }
}

struct Portal(schema_service::Client);

impl Api for Portal {
    async fn list_repositories(
        &self,
        _: Call,
        _: ListRepositoriesRequest,
    ) -> ListRepositoriesResult {
        self.0.read_schema(ReadSchemaRequest {}).await?;
        Ok(Vec::new())
    }

    async fn order_repository(&self, _: Call, _: OrderRepositoryRequest) -> OrderRepositoryResult {
        unreachable!("no test orders a repository")
    }
}

/// Calls the portal, which calls the gRPC service, which calls the HTTP service. Returns the
/// headers that these two receive.
async fn headers_upstream() -> [HeaderMap; 2] {
    let double = TestDouble::default();
    double.succeed::<UserCurrentListReposRequest>(Vec::new());
    let metadata = Arc::default();
    let schemas = Schemas(gitea::client::Client::new(double.clone()), Arc::clone(&metadata));
    let portal =
        Portal(schema_service::Client::new(schema_service::service(schemas).into_channel()));

    let request = http::Request::get("/repositories")
        .header("traceparent", format!("00-{TRACE}-{CALLERS_SPAN}-01"))
        .header("baggage", "tenant=north")
        .body(axum::body::Body::empty());
    let response = Router { api: portal }.into_service().call(request.unwrap()).await.unwrap();
    assert_eq!(response.status(), 200);

    let metadata = metadata.lock().unwrap().clone();
    [metadata, double.requests::<UserCurrentListReposRequest>()[0].headers().clone()]
}

/// This is a single test, because the propagators are global.
#[tokio::test]
async fn one_line_propagates_through_both_runtimes() {
    let provider = SdkTracerProvider::builder().build();
    let layer = tracing_opentelemetry::layer().with_tracer(provider.tracer("shop"));
    tracing_subscriber::registry().with(layer).init();
    for headers in headers_upstream().await {
        assert_eq!(headers.get("traceparent"), None);
    }

    assert!(counterpart_opentelemetry::install());
    assert!(!counterpart_opentelemetry::install());
    for headers in headers_upstream().await {
        let parent = headers["traceparent"].to_str().unwrap();
        assert!(parent.contains(TRACE) && !parent.contains(CALLERS_SPAN), "{parent}");
        assert_eq!(headers.get("baggage"), None);
    }

    opentelemetry::global::set_text_map_propagator(TextMapCompositePropagator::new(vec![
        Box::new(TraceContextPropagator::new()),
        Box::new(BaggagePropagator::new()),
    ]));
    for headers in headers_upstream().await {
        assert!(headers["traceparent"].to_str().unwrap().contains(TRACE));
        assert_eq!(headers["baggage"], "tenant=north");
    }

    let log = log::Log::default();
    for (filter, is_traced, warnings) in [
        ("warn,my_app=debug,counterpart=info", true, 0),
        ("warn,my_app=debug", false, 1),
        ("warn,my_app=debug", false, 1),
    ] {
        let _subscriber = log.capture(filter);
        for headers in headers_upstream().await {
            assert_eq!(headers.contains_key("traceparent"), is_traced, "{filter}");
        }
        assert_eq!(log.warnings(), warnings, "{filter}");
    }
}
