//! A state comes in from plain OpenTofu, and goes back.

use std::path::Path;
use std::process::Command;

use counterpart_test_support::components::soak_tests;
use counterpart_test_support::postgres::Postgres;
use counterpart_test_support::tofu::{database_module, database_variables};
use serde_json::{Map, json};

use super::scene::{APPLICATION, Scene, assert_contains, protected, resource};

const OLD_STATE: &str = "module/terraform.tfstate";

/// Runs OpenTofu in the module's folder, as a team does without Counterpart.
#[track_caller]
fn plain_tofu(scene: &Scene, arguments: &[&str]) {
    let mut command = Command::new(&scene.tofu.program);
    command.args(arguments).envs(scene.tofu.environment.clone());
    let output = command.current_dir(scene.world.file("module")).output().unwrap();
    let text = String::from_utf8([output.stdout, output.stderr].concat()).unwrap();
    assert!(output.status.success(), "{arguments:?}: {text}");
}

#[track_caller]
fn transfer(scene: &Scene, id: &str, arguments: &[&str], is_success: bool, part: &str) {
    let names = ["--type=module", "--application", APPLICATION, "--environment=test", "--id", id];
    let (actual, text) = scene.operate(&[arguments, &names].concat());
    assert!(actual == is_success && text.contains(part), "{arguments:?}: {text}");
}

#[test]
fn a_database_is_taken_in_changed_and_given_back() {
    if !soak_tests() {
        return;
    }
    let (Some(mut scene), Some(postgres)) = (Scene::new(), Postgres::start_with_tls()) else {
        return;
    };
    for entry in std::fs::read_dir(database_module()).unwrap().map(Result::unwrap) {
        if entry.path().is_file() {
            let copy = scene.world.file("module").join(entry.file_name());
            std::fs::copy(entry.path(), copy).unwrap();
        }
    }
    let mut variables = database_variables(&postgres, "shop");
    scene.world.write("before.json", &json!(variables).to_string());
    plain_tofu(&scene, &["init"]);
    plain_tofu(&scene, &["apply", "-auto-approve", "-var-file=../before.json"]);
    let databases = |columns: &str| {
        let sql = format!("SELECT {columns} FROM pg_database WHERE datname LIKE 'shop%'");
        postgres.query(&postgres.url(), &sql).unwrap()
    };
    let before = databases("oid, datname");

    variables.remove("name");
    scene.configure(Path::new("module"), "name_variable = 'name'", &variables);
    transfer(&scene, "shop", &["import-state", OLD_STATE], false, "with `--name`");
    let import = ["import-state", OLD_STATE, "--name=shop"];
    transfer(&scene, "shop", &import, true, "imported 2 OpenTofu resource(s)");
    transfer(&scene, "other", &import, false, "already in use");
    std::fs::remove_file(scene.world.file(OLD_STATE)).unwrap();

    scene.declare(&[protected("shop", &json!({ "connection_limit": 5 }))]);
    let text = scene.expect(&["apply", "--take-over", "--yes"], 0, "connection_limit");
    assert_contains(&text, "Plan: 0 to add, 1 to change, 0 to destroy.");
    assert_eq!(databases("datconnlimit"), "5");

    scene.expect(&["forget", "test/shop", "--yes"], 0, "");
    let export = |file| ["export-state", OLD_STATE, "--release", "--variables-file", file];
    transfer(&scene, "shop", &export("before.json"), false, "`before.json` already exists");
    transfer(&scene, "shop", &export("after.json"), true, "no longer manages");
    plain_tofu(&scene, &["plan", "-detailed-exitcode", "-var-file=../after.json"]);
    assert_eq!(databases("oid, datname"), before);
    assert_eq!(scene.world.count(".provisioner/provisioner.db.modules/module"), 0);
}

#[test]
fn an_existing_state_is_not_passed_over_silently() {
    let Some(mut scene) = Scene::new() else { return };
    let file = scene.world.file("page");
    let module = format!("resource \"local_file\" \"a\" {{\nfilename = {file:?}\ncontent = 1\n}}");
    scene.world.write("module/main.tf", &module);
    plain_tofu(&scene, &["init"]);
    plain_tofu(&scene, &["apply", "-auto-approve"]);
    scene.configure(Path::new("module"), "", &Map::new());
    scene.declare(&[resource("one", &json!({}))]);
    scene.expect(&["plan"], 1, "`terraform.tfstate` would be created a second time");

    transfer(&scene, "one", &["export-state", "out"], false, "has no state");
    transfer(&scene, "one", &["import-state", "catalogue.yaml"], false, "is no state");
    transfer(&scene, "one", &["import-state", OLD_STATE], true, "imported");
    let mut other: serde_json::Value = serde_json::from_str(&scene.world.read(OLD_STATE)).unwrap();
    other["lineage"] = "other".into();
    scene.world.write("other.tfstate", &other.to_string());
    transfer(&scene, "one", &["import-state", "other.tfstate"], false, "already has a state");

    // As if the provisioner used another server than plain OpenTofu did.
    std::fs::remove_file(&file).unwrap();
    scene.declare(&[protected("one", &json!({}))]);
    scene.expect(&["apply", "--take-over", "--yes"], 1, "it is protected, and was not found");

    let export = |file| ["export-state", "out", "--release", "--variables-file", file];
    transfer(&scene, "one", &export("missing/out.json"), false, "No such file");
    transfer(&scene, "one", &export("out.json"), true, "no longer manages");
    assert_eq!(scene.world.read("out").trim(), scene.world.read(OLD_STATE).trim());
}
