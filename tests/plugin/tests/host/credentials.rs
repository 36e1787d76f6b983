//! Credentials that were renewed since the last `apply`.

use crate::cloud::{APPLY, DESTROY, STATUS};
use crate::world::World;

const RENEWED: &str = "using the current `!env` and `!file` values";

fn declare(world: &World, region: &str, volumes: &str) {
    let target =
        format!("target:\n  cloud:\n    volumes: {{{volumes}}}\n    token: !env SHOP_TOKEN\n");
    world.configure(&format!(
        "project: shop\nenvironments: {{staging: {{region: {region}}}}}\n{target}"
    ));
}

/// The cloud accepts only the new token from now on.
fn renew(world: &mut World, token: &str) {
    world.set("CLOUD_TOKEN", token);
    world.set("SHOP_TOKEN", token);
}

fn applied() -> World {
    let mut world = World::cloud();
    declare(&world, "eu", "db: ssd");
    renew(&mut world, "token-1");
    world.succeed(APPLY);
    world
}

#[test]
fn commands_use_a_renewed_token_but_no_other_new_setting() {
    let mut world = applied();
    declare(&world, "eu", "db: disk, media: disk");
    renew(&mut world, "token-2");
    world.refuse(STATUS, 0, &[RENEWED, "is healthy"]);
    world.refuse(&["refresh", "staging"], 0, &[RENEWED, "1 unchanged"]);
    // `refresh` has stored the new plan.
    world.set("SHOP_TOKEN", "");
    world.succeed(STATUS);

    let teardown = &["teardown", "staging", "--delete-backups", "--yes"][..];
    for (token, command) in
        [("token-3", &["backup", "staging"][..]), ("token-4", DESTROY), ("token-5", teardown)]
    {
        renew(&mut world, token);
        world.succeed(command);
    }
    assert!(world.data().is_empty());
}

#[test]
fn a_new_value_waits_for_apply_while_the_stored_one_works() {
    let mut world = applied();
    world.set("SHOP_TOKEN", "not-valid-yet");
    world.succeed(STATUS);
    world.set("CLOUD_TOKEN", "another");
    world.refuse(STATUS, 1, &[RENEWED, "the session has expired"]);
}

#[test]
fn a_changed_reference_that_is_no_credential_never_reaches_destroy() {
    let mut world = World::cloud();
    declare(&world, "eu", "db: !env SHOP_KIND");
    world.set("SHOP_KIND", "kind-one");
    renew(&mut world, "token-1");
    world.succeed(APPLY);

    world.set("SHOP_KIND", "kind-two");
    renew(&mut world, "token-2");
    world.refuse(DESTROY, 1, &["a non-credential value has changed"]);
    assert_eq!(world.data().len(), 1);

    world.set("SHOP_KIND", "kind-one");
    world.succeed(DESTROY);
    assert!(world.data().is_empty());
}

#[test]
fn a_token_is_renewed_although_status_does_not_fail_without_it() {
    let mut world = applied();
    world.set("CLOUD_HEALTH", "lenient");
    renew(&mut world, "token-2");
    world.refuse(STATUS, 0, &[RENEWED, "is healthy"]);
}

#[test]
fn after_a_failed_move_a_renewed_token_reaches_both_regions() {
    let mut world = applied();
    declare(&world, "us", "db: ssd");
    assert_eq!(world.run_with_fault(&["apply", "staging", "--yes"], "apply:partly").code, Some(1));
    assert_eq!(world.data().len(), 2);
    renew(&mut world, "token-2");
    world.succeed(DESTROY);
    assert!(world.data().is_empty());
}
