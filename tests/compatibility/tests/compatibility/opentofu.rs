//! The provisioner and the plugin provider continue with the folders of OpenTofu, and apply the
//! plans that the release saved.
//!
//! The module of each sample has a disk and a server with random IDs. The plan replaces the server
//! with a large one, and keeps the disk.

mod absolute_paths;
mod checkout_layout;
mod interrupted;
mod interrupted_elsewhere;
mod recovered;
mod table;
mod unchanged_outputs;
mod wrong_imports;

use counterpart_test_support::tofu::offline;
use serde_json::Value;

use crate::sample::Sample;
use crate::stored_data::{APPLY_SAVED_PLAN, PLUGIN_HOST, check_state, install_provider};

/// `None` if OpenTofu is not installed.
fn open(name: &str) -> Option<Sample> {
    with_tofu(Sample::open("29a69570", name))
}

fn with_tofu(mut sample: Sample) -> Option<Sample> {
    for (name, value) in offline(&sample.path(""))?.environment {
        sample = sample.with_variable(&name, &value);
    }
    Some(sample)
}

/// Runs a command that must fail for this reason.
fn check_failure(sample: &Sample, line: &str, reason: &str) {
    let output = sample.command(line).output().unwrap();
    let text = String::from_utf8([output.stdout, output.stderr].concat()).unwrap();
    assert_eq!(output.status.code(), Some(1), "{line}\n{text}");
    assert!(text.contains(reason), "{line}\n{text}");
}

fn check_replacement(before: &Value, after: &Value) {
    assert!(before["disk"].is_string(), "{before}");
    assert_eq!(after["disk"], before["disk"]);
    assert_ne!(after["server"], before["server"]);
    assert_eq!(after["size"], "large");
    assert_eq!(after["login"], before["login"]);
}

#[test]
fn the_control_plane_applies_a_saved_plan_for_a_module() {
    let Some(mut sample) = open("provisioner-tofu") else { return };
    sample.check_commands("commands.tsv");
    let _provisioner = sample.serve_provisioner("--config settings.toml serve", "");
    let outputs = || sample.run_json("counterpart-control status --json")[0]["outputs"].take();

    let before = outputs();
    sample.run("counterpart-control apply next.plan --poll-interval 100ms");
    check_replacement(&before, &outputs());
    sample.run("counterpart-control drift --exit-code");
}

#[test]
fn the_plugin_host_applies_a_saved_plan_for_a_module() {
    let Some(sample) = open("plugins-tofu") else { return };
    sample.check_commands("commands.tsv");
    install_provider(&sample, "counterpart-provider-tofu", "tofu");

    let before = stack_outputs(&sample);
    assert_eq!(before, serde_json::from_str::<Value>(&sample.read("outputs.json")).unwrap());
    sample.run(&format!("{PLUGIN_HOST} {APPLY_SAVED_PLAN}"));
    check_replacement(&before, &stack_outputs(&sample));
    sample.run(&format!("{PLUGIN_HOST} destroy demo --yes"));
}

/// The release applied a literal `${PASSWORD}`, `1.30` for a string, a `region` that the module
/// didn't get, and a path outside the module.
#[test]
fn a_stack_whose_settings_are_now_errors_is_not_stranded() {
    let Some(sample) = with_tofu(Sample::open("29296e9e", "plugins-mistakes")) else { return };
    check_state(&sample, "counterpart-plugins");
    install_provider(&sample, "counterpart-provider-tofu", "tofu");
    let refused = sample.command(&format!("{PLUGIN_HOST} apply demo --yes")).output().unwrap();
    assert_eq!(refused.status.code(), Some(2), "{refused:?}");

    assert_eq!(stack_outputs(&sample)["release"], "1.3");
    for command in [
        "status demo --check",
        "refresh demo",
        "recover demo",
        "export-state demo demo.tfstate",
        "destroy demo --yes",
        "teardown demo --yes",
    ] {
        sample.run(&format!("{PLUGIN_HOST} {command}"));
    }
}

/// The values of the outputs, by their names.
fn stack_outputs(sample: &Sample) -> Value {
    let events = sample.run(&format!("{PLUGIN_HOST} outputs demo --show-secrets --json"));
    let result: Value = serde_json::from_str(events.lines().last().unwrap()).unwrap();
    let outputs = result["outputs"].as_array().unwrap().iter();
    outputs.map(|output| (output["name"].as_str().unwrap(), output["value"].clone())).collect()
}
