//! The violations that the mask of a partial update keeps.

use counterpart_grpc::validation::Validate;
use prost_types::FieldMask;

use self::profiles::types::profiles::profile::Contact;
use self::profiles::types::profiles::{Address, Money, Profile, Range, UpdateRequest};

mod profiles {
    include!(concat!(env!("OUT_DIR"), "/profiles/mod.rs"));
}

fn valid() -> Profile {
    Profile { contact: Some(Contact::Phone("1".to_owned())), ..Profile::default() }
}

fn with_label(key: &str) -> Profile {
    Profile { labels: [(key.to_owned(), "too long".to_owned())].into(), ..valid() }
}

fn mask(paths: &str) -> FieldMask {
    FieldMask { paths: paths.split_whitespace().map(str::to_owned).collect() }
}

/// Checks an invalid profile with masks, which have spaces between their paths.
#[track_caller]
fn check(profile: Profile, refused: &[&str], accepted: &[&str]) {
    let alone = profile.validate().unwrap_err();
    let request = UpdateRequest { profile: Some(profile), ..UpdateRequest::default() };
    let within = request.validate().unwrap_err();

    for (violations, resource) in [(alone, ""), (within, "profile")] {
        let filter = |paths| violations.clone().filter_by_mask(resource, Some(&mask(paths)));
        for paths in refused.iter().chain(&["", "*"]) {
            assert_eq!(filter(paths).as_ref(), Err(&violations), "{paths}");
        }
        for paths in accepted {
            assert_eq!(filter(paths), Ok(()), "{paths}");
        }
        assert!(violations.filter_by_mask(resource, None).is_err());
    }
}

#[test]
fn a_rule_above_a_path_applies() {
    let limit = Some(Money { units: -5 });
    check(Profile { limit, ..valid() }, &["limit.units", "limit"], &["hours.from", "lim"]);

    let hours = Some(Range { from: 9, to: 2 });
    check(Profile { hours, ..valid() }, &["hours.from hours.to", "alias hours.to"], &["limit"]);
}

#[test]
fn a_rule_next_to_a_path_does_not_apply() {
    check(
        Profile { home_address: Some(Address::default()), ..valid() },
        &["home_address", "home_address.city", "homeAddress.city", "home_address.*"],
        &["home_address.zip", "home_address.city_code", "home", "city"],
    );
}

#[test]
fn a_path_applies_to_each_item_of_a_list() {
    check(
        Profile { offices: vec![Address::default()], ..valid() },
        &["offices", "offices.*", "offices.*.city", "offices.city", "offices.0.city"],
        &["offices.*.zip", "offices.zip"],
    );
}

#[test]
fn a_path_selects_an_entry_of_a_map() {
    check(
        with_label("env"),
        &["labels", "labels.env", "labels.`env`", "labels.*"],
        &["labels.en", "labels.Env", "labels.`*`"],
    );
    check(with_label("a.b"), &["labels.`a.b`", "labels.a.b"], &["labels.`a.c`", "labels.b"]);
    check(with_label("a`\"b"), &["labels.`a``\"b`"], &["labels.a"]);
    check(with_label(""), &["labels.``", "labels."], &["labels.a"]);

    // A violation has only the beginning of a long key.
    let long = "k".repeat(100);
    check(with_label(&long), &[&format!("labels.{long}")], &["labels.k"]);

    check(
        Profile { floors: [(-1, Address::default())].into(), ..valid() },
        &["floors.-1", "floors.`-1`.city", "floors.*.city"],
        &["floors.1", "floors.-1.zip"],
    );
}

#[test]
fn a_key_that_is_secret_can_be_any_key() {
    let hideouts = [("cave".to_owned(), Address::default())].into();
    check(Profile { hideouts, ..valid() }, &["hideouts.cave", "hideouts.cave.city"], &["alias"]);
}

#[test]
fn a_rule_of_a_oneof_applies_to_its_fields() {
    check(Profile::default(), &["email", "phone", "contact"], &["alias", "labels.email"]);

    let both = Profile { nickname: "a".to_owned(), alias: "b".to_owned(), ..valid() };
    check(both, &["nickname", "alias"], &["email"]);
}

#[test]
fn a_path_may_repeat_the_resource() {
    let profile = Profile { home_address: Some(Address::default()), ..valid() };
    let request = UpdateRequest { profile: Some(profile), ..UpdateRequest::default() };
    for (resource, paths, is_refused) in [
        ("profile", "profile.home_address.city", true),
        ("profile", "profile.*", true),
        ("profile.home_address", "profile.homeAddress.city", true),
        ("profile", "profile.home_address.zip", false),
        ("profile", "*.home_address", false),
        // The resource may have a field with its own name.
        ("profile", "profile", false),
    ] {
        let kept = request.validate().unwrap_err().filter_by_mask(resource, Some(&mask(paths)));
        assert_eq!(kept.is_err(), is_refused, "{paths}");
    }
}

#[test]
fn rules_outside_the_resource_always_apply() {
    let request = UpdateRequest {
        profile: Some(with_label("env")),
        update_mask: Some(mask("alias")),
        reason: "too long".to_owned(),
    };
    let kept = |resource| {
        let all = request.validate().unwrap_err();
        all.filter_by_mask(resource, request.update_mask.as_ref()).unwrap_err().iter().count()
    };
    assert_eq!(kept("profile"), 1);
    assert_eq!(kept("misspelt"), 2);
}
