//! Random schemas with conditions, unions, free objects and limits of a `float`, and valid values
//! that a handler sends back.
//!
//! A schema is made together with its values, so these are valid and have only declared properties
//! without the help of a validator. Each property has a name of its own, by which a warning is
//! matched with a loss.

use counterpart_build::Layout;
use counterpart_test_support::random::Random;
use serde_json::{Value, json};

use super::{Seeded, capitalized, json_response, letters, reference};

const VALUES_PER_SCHEMA: usize = 24;

/// No `f32` has these values exactly. An array's items have that type.
const FLOAT_LIMITS: &[f64] = &[-0.7, 0.001, 0.1, 0.3, 0.9, 99.99, 3.4e38];

/// A schema, and [`VALUES_PER_SCHEMA`] valid values.
struct Sampled {
    schema: Value,
    values: Vec<Value>,
}

struct Author<'a> {
    random: &'a mut Random,
    seeded: &'a mut Seeded,
    /// The start of all names.
    prefix: String,
    names: usize,
}

pub(super) fn add(seeded: &mut Seeded, number: usize, random: &mut Random) {
    let name = format!("echo{}", letters(number));
    let stem = capitalized(&name);
    let mut author = Author { random, seeded, prefix: name.clone(), names: 0 };
    let root = if number.is_multiple_of(3) { author.union(2) } else { author.object(2) };
    seeded.schemas.insert(stem.clone(), root.schema);

    let response = json_response(&reference(&stem));
    let operation = json!({
        "operationId": name,
        "requestBody": { "required": true, "content": response["content"] },
        "responses": { "200": response, "400": { "description": "Invalid." } },
    });
    seeded.paths.insert(format!("/{name}"), json!({ "post": operation }));
    seeded.handlers.push(format!(
        "async fn {name}(&self, _: Call, request: {stem}Request) -> {stem}Result {{ Ok(request.body) }}"
    ));
    seeded.echoes.extend(root.values.into_iter().map(|value| (name.clone(), value)));
}

/// Each line of `recorded` has an operation, a status, a media type and a body.
pub(super) fn check(seeded: &Seeded, recorded: &str) {
    let diagnostics = seeded.generate(&seeded.paths, Layout::Modules).diagnostics;
    let is_named = |name: &str| {
        let mut warnings = diagnostics.iter().filter(|found| found.code.id == "CP1170");
        warnings.any(|warning| warning.message.contains(&format!("`{name}`")))
    };

    assert_eq!(recorded.lines().count(), seeded.echoes.len());
    let mut faults = Vec::new();
    for (line, (name, sent)) in recorded.lines().zip(&seeded.echoes) {
        let [_, status, _, body] = line.split('\t').collect::<Vec<_>>().try_into().unwrap();
        let is_right = match status {
            "200" => is_kept(sent, &serde_json::from_str(body).unwrap(), &is_named),
            // The server checks its response, which lacks a required property.
            "500" => {
                let text = sent.to_string();
                let mut sent =
                    seeded.required.iter().filter(|name| text.contains(&format!("{name:?}:")));
                sent.any(|name| is_named(name))
            }
            _ => false,
        };
        if !is_right {
            faults.push(format!("{name}: {sent}\nreturns as {status} {body}"));
        }
    }
    assert!(faults.is_empty(), "the schemas are in `seeded.json`\n{}", faults.join("\n"));
}

fn is_kept(sent: &Value, returned: &Value, may_be_lost: &dyn Fn(&str) -> bool) -> bool {
    match (sent, returned) {
        (Value::Object(sent), Value::Object(returned)) => {
            let has = |(name, value): (&String, &Value)| match returned.get(name) {
                Some(other) => is_kept(value, other, may_be_lost),
                None => may_be_lost(name),
            };
            sent.iter().all(has) && returned.keys().all(|name| sent.contains_key(name))
        }
        (Value::Array(sent), Value::Array(returned)) => {
            let mut pairs = sent.iter().zip(returned);
            sent.len() == returned.len()
                && pairs.all(|(one, other)| is_kept(one, other, may_be_lost))
        }
        // `7` may return as `7.0`.
        (Value::Number(_), Value::Number(_)) => sent.as_f64() == returned.as_f64(),
        _ => sent == returned,
    }
}

