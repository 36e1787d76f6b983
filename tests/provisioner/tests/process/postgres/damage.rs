//! Whatever locks the application out is drift, and is repaired without touching the data.

use std::io::{Read, Write};
use std::net::TcpStream;
use std::sync::Arc;

use counterpart_test_support::postgres::Postgres;
use counterpart_test_support::wait::eventually_blocking;
use serde_json::json;

use super::scene::{PASSWORD, Scene, assert_contains, password_file};

#[test]
fn each_lock_out_is_reported_and_repaired() {
    let Some(scene) = Scene::start() else { return };
    let name = scene.create("shop-db");
    let other = scene.role("other");
    for (sql, expected) in [
        ("ALTER ROLE NAME NOLOGIN", "the role may not log in"),
        ("ALTER ROLE NAME PASSWORD 'another'", "cannot log in with the password"),
        ("ALTER ROLE NAME PASSWORD NULL", "cannot log in with the password"),
        ("ALTER ROLE NAME VALID UNTIL '2001-01-01'", "has expired"),
        ("ALTER ROLE NAME CONNECTION LIMIT 0", "limit of the role is 0"),
        ("ALTER DATABASE NAME ALLOW_CONNECTIONS false", "does not allow connections"),
        ("ALTER DATABASE NAME CONNECTION LIMIT 0", "the connection limit was changed to 0"),
        ("REVOKE CONNECT ON DATABASE NAME FROM NAME", "the owner lacks privileges"),
        ("GRANT CONNECT ON DATABASE NAME TO PUBLIC", "every role has privileges"),
        (
            "ALTER DATABASE NAME OWNER TO OTHER; ALTER DATABASE NAME ALLOW_CONNECTIONS false",
            "belongs to",
        ),
    ] {
        scene.sql(&sql.replace("NAME", &name).replace("OTHER", &other));
        let state = scene.inspect("shop-db");
        assert!(state.starts_with("present: ") && state.contains(expected), "{sql}: {state}");
        assert_eq!(scene.apply("shop-db").as_ref(), Ok(&name), "{sql}");
        scene.assert_usable(&name);
    }
    assert_eq!(scene.inspect("shop-db"), "present");
    assert_contains(
        &scene.psql(&scene.postgres.tls_url_for(&other, PASSWORD, &name), "").unwrap_err(),
        "denied",
    );

    scene.sql_in(
        &name,
        &format!("REASSIGN OWNED BY {name} TO {other}; DROP OWNED BY {name}; DROP ROLE {name}"),
    );
    assert_contains(
        &scene.plan("shop-db").unwrap(),
        "shop-db will be repaired: the role does not exist",
    );
    scene.apply("shop-db").unwrap();
    scene.assert_usable(&name);
    let has_borrowed = format!("SELECT pg_has_role('{}', '{other}', 'USAGE')", scene.administrator);
    assert_eq!(scene.sql(&has_borrowed), "f");

    // Only a superuser can take a database from a superuser.
    scene.sql(&format!("ALTER DATABASE {name} OWNER TO admin"));
    assert_contains(
        &scene.plan("shop-db").unwrap_err(),
        "with the URL of a superuser, run `counterpart-provisioner adopt",
    );
    scene.adopt(&scene.postgres.url(), "shop-db", &[]).unwrap();
    assert_eq!(scene.inspect("shop-db"), "present");
}

#[test]
fn a_declared_limit_is_no_damage_and_an_impossible_one_is_refused_by_the_plan() {
    let Some(scene) = Scene::start() else { return };
    let with_limit = |limit: i32| json!({ "version": scene.version, "connection-limit": limit });
    let refusal = scene.change("/plan", "shop-db", &with_limit(-5)).unwrap_err();
    assert_eq!(refusal, "`connection-limit` must be 0 or more, or -1 for no limit");
    scene.change("/apply", "shop-db", &with_limit(0)).unwrap();
    // The inspection omits the limit, as it does for one that is a reference.
    assert_eq!(scene.inspect("shop-db"), "present");
}

#[test]
fn password_files_are_checked() {
    let Some(scene) = Scene::start() else { return };
    let name = scene.create("shop-db");
    let file = password_file(&name);
    let log_in = |password: &str| {
        scene.psql(&scene.postgres.tls_url_for(&name, password, &name), "SELECT 1")
    };
    for (text, password) in [
        ("rotated\n", "rotated"),
        ("\u{feff}saved\r\n\r\n", "saved"),
        ("a\u{308}\u{a0}b", "a%CC%88%C2%A0b"),
    ] {
        scene.world.write(&file, text);
        assert_contains(&scene.inspect("shop-db"), "present: the role cannot log in");
        scene.apply("shop-db").unwrap();
        assert_eq!(log_in(password).as_deref(), Ok("1"), "{text:?}");
    }
    assert_eq!(scene.inspect("shop-db"), "present");
    for (bytes, expected) in [
        (&b""[..], "is empty"),
        (b" \r\n", "is empty"),
        (b"Hunter2\nb", "several lines"),
        (b"caf\xe9", "UTF-8"),
    ] {
        std::fs::write(scene.world.file(&file), bytes).unwrap();
        for text in [
            scene.inspect("shop-db"),
            scene.plan("shop-db").unwrap_err(),
            scene.apply("shop-db").unwrap_err(),
        ] {
            assert!(text.contains(expected) && !text.contains("Hunter2"), "{text}");
        }
    }
    assert!(log_in("a%CC%88%C2%A0b").is_ok());
    std::fs::remove_file(scene.world.file(&file)).unwrap();
    assert_contains(&scene.inspect("shop-db"), "unknown: the password file is missing");
    scene.world.write(&file, "new");
    scene.apply("shop-db").unwrap();
    scene.assert_usable(&name);
}

