//! Converts descriptors to the model.

mod bindings;
mod clashes;
mod cycles;
mod detail;
mod events;
mod field_guards;
mod ignored;
mod imported_services;
mod method;
mod paths;
mod rules;
mod scope;
mod selection;
mod service;
mod service_names;
mod spelling;
mod standard;
mod types;

use std::collections::{BTreeMap, HashMap};

use counterpart_diagnostic::{Diagnostic, Diagnostics, codes};
use counterpart_model::rpc::{Contract, HttpBinding, TypeName, Validation};
use counterpart_model::{ContractName, Version};
use heck::{ToSnakeCase, ToUpperCamelCase};
use prost_reflect::{
    EnumDescriptor, FileDescriptor, MessageDescriptor, MethodDescriptor, ServiceDescriptor,
};

use self::cycles::Cycles;
use self::paths::Paths;
pub(crate) use self::rules::{is_input_only, is_output_only};
use self::selection::{Entries, Selected};
use self::service_names::{ServiceName, service_names};
pub(crate) use self::types::{is_message, value_kind};
use crate::Request;
use crate::compile::Compiled;
use crate::declarations::Declarations;
use crate::documents::CelRules;
use crate::options::MethodOption;
use crate::place::FilePlaces;

/// Data that all parts of lowering use.
struct Lowering<'a> {
    compiled: &'a Compiled,
    declarations: Declarations,
    files: BTreeMap<String, FilePlaces<'a>>,
    paths: Paths<'a>,
    cycles: Cycles,
    service_names: BTreeMap<String, ServiceName>,
    rest: crate::http::Served,
    bindings: HashMap<String, Vec<HttpBinding>>,
    cel: CelRules,
}

/// Lowers a contract. Invalid parts are reported and skipped.
pub(crate) fn lower(
    request: &Request<'_>,
    compiled: &Compiled,
    diagnostics: &mut Diagnostics,
) -> Contract {
    let entries = Entries::new(compiled);
    let declarations = Declarations::read(compiled, &entries.standard, diagnostics);
    let selected = Selected::new(compiled, &entries, declarations.detail_messages());
    let rest = crate::http::served(&entries.standard);
    let lowering = Lowering {
        compiled,
        declarations,
        files: compiled
            .pool
            .files()
            .map(|file| (file.name().to_owned(), compiled.places.of(&file)))
            .collect(),
        paths: Paths::new(&selected, entries.has_only_strict_services(), &compiled.extern_packages),
        cycles: Cycles::new(&compiled.pool),
        service_names: service_names(&entries),
        bindings: bindings::lower(&rest),
        rest,
        cel: request.documents.cel,
    };
    imported_services::report(&lowering, &entries, diagnostics);
    spelling::check(&lowering, &entries, &selected, diagnostics);
    let (messages, enums) = types::lower(&lowering, &selected);
    clashes::check(&messages, &enums, &lowering.paths.packages, diagnostics);
    bindings::report(&lowering, diagnostics);
    ignored::report(&lowering, &entries, &messages, diagnostics);
    let strict_services = entries
        .strict
        .iter()
        .filter_map(|one| service::lower(&lowering, one, diagnostics))
        .collect();
    let standard = entries
        .standard
        .iter()
        .map(|one| standard::lower_service(&lowering, one, diagnostics))
        .collect();
    if lowering.service_names.is_empty() && messages.is_empty() && enums.is_empty() {
        diagnostics.push(nothing_to_generate(&lowering));
    }
    let declared_version = lowering.declarations.version.as_ref();
    Contract {
        name: contract_name(request.name),
        version: version(declared_version.map_or(request.version, |declared| &declared.text)),
        version_span: declared_version.map(|declared| declared.span),
        documents: compiled.own().map(|file| file.name().to_owned()).collect(),
        extern_packages: compiled.extern_packages.clone(),
        extern_types: types::extern_types(&lowering),
        prost: request.documents.prost.clone(),
        strict_services,
        services: standard,
        errors: standard::lower_errors(&lowering),
        rules: rules::lower(&lowering, &entries, &messages, diagnostics),
        field_guards: field_guards::lower(&lowering, &entries),
        packages: lowering.paths.packages,
        messages,
        enums,
    }
}

fn nothing_to_generate(lowering: &Lowering<'_>) -> Diagnostic {
    let diagnostic = Diagnostic::error(
        codes::proto::NO_SERVICE,
        "the contract has no services, messages or enums",
    );
    let document = lowering.compiled.roots.first().and_then(|root| lowering.files.get(root));
    let diagnostic = match document {
        Some(places) => diagnostic.at(places.span(&[]), "nothing is generated from this file"),
        None => diagnostic,
    };
    diagnostic.help(
        "pass the files that define them; imported files only contribute the types that are used",
    )
}

fn contract_name(wire: &str) -> ContractName {
    ContractName {
        wire: wire.to_owned(),
        snake: wire.to_snake_case(),
        pascal: wire.to_upper_camel_case(),
    }
}

/// Version `1.4.0` becomes the type `V1_4_0`.
fn version(text: &str) -> Version {
    let letters =
        text.chars().map(|letter| if letter.is_ascii_alphanumeric() { letter } else { '_' });
    Version { text: text.to_owned(), rust: format!("V{}", letters.collect::<String>()) }
}

impl<'a> Lowering<'a> {
    fn places(&self, file: &FileDescriptor) -> &FilePlaces<'a> {
        self.files.get(file.name()).expect("the places of every document are known")
    }

    fn service_name(&self, service: &ServiceDescriptor) -> &ServiceName {
        self.service_names.get(service.full_name()).expect("every selected service has a name")
    }

    fn validation(&self, method: &MethodDescriptor) -> Validation {
        if self.declarations.is_validated_by_handler(method) {
            return Validation::Handler;
        }
        MethodOption::of(method).map_or(Validation::Server, |option| option.validation)
    }

    fn message_name(&self, message: &MessageDescriptor) -> TypeName {
        self.paths.type_name(message.package_name(), message.full_name())
    }

    fn enum_name(&self, enumeration: &EnumDescriptor) -> TypeName {
        self.paths.type_name(enumeration.package_name(), enumeration.full_name())
    }
}
