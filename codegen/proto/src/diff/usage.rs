//! The methods that send or receive a type.

use std::collections::{BTreeMap, BTreeSet};

use counterpart_model::rpc::{Contract, TypeName};
use prost_reflect::{ExtensionDescriptor, Kind, ServiceDescriptor};

use super::version::Type;
use crate::lower::is_output_only;

#[derive(Debug, Clone, Default)]
pub(super) struct Usage {
    pub(super) in_requests: bool,
    pub(super) in_responses: bool,
    /// `shop.v1.Shop/Buy`
    pub(super) methods: BTreeSet<String>,
    /// The type and the messages that contain it at any depth, each with true if a method reaches
    /// it.
    pub(super) containers: BTreeMap<String, bool>,
}

impl Usage {
    /// Both callers and implementations may write and read the data.
    pub(super) fn unknown() -> Self {
        Self { in_requests: true, in_responses: true, ..Self::default() }
    }

    pub(super) fn of_method(path: &str) -> Self {
        Self { methods: BTreeSet::from([path.to_owned()]), ..Self::unknown() }
    }
}

/// The references to types, by their full names.
#[derive(Default)]
pub(super) struct Uses {
    /// Requests, responses and details of errors.
    direct: BTreeMap<String, Usage>,
    /// The other messages that have a field of the type.
    holders: BTreeMap<String, BTreeSet<String>>,
    /// The types that a method reaches.
    reached: BTreeSet<String>,
}

impl Uses {
    pub(super) fn new(
        contract: &Contract,
        types: &BTreeMap<String, Type>,
        extensions: &[ExtensionDescriptor],
    ) -> Self {
        let mut uses = Self::default();
        for service in &contract.strict_services {
            for method in &service.methods {
                let path = format!("{}/{}", service.name.wire, method.name.wire);
                uses.add_method(
                    &path,
                    method.input.message(),
                    [method.output.message(), &service.problems.detail.message],
                );
            }
        }
        for service in &contract.services {
            for method in &service.methods {
                let errors =
                    method.errors.iter().flatten().filter_map(|index| contract.errors.get(*index));
                let responses = errors
                    .filter_map(|error| error.detail.as_ref())
                    .chain([method.output.message()]);
                uses.add_method(
                    &format!("{}/{}", service.name.wire, method.name.wire),
                    method.input.message(),
                    responses,
                );
            }
        }
        let mut inner: BTreeMap<String, Vec<Type>> =
            types.iter().map(|(name, one)| (name.clone(), one.field_types())).collect();
        for extension in extensions {
            let holder = extension.containing_message().full_name().to_owned();
            inner.entry(holder).or_default().extend(Type::of(extension.kind()));
        }
        for (holder, held) in &inner {
            for one in held.iter().filter(|one| one.full_name() != holder) {
                uses.holders.entry(one.full_name().to_owned()).or_default().insert(holder.clone());
            }
        }
        let mut waiting: Vec<&str> = uses.direct.keys().map(String::as_str).collect();
        while let Some(name) = waiting.pop() {
            if uses.reached.insert(name.to_owned()) {
                waiting.extend(inner.get(name).into_iter().flatten().map(Type::full_name));
            }
        }
        uses
    }

    fn add_method<'n>(
        &mut self,
        path: &str,
        request: &TypeName,
        responses: impl IntoIterator<Item = &'n TypeName>,
    ) {
        let usage = self.direct.entry(request.wire.clone()).or_default();
        usage.in_requests = true;
        usage.methods.insert(path.to_owned());
        for response in responses {
            let usage = self.direct.entry(response.wire.clone()).or_default();
            usage.in_responses = true;
            usage.methods.insert(path.to_owned());
        }
    }

    pub(super) fn is_referred_to(&self, name: &str) -> bool {
        self.direct.contains_key(name) || self.holders.contains_key(name)
    }

    /// A type in a message that no method reaches, such as an event, counts as being sent both
    /// ways.
    pub(super) fn of(&self, name: &str) -> Usage {
        let mut usage = Usage::default();
        let mut waiting = vec![name];
        let mut seen = BTreeSet::new();
        while let Some(name) = waiting.pop() {
            if !seen.insert(name) {
                continue;
            }
            usage.containers.insert(name.to_owned(), self.reached.contains(name));
            if let Some(direct) = self.direct.get(name) {
                usage.in_requests |= direct.in_requests;
                usage.in_responses |= direct.in_responses;
                usage.methods.extend(direct.methods.iter().cloned());
            } else if !self.reached.contains(name) {
                (usage.in_requests, usage.in_responses) = (true, true);
            }
            waiting.extend(self.holders.get(name).into_iter().flatten().map(String::as_str));
        }
        usage
    }
}

/// The full names of the messages and enums that handlers receive as input. A type that requests
/// only reach through `OUTPUT_ONLY` fields doesn't count, since handlers ignore those.
pub(super) fn input_types(services: &[ServiceDescriptor]) -> BTreeSet<String> {
    let methods = services.iter().flat_map(ServiceDescriptor::methods);
    let mut waiting: Vec<Kind> = methods.map(|method| Kind::Message(method.input())).collect();
    let mut names = BTreeSet::new();
    while let Some(kind) = waiting.pop() {
        if let Some(enumeration) = kind.as_enum() {
            names.insert(enumeration.full_name().to_owned());
        } else if let Some(message) = kind.as_message()
            && names.insert(message.full_name().to_owned())
        {
            let inputs = message.fields().filter(|field| !is_output_only(field));
            waiting.extend(inputs.map(|field| field.kind()));
        }
    }
    names
}
