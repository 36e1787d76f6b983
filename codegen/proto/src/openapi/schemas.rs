//! The schemas of messages and their fields.
//!
//! A message has one schema for responses and others for requests. Servers check rules only in
//! requests, so a client must not find these in the schema of a response.

use std::collections::{BTreeMap, HashMap};

use counterpart_model::rpc::{
    ClosedEnum, Contract, FieldRules, Literal, Message, MessageRules, Nested, Requirement, Rule,
    RuleGroup, Scalar, ValueRules,
};
use prost_reflect::{
    DescriptorPool, EnumDescriptor, FieldDescriptor, Kind, MessageDescriptor, ServiceDescriptor,
};
use serde_json::{Map, Value, json};

use super::integers::Integers;
use super::keywords::{accepts_zero, add, restricted};
use super::{Forms, any_of, described, evolving, reference};
use crate::Model;
use crate::lower::{is_input_only, is_output_only};
use crate::options::flag;
use crate::place::FilePlaces;

/// Ten thousand years, the limit of a `Duration`.
const MAX_SECONDS: i64 = 315_576_000_000;

/// Listing such a property in `required` would change the types of generated clients.
const NEEDED: &str = "Must be sent, because the path sets this message, which has required fields.";

/// The place of a message, which decides the rules that apply to it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Use {
    Response,
    Request,
    /// In a request that need not have the `REQUIRED` fields.
    Partial,
    /// In a part of a request whose rules are ignored.
    Unchecked,
}

/// The way in which a value is sent.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Syntax {
    Json,
    /// In the path or the query.
    Text,
}

pub(super) struct Schemas<'a> {
    contract: &'a Contract,
    pub(super) forms: Forms,
    /// The contract's messages by their full names.
    models: HashMap<&'a str, &'a Message>,
    /// The enum fields that refuse unknown numbers, by their request's full name.
    closed_enums: HashMap<String, &'a [ClosedEnum]>,
    pool: &'a DescriptorPool,
    files: BTreeMap<String, FilePlaces<'a>>,
    /// `shop.v1.` if all services are in this package, whose types then have short names.
    prefix: String,
    components: Map<String, Value>,
    /// The messages that have a name in `components`, but no schema yet.
    waiting: Vec<(MessageDescriptor, Use)>,
}

impl<'a> Schemas<'a> {
    pub(super) fn new(model: &'a Model, services: &[ServiceDescriptor], forms: Forms) -> Self {
        let pool = &model.compiled.pool;
        let places = &model.compiled.places;
        let package = services.first().map(ServiceDescriptor::package_name);
        let package =
            package.filter(|first| services.iter().all(|service| service.package_name() == *first));
        let contract = model.contract();
        let models = contract.rules.extern_messages.iter().chain(&contract.messages);
        let closed_enums =
            services.iter().flat_map(ServiceDescriptor::methods).filter_map(|method| {
                let key =
                    (method.parent_service().full_name().to_owned(), method.name().to_owned());
                let enums = contract.field_guards.methods.get(&key)?.enums.as_slice();
                (!enums.is_empty()).then(|| (method.input().full_name().to_owned(), enums))
            });
        Self {
            contract,
            closed_enums: closed_enums.collect(),
            forms,
            models: models.map(|model| (model.name.wire.as_str(), model)).collect(),
            pool,
            files: pool.files().map(|file| (file.name().to_owned(), places.of(&file))).collect(),
            prefix: package.map_or_default(|package| format!("{package}.")),
            components: Map::new(),
            waiting: Vec::new(),
        }
    }

    /// Returns `components.schemas`.
    pub(super) fn finish(mut self) -> Map<String, Value> {
        while let Some((message, usage)) = self.waiting.pop() {
            let object = self.object(&message, usage, &[]);
            let docs = self.docs(message.parent_file().name(), message.path());
            self.components
                .insert(self.message_name(&message, usage), described(object, docs.as_deref()));
        }
        self.components
    }

    /// Adds the schema of an error, and returns a reference to it.
    pub(super) fn error(&mut self, name: &str, schema: Value) -> Value {
        let is_taken = self.is_type(name) || self.is_type(&format!("{}{name}", self.prefix));
        self.component(if is_taken { format!("{name}-Error") } else { name.to_owned() }, schema)
    }

