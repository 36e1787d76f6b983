//! One of the two versions, indexed for the comparison.

use std::collections::{BTreeMap, BTreeSet};

use counterpart_diagnostic::Span;
use counterpart_diff::verdict::{Position, Side};
use counterpart_model::rpc::{Contract, Message};
use prost_reflect::{
    DescriptorPool, EnumDescriptor, ExtensionDescriptor, FieldDescriptor, FileDescriptor, Kind,
    MessageDescriptor, ServiceDescriptor, Value,
};

use super::usage::{Uses, input_types};
use crate::Model;
use crate::compile::is_own;
use crate::lower::value_kind;
use crate::options::option_value;
use crate::place::FilePlaces;

pub(super) struct Version<'m> {
    side: Side,
    pub(super) contract: &'m Contract,
    pub(super) pool: &'m DescriptorPool,
    /// The names of the entry files.
    pub(super) roots: &'m [String],
    pub(super) services: Vec<ServiceDescriptor>,
    /// Generated types and all that they use, by full name. Without well-known types and the
    /// entries of maps.
    pub(super) types: BTreeMap<String, Type>,
    /// Those of the entry files, and those of the compared messages.
    pub(super) extensions: Vec<ExtensionDescriptor>,
    pub(super) uses: Uses,
    /// See [`input_types`].
    pub(super) input_types: BTreeSet<String>,
    /// The generated messages by full name, with their declarations.
    pub(super) messages: BTreeMap<&'m str, &'m Message>,
    rust_paths: BTreeMap<&'m str, &'m str>,
    places: BTreeMap<String, FilePlaces<'m>>,
}

#[derive(Clone)]
pub(super) enum Type {
    Message(MessageDescriptor),
    Enum(EnumDescriptor),
}

impl<'m> Version<'m> {
    pub(super) fn new(model: &'m Model, side: Side) -> Self {
        let contract = model.contract();
        let compiled = &model.compiled;
        let pool = &compiled.pool;
        let strict = contract.strict_services.iter().map(|service| &service.name);
        let services = strict.chain(contract.services.iter().map(|service| &service.name));
        let services: Vec<_> =
            services.filter_map(|name| pool.get_service_by_name(&name.wire)).collect();
        let names = contract
            .messages
            .iter()
            .map(|one| &one.name)
            .chain(contract.enums.iter().map(|one| &one.name));
        let rust_paths: BTreeMap<&str, &str> =
            names.map(|name| (name.wire.as_str(), name.rust.as_str())).collect();

        let is_in_entry = |one: &ExtensionDescriptor| {
            compiled.roots.iter().any(|root| root == one.parent_file().name())
        };
        let is_compared = |one: &ExtensionDescriptor| {
            is_in_entry(one) || rust_paths.contains_key(one.containing_message().full_name())
        };
        let extensions: Vec<_> = pool.all_extensions().filter(is_compared).collect();

        let mut starts: Vec<Type> =
            rust_paths.keys().filter_map(|name| Type::named(pool, name)).collect();
        let methods = services.iter().flat_map(ServiceDescriptor::methods);
        starts.extend(
            methods.flat_map(|method| [method.input(), method.output()]).map(Type::Message),
        );
        starts.extend(extensions.iter().filter_map(|extension| Type::of(extension.kind())));
        let types = closure(starts);
        Self {
            side,
            contract,
            pool,
            roots: &compiled.roots,
            uses: Uses::new(contract, &types, &extensions),
            input_types: input_types(&services),
            services,
            types,
            extensions,
            messages: contract
                .messages
                .iter()
                .map(|message| (message.name.wire.as_str(), message))
                .collect(),
            rust_paths,
            places: pool
                .files()
                .map(|file| (file.name().to_owned(), compiled.places.of(&file)))
                .collect(),
        }
    }

    pub(super) fn generates(&self, one: &Type) -> bool {
        self.rust_path(one).is_some()
    }

