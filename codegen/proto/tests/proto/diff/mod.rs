//! Verdicts on changes. The tests of the command compare them with those of `buf breaking`.

mod cases;

use std::collections::BTreeSet;

use counterpart_diagnostic::render::{Style, text};
use counterpart_diagnostic::{Diagnostics, Sources};
use counterpart_diff::verdict::{Change, Report, Side};
use counterpart_proto::{CelRules, Documents, Model, Purpose, RULES, Request, judge};

/// Text of a contract, and its replacement.
type Edit = (&'static str, &'static str);

/// Edits of a contract, each of which is compared with the original.
struct Group {
    name: &'static str,
    base: &'static str,
    edits: &'static [&'static [Edit]],
}

/// The options that the tests use. They are read by name, so their numbers do not matter.
const LIBRARIES: [(&str, &str); 3] = [
    ("buf/validate/validate.proto", include_str!("validate.proto")),
    (
        "google/api/annotations.proto",
        "syntax = 'proto3'; package google.api; import 'google/protobuf/descriptor.proto';
        message Http { string get = 1; string post = 2; string body = 3; repeated Http additional_bindings = 4; }
        enum Behavior { NONE = 0; REQUIRED = 2; }
        extend google.protobuf.MethodOptions { Http http = 5000; }
        extend google.protobuf.FieldOptions { repeated Behavior field_behavior = 5001; }",
    ),
    (
        "validate/validate.proto",
        "syntax = 'proto3'; package validate; import 'google/protobuf/descriptor.proto';
        extend google.protobuf.FieldOptions { int32 rules = 5002; }",
    ),
];

/// Loads `shop.proto`. A line `=== NAME` begins another entry file or the declarations, and `$` is
/// `(buf.validate.field)`.
fn load(contract: &str, sources: &mut Sources) -> Model {
    let contract = format!("shop.proto\n{}", contract.replace('$', "(buf.validate.field)"));
    let files = contract.split("\n=== ").filter_map(|file| file.split_once('\n'));
    let (protos, declarations): (Vec<_>, Vec<_>) =
        files.partition(|(name, _)| name.contains(".proto"));
    let roots: Vec<String> = protos.iter().map(|(name, _)| (*name).to_owned()).collect();
    let documents =
        Documents::texts(protos.into_iter().chain(LIBRARIES)).with_cel_rules(CelRules::Uncompiled);
    let documents = declarations
        .into_iter()
        .fold(documents, |all, (name, text)| all.with_declarations(name, text));
    let mut diagnostics = Diagnostics::default();
    let request = Request { name: "shop", version: "1.0.0", roots: &roots, documents };
    let model = Model::load(&request, Purpose::Comparison, sources, &mut diagnostics);
    assert!(model.is_some(), "{}", text(&diagnostics, sources, Style::Plain));
    model.expect("checked above")
}

fn edited(base: &str, edits: &[Edit]) -> String {
    edits.iter().fold(base.to_owned(), |text, (from, to)| {
        assert!(text.contains(from), "the contract contains {from:?}");
        text.replace(from, to)
    })
}

/// Compares two contracts, and checks the properties that every report has.
fn compare(old: &str, new: &str) -> Report {
    let mut sources = Sources::default();
    let old = load(old, &mut sources);
    let new = load(new, &mut sources);
    assert_eq!(judge(&new, &new).changes, []);
    let report = judge(&old, &new);
    let ids: BTreeSet<String> = report.changes.iter().map(Change::id).collect();
    assert_eq!(ids.len(), report.changes.len());
    assert!(report.changes.iter().all(|change| change.position.is_some()));
    report
}

fn line(change: &Change) -> String {
    let breaks: Vec<&str> = change.breaks.names().collect();
    format!("  {} [{}] {}: {}\n", change.rule.id, breaks.join(", "), change.step, change.sentence)
}

#[test]
fn each_rule_has_a_case() {
    let mut unused: BTreeSet<&str> = RULES.iter().map(|rule| rule.id).collect();
    assert_eq!(unused.len(), RULES.len());
    let mut ids = String::new();
    for Group { name, base, edits } in cases::GROUPS {
        let mut output = String::new();
        for edits in *edits {
            let report = compare(base, &edited(base, edits));
            output.extend(edits.iter().map(|(from, to)| format!("{from:?} -> {to:?}\n")));
            output.extend(report.changes.iter().map(line));
            ids.extend(report.changes.iter().map(|one| format!("{} {}\n", one.id(), one.place)));
            output.extend(
                report.not_compared.iter().map(|gap| format!("  not compared: {}\n", gap.sentence)),
            );
            output.push('\n');
            unused.retain(|id| report.changes.iter().all(|change| change.rule.id != *id));
        }
        insta::assert_snapshot!(*name, output);
    }
    assert_eq!(unused, BTreeSet::new());
    assert!(ids == include_str!("ids.txt"), "users store IDs, so only add lines:\n{ids}");
}