    pub(super) fn any(&mut self) -> Value {
        let schema = json!({
            "type": "object",
            "description": "A message of any type: its fields, and the URL of the type in `@type`.",
            "properties": { "@type": { "type": "string" } },
            "additionalProperties": true,
        });
        self.component("google.protobuf.Any".to_owned(), schema)
    }

    pub(super) fn message(&mut self, message: &MessageDescriptor, usage: Use) -> Value {
        match message.full_name().strip_prefix("google.protobuf.").unwrap_or_default() {
            "Any" => self.any(),
            "Duration" => {
                let seconds = Integers::between(0, MAX_SECONDS).pattern();
                json!({ "type": "string", "pattern": format!(r"^-?{seconds}(\.[0-9]{{1,9}})?s$"), "examples": ["1.5s"] })
            }
            "Empty" => json!({ "type": "object" }),
            "FieldMask" => {
                json!({ "type": "string", "description": "Paths of fields, separated by commas." })
            }
            "ListValue" => json!({ "type": "array", "items": {} }),
            "Struct" => json!({ "type": "object", "additionalProperties": true }),
            "Timestamp" => json!({ "type": "string", "format": "date-time" }),
            "Value" => json!({}),
            _ => {
                if let Some(kind) = wrapped(message) {
                    return self.single(&kind, &ValueRules::default(), usage, Syntax::Json);
                }
                let has_variants =
                    usage == Use::Response || self.contract.has_rules(message.full_name());
                let usage = if has_variants { usage } else { Use::Request };
                let name = self.message_name(message, usage);
                if !self.components.contains_key(&name) {
                    self.waiting.push((message.clone(), usage));
                }
                self.component(name, Value::Null)
            }
        }
    }

    /// The schema of a message without some fields, which are given as paths.
    pub(super) fn object(
        &mut self,
        message: &MessageDescriptor,
        usage: Use,
        omitted: &[&[FieldDescriptor]],
    ) -> Value {
        let mut properties = Map::new();
        let mut required = Vec::new();
        for field in message.fields() {
            let below = paths_below(omitted, &field);
            let schema = match field.kind() {
                _ if below.iter().any(|path| path.is_empty()) => continue,
                _ if self.is_never_sent(&field, usage) => continue,
                Kind::Message(inner) if !below.is_empty() => {
                    let usage = self.inner_use(&field, usage);
                    let note = self.needs_value(&inner, usage, &below).then_some(NEEDED);
                    described(self.object(&inner, usage, &below), note)
                }
                _ => self.field(&field, usage, Syntax::Json),
            };
            let schema = described(schema, exclusion(&field, omitted).as_deref());
            let is_required = below.is_empty() && self.is_required(&field, usage);
            let is_evolving = self.forms == Forms::Portable && usage == Use::Response;
            let is_nullable = match usage {
                Use::Response => (is_required || is_evolving) && field.supports_presence(),
                _ => !is_required && self.forms == Forms::Accepted,
            };
            let mut schema = if is_nullable { nullable(schema) } else { schema };
            if let Some(default) = evolving::default(&field).filter(|_| is_evolving) {
                if evolving::is_union(&field) {
                    schema = json!({ "anyOf": [schema] });
                }
                schema["default"] = default;
            }
            if is_output_only(&field) {
                schema["readOnly"] = true.into();
            }
            properties.insert(field.json_name().to_owned(), self.annotated(schema, &field));
            required.extend(is_required.then(|| field.json_name().to_owned()));
        }
        let mut object = json!({ "type": "object", "properties": properties });
        if !required.is_empty() {
            object["required"] = required.into();
        }
        // Clients need no check of a response's `oneof`, but a mock would otherwise set all of its
        // fields.
        if usage != Use::Response || self.forms == Forms::Accepted {
            self.add_choices(&mut object, message, usage);
        }
        object
    }

