//! `examples/tofu-database` with PostgreSQL and the control plane.

use std::path::Path;
use std::process::Stdio;

use counterpart_test_support::components::soak_tests;
use counterpart_test_support::postgres::Postgres;
use counterpart_test_support::programs::Program;
use counterpart_test_support::tofu::{DATABASE_PASSWORD, database_module, database_variables};
use counterpart_test_support::wait::eventually_blocking;
use serde_json::{Value, json};

use super::scene::{Scene, assert_contains};

/// Holds an apply after the database was created, for as long as the file `WORLD/closed` exists.
const GATE: &str = r#"
resource "terraform_data" "gate" {
  depends_on = [postgresql_database.this]
  provisioner "local-exec" {
    command = "touch 'WORLD/reached'; while [ -e 'WORLD/closed' ]; do sleep 0.05; done"
  }
}
"#;

fn serve(scene: &mut Scene, postgres: &Postgres, module: &Path) {
    let mut fixed = database_variables(postgres, "shop");
    fixed.remove("name");
    scene.configure(module, "", &fixed);
}

fn shop(settings: &Value) -> Value {
    json!({ "id": "shop", "kind": "managed-resource", "type": "module", "settings": settings })
}

fn with_protection(mut resource: Value, protected: &Value) -> Value {
    resource["protected"] = protected.clone();
    resource
}

#[track_caller]
fn sql(postgres: &Postgres, sql: &str) -> String {
    postgres.query(&postgres.url(), sql).unwrap()
}

/// A column of the database's row in `pg_database`. Its `oid` changes with a replacement.
fn column(postgres: &Postgres, name: &str) -> String {
    sql(postgres, &format!("SELECT {name} FROM pg_database WHERE datname = 'shop'"))
}

#[track_caller]
fn expect(scene: &Scene, arguments: &[&str], code: i32, part: &str) {
    let (actual, text) = scene.control(arguments);
    assert!(actual == code && text.contains(part), "{arguments:?} ended with {actual}: {text}");
    assert!(!text.contains(DATABASE_PASSWORD), "{text}");
}

#[track_caller]
fn assert_removal_leaves_nothing(scene: &Scene, postgres: &Postgres) {
    scene.declare(&[]);
    expect(scene, &["apply", "--yes"], 0, "delete postgresql_database.this");
    assert_eq!(column(postgres, "oid"), "");
    assert_eq!(sql(postgres, "SELECT rolname FROM pg_roles WHERE rolname = 'shop'"), "");
    assert_eq!(
        (
            scene.world.count("secrets"),
            scene.world.count(".provisioner/provisioner.db.modules/module")
        ),
        (0, 0)
    );
}

#[test]
fn a_database_is_created_updated_protected_repaired_and_destroyed() {
    if !soak_tests() {
        return;
    }
    let (Some(mut scene), Some(postgres)) = (Scene::new(), Postgres::start_with_tls()) else {
        return;
    };
    serve(&mut scene, &postgres, &database_module());
    let protected = |settings: Value| with_protection(shop(&settings), &json!(true));
    scene.declare(&[protected(json!({ "name": "shop" }))]);
    expect(&scene, &["apply"], 0, "create postgresql_database.this");
    let oid = column(&postgres, "oid");
    let status = scene.world.json(&["status"]);
    let file = status[0]["outputs"]["password"]
        .as_str()
        .unwrap()
        .replace("https://vault.example.com", "secrets");
    let as_owner = postgres.url_for("shop", &scene.world.read(&file), "shop");
    postgres.query(&as_owner, "CREATE TABLE orders AS SELECT 7 AS id").unwrap();

    let limited = json!({ "name": "shop", "connection_limit": 5 });
    scene.declare(&[protected(limited.clone())]);
    expect(&scene, &["apply"], 0, "update postgresql_database.this");
    assert_eq!(column(&postgres, "datconnlimit"), "5");

    scene.declare(&[protected(
        json!({ "name": "shop", "connection_limit": 5, "encoding": "SQL_ASCII" }),
    )]);
    expect(
        &scene,
        &["apply", "--yes", "--allow-unknown-effect"],
        1,
        "replace postgresql_database.this",
    );

    scene.declare(&[with_protection(shop(&limited), &json!(false))]);
    sql(&postgres, "ALTER DATABASE shop CONNECTION LIMIT 3");
    expect(
        &scene,
        &["drift"],
        0,
        "postgresql_database.this was changed outside of OpenTofu (connection_limit)",
    );
    expect(&scene, &["apply"], 0, "update postgresql_database.this");
    assert_eq!(
        (column(&postgres, "datconnlimit"), column(&postgres, "oid")),
        ("5".to_owned(), oid)
    );
    assert_eq!(postgres.query(&as_owner, "SELECT id FROM orders").as_deref(), Ok("7"));

    sql(&postgres, "DROP DATABASE shop WITH (FORCE)");
    expect(&scene, &["apply"], 2, "postgresql_database.this is lost");
    scene.declare(&[protected(limited.clone())]);
    let catalogue = scene
        .world
        .read("catalogue.yaml")
        .replace(r#""kind":"#, r#""updates":"keep-data","kind":"#);
    scene.world.write("catalogue.yaml", &catalogue);
    expect(
        &scene,
        &["apply", "--yes", "--allow-unknown-effect"],
        1,
        "it is protected, and was not found",
    );
    scene.declare(&[with_protection(shop(&limited), &json!(false))]);
    expect(&scene, &["apply", "--allow-missing"], 0, "whose missing parts will be empty");
    assert_ne!(column(&postgres, "oid"), "");

    assert_removal_leaves_nothing(&scene, &postgres);
    for file in [
        ".provisioner/provisioner.db",
        ".provisioner/provisioner.db-wal",
        "serve.log",
        ".counterpart/control.db",
    ] {
        let bytes = std::fs::read(scene.world.file(file)).unwrap_or_default();
        assert!(!String::from_utf8_lossy(&bytes).contains(DATABASE_PASSWORD), "{file}");
    }
}

#[test]
fn a_kill_during_apply_orphans_nothing() {
    let (Some(mut scene), Some(postgres)) = (Scene::new(), Postgres::start_with_tls()) else {
        return;
    };
    for entry in std::fs::read_dir(database_module()).unwrap().map(Result::unwrap) {
        if entry.path().is_file() {
            std::fs::copy(entry.path(), scene.world.file("module").join(entry.file_name()))
                .unwrap();
        }
    }
    scene
        .world
        .write("module/gate.tf", &GATE.replace("WORLD", scene.world.file("").to_str().unwrap()));
    scene.world.write("closed", "");
    serve(&mut scene, &postgres, Path::new("module"));
    scene.declare(&[shop(&json!({ "name": "shop" }))]);
    let mut command = scene.world.control(&["apply", "--poll-interval=20ms"]);
    let control = Program::start(command.stdout(Stdio::null()).stderr(Stdio::null()));
    eventually_blocking("the apply reaches the gate", || scene.world.file("reached").exists());
    let oid = column(&postgres, "oid");
    drop(control);
    scene.restart();
    std::fs::remove_file(scene.world.file("closed")).unwrap();

    // The operation that continues is refused if the interruption has tainted the gate, since no
    // plan has shown that.
    if scene.control(&["apply", "--yes"]).0 != 0 {
        expect(&scene, &["apply", "--yes"], 0, "");
    }
    assert!(!oid.is_empty() && column(&postgres, "oid") == oid);
    assert_contains(
        &scene.world.json(&["status"])[0]["outputs"].to_string(),
        r#""database":"shop""#,
    );
    assert_removal_leaves_nothing(&scene, &postgres);
}
