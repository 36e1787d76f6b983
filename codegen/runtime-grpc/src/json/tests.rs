//! Tests of ProtoJSON, on descriptors that are built here.

use std::sync::LazyLock;

use prost::Message as _;
use prost_reflect::DescriptorPool;
use prost_types::field_descriptor_proto::{Label, Type};
use prost_types::{
    Any, DescriptorProto, Duration, FieldDescriptorProto, FieldMask, FileDescriptorProto,
    OneofDescriptorProto, Timestamp,
};

use super::{Descriptors, Tables, Unknown, Unset, pool};

/// The built-in types, and:
///
/// ```proto
/// message Row { repeated google.protobuf.Value cells = 1; }
/// message Mixed { oneof choice { int32 a = 1; int32 c = 3; } optional int32 b = 2; }
/// ```
fn types() -> DescriptorPool {
    let field = |name: &str, number, oneof_index| FieldDescriptorProto {
        name: Some(name.to_owned()),
        number: Some(number),
        r#type: Some(Type::Int32.into()),
        oneof_index,
        ..FieldDescriptorProto::default()
    };
    let cells = FieldDescriptorProto {
        label: Some(Label::Repeated.into()),
        r#type: Some(Type::Message.into()),
        type_name: Some(".google.protobuf.Value".to_owned()),
        ..field("cells", 1, None)
    };
    let row = DescriptorProto {
        name: Some("Row".to_owned()),
        field: vec![cells],
        ..DescriptorProto::default()
    };
    let mixed = DescriptorProto {
        name: Some("Mixed".to_owned()),
        field: vec![field("a", 1, Some(0)), field("c", 3, Some(0)), field("b", 2, None)],
        oneof_decl: vec![OneofDescriptorProto { name: Some("choice".to_owned()), options: None }],
        ..DescriptorProto::default()
    };
    let file = FileDescriptorProto {
        name: Some("status.proto".to_owned()),
        dependency: vec!["google/protobuf/struct.proto".to_owned()],
        message_type: vec![row, mixed],
        ..FileDescriptorProto::default()
    };
    let mut types = pool(&[]).unwrap();
    types.add_file_descriptor_proto(file).unwrap();
    types
}

static TABLES: LazyLock<Tables> = LazyLock::new(|| Tables::new(&types()));

