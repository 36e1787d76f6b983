//! Checks objects as the API server does, except for rules in CEL.
//!
//! A violation stops an object from being written. So where the two could differ, this check is the
//! more lenient one.

use std::collections::{BTreeMap, HashSet};
use std::sync::OnceLock;

use counterpart_core::formats::kubernetes;
use regex::{Regex, RegexBuilder};
use serde::Deserialize;
use serde_json::{Map, Value};

use crate::violation::{Step, Violation};

/// Patterns such as `\pL{1,253}` exceed the default limit of `regex`.
const MAX_REGEX_BYTES: usize = 1 << 27;

/// A structural schema, as the generator writes it.
#[derive(Debug, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
#[expect(clippy::struct_excessive_bools, reason = "they are keywords")]
pub struct Schema {
    r#type: Option<String>,
    #[serde(rename = "x-kubernetes-int-or-string")]
    int_or_string: bool,
    #[serde(rename = "x-kubernetes-embedded-resource")]
    embedded_resource: bool,
    nullable: bool,
    default: Option<Value>,
    r#enum: Vec<Value>,
    format: Option<String>,
    pattern: Option<String>,
    /// The pattern in the syntax of the crate `regex`, if that differs.
    regex: Option<String>,
    #[serde(skip)]
    compiled: OnceLock<Option<Regex>>,
    minimum: Option<f64>,
    maximum: Option<f64>,
    exclusive_minimum: bool,
    exclusive_maximum: bool,
    multiple_of: Option<f64>,
    min_length: Option<f64>,
    max_length: Option<f64>,
    min_items: Option<f64>,
    max_items: Option<f64>,
    min_properties: Option<f64>,
    max_properties: Option<f64>,
    unique_items: bool,
    /// The properties that identify an item.
    keys: Vec<String>,
    items: Option<Box<Schema>>,
    required: Vec<String>,
    properties: BTreeMap<String, Schema>,
    additional_properties: Option<Box<Schema>>,
    all_of: Vec<Schema>,
    any_of: Vec<Schema>,
    one_of: Vec<Schema>,
    not: Vec<Schema>,
}

impl Schema {
    /// Reads the text in generated code.
    ///
    /// # Panics
    ///
    /// If the text does not come from the generator.
    pub fn parse(json: &str) -> Self {
        serde_json::from_str(json).expect("the generator writes valid schemas")
    }

    pub(crate) fn violations(&self, mut value: Value) -> Vec<Violation> {
        self.apply_defaults(&mut value);
        let mut check = Check::default();
        check.value(self, &value);
        check.found
    }

    pub(crate) fn requires(&self, property: &str) -> bool {
        self.required.iter().any(|name| name == property)
            || self.all_of.iter().any(|part| part.requires(property))
    }

    fn of_property(&self, name: &str) -> Option<&Self> {
        self.properties.get(name).or(self.additional_properties.as_deref())
    }

    /// Before its check, the API server removes each `null` that is not allowed, and fills in
    /// defaults.
    pub(crate) fn apply_defaults(&self, value: &mut Value) {
        if let (Value::Null, false, Some(default)) = (&*value, self.nullable, &self.default) {
            *value = default.clone();
        }
        match (value, &self.items) {
            (Value::Object(object), _) => {
                for (name, schema) in &self.properties {
                    if let Some(default) = &schema.default {
                        object.entry(name).or_insert_with(|| default.clone());
                    }
                }
                object.retain(|name, inner| {
                    let Some(schema) = self.of_property(name) else { return true };
                    schema.apply_defaults(inner);
                    schema.nullable || !inner.is_null()
                });
            }
            (Value::Array(items), Some(schema)) => {
                items.iter_mut().for_each(|item| schema.apply_defaults(item));
            }
            _ => {}
        }
    }

    /// The words for the type, if the value has another.
    fn missed_type(&self, value: &Value) -> Option<&'static str> {
        let is_integer = value.as_f64().is_some_and(|number| number.fract() == 0.0);
        let (fits, words) = match self.r#type.as_deref() {
            _ if self.int_or_string => (is_integer || value.is_string(), "an integer or a string"),
            Some("object") => (value.is_object(), "an object"),
            Some("array") => (value.is_array(), "an array"),
            Some("string") => (value.is_string(), "a string"),
            Some("integer") if self.format.as_deref() == Some("int32") => {
                let range = f64::from(i32::MIN)..=f64::from(i32::MAX);
                (
                    is_integer && value.as_f64().is_some_and(|number| range.contains(&number)),
                    "an integer of 32 bits",
                )
            }
            Some("integer") => (is_integer, "an integer"),
            Some("number") => (value.is_number(), "a number"),
            Some("boolean") => (value.is_boolean(), "a boolean"),
            _ => return None,
        };
        (!fits).then_some(words)
    }

    /// The pattern, if the text does not match it.
    fn missed_pattern(&self, text: &str) -> Option<&str> {
        let pattern = self.pattern.as_deref()?;
        let compile = || compile_pattern(self.regex.as_deref().unwrap_or(pattern));
        (!self.compiled.get_or_init(compile).as_ref()?.is_match(text)).then_some(pattern)
    }

    fn accepts(&self, value: &Value) -> bool {
        let mut check = Check::default();
        check.value(self, value);
        !check.found.iter().any(Violation::stops_writing)
    }
}

