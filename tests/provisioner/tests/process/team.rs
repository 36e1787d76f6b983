//! Two checkouts with one state on a real PostgreSQL server.

use std::io;
use std::net::{Shutdown, SocketAddr, TcpListener, TcpStream};
use std::process::Stdio;

use counterpart_test_support::postgres::Postgres;
use counterpart_test_support::wait::eventually_blocking;

use crate::cloud::Site;

const PASSWORD: &str = "hunter2";

/// The flag for a database of a user without special rights.
fn shared_state(postgres: &Postgres) -> String {
    for sql in [&*format!("CREATE ROLE team LOGIN PASSWORD '{PASSWORD}'"), "CREATE DATABASE team OWNER team"] {
        postgres.query(&postgres.url(), sql).unwrap();
    }
    format!("--state={}", postgres.url_for("team", PASSWORD, "team"))
}

/// The provisioner closes the connection after its response.
fn pass_on(client: &TcpStream, provisioner: SocketAddr) {
    let server = TcpStream::connect(provisioner).unwrap();
    client.set_nonblocking(false).unwrap();
    std::thread::scope(|scope| {
        scope.spawn(|| io::copy(&mut &*client, &mut &server));
        let _ = io::copy(&mut &server, &mut &*client);
        let _ = client.shutdown(Shutdown::Both);
    });
}

#[test]
fn a_second_apply_is_refused_until_the_first_has_ended_or_is_killed() {
    let Some(postgres) = Postgres::start() else { return };
    let state = shared_state(&postgres);
    let first = Site::new();
    first.declare(&["db"], "");
    let second = first.colleague();
    // `apply` holds the lock while it waits for the provisioner, and the test decides when requests get there.
    let gate = TcpListener::bind("127.0.0.1:0").unwrap();
    gate.set_nonblocking(true).unwrap();
    first.edit("catalogue.yaml", &first.origin.address().to_string(), &gate.local_addr().unwrap().to_string());
    let start = || first.world.control(&["apply", &state]).stdout(Stdio::null()).stderr(Stdio::null()).spawn().unwrap();
    let next_request = || eventually_blocking("a request arrives", || gate.accept().ok()).0;

    let (mut holder, inspection) = (start(), next_request());
    second.expect(1, &format!("apply {state}"), "another process is working on");
    pass_on(&inspection, first.origin.address());
    let ended = eventually_blocking("the first `apply` ends", || {
        gate.accept().iter().for_each(|(request, _)| pass_on(request, first.origin.address()));
        holder.try_wait().unwrap()
    });
    assert!(ended.success());
    second.expect(0, &format!("apply {state}"), "everything is as the application declares it");

    let (mut holder, _inspection) = (start(), next_request());
    let locks =
        || postgres.query(&postgres.url(), "SELECT count(*) FROM pg_locks WHERE locktype = 'advisory'").unwrap();
    assert_eq!(locks(), "1");
    holder.kill().unwrap();
    holder.wait().unwrap();
    eventually_blocking("the server has noticed the kill", || locks() == "0");
    second.declare(&["db", "new"], "");
    second.expect(0, &format!("apply {state}"), "1 to create, 0 to update");
    assert_eq!(second.data(), [1, 2]);
}

#[test]
fn the_state_moves_to_a_server_and_back() {
    let Some(postgres) = Postgres::start() else { return };
    let state = shared_state(&postgres);
    let first = Site::applied(&["db"]);
    first.declare(&["main, protected: true, settings: {password: secret}"], "moved: [{from: db, to: main}]");
    first.expect(0, "apply --allow-unknown-effect", "");
    let status = first.world.json(&["status"]);
    first.expect(2, &format!("drift {state}"), "there is no state at");
    first.expect(0, "state export state.json", "it can contain secrets");
    first.expect(2, "state export state.json", "cannot be created");
    first.expect(0, &format!("state import state.json {state}"), "imported 1 resources");
    first.expect(2, &format!("state import state.json {state}"), "`--replace` overwrites it");

    let second = first.colleague();
    assert_eq!(second.world.json(&["status", &state]), status);
    second.expect(0, &format!("apply {state}"), "everything is as the application declares it");
    second.declare(&["new"], "");
    second.expect(1, &format!("apply --yes --allow-delete {state}"), "it is protected");
    first.world.write("back.json", &second.expect(0, &format!("state export {state}"), ""));
    let printed = first.expect(0, "state import back.json --replace", "imported 2 resources");
    let replaced = printed.split('`').nth(1).unwrap();
    assert!(first.world.read(replaced).contains("\"main\""), "{printed}");
    assert_eq!(first.names(), ["prod/main=1", "prod/new=2"]);
    assert_eq!(first.expect(0, "history", "").matches(" moved ").count(), 1);
}

#[test]
fn a_wrong_export_changes_nothing() {
    let site = Site::applied(&["db"]);
    let export = site.expect(0, "state export", "");
    for (from, to, message) in [
        ("9b1e", "aaaa", "it is not the state of the application"),
        ("managed-resource\"", "thing\"", "the record of a resource is damaged"),
        ("counterpart_control", "other", "another program has written it"),
    ] {
        site.world.write("state.json", &export.replace(from, to));
        site.expect(2, "state import state.json --replace", message);
    }
    assert_eq!(site.names(), ["prod/db=1"]);
}

#[test]
fn the_password_of_the_state_is_never_printed() {
    let Some(postgres) = Postgres::start() else { return };
    let (site, url) = (Site::applied(&["db"]), postgres.url_for("nobody", PASSWORD, "postgres"));
    for (code, command) in [
        (1, format!("status --state {url}")),
        (2, format!("status --state {}", url.replace("postgres://", "postgre://"))),
        (2, format!("apply --state {}", url.replace("://", ":/"))),
        (2, format!("status {url}")),
        (2, format!("apply {url}")),
        (2, format!("state import {url}")),
        (2, format!("history --limit={url}")),
    ] {
        assert!(!site.expect(code, &command, "error: ").contains(PASSWORD), "{command}");
    }
    let help = site.world.control(&["--help"]).env("COUNTERPART_STATE", &url).output().unwrap();
    let help = String::from_utf8(help.stdout).unwrap();
    assert!(help.contains("COUNTERPART_STATE") && !help.contains(PASSWORD), "{help}");
}
