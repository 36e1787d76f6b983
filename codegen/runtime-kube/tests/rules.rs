//! Rules in CEL stop the same writes as other violations do, and know the old object where that is
//! certain.

#![cfg(feature = "cel")]
#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]
#![allow(unreachable_pub, reason = "the macros declare public types")]

use counterpart_kube::{k8s, kind, validate_update};
use serde_json::{Value, json};

kind! {
    pub struct Disk {
        pub metadata: k8s::ObjectMeta = required "metadata",
        pub size: Option<i64> = optional "size",
        pub copies: Option<i64> = optional "copies",
        pub server: Option<String> = optional "server",
        pub template: Option<Value> = optional "template",
    }
    names: "example.com" "v1" "Disk" "disks" ClusterResourceScope,
    definition: "",
    schema: r#"{"properties":{"size":{"default":4},"server":{"format":"uri"},
        "template":{"x-kubernetes-embedded-resource":true,
            "properties":{"mode":{"nullable":true,"enum":["a"]}}}}}"#,
    // Go writes the largest `uint64` like this `maximum`, which not every parser can read.
    whole_schema: r#"{
        "x-kubernetes-validations": [{ "rule": "self.size < 100 || self.copies > 1" }],
        "properties": {
            "copies": { "maximum": 18446744073709552000 },
            "size": { "x-kubernetes-validations": [
                { "rule": "self % 2 == 0", "message": "sizes are even" },
                { "rule": "self >= oldSelf", "message": "disks only grow" }] } } }"#,
}

fn stored(size: i64) -> Disk {
    serde_json::from_value(
        json!({ "metadata": { "name": "a", "resourceVersion": "7" }, "size": size }),
    )
    .unwrap()
}

fn write(disk: &Disk) -> Result<Value, String> {
    serde_json::to_value(disk).map(|json| json["size"].clone()).map_err(|error| error.to_string())
}

#[test]
fn only_a_new_violation_stops_writing() {
    let odd = "`size` must satisfy the rule \"sizes are even\"";
    assert_eq!(
        write(&Disk { size: Some(3), ..Disk::new("a") }),
        Err(format!("invalid Disk: {odd}"))
    );
    assert_eq!(stored(3).validate().unwrap_err().to_string(), odd);
    assert_eq!(write(&stored(3)), Ok(json!(3)));
    assert!(write(&Disk { size: Some(5), ..stored(3) }).is_err());
}

#[test]
fn an_update_is_compared_with_the_object_that_was_read() {
    assert_eq!(write(&Disk { size: Some(8), ..stored(6) }), Ok(json!(8)));
    let mut smaller = Disk { size: None, ..stored(6) };
    let shrinks = "`size` must satisfy the rule \"disks only grow\"";
    assert_eq!(write(&smaller), Err(format!("invalid Disk: {shrinks}")));
    assert_eq!(smaller.validate().unwrap_err().to_string(), shrinks);

    // It is a template for a new object now.
    smaller.metadata.resource_version = None;
    assert_eq!(write(&smaller), Ok(Value::Null));
    assert_eq!(validate_update(&stored(6), &smaller).unwrap_err().to_string(), shrinks);
    assert_eq!(validate_update(&stored(2), &smaller), Ok(()));
}

#[test]
fn a_rule_that_reads_a_missing_property_fails_validation_but_not_writing() {
    let large = Disk { size: Some(100), ..Disk::new("a") };
    let lacks =
        "the object has a missing or invalid value for `self.size < 100 || self.copies > 1`";
    assert_eq!(large.validate().unwrap_err().to_string(), lacks);
    assert_eq!(validate_update(&stored(2), &large).unwrap_err().to_string(), lacks);
    assert_eq!(write(&large), Ok(json!(100)));
    assert_eq!(Disk { copies: Some(2), ..large }.validate(), Ok(()));
}

#[test]
fn a_url_that_go_cannot_parse_fails_validation_but_not_writing() {
    let disk = |server: &str| Disk { server: Some(server.to_owned()), ..Disk::new("a") };
    let malformed = "`server` must have the format `uri`";
    assert_eq!(disk("nfs://a b").validate().unwrap_err().to_string(), malformed);
    assert_eq!(write(&disk("nfs://a b")), Ok(Value::Null));
    assert_eq!(write(&disk("a")), Err(format!("invalid Disk: {malformed}")));
}

#[test]
fn an_embedded_resource_needs_its_kind_and_an_enum_refuses_null() {
    let disk = |template| Disk { template: Some(template), ..Disk::new("a") };
    assert_eq!(disk(json!({ "apiVersion": "v1", "kind": "Pod" })).validate(), Ok(()));

    let invalid = disk(json!({ "kind": "Pod", "mode": null }));
    assert_eq!(
        invalid.validate().unwrap_err().to_string(),
        "`template` must have `apiVersion` and `kind`; \
         `template.mode` must not be `null`, since it has an `enum`"
    );
    assert_eq!(write(&invalid), Ok(Value::Null));
}
