//! An operator recovers from an interrupted apply by following the messages.

use counterpart_test_support::postgres::Postgres;
use counterpart_test_support::tofu_kills::{KillableTofu, Victim, recommended_recovery};

use super::{Project, use_database_module};
use crate::world::World;

const DATABASE: &str = "postgresql_database.this";

fn recover_database(victim: Victim) {
    let (Some(mut project), Some(postgres)) = (Project::new(), Postgres::start_with_tls()) else {
        return;
    };
    let tofu = KillableTofu::new(project.scratch.path(), &project.tofu);
    project.world.set("COUNTERPART_TOFU", tofu.program.to_str().unwrap());
    let settings = use_database_module(&mut project, &postgres);
    project.configure("{}", &settings);
    let oid =
        || postgres.query(&postgres.url(), "SELECT oid FROM pg_database WHERE datname = 'shop'");

    let apply = ["apply", "staging"];
    tofu.interrupt(&postgres, victim, || project.refuse(&apply, &["OpenTofu failed"]));
    let created = oid().unwrap();
    assert_ne!(created, "");

    project.refuse(&["destroy", "staging", "--yes"], &[DATABASE]);
    let refusal = project.world.run(&apply).text();
    let recover = recommended_recovery(&refusal);
    let list = project.result(&recover)["unrecorded"].take();
    project.refuse(&[&recover[..], &["--absent", "a.b"]].concat(), &["isn't listed"]);
    project.refuse(&[&recover[..], &["--import", DATABASE, "other"]].concat(), &["non-existent"]);
    let mut imports = recover.clone();
    for entry in list.as_array().unwrap() {
        imports.extend(["--import", entry["address"].as_str().unwrap(), "shop"]);
    }
    assert!(project.world.succeed(&imports).contains("no unrecorded resources"));

    // The imports are in the host's state.
    project.change_machine();
    project.world.succeed(&apply);
    assert_eq!(oid().unwrap(), created);
    project.world.succeed(&["destroy", "staging", "--yes"]);
    assert_eq!(oid().unwrap(), "");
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
fn another_stacks_id_is_only_imported_if_it_is_allowed() {
    const MODULE: &str = r#"
        resource "terraform_data" "main" {
          provisioner "local-exec" { command = "kill -s KILL $PPID" }
        }"#;
    let Some(project) = Project::new() else { return };
    project.write("main.tf", MODULE);
    project.configure("{}\n  demo: {}", &serde_json::json!({ "module": "module" }));
    for stack in ["staging", "demo"] {
        project.refuse(&["apply", stack], &["SIGKILL"]);
    }

    // An import corrects a mistaken `--absent`, but never replaces a recorded object.
    let import = |stack| ["recover", stack, "--import", "terraform_data.main", "one"];
    project.world.succeed(&["recover", "staging", "--absent", "terraform_data.main"]);
    project.world.succeed(&import("staging"));
    project.refuse(&import("staging"), &["isn't listed"]);

    project.refuse(&import("demo"), &["`shop.staging` already manages"]);
    let allowed = [&import("demo")[..], &["--allow-duplicate-id=terraform_data.main"]].concat();
    assert!(project.world.succeed(&allowed).contains("no unrecorded resources"));
}

#[test]
fn recovery_needs_the_capability() {
    let world = World::new();
    world.succeed(&["apply", "staging", "--yes"]);
    let refused = world.run(&["recover", "staging"]);
    assert_eq!(refused.code, Some(2));
    for expected in ["support `recover`", "`counterpart-plugins install`"] {
        assert!(refused.text().contains(expected), "{}", refused.text());
    }
}
