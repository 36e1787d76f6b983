//! What is unknown is never reported as healthy.

use serde_json::json;

use crate::cloud::{APPLICATION, Fault, Site};

const HEALTHY: &str = "no changes; everything is up to date";

#[test]
fn a_mistyped_state_is_an_error_or_a_question() {
    let site = Site::applied(&["db"]);
    for command in ["drift", "status", "history", "state export"] {
        site.expect(2, &format!("{command} --state typo.db"), "there is no state at `typo.db`");
    }
    site.expect(0, "plan --state typo.db", "which already exists and will be taken over");
    assert!(!site.world.file("typo.db").exists());
    site.expect(
        2,
        "apply --take-over --state typo.db",
        "another state may manage them. Take over `prod/db`?",
    );
    site.expect(2, "drift --state typo.db", "doesn't contain the application");
}

#[test]
fn another_folder_is_an_error() {
    let site = Site::applied(&["db"]);
    let files = ["application", "catalogue"]
        .map(|name| format!("--{name} {}.yaml", site.world.file(name).display()));
    site.colleague().expect(
        2,
        &format!("drift {}", files.join(" ")),
        "check `--state` and the current directory",
    );
}

#[test]
fn a_changed_application_id_is_an_error_or_a_question() {
    let site = Site::applied(&["db"]);
    site.edit("application.yaml", "9b1e", "aaaa");
    site.expect(2, "drift", &format!("only `{APPLICATION}`"));
    site.expect(0, "plan", "did you change the `id` by mistake?");
    site.expect(
        2,
        "apply",
        &format!("The state already has these resources under application `{APPLICATION}`"),
    );
    assert_eq!(site.data(), [1]);
    site.expect(0, "apply --yes", "");
    assert_eq!(site.data(), [1, 2]);
}

#[test]
fn another_server_is_a_question() {
    let site = Site::applied(&["db"]);
    site.cloud().disks.clear();
    site.expect(0, "drift", "no longer exists");
    site.expect(2, "apply", "a different server. Recreate `prod/db` without any data?");
    assert!(site.data().is_empty());
    site.expect(0, "apply --yes", "it will be empty");
}

#[test]
fn a_provisioner_that_is_down_or_elsewhere_is_a_failure() {
    let site = Site::applied(&["db"]);
    let catalogue = site.world.read("catalogue.yaml");
    let address = site.origin.address().to_string();
    let stopped = counterpart_test_support::ports::reserve_address().to_string();
    for wrong in [stopped, format!("{address}/wrong")] {
        site.world.write("catalogue.yaml", &catalogue.replace(&address, &wrong));
        for command in ["plan", "apply", "drift", "apply --json"] {
            let printed =
                site.expect(1, command, "error: failed to determine the state of 1 resource(s)");
            assert!(!printed.contains(HEALTHY) && !printed.contains("0 of 1"), "{printed}");
        }
    }
}

#[test]
fn a_provisioner_without_inspection_works_and_is_not_called_healthy() {
    let site = Site::applied(&["db"]);
    site.cloud().fault = Some(Fault::Status("/inspect", 404));
    for command in ["plan", "apply"] {
        let printed = site.expect(
            0,
            command,
            "1 resource(s) not checked, because inspection isn't supported",
        );
        assert!(!printed.contains(HEALTHY), "{printed}");
    }
    site.expect(1, "drift", "couldn't be inspected: the provisioner does not implement inspection");
}

#[test]
fn a_failed_change_is_not_drift() {
    let site = Site::applied(&["db, settings: {size: 1}"]);
    site.declare(&["db, settings: {size: 2}", "new"], "");
    site.cloud().fault = Some(Fault::Status("/apply", 500));
    site.expect(1, "apply", "");
    site.expect(0, "drift", "0 of 2 resources have drifted; 2 with an unfinished change");
    site.expect(
        0,
        "plan",
        "whose last change didn't finish, which may delete data (effect unknown)\n    size: 1 → \
         2\n",
    );
    site.tamper("size", &json!(7));
    site.expect(0, "drift", "has changed\n    size: 1 → 7\n");
}

#[test]
fn damage_is_drift_whatever_the_file_declares() {
    let site = Site::applied(&["db"]);
    site.tamper("x-damage", &json!("nobody can log in"));
    site.expect(0, "drift", "has changed\n    nobody can log in\n1 of 1 resources have drifted");
    site.expect(
        0,
        "apply",
        "~ update prod/db (managed-resource/disk), which may delete data (effect unknown)\n    \
         drift: nobody can log in",
    );
    site.expect(0, "apply", HEALTHY);
    assert_eq!(site.data(), [1]);
}

#[test]
fn refresh_renews_outputs_and_their_users() {
    let site = Site::applied(&["db", "web, settings: {peer: '${{ db.host }}'}"]);
    let host = format!("https://vault.example.com/{}", "long/".repeat(40));
    site.cloud().host.clone_from(&host);
    site.expect(0, "apply --refresh", "to refresh its outputs");
    assert!(site.cloud().disks.values().any(|disk| disk.spec["peer"] == host));
    // Outputs are never cut.
    site.expect(0, "status", &format!("host: \"{host}\"\n"));
}

#[test]
fn drift_has_an_exit_code_of_its_own_on_request() {
    let site = Site::applied(&["db, settings: {size: 1}"]);
    site.expect(0, "drift --exit-code", "0 of 1");
    site.tamper("size", &json!(2));
    site.expect(3, "drift --exit-code", "1 of 1");
    site.cloud().disks.clear();
    site.expect(3, "drift --exit-code --json", "absent");
    site.cloud().fault = Some(Fault::Status("/inspect", 503));
    site.expect(1, "drift --exit-code", "couldn't be inspected");
}
