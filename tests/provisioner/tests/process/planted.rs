//! The kit finds the faults of a provisioner that shares no code with ours, and passes its lawful
//! variants.
//!
//! `tests/provisioner/planted/behaviours.py` describes each fault and variant.

use std::collections::BTreeSet;
use std::path::PathBuf;
use std::process::Command;
use std::thread;

use counterpart_provisioner_tests::{Provisioner, Report, World};
use counterpart_test_support::components::{component, soak_tests};
use counterpart_test_support::random::{Random, sample_or_all, seed};
use counterpart_test_support::root;

/// Rules, each with the faults that break it.
type Faults = &'static [(&'static str, &'static [&'static str])];

const PLANS: Faults = &[
    (
        "P-20",
        &["plan-creates", "plan-updates", "plan-removes", "plan-overwrites", "plan-cleans-up"],
    ),
    ("P-20", &["plan-stores-placeholder", "plan-drains", "plan-stages", "plan-reserves"]),
];

const REMOVALS: Faults = &[(
    "P-37",
    &["removal-ignored", "removal-first-only", "removal-after-update", "removal-in-mixed-set"],
)];

const IDENTITIES: Faults = &[
    ("P-15", &["shared-environments", "removal-everywhere"]),
    (
        "P-16",
        &[
            "shared-applications",
            "short-application",
            "removal-for-everyone",
            "inspection-any-application",
        ],
    ),
    ("P-17", &["folded-id", "folded-environment", "slugged-id", "truncated-id", "joined-names"]),
    ("P-17", &["removal-lowercases", "removal-by-prefix", "inspection-by-prefix"]),
];

const ECHOES: Faults = &[
    ("P-64", &["echo-absent", "echo-other-types"]),
    ("P-81", &["echo-everything", "echo-settings", "echo-one-setting", "echo-missing-settings"]),
];

const OTHERS: Faults = &[
    ("P-02", &["inspection-accepted", "failure-500", "null-environment-crashes"]),
    (
        "P-03",
        &["partial-outcome", "nulls-omitted", "extra-field", "long-description", "long-summary"],
    ),
    ("P-07", &["stops-at-failure"]),
    ("P-08", &["result-lowercases", "result-without-environment"]),
    ("P-10", &["failure-with-outputs"]),
    ("P-12", &["plain-secret", "secret-with-login", "secret-over-http", "secret-on-update"]),
    ("P-13", &["undeclared-output"]),
    ("P-15", &["results-keyed-by-id"]),
    ("P-18", &["apply-prunes"]),
    ("P-20", &["operation-plan-applies"]),
    ("P-21", &["placeholder-refused"]),
    ("P-25", &["plan-unchecked"]),
    ("P-30", &["creation-not-repeatable", "update-not-repeatable", "repeat-adds"]),
    ("P-31", &["removal-not-repeatable"]),
    ("P-33", &["update-ignored", "update-skips-false", "inspection-cached"]),
    ("P-35", &["values-unchecked"]),
    ("P-40", &["any-type", "other-type-400"]),
    ("P-41", &["any-kind"]),
    ("P-50", &["operation-counter", "operation-extra-field"]),
    ("P-51", &["operation-202", "operation-failure-500"]),
    ("P-52", &["operation-early-results"]),
    ("P-53", &["operation-no-results"]),
    ("P-56", &["operation-unknown-runs", "operation-unknown-body"]),
    ("P-57", &["operation-shared-id"]),
    ("P-58", &["operation-registered-late"]),
    ("P-60", &["inspection-skips-absent", "inspection-first-page", "inspection-twice"]),
    ("P-62", &["absent-with-settings"]),
    ("P-63", &["present-with-reason", "unknown-without-reason"]),
    ("P-64", &["inspection-ignores-type"]),
    (
        "P-65",
        &[
            "removal-keeps-settings",
            "set-keyed-by-id",
            "inspection-always-absent",
            "inspection-stringifies",
        ],
    ),
    ("P-66", &["inspection-repairs", "inspection-creates"]),
    ("P-70", &["open-change-set", "open-change", "open-resource", "empty-list-accepted"]),
    ("P-70", &["any-application-id", "any-action"]),
    ("P-72", &["small-sets-only", "lengths-in-bytes"]),
    ("P-80", &["inspection-missing"]),
    ("P-82", &["inspection-unrequested"]),
];

/// The reference of the API does not forbid these. It says nothing about the state after failed
/// work or about settings that an update omits, lets any work fail, and requires status 400 only of
/// provisioners that are written with the starter.
const UNWISE: Faults = &[
    ("P-29", &["refused-update-destroys"]),
    ("P-39", &["removal-blocks-name", "update-merges"]),
    ("P-79", &["broken-json-500"]),
];

struct Fault {
    name: &'static str,
    rule: &'static str,
}

