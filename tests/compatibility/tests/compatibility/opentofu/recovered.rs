//! The decisions that `recover` stored in release `c0f39597` still hold.
//!
//! OpenTofu was killed in `demo` and `half`. In `demo`, the release then imported the disk `disk-1`
//! and declared the rest absent. In `half`, it only declared `terraform_data.record` absent.

use super::{check_failure, stack_outputs, with_tofu};
use crate::sample::Sample;
use crate::stored_data::{PLUGIN_HOST, check_state, imported, install_provider};

const RELEASE: &str = "c0f39597";
const APPLICATION: &str = "3fa85f64-5717-4562-b3fc-2c963f66afa6";

/// Runs a command that must fail because `owner` already manages the object to import.
fn check_refusal(sample: &Sample, line: &str, owner: &str) {
    check_failure(sample, line, &format!("{owner} already manages"));
}

/// Resolves the rest of `half` with the `recover` command. Only a disk of its own is accepted.
fn finish_recovery(sample: &Sample, recover: &str, owner: &str) {
    let list = sample.run(recover);
    let words = list.split_whitespace();
    let addresses: Vec<_> = words.filter(|word| word.starts_with("terraform_data.")).collect();
    assert_eq!(addresses, ["terraform_data.disk", "terraform_data.server"]);

    let import = format!("{recover} --import terraform_data.disk");
    check_refusal(sample, &format!("{import} disk-1"), owner);
    sample.run(&format!("{import} wrong --absent terraform_data.server"));
    sample.run(&format!("{import} disk-2"));

    // The release didn't store what its import replaced, so that import can't be corrected.
    check_failure(
        sample,
        &format!("{} disk-3", import.replace("half", "demo")),
        "Correcting an import",
    );
}

/// The module in `allowed` and `refused` has an `import` block for `disk-1`. The release stored
/// `--allow-duplicate-id` for `allowed`.
#[test]
fn the_provisioner_keeps_imports_owners_and_allowed_duplicates() {
    let Some(mut sample) = with_tofu(Sample::open(RELEASE, "provisioner-recover")) else { return };
    sample.check_commands("commands.tsv");
    let _provisioner = sample.serve_provisioner("--config settings.toml serve", "");
    let apply = "counterpart-control apply --poll-interval 50ms --environment";

    // These come first, because applying `demo` would store its owner again.
    let owner = format!("`demo/db` (type `db`, application {APPLICATION})");
    let recover = format!(
        "counterpart-provisioner recover --config settings.toml --type db --id db \
         --application {APPLICATION} --environment half"
    );
    finish_recovery(&sample, &recover, &owner);
    check_refusal(&sample, &format!("{apply} refused"), &owner);

    for (environment, disk) in [("demo", "disk-1"), ("half", "disk-2"), ("allowed", "disk-1")] {
        sample.run(&format!("{apply} {environment}"));
        let status = format!("counterpart-control status --environment {environment} --json");
        assert_eq!(sample.run_json(&status)[0]["outputs"]["disk"], disk, "{environment}");
    }
}

#[test]
fn the_plugin_host_keeps_its_history_imports_and_owners() {
    let Some(sample) = with_tofu(Sample::open(RELEASE, "plugins-recover")) else { return };
    let root = sample.path("root");
    let sample = sample.with_variable("COUNTERPART_TOFU_ROOT", root.to_str().unwrap());
    check_state(&sample, "counterpart-plugins");
    install_provider(&sample, "counterpart-provider-tofu", "tofu");

    finish_recovery(&sample, &format!("{PLUGIN_HOST} recover half"), "`example.demo`");

    for (environment, disk) in [("demo", "disk-1"), ("half", "disk-2")] {
        sample.run(&format!("{PLUGIN_HOST} apply {environment}"));
        let outputs = sample.run(&format!("{PLUGIN_HOST} outputs {environment} --json"));
        assert!(outputs.contains(disk), "{outputs}");
    }
}

/// Without `COUNTERPART_TOFU_ROOT`, the provider starts with an empty directory.
#[test]
fn an_export_carries_a_recovered_stack_to_another_machine() {
    let Some(sample) = with_tofu(Sample::open(RELEASE, "plugins-recover")) else { return };
    let sample = imported(sample, "counterpart-plugins");
    check_state(&sample, "counterpart-plugins");
    install_provider(&sample, "counterpart-provider-tofu", "tofu");

    sample.run(&format!("{PLUGIN_HOST} apply demo"));
    assert_eq!(stack_outputs(&sample)["disk"], "disk-1");
}