    /// Returns true if a message lacks a required field when only those at these paths are set.
    fn needs_value(
        &self,
        message: &MessageDescriptor,
        usage: Use,
        set: &[&[FieldDescriptor]],
    ) -> bool {
        message.fields().any(|field| {
            let below = paths_below(set, &field);
            match field.kind() {
                _ if below.is_empty() => self.is_required(&field, usage),
                Kind::Message(inner) if below.iter().all(|path| !path.is_empty()) => {
                    self.needs_value(&inner, self.inner_use(&field, usage), &below)
                }
                _ => false,
            }
        })
    }

    /// The schema of the value of a field. `usage` is that of the message that has the field.
    pub(super) fn field(&mut self, field: &FieldDescriptor, usage: Use, syntax: Syntax) -> Value {
        let FieldRules { mut value, keys, mut elements, .. } = self.rules(field, usage);
        if usage == Use::Request {
            let rules = if field.is_list() { &mut elements } else { &mut value };
            rules.rules.extend(self.closed_enum_rule(field));
        }
        if self.must_be_set(field, usage) && !field.supports_presence() {
            value.skip_zero = false;
            let rule = value.rules.iter().all(accepts_zero).then(|| not_zero(field));
            value.rules.extend(rule);
        }
        let inner = self.inner_use(field, usage);
        match field.kind() {
            Kind::Message(entry) if field.is_map() => {
                let values =
                    self.single(&entry.map_entry_value_field().kind(), &elements, inner, syntax);
                let mut map = json!({ "type": "object", "additionalProperties": values });
                let names = key_schema(&entry.map_entry_key_field().kind(), &keys);
                if usage != Use::Response && names != json!({ "type": "string" }) {
                    map["propertyNames"] = names;
                }
                restricted(map, &value)
            }
            kind if field.is_list() => {
                let items = self.single(&kind, &elements, inner, syntax);
                restricted(json!({ "type": "array", "items": items }), &value)
            }
            kind => self.single(&kind, &value, inner, syntax),
        }
    }

    /// Adds a field's comment, deprecation and secrecy to its schema or parameter.
    pub(super) fn annotated(&self, mut object: Value, field: &FieldDescriptor) -> Value {
        if flag(&field.options(), "deprecated") {
            object["deprecated"] = true.into();
        }
        if self.is_secret(field) {
            let schema =
                if object.get("schema").is_some() { &mut object["schema"] } else { &mut object };
            schema["x-counterpart"] = json!({ "secret": true });
        }
        described(object, self.docs(field.parent_file().name(), field.path()).as_deref())
    }

    pub(super) fn is_required(&self, field: &FieldDescriptor, usage: Use) -> bool {
        if usage == Use::Response {
            return self.forms == Forms::Accepted && field.containing_oneof().is_none();
        }
        // The rules of an unset field without presence apply to its zero.
        let value = self.rules(field, usage).value;
        let refuses_zero = !value.skip_zero && !value.rules.iter().all(accepts_zero);
        self.must_be_set(field, usage) || (refuses_zero && !field.supports_presence())
    }

    /// Returns true for a field that servers omit, or that clients have no reason to set.
    pub(super) fn is_never_sent(&self, field: &FieldDescriptor, usage: Use) -> bool {
        if usage == Use::Response {
            is_input_only(field) && !field.is_required()
        } else {
            self.forms == Forms::Portable && is_output_only(field)
        }
    }

    /// The use of the message in a field.
    pub(super) fn inner_use(&self, field: &FieldDescriptor, usage: Use) -> Use {
        let rules = self.rules(field, usage);
        match rules.value.nested.or(rules.elements.nested) {
            _ if usage == Use::Response => usage,
            Some(Nested::Whole) => usage,
            Some(Nested::Partial) => Use::Partial,
            None => Use::Unchecked,
        }
    }

    fn is_secret(&self, field: &FieldDescriptor) -> bool {
        match self.models.get(field.parent_message().full_name()) {
            Some(model) => {
                model.fields.iter().any(|one| one.number == field.number() && one.secret)
            }
            None => flag(&field.options(), "debug_redact"),
        }
    }

    fn must_be_set(&self, field: &FieldDescriptor, usage: Use) -> bool {
        self.rules(field, usage).required.is_some_and(|requirement| applies(requirement, usage))
    }

