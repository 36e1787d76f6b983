//! The rules of public APIs, and all rules of the original `validate.proto`.

use std::path::Path;
use std::process::Command;

use counterpart_build::Build;
use counterpart_diagnostic::{Diagnostics, Sources};
use counterpart_interop_tests::validation::program;
use counterpart_model::rpc::Contract;
use counterpart_proto::{CelRules, Documents, Loaded, Request};
use counterpart_test_support::components::component;
use counterpart_test_support::drift::write_if_changed;
use prost_reflect::{DescriptorPool, DynamicMessage, FieldDescriptor, Kind, Value};

const IMPORTS: [&str; 4] = ["protovalidate", "protoc-gen-validate", "grpc-gateway", "googleapis"];

const MAIN: &str = r#"
use counterpart_grpc::validation::Validate;
use public_rules::{authzed::types as authzed, pubsub::types as pubsub, registry::types as registry};

fn show(message: impl Validate) {
    println!("{}", message.validate().map_or_else(|violations| violations.to_string(), |()| "valid".to_owned()));
}

fn main() {
    use authzed::authzed::api::v1::{CheckPermissionRequest, ObjectReference, SubjectReference};
    let object = |id: &str| Some(ObjectReference { object_type: "app/user".into(), object_id: id.into() });
    let subject = Some(SubjectReference { object: object("*"), ..Default::default() });
    show(CheckPermissionRequest { resource: object("a-1|b"), permission: "view".into(), subject, ..Default::default() });
    show(CheckPermissionRequest { resource: object("a b"), permission: "v".repeat(65), ..Default::default() });

    use registry::buf::registry::owner::v1::{GetUsersRequest, UserRef, user_ref::Value};
    let users = [Some(Value::Name("ada".into())), Some(Value::Id("ada".into())), None];
    show(GetUsersRequest { user_refs: users.map(|value| UserRef { value }).into() });
    show(GetUsersRequest::default());

    use registry::buf::registry::owner::v1::update_users_request::Value as Update;
    for url in ["https://example.com", "example.com"] {
        let user_ref = Some(UserRef { value: Some(Value::Name("ada".into())) });
        show(Update { user_ref, url: Some(url.into()), ..Default::default() });
    }

    use pubsub::google::pubsub::v1::*;
    show(ModifyAckDeadlineRequest { subscription: "s".into(), ack_ids: vec!["1".into()], ack_deadline_seconds: 0 });
    show(UpdateSubscriptionRequest { subscription: Some(Default::default()), update_mask: Some(Default::default()) });
    show(Subscription::default());
}
"#;

