//! Ctrl-C, killed processes, two hosts at a time, and damaged files.

use std::fs;
use std::process::Child;

use nix::sys::signal::Signal;

use crate::world::{KEY, World, read_until, signal};

/// Applies a stack once, and begins a second `apply` that waits in the provider.
fn apply_twice(world: &mut World) -> (Child, String) {
    world.succeed(&["apply", "staging"]);
    world.record();
    world.set("EXAMPLE_WAIT", "apply");
    let mut host = world.command(&["apply", "staging"]).spawn().unwrap();
    read_until(&mut host, "1 of 2");
    let provider = world.recorded("apply ");
    world.record();
    (host, provider)
}

/// Checks that the state is that of the first `apply`, and that the user is warned.
fn check_first_state(world: &World, warning: &str) {
    // A backup does not clear the warning.
    world.succeed(&["backup", "staging"]);
    let status = world.run(&["status", "staging"]);
    assert!(status.stdout.contains("revision 1 "), "{}", status.text());
    assert!(status.stderr.contains(warning), "{}", status.stderr);
    assert!(
        status.code == Some(1)
            && status.stdout.starts_with("the health of `shop.staging` is unknown")
    );
    world.succeed(&["refresh", "staging"]);
    assert!(!world.run(&["status", "staging"]).stderr.contains("note:"), "the warning is gone");
}

#[test]
fn an_interrupt_cancels_the_call() {
    let mut world = World::new();
    let (host, _) = apply_twice(&mut world);
    signal(&host.id().to_string(), Signal::SIGINT);
    let finished = world.finish(host);
    assert_eq!(finished.code, Some(1), "{}", finished.text());
    let message = "error: `apply` failed (CANCELLED): cancelled; some changes were made, so run \
                   `refresh` before you continue";
    assert_eq!(finished.stderr.lines().last(), Some(message));
    assert_eq!(world.record(), ["cancelled"]);
    check_first_state(&world, "failed after making some changes");
}

#[test]
fn a_killed_host_loses_no_acknowledged_state() {
    let mut world = World::new();
    let (host, _) = apply_twice(&mut world);
    signal(&host.id().to_string(), Signal::SIGKILL);
    world.finish(host);
    check_first_state(&world, "was interrupted, and may have made changes");
}

#[test]
fn a_killed_provider_is_not_called_again() {
    let mut world = World::new();
    let (host, provider) = apply_twice(&mut world);
    signal(&provider, Signal::SIGKILL);
    let finished = world.finish(host);
    assert_eq!(finished.code, Some(1), "{}", finished.text());
    let message = "the provider's process exited: signal: 9 (SIGKILL); changes may have been made";
    assert!(finished.stderr.contains(message), "{}", finished.stderr);
    assert_eq!(world.record(), Vec::<String>::new());
    check_first_state(&world, "was interrupted, and may have made changes");
}

#[test]
fn two_hosts_do_not_change_the_same_stack() {
    let mut world = World::new();
    let (host, _) = apply_twice(&mut world);
    let second = world.run(&["apply", "staging"]);
    assert_eq!(second.code, Some(1), "{}", second.text());
    assert!(
        second.stderr.contains("another process is working on `shop.staging`"),
        "{}",
        second.stderr
    );
    let status = world.run(&["status", "staging"]);
    assert!(status.stderr.contains("is still running in another process"), "{}", status.stderr);
    assert!(status.stdout.contains("revision 1 "), "{}", status.text());
    signal(&host.id().to_string(), Signal::SIGTERM);
    assert_eq!(world.finish(host).code, Some(1));
}

#[test]
fn a_damaged_state_is_refused() {
    let world = World::new();
    world.succeed(&["apply", "staging"]);
    let path = world.path(".counterpart/stacks.db");
    let mut bytes = fs::read(&path).unwrap();
    // Free pages can hold older copies.
    while let Some(at) = bytes.windows(KEY.len()).position(|window| window == KEY.as_bytes()) {
        bytes[at] ^= 1;
    }
    fs::write(&path, bytes).unwrap();
    world.record();
    for command in
        [&["apply", "staging"][..], &["status", "staging"], &["destroy", "staging", "--yes"]]
    {
        let finished = world.run(command);
        assert_eq!(finished.code, Some(1), "{}", finished.text());
        assert!(
            finished.stderr.contains("the stored state of `shop.staging` is damaged"),
            "{}",
            finished.stderr
        );
    }
    assert_eq!(world.record(), Vec::<String>::new());
}
