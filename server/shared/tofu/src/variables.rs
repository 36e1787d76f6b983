//! The variables that a module declares, and the check of settings against them.
//!
//! OpenTofu only warns about an unknown variable, and drops an unknown attribute silently, so a
//! typo would select a default.

use std::collections::BTreeSet;

use counterpart_core::formats::json_pointer;
use serde_json::{Map, Value, json};

use crate::error::{Error, Problem};
use crate::state::{items, properties, text};

const REQUIRED: &str = "the module requires a value";

/// The values of variables, by name.
pub type Variables = Map<String, Value>;

/// A `variable` block of the root module.
#[derive(Debug, Clone)]
#[non_exhaustive]
#[expect(clippy::struct_excessive_bools, reason = "they are independent")]
pub struct Variable {
    /// The label of the block.
    pub name: String,
    /// The module's text for users.
    pub description: Option<String>,
    /// Whether settings must have it. Not if it has a default, or may get a value from `TF_VAR_…`
    /// or a `.tfvars` file.
    pub required: bool,
    /// Whether `TF_VAR_…` or a `.tfvars` file of the module sets it.
    pub is_preset: bool,
    /// Whether it is `sensitive` or `ephemeral`.
    pub sensitive: bool,
    /// Whether it is `ephemeral`, so that OpenTofu stores its value nowhere.
    pub ephemeral: bool,
    /// The default, unless the variable is sensitive.
    pub default: Option<Value>,
    /// A JSON Schema for its type; `{}` for any.
    pub schema: Value,
}

impl Variable {
    /// Finds the numbers with a fraction that OpenTofu would convert to strings, as JSON pointers
    /// with an error each. JSON has lost their spelling, so `1.30` would become `"1.3"`.
    pub fn inexact_strings(&self, value: &Value) -> Vec<(String, String)> {
        let message = format!(
            "variable `{}` expects a string, but this number could lose trailing zeros, as in \
             \"1.3\" for 1.30; put it in quotes",
            self.name
        );
        // Without a type, only the default shows that a string is meant.
        let is_text =
            self.schema == json!({}) && self.default.as_ref().is_some_and(Value::is_string);
        let schema = if is_text { &json!({ "type": "string" }) } else { &self.schema };
        let pointers = numbers_for_strings(schema, value, "");
        pointers.into_iter().map(|pointer| (pointer, message.clone())).collect()
    }
}

/// The strings in a value, with their JSON pointers below `pointer`.
pub fn texts<'j>(json: &'j Value, pointer: &str) -> Vec<(String, &'j str)> {
    let below = |token: String, json| texts(json, &format!("{pointer}/{token}"));
    match json {
        Value::String(text) => vec![(pointer.to_owned(), text)],
        Value::Array(items) => {
            (0..).zip(items).flat_map(|(index, item)| below(index.to_string(), item)).collect()
        }
        Value::Object(entries) => {
            entries.iter().flat_map(|(name, it)| below(json_pointer::escape(name), it)).collect()
        }
        _ => Vec::new(),
    }
}

/// Reads the output of `tofu show -json -module`.
pub(crate) fn parse(shown: &[u8]) -> Result<Vec<Variable>, Error> {
    let module: Value = serde_json::from_slice(shown)
        .map_err(|_| Error::Failed("its description of the module is not JSON".to_owned()))?;
    let declared = properties(&module["root_module"]["variables"]).map(|(name, block)| {
        let sensitive = block["sensitive"] == true || block["ephemeral"] == true;
        Variable {
            name: name.clone(),
            description: block["description"].as_str().map(str::to_owned),
            required: block["required"] == true,
            is_preset: false,
            sensitive,
            ephemeral: block["ephemeral"] == true,
            default: block.get("default").filter(|_| !sensitive).cloned(),
            schema: schema(&block["type"]),
        }
    });
    Ok(declared.collect())
}

pub(crate) fn check(declared: &[Variable], values: &Variables) -> Result<(), Error> {
    let mut problems = Vec::new();
    for name in
        values.keys().filter(|name| !declared.iter().any(|variable| variable.name == **name))
    {
        let names: Vec<&str> = declared.iter().map(|variable| variable.name.as_str()).collect();
        let names = if names.is_empty() { "none".to_owned() } else { names.join(", ") };
        let message = format!("the module has no such variable; it has {names}");
        problems.push(Problem { variable: name.clone(), message });
    }
    for variable in declared {
        let message = match values.get(&variable.name) {
            // An empty value in YAML is null, which OpenTofu would pass on to the resources.
            Some(value) if !value.is_null() => mismatch(&variable.schema, value),
            _ => variable.required.then(|| REQUIRED.to_owned()),
        };
        problems
            .extend(message.map(|message| Problem { variable: variable.name.clone(), message }));
    }
    if problems.is_empty() { Ok(()) } else { Err(Error::Settings(problems)) }
}

