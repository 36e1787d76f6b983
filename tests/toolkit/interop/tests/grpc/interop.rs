//! The interoperability tests of gRPC, with the client and the server of grpc-go.

use std::net::TcpStream;
use std::path::Path;
use std::process::{Command, Stdio};

use counterpart_test_support::components::component;
use counterpart_test_support::ports::reserve_address;
use counterpart_test_support::programs::Program;
use counterpart_test_support::wait::eventually_blocking;

use crate::projects::build_program;
use crate::public::api;

/// All cases that need no credentials, ORCA, soaking or load balancing.
const CASES: [&str; 14] = [
    "empty_unary",
    "large_unary",
    "client_streaming",
    "server_streaming",
    "ping_pong",
    "empty_stream",
    "timeout_on_sleeping_server",
    "cancel_after_begin",
    "cancel_after_first_response",
    "status_code_and_message",
    "special_status_message",
    "custom_metadata",
    "unimplemented_method",
    "unimplemented_service",
];

#[test]
fn generated_code_and_grpc_go_pass_all_cases_in_both_directions() {
    let (Some(protos), Some(go)) =
        (component("COUNTERPART_PROTOS"), component("COUNTERPART_GRPC_GO"))
    else {
        return;
    };
    let ours = build_program("interop", api(&protos, "grpc-interop"), &[]);

    let mut server = Program::start(Command::new(&ours).arg("serve").stdout(Stdio::piped()));
    let address = server.read_address().unwrap();
    let port = address.rsplit(':').next().unwrap();
    run_cases(&go.join("client"), |case| {
        [
            "--server_host=127.0.0.1".to_owned(),
            format!("--server_port={port}"),
            format!("--test_case={case}"),
        ]
    });

    let port = reserve_address().port();
    let _server = Program::start(Command::new(go.join("server")).arg(format!("--port={port}")));
    eventually_blocking("the server of grpc-go listens", || {
        TcpStream::connect(("127.0.0.1", port)).is_ok()
    });
    run_cases(&ours, |case| {
        ["call".to_owned(), format!("http://127.0.0.1:{port}"), case.to_owned()]
    });
}

fn run_cases(client: &Path, arguments: impl Fn(&str) -> [String; 3]) {
    for case in CASES {
        let output = Command::new(client).args(arguments(case)).output().unwrap();
        assert!(
            output.status.success(),
            "{} fails {case}: {}",
            client.display(),
            String::from_utf8_lossy(&output.stderr)
        );
    }
}
