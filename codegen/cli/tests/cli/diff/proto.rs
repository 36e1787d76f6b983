//! Verdicts on protos, for each kind of input. The tests of `counterpart-proto` have a case for
//! each rule.

mod buf;

use std::path::Path;

use counterpart_build::Build;
use counterpart_test_support::components::component;
use counterpart_test_support::random::{folder_size, sample_within};

use super::{check, folder_with, lines, report, run};
use crate::command::{counterpart, text};

const SHOP: &str = "syntax = 'proto3';
package a.v1;
service Shop { rpc Get(M) returns (M); }
service Other { rpc Get(M) returns (M); }
message M { string name = 1; }
";

#[test]
fn methods_of_the_same_name_belong_to_their_services() {
    assert_eq!(check("shop.proto", SHOP, SHOP), "");
    assert_eq!(
        check("shop.proto", SHOP, &SHOP.replacen("rpc Get(M) returns (M);", "", 1)),
        "method-removed [callers, binary, json, source] a.v1.Shop/Get: method `a.v1.Shop/Get` was removed\n"
    );
    let declarations = "version = '1.0.0'";
    let folder = folder_with(&[("shop.proto", SHOP), ("shop.counterpart.toml", declarations)]);
    for command in ["publish", "check"] {
        let output = counterpart(&folder, &[command, "shop.proto"]);
        assert!(output.status.success(), "{}", text(&output));
    }
}

#[test]
fn only_the_formats_decide_the_exit_code() {
    let code = |field: &str| {
        let folder = folder_with(&[
            ("old.proto", SHOP),
            ("new.proto", &SHOP.replace("string name = 1;", field)),
        ]);
        counterpart(&folder, &["diff", "old.proto", "new.proto"]).status.code()
    };
    assert_eq!(code("string name = 2;"), Some(1));
    assert_eq!(code("string title = 1;"), Some(1));
    assert_eq!(code("optional string name = 1;"), Some(0));
    assert_eq!(code("string name = 1"), Some(2));
}

#[test]
fn a_change_that_only_diff_sees_keeps_the_published_version_valid() {
    let folder =
        folder_with(&[("shop.proto", SHOP), ("shop.counterpart.toml", "version = '1.0.0'")]);
    assert!(counterpart(&folder, &["publish", "shop.proto"]).status.success());
    let edited =
        SHOP.replace("name = 1;", "name = 1 [json_name = 'n']; reserved 2;") + "message Event {}";
    std::fs::write(folder.join("shop.proto"), edited).unwrap();
    let output = counterpart(&folder, &["check", "shop.proto"]);
    assert!(output.status.success(), "{}", text(&output));
}

#[test]
fn folders_and_include_folders_are_compared() {
    let order =
        "syntax = 'proto3'; package a; import 'money.proto'; message Order { Money total = 1; }";
    let money = "syntax = 'proto3'; package a; message Money { int64 cents = 1; } message Unused \
                 { bool a = 1; }";
    let folder = folder_with(&[
        ("old/order.proto", order),
        ("new/order.proto", &format!("\u{feff}{}\r\n", order.replace("; ", ";\r\n"))),
        ("old-vendor/money.proto", money),
        ("vendor/money.proto", &money.replace("int64", "double").replace("bool", "string")),
    ]);
    let report = report(&folder, &["old", "new", "-I", "vendor", "--old-include", "old-vendor"]);
    assert_eq!(
        lines(&report),
        "field-type-changed [callers, binary, json, source] : field `a.Money.cents`: type changed from `int64` to `double`\n"
    );
    assert_eq!(report["changes"][0]["position"]["file"], "vendor/money.proto");
}

#[test]
fn a_descriptor_set_is_compared_with_a_proto() {
    let proto = "syntax = 'proto3'; message M { string name = 1; }";
    let folder =
        folder_with(&[("same/shop.proto", proto), ("shop.proto", &proto.replace("= 1", "= 2"))]);
    let entry = |number: u8, bytes: &[u8]| {
        [&[number << 3 | 2, u8::try_from(bytes.len()).unwrap()], bytes].concat()
    };
    // After the name: the number 1, the label `optional` and the type `string`.
    let field = [entry(1, b"name"), vec![3 << 3, 1, 4 << 3, 1, 5 << 3, 9]].concat();
    let message = [entry(1, b"M"), entry(2, &field)].concat();
    let file = [entry(1, b"shop.proto"), entry(4, &message), entry(12, b"proto3")].concat();
    std::fs::write(folder.join("shop.binpb"), entry(1, &file)).unwrap();
    assert_eq!(lines(&report(&folder, &["shop.binpb", "same/shop.proto"])), "");
    for (arguments, numbers) in
        [(["shop.binpb", "shop.proto"], "`1` to `2`"), (["shop.proto", "shop.binpb"], "`2` to `1`")]
    {
        assert!(
            lines(&report(&folder, &arguments))
                .ends_with(&format!("number changed from {numbers}\n"))
        );
    }
}

