//! The kit finds the fault that `serve --broken` plants for each rule, and none in the correct
//! provisioner.

use std::thread;
use std::time::Duration;

use counterpart_provisioner_kit::{Level, RULES};
use counterpart_provisioner_tests::{Relay, Report, World};
use counterpart_test_support::random::{Random, sample_or_all, seed};

const FIXTURE: &str = concat!(
    include_str!("../../../../server/provisioner/kit/directory.yaml"),
    "hooks:
  restart: touch restart; while test -e restart; do sleep 0.05; done
  stop-backend: mv directories unmounted
  start-backend: mv unmounted directories
"
);

/// Runs the kit with all hooks against `serve` with these flags.
fn check(world: &World, flags: &[&str], operation_limit: &str) -> Report {
    world.write("fixture.yaml", FIXTURE);
    let relay = Relay::start();
    let serve = || {
        let provisioner = world.serve(flags);
        relay.connect_to(Some(provisioner.address()));
        provisioner
    };
    let mut provisioner = serve();
    let mut kit = world.kit(relay.address());
    kit.args(["--fixture", "fixture.yaml", "--operation-limit", operation_limit]);
    let kit = thread::spawn(move || Report::run(&mut kit));
    while !kit.is_finished() {
        if world.file("restart").exists() {
            drop(provisioner);
            provisioner = serve();
            std::fs::remove_file(world.file("restart")).unwrap();
        }
        thread::sleep(Duration::from_millis(20));
    }
    kit.join().unwrap()
}

#[test]
fn the_correct_provisioner_passes() {
    let world = World::new("");
    let report = check(&world, &["--secrets-url=https://vault.example"], "5m");
    report.assert_findings(0, &[]);
    assert!(
        report.ids(&["skip"]).iter().all(|id| id.starts_with("P-5")),
        "{:?}",
        report.ids(&["skip"])
    );
    assert_eq!((world.count("directories"), world.count("secrets")), (0, 0));
}

#[test]
fn the_correct_slow_provisioner_passes() {
    let world = World::new("");
    let report = check(&world, &["--secrets-url=https://vault.example", "--slow=5ms"], "5m");
    report.assert_findings(0, &[]);
    assert_eq!(
        report.ids(&["skip"]),
        ["P-04", "P-07"],
        "these are about outcomes without an operation"
    );
    assert_eq!((world.count("directories"), world.count("secrets")), (0, 0));
}

#[test]
fn faults_that_only_show_in_the_state_of_resources_are_found() {
    for id in ["P-16", "P-17", "P-18", "P-20", "P-37", "P-81"] {
        let world = World::new("");
        let provisioner = world.serve(&["--broken", id]);
        let report = Report::run(world.kit(provisioner.address()).args(["--rule", id]));
        assert_eq!(
            (report.code, report.check(id)["result"].as_str()),
            (Some(1), Some("fail")),
            "{id}"
        );
    }
}

#[test]
fn malformed_extensions_are_only_warnings() {
    for (id, expected) in [
        ("P-90", "`x-details.losses`: expected a list of strings; the change would be rejected"),
        ("P-91", "unterminated"),
        ("P-92", "`x-damage`: expected a string"),
        ("P-93", "invalid inspection limit"),
    ] {
        let world = World::new("");
        let provisioner = world.serve(&["--broken", id]);
        let rules = ["--rule=P-90", "--rule=P-93"];
        let report = Report::run(world.kit(provisioner.address()).args(rules));
        report.assert_findings(0, &[id]);
        assert!(report.check(id).to_string().contains(expected), "{}", report.check(id));
    }
}

#[test]
fn each_fault_breaks_its_rule_and_at_most_two_others() {
    let check_rule = |id: &str, level: Level| {
        let operation_limit = if id == "P-55" { "1s" } else { "5m" };
        let report = check(&World::new(""), &["--broken", id, "--slow=20ms"], operation_limit);
        let findings = report.findings();
        let check = report.check(id);
        println!("{id}: {findings:?}");
        let (code, result) = if level == Level::Must { (1, "fail") } else { (0, "warn") };
        assert_eq!(
            (report.code, check["result"].as_str()),
            (Some(code), Some(result)),
            "{check} {findings:?}"
        );
        assert!(check["curl"].is_string(), "{check}");
        assert!(findings.len() <= 3, "{id}: {findings:?}");
    };
    let mut rules: Vec<_> = RULES.iter().collect();
    Random::new(seed()).shuffle(&mut rules);
    rules.truncate(sample_or_all(1, RULES.len()));
    let rules = &rules;
    // The runs mostly wait, so several share a core.
    thread::scope(|scope| {
        for first in 0..4 {
            scope.spawn(move || {
                rules
                    .iter()
                    .skip(first)
                    .step_by(4)
                    .for_each(|rule| check_rule(rule.id, rule.level));
            });
        }
    });
}
