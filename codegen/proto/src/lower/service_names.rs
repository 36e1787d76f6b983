//! Rust names of services. Each has a module next to those that all services share.

use std::collections::{BTreeMap, BTreeSet};

use heck::{ToSnakeCase, ToUpperCamelCase};
use prost_reflect::ServiceDescriptor;

use super::selection::Entries;
use crate::name;

/// Modules and crates that the root of generated code names, and the names of its files. Cargo
/// builds `src/bin` as programs.
const SHARED_MODULES: &[&str] = &[
    "bin",
    "core",
    "counterpart",
    "counterpart_grpc",
    "descriptors",
    "grpc",
    "lib",
    "mod",
    "problem",
    "prost",
    "prost_types",
    "redacted",
    "std",
    "tonic",
    "transport",
    "types",
    "validation",
    "version",
];

/// Those of [`SHARED_MODULES`] that a contract with only strict services can have.
const COMPACT_MODULES: &[&str] = &[
    "bin",
    "descriptors",
    "lib",
    "mod",
    "redacted",
    "transport",
    "types",
    "validation",
    "version",
];

/// Names that the modules with a service's trait use for other items: ours, and those that tonic
/// generates.
const TAKEN_TRAITS: &[&str] = &[
    "Arc",
    "B",
    "Body",
    "Box",
    "BoxFuture",
    "Call",
    "Clone",
    "CompressionEncoding",
    "Context",
    "Current",
    "Default",
    "EnabledCompressionEncodings",
    "F",
    "Future",
    "Inbound",
    "InterceptedService",
    "Into",
    "Option",
    "Poll",
    "Request",
    "Response",
    "Result",
    "S",
    "Self",
    "Send",
    "Service",
    "Status",
    "StdError",
    "Sync",
    "T",
];

pub(super) struct ServiceName {
    pub(super) module: String,
    pub(super) r#trait: String,
}

/// The names of all services, by their full name. A service is named after its package too if
/// another one has its name.
pub(super) fn service_names(entries: &Entries) -> BTreeMap<String, ServiceName> {
    let mut services: Vec<&ServiceDescriptor> =
        entries.strict.iter().chain(&entries.standard).collect();
    // The order of the input files must not decide names.
    services.sort_by_key(|service| service.full_name());
    let shared = match (entries.has_only_strict_services(), services.len()) {
        (true, 1) => &[],
        (true, _) => COMPACT_MODULES,
        (false, _) => SHARED_MODULES,
    };
    let mut modules: BTreeSet<String> = shared.iter().map(|module| (*module).to_owned()).collect();
    let mut traits: BTreeSet<String> = TAKEN_TRAITS.iter().map(|name| (*name).to_owned()).collect();
    let mut names = BTreeMap::new();
    for service in &services {
        let is_namesake = |other: &&&ServiceDescriptor| {
            other.name().to_snake_case() == service.name().to_snake_case()
        };
        let is_shared = services.iter().filter(is_namesake).count() > 1;
        let base = if is_shared { service.full_name() } else { service.name() };
        let module = name::snake(&take_free(&mut modules, base.to_snake_case(), "_service"));
        if entries.standard.contains(service) && is_version(&base.to_upper_camel_case()) {
            traits.insert(base.to_upper_camel_case());
        }
        let r#trait = name::pascal(&take_free(&mut traits, base.to_upper_camel_case(), "Service"));
        names.insert(service.full_name().to_owned(), ServiceName { module, r#trait });
    }
    names
}

/// The module `version` has the trait of a standard service, and a type such as `V1` for each
/// published version.
fn is_version(name: &str) -> bool {
    name.strip_prefix('V')
        .is_some_and(|rest| rest.starts_with(|first: char| first.is_ascii_digit()))
}

fn take_free(taken: &mut BTreeSet<String>, mut name: String, suffix: &str) -> String {
    while !taken.insert(name.clone()) {
        name.push_str(suffix);
    }
    name
}
