//! Tests of ProtoJSON, on descriptors that are built here.

use prost::Message as _;
use prost_reflect::{DescriptorPool, DynamicMessage};
use prost_types::field_descriptor_proto::{Label, Type};
use prost_types::{
    Any, DescriptorProto, Duration, FieldDescriptorProto, FileDescriptorProto, Timestamp,
};

use super::{Descriptors, MessageJson, Unknown, Unset, pool, read_message};

/// The built-in types, and `message Row { repeated google.protobuf.Value cells = 1; }`.
fn types() -> DescriptorPool {
    let cells = FieldDescriptorProto {
        name: Some("cells".to_owned()),
        number: Some(1),
        label: Some(Label::Repeated.into()),
        r#type: Some(Type::Message.into()),
        type_name: Some(".google.protobuf.Value".to_owned()),
        ..FieldDescriptorProto::default()
    };
    let row = DescriptorProto {
        name: Some("Row".to_owned()),
        field: vec![cells],
        ..DescriptorProto::default()
    };
    let file = FileDescriptorProto {
        name: Some("status.proto".to_owned()),
        dependency: vec!["google/protobuf/struct.proto".to_owned()],
        message_type: vec![row],
        ..FileDescriptorProto::default()
    };
    let mut types = pool(&[]).unwrap();
    types.add_file_descriptor_proto(file).unwrap();
    types
}

/// Reads JSON and writes it again. Returns the text or the error.
fn rewritten(name: &str, json: &str, unknown: Unknown, unset: Unset) -> String {
    let descriptor = types().get_message_by_name(name).unwrap();
    match read_message(&descriptor, &serde_json::from_str(json).unwrap(), unknown) {
        Ok(message) => {
            let decoded =
                DynamicMessage::decode(descriptor, message.encode_to_vec().as_slice()).unwrap();
            serde_json::to_string(&MessageJson::new(&decoded, unset)).unwrap()
        }
        Err(error) => error.to_string(),
    }
}

#[test]
fn json_is_read_and_written_as_specified() {
    let cases = [
        ("google.protobuf.DoubleValue", r#""NaN""#, r#""NaN""#),
        ("google.protobuf.FloatValue", r#""-Infinity""#, r#""-Infinity""#),
        ("google.protobuf.DoubleValue", r#""inf""#, "expected a 64-bit floating-point number"),
        ("google.protobuf.FloatValue", r#""1e39""#, "expected a 32-bit floating-point number"),
        ("google.protobuf.Int32Value", r#""1e3""#, "1000"),
        ("google.protobuf.Int32Value", "1.5", "expected a 32-bit integer"),
        ("google.protobuf.Int64Value", r#""1.50e18""#, r#""1500000000000000000""#),
        ("google.protobuf.Int64Value", r#""9007199254740993.0""#, "expected a 64-bit integer"),
        ("google.protobuf.Int64Value", "-9223372036854775809", "expected a 64-bit integer"),
        ("google.protobuf.UInt64Value", "18446744073709551615", r#""18446744073709551615""#),
        (
            "google.protobuf.UInt64Value",
            "18446744073709551616",
            "expected an unsigned 64-bit integer",
        ),
        ("google.protobuf.BytesValue", r#""-_8""#, r#""+/8=""#),
        ("google.protobuf.Any", "{}", "{}"),
        (
            "google.protobuf.Any",
            r#"{"@type":"/google.protobuf.Empty","value":{}}"#,
            r#"{"@type":"/google.protobuf.Empty"}"#,
        ),
        ("google.protobuf.Any", r#"{"@type":"/nowhere.Note"}"#, "@type: unknown type"),
        (
            "google.rpc.ErrorInfo",
            r#"{"metadata":{"b":"","c":"","a":""}}"#,
            r#"{"metadata":{"a":"","b":"","c":""}}"#,
        ),
        (
            "google.rpc.BadRequest",
            r#"{"field_violations":[{"x":1}]}"#,
            "field_violations.0.x: unknown field",
        ),
        (
            "google.rpc.RetryInfo",
            r#"{"retryDelay":"1s","retry_delay":"2s"}"#,
            "retry_delay: the field is given under both of its names",
        ),
        ("Row", r#"{"cells":null}"#, "{}"),
        ("Row", r#"{"cells":[null]}"#, r#"{"cells":[null]}"#),
    ];
    for (name, json, expected) in cases {
        assert_eq!(rewritten(name, json, Unknown::Reject, Unset::Omit), expected, "{name} {json}");
    }
}

#[test]
fn the_options_of_a_gateway_skip_unknown_fields_and_write_unset_ones() {
    let gateway = |name| rewritten(name, r#"{"x":1}"#, Unknown::Ignore, Unset::Write);
    assert_eq!(gateway("google.protobuf.Empty"), "{}");
    assert_eq!(gateway("google.rpc.RetryInfo"), r#"{"retryDelay":null}"#);
    assert_eq!(gateway("google.rpc.Status"), r#"{"code":0,"message":"","details":[]}"#);
}

#[test]
fn the_largest_float_can_be_read() {
    let json = serde_json::to_value(3.402_823_5e38_f64).unwrap();
    let value: f32 = Descriptors::new(&[]).deserialize("google.protobuf.FloatValue", json).unwrap();
    assert_eq!(value.to_bits(), f32::MAX.to_bits());
}

#[test]
fn values_without_json_are_errors() {
    fn error(name: &str, message: &impl prost::Message) -> String {
        Descriptors::new(&[])
            .serialize(name, message, serde_json::value::Serializer)
            .unwrap_err()
            .to_string()
    }
    assert_eq!(
        error("google.protobuf.Timestamp", &Timestamp { seconds: 1, nanos: -1 }),
        "`nanos` is out of range"
    );
    assert_eq!(
        error("google.protobuf.Duration", &Duration { seconds: 1, nanos: -1 }),
        "`nanos` is out of range"
    );
    let pack = |inner: Any, _| Any {
        type_url: "/google.protobuf.Any".to_owned(),
        value: inner.encode_to_vec(),
    };
    assert_eq!(
        error("google.protobuf.Any", &(0..200).fold(Any::default(), pack)),
        "the message is nested too deeply"
    );
}
