//! A saved plan applies what was reviewed, or is refused.

use serde_json::{Value, json};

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

#[track_caller]
fn expect(scene: &Scene, arguments: &[&str], code: i32, part: &str) {
    let (actual, text) = scene.control(arguments);
    assert!(actual == code && text.contains(part), "{arguments:?} ended with {actual}: {text}");
}

#[test]
fn a_plan_holds_until_the_module_is_edited() {
    let Some(scene) = Scene::with_note() else { return };
    scene.declare(&[note("one", "a")]);
    for (size, change) in [("10", "create"), ("20", "update")] {
        edit(&scene, size);
        expect(&scene, SAVE, 0, change);
        edit(&scene, "0");
        expect(&scene, APPLY_SAVED, 2, "the saved plan is stale: for `test/one");
        edit(&scene, size);
        expect(&scene, APPLY_SAVED, 0, change);
    }

    // Earlier releases wrote the same file without these two properties.
    edit(&scene, "30");
    expect(&scene, SAVE, 0, "update");
    let mut plan: Value = serde_json::from_str(&scene.world.read("next.plan")).unwrap();
    plan["basis"].as_object_mut().unwrap().remove("fingerprints").unwrap();
    plan["scope"].as_object_mut().unwrap().remove("is_saved").unwrap();
    scene.world.write("next.plan", &plan.to_string());
    expect(&scene, APPLY_SAVED, 0, "update");
}

#[test]
fn an_edit_while_the_plan_is_applied_stops_the_changes_that_wait() {
    let Some(scene) = Scene::with_note() else { return };
    let catalogue = scene.world.read("catalogue.yaml");
    let with_name = catalogue.replace(r#""password":"#, r#""name":{"type":"string"},"password":"#);
    scene.world.write("catalogue.yaml", &with_name);
    let editor = format!(
        "resource \"terraform_data\" \"editor\" {{\n\
         provisioner \"local-exec\" {{ command = \"echo ${{var.name}} >'{}'\" }}\n}}\n",
        scene.world.file("module/template").display()
    );
    scene.world.write("module/editor.tf", &editor);
    scene.declare(&[note("one", "a"), note("two", "${{ one.name }}")]);
    expect(&scene, SAVE, 0, "not known yet");
    expect(&scene, APPLY_SAVED, 1, "the saved plan is stale: the module");

    // Without an edit, a change that waits is made.
    scene.world.write("module/editor.tf", "");
    scene.declare(&[note("one", "b"), note("two", "${{ one.name }}")]);
    expect(&scene, SAVE, 0, "not known yet");
    expect(&scene, APPLY_SAVED, 0, "");
}

#[test]
fn each_action_is_bound_to_its_fingerprint() {
    let Some(mut scene) = Scene::with_note() else { return };
    let settings = json!({ "note": "a" });
    for (action, settings) in
        [("created", &settings), ("updated", &settings), ("removed", &Value::Null)]
    {
        edit(&scene, action);
        let planned = scene.change("/plan", action, settings).unwrap();
        scene.fingerprint = planned["outputs"]["x-fingerprint"].as_str().map(str::to_owned);
        edit(&scene, "unreviewed");
        let refusal = scene.change("/apply", action, settings).unwrap_err();
        assert_contains(&refusal, "the saved plan is stale");

        edit(&scene, action);
        scene.restart();
        scene.change("/apply", action, settings).unwrap();
    }
    assert_eq!(scene.inspect(&settings)["state"], "absent");
}