#[test]
fn a_superuser_and_a_frozen_database_are_reported_and_stay() {
    let Some(mut scene) = Scene::start() else { return };
    let name = scene.apply("shop-db").unwrap();
    // Only a superuser could undo all of these.
    scene.serve(&scene.postgres.url(), &[]);
    for (sql, undo, expected) in [
        ("ROLE NAME SUPERUSER", "ROLE NAME NOSUPERUSER", "is a superuser"),
        (
            "DATABASE NAME SET default_transaction_read_only = on",
            "DATABASE NAME RESET ALL",
            "cannot write",
        ),
        (
            "ROLE NAME SET default_transaction_read_only = 'yes'",
            "ROLE NAME RESET ALL",
            "cannot write",
        ),
    ] {
        scene.sql(&format!(
            "ALTER {}; ALTER ROLE {name} PASSWORD 'another'",
            sql.replace("NAME", &name)
        ));
        assert_contains(&scene.inspect("shop-db"), "cannot log in with the password");
        scene.apply("shop-db").unwrap();
        assert_contains(
            &scene.inspect("shop-db"),
            &format!("present: the role {expected} (`apply` leaves this"),
        );
        scene.sql(&format!("ALTER {}", undo.replace("NAME", &name)));
    }
    assert_eq!(scene.inspect("shop-db"), "present");
}

#[test]
fn tables_that_the_role_may_not_use_are_reported_and_only_adopted_on_request() {
    let Some(scene) = Scene::start() else { return };
    let name = scene.apply("shop-db").unwrap();
    let auditor = scene.role("auditor");
    let as_administrator = scene.postgres.tls_url_for(&scene.administrator, PASSWORD, &name);
    scene
        .psql(&as_administrator, "CREATE TABLE orders (id serial); INSERT INTO orders VALUES (7)")
        .unwrap();
    scene.apply("shop-db").unwrap();
    let state = scene.inspect("shop-db");
    assert_contains(
        &state,
        &format!("may not use public.orders of \"{}\" and 1 more", scene.administrator),
    );
    assert_contains(&state, "run `counterpart-provisioner adopt");
    scene.adopt(&scene.url(), "shop-db", &[]).unwrap();
    scene.assert_usable(&name);

    // Closed schemas of others are no damage.
    let tables = "CREATE TABLE audit.log (); CREATE TABLE public.prices (cents int)";
    scene.sql_in(&name, &format!("CREATE SCHEMA audit AUTHORIZATION {auditor}; {tables}"));
    assert_contains(
        &scene.inspect("shop-db"),
        "present: the role may not use public.prices of \"admin\" (`apply`",
    );
    scene.sql_in(&name, &format!("GRANT SELECT ON prices TO {name}"));
    assert_eq!(scene.inspect("shop-db"), "present");
}

#[test]
fn a_full_server_proves_no_password() {
    let Some(mut postgres) = Postgres::start_with_tls() else { return };
    postgres.query(&postgres.url(), "ALTER SYSTEM SET max_connections = 10").unwrap();
    postgres.crash();
    postgres.restart();
    let scene = Scene::on(Arc::new(postgres));
    let name = scene.apply("shop-db").unwrap();
    scene.sql(&format!("ALTER ROLE {name} PASSWORD 'another'"));
    // The provisioner keeps its own connection. Each of the others takes a place while the server
    // waits for its password.
    let mut waiting = Vec::new();
    let state = eventually_blocking("the server is full", || {
        waiting.push(begin_login(&scene, &name));
        Some(scene.inspect("shop-db"))
            .filter(|state| !state.contains("cannot log in with the password"))
    });
    assert!(state.starts_with("unknown: ") && state.contains("too many clients"), "{state}");
}

/// Sends the first message of the protocol's version 3, and waits for the response.
fn begin_login(scene: &Scene, user: &str) -> TcpStream {
    let body = format!("\0\x03\0\0user\0{user}\0\0");
    let length = u32::try_from(body.len() + 4).unwrap().to_be_bytes();
    let mut connection = TcpStream::connect(scene.postgres.address()).unwrap();
    connection.write_all(&[&length[..], body.as_bytes()].concat()).unwrap();
    connection.read_exact(&mut [0]).unwrap();
    connection
}

#[test]
fn a_login_that_cannot_be_checked_is_not_healthy() {
    let Some(mut scene) = Scene::start() else { return };
    let name = scene.apply("shop-db").unwrap();
    scene.sql(&format!("ALTER ROLE {name} SET local_preload_libraries = 'missing'"));
    assert_contains(&scene.inspect("shop-db"), "unknown: the provisioner cannot log in");
    scene.serve(&scene.url(), &["--skip-login-check"]);
    assert_eq!(scene.inspect("shop-db"), "present");
}

#[test]
fn an_invalid_database_is_unknown_and_can_only_be_removed() {
    let Some(scene) = Scene::start() else { return };
    let name = scene.apply("shop-db").unwrap();
    scene.sql(&format!("UPDATE pg_database SET datconnlimit = -2 WHERE datname = '{name}'"));
    assert_contains(&scene.inspect("shop-db"), &format!("unknown: the database {name} is invalid"));
    assert_contains(&scene.plan("shop-db").unwrap_err(), "is invalid");
    scene.plan_removal("shop-db").unwrap();
    scene.remove("shop-db").unwrap();
    assert_eq!(scene.parts(&name), "");
}
