//! Two checkouts with one state on a real PostgreSQL server.

use std::fs;
use std::io;
use std::net::{Shutdown, SocketAddr, TcpListener, TcpStream};
use std::process::{Command, Stdio};

use counterpart_test_support::identity::Identity;
use counterpart_test_support::postgres::Postgres;
use counterpart_test_support::wait::eventually_blocking;

use crate::cloud::Site;

const PASSWORD: &str = "hunter2";

/// The flag for a database of a user without special rights.
fn shared_state(postgres: &Postgres) -> String {
    for sql in [
        &*format!("CREATE ROLE team LOGIN PASSWORD '{PASSWORD}'"),
        "CREATE DATABASE team OWNER team",
    ] {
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
    // `apply` holds the lock while it waits for the provisioner, and the test decides when requests
    // get there.
    let gate = TcpListener::bind("127.0.0.1:0").unwrap();
    gate.set_nonblocking(true).unwrap();
    first.edit(
        "catalogue.yaml",
        &first.origin.address().to_string(),
        &gate.local_addr().unwrap().to_string(),
    );
    let start = || {
        first
            .world
            .control(&["apply", &state])
            .stdout(Stdio::null())
            .stderr(Stdio::null())
            .spawn()
            .unwrap()
    };
    let next_request = || eventually_blocking("a request arrives", || gate.accept().ok()).0;

    let mut holder = start();
    let inspection = next_request();
    second.expect(1, &format!("apply {state}"), "another process is working on");
    pass_on(&inspection, first.origin.address());
    let ended = eventually_blocking("the first `apply` ends", || {
        gate.accept().iter().for_each(|(request, _)| pass_on(request, first.origin.address()));
        holder.try_wait().unwrap()
    });
    assert!(ended.success());
    second.expect(0, &format!("apply {state}"), "no changes; everything is up to date");

    let mut holder = start();
    let _inspection = next_request();
    let locks = || {
        postgres
            .query(&postgres.url(), "SELECT count(*) FROM pg_locks WHERE locktype = 'advisory'")
            .unwrap()
    };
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
    first.declare(
        &["main, protected: true, settings: {password: secret}"],
        "moved: [{from: db, to: main}]",
    );
    first.expect(0, "apply --allow-unknown-effect", "");
    let status = first.world.json(&["status"]);
    first.expect(2, &format!("drift {state}"), "there is no state at");
    first.expect(0, "state export state.json", "the file may contain secrets");
    first.expect(2, "state export state.json", "failed to create");
    first.expect(0, &format!("state import state.json {state}"), "imported 1 resource(s)");
    first.expect(2, &format!("state import state.json {state}"), "`--replace` to overwrite it");

    let second = first.colleague();
    assert_eq!(second.world.json(&["status", &state]), status);
    second.expect(0, &format!("apply {state}"), "no changes; everything is up to date");
    second.declare(&["new"], "");
    second.expect(1, &format!("apply --yes --allow-delete {state}"), "it is protected");
    first.world.write("back.json", &second.expect(0, &format!("state export {state}"), ""));
    let printed = first.expect(0, "state import back.json --replace", "imported 2 resource(s)");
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
        ("managed-resource\"", "thing\"", "a resource's record is damaged"),
        ("counterpart_control", "other", "written by another program"),
    ] {
        site.world.write("state.json", &export.replace(from, to));
        site.expect(2, "state import state.json --replace", message);
    }
    assert_eq!(site.names(), ["prod/db=1"]);
}

