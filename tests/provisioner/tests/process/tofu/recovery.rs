//! An operator recovers from an interrupted apply by following the messages.

use std::fs;
use std::os::unix::fs::PermissionsExt;
use std::process::Command;

use counterpart_test_support::postgres::Postgres;
use counterpart_test_support::tofu::{database_module, database_variables};
use counterpart_test_support::tofu_kills::{KillableTofu, Victim, recommended_recovery};
use serde_json::{Map, json};

use super::scene::{APPLICATION, Scene, assert_contains, protected, resource};

const DATABASE: &str = "postgresql_database.this";
const MANUAL: &str = "Correcting an import";

/// Runs the command that a message recommends, with more arguments.
#[track_caller]
fn follow(scene: &Scene, message: &str, more: &[&str], succeeds: bool) -> String {
    let mut arguments = recommended_recovery(message);
    // `operate` adds this flag.
    let config = arguments.remove(1);
    assert!(config.starts_with("--config=/") && config.ends_with("/provisioner.toml"), "{config}");
    let (succeeded, text) = scene.operate(&[&arguments, more].concat());
    assert_eq!(succeeded, succeeds, "{text}");
    text
}

fn recover_database(victim: Victim) {
    let (Some(mut scene), Some(postgres)) = (Scene::new(), Postgres::start_with_tls()) else {
        return;
    };
    let tofu = KillableTofu::new(&scene.world.file(""), &scene.tofu.program);
    let program = tofu.program.display().to_string();
    scene.tofu.environment.push(("COUNTERPART_TOFU".to_owned(), program));
    let mut fixed = database_variables(&postgres, "shop");
    fixed.remove("name");
    scene.configure(&database_module(), "", &fixed);
    let oid =
        || postgres.query(&postgres.url(), "SELECT oid FROM pg_database WHERE datname = 'shop'");

    scene.declare(&[resource("shop", &json!({ "name": "shop" }))]);
    let mut failure = String::new();
    tofu.interrupt(&postgres, victim, || failure = scene.expect(&["apply"], 1, "OpenTofu failed"));
    assert_contains(&failure, "unrecorded resources may exist");
    let created = oid().unwrap();
    assert_ne!(created, "");

    scene.declare(&[]);
    scene.expect(&["apply", "--yes"], 1, DATABASE);
    scene.declare(&[resource("shop", &json!({ "name": "shop" }))]);
    let refusal = scene.expect(&["apply"], 1, "unrecorded.txt");
    assert_contains(&scene.world.read("serve.log"), "unrecorded resources block changes");

    let list = follow(&scene, &failure, &[], true);
    assert_contains(&list, &format!("{DATABASE}\tcreation started\n"));
    assert_contains(&follow(&scene, &refusal, &["--absent", "a.b"], false), "isn't listed");
    follow(&scene, &refusal, &["--import", DATABASE, "other"], false);

    let sql = |statement| postgres.query(&postgres.url(), statement).unwrap();
    sql("CREATE DATABASE shop_us");
    let mut imports = Vec::new();
    for (address, _) in list.lines().filter_map(|line| line.split_once('\t')) {
        imports.extend(["--import", address, if address == DATABASE { "shop_us" } else { "shop" }]);
    }
    let wrong = follow(&scene, &refusal, &imports, true);
    assert_contains(&wrong, &format!("imported `{DATABASE}` (type `postgresql_database`)"));
    assert!(wrong.contains("no unrecorded resources") && !wrong.contains("shop_us"), "{wrong}");

    // The plan shows the mistake.
    scene.expect(&["plan"], 0, "shop_us");
    assert_contains(&follow(&scene, &refusal, &["--absent", DATABASE], true), "undid the import");
    scene.expect(&["plan"], 0, &format!("create {DATABASE}"));
    follow(&scene, &refusal, &["--import", DATABASE, "shop_us"], true);
    follow(&scene, &refusal, &["--import", DATABASE, "shop"], true);

    scene.expect(&["apply"], 0, "");
    assert_eq!(oid().unwrap(), created);
    assert_contains(&follow(&scene, &refusal, &["--absent", DATABASE], false), MANUAL);
    scene.declare(&[]);
    scene.expect(&["apply", "--yes"], 0, &format!("delete {DATABASE}"));
    assert_eq!(oid().unwrap(), "");
    assert_eq!(sql("SELECT datname FROM pg_database WHERE datname LIKE 'shop%'"), "shop_us");
}