#[test]
fn the_correct_provisioner_passes() {
    let Some(report) = check(&[], &[]) else { return };
    // Python's parser takes the last of two properties with one name.
    report.assert_findings(0, &["P-73"]);
}

#[test]
fn forgotten_operations_failed_null_settings_and_closed_kinds_pass() {
    let behaviours = ["forgets-operations", "null-settings-fail", "closed-kinds"];
    let Some(report) = check(&behaviours, &["P-56", "P-70", "P-72"]) else { return };
    report.assert_findings(0, &["P-78"]);
}

#[test]
fn lawful_variants_pass() {
    if !soak_tests() {
        return;
    }
    let Some(variants) = names("VARIANTS") else { return };
    for variant in variants {
        let report = check(&[&variant], &[]).unwrap();
        assert_eq!(report.code, Some(0), "{variant}: {:?}", report.findings());
    }
}

#[test]
fn plans_with_effects_are_found() {
    assert_found(PLANS, 3, &["P-20"]);
}

#[test]
fn removals_without_effect_are_found() {
    assert_found(REMOVALS, 3, &["P-37", "P-18"]);
}

#[test]
fn shared_identities_are_found() {
    assert_found(IDENTITIES, 1, &["P-15", "P-16", "P-17"]);
}

#[test]
fn inspections_that_repeat_the_request_are_found() {
    assert_found(ECHOES, 3, &["P-81", "P-42"]);
}

#[test]
fn other_faults_are_found() {
    assert_found(OTHERS, 1, &[]);
}

#[test]
fn unwise_behaviour_is_a_warning() {
    for Fault { name, rule } in sample(faults(UNWISE), 1) {
        let Some(report) = check(&[name], &[rule]) else { return };
        report.assert_findings(0, &[rule]);
    }
}

#[test]
fn each_fault_has_an_expected_rule() {
    let Some(planted) = names("FAULTS") else { return };
    let expected =
        [PLANS, REMOVALS, IDENTITIES, ECHOES, OTHERS, UNWISE].into_iter().flat_map(faults);
    assert_eq!(expected.map(|fault| fault.name.to_owned()).collect::<BTreeSet<_>>(), planted);
}

/// Checks `count` of the faults, or all in a soak. The kit runs the checks of the selected rules;
/// with none, all checks.
fn assert_found(table: Faults, count: usize, selected: &[&str]) {
    let miss = |&Fault { name, rule }: &Fault| {
        let report = check(&[name], selected)?;
        let is_found = report.code == Some(1) && report.check(rule)["result"] == "fail";
        (!is_found).then(|| {
            format!("{name} does not fail {rule}; the findings are {:?}", report.findings())
        })
    };
    let faults = sample(faults(table), count);
    // Kit and provisioner wait for each other, so several runs share a core.
    let missed: Vec<String> = thread::scope(|scope| {
        let shares = faults.chunks(faults.len().div_ceil(3));
        let runs: Vec<_> = shares
            .map(|share| scope.spawn(move || share.iter().filter_map(miss).collect::<Vec<_>>()))
            .collect();
        runs.into_iter().flat_map(|run| run.join().unwrap()).collect()
    });
    assert!(missed.is_empty(), "{missed:#?}");
}

fn check(behaviours: &[&str], rules: &[&str]) -> Option<Report> {
    let world = World::new("");
    let provisioner = Provisioner::start(
        python()?.arg("provisioner.py").args(behaviours),
        &world.file("serve.log"),
    );
    let mut kit = world.kit(provisioner.address());
    kit.arg("--fixture").arg(folder().join("conformance.yaml"));
    Some(Report::run(kit.args(rules.iter().map(|rule| format!("--rule={rule}")))))
}

/// The names in a table of `behaviours.py`.
fn names(table: &str) -> Option<BTreeSet<String>> {
    let output = python()?
        .args(["-c", &format!("import behaviours; print(*behaviours.{table})")])
        .output()
        .unwrap();
    assert!(output.status.success(), "{output:?}");
    Some(String::from_utf8(output.stdout).unwrap().split_whitespace().map(str::to_owned).collect())
}

fn python() -> Option<Command> {
    let mut command = Command::new(component("COUNTERPART_PYTHON")?);
    // Without `-B`, Python writes compiled modules into the repository.
    command.arg("-B").current_dir(folder());
    Some(command)
}

fn folder() -> PathBuf {
    root().join("tests/provisioner/planted")
}

fn faults(table: Faults) -> Vec<Fault> {
    table
        .iter()
        .flat_map(|&(rule, names)| names.iter().map(move |&name| Fault { name, rule }))
        .collect()
}

fn sample<T>(mut items: Vec<T>, count: usize) -> Vec<T> {
    Random::new(seed()).shuffle(&mut items);
    items.truncate(sample_or_all(count, items.len()));
    items
}
