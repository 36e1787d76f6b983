//! The unrecorded resources that a release stored in a stack's state can be resolved anywhere.
//!
//! OpenTofu was killed while it created `demo`, and the release then refreshed that stack. The
//! sample omits the provider's directory, as on another machine, so only the state has the list.

use super::{check_failure, stack_outputs, with_tofu};
use crate::sample::Sample;
use crate::stored_data::{PLUGIN_HOST, check_state, imported, install_provider};

const RELEASES: [&str; 2] = ["4973a093", "29296e9e"];

fn open(release: &str) -> Option<Sample> {
    let sample = with_tofu(Sample::open(release, "plugins-unrecorded"))?;
    let root = sample.path("root");
    Some(sample.with_variable("COUNTERPART_TOFU_ROOT", root.to_str().unwrap()))
}

fn recover_and_apply(sample: &Sample) {
    check_state(sample, "counterpart-plugins");
    install_provider(sample, "counterpart-provider-tofu", "tofu");
    let recover = format!("{PLUGIN_HOST} recover demo");

    for line in [recover.clone(), format!("{recover} --json")] {
        let list = sample.run(&line);
        for part in ["terraform_data.disk", "terraform_data.server", "`apply` by ada@example"] {
            assert!(list.contains(part), "{list}");
        }
    }

    sample.run(&format!("{recover} --import terraform_data.disk disk-1"));
    for change in ["apply", "destroy"] {
        let line = format!("{PLUGIN_HOST} {change} demo --yes");
        check_failure(sample, &line, "resolve them: terraform_data.server");
    }
    sample.run(&format!("{recover} --absent terraform_data.server"));
    sample.run(&format!("{PLUGIN_HOST} apply demo"));
    assert_eq!(stack_outputs(sample)["disk"], "disk-1");
    for line in [format!("{recover} --json"), recover] {
        let output = sample.command(&line).output().unwrap();
        assert!(output.status.success(), "{output:?}");
        let after = String::from_utf8([output.stdout, output.stderr].concat()).unwrap();
        assert!(!after.contains("ada@example"), "{after}");
    }
}

#[test]
fn the_state_file_lists_the_unrecorded_resources() {
    for sample in RELEASES.into_iter().filter_map(open) {
        recover_and_apply(&sample);
    }
}

#[test]
fn the_export_lists_the_unrecorded_resources() {
    for sample in RELEASES.into_iter().filter_map(open) {
        recover_and_apply(&imported(sample, "counterpart-plugins"));
    }
}
