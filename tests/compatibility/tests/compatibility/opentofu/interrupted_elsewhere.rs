//! The unrecorded resources that release `4973a093` stored in a stack's state are still reported.
//!
//! OpenTofu was killed while it created `demo`, and the release then refreshed that stack. The
//! sample omits the provider's directory, as on another machine, so only the state has the list.

use serde_json::{Value, json};

use super::{stack_outputs, with_tofu};
use crate::sample::Sample;
use crate::stored_data::{PLUGIN_HOST, check_state, imported, install_provider};

fn open() -> Option<Sample> {
    let sample = with_tofu(Sample::open("4973a093", "plugins-unrecorded"))?;
    let root = sample.path("root");
    Some(sample.with_variable("COUNTERPART_TOFU_ROOT", root.to_str().unwrap()))
}

fn recover_and_apply(sample: &Sample) {
    check_state(sample, "counterpart-plugins");
    install_provider(sample, "counterpart-provider-tofu", "tofu");
    let recover = format!("{PLUGIN_HOST} recover demo");

    let text = sample.command(&recover).output().unwrap();
    assert!(text.status.success(), "{text:?}");
    assert!(!String::from_utf8_lossy(&text.stderr).contains("ada@example"), "{text:?}");
    let before = String::from_utf8(text.stdout).unwrap();
    let (_, warning) = before.trim_end().split_once("on this machine; ").unwrap();
    assert!(warning.contains("by ada@example may have left unrecorded resources"), "{before}");
    assert!(warning.contains("terraform_data.disk, terraform_data.server"), "{before}");

    let lines = sample.run(&format!("{recover} --json"));
    let events: Vec<Value> = lines.lines().map(|line| line.parse().unwrap()).collect();
    let note = json!({ "event": "note", "message": format!("note: {warning}") });
    let done = json!({ "event": "done", "unrecorded": [] });
    assert!(events.ends_with(&[note, done]), "{lines}");

    sample.run(&format!("{recover} --import terraform_data.disk disk-1"));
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
    let Some(sample) = open() else { return };
    recover_and_apply(&sample);
}

#[test]
fn the_export_lists_the_unrecorded_resources() {
    let Some(sample) = open() else { return };
    recover_and_apply(&imported(sample, "counterpart-plugins"));
}