impl Author<'_> {
    fn any(&mut self, depth: usize) -> Sampled {
        let mut sampled = match self.random.below(if depth == 0 { 4 } else { 9 }) {
            0 | 1 => return self.scalar(),
            2 => self.float(),
            3 => self.free_object(),
            4 => self.collection(depth - 1),
            5 | 6 => self.union(depth - 1),
            _ => self.object(depth - 1),
        };
        if self.random.percent(25) {
            let name = capitalized(&self.name());
            self.seeded.schemas.insert(name.clone(), sampled.schema);
            sampled.schema = reference(&name);
        }
        sampled
    }

    fn scalar(&mut self) -> Sampled {
        // The long numbers have more digits than an `f32`.
        let kinds = [
            (json!({ "type": "string" }), json!(["", "a", "7"])),
            (json!({ "type": ["string", "null"] }), json!([null, "a"])),
            (json!({ "type": "integer" }), json!([0, 7, 16_777_217])),
            (json!({ "type": "number" }), json!([0.5, 7, 0.123_456_789_012])),
            (json!({ "type": "boolean" }), json!([true, false])),
        ];
        let (schema, values) = self.random.one(&kinds);
        self.sampled(schema.clone(), values)
    }

    fn float(&mut self) -> Sampled {
        let at = self.random.below(FLOAT_LIMITS.len() - 2);
        let (low, middle, high) = (FLOAT_LIMITS[at], FLOAT_LIMITS[at + 1], FLOAT_LIMITS[at + 2]);
        let mut schema = json!({ "type": "number", "format": "float", "maximum": high });
        if self.random.percent(25) {
            schema["exclusiveMinimum"] = json!(low);
            return self.sampled(schema, &json!([middle, high]));
        }
        schema["minimum"] = json!(low);
        self.sampled(schema, &json!([low, middle, high]))
    }

    fn free_object(&mut self) -> Sampled {
        let schemas = [
            json!({}),
            json!({ "type": "object" }),
            json!({ "type": "object", "additionalProperties": true }),
        ];
        let schema = self.random.one(&schemas).clone();
        self.sampled(schema, &json!([{}, { "free": 1 }, { "free": { "inner": [null] }, "x": "" }]))
    }

    /// An array or a map.
    fn collection(&mut self, depth: usize) -> Sampled {
        let Sampled { schema, values } = self.any(depth);
        let pairs = values.iter().zip(values.iter().rev());
        if self.random.percent(50) {
            let values = pairs.map(|(one, other)| json!([one, other])).collect();
            return Sampled { schema: json!({ "type": "array", "items": schema }), values };
        }
        let values = pairs.map(|(one, other)| json!({ "key": one, "other": other })).collect();
        Sampled { schema: json!({ "type": "object", "additionalProperties": schema }), values }
    }

    fn union(&mut self, depth: usize) -> Sampled {
        let count = 2 + self.random.below(2);
        let (keyword, variants): (_, Vec<Sampled>) = if self.random.percent(70) {
            ("anyOf", (0..count).map(|_| self.any(depth)).collect())
        } else {
            ("oneOf", self.exclusive_parts(count, depth))
        };
        let schemas: Vec<&Value> = variants.iter().map(|variant| &variant.schema).collect();
        let value = |at: usize| self.random.one(&variants).values[at].clone();
        Sampled {
            schema: json!({ keyword: schemas }),
            values: (0..VALUES_PER_SCHEMA).map(value).collect(),
        }
    }

    fn object(&mut self, depth: usize) -> Sampled {
        let mut object = self.part(depth);
        if self.random.percent(20) {
            object.schema["additionalProperties"] = json!(true);
            object.values.iter_mut().step_by(2).for_each(|value| value["free"] = json!([1]));
        }
        object
    }

    /// An object that tolerates the properties of others.
    fn part(&mut self, depth: usize) -> Sampled {
        let mut object = self.sampled(json!({ "type": "object" }), &json!([{}]));
        for _ in 0..=self.random.below(2) {
            let property = self.any(depth);
            let is_required = self.random.percent(30);
            let name = self.name();
            object.declare(&name, property, |_| is_required || self.random.percent(70));
            if is_required {
                self.require(&mut object, &name);
            }
        }
        if depth > 0 {
            self.extend(&mut object, depth - 1);
        }
        object
    }

    /// Adds further parts by one of the keywords that apply to the object itself.
    fn extend(&mut self, object: &mut Sampled, depth: usize) {
        match self.random.below(6) {
            0 => {
                let switch = self.name();
                let flag = self.sampled(json!({ "type": "boolean" }), &json!([true, false]));
                let is_on: Vec<bool> = flag.values.iter().map(|value| *value == true).collect();
                object.declare(&switch, flag, |_| true);
                object.schema["if"] = json!({ "properties": { switch: { "const": true } } });
                object.schema["then"] = object.merge(self.part(depth), |at| is_on[at]);
                object.schema["else"] = object.merge(self.part(depth), |at| !is_on[at]);
            }
            1 => {
                let trigger = self.name();
                object.declare(&trigger, self.scalar(), |at| at % 3 > 0);
                let dependent = object.merge(self.part(depth), |at| at % 3 > 0);
                object.schema["dependentSchemas"] = json!({ trigger: dependent });
            }
            2 => object.schema["allOf"] = json!([object.merge(self.part(depth), |_| true)]),
            // A third of the values has the properties of both variants.
            3 => {
                let one = object.merge(self.part(depth), |at| at % 3 != 0);
                let other = object.merge(self.part(depth), |at| at % 3 != 1);
                object.schema["anyOf"] = json!([one, other]);
            }
            4 => {
                let parts = self.exclusive_parts(2, depth).into_iter().enumerate();
                let schemas = parts.map(|(own, part)| object.merge(part, |at| at % 2 == own));
                object.schema["oneOf"] = schemas.collect();
            }
            _ => {}
        }
    }

    /// Objects that either a constant or a required property tells apart.
    fn exclusive_parts(&mut self, count: usize, depth: usize) -> Vec<Sampled> {
        let tag = self.random.percent(50).then(|| self.name());
        let part = |_| {
            let mut part = self.part(depth);
            let own = self.name();
            let name = tag.as_ref().unwrap_or(&own);
            part.declare(name, self.sampled(json!({ "const": own }), &json!([own])), |_| true);
            self.require(&mut part, name);
            part
        };
        (0..count).map(part).collect()
    }

    fn require(&mut self, object: &mut Sampled, name: &str) {
        let others = object.schema["required"].as_array().into_iter().flatten().cloned();
        object.schema["required"] = others.chain([json!(name)]).collect();
        self.seeded.required.push(name.to_owned());
    }

    /// Takes the values from an array.
    fn sampled(&mut self, schema: Value, choices: &Value) -> Sampled {
        let value = |_| self.random.one(choices.as_array().unwrap()).clone();
        Sampled { schema, values: (0..VALUES_PER_SCHEMA).map(value).collect() }
    }

    fn name(&mut self) -> String {
        self.names += 1;
        format!("{}{}", self.prefix, letters(self.names))
    }
}

impl Sampled {
    /// Adds a property to this object, and to the values whose index is chosen.
    fn declare(&mut self, name: &str, property: Self, mut is_chosen: impl FnMut(usize) -> bool) {
        self.schema["properties"][name] = property.schema;
        for (at, value) in property.values.into_iter().enumerate() {
            if is_chosen(at) {
                self.values[at][name] = value;
            }
        }
    }

    /// Adds the properties of a part to the values whose index is chosen, and returns its schema.
    fn merge(&mut self, part: Self, is_chosen: impl Fn(usize) -> bool) -> Value {
        for (at, value) in part.values.iter().enumerate().filter(|(at, _)| is_chosen(*at)) {
            self.values[at].as_object_mut().unwrap().extend(value.as_object().unwrap().clone());
        }
        part.schema
    }
}
