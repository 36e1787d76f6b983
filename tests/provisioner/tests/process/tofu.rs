//! OpenTofu modules as types of resources, with the real OpenTofu.

mod database;
mod faults;
mod language;
mod model;
mod recovery;
mod reviews;
mod saved_plans;
mod scene;
mod transfer;
mod unchanged_outputs;
mod versions;

use counterpart_provisioner_tests::Report;
use counterpart_test_support::components::soak_tests;
use serde_json::{Value, json};

use self::scene::{NOTE, Scene, assert_contains};

#[test]
fn settings_are_variables_and_secrets_stay_secret() {
    let Some(scene) = Scene::with_note() else { return };
    for (settings, expected) in [
        (json!({}), "`note`"),
        (json!({ "note": "a", "nite": "b" }), "`nite`"),
        (json!({ "note": "a", "name": "of-another" }), "sets `name` itself"),
    ] {
        assert_contains(&scene.change("/plan", "created", &settings).unwrap_err(), expected);
    }
    let settings = json!({ "note": "${upper(\"a\")} 'b'", "key": "hunter3" });
    let result = scene.change("/apply", "created", &settings).unwrap();
    assert!(result["outputs"]["name"].as_str().unwrap().starts_with("one_"), "{result}");
    let file =
        result["outputs"]["key"].as_str().unwrap().replace("https://vault.example.com", "secrets");
    assert_eq!(scene.world.read(&file), "hunter3");
    for directory in ["secrets", "module-states/module", ".provisioner"] {
        assert_eq!(scene.world.read(&format!("{directory}/.gitignore")), "*\n");
    }
    let asked = json!({ "note": "other", "key": "other", "name": "other" });
    assert_eq!(scene.inspect(&asked)["spec"], json!({ "note": settings["note"] }));

    // Only the module marks `key` as sensitive.
    let settings = json!({ "note": "visible", "key": "hunter4" });
    scene.declare(&[
        json!({ "id": "two", "kind": "managed-resource", "type": "module", "settings": settings }),
    ]);
    let (code, text) = scene.control(&["plan"]);
    assert!(code == 0 && text.contains("visible") && !text.contains("hunter4"), "{text}");
    for file in std::fs::read_dir(scene.world.file("module-states/module/plans"))
        .unwrap()
        .map(Result::unwrap)
    {
        let content = std::fs::read(file.path()).unwrap_or_default();
        let is_archive = content.starts_with(b"PK");
        assert!(!is_archive && !String::from_utf8_lossy(&content).contains("hunter4"), "{file:?}");
    }

    let wrong =
        scene.world.read("provisioner.toml").replace("'name'", "'nme'").replace('{', "{ note = []");
    scene.world.write("provisioner.toml", &wrong);
    // Without the check, the missing file would end the program with another message.
    let refused =
        scene.serve().env("COUNTERPART_PROVISIONER_TOKEN_FILE", "nowhere").output().unwrap();
    let errors = String::from_utf8_lossy(&refused.stderr);
    assert_contains(&errors, "variable `nme`: the module has no such variable");
    assert_contains(&errors, "variable `note`: expected a string");
}

#[test]
fn a_misspelled_sensitive_setting_is_not_printed() {
    let Some(scene) = Scene::with_note() else { return };
    scene.declare(&[scene::resource("one", &json!({ "note": "visible", "kye": "blue-otter-42" }))]);
    for command in ["plan", "apply"] {
        let text = scene.expect(&[command], 1, "`kye`");
        assert!(text.contains("visible") && !text.contains("blue-otter-42"), "{text}");
    }
}

#[test]
fn the_file_of_a_sensitive_output_is_inspected_and_repaired() {
    let Some(scene) = Scene::with_note() else { return };
    let settings = json!({ "note": "a", "key": "two\nlines\n" });
    let damage = || scene.inspect(&settings)["spec"]["x-damage"].take();
    let created = scene.change("/apply", "created", &settings).unwrap();
    let file =
        created["outputs"]["key"].as_str().unwrap().replace("https://vault.example.com", "secrets");

    scene.world.write(&file, "outdated");
    assert_eq!(damage(), "the file of the output `key` has another value");
    std::fs::remove_file(scene.world.file(&file)).unwrap();
    assert_eq!(damage(), "the file of the output `key` is missing");
    scene.change("/apply", "updated", &settings).unwrap();
    assert_eq!(damage(), Value::Null);
}

#[test]
fn a_replacement_is_only_made_if_the_plans_have_shown_it() {
    let Some(mut scene) = Scene::with_note() else { return };
    let effect = |scene: &Scene, settings: &Value| {
        scene.change("/plan", "updated", settings).unwrap()["outputs"]["x-effect"].clone()
    };
    let assert_refused = |scene: &Scene, settings: &Value| {
        let reason = scene.change("/apply", "updated", settings).unwrap_err();
        assert_contains(&reason, "would now delete or replace terraform_data.note");
    };
    scene.change("/apply", "created", &json!({ "note": "a" })).unwrap();
    assert_refused(&scene, &json!({ "note": "a", "disk": "large" }));

    // The module changes after one caller has planned, and then another caller plans.
    let settings = json!({ "note": "b" });
    assert_eq!(effect(&scene, &settings), "keep-data");
    scene.world.write("module/main.tf", &NOTE.replace("small", "large"));
    assert_eq!(effect(&scene, &settings), "may-delete-data");
    assert_refused(&scene, &settings);

    assert_eq!(effect(&scene, &settings), "may-delete-data");
    scene.restart();
    scene.change("/apply", "updated", &settings).unwrap();
}

#[test]
fn a_lost_state_is_neither_made_anew_nor_forgotten() {
    let Some(mut scene) = Scene::with_note() else { return };
    let settings = json!({ "note": "a" });
    scene.change("/apply", "created", &settings).unwrap();
    std::fs::remove_dir_all(scene.world.file("module-states")).unwrap();
    assert_eq!(scene.inspect(&settings)["state"], "unknown");
    scene.restart();
    assert_eq!(scene.inspect(&settings)["state"], "unknown");
    for (action, settings) in
        [("created", &settings), ("updated", &settings), ("removed", &Value::Null)]
    {
        for path in ["/plan", "/apply"] {
            assert_contains(&scene.change(path, action, settings).unwrap_err(), "state is missing");
        }
    }
    std::fs::remove_dir_all(scene.world.file(".provisioner/provisioner.db.modules")).unwrap();
    assert_eq!(scene.inspect(&settings)["state"], "absent");
    assert_contains(
        &scene.change("/apply", "updated", &settings).unwrap_err(),
        "would make it anew",
    );
}

/// All rules need thousands of runs of OpenTofu.
#[test]
fn a_module_passes_the_kit() {
    if !soak_tests() {
        return;
    }
    let Some(scene) = Scene::with_note() else { return };
    let fixture = json!({
        "kind": "managed-resource", "type": "module", "sensitive": ["key"],
        "good": { "note": "first" }, "second": { "note": "second", "key": "hunter3" },
        "failing": { "note": ["no text"] }, "refused": { "note": ["no text"] },
    });
    scene.world.write("fixture.yaml", &fixture.to_string());
    Report::run(scene.world.kit(scene.address()).arg("--fixture=fixture.yaml"))
        .assert_findings(0, &[]);
    assert_eq!(
        (
            scene.world.count("secrets"),
            scene.world.count(".provisioner/provisioner.db.modules/module")
        ),
        (0, 0)
    );
}
