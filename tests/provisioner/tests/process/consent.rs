//! Data is deleted only after a plan without errors has said so, the operator has agreed, and nothing protects it.

use crate::cloud::{Fault, Site};

const ANYTHING: &str = "apply --yes --allow-delete";

#[test]
fn a_plan_with_an_error_deletes_nothing() {
    let site = Site::applied(&["db", "other, settings: {engine: a}"]);
    site.declare(&["main, settings: {size: -1}", "other, settings: {engine: b}"], "");
    let printed = site.expect(1, "apply --yes", "prod/db: not changed: nothing is removed");
    assert!(printed.contains("prod/other: not changed: no data is deleted"), "{printed}");
    site.expect(0, "history", "created managed-resource/disk prod/main: refused");

    site.declare(&["other, settings: {engine: b}"], "");
    site.cloud().fault = Some(Fault::Status("/inspect", 500));
    site.expect(1, ANYTHING, "nothing is removed, because the state of `prod/db` is unknown");
    assert_eq!(site.data(), [1, 2]);
}

#[test]
fn the_state_protects_until_false_is_applied() {
    let site = Site::applied(&["db, settings: {engine: a}"]);
    site.declare(&["db, protected: true, settings: {engine: a}"], "");
    site.expect(0, "apply", "! protect prod/db");
    site.declare(&["db, settings: {engine: a}"], "");
    site.expect(0, "apply", "everything is as the application declares it");
    site.declare(&["main, settings: {engine: a}"], "moved: [{from: db, to: main}]");
    site.expect(0, "apply", "1 to move");
    site.expect(0, "status", "applied, protected");
    for disks in [&[][..], &["main, protected: false, settings: {engine: a}, environments: []"], &["main"]] {
        site.declare(disks, "");
        site.expect(1, ANYTHING, "not possible: it is protected");
    }
    assert_eq!(site.data(), [1]);
    site.declare(&["main, protected: false, settings: {engine: a}"], "");
    site.expect(0, "apply", "! end the protection of prod/main");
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
    assert_eq!((change["description"].as_str(), change["deletesData"].as_bool()), (Some(LOSS), Some(true)));
    for command in ["apply", "apply --json"] {
        let printed = site.expect(2, command, "An update may delete the data of a resource. Update `prod/db`?");
        assert!(printed.contains(LOSS) && printed.contains(", which may delete its data"), "{printed}");
    }
    assert_eq!(site.data(), [1]);
    site.expect(0, "apply --yes", LOSS);
    assert_eq!(site.data(), [2]);
}

#[test]
fn the_catalogue_can_say_what_updates_do() {
    for (updates, text, code) in
        [("may-delete-data", "Die Daten gehen verloren.", 2), ("keep-data", "The old data is not deleted.", 0)]
    {
        let site = Site::applied(&["db"]);
        site.edit("catalogue.yaml", "  type: disk\n", &format!("  type: disk\n  updates: {updates}\n"));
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
        "prod/web: failed: with the values of its references, the change may delete data",
    );
    assert_eq!(site.data(), [1, 2]);
    site.expect(2, "apply", "Update `prod/web`?");
}

#[test]
fn a_creation_that_replaces_what_could_not_be_inspected_needs_agreement() {
    for status in [404, 500] {
        let site = Site::applied(&["db, settings: {engine: a}"]).colleague();
        site.cloud().fault = Some(Fault::Status("/inspect", status));
        site.declare(&["db, settings: {engine: b}"], "");
        site.expect(2, "apply", "+ create prod/db (managed-resource/disk), which may delete its data");
        site.declare(&["db, protected: true, settings: {engine: b}"], "");
        site.expect(1, ANYTHING, "not possible: it is protected");
        assert_eq!(site.data(), [1]);

        site.edit("catalogue.yaml", "  type: disk\n", "  type: disk\n  updates: may-delete-data\n");
        site.declare(&["new, protected: true, settings: {peer: '${{ other.host }}'}", "other"], "");
        site.expect(0, "apply", "2 to create");
    }
}
