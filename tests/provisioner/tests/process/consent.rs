//! Data is deleted only after a plan without errors has said so, the operator has agreed, and
//! nothing protects it.

use crate::cloud::{Fault, Site};

const ANYTHING: &str = "apply --yes --allow-delete";

#[test]
fn a_plan_with_an_error_deletes_nothing() {
    let site = Site::applied(&["db", "other, settings: {engine: a}"]);
    site.declare(&["main, settings: {size: -1}", "other, settings: {engine: b}"], "");
    let printed = site.expect(1, "apply --yes", "prod/db: not changed: removals were skipped");
    assert!(
        printed.contains("prod/other: not changed: changes that may delete data were skipped"),
        "{printed}"
    );
    site.expect(0, "history", "created managed-resource/disk prod/main: refused");

    site.declare(&["other, settings: {engine: b}"], "");
    site.cloud().fault = Some(Fault::Status("/inspect", 500));
    site.expect(1, ANYTHING, "removals were skipped because the state of `prod/db` is unknown");
    assert_eq!(site.data(), [1, 2]);
}

#[test]
fn the_state_protects_until_false_is_applied() {
    let site = Site::applied(&["db, settings: {engine: a}"]);
    site.declare(&["db, protected: true, settings: {engine: a}"], "");
    site.expect(0, "apply", "! protect prod/db");
    site.declare(&["db, settings: {engine: a}"], "");
    site.expect(0, "apply", "no changes; everything is up to date");
    site.declare(&["main, settings: {engine: a}"], "moved: [{from: db, to: main}]");
    site.expect(0, "apply", "1 to move");
    site.expect(0, "status", "applied, protected");
    for disks in
        [&[][..], &["main, protected: false, settings: {engine: a}, environments: []"], &["main"]]
    {
        site.declare(disks, "");
        site.expect(1, ANYTHING, "not possible: it is protected");
    }
    assert_eq!(site.data(), [1]);
    site.declare(&["main, protected: false, settings: {engine: a}"], "");
    site.expect(0, "apply", "! unprotect prod/main");
    site.declare(&[], "");
    site.expect(0, "apply --yes", "");
    assert!(site.data().is_empty());
}

#[test]
fn the_file_protects_before_it_is_applied() {
    let site = Site::applied(&["db"]);
    for (disk, rest) in [
        ("db, protected: true", "environments: []"),
        ("db, protected: true, environments: []", "environments: [prod]"),
        ("db, protected: true, settings: {engine: b}", ""),
    ] {
        site.declare(&[disk], rest);
        site.expect(1, "plan", "not possible: it is protected");
    }
    site.declare(&["db, protected: true"], "");
    site.edit("application.yaml", "type: disk", "type: tape");
    site.expect(1, ANYTHING, "not possible: it is protected");
    assert!(site.data().contains(&1));
}

#[test]
fn the_text_of_the_provisioner_is_shown_and_a_loss_needs_agreement() {
    const LOSS: &str = "The disk is replaced; its data is lost.";
    let site = Site::applied(&["db, settings: {engine: a}"]);
    site.declare(&["db, settings: {engine: a, note: delete me}"], "");
    site.expect(0, "apply", "provisioner: {\"engine\":\"a\"} becomes");
    site.declare(&["db, settings: {engine: b}"], "");
    let change = &site.world.json(&["plan"])["changes"][0];
    assert_eq!(
        (change["description"].as_str(), change["deletesData"].as_bool()),
        (Some(LOSS), Some(true))
    );
    for command in ["apply", "apply --json"] {
        let printed = site.expect(2, command, "This update may delete data. Update `prod/db`?");
        assert!(
            printed.contains(LOSS) && printed.contains(", which may delete its data"),
            "{printed}"
        );
    }
    assert_eq!(site.data(), [1]);
    site.expect(0, "apply --yes", LOSS);
    assert_eq!(site.data(), [2]);
}

#[test]
fn the_catalogue_can_say_what_updates_do() {
    for (updates, text, code) in [
        ("may-delete-data", "Die Daten gehen verloren.", 2),
        ("keep-data", "The old data is not deleted.", 0),
    ] {
        let site = Site::applied(&["db"]);
        site.edit(
            "catalogue.yaml",
            "  type: disk\n",
            &format!("  type: disk\n  updates: {updates}\n"),
        );
        site.declare(&["db, settings: {size: 2}"], "");
        site.cloud().text = Some(text);
        site.expect(code, "apply", text);
    }
}

