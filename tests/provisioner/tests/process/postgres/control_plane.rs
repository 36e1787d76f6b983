//! The whole loop, with the control plane and the kit.

use counterpart_provisioner_tests::Report;
use counterpart_test_support::random::sample_or_all;
use serde_json::json;

use super::scene::{Scene, assert_contains, password_file};

const APPLICATION: &str = "id: APPLICATION
environments: [test]
resources:
- {id: shop-db, kind: managed-resource, type: postgres, settings: {version: 'VERSION', connection-limit: LIMIT}}
";

const CATALOGUE: &str = "types:
- kind: managed-resource
  type: postgres
  provisioner: http://ADDRESS
  settings:
    type: object
    additionalProperties: false
    required: [version]
    properties: {version: {type: string}, connection-limit: {type: integer}}
  outputs:
    type: object
    required: [database, password]
    properties: {database: {type: string}, password: {type: string, x-sensitive: true}}
";

fn declare(scene: &Scene, id: &str, version: &str, limit: &str) {
    scene.world.write("catalogue.yaml", &CATALOGUE.replace("ADDRESS", &scene.address()));
    let application = APPLICATION.replace("APPLICATION", &scene.application).replace("shop-db", id);
    scene.world.write(
        "application.yaml",
        &application.replace("VERSION", version).replace("LIMIT", limit),
    );
}

#[test]
fn a_database_is_created_changed_repaired_and_removed() {
    let Some(scene) = Scene::start() else { return };
    let world = &scene.world;
    declare(&scene, "shop-db", &scene.version, "10");
    assert_eq!(world.json(&["apply"])["outcomes"][0]["result"], json!({"outcome": "succeeded"}));
    let status = world.json(&["status"]);
    let name = status[0]["outputs"]["database"].as_str().unwrap();
    assert!(
        status[0]["outputs"]["password"]
            .as_str()
            .unwrap()
            .starts_with("https://vault.example.com/")
    );
    let limit =
        || scene.sql(&format!("SELECT datconnlimit FROM pg_database WHERE datname = '{name}'"));
    assert_eq!(limit(), "10");
    let password = world.read(&password_file(name));
    assert!(scene.psql(&scene.postgres.tls_url_for(name, "wrong", name), "SELECT 1").is_err());

    declare(&scene, "shop-db", &scene.version, "20");
    assert_eq!(world.json(&["plan"])["changes"][0]["differences"][0]["to"], 20);
    assert_eq!(world.run(&["apply"]).0, 0);
    assert_eq!(limit(), "20");

    for (sql, expected) in [
        ("DATABASE NAME CONNECTION LIMIT 3", "connection-limit"),
        ("ROLE NAME NOLOGIN", "may not log in"),
    ] {
        scene.sql(&format!("ALTER {}", sql.replace("NAME", name)));
        assert_contains(&world.run(&["drift"]).1, expected);
        assert_eq!(world.run(&["apply"]).0, 0);
        assert_eq!(
            (limit(), scene.as_application(name, "SELECT 1")),
            ("20".to_owned(), Ok("1".to_owned()))
        );
    }

    scene.sql(&format!("DROP DATABASE {name} WITH (FORCE)"));
    assert_contains(&world.run(&["drift"]).1, "1 of 1 resources have drifted");
    assert_eq!(world.run(&["apply", "--yes"]).0, 0);
    assert_eq!(scene.as_application(name, "SELECT current_user").as_deref(), Ok(name));

    world.write(
        "application.yaml",
        &format!("id: {}\nenvironments: [test]\nresources: []\n", scene.application),
    );
    assert_contains(&world.run(&["plan"]).1, "all its data are deleted");
    let (code, _, errors) = world.run(&["apply"]);
    assert!(
        code == 2 && errors.contains("`--yes`"),
        "without a terminal, nothing is removed unasked: {errors}"
    );
    assert_eq!(limit(), "20");
    assert_eq!(world.run(&["apply", "--yes"]).0, 0);
    assert_eq!(scene.parts(name), "");
    for text in [
        status.to_string(),
        world.run(&["history"]).1,
        world.read("serve.log"),
        scene.postgres.log(),
    ] {
        assert!(!text.contains(&password), "{text}");
    }
}