    pub(super) fn rust_path(&self, one: &Type) -> Option<&'m str> {
        self.rust_paths.get(one.full_name()).copied()
    }

    /// Returns true for a message of an entry file that nothing refers to. It can only be sent in
    /// an `Any`, or outside gRPC.
    pub(super) fn is_payload(&self, one: &Type) -> bool {
        let Type::Message(message) = one else { return false };
        let is_namespace = message.fields().len() == 0 && !one.children().is_empty();
        let is_in_entry = self.roots.iter().any(|root| root == message.parent_file().name());
        is_in_entry && !is_namespace && !self.uses.is_referred_to(message.full_name())
    }

    pub(super) fn has_edition(&self, file: &FileDescriptor) -> bool {
        self.places.get(file.name()).is_some_and(FilePlaces::has_edition)
    }

    pub(super) fn position(&self, file: &FileDescriptor, path: &[i32]) -> Position {
        self.position_at(
            self.places.get(file.name()).expect("every file of the pool has places").span(path),
        )
    }

    pub(super) fn position_of(&self, one: &Type) -> Position {
        self.position(&one.file(), one.path())
    }

    pub(super) fn position_at(&self, span: Span) -> Position {
        Position { side: self.side, span }
    }

    /// The first field with a validation rule that the model does not have.
    pub(super) fn first_foreign_rule(&self) -> Option<Position> {
        let has_foreign_rule = |field: &FieldDescriptor| {
            let options = field.options();
            let rules = option_value(&options, "buf.validate.field").and_then(Value::as_message);
            let mut groups = rules
                .into_iter()
                .flat_map(|rules| rules.fields().filter_map(|(_, one)| one.as_message()));
            option_value(&options, "validate.rules").is_some()
                || groups.any(|one| one.extensions().next().is_some())
        };
        let mut messages =
            self.messages.keys().filter_map(|name| self.pool.get_message_by_name(name));
        let field = messages.find_map(|message| message.fields().find(has_foreign_rule))?;
        Some(self.position(&field.parent_file(), field.path()))
    }
}

/// These types and all that their fields use.
fn closure(mut waiting: Vec<Type>) -> BTreeMap<String, Type> {
    let mut types = BTreeMap::new();
    while let Some(one) = waiting.pop() {
        if is_own(one.file().name()) && !types.contains_key(one.full_name()) {
            waiting.extend(one.field_types());
            types.insert(one.full_name().to_owned(), one);
        }
    }
    types
}

impl Type {
    pub(super) fn of(kind: Kind) -> Option<Self> {
        match kind {
            Kind::Message(message) => Some(Self::Message(message)),
            Kind::Enum(enumeration) => Some(Self::Enum(enumeration)),
            _ => None,
        }
    }

    pub(super) fn named(pool: &DescriptorPool, name: &str) -> Option<Self> {
        pool.get_message_by_name(name)
            .map(Self::Message)
            .or_else(|| pool.get_enum_by_name(name).map(Self::Enum))
    }

    pub(super) fn noun(&self) -> &'static str {
        match self {
            Self::Message(_) => "message",
            Self::Enum(_) => "enum",
        }
    }

    pub(super) fn full_name(&self) -> &str {
        match self {
            Self::Message(message) => message.full_name(),
            Self::Enum(enumeration) => enumeration.full_name(),
        }
    }

    pub(super) fn name(&self) -> &str {
        self.full_name().rsplit('.').next().unwrap_or_default()
    }

    pub(super) fn file(&self) -> FileDescriptor {
        match self {
            Self::Message(message) => message.parent_file(),
            Self::Enum(enumeration) => enumeration.parent_file(),
        }
    }

    fn path(&self) -> &[i32] {
        match self {
            Self::Message(message) => message.path(),
            Self::Enum(enumeration) => enumeration.path(),
        }
    }

    pub(super) fn parent(&self) -> Option<Self> {
        let parent = match self {
            Self::Message(message) => message.parent_message(),
            Self::Enum(enumeration) => enumeration.parent_message(),
        };
        parent.map(Self::Message)
    }

    /// The types that are defined inside, without the entries of maps.
    pub(super) fn children(&self) -> Vec<Self> {
        let Self::Message(message) = self else { return Vec::new() };
        let messages =
            message.child_messages().filter(|child| !child.is_map_entry()).map(Self::Message);
        messages.chain(message.child_enums().map(Self::Enum)).collect()
    }

    pub(super) fn field_types(&self) -> Vec<Self> {
        let Self::Message(message) = self else { return Vec::new() };
        message.fields().filter_map(|field| Self::of(value_kind(&field))).collect()
    }
}
