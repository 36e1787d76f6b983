//! A plan that release `73bfd134` saved still skips resources that only use unchanged outputs.

use super::with_tofu;
use crate::sample::Sample;

/// `app` uses an output of `db`, whose module has gained a comment.
#[test]
fn a_saved_plan_updates_only_the_edited_module() {
    let Some(mut sample) = with_tofu(Sample::open("73bfd134", "saved-plan")) else { return };
    sample.check_commands("commands.tsv");
    let _provisioner = sample.serve_provisioner("--config settings.toml serve", "");

    let report =
        sample.run_json("counterpart-control apply next.plan --json --poll-interval 100ms");
    let outcomes = report["outcomes"].as_array().unwrap();
    let updated: Vec<_> = outcomes.iter().map(|outcome| &outcome["resource"]["id"]).collect();
    assert_eq!(updated, ["db"]);
    assert_eq!(report.get("stale"), None);
    sample.run("counterpart-control drift --exit-code");
}
