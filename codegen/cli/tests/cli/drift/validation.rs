//! Changes to a proto's validation rules.

use std::fs;
use std::path::PathBuf;

use counterpart_test_support::root;

use super::{edit, notes, project};
use crate::command::folder;
use crate::init::contents;

const CEL: &str =
    "option (buf.validate.message).cel = { id: 'a', expression: 'this.id != this.to' };";

/// Each row has two versions of the `Order` message, with `@` for the name of the rules' option,
/// and the expected lines about validation.
#[rustfmt::skip]
const ROWS: &[(&str, &str, &[&str])] = &[
    ("CEL string id = 1; string to = 2;", "string id = 1; string to = 2;", &["`shop.Order` changed for the message itself"]),
    ("string id = 1 [@.cel = { id: 'a', expression: 'this != \"x\"' }];", "string id = 1 [@.cel = { id: 'a', expression: 'this != \"y\"' }];", &["`shop.Order` changed for `id`"]),
    ("string id = 1 [@.string = { in: ['a'] }];", "string id = 1 [@.string = { in: ['a', 'b'] }];", &["`shop.Order` changed for `id`"]),
    ("string id = 1 [@.string.pattern = '^a'];", "string id = 1 [@.string.pattern = '^b'];", &["`shop.Order` changed for `id`"]),
    ("string id = 1 [@.string.min_len = 3];", "string id = 1 [@.string.min_len = 3, @.ignore = IGNORE_IF_ZERO_VALUE];", &["`shop.Order` changed for `id`"]),
    ("bytes id = 1 [@.bytes.max_len = 3];", "bytes id = 1;", &["`shop.Order` changed for `id`"]),
    ("enum E { A = 0; } E id = 1;", "enum E { A = 0; } E id = 1 [@.enum.defined_only = true];", &["`shop.Order` changed for `id`"]),
    ("map<string, string> id = 1 [@.map.keys.string.min_len = 1];", "map<string, string> id = 1 [@.map.values.string.min_len = 1];", &["`shop.Order` changed for `id`"]),
    ("string id = 1;", "string id = 1; string to = 2 [@.required = true];", &["`shop.Order` changed for `to`"]),
    ("int32 id = 1; string to = 2 [@.string.max_len = 9];", "int64 id = 1; string to = 2 [@.string.max_len = 5];", &["`shop.Order` changed for `to`"]),
    ("oneof pay { string a = 1; }", "oneof pay { option (buf.validate.oneof).required = true; string a = 1; }", &["`shop.Order` changed for the message itself"]),
    ("message U { string id = 1 [@.required = true]; } U u = 1;", "message U { string id = 1 [@.required = true]; } U u = 1 [@.ignore = IGNORE_ALWAYS];", &["`shop.Order` changed for `u`"]),
    // The first rule of a message doesn't change the messages that contain it.
    ("message U { string id = 1; } repeated U u = 1;", "message U { string id = 1 [@.required = true]; } repeated U u = 1;", &["`shop.Order.U` changed for `id`"]),
    // These change the generated checks, but no rule.
    ("string id = 1 [@.required = true, @.string.pattern = '^a'];", "string key = 1 [@.required = true, @.string.pattern = '^a'];", &[]),
    ("string id = 1 [@.required = true];", "string id = 2 [@.required = true];", &[]),
    ("string id = 1 [@.required = true]; string to = 2;", "string to = 2;", &[]),
    ("string a = 1 [@.string.pattern = '^a']; string b = 2 [@.string.pattern = '^a'];", "string b = 2 [@.string.pattern = '^a'];", &[]),
    ("enum E { A = 0; } E id = 1 [@.enum.defined_only = true];", "enum E { A = 0; B = 1; } E id = 1 [@.enum.defined_only = true];", &[]),
    ("oneof pay { option (buf.validate.oneof).required = true; string a = 1; }", "oneof pay { option (buf.validate.oneof).required = true; string a = 1; string b = 2; }", &[]),
    ("string id = 1;", "string id = 1; message U { string id = 1 [@.required = true]; } U u = 2;", &[]),
];

#[test]
fn a_line_names_each_field_whose_rules_changed() {
    let protos = root().join("tests/toolkit/protos");
    let arguments = ["shop.proto", "-I", protos.to_str().unwrap()];
    let folder = project("rules", &arguments);
    let generate = |order: &str| {
        let order = order.replace('@', "(buf.validate.field)").replace("CEL", CEL);
        let proto = format!(
            "syntax = 'proto3'; package shop; import 'buf/validate/validate.proto';
            service Shop {{ rpc Cancel(Order) returns (Order); }}
            message Order {{ {order} }}"
        );
        fs::write(folder.join("shop.proto"), proto).unwrap();
        notes(&folder, &[])
    };

    for (old, new, expected) in ROWS {
        generate(old);
        let notes = generate(new);
        let rests = notes.split("the validation of ").skip(1);
        let subjects: Vec<_> = rests.filter_map(|rest| rest.split(';').next()).collect();
        assert_eq!(subjects, *expected, "{new}: {notes}");
    }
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

#[test]
fn a_crate_from_an_early_release_is_regenerated_without_a_comparison() {
    let crates = stored_till("50d1d47").join("crates");
    edit(&crates.join("api/counterpart.toml"), "interface = \"v1\"", "");
    assert!(notes(&crates, &[]).contains("weren't compared"));
    assert_eq!(notes(&crates, &["--check"]), "");
}

#[test]
fn a_new_generator_alone_lists_nothing() {
    let copy = stored_till("29296e9e");
    let crates = copy.join("crates");
    assert_eq!(notes(&crates, &["--dry-run"]), "");

    edit(&copy.join("programs/till.proto"), "[a-z]", "[a-y]");
    let notes = notes(&crates, &["--dry-run"]);
    assert!(notes.contains("the validation of `till.v1.Order` changed for `item`;"), "{notes}");
}
