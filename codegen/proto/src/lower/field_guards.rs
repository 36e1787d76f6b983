//! Finds the fields that servers clear or refuse: `INPUT_ONLY` fields in responses, `OUTPUT_ONLY`
//! fields in create requests, and unknown enum numbers.

use std::collections::{BTreeMap, BTreeSet};

use counterpart_model::rpc::{
    ClosedEnum, FieldGuards, Filter, FilterAction, MethodGuards, Validation,
};
use heck::ToSnakeCase;
use prost::Message as _;
use prost_reflect::{DynamicMessage, FieldDescriptor, MessageDescriptor, MethodDescriptor, Value};

use super::selection::Entries;
use super::{Lowering, is_input_only, is_output_only};

const ANY: &str = "google.protobuf.Any";

/// Messages by their full names.
type Messages = BTreeMap<String, MessageDescriptor>;

pub(super) fn lower(lowering: &Lowering<'_>, entries: &Entries) -> FieldGuards {
    let methods: Vec<_> = entries.methods().collect();

    // REST also needs the marks, for the update masks that it infers.
    let patches = lowering.rest.bindings.iter().filter(|binding| binding.http_method == "PATCH");
    let creates = methods.iter().filter(|method| is_create(method.name()));
    let writes = creates.chain(patches.map(|binding| &binding.method));
    let mut guards = FieldGuards {
        input_only: input_only_filter(lowering),
        output_only: filter(&reachable(writes.map(MethodDescriptor::input)), is_output_only, &[]),
        methods: BTreeMap::new(),
    };

    let relayed = relayed_messages(lowering);
    for method in &methods {
        let request = method.input();
        let mut own = MethodGuards {
            response: name_if_filtered(&guards.input_only, &method.output()),
            ..MethodGuards::default()
        };
        if is_create(method.name()) {
            own.request = name_if_filtered(&guards.output_only, &request);
            own.kept = bound_output_fields(lowering, method);
        }
        if lowering.validation(method) == Validation::Server
            && !relayed.contains(request.full_name())
        {
            own.enums = request.fields().filter_map(|field| closed_enum(&field)).collect();
        }
        if own != MethodGuards::default() {
            let service = method.parent_service().full_name().to_owned();
            guards.methods.insert((service, method.name().to_owned()), own);
        }
    }
    guards
}

/// Returns true for the methods of AIP-133 and AIP-233. A `CreateOrUpdate` could erase stored
/// values.
fn is_create(method: &str) -> bool {
    let name = method.to_snake_case();
    let mut words = name.strip_prefix("batch_").unwrap_or(&name).split('_');
    words.next() == Some("create") && words.next() != Some("or")
}

/// Covers every message, since any of them can be an error detail or the value of an `Any`.
fn input_only_filter(lowering: &Lowering<'_>) -> Filter {
    let messages = reachable(lowering.compiled.pool.all_messages());
    if !messages.values().any(|message| message.fields().any(|field| is_input_only(&field))) {
        return Filter::new();
    }

    let mut filter = filter(&messages, is_input_only, &[ANY]);
    filter.insert((ANY.to_owned(), 2), FilterAction::Unpack);
    // Servers send this message whether or not a proto imports it.
    filter.insert(("google.rpc.Status".to_owned(), 3), FilterAction::Enter(ANY.to_owned()));
    filter
}

/// Clears the marked fields, and enters the fields that lead to one, or to an `opaque` message.
fn filter(messages: &Messages, is_marked: fn(&FieldDescriptor) -> bool, opaque: &[&str]) -> Filter {
    let mut filter = Filter::new();
    let mut holders: BTreeMap<String, Vec<FieldDescriptor>> = BTreeMap::new();
    for field in messages.values().flat_map(MessageDescriptor::fields) {
        if is_marked(&field) {
            filter.insert(key(&field), clearing(&field));
        } else if let Some(inner) = field.kind().as_message() {
            holders.entry(inner.full_name().to_owned()).or_default().push(field);
        }
    }

    let marked = filter.keys().map(|(message, _)| message.as_str());
    let mut waiting: Vec<String> = marked.chain(opaque.iter().copied()).map(Into::into).collect();
    while let Some(inner) = waiting.pop() {
        for field in holders.remove(&inner).unwrap_or_default() {
            filter.insert(key(&field), FilterAction::Enter(inner.clone()));
            waiting.push(field.parent_message().full_name().to_owned());
        }
    }
    filter
}