    /// Returns the rule that refuses an unknown enum number, if servers do that for this field.
    fn closed_enum_rule(&self, field: &FieldDescriptor) -> Option<Rule> {
        let request = field.parent_message().full_name();
        let closed =
            self.closed_enums.get(request)?.iter().find(|one| one.number == field.number())?;
        let values = closed.values.iter().map(|value| Literal::Integer((*value).into()));
        let arguments = vec![Literal::List(values.collect())];
        Some(Rule { group: RuleGroup::Enum, name: "defined_only", arguments })
    }

    fn single(&mut self, kind: &Kind, rules: &ValueRules, usage: Use, syntax: Syntax) -> Value {
        let is_lenient =
            self.forms == Forms::Accepted && usage != Use::Response && syntax == Syntax::Json;
        let schema = match (kind, range(kind)) {
            (
                Kind::Int32 | Kind::Sint32 | Kind::Sfixed32 | Kind::Uint32 | Kind::Fixed32,
                Some(range),
            ) => {
                let mut schema = range.allowed_by(rules).number_schema();
                schema["format"] = if range.contains(-1) { "int32" } else { "int64" }.into();
                return schema;
            }
            (_, Some(range)) => {
                let allowed = range.allowed_by(rules);
                if self.forms == Forms::Portable
                    && let Some(schema) = evolving::long_integer(&range, &allowed)
                {
                    return schema;
                }
                let pattern = allowed.pattern();
                let text = json!({ "type": "string", "pattern": format!("^{pattern}$") });
                return if is_lenient { any_of(vec![text, allowed.number_schema()]) } else { text };
            }
            (Kind::Enum(enumeration), _) if is_lenient => {
                let allowed = Integers::between(i32::MIN, i32::MAX).allowed_by(rules);
                return any_of(vec![self.enumeration(enumeration, rules), allowed.number_schema()]);
            }
            (Kind::Enum(enumeration), _)
                if self.forms == Forms::Portable && usage == Use::Response =>
            {
                return self.open_enumeration(enumeration);
            }
            (Kind::Enum(enumeration), _)
                if self.forms == Forms::Accepted && usage == Use::Response =>
            {
                // A value that the enum lacks is written as its number.
                return any_of(vec![
                    self.enumeration(enumeration, rules),
                    json!({ "type": "integer" }),
                ]);
            }
            (Kind::Enum(enumeration), _) => return self.enumeration(enumeration, rules),
            (Kind::Message(message), _) => match wrapped(message) {
                Some(kind) => return self.single(&kind, rules, usage, syntax),
                None => self.message(message, usage),
            },
            (Kind::Double, _) => json!({ "type": "number", "format": "double" }),
            (Kind::Float, _) => json!({ "type": "number", "format": "float" }),
            (Kind::Bool, _) => json!({ "type": "boolean" }),
            (Kind::Bytes, _) => json!({ "type": "string", "contentEncoding": "base64" }),
            _ => json!({ "type": "string" }),
        };
        restricted(schema, rules)
    }

    fn enumeration(&mut self, enumeration: &EnumDescriptor, rules: &ValueRules) -> Value {
        if enumeration.full_name() == "google.protobuf.NullValue" {
            return json!({ "type": "null" });
        }
        let allowed = Integers::between(i32::MIN, i32::MAX).allowed_by(rules);
        let values: Vec<_> =
            enumeration.values().filter(|value| allowed.contains(value.number())).collect();
        let names: Vec<&str> =
            values.iter().map(prost_reflect::EnumValueDescriptor::name).collect();
        let file = enumeration.parent_file();
        let texts: Vec<_> = values
            .iter()
            .map(|one| self.docs(file.name(), one.path()).unwrap_or_default())
            .collect();
        let mut schema = json!({ "type": "string", "enum": names });
        if texts.iter().any(|text| !text.is_empty()) {
            schema["x-enum-descriptions"] = texts.into();
        }
        if values.len() < enumeration.values().len() {
            return schema;
        }
        let schema = described(schema, self.docs(file.name(), enumeration.path()).as_deref());
        self.component(self.short_name(enumeration.full_name()).to_owned(), schema)
    }

