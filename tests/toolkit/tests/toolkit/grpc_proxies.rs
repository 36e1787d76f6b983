//! A new gRPC service with Connect, started with its image's variables, loses no call behind the
//! guide's nginx and Traefik configurations, however long, large or invalid the call is.

use std::fs;
use std::io::{Read as _, Write as _};
use std::net::{SocketAddr, TcpStream};
use std::path::{Path, PathBuf};
use std::sync::LazyLock;
use std::time::Duration;

use counterpart_test_support::components::{soak_component, soak_tests};
use counterpart_test_support::connection::Connection;
use counterpart_test_support::load::{Connections, errors_under_load};
use counterpart_test_support::markdown::blocks;
use counterpart_test_support::nginx::{Nginx, ReloadableNginx};
use counterpart_test_support::ports::reserve_address;
use counterpart_test_support::programs::Program;
use counterpart_test_support::root;
use counterpart_test_support::traefik::Traefik;
use tonic_health::pb::HealthCheckRequest;
use tonic_health::pb::health_client::HealthClient;

use crate::grpc_probes as probes;
use crate::restarts::{build_service, start_like_the_image};

const PROTO: &str = r#"syntax = "proto3";
package shop.v1;
import "buf/validate/validate.proto";
import "google/api/annotations.proto";

service Shop {
  rpc Wait(Delay) returns (Delay) { option (google.api.http) = { post: "/wait" body: "*" }; }
}

message Delay { uint32 milliseconds = 1; }
"#;

const STUB: &str = "Err(grpc::Failure::Unimplemented)";
const HANDLER: &str = "
    tokio::time::sleep(std::time::Duration::from_millis(request.milliseconds.into())).await;
    Ok(request)";

const AUTHENTICATED_SERVICE: &str = r#"service(app.clone()).authenticate(async |call: grpc::Call| {
    match call.metadata().get("authorization") {
        Some(token) if token == "Bearer secret" => Ok(()),
        _ => Err(grpc::Status::unauthenticated("the token has expired").into()),
    }
})"#;

/// The servers' addresses in the guide.
const PLACEHOLDERS: [&str; 2] = ["10.0.0.1:50051", "10.0.0.2:50051"];

/// The part of Traefik's configuration that can't go in `routes.yaml`.
const TRAEFIK_FLAG: &str = "--entryPoints.web.transport.respondingTimeouts.readTimeout=0";

const RESTARTS: usize = 4;
const POLLERS: usize = 100;
const POLLS: usize = 5;
/// tonic's timeout for idle HTTP/1 connections, so that a poll would cross the close.
const POLL_INTERVAL: Duration = Duration::from_secs(30);

/// The project's directory and its program.
static SERVICE: LazyLock<(PathBuf, PathBuf)> = LazyLock::new(|| {
    let project = empty_directory("proxied");
    // `init` looks for no project above a repository.
    fs::create_dir(project.join(".git")).unwrap();
    fs::write(project.join("shop.proto"), format!("{PROTO}{}", probes::SERVICES)).unwrap();
    let mut edits = vec![
        ("src/handlers/shop.rs", STUB, HANDLER),
        ("src/lib.rs", "service(app.clone())", AUTHENTICATED_SERVICE),
        ("src/lib.rs", "REST_BINDINGS)", "REST_BINDINGS).accept_connect()"),
    ];
    edits.extend(probes::HANDLERS.map(|(file, handler)| (file, STUB, handler)));
    let imports = root().join("tests/toolkit/protos");
    let contract = ["shop.proto", "-I", ".", "-I", imports.to_str().unwrap()];
    let program = build_service(&project, &contract, &edits);
    (project, program)
});