fn clearing(field: &FieldDescriptor) -> FilterAction {
    if !field.is_required() {
        return FilterAction::Clear;
    }
    let mut holder = DynamicMessage::new(field.parent_message().clone());
    holder.set_field(field, complete_default(field, &mut Vec::new()));
    FilterAction::Reset(holder.encode_to_vec())
}

/// Returns a field's default, in which all `required` fields are set. `outer` ends a cycle of them.
fn complete_default(field: &FieldDescriptor, outer: &mut Vec<FieldDescriptor>) -> Value {
    let mut value = Value::default_value_for_field(field);
    if let Some(message) = value.as_message_mut().filter(|_| !outer.contains(field)) {
        outer.push(field.clone());
        let descriptor = prost_reflect::ReflectMessage::descriptor(message);
        for inner in descriptor.fields().filter(FieldDescriptor::is_required) {
            message.set_field(&inner, complete_default(&inner, outer));
        }
        outer.pop();
    }
    value
}

fn name_if_filtered(filter: &Filter, message: &MessageDescriptor) -> Option<String> {
    let is_filtered = message.fields().any(|field| filter.contains_key(&key(&field)));
    is_filtered.then(|| message.full_name().to_owned())
}

/// Returns the `OUTPUT_ONLY` fields that a path variable of the method's routes sets.
fn bound_output_fields(lowering: &Lowering<'_>, method: &MethodDescriptor) -> BTreeSet<Vec<u32>> {
    let bindings = lowering.rest.bindings.iter().filter(|binding| binding.method == *method);
    let marked = bindings.flat_map(|binding| &binding.path_fields).filter_map(|path| {
        let last = path.iter().position(is_output_only)?;
        Some(path.iter().take(last + 1).map(FieldDescriptor::number).collect())
    });
    marked.collect()
}

/// Returns the messages that are streamed to a server, or occur in a response. They carry data that
/// a newer peer has produced, which must not be refused during a rolling upgrade.
fn relayed_messages(lowering: &Lowering<'_>) -> BTreeSet<String> {
    let services: Vec<_> = lowering.compiled.pool.services().collect();
    let methods = || services.iter().flat_map(prost_reflect::ServiceDescriptor::methods);
    let responses = methods().map(|method| method.output());
    let streams = methods().filter(MethodDescriptor::is_client_streaming);
    let streamed = streams.map(|method| method.input().full_name().to_owned());
    reachable(responses).into_keys().chain(streamed).collect()
}

fn closed_enum(field: &FieldDescriptor) -> Option<ClosedEnum> {
    let kind = field.kind();
    // A server ignores what a request has in an `OUTPUT_ONLY` field.
    let enumeration = kind.as_enum().filter(|_| !is_output_only(field))?;
    let values: BTreeSet<_> = enumeration.values().map(|value| value.number()).collect();
    let name = field.name().to_owned();
    Some(ClosedEnum { number: field.number(), name, values: values.into_iter().collect() })
}

/// Returns these messages and all that they can contain, including map entries.
pub(super) fn reachable(roots: impl Iterator<Item = MessageDescriptor>) -> Messages {
    let mut waiting: Vec<_> = roots.collect();
    let mut found = Messages::new();
    while let Some(message) = waiting.pop() {
        if found.insert(message.full_name().to_owned(), message.clone()).is_none() {
            waiting.extend(message.fields().filter_map(|field| field.kind().as_message().cloned()));
        }
    }
    found
}

fn key(field: &FieldDescriptor) -> (String, u32) {
    (field.parent_message().full_name().to_owned(), field.number())
}
