//! Both directions against HashiCorp's go-plugin, with the programs in `tests/plugin/go`.

use std::path::{Path, PathBuf};
use std::process::{Command, Output};
use std::sync::OnceLock;

use counterpart_plugin_sdk::testing::{Sample, TestPlugin};
use counterpart_test_support::components::component;
use counterpart_test_support::root;
use nix::sys::signal::Signal;

use crate::stories::run_all_commands;
use crate::world::{LOCAL, PASSWORD, World, check_no_secret, read_until, signal};

/// The folder with `host` and `provider`, if Go is installed.
fn programs() -> Option<&'static PathBuf> {
    static FOLDER: OnceLock<PathBuf> = OnceLock::new();
    let go = component("COUNTERPART_GO")?;
    Some(FOLDER.get_or_init(|| {
        let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("go-plugin/");
        let mut build = Command::new(go);
        build.current_dir(root().join("tests/plugin/go")).args(["build", "-buildvcs=false", "-o"]).arg(&folder);
        assert!(build.args(["./host", "./provider"]).status().unwrap().success());
        folder
    }))
}

fn world() -> Option<World> {
    let settings = format!("go-example: {{size: 2, password: {PASSWORD}}}");
    Some(World::with_provider(&programs()?.join("provider"), &settings))
}

fn run_go_host(flags: &[&str], folder: &Path) -> Option<Output> {
    let mut host = Command::new(programs()?.join("host"));
    host.args(flags).arg(&*LOCAL).env("COUNTERPART_LOCAL_ROOT", folder).env("TMPDIR", folder);
    Some(host.output().unwrap())
}

#[test]
fn a_go_host_calls_every_operation_with_and_without_tls() {
    let folder = tempfile::tempdir().unwrap();
    let Some(encrypted) = run_go_host(&[], folder.path()) else { return };
    let [encrypted, plain] = [encrypted, run_go_host(&["-plain"], folder.path()).unwrap()].map(|output| {
        let log = String::from_utf8_lossy(&output.stderr);
        assert!(output.status.success(), "{log}");
        check_no_secret(&log);
        String::from_utf8(output.stdout).unwrap()
    });
    assert_eq!(encrypted, plain);
    assert_eq!(std::fs::read_dir(&folder).unwrap().count(), 0, "a socket or a stack is left");
    insta::assert_snapshot!(plain);
}

#[test]
fn a_go_host_learns_that_multiplexing_is_not_supported() {
    let folder = tempfile::tempdir().unwrap();
    let Some(output) = run_go_host(&["-multiplex"], folder.path()) else { return };
    let log = String::from_utf8_lossy(&output.stderr);
    assert!(log.contains("plugin does not support the feature"), "{log}");
}

#[test]
fn every_command_works_with_a_go_provider() {
    let Some(mut world) = world() else { return };
    world.set("PROVIDER_FAULT", "leak");
    run_all_commands(&world, "web", "registry");
}

/// `counterpart-plugins` always requires TLS, so the host here is that of the SDK.
#[tokio::test]
async fn every_operation_works_with_a_go_provider_without_tls() {
    let Some(programs) = programs() else { return };
    let plugin = TestPlugin::start(programs.join("provider")).await;
    plugin.check_life_cycle(Sample { settings: "{}", command: &["true"], audience: "registry" }).await;
    plugin.stop().await;
}

#[test]
fn each_fault_of_a_go_provider_is_one_error() {
    let Some(mut world) = world() else { return };
    let faults = "exit banner long-line old-interface no-health other-id other-version other-major few-operations \
                  crash:apply error:apply no-details:apply unknown-code:apply gap no-done two-dones";
    let mut errors = String::new();
    for fault in faults.split_whitespace() {
        world.set("PROVIDER_FAULT", fault);
        let last = world.json(&["apply", "staging"]).pop().unwrap();
        assert_eq!(last["event"], "failed", "{fault}");
        let text = |name: &str| last[name].as_str().unwrap_or("-").split("; last lines").next().unwrap();
        errors.push_str(&format!("{fault}: {} {}\n  {}\n", text("code"), text("outcome"), text("message")));
    }
    insta::assert_snapshot!(errors);
}

#[test]
fn harmless_faults_of_a_go_provider_are_tolerated() {
    let Some(mut world) = world() else { return };
    for fault in ["no-controller,no-schema", "stay,child", "long-log,big"] {
        world.set("PROVIDER_FAULT", fault);
        world.succeed(&["apply", "staging"]);
    }
}

/// grpc-go sends each event in a frame of its own, and faster than the host prints them.
#[test]
fn a_flood_of_small_events_arrives_completely() {
    let Some(mut world) = world() else { return };
    world.set("PROVIDER_FAULT", "flood:apply");
    let output = world.run(&["--json", "apply", "staging"]);
    assert_eq!(output.code, Some(0), "{:?}", output.stdout.lines().last());
    assert_eq!(output.stdout.matches("\"step ").count(), 100_000);
}

#[test]
fn a_go_provider_that_ignores_the_cancellation_is_stopped() {
    let Some(mut world) = world() else { return };
    world.set("PROVIDER_FAULT", "deaf:apply,stay");
    let mut host = world.command(&["apply", "staging"]).spawn().unwrap();
    read_until(&mut host, "2 of 2");
    signal(&host.id().to_string(), Signal::SIGINT);
    let errors = world.finish(host).stderr;
    assert!(errors.contains("error: `apply` failed (CANCELLED)"), "{errors}");
}
