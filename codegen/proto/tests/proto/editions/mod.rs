//! Files with an edition: their meaning, and the positions of their diagnostics.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

mod protoc;

use counterpart_diagnostic::{Diagnostics, Sources};
use counterpart_proto::{Documents, Model, Purpose, Request, judge};
use counterpart_test_support::random::{Random, sample_or_all, seed};
use prost::Message as _;
use prost_types::{FileDescriptorProto, FileDescriptorSet};

/// Files that the cases can import.
const IMPORTS: [(&str, &str); 3] = [
    ("closed.proto", "syntax = 'proto2'; enum Closed { ONE = 1; }"),
    (
        "open.proto",
        "edition = '2023'; enum Open { ZERO = 0; } message D { bool a = 1 [default = true]; }",
    ),
    (
        "note.proto",
        "edition = '2023'; import 'google/protobuf/descriptor.proto';
        message Note { repeated string features = 1; }
        extend google.protobuf.FieldOptions { Note note = 5000; }",
    ),
];

/// Everything in the grammar of an edition that proto3 writes in another way.
const EDITION: &str = r#"/* edition = "1"; */ edition = "2024";
import "google/protobuf/go_features.proto";
import option "note.proto";
option features.(pb.go).api_level = API_OPAQUE;
option features = { enforce_naming_style: STYLE_LEGACY, [pb.go] { strip_enum_prefix: X } field_presence: IMPLICIT };
// About the option.
option features.default_symbol_visibility = EXPORT_ALL; // After the option.
export message M {
  reserved old, older; reserved 20 to max, 19;
  // About E.
  local enum E { reserved GONE; Z = 0 [features.(pb.go).x = Y]; }
  oneof choice { option features.enforce_naming_style = STYLE_LEGACY; E e = 1; }
  // About a.
  int32 a = 2 [features.(pb.go).x = Y, features.field_presence = EXPLICIT, features.(pb.go).y = Y];
  .M m = 3 [(note) = { features: ["};", "]"] }];
  map<string, E> map = 4 [features.(pb.go).x = Y, features.(pb.go).y = Y];
  repeated E packed = 5;
  repeated E expanded = 6 [features = { repeated_field_encoding: EXPANDED }];
  local export = 7;
  string features = 8 [deprecated = true, features.utf8_validation = NONE];
}
message local {}
service S { rpc Get(M) returns (stream M) { option deprecated = true; } }
"#;

const PROTO3: &str = r#"syntax = "proto3";
import "note.proto";
message M {
  reserved "old", "older"; reserved 20 to max, 19;
  enum E { reserved "GONE"; Z = 0; }
  oneof choice { E e = 1; }
  optional int32 a = 2;
  .M m = 3 [(note) = { features: ["};", "]"] }];
  map<string, E> map = 4;
  repeated E packed = 5;
  repeated E expanded = 6 [packed = false];
  local export = 7;
  string features = 8 [deprecated = true];
}
message local {}
service S { rpc Get(M) returns (stream M) { option deprecated = true; } }
"#;

/// A model, and each diagnostic as its code with the texts at its labels.
type Outcome = (Option<Model>, Vec<String>);

fn load_documents(documents: Documents) -> Outcome {
    let request =
        Request { name: "api", version: "1.0.0", roots: &["api.proto".to_owned()], documents };
    let mut sources = Sources::default();
    let mut diagnostics = Diagnostics::default();
    let model = Model::load(&request, Purpose::Generation, &mut sources, &mut diagnostics);
    let lines = diagnostics.iter().map(|diagnostic| {
        let spans = diagnostic.labels.iter().map(|label| label.span);
        let texts = spans
            .map(|span| &sources.get(span.source).text()[span.start as usize..span.end as usize]);
        format!("{} {}", diagnostic.code.id, texts.collect::<Vec<_>>().join(" | "))
    });
    (model, lines.collect())
}

fn load(text: &str) -> Outcome {
    load_documents(Documents::texts(IMPORTS.into_iter().chain([("api.proto", text)])))
}

fn model(text: &str) -> Model {
    let (model, diagnostics) = load(text);
    assert!(model.is_some(), "{diagnostics:?}");
    model.unwrap()
}

fn descriptor(text: &str) -> FileDescriptorProto {
    FileDescriptorSet::decode(model(text).descriptors()).unwrap().file.pop().unwrap()
}

fn changes(old: &str, new: &str) -> Vec<&'static str> {
    let report = judge(&model(old), &model(new));
    let mut rules: Vec<_> = report.changes.iter().map(|change| change.rule.id).collect();
    rules.sort_unstable();
    rules
}

#[test]
fn an_edition_has_the_descriptors_of_the_same_file_in_proto3() {
    let [edition, proto3] = [EDITION, PROTO3].map(descriptor);
    assert_eq!(edition.syntax(), "proto3");
    assert_eq!(edition.service, proto3.service);

    // prost-types drops `features`, which can leave empty options.
    let [edition, proto3] = [edition, proto3].map(|mut file| {
        for field in &mut file.message_type[0].field {
            field.options.get_or_insert_default();
        }
        file.message_type
    });
    assert_eq!(edition, proto3);
    assert_eq!([EDITION, PROTO3].map(|text| load(text).1.len()), [0, 0]);
}

#[test]
fn comments_stay_with_their_items() {
    let model = model(EDITION);
    let message = model.contract().message("M").unwrap();
    let enumeration = model.contract().enumeration("M.E").unwrap();
    let docs = [&message.docs, &enumeration.docs, &message.fields[1].docs];
    assert_eq!(
        docs.map(|docs| docs.description.as_deref()),
        [None, Some("About E."), Some("About a.")]
    );
}