#[test]
fn no_call_is_lost_behind_nginx() {
    let Some(program) = soak_component("COUNTERPART_NGINX") else { return };
    let addresses = [reserve_address(), reserve_address()];
    let mut servers = addresses.map(start);
    let (address, settings) = nginx_settings(addresses);
    let nginx = ReloadableNginx::start(&program, &empty_directory("nginx"), &settings);

    assert_none_lost(&errors_of_polls(address));

    // A reload closes nginx's idle client connections, which is no fault of the service.
    let errors = errors_under_load(address, Connections::OnePerRequest, short_call, || {
        for copy in (0..2).cycle().take(RESTARTS) {
            nginx.reload(&settings.replace(&format!("server {};", addresses[copy]), ""));
            servers[copy].terminate();
            servers[copy] = start(addresses[copy]);
            nginx.reload(&settings);
            std::thread::sleep(Duration::from_secs(1));
        }
    });
    assert_none_lost(&errors);
}

#[test]
fn no_call_is_lost_behind_traefik() {
    let Some(program) = soak_component("COUNTERPART_TRAEFIK") else { return };
    let addresses = [reserve_address(), reserve_address()];
    let mut servers = addresses.map(start);
    let traefik = start_traefik(&program, "traefik", addresses);

    tokio::runtime::Runtime::new().unwrap().block_on(async {
        let url = format!("http://{}", traefik.address);
        let channel = counterpart_grpc::standard::connect(url).await.unwrap();
        let response = HealthClient::new(channel).check(HealthCheckRequest::default()).await;
        response.expect("native gRPC passes through");
    });
    assert_none_lost(&errors_of_polls(traefik.address));

    let errors = errors_under_load(traefik.address, Connections::KeptAlive, short_call, || {
        for copy in (0..2).cycle().take(RESTARTS) {
            servers[copy].terminate();
            traefik.wait_until_up(1);
            servers[copy] = start(addresses[copy]);
            traefik.wait_until_up(2);
        }
    });
    assert_none_lost(&errors);
}

#[test]
fn unusual_calls_pass_through_nginx() {
    let Some(program) = soak_component("COUNTERPART_NGINX") else { return };
    let addresses = [reserve_address(), reserve_address()];
    let _servers = addresses.map(start);
    let plain = Nginx::in_front_of(&program, &empty_directory("default-nginx"), addresses[0]);
    probes::invalid_requests_get_their_error(plain.address);

    let (address, settings) = nginx_settings(addresses);
    let _nginx = ReloadableNginx::start(&program, &empty_directory("probed-nginx"), &settings);
    probes::invalid_requests_get_their_error(address);
    probes::the_largest_error_arrives(address);
    probes::the_largest_request_arrives(address);
    probes::metadata_arrives_but_a_forged_address_does_not(address);
    probes::a_quiet_stream_stays_open(address);
}

#[test]
fn unusual_calls_pass_through_traefik() {
    let Some(program) = soak_component("COUNTERPART_TRAEFIK") else { return };
    let addresses = [reserve_address(), reserve_address()];
    let _servers = addresses.map(start);
    let traefik = start_traefik(&program, "probed-traefik", addresses);

    probes::invalid_requests_get_their_error(traefik.address);
    probes::the_largest_error_arrives(traefik.address);
    probes::the_largest_request_arrives(traefik.address);
    probes::metadata_arrives_but_a_forged_address_does_not(traefik.address);
    std::thread::scope(|scope| {
        scope.spawn(|| probes::a_quiet_stream_stays_open(traefik.address));
        let runtime = tokio::runtime::Runtime::new().unwrap();
        runtime.block_on(probes::a_long_request_stream_finishes(traefik.address));
    });
}

#[test]
fn refused_calls_with_large_bodies_get_their_401() {
    if !soak_tests() {
        return;
    }
    let address = reserve_address();
    let _server = start(address);

    for number in 0..100 {
        let mut connection = TcpStream::connect(address).unwrap();
        connection.write_all(head(number, "expired", 200_000).as_bytes()).unwrap();
        // Like many clients, this one only reads once it has sent everything.
        for _ in 0..10 {
            std::thread::sleep(Duration::from_millis(2));
            connection.write_all(&vec![b' '; 20_000]).unwrap();
        }
        let mut response = String::new();
        connection.read_to_string(&mut response).unwrap();
        assert!(response.starts_with("HTTP/1.1 401"), "{response}");
    }
}

