//! Options that are wrong, not enforced, or from another version of `validate.proto`.

use counterpart_model::rpc::{Contract, Requirement};
use insta::assert_snapshot;

use crate::{VALIDATE, documents, load};

fn diagnostics(declarations: &str) -> String {
    load(documents(declarations, VALIDATE)).1.join("\n")
}

fn with_rules(contract: &Contract) -> Vec<&str> {
    contract
        .messages
        .iter()
        .map(|message| &*message.name.wire)
        .filter(|name| contract.has_rules(name))
        .collect()
}

#[test]
fn wrong_rules_are_errors() {
    let declarations = r#"
        message A {
          option (buf.validate.message).oneof = { fields: ["a", "z"] };
          option (buf.validate.message).oneof = { fields: ["a", "a"] };
          option (buf.validate.message).oneof = {};
          int64 a = 1 [(buf.validate.field).int32.gt = 0];
          repeated string b = 2 [(buf.validate.field).string.min_len = 1];
          map<int32, A> c = 3 [(buf.validate.field).map = { keys: { string: {} }, values: { duration: {} } }];
          repeated A d = 4 [(buf.validate.field).repeated.unique = true];
          string e = 5 [(buf.validate.field).string.pattern = "(?!a)"];
          bytes f = 6 [(buf.validate.field).bytes.pattern = "[z-a]"];
          string g = 7 [(buf.validate.field).string.pattern = "\\p{Klingon}"];
        }"#;
    assert_snapshot!(diagnostics(declarations), @r"
    error CP5062: the `oneof` rule of `shop.A` lists the unknown field `z` (this rule)
    error CP5062: the `oneof` rule of `shop.A` lists `a` twice (this rule)
    error CP5062: the `oneof` rule of `shop.A` lists no fields (this rule)
    error CP5060: `int32` rules do not apply to `int64` (field `shop.A.a`) (this field)
    error CP5060: `string` rules do not apply to `repeated string` (field `shop.A.b`) (this field)
    error CP5060: `string` rules do not apply to `int32` (field `shop.A.c`) (this field)
    error CP5060: `duration` rules do not apply to `shop.A` (field `shop.A.c`) (this field)
    error CP5060: `unique` does not apply to messages (field `shop.A.d`) (this field)
    error CP5061: invalid pattern on `shop.A.e`: look-ahead and look-behind are not supported (this field)
    error CP5061: invalid pattern on `shop.A.f`: invalid character class range, the start must be <= the end (this field)
    error CP5061: invalid pattern on `shop.A.g`: Unicode property not found (this field)
    ");
}

#[test]
fn the_definition_of_a_predefined_rule_causes_no_diagnostic() {
    let rules = include_str!("../../../validation/protos/booking_rules.proto");
    let rules = format!("{rules}\nmessage Room {{}}");
    let files = [("shop.proto", rules.as_str()), ("buf/validate/validate.proto", VALIDATE)];
    assert_eq!(load(counterpart_proto::Documents::texts(files)).1, [""; 0]);
}

#[test]
fn rules_that_are_not_enforced_are_reported_once_for_each_kind() {
    let declarations = r"
        extend buf.validate.Int32Rules { optional bool even = 1000; }
        service S { rpc Pull(stream A) returns (A); }
        message A {
          string a = 1 [(validate.rules) = true];
          repeated string b = 2 [(validate.rules) = true];
          bool c = 3 [(google.api.field_behavior) = REQUIRED];
          oneof kind { string d = 4 [(google.api.field_behavior) = REQUIRED]; string e = 5; }
          // Must be set in the first
          // request only.
          string f = 6 [(google.api.field_behavior) = REQUIRED];
          int32 h = 8 [(buf.validate.field).int32 = { [buf.validate.even]: true, example: 2 }];
        }";
    let (extension, declarations) = declarations.trim().split_once('\n').unwrap();
    let validate = format!("{VALIDATE}{extension}");
    let (contract, lines) = load(documents(declarations, &validate));
    assert_eq!(with_rules(&contract.unwrap()), [""; 0]);
    assert_snapshot!(lines.join("\n"), @r"
    unsupported CP5063: protoc-gen-validate rules are not enforced (the first of 2 uses)
    unsupported CP5064: `REQUIRED` is not enforced on numbers, booleans and enums for which zero is a valid value (used here)
    unsupported CP5064: `REQUIRED` is not enforced on fields of a `oneof` that also has other fields (used here)
    unsupported CP5064: `REQUIRED` is not enforced on fields whose comment limits them to the first message of a stream (used here)
    unsupported CP5063: the unknown rule `buf.validate.even` is not enforced (used here)
    ");
}

#[test]
fn rules_of_extern_messages_that_cannot_be_enforced_are_reported() {
    let declarations = r"
        service S { rpc Put(Outer) returns (Unused); rpc Fail(Wrong) returns (Unused); }
        message Outer { validate.Other other = 1; string a = 2 [(validate.rules) = true]; }
        message Wrong { int64 a = 1 [(buf.validate.field).int32.gt = 0]; }
        message Unused { string a = 1 [(buf.validate.field).required = true, (validate.rules) = true]; }";
    let shop = || documents(declarations, VALIDATE).with_extern_package("shop", "::shop");
    let (contract, lines) = load(shop());
    assert!(contract.unwrap().rules.messages.is_empty());
    assert_snapshot!(lines.join("\n"), @r"
    unsupported CP5063: rules nested in an extern message's field are not enforced (used here)
    unsupported CP5063: protoc-gen-validate rules are not enforced (used here)
    unsupported CP5063: an extern message has an invalid rule, so its rules are not enforced (used here)
    ");

    let (contract, lines) = load(shop().with_extern_package("validate", "::other"));
    assert_eq!(
        contract.unwrap().rules.messages.keys().collect::<Vec<_>>(),
        ["shop.Outer", "validate.Other"]
    );
    assert_eq!(lines.len(), 2);
}

#[test]
fn rules_of_later_versions_are_reported() {
    let validate = VALIDATE
        .replace("optional bool email = 12;", "optional bool iban = 99;")
        .replace("optional uint64 max_len = 3;", "optional string max_len = 3;")
        .replace("BoolRules bool = 13;", "BoolRules money = 99;")
        .replace("IGNORE_ALWAYS", "IGNORE_SOMETIMES");
    let declarations = r#"
        message A { string a = 1 [(buf.validate.field) = { string: { iban: true, min_len: 1, max_len: "2" } }]; }
        message C { string c = 1 [(buf.validate.field).money = {}]; }
        message B { string b = 1 [(buf.validate.field) = { string: { min_len: 1 }, ignore: IGNORE_SOMETIMES }]; }"#;
    let (contract, lines) = load(documents(declarations, &validate));
    assert_eq!(with_rules(&contract.unwrap()), ["shop.A"]);
    assert_snapshot!(lines.join("\n"), @r"
    unsupported CP5063: the unknown rule `string.iban` is not enforced (used here)
    unsupported CP5063: the unknown rule `string.max_len` is not enforced (used here)
    unsupported CP5063: the unknown rule `money` is not enforced (used here)
    unsupported CP5063: the unknown rule `ignore = IGNORE_SOMETIMES` is not enforced (used here)
    ");
}

#[test]
fn options_of_earlier_versions_keep_their_meaning() {
    let validate = VALIDATE
        .replace(
            "Rules {\n  repeated Rule cel = 23;",
            "Rules { optional bool skipped = 24; optional bool ignore_empty = 26;",
        )
        .replace("repeated Rule cel = 3;", "optional bool disabled = 1;")
        .replace(
            "IGNORE_IF_ZERO_VALUE = 1;",
            "IGNORE_IF_UNPOPULATED = 1; IGNORE_IF_DEFAULT_VALUE = 2;",
        );
    let declarations = "
        message A {
          string a = 1 [(buf.validate.field) = { string: { email: true }, ignore_empty: true }];
          optional string b = 2 [(buf.validate.field) = { string: { email: true }, ignore: IGNORE_IF_UNPOPULATED }];
          optional string c = 3 [(buf.validate.field) = { string: { email: true }, ignore: IGNORE_IF_DEFAULT_VALUE }];
        }
        message Skipped { A a = 1 [(buf.validate.field).skipped = true]; }
        message Disabled { option (buf.validate.message).disabled = true; A a = 1 [(buf.validate.field).required = true]; }";
    let (contract, lines) = load(documents(declarations, &validate));
    let contract = contract.unwrap();
    assert_eq!((with_rules(&contract), lines), (vec!["shop.A"], vec![]));
    let skips_zero: Vec<_> = contract.rules.messages["shop.A"]
        .fields
        .values()
        .map(|field| field.value.skip_zero)
        .collect();
    assert_eq!(skips_zero, [true, false, true]);
}

#[test]
fn only_messages_that_lead_to_a_rule_are_checked() {
    let declarations = "
        message Cycle { Cycle next = 1; string a = 2 [(buf.validate.field) = { string: { email: false }, required: false }]; }
        message Holder { map<string, Inner> all = 1; Cycle cycle = 2; }
        message Inner { Holder back = 1; string name = 2; }";
    let declared = "[fields.\"shop.Inner.name\"]\nrequired = true\n";
    let contract =
        load(documents(declarations, VALIDATE).with_declarations("shop.toml", declared)).0.unwrap();
    assert_eq!(with_rules(&contract), ["shop.Holder", "shop.Inner"]);
    assert_eq!(contract.rules.messages["shop.Holder"].fields.keys().collect::<Vec<_>>(), [&0]);
    assert_eq!(
        contract.rules.messages["shop.Inner"].fields[&1].required,
        Some(Requirement::UnlessPartial)
    );
}