#[test]
fn a_loss_that_only_the_value_of_a_reference_reveals_is_not_applied() {
    let site = Site::applied(&["db", "web, settings: {engine: 'on ${{ db.host }}'}"]);
    site.cloud().host = "elsewhere".to_owned();
    site.expect(
        1,
        "apply --yes --refresh",
        "prod/web: failed: now that its references are resolved, this change may delete data",
    );
    assert_eq!(site.data(), [1, 2]);
    site.expect(2, "apply", "Update `prod/web`?");
}

#[test]
fn missing_parts_that_only_the_second_plan_reveals_are_not_created() {
    let site = Site::applied(&["db", "web, protected: true, settings: {peer: '${{ db.host }}'}"]);
    site.cloud().host = "elsewhere".to_owned();
    site.cloud().states_effects = true;
    site.cloud().incomplete = Some("web");
    site.expect(1, "apply --yes --refresh", "some of its parts are missing");
    site.expect(1, "apply --yes", "pass `--allow-missing`");
    site.expect(0, "apply --allow-missing", "prod/web: succeeded");
}

#[test]
fn under_protection_an_unknown_effect_needs_its_flag_whatever_the_words() {
    for text in [
        "The instance is terminated and a new, empty one is launched",
        r#"{"change":{"actions":["delete","create"]}}"#,
        "Die Daten gehen verloren.",
        "Updated in place (no replacement)",
        "Updated in place; old logs are removed.",
        "",
    ] {
        let site = Site::applied(&["db, protected: true, settings: {size: 1}"]);
        site.cloud().text = Some(text);
        site.declare(&["db, protected: true, settings: {size: 1, engine: b}"], "");
        for command in ["plan", "apply", ANYTHING, "apply --yes --allow-missing"] {
            let printed = site.expect(1, command, "pass `--allow-unknown-effect`");
            assert!(!printed.contains("protected: false"), "{printed}");
        }
        site.declare(&["db, protected: true, settings: {size: 2}"], "");
        site.expect(0, "apply --yes --allow-unknown-effect", "prod/db: succeeded");
        assert_eq!(site.data(), [1], "{text}");
    }
}

#[test]
fn by_default_a_script_stops_at_an_unknown_effect() {
    let site = Site::applied(&["db", "old"]);
    let declare = |disks: &[&str]| {
        site.declare(disks, "");
        site.edit("application.yaml", "unknown-effects: warn", "");
    };
    site.cloud().text = Some("The instance is terminated, and an empty one is launched.");
    declare(&["db, settings: {engine: b}", "old"]);
    let printed = site.expect(2, "apply", "set `updates: keep-data` in the catalog");
    assert!(printed.contains("`unknown-effects: warn`") && !printed.contains("--yes"), "{printed}");

    // Neither setting would be enough for a removal.
    declare(&["db, settings: {engine: b}"]);
    site.expect(2, "apply", "pass `--yes`");
    assert_eq!(site.data(), [1, 2]);

    declare(&["db, settings: {size: 2}", "old"]);
    site.edit("catalogue.yaml", "  type: disk\n", "  type: disk\n  updates: keep-data\n");
    site.expect(0, "apply", "prod/db: succeeded");
}

