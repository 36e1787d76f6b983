//! Schemas of generated types for schemars, in a form that kube's `#[derive(CustomResource)]`
//! accepts.

use serde_json::{Map, Value, json};

use crate::kind::Kind;

/// The schema at a JSON pointer into that of the kind. The empty pointer is the kind itself, as a
/// part of another one.
pub fn json_schema<K: Kind>(pointer: &str) -> schemars::Schema {
    part(crate::definition::schema::<K>(), pointer).into()
}

fn part(mut root: Value, pointer: &str) -> Map<String, Value> {
    let Some(Value::Object(mut schema)) = root.pointer_mut(pointer).map(Value::take) else {
        // The API server then keeps every value.
        return Map::from_iter([("x-kubernetes-preserve-unknown-fields".to_owned(), true.into())]);
    };
    // These belong to the property in the definition, and the type gets another property.
    schema.remove("default");
    schema.remove("nullable");
    if pointer.is_empty() {
        schema.insert("type".to_owned(), "object".into());
        // Without it, the API server would drop the content of `metadata`.
        schema.insert("x-kubernetes-embedded-resource".to_owned(), true.into());
    }
    protect_alternatives(&mut schema);
    schema
}

/// kube takes `oneOf` and `anyOf` for Rust enums. It moves the properties and values of their items
/// to the schema around them, and panics if that has them already. It leaves them alone inside an
/// `allOf`, which means the same.
fn protect_alternatives(schema: &mut Map<String, Value>) {
    for (keyword, value) in schema {
        let inner: Vec<&mut Value> = match (keyword.as_str(), value) {
            ("properties", Value::Object(properties)) => properties.values_mut().collect(),
            ("allOf" | "anyOf" | "oneOf", Value::Array(items)) => items.iter_mut().collect(),
            ("additionalProperties" | "items" | "not", single) => vec![single],
            _ => continue,
        };
        for schema in inner {
            let Value::Object(keywords) = &mut *schema else { continue };
            protect_alternatives(keywords);
            let is_moved = keywords.contains_key("properties") || keywords.contains_key("enum");
            if is_moved && matches!(keyword.as_str(), "anyOf" | "oneOf") {
                let alternative = schema.take();
                *schema = json!({ "allOf": [alternative] });
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use k8s_openapi::apiextensions_apiserver::pkg::apis::apiextensions::v1::JSONSchemaProps;
    use kube::core::schema::StructuralSchemaRewriter;
    use schemars::transform::Transform;

    use super::*;

    fn rewritten_by_kube(root: Value, pointer: &str) -> Value {
        let mut schema = schemars::Schema::from(part(root, pointer));
        StructuralSchemaRewriter.transform(&mut schema);
        schema.to_value()
    }

    #[test]
    fn alternatives_keep_their_meaning() {
        let only = |value: &str| json!({ "properties": { "a": { "enum": [value] } } });
        let properties = json!({ "a": { "type": "string" } });
        let spec =
            json!({ "properties": properties, "oneOf": [only("x"), only("y")], "default": {} });
        let expected = json!({ "properties": properties, "oneOf": [{ "allOf": [only("x")] }, { "allOf": [only("y")] }] });
        assert_eq!(
            rewritten_by_kube(json!({ "properties": { "spec": spec } }), "/properties/spec"),
            expected
        );
    }

    #[test]
    fn kube_accepts_all_public_kinds() {
        for kind in crate::definition::public().into_iter().flatten() {
            let accepted =
                serde_json::from_value::<JSONSchemaProps>(rewritten_by_kube(kind.schema, ""));
            assert!(accepted.is_ok_and(|schema| schema.properties.is_some()), "{}", kind.name);
        }
    }
}
