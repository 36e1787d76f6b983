//! The whole file is read, and all of its problems are reported at once.

use std::path::Path;

use serde_json::{Value as Json, json};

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
    let [staging, production] = configuration.environments.as_slice() else {
        panic!("two environments")
    };
    assert_eq!(staging.envelope.stack, "shop.staging");
    assert_eq!((staging.envelope.protected, production.envelope.protected), (false, true));
    for Environment { envelope, target, .. } in [staging, production] {
        assert_eq!(
            (envelope.region.as_str(), envelope.monthly_budget_cents),
            ("eu-central-1", 25000)
        );
        assert_eq!(
            (envelope.application_version.as_str(), target.provider.as_str()),
            ("2.4", "gcp")
        );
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
        ("", "1:1: error: the file is empty; start by adding `project: NAME`\n"),
        ("a: [", "1:4: error: unclosed bracket"),
        ("- a\n", "1:1: error: expected `key: value` pairs in the file\n"),
        ("project: shop\n", "1:1: error: `environments` is missing from the file\n"),
        (
            "state:\nproject: a\nenvironments: {b: }\ntarget: {c: }",
            "1:1: error: `state` has no value",
        ),
        (
            "environments: {b: {protected: }}\nproject: a\ntarget: {c: }",
            "1:20: error: `protected` has no value",
        ),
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
    insta::assert_snapshot!(
        found.iter().map(|problem| format!("{problem}\n")).collect::<Vec<_>>().concat()
    );
}

#[test]
fn a_number_in_place_of_text_needs_quotes() {
    let configuration =
        Configuration::read("project: a\nenvironments: {b: }\ntarget: {c: {d: 1.10}}")
            .ok()
            .unwrap();
    for (kind, has_hint) in [(json!(["string", "integer"]), true), (json!("array"), false)] {
        let found = configuration.environments[0]
            .target
            .check(&json!({"properties": {"d": {"type": kind}}}))
            .unwrap();
        assert_eq!(found[0].message.ends_with("put the number in quotes"), has_hint, "{kind}");
    }
}

#[test]
fn secrets_are_found_by_schema_and_by_name() {
    let schema =
        json!({"properties": {"nodes": {"items": {"properties": {"key": {"writeOnly": true}}}}}});
    let configuration =
        Configuration::read(&SHOP.replace("key: b", "key: 'n0de-key'")).ok().unwrap();
    let mut secrets = Secrets::default();
    configuration.environments[0].target.collect_secrets(Path::new(""), &schema, &mut secrets);
    let text = "correct-horse opened big e2-small with n0de-key";
    assert_eq!(secrets.printable(text), "[redacted] opened big e2-small with [redacted]");
}

/// What the provider of each environment receives.
fn blocks(text: &str) -> Vec<Json> {
    let environments = Configuration::read(text).ok().unwrap().environments;
    environments
        .iter()
        .map(|found| serde_json::from_slice(&found.target.to_target().content).unwrap())
        .collect()
}

#[test]
fn settings_are_merged_from_target_preset_and_environment() {
    let found = blocks(
        "\
project: shop
presets:
  big: {target: gcp, settings: {machine: large, db: {size: 50}, zones: [b]}}
environments:
  test: {target: gcp}
  production: {preset: big, settings: {db: {size: 90, public: null}, port: 1}}
  other: {preset: big, target: aws}
target:
  gcp: {machine: small, db: {size: 5, public: true, name: shop}, zones: [a, c]}
  aws:
",
    );
    let test = json!({"machine": "small", "db": {"size": 5, "public": true, "name": "shop"}, "zones": ["a", "c"]});
    let production =
        json!({"machine": "large", "db": {"size": 90, "name": "shop"}, "zones": ["b"], "port": 1});
    assert_eq!(found, [test, production, json!({})]);
}

#[test]
fn only_tags_are_references() {
    let found = blocks(
        "project: a\nenvironments: {b: }\ntarget: {c: {d: '${E}', f: {$env: G}, h: '!env I'}}",
    );
    assert_eq!(found, [json!({"d": "${E}", "f": {"$env": "G"}, "h": "!env I"})]);
}

#[test]
fn wrong_references_and_settings_have_positions() {
    let found = problems(
        "\
project: shop
presets: {big: {settings: {}}}
environments:
  test: {target: gcp, region: !env REGION, settings: [a]}
target:
  aws:
    !env KEY: 1
  gcp:
    a: !env
    b: !env $NAME
    c: !file
    d: !hunter2
    e: !env [NAME]
",
    );
    insta::assert_snapshot!(found);
}