#[test]
fn a_protected_database_is_updated_without_a_flag_but_not_made_anew() {
    let Some(scene) = Scene::start() else { return };
    let world = &scene.world;
    for limit in ["10", "20"] {
        declare(&scene, "shop-db", &scene.version, limit);
        let application =
            world.read("application.yaml").replace("settings:", "protected: true, settings:");
        world.write("application.yaml", &application);
        assert_eq!(world.json(&["apply"])["changes"][0]["effect"], "keep-data");
    }
    let status = world.json(&["status"]);
    let name = status[0]["outputs"]["database"].as_str().unwrap();
    scene.sql(&format!("ALTER DATABASE {name} RENAME TO {name}_old"));
    let (code, output, _) = world.run(&["apply", "--yes"]);
    assert!(code == 1 && output.contains("`--allow-missing`"), "{output}");
    assert_eq!(
        scene.sql(&format!("SELECT count(*) FROM pg_database WHERE datname = '{name}'")),
        "0"
    );
}

#[test]
fn a_wrong_folder_of_secrets_changes_no_password() {
    let Some(mut scene) = Scene::start() else { return };
    declare(&scene, "shop-db", &scene.version, "5");
    let name = scene.create("shop-db");
    assert_eq!(scene.world.run(&["apply", "--yes", "--take-over"]).0, 0);
    scene.serve(&scene.url(), &["--secrets=elsewhere"]);
    declare(&scene, "shop-db", &scene.version, "6");
    let (code, output, errors) = scene.world.run(&["apply", "--yes"]);
    assert_eq!(code, 1, "{output}{errors}");
    assert_contains(&format!("{output}{errors}"), "the password file is missing");
    // Nor does a control plane that applies without an inspection.
    assert_contains(&scene.apply("shop-db").unwrap_err(), &format!("/elsewhere/postgres_{name}"));
    assert_eq!(scene.world.count("elsewhere"), 0);
    scene.assert_usable(&name);
}

#[test]
fn a_database_keeps_its_data_if_its_successor_is_refused() {
    let Some(scene) = Scene::start() else { return };
    declare(&scene, "shop-db", &scene.version, "5");
    let name = scene.create("shop-db");
    assert_eq!(scene.world.run(&["apply", "--yes", "--take-over"]).0, 0);
    declare(&scene, "shop-database", "9", "5");
    let (code, output, errors) = scene.world.run(&["apply", "--yes", "--allow-delete"]);
    assert_eq!(code, 1, "{output}{errors}");
    assert_contains(&format!("{output}{errors}"), &format!("`version` must be {}", scene.version));
    scene.assert_usable(&name);
}

#[test]
fn databases_pass_the_kit() {
    let Some(mut scene) = Scene::start() else { return };
    // Each of some hundred logins would hash a password 4096 times, without optimisation.
    scene.serve(&scene.url(), &["--skip-login-check"]);
    let fixture = json!({
        "kind": "managed-resource", "type": "postgres", "sensitive": ["password"],
        "good": { "flavor": "small", "version": scene.version, "storage-gb": 20, "multi-az": false },
        "second": { "version": scene.version, "connection-limit": 5 },
        "failing": { "version": scene.version, "multi-az": true },
    });
    scene.world.write("fixture.yaml", &fixture.to_string());
    // All rules need more than a hundred databases.
    let rules = sample_or_all(
        &["--rule=P-12", "--rule=P-20", "--rule=P-35", "--rule=P-39", "--rule=P-81"][..],
        &[],
    );
    Report::run(scene.world.kit(scene.address()).arg("--fixture=fixture.yaml").args(rules))
        .assert_findings(0, &[]);
    let left = format!(
        "SELECT count(*) FROM pg_auth_members WHERE member = '{}'::regrole",
        scene.administrator
    );
    assert_eq!((scene.sql(&left).as_str(), scene.world.count("secrets")), ("0", 0));
}

#[test]
fn a_password_is_rotated_without_a_prompt_although_a_protected_resource_refers_to_it() {
    let Some(scene) = Scene::start() else { return };
    let world = &scene.world;
    declare(&scene, "shop-db", &scene.version, "5");
    let directory = format!(
        "- {{kind: managed-resource, type: directory, provisioner: 'http://{}', settings: true}}",
        scene.address()
    );
    world.write("catalogue.yaml", &(world.read("catalogue.yaml") + &directory));
    let dependent = "- {id: web, kind: managed-resource, type: directory, protected: true, \
                     settings: {mode: '750', note: '${{ shop-db.password }}'}}";
    world.write("application.yaml", &(world.read("application.yaml") + dependent));
    world.json(&["apply"]);

    let status = world.json(&["status"]);
    let name = status[0]["outputs"]["database"].as_str().unwrap();
    world.write(&password_file(name), "rotated-password");
    assert_eq!(world.json(&["apply"])["changes"].as_array().unwrap().len(), 1);
    assert_eq!(scene.as_application(name, "SELECT 1").as_deref(), Ok("1"));
}
