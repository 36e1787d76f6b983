//! The imports that `recover` made in release `5ef1a01e` can still be corrected.
//!
//! OpenTofu was killed while it created `demo`, and while it replaced the disk and the server in
//! `replaced`. The release then imported the disks `wrong-1` and `wrong-2`, and declared the
//! servers absent.

use std::fs;

use serde_json::Value;

use super::{check_failure, stack_outputs, with_tofu};
use crate::sample::Sample;
use crate::stored_data::{PLUGIN_HOST, check_state, install_provider};

const RELEASE: &str = "5ef1a01e";
const IMPORT: &str = "--import terraform_data.disk";

/// Runs a command that exports to `exported.tfstate`, and lists the IDs of all disks in that state,
/// including deposed ones.
fn recorded_disks(sample: &Sample, export: &str) -> Vec<String> {
    sample.run(export);
    let state: Value = serde_json::from_str(&sample.read("exported.tfstate")).unwrap();
    fs::remove_file(sample.path("exported.tfstate")).unwrap();

    let resources = state["resources"].as_array().unwrap().iter();
    resources
        .filter(|resource| resource["name"] == "disk")
        .flat_map(|disk| disk["instances"].as_array().unwrap())
        .map(|object| object["attributes"]["id"].as_str().unwrap().to_owned())
        .collect()
}

/// Imports `disk-1` in place of `wrong-1`. The commands must select `demo`.
fn replace_import(sample: &Sample, recover: &str, export: &str) {
    assert_eq!(recorded_disks(sample, export), ["wrong-1"]);
    sample.run(&format!("{recover} {IMPORT} disk-1 --absent terraform_data.server"));
    assert_eq!(recorded_disks(sample, export), ["disk-1"]);
}

/// Brings back the disk that `wrong-2` displaced. The commands must select `replaced`.
fn undo_import(sample: &Sample, recover: &str, export: &str, original: &str) {
    assert_eq!(recorded_disks(sample, export), ["wrong-2"]);
    sample.run(&format!("{recover} --absent terraform_data.disk"));
    assert_eq!(recorded_disks(sample, export), [original]);
}

#[test]
fn the_provisioner_corrects_imports_until_the_next_apply() {
    let Some(mut sample) = with_tofu(Sample::open(RELEASE, "provisioner-import")) else { return };
    sample.check_commands("commands.tsv");
    let command = |name, environment| {
        format!(
            "counterpart-provisioner {name} --config settings.toml --type db --id db \
             --application 3fa85f64-5717-4562-b3fc-2c963f66afa6 --environment {environment}"
        )
    };
    let recover = |environment| command("recover", environment);
    let export = |environment| command("export-state exported.tfstate", environment);

    replace_import(&sample, &recover("demo"), &export("demo"));
    let original = "82327e10-ccae-4730-8485-40ea657f935f";
    undo_import(&sample, &recover("replaced"), &export("replaced"), original);

    let _provisioner = sample.serve_provisioner("--config settings.toml serve", "");
    sample.run("counterpart-control apply --poll-interval 50ms --environment demo");
    let status = sample.run_json("counterpart-control status --environment demo --json");
    assert_eq!(status[0]["outputs"]["disk"], "disk-1");
    check_failure(&sample, &format!("{} {IMPORT} disk-2", recover("demo")), "Correcting an import");
}

/// The release also refreshed `demo` after the import.
#[test]
fn the_plugin_host_corrects_imports_until_the_next_apply() {
    let Some(sample) = with_tofu(Sample::open(RELEASE, "plugins-import")) else { return };
    let root = sample.path("root");
    let sample = sample.with_variable("COUNTERPART_TOFU_ROOT", root.to_str().unwrap());
    check_state(&sample, "counterpart-plugins");
    install_provider(&sample, "counterpart-provider-tofu", "tofu");
    let recover = |environment| format!("{PLUGIN_HOST} recover {environment}");
    let export = |environment| format!("{PLUGIN_HOST} export-state {environment} exported.tfstate");

    replace_import(&sample, &recover("demo"), &export("demo"));

    // The host doesn't export a stack whose last apply is incomplete.
    sample.run(&format!("{PLUGIN_HOST} refresh replaced"));
    let original = "fb9ffb19-3c1d-4d17-8e78-0395fe655d1b";
    undo_import(&sample, &recover("replaced"), &export("replaced"), original);

    sample.run(&format!("{PLUGIN_HOST} apply demo"));
    assert_eq!(stack_outputs(&sample)["disk"], "disk-1");
    check_failure(&sample, &format!("{} {IMPORT} disk-2", recover("demo")), "Correcting an import");
}