#[test]
fn a_change_has_its_methods_its_position_and_an_id_that_survives_other_edits() {
    let base = cases::SHOP;
    let edit = ("string note = 2;", "bool note = 2;");
    let mut sources = Sources::default();
    let old = load(base, &mut sources);
    let report = judge(&old, &load(&edited(base, &[edit, ("int32 size = 1;", "")]), &mut sources));
    let places = report.changes.iter().map(|change| {
        let position = change.position.expect("a position");
        let text = sources.get(position.span.source).text();
        let written = &text[position.span.start as usize..position.span.end as usize];
        (change.place.as_str(), position.side, written, change.operations.join(" "))
    });
    assert_eq!(
        places.collect::<Vec<_>>(),
        [
            (
                "shop.Item.note",
                Side::New,
                "bool note = 2;",
                "shop.Shop/Get shop.Shop/Put".to_owned()
            ),
            ("shop.Query.size", Side::Old, "int32 size = 1;", "shop.Shop/Get".to_owned()),
        ]
    );
    let moved =
        compare(base, &edited(base, &[edit, ("package shop;", "package shop;\n\n// Comment.\n")]));
    assert_eq!(moved.changes[0].id(), report.changes[0].id());
    let other = compare(base, &edited(base, &[("string note = 2;", "float note = 2;")]));
    assert_ne!(other.changes[0].id(), report.changes[0].id());
}

#[test]
fn unchanged_validation_rules_can_refuse_old_requests() {
    let base = "syntax = 'proto3'; import 'buf/validate/validate.proto'; import 'google/protobuf/empty.proto';
        service Shop { rpc Get(Query) returns (Item); rpc List(google.protobuf.Empty) returns (Item); }
        message Query {
          optional string text = 1 [$.string.min_len = 1]; optional string note = 2 [$.string.max_len = 9];
          optional int32 size = 3 [$.required = true]; Color color = 4 [$.enum.defined_only = true];
          optional string name = 5 [$.required = true, $.string.min_len = 1];
        }
        message Item {} enum Color { NONE = 0; RED = 1; }";
    let breaks_callers = |edit: Edit| {
        compare(base, &edited(base, &[edit]))
            .changes
            .iter()
            .any(|change| change.breaks.hurts_callers())
    };
    assert!(breaks_callers(("optional string text", "string text")));
    assert!(breaks_callers(("optional int32 size", "int32 size")));
    assert!(!breaks_callers(("optional string note", "string note")));
    assert!(!breaks_callers(("optional string name", "string name")));
    assert!(breaks_callers(("RED = 1;", "reserved 1; reserved 'RED';")));
    assert!(!breaks_callers(("RED = 1;", "RED = 1; BLUE = 2;")));
    assert!(breaks_callers(("List(google.protobuf.Empty)", "List(Query)")));
}

#[test]
fn protos_without_rust_code_are_compared() {
    let old = "syntax = 'proto3'; message Stack { int32 a = 1; } message Stack_ {}";
    let rules = |new: &str| {
        compare(old, new).changes.iter().map(|change| change.rule.id).collect::<Vec<_>>()
    };
    assert_eq!(rules(&old.replace("int32", "string")), ["field-type-changed"]);
    assert_eq!(rules("syntax = 'proto3';"), ["payload-removed"; 2]);
}

#[test]
fn long_and_cyclic_chains_of_replaced_messages_end() {
    let chain = |prefix: &str, last: &str| {
        let links = (0..100).map(|at| {
            format!("message {prefix}{at} {{ repeated {prefix}{} next = 1; }}\n", at + 1)
        });
        format!(
            "{}message {prefix}100 {{ repeated {prefix}0 first = 1; {last} last = 2; }}",
            links.collect::<String>()
        )
    };
    let old = format!(
        "syntax = 'proto3'; message Top {{ A0 start = 1; }} {} {}",
        chain("A", "bool"),
        chain("B", "string")
    );
    let report = compare(&old, &old.replace("A0 start", "B0 start"));
    insta::assert_snapshot!(report.changes.iter().map(line).collect::<String>(), @"  field-type-replaced [callers, binary, json, source] major: field `Top.start`: type changed from `A0` to `B0`; for example, field `B100.last`: type changed from `bool` to `string`");
}

#[test]
fn validation_in_the_handler_is_a_change_of_the_method_only() {
    let by_server = "syntax = 'proto3'; import 'buf/validate/validate.proto';
        service Shop { rpc Put(Item) returns (Item); rpc Ping(Pong) returns (Pong); }
        message Item { string name = 1 [$.string.min_len = 1]; } message Pong {}";
    let declarations =
        "[methods]\n'Shop/Put'.validation = 'handler'\n'Shop/Ping'.validation = 'handler'";
    let by_handler = format!("{by_server}\n=== shop.counterpart.toml\n{declarations}");
    let verdicts = |old: &str, new: &str| {
        let changes = compare(old, new).changes;
        changes
            .iter()
            .map(|change| (change.rule.id, change.breaks.hurts_callers()))
            .collect::<Vec<_>>()
    };
    assert_eq!(verdicts(by_server, &by_handler), [("validation-widened", false)]);
    assert_eq!(verdicts(&by_handler, by_server), [("validation-narrowed", true)]);
    let narrower = by_handler.replace("min_len = 1", "min_len = 2");
    assert_eq!(verdicts(&by_handler, &narrower), [("validation-narrowed", true)]);
}
