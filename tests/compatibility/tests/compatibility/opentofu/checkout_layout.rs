//! Stacks, resources and plans of the release `b3994ddc` keep their values and the modes of their
//! files, in any folder.
//!
//! That release gave a called module a relative `path.module`, on which the disk of the samples
//! depends. Their commands write the mode of `schema.sql` to a file. The environment `fresh` has
//! only a saved plan.

use std::fs::{self, Permissions};
use std::os::unix::fs::PermissionsExt;

use serde_json::Value;

use super::{check_replacement, stack_outputs, with_tofu};
use crate::sample::Sample;
use crate::stored_data::{APPLY_SAVED_PLAN, PLUGIN_HOST, check_state, imported, install_provider};

const RELEASE: &str = "b3994ddc";
const CONTROL: &str = "counterpart-control";
const SERVE: &str = "--config settings.toml serve";

/// The `path.module` of the two called modules.
const PATHS: &str = "../modules/app ../network";

/// The mode with which the release applied `schema.sql`. All other files had 600, as in a copy.
const APPLIED_MODE: u32 = 0o640;

/// `None` if OpenTofu is not installed.
fn open(name: &str) -> Option<Sample> {
    // The commands of the module need `stat`.
    with_tofu(Sample::open(RELEASE, name).with_variable("PATH", &std::env::var("PATH").unwrap()))
}

fn set_mode(sample: &Sample, mode: u32) {
    let schema = sample.path("modules/app/schema.sql");
    fs::set_permissions(schema, Permissions::from_mode(mode)).unwrap();
}

/// Checks and removes a file that a command of the module has written.
fn check_mode(sample: &Sample, file: &str) {
    assert_eq!(sample.read(file), format!("{APPLIED_MODE:o}\n"));
    fs::remove_file(sample.path(file)).unwrap();
}

fn status(sample: &Sample, environment: &str) -> Value {
    sample.run_json(&format!("{CONTROL} status --environment {environment} --json"))
}

fn apply(sample: &Sample, plan: &str) {
    sample.run(&format!("{CONTROL} apply {plan} --poll-interval 50ms"));
}

/// The report of `drift`, which has to find some.
fn drift(sample: &Sample) -> String {
    let output = sample.command(&format!("{CONTROL} drift --exit-code")).output().unwrap();
    assert_eq!(output.status.code(), Some(3), "{output:?}");
    String::from_utf8(output.stdout).unwrap()
}

#[test]
fn the_control_plane_opens_its_state_and_its_export() {
    let sample = || Sample::open(RELEASE, "provisioner-tofu");
    check_state(&sample(), CONTROL);
    check_state(&imported(sample(), CONTROL), CONTROL);
}

#[test]
fn the_provisioner_applies_saved_plans_and_replaces_nothing_else() {
    let Some(mut sample) = open("provisioner-tofu") else { return };
    set_mode(&sample, APPLIED_MODE);
    let _provisioner = sample.serve_provisioner(SERVE, "");
    let outputs = |environment| status(&sample, environment)[0]["outputs"].take();
    sample.run(&format!("{CONTROL} drift --exit-code"));

    let before = outputs("test");
    apply(&sample, "next.plan");
    let after = outputs("test");
    check_replacement(&before, &after);
    assert_eq!(after["paths"], PATHS);
    check_mode(&sample, "mode.txt");

    // A plan for one environment stays valid if another one changes.
    apply(&sample, "first.plan");
    assert_eq!(outputs("fresh")["paths"], PATHS);
    check_mode(&sample, "mode.txt");
}

#[test]
fn the_provisioner_knows_the_applied_modes_and_the_address_of_the_secrets() {
    let Some(mut sample) = open("provisioner-tofu") else { return };
    set_mode(&sample, 0o644);
    let provisioner = sample.serve_provisioner(SERVE, "");
    let report = drift(&sample);
    assert!(report.contains("the module has changed since the last apply"), "{report}");
    drop(provisioner);

    set_mode(&sample, APPLIED_MODE);
    let settings = sample.read("settings.toml").replace("vault.example.com", "safe.example.com");
    fs::write(sample.path("settings.toml"), settings).unwrap();
    let _provisioner = sample.serve_provisioner(SERVE, "");
    let report = drift(&sample);
    assert!(report.contains("the file of the output `login` has a new address"), "{report}");
}

/// `shop` refers to an output of `orders`, whose module has gained a comment. The release did not
/// know that the output stays, so its plan also updates `shop`.
#[test]
fn a_plan_that_was_saved_for_a_comment_changes_no_output() {
    let Some(mut sample) = open("provisioner-comment") else { return };
    sample.check_commands("commands.tsv");
    let _provisioner = sample.serve_provisioner(SERVE, "");
    let outputs = || {
        let resources = status(&sample, "test");
        [resources[0]["outputs"]["host"].clone(), resources[1]["outputs"]["server"].clone()]
    };

    let before = outputs();
    assert!(before.iter().all(Value::is_string), "{before:?}");
    apply(&sample, "next.plan");
    assert_eq!(outputs(), before);
    sample.run(&format!("{CONTROL} drift --exit-code"));
}

#[test]
fn the_plugin_host_applies_saved_plans_and_replaces_nothing_else() {
    let Some(sample) = open("plugins-tofu") else { return };
    sample.check_commands("commands.tsv");
    install_provider(&sample, "counterpart-provider-tofu", "tofu");
    set_mode(&sample, APPLIED_MODE);
    // A plan does not depend on an ephemeral variable, so each job can have its own.
    fs::write(sample.path("token.txt"), "another token").unwrap();

    let before: Value = serde_json::from_str(&sample.read("outputs.json")).unwrap();
    sample.run(&format!("{PLUGIN_HOST} {APPLY_SAVED_PLAN}"));
    let after = stack_outputs(&sample);
    check_replacement(&before, &after);
    assert_eq!(after["paths"], PATHS);
    check_mode(&sample, "mode.txt");

    let first = APPLY_SAVED_PLAN.replace("demo next.plan", "fresh first.plan");
    sample.run(&format!("{PLUGIN_HOST} {first}"));
    check_mode(&sample, "mode.txt");
}

#[test]
fn the_plugin_host_finds_no_drift_and_removes_a_stack_with_the_stored_modes() {
    let Some(sample) = open("plugins-tofu") else { return };
    install_provider(&sample, "counterpart-provider-tofu", "tofu");
    set_mode(&sample, 0o644);

    let recorded: Value = serde_json::from_str(&sample.read("outputs.json")).unwrap();
    assert_eq!(stack_outputs(&sample), recorded);
    sample.run(&format!("{PLUGIN_HOST} status demo --check"));

    sample.run(&format!("{PLUGIN_HOST} destroy demo --yes"));
    check_mode(&sample, "mode-at-removal.txt");
}
