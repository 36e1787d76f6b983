//! Objects and patches contain only what the program has set or changed.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]
#![allow(unreachable_pub, reason = "the macros declare public types")]

use counterpart_kube::{k8s, kind, merge_patch, structure};
use serde_json::{Value, json};

structure! {
    pub struct VaultSpec {
        pub bucket: String = required "bucket",
        pub copies: i64 = required "copies",
        pub paused: Option<bool> = optional "paused",
        pub zones: Option<Vec<String>> = optional "zones",
    }
}

macro_rules! vault {
    ($name:ident, $schema:literal) => {
        kind! {
            pub struct $name {
                pub metadata: k8s::ObjectMeta = required "metadata",
                pub spec: VaultSpec = required "spec",
                pub template: Option<String> = optional "template",
            }
            names: "example.com" "v1" "Vault" "vaults" ClusterResourceScope,
            spec: VaultSpec,
            definition: "",
            schema: $schema,
            whole_schema: $schema,
        }
    };
}

vault!(Vault, r#"{"oneOf":[{"required":["spec"]},{"required":["template"]}]}"#);
vault!(StrictVault, r#"{"required":["spec"]}"#);

fn read(json: Value) -> Vault {
    serde_json::from_value(json).unwrap()
}

fn paused() -> VaultSpec {
    VaultSpec { paused: Some(true), ..VaultSpec::default() }
}

#[test]
fn an_optional_spec_is_written_only_if_the_program_has_set_it() {
    let from_template = Vault { template: Some("small".to_owned()), ..Vault::default() };
    let expected = json!({ "apiVersion": "example.com/v1", "kind": "Vault", "metadata": {}, "template": "small" });
    assert_eq!(serde_json::to_value(&from_template).unwrap(), expected);

    let empty = json!({ "bucket": "", "copies": 0 });
    assert_eq!(Vault::new("a", VaultSpec::default()).to_json()["spec"], empty);
    assert_eq!(Vault { spec: VaultSpec::default(), ..Vault::default() }.to_json()["spec"], empty);
    assert_eq!(StrictVault::default().to_json()["spec"], empty);
    let whole = json!({ "bucket": "", "copies": 0, "paused": true });
    assert_eq!(Vault { spec: paused(), ..Vault::default() }.to_json()["spec"], whole);
    let mut changed = Vault::default();
    changed.spec.paused = Some(true);
    assert_eq!(changed.to_json()["spec"], whole);
}

#[test]
fn a_patch_has_the_changes_of_an_object_that_was_read() {
    let spec =
        json!({ "bucket": "b", "copies": 3, "paused": true, "zones": ["a", "b"], "unknown": 1 });
    let before = read(
        json!({ "metadata": { "name": "a", "labels": { "x": "1", "y": "2" } }, "spec": spec }),
    );
    assert_eq!(merge_patch(&before, &before).unwrap(), json!({}));

    let mut after = before.clone();
    after.metadata.labels.as_mut().unwrap().remove("x");
    after.spec.copies = 0;
    after.spec.paused = None;
    after.spec.zones.as_mut().unwrap().pop();
    let spec = json!({ "copies": 0, "paused": null, "zones": ["a"] });
    assert_eq!(
        merge_patch(&before, &after).unwrap(),
        json!({ "metadata": { "labels": { "x": null } }, "spec": spec })
    );
}

#[test]
fn only_a_patch_that_replaces_a_list_has_a_precondition() {
    let stored = |zones: Option<&[&str]>| {
        let mut vault = read(json!({ "metadata": { "resourceVersion": "7" }, "spec": {} }));
        vault.spec.zones = zones.map(|zones| zones.iter().map(ToString::to_string).collect());
        vault
    };
    for (before, after, zones) in [
        (Some(&["a"][..]), Some(&["a", "b"][..]), json!(["a", "b"])),
        (None, Some(&["a"]), json!(["a"])),
        (Some(&["a"]), None, Value::Null),
    ] {
        let expected =
            json!({ "metadata": { "resourceVersion": "7" }, "spec": { "zones": zones } });
        assert_eq!(merge_patch(&stored(before), &stored(after)), Ok(expected));
    }

    let before = stored(Some(&["a"]));
    let mut after = before.clone();
    after.spec.paused = Some(true);
    assert_eq!(merge_patch(&before, &after), Ok(json!({ "spec": { "paused": true } })));
}

#[test]
fn a_patch_cannot_start_from_an_empty_object() {
    let after = Vault::new("a", paused());
    let named = Vault { metadata: after.metadata.clone(), ..Vault::default() };
    for before in [Vault::default(), named, Vault::new("a", VaultSpec::default())] {
        let error = merge_patch(&before, &after).unwrap_err();
        assert!(error.to_string().contains("read the object first"));
    }
    assert!(merge_patch(&StrictVault::default(), &StrictVault::new("a", paused())).is_err());

    let stored = read(json!({ "metadata": { "name": "a", "resourceVersion": "7" } }));
    let after = Vault { template: Some("small".to_owned()), ..stored.clone() };
    assert_eq!(merge_patch(&stored, &after), Ok(json!({ "template": "small" })));
}

#[test]
fn a_patch_has_the_whole_spec_if_the_object_was_read_without_one() {
    let before = read(json!({ "template": "small" }));
    let after = Vault { spec: paused(), template: None, ..before.clone() };
    let expected =
        json!({ "spec": { "bucket": "", "copies": 0, "paused": true }, "template": null });
    assert_eq!(merge_patch(&before, &after).unwrap(), expected);
}
