//! The schemas that apply to one place of a body, with `$ref` and `allOf` resolved.

use serde_json::{Map, Value};

use crate::{Document, Judge, Random};

/// Schemas that one value must satisfy together.
#[derive(Debug, Clone)]
pub struct Conjunction<'d> {
    document: &'d Document,
    parts: Vec<&'d Map<String, Value>>,
    impossible: bool,
}

impl<'d> Conjunction<'d> {
    /// Only what applies to every value: alternatives and conditions are ignored.
    pub fn certain(document: &'d Document, schemas: &[&'d Value]) -> Self {
        Self::of(document, schemas, None)
    }

    /// Also one random variant of each alternative, and one random branch of each condition.
    pub fn chosen(document: &'d Document, schemas: &[&'d Value], random: &mut Random) -> Self {
        Self::of(document, schemas, Some(random))
    }

    /// Also the branches of conditions that apply to this value.
    pub fn held(
        document: &'d Document,
        schemas: &[&'d Value],
        value: &Value,
        judge: &mut Judge,
    ) -> Self {
        let mut all = Self::certain(document, schemas);
        let mut at = 0;
        while let Some(part) = all.parts.get(at).copied() {
            if let Some(condition) = part.get("if") {
                let branch =
                    if judge.holds(document, &[condition], value) { "then" } else { "else" };
                part.get(branch).into_iter().for_each(|branch| all.add(branch, &mut None));
            }
            at += 1;
        }
        all
    }

    /// Also all variants of alternatives that this value matches.
    pub fn matched(
        document: &'d Document,
        schemas: &[&'d Value],
        value: &Value,
        judge: &mut Judge,
    ) -> Self {
        let mut all = Self::certain(document, schemas);
        let mut at = 0;
        while let Some(part) = all.parts.get(at).copied() {
            let variants = ["anyOf", "oneOf"]
                .into_iter()
                .filter_map(|keyword| part.get(keyword)?.as_array())
                .flatten();
            for variant in variants.filter(|variant| judge.holds(document, &[variant], value)) {
                all.add(variant, &mut None);
            }
            at += 1;
        }
        all
    }

    /// Adds another random variant of an `anyOf` of objects, so that a value has the properties of
    /// both.
    pub fn overlap(&mut self, random: &mut Random) {
        let is_object = |all: &Self| all.types().is_some_and(|types| types == ["object"]);
        let Some(variants) =
            self.first("anyOf").and_then(Value::as_array).filter(|_| is_object(self))
        else {
            return;
        };
        let Some(variant) = random.pick(variants) else { return };
        let mut both = self.clone();
        both.add(variant, &mut Some(random));
        if is_object(&both) {
            *self = both;
        }
    }

    /// Whether a property is an array, through which a value can grow.
    pub fn is_list(&self, name: &str) -> bool {
        Self::certain(self.document, &self.member(name))
            .types()
            .is_some_and(|types| types == ["array"])
    }

    /// Whether there are alternatives or conditions.
    pub fn has_conditions(&self) -> bool {
        ["if", "anyOf", "oneOf", "dependentRequired"]
            .iter()
            .any(|keyword| self.first(keyword).is_some())
    }

    fn of(document: &'d Document, schemas: &[&'d Value], mut random: Option<&mut Random>) -> Self {
        let mut all = Self { document, parts: Vec::new(), impossible: false };
        for schema in schemas {
            all.add(schema, &mut random);
        }
        all
    }

    fn add(&mut self, schema: &'d Value, random: &mut Option<&mut Random>) {
        let Value::Object(part) = schema else {
            self.impossible |= schema == &Value::Bool(false);
            return;
        };
        // Variants that overlap lead to the same schemas, whose number would double on each level.
        if self.parts.iter().any(|known| std::ptr::eq(*known, part)) {
            return;
        }
        self.parts.push(part);
        if let Some(reference) = part.get("$ref").and_then(Value::as_str) {
            self.add(self.document.at(reference), random);
        }
        for schema in part.get("allOf").and_then(Value::as_array).into_iter().flatten() {
            self.add(schema, random);
        }
        if random.is_some() {
            self.add_choice(part, random);
        }
    }

    fn add_choice(&mut self, part: &'d Map<String, Value>, random: &mut Option<&mut Random>) {
        let mut choose = |limit| random.as_mut().map_or(0, |random| random.below(limit));
        let mut chosen: Vec<&Value> = Vec::new();
        for keyword in ["anyOf", "oneOf"] {
            let arms = part.get(keyword).and_then(Value::as_array);
            chosen.extend(arms.and_then(|arms| arms.get(choose(arms.len()))));
        }
        if let Some(condition) = part.get("if") {
            match choose(2) {
                0 => chosen.extend([Some(condition), part.get("then")].into_iter().flatten()),
                _ => chosen.extend(part.get("else")),
            }
        }
        for schema in chosen {
            self.add(schema, random);
        }
    }

    pub fn document(&self) -> &'d Document {
        self.document
    }

    /// Whether no value satisfies all schemas.
    pub fn is_impossible(&self) -> bool {
        self.impossible
    }

    /// The values of a keyword in all schemas.
    pub fn all(&self, keyword: &str) -> impl Iterator<Item = &'d Value> {
        self.parts.iter().filter_map(move |part| part.get(keyword))
    }

    /// The first value of a keyword.
    pub fn first(&self, keyword: &str) -> Option<&'d Value> {
        self.all(keyword).next()
    }

    /// The first value of a keyword if it is a string.
    pub fn text(&self, keyword: &str) -> Option<&'d str> {
        self.first(keyword).and_then(Value::as_str)
    }

    /// The value of a property of `x-counterpart`.
    pub fn noted(&self, name: &str) -> Option<&'d Value> {
        self.all("x-counterpart").find_map(|noted| noted.get(name))
    }

    /// The greatest value of a keyword that sets a lower limit.
    pub fn min(&self, keyword: &str) -> Option<i64> {
        self.all(keyword).filter_map(Value::as_i64).max()
    }

    /// The least value of a keyword that sets an upper limit.
    pub fn max(&self, keyword: &str) -> Option<i64> {
        self.all(keyword).filter_map(Value::as_i64).min()
    }

    /// The value of `minLength`, `maxItems` and similar keywords.
    pub fn length(&self, keyword: &str) -> Option<usize> {
        let limit = if keyword.starts_with("min") { self.min(keyword) } else { self.max(keyword) };
        limit.and_then(|limit| usize::try_from(limit).ok())
    }

    /// The allowed values, if `const` or `enum` lists them.
    pub fn values(&self) -> Option<Vec<&'d Value>> {
        let named =
            self.all("enum").filter_map(Value::as_array).map(|values| values.iter().collect());
        let mut lists = named.chain(self.all("const").map(|value| vec![value]));
        let first: Vec<&Value> = lists.next()?;
        Some(lists.fold(first, |kept, list| {
            kept.into_iter().filter(|value| list.contains(value)).collect()
        }))
    }

    /// The allowed JSON types, if the schemas list them.
    pub fn types(&self) -> Option<Vec<&'d str>> {
        let list = |types: &'d Value| match types {
            Value::Array(types) => types.iter().filter_map(Value::as_str).collect(),
            one => one.as_str().into_iter().collect::<Vec<_>>(),
        };
        let mut lists = self.all("type").map(list);
        let first = lists.next()?;
        Some(lists.fold(first, |kept, list| {
            kept.into_iter().filter(|name| list.contains(name)).collect()
        }))
    }

    /// Whether this JSON type is allowed.
    pub fn allows(&self, name: &str) -> bool {
        self.types().is_none_or(|types| types.contains(&name))
    }

    /// The names of all described properties, in document order.
    pub fn members(&self) -> Vec<&'d str> {
        let mut names: Vec<&str> = Vec::new();
        for name in self.all("properties").filter_map(Value::as_object).flat_map(Map::keys) {
            if !names.contains(&name.as_str()) {
                names.push(name);
            }
        }
        names
    }

    pub fn requires(&self, name: &str) -> bool {
        self.all("required").filter_map(Value::as_array).flatten().any(|required| required == name)
    }

    /// Whether additional properties are forbidden.
    pub fn is_closed(&self) -> bool {
        self.all("additionalProperties").any(|rest| rest == &Value::Bool(false))
    }

    /// The schemas of a property.
    pub fn member(&self, name: &str) -> Vec<&'d Value> {
        let of = |part: &&'d Map<String, Value>| {
            let described = part.get("properties").and_then(|members| members.get(name));
            described.or_else(|| part.get("additionalProperties"))
        };
        self.parts.iter().filter_map(of).collect()
    }

    /// The schemas of an array's items.
    pub fn items(&self) -> Vec<&'d Value> {
        self.all("items").collect()
    }
}
