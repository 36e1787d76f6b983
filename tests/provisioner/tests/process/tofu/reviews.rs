//! What a plan shows, what it hides, and what an operator can agree to.

use std::path::Path;

use counterpart_test_support::components::soak_tests;
use serde_json::{Map, json};

use super::scene::{NOTE, Scene, assert_contains, protected, resource};

#[test]
fn a_plan_shows_values_warnings_and_what_is_abandoned() {
    let Some(mut scene) = Scene::with_note() else { return };
    scene.world.write("module/more.tf", r#"resource "terraform_data" "old" {}"#);
    scene.declare(&[protected("one", &json!({ "note": "ten" }))]);
    scene.expect(&["apply"], 0, r#"+ input            = "ten""#);

    let more = r#"
        removed { from = terraform_data.old }
        check "note" {
          assert {
            condition     = var.note == "ten"
            error_message = "It is not ten."
          }
        }
    "#;
    scene.world.write("module/more.tf", more);
    let settings = json!({ "note": 15 });
    scene.asks_for_effects = false;
    let planned = scene.change("/plan", "updated", &settings).unwrap();
    assert_contains(planned["description"].as_str().unwrap(), r#"input = "ten" -> "15""#);
    assert!(planned["outputs"].is_null());

    scene.declare(&[protected("one", &settings)]);
    let text = scene.expect(&["apply"], 0, r#""ten" -> "15""#);
    for part in [
        "forget terraform_data.old",
        "It is not ten.",
        "warning: `terraform_data.old` will still exist, but will no longer belong to `test/one`",
    ] {
        assert_contains(&text, part);
    }
}

#[test]
fn a_plan_hides_a_password_of_the_operator_that_the_module_does_not_mark() {
    let Some(mut scene) = Scene::new() else { return };
    let module = r#"
        variable "note" {}
        variable "admin_password" {}
        resource "terraform_data" "login" { input = "${var.note} ${var.admin_password}" }
    "#;
    scene.world.write("module/main.tf", module);

    for (note, password, shown) in [("a", "hunter4", r#"= "a "#), ("b", "hunter5", r#"-> "b "#)] {
        let fixed = json!({ "admin_password": password });
        scene.configure(Path::new("module"), "", fixed.as_object().unwrap());
        scene.declare(&[resource("one", &json!({ "note": note }))]);

        let text = scene.expect(&["apply"], 0, shown);
        assert!(!text.contains("hunter"), "{text}");
    }
}

#[test]
fn what_the_module_calls_sensitive_is_hidden_after_any_failure() {
    let Some(scene) = Scene::with_note() else { return };
    let hides = |arguments: &[&str], code: i32, part: &str| {
        let text = scene.expect(arguments, code, part);
        assert!(!text.contains("hunter"), "{arguments:?}: {text}");
    };
    scene.declare(&[resource("one", &json!({ "note": ["visible"], "key": "hunter3" }))]);
    hides(&["plan"], 1, "visible");

    // Nothing tells which settings are sensitive if the module is broken.
    scene.declare(&[resource("one", &json!({ "note": "visible", "key": "hunter3" }))]);
    scene.world.write("module/main.tf", "{");
    hides(&["plan", "--json"], 1, "(not shown)");

    scene.world.write("module/main.tf", NOTE);
    hides(&["apply"], 0, "visible");
    hides(&["status", "--json"], 0, "visible");
    hides(&["drift", "--json"], 0, "visible");
    scene.expect(&["state", "export"], 0, "hunter3");

    // The module no longer knows the name under which the secret is recorded.
    scene.world.write("module/main.tf", &NOTE.replace("key", "token"));
    scene.declare(&[resource("one", &json!({ "note": "visible", "token": "hunter3" }))]);
    hides(&["plan"], 0, "key: (sensitive) → (not set)");
}

#[test]
fn what_only_the_catalogue_calls_sensitive_is_hidden_in_the_text_of_a_plan() {
    let Some(scene) = Scene::with_note() else { return };
    let marked = r#""settings":{"properties":{"note":{"x-sensitive":true}},"#;
    let catalogue = scene.world.read("catalogue.yaml").replace(r#""settings":{"#, marked);
    scene.world.write("catalogue.yaml", &catalogue);

    for (note, part) in [
        ("hunter-one\n  hunter-two\n", "+ input            = <<-EOT"),
        ("hunter-three", "is hidden because it may contain the previous value of `note`"),
    ] {
        scene.declare(&[resource("one", &json!({ "note": note }))]);
        let text = scene.expect(&["apply"], 0, part);
        assert!(!text.contains("hunter"), "{text}");
    }
}

#[test]
fn the_address_of_a_secret_causes_a_warning() {
    const WARNING: &str = "warning: `note` would receive a secret's URL, not its value";
    let Some(scene) = Scene::with_note() else { return };
    scene.world.write("module/main.tf", &NOTE.replace(r#"output "key""#, r#"output "password""#));
    let one = resource("one", &json!({ "note": "a" }));
    scene.declare(&[one, resource("two", &json!({ "note": "${{ one.password }}" }))]);
    assert_eq!(scene.expect(&["plan"], 0, WARNING).matches(WARNING).count(), 1);

    // The provisioner knows its own addresses, whatever the catalogue has.
    let address = "https://vault.example.com/module.one.password.output";
    scene.declare(&[resource("two", &json!({ "note": address }))]);
    scene.expect(&["plan"], 0, WARNING);
}

#[test]
fn an_input_that_would_not_arrive_as_meant_is_an_error() {
    const URL: &str = "`key` would receive a secret's URL, not its value";
    let Some(scene) = Scene::with_note() else { return };
    scene.world.write("module/main.tf", &NOTE.replace(r#"output "key""#, r#"output "password""#));
    let one = resource("one", &json!({ "note": "a" }));
    let address = "https://vault.example.com/module.one.password.output";
    for (settings, error) in [
        (json!({ "note": 1.30 }), "variable `note` expects a string"),
        (json!({ "note": "a", "key": "${KEY}" }), "`key`: this secret looks like a reference"),
        (json!({ "note": "a", "key": "${{ one.password }}" }), URL),
        (json!({ "note": "a", "key": address }), URL),
    ] {
        scene.declare(&[one.clone(), resource("two", &settings)]);
        scene.expect(&["apply", "--yes"], 1, error);
    }
    assert_eq!(scene.world.json(&["status"]).as_array().unwrap().len(), 1);
}

#[test]
fn an_operators_unexpanded_secret_is_an_error() {
    let Some(mut scene) = Scene::with_note() else { return };
    for value in [json!("${KEY}"), json!(["${KEY}"])] {
        let fixed = Map::from_iter([("key".to_owned(), value)]);
        scene.configure("module".as_ref(), "name_variable = 'name'", &fixed);
        scene.declare(&[resource("one", &json!({ "note": "a" }))]);
        scene.expect(&["apply", "--yes"], 1, "set `TF_VAR_key`");
    }
}

#[test]
fn a_variable_that_the_operator_stops_setting_is_drift() {
    let Some(mut scene) = Scene::with_note() else { return };
    let fixed = Map::from_iter([("note".to_owned(), json!("a"))]);
    scene.world.write(
        "module/main.tf",
        &NOTE.replace(r#""note" { type = string"#, r#""note" { default = "b""#),
    );
    scene.configure("module".as_ref(), "name_variable = 'name'", &fixed);
    scene.declare(&[resource("one", &json!({}))]);
    scene.expect(&["apply", "--yes"], 0, "succeeded");

    scene.configure("module".as_ref(), "name_variable = 'name'", &Map::new());
    scene.expect(&["drift"], 0, "the provisioner no longer sets `note`");
    scene.expect(&["apply", "--yes"], 0, r#""a" -> "b""#);
    scene.expect(&["apply", "--yes"], 0, "up to date");
}

#[test]
fn a_url_under_a_secret_name_is_hidden_unless_it_is_a_secrets_address() {
    let Some(mut scene) = Scene::new() else { return };
    let hook = r#"output "hook_secret" { value = "https://hooks.test/T0/blue-otter" }"#;
    let copy = r#"output "note" { value = var.note }"#;
    let module = NOTE.replace(r#"output "key""#, r#"output "password""#) + hook + "\n" + copy;
    scene.world.write("module/main.tf", &module);
    scene.configure("module".as_ref(), "name_variable = 'name'", &Map::new());
    scene.declare(&[resource("one", &json!({ "note": "h=1 password=red-otter" }))]);
    let plan = scene.world.json(&["plan"]).to_string();
    assert!(plan.contains("hook_secret") && !plan.contains("-otter"), "{plan}");
    scene.expect(&["apply", "--yes"], 0, "succeeded");

    let outputs = &scene.world.json(&["status"])[0]["outputs"];
    assert_eq!(outputs["hook_secret"], "(sensitive)");
    assert!(outputs["password"].as_str().unwrap().starts_with("https://"), "{outputs}");

    // Nor does a plan show it, once a reference has copied it into a setting.
    let declare = |note: &str| {
        let two = resource("two", &json!({ "note": note }));
        scene.declare(&[resource("one", &json!({ "note": "a" })), two]);
    };
    declare("${{ one.hook_secret }}");
    scene.expect(&["apply", "--yes"], 0, "succeeded");
    assert!(!scene.world.json(&["status"]).to_string().contains("blue-otter"));
    declare("at ${{ one.hook_secret }}");
    let plan = scene.world.json(&["plan"]).to_string();
    assert!(plan.contains("at (sensitive)") && !plan.contains("blue-otter"), "{plan}");
}

#[test]
fn hiding_a_secret_keeps_the_plans_addresses_and_lines() {
    let Some(mut scene) = Scene::new() else { return };
    let outputs = r#"
        output "secret_name" { value = "terraform" }
        output "token" { value = "otter" }
        output "api_key" { value = "otter42" }
        output "usage" { value = "login otter42" }
    "#;
    scene.world.write("module/main.tf", &format!("{NOTE}{outputs}"));
    scene.configure("module".as_ref(), "name_variable = 'name'", &Map::new());
    scene.declare(&[resource("one", &json!({ "note": "DB_PASSWORD=" }))]);

    let plan = scene.world.json(&["plan"]).to_string();
    assert!(plan.contains("# terraform_data.note will be created"), "{plan}");
    assert!(plan.contains(r"DB_PASSWORD=(sensitive)\n") && !plan.contains("otter"), "{plan}");
}

#[test]
fn a_named_part_of_a_protected_resource_may_be_replaced() {
    let Some(scene) = Scene::with_note() else { return };
    scene.change("/apply", "created", &json!({ "note": "a" })).unwrap();
    scene.declare(&[protected("one", &json!({ "note": "a", "disk": "large" }))]);

    let apply = |flag| ["apply", "--take-over", "--yes", flag];
    let way_out = "pass `--allow-loss test/one:terraform_data.note`";
    scene.expect(&apply("--allow-loss=terraform_data.other"), 1, way_out);
    scene.expect(
        &apply("--allow-loss=terraform_data.note"),
        0,
        "will be lost, as allowed by `--allow-loss`",
    );
}

#[test]
fn named_parts_of_a_protected_resource_may_lose_their_data() {
    if !soak_tests() {
        return;
    }
    let Some(mut scene) = Scene::new() else { return };
    let module = r#"
        variable "release" {}
        variable "file" {}
        resource "terraform_data" "database" {}
        resource "terraform_data" "migrate" {
          count            = 2
          triggers_replace = var.release
        }
        resource "local_file" "page" {
          filename = var.file
          content  = "a"
        }
    "#;
    scene.world.write("module/main.tf", module);
    scene.configure(Path::new("module"), "", &Map::new());
    let page = scene.world.file("page");
    scene.declare(&[protected("one", &json!({ "release": 1, "file": page }))]);
    scene.expect(&["apply"], 0, "");

    scene.declare(&[protected("one", &json!({ "release": 2, "file": page }))]);
    std::fs::remove_file(&page).unwrap();
    let others = [
        "apply",
        "--yes",
        "--allow-missing",
        "--allow-loss=terraform_data.migrate[0]",
        "--allow-loss=test/two:terraform_data.migrate[1]",
    ];
    scene.expect(&others, 1, "pass `--allow-loss 'test/one:terraform_data.migrate[1]'");

    let migrate = "--allow-loss=terraform_data.migrate";
    scene.expect(&["apply", "--yes", migrate], 1, "pass `--allow-loss test/one:local_file.page`");
    let all = ["apply", migrate, "--allow-loss=test/one:local_file.page"];
    scene.expect(&all, 0, "of `test/one` will be lost, as allowed by `--allow-loss`");
    assert!(page.exists());

    scene.declare(&[]);
    let removal = [&all[..], &["--yes", "--allow-loss=terraform_data.database"]].concat();
    scene.expect(&removal, 1, "it is protected");
    assert!(page.exists());
}