/// Reads JSON and writes it again. Returns the text or the error.
fn rewritten(name: &str, json: &str, unknown: Unknown, unset: Unset) -> String {
    match TABLES.read(name, json.as_bytes(), unknown) {
        Ok(encoded) => TABLES.write(name, &encoded, unset).unwrap(),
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
        ("google.protobuf.Int64Value", "9007199254740993.0", r#""9007199254740993""#),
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
        ("google.protobuf.Struct", "[1]", "expected an object"),
        ("Mixed", r#"{"b":2,"a":null,"c":3}"#, r#"{"c":3,"b":2}"#),
        ("Mixed", r#"{"a":1,"b":2,"c":3}"#, "c: another field of `choice` is set already"),
        ("Mixed", r#" { "\u0061" : 1 } "#, r#"{"a":1}"#),
        ("google.protobuf.Timestamp", r#""2016-12-31T23:59:60Z""#, r#""2016-12-31T23:59:59Z""#),
        ("google.protobuf.FieldMask", r#""a_b""#, "invalid field mask"),
        (
            "google.protobuf.Any",
            r#"{"value":{"code":1,"@type":"/google.rpc.Status"},"@type":"/google.protobuf.Any"}"#,
            r#"{"@type":"/google.protobuf.Any","value":{"@type":"/google.rpc.Status","code":1}}"#,
        ),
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
fn the_first_error_in_the_text_is_reported() {
    for (json, expected) in [
        (r#"{"message":1,"code":true}"#, "message: expected a string"),
        ("{\n \"code\" 1}", "expected `:` at line 2 column 9"),
        (r#"{"code":1,}"#, "expected a property name at line 1 column 11"),
        (r#"{,"code":1}"#, "expected a property name at line 1 column 2"),
        (r#"{"code":01}"#, "expected a value at line 1 column 9"),
        (r#"{"code":1]"#, "expected `,` or a closing bracket at line 1 column 10"),
        (r#"{"other":[1,]}"#, "expected a value at line 1 column 13"),
        (r#"{"other":"\ud800"}"#, "unpaired surrogate at line 1 column 11"),
        (r#"{"message":"a"#, "unterminated string at line 1 column 14"),
        (r#"{"message":"\n\"a"#, "unterminated string at line 1 column 18"),
        (r#"{"message":"\na\udc00"}"#, "unpaired surrogate at line 1 column 16"),
        ("{}\0", "trailing characters at line 1 column 3"),
        (&format!(r#"{{"other":{}"#, "[".repeat(200)), "nested too deeply at line 1 column 137"),
    ] {
        assert_eq!(rewritten("google.rpc.Status", json, Unknown::Ignore, Unset::Omit), expected);
    }
}

#[test]
fn a_string_must_be_utf_8_without_control_characters() {
    for (json, position) in [
        (&b"\"\xc3\xa9\xc3\""[..], "line 1 column 4"),
        (b"\n\"\xed\xa0\x80\"", "line 2 column 2"),
        (b"\"\\na\x01\"", "line 1 column 5"),
    ] {
        let error = TABLES.read("google.protobuf.StringValue", json, Unknown::Reject).unwrap_err();
        assert!(error.to_string().ends_with(position), "{error}");
    }
}

#[test]
fn a_repeated_key_is_found_in_a_large_map() {
    for step in [1, 7] {
        let entries = (0..1000).map(|key| format!(r#""{:03}":0,"#, key * step % 1000));
        let entries = entries.collect::<Vec<_>>().concat();
        let read = |last: &str, unknown| {
            let json = format!(r#"{{{entries}"{last}":true}}"#);
            rewritten("google.protobuf.Struct", &json, unknown, Unset::Omit)
        };

        assert!(read("new", Unknown::RejectLosses).ends_with(r#""999":0,"new":true}"#));
        assert_eq!(read("999", Unknown::RejectLosses), "999: it is given more than once");
        assert!(read("999", Unknown::Reject).ends_with(r#""998":0,"999":true}"#));
    }
}

#[test]
fn the_last_of_repeated_properties_counts_unless_losses_are_rejected() {
    // These are enough replaced values to be dropped several times on the way.
    let many = format!(r#"{{"message":"a",{}"code":2}}"#, r#""code":1,"#.repeat(9000));
    let cases = [
        ("google.rpc.Status", many.as_str(), r#"{"code":2,"message":"a"}"#, "code"),
        (
            "google.rpc.Status",
            r#"{"code":1,"message":"a","code":2}"#,
            r#"{"code":2,"message":"a"}"#,
            "code",
        ),
        ("google.rpc.Status", r#"{"code":0,"code":null}"#, "{}", "code"),
        ("Row", r#"{"cells":[1],"cells":[2]}"#, r#"{"cells":[2]}"#, "cells"),
        (
            "Row",
            r#"{"cells":[{"a":1,"b":2,"\u0061":3}]}"#,
            r#"{"cells":[{"a":3,"b":2}]}"#,
            "cells.0.a",
        ),
        (
            "google.protobuf.Any",
            r#"{"@type":"/Row","@type":"/Mixed"}"#,
            r#"{"@type":"/Mixed"}"#,
            "@type",
        ),
    ];
    for (name, json, expected, path) in cases {
        assert_eq!(rewritten(name, json, Unknown::Reject, Unset::Omit), expected);
        let refusal = rewritten(name, json, Unknown::RejectLosses, Unset::Omit);
        assert_eq!(refusal, format!("{path}: it is given more than once"));
    }
}

#[test]
fn through_serde_a_large_integer_is_refused_if_it_may_have_been_rounded() {
    fn read<M: prost::Message + Default>(name: &str, number: f64) -> Option<M> {
        Descriptors::new(&[]).deserialize(name, serde_json::Value::from(number)).ok()
    }
    let [long, short] = [-9_007_199_254_740_992.0, 1.5e18];
    assert_eq!(read::<i64>("google.protobuf.Int64Value", long), None);
    assert_eq!(read("google.protobuf.Int64Value", short), Some(1_500_000_000_000_000_000_i64));
    assert_eq!(read("google.protobuf.DoubleValue", long), Some(long));
}

#[test]
fn the_deepest_values_fit_into_a_threads_stack() {
    let any = |levels: usize, innermost: &str| {
        let outer = r#"{"@type":"/google.protobuf.Any","value":"#.repeat(levels);
        format!("{outer}{innermost}{}", "}".repeat(levels))
    };
    let list = |levels: usize| {
        let value = "[".repeat(levels) + &"]".repeat(levels);
        format!(r#"{{"@type":"/google.protobuf.ListValue","value":{value}}}"#)
    };
    let name = "google.protobuf.Any";
    let json = any(76, &list(51));
    assert_eq!(rewritten(name, &json, Unknown::Reject, Unset::Omit), json);
    let refusal = rewritten(name, &list(52), Unknown::Reject, Unset::Omit);
    assert_eq!(refusal, "the message is nested too deeply");
    assert!(TABLES.read(name, any(127, "{}").as_bytes(), Unknown::Reject).is_ok());
}

#[test]
fn serde_and_text_agree() {
    let json = serde_json::json!({
        "a\"\n\u{1}é": [null, true, -1, 0.1, 1e30, "😀\\", [], {}, [[1]]],
        "b": { "c": 10_000_000_000_000_000_000_u64 },
    });
    let name = "google.protobuf.Struct";
    let text = json.to_string();
    assert_eq!(rewritten(name, &text, Unknown::Reject, Unset::Omit), text);

    let descriptors = Descriptors::new(&[]);
    let message: prost_types::Struct = descriptors.deserialize(name, &json).unwrap();
    assert_eq!(descriptors.serialize(name, &message, serde_json::value::Serializer).unwrap(), json);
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
    let cases: [(&str, &[u8], Option<&str>); 13] = [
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
        // The first entry only seems to have the key of the second.
        ("Struct", b"\x0a\x06\x0a\x01a\x0a\x01b\x0a\x03\x0a\x01a", Some(r#"{"a":null,"b":null}"#)),
        ("Value", b"\x1a\x00\x20\x01", Some("true")),
        ("Int64Value", b"\x08\xff\xff\xff\xff\xff\xff\xff\xff\xff\x01", Some(r#""-1""#)),
        ("Int64Value", b"\x08\xff\xff\xff\xff\xff\xff\xff\xff\xff\x02", None),
        ("SourceCodeInfo.Location", b"\x0a\x01\x80", None),
        ("StringValue", b"\x0a\x01\xff", None),
        ("StringValue", b"\x0a\x02a", None),
    ];
    for (name, bytes, expected) in cases {
        let json = TABLES.write(&format!("google.protobuf.{name}"), bytes, Unset::Omit);
        assert_eq!(json.ok().as_deref(), expected, "{name} {bytes:?}");
    }
}

#[test]
fn unordered_fields_are_written_in_order_without_unknown_ones() {
    // The numbers are 4, 9, 2 and 4; then 2, 9 and 4; then 2, 4 and 9.
    let encodings: [&[u8]; 3] = [
        b"\x22\x01a\x48\x01\x12\x01b\x22\x01c",
        b"\x12\x01b\x48\x01\x22\x01c",
        b"\x12\x01b\x22\x01c\x48\x01",
    ];
    for bytes in encodings {
        let write = |unset| TABLES.write("google.rpc.ResourceInfo", bytes, unset).unwrap();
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
        "`seconds` or `nanos` is out of range"
    );
    assert_eq!(
        error("google.protobuf.Duration", &Duration { seconds: 1, nanos: -1 }),
        "`seconds` or `nanos` is out of range"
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
