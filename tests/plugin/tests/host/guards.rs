//! Commands that would delete live data or disclose a state are refused before they reach a
//! provider.

use counterpart_plugin_sdk::types::Outcome;

use crate::cloud::{APPLY, STATUS, Terminal};
use crate::world::World;

const DESTROY: &[&str] = &["destroy", "staging", "--yes"];
const TEARDOWN: &[&str] = &["teardown", "staging", "--yes"];
const FORCED: &[&str] = &["teardown", "staging", "--yes", "--without-destroy"];

fn check_refused(world: &World, command: &[&str], reason: &str) {
    world.record();
    let finished = world.run(command);
    assert!(
        finished.code != Some(0) && finished.stderr.contains(reason),
        "{command:?}: {}",
        finished.text()
    );
    assert_eq!(world.record(), Vec::<String>::new(), "{command:?}");
}

#[test]
fn protection_holds_if_the_file_or_the_state_asks_for_it() {
    let world = World::new();
    let declare = |environment: &str| {
        let shared = "project: shop\npresets: {safe: {protected: true}}\ntarget: {example: {}}";
        world.configure(&format!("{shared}\nenvironments: {{{environment}}}\n"));
    };
    for (applied, edits) in [
        ("staging: {}", &["staging: {protected: true}", "staging: {preset: safe}"][..]),
        (
            "staging: {protected: true}",
            &["staging: {protected: true}", "staging: {protected: false}", "other: {}"],
        ),
    ] {
        declare(applied);
        world.succeed(&["apply", "staging"]);
        for edit in edits {
            declare(edit);
            for command in [DESTROY, TEARDOWN, FORCED] {
                check_refused(&world, command, "`shop.staging` is protected");
            }
        }
    }
    declare("staging: {protected: false}");
    world.succeed(&["apply", "staging"]);
    world.succeed(DESTROY);
}

#[test]
fn a_stack_that_may_be_live_is_not_torn_down() {
    let mut world = World::new();
    for (command, failure, is_live) in [
        (&["apply", "staging"][..], None, true),
        (&["teardown", "staging", "--dry-run"], None, true),
        (DESTROY, Some(Outcome::PartlyChanged), true),
        (DESTROY, None, false),
        (&["apply", "staging"], Some(Outcome::NothingChanged), false),
        (&["apply", "staging"], Some(Outcome::PartlyChanged), true),
        (FORCED, None, false),
    ] {
        let error =
            failure.map(|outcome| format!("{}:INTERNAL:{}", command[0], i32::from(outcome)));
        world.set("EXAMPLE_ERROR", &error.unwrap_or_default());
        assert_eq!(world.run(command).code == Some(0), failure.is_none(), "{command:?}");
        if is_live {
            check_refused(&world, TEARDOWN, "has not been destroyed");
        } else {
            world.succeed(TEARDOWN);
        }
    }
}

#[test]
fn a_state_goes_only_to_the_provider_that_made_it() {
    let world = World::new();
    world.succeed(&["apply", "staging"]);
    world.configure("project: shop\nenvironments: {staging: {}}\ntarget: {local: {}}\n");
    for command in ["plan", "preview", "cost", "apply"] {
        check_refused(&world, &[command, "staging"], "belongs to the provider `example`");
    }
    world.succeed(&["outputs", "staging"]);
    assert_eq!(world.record().len(), 1);
}

#[test]
fn a_dumb_terminal_shows_what_is_lost_too() {
    let mut world = World::live_cloud();
    world.set("TERM", "dumb");
    world.succeed(&["backup", "staging"]);
    let (mut terminal, host) = Terminal::start(&world, &["destroy", "staging"]);
    let shown = terminal.read_until("[y/N]");
    terminal.press("\n");
    assert_eq!(world.finish(host).code, Some(1));
    // This provider does not tell the time of a backup.
    assert!(
        shown.contains("`db.ssd`") && shown.contains("the latest database backup is `copy-1`\r\n"),
        "{shown}"
    );
}

#[test]
fn a_teardown_that_finds_nothing_says_so() {
    let mut world = World::live_cloud();
    world.set("CLOUD_ROOT", world.path("other-account").to_str().unwrap());
    let warning = "`shop.staging` is in the state, but the provider found none of its resources";
    world.refuse(&["teardown", "staging", "--without-destroy"], 2, &[warning]);
    world.succeed(DESTROY);
    assert!(world.run(STATUS).stderr.contains("`shop.staging` was destroyed"));
    let finished = world.run(TEARDOWN);
    assert!(
        finished.stdout.contains("found nothing to delete") && !finished.stderr.contains(warning),
        "{finished:?}"
    );
}

#[test]
fn destroy_warns_if_the_provider_looks_in_the_wrong_place() {
    let mut world = World::live_cloud();
    world.set("CLOUD_ROOT", world.path("other-account").to_str().unwrap());
    let warning = "`shop.staging` is in the state, but the provider found none of its resources";
    world.refuse(&["destroy", "staging"], 2, &[warning]);
    world.succeed(&["apply", "staging", "--yes"]);
    assert!(!world.run(DESTROY).stderr.contains(warning));
}

#[test]
fn only_protected_false_ends_the_protection() {
    let world = World::cloud();
    for (line, warning, is_protected) in [
        ("protected: true", "", true),
        ("", "`shop.staging` is still protected", true),
        ("protected: false", "will unprotect `shop.staging`", false),
        ("", "", false),
    ] {
        world.declare(&format!("region: eu, {line}"), "db: ssd");
        let shown = world.run(APPLY).stderr;
        assert!(
            shown.contains(warning) && shown.contains("warning") != warning.is_empty(),
            "{line}: {shown}"
        );
        assert_eq!(world.column(&["stacks"], "protected"), [is_protected], "{line}");
    }
}

#[test]
fn an_older_export_names_what_it_undoes_and_ends_no_protection_unasked() {
    const IMPORT: &[&str] = &["state", "import", "older.json", "--replace"];
    let world = World::live_cloud();
    world.succeed(&["state", "export", "older.json"]);
    world.declare("region: eu, protected: true", "db: ssd");
    world.succeed(APPLY);
    world.configure("project: shop\nenvironments: {staging: {}}\ntarget: {cloud: {}}\n");
    world.refuse(&[IMPORT, &["--yes"]].concat(), 1, &["warning", "apply", "`--end-protection`"]);
    world.refuse(
        &["state", "rollback", "staging", "1"],
        2,
        &["warning", "will remain protected", "`--yes`"],
    );
    world.refuse(STATUS, 0, &["serial 4"]);
    world.succeed(&[IMPORT, &["--yes", "--end-protection"]].concat());
    world.refuse(STATUS, 0, &["serial 2"]);

    world.declare("region: eu", "db: ssd");
    world.succeed(APPLY);
    world.refuse(IMPORT, 2, &["warning", "apply", "`--yes`"]);
    world.configure(
        "project: shop\nunknown_effects: warn\nenvironments: {staging: {}}\ntarget: {cloud: {}}\n",
    );
    world.refuse(IMPORT, 0, &["warning", "apply"]);
}
