//! Phases of a deployment, with each error of `deploy-app-phase`.

use std::fs::{self, File};
use std::sync::Arc;

use counterpart_plugin_sdk::deploy::{
    Deploy, DeployAppPhaseError, Phase, PhaseError, PhaseEventSender,
};
use counterpart_plugin_sdk::problem::{Credential, Internal};
use counterpart_plugin_sdk::testing::TestPlugin;
use counterpart_plugin_sdk::{Call, CallError, Outcome, Secret, Services};
use counterpart_plugin_tests::handler::Scripted;
use nix::sys::signal::Signal;

use crate::world::{LOCAL, PASSWORD, World, read_until, signal};

const SETTINGS: &str = "local:
    command: [sleep, 600]
    health: process
    secret_env: {KEY: !env SHOP_KEY}
    phases:
      migrate: [sh, -c, 'cat >$0/inputs; sleep 600 & echo migrated with $KEY', '{data}']
      fail: [sh, -c, 'echo no such table >&2; exit 3']
      hang: [sh, -c, 'echo waiting; sleep 600']
      typo: [./missing]";

fn applied() -> World {
    let mut world = World::with_provider(&LOCAL, SETTINGS);
    world.set("SHOP_KEY", PASSWORD);
    world.succeed(&["apply", "staging"]);
    world
}

#[track_caller]
fn assert_fails(world: &World, arguments: &[&str], expected: &str) {
    let failed = world.run(&[&["deploy", "staging"], arguments].concat());
    assert!(
        failed.code.is_some_and(|code| code != 0) && failed.stderr.contains(expected),
        "{failed:?}"
    );
}

#[test]
fn a_phase_gets_its_inputs_unchanged_and_is_recorded() {
    let world = applied();
    let inputs = b"{not: json\0\xff";
    fs::write(world.path("inputs"), inputs).unwrap();
    let ran = world.run(&["deploy", "staging", "migrate", "--inputs", "inputs"]);
    assert!(ran.code == Some(0) && ran.stderr.contains("migrated with [redacted]"), "{ran:?}");
    assert_eq!(fs::read(world.path("sites/shop.staging/site/data/inputs")).unwrap(), inputs);
    let history = world.succeed(&["history", "staging"]);
    assert!(history.contains("deploy-app-phase") && history.contains("migrate"), "{history}");
    assert_fails(
        &world,
        &["migrate", "--inputs", "absent"],
        "failed to read the inputs file `absent`",
    );
    File::create(world.path("inputs")).unwrap().set_len((16 << 20) + 1).unwrap();
    let oversized =
        world.command(&["deploy", "staging", "migrate", "--inputs", "inputs"]).output().unwrap();
    assert!(String::from_utf8_lossy(&oversized.stderr).contains("than 16 MiB"), "{oversized:?}");
    fs::remove_file(world.path("inputs")).unwrap();

    let file = fs::read_to_string(world.path("counterpart.yaml")).unwrap();
    world.configure(&file.replace("region:", "protected: true, region:"));
    assert_fails(&world, &["migrate"], "`--allow-unknown-effect`");
    world.succeed(&["deploy", "staging", "migrate", "--allow-unknown-effect"]);
    world.configure(&file);
    world.succeed(&["destroy", "staging", "--yes"]);
}

#[test]
fn a_failed_phase_has_its_code_and_leaves_the_stack_as_it_is() {
    let mut world = applied();
    assert_fails(&world, &["seed"], "(NOT_FOUND): there is no phase `seed`");
    assert_fails(&world, &["typo"], "(INVALID): the phase cannot be started");
    assert_fails(&world, &["fail"], "(UPSTREAM): the phase `fail` has ended with exit status: 3");
    assert_fails(&world, &["hang", "--timeout", "1s"], "(TIMEOUT)");

    let mut host = world.command(&["deploy", "staging", "hang"]).spawn().unwrap();
    read_until(&mut host, "hang: waiting");
    let second = world.run(&["deploy", "staging", "migrate"]);
    assert!(
        second.code != Some(0) && !second.stderr.contains("CONFLICT"),
        "the host has a lock too: {second:?}"
    );
    signal(&host.id().to_string(), Signal::SIGINT);
    let cancelled = world.finish(host);
    assert!(cancelled.stderr.contains("(CANCELLED)"), "{cancelled:?}");

    let lock = File::create(world.path("sites/shop.staging/operation.lock")).unwrap();
    lock.lock().unwrap();
    assert_fails(&world, &["migrate"], "(CONFLICT)");
    lock.unlock().unwrap();

    let [root, other] =
        ["sites", "other"].map(|name| world.path(name).to_str().unwrap().to_owned());
    world.set("COUNTERPART_LOCAL_ROOT", &other);
    assert_fails(&world, &["migrate"], "(INTEGRITY)");
    world.set("COUNTERPART_LOCAL_ROOT", &root);
    assert_eq!(world.json(&["status", "staging"]).pop().unwrap()["health"], "healthy");
    world.succeed(&["destroy", "staging", "--yes"]);
}

#[test]
fn a_provider_without_phases_is_refused() {
    let world = World::new();
    world.succeed(&["apply", "staging"]);
    assert_fails(&world, &["migrate"], "it doesn't support the `deploy-app-phase` operation");
}

/// Fails in the ways that the local provider cannot.
struct Failing;

impl Deploy for Failing {
    async fn deploy_app_phase(
        &self,
        _: Call,
        phase: Phase,
        _: PhaseEventSender,
    ) -> Result<(), PhaseError> {
        let token = Secret::new("an-expired-token".to_owned());
        Err(match phase.name.as_str() {
            "sign-in" => {
                Credential::new(Outcome::NothingChanged, format!("refused {}", token.reveal()))
                    .into()
            }
            _ => Internal::new(Outcome::Unknown, "a bug").into(),
        })
    }
}

#[tokio::test]
async fn errors_of_a_handler_arrive_without_secrets() {
    let services = Services::from(Scripted { script: Arc::default() }).with_deploy(Failing);
    let plugin = TestPlugin::in_process(services).await;
    let refused = plugin.deploy_app_phase(None, "sign-in", b"").await;
    assert!(
        matches!(&refused, Err(CallError::Problem(DeployAppPhaseError::Credential(problem)))
            if problem.message == "refused [redacted]"),
        "{refused:?}"
    );
    let failed = plugin.deploy_app_phase(None, "other", b"").await;
    assert!(
        matches!(failed, Err(CallError::Problem(DeployAppPhaseError::Internal(_)))),
        "{failed:?}"
    );
    plugin.stop().await;
}
