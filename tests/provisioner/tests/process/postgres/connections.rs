//! URLs, TLS, and PgBouncer.

use std::os::unix::fs::{MetadataExt, PermissionsExt};
use std::process::{Command, Stdio};

use counterpart_conform::http::Request;
use counterpart_test_support::components::component;
use counterpart_test_support::identity::Identity;
use counterpart_test_support::ports::reserve_address;
use counterpart_test_support::programs::Program;
use counterpart_test_support::wait::eventually_blocking;

use super::scene::{PASSWORD, Scene, assert_contains};

fn readiness(scene: &Scene) -> u16 {
    scene.send(&Request::new("GET", "/readyz")).0
}

#[test]
fn tls_is_used_and_verified_as_the_url_says() {
    let Some(mut scene) = Scene::start() else { return };
    // The URL names no database.
    let url = format!("postgres://{}:{PASSWORD}@{}", scene.administrator, scene.postgres.address());
    scene.serve(&format!("{url}?ssl=true"), &[]);
    assert_eq!(readiness(&scene), 200);
    let sessions = "SELECT DISTINCT ssl FROM pg_stat_ssl JOIN pg_stat_activity USING (pid)";
    assert_eq!(scene.sql(&format!("{sessions} WHERE usename = '{}'", scene.administrator)), "t");

    // Connections that the server has closed are replaced.
    let end = format!(
        "SELECT pg_terminate_backend(pid, 60000) FROM pg_stat_activity WHERE usename = '{}'",
        scene.administrator
    );
    scene.sql(&end);
    assert_eq!(scene.inspect("shop-db"), "absent");

    scene.serve(
        &format!("{url}?sslmode=verify-ca&sslrootcert={}", scene.postgres.authority().display()),
        &[],
    );
    assert_eq!(readiness(&scene), 200);
    scene.world.write("other.pem", &Identity::generate().authority.pem());
    scene.serve(&format!("{url}?sslmode=require&sslrootcert=other.pem"), &[]);
    assert_eq!(readiness(&scene), 503);
    let state = scene.inspect("shop-db");
    let log = scene.world.read("serve.log");
    assert!(
        state.starts_with("unknown: ")
            && state.contains("certificate")
            && log.contains("certificate"),
        "{state}"
    );
    assert!(!state.contains(PASSWORD) && !log.contains(PASSWORD));
}

#[test]
fn everything_works_through_a_pooler_of_transactions() {
    let Some(program) = component("COUNTERPART_PGBOUNCER") else { return };
    let Some(mut scene) = Scene::start() else { return };
    let server = scene.postgres.address();
    let address = reserve_address();
    let finder = scene.role("finder");
    scene.sql(&format!("ALTER ROLE {finder} SUPERUSER"));
    let folder = tempfile::tempdir().unwrap();
    std::fs::set_permissions(&folder, PermissionsExt::from_mode(0o755)).unwrap();
    let settings = format!(
        "[databases]\n* = host={} port={}\n[pgbouncer]\nlisten_addr = {}\nlisten_port = {}\nunix_socket_dir =\n\
         pool_mode = transaction\nauth_type = scram-sha-256\nauth_file = users\nauth_user = {finder}\n\
         server_round_robin = 1\n",
        server.ip(),
        server.port(),
        address.ip(),
        address.port()
    );
    let administrator = scene.administrator.clone();
    let users = format!("\"{administrator}\" \"{PASSWORD}\"\n\"{finder}\" \"{PASSWORD}\"\n");
    std::fs::write(folder.path().join("pgbouncer.ini"), settings).unwrap();
    std::fs::write(folder.path().join("users"), users).unwrap();
    let mut command = Command::new(program);
    // It refuses to run as root.
    let is_root = folder.path().metadata().unwrap().uid() == 0;
    command
        .args(is_root.then_some("--user=nobody"))
        .arg("pgbouncer.ini")
        .current_dir(&folder)
        .stderr(Stdio::null());
    let _pooler = Program::start(&mut command);

    scene.serve(&format!("postgres://{administrator}:{PASSWORD}@{address}"), &[]);
    eventually_blocking("the provisioner is ready", || readiness(&scene) == 200);
    let name = scene.create("shop-db");
    // Each reaches the session that its predecessor has used.
    scene.serve(&format!("postgres://{administrator}:{PASSWORD}@{address}"), &[]);
    assert_eq!(scene.inspect("shop-db"), "present");
    scene.sql(&format!("ALTER ROLE {name} PASSWORD 'another'"));
    assert_contains(&scene.inspect("shop-db"), "present: the role cannot log in with the password");
    scene.apply("shop-db").unwrap();
    assert_eq!(scene.inspect("shop-db"), "present");
    scene.assert_usable(&name);

    // The pooler keeps the session in which it has looked up the password.
    assert_contains(
        &scene.remove("shop-db").unwrap_err(),
        &format!("the superuser {finder} is connected"),
    );
    scene.sql(&format!(
        "ALTER ROLE {finder} NOSUPERUSER; GRANT pg_signal_backend TO {administrator}"
    ));
    scene.remove("shop-db").unwrap();
    assert_eq!(scene.parts(&name), "");
}
