//! Language features that change how OpenTofu loads a module or ends a run.

use std::fs::{self, Permissions};
use std::os::unix::fs::PermissionsExt;
use std::path::Path;

use counterpart_test_support::components::soak_tests;
use counterpart_test_support::tofu::{NEEDS_VALUES, SIMULATE_RETENTION, has_retention};
use serde_json::{Map, Value, json};

use super::scene::{NOTE, Scene, assert_contains, resource};

const SAVE: &[&str] = &["plan", "--out", "next.plan"];
const APPLY_SAVED: &[&str] = &["apply", "next.plan"];
const APPLY: &[&str] = &["apply", "--yes"];

fn serve_module_that_needs_values() -> Option<Scene> {
    let mut scene = Scene::new()?;
    fs::create_dir(scene.world.file("module/small")).unwrap();
    scene.world.write("module/small/main.tf", r#"resource "terraform_data" "disk" {}"#);
    scene.world.write("module/main.tf", NEEDS_VALUES);
    scene.configure(Path::new("module"), "", &Map::new());
    let catalog = scene.world.read("catalogue.yaml");
    scene.world.write(
        "catalogue.yaml",
        &catalog.replace(r#""password":"#, r#""size":{"type":"string"},"password":"#),
    );
    Some(scene)
}

fn sized(id: &str, region: &str, size: &str) -> Value {
    resource(id, &json!({ "regions": [region], "size": size, "motto": "hunter2" }))
}

#[test]
fn a_module_can_need_variables_while_it_loads() {
    let Some(scene) = serve_module_that_needs_values() else { return };
    scene.declare(&[sized("one", "europe", "small"), sized("two", "africa", "${{ one.size }}")]);
    let printed = scene.expect(APPLY, 0, "europe");
    assert!(!printed.contains("hunter2") && !printed.contains("africa"), "{printed}");

    scene.declare(&[]);
    scene.expect(APPLY, 0, "delete module.child.terraform_data.disk");
}

#[test]
fn a_saved_plan_stops_at_a_module_that_could_not_be_loaded() {
    if !soak_tests() {
        return;
    }
    let Some(scene) = serve_module_that_needs_values() else { return };
    scene.declare(&[sized("one", "europe", "small"), sized("two", "africa", "${{ one.size }}")]);
    scene.expect(SAVE, 0, "a saved plan will stop");
    scene.expect(APPLY_SAVED, 1, "stale");
    scene.expect(SAVE, 0, "two");
    scene.expect(APPLY_SAVED, 0, "two");
}

#[test]
fn a_removal_succeeds_and_names_the_resources_that_it_keeps() {
    let Some(mut scene) = Scene::with_note() else { return };
    if has_retention(&scene.tofu.program) {
        let kept = NOTE.replace("= var.disk", "= var.disk\nlifecycle { destroy = false }");
        scene.world.write("module/main.tf", &kept);
    } else {
        let tofu = scene.tofu.program.display();
        let script = format!("#!/bin/sh\ntofu='{tofu}'{SIMULATE_RETENTION}exec \"$tofu\" \"$@\"\n");
        let wrapper = scene.world.file("wrapped-tofu");
        fs::write(&wrapper, script).unwrap();
        fs::set_permissions(&wrapper, Permissions::from_mode(0o700)).unwrap();
        scene.restart_with(scene.serve().env("COUNTERPART_TOFU", wrapper));
    }
    scene.declare(&[resource("one", &json!({ "note": "a" }))]);
    scene.expect(APPLY, 0, "create");

    scene.declare(&[]);
    let printed = scene.expect(SAVE, 0, "forget terraform_data.note; only the forgotten");
    assert_contains(&printed, "delete its data except for the forgotten parts");
    scene.expect(APPLY_SAVED, 0, "remove");
}