#[derive(Default)]
struct Check<'v> {
    path: Vec<Step<'v>>,
    found: Vec<Violation>,
}

impl<'v> Check<'v> {
    fn report(&mut self, value: &Value, message: impl Into<String>) {
        self.found.push(Violation::new(&self.path, message.into(), value));
    }

    /// For the API server's finer rules, which do not stop serialising.
    fn report_to_validate(&mut self, value: &Value, message: impl Into<String>) {
        self.found.push(Violation::new(&self.path, message.into(), value).stop_writing_if(false));
    }

    fn within(&mut self, step: Step<'v>, check: impl FnOnce(&mut Self)) {
        self.path.push(step);
        check(self);
        self.path.pop();
    }

    fn value(&mut self, schema: &'v Schema, value: &'v Value) {
        if value.is_null() && schema.nullable {
            if !schema.r#enum.is_empty() {
                self.report_to_validate(value, "must not be `null`, since it has an `enum`");
            }
            return;
        }
        if let Some(words) = schema.missed_type(value) {
            return self.report(value, format!("must be {words}"));
        }
        let is_equal = |allowed: &Value| {
            allowed == value || (value.is_number() && allowed.as_f64() == value.as_f64())
        };
        if !schema.r#enum.is_empty() && !schema.r#enum.iter().any(is_equal) {
            let allowed: Vec<String> = schema.r#enum.iter().map(Value::to_string).collect();
            self.report(value, format!("must be one of {}", allowed.join(", ")));
        }
        match value {
            Value::String(text) => self.string(schema, value, text),
            Value::Number(number) => {
                self.number(schema, value, number.as_f64().unwrap_or_default());
            }
            Value::Array(items) => self.array(schema, value, items),
            Value::Object(properties) => self.object(schema, value, properties),
            Value::Bool(_) | Value::Null => {}
        }
        self.conditions(schema, value);
    }

    fn conditions(&mut self, schema: &'v Schema, value: &'v Value) {
        schema.all_of.iter().for_each(|condition| self.value(condition, value));
        let accepting =
            |conditions: &[Schema]| conditions.iter().filter(|one| one.accepts(value)).count();
        if !schema.any_of.is_empty() && accepting(&schema.any_of) == 0 {
            self.report(value, "must match at least one schema of `anyOf`");
        }
        if !schema.one_of.is_empty() && accepting(&schema.one_of) != 1 {
            self.report(value, "must match exactly one schema of `oneOf`");
        }
        if accepting(&schema.not) > 0 {
            self.report(value, "must not match the schema of `not`");
        }
    }

    fn string(&mut self, schema: &Schema, value: &Value, text: &str) {
        self.count(
            value,
            text.chars().count(),
            [schema.min_length, schema.max_length],
            ["character", "characters"],
        );
        if let Some(pattern) = schema.missed_pattern(text) {
            self.report(value, format!("must match `{pattern}`"));
        }

        let Some(format) = &schema.format else { return };
        let message = || format!("must have the format `{format}`");
        if !kubernetes::allows(format, text) {
            self.report(value, message());
        } else if kubernetes::refuses(format, text) {
            self.report_to_validate(value, message());
        }
    }

    fn number(&mut self, schema: &Schema, value: &Value, number: f64) {
        let is_too_large = !value.is_i64() && number.abs() >= 2_f64.powi(63);
        if is_too_large && schema.r#type.as_deref() == Some("integer") {
            self.report_to_validate(value, "must be an integer of 64 bits");
        }
        match schema.minimum {
            Some(limit) if schema.exclusive_minimum && number <= limit => {
                self.report(value, format!("must be greater than {limit}"));
            }
            Some(limit) if number < limit => {
                self.report(value, format!("must be at least {limit}"));
            }
            _ => {}
        }
        match schema.maximum {
            Some(limit) if schema.exclusive_maximum && number >= limit => {
                self.report(value, format!("must be less than {limit}"));
            }
            Some(limit) if number > limit => self.report(value, format!("must be at most {limit}")),
            _ => {}
        }
        if let Some(step) =
            schema.multiple_of.filter(|step| !kubernetes::is_multiple(&value.to_string(), *step))
        {
            self.report(value, format!("must be a multiple of {step}"));
        }
    }

    fn array(&mut self, schema: &'v Schema, value: &Value, items: &'v [Value]) {
        self.count(value, items.len(), [schema.min_items, schema.max_items], ["item", "items"]);
        let mut seen = HashSet::new();
        for (index, item) in items.iter().enumerate() {
            self.within(Step::Item(index), |check| {
                if schema.unique_items && !seen.insert(vec![Some(item)]) {
                    check.report(item, "must differ from the other items");
                } else if !schema.keys.is_empty()
                    && !seen.insert(schema.keys.iter().map(|key| item.get(key)).collect())
                {
                    check.report(
                        item,
                        format!(
                            "must differ from the other items in `{}`",
                            schema.keys.join("` or `")
                        ),
                    );
                }
                schema.items.iter().for_each(|schema| check.value(schema, item));
            });
        }
    }

    fn object(&mut self, schema: &'v Schema, value: &Value, object: &'v Map<String, Value>) {
        self.count(
            value,
            object.len(),
            [schema.min_properties, schema.max_properties],
            ["property", "properties"],
        );
        for name in schema.required.iter().filter(|name| !object.contains_key(*name)) {
            self.within(Step::Property(name), |check| check.report(&Value::Null, "is required"));
        }
        let lacks = |name| object.get(name).is_none_or(|text| text == "");
        if schema.embedded_resource && (lacks("apiVersion") || lacks("kind")) {
            self.report_to_validate(value, "must have `apiVersion` and `kind`");
        }
        for (name, inner) in object {
            if let Some(schema) = schema.of_property(name) {
                self.within(Step::Property(name), |check| check.value(schema, inner));
            }
        }
    }

    fn count(
        &mut self,
        value: &Value,
        count: usize,
        [least, most]: [Option<f64>; 2],
        [one, several]: [&str; 2],
    ) {
        let count = f64::from(u32::try_from(count).unwrap_or(u32::MAX));
        let missed = [
            ("least", least.filter(|least| count < *least)),
            ("most", most.filter(|most| count > *most)),
        ];
        for (word, limit) in missed {
            if let Some(limit) = limit.map(|limit| limit.to_string()) {
                self.report(
                    value,
                    format!(
                        "must have at {word} {limit} {}",
                        if limit == "1" { one } else { several }
                    ),
                );
            }
        }
    }
}