    fn open_enumeration(&mut self, enumeration: &EnumDescriptor) -> Value {
        let known = self.enumeration(enumeration, &ValueRules::default());
        if known["type"] == "null" {
            return known;
        }
        let name = format!("{}-Output", self.short_name(enumeration.full_name()));
        self.component(name, evolving::open_enumeration(&known))
    }

    /// Allows at most one field of each `oneof`, and demands one where the rules do.
    fn add_choices(&self, object: &mut Value, message: &MessageDescriptor, usage: Use) {
        let own = self.message_rules(message, usage);
        let mut choices: Vec<(Vec<FieldDescriptor>, bool)> = Vec::new();
        for oneof in message.oneofs() {
            let requirement = own.and_then(|(model, rules)| {
                rules
                    .required_oneofs
                    .get(&model.oneofs.iter().position(|one| one.name.wire == oneof.name())?)
            });
            choices.push((
                oneof.fields().collect(),
                requirement.is_some_and(|one| applies(*one, usage)),
            ));
        }
        if let Some((model, rules)) = own {
            let field = |at: &usize| message.get_field(model.fields.get(*at)?.number);
            let exclusive = rules.exclusive.iter();
            choices.extend(
                exclusive
                    .map(|rule| (rule.fields.iter().filter_map(field).collect(), rule.required)),
            );
        }
        for (mut fields, is_required) in choices {
            fields.retain(|field| usage != Use::Response || !self.is_never_sent(field, usage));
            // A field that the path sets has no property.
            let is_complete =
                fields.iter().all(|field| object["properties"].get(field.json_name()).is_some());
            if is_complete && (is_required || fields.len() > 1) {
                let mut alternatives: Vec<Value> =
                    fields.iter().map(|field| self.presence(field)).collect();
                let none = json!({ "not": { "anyOf": alternatives } });
                alternatives.extend((!is_required).then_some(none));
                // Next to `properties`, generators would take a `oneOf` for the variants of a
                // union.
                add(object, "not", json!({ "not": { "oneOf": alternatives } }));
            }
        }
    }

    /// The schema of a message in which a field is set.
    fn presence(&self, field: &FieldDescriptor) -> Value {
        let name = field.json_name();
        let unset = match field.kind() {
            _ if field.supports_presence() && self.forms != Forms::Accepted => {
                return json!({ "required": [name] });
            }
            _ if field.supports_presence() => json!([null]),
            _ if field.is_list() || field.is_map() => json!([null, [], {}]),
            Kind::Enum(enumeration) => json!([null, 0, enumeration.default_value().name()]),
            Kind::String | Kind::Bytes => json!([null, ""]),
            _ => json!([null, 0, "0", false]),
        };
        json!({ "required": [name], "properties": { name: { "not": { "enum": unset } } } })
    }

    fn message_rules(
        &self,
        message: &MessageDescriptor,
        usage: Use,
    ) -> Option<(&'a Message, &'a MessageRules)> {
        let contract = self.contract;
        let name = message.full_name();
        let rules = contract
            .rules
            .messages
            .get(name)
            .filter(|_| matches!(usage, Use::Request | Use::Partial))?;
        Some((self.models.get(name)?, rules))
    }

    pub(super) fn rules(&self, field: &FieldDescriptor, usage: Use) -> FieldRules {
        let own = self.message_rules(field.parent_message(), usage).and_then(|(model, rules)| {
            rules.fields.get(&model.fields.iter().position(|one| one.number == field.number())?)
        });
        own.cloned().unwrap_or_default()
    }

    fn component(&mut self, name: String, schema: Value) -> Value {
        let reference = reference(&name);
        self.components.entry(name).or_insert(schema);
        reference
    }

    /// No name in a proto has a hyphen, so these never clash.
    fn message_name(&self, message: &MessageDescriptor, usage: Use) -> String {
        let suffix = match (usage, message.name().ends_with("Request")) {
            (Use::Response, false) | (Use::Request, true) => "",
            (Use::Response, true) => "-Output",
            (Use::Request, false) => "-Input",
            (Use::Partial, _) => "-Partial",
            (Use::Unchecked, _) => "-Unchecked",
        };
        format!("{}{suffix}", self.short_name(message.full_name()))
    }

