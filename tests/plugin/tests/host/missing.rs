//! What the provider does not find is neither forgotten nor made anew without a question, and the
//! state can return.

use std::fs;

use crate::cloud::{APPLY, STATUS};
use crate::world::{LOCAL, World};

const REFRESH: &[&str] = &["refresh", "staging"];
const NOTHING: &str = "`shop.staging` is in the state, but the provider found none of its \
                       resources";

fn use_account(world: &mut World, name: &str) {
    world.set("CLOUD_ROOT", world.path(name).to_str().unwrap());
}

#[test]
fn another_account_needs_agreement_and_under_protection_a_flag() {
    let mut world = World::live_cloud();
    use_account(&mut world, "other");
    for command in [APPLY, REFRESH] {
        world.refuse(command, 2, &[NOTHING, "`--yes`"]);
    }
    world.declare("region: eu, protected: true", "db: ssd");
    for command in [
        &["apply", "staging", "--yes", "--allow-unknown-effect"][..],
        &["refresh", "staging", "--yes"],
    ] {
        world.refuse(command, 1, &[NOTHING, "`--allow-missing`"]);
    }
    assert!(!world.path("other/eu").exists());
    // The checkpoints of the rejected calls are undone.
    use_account(&mut world, "cloud");
    world.refuse(STATUS, 0, &["is healthy", "serial 2"]);
}

#[test]
fn an_incomplete_change_does_not_hide_that_a_stack_has_existed() {
    let mut world = World::live_cloud();
    assert_eq!(world.run_with_fault(APPLY, "apply:partly").code, Some(1));
    use_account(&mut world, "other");
    for command in [REFRESH, APPLY] {
        world.refuse(command, 2, &[NOTHING]);
    }
}

#[test]
fn what_never_existed_is_not_missing() {
    let world = World::cloud();
    assert_eq!(world.run_with_fault(APPLY, "apply:partly").code, Some(1));
    fs::remove_dir_all(world.path("cloud/eu")).unwrap();
    world.succeed(REFRESH);
    world.declare("region: eu", "");
    world.succeed(APPLY);
    world.succeed(REFRESH);
    for volumes in ["db: ssd", "db: ssd, media: disk"] {
        world.declare("region: eu", volumes);
        assert!(!world.run(APPLY).stderr.contains("warning"), "{volumes}");
    }
}

#[test]
fn one_missing_resource_is_named() {
    let world = World::live_cloud();
    world.declare("region: eu", "db: ssd, media: disk");
    world.succeed(APPLY);
    fs::remove_file(world.path("cloud/eu/shop.staging/volumes/db.ssd")).unwrap();
    for command in [APPLY, REFRESH] {
        world.refuse(command, 2, &["can't find 1 of the resources", "missing volume `db.ssd`"]);
    }
}

#[test]
fn the_local_provider_starts_a_stopped_application_but_not_on_a_missing_folder() {
    let world = World::with_provider(
        &LOCAL,
        "local: {command: [sh, -c, 'until rm stop; do sleep 0.1; done'], health: process}",
    );
    world.succeed(APPLY);
    let data = world.path("sites/shop.staging/site/data");
    fs::rename(&data, world.path("moved")).unwrap();
    world.refuse(APPLY, 2, &["missing folder `database`"]);
    assert!(!data.exists());

    fs::rename(world.path("moved"), &data).unwrap();
    fs::write(data.join("stop"), "").unwrap();
    world.wait_for_processes();
    assert!(world.succeed(REFRESH).contains("1 deleted"));
    assert!(world.succeed(APPLY).contains("1 created"));
    world.succeed(&["destroy", "staging", "--yes"]);
}

#[test]
fn a_rollback_returns_to_an_earlier_state_and_keeps_protection_and_backups() {
    let mut world = World::live_cloud();
    world.succeed(&["backup", "staging"]);
    use_account(&mut world, "other");
    world.declare("region: eu, protected: true", "db: ssd");
    world.succeed(&["apply", "staging", "--allow-missing"]);
    use_account(&mut world, "cloud");
    world.declare("region: eu", "db: ssd");

    let versions = world.json(&["state", "versions", "staging"]).pop().unwrap()["versions"].take();
    assert_eq!([&versions[0]["before"], &versions[1]["before"]], ["apply", "backup"]);
    world.refuse(&["state", "rollback", "staging", "1"], 2, &["`--yes`"]);
    world.refuse(&["state", "rollback", "staging", "7", "--yes"], 2, &["`state versions staging`"]);
    world.succeed(&["state", "rollback", "staging", "1", "--yes"]);
    world.refuse(STATUS, 0, &["serial 2"]);
    assert_eq!(world.column(&["stacks"], "protected"), [true]);
    assert_eq!(world.column(&["backups", "staging"], "id"), ["copy-1"]);
    world.succeed(&["state", "rollback", "staging", "3", "--yes"]);
    world.refuse(STATUS, 0, &["serial 4"]);
}