/// Starts a copy of the service, and checks that it's ready.
fn start(address: SocketAddr) -> Program {
    let (project, program) = &*SERVICE;
    let server = start_like_the_image(project, program, address);
    let probe = b"GET /readyz HTTP/1.1\r\nHost: shop\r\n\r\n";
    assert_eq!(Connection::open(address).unwrap().ask(probe), Ok("ok"));
    server
}

/// Returns an address for nginx, and the guide's configuration for that address.
fn nginx_settings(servers: [SocketAddr; 2]) -> (SocketAddr, String) {
    let address = reserve_address();
    let settings = configuration("shop.conf", servers);
    assert!(settings.contains("listen 8080;"));
    (address, settings.replace("listen 8080;", &format!("listen {address};")))
}

/// Starts Traefik as the guide says, and waits until it has found both servers.
fn start_traefik(program: &Path, directory: &str, servers: [SocketAddr; 2]) -> Traefik {
    assert!(guide().contains(TRAEFIK_FLAG));
    let routes = configuration("routes.yaml", servers);
    let traefik = Traefik::start(program, &empty_directory(directory), &routes, &[TRAEFIK_FLAG]);
    traefik.wait_until_up(2);
    traefik
}

fn guide() -> String {
    fs::read_to_string(root().join("docs/guide/grpc-deployment.md")).unwrap()
}

/// Returns a file from the guide, with these servers.
fn configuration(file: &str, servers: [SocketAddr; 2]) -> String {
    let page = guide();
    let mut text = blocks(&page).into_iter().find(|block| block.head.ends_with(file)).unwrap().text;
    for (placeholder, address) in PLACEHOLDERS.into_iter().zip(servers) {
        assert!(text.contains(placeholder), "{text}");
        text = text.replace(placeholder, &address.to_string());
    }
    assert!(!text.contains(":50051\n") && !text.contains(":50051;"), "another server: {text}");
    text
}

/// Polls on many connections. The calls overlap, so the proxy needs as many connections of its own.
fn errors_of_polls(address: SocketAddr) -> Vec<String> {
    let poll = |poller| {
        let mut connection = Connection::open(address).unwrap();
        let mut errors = Vec::new();
        for round in 0..POLLS {
            if round > 0 {
                std::thread::sleep(POLL_INTERVAL);
            }
            errors.extend(connection.ask(call(poller, 500).as_bytes()).err());
        }
        errors
    };
    std::thread::scope(|scope| {
        let pollers: Vec<_> =
            (0..POLLERS).map(|poller| scope.spawn(move || poll(poller))).collect();
        pollers.into_iter().flat_map(|poller| poller.join().unwrap()).collect()
    })
}

fn short_call(number: usize) -> String {
    call(number, 20)
}

/// Returns a request whose handler takes this long.
fn call(number: usize, milliseconds: u32) -> String {
    let body = format!(r#"{{"milliseconds":{milliseconds}}}"#);
    head(number, "secret", body.len()) + &body
}

/// Even numbers use Connect, and odd ones REST.
fn head(number: usize, token: &str, length: usize) -> String {
    let start = match number % 2 {
        0 => "POST /shop.v1.Shop/Wait HTTP/1.1\r\nConnect-Protocol-Version: 1",
        _ => "POST /wait HTTP/1.1",
    };
    format!(
        "{start}\r\nHost: shop\r\nAuthorization: Bearer {token}\r\n\
         Content-Type: application/json\r\nContent-Length: {length}\r\n\r\n"
    )
}

#[track_caller]
fn assert_none_lost(errors: &[String]) {
    assert!(errors.is_empty(), "{} calls were lost: {:?}", errors.len(), errors.first());
}

fn empty_directory(name: &str) -> PathBuf {
    let directory = Path::new(env!("CARGO_TARGET_TMPDIR")).join("grpc-proxies").join(name);
    let _ = fs::remove_dir_all(&directory);
    fs::create_dir_all(&directory).unwrap();
    directory
}
