//! `counterpart init shop.proto`: the project passes its own checks, `grpcurl` uses it, it logs and
//! counts its calls, it stops in time without losing one, and its tests notice an unserved service.
//! The proto has an edition.

use std::io::{BufRead, BufReader, Read, Write};
use std::net::TcpStream;
use std::path::Path;
use std::process::{Command, Stdio};

use counterpart_grpc::standard::{Channel, connect};
use counterpart_test_support::components::{component, slow_tests};
use counterpart_test_support::programs::Program;
use counterpart_test_support::root;
use counterpart_test_support::sandbox::Sandbox;
use counterpart_test_support::wait::eventually_blocking;
use tonic_health::pb::HealthCheckRequest;
use tonic_health::pb::health_check_response::ServingStatus;
use tonic_health::pb::health_client::HealthClient;
use tonic_prost::ProstCodec;

const PROTO: &str = r#"edition = "2024";
package shop.v1;
import "buf/validate/validate.proto";
import "google/protobuf/empty.proto";
import "google/protobuf/timestamp.proto";

service Shop {
  // Finds an order.
  rpc GetOrder(GetOrderRequest) returns (Order);
  rpc Follow(google.protobuf.Empty) returns (stream Order);
  rpc Import(stream Order) returns (google.protobuf.Timestamp);
  rpc Trade(stream Order) returns (stream Order);
}
service Type {}

message GetOrderRequest { string id = 1 [(buf.validate.field).string.min_len = 3]; }
message Order { string id = 1 [features.field_presence = IMPLICIT]; }
"#;

const DECLARATIONS: &str = r#"[errors]
OrderNotFound = { status = "NOT_FOUND", reason = "ORDER_NOT_FOUND" }

[methods."shop.v1.Shop/GetOrder"]
errors = ["OrderNotFound"]
"#;

const GET_ORDER: &str = r#"match request.id() {
    "first" => Ok(types::shop::v1::Order { id: request.id().to_owned() }),
    _ => Err(grpc_shop_api::problem::OrderNotFound::new("no such order").into()),
}"#;

