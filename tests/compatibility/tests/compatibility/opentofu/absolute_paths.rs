//! Stacks and plans of the release `6d36906d` keep their values.
//!
//! That release gave a called module an absolute `path.module`, on which the disk of the samples
//! depends. The environment `fresh` has only a saved plan. The module `pinned` was applied at the
//! first of the two commits in `remote`.

use std::fs::{self, File, Permissions};
use std::os::unix::fs::PermissionsExt;
use std::path::Path;

use serde_json::Value;

use super::{check_replacement, stack_outputs, with_tofu};
use crate::sample::{Sample, fixture};
use crate::stored_data::{APPLY_SAVED_PLAN, PLUGIN_HOST, check_state, imported, install_provider};

const CONTROL: &str = "counterpart-control";

/// Passes on a copy in the folder in which the release wrote the sample.
fn in_original_folder(name: &str, test: impl FnOnce(Sample)) {
    let folder_name = format!("counterpart-6d36906d-{name}");
    let path = Path::new("/tmp").join(&folder_name);
    // Another clone may run the same test.
    let lock_file = path.with_extension("lock");
    let lock = File::open(&lock_file).or_else(|_| File::create(&lock_file)).unwrap();
    lock.lock().unwrap();
    _ = fs::remove_dir_all(&path);

    let folder = tempfile::Builder::new().prefix(&folder_name).rand_bytes(0).tempdir_in("/tmp");
    let sample = Sample::in_folder(folder.unwrap());
    sample.fill_from(&fixture(&format!("6d36906d/data/{name}")));
    let schema = sample.path("modules/app/schema.sql");
    fs::set_permissions(schema, Permissions::from_mode(0o644)).unwrap();
    // OpenTofu needs Git.
    if let Some(sample) = with_tofu(sample.with_variable("PATH", &std::env::var("PATH").unwrap())) {
        test(sample);
    }
}

#[test]
fn the_control_plane_keeps_the_sensitive_settings_of_its_state_and_its_export() {
    let sample = || Sample::open("6d36906d", "provisioner-tofu");
    check_state(&sample(), CONTROL);
    check_state(&imported(sample(), CONTROL), CONTROL);
}

#[test]
fn the_provisioner_applies_saved_plans_and_replaces_nothing_else() {
    in_original_folder("provisioner-tofu", |mut sample| {
        let _provisioner = sample.serve_provisioner("--config settings.toml serve", "");
        let control = |line: &str| sample.run(&format!("{CONTROL} {line} --poll-interval 50ms"));
        let status = || sample.run_json("counterpart-control status --environment test --json");

        let before = status();
        control("apply next.plan");
        // The release has overlooked `prevent_destroy`, so its plan has no change for `pages`.
        let text = control("apply --environment test");
        assert!(text.contains("the module has changed since the last apply"), "{text}");
        let after = status();
        assert_eq!(after[0]["outputs"], before[0]["outputs"]);
        check_replacement(&before[1]["outputs"], &after[1]["outputs"]);
        assert_eq!(after[1]["outputs"]["release"], 1);
    });

    in_original_folder("provisioner-tofu", |mut sample| {
        let _provisioner = sample.serve_provisioner("--config settings.toml serve", "");
        sample.run("counterpart-control apply first.plan --poll-interval 50ms");
    });
}

#[test]
fn the_plugin_host_applies_saved_plans_and_replaces_nothing_else() {
    in_original_folder("plugins-tofu", |sample| {
        sample.check_commands("commands.tsv");
        install_provider(&sample, "counterpart-provider-tofu", "tofu");

        let before: Value = serde_json::from_str(&sample.read("outputs.json")).unwrap();
        sample.run(&format!("{PLUGIN_HOST} {APPLY_SAVED_PLAN}"));
        let after = stack_outputs(&sample);
        check_replacement(&before, &after);
        assert_eq!(after["release"], 1);
        assert_eq!(sample.read("mode.txt"), "600\n");

        fs::remove_file(sample.path("mode.txt")).unwrap();
        let first = APPLY_SAVED_PLAN.replace("demo next.plan", "fresh first.plan");
        sample.run(&format!("{PLUGIN_HOST} {first}"));
        assert_eq!(sample.read("mode.txt"), "600\n");
        sample.run(&format!("{PLUGIN_HOST} preview fresh --exit-code"));

        let mut elsewhere = sample.command(&format!("{PLUGIN_HOST} preview demo"));
        elsewhere.env("COUNTERPART_TOFU_ROOT", sample.path("other-machine"));
        let text = String::from_utf8(elsewhere.output().unwrap().stderr).unwrap();
        let warning = "module.app.terraform_data.disk, module.app.terraform_data.index may change \
                       only because `path.module` differs on this machine";
        assert!(text.contains(warning), "{text}");
    });
}