/// Fails if OpenTofu's error says that it needed additional variables to load the module.
pub(crate) fn check_supplied(error: &str) -> Result<(), Error> {
    let prompts = error.split("Failed to request input from user for variable var.").skip(1);
    let names: BTreeSet<&str> = prompts.filter_map(|rest| rest.split(' ').next()).collect();
    let problems: Vec<Problem> = names
        .into_iter()
        .map(|name| Problem { variable: name.to_owned(), message: REQUIRED.to_owned() })
        .collect();
    if problems.is_empty() { Ok(()) } else { Err(Error::Settings(problems)) }
}

/// Whether the text of a `.tfvars` or `.tfvars.json` file appears to set a variable.
pub(crate) fn assigns(text: &str, name: &str) -> bool {
    if let Ok(values) = serde_json::from_str::<Variables>(text) {
        return values.contains_key(name);
    }
    text.lines().any(|line| line.split_once('=').is_some_and(|(left, _)| left.trim() == name))
}

fn numbers_for_strings(schema: &Value, value: &Value, pointer: &str) -> Vec<String> {
    if value.is_f64() && schema["type"] == "string" {
        return vec![pointer.to_owned()];
    }

    let mut found = Vec::new();
    for (index, item) in items(value).iter().enumerate() {
        let inner = schema.get("items").unwrap_or(&schema["prefixItems"][index]);
        found.extend(numbers_for_strings(inner, item, &format!("{pointer}/{index}")));
    }
    for (name, property) in properties(value) {
        let inner = schema["properties"].get(name).unwrap_or(&schema["additionalProperties"]);
        let pointer = format!("{pointer}/{}", json_pointer::escape(name));
        found.extend(numbers_for_strings(inner, property, &pointer));
    }
    found
}

/// Converts a type such as `["list", "string"]`.
fn schema(kind: &Value) -> Value {
    let inner = &kind[1];
    match kind.as_str().unwrap_or_else(|| text(&kind[0])) {
        name @ ("string" | "number") => json!({ "type": name }),
        "bool" => json!({ "type": "boolean" }),
        "list" | "set" => json!({ "type": "array", "items": schema(inner) }),
        "tuple" => {
            json!({ "type": "array", "prefixItems": items(inner).iter().map(schema).collect::<Vec<_>>() })
        }
        "map" => json!({ "type": "object", "additionalProperties": schema(inner) }),
        "object" => {
            let all: Variables =
                properties(inner).map(|(name, kind)| (name.clone(), schema(kind))).collect();
            let is_optional =
                |name: &str| items(&kind[2]).iter().any(|optional| text(optional) == name);
            let required: Vec<String> =
                all.keys().filter(|name| !is_optional(name)).cloned().collect();
            json!({ "type": "object", "properties": all, "required": required, "additionalProperties": false })
        }
        _ => json!({}),
    }
}

/// Finds the first part of a value that OpenTofu cannot convert to its type. The text quotes no
/// value.
fn mismatch(schema: &Value, value: &Value) -> Option<String> {
    match (schema["type"].as_str()?, value) {
        (_, Value::Null)
        | ("string", Value::String(_) | Value::Number(_) | Value::Bool(_))
        | ("number", Value::Number(_))
        | ("boolean", Value::Bool(_)) => None,
        ("number", Value::String(text)) if text.parse::<f64>().is_ok() => None,
        ("boolean", Value::String(text))
            if ["true", "false", "1", "0"].contains(&text.as_str()) =>
        {
            None
        }
        ("array", Value::Array(values)) => values.iter().enumerate().find_map(|(index, value)| {
            let reason =
                mismatch(schema.get("items").unwrap_or(&schema["prefixItems"][index]), value)?;
            Some(format!("item {index}: {reason}"))
        }),
        ("object", Value::Object(values)) => object_mismatch(schema, values),
        (expected @ ("array" | "object"), _) => Some(format!("expected an {expected}")),
        (expected, _) => Some(format!("expected a {expected}")),
    }
}

fn object_mismatch(schema: &Value, values: &Variables) -> Option<String> {
    if let Some(missing) =
        items(&schema["required"]).iter().map(text).find(|name| !values.contains_key(*name))
    {
        return Some(format!("attribute `{missing}` is required"));
    }
    values.iter().find_map(|(name, value)| {
        match schema["properties"].get(name).unwrap_or(&schema["additionalProperties"]) {
            Value::Bool(false) => Some(format!("there is no attribute `{name}`")),
            inner => mismatch(inner, value).map(|reason| format!("attribute `{name}`: {reason}")),
        }
    })
}
