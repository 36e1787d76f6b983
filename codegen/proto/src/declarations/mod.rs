//! Declarations: what a TOML file next to the protos adds to them, so that the protos stay
//! unchanged.
//!
//! ```toml
//! version = "1.0.0"
//!
//! [errors]
//! LeaseNotFound = { status = "NOT_FOUND" }
//!
//! [methods."etcdserverpb.KV/Put"]
//! errors = ["LeaseNotFound"]
//!
//! [fields]
//! "etcdserverpb.AuthenticateRequest.password" = { secret = true }
//! ```
//!
//! All files of a contract share their errors. Every name is checked, since a typo would silently
//! declare nothing.

mod errors;
mod file;

use std::collections::{BTreeMap, BTreeSet};

use counterpart_diagnostic::{Diagnostic, Diagnostics, Severity, Span, codes, nearest_name};
use prost_reflect::{
    DescriptorPool, FieldDescriptor, MessageDescriptor, MethodDescriptor, ServiceDescriptor,
};

pub(crate) use self::errors::{Detail, ErrorDefinition};
pub(crate) use self::file::stored;
use self::file::{FieldEntry, MethodEntry, Parsed, Text, ValidationEntry};
use crate::compile::Compiled;

#[derive(Default)]
pub(crate) struct Declarations {
    pub(crate) version: Option<DeclaredVersion>,
    pub(crate) errors: BTreeMap<String, ErrorDefinition>,
    /// Names of errors, by the full name of a service or by `service/method`.
    lists: BTreeMap<String, BTreeSet<String>>,
    /// The methods whose handlers validate their requests, as `service/method`.
    validating_handlers: BTreeSet<String>,
    /// By the full name of the field.
    fields: BTreeMap<String, FieldEntry>,
}

pub(crate) struct DeclaredVersion {
    pub(crate) text: String,
    pub(crate) span: Span,
}

impl Declarations {
    /// `services` are those for which errors can be declared.
    pub(crate) fn read(
        compiled: &Compiled,
        services: &[ServiceDescriptor],
        diagnostics: &mut Diagnostics,
    ) -> Self {
        let parsed = compiled.declarations.iter().map(Parsed::new);
        let files: Vec<Parsed> =
            parsed.filter_map(|file| file.map_err(|error| diagnostics.push(*error)).ok()).collect();
        let mut declarations = Self::default();
        // The other files can refer to errors of one that cannot be read.
        if files.len() < compiled.declarations.len() {
            return declarations;
        }
        for file in &files {
            declarations.add_version(file, diagnostics);
            declarations.add_errors(file, &compiled.pool, diagnostics);
            declarations.add_fields(file, &compiled.pool, diagnostics);
        }
        let service_names: Vec<String> =
            services.iter().map(|service| service.full_name().to_owned()).collect();
        let methods: Vec<MethodDescriptor> =
            services.iter().flat_map(ServiceDescriptor::methods).collect();
        let method_names: Vec<String> = methods.iter().map(method_key).collect();
        for file in &files {
            for (key, list) in &file.content.services {
                require_standard("service", file, key, &service_names, diagnostics);
                declarations.add_list(file, key, &list.errors, diagnostics);
            }
            for (key, entry) in &file.content.methods {
                require_standard("method", file, key, &method_names, diagnostics);
                declarations.add_method(file, key, entry, diagnostics);
            }
        }
        // Misspelled statuses and details would make errors look alike.
        if !diagnostics.has_errors() {
            declarations.check_distinct(&methods, diagnostics);
        }
        declarations
    }

    /// The errors of a method and of its service, sorted. `None` if neither lists any.
    pub(crate) fn errors_of(&self, method: &MethodDescriptor) -> Option<BTreeSet<&str>> {
        let lists = [
            self.lists.get(method.parent_service().full_name()),
            self.lists.get(&method_key(method)),
        ];
        let names = || lists.into_iter().flatten().flatten().map(String::as_str).collect();
        lists.iter().any(Option::is_some).then(names)
    }

