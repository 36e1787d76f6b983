//! A saved plan applies what was reviewed, or is refused.

use std::fs::File;
use std::io::{Read, Write};
use std::path::Path;

use counterpart_test_support::components::soak_tests;
use nix::pty::openpty;
use serde_json::{Map, Value, json};

use super::scene::{NOTE, Scene, assert_contains};

const SAVE: &[&str] = &["plan", "--out", "next.plan"];
const APPLY_SAVED: &[&str] = &["apply", "next.plan"];

fn note(id: &str, text: &str) -> Value {
    json!({ "id": id, "kind": "managed-resource", "type": "module", "settings": { "note": text } })
}

fn edit(scene: &Scene, suffix: &str) {
    let module = NOTE.replace("= var.note", &format!("= \"${{var.note}} {suffix}\""));
    scene.world.write("module/main.tf", &module);
}

fn declare_output_name(scene: &Scene) {
    let catalogue = scene.world.read("catalogue.yaml");
    let with_name = catalogue.replace(r#""password":"#, r#""name":{"type":"string"},"password":"#);
    scene.world.write("catalogue.yaml", &with_name);
}

#[test]
fn a_plan_holds_until_the_module_is_edited() {
    let Some(scene) = Scene::with_note() else { return };
    scene.declare(&[note("one", "a")]);
    for (size, change) in [("10", "create"), ("20", "update")] {
        edit(&scene, size);
        scene.expect(SAVE, 0, change);
        edit(&scene, "0");
        scene.expect(APPLY_SAVED, 2, "module)`, its inputs have changed (configuration, values)");
        edit(&scene, size);
        scene.expect(APPLY_SAVED, 0, change);
    }

    // Earlier releases wrote the same file without these two properties.
    edit(&scene, "30");
    scene.expect(SAVE, 0, "update");
    let mut plan: Value = serde_json::from_str(&scene.world.read("next.plan")).unwrap();
    plan["basis"].as_object_mut().unwrap().remove("fingerprints").unwrap();
    plan["scope"].as_object_mut().unwrap().remove("is_saved").unwrap();
    scene.world.write("next.plan", &plan.to_string());
    scene.expect(APPLY_SAVED, 0, "update");
}

#[test]
fn a_changed_script_is_noticed() {
    let Some(scene) = Scene::with_note() else { return };
    let ran = scene.world.file("ran");
    let module = r#"
        resource "terraform_data" "migrate" {
          provisioner "local-exec" { command = "sh migrate.sh" }
        }
    "#;
    scene.world.write("module/more.tf", module);
    scene.world.write("module/migrate.sh", "true");
    scene.declare(&[note("one", "a")]);
    scene.expect(SAVE, 0, "create");

    scene.world.write("module/migrate.sh", &format!("touch '{}'", ran.display()));
    scene.expect(APPLY_SAVED, 2, "its inputs have changed (configuration)");
    assert!(!ran.exists());
}

#[test]
fn an_edit_while_the_plan_is_applied_stops_the_changes_that_wait() {
    let Some(scene) = Scene::with_note() else { return };
    declare_output_name(&scene);
    let editor = format!(
        "resource \"terraform_data\" \"editor\" {{\n\
         provisioner \"local-exec\" {{ command = \"echo '#' ${{var.name}} >'{}'\" }}\n}}\n",
        scene.world.file("module/edited.tf").display()
    );
    scene.world.write("module/editor.tf", &editor);
    scene.declare(&[note("one", "a"), note("two", "${{ one.name }}")]);
    scene.expect(SAVE, 0, "not known yet");
    scene.expect(APPLY_SAVED, 1, "stale: its inputs have changed (configuration)");

    // Without an edit, a change that waits is made.
    scene.world.write("module/editor.tf", "");
    scene.declare(&[note("one", "b"), note("two", "${{ one.name }}")]);
    scene.expect(SAVE, 0, "not known yet");
    scene.expect(APPLY_SAVED, 0, "");
}

#[test]
fn a_plan_does_not_become_stale_by_its_own_changes() {
    let Some(mut scene) = Scene::with_note() else { return };
    // The called module writes into its own folder, and the provisioner into that of the root.
    let builder = r#"
        resource "terraform_data" "build" {
          provisioner "local-exec" { command = "echo built >>${path.module}/built.txt" }
        }
    "#;
    let outside = tempfile::tempdir().unwrap();
    std::fs::write(outside.path().join("main.tf"), builder).unwrap();
    let call = format!("module \"builder\" {{ source = \"{}\" }}", outside.path().display());
    scene.world.write("main.tf", &(call + NOTE));
    scene.configure(Path::new("."), "name_variable = 'name'", &Map::new());
    declare_output_name(&scene);

    scene.declare(&[note("one", "a"), note("two", "${{ one.name }}")]);
    scene.expect(SAVE, 0, "2 to create");
    scene.expect(APPLY_SAVED, 0, "");
    let built = std::fs::read_to_string(outside.path().join("built.txt")).unwrap();
    assert_eq!(built, "built\nbuilt\n");
}

#[test]
fn an_edit_while_the_question_waits_is_refused() {
    let Some(scene) = Scene::with_note() else { return };
    let declare = |disk: &str| {
        let mut resource = note("one", "a");
        resource["settings"]["disk"] = json!(disk);
        scene.declare(&[resource]);
    };
    edit(&scene, "10");
    declare("small");
    scene.expect(&["apply"], 0, "");
    declare("large");

    let refusal = "its inputs have changed (configuration, values); nothing was changed";
    for (size, code, part) in [("0", 2, refusal), ("10", 0, "succeeded")] {
        edit(&scene, "10");
        let terminal = openpty(None, None).unwrap();
        let mut command = scene.world.control(&["apply", "--poll-interval=20ms"]);
        command.stdin(terminal.slave.try_clone().unwrap());
        command.stdout(terminal.slave.try_clone().unwrap());
        let mut control = command.stderr(terminal.slave).spawn().unwrap();
        drop(command);

        let mut screen = File::from(terminal.master);
        let mut shown = Vec::new();
        while !shown.ends_with(b"[y/N] ") {
            let mut byte = [0];
            screen.read_exact(&mut byte).unwrap();
            shown.extend(byte);
        }
        edit(&scene, size);
        screen.write_all(b"yes\n").unwrap();

        // Reading fails when the program has ended.
        _ = screen.read_to_end(&mut shown);
        assert_contains(&String::from_utf8_lossy(&shown), part);
        assert_eq!(control.wait().unwrap().code(), Some(code));
    }
}

#[test]
fn each_action_is_bound_to_its_fingerprint() {
    let Some(mut scene) = Scene::with_note() else { return };
    let settings = json!({ "note": "a" });
    for action in ["created", "updated"] {
        edit(&scene, action);
        let planned = scene.change("/plan", action, &settings).unwrap();
        scene.fingerprint = planned["outputs"]["x-fingerprint"].as_str().map(str::to_owned);
        edit(&scene, "unreviewed");
        let refusal = scene.change("/apply", action, &settings).unwrap_err();
        assert_contains(&refusal, "stale: its inputs have changed (configuration");

        edit(&scene, action);
        scene.restart();
        scene.change("/apply", action, &settings).unwrap();
    }

    // A removal uses the module as it was applied, so only another apply makes its plan stale.
    let refusal = scene.change("/apply", "removed", &Value::Null).unwrap_err();
    assert_contains(&refusal, "stale: its inputs have changed");
    let planned = scene.change("/plan", "removed", &Value::Null).unwrap();
    scene.fingerprint = planned["outputs"]["x-fingerprint"].as_str().map(str::to_owned);
    edit(&scene, "unreviewed");
    scene.change("/apply", "removed", &Value::Null).unwrap();
    assert_eq!(scene.inspect(&settings)["state"], "absent");
}

#[test]
fn the_limits_of_a_saved_plan_are_explained() {
    if !soak_tests() {
        return;
    }
    let Some(scene) = Scene::with_note() else { return };
    let module = r#"
        data "local_file" "random" { filename = "/proc/sys/kernel/random/uuid" }
        resource "terraform_data" "a" { input = data.local_file.random.content }
        resource "terraform_data" "b" { input = md5(path.cwd) }
    "#;
    scene.world.write("module/more.tf", module);
    scene.declare(&[note("one", "a")]);
    scene.expect(SAVE, 0, "warning: a saved plan cannot compare terraform_data.b.input");
    scene.expect(APPLY_SAVED, 2, "`apply --yes` without a saved plan");
    scene.expect(&["apply", "--yes"], 0, "");
}
