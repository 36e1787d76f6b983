//! Changes since a published version, as the compiler reports them.

use std::path::Path;

use counterpart_diagnostic::{Diagnostics, Sources};
use counterpart_diff::evolution::{Versioned, evolution};
use counterpart_model::rpc::Contract;
use counterpart_proto::{Documents, Request, load};

/// Text of the document, and its replacement.
type Edit = (&'static str, &'static str);

fn base() -> String {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/fixtures/whole.proto");
    std::fs::read_to_string(path).expect("a fixture")
}

fn contract(version: &str, text: &str) -> Contract {
    let documents = Documents::texts([("shop.proto", text)]);
    let roots = ["shop.proto".to_owned()];
    let mut sources = Sources::default();
    let mut diagnostics = Diagnostics::default();
    let request = Request { name: "shop", version, roots: &roots, documents };
    load(&request, &mut sources, &mut diagnostics).expect("the document loads").contract
}

/// The sentences that report an edit.
fn changes(edits: &[Edit]) -> Vec<String> {
    let base = base();
    let edited = edits.iter().fold(base.clone(), |text, (from, to)| {
        assert!(text.contains(from), "the document contains {from:?}");
        text.replace(from, to)
    });
    let changes = contract("1.1.0", &edited).changes_since(&contract("1.0.0", &base));
    changes.iter().map(ToString::to_string).collect()
}

#[test]
fn comments_and_the_order_of_fields_are_no_changes() {
    let edits: &[Edit] = &[
        ("message LookRequest {}", "// Looks.\nmessage LookRequest {}"),
        ("  uint64 sequence = 1;\n", ""),
        ("Timestamp at = 2;\n", "Timestamp at = 2;\n  uint64 sequence = 1;\n"),
    ];
    assert_eq!(changes(edits), Vec::<String>::new());
}

#[test]
fn changes_are_reported_in_the_words_of_the_document() {
    const ROWS: &[(&str, &[Edit])] = &[
        ("code removed", &[("[\"SOLD_OUT\", \"TIMEOUT\",", "[\"TIMEOUT\",")]),
        ("status of a code", &[("grpc_status: 9 ", "grpc_status: 8 ")]),
        ("method renamed", &[("rpc Look(", "rpc Peek(")]),
        ("deadline", &[("timeout_seconds: 60", "timeout_seconds: 61")]),
        ("effect", &[("EFFECT_READ", "EFFECT_MUTATE")]),
        ("type of a field", &[("string article = 1;", "bytes article = 1;")]),
        ("number of a field", &[("string article = 1;", "string article = 7;")]),
        (
            "field added",
            &[("uint64 price = 1;", "uint64 price = 1;\n  repeated string units = 2;")],
        ),
        ("event added", &[("    Bought done = 3;", "    Bought done = 3;\n    Bought kept = 4;")]),
        ("value added", &[("OUTCOME_UNKNOWN = 3;", "OUTCOME_UNKNOWN = 3;\n  OUTCOME_UNDONE = 4;")]),
    ];
    let report =
        |(name, edits): &(&str, &[Edit])| format!("{name}\n  {}\n", changes(edits).join("\n  "));
    insta::assert_snapshot!(ROWS.iter().map(report).collect::<Vec<_>>().concat());
}

#[test]
fn a_field_with_the_same_number_was_renamed() {
    assert_eq!(
        changes(&[("string article = 1;", "string item = 1;")]),
        ["Buy: request field `BuyRequest.article` was renamed to `item`"]
    );
}

#[test]
fn versions_without_a_difference_are_accepted() {
    let edited = base().replace("timeout_seconds: 5\n", "timeout_seconds: 6\n");
    let published = [contract("1.0.0", &base()), contract("1.1.0", &edited)];
    for one in evolution(&contract("1.2.0", &edited), &published) {
        let accepted: Vec<&str> =
            one.accepted.iter().map(|version| version.text.as_str()).collect();
        assert_eq!(accepted, ["1.1.0"]);
        assert_eq!(one.changes.len(), 1);
    }
}

#[test]
fn methods_of_the_same_name_belong_to_their_services() {
    let both = "syntax = \"proto3\"; package a; message M {} message N {}
        service Other { rpc Get(M) returns (M); } service Shop { rpc Get(N) returns (N); rpc Put(N) returns (N); }";
    let changes = |text: &str| -> Vec<String> {
        contract("1.1.0", text)
            .changes_since(&contract("1.0.0", both))
            .iter()
            .map(ToString::to_string)
            .collect()
    };
    assert_eq!(changes(both), [""; 0]);
    assert_eq!(
        changes(&both.replace("rpc Get(M) returns (M);", "")),
        ["a.Other/Get: operation was removed"]
    );
    assert_eq!(
        changes(&both.replace("rpc Put(N) returns (N);", "")),
        ["Put: operation was removed"]
    );
    let moved = both
        .replace("rpc Put(N) returns (N);", "")
        .replace("Other {", "Other { rpc Put(N) returns (N);");
    assert_eq!(
        changes(&moved),
        ["a.Other/Put: operation was added", "a.Shop/Put: operation was removed"]
    );
}
