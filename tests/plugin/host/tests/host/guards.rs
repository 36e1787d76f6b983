//! Commands that would delete live data or disclose a state are refused before they reach a provider.

use counterpart_plugin_sdk::types::Outcome;

use crate::world::World;

const DESTROY: &[&str] = &["destroy", "staging", "--yes"];
const TEARDOWN: &[&str] = &["teardown", "staging", "--yes"];
const FORCED: &[&str] = &["teardown", "staging", "--yes", "--without-destroy"];

fn check_refused(world: &World, command: &[&str], reason: &str) {
    world.record();
    let finished = world.run(command);
    assert!(finished.code != Some(0) && finished.stderr.contains(reason), "{command:?}: {}", finished.text());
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
        ("staging: {protected: true}", &["staging: {protected: true}", "staging: {protected: false}", "other: {}"]),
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
        let error = failure.map(|outcome| format!("{}:INTERNAL:{}", command[0], i32::from(outcome)));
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
