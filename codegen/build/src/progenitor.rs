//! Crates whose client has progenitor's interface, for teams that have call sites written for it.

use counterpart_diagnostic::codes;
use counterpart_emit::{File, Layout, Manifest, Options, header};
use counterpart_model::Contract;
use counterpart_progenitor::{Client, GenerationSettings, InterfaceStyle, adapted_client, exact_client};

use crate::build;
use crate::product::Product;

/// `expanded` is the document as one JSON text.
pub(crate) fn emit(
    contract: &Contract,
    expanded: Option<&str>,
    client: build::Client,
    options: &Options,
    product: &mut Product,
) {
    let mut choices = GenerationSettings::new();
    let is_builder = client == build::Client::ProgenitorBuilder;
    choices.with_interface(if is_builder { InterfaceStyle::Builder } else { InterfaceStyle::Positional });
    let exact = expanded.and_then(|json| exact_client(json, &choices));
    if exact.is_some() {
        // This client is made from the document, so it has the bodies and header parameters that the model lacks.
        product.diagnostics.remove_codes(&[codes::operation::BODY_IGNORED, codes::operation::PARAMETER_RESERVED]);
    }
    let client = exact.unwrap_or_else(|| adapted_client(contract, &choices));
    product.files = files(&contract.name.wire, options, &client);
    product.diagnostics.extend(client.omitted);
}

fn files(name: &str, options: &Options, client: &Client) -> Vec<File> {
    let header = header(&options.command, &options.source);
    match &options.layout {
        Layout::Crate(package) => {
            let dependencies = client.dependencies.iter();
            let dependencies = dependencies.map(|one| format!("{} = {}", one.name, one.requirement)).collect();
            let manifest = Manifest { package, header: &header, contract: name, features: Vec::new(), dependencies };
            let library = format!("//! {header}\n#![cfg_attr(rustfmt, rustfmt_skip)]\n\n{}", client.text);
            vec![file("Cargo.toml", manifest.text()), file("src/lib.rs", library)]
        }
        Layout::Modules => vec![file("mod.rs", format!("// {header}\n\n{}", client.text))],
    }
}

fn file(path: &str, text: String) -> File {
    File { path: path.to_owned(), text }
}
