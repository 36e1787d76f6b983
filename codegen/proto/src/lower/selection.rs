//! Decides which services and types are generated.
//!
//! Entry files contribute everything. Imported files contribute only the types that are used,
//! because most imports define options, which no program needs.

use std::collections::BTreeSet;

use prost_reflect::{
    EnumDescriptor, FileDescriptor, Kind, MessageDescriptor, MethodDescriptor, ServiceDescriptor,
    Syntax,
};

use super::paths::is_foreign;
use crate::compile::{Compiled, is_own};
use crate::options::ServiceOption;

/// The files that are generated as a whole, and their services.
pub(super) struct Entries {
    pub(super) files: Vec<FileDescriptor>,
    /// Services with the option `counterpart.v1.service`.
    pub(super) strict: Vec<ServiceDescriptor>,
    pub(super) standard: Vec<ServiceDescriptor>,
}

impl Entries {
    pub(super) fn new(compiled: &Compiled) -> Self {
        let is_root = |file: &FileDescriptor| compiled.roots.iter().any(|root| root == file.name());
        let is_strict = |service: &ServiceDescriptor| ServiceOption::of(service).is_some();
        let own: Vec<FileDescriptor> =
            compiled.pool.files().filter(|file| is_own(file.name())).collect();
        let services_of_roots =
            own.iter().filter(|file| is_root(file)).flat_map(FileDescriptor::services);
        let standard: Vec<_> = services_of_roots.filter(|service| !is_strict(service)).collect();
        // A contract that only has strict services also gets the types of its own imports.
        let has_whole_imports = standard.is_empty()
            && own.iter().flat_map(FileDescriptor::services).any(|one| is_strict(&one));
        let is_entry = |file: &FileDescriptor| {
            is_root(file) || (has_whole_imports && file.syntax() == Syntax::Proto3)
        };
        let files: Vec<FileDescriptor> = own.into_iter().filter(is_entry).collect();
        let strict = files.iter().flat_map(FileDescriptor::services).filter(is_strict).collect();
        Self { files, strict, standard }
    }

    /// The methods of all services, starting with the strict services.
    pub(super) fn methods(&self) -> impl Iterator<Item = MethodDescriptor> {
        self.strict.iter().chain(&self.standard).flat_map(ServiceDescriptor::methods)
    }

    /// Whether the contract has the layout of those that were written for Counterpart: no folder
    /// for a single service, and no module for a single package.
    pub(super) fn has_only_strict_services(&self) -> bool {
        self.standard.is_empty() && !self.strict.is_empty()
    }
}

/// The outermost messages and enums that are generated, in the order of their files. prost
/// generates what is nested in them.
pub(super) struct Selected {
    pub(super) messages: Vec<MessageDescriptor>,
    pub(super) enums: Vec<EnumDescriptor>,
}

impl Selected {
    /// `details` are the messages that declared errors carry.
    pub(super) fn new(
        compiled: &Compiled,
        entries: &Entries,
        details: Vec<MessageDescriptor>,
    ) -> Self {
        let mut waiting: Vec<Kind> = details.into_iter().map(Kind::Message).collect();
        for file in &entries.files {
            waiting.extend(file.messages().map(Kind::Message).chain(file.enums().map(Kind::Enum)));
        }
        for method in entries.methods() {
            waiting.extend([method.input(), method.output()].map(Kind::Message));
        }
        let used = used_types(compiled, waiting);
        let files: Vec<FileDescriptor> = compiled.pool.files().collect();
        let messages = files
            .iter()
            .flat_map(FileDescriptor::messages)
            .filter(|one| used.contains(one.full_name()));
        let enums = files
            .iter()
            .flat_map(FileDescriptor::enums)
            .filter(|one| used.contains(one.full_name()));
        Self { messages: messages.collect(), enums: enums.collect() }
    }

    pub(super) fn files(&self) -> impl Iterator<Item = FileDescriptor> {
        let of_enums = self.enums.iter().map(EnumDescriptor::parent_file);
        self.messages.iter().map(MessageDescriptor::parent_file).chain(of_enums)
    }
}

/// The full names of these types, and of all that they refer to, contain or are nested in.
fn used_types(compiled: &Compiled, mut waiting: Vec<Kind>) -> BTreeSet<String> {
    let mut used = BTreeSet::new();
    let mut is_new =
        |name: &str| !is_foreign(&compiled.extern_packages, name) && used.insert(name.to_owned());
    while let Some(kind) = waiting.pop() {
        if let Some(message) = kind.as_message().filter(|message| is_new(message.full_name())) {
            waiting.extend(message.parent_message().map(Kind::Message));
            waiting.extend(message.child_messages().map(Kind::Message));
            waiting.extend(message.fields().map(|field| field.kind()));
        } else if let Some(enumeration) =
            kind.as_enum().filter(|enumeration| is_new(enumeration.full_name()))
        {
            waiting.extend(enumeration.parent_message().map(Kind::Message));
        }
    }
    used
}
