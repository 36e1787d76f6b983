//! What an update of a module means for the resources that refer to its outputs.

use std::path::Path;

use serde_json::{Map, Value, json};

use super::scene::{Scene, protected, resource};

/// `db` and `app` both use it. Only the apply knows `computed` after a new `note`.
const MODULE: &str = r#"
variable "note" { type = string }
resource "terraform_data" "note" { input = var.note }
output "host" { value = "db.example.com" }
output "computed" { value = terraform_data.note.output }
output "password" {
  value     = "hunter2"
  sensitive = true
}
"#;

const UNKNOWN: &str = "test/app (managed-resource/module), which may delete data";

fn new_scene() -> Option<Scene> {
    let mut scene = Scene::new()?;
    scene.world.write("module/main.tf", MODULE);
    scene.configure(Path::new("module"), "", &Map::new());
    let mut catalogue: Value = serde_json::from_str(&scene.world.read("catalogue.yaml")).unwrap();
    for name in ["host", "computed"] {
        catalogue["types"][0]["outputs"]["properties"][name] = json!({ "type": "string" });
    }
    scene.world.write("catalogue.yaml", &catalogue.to_string());
    Some(scene)
}

fn declare(scene: &Scene, db: &str, app: &str) {
    let db = resource("db", &json!({ "note": db }));
    scene.declare(&[db, protected("app", &json!({ "note": app }))]);
}

#[test]
fn a_comment_does_not_stop_a_protected_resource_that_refers_to_the_module() {
    let Some(scene) = new_scene() else { return };
    declare(&scene, "a", "${{ db.host }} ${{ db.password }} ${{ db.computed }}");
    scene.expect(&["apply"], 0, "");

    scene.world.write("module/main.tf", &format!("# A comment\n{MODULE}"));
    let text = scene.expect(&["plan", "--out", "next.plan"], 0, "app needs no change");
    assert!(!text.contains("all 2 changes") && !text.contains("hunter2"), "{text}");
    scene.expect(&["apply", "next.plan"], 0, "");
    scene.expect(&["drift", "--exit-code"], 0, "");

    // This changes no resource either.
    for (from, to) in [("db.example.com", "db.example.org"), ("hunter2", "hunter3")] {
        scene.world.write("module/main.tf", &MODULE.replace(from, to));
        let text = scene.expect(&["plan"], 1, UNKNOWN);
        assert!(text.contains("db needs no change of its resources"), "{text}");
    }
}

#[test]
fn an_update_hides_only_the_outputs_that_it_may_change() {
    let Some(scene) = new_scene() else { return };
    declare(&scene, "a", "${{ db.host }}");
    scene.expect(&["apply"], 0, "");

    declare(&scene, "b", "${{ db.computed }}");
    scene.expect(&["plan"], 1, UNKNOWN);
    declare(&scene, "b", "${{ db.host }}");
    scene.expect(&["apply"], 0, "0 to create, 1 to update");
}

#[test]
fn a_renewed_commit_without_changes_does_not_stop_a_protected_resource() {
    let Some(scene) = new_scene() else { return };
    scene.world.write("module/more.tf", &scene.commit("# first"));
    declare(&scene, "a", "${{ db.host }}");
    scene.expect(&["apply"], 0, "");

    scene.commit("# second");
    assert!(scene.operate(&["upgrade-modules"]).0);
    scene.expect(&["apply"], 0, "drift: the module has changed");
}

#[test]
fn apply_names_a_resource_whose_reference_changed_during_the_run() {
    let Some(scene) = new_scene() else { return };
    // A note that starts with `write` goes into a file, which the `computed` output reads.
    let module = r#"
variable "note" { type = string }
resource "terraform_data" "note" {
  triggers_replace = var.note
  provisioner "local-exec" {
    command = startswith(var.note, "write") ? "echo ${var.note} >FILE" : "true"
  }
}
output "host" { value = "db.example.com" }
output "computed" { value = startswith(var.note, "read") ? file("FILE") : "" }
"#;
    let file = scene.world.file("shared.txt").display().to_string();
    scene.world.write("shared.txt", "");
    scene.world.write("module/main.tf", &module.replace("FILE", &file));
    let declare = |version: u32| {
        scene.declare(&[
            resource("writer", &json!({ "note": format!("write {version}") })),
            resource(
                "reader",
                &json!({ "note": format!("read {version} ${{{{ writer.host }}}}") }),
            ),
            resource("user", &json!({ "note": "use ${{ reader.computed }}" })),
        ]);
    };
    declare(1);
    scene.expect(&["apply"], 0, "");

    declare(2);
    let text = scene.expect(&["apply", "--yes"], 1, "warning: `test/user` is stale");
    assert!(text.contains("error: 1 resource(s) still use outdated outputs"), "{text}");
    let text = scene.expect(&["apply", "--yes"], 0, "1 to update");
    assert!(!text.contains("is stale"), "{text}");
}
