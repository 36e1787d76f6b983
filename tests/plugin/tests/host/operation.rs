//! What operators and their scripts need every day.

use nix::sys::signal::Signal;

use crate::cloud::{APPLY, DESTROY, STATUS, Terminal};
use crate::world::{World, read_until, signal};

const HISTORY: &[&str] = &["history", "staging"];

#[test]
fn backups_and_stacks_are_listed() {
    let world = World::live_cloud();
    world.succeed(&["backup", "staging"]);
    world.succeed(&["backup", "staging"]);
    assert_eq!(world.column(HISTORY, "result"), ["copy-2", "copy-1", ""]);
    let stacks = "STACK         CONDITION  CONFIGURED  PROTECTED  PROVIDER  REGION\n\
                  shop.staging  applied    yes         no         cloud     eu\n";
    assert_eq!(world.succeed(&["stacks"]), stacks);
    world.succeed(DESTROY);
    assert_eq!(world.column(&["stacks"], "condition"), ["destroyed"]);
    assert_eq!(world.column(&["backups", "staging"], "id"), ["copy-2", "copy-1"]);
}

#[test]
fn exec_has_the_exit_code_of_its_command_and_is_in_the_history() {
    let world = World::live_cloud();
    for (command, code) in [("0", 0), ("7", 7), ("256", 1)] {
        assert_eq!(world.run(&["exec", "staging", "--", command]).code, Some(code));
    }
    assert_eq!(world.column(HISTORY, "operation"), ["exec", "exec", "exec", "apply"]);
    assert_eq!(world.column(HISTORY, "code"), ["exit code 256", "exit code 7", "", ""]);
    world.succeed(STATUS);
}

#[test]
fn the_history_and_a_lock_name_the_author_and_a_command_can_wait() {
    let mut world = World::cloud();
    world.set("COUNTERPART_AUTHOR", "ada");
    let first = world.pause(APPLY);
    world.set("COUNTERPART_AUTHOR", "bob");
    let mut second =
        world.command(&["refresh", "staging", "--lock-timeout", "5m"]).spawn().unwrap();
    read_until(&mut second, "for ada");
    assert_eq!(world.resume(first).code, Some(0));
    assert_eq!(world.finish(second).code, Some(0));
    assert_eq!(world.column(HISTORY, "author"), ["bob", "ada"]);
}

#[test]
fn exec_passes_on_a_terminal_and_does_not_block_a_deployment() {
    let world = World::live_cloud();
    let (mut terminal, host) = Terminal::start(&world, &["exec", "staging", "--tty", "--", "0"]);
    terminal.read_until("80x24\n");
    assert!(terminal.is_raw());
    world.succeed(APPLY);
    signal(&host.id().to_string(), Signal::SIGWINCH);
    terminal.read_until("80x24\n");
    terminal.press("\u{3}");
    assert_eq!(world.finish(host).stdout, "[3]");
    assert!(!terminal.is_raw());
    assert_eq!(world.column(HISTORY, "outcome"), ["SUCCEEDED"; 3]);
}

#[test]
fn status_tells_scripts_the_health() {
    let mut world = World::live_cloud();
    let check = &["status", "staging", "--check"];
    world.succeed(check);
    world.succeed(DESTROY);
    world.refuse(STATUS, 0, &["is unavailable"]);
    world.refuse(check, 1, &["is unavailable"]);
    world.set("CLOUD_HEALTH", "unknown");
    world.refuse(STATUS, 1, &["the health of `shop.staging` is unknown"]);
}

#[test]
fn a_mistyped_environment_is_an_error() {
    let world = World::cloud();
    world.succeed(HISTORY);
    assert!(!world.path(".counterpart/stacks.db").exists());
    world.succeed(APPLY);
    for command in ["history", "backups", "status", "refresh", "destroy", "teardown", "apply"] {
        world.refuse(
            &[command, "stagin"],
            2,
            &["unknown environment `stagin`; the configuration defines `staging`"],
        );
    }
}

#[test]
fn the_limit_of_a_long_operation_can_be_set() {
    let world = World::live_cloud();
    // The provider never goes on, and the limit of the contract is 15 minutes.
    let finished =
        world.run_with_fault(&["backup", "staging", "--timeout", "200ms"], "backup:pause");
    assert!(
        finished.code == Some(1) && finished.stderr.contains("`backup` failed"),
        "{finished:?}"
    );
    world.succeed(&["backup", "staging", "--timeout", "1000years"]);
    world.refuse(&["apply", "staging", "--timeout", "0s"], 2, &["greater than zero"]);
}

#[test]
fn a_provider_with_slow_reads_gets_longer_limits() {
    let mut world = World::new();
    world.succeed(&["apply", "staging", "--yes"]);
    world.set("EXAMPLE_LIMITS", "1");

    // The header has at most eight digits, and the unit `u` or `m`.
    for (capability, command, expected) in [
        ("other", &["validate"][..], "limit of validate-config: 15000000u"),
        ("other", STATUS, "limit of status: 60000000u"),
        ("reads.slow", &["validate"], "limit of validate-config: 600000m"),
        ("reads.slow", STATUS, "limit of status: 600000m"),
        ("reads.slow", &["status", "staging", "--timeout", "30m"], "limit of status: 1800000m"),
    ] {
        world.set("EXAMPLE_CAPABILITY", capability);
        world.succeed(command);
        let record = world.record();
        assert!(record.iter().any(|line| line == expected), "{expected}: {record:?}");
    }
}

#[test]
fn each_command_tells_that_a_host_was_killed() {
    let world = World::live_cloud();
    world.kill(world.pause(APPLY));
    assert_eq!(world.column(HISTORY, "outcome"), ["UNKNOWN", "SUCCEEDED"]);
    assert_eq!(world.column(&["stacks"], "condition"), ["unknown"]);
    for (command, code) in
        [("plan", 0), ("preview", 0), ("status", 1), ("outputs", 1), ("refresh", 0)]
    {
        world.refuse(&[command, "staging"], code, &["`apply` started at 2", "was interrupted"]);
    }
    assert_eq!(world.column(HISTORY, "code"), ["", "interrupted", ""]);
    world.succeed(STATUS);
}
