//! Sample requests and values.

use serde_json::{Map, Value, json};

use crate::stripe::form;

/// The smallest request that an operation accepts.
#[derive(Debug)]
pub struct SampleRequest {
    pub operation: String,
    /// In upper case.
    pub method: String,
    /// The path and the query.
    pub target: String,
    pub body: Body,
}

#[derive(Debug)]
pub enum Body {
    None,
    /// `application/x-www-form-urlencoded`
    Form(String),
    /// `multipart/form-data` with text fields, and a small file for each field in binary format.
    Multipart {
        texts: Vec<(String, String)>,
        files: Vec<String>,
    },
}

/// One request for each operation, in the order of the document.
#[must_use]
pub fn sample_requests(document: &Value) -> Vec<SampleRequest> {
    let paths = document["paths"].as_object().into_iter().flatten();
    let operations = paths.flat_map(|(path, item)| {
        let operations =
            item.as_object().into_iter().flatten().filter(|(_, operation)| operation.is_object());
        operations.map(move |(method, operation)| (path, method, operation))
    });
    operations
        .map(|(path, method, operation)| Sampler { document }.request(path, method, operation))
        .collect()
}

struct Sampler<'d> {
    document: &'d Value,
}

impl<'d> Sampler<'d> {
    fn request(&self, path: &str, method: &str, operation: &'d Value) -> SampleRequest {
        let mut target = path.to_owned();
        let mut query = Map::new();
        for parameter in operation["parameters"].as_array().into_iter().flatten() {
            let name = parameter["name"].as_str().unwrap_or_default();
            let value = || self.value(&parameter["schema"]);
            match (parameter["in"].as_str(), parameter["required"].as_bool()) {
                // The mock server replaces any text in its response that equals the parameter's
                // name, such as `invoice`, by this value. Therefore it is the name.
                (Some("path"), _) => target = target.replace(&format!("{{{name}}}"), name),
                (Some("query"), Some(true)) => drop(query.insert(name.to_owned(), value())),
                _ => {}
            }
        }
        if !query.is_empty() {
            target = format!("{target}?{}", form::encode(&query));
        }
        let operation_id = operation["operationId"].as_str().unwrap_or_default().to_owned();
        let body = if method == "get" {
            Body::None
        } else {
            self.body(&operation["requestBody"]["content"])
        };
        SampleRequest { operation: operation_id, method: method.to_uppercase(), target, body }
    }

    fn body(&self, content: &'d Value) -> Body {
        let form = &content["application/x-www-form-urlencoded"]["schema"];
        let multipart = &content["multipart/form-data"]["schema"];
        match (form.is_object(), multipart.is_object()) {
            (true, _) => Body::Form(form::encode(&self.object(form))),
            (false, true) => self.multipart(multipart),
            (false, false) => Body::None,
        }
    }

    fn multipart(&self, schema: &'d Value) -> Body {
        let is_file = |name: &str| schema["properties"][name]["format"] == "binary";
        let (files, texts): (Vec<_>, Vec<_>) =
            self.object(schema).into_iter().partition(|(name, _)| is_file(name));
        Body::Multipart {
            texts: texts.into_iter().map(|(name, value)| (name, form::text(&value))).collect(),
            files: files.into_iter().map(|(name, _)| name).collect(),
        }
    }

    /// The smallest value of a schema that a form can contain.
    fn value(&self, schema: &'d Value) -> Value {
        if let Some(reference) = schema["$ref"].as_str() {
            return self.value(
                self.document.pointer(reference.trim_start_matches('#')).unwrap_or(&Value::Null),
            );
        }
        if let Some(first) = schema["enum"].as_array().and_then(|values| values.first()) {
            return first.clone();
        }
        if let Some(first) = schema["anyOf"].as_array().and_then(|variants| variants.first()) {
            return self.value(first);
        }
        match schema["type"].as_str() {
            Some("integer" | "number") => json!(1),
            Some("boolean") => json!(true),
            Some("array") => json!([self.value(&schema["items"])]),
            Some("object") => self.nested_object(schema),
            _ => json!("sample"),
        }
    }

    /// The required properties.
    fn object(&self, schema: &'d Value) -> Map<String, Value> {
        let required =
            schema["required"].as_array().into_iter().flatten().filter_map(Value::as_str);
        required.map(|name| (name.to_owned(), self.value(&schema["properties"][name]))).collect()
    }

    /// An object inside a form needs at least one property, since an empty one cannot be written.
    fn nested_object(&self, schema: &'d Value) -> Value {
        let mut properties = self.object(schema);
        if properties.is_empty() {
            let declared =
                schema["properties"].as_object().and_then(|properties| properties.iter().next());
            let declared = declared.map(|(name, schema)| (name.clone(), schema));
            let (name, schema) =
                declared.unwrap_or_else(|| ("sample".to_owned(), &schema["additionalProperties"]));
            properties.insert(name, self.value(schema));
        }
        Value::Object(properties)
    }
}
