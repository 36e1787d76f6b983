//! Running progenitor, and finding out which operations it cannot take.

use std::collections::BTreeMap;

use counterpart_diagnostic::{Diagnostic, Diagnostics, Span, codes};
use counterpart_model::Contract;
use openapiv3::{Components, OpenAPI, PathItem, ReferenceOr};
use progenitor::{GenerationSettings, Generator};

use crate::dependencies::{self, Dependency};
use crate::panics::catch_quietly;
use crate::{Lowered, defects, document, reach};

/// A client made by progenitor.
#[derive(Debug, Default)]
pub struct Client {
    /// Formatted Rust; empty if progenitor cannot make a client at all, in which case `omitted`
    /// holds an error.
    pub text: String,
    /// The crates that the text needs, sorted by name.
    pub dependencies: Vec<Dependency>,
    /// Everything in the contract that the client lacks.
    pub omitted: Diagnostics,
}

/// Makes the client that progenitor itself would make of this OpenAPI document (as JSON), so that
/// call sites written for progenitor keep compiling. `None` if progenitor does not accept the
/// document, or makes code of it that is known not to compile; use [`adapted_client`] then.
#[must_use]
pub fn exact_client(json: &str, settings: &GenerationSettings) -> Option<Client> {
    let document: OpenAPI = serde_json::from_str(json).ok()?;
    generate(&document, settings).ok().map(|generated| generated.client)
}

/// Makes a client from the document that [`document`] derives from a contract.
/// It covers documents that progenitor rejects: OpenAPI 3.1, several error schemas, several success
/// statuses.
#[must_use]
pub fn adapted_client(contract: &Contract, settings: &GenerationSettings) -> Client {
    let Lowered { mut document, mut omitted } = document(contract);
    let generated = generate(&document, settings)
        .unwrap_or_else(|reason| generate_what_works(contract, &mut document, settings, reason));
    omitted.extend(generated.client.omitted);
    Client { omitted, ..generated.client }
}

/// The result of one run of progenitor.
#[derive(Default)]
pub(crate) struct Generated {
    pub(crate) client: Client,
    /// The names of the structs and enums in the module `types`.
    pub(crate) types: Vec<String>,
}

/// Tries each operation separately, after progenitor has rejected the whole document for a
/// `reason`. Removes those that it fails at from the document.
pub(crate) fn generate_what_works(
    contract: &Contract,
    document: &mut OpenAPI,
    settings: &GenerationSettings,
    reason: String,
) -> Generated {
    let places: BTreeMap<&str, Span> = contract
        .operations
        .iter()
        .map(|operation| (operation.names.wire.as_str(), operation.origin.span))
        .collect();
    let mut omitted = Diagnostics::default();
    let mut accepted = Vec::new();
    for id in
        document.operations().filter_map(|(_, _, operation)| operation.operation_id.as_deref())
    {
        match generate(&with_only(document, &[id]), settings) {
            Ok(_) => accepted.push(id),
            Err(reason) => {
                let place = places.get(id).copied().unwrap_or(contract.origin.span);
                let message = format!("progenitor cannot generate operation `{id}`");
                omitted.push(
                    Diagnostic::skipped(codes::progenitor::REJECTED, message)
                        .at(place, "skipped")
                        .note(reason),
                );
            }
        }
    }
    if omitted.is_empty() {
        let message =
            "progenitor accepts each operation individually, but cannot generate them all together";
        let diagnostic = Diagnostic::skipped(codes::progenitor::REJECTED, message);
        omitted.push(diagnostic.at(contract.origin.span, "this contract").note(reason));
    }
    *document = with_only(document, &accepted);
    let mut generated = generate(document, settings).unwrap_or_else(|reason| {
        let message = "progenitor cannot generate a client for this contract";
        let diagnostic = Diagnostic::error(codes::progenitor::BROKEN, message);
        omitted.push(diagnostic.at(contract.origin.span, "this contract").note(reason));
        Generated::default()
    });
    generated.client.omitted = omitted;
    generated
}

/// Generates the client. The error is progenitor's reason.
pub(crate) fn generate(
    document: &OpenAPI,
    settings: &GenerationSettings,
) -> Result<Generated, String> {
    run(settings, |generator| {
        let tokens = generator.generate_tokens(document).map_err(|error| error.to_string())?;
        let file: syn::File = syn::parse2(tokens).map_err(|error| error.to_string())?;
        if let Some(defect) = defects::find(&file) {
            return Err(defect);
        }
        let types = defects::types(&file)
            .iter()
            .filter_map(defects::type_name)
            .map(ToString::to_string)
            .collect();
        let text = prettyplease::unparse(&file);
        let client = Client {
            text,
            dependencies: dependencies::of(generator),
            omitted: Diagnostics::default(),
        };
        Ok(Generated { client, types })
    })
}

/// Runs progenitor, which panics on documents and settings that it does not expect. The error is
/// the first line of its message.
pub(crate) fn run<T>(
    settings: &GenerationSettings,
    work: impl FnOnce(&mut Generator) -> Result<T, String>,
) -> Result<T, String> {
    let result = catch_quietly(|| work(&mut Generator::new(settings))).unwrap_or_else(|panic| {
        let message = panic
            .downcast_ref::<String>()
            .map(String::as_str)
            .or_else(|| panic.downcast_ref().copied());
        Err(message.unwrap_or("it panicked").to_owned())
    });
    result.map_err(|message: String| message.lines().next().unwrap_or_default().to_owned())
}

/// The document reduced to some operations and the schemas that they reach.
fn with_only(document: &OpenAPI, ids: &[&str]) -> OpenAPI {
    let mut part = document.clone();
    let none = Components::default();
    let components = document.components.as_ref().unwrap_or(&none);
    for item in part.paths.paths.values_mut() {
        if let ReferenceOr::Item(item) = item {
            retain_operations(item, ids);
        }
    }
    part.paths
        .paths
        .retain(|_, item| item.as_item().is_some_and(|item| item.iter().next().is_some()));
    let needed: Vec<String> = part
        .operations()
        .flat_map(|(_, _, operation)| reach::needs(operation, components))
        .collect();
    if let Some(components) = &mut part.components {
        components.schemas.retain(|key, _| needed.contains(key));
    }
    part
}

fn retain_operations(item: &mut PathItem, ids: &[&str]) {
    let methods = [
        &mut item.get,
        &mut item.put,
        &mut item.post,
        &mut item.delete,
        &mut item.options,
        &mut item.head,
        &mut item.patch,
        &mut item.trace,
    ];
    for method in methods {
        method.take_if(|operation| {
            !operation.operation_id.as_deref().is_some_and(|id| ids.contains(&id))
        });
    }
}
