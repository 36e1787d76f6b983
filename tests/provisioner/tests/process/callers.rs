//! Who may call a provisioner, and for how long a connection stays open.

use std::io::{Read, Write};
use std::net::TcpStream;
use std::process::Command;
use std::time::Duration;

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

/// Runs `serve` with a database that can't be opened, so that it never listens. Returns the exit
/// code and stderr.
fn try_settings(listen: &str, variables: &[(&str, &str)]) -> (Option<i32>, String) {
    let world = World::new("");
    let mut command = Command::new(provisioner());
    command.args(["serve", "--database=postgres://unusable", "--listen", listen]);
    command.envs(variables.iter().copied()).current_dir(world.file(""));
    let output = command.output().unwrap();
    (output.status.code(), String::from_utf8_lossy(&output.stderr).into_owned())
}

/// Part of the error for that database, which shows that all other settings were accepted.
const ACCEPTED: &str = "not a URL";

#[test]
fn a_public_address_needs_a_token_or_an_opt_out() {
    for variables in [&[][..], &[("COUNTERPART_ALLOW_ANONYMOUS_CALLERS", "false")]] {
        let (code, errors) = try_settings("0.0.0.0:0", variables);
        assert!(code == Some(2) && errors.contains("without a token, anyone"), "{errors}");
    }
    for variable in
        [("COUNTERPART_ALLOW_ANONYMOUS_CALLERS", "true"), ("COUNTERPART_PROVISIONER_TOKEN", "a")]
    {
        let (_, errors) = try_settings("0.0.0.0:0", &[variable]);
        assert!(errors.contains(ACCEPTED), "{errors}");
    }
}

#[test]
fn a_misspelled_token_variable_is_an_error_and_any_other_a_warning() {
    for name in [
        "COUNTERPART_PROVISIONER_TOKN",
        "COUNTERPART_PROVISIONER_TOKENFILE",
        "COUNTERPART_PROVISIONER_TOKEN_PATH",
        "COUNTERPART_TOKEN",
        "COUNTERPART_TOKEN_FILE",
    ] {
        let (code, errors) = try_settings("127.0.0.1:0", &[(name, "hunter2")]);
        assert!(code == Some(2) && errors.contains(&format!("`{name}` looks like")), "{errors}");
        assert!(!errors.contains("hunter2"), "{errors}");
    }

    let typo = ("COUNTERPART_PROVISONER_TOKEN", "a");
    let anonymous = ("COUNTERPART_ALLOW_ANONYMOUS_CALLERS", "true");
    let (_, errors) = try_settings("127.0.0.1:0", &[typo, anonymous]);
    assert!(errors.contains(typo.0) && !errors.contains(ACCEPTED), "{errors}");
    let others = [("COUNTERPART_PROVISIONER_TOKEN", "a"), ("COUNTERPART_TOKEN_FILE", "b")];
    let (_, errors) = try_settings("127.0.0.1:0", &others);
    assert!(errors.contains(others[1].0) && errors.contains(ACCEPTED), "{errors}");

    let names = ["COUNTERPART_SECRET", "COUNTERPART_DIRECTORIES", "COUNTERPART_TOFU"];
    let (_, errors) = try_settings("127.0.0.1:0", &names.map(|name| (name, "value")));
    assert!(errors.contains(ACCEPTED), "{errors}");
    assert_eq!(names.map(|name| errors.contains(name)), [true, false, false], "{errors}");
}

/// Sends a request for an unknown operation with these header lines, and returns the status line.
fn status_line(provisioner: &Provisioner, headers: &str) -> String {
    let mut stream = TcpStream::connect(provisioner.address()).unwrap();
    stream.set_read_timeout(Some(Duration::from_mins(1))).unwrap();
    let head = "GET /operations/3fa85f64-5717-4562-b3fc-2c963f66afa6 HTTP/1.1\r\nHost: proxy.test";
    write!(stream, "{head}\r\n{headers}\r\n\r\n").unwrap();
    let mut response = String::new();
    stream.read_to_string(&mut response).unwrap();
    response.lines().next().unwrap().to_owned()
}

#[test]
fn without_a_token_only_local_pages_may_call() {
    let world = World::new("");
    let open = world.serve(&[]);
    for (origin, status) in [
        ("http://localhost:3000", "404"),
        ("http://127.0.0.1:8080", "404"),
        ("https://[::1]", "404"),
        ("http://example.test:8080", "403"),
        ("http://localhost.example.test", "403"),
        ("null", "403"),
        ("", "403"),
    ] {
        let line = status_line(&open, &format!("Connection: close\r\nOrigin: {origin}"));
        assert!(line.contains(status), "{origin}: {line}");
    }

    let world = World::new("");
    world.write("token", "hunter2");
    let guarded = world.serve(&["--provisioner-token-file=token"]);
    let headers =
        "Connection: close\r\nOrigin: https://example.test\r\nAuthorization: Bearer hunter2";
    assert_eq!(status_line(&guarded, headers), "HTTP/1.1 404 Not Found");
}

#[test]
fn a_forwarded_request_needs_a_token_or_an_opt_out() {
    let world = World::new("");
    world.write("token", "hunter2");
    for (flags, status) in [
        (&[][..], "403"),
        (&["--allow-anonymous-callers"], "404"),
        (&["--provisioner-token-file=token"], "404"),
    ] {
        let provisioner = world.serve(flags);
        for header in ["X-Forwarded-For: 192.0.2.1", "Forwarded: for=192.0.2.1", "Via: 1.1 edge"] {
            let headers = format!("Connection: close\r\nAuthorization: Bearer hunter2\r\n{header}");
            let line = status_line(&provisioner, &headers);
            assert!(line.contains(status), "{flags:?}, {header}: {line}");
        }
    }
}

#[test]
fn an_idle_connection_is_closed_after_the_idle_timeout() {
    let world = World::new("");
    let provisioner = world.serve(&["--idle-timeout=1s"]);
    // This reads until the connection is closed, and gives up before the default timeout.
    assert_eq!(status_line(&provisioner, "Connection: keep-alive"), "HTTP/1.1 404 Not Found");
}
