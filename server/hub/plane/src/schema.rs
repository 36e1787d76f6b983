//! Structural schemas of Kubernetes: unknown fields are dropped, defaults are filled in, and the
//! rest is validated.

use crate::failure::cause;
use crate::http::MAX_BODY;
use crate::json::ValueExt as _;
use counterpart_core::formats::{kubernetes, re2};
use regex::{Regex, RegexBuilder};
use serde_json::{Map, Value, json};
use std::collections::{HashMap, HashSet};

/// A response lists at most this many violations, and as many warnings.
const MAX_FINDINGS: usize = 20;

#[derive(Debug)]
pub(crate) struct Schema {
    pub(crate) root: Value,
    /// The kind's own rule for `metadata.name`, or null.
    name: Value,
    patterns: HashMap<String, Regex>,
}

/// The work that is done for each value.
#[derive(Default, Clone, Copy, PartialEq, Eq)]
enum Pass {
    Prune,
    /// Prunes, and adds defaults.
    Normalize,
    /// Prunes, adds defaults, and validates.
    #[default]
    Complete,
    /// Only validates, as the branches of `anyOf` and its relatives do.
    Validate,
}

#[derive(Default)]
pub(crate) struct Findings {
    pub(crate) warnings: Vec<String>,
    pub(crate) causes: Vec<Value>,
    /// The size of all added defaults in bytes. A long list would otherwise multiply a large
    /// default without limit.
    added: usize,
    pass: Pass,
}

/// The position of a value in an object.
#[derive(Clone, Copy)]
struct At<'a> {
    path: &'a str,
    /// The value that an update replaces.
    old: Option<&'a Value>,
}

impl Findings {
    fn report(&mut self, reason: &str, path: &str, message: &str) {
        self.causes.push(cause(reason, path, message));
        self.causes.truncate(MAX_FINDINGS);
    }
}

impl Schema {
    /// Every kind has the same `metadata`, and can only restrict the name. The error is a
    /// [`cause`].
    pub(crate) fn new(mut root: Value, metadata: &Value) -> Result<Self, Value> {
        json_patch::merge(&mut root["properties"], &json!({"apiVersion": {}, "kind": {}}));
        let name =
            std::mem::replace(&mut root["properties"]["metadata"], metadata.clone())["properties"]
                ["name"]
                .clone();
        let mut patterns = HashMap::new();
        let mut open = vec![&root, &name];
        while let Some(schema) = open.pop() {
            if let Some(pattern) = schema["pattern"].as_str() {
                let regex = compile(pattern)
                    .map_err(|error| cause("Invalid", "spec.versions", &error.to_string()))?;
                patterns.insert(pattern.to_owned(), regex);
            }
            open.extend(schema["properties"].members().map(|(_, property)| property));
            open.extend(
                ["items", "additionalProperties", "not"].iter().filter_map(|name| schema.get(name)),
            );
            open.extend(["allOf", "anyOf", "oneOf"].iter().flat_map(|name| schema[name].items()));
        }
        Ok(Self { root, name, patterns })
    }

    /// Drops unknown fields and nulls that are not allowed, adds defaults, and validates the
    /// result.
    pub(crate) fn complete(&self, value: &mut Value) -> Findings {
        self.run(Pass::Complete, value, &self.root, "")
    }

    /// Like [`Self::complete`], but a part that is the same as in the `old` object may be invalid.
    /// Kubernetes calls this ratcheting. Without it, a stricter schema would block every update of
    /// an object, even the removal of a finalizer.
    pub(crate) fn complete_update(&self, new: &mut Value, old: &Value) -> Findings {
        let mut findings = Findings::default();
        self.visit(new, &self.root, At { path: "", old: Some(old) }, &mut findings);
        findings
    }

    /// Drops unknown fields, and returns a warning for each.
    pub(crate) fn prune(&self, value: &mut Value) -> Vec<String> {
        self.run(Pass::Prune, value, &self.root, "").warnings
    }

    /// Drops unknown fields and adds defaults, as Kubernetes does when it reads a stored object.
    pub(crate) fn normalize(&self, object: &mut Value) {
        // The metadata is the larger part of most objects, and its schema never changes.
        let metadata = std::mem::replace(&mut object["metadata"], json!({}));
        self.run(Pass::Normalize, object, &self.root, "");
        object["metadata"] = metadata;
    }

    pub(crate) fn check_name(&self, name: &str) -> Vec<Value> {
        self.run(Pass::Validate, &mut name.into(), &self.name, "metadata.name").causes
    }

