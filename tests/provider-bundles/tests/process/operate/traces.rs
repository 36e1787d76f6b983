//! One trace through the server, PostgreSQL and SpiceDB.

use std::net::TcpStream;
use std::process::{Command, Stdio};

use counterpart_provider_bundles_tests::process::{Engines, MARK, World, bundle, eventually};
use counterpart_test_support::collector::{Collector, Span};
use counterpart_test_support::components::component;
use counterpart_test_support::ports::reserve_address;
use counterpart_test_support::programs::Program;

const TRACE: &str = "0af7651916cd43dd8448eb211c80319c";
const CALLER: &str = "b7ad6b7169203331";

/// The names from the caller's span to this one. The spans of SpiceDB are named after their service.
fn path(spans: &[Span], span: &Span) -> String {
    let name = if span.service == "counterpart-server" { span.name.clone() } else { format!("[{}]", span.service) };
    match spans.iter().find(|parent| parent.id == span.parent) {
        Some(parent) => format!("{} > {name}", path(spans, parent)),
        None => format!("{} > {name}", span.parent),
    }
}

#[tokio::test]
async fn one_trace_shows_request_gate_database_and_spicedb() {
    let Some(program) = component("COUNTERPART_SPICEDB") else { return };
    let Some(world) = World::on(Engines::POSTGRES) else { return };
    let (collector, address) = (Collector::start(), reserve_address());
    let mut spicedb = Command::new(program);
    spicedb.args(["serve", "--datastore-engine=memory", "--http-enabled=false", "--metrics-enabled=false"]);
    spicedb.args(["--telemetry-endpoint=", "--skip-release-check", "--grpc-preshared-key=token"]);
    spicedb.args(["--otel-provider=otlphttp", "--otel-insecure", "--otel-sample-ratio=1"]);
    spicedb.args([format!("--otel-endpoint={}", collector.address()), format!("--grpc-addr={address}")]);
    let _spicedb = Program::start(spicedb.env("OTEL_BSP_SCHEDULE_DELAY", "100").stderr(Stdio::null()));
    eventually("SpiceDB listens", async || TcpStream::connect(address).is_ok()).await;

    let mut command = world.serving();
    command.env("COUNTERPART_SPICEDB_URL", format!("http://{address}")).env("COUNTERPART_SPICEDB_TIMEOUT", "25s");
    command.env("COUNTERPART_SPICEDB_TOKEN_FILE", world.write("token", "token"));
    command.env("OTEL_EXPORTER_OTLP_ENDPOINT", format!("http://{}", collector.address()));
    let server = world.start(command);
    let id = world.caller(&server, "ada").create("/v1/provider-bundles", bundle("shop", 1)).await;
    let client = reqwest::Client::builder().tls_certs_only([]).no_proxy().build().unwrap();
    let request = client.get(format!("http://{}/v1/provider-bundles/{id}", server.address()));
    let request = request.bearer_auth(world.token("ada")).header("traceparent", format!("00-{TRACE}-{CALLER}-01"));
    assert_eq!(request.send().await.unwrap().status(), 200);
    // The server sends its last spans when it ends.
    server.stop().await;

    let root = format!("{CALLER} > GET /v1/provider-bundles/{{id}}");
    let paths = eventually("SpiceDB has sent its spans", async || {
        let spans: Vec<Span> = collector.spans().into_iter().filter(|span| span.trace == TRACE).collect();
        let paths: Vec<String> = spans.iter().map(|span| path(&spans, span)).collect();
        paths.iter().any(|path| path.ends_with(" > spicedb > [spicedb]")).then_some(paths)
    })
    .await;
    for expected in [format!("{root} > gate > spicedb > [spicedb]"), format!("{root} > database")] {
        assert!(paths.contains(&expected), "{expected}: {paths:#?}");
    }
    let own = collector.spans().into_iter().filter(|span| span.service == "counterpart-server");
    own.for_each(|span| assert!(!span.details.contains(MARK), "{span:?}"));
}
