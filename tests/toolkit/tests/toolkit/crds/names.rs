//! Random valid definitions whose names collide with each other, with keywords, and with what
//! generated code uses.

use std::collections::{BTreeMap, BTreeSet};

use counterpart_test_support::random::Random;
use serde_json::{Map, Value, json};

const GROUPS: &str =
    "example.com example-com.io example.com.io counterpart.kube 1.io a.b thing.spec";
const VERSIONS: &str = "v1 v1beta1 v1-beta1 v-1 type self mod std crate lib";
const KINDS: &str = "Thing THING thing Thing-Spec ThingSpec ThingStatus Type Self Option String \
                     Vec Value Result Default Into Ok Some Lib Mod Main Std Core Crate \
                     Counterpart CounterpartKube K8s Kind Str ExampleCom BTreeMap SCHEMA \
                     DEFINITIONS D S HTTPRoute HttpRoute V1 Unrecognized Serde Box Fn";
const WORDS: &str = "type|self|Self|crate|super|_||1|2fa|-1|a-b|a_b|aB|AB|a.b|$ref|@type|größe|数量|a²|é|e\u{301}|\u{202e}|\"#|\\|a\nb|*/|\
    =|!=|=~|spec|Spec|status|metadata|kind|apiVersion|unrecognized|Unrecognized|new|default|clone|reader|value|Value|values|\
    string|strings|option|vec|result|box|thing|things|thingSpec|k8s|items|properties|s|ies|self_|selfOrDefault|None|Ok|Error";

/// A `List` of definitions.
pub(super) fn definitions(random: &mut Random) -> Value {
    let mut items = BTreeMap::new();
    for _ in 0..24 {
        let group = word(random, GROUPS, ' ');
        let kind = word(random, KINDS, ' ');
        let names: BTreeSet<&str> =
            (0..=random.below(2)).map(|_| word(random, VERSIONS, ' ')).collect();
        let versions: Vec<(&str, Value)> =
            names.into_iter().map(|name| (name, root(random))).collect();
        items.insert((group, kind), definition(group, kind, &versions));
    }
    json!({ "apiVersion": "v1", "kind": "List", "items": items.into_values().collect::<Vec<_>>() })
}

/// The first version is stored.
pub(super) fn definition(group: &str, kind: &str, versions: &[(&str, Value)]) -> Value {
    let version = |(index, (name, schema)): (usize, &(&str, Value))| json!({ "name": name, "served": true, "storage": index == 0, "schema": { "openAPIV3Schema": schema } });
    let versions: Vec<Value> = versions.iter().enumerate().map(version).collect();
    let names = json!({ "kind": kind, "plural": format!("{}s", kind.to_lowercase()) });
    let spec = json!({ "group": group, "scope": "Cluster", "names": names, "versions": versions });
    json!({ "apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition", "spec": spec })
}

fn word(random: &mut Random, words: &'static str, separator: char) -> &'static str {
    random.one_of(&words.split(separator).collect::<Vec<_>>())
}

fn root(random: &mut Random) -> Value {
    let mut root = object(random, 2);
    // Kubernetes allows no other schema for it.
    root["properties"]["metadata"] = json!({ "type": "object" });
    // Most have the usual form, with a `spec` and a `status`.
    if random.percent(70) {
        root["required"] = json!(["spec"]);
        root["properties"]["spec"] = object(random, 1);
        root["properties"]["status"] = schema(random, 1);
    }
    root
}

fn object(random: &mut Random, depth: usize) -> Value {
    let properties: Map<String, Value> = (0..random.below(6))
        .map(|_| (word(random, WORDS, '|').to_owned(), schema(random, depth + 1)))
        .collect();
    let required: Vec<&String> = properties.keys().filter(|_| random.percent(30)).collect();
    json!({ "type": "object", "required": required, "properties": properties, "description": description(random) })
}

fn schema(random: &mut Random, depth: usize) -> Value {
    let mut schema = match random.below(if depth > 3 { 5 } else { 10 }) {
        0 | 1 => {
            let values: BTreeSet<&str> =
                (0..=random.below(6)).map(|_| word(random, WORDS, '|')).collect();
            json!({ "type": "string", "enum": values, "default": values.first().filter(|_| random.percent(40)) })
        }
        2 => json!({ "type": "string", "default": word(random, WORDS, '|') }),
        3 => json!({ "type": word(random, "integer number boolean", ' ') }),
        4 => {
            json!({ word(random, "x-kubernetes-int-or-string x-kubernetes-preserve-unknown-fields", ' '): true })
        }
        5 => json!({ "type": "array", "items": schema(random, depth + 1) }),
        6 => json!({ "type": "object", "additionalProperties": schema(random, depth + 1) }),
        _ => object(random, depth),
    };
    schema["nullable"] = json!(random.percent(15));
    schema["description"] = json!(description(random));
    schema.as_object_mut().unwrap().retain(|_, value| !value.is_null());
    schema
}

fn description(random: &mut Random) -> String {
    (0..random.below(3)).map(|_| word(random, WORDS, '|')).collect()
}