    fn run(&self, pass: Pass, value: &mut Value, schema: &Value, path: &str) -> Findings {
        let mut findings = Findings { pass, ..Findings::default() };
        self.visit(value, schema, At { path, old: None }, &mut findings);
        findings
    }

    fn visit(&self, value: &mut Value, schema: &Value, at: At<'_>, findings: &mut Findings) {
        let known = findings.causes.len();
        self.visit_value(value, schema, at, findings);
        if findings.causes.len() > known && at.old == Some(&*value) {
            findings.causes.truncate(known);
        }
    }

    fn visit_value(&self, value: &mut Value, schema: &Value, at: At<'_>, findings: &mut Findings) {
        let path = at.path;
        if !schema.is_object() || value.is_null() && schema["nullable"] == true {
            return;
        }
        let is_validating = matches!(findings.pass, Pass::Complete | Pass::Validate);
        if !has_type(value, schema["type"].text()) {
            return findings.report(
                "TypeInvalid",
                path,
                &format!("must be of type {}", schema["type"].text()),
            );
        }
        if let Value::Object(members) = value {
            self.visit_object(members, schema, at, findings);
        }
        for (keyword, rule) in schema.members().filter(|_| is_validating) {
            if let Some(reason) = self.violation(value, keyword, schema) {
                findings.report(reason, path, &format!("must satisfy `{keyword}: {rule}`"));
            }
        }
        if let Value::Array(items) = value {
            self.visit_items(items, schema, at, findings);
        }
    }

    fn visit_items(
        &self,
        items: &mut [Value],
        schema: &Value,
        at: At<'_>,
        findings: &mut Findings,
    ) {
        // Only the keys of a map show which item replaces which.
        let old = at
            .old
            .filter(|_| schema["x-kubernetes-list-type"] == "map")
            .map_or(&[][..], Value::items);
        let old: HashMap<_, _> = old.iter().map(|item| (item_step(item, schema), item)).collect();
        let mut seen = HashSet::new();
        for (index, item) in items.iter_mut().enumerate() {
            let path = format!("{}[{index}]", at.path);
            let step = item_step(item, schema);
            let old = old.get(&step).copied();
            if step.is_some_and(|step| !seen.insert(step)) {
                findings.report("Duplicate", &path, "must be unique");
            }
            self.visit(item, &schema["items"], At { path: &path, old }, findings);
        }
    }

    fn visit_object(
        &self,
        members: &mut Map<String, Value>,
        schema: &Value,
        at: At<'_>,
        findings: &mut Findings,
    ) {
        let path = at.path;
        let join =
            |name: &str| if path.is_empty() { name.to_owned() } else { format!("{path}.{name}") };
        members.retain(|name, member| match property(schema, name) {
            _ if findings.pass == Pass::Validate => true,
            Value::Null if schema["x-kubernetes-preserve-unknown-fields"] == true => true,
            Value::Null => {
                findings.warnings.push(format!("unknown field {:?}", join(name)));
                findings.warnings.truncate(MAX_FINDINGS);
                false
            }
            declared => !member.is_null() || declared["nullable"] == true,
        });
        let adds_defaults = matches!(findings.pass, Pass::Normalize | Pass::Complete);
        for (name, declared) in schema["properties"].members().filter(|_| adds_defaults) {
            let Some(default) = declared.get("default").filter(|_| !members.contains_key(name))
            else {
                continue;
            };
            if findings.added > MAX_BODY {
                return findings.report("TooLong", path, "is too large with its default values");
            }
            findings.added += name.len() + default.to_string().len();
            members.insert(name.clone(), default.clone());
        }
        for name in
            schema["required"].items().iter().filter(|name| !members.contains_key(name.text()))
        {
            findings.report("Required", &join(name.text()), "is required");
        }
        for (name, member) in members {
            let old = at.old.and_then(|old| old.get(name));
            self.visit(member, property(schema, name), At { path: &join(name), old }, findings);
        }
    }

