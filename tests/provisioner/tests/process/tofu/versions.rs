//! New versions of a module, of the operator's values, and of what the module calls.

use std::os::unix::fs::PermissionsExt;
use std::path::Path;

use counterpart_test_support::components::soak_tests;
use serde_json::{Map, Value, json};

use super::scene::{NOTE, Scene, assert_contains, protected, resource};

fn fixed(name: &str, value: &str) -> Map<String, Value> {
    Map::from_iter([(name.to_owned(), value.into())])
}

#[test]
fn other_variables_upset_neither_an_inspection_nor_a_removal() {
    let Some(scene) = Scene::with_note() else { return };
    scene.declare(&[protected("one", &json!({ "note": "a" }))]);
    scene.expect(&["apply"], 0, "");

    let renamed = NOTE.replace(r#"variable "note""#, r#"variable "text""#);
    scene.world.write("module/main.tf", &renamed.replace("var.note", "var.text"));
    scene.declare(&[protected("one", &json!({ "text": "a" }))]);
    let text = scene.expect(&["apply"], 0, "needs no change");
    assert_contains(&text, "drift: the module has changed");

    scene.world.write("module/more.tf", r#"variable "required" {}"#);
    assert_eq!(scene.inspect(&json!({}))["state"], "present");
    scene.change("/plan", "removed", &Value::Null).unwrap();
    scene.change("/apply", "removed", &Value::Null).unwrap();
    assert_eq!(scene.inspect(&json!({}))["state"], "absent");
}

#[test]
fn an_edit_repairs_an_applied_module_that_no_longer_works() {
    if !soak_tests() {
        return;
    }
    let Some(scene) = Scene::with_note() else { return };
    scene.world.write("input", "a");
    let reader = format!("output \"read\" {{ value = file({:?}) }}", scene.world.file("input"));
    scene.world.write("module/more.tf", &reader);
    scene.change("/apply", "created", &json!({ "note": "a" })).unwrap();

    std::fs::remove_file(scene.world.file("input")).unwrap();
    scene.world.write("module/more.tf", "");
    let damage = scene.inspect(&json!({}))["spec"]["x-damage"].take();
    assert_eq!(damage, "the output `read` is out of date");
    scene.change("/apply", "removed", &Value::Null).unwrap();
}

#[test]
fn outputs_that_are_out_of_date_are_drift_and_ephemeral_values_are_not_kept() {
    let Some(mut scene) = Scene::new() else { return };
    let module = r#"
        variable "host" {}
        variable "token" { ephemeral = true }
        output "host" { value = var.host }
        output "time" { value = timestamp() }
    "#;
    scene.world.write("module/main.tf", module);
    let serve = |scene: &mut Scene, host: &str| {
        let mut values = fixed("host", host);
        values.extend(fixed("token", "hunter3"));
        scene.configure(Path::new("module"), "", &values);
    };
    serve(&mut scene, "old");
    scene.declare(&[resource("one", &json!({}))]);
    scene.expect(&["apply"], 0, "");

    serve(&mut scene, "new");
    scene.expect(&["apply"], 0, "drift: the output `host` is out of date\n");
    assert_eq!(scene.world.json(&["status"])[0]["outputs"]["host"], "new");
    scene.expect(&["drift", "--exit-code"], 0, "");
    let applied = scene.instance().join("tofu/applied.tfvars.json");
    assert_eq!(std::fs::read_to_string(applied).unwrap(), r#"{"host":"new"}"#);
}

#[test]
fn all_resources_use_one_commit_until_it_is_renewed() {
    let Some(scene) = Scene::with_note() else { return };
    let commit = |value: &str| scene.commit(&format!("output \"value\" {{ value = {value:?} }}"));
    let call = commit("first");
    scene.world.write("module/more.tf", &(call + r#"output "v" { value = module.called.value }"#));
    let values = || {
        let status = scene.world.json(&["status"]);
        [0, 1].map(|index| status[index]["outputs"]["v"].clone())
    };
    let entries = ["one", "two"].map(|id| resource(id, &json!({ "note": "a" })));
    scene.declare(&entries[..1]);
    scene.expect(&["apply"], 0, "");

    commit("second");
    scene.declare(&entries);
    scene.expect(&["apply"], 0, "1 to create, 0 to update");
    assert_eq!(values(), ["first", "first"]);

    let (is_success, text) = scene.operate(&["upgrade-modules"]);
    assert!(is_success && text.contains("module.called: "), "{text}");
    scene.expect(&["apply"], 0, r#""first" -> "second""#);
    assert_eq!(values(), ["second", "second"]);
}

#[test]
fn a_resource_without_a_snapshot_uses_the_present_module() {
    let Some(mut scene) = Scene::with_note() else { return };
    let settings = json!({ "note": "a" });
    scene.change("/apply", "created", &settings).unwrap();
    // What the release before the snapshots has left.
    std::fs::remove_file(scene.instance().join("tofu/applied.json")).unwrap();
    std::fs::remove_file(scene.world.file("module-states/module/pins.json")).unwrap();
    scene.restart();

    scene.world.write("module/main.tf", &NOTE.replace("= var.note", "= 1"));
    let damage = scene.inspect(&settings)["spec"]["x-damage"].take();
    assert_eq!(damage, "OpenTofu has yet to update terraform_data.note (input)");
    scene.change("/apply", "removed", &Value::Null).unwrap();
    assert!(!scene.world.file("module-states/module/pins.json").exists());
}

#[test]
fn the_time_for_an_inspection_has_a_setting() {
    let Some(mut scene) = Scene::with_note() else { return };
    scene.declare(&[resource("one", &json!({ "note": "a" }))]);
    scene.expect(&["apply"], 0, "");

    // This OpenTofu only ends when it is interrupted, or when the test has ended.
    let script = scene.world.file("waiting-tofu");
    scene.world.write("waiting-tofu", "#!/bin/sh\nwhile [ -e \"$0\" ]; do sleep 0.05; done\n");
    std::fs::set_permissions(&script, std::fs::Permissions::from_mode(0o755)).unwrap();
    scene.tofu.environment.push(("COUNTERPART_TOFU".to_owned(), script.display().to_string()));
    let limit = ("COUNTERPART_MODULE_INSPECTION_LIMIT".to_owned(), "50ms".to_owned());
    scene.tofu.environment.push(limit);
    scene.restart();
    scene.expect(&["drift"], 1, "did not find out in time; its limit is 50ms");
}

#[test]
fn an_edit_without_changes_is_drift_only_if_a_removal_depends_on_it() {
    let Some(scene) = Scene::with_note() else { return };
    let settings = json!({ "note": "a" });
    let damage = || scene.inspect(&settings)["spec"]["x-damage"].take();
    scene.change("/apply", "created", &settings).unwrap();
    scene.world.write("module/README.md", "new");
    assert_eq!(damage(), Value::Null);

    let lifecycle = "lifecycle { prevent_destroy = true }\ntriggers_replace";
    scene.world.write("module/main.tf", &NOTE.replace("triggers_replace", lifecycle));
    assert_eq!(damage(), "the module has changed since the last apply");
    scene.change("/apply", "updated", &settings).unwrap();
    assert_eq!(damage(), Value::Null);
    let refusal = scene.change("/apply", "removed", &Value::Null).unwrap_err();
    assert_contains(&refusal, "prevent_destroy");

    scene.world.write("module/main.tf", NOTE);
    let refusal = scene.change("/apply", "removed", &Value::Null).unwrap_err();
    assert_contains(&refusal, "declare the resource again");
}

#[test]
fn a_new_protection_stops_a_removal_before_it_is_applied() {
    let Some(scene) = Scene::with_note() else { return };
    scene.change("/apply", "created", &json!({ "note": "a" })).unwrap();

    let lifecycle = "lifecycle { prevent_destroy = true }\ntriggers_replace";
    scene.world.write("module/main.tf", &NOTE.replace("triggers_replace", lifecycle));
    for path in ["/plan", "/apply"] {
        let refusal = scene.change(path, "removed", &Value::Null).unwrap_err();
        assert_contains(&refusal, "the module has a new `prevent_destroy`");
        assert_contains(&refusal, "cannot be destroyed");
    }

    // This one protects nothing that exists.
    let unborn = "resource terraform_data unborn {\nlifecycle { prevent_destroy = true }\n}";
    scene.world.write("module/main.tf", &format!("{NOTE}{unborn}"));
    scene.change("/apply", "removed", &Value::Null).unwrap();
    assert_eq!(scene.inspect(&json!({}))["state"], "absent");
}

#[test]
fn a_protection_outlasts_a_broken_snapshot_until_the_edit_is_applied() {
    if !soak_tests() {
        return;
    }
    let Some(scene) = Scene::with_note() else { return };
    let settings = json!({ "note": "a" });
    let other = scene.world.file("other.tfstate");
    scene.world.write("other.tfstate", r#"{ "version": 4, "serial": 1, "lineage": "a" }"#);
    let reader = format!(
        "data terraform_remote_state other {{\nbackend = \"local\"\nconfig = {{ path = {} }}\n}}",
        json!(other)
    );
    let lifecycle = "lifecycle { prevent_destroy = true }\ntriggers_replace";
    scene.world.write("module/main.tf", &(NOTE.replace("triggers_replace", lifecycle) + &reader));
    scene.change("/apply", "created", &settings).unwrap();

    std::fs::remove_file(other).unwrap();
    scene.world.write("module/main.tf", NOTE);
    let refusal = scene.change("/apply", "removed", &Value::Null).unwrap_err();
    assert_contains(&refusal, "declare the resource again");
    let damage = scene.inspect(&settings)["spec"]["x-damage"].take();
    assert_eq!(damage, "the module has changed since the last apply");
    scene.change("/apply", "updated", &settings).unwrap();
    scene.change("/apply", "removed", &Value::Null).unwrap();
}

#[test]
fn a_removal_uses_the_applied_mode_of_a_script() {
    if !soak_tests() {
        return;
    }
    let Some(scene) = Scene::with_note() else { return };
    let settings = json!({ "note": "a" });
    let set_mode = |mode| {
        let script = scene.world.file("module/bye.sh");
        std::fs::set_permissions(script, std::fs::Permissions::from_mode(mode)).unwrap();
    };
    let command = "provisioner local-exec {\nwhen = destroy\ncommand = \"./bye.sh\"\n}";
    scene.world.write("module/more.tf", &format!("resource terraform_data db {{\n{command}\n}}"));
    scene.world.write("module/bye.sh", "#!/bin/sh\n");
    set_mode(0o755);
    scene.change("/apply", "created", &settings).unwrap();

    set_mode(0o644);
    let damage = scene.inspect(&settings)["spec"]["x-damage"].take();
    assert_eq!(damage, "the module has changed since the last apply");
    scene.change("/apply", "removed", &Value::Null).unwrap();
}

#[test]
fn sensitive_outputs_follow_a_lost_folder_and_a_new_address() {
    if !soak_tests() {
        return;
    }
    let Some(mut scene) = Scene::with_note() else { return };
    scene.world.write("module/more.tf", "output password {\nvalue = 1\nsensitive = true\n}");
    scene.declare(&[resource("one", &json!({ "note": "a" }))]);
    scene.expect(&["apply"], 0, "");

    let folder = scene.world.file("secrets");
    std::fs::remove_dir_all(&folder).unwrap();
    scene.expect(&["apply"], 0, "is missing");
    assert_eq!(folder.metadata().unwrap().permissions().mode() & 0o777, 0o700);

    let settings = std::fs::read_to_string(scene.world.file("provisioner.toml")).unwrap();
    scene.world.write("provisioner.toml", &settings.replace("vault.", "safe."));
    scene.restart();
    scene.expect(&["apply"], 0, "has a new address");
    scene.expect(&["drift", "--exit-code"], 0, "");
}

#[test]
fn a_renewed_commit_without_changes_reaches_the_removal() {
    if !soak_tests() {
        return;
    }
    let Some(scene) = Scene::with_note() else { return };
    let commit = |body: &str| scene.commit(&format!("resource terraform_data db {{\n{body}\n}}"));
    scene.world.write("module/more.tf", &commit(""));
    scene.declare(&[resource("one", &json!({ "note": "a" }))]);
    scene.expect(&["apply"], 0, "");

    commit("lifecycle { prevent_destroy = true }");
    assert!(scene.operate(&["upgrade-modules"]).0);
    scene.expect(&["apply"], 0, "the module has changed");
    scene.expect(&["drift", "--exit-code"], 0, "");
    scene.declare(&[]);
    scene.expect(&["apply", "--yes"], 1, "prevent_destroy");
}