#[test]
fn grpcurl_uses_a_new_service() {
    let Some(grpcurl) = component("COUNTERPART_GRPCURL").filter(|_| slow_tests()) else { return };
    let sandbox = Sandbox::with_counterpart();
    sandbox.write("grpc-shop/shop.proto", PROTO);
    sandbox.write("grpc-shop/shop.counterpart.toml", DECLARATIONS);
    let options = root().join("tests/toolkit/protos");
    let init =
        format!("counterpart init shop.proto --name grpc-shop-api -I '{}'", options.display());
    sandbox.run(&format!("cd grpc-shop && {init} --output api"));
    sandbox.reuse_dependencies("grpc-shop");
    let tested = sandbox.run("cd grpc-shop && cargo fmt --check && cargo test 2>&1");
    assert!(
        tested.contains("test calls_reach_the_service ... ok")
            && !tested.contains("warning: `grpc-shop"),
        "{tested}"
    );

    sandbox.edit("grpc-shop/src/handlers/shop.rs", |text| {
        text.replacen("Err(grpc::Failure::Unimplemented)", GET_ORDER, 1)
    });
    sandbox.run("cd grpc-shop && cargo build --quiet");
    let mut command = Command::new(sandbox.program("grpc-shop"));
    command.env_remove("RUST_LOG").env("METRICS_PORT", "0");
    let command =
        command.env("ADDRESS", "127.0.0.1:0").env("SHUTDOWN_SECONDS", "2").stdout(Stdio::piped());
    let mut server = Program::start(command);
    let address = server.read_address().unwrap();
    let metrics_url = server.read_line_after("metrics on http://").unwrap();
    let client = Grpcurl { program: &grpcurl, address: &address };
    insta::assert_snapshot!(client.session());
    refuses_a_large_health_check(&client);
    assert!(scrape(&address).starts_with("HTTP/1.0 404"));
    let metrics = scrape(metrics_url.strip_suffix("/metrics").unwrap());
    assert!(metrics.contains(r#"status="NOT_FOUND",error="OrderNotFound"} 1"#), "{metrics}");
    stops_despite_an_open_stream(&client, &mut server);

    let log = std::io::read_to_string(server.stdout.take().unwrap()).unwrap();
    assert!(log.contains("calls are still running") && log.contains("cut_writes"), "{log}");
    assert_eq!(log.matches("\"OrderNotFound\"").count(), 1, "{log}");
    for status in ["OK", "NOT_FOUND", "INVALID_ARGUMENT"] {
        assert_eq!(logged_calls(&log, status), 1, "{log}");
    }

    let delay = sandbox.run("sed -n 's/^ENV SHUTDOWN_DELAY_SECONDS=//p' grpc-shop/Dockerfile");
    assert_eq!(delay.trim(), "5");
    loses_no_call_at_sigterm(Program::start(command.env("SHUTDOWN_DELAY_SECONDS", delay.trim())));

    tests_notice_unserved_services(&sandbox);
}

/// Adds two services and imports a third, then follows each piece of advice in the test failure.
fn tests_notice_unserved_services(sandbox: &Sandbox) {
    let imported = "syntax = 'proto3'; package bank; message Coin {} service Bank {}";
    let added = "import 'bank.proto';
        service Stock { rpc Count(Order) returns (bank.Coin); }
        service Audit {}";
    sandbox.write("grpc-shop/bank.proto", imported);
    sandbox.edit("grpc-shop/shop.proto", |text| format!("{text}{added}"));
    sandbox.run("cd grpc-shop && counterpart generate -o api");

    let failure = sandbox.run("cd grpc-shop && ! cargo test --test services 2>&1");
    assert_eq!(failure.matches("isn't served").count(), 2, "{failure}");
    let advice = failure.lines().find(|line| line.contains("::stock::service(")).unwrap();

    sandbox.edit("grpc-shop/src/lib.rs", |text| {
        text.replace("Services::default()", &format!("Services::default(){advice}"))
            + "impl grpc_shop_api::stock::PartialHandlers for App {}"
    });
    sandbox.edit("grpc-shop/tests/services.rs", |text| text.replace("&[]", "&[\"shop.v1.Audit\"]"));
    sandbox.run("cd grpc-shop && cargo test --test services");
}

/// Fetches `/metrics` over HTTP/1.
fn scrape(address: &str) -> String {
    let mut connection = TcpStream::connect(address).unwrap();
    connection.write_all(b"GET /metrics HTTP/1.0\r\n\r\n").unwrap();
    std::io::read_to_string(connection).unwrap()
}

/// The number of lines for calls of `GetOrder` with this status.
fn logged_calls(log: &str, status: &str) -> usize {
    let parts = ["shop.v1.Shop/GetOrder", &format!("\"{status}\""), "time.busy"];
    log.lines().filter(|line| parts.iter().all(|part| line.contains(part))).count()
}

fn loses_no_call_at_sigterm(mut server: Program) {
    let url = format!("http://{}", server.read_address().unwrap());
    let output = server.stdout.take().unwrap();
    let log = std::thread::spawn(|| std::io::read_to_string(output).unwrap());

    let calls = tokio::runtime::Runtime::new().unwrap().block_on(async {
        let callers = [(); 4].map(|()| tokio::spawn(call_while_healthy(url.clone())));
        let mut calls = 20;
        for _ in 0..calls {
            get_order(connect(&url).await.unwrap()).await;
        }
        assert!(Command::new("kill").arg(server.id().to_string()).status().unwrap().success());
        for caller in callers {
            calls += caller.await.unwrap().expect("the server reports `NotServing`");
        }
        calls
    });
    assert!(eventually_blocking("the server stops", || server.try_wait().unwrap()).success());
    assert_eq!(logged_calls(&log.join().unwrap(), "OK"), calls);
}

/// Calls on new connections until three health checks have failed, as a balancer does. Returns the
/// number of calls, or `None` if the server stays healthy.
async fn call_while_healthy(url: String) -> Option<usize> {
    let mut failed_checks = 0;
    for calls in 1..5000 {
        let channel = connect(&url).await.unwrap();
        get_order(channel.clone()).await;
        let health = HealthClient::new(channel).check(HealthCheckRequest::default()).await.unwrap();
        failed_checks += usize::from(health.get_ref().status() == ServingStatus::NotServing);
        if failed_checks == 3 {
            return Some(calls);
        }
    }
    None
}

/// Calls `GetOrder`. For prost, a `String` is a message that has it as field 1.
async fn get_order(channel: Channel) {
    let mut client = tonic::client::Grpc::new(channel);
    client.ready().await.unwrap();
    let request = tonic::Request::new("first".to_owned());
    let path = "/shop.v1.Shop/GetOrder".parse().unwrap();
    let order = client.unary(request, path, ProstCodec::<String, String>::default()).await;
    assert_eq!(order.unwrap().into_inner(), "first");
}

struct Grpcurl<'a> {
    program: &'a Path,
    address: &'a str,
}

impl Grpcurl<'_> {
    fn command(&self, request: Option<&str>, action: &str) -> Command {
        let mut command = Command::new(self.program);
        command.arg("-plaintext").args(request.into_iter().flat_map(|request| ["-d", request]));
        command.arg(self.address).args(action.split(' '));
        command
    }

    /// Calls and their output.
    fn session(&self) -> String {
        // grpcurl itself uses the version `v1` of reflection.
        let calls = [
            (None, "list"),
            (None, "list shop.v1.Shop"),
            (Some(r#"{"service": "shop.v1.Shop"}"#), "grpc.health.v1.Health/Check"),
            (Some(r#"{"id": "first"}"#), "shop.v1.Shop/GetOrder"),
            (Some(r#"{"id": "second"}"#), "shop.v1.Shop/GetOrder"),
            (Some(r#"{"id": "x"}"#), "shop.v1.Shop/GetOrder"),
            (None, "shop.v1.Shop/Follow"),
            (
                Some(r#"{"list_services": ""}"#),
                "grpc.reflection.v1alpha.ServerReflection/ServerReflectionInfo",
            ),
        ];
        let print = |(request, action): (Option<&str>, &str)| {
            let output = self.command(request, action).output().unwrap();
            let printed = String::from_utf8([output.stdout, output.stderr].concat()).unwrap();
            format!("$ {action} {}", request.unwrap_or_default()).trim_end().to_owned()
                + "\n"
                + &printed
        };
        calls.map(print).join("\n")
    }
}

/// The health service needs no credentials, and the memory budget doesn't count its messages.
fn refuses_a_large_health_check(client: &Grpcurl<'_>) {
    let request = format!(r#"{{"service": "{}"}}"#, "a".repeat(16 << 10));
    let output = client.command(Some(&request), "grpc.health.v1.Health/Check").output().unwrap();
    let error = String::from_utf8(output.stderr).unwrap();
    assert!(error.contains("Code: OutOfRange"), "{error}");
}

/// A watcher of the health learns of the shutdown, and its stream ends. Another open stream cannot
/// prevent the shutdown.
fn stops_despite_an_open_stream(client: &Grpcurl<'_>, server: &mut Program) {
    let reflection = "grpc.reflection.v1.ServerReflection/ServerReflectionInfo";
    let mut command = client.command(Some("@"), reflection);
    command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::null());
    let mut open = Program::start(&mut command);
    writeln!(open.stdin.as_mut().unwrap(), r#"{{"list_services": ""}}"#).unwrap();
    open.stdout.as_mut().unwrap().read_exact(&mut [0]).unwrap();

    let mut command = client.command(None, "grpc.health.v1.Health/Watch");
    let mut watcher = Program::start(command.stdout(Stdio::piped()).stderr(Stdio::null()));
    let mut output = BufReader::new(watcher.stdout.take().unwrap());
    assert!((&mut output).lines().any(|line| line.unwrap().contains("\"SERVING\"")));

    assert!(Command::new("kill").arg(server.id().to_string()).status().unwrap().success());
    assert!(eventually_blocking("the server stops", || server.try_wait().unwrap()).success());
    let mut rest = String::new();
    output.read_to_string(&mut rest).unwrap();
    assert!(rest.contains("NOT_SERVING"), "{rest}");
    assert!(watcher.wait().unwrap().success(), "the stream was cut off");
}