#[test]
fn the_password_of_the_state_is_never_printed() {
    let Some(postgres) = Postgres::start() else { return };
    let site = Site::applied(&["db"]);
    let url = postgres.url_for("nobody", PASSWORD, "postgres");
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

/// What `status` prints for a URL, with the folder of the site as the home of the user.
fn status_at(site: &Site, url: &str) -> String {
    let mut command = site.world.control(&["status", "--state", url]);
    let output = command.env("HOME", site.world.file("")).output().unwrap();
    String::from_utf8_lossy(&[output.stdout, output.stderr].concat()).into_owned()
}

/// The message after a successful connection to a database without tables.
const CONNECTED: &str = "no state at";

#[test]
fn an_address_works_as_in_psql_or_the_difference_is_named() {
    let Some(postgres) = Postgres::start_with_tls() else { return };
    shared_state(&postgres);
    let site = Site::new();
    let address = postgres.address();
    site.declare(&["db"], "");
    let check = |url: &str, texts: &[&str]| {
        let printed = status_at(&site, url);
        assert!(
            texts.iter().all(|text| printed.contains(text)) && !printed.contains(PASSWORD),
            "{url}: {printed}"
        );
    };
    let port = address.port();
    let authority = postgres.authority();
    let socket = authority.parent().unwrap().display();
    check(&format!("postgres://team:{PASSWORD}@/team?host={socket}&port={port}"), &[CONNECTED]);

    let url = format!("postgres://team:{PASSWORD}@{address}/team");
    check(&format!("{url}?sslmode=verify-full"), &["set `sslrootcert`"]);
    fs::create_dir(site.world.file(".postgresql")).unwrap();
    fs::copy(&authority, site.world.file(".postgresql/root.crt")).unwrap();
    check(&format!("{url}?sslmode=verify-full"), &[CONNECTED]);
    let named =
        format!("postgres://team:{PASSWORD}@localhost:{port}/team?hostaddr={}", address.ip());
    check(&format!("{named}&sslmode=verify-full"), &["not valid for name \"localhost\""]);
    let unnamed = format!("postgres://team:{PASSWORD}@:{port}/team?hostaddr={}", address.ip());
    check(&format!("{unnamed}&sslmode=verify-full"), &[CONNECTED]);
    site.world.write(".postgresql/root.crt", &Identity::generate().authority.pem());
    check(&format!("{url}?sslmode=require"), &["warning: with `sslmode=require`", CONNECTED]);
}

#[test]
fn a_certificate_as_in_the_manual_of_postgresql_is_refused_with_a_remedy_that_works() {
    const SELF_SIGNED: &str = "req -x509 -new -key server.key -subj /CN=127.0.0.1 -out server.crt";
    const NO_AUTHORITY: &str =
        "-addext basicConstraints=critical,CA:FALSE -addext subjectAltName=IP:127.0.0.1";
    let Some(mut postgres) = Postgres::start_with_tls() else { return };
    shared_state(&postgres);
    let site = Site::new();
    let data = postgres.authority().with_file_name("data");
    site.declare(&["db"], "");
    let openssl = |arguments: &str| {
        let output =
            Command::new("openssl").args(arguments.split(' ')).current_dir(&data).output().unwrap();
        assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
        String::from_utf8(output.stdout).unwrap()
    };
    let verified = format!("sslmode=verify-full&sslrootcert={}", data.join("server.crt").display());
    let mut cases = vec![
        (SELF_SIGNED.to_owned(), verified.as_str(), "is marked as a CA"),
        (format!("{SELF_SIGNED} {NO_AUTHORITY}"), verified.as_str(), CONNECTED),
    ];
    openssl("req -new -key server.key -subj /CN=127.0.0.1 -out server.csr");
    // Since version 3.2, OpenSSL no longer creates such certificates.
    let without_extensions = "x509 -req -in server.csr -signkey server.key";
    if openssl(&format!("{without_extensions} -text")).contains("Version: 1 ") {
        cases.push((
            format!("{without_extensions} -out server.crt"),
            "sslmode=prefer",
            "uses X.509 version 1",
        ));
    }
    for (arguments, query, expected) in cases {
        postgres.crash();
        openssl(&arguments);
        postgres.restart();
        let printed = status_at(
            &site,
            &format!("postgres://team:{PASSWORD}@{}/team?{query}", postgres.address()),
        );
        assert!(printed.contains(expected), "{arguments}: {printed}");
    }
}
