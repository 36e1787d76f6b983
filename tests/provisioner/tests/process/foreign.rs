//! The kit and the control plane with provisioners that share no code with ours.

use std::path::PathBuf;
use std::process::Command;

use counterpart_provisioner_tests::{Provisioner, Report, World};
use counterpart_test_support::components::{component, soak_component};
use counterpart_test_support::root;
use serde_json::json;

const APPLICATION: &str = "id: 9b1e6f0a-3c58-4d27-8f41-6a0d2be7c913
environments: [test]
resources: [{id: orders, kind: managed-resource, type: queue, settings: {size: small}}]
";

fn source(name: &str) -> PathBuf {
    root().join("tests/provisioner/foreign").join(name)
}

/// Checks both variants of a provisioner whose paths begin with `prefix`.
fn check(world: &World, program: &mut Command, prefix: &str, broken_rules: &[&str]) {
    let run_kit =
        |address: &str| Report::run(world.kit(address).arg("--fixture").arg(source("queue.yaml")));
    let correct = Provisioner::start(program, &world.file("correct.log"));
    let address = format!("{}{prefix}", correct.address());
    run_kit(&address).assert_findings(0, &[]);

    let entry = json!({
        "kind": "managed-resource", "type": "queue", "provisioner": format!("http://{address}"),
        "settings": { "type": "object" }, "outputs": { "type": "object", "required": ["token"] },
    });
    world.write("catalogue.yaml", &json!({ "types": [entry] }).to_string());
    world.write("application.yaml", APPLICATION);
    assert_eq!(
        world.json(&["apply", "--poll-interval=10ms"])["outcomes"][0]["result"]["outcome"],
        "succeeded"
    );
    assert_eq!(world.json(&["plan"]), json!({ "changes": [], "notes": [] }));

    let broken = Provisioner::start(program.arg("--broken"), &world.file("broken.log"));
    run_kit(&format!("{}{prefix}", broken.address())).assert_findings(1, broken_rules);
}

#[test]
fn python() {
    let Some(python) = component("COUNTERPART_PYTHON") else { return };
    let rules = ["P-08", "P-12", "P-31", "P-70", "P-73", "P-78"];
    check(&World::new(""), Command::new(python).arg(source("provisioner.py")), "/queues", &rules);
}

/// Runs the kit against a variant of the provisioner in Python.
fn check_variant(flag: &str, rules: &[&str]) -> Option<Report> {
    let python = component("COUNTERPART_PYTHON")?;
    let world = World::new("");
    let provisioner = Provisioner::start(
        Command::new(python).arg(source("provisioner.py")).arg(flag),
        &world.file("serve.log"),
    );
    let mut kit = world.kit(format!("{}/queues", provisioner.address()));
    kit.args(rules.iter().map(|rule| format!("--rule={rule}")))
        .arg("--fixture")
        .arg(source("queue.yaml"));
    Some(Report::run(&mut kit))
}

#[test]
fn what_the_reference_allows_is_only_a_warning() {
    let Some(report) = check_variant("--lenient", &["P-14", "P-36", "P-70", "P-72"]) else {
        return;
    };
    report.assert_findings(0, &["P-14", "P-78"]);
}

#[test]
fn outputs_are_evidence_where_inspection_is_missing() {
    let Some(report) = check_variant("--blind", &["P-16", "P-18", "P-20", "P-37"]) else { return };
    report.assert_findings(1, &["P-16", "P-20", "P-80"]);
    assert_eq!(report.check("P-37")["result"], "skip");
}

#[test]
fn go() {
    let Some(go) = soak_component("COUNTERPART_GO") else { return };
    let world = World::new("");
    let mut build = Command::new(go);
    build
        .args(["build", "-o"])
        .arg(world.file("provisioner"))
        .arg(source("provisioner.go"))
        .env("CGO_ENABLED", "0");
    assert!(build.status().unwrap().success());
    check(
        &world,
        &mut Command::new(world.file("provisioner")),
        "",
        &["P-03", "P-15", "P-56", "P-72"],
    );
}