/// Takes the syntax of the crate `regex`.
pub(crate) fn compile_pattern(pattern: &str) -> Option<Regex> {
    RegexBuilder::new(pattern).size_limit(MAX_REGEX_BYTES).build().ok()
}

#[cfg(test)]
mod tests {
    use super::Schema;

    /// The schema, a valid value, an invalid one, and its violation.
    const CASES: &str = r#"
        {"type":"integer"} | 1.0 | 1.5 | must be an integer
        {"type":"integer","format":"int32"} | 2147483647 | 2147483648 | must be an integer of 32 bits
        {"x-kubernetes-int-or-string":true} | "5%" | true | must be an integer or a string
        {"type":"string","nullable":true} | null | 1 | must be a string
        {"type":"string","enum":["a"]} | "a" | "b" | must be one of "a"
        {"enum":[1,2]} | 2.0 | 3 | must be one of 1, 2
        {"minimum":1,"exclusiveMinimum":true} | 1.5 | 1 | must be greater than 1
        {"minimum":1} | 1 | 0 | must be at least 1
        {"maximum":1,"exclusiveMaximum":true} | 0 | 1 | must be less than 1
        {"type":"integer"} | 9223372036854775807 | 9223372036854775808 | must be an integer of 64 bits
        {"maximum":1} | 1 | 2 | must be at most 1
        {"multipleOf":0.1} | 0.3 | 0.35 | must be a multiple of 0.1
        {"maxLength":2} | "äö" | "abc" | must have at most 2 characters
        {"pattern":"^\\d$","regex":"^[0-9]$"} | "1" | "١" | must match `^\d$`
        {"format":"duration"} | "5m" | "soon" | must have the format `duration`
        {"minItems":1} | [1] | [] | must have at least 1 item
        {"maxProperties":0} | {} | {"a":1} | must have at most 0 properties
        {"uniqueItems":true} | [1,2] | [1,1] | `[1]` must differ from the other items
        {"keys":["a"]} | [{"a":1},{"a":2}] | [{"a":1},{"a":1,"b":2}] | `[1]` must differ from the other items in `a`
        {"items":{"type":"string"}} | ["a"] | [null] | `[0]` must be a string
        {"required":["a","b"],"properties":{"a":{"default":1},"b":{}}} | {"a":null,"b":1} | {"b":null} | `b` is required
        {"additionalProperties":{"type":"string"}} | {"a":null} | {"a":1} | `a` must be a string
        {"allOf":[{"maximum":1}]} | 1 | 2 | must be at most 1
        {"anyOf":[{"maximum":1},{"minimum":3}]} | 3 | 2 | must match at least one schema of `anyOf`
        {"oneOf":[{"required":["a"]},{"required":["b"]}]} | {"a":1} | {"a":1,"b":1} | must match exactly one schema of `oneOf`
        {"not":[{"enum":[1]}]} | 2 | 1 | must not match the schema of `not`"#;

    #[test]
    fn each_keyword_is_checked() {
        for case in CASES.lines().skip(1) {
            let [schema, valid, invalid, expected] = case.split(" | ").collect::<Vec<_>>()[..]
            else {
                panic!("{case}")
            };
            let found = |value: &str| -> String {
                let violations = Schema::parse(schema).violations(value.parse().unwrap());
                violations
                    .iter()
                    .map(|violation| violation.to_string().replace("the object ", ""))
                    .collect()
            };
            assert_eq!([found(valid), found(invalid)], ["", expected], "{case}");
        }
    }
}
