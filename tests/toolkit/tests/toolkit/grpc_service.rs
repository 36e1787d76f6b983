//! `counterpart new --from shop.proto`: the project passes its own checks, `grpcurl` uses it, and
//! it stops in time.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

use std::io::{BufRead, BufReader, Read};
use std::path::Path;
use std::process::{Command, Stdio};

use counterpart_test_support::components::{component, slow_tests};
use counterpart_test_support::programs::Program;
use counterpart_test_support::root;
use counterpart_test_support::sandbox::Sandbox;
use counterpart_test_support::wait::eventually_blocking;

const PROTO: &str = r#"syntax = "proto3";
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
message Order { string id = 1; }
"#;

const DECLARATIONS: &str = r#"[errors]
OrderNotFound = { status = "NOT_FOUND", reason = "ORDER_NOT_FOUND" }

[methods."shop.v1.Shop/GetOrder"]
errors = ["OrderNotFound"]
"#;

const GET_ORDER: &str = r#"match _request.id.as_str() {
    "first" => Ok(types::shop::v1::Order { id: _request.id }),
    _ => Err(grpc_shop_api::problem::OrderNotFound::new("no such order").into()),
}"#;

#[test]
fn grpcurl_uses_a_new_service() {
    let Some(grpcurl) = component("COUNTERPART_GRPCURL").filter(|_| slow_tests()) else { return };
    let sandbox = Sandbox::with_counterpart();
    sandbox.write("shop.proto", PROTO);
    sandbox.write("shop.counterpart.toml", DECLARATIONS);
    let options = root().join("tests/toolkit/protos");
    sandbox.run(&format!("counterpart new grpc-shop --from shop.proto -I '{}'", options.display()));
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
    let command =
        command.env("ADDRESS", "127.0.0.1:0").env("SHUTDOWN_SECONDS", "2").stdout(Stdio::piped());
    let mut server = Program::start(command);
    let address = server.read_address().unwrap();
    let client = Grpcurl { program: &grpcurl, address: &address };
    insta::assert_snapshot!(client.session());
    stops_despite_an_open_stream(&client, &mut server);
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

/// A watcher of the health learns of the shutdown, and cannot prevent it.
fn stops_despite_an_open_stream(client: &Grpcurl<'_>, server: &mut Program) {
    let mut command = client.command(None, "grpc.health.v1.Health/Watch");
    let mut watcher = Program::start(command.stdout(Stdio::piped()).stderr(Stdio::null()));
    let mut output = BufReader::new(watcher.stdout.take().unwrap());
    assert!((&mut output).lines().any(|line| line.unwrap().contains("\"SERVING\"")));

    assert!(Command::new("kill").arg(server.id().to_string()).status().unwrap().success());
    assert!(eventually_blocking("the server stops", || server.try_wait().unwrap()).success());
    let mut rest = String::new();
    output.read_to_string(&mut rest).unwrap();
    assert!(rest.contains("NOT_SERVING"), "{rest}");
}
