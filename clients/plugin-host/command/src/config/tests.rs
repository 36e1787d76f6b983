//! The whole file is read, and all of its problems are reported at once.

use serde_json::json;

use super::{Configuration, Environment};
use crate::secrets::Secrets;

fn problems(text: &str) -> String {
    let problems = Configuration::read(text).err().unwrap_or_default();
    problems.iter().map(|problem| format!("{problem}\n")).collect::<Vec<_>>().concat()
}

const SHOP: &str = "\
project: shop
application: {version: '2.4'}
presets:
  small: {region: eu-central-1, monthly_budget_cents: 25000, protected: true}
environments:
  staging: {preset: small, protected: false, domain: staging.shop.example}
  production: {preset: small, class: production, runtime: gke}
target:
  gcp:
    machine: e2-small
    database: {password: correct-horse, size: big}
    nodes: [{name: a, key: b}]
";

#[test]
fn environments_inherit_from_presets() {
    let configuration = Configuration::read(SHOP).ok().unwrap();
    let [staging, production] = configuration.environments.as_slice() else { panic!("two environments") };
    assert_eq!(staging.envelope.stack, "shop.staging");
    assert_eq!((staging.envelope.protected, production.envelope.protected), (false, true));
    for Environment { envelope, target, .. } in [staging, production] {
        assert_eq!((envelope.region.as_str(), envelope.monthly_budget_cents), ("eu-central-1", 25000));
        assert_eq!((envelope.application_version.as_str(), target.provider.as_str()), ("2.4", "gcp"));
    }
}

#[test]
fn all_problems_have_positions() {
    let found = problems(
        "\
project: Shop
aplication: {}
application: {image: 'shop:latest', version: 2.4}
presets: {big: {region: 7}}
environments:
  staging: {preset: small, target: gpc, expires_at: tomorrow}
  Test: {target: gcp}
  staging: {target: aws}
target:
  gcp: &block {}
  aws: *block
",
    );
    insta::assert_snapshot!(found);
}

#[test]
fn files_that_are_no_configuration() {
    for (text, expected) in [
        ("", "1:1: error: the file is empty; begin with `project: NAME`\n"),
        ("a: [", "1:4: error: unclosed bracket"),
        ("- a\n", "1:1: error: expected the settings of the file, as `key: value`\n"),
        ("project: shop\n", "1:1: error: `environments` is missing in the file\n"),
    ] {
        let found = problems(text);
        assert!(found.starts_with(expected), "{text:?}: {found}");
    }
}

#[test]
fn the_schema_of_a_provider_is_checked_without_showing_values() {
    let schema = json!({
        "type": "object",
        "properties": {
            "machine": {"enum": ["e2-large"]},
            "database": {"properties": {"size": {"type": "integer"}, "password": {"type": "string", "maxLength": 3}}},
            "nodes": {"items": {"properties": {"name": {}, "key": {"writeOnly": true}}, "additionalProperties": false}},
        },
        "required": ["zone"],
        "additionalProperties": false,
    });
    let configuration = Configuration::read(&SHOP.replace("key: b", "kind: b")).ok().unwrap();
    let mut found = configuration.environments[0].target.check(&schema).unwrap();
    found.sort();
    insta::assert_snapshot!(found.iter().map(|problem| format!("{problem}\n")).collect::<Vec<_>>().concat());
}

#[test]
fn secrets_are_found_by_schema_and_by_name() {
    let schema = json!({"properties": {"nodes": {"items": {"properties": {"key": {"writeOnly": true}}}}}});
    let configuration = Configuration::read(&SHOP.replace("key: b", "key: 'n0de-key'")).ok().unwrap();
    let mut secrets = Secrets::default();
    configuration.environments[0].target.collect_secrets(&schema, &mut secrets);
    let text = "correct-horse opened big e2-small with n0de-key";
    assert_eq!(secrets.printable(text), "[redacted] opened big e2-small with [redacted]");
}