    pub(crate) fn is_validated_by_handler(&self, method: &MethodDescriptor) -> bool {
        self.validating_handlers.contains(&method_key(method))
    }

    /// The messages of the protos that errors carry.
    pub(crate) fn detail_messages(&self) -> Vec<MessageDescriptor> {
        let message = |error: &ErrorDefinition| match error.identity.detail.as_ref()? {
            Detail::Message(message) => Some(message.clone()),
            Detail::Standard(_) => None,
        };
        self.errors.values().filter_map(message).collect()
    }

    pub(crate) fn field(&self, full_name: &str) -> FieldEntry {
        self.fields.get(full_name).copied().unwrap_or_default()
    }

    fn add_version(&mut self, file: &Parsed, diagnostics: &mut Diagnostics) {
        let Some(version) = &file.content.version else { return };
        let text = version.get_ref().clone();
        let span = file.span(version);
        match &self.version {
            Some(first) if first.text != text => diagnostics.push(
                Diagnostic::error(
                    codes::proto::DECLARATIONS,
                    "the contract declares two different versions",
                )
                .at(span, "declared here")
                .at(first.span, "also declared here")
                .help("set `version` in only one file"),
            ),
            Some(_) => {}
            None => self.version = Some(DeclaredVersion { text, span }),
        }
    }

    fn add_errors(&mut self, file: &Parsed, pool: &DescriptorPool, diagnostics: &mut Diagnostics) {
        for name in file.content.errors.keys() {
            let definition = ErrorDefinition::resolve(file, name, pool, diagnostics);
            match self.errors.get(name.get_ref()) {
                Some(first) if first.identity != definition.identity => diagnostics.push(
                    Diagnostic::error(
                        codes::proto::DECLARATIONS,
                        format!("error `{name}` has two conflicting definitions"),
                    )
                    .at(definition.span, "declared here")
                    .at(first.span, "also declared here")
                    .help(
                        "errors are shared across a contract's files; rename or remove one \
                         definition",
                    ),
                ),
                Some(_) => {}
                None => drop(self.errors.insert(name.get_ref().clone(), definition)),
            }
        }
    }

    fn add_fields(&mut self, file: &Parsed, pool: &DescriptorPool, diagnostics: &mut Diagnostics) {
        for (name, entry) in &file.content.fields {
            let (message, field) = name.get_ref().rsplit_once('.').unwrap_or_default();
            if pool
                .get_message_by_name(message)
                .and_then(|message| message.get_field_by_name(field))
                .is_none()
            {
                let fields: Vec<_> =
                    pool.all_messages().flat_map(|one| one.fields().collect::<Vec<_>>()).collect();
                let mut diagnostic =
                    undefined("field", file, name, fields.iter().map(FieldDescriptor::full_name));
                if file.is_imported {
                    // The field can be in a file of the other contract that this one does not
                    // import.
                    diagnostic.severity = Severity::Warning;
                }
                diagnostics.push(diagnostic);
            }
            let merged = self.fields.entry(name.get_ref().clone()).or_default();
            merged.secret |= entry.secret;
            merged.required |= entry.required;
        }
    }

    fn add_method(
        &mut self,
        file: &Parsed,
        key: &Text,
        entry: &MethodEntry,
        diagnostics: &mut Diagnostics,
    ) {
        if let Some(errors) = &entry.errors {
            self.add_list(file, key, errors, diagnostics);
        } else if entry.validation.is_none() {
            diagnostics.push(
                Diagnostic::error(codes::proto::DECLARATIONS, "missing field `errors`")
                    .at(file.span(key), "nothing is declared for this method")
                    .help("add `errors` or `validation`"),
            );
        }
        if entry.validation == Some(ValidationEntry::Handler) {
            self.validating_handlers.insert(key.get_ref().clone());
        }
    }

