//! What release `7e8d2eb9` left behind after interrupted applies can be recovered.
//!
//! In `demo`, the release has listed the unrecorded resources. In `power`, it was killed along with
//! OpenTofu. `fresh` only has a saved plan.

use super::{stack_outputs, with_tofu};
use crate::sample::Sample;
use crate::stored_data::{APPLY_SAVED_PLAN, PLUGIN_HOST, install_provider};

const RELEASE: &str = "7e8d2eb9";
const RESOLUTIONS: &str =
    "--import terraform_data.disk disk-1 --absent terraform_data.server terraform_data.record";

fn check_list(list: &str) {
    let statuses = [("disk", "created; see"), ("server", "started"), ("record", "no start logged")];
    for (name, status) in statuses {
        let line = list.lines().find(|line| line.starts_with(&format!("terraform_data.{name}")));
        assert!(line.is_some_and(|line| line.contains(status)), "{list}");
    }
}

#[test]
fn the_provisioner_recovers_and_applies_a_saved_plan() {
    let Some(mut sample) = with_tofu(Sample::open(RELEASE, "provisioner-kill")) else { return };
    sample.check_commands("commands.tsv");
    let _provisioner = sample.serve_provisioner("--config settings.toml serve", "");
    sample.run("counterpart-control apply first.plan --poll-interval 50ms");

    for environment in ["demo", "power"] {
        let recover = format!(
            "counterpart-provisioner recover --config settings.toml --type db --id db \
             --application 3fa85f64-5717-4562-b3fc-2c963f66afa6 --environment {environment}"
        );
        check_list(&sample.run(&recover));
        let resolutions = RESOLUTIONS.replace("disk-1", environment);
        assert_eq!(sample.run(&format!("{recover} {resolutions}")), "");

        let control = format!("--environment {environment} --json");
        sample.run(&format!("counterpart-control apply {control} --poll-interval 50ms"));
        let status = sample.run_json(&format!("counterpart-control status {control}"));
        assert_eq!(status[0]["outputs"]["disk"], environment);
    }
}

#[test]
fn the_plugin_host_recovers_and_applies_a_saved_plan() {
    let Some(sample) = with_tofu(Sample::open(RELEASE, "plugins-kill")) else { return };
    let root = sample.path("root");
    let sample = sample.with_variable("COUNTERPART_TOFU_ROOT", root.to_str().unwrap());
    sample.check_commands("commands.tsv");
    install_provider(&sample, "counterpart-provider-tofu", "tofu");
    let saved = APPLY_SAVED_PLAN.replace("demo next.plan", "fresh first.plan");
    sample.run(&format!("{PLUGIN_HOST} {saved}"));

    for environment in ["demo", "power"] {
        check_list(&sample.run(&format!("{PLUGIN_HOST} recover {environment}")));
        let resolutions = RESOLUTIONS.replace("disk-1", environment);
        sample.run(&format!("{PLUGIN_HOST} recover {environment} {resolutions}"));
        sample.run(&format!("{PLUGIN_HOST} apply {environment}"));
    }
    assert_eq!(stack_outputs(&sample)["disk"], "demo");
}
