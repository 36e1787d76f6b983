//! Renames, `import`, `forget`, and one environment at a time.

use crate::cloud::Site;

#[test]
fn a_rename_needs_moved_or_allow_delete() {
    let site = Site::applied(&["db"]);
    site.declare(&["main"], "");
    site.expect(0, "plan", "add `{from: db, to: main}` to the `moved` list");
    site.expect(2, "apply --yes", "looks like a rename");
    site.expect(
        2,
        "apply --allow-delete",
        "Removing a resource deletes all its data. Remove `prod/db`?",
    );
    // If the successor were created in spite of the error, the next plan would not look like a
    // rename.
    site.declare(&["main", "wrong, settings: {size: -1}"], "");
    site.expect(2, "apply --yes", "looks like a rename");
    assert_eq!(site.data(), [1]);
    site.declare(&["main"], "");
    site.expect(
        0,
        "apply --yes --allow-delete",
        "- remove prod/db (managed-resource/disk), and delete all its data",
    );
    assert_eq!(site.data(), [2]);
}

#[test]
fn a_moved_resource_keeps_its_data_and_its_references() {
    let site = Site::applied(&["db", "web, settings: {peer: '${{ db.data }}'}"]);
    let moved = "moved: [{from: db, to: main}]";
    site.declare(&["main", "web, settings: {peer: '${{ main.data }}'}"], moved);
    let printed = site.expect(
        0,
        "apply",
        "> move prod/db to prod/main (managed-resource/disk), keeping its data",
    );
    assert!(printed.contains("0 to create, 0 to update, 0 to remove, 1 to move"), "{printed}");
    assert_eq!(site.names(), ["prod/main=1", "prod/web=2"]);
    site.expect(0, "history", "moved managed-resource/disk prod/main: succeeded: from prod/db");

    site.declare(&["main, settings: {size: 2}", "web, settings: {peer: '${{ main.data }}'}"], "");
    site.expect(0, "apply", "~ update prod/main (managed-resource/disk, known as prod/db)");
    assert_eq!(site.data(), [1, 2]);
    site.declare(&[], "");
    site.expect(0, "apply --yes", "");
    let requests = site.origin.requests();
    let removed =
        requests.iter().rev().take(2).map(|request| request.json()["changes"][0]["id"].clone());
    assert_eq!(removed.collect::<Vec<_>>(), ["db", "web"], "the user is removed first");
}

#[test]
fn chains_swaps_and_reused_ids_happen_once() {
    let swap = "{from: a, to: t}, {from: b, to: a}, {from: t, to: b}";
    for (disks, moved, expected) in [
        (&["b", "d"][..], "{from: a, to: c}, {from: c, to: d}", &["prod/b=2", "prod/d=1"][..]),
        (&["a", "b"], swap, &["prod/a=2", "prod/b=1"]),
        (
            &["a", "b", "c"],
            "{from: b, to: c}, {from: a, to: b}",
            &["prod/a=3", "prod/b=1", "prod/c=2"],
        ),
        (
            &["a", "a-2", "b", "c"],
            "{from: a, to: c}",
            &["prod/a=3", "prod/a-2=4", "prod/b=2", "prod/c=1"],
        ),
    ] {
        let site = Site::applied(&["a", "b"]);
        site.declare(disks, &format!("moved: [{moved}]"));
        site.expect(0, "apply", "");
        site.expect(0, "apply", "no changes; everything is up to date");
        assert_eq!(site.names(), expected, "{moved}");
    }
    let fresh = Site::new();
    fresh.declare(&["a", "b"], &format!("moved: [{swap}]"));
    fresh.expect(0, "apply", "2 to create");
    fresh.expect(0, "apply", "no changes; everything is up to date");
}

#[test]
fn an_entry_can_be_written_again() {
    let site = Site::applied(&["a"]);
    for (from, to) in [("a", "b"), ("b", "a"), ("a", "b")] {
        site.declare(&[to], &format!("moved: [{{from: {from}, to: {to}}}]"));
        site.expect(0, "apply", "1 to move");
    }
    assert_eq!(site.names(), ["prod/b=1"]);
}

#[test]
fn a_deleted_resource_does_not_follow_an_entry_that_is_older_than_it() {
    let site = Site::new();
    site.declare(&["a"], "moved: [{from: a, to: b}]");
    site.expect(0, "apply", "1 to create");
    site.declare(&["b"], "moved: [{from: a, to: b}]");
    site.expect(2, "apply --yes", "looks like a rename");
    site.declare(&["b"], "moved: [{from: a, to: b}, {from: a, to: b}]");
    site.expect(0, "apply", "1 to move");
}