#[test]
fn a_move_to_an_edition_changes_only_the_syntax() {
    assert_eq!(changes(PROTO3, EDITION), ["syntax-changed"]);
    assert_eq!(changes(&PROTO3.replace(".M m", "optional .M m"), EDITION), ["syntax-changed"]);

    let proto2 = "enum E { A = 1; } message M { required E e = 1; repeated E list = 2;
        optional int32 n = 3 [default = 4]; extensions 9; } extend M { repeated E more = 9; }";
    let edition = "edition = '2023'; option features.repeated_field_encoding = EXPANDED;
        enum E { option features.enum_type = CLOSED; A = 1; }
        message M { E e = 1 [features.field_presence = LEGACY_REQUIRED]; repeated E list = 2;
        int32 n = 3 [default = 4]; extensions 9; } extend M { repeated E more = 9; }";
    assert_eq!(changes(proto2, edition), ["syntax-changed"]);
}

#[test]
fn a_comparison_sees_features_and_not_the_lowered_syntax() {
    let old = "edition = '2023'; enum E { Z = 0; } message M { repeated E e = 1; int32 n = 2; }";
    assert_eq!(changes(old, &old.replace("n = 2", "n = 2 [default = 1]")), ["default-changed"]);
    assert_eq!(
        changes(old, &format!("{old} option features.enum_type = CLOSED;")),
        ["enum-openness-changed"]
    );
}

#[test]
fn an_open_enum_of_a_file_that_needs_proto2_allows_implicit_presence() {
    let explicit = "edition = '2023'; import 'open.proto'; message M { Open open = 1; }";
    assert_eq!(descriptor(explicit).syntax.as_deref().unwrap_or("proto2"), "proto2");
    let implicit = format!("{explicit} option features.field_presence = IMPLICIT;");
    assert_eq!(descriptor(&implicit).syntax(), "proto3");
}

#[test]
fn diagnostics_point_into_the_text_of_the_user() {
    let cases = [
        "Missing b = 2;",
        "int32 b = 1;",
        "int32 b = 2 int32 c = 3;",
        "optional int32 b = 2; required int32 c = 3;",
        "repeated group G = 2 { int32 b = 1; }",
        "repeated int32 b = 2 [packed = false];",
        "reserved 'b';",
        "option features.field_presence = IMPLICIT;",
        "int32 b = 2 [features = { enum_type: CLOSED }];",
        "int32 b = 2 [features.field_presense = IMPLICIT];",
        "int32 b = 2 [features.field_presence = IMPLIED];",
        "option features.(pb.go).x = Y int32 b = 2;",
        "M b = 2 [features.field_presence = IMPLICIT];",
        "oneof o { int32 b = 2 [features.field_presence = LEGACY_REQUIRED]; }",
        "enum E { FIRST = 1; }",
        "M b = 2 [features.message_encoding = DELIMITED];",
        "int32 b = 2 [features.field_presence = IMPLICIT]; int32 c = 3 [default = 1];",
        "int32 b = 2 [features.field_presence = IMPLICIT]; map<int32, Closed> c = 3;",
        "int32 b = 2 [features.field_presence = LEGACY_REQUIRED];",
        "enum E { Z = 0; } int32 b = 2 [default = 1];",
    ];
    // Text is inserted and removed before each case, also in its line.
    let head = "edition = '2024'; import 'closed.proto'; option features.(pb.go) = {\n};
        export message M { reserved x; int32 a = 1 [features.(pb.go).x = Y];";
    let lines = cases
        .map(|case| format!("{case}\n  {}\n", load(&format!("{head} {case} }}")).1.join("\n  ")));
    insta::assert_snapshot!(lines.concat());
}

#[test]
fn another_edition_is_refused() {
    for statement in ["edition = \"2026\"", "edition = 2023", "edition = 'proto3'"] {
        let (model, diagnostics) = load(&format!("{statement}; message M {{ int32 a = 1; }}"));
        assert!(model.is_none());
        assert_eq!(diagnostics, [format!("CP5040 {statement}")]);
    }
}

#[test]
fn features_without_an_edition_cause_a_warning() {
    for syntax in ["syntax = 'proto3';", "syntax = 'proto2';", ""] {
        let (model, diagnostics) = load(&format!(
            "{syntax} option features.enum_type = OPEN;
            enum E {{ option features = {{ enum_type: CLOSED }}; features = 0; }}
            message M {{ optional int32 a = 1 [deprecated = true, features.field_presence = EXPLICIT]; }}"
        ));
        assert!(model.is_some());
        assert_eq!(diagnostics, ["CP5046 features"; 3]);
    }
}

#[test]
fn a_damaged_file_has_a_model_or_a_diagnostic() {
    let mut random = Random::new(seed());
    let damaged = (0..sample_or_all(200, 20_000)).map(|_| {
        let start = random.below(EDITION.len());
        let end = EDITION.len().min(start + random.below(12));
        let sign = random.one_of(&["", "{", "}", "[", "]", "<", "\"", ",", ";", "=", "/*", "é"]);
        format!("{}{sign}{}", &EDITION[..start], &EDITION[end..])
    });
    let deep = format!("edition = '2023'; {}", "message M {".repeat(2000));
    for text in damaged.chain([deep]) {
        let (model, diagnostics) = load(&text);
        assert!(model.is_some() || !diagnostics.is_empty(), "{text}");
    }
}
