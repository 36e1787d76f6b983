//! A changed rule is a change of the contract.

use counterpart_diff::evolution::{Versioned, sentences};

use crate::{VALIDATE, documents, load};

/// The changes between two bodies of the request message, in which `$` stands for
/// `(buf.validate.field)`.
fn changes(old: &str, new: &str) -> String {
    let [old, new] = [old, new].map(|body| {
        let text = format!(
            "service S {{ rpc Get(A) returns (B); }} message B {{}} message A {{ {body} }}"
        );
        load(documents(&text.replace('$', "(buf.validate.field)"), VALIDATE)).0.unwrap()
    });
    sentences(&new.changes_since(&old)).join("; ")
}

#[test]
fn each_kind_of_rule_is_compared() {
    let pairs = [
        (
            "string a = 1 [$.string.min_len = 1];",
            "string a = 1 [$.string = { min_len: 2, email: true }];",
        ),
        ("int32 a = 1 [$.int32.gt = 1];", "int32 a = 1 [$.int32 = { gt: 1, lt: 5 }];"),
        ("int32 a = 1 [$.int32 = { in: [1, 2] }];", "int32 a = 1 [$.int32 = { in: [3, 2, 1] }];"),
        (
            "repeated string a = 1 [$.repeated.items.string.pattern = 'a'];",
            "repeated string a = 1;",
        ),
        (
            "string a = 1 [$.string.uri = true];",
            "string a = 1 [$.string.uri = true, $.ignore = IGNORE_IF_ZERO_VALUE];",
        ),
        ("string a = 1;", "string a = 1 [(google.api.field_behavior) = REQUIRED];"),
        (
            "string a = 1 [(google.api.field_behavior) = REQUIRED];",
            "string a = 1 [$.required = true];",
        ),
        (
            "string a = 1 [$.cel = { expression: 'size(this) > 1' }];",
            "string a = 1 [$.cel = { expression: 'size(this) > 2' }];",
        ),
        (
            "oneof o { bool a = 1; }",
            "oneof o { option (buf.validate.oneof).required = true; bool a = 1; }",
        ),
        (
            "bool a = 1;",
            "option (buf.validate.message).oneof = { fields: ['a'], required: true }; bool a = 1;",
        ),
        ("validate.Other a = 1;", "validate.Other a = 1 [$.ignore = IGNORE_ALWAYS];"),
        ("A a = 1; bool b = 2;", "A a = 1; bool b = 2 [$.required = true];"),
    ];
    insta::assert_snapshot!(pairs.map(|(old, new)| changes(old, new)).join("\n"), @r#"
    Get: request field `A.a`: rule `string.email` was added; Get: request field `A.a`: rule `string.min_len` changed from 1 to 2
    Get: request field `A.a`: rule `int32.lt` 5 was added
    Get: request field `A.a`: rule `int32.in` 3 was added
    Get: request field `A.a`: element rule `string.pattern` `a` was removed
    Get: request field `A.a`: rule `ignore` was added
    Get: request field `A.a` is now required
    Get: request field `A.a`: presence in partial updates changed from optional to required
    Get: request field `A.a`: CEL rule changed from `size(this) > 1` to `size(this) > 2`
    Get: request message `A`: required oneof was added: `o`
    Get: request message `A`: rule "exactly one of `a`" was added
    Get: request field `A.a`: rule `ignore = IGNORE_ALWAYS` was added
    Get: request field `A.b` is now required
    "#);
}

#[test]
fn examples_and_the_order_of_values_are_no_change() {
    let old = "int32 a = 1 [$.int32 = { in: [1, 2] }];";
    let new = "int32 a = 1 [$.int32 = { in: [2, 1], example: 1 }];";
    assert_eq!(changes(old, new), "");
}
