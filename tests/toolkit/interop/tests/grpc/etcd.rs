//! The main job on real input: outside the clone, the command generates a client from etcd's
//! protos, which calls etcd.

use std::net::TcpStream;
use std::process::{Command, Stdio};

use counterpart_test_support::components::component;
use counterpart_test_support::ports::reserve_address;
use counterpart_test_support::programs::Program;
use counterpart_test_support::sandbox::Sandbox;
use counterpart_test_support::wait::eventually_blocking;

#[test]
fn a_client_from_the_unchanged_protos_calls_etcd() {
    let (Some(protos), Some(etcd)) =
        (component("COUNTERPART_PROTOS"), component("COUNTERPART_ETCD"))
    else {
        return;
    };
    let sandbox = Sandbox::with_counterpart();
    sandbox.run(&format!("cp -R '{0}/etcd' '{0}/imports' . && chmod -R u+w .", protos.display()));
    sandbox.write(
        "etcd/etcd/api/etcdserverpb/rpc.counterpart.toml",
        include_str!("../../../grpc/programs/etcd/rpc.counterpart.toml"),
    );
    sandbox.run("cargo new --vcs none --quiet etcd-user");
    sandbox.run(
        "counterpart generate etcd/etcd/api/etcdserverpb/rpc.proto -I etcd -I \
         imports/grpc-gateway -I imports/googleapis --only client --output etcd-user/etcd-api",
    );
    let dependencies = "etcd-api = { path = \"etcd-api\" }\ntokio-stream = \"0.1\"\n\
        tokio = { version = \"1\", features = [\"macros\", \"rt-multi-thread\"] }\n";
    sandbox.edit("etcd-user/Cargo.toml", |manifest| manifest.to_owned() + dependencies);
    sandbox.write("etcd-user/src/main.rs", include_str!("../../../grpc/programs/etcd/main.rs"));
    sandbox.reuse_dependencies("etcd-user");
    sandbox.run("cd etcd-user && cargo build --quiet");

    let port = reserve_address().port();
    let peers = format!("http://{}", reserve_address());
    let url = format!("http://127.0.0.1:{port}");
    let mut command = Command::new(etcd);
    command.args([
        "--listen-client-urls",
        &url,
        "--advertise-client-urls",
        &url,
        "--listen-peer-urls",
        &peers,
    ]);
    command
        .args(["--bcrypt-cost", "4", "--data-dir"])
        .arg(sandbox.folder().join("data"))
        .stderr(Stdio::null());
    let _etcd = Program::start(&mut command);
    eventually_blocking("etcd listens", || TcpStream::connect(("127.0.0.1", port)).is_ok());

    let printed = sandbox.run(&format!("'{}' {url}", sandbox.program("etcd-user").display()));
    let expected = [
        "without a token: InvalidArgument: etcdserver: user name is empty",
        "with a wrong password: AuthFailed",
        "logged in with AuthenticateRequest { name: \"root\", password: [redacted] }",
        "read tea = green",
        "with an unknown lease: LeaseNotFound: etcdserver: requested lease not found",
        "watched 20000 changes in order",
    ];
    assert_eq!(printed.lines().collect::<Vec<_>>(), expected);
}
