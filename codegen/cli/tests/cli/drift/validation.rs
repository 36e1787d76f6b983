//! Changes to a proto's validation rules.

use std::fs;

use counterpart_test_support::root;

use super::{notes, project};

const CEL: &str =
    "option (buf.validate.message).cel = { id: 'a', expression: 'this.id != this.to' };";

/// Each row has two versions of the `Order` message, with `@` for the name of the rules' option,
/// and a part of each expected line about validation.
#[rustfmt::skip]
const ROWS: &[(&str, &str, &[&str])] = &[
    ("CEL string id = 1; string to = 2;", "string id = 1; string to = 2;", &["`shop.Order`: CEL rule"]),
    ("string id = 1 [@.cel = { id: 'a', expression: 'this != \"x\"' }];", "string id = 1 [@.cel = { id: 'a', expression: 'this != \"y\"' }];", &["`shop.Order.id`: CEL rule `this != \"y\"` was added", "`shop.Order.id`: CEL rule `this != \"x\"` was removed"]),
    ("string id = 1 [@.cel = { id: 'a', expression: 'this != \"x\"' }];", "string id = 1 [@.cel = { id: 'b', expression: 'this != \"x\"' }];", &["`shop.Order`: a CEL rule's ID or message changed"]),
    ("string id = 1 [@.cel = { id: 'a', expression: 'size(this) > 1' }];", "string id = 1 [@.cel = { id: 'a', expression: 'size(this) > 1' }, @.ignore = IGNORE_ALWAYS];", &["`shop.Order.id`: a CEL rule applies to other values"]),
    ("repeated string id = 1 [@.cel = { id: 'a', expression: 'size(this) > 1' }];", "repeated string id = 1 [@.repeated.items.cel = { id: 'a', expression: 'size(this) > 1' }];", &["`shop.Order.id`: a CEL rule applies to other values"]),
    ("string id = 1 [@.string = { in: ['a'] }];", "string id = 1 [@.string = { in: ['a', 'b'] }];", &["`shop.Order.id`: rule `in ="]),
    ("string id = 1 [@.string.pattern = '^a'];", "string id = 1 [@.string.pattern = '^b'];", &["`shop.Order.id`: rule `pattern ="]),
    ("string id = 1 [@.string.min_len = 3];", "string id = 1 [@.string.min_len = 3, @.ignore = IGNORE_IF_ZERO_VALUE];", &["`shop.Order.id`: rule `ignore` was added"]),
    ("bytes id = 1 [@.bytes.max_len = 3];", "bytes id = 1;", &["`shop.Order.id`: rule `max_len = 3` was removed"]),
    ("enum E { A = 0; } E id = 1;", "enum E { A = 0; } E id = 1 [@.enum.defined_only = true];", &["`shop.Order.id`: rule `defined_only"]),
    ("map<string, string> id = 1 [@.map.keys.string.min_len = 1];", "map<string, string> id = 1 [@.map.values.string.min_len = 1];", &["`shop.Order.id`: element rule", "`shop.Order.id`: key rule"]),
    ("string id = 1;", "string id = 1; string to = 2 [@.required = true];", &["`shop.Order.to` was added, and its rules"]),
    ("int32 id = 1; string to = 2 [@.string.max_len = 9];", "int64 id = 1; string to = 2 [@.string.max_len = 5];", &["`shop.Order.to`: rule `max_len = 9` changed"]),
    ("oneof pay { string a = 1; }", "oneof pay { option (buf.validate.oneof).required = true; string a = 1; }", &["`shop.Order`: rule `required` of the oneof"]),
    ("message U { string id = 1 [@.required = true]; } U u = 1;", "message U { string id = 1 [@.required = true]; } U u = 1 [@.ignore = IGNORE_ALWAYS];", &["`shop.Order.u`: an exemption"]),
    // The first rule of a message doesn't change the messages that contain it.
    ("message U { string id = 1; } repeated U u = 1;", "message U { string id = 1 [@.required = true]; } repeated U u = 1;", &["`shop.Order.U.id`: rule `required` was added"]),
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
        let is_about_rules = |line: &&str| line.contains(" rule") || line.contains("exemption");
        assert_eq!(notes.lines().filter(is_about_rules).count(), expected.len(), "{new}: {notes}");
        assert!(expected.iter().all(|part| notes.contains(part)), "{new}: {notes}");
    }
}