#[test]
fn a_database_is_recovered_after_tofu_is_killed() {
    recover_database(Victim::Tofu);
}

#[test]
fn a_database_is_recovered_after_its_provider_is_killed() {
    recover_database(Victim::Provider);
}

#[test]
fn the_manual_steps_correct_an_import_after_an_apply() {
    const MAIN: &str = "terraform_data.main";
    const STATE: &str = "copy/terraform.tfstate";
    const MODULE: &str = r#"
        variable "command" {}
        resource "terraform_data" "main" {
          input = var.command
          provisioner "local-exec" { command = var.command }
        }"#;
    for exists in [true, false] {
        let Some(mut scene) = Scene::new() else { return };
        scene.world.write("module/main.tf", MODULE);
        scene.configure("module".as_ref(), "", &Map::new());
        scene.declare(&[resource("one", &json!({ "command": "kill -s KILL $PPID" }))]);
        let failure = scene.expect(&["apply"], 1, "SIGKILL");
        follow(&scene, &failure, &["--import", MAIN, "wrong"], true);
        scene.declare(&[resource("one", &json!({ "command": "true" }))]);
        scene.expect(&["apply"], 0, "");
        assert_contains(&follow(&scene, &failure, &["--import", MAIN, "right"], false), MANUAL);

        fs::create_dir(scene.world.file("copy")).unwrap();
        scene.world.write("copy/main.tf", MODULE);
        let names =
            ["--type=module", "--application", APPLICATION, "--environment=test", "--id=one"];
        let operate = |arguments: &[&str]| scene.operate(&[arguments, &names].concat()).1;
        let tofu = |arguments: &[&str]| {
            let mut command = Command::new(&scene.tofu.program);
            let output = command.args(arguments).current_dir(scene.world.file("copy")).output();
            assert!(output.as_ref().unwrap().status.success(), "{output:?}");
        };
        let variables = "--variables-file=copy/terraform.tfvars.json";
        assert_contains(&operate(&["export-state", STATE, "--release", variables]), "exported");
        tofu(&["init"]);
        tofu(&["state", "rm", MAIN]);
        assert_contains(&operate(&["import-state", STATE]), "with `tofu import` first");
        if exists {
            tofu(&["import", MAIN, "right"]);
            assert_contains(&operate(&["import-state", STATE]), "imported 1");
        }
        scene.expect(&["apply", "--yes"], 0, "");

        operate(&["export-state", "after.tfstate"]);
        let text = scene.world.read("after.tfstate");
        assert!(text.contains("\"main\"") && !text.contains("wrong"), "{text}");
        assert_eq!(text.contains("right"), exists, "{text}");
    }
}

#[test]
fn an_import_block_does_not_hand_an_object_to_the_next_resource() {
    const MODULE: &str = r#"
        resource "terraform_data" "main" {}
        import {
          to = terraform_data.main
          id = "shop"
        }"#;
    let Some(mut scene) = Scene::new() else { return };
    scene.world.write("module/main.tf", MODULE);
    scene.configure("module".as_ref(), "", &Map::new());
    scene.declare(&[protected("shop", &json!({}))]);
    scene.expect(&["apply"], 0, "import terraform_data.main");

    scene.declare(&[protected("shop", &json!({})), resource("scratch", &json!({}))]);
    let owner = format!("`test/shop` (type `module`, application {APPLICATION}) already manages");
    let refusal = scene.expect(&["apply", "--yes"], 1, &owner);
    assert_contains(&scene.change("/apply", "created", &json!({})).unwrap_err(), &owner);

    assert_contains(&refusal, "if you're moving the object, apply again once the other resource");

    // The same ID can be another object.
    assert_contains(&follow(&scene, &refusal, &[], true), "next apply of `test/scratch`");
    scene.expect(&["apply"], 0, "import terraform_data.main");
}

