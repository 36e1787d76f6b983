//! Compares the generator's table of the types of k8s-openapi with that crate.

use serde_json::{Map, Value, json};

const TABLE: &str = include_str!("../../../../../codegen/crd/src/kinds/known.txt");

/// A type that generated structs can have.
struct Offer {
    ty: &'static str,
    /// A name of a property that suggests it.
    property: String,
}

/// A kind with a property for each type. Its schema has all properties of that type.
pub(super) fn definition() -> Value {
    let properties: Map<String, Value> =
        offers().map(|Offer { ty, property }| (property, describe(ty).schema)).collect();
    let schema = json!({ "type": "object", "properties": properties });
    super::names::definition("example.com", "Known", &[("v1", schema)])
}

/// Code that compiles if each property has its type, and runs if each type keeps all properties of
/// the table.
pub(super) fn checks() -> String {
    let mut code =
        "use counterpart_kube::k8s;\npub fn check() {\nlet mut object = known::Known::default();\n"
            .to_owned();
    for Offer { ty, property } in offers() {
        code += &format!(
            "let sample: serde_json::Value = {:?}.parse().unwrap();\n\
             object.{property} = Some(serde_json::from_value::<k8s::{ty}>(sample.clone()).unwrap());\n\
             assert_eq!(object.to_json()[{property:?}], sample);\n",
            describe(ty).sample.to_string()
        );
    }
    code + "}\n"
}

fn offers() -> impl Iterator<Item = Offer> {
    TABLE.lines().filter_map(|line| line.strip_prefix("offer ")).enumerate().map(|(index, line)| {
        let mut words = line.split(' ');
        Offer {
            ty: words.next().unwrap(),
            property: format!("{}{index}", words.next().unwrap_or("p")),
        }
    })
}

struct Description {
    schema: Value,
    /// A value with every property.
    sample: Value,
}

fn describe(ty: &str) -> Description {
    let (schema, sample) = match ty {
        "String" => (json!({ "type": "string" }), json!("text")),
        "bool" => (json!({ "type": "boolean" }), json!(true)),
        "i32" => (json!({ "type": "integer", "format": "int32" }), json!(i32::MAX)),
        "i64" => (json!({ "type": "integer" }), json!(i64::MAX)),
        "Time" => {
            (json!({ "type": "string", "format": "date-time" }), json!("2026-01-01T00:00:00Z"))
        }
        "IntOrString" | "Quantity" => (json!({ "x-kubernetes-int-or-string": true }), json!("1")),
        _ if ty.starts_with(['[', '{']) => match describe(&ty[1..ty.len() - 1]) {
            Description { schema, sample } if ty.starts_with('[') => {
                (json!({ "type": "array", "items": schema }), json!([sample]))
            }
            Description { schema, sample } => (
                json!({ "type": "object", "additionalProperties": schema }),
                json!({ "a": sample }),
            ),
        },
        _ => return describe_object(ty),
    };
    Description { schema, sample }
}

fn describe_object(ty: &str) -> Description {
    let words = TABLE.lines().find_map(|line| line.strip_prefix(ty)?.strip_prefix(' ')).unwrap();
    let mut object =
        Description { schema: json!({ "type": "object", "required": [] }), sample: json!({}) };
    for word in words.split(' ') {
        let (marked, ty) = word.split_once(':').unwrap_or((word, "String"));
        let name = marked.trim_end_matches('!');
        let inner = describe(ty);
        object.schema["required"]
            .as_array_mut()
            .unwrap()
            .extend((name != marked).then(|| json!(name)));
        object.schema["properties"][name] = inner.schema;
        object.sample[name] = inner.sample;
    }
    object
}
