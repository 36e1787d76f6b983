//! An operator recovers from an interrupted apply by following the messages.

use std::fs::{self, Permissions};
use std::os::unix::fs::PermissionsExt;
use std::process::{Command, Stdio};

use counterpart_test_support::postgres::Postgres;
use counterpart_test_support::tofu_kills::{KillableTofu, Victim, recommended_recovery};
use counterpart_test_support::wait::eventually_blocking;
use nix::sys::signal::Signal;

use super::{Project, use_database_module};
use crate::world::{World, signal};

const DATABASE: &str = "postgresql_database.this";
const MANUAL: &str = "Correcting an import";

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
    let mut failure = String::new();
    tofu.interrupt(&postgres, victim, || failure = project.world.run(&apply).text());
    for expected in ["`apply` failed (UPSTREAM)", DATABASE, "to recover"] {
        assert!(failure.contains(expected), "{failure}");
    }
    assert!(failure.trim_end().ends_with("; some changes were made"), "{failure}");
    let created = oid().unwrap();
    assert_ne!(created, "");

    project.refuse(&["destroy", "staging", "--yes"], &[DATABASE]);
    let refusal = project.world.run(&apply).text();
    let recover = recommended_recovery(&failure);
    assert_eq!(recommended_recovery(&refusal), recover);
    let list = project.result(&recover)["unrecorded"].take();
    project.refuse(&[&recover[..], &["--absent", "a.b"]].concat(), &["isn't listed"]);
    let import = |id| [&recover[..], &["--import", DATABASE, id]].concat();
    let unknown = project.world.run(&import("other")).text();
    assert!(unknown.contains("`recover` failed") && unknown.contains("non-existent"), "{unknown}");
    assert!(!unknown.contains("`refresh`"), "{unknown}");

    let sql = |statement| postgres.query(&postgres.url(), statement).unwrap();
    sql("CREATE DATABASE shop_us");
    let mut imports = recover.clone();
    for entry in list.as_array().unwrap() {
        let address = entry["address"].as_str().unwrap();
        imports.extend(["--import", address, if address == DATABASE { "shop_us" } else { "shop" }]);
    }
    let wrong = project.world.run(&imports);
    let note = format!("imported `{DATABASE}` (type `postgresql_database`)");
    assert!(wrong.stderr.contains(&note) && !wrong.text().contains("shop_us"), "{}", wrong.text());
    assert!(wrong.stdout.contains("no unrecorded resources"), "{}", wrong.text());

    // The preview shows the mistake, and a refresh doesn't stand in the way of its correction.
    assert!(project.world.run(&["preview", "staging"]).text().contains("shop_us"));
    project.world.succeed(&["refresh", "staging"]);
    project.world.succeed(&import("shop"));

    // The imports are in the host's state.
    project.change_machine();
    project.world.succeed(&apply);
    assert_eq!(oid().unwrap(), created);
    project.world.succeed(&["destroy", "staging", "--yes"]);
    assert_eq!(oid().unwrap(), "");
    assert_eq!(sql("SELECT datname FROM pg_database WHERE datname LIKE 'shop%'"), "shop_us");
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

    // An import corrects a mistaken `--absent`, and can be repeated.
    let import = |stack| ["recover", stack, "--import", "terraform_data.main", "one"];
    project.world.succeed(&["recover", "staging", "--absent", "terraform_data.main"]);
    project.world.succeed(&import("staging"));
    project.world.succeed(&import("staging"));

    project.refuse(&import("demo"), &["`shop.staging` already manages"]);
    let allowed = [&import("demo")[..], &["--allow-duplicate-id=terraform_data.main"]].concat();
    assert!(project.world.succeed(&allowed).contains("no unrecorded resources"));
}

#[test]
fn an_import_can_be_undone_until_another_machine_changes_the_state() {
    const MAIN: &str = "terraform_data.main";
    const MODULE: &str = r#"
        resource "terraform_data" "main" {
          provisioner "local-exec" { command = "kill -s KILL $PPID" }
        }
        resource "terraform_data" "next" { input = terraform_data.main.id }"#;
    let Some(mut project) = Project::new() else { return };
    project.write("main.tf", MODULE);
    project.refuse(&["apply", "staging"], &["SIGKILL"]);
    let import = |id| ["recover", "staging", "--import", MAIN, id];
    let absent = ["recover", "staging", "--absent", MAIN];
    // The first command can be edited and repeated.
    for id in ["wrong", "worse"] {
        project.world.succeed(&[&import(id)[..], &["--absent", "terraform_data.next"]].concat());
    }
    assert_eq!(project.result(&["recover", "staging"])["unrecorded"], serde_json::json!([]));

    let undone = project.world.run(&absent);
    assert!(undone.stderr.contains("undid the import of `terraform_data.main`"), "{undone:?}");
    assert_eq!(project.result(&["preview", "staging"])["counts"]["create"], 2);

    // The earlier decision is kept, so the advice after a failure is to look at what's left.
    let mistyped = [&import("right")[..], &["--import", "a.b", "other"]].concat();
    project.refuse(&mistyped, &["`recover` failed", "so run `recover` again"]);

    let [here, elsewhere] = ["root", "elsewhere"].map(|name| project.scratch.path().join(name));
    project.world.set("COUNTERPART_TOFU_ROOT", elsewhere.to_str().unwrap());
    project.world.succeed(&["apply", "staging"]);
    project.world.set("COUNTERPART_TOFU_ROOT", here.to_str().unwrap());
    project.refuse(&import("wrong"), &["already in the state", MANUAL]);
    let refused = project.world.run(&absent);
    assert!(refused.code == Some(2) && refused.stderr.contains(MANUAL), "{refused:?}");
}