#[test]
fn recovery_only_imports_another_resources_id_if_it_is_allowed() {
    const MODULE: &str = r#"
        variable "command" {}
        resource "terraform_data" "main" {
          provisioner "local-exec" { command = var.command }
        }
        output "id" { value = terraform_data.main.id }"#;
    let Some(mut scene) = Scene::new() else { return };
    scene.world.write("module/main.tf", MODULE);
    scene.configure("module".as_ref(), "", &Map::new());
    let owner = scene.change("/apply", "created", &json!({ "command": "true" })).unwrap();
    let import = ["--import", "terraform_data.main", owner["outputs"]["id"].as_str().unwrap()];

    scene.declare(&[resource("two", &json!({ "command": "kill -s KILL $PPID" }))]);
    scene.expect(&["apply"], 1, "SIGKILL");
    let refusal = scene.expect(&["plan"], 1, "unrecorded.txt");
    assert_contains(&follow(&scene, &refusal, &import, false), "`test/one`");
    assert_contains(&follow(&scene, &refusal, &[], true), "terraform_data.main\t");

    // An import also corrects a mistaken `--absent`.
    follow(&scene, &refusal, &["--absent", import[1]], true);
    let allowed = [&import[..], &["--allow-duplicate-id", import[1]]].concat();
    assert_contains(&follow(&scene, &refusal, &allowed, true), "no unrecorded resources");
}

#[test]
fn contradictions_and_incomplete_exports_get_warnings_and_a_release_keeps_the_evidence() {
    const FIRST: &str = "terraform_data.first";
    const SECOND: &str = "terraform_data.second";
    const MODULE: &str = r#"
        resource "terraform_data" "first" {}
        resource "terraform_data" "second" {
          input = terraform_data.first.id
          provisioner "local-exec" { command = "sleep 0.2; kill -s KILL $PPID" }
        }"#;
    let Some(mut scene) = Scene::new() else { return };
    scene.world.write("module/main.tf", MODULE);
    scene.configure("module".as_ref(), "", &Map::new());
    scene.declare(&[resource("one", &json!({}))]);
    let failure = scene.expect(&["apply"], 1, "SIGKILL");
    let names = ["--type=module", "--application", APPLICATION, "--environment=test", "--id=one"];
    let export = |more: &[&str]| scene.operate(&[&["export-state"], more, &names].concat());
    assert_contains(&export(&["early"]).1, SECOND);

    let absent = follow(&scene, &failure, &["--absent", FIRST], true);
    assert_contains(&absent, &format!("warning: `{FIRST}` was declared absent"));
    let wrong = follow(&scene, &failure, &["--import", FIRST, "theirs"], true);
    assert_contains(&wrong, &format!("warning: the object imported as `{FIRST}`"));

    let warning = format!("may have created: {SECOND};");
    let (succeeded, kept) = export(&["kept"]);
    assert!(succeeded && kept.contains(&warning), "{kept}");
    assert!(!scene.world.file("kept.unrecorded.txt").exists());

    // The log from an earlier export may be the only record of other resources.
    scene.world.write("taken.killed-apply.log", "earlier");
    let (succeeded, refusal) = export(&["taken", "--release"]);
    assert!(!succeeded && refusal.contains("`taken.killed-apply.log` already exists"), "{refusal}");
    assert_eq!(scene.world.read("taken.killed-apply.log"), "earlier");
    assert_contains(&follow(&scene, &kept, &[], true), &format!("{SECOND}\t"));

    let (succeeded, released) = export(&["out", "--release"]);
    assert!(succeeded && released.contains(&warning), "{released}");
    assert!(!released.contains(" recover "), "{released}");
    for (name, content) in [("out.unrecorded.txt", SECOND), ("out.killed-apply.log", "id_value")] {
        assert_contains(&released, name);
        assert_contains(&scene.world.read(name), content);
        let mode = fs::metadata(scene.world.file(name)).unwrap().permissions().mode();
        assert_eq!(mode & 0o777, 0o600);
    }
}
