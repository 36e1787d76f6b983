//! A provisioner with a token.

use std::io::{Read, Write};
use std::net::TcpStream;
use std::process::Command;

use counterpart_conform::http::{Client, Request};
use counterpart_provisioner_tests::{Provisioner, Report, World, provisioner};
use counterpart_test_support::wait::PATIENCE;

fn status(provisioner: &Provisioner, authorization: Option<&str>, method: &str, path: &str) -> u16 {
    let headers = authorization
        .map(|value| ("Authorization".to_owned(), value.to_owned()))
        .into_iter()
        .collect();
    let client =
        Client::new(&format!("http://{}", provisioner.address()), headers, PATIENCE).unwrap();
    client.send(&Request::new(method, path)).unwrap().status
}

#[test]
fn operations_need_the_token_and_probes_do_not() {
    let world = World::new("");
    world.write("token", "hunter2\r\n");
    let provisioner = world.serve(&["--provisioner-token-file=token"]);
    let operation = "/operations/3fa85f64-5717-4562-b3fc-2c963f66afa6";
    for (method, path) in
        [("POST", "/plan"), ("POST", "/apply"), ("POST", "/inspect"), ("GET", operation)]
    {
        for wrong in [
            None,
            Some("Bearer"),
            Some("Bearer hunter"),
            Some("Bearer hunter22"),
            Some("Basic hunter2"),
        ] {
            assert_eq!(status(&provisioner, wrong, method, path), 401, "{path} {wrong:?}");
        }
    }
    assert_eq!(status(&provisioner, Some("bearer hunter2"), "GET", operation), 404);
    assert_eq!(
        ["/healthz", "/readyz"].map(|path| status(&provisioner, None, "GET", path)),
        [200, 200]
    );
    Report::run(
        world.kit(provisioner.address()).args(["--provisioner-token-file=token", "--rule=P-23"]),
    )
    .assert_findings(0, &[]);
    assert!(!world.read("serve.log").contains("hunter"));
}

#[test]
fn a_refusal_does_not_wait_for_the_body() {
    let world = World::new("");
    let mut command = Command::new(provisioner());
    command
        .args(["serve", "--listen=127.0.0.1:0"])
        .env("COUNTERPART_PROVISIONER_TOKEN", "hunter2")
        .current_dir(world.file(""));
    let server = Provisioner::start(&mut command, &world.file("serve.log"));
    let mut stream = TcpStream::connect(server.address()).unwrap();
    stream.set_read_timeout(Some(PATIENCE)).unwrap();
    let head = "POST /apply HTTP/1.1\r\nHost: test\r\nContent-Type: application/json\r\nContent-Length: 9\r\n\r\n";
    stream.write_all(head.as_bytes()).unwrap();
    let mut response = String::new();
    stream.read_to_string(&mut response).unwrap();
    for part in
        ["HTTP/1.1 401", "www-authenticate: Bearer", "application/problem+json", r#""status":401"#]
    {
        assert!(response.contains(part), "{response}");
    }
}
