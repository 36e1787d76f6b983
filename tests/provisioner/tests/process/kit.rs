//! Reports, fixtures and cleanup of `counterpart-provisioner check`.

use std::process::{Command, Stdio};
use std::time::Duration;

use counterpart_provisioner_tests::{Report, World};
use counterpart_test_support::components::component;

/// The beginning of a fixture, without `good`.
const DIRECTORY: &str = "kind: managed-resource\ntype: directory\nsecond: {mode: '700'}\n";

fn check_with(fixture: &str) -> Report {
    let world = World::new("");
    world.write("fixture.yaml", &format!("{DIRECTORY}{fixture}"));
    let provisioner = world.serve(&[]);
    let flags = ["--fixture=fixture.yaml", "--rule=P-68", "-HAuthorization: Bearer hunter2"];
    Report::run(world.kit(provisioner.address()).args(flags))
}

#[test]
fn a_failure_is_reported_as_text_and_as_junit() {
    let world = World::new("");
    let provisioner = world.serve(&["--broken=P-22"]);
    for (format, expected) in [
        ("text", ["\nfail  P-22  Plan accepts", "\n        curl -i 'http://", "\n1 failed, "]),
        (
            "junit",
            [
                "failures=\"1\" errors=\"0\"",
                "<failure message=\"a valid request",
                "{&quot;applicationId&quot;",
            ],
        ),
    ] {
        let output = world
            .kit(provisioner.address())
            .args(["--rule=P-22", "--format", format])
            .output()
            .unwrap();
        let text = String::from_utf8(output.stdout).unwrap();
        assert_eq!(output.status.code(), Some(1));
        assert!(expected.iter().all(|part| text.contains(part)), "{text}");
    }
}

#[test]
fn the_curl_command_shows_the_fault_again() {
    let Some(curl) = component("COUNTERPART_CURL") else { return };
    // The second body has control characters, so `printf` writes it.
    for (rule, expected) in [("P-41", "HTTP/1.1 422"), ("P-75", r"\u001b[31m")] {
        let world = World::new("");
        let provisioner = world.serve(&["--broken", rule]);
        let report = Report::run(world.kit(provisioner.address()).args(["--rule", rule]));
        let line = report.check(rule)["curl"].as_str().unwrap().replacen(
            "curl",
            "\"$CURL\" --noproxy '*'",
            1,
        );
        let output = Command::new("sh").args(["-c", &line]).env("CURL", &curl).output().unwrap();
        assert!(String::from_utf8_lossy(&output.stdout).contains(expected), "{line}: {output:?}");
    }
}

#[test]
fn unusable_settings_are_one_failure_without_secrets() {
    let report = check_with("good: {mode: '750', admin: {password: 'hunter3\"'}}");
    report.assert_findings(1, &["P-30"]);
    let curl = report.check("P-30")["curl"].as_str().unwrap();
    assert!(curl.contains(r#""password":"***""#) && curl.contains("$AUTHORIZATION"), "{curl}");
    assert!(!format!("{report:?}").contains("hunter"));
}

#[test]
fn a_failed_hook_is_an_error_of_the_kit() {
    let report =
        check_with("good: {mode: '750'}\nhooks: {stop-backend: exit 3, start-backend: exit 0}");
    report.assert_findings(2, &["P-68"]);
    assert_eq!(report.check("P-68")["result"], "error");
}

#[test]
fn a_fixture_reads_the_same_however_it_was_saved() {
    let world = World::new("");
    let provisioner = world.serve(&[]);
    let fixture =
        format!("\u{feff}{DIRECTORY}good: {{mode: '750'}}\nsecond-environment: staging \n\n");
    world.write("fixture.yaml", &fixture.replace('\n', "\r\n"));
    let report = Report::run(
        world.kit(provisioner.address()).args(["--fixture=fixture.yaml", "--rule=p-15"]),
    );
    report.assert_findings(0, &[]);
    assert_eq!(
        [&report.check("P-15")["result"], &report.check("P-17")["result"]],
        ["pass", "skip"]
    );
}

#[test]
fn invalid_fixtures_are_explained() {
    let world = World::new("");
    for (rest, expected) in [
        ("", "missing field `good`"),
        ("good: 7", "good: invalid type"),
        ("good: {}\nhooks: {restrat: x}", "unknown field `restrat`"),
    ] {
        world.write("fixture.yaml", &format!("{DIRECTORY}{rest}"));
        let output = world.kit("127.0.0.1:1").arg("--fixture=fixture.yaml").output().unwrap();
        assert_eq!(output.status.code(), Some(2));
        assert!(String::from_utf8_lossy(&output.stderr).contains(expected), "{output:?}");
    }
}

#[test]
fn an_interrupted_run_removes_its_resources_and_does_not_pass() {
    let world = World::new("");
    let provisioner = world.serve(&["--slow=500ms"]);
    let mut kit = world
        .kit(provisioner.address())
        .stdout(Stdio::null())
        .stderr(Stdio::null())
        .spawn()
        .unwrap();
    while world.count("directories") == 0 && kit.try_wait().unwrap().is_none() {
        std::thread::sleep(Duration::from_millis(10));
    }
    assert!(
        Command::new("sh").args(["-c", &format!("kill {}", kit.id())]).status().unwrap().success()
    );
    assert_eq!(kit.wait().unwrap().code(), Some(2));
    assert_eq!(world.count("directories"), 0);
}
