//! Judges responses with the crate `jsonschema` and the original document. It uses nothing of the
//! model.

use std::collections::{BTreeSet, HashMap};
use std::path::{Path, PathBuf};
use std::rc::Rc;

use counterpart_core::formats::json_pointer;
use counterpart_test_support::examples::yaml;
use serde_json::{Map, Value, json};

use crate::support::Reply;

/// A value in one of the files of a document.
#[derive(Clone)]
pub(super) struct Place {
    file: Rc<(PathBuf, Value)>,
    pointer: String,
}

impl Place {
    fn value(&self) -> &Value {
        self.file.1.pointer(&self.pointer).unwrap_or(&Value::Null)
    }

    fn get(&self, name: &str) -> Self {
        Self { pointer: format!("{}/{}", self.pointer, json_pointer::escape(name)), ..self.clone() }
    }

    fn names(&self) -> Vec<String> {
        self.value().as_object().into_iter().flat_map(Map::keys).cloned().collect()
    }
}

pub(super) struct DeclaredOperation {
    pub(super) method: String,
    pub(super) path: String,
    place: Place,
}

pub(super) struct Oracle {
    files: HashMap<PathBuf, Rc<(PathBuf, Value)>>,
    root: Place,
    /// The schemas that were converted, by their file and pointer.
    numbers: HashMap<(PathBuf, String), usize>,
    definitions: Map<String, Value>,
    waiting: Vec<(usize, Place)>,
}

/// A body that waits for the validator.
pub(super) struct Claim {
    schema: usize,
    body: Value,
}

impl Oracle {
    pub(super) fn read(path: &Path) -> Self {
        let root = Place { file: Rc::new((path.to_owned(), yaml(path))), pointer: String::new() };
        Self {
            files: HashMap::new(),
            root,
            numbers: HashMap::new(),
            definitions: Map::new(),
            waiting: Vec::new(),
        }
    }

    pub(super) fn operations(&mut self) -> Vec<DeclaredOperation> {
        let paths = self.root.get("paths");
        let mut operations = Vec::new();
        for path in paths.names() {
            let item = self.follow(paths.get(&path));
            for method in ["get", "put", "post", "delete", "options", "head", "patch", "trace"] {
                if item.value().get(method).is_some() {
                    let place = self.follow(item.get(method));
                    operations.push(DeclaredOperation {
                        method: method.to_uppercase(),
                        path: path.clone(),
                        place,
                    });
                }
            }
        }
        operations
    }

    /// Returns true if the response for a status has a body. `None` if the operation declares none.
    pub(super) fn has_content(
        &mut self,
        operation: &DeclaredOperation,
        status: u16,
    ) -> Option<bool> {
        Some(!self.response(operation, status)?.get("content").names().is_empty())
    }

    fn response(&mut self, operation: &DeclaredOperation, status: u16) -> Option<Place> {
        let responses = operation.place.get("responses");
        let keys = [status.to_string(), format!("{}XX", status / 100), "default".to_owned()];
        let key = keys.iter().find(|key| responses.value().get(key).is_some())?;
        Some(self.follow(responses.get(key)))
    }

    /// Checks status, required header fields and media type, and returns the body if a schema
    /// applies to it.
    pub(super) fn check_head(
        &mut self,
        operation: &DeclaredOperation,
        reply: &Reply,
    ) -> Result<Option<Claim>, String> {
        let response = self.response(operation, reply.status);
        let response = response.ok_or(format!("the status {} is not declared", reply.status))?;
        for name in response.get("headers").names() {
            let is_required =
                self.follow(response.get("headers").get(&name)).value()["required"] == true;
            if is_required && !reply.headers.contains_key(&name) {
                return Err(format!("the header `{name}` is missing"));
            }
        }
        let declared = response.get("content").names();
        if declared.is_empty() || operation.method == "HEAD" || matches!(reply.status, 204 | 304) {
            return if reply.body.is_empty() {
                Ok(None)
            } else {
                Err("the response has a body".to_owned())
            };
        }
        let sent = reply.header("content-type");
        let media_type = media_type(&declared, sent).ok_or(format!("`{sent}` is not declared"))?;
        let schema = response.get("content").get(media_type).get("schema");
        let is_string = self.follow(schema.clone()).value()["type"] == "string";
        let body = match essence(sent) {
            _ if self.follow(schema.clone()).value()["format"] == "binary" => return Ok(None),
            json if json.ends_with("json") && !json.ends_with("ndjson") => {
                serde_json::from_slice(&reply.body).map_err(|error| error.to_string())?
            }
            text if text.starts_with("text/") && is_string => reply.text().into(),
            _ => return Ok(None),
        };
        Ok((!schema.value().is_null()).then(|| Claim { schema: self.number(schema), body }))
    }

    /// The first violation of each claim. One validator has all schemas, because they share most of
    /// their parts.
    pub(super) fn check_bodies(mut self, claims: &[&Claim]) -> Vec<Option<String>> {
        while let Some((number, place)) = self.waiting.pop() {
            let converted = self.convert(&place, place.value());
            self.definitions.insert(number.to_string(), converted);
        }
        let properties: Map<_, _> = claims
            .iter()
            .map(|claim| (claim.schema.to_string(), reference(claim.schema)))
            .collect();
        let schema = json!({ "properties": properties, "$defs": self.definitions });
        let validator = jsonschema::draft202012::options()
            .should_validate_formats(true)
            .build(&schema)
            .unwrap();
        let check = |claim: &&Claim| {
            let instance = json!({ claim.schema.to_string(): claim.body });
            let error = (!validator.is_valid(&instance))
                .then(|| validator.validate(&instance).unwrap_err())?;
            Some(format!("{}: {}", error.instance_path(), error.masked()))
        };
        claims.iter().map(check).collect()
    }

