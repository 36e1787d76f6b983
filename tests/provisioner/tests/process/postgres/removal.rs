//! A removal is complete, or deletes nothing.

use std::thread;

use counterpart_test_support::wait::eventually_blocking;

use super::scene::{PASSWORD, Scene, assert_contains, password_file};

/// Runs `during` while a session is open. Returns whether that has ended the session.
fn with_session(scene: &Scene, url: &str, during: impl FnOnce()) -> bool {
    let sql = format!("SELECT pg_sleep(120), '{}'", scene.administrator);
    let sessions = format!("FROM pg_stat_activity WHERE query = $${sql}$$");
    thread::scope(|scope| {
        scope.spawn(|| scene.psql(url, &sql));
        eventually_blocking("the session is open", || {
            scene.sql(&format!("SELECT count(*) {sessions}")) == "1"
        });
        during();
        scene.sql(&format!("SELECT pg_terminate_backend(pid, 60000) {sessions}")).is_empty()
    })
}

#[track_caller]
fn assert_refused(scene: &Scene, name: &str, obstacle: &str) {
    assert_contains(&scene.plan_removal("shop-db").unwrap_err(), obstacle);
    assert_contains(&scene.remove("shop-db").unwrap_err(), obstacle);
    assert_eq!(scene.parts(name), "database role password");
    scene.assert_usable(name);
}

#[test]
fn obstacles_are_named_before_any_data_is_deleted() {
    let Some(scene) = Scene::start() else { return };
    let name = scene.create("shop-db");
    let other = scene.create("other");
    scene.sql(&format!("GRANT CONNECT ON DATABASE {other} TO {name}"));
    assert_refused(&scene, &name, &format!("privileges for database {other}"));
    scene.sql_in(
        &other,
        &format!("REVOKE ALL ON DATABASE {other} FROM {name}; GRANT SELECT ON orders TO {name}"),
    );
    assert_refused(&scene, &name, &format!("privileges in database {other}"));
    scene.sql_in(&other, &format!("REVOKE ALL ON orders FROM {name}"));
    scene.as_application(&name, "BEGIN; PREPARE TRANSACTION 'payment'").unwrap();
    assert_refused(&scene, &name, "the transaction 'payment' is prepared");
    scene.as_application(&name, "ROLLBACK PREPARED 'payment'").unwrap();
    scene.sql(&format!("ALTER DATABASE {name} IS_TEMPLATE true"));
    assert_refused(&scene, &name, "is a template");
    scene.sql(&format!("ALTER DATABASE {name} IS_TEMPLATE false"));

    scene.sql(&format!("ALTER DATABASE {name} OWNER TO {}", scene.role("owner")));
    let plan = eventually_blocking("the sessions of this test have ended", || {
        scene.plan_removal("shop-db").ok()
    });
    assert_contains(
        &plan,
        &format!("shop-db will be removed: the database {name} and all its data are deleted"),
    );
    scene.remove("shop-db").unwrap();
    assert_eq!(scene.parts(&name), "");
    assert_eq!(scene.plan_removal("shop-db").as_deref(), Ok("shop-db does not exist"));
    scene.assert_usable(&other);
}

#[test]
fn sessions_are_ended_or_named() {
    let Some(scene) = Scene::start() else { return };
    let name = scene.create("shop-db");
    let monitor = scene.role("monitor");
    scene.sql(&format!("GRANT CONNECT ON DATABASE {name} TO {monitor}"));
    with_session(&scene, &scene.postgres.url_for("admin", "", &name), || {
        assert_refused(&scene, &name, "the superuser admin is connected");
    });
    let has_ended =
        with_session(&scene, &scene.postgres.tls_url_for(&monitor, PASSWORD, &name), || {
            let grant = format!("GRANT pg_signal_backend TO {}", scene.administrator);
            assert_refused(&scene, &name, &grant);
            scene.sql(&grant);
            scene.remove("shop-db").unwrap();
        });
    assert!(has_ended && scene.parts(&name).is_empty());
}

#[test]
fn template1_neither_blocks_a_creation_nor_reaches_the_new_database() {
    let Some(scene) = Scene::start() else { return };
    scene.sql_in("template1", "CREATE TABLE left_behind ()");
    with_session(&scene, &scene.postgres.url_for("admin", "", "template1"), || {
        let name = scene.apply("shop-db").unwrap();
        assert_eq!(
            scene.as_application(&name, "SELECT to_regclass('left_behind')").as_deref(),
            Ok("")
        );
    });
}

#[test]
fn the_password_of_a_database_that_may_be_on_another_server_is_kept() {
    let Some(scene) = Scene::start() else { return };
    let name = scene.apply("shop-db").unwrap();
    scene.sql(&format!("DROP DATABASE {name}"));
    scene.sql(&format!("DROP ROLE {name}"));
    assert_eq!(scene.inspect("shop-db"), "absent");
    let plan = scene.plan("shop-db").unwrap();
    assert_contains(
        &plan,
        &format!("will be created: an empty database on {}", scene.postgres.address()),
    );
    assert_contains(&plan, "it is on another server");
    scene.remove("shop-db").unwrap();
    assert!(scene.world.file(&password_file(&name)).exists());
}

#[test]
fn errors_of_the_server_appear_once_and_with_their_detail() {
    let Some(scene) = Scene::start() else { return };
    let name = scene.create("shop-db");
    let holder = scene.role("holder");
    scene.sql(&format!(
        "COMMENT ON DATABASE {name} IS NULL; ALTER DATABASE {name} RENAME TO {holder}"
    ));
    std::fs::remove_file(scene.world.file(&password_file(&name))).unwrap();
    with_session(&scene, &scene.postgres.url_for("admin", "", &holder), || {
        let expected = format!(
            "error: PostgreSQL: database \"{holder}\" is being accessed by other users: There is 1 other session using \
             the database.\n"
        );
        assert_eq!(scene.adopt(&scene.url(), "shop-db", &["--from", &holder]), Err(expected));
    });
}
