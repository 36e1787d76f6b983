//! Contracts in protocol buffers: services, messages, and the error codes of each method.

mod field_guards;
mod message;
mod prost;
mod rules;
mod service;
mod strict;

pub use field_guards::{ClosedEnum, FieldGuards, Filter, FilterAction, MethodGuards};
pub use message::{
    Cardinality, Enum, EnumValue, Field, FieldKind, Message, Oneof, Scalar, TypeName,
};
pub use prost::{PathSetting, ProstSettings, path_matches, primitive_type};
pub use rules::{
    ExclusiveFields, Expression, ExpressionOrigin, FieldRules, Literal, MessageRules, Nested,
    Requirement, Rule, RuleGroup, Rules, Validation, ValueRules,
};
pub use service::{
    DeclaredError, HttpBinding, Idempotency, Input, Method, Output, Service, StatusCode,
};
pub use strict::{
    Code, Detail, Effect, EventVariant, Events, Head, OutcomeNumbers, Problems, RetryRule,
    StrictMethod, StrictService,
};

use counterpart_diagnostic::Span;

use crate::{ContractName, Version};

/// The services of a contract, with all types that it declares.
#[derive(Debug, Clone, PartialEq)]
pub struct Contract {
    pub name: ContractName,
    pub version: Version,
    /// The place where the files next to the protos declare the version, if they do.
    pub version_span: Option<Span>,
    /// Paths of the `.proto` files, imported ones first.
    pub documents: Vec<String>,
    pub packages: Vec<Package>,
    pub extern_packages: Vec<ExternPackage>,
    /// All messages and enums of the files that come from other crates, including the well-known
    /// ones.
    pub extern_types: Vec<TypeName>,
    pub prost: ProstSettings,
    /// The ordinary services. Their errors are standard statuses.
    pub services: Vec<Service>,
    /// The services with the `counterpart.v1.service` option.
    pub strict_services: Vec<StrictService>,
    /// The errors that the methods of ordinary services can list, sorted by name.
    pub errors: Vec<DeclaredError>,
    /// The contract's own messages, outer ones before nested ones.
    pub messages: Vec<Message>,
    /// The contract's own enumerations.
    pub enums: Vec<Enum>,
    pub rules: Rules,
    pub field_guards: FieldGuards,
}

/// A package with types.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Package {
    pub name: String,
    /// Its path of modules. Empty if there is only one package.
    pub modules: Vec<String>,
}

/// A package whose types, and those of the packages below it, are in another crate. It can also be
/// a single type.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ExternPackage {
    /// `google.type`
    pub name: String,
    /// The absolute path of the module or the type: `::google_types::r#type`.
    pub module: String,
}

impl Contract {
    /// Number of methods in all services.
    pub fn method_count(&self) -> usize {
        let standard = self.services.iter().map(|service| service.methods.len());
        self.strict_services.iter().map(|service| service.methods.len()).chain(standard).sum()
    }

    /// Whether a message is validated.
    pub fn has_rules(&self, full_name: &str) -> bool {
        self.rules.messages.contains_key(full_name)
    }

    /// Finds one of the contract's own messages by its full name.
    pub fn message(&self, full_name: &str) -> Option<&Message> {
        self.messages.iter().find(|message| message.name.wire == full_name)
    }

    /// Finds one of the contract's own enumerations by its full name.
    pub fn enumeration(&self, full_name: &str) -> Option<&Enum> {
        self.enums.iter().find(|enumeration| enumeration.name.wire == full_name)
    }
}
