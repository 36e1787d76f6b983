//! States that providers report in the middle of a change.

use std::process::Command;

use counterpart_plugin_sdk::testing::TestPlugin;
use counterpart_plugin_sdk::types::{ProviderState, StackRequest};
use counterpart_test_support::wait::eventually;
use nix::sys::signal::Signal;
use serde_json::Value;

use crate::go;
use crate::supervision::{WAITING, close_gate, open_gate, send};
use crate::world::{EXAMPLE, World, read_until, signal};

/// Checks which state the next command passes to the provider.
fn check_revision(world: &World, revision: u32) {
    let status = world.run(&["status", "staging"]);
    assert!(status.stdout.contains(&format!("revision {revision} ")), "{}", status.text());
}

/// A provider whose `apply` checkpoints its revision plus 100, and plus 200 after a cancellation.
fn checkpointing_world() -> World {
    let mut world = World::new();
    world.set("EXAMPLE_CHECKPOINT", "apply");
    world
}

#[test]
fn the_result_replaces_a_checkpoint_and_a_failure_keeps_it() {
    let mut world = checkpointing_world();
    world.succeed(&["apply", "staging"]);
    assert_eq!(world.recorded("checkpoint "), "100 Stored");
    check_revision(&world, 1);
    world.set("EXAMPLE_ERROR", "apply:UPSTREAM:2");
    assert_eq!(world.run(&["apply", "staging"]).code, Some(1));
    check_revision(&world, 101);
}

#[test]
fn an_acknowledged_checkpoint_survives_a_killed_host_and_a_killed_provider() {
    let mut world = checkpointing_world();
    world.set("EXAMPLE_WAIT", "apply");
    // A state of this size exceeds the default limit of gRPC.
    world.set("EXAMPLE_PADDING", "5000000");
    for (victim, revision) in [("host", 100), ("provider", 200)] {
        world.record();
        let host = world.command(&["apply", "staging"]).spawn().unwrap();
        let provider = world.recorded("apply ");
        assert_eq!(world.recorded("checkpoint "), "100 Stored");
        signal(&if victim == "host" { host.id().to_string() } else { provider }, Signal::SIGKILL);
        world.finish(host);
        check_revision(&world, revision);
        world.set("EXAMPLE_PADDING", "0");
    }
}

#[test]
fn a_checkpoint_arrives_while_the_provider_cleans_up() {
    let mut world = checkpointing_world();
    world.set("EXAMPLE_WAIT", "apply");
    close_gate(&mut world);
    let mut host = world.command(&["apply", "staging"]).spawn().unwrap();
    world.recorded("apply ");
    send(&host, Signal::SIGINT);
    read_until(&mut host, WAITING);
    open_gate(&world);
    assert_eq!(world.finish(host).code, Some(1));
    assert_eq!(world.record().last().unwrap(), "checkpoint 200 Stored");
    check_revision(&world, 200);
}

#[test]
fn checkpoints_of_a_go_provider_survive_its_crash_and_ctrl_c() {
    let Some(mut world) = go::world() else { return };
    world.set("PROVIDER_FAULT", "checkpoint:apply,crash:apply");
    assert_eq!(world.run(&["apply", "staging"]).code, Some(1));
    check_revision(&world, 101);

    world.set("PROVIDER_FAULT", "clean-up:apply");
    let host = world.command(&["apply", "staging"]).spawn().unwrap();
    world.recorded("waiting");
    send(&host, Signal::SIGINT);
    let errors = world.finish(host).stderr;
    assert!(errors.contains(WAITING) && !errors.contains("does not report"), "{errors}");
    check_revision(&world, 202);
}

#[test]
fn a_damaged_checkpoint_is_refused_and_the_provider_learns_it() {
    let Some(mut world) = go::world() else { return };
    world.succeed(&["apply", "staging"]);
    world.set("PROVIDER_FAULT", "damaged-checkpoint:apply");
    let errors = world.run(&["apply", "staging"]).stderr;
    assert!(errors.contains("warning: failed to save the provider's checkpoint"), "{errors}");
    assert!(errors.contains("no checkpoint: the state does not match its digest"), "{errors}");
    check_revision(&world, 1);
}

async fn start(variables: &[(&str, &str)]) -> (TestPlugin, StackRequest) {
    let mut command = Command::new(EXAMPLE);
    command.envs(variables.iter().copied());
    let plugin = TestPlugin::start_command(command).await;
    let request = plugin.plan_stack("{}").await;
    (plugin, request)
}

fn revisions(states: &[ProviderState]) -> Vec<Value> {
    states
        .iter()
        .map(|state| serde_json::from_slice::<Value>(&state.content).unwrap()["revision"].take())
        .collect()
}

#[tokio::test]
async fn a_provider_runs_under_a_host_without_checkpoints_and_fails_if_one_is_refused() {
    let (plugin, request) = start(&[("EXAMPLE_CHECKPOINT", "apply")]).await;
    let apply = async || {
        plugin.apply(request.clone()).await.unwrap().done().await.map_err(|error| error.to_string())
    };
    apply().await.unwrap();
    let checkpoints = plugin.record_checkpoints().await;
    apply().await.unwrap();
    checkpoints.refuse("the disk is full");
    let error = apply().await.unwrap_err();
    assert!(error.contains("INTERNAL"), "{error}");
    assert_eq!(revisions(&checkpoints.states()), [100]);
    plugin.stop().await;
}

#[tokio::test]
async fn a_test_sees_the_checkpoints_of_a_cancelled_change() {
    let (plugin, request) =
        start(&[("EXAMPLE_CHECKPOINT", "apply"), ("EXAMPLE_WAIT", "apply")]).await;
    let checkpoints = plugin.record_checkpoints().await;
    let events = plugin.apply(request).await.unwrap();
    eventually("the first checkpoint", async || !checkpoints.states().is_empty()).await;
    drop(events);
    plugin.wait_for_cleanup().await;
    assert_eq!(revisions(&checkpoints.states()), [100, 200]);
    plugin.stop().await;
}

#[tokio::test]
async fn an_operation_without_a_state_has_no_checkpoints() {
    let (plugin, request) = start(&[("EXAMPLE_CHECKPOINT", "preview")]).await;
    let checkpoints = plugin.record_checkpoints().await;
    let error = plugin.preview(request).await.unwrap().done().await.unwrap_err();
    assert!(format!("{error:?}").contains("only a running `apply`"), "{error:?}");
    assert_eq!(checkpoints.states(), []);
    plugin.stop().await;
}