    fn add_list(
        &mut self,
        file: &Parsed,
        key: &Text,
        errors: &[Text],
        diagnostics: &mut Diagnostics,
    ) {
        errors.iter().for_each(|name| self.require_error(file, name, diagnostics));
        let names = errors.iter().map(|name| name.get_ref().clone());
        self.lists.entry(key.get_ref().clone()).or_default().extend(names);
    }

    fn require_error(&mut self, file: &Parsed, name: &Text, diagnostics: &mut Diagnostics) {
        if self.errors.contains_key(name.get_ref()) {
            return;
        }
        if let Some(plain) = ErrorDefinition::of_status(name.get_ref(), file.span(name)) {
            self.errors.insert(name.get_ref().clone(), plain);
            return;
        }
        let statuses = counterpart_model::rpc::StatusCode::ALL.map(|status| status.rust);
        let diagnostic = undefined(
            "declared error",
            file,
            name,
            self.errors.keys().map(String::as_str).chain(statuses),
        );
        diagnostics.push(
            diagnostic
                .note("errors are defined in `[errors]`, or named after a status: `NotFound`"),
        );
    }

    /// Reports each pair of errors once that a client of some method could not tell apart.
    fn check_distinct(&self, methods: &[MethodDescriptor], diagnostics: &mut Diagnostics) {
        let mut reported = BTreeSet::new();
        for method in methods {
            let service = method.parent_service();
            let names = self.errors_of(method).unwrap_or_default();
            let errors: Vec<_> =
                names.into_iter().filter_map(|name| self.errors.get_key_value(name)).collect();
            for (index, (name, error)) in errors.iter().enumerate() {
                let mut earlier = errors.iter().take(index);
                let twin = earlier.find(|(_, other)| {
                    other.identity.is_sent_like(&error.identity, service.full_name())
                });
                let Some((twin_name, twin)) =
                    twin.filter(|(twin, _)| reported.insert([*twin, *name]))
                else {
                    continue;
                };
                let message = format!(
                    "callers of `{}` cannot tell `{name}` from `{twin_name}`",
                    method_key(method)
                );
                diagnostics.push(
                    Diagnostic::error(codes::proto::ALIKE_ERRORS, message)
                        .at(error.span, "this error")
                        .at(twin.span, "is identical to this error on the wire")
                        .help("give one of them a `reason`, a `detail` or a `message`"),
                );
            }
        }
    }
}

/// Reports a key of the table `services` or `methods` that is not among the `known` ones.
fn require_standard(
    kind: &str,
    file: &Parsed,
    key: &Text,
    known: &[String],
    diagnostics: &mut Diagnostics,
) {
    if !known.contains(key.get_ref()) {
        diagnostics.push(undefined(kind, file, key, known.iter().map(String::as_str)).note(
            "errors can only be declared for services in the input files that don't use the \
             `counterpart.v1.service` option",
        ));
    }
}

pub(crate) fn method_key(method: &MethodDescriptor) -> String {
    format!("{}/{}", method.parent_service().full_name(), method.name())
}

fn undefined<'k>(
    kind: &str,
    file: &Parsed,
    name: &Text,
    known: impl IntoIterator<Item = &'k str>,
) -> Diagnostic {
    let written = name.get_ref();
    let diagnostic =
        Diagnostic::error(codes::proto::UNDEFINED_NAME, format!("`{written}` is not a {kind}"));
    let diagnostic = diagnostic.at(file.span(name), "not found");
    let known: Vec<&str> = known.into_iter().collect();
    // The most common mistake is a name without its package.
    let lacks_prefix =
        |full: &&str| full.strip_suffix(written).is_some_and(|prefix| prefix.ends_with(['.', '/']));
    match known
        .iter()
        .copied()
        .find(lacks_prefix)
        .or_else(|| nearest_name(written, known.iter().copied()))
    {
        Some(nearest) => diagnostic.help(format!("did you mean `{nearest}`?")),
        None => diagnostic,
    }
}
