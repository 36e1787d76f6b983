//! Details of the model and of its OpenAPI document, each from a small proto.

use counterpart_diagnostic::{Diagnostics, Sources};
use counterpart_proto::openapi::{Forms, document};
use counterpart_proto::{Documents, Model, Purpose, Request};
use prost::Message as _;
use prost_types::FileDescriptorSet;
use serde_json::{Value, json};

const VALIDATE: &str = include_str!("../../../../tests/toolkit/protos/buf/validate/validate.proto");

fn load_file(text: &str) -> Model {
    let documents =
        Documents::texts([("a.proto", text), ("buf/validate/validate.proto", VALIDATE)]);
    let request = Request { name: "a", version: "1.0.0", roots: &["a.proto".into()], documents };
    let mut diagnostics = Diagnostics::default();
    let model =
        Model::load(&request, Purpose::Generation, &mut Sources::default(), &mut diagnostics);
    assert!(!diagnostics.has_errors(), "{diagnostics:#?}");
    model.expect("a contract without errors loads")
}

fn load(definitions: &str) -> Model {
    load_file(&format!("syntax = 'proto3'; package a; {definitions}"))
}

#[test]
fn the_built_in_messages_are_those_of_tonic() {
    let tonic = FileDescriptorSet::decode(tonic_types::pb::FILE_DESCRIPTOR_SET).unwrap();
    let tonic: Vec<_> = tonic.file.iter().filter(|file| file.package() == "google.rpc").collect();
    assert_eq!(tonic.len(), 2);

    for expected in tonic {
        let name = format!("google/rpc/{}", expected.name().rsplit('/').next().unwrap());
        let model = load(&format!("import '{name}'; message A {{}}"));
        let set = FileDescriptorSet::decode(model.descriptors()).unwrap();
        let own = set.file.iter().find(|file| file.name() == name).unwrap();

        assert_eq!(own.message_type, expected.message_type);
        assert_eq!(own.dependency, expected.dependency);
    }
}

#[test]
fn only_methods_that_cannot_update_are_creates() {
    let is_create = |name: &str| {
        let model = load(&format!(
            "import 'google/api/field_behavior.proto';
            message A {{ string id = 1 [(google.api.field_behavior) = OUTPUT_ONLY]; }}
            service S {{ rpc {name}(A) returns (A); }}"
        ));
        model.contract().field_guards.methods.values().any(|guards| guards.request.is_some())
    };

    for name in ["Create", "CreateBook", "CreateOrder", "BatchCreateBooks", "createBook"] {
        assert!(is_create(name), "{name}");
    }
    for name in ["CreateOrUpdate", "BatchCreateOrUpdate", "CreatedBooks", "GetOrCreate"] {
        assert!(!is_create(name), "{name}");
    }
}

#[test]
fn names_are_those_of_prost() {
    let model = load(
        "message A { string type = 1; string PlanID2 = 2; }
        enum Tier { TIER_CERTIFIED = 0; TIERED = 1; TIER_SELF = 2; }
        enum ErrorCode { ERROR_CODE_NOT_FOUND = 0; NOT_READY = 1; }",
    );
    let contract = model.contract();

    let fields = contract.messages[0].fields.iter().map(|field| &field.name.rust);
    assert_eq!(Vec::from_iter(fields), ["r#type", "plan_id2"]);
    let variants = contract.enums[0].values.iter().map(|value| &value.name.rust);
    assert_eq!(Vec::from_iter(variants), ["Certified", "Tiered", "Self_"]);
    let short_names = contract.enums[1].values.iter().map(|value| &value.name.wire);
    assert_eq!(Vec::from_iter(short_names), ["NOT_FOUND", "NOT_READY"]);
}

#[test]
fn a_strict_method_avoids_the_name_of_the_constructor() {
    let (before, rest) = include_str!("../fixtures/whole.proto").split_once("rpc ").unwrap();
    let (_, after) = rest.split_once('(').unwrap();
    let model = load_file(&format!("{before}rpc New({after}"));
    assert_eq!(model.contract().strict_services[0].methods[0].name.rust, "new_");
}

/// Returns every form that servers accept for a field with these rules.
fn integer_schema(ty: &str, rules: &str) -> String {
    let model = load(&format!(
        "import 'buf/validate/validate.proto';
        message A {{ {ty} n = 1 [(buf.validate.field).{ty} = {{ {rules} }}]; }}
        service S {{ rpc Get(A) returns (A); }}"
    ));
    let text = document(&model, Forms::Accepted, "").expect("the method has a route");
    serde_json::from_str::<Value>(&text).expect("it's JSON")["components"]["schemas"].to_string()
}

#[test]
fn patterns_have_exactly_the_allowed_numbers() {
    for (rules, pattern) in [
        ("gt: 0, lte: 1234", "([1-9][0-9]{0,2}|1[0-1][0-9]{2}|12[0-2][0-9]{1}|123[0-4])"),
        ("gte: -20, lte: 3", "(-([1-9][0-9]{0,0}|1[0-9]{1}|20)|[0-3])"),
        ("gte: 98, lt: 102", "(9[8-9]|10[0-1])"),
    ] {
        let schema = integer_schema("int64", rules);
        assert!(schema.contains(&format!("\"^{pattern}$\"")), "{rules}: {schema}");
    }
}

#[test]
fn swapped_bounds_leave_a_gap() {
    let schema = integer_schema("int32", "gt: 10, lt: 5");
    let gap = json!({ "minimum": 5, "maximum": 10 });
    assert!(schema.contains(&format!("\"not\":{gap}")), "{schema}");
    assert!(schema.contains(&format!("\"minimum\":{}", i32::MIN)), "{schema}");
}
