//! Data is deleted only after a check without errors has said so, and the operator has agreed.

use std::fs;

use nix::sys::signal::Signal;

use crate::cloud::{APPLY, DESTROY, Terminal};
use crate::world::{LOCAL, World, signal};

const APPLY_YES: &[&str] = &["apply", "staging", "--yes"];
const TEARDOWN: &[&str] =
    &["teardown", "staging", "--without-destroy", "--delete-backups", "--yes"];
const RESTORE: &[&str] = &["restore", "staging", "copy-1", "--yes"];

/// The same command without its last argument, `--yes`.
fn asking<'c>(command: &'c [&'c str]) -> &'c [&'c str] {
    command.split_last().unwrap().1
}

#[test]
fn each_deletion_tells_what_is_lost_before_it_asks() {
    let world = World::live_cloud();
    world.succeed(&["backup", "staging"]);
    world.declare("region: eu", "db: disk");
    for (command, loss) in [
        (APPLY_YES, "replace volume `db.ssd`"),
        (DESTROY, "file `db.ssd` in eu"),
        (TEARDOWN, "delete file `copy-1` in eu"),
        (RESTORE, "replace database with backup `copy-1`"),
    ] {
        world.refuse(asking(command), 2, &["will be lost", loss, "`--yes`"]);
    }
    world.succeed(APPLY_YES);
    assert!(!world.data().contains_key("eu/shop.staging/volumes/db.ssd"));
}

#[test]
fn an_unannounced_deletion_or_an_incomplete_log_fails_the_command() {
    let mut world = World::new();
    world.succeed(&["apply", "staging"]);
    for (variable, command, message) in [
        ("EXAMPLE_UNREADABLE_LOG", "logs", "failed to read `1`: gone"),
        ("EXAMPLE_SURPRISE_DELETIONS", "apply", "than its preview showed"),
    ] {
        world.set(variable, "1");
        let failed = world.run(&[command, "staging"]);
        assert!(failed.code == Some(1) && failed.text().contains(message), "{failed:?}");
    }
}

#[test]
fn only_yes_on_a_terminal_deletes() {
    let world = World::live_cloud();
    for answer in [Some("\n"), None, Some("y\n")] {
        let (mut terminal, host) = Terminal::start(&world, asking(DESTROY));
        assert!(terminal.read_until("[y/N]").contains("`db.ssd`"));
        match answer {
            Some(answer) => terminal.press(answer),
            None => signal(&host.id().to_string(), Signal::SIGINT),
        }
        let agrees = answer == Some("y\n");
        assert_eq!(world.finish(host).code, Some(i32::from(!agrees)), "{answer:?}");
        assert_eq!(world.data().is_empty(), agrees, "{answer:?}");
    }
}

#[test]
fn a_broken_configuration_or_a_failed_check_deletes_nothing() {
    let mut world = World::live_cloud();
    world.refuse(RESTORE, 1, &["there is no such backup"]);
    world.succeed(&["backup", "staging"]);
    world.declare("region: eu", "");
    for (fault, commands) in
        [("preview", &[APPLY_YES, DESTROY][..]), ("check", &[DESTROY, TEARDOWN, RESTORE])]
    {
        world.set("CLOUD_FAULT", &format!("{fault}:refuse"));
        commands.iter().for_each(|command| {
            world.refuse(
                command,
                1,
                &["a preflight check failed, so nothing was changed", "the cloud is busy"],
            );
        });
    }
    world.set("CLOUD_FAULT", "");
    for rest in [
        "{staging: {protectd: true}}\ntarget: {cloud: {}}",
        "{staging: {}}\ntarget: {cloud: {protected: true}}",
    ] {
        world.configure(&format!("project: shop\nenvironments: {rest}\n"));
        for command in [APPLY_YES, DESTROY, TEARDOWN, RESTORE] {
            world.refuse(command, 2, &["fix the errors in"]);
        }
    }
}

#[test]
fn a_protected_stack_can_only_grow() {
    let world = World::live_cloud();
    world.declare("region: eu, protected: true", "");
    world.refuse(APPLY_YES, 1, &["delete volume `db.ssd`", "is protected"]);
    world.declare("region: eu, protected: true", "db: ssd, media: disk");
    world.succeed(APPLY);
    world.succeed(&["backup", "staging"]);
    world.refuse(&["state", "unprotect", "staging", "--yes"], 1, &["is protected"]);

    // Neither an edit nor a failed `apply` ends the protection.
    world.declare("region: eu", "db: ssd, media: disk");
    assert_eq!(world.run_with_fault(APPLY, "apply:partly").code, Some(1));
    world.declare("region: eu", "db: ssd");
    for command in [APPLY_YES, DESTROY, TEARDOWN, RESTORE, &["state", "forget", "staging", "--yes"]]
    {
        world.refuse(command, 1, &["is protected"]);
    }
    world.succeed(&["restore", "staging", "copy-1", "--despite-protection", "--yes"]);
    world.refuse(&["state", "unprotect", "staging"], 2, &["`--yes`"]);
    world.succeed(&["state", "unprotect", "staging", "--yes"]);
    world.succeed(APPLY_YES);
}

/// The local provider refuses by itself to destroy what its plan calls protected.
#[test]
fn the_provider_learns_that_the_protection_has_ended() {
    let world = World::with_provider(&LOCAL, "local: {}");
    let file = "project: shop\nenvironments: {staging: {protected: true}}\ntarget: {local: {}}";
    world.configure(file);
    world.succeed(APPLY);
    world.configure(&file.replace("true", "false"));
    world.succeed(&["state", "unprotect", "staging", "--yes"]);
    world.succeed(DESTROY);
    assert!(!world.path("sites/shop.staging/site").exists());
}

#[test]
fn a_loss_in_a_truncated_preview_needs_agreement() {
    let mut world = World::live_cloud();
    world.set("CLOUD_TRUNCATED", "1");
    world.declare("region: eu", "");
    world.refuse(APPLY, 2, &["delete volume `db.ssd`", "and possibly more", "`--yes`"]);
    world.declare("region: eu, protected: true", "");
    world.refuse(APPLY_YES, 1, &["is protected"]);
}

#[test]
fn without_a_preview_the_effect_is_unknown() {
    let mut world = World::cloud();
    world.set("CLOUD_NO_PREVIEW", "1");
    world.refuse(APPLY, 2, &["no way to tell what `apply` will do"]);
    world.succeed(APPLY_YES);
    let again = world.run(APPLY_YES);
    assert!(
        again.code == Some(0) && again.stderr.contains("no way to tell what `apply` will do"),
        "{again:?}"
    );
    world.declare("region: us", "db: ssd");
    world.refuse(APPLY, 2, &["will move from region `eu`", "will be lost"]);
    world.declare("region: us, protected: true", "db: ssd");
    world.refuse(APPLY_YES, 1, &["is protected"]);
    world.declare("region: eu, protected: true", "db: ssd");
    world.refuse(APPLY_YES, 1, &["may delete data", "`--allow-unknown-effect`"]);
    world.succeed(&["apply", "staging", "--allow-unknown-effect"]);
}

#[test]
fn an_unknown_effect_is_a_question_unless_a_script_opts_out() {
    let mut world = World::live_cloud();
    world.set("CLOUD_NO_PREVIEW", "1");
    world.declare("region: eu", "db: disk");
    let (mut terminal, host) = Terminal::start(&world, APPLY);
    assert!(terminal.read_until("[y/N]").contains("may delete data"));
    terminal.press("\n");
    assert_eq!(world.finish(host).code, Some(1));

    let file = fs::read_to_string(world.path("counterpart.yaml")).unwrap();
    world.configure(&format!("{file}unknown_effects: halt\n"));
    world.refuse(APPLY, 2, &["`unknown_effects` must be `warn` or `stop`"]);
    world.configure(&file);
    world.refuse(APPLY, 2, &["may delete data", "set `unknown_effects: warn`"]);
    world.succeed(APPLY_YES);
    world.configure(&format!("{file}unknown_effects: warn\n"));
    world.succeed(APPLY);
}

#[test]
fn a_rename_does_not_silently_orphan_a_stack() {
    let world = World::cloud();
    world.declare("region: eu, domain: shop.example", "db: ssd");
    world.succeed(APPLY);
    let original = fs::read_to_string(world.path("counterpart.yaml")).unwrap();
    let warning = "`shop.staging` is live, but not in the configuration";
    world.configure(&original.replace("staging:", "test:"));
    assert!(world.run(&["plan", "test"]).stderr.contains(warning));
    world.refuse(&["apply", "test"], 2, &[warning, "would take over the domain `shop.example`"]);

    world.configure(
        &original
            .replace("project: shop", "project: store")
            .replace("shop.example", "store.example"),
    );
    let applied = world.run(APPLY);
    assert!(applied.code == Some(0) && applied.stderr.contains(warning), "{applied:?}");
    assert_eq!(world.column(&["stacks"], "configured"), [false, true]);
    world.succeed(&["destroy", "shop.staging", "--yes"]);
    assert_eq!(world.data().into_keys().collect::<Vec<_>>(), ["eu/store.staging/volumes/db.ssd"]);
    assert!(!world.run(APPLY).stderr.contains("warning"));
}

#[test]
fn a_stack_of_another_state_is_neither_taken_over_nor_torn_down() {
    let mut world = World::live_cloud();
    world.set("COUNTERPART_STATE", "other.db");
    world.set("CLOUD_NO_PREVIEW", "1");
    world.refuse(APPLY_YES, 1, &["`.counterpart/stacks.db` does", "`--take-over`"]);
    world.set("CLOUD_NO_PREVIEW", "");
    fs::remove_file(world.path(".counterpart/stacks.db")).unwrap();
    world.refuse(
        APPLY_YES,
        1,
        &["the provider found resources that belong to it", "`--take-over`"],
    );
    world.refuse(&["teardown", "staging", "--yes"], 1, &["`db.ssd`", "`--without-destroy`"]);
    world.refuse(
        &["status", "staging"],
        1,
        &["using the state at `other.db`", "if the stack was applied elsewhere"],
    );
    world.succeed(&["apply", "staging", "--take-over"]);

    let before = world.data();
    world.succeed(&["state", "forget", "staging", "--yes"]);
    assert!(world.column(&["stacks"], "stack").is_empty());
    assert_eq!(world.data(), before);
}