#[test]
fn without_protection_the_file_decides_whether_a_script_goes_on_with_a_warning() {
    let site = Site::applied(&["db"]);
    site.declare(&["db, settings: {size: 1}"], "");
    site.expect(0, "plan", "which may delete data (effect unknown)");
    site.expect(0, "apply --json", "warning: changing `prod/db` may delete data");
    for (size, flag) in [(2, "--yes"), (3, "--allow-unknown-effect")] {
        site.declare(&[&format!("db, settings: {{size: {size}}}")], "unknown-effects: stop");
        site.expect(
            2,
            "apply",
            "Changes with an unknown effect may delete data. Change `prod/db`?",
        );
        site.expect(0, &format!("apply {flag}"), "prod/db: succeeded");
    }
    site.declare(&["db"], "unknown-effects: halt");
    site.expect(2, "apply", r#"expected one of ["warn","stop"]"#);
}

#[test]
fn the_statement_of_a_provisioner_decides_and_no_flag_overrides_a_stated_loss() {
    let site = Site::applied(&["db, protected: true"]);
    site.cloud().states_effects = true;
    site.cloud().text = Some("A tag is replaced.");
    site.declare(&["db, protected: true, settings: {size: 2}"], "unknown-effects: stop");
    assert!(!site.expect(0, "apply", "prod/db: succeeded").contains("may delete"));
    site.edit("catalogue.yaml", "  type: disk\n", "  type: disk\n  updates: keep-data\n");
    site.declare(&["db, protected: true, settings: {engine: b}"], "");
    site.expect(1, "apply --yes --allow-unknown-effect --allow-missing", "with `protected: false`");
    assert_eq!(site.data(), [1]);
}

#[test]
fn a_new_resource_whose_inspection_fails_is_not_sent() {
    for updates in ["as-described", "keep-data", "may-delete-data"] {
        let site = Site::applied(&["db, settings: {engine: a}"]).colleague();
        site.edit(
            "catalogue.yaml",
            "  type: disk\n",
            &format!("  type: disk\n  updates: {updates}\n"),
        );
        site.cloud().fault = Some(Fault::Status("/inspect", 503));
        site.cloud().text = Some("Fine.");
        for disk in ["db, settings: {engine: b}", "db, protected: true, settings: {engine: b}"] {
            site.declare(&[disk], "");
            site.expect(1, "plan", "note: managed-resource/disk: couldn't inspect 1 resource(s)");
            site.expect(1, ANYTHING, "failed to check whether it already exists");
        }
        assert_eq!(site.data(), [1]);
        site.declare(&["new"], "");
        site.expect(0, "apply --allow-unknown-effect", "prod/new: succeeded");
    }
}

#[test]
fn after_a_failed_inspection_no_statement_makes_an_update_harmless() {
    let site = Site::applied(&["db, protected: true"]);
    site.edit("catalogue.yaml", "  type: disk\n", "  type: disk\n  updates: keep-data\n");
    site.declare(&["db, protected: true, settings: {size: 2}"], "");
    site.cloud().fault = Some(Fault::Status("/inspect", 503));
    site.expect(1, ANYTHING, "it couldn't be inspected, so try again first");
    site.cloud().fault = None;
    site.expect(0, "apply", "prod/db: succeeded");
}

#[test]
fn a_creation_has_an_unknown_effect_if_the_provisioner_cannot_inspect() {
    let site = Site::applied(&["db, settings: {engine: a}"]).colleague();
    site.cloud().fault = Some(Fault::Status("/inspect", 404));
    site.declare(&["db, settings: {engine: b}"], "");
    site.expect(2, "apply", "+ create prod/db (managed-resource/disk), which may delete its data");
    site.cloud().text = Some("Fine.");
    site.edit("catalogue.yaml", "  type: disk\n", "  type: disk\n  updates: may-delete-data\n");
    site.declare(&["db, protected: true, settings: {engine: b}"], "");
    site.expect(1, ANYTHING, "pass `--allow-unknown-effect`");
    assert_eq!(site.data(), [1]);
    site.declare(&["new, settings: {peer: '${{ other.host }}'}", "other"], "");
    site.expect(0, "apply", "can't be inspected, and will be taken over");
}

#[test]
fn a_protected_resource_that_is_not_found_needs_its_flag_and_the_state_can_return() {
    let site = Site::applied(&["db, protected: true"]);
    let disks = std::mem::take(&mut site.cloud().disks);
    site.expect(1, "apply --yes --allow-unknown-effect", "pass `--allow-missing`");
    assert!(site.data().is_empty());
    site.expect(0, "apply --allow-missing", "`prod/db` will be recreated");
    assert_eq!(site.names(), ["prod/db=2"]);

    site.cloud().disks = disks;
    site.expect(0, "state versions", "1: the state before `apply` at 2");
    site.expect(2, "state rollback 1", "`--yes`");
    site.expect(2, "state rollback 7 --yes", "`state versions`");
    site.expect(0, "state rollback 1 --yes", "rolled back to version 1");
    assert_eq!(site.names(), ["prod/db=1"]);
    site.expect(0, "state rollback 2 --yes", "");
    assert_eq!(site.names(), ["prod/db=2"]);
}

#[test]
fn a_rollback_ends_no_protection() {
    let site = Site::applied(&["db"]);
    site.declare(
        &["main, protected: true", "new, protected: true"],
        "moved: [{from: db, to: main}]",
    );
    site.expect(0, "apply", "");
    site.expect(2, "state rollback 1 --yes", "it doesn't include `prod/new`, which is protected");
    site.expect(0, "forget prod/new --yes", "");
    site.expect(0, "state rollback 1 --yes", "");
    site.expect(0, "status", "prod/db (managed-resource/disk): applied, protected");
}