#[test]
fn moves_that_do_not_fit_change_nothing() {
    let site = Site::applied(&["a", "b"]);
    for (disks, moved, message) in [
        (&["b"][..], "{from: a, to: b}", "renames both `prod/a` and `prod/b` to `prod/b`"),
        (&["a", "b"], "{from: a, to: b}, {from: b, to: a}", "swap them using a third ID"),
        (
            &["a", "b", "c"],
            "{from: a, to: cc}",
            "renames `prod/a` to `prod/cc`, which is not declared",
        ),
        (&["b", "c"], "{from: a, to: cc}", "looks like a rename"),
        (&["b", "c"], "{from: a}", "`to` is missing"),
    ] {
        site.declare(disks, &format!("moved: [{moved}]"));
        site.expect(2, "apply --yes", message);
    }
    site.declare(&["b", "c"], "moved: [{from: a, to: c}]");
    site.edit("application.yaml", "type: disk, id: c", "type: tape, id: c");
    site.expect(2, "apply --yes", "cannot be moved to `prod/c`, which is a managed-resource/tape");
    assert_eq!(site.data(), [1, 2]);
}

#[test]
fn an_environment_can_be_renamed_and_its_name_reused() {
    let site = Site::applied(&["db"]);
    site.declare(&["db"], "environments: [live]");
    for scope in ["", " --environment live", " --environment prod"] {
        site.expect(
            2,
            &format!("apply --yes{scope}"),
            "`{from-environment: prod, to-environment: live}`",
        );
    }
    site.declare(
        &["db"],
        "environments: [live, prod]\nmoved: [{from-environment: prod, to-environment: live}]",
    );
    site.expect(
        0,
        "apply --environment prod",
        "+ create prod/db (managed-resource/disk, known as prod/db-2)",
    );
    site.expect(0, "apply", "no changes; everything is up to date");
    assert_eq!(site.names(), ["live/db=1", "prod/db=2"]);
}

#[test]
fn one_environment_leaves_the_others_as_they_are() {
    let site = Site::new();
    site.declare(
        &["db, settings: {peer: '${{ used.host }}'}", "old"],
        "environments: [prod, test]",
    );
    let tools =
        "resources: [{kind: tool, type: robot, id: used}, {kind: tool, type: robot, id: idle}, ";
    site.edit("application.yaml", "resources: [", tools);
    site.expect(0, "apply --environment test", "3 to create");
    site.expect(2, "drift --environment qa", "the application doesn't define the environment `qa`");
    site.expect(0, "apply", "3 to create");
    site.declare(&["db, settings: {size: 2}"], "environments: [prod, test]");
    let printed =
        site.expect(0, "apply --yes --environment test", "0 to create, 1 to update, 1 to remove");
    assert!(!printed.contains("prod"), "{printed}");
    site.expect(0, "drift --environment prod", "0 of 2 resources have drifted\n");
    site.expect(0, "status --environment test", "1 resources");
    site.expect(0, "plan", "0 to create, 1 to update, 3 to remove");
}

#[test]
fn a_forgotten_resource_stays_and_can_be_imported() {
    let site = Site::applied(&["db, protected: true, settings: {size: 1}"]);
    site.declare(&[], "");
    site.expect(2, "forget prod/bd --yes", "the state has no resource `prod/bd`");
    site.expect(2, "forget prod/db", "removes its record and protection");
    site.expect(0, "forget prod/db --yes", "it still exists in the provisioner as prod/db");
    site.expect(0, "apply --yes", "no changes; everything is up to date");

    site.declare(&["main, settings: {size: 2}", "copy"], "");
    site.expect(2, "import prod/db", "the application file doesn't declare it");
    site.expect(1, "import prod/main", "the provisioner can't find `prod/main`");
    let requests = site.origin.requests().len();
    site.expect(0, "import prod/main --known-as db", "imported prod/main");
    assert!(site.origin.requests()[requests..].iter().all(|request| request.path() == "/inspect"));
    site.expect(
        2,
        "import prod/copy --known-as prod/db",
        "it's already in the state as `prod/main`",
    );
    site.expect(
        0,
        "apply",
        "known as prod/db), which was imported, which may delete data (effect unknown)\n    size: \
         1 → 2",
    );
    assert_eq!(site.names(), ["prod/copy=2", "prod/main=1"]);
}

#[test]
fn a_state_that_does_not_know_a_moved_resource_finds_it_under_its_former_name() {
    let site = Site::applied(&["db"]);
    let rest = "environments: [live]
moved: [{from: old, to: db}, {from: db, to: main}, {from-environment: prod, to-environment: live}]";
    site.declare(&["main"], rest);
    site.expect(0, "apply", "1 to move");
    let other = site.colleague();
    other.expect(2, "apply --take-over", "Take over `live/main`?");
    other.expect(
        0,
        "apply --yes --take-over",
        "known as prod/db), which already exists and will be taken over",
    );
    assert_eq!(other.names(), ["live/main=1"]);

    // A name that a record has is not taken from it.
    site.declare(&["main", "copy"], "environments: [prod, live]\nmoved: [{from: db, to: copy}]");
    site.expect(0, "apply", "3 to create");
    assert_eq!(site.data(), [1, 2, 3, 4]);
}

#[test]
fn the_help_says_which_id_a_moved_resource_has() {
    for command in ["adopt", "recover"] {
        let mut program = std::process::Command::new(counterpart_provisioner_tests::provisioner());
        let help = program.args([command, "--help"]).output().unwrap().stdout;
        assert!(String::from_utf8_lossy(&help).contains("that was moved"), "{command}");
    }
}
