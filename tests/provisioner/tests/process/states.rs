//! A forgotten or older state ends no protection, and the history tells who has changed it.

use crate::cloud::Site;

#[test]
fn a_forgotten_state_takes_nothing_over() {
    let site = Site::applied(&["db, protected: true"]);
    let other = site.colleague();
    other.declare(&["db"], "");
    other.expect(
        2,
        "apply --yes --allow-delete --allow-unknown-effect --allow-missing",
        "pass `--take-over`",
    );
    other.declare(&[], "");
    other.expect(0, "apply --yes", "");
    assert_eq!(site.data(), [1]);
}

#[test]
fn the_application_file_can_name_its_state() {
    let site = Site::new();
    site.declare(&["db"], "state: team.db");
    site.expect(0, "apply", "");
    let application = site.world.file("application.yaml");
    site.colleague().expect(
        0,
        &format!("status --application {}", application.display()),
        "prod/db",
    );
    site.expect(2, "status --state other.db", "there is no state at `other.db`");
    site.declare(&["db"], "state: 'postgre://team:hunter2@db/state'");
    assert!(!site.expect(2, "status", "the state must be a file path").contains("hunter2"));
    site.declare(&["db"], "state: ${STATE_URL}");
    site.expect(2, "apply", "variables aren't expanded here");
}

#[test]
fn an_older_export_ends_a_protection_only_with_its_flag() {
    let site = Site::applied(&["db"]);
    site.expect(0, "state export old.json", "");
    site.declare(&["db, protected: true"], "");
    site.expect(0, "apply", "");
    let printed = site.expect(1, "state import old.json --replace --yes", "--end-protection");
    assert!(printed.contains("prod/db"), "{printed}");
    site.expect(0, "status", "applied, protected");
    site.expect(
        0,
        "state import old.json --replace --yes --end-protection",
        "imported 1 resource(s)",
    );
    site.expect(0, "status", "applied\n");
    site.expect(0, "state versions", "the state before `state import`");
}

#[test]
fn an_import_and_a_rollback_name_what_is_newer() {
    let site = Site::applied(&["db"]);
    site.expect(0, "state export old.json", "");
    site.declare(&["db", "new"], "unknown-effects: stop");
    site.expect(0, "apply", "");
    for command in ["state import old.json --replace", "state rollback 1"] {
        site.expect(2, command, "managed-resource/disk prod/new");
    }
    assert_eq!(site.names(), ["prod/db=1", "prod/new=2"]);
    site.expect(0, "state import old.json --replace --yes", "");
    assert_eq!(site.names(), ["prod/db=1"]);
}

#[test]
fn the_history_names_the_author() {
    let site = Site::new();
    site.declare(&["db"], "");
    let output = site
        .world
        .control(&["apply", "--lock-timeout=1m"])
        .env("COUNTERPART_AUTHOR", "ada")
        .output()
        .unwrap();
    assert!(output.status.success(), "{output:?}");
    site.expect(0, "history", "prod/db: succeeded (by ada)");
    assert_eq!(site.world.json(&["history"])[0]["author"], "ada");
}