    /// Returns the reason if a value violates a keyword.
    fn violation(&self, value: &Value, keyword: &str, schema: &Value) -> Option<&'static str> {
        let rule = &schema[keyword];
        let holds = |branch: &Value| {
            self.run(Pass::Validate, &mut value.clone(), branch, "").causes.is_empty()
        };
        let limit = rule.as_u64().and_then(|limit| usize::try_from(limit).ok());
        let (is_valid, reason) = match keyword {
            "enum" => (rule.items().contains(value), "NotSupported"),
            "allOf" => (rule.items().iter().all(holds), "Invalid"),
            "anyOf" => (rule.items().iter().any(holds), "Invalid"),
            "oneOf" => (rule.items().iter().filter(|branch| holds(branch)).count() == 1, "Invalid"),
            "not" => (!holds(rule), "Invalid"),
            "x-kubernetes-int-or-string" => {
                (*rule != true || value.is_i64() || value.is_string(), "TypeInvalid")
            }
            "exclusiveMinimum" => {
                (*rule != true || value.as_f64()? > schema["minimum"].as_f64()?, "Invalid")
            }
            "exclusiveMaximum" => {
                (*rule != true || value.as_f64()? < schema["maximum"].as_f64()?, "Invalid")
            }
            "multipleOf" => (
                kubernetes::is_multiple(&value.as_number()?.to_string(), rule.as_f64()?),
                "Invalid",
            ),
            "minProperties" => (value.as_object()?.len() >= limit?, "Invalid"),
            "maxProperties" => (value.as_object()?.len() <= limit?, "TooMany"),
            "minimum" => (value.as_f64()? >= rule.as_f64()?, "Invalid"),
            "maximum" => (value.as_f64()? <= rule.as_f64()?, "Invalid"),
            "minLength" => (value.as_str()?.chars().count() >= limit?, "Invalid"),
            "maxLength" => (value.as_str()?.chars().count() <= limit?, "TooLong"),
            "minItems" => (value.as_array()?.len() >= limit?, "Invalid"),
            "maxItems" => (value.as_array()?.len() <= limit?, "TooMany"),
            "pattern" => (self.patterns.get(rule.text())?.is_match(value.as_str()?), "Invalid"),
            "format" => (kubernetes::allows(rule.text(), value.as_str()?), "Invalid"),
            _ => return None,
        };
        (!is_valid).then_some(reason)
    }
}

/// Admission refuses a pattern that Go rejects, but a stored definition with one has to be served.
fn compile(pattern: &str) -> Result<Regex, regex::Error> {
    let build = |pattern: &str| RegexBuilder::new(pattern).size_limit(1 << 20).build();
    re2::translate(pattern)
        .ok()
        .and_then(|translated| build(&translated).ok())
        .map_or_else(|| build(pattern), Ok)
}

/// The schema of a property, or null if it is not declared.
pub(crate) fn property<'s>(schema: &'s Value, name: &str) -> &'s Value {
    schema["properties"].get(name).unwrap_or(&schema["additionalProperties"])
}

/// Identifies an item of a list that is a set or a map, in the notation of `managedFields`.
pub(crate) fn item_step(item: &Value, schema: &Value) -> Option<String> {
    let names = schema["x-kubernetes-list-map-keys"].items().iter().map(Value::text);
    let key = names.map(|name| {
        (name, item.get(name).unwrap_or(&property(&schema["items"], name)["default"]).clone())
    });
    match schema["x-kubernetes-list-type"].text() {
        "set" => Some(format!("v:{item}")),
        "map" => Some(format!("k:{}", key.collect::<Value>())),
        _ => None,
    }
}

fn has_type(value: &Value, name: &str) -> bool {
    match name {
        "array" => value.is_array(),
        "boolean" => value.is_boolean(),
        "integer" => value.is_i64(),
        "number" => value.is_number(),
        "object" => value.is_object(),
        "string" => value.is_string(),
        _ => true,
    }
}

#[cfg(test)]
mod tests {
    use super::Schema;
    use serde_json::{Value, json};

    #[test]
    fn scalars_have_the_rules_of_kubernetes() {
        for (schema, valid, invalid) in [
            (json!({"format": "duration"}), json!("1h30m"), json!("P1Y")),
            (json!({"format": "cidr"}), json!("10.0.0.0/8"), json!("10.0.0.0")),
            (json!({"format": "uri"}), json!("/healthz"), json!("healthz")),
            (json!({"pattern": r"^\d+$"}), json!("12"), json!("١٢")),
            (json!({"pattern": r"^\Qa.b\E{$"}), json!("a.b{"), json!("axb{")),
            (json!({"pattern": "(?x) stored "}), json!("stored"), json!("other")),
            (json!({"multipleOf": 0.01}), json!(1_234_567.89), json!(0.015)),
            (json!({"multipleOf": 2}), json!(10_000_000_000_i64), json!(10_000_000_001_i64)),
            (json!({"multipleOf": 2}), json!(4.0), json!(4.5)),
        ] {
            let object =
                Schema::new(json!({"properties": {"value": schema}}), &Value::Null).unwrap();
            let faults = [valid, invalid]
                .map(|value| object.complete(&mut json!({"value": value})).causes.len());
            assert_eq!(faults, [0, 1], "{schema}");
        }
    }
}