#[test]
fn every_rule_of_public_apis_is_in_the_model() {
    let Some(protos) = component("COUNTERPART_PROTOS") else { return };
    let mut summary = String::new();
    for api in ["authzed", "buf-registry"] {
        let (loaded, gaps) = load(&protos, &protos.join(api));
        let written =
            count_options(&DescriptorPool::decode(loaded.descriptors.as_slice()).unwrap());
        assert_eq!(count_model(&loaded.contract), written, "{api}");
        summary.push_str(&format!("{api}: {written} rules\n{gaps}"));
    }
    insta::assert_snapshot!(summary, @r"
    authzed: 113 rules
      protoc-gen-validate rules are not enforced (the first of 103 uses)
    buf-registry: 300 rules
    ");
}

#[test]
fn later_messages_of_a_streaming_pull_need_no_subscription() {
    let Some(protos) = component("COUNTERPART_PROTOS") else { return };
    let contract = load(&protos, &protos.join("pubsub")).0.contract;
    assert!(contract.has_rules("google.pubsub.v1.PullRequest"));
    assert!(!contract.has_rules("google.pubsub.v1.StreamingPullRequest"));
}

#[test]
fn checks_of_public_apis_and_of_every_rule_compile_and_run() {
    let Some(protos) = component("COUNTERPART_PROTOS") else { return };
    let every = Path::new(env!("CARGO_TARGET_TMPDIR")).join("every-rule");
    let validate = load(&protos, &protos.join("imports/protovalidate")).0.descriptors;
    write_if_changed(
        &every.join("every.proto"),
        &every_rule(&DescriptorPool::decode(validate.as_slice()).unwrap()),
    );
    let (loaded, gaps) = load(&protos, &every);
    assert_eq!((count_model(&loaded.contract), gaps.as_str()), (165, ""));

    let build = |folder: &Path| {
        IMPORTS.iter().fold(Build::new(folder).include(folder), |build, name| {
            build.include(protos.join("imports").join(name))
        })
    };
    let modules = [
        ("authzed", build(&protos.join("authzed"))),
        ("registry", build(&protos.join("buf-registry"))),
        ("pubsub", build(&protos.join("pubsub"))),
        ("every", build(&every)),
    ];
    let output = Command::new(program::build("public-rules", MAIN, &modules)).output().unwrap();
    insta::assert_snapshot!(String::from_utf8_lossy(&output.stdout), @r"
    valid
    resource.object_id: does not match regex pattern `^(([a-zA-Z0-9/_|\-=+]{1,})|\*)$`; permission: must be at most 64 bytes; permission: does not match regex pattern `^([a-z][a-z0-9_]{1,62}[a-z0-9])?$`; subject: value is required
    user_refs[1].id: must be a valid trimmed UUID; user_refs[2].value: exactly one field is required in oneof
    user_refs: must contain at least 1 item(s)
    valid
    url: value must be a valid URI
    valid
    valid
    name: value is required; topic: value is required
    ");
}

/// Loads all files of a folder. Also returns a line for each kind of rule that is not enforced.
fn load(protos: &Path, folder: &Path) -> (Loaded, String) {
    let own = program::protos_in(folder);
    let roots: Vec<String> = own.iter().map(|(name, _)| name.clone()).collect();
    let imports =
        IMPORTS.iter().flat_map(|name| program::protos_in(&protos.join("imports").join(name)));
    let request = Request {
        name: "api",
        version: "1.0.0",
        roots: &roots,
        documents: Documents::texts(imports.chain(own)).with_cel_rules(CelRules::Enforced),
    };
    let mut diagnostics = Diagnostics::default();
    let loaded = counterpart_proto::load(&request, &mut Sources::default(), &mut diagnostics)
        .ok_or(&diagnostics)
        .unwrap();
    let gaps = diagnostics.iter().filter(|one| one.code.id.starts_with("CP506"));
    (
        loaded,
        gaps.fold(String::new(), |text, one| {
            format!("{text}  {} ({})\n", one.message, one.labels[0].text)
        }),
    )
}

fn count_model(contract: &Contract) -> usize {
    let mut count = 0;
    for message in contract.rules.messages.values() {
        count +=
            message.required_oneofs.len() + message.exclusive.len() + message.expressions.len();
        for field in message.fields.values() {
            let values = [&field.value, &field.keys, &field.elements];
            count += values.iter().map(|value| value.expressions.len()).sum::<usize>();
            let rules = values.into_iter().flat_map(|value| &value.rules);
            count += usize::from(field.required.is_some())
                + rules.map(|rule| rule.arguments.len().max(1)).sum::<usize>();
        }
    }
    count
}

/// Counts the options of protovalidate that can reject a value, without knowing the rules.
fn count_options(pool: &DescriptorPool) -> usize {
    let mut all = Vec::new();
    for message in pool.all_messages() {
        all.push(message.options());
        all.extend(
            message
                .oneofs()
                .map(|oneof| oneof.options())
                .chain(message.fields().map(|field| field.options())),
        );
    }
    let options = all.iter().flat_map(DynamicMessage::extensions);
    let options = options.filter(|(option, _)| {
        option.package_name() == "buf.validate" && option.name() != "predefined"
    });
    options.map(|(_, value)| count_leaves(value.as_message().unwrap(), "")).sum()
}

fn count_leaves(rules: &DynamicMessage, parent: &str) -> usize {
    let count = |(field, value): (FieldDescriptor, &Value)| match (parent, field.name(), value) {
        (_, "cel", Value::List(all)) => all.len(),
        // protovalidate defines `required` to hold for every item.
        (_, "ignore", _) | ("items", "required", _) | (_, "required", Value::Bool(false)) => 0,
        (_, name, Value::Message(inner))
            if field.kind().as_message().unwrap().name().ends_with("Rules") =>
        {
            count_leaves(inner, name)
        }
        _ => 1,
    };
    rules.fields().map(count).sum()
}

/// A message with a field for each rule that `validate.proto` declares.
fn every_rule(pool: &DescriptorPool) -> String {
    let mut text =
        "syntax = \"proto3\"; package every; import \"buf/validate/validate.proto\";\n".to_owned();
    for name in ["any", "duration", "field_mask", "timestamp"] {
        text.push_str(&format!("import \"google/protobuf/{name}.proto\";\n"));
    }
    text.push_str("enum E { A = 0; }\nmessage Every {\n");
    let groups =
        pool.get_message_by_name("buf.validate.FieldRules").unwrap().oneofs().next().unwrap();
    let mut numbers = 1..;
    for group in groups.fields() {
        let rules = group.kind().as_message().unwrap().clone();
        let kind = match group.name() {
            "enum" => "E".to_owned(),
            "repeated" => "repeated bytes".to_owned(),
            "map" => "map<bool, E>".to_owned(),
            "any" | "duration" | "field_mask" | "timestamp" => {
                format!("google.protobuf.{}", rules.name().replace("Rules", ""))
            }
            scalar => scalar.to_owned(),
        };
        for (rule, number) in rules.fields().zip(&mut numbers) {
            let option = format!(
                "(buf.validate.field).{}.{} = {}",
                group.name(),
                rule.name(),
                sample(&rule.kind())
            );
            text.push_str(&format!("  {kind} f{number} = {number} [{option}];\n"));
        }
    }
    text + "}\n"
}

fn sample(kind: &Kind) -> String {
    match kind {
        Kind::Bool => "true".to_owned(),
        Kind::String | Kind::Bytes => "\"a\"".to_owned(),
        Kind::Message(_) => "{}".to_owned(),
        Kind::Enum(choices) => choices.values().last().unwrap().name().to_owned(),
        _ => "1".to_owned(),
    }
}
