//! The traits that give each message its name.

use counterpart_model::rpc::{Contract, path_matches};

use crate::print::literal::string;
use crate::print::{NO_WRAP, Sheet, template};

/// Implements `prost::Name` for every message, so that it can be packed into an `Any`, and
/// `Detail`, so that it can be attached to an error. The orphan rule prevents a generated crate's
/// users from doing that.
pub(super) fn name_impls(contract: &Contract) -> String {
    let mut sheet = Sheet::default();
    for message in &contract.messages {
        let ty = &message.name.rust;
        let wire = &message.name.wire;
        let name = string(wire.rsplit('.').next().unwrap_or_default());
        let package = string(package_of(contract, wire));
        let full_name = string(wire);
        let url = string(&format!("{}/{wire}", domain_of(contract, wire)));
        template!(
            sheet,
            "
            impl ::prost::Name for {ty} {{
                const NAME: &'static str = {name};{NO_WRAP}
                const PACKAGE: &'static str = {package};{NO_WRAP}
                fn full_name() -> ::prost::alloc::string::String {{
                    {full_name}.into(){NO_WRAP}
                }}
                fn type_url() -> ::prost::alloc::string::String {{
                    {url}.into(){NO_WRAP}
                }}
            }}
            impl ::counterpart_grpc::standard::details::Detail for {ty} {{
                const NAME: &'static str = {full_name};{NO_WRAP}
            }}
            "
        );
    }
    sheet.finish()
}

/// The longest package that begins a full name. No message can have the name of a package.
fn package_of<'c>(contract: &'c Contract, full_name: &str) -> &'c str {
    let packages = contract.packages.iter().map(|package| package.name.as_str());
    let is_above =
        |package: &&str| full_name.strip_prefix(package).is_some_and(|rest| rest.starts_with('.'));
    packages.filter(is_above).max_by_key(|package| package.len()).unwrap_or_default()
}

/// The domain of a message's type URL. As in prost, a path that matches the end of the name beats
/// one that only matches its start, and then the longer one wins.
fn domain_of<'c>(contract: &'c Contract, full_name: &str) -> &'c str {
    let domains = contract.prost.type_name_domains.iter();
    let best =
        domains.filter(|domain| path_matches(&domain.path, full_name)).max_by_key(|domain| {
            (
                domain.path.strip_prefix('.').is_none_or(|start| start == full_name),
                domain.path.len(),
            )
        });
    best.map_or("", |domain| &domain.value)
}
