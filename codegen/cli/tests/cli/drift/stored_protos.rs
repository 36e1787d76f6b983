//! The copy of its protos that a crate stores for the next comparison.

use std::fs;
use std::path::{Path, PathBuf};

use counterpart_test_support::root;

use super::{edit, notes, project};
use crate::command::folder;
use crate::init::contents;

const RULES: &str = "syntax = 'proto2'; package rules;
import 'buf/validate/validate.proto'; import 'google/protobuf/descriptor.proto';
extend google.protobuf.FieldOptions { optional string owner = 50001; }
extend buf.validate.StringRules {
  optional string not = 1001 [(buf.validate.predefined).cel = { id: 'a', expression: 'this != rule' }];
  optional bool unused = 1002 [(buf.validate.predefined).cel = { id: 'PRIVATE', expression: 'true' }];
}
message Money { optional int64 cents = 1 [(buf.validate.field).int64.gt = 0]; }
message Unused { optional string id = 1 [(buf.validate.field).string.const = 'PRIVATE']; }
";
const SHOP: &str = "syntax = 'proto3'; package shop;
import 'buf/validate/validate.proto'; import 'rules.proto';
service Shop { rpc Cancel(Order) returns (Order); }
// PRIVATE
message Order {
  string id = 1 [(rules.owner) = 'PRIVATE', (buf.validate.field).string.(rules.not) = 'x'];
  rules.Money total = 2;
}
";

/// Generates a crate from `SHOP`, which takes `rules.Money` from another crate.
fn shop(name: &str) -> PathBuf {
    let protos = root().join("tests/toolkit/protos");
    let folder = project(name, &["shop.proto", "-I", protos.to_str().unwrap()]);
    fs::write(folder.join("rules.proto"), RULES).unwrap();
    fs::write(folder.join("shop.proto"), SHOP).unwrap();
    let options = "[extern-package]\nrules = '::rules'\n[dependencies]\nrules = '1'";
    super::foreign_types::add_options(&folder, options);
    notes(&folder, &[]);
    folder
}

#[test]
fn predefined_rules_and_those_of_other_crates_are_compared() {
    let folder = shop("stored-rules");
    for (file, from, to, expected) in [
        ("shop.proto", "'x'", "'y'", "`shop.Order.id`: CEL rule `(rules.not) = \"y\""),
        ("rules.proto", "this != rule", "this > rule", "this > rule` was added"),
        ("rules.proto", "gt = 0", "gt = 5", "`rules.Money.cents`: rule `gt = 0` changed"),
    ] {
        edit(&folder.join(file), from, to);
        let notes = notes(&folder, &[]);
        assert!(notes.contains(expected), "{to}: {notes}");
    }
}

#[test]
fn a_changed_error_is_listed_even_if_no_method_names_it() {
    let folder = project("unlisted-error", &["shop.proto"]);
    let declarations = folder.join("shop.counterpart.toml");
    fs::write(&declarations, "[errors.Gone]\nstatus = 'NOT_FOUND'\n").unwrap();
    notes(&folder, &[]);

    edit(&declarations, "NOT_FOUND", "ABORTED");
    let notes = notes(&folder, &[]);
    assert!(notes.contains("error `Gone` is sent with another status"), "{notes}");
}

#[test]
fn an_error_that_no_method_can_return_is_not_listed() {
    let folder = project("unreturned-error", &["shop.proto"]);
    let declarations = folder.join("shop.counterpart.toml");
    let errors = "[errors.Gone]\nstatus = 'NOT_FOUND'\n[errors.Closed]\nstatus = 'UNAVAILABLE'\n";
    fs::write(&declarations, format!("{errors}[services.'shop.Shop']\nerrors = ['Closed']"))
        .unwrap();
    notes(&folder, &[]);

    edit(&declarations, "NOT_FOUND", "ABORTED");
    let notes = notes(&folder, &[]);
    assert!(!notes.contains("`Gone`"), "{notes}");
}

#[test]
fn the_copy_only_has_what_code_is_generated_from() {
    let folder = shop("stored-private");
    let declarations = "# PRIVATE\n[errors.Gone]\nstatus = 'NOT_FOUND'\n";
    fs::write(folder.join("shop.counterpart.toml"), declarations).unwrap();
    let imported =
        "[errors.PRIVATE]\nstatus = 'ABORTED'\n[fields]\n'rules.Unused.id'.secret = true";
    fs::write(folder.join("rules.counterpart.toml"), imported).unwrap();
    let copy = || {
        notes(&folder, &[]);
        fs::read_to_string(folder.join("api/compiled-protos.toml")).unwrap()
    };

    let before = copy();
    for file in ["shop.proto", "rules.proto", "shop.counterpart.toml", "rules.counterpart.toml"] {
        edit(&folder.join(file), "PRIVATE", "Classified");
    }
    assert_eq!(copy(), before);
    assert!(
        before.contains("Gone") && !before.contains("PRIVATE") && !before.contains("Unused.id"),
        "{before}"
    );
}

/// Copies the `till` sample of a release, with its crate in `crates/api`.
fn stored_till(release: &str) -> PathBuf {
    let fixture = root().join(format!("tests/compatibility/fixtures/{release}/data/till"));
    let copy = folder(&format!("drift-till-{release}"));
    for (from, to) in [("crates/till", "crates/api"), ("programs", "programs")] {
        let files = contents(&fixture.join(from)).into_iter().filter(|(path, _)| path.is_file());
        for (path, bytes) in files {
            let target = copy.join(to).join(path.strip_prefix(fixture.join(from)).unwrap());
            fs::create_dir_all(target.parent().unwrap()).unwrap();
            fs::write(target, bytes).unwrap();
        }
    }
    copy
}

fn assert_regenerates_without_a_comparison(crates: &Path) {
    let note = notes(crates, &[]);
    assert!(
        note.contains("weren't compared") && note.contains("before Counterpart 0.3.0"),
        "{note}"
    );
    assert_eq!(notes(crates, &["--check"]), "");
}

#[test]
fn a_crate_from_an_early_release_is_regenerated_without_a_comparison() {
    let crates = stored_till("50d1d47").join("crates");
    edit(&crates.join("api/counterpart.toml"), "interface = \"v1\"", "");
    assert_regenerates_without_a_comparison(&crates);
}

#[test]
fn a_crate_without_a_copy_is_compared_from_its_second_regeneration() {
    let copy = stored_till("29296e9e");
    let crates = copy.join("crates");
    assert_regenerates_without_a_comparison(&crates);

    edit(&copy.join("programs/till.proto"), "[a-z]", "[a-y]");
    let notes = notes(&crates, &["--dry-run"]);
    assert!(notes.contains("field `till.v1.Order.item`: rule `pattern ="), "{notes}");
}

#[test]
fn a_published_crate_does_not_include_the_copy() {
    let folder = project("stored-published", &["shop.proto"]);
    super::foreign_types::add_options(&folder, "[package]\npublish = true");
    notes(&folder, &[]);

    let manifest = fs::read_to_string(folder.join("api/Cargo.toml")).unwrap();
    assert!(manifest.contains("\"/src\"") && !manifest.contains("compiled"), "{manifest}");
}
