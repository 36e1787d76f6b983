//! Reads the definitions of a provider's kinds.

use crate::manifest::read_objects;
use counterpart_hub_protocol::kinds::{APIResourceSchema, qualified_name};
use kube::Resource;
use serde_json::Value;

/// Adds the kinds of a YAML text to those of earlier texts.
pub(crate) fn parse_into(schemas: &mut Vec<APIResourceSchema>, text: &str) -> Result<(), String> {
    for object in read_objects(text)? {
        let schema = convert(object)?;
        let name = kind_name(&schema);
        if schemas.iter().any(|earlier| kind_name(earlier) == name) {
            return Err(format!(
                "`{name}` is defined twice; put all versions of a kind into one definition"
            ));
        }
        if has_webhook(&schema)
            && !schema.spec["conversion"]["webhook"]["clientConfig"]["url"].is_string()
        {
            return Err(format!(
                "`{name}` has a conversion webhook without `clientConfig.url`, and kcp cannot \
                 call a Service; specify a URL, or use `strategy: None` with versions that have \
                 the same fields"
            ));
        }
        schemas.push(schema);
    }
    Ok(())
}

pub(crate) fn webhook_warning(schema: &APIResourceSchema) -> Option<String> {
    has_webhook(schema).then(|| {
        format!(
            "`{}` has a conversion webhook, which this program does not serve; \
             its objects can only be converted while kcp reaches `clientConfig.url`",
            kind_name(schema)
        )
    })
}

/// The plural name with the group, which identifies a kind within an export.
pub(crate) fn kind_name(schema: &APIResourceSchema) -> String {
    let resource = schema.exported();
    qualified_name(&resource.group, &resource.name)
}

pub(crate) fn versions(schema: &APIResourceSchema) -> &[Value] {
    schema.spec["versions"].as_array().map_or_default(Vec::as_slice)
}

pub(crate) fn storage_version(schema: &APIResourceSchema) -> Option<&Value> {
    versions(schema).iter().find(|version| version["storage"] == true)
}

fn has_webhook(schema: &APIResourceSchema) -> bool {
    schema.spec["conversion"]["strategy"] == "Webhook"
}

fn convert(object: Value) -> Result<APIResourceSchema, String> {
    match object["kind"].as_str() {
        Some("CustomResourceDefinition") => {
            APIResourceSchema::from_definition(&object).ok_or_else(|| {
                "a definition needs a name, `group`, `names.kind`, `scope`, and `versions` with \
                 `openAPIV3Schema`"
                    .to_owned()
            })
        }
        Some("APIResourceSchema") | None => {
            let expected = APIResourceSchema::api_version(&());
            if let Some(found) = object["apiVersion"].as_str().filter(|found| *found != expected) {
                return Err(format!("expected the `apiVersion` `{expected}`, found `{found}`"));
            }
            let schema: APIResourceSchema =
                serde_json::from_value(object).map_err(|error| error.to_string())?;
            let complete = schema.with_defaults().filter(|schema| schema.metadata.name.is_some());
            complete.ok_or_else(|| "a schema needs a name, `names.kind` and `versions`".to_owned())
        }
        Some(other) => Err(format!(
            "expected a CustomResourceDefinition or an APIResourceSchema, found a {other}"
        )),
    }
}