    fn target(&mut self, from: &Place, reference: &str) -> Place {
        let (file, pointer) = reference.split_once('#').unwrap_or((reference, ""));
        let pointer = pointer.replace("%7B", "{").replace("%7D", "}");
        if file.is_empty() {
            return Place { pointer, ..from.clone() };
        }
        let Ok(path) = from.file.0.with_file_name(file).canonicalize() else {
            return from.get("missing");
        };
        let file =
            self.files.entry(path.clone()).or_insert_with(|| Rc::new((path.clone(), yaml(&path))));
        Place { file: file.clone(), pointer }
    }

    fn follow(&mut self, mut place: Place) -> Place {
        while let Some(reference) = place.value()["$ref"].as_str() {
            place = self.target(&place, reference);
        }
        place
    }

    fn number(&mut self, place: Place) -> usize {
        let next = self.numbers.len();
        *self.numbers.entry((place.file.0.clone(), place.pointer.clone())).or_insert_with(|| {
            self.waiting.push((next, place));
            next
        })
    }

    /// A schema of OpenAPI as one of JSON Schema 2020-12, for responses.
    fn convert(&mut self, file: &Place, schema: &Value) -> Value {
        let Some(keywords) = schema.as_object() else { return Value::Bool(*schema != false) };
        let is_old =
            self.root.value()["openapi"].as_str().is_some_and(|version| version.starts_with("3.0"));
        let mut converted = Map::new();
        if let Some(target) = schema["$ref"].as_str() {
            let target = self.target(file, target);
            let reference = reference(self.number(target));
            if is_old {
                return reference;
            }
            converted.insert("$ref".to_owned(), reference["$ref"].clone());
        }
        for (name, value) in keywords {
            converted.extend(self.keyword(file, name, value).map(|value| (name.clone(), value)));
        }
        for (flag, limit) in [("exclusiveMinimum", "minimum"), ("exclusiveMaximum", "maximum")] {
            let limit = converted.get(limit).filter(|_| schema[flag] == true).cloned();
            converted.extend(limit.map(|limit| (flag.to_owned(), limit)));
        }
        let properties = schema["properties"].as_object().into_iter().flatten();
        for (name, _) in properties.filter(|(_, property)| property["writeOnly"] == true) {
            converted["properties"][name] = false.into();
            converted
                .get_mut("required")
                .and_then(Value::as_array_mut)
                .into_iter()
                .for_each(|all| all.retain(|one| one != name));
        }
        if schema["nullable"] == true {
            json!({ "if": { "type": "null" }, "else": converted })
        } else {
            converted.into()
        }
    }

    /// `None` for annotations.
    fn keyword(&mut self, file: &Place, name: &str, value: &Value) -> Option<Value> {
        let mut convert = |schema| self.convert(file, schema);
        match name {
            "properties" | "patternProperties" | "dependentSchemas" => Some(
                value
                    .as_object()?
                    .iter()
                    .map(|(name, schema)| (name.clone(), convert(schema)))
                    .collect(),
            ),
            "allOf" | "anyOf" | "oneOf" | "prefixItems" => {
                Some(value.as_array()?.iter().map(convert).collect())
            }
            "items"
            | "additionalProperties"
            | "not"
            | "if"
            | "then"
            | "else"
            | "contains"
            | "propertyNames"
            | "unevaluatedProperties"
            | "unevaluatedItems" => Some(convert(value)),
            "minimum" | "maximum" | "exclusiveMinimum" | "exclusiveMaximum" | "multipleOf"
            | "minLength" | "maxLength" | "minItems" | "maxItems" | "minProperties"
            | "maxProperties" | "minContains" | "maxContains" => {
                value.is_number().then(|| value.clone())
            }
            // The validator refuses a name that is listed twice.
            "required" => Some(
                value
                    .as_array()?
                    .iter()
                    .filter_map(Value::as_str)
                    .collect::<BTreeSet<_>>()
                    .into_iter()
                    .collect(),
            ),
            "enum" => value.is_array().then(|| value.clone()),
            "type" | "const" | "format" | "pattern" | "uniqueItems" | "dependentRequired" => {
                Some(value.clone())
            }
            _ => None,
        }
    }
}

fn reference(number: usize) -> Value {
    json!({ "$ref": format!("#/$defs/{number}") })
}

fn essence(media_type: &str) -> &str {
    media_type.split(';').next().unwrap_or_default().trim()
}

fn media_type<'d>(declared: &'d [String], sent: &str) -> Option<&'d String> {
    let in_range = |range: &&String| {
        let pattern = essence(range).replace("*/*", "*");
        pattern
            .split_once('*')
            .is_some_and(|(start, end)| sent.starts_with(start) && essence(sent).ends_with(end))
    };
    let same = declared
        .iter()
        .find(|own| *own == sent)
        .or_else(|| declared.iter().find(|own| essence(own) == essence(sent)));
    same.or_else(|| declared.iter().find(in_range))
}
