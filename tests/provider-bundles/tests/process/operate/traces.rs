//! One trace through the server, PostgreSQL and SpiceDB.

use counterpart_provider_bundles_tests::process::{Engines, MARK, World, bundle, eventually};
use counterpart_test_support::collector::{Collector, Span};
use counterpart_test_support::components::component;
use counterpart_test_support::spicedb::{KEY, SpiceDb};

const TRACE: &str = "0af7651916cd43dd8448eb211c80319c";
const CALLER: &str = "b7ad6b7169203331";

/// The names from the caller's span to this one. The spans of SpiceDB are named after their
/// service.
fn path(spans: &[Span], span: &Span) -> String {
    let name = if span.service == "counterpart-server" {
        span.name.clone()
    } else {
        format!("[{}]", span.service)
    };
    match spans.iter().find(|parent| parent.id == span.parent) {
        Some(parent) => format!("{} > {name}", path(spans, parent)),
        None => format!("{} > {name}", span.parent),
    }
}

#[tokio::test]
async fn one_trace_shows_request_gate_database_and_spicedb() {
    let Some(program) = component("COUNTERPART_SPICEDB") else { return };
    let Some(world) = World::on(Engines::POSTGRES) else { return };
    let collector = Collector::start();
    let endpoint = format!("--otel-endpoint={}", collector.address());
    let flags = ["--otel-provider=otlphttp", "--otel-insecure", "--otel-sample-ratio=1", &endpoint];
    let spicedb =
        SpiceDb::start_with_variables(&program, &flags, &[("OTEL_BSP_SCHEDULE_DELAY", "100")]);
    let address = spicedb.address();

    let mut command = world.serving();
    command
        .env("COUNTERPART_SPICEDB_URL", format!("http://{address}"))
        .env("COUNTERPART_SPICEDB_TIMEOUT", "25s");
    command.env("COUNTERPART_SPICEDB_TOKEN_FILE", world.write("token", KEY));
    command.env("OTEL_EXPORTER_OTLP_ENDPOINT", format!("http://{}", collector.address()));
    let server = world.start(command);
    let id = world.caller(&server, "ada").create("/v1/provider-bundles", bundle("shop", 1)).await;
    let client = reqwest::Client::builder().tls_certs_only([]).no_proxy().build().unwrap();
    let request = client.get(format!("http://{}/v1/provider-bundles/{id}", server.address()));
    let request = request
        .bearer_auth(world.token("ada"))
        .header("traceparent", format!("00-{TRACE}-{CALLER}-01"));
    assert_eq!(request.send().await.unwrap().status(), 200);
    // The server sends its last spans when it ends.
    server.stop().await;

    let root = format!("{CALLER} > GET /v1/provider-bundles/{{id}}");
    let paths = eventually("SpiceDB has sent its spans", async || {
        let spans: Vec<Span> =
            collector.spans().into_iter().filter(|span| span.trace == TRACE).collect();
        let paths: Vec<String> = spans.iter().map(|span| path(&spans, span)).collect();
        paths.iter().any(|path| path.ends_with("CheckBulkPermissions > [spicedb]")).then_some(paths)
    })
    .await;
    let check = "authzed.api.v1.PermissionsService/CheckBulkPermissions";
    for expected in
        [format!("{root} > gate > spicedb > {check} > [spicedb]"), format!("{root} > database")]
    {
        assert!(paths.contains(&expected), "{expected}: {paths:#?}");
    }
    let request = collector.spans().into_iter().find(|span| span.parent == CALLER).unwrap();
    assert_eq!(request.attributes["http.response.status_code"], "200");
    let own = collector.spans().into_iter().filter(|span| span.service == "counterpart-server");
    own.for_each(|span| assert!(!span.details.contains(MARK), "{span:?}"));
}

#[tokio::test]
async fn spans_that_the_collector_rejects_are_logged() {
    let world = World::new();
    let collector = Collector::rejecting("over quota");
    let mut command = world.serving();
    command.env("OTEL_EXPORTER_OTLP_ENDPOINT", format!("http://{}", collector.address()));
    let server = world.start(command);
    world.caller(&server, "ada").get("/v1/provider-bundles").await.check(200, "");

    let log = server.stop().await;
    assert!(log.contains("rejected_spans") && log.contains("over quota"), "{log}");
}