#[test]
fn the_manual_steps_correct_an_import_after_an_apply() {
    const MAIN: &str = "terraform_data.main";
    let module = |command: &str| {
        format!(
            "resource \"terraform_data\" \"main\" {{\ninput = 1\n\
             provisioner \"local-exec\" {{ command = \"{command}\" }}\n}}"
        )
    };
    for exists in [true, false] {
        let Some(project) = Project::new() else { return };
        project.write("main.tf", &module("kill -s KILL $PPID"));
        project.refuse(&["apply", "staging"], &["SIGKILL"]);
        project.world.succeed(&["recover", "staging", "--import", MAIN, "wrong"]);
        project.write("main.tf", &module("true"));
        project.world.succeed(&["apply", "staging"]);
        project.refuse(&["recover", "staging", "--import", MAIN, "right"], &[MANUAL]);

        let copy = tempfile::tempdir().unwrap();
        fs::write(copy.path().join("main.tf"), module("true")).unwrap();
        let state = copy.path().join("terraform.tfstate");
        let file = state.to_str().unwrap();
        let tofu = |arguments: &[&str]| {
            let output = Command::new(&project.tofu).args(arguments).current_dir(&copy).output();
            assert!(output.as_ref().unwrap().status.success(), "{output:?}");
        };
        project.world.succeed(&["refresh", "staging"]);
        project.world.succeed(&["export-state", "staging", file]);
        project.world.succeed(&["state", "forget", "staging", "--yes"]);
        tofu(&["init"]);
        tofu(&["state", "rm", MAIN]);
        if exists {
            tofu(&["import", MAIN, "right"]);
        }
        project.world.succeed(&["import-state", "staging", file]);
        // The host asks before it applies to an empty state.
        project.world.succeed(&["apply", "staging", "--yes"]);

        fs::remove_file(&state).unwrap();
        project.world.succeed(&["export-state", "staging", file]);
        let text = fs::read_to_string(&state).unwrap();
        assert!(text.contains("\"main\"") && !text.contains("wrong"), "{text}");
        assert_eq!(text.contains("right"), exists, "{text}");
    }
}

#[test]
fn a_cancelled_apply_reports_unrecorded_resources_and_a_refused_destroy_changes_nothing() {
    let Some(mut project) = Project::new() else { return };
    let [wrapper, started] = ["tofu", "started"].map(|name| project.scratch.path().join(name));
    // OpenTofu is killed instead of stopping in order, as when a grace period runs out.
    let script = format!(
        "#!/bin/sh\n[ \"$1\" = apply ] || exec '{0}' \"$@\"\n\
         trap 'kill -s KILL $! $$' INT\n'{0}' \"$@\" &\nwait\n",
        project.tofu.display()
    );
    fs::write(&wrapper, script).unwrap();
    fs::set_permissions(&wrapper, Permissions::from_mode(0o700)).unwrap();
    project.world.set("COUNTERPART_TOFU", wrapper.to_str().unwrap());
    let module = format!(
        r#"resource "terraform_data" "main" {{
          provisioner "local-exec" {{ command = "touch '{}'; sleep 600" }}
        }}"#,
        started.display()
    );
    project.write("main.tf", &module);

    let mut apply = project.world.command(&["apply", "staging"]);
    let host = apply.stdin(Stdio::null()).stdout(Stdio::piped()).stderr(Stdio::piped());
    let host = host.spawn().unwrap();
    eventually_blocking("the creation starts", || started.exists());
    signal(&host.id().to_string(), Signal::SIGTERM);
    let text = project.world.finish(host).text();
    assert_eq!(recommended_recovery(&text), ["recover", "shop.staging"]);
    for expected in ["(CANCELLED)", "may exist: terraform_data.main"] {
        assert!(text.contains(expected), "{text}");
    }
    assert!(text.contains("so run `recover` on this") && !text.contains("`refresh`"), "{text}");
    assert!(!text.contains("counterpart_tofu::"), "{text}");

    let refreshed = project.world.run(&["refresh", "staging"]);
    assert_eq!(refreshed.code, Some(0), "{}", refreshed.text());
    assert_eq!(recommended_recovery(&refreshed.stderr), ["recover", "shop.staging"]);
    assert_eq!(refreshed.stderr.matches("warn").count(), 1, "{}", refreshed.stderr);
    assert!(refreshed.stderr.contains("may have left unrecorded"), "{}", refreshed.stderr);
    let refusal = project.world.run(&["destroy", "staging", "--yes"]).text();
    assert!(refusal.contains("to recover") && !refusal.contains("--no-refresh"), "{refusal}");
    assert!(!refusal.contains("counterpart_tofu::"), "{refusal}");

    // Without this flag, the preview before the deletion is already refused.
    let refusal = project.world.run(&["destroy", "staging", "--yes", "--no-refresh"]).text();
    assert!(refusal.contains("error: nothing was changed: an `apply` by"), "{refusal}");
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
