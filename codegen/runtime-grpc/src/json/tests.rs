//! Tests of ProtoJSON, on descriptors that are built here.

use prost::Message as _;
use prost_reflect::{DescriptorPool, DynamicMessage};
use prost_types::field_descriptor_proto::{Label, Type};
use prost_types::{
    Any, DescriptorProto, Duration, FieldDescriptorProto, FieldMask, FileDescriptorProto, Timestamp,
};
use tonic_types::pb::Status;

use super::{Descriptors, EncodedJson, MessageJson, Tables, Unknown, Unset, pool, read_message};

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
        ("google.protobuf.Int64Value", r#""9007199254740993.0""#, r#""9007199254740993""#),
        ("google.protobuf.Int64Value", r#""9007199254740992.5""#, "expected a 64-bit integer"),
        ("google.protobuf.Int64Value", "9007199254740993.0", "expected a 64-bit integer"),
        ("google.protobuf.Int64Value", "1.5e18", r#""1500000000000000000""#),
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
        (
            "google.protobuf.Struct",
            r#"{"":[3,-3.0,0,-0.0,1.5,1e19,1e30],"a":{"b":1e3}}"#,
            r#"{"":[3,-3,0,-0.0,1.5,10000000000000000000,1e+30],"a":{"b":1000}}"#,
        ),
        ("google.protobuf.Value", "3", "3"),
        ("google.protobuf.Struct", "[1]", "invalid type: sequence, expected a map"),
        (
            "google.protobuf.SourceCodeInfo",
            r#"{"location":[{"span":[],"path":[-1,300],"leadingComments":""}]}"#,
            r#"{"location":[{"path":[-1,300],"leadingComments":""}]}"#,
        ),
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
fn a_packed_message_has_the_bytes_that_prost_writes() {
    // The names are not in the order of their numbers.
    let json =
        serde_json::json!({ "@type": "/google.rpc.ErrorInfo", "reason": "a", "domain": "b" });
    let any: Any = Descriptors::new(&[]).deserialize("google.protobuf.Any", json).unwrap();
    assert_eq!(any.value, b"\x0a\x01a\x12\x01b");
}

#[test]
fn the_last_repeated_property_and_the_first_error_by_name_count() {
    let read = |json| {
        let mut deserializer = serde_json::Deserializer::from_str(json);
        Descriptors::new(&[]).deserialize::<Status, _>("google.rpc.Status", &mut deserializer)
    };
    assert_eq!(read(r#"{"code":"x","code":1,"code":2}"#).unwrap().code, 2);
    assert_eq!(read(r#"{"code":1,"code":null}"#).unwrap().code, 0);
    let error = read(r#"{"message":1,"code":true}"#).unwrap_err();
    assert_eq!(error.to_string(), "code: expected a 32-bit integer");
}

#[test]
fn a_long_mask_is_read_and_written_whole() {
    let json = serde_json::Value::from(vec!["aB,c"; 2000].join(","));
    let mask: FieldMask =
        Descriptors::new(&[]).deserialize("google.protobuf.FieldMask", &json).unwrap();
    assert_eq!(mask.paths, ["a_b", "c"].repeat(2000));
    let written = Descriptors::new(&[]).serialize(
        "google.protobuf.FieldMask",
        &mask,
        serde_json::value::Serializer,
    );
    assert_eq!(written.unwrap(), json);
}

#[test]
fn records_are_merged_as_a_decoder_merges_them() {
    let cases: [(&str, &[u8], Option<&str>); 12] = [
        ("Int32Value", b"\x08\x01\x08\x02", Some("2")),
        // The string replaces the first list, and the others are joined.
        ("Value", b"\x32\x02\x0a\x00\x1a\x00\x32\x02\x0a\x00\x32\x02\x0a\x00", Some("[null,null]")),
        ("Struct", b"\x0a\x04\x12\x02\x20\x00\x0a\x04\x12\x02\x20\x01", Some(r#"{"":true}"#)),
        // A list is packed in part, around an unknown group.
        (
            "SourceCodeInfo.Location",
            b"\x08\x01\x7b\x7c\x0a\x02\x02\x03",
            Some(r#"{"path":[1,2,3]}"#),
        ),
        // The second key has a needless byte.
        (
            "SourceCodeInfo.Location",
            b"\x08\x01\x88\x00\x02\x1a\x01a",
            Some(r#"{"path":[1,2],"leadingComments":"a"}"#),
        ),
        // The entries are unsorted, and one has its key last.
        (
            "Struct",
            b"\x0a\x07\x0a\x01b\x12\x02\x20\x00\x0a\x07\x12\x02\x20\x01\x0a\x01a",
            Some(r#"{"a":true,"b":false}"#),
        ),
        ("Value", b"\x1a\x00\x20\x01", Some("true")),
        ("Int64Value", b"\x08\xff\xff\xff\xff\xff\xff\xff\xff\xff\x01", Some(r#""-1""#)),
        ("Int64Value", b"\x08\xff\xff\xff\xff\xff\xff\xff\xff\xff\x02", None),
        ("SourceCodeInfo.Location", b"\x0a\x01\x80", None),
        ("StringValue", b"\x0a\x01\xff", None),
        ("StringValue", b"\x0a\x02a", None),
    ];
    for (name, bytes, expected) in cases {
        let descriptor = types().get_message_by_name(&format!("google.protobuf.{name}")).unwrap();
        let tables = Tables::new(descriptor.parent_pool());
        let json =
            serde_json::to_string(&EncodedJson::new(&tables, &descriptor, bytes, Unset::Omit));
        assert_eq!(json.ok().as_deref(), expected, "{name} {bytes:?}");
    }
}

#[test]
fn unordered_fields_are_written_in_order_without_unknown_ones() {
    let descriptor = types().get_message_by_name("google.rpc.ResourceInfo").unwrap();
    let tables = Tables::new(descriptor.parent_pool());
    // The numbers are 4, 9, 2 and 4; then 2, 9 and 4; then 2, 4 and 9.
    let encodings: [&[u8]; 3] = [
        b"\x22\x01a\x48\x01\x12\x01b\x22\x01c",
        b"\x12\x01b\x48\x01\x22\x01c",
        b"\x12\x01b\x22\x01c\x48\x01",
    ];
    for bytes in encodings {
        let write = |unset| {
            serde_json::to_string(&EncodedJson::new(&tables, &descriptor, bytes, unset)).unwrap()
        };
        assert_eq!(write(Unset::Omit), r#"{"resourceName":"b","description":"c"}"#);
        assert_eq!(
            write(Unset::Write),
            r#"{"resourceType":"","resourceName":"b","owner":"","description":"c"}"#
        );
    }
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