#[test]
fn public_apis_equal_themselves() {
    let Some(protos) = component("COUNTERPART_PROTOS") else { return };
    let index = std::fs::read_to_string(protos.join("INDEX.tsv")).unwrap();
    let rows = index.lines().skip(1).filter(|row| !row.starts_with("imports/"));
    let rows: Vec<Vec<&str>> = rows.map(|row| row.split('\t').collect()).collect();
    for row in sample_within(rows, 200_000, |row| folder_size(&protos.join(row[0]))) {
        let [name, .., entries, includes] = row[..] else { unreachable!("a row has six columns") };
        let build = build_of(&protos, entries, includes);
        let verdict = build.diff(&build).unwrap().verdict.unwrap();
        assert_eq!(verdict.report.changes, [], "{name}");
    }
}

fn build_of(protos: &Path, entries: &str, includes: &str) -> Build {
    let mut entries = entries.split(' ').map(|entry| protos.join(entry));
    let first = Build::new(entries.next().unwrap());
    includes
        .split(' ')
        .map(|folder| protos.join(folder))
        .fold(entries.fold(first, Build::input), Build::include)
}

const LIBRARY: &str = "syntax = 'proto3';
import 'google/api/field_behavior.proto';
service Library { rpc Add(Request) returns (Response); }
message Request { map<string, Book> books = 1; }
message Book { Genre genre = 1; Audit audit = 2 [(google.api.field_behavior) = OUTPUT_ONLY]; }
enum Genre { option allow_alias = true; GENRE_UNSPECIFIED = 0; NONE = 0; POETRY = 1; }
message Audit { State state = 1; }
enum State { STATE_UNSPECIFIED = 0; }
message Response { Shelf shelf = 1; }
enum Shelf { SHELF_UNSPECIFIED = 0; TOP = 1; }
message Event { string id = 1; }
";

/// The exit code of `diff` with these flags, after a replacement in [`LIBRARY`].
fn check_exit_code(from: &str, to: &str, flags: &str, code: i32) {
    assert!(LIBRARY.contains(from), "{from}");
    let new = LIBRARY.replace(from, to);
    let folder = folder_with(&[("old/library.proto", LIBRARY), ("new/library.proto", &new)]);
    run(&folder, &format!("diff old/library.proto new/library.proto{flags}"), code);
}

#[test]
fn handlers_only_fail_on_the_additions_that_a_request_can_carry() {
    let output_only = "bool lent = 9 [(google.api.field_behavior) = OUTPUT_ONLY];";
    for (place, addition, code) in [
        ("books = 1;", "bool dry_run = 9;", 1),
        ("genre = 1;", "bool lent = 9;", 1),
        ("POETRY = 1;", "DRAMA = 2;", 1),
        ("POETRY = 1;", "VERSE = 1;", 0),
        ("genre = 1;", output_only, 0),
        ("state = 1;", "string editor = 9;", 0),
        ("STATE_UNSPECIFIED = 0;", "LOST = 1;", 0),
        ("shelf = 1;", "int32 row = 9;", 0),
        ("TOP = 1;", "BOTTOM = 2;", 0),
        ("id = 1;", "string source = 9;", 0),
    ] {
        let extended = format!("{place} {addition}");
        check_exit_code(place, &extended, " --fail-on handlers", code);
        check_exit_code(place, &extended, " --fail-on implementations", 0);
    }

    let method = "rpc Put(Request) returns (Response); rpc Add";
    check_exit_code("rpc Add", method, " --fail-on handlers", 1);
}

#[test]
fn a_retired_enum_value_only_breaks_requests() {
    check_exit_code("POETRY = 1;", "reserved 1; reserved 'POETRY';", "", 1);
    check_exit_code("TOP = 1;", "reserved 1; reserved 'TOP';", " --fail-on implementations", 0);
}
