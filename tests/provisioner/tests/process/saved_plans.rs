//! `plan --out` and `apply FILE`.

use serde_json::json;

use crate::cloud::Site;

/// A saved plan that removes a disk and updates another.
fn planned() -> Site {
    let site = Site::applied(&["db, settings: {size: 1}", "old"]);
    site.declare(&["db, settings: {size: 2}"], "");
    site.expect(0, "plan --out next.plan", "0 to create, 1 to update, 1 to remove");
    site
}

#[test]
fn a_saved_plan_is_applied_once() {
    let site = planned();
    site.edit("application.yaml", "\n", " # a comment\r\n");
    site.expect(0, "apply next.plan", "prod/old: succeeded");
    assert_eq!(site.data(), [1]);
    site.expect(2, "apply next.plan", "stale: the state has changed");
}

#[test]
fn a_stale_plan_changes_nothing() {
    type Event = fn(&Site);
    let events: [(Event, &str); 6] = [
        (
            |site| site.edit("application.yaml", "size: 2", "size: 3"),
            "the application file or the catalog has changed",
        ),
        (
            |site| site.edit("catalogue.yaml", "tape", "reel"),
            "the application file or the catalog has changed",
        ),
        (|site| drop(site.expect(0, "forget prod/old --yes", "")), "the state has changed"),
        (|site| site.tamper("size", &json!(9)), "resources have changed"),
        (
            |site| site.cloud().text = Some("It is replaced."),
            "the provisioners now plan different changes",
        ),
        (|site| site.edit("next.plan", "\"removed\"", "\"updated\""), "the file was edited"),
    ];
    for (event, message) in events {
        let site = planned();
        event(&site);
        let disks = site.cloud().disks.clone();
        site.expect(2, "apply next.plan --yes", message);
        assert_eq!(site.cloud().disks, disks);
    }
}

#[test]
fn a_saved_plan_keeps_its_environment_and_the_rule_for_renames() {
    let site = Site::new();
    site.declare(&["db"], "environments: [prod, test]");
    site.expect(0, "plan --environment test --out next.plan", "");
    site.expect(2, "apply next.plan --environment prod", "cannot be used with");
    site.expect(0, "apply next.plan", "");
    assert_eq!(site.names(), ["test/db=1"]);
    site.declare(&["main"], "environments: [test]");
    site.expect(0, "plan --out next.plan", "");
    site.expect(2, "apply next.plan", "looks like a rename");
    site.expect(0, "apply next.plan --allow-delete", "");
}

#[test]
fn a_plan_for_one_environment_depends_only_on_its_part_of_the_state() {
    let site = Site::new();
    for size in [1, 2] {
        site.declare(&[&format!("db, settings: {{size: {size}}}")], "environments: [prod, test]");
        site.expect(0, "plan --environment test --out test.plan", "");
        site.expect(0, "plan --environment prod --out prod.plan", "");
        site.expect(0, "plan --out all.plan", "");
        site.expect(0, "apply test.plan", "test/db: succeeded");
        site.expect(2, "apply all.plan", "the state has changed");
        site.expect(0, "apply prod.plan", "prod/db: succeeded");
    }

    // An update that leaves the same record is still a change of the state.
    site.expect(0, "plan --environment prod --refresh --out prod.plan", "");
    site.expect(0, "apply prod.plan", "prod/db: succeeded");
    site.expect(2, "apply prod.plan", "the state has changed");
}

#[test]
fn only_plans_without_errors_are_saved_and_only_over_plans() {
    let site = Site::applied(&["db"]);
    site.expect(2, "plan --out application.yaml", "already exists and is not a plan");
    site.expect(2, "apply application.yaml", "is not a plan saved by `plan --out`");
    site.declare(&["db, settings: {size: -1}"], "");
    site.expect(1, "plan --out next.plan", "not possible");
    assert!(!site.world.file("next.plan").exists());
}

#[test]
fn a_plan_from_before_effects_were_saved_is_applied() {
    let site = planned();
    site.edit("next.plan", "\"effect\": \"unknown\",", "");
    site.edit("next.plan", "\"effect\": \"may-delete-data\",", "");
    site.expect(0, "apply next.plan", "warning: changing `prod/db` may delete data");
}

#[test]
fn a_saved_plan_does_not_carry_its_flags() {
    let site = Site::applied(&["db, protected: true"]);
    site.declare(&["db, protected: true, settings: {size: 2}"], "");
    site.expect(0, "plan --allow-unknown-effect --out next.plan", "");
    site.expect(2, "apply next.plan --yes", "pass `--allow-unknown-effect`");
    site.expect(0, "apply next.plan --allow-unknown-effect", "prod/db: succeeded");
}

#[test]
fn other_words_for_the_same_changes_do_not_make_a_plan_stale() {
    let site = planned();
    site.cloud().text = Some("Run 4712.");
    site.expect(0, "apply next.plan", "prod/db: succeeded");
}

#[test]
fn a_plan_belongs_to_its_state_wherever_the_checkout_is() {
    let site = Site::new();
    site.declare(&["db"], "");
    site.expect(0, "plan --state a.db --out next.plan", "");
    site.expect(2, "apply next.plan --state b.db", "saved for the state `a.db`, not for `b.db`");
    assert!(site.data().is_empty());
    let other = site.colleague();
    other.world.write("next.plan", &site.world.read("next.plan"));
    other.expect(0, "apply next.plan --state ./a.db", "prod/db: succeeded");
}