    fn short_name<'n>(&self, full_name: &'n str) -> &'n str {
        full_name.strip_prefix(&self.prefix).filter(|name| !self.is_type(name)).unwrap_or(full_name)
    }

    fn is_type(&self, full_name: &str) -> bool {
        self.pool.get_message_by_name(full_name).is_some()
            || self.pool.get_enum_by_name(full_name).is_some()
    }

    fn docs(&self, file: &str, path: &[i32]) -> Option<String> {
        self.files.get(file)?.docs(path).description
    }
}

/// The remainders of the paths that begin with a field.
pub(super) fn paths_below<'p>(
    paths: &[&'p [FieldDescriptor]],
    field: &FieldDescriptor,
) -> Vec<&'p [FieldDescriptor]> {
    paths
        .iter()
        .copied()
        .filter_map(|path| path.strip_prefix(std::slice::from_ref(field)))
        .collect()
}

/// The note for a field whose `oneof` has another field on one of the paths that a route sets.
/// Omitting or deprecating the field would break programs with a generated client.
pub(super) fn exclusion(field: &FieldDescriptor, set: &[&[FieldDescriptor]]) -> Option<String> {
    let oneof = field.containing_oneof()?;
    let other = oneof.fields().find(|one| one != field && !paths_below(set, one).is_empty())?;
    let name = other.json_name();
    Some(format!("Must not be sent, because this route sets `{name}` of the same `oneof`."))
}

pub(super) fn nullable(schema: Value) -> Value {
    let allows_null = schema == json!({}) || schema["type"] == "null";
    if allows_null { schema } else { any_of(vec![schema, json!({ "type": "null" })]) }
}

fn applies(requirement: Requirement, usage: Use) -> bool {
    requirement == Requirement::Always || usage != Use::Partial
}

/// The scalar of a message such as `StringValue`.
fn wrapped(message: &MessageDescriptor) -> Option<Kind> {
    message
        .get_field(1)
        .filter(|_| message.parent_file().name() == "google/protobuf/wrappers.proto")
        .map(|one| one.kind())
}

fn range(kind: &Kind) -> Option<Integers> {
    match kind {
        Kind::Int32 | Kind::Sint32 | Kind::Sfixed32 => Some(Integers::between(i32::MIN, i32::MAX)),
        Kind::Int64 | Kind::Sint64 | Kind::Sfixed64 => Some(Integers::between(i64::MIN, i64::MAX)),
        Kind::Uint32 | Kind::Fixed32 => Some(Integers::between(0, u32::MAX)),
        Kind::Uint64 | Kind::Fixed64 => Some(Integers::between(0, u64::MAX)),
        _ => None,
    }
}

fn key_schema(kind: &Kind, rules: &ValueRules) -> Value {
    match range(kind) {
        Some(range) => {
            json!({ "type": "string", "pattern": format!("^{}$", range.allowed_by(rules).pattern()) })
        }
        None if *kind == Kind::Bool => json!({ "type": "string", "pattern": "^(true|false)$" }),
        None => restricted(json!({ "type": "string" }), rules),
    }
}

/// The rule that `required` amounts to for a field without presence.
fn not_zero(field: &FieldDescriptor) -> Rule {
    let (group, name, argument) = match field.kind() {
        _ if field.is_map() => (RuleGroup::Map, "min_pairs", Literal::Integer(1)),
        _ if field.is_list() => (RuleGroup::Repeated, "min_items", Literal::Integer(1)),
        Kind::String | Kind::Bytes => {
            (RuleGroup::Scalar(Scalar::String), "min_len", Literal::Integer(1))
        }
        Kind::Bool => (RuleGroup::Scalar(Scalar::Bool), "const", Literal::Bool(true)),
        _ => {
            (RuleGroup::Scalar(Scalar::Double), "not_in", Literal::List(vec![Literal::Integer(0)]))
        }
    };
    Rule { group, name, arguments: vec![argument] }
}
