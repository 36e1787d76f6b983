//! The second step: turns a model into files in memory.
//!
//! `openapi.rs` lints and emits a document, after `extern_schemas/` has found the types that come
//! from other crates, which it reads from disk. `progenitor/` emits a progenitor-style client
//! instead. Protos and CRDs only need a call to their emitter. `manifest/` completes `Cargo.toml`.
//!
//! Each of the four emitters lists its own files, except the copies of the contract, which
//! `openapi.rs` adds for documents and `emit_protos` for protos. A file for every crate belongs in
//! `generate` below. Put `Options::header` in its first comment, or it will overwrite a user's own
//! file.

mod extern_schemas;
pub(crate) mod manifest;
mod openapi;
#[cfg(feature = "progenitor")]
mod progenitor;

use counterpart_diagnostic::Diagnostics;
use counterpart_emit::crate_root::{RecursionLimit, RootAttributes};
use counterpart_emit::outline::Outline;
use counterpart_emit::{File, Layout, Options, Runtime, rpc};
use counterpart_proto::openapi::Forms;
use counterpart_proto::stored;

use crate::count;
use crate::product::Stage;
use crate::read::{Language, Model, Reading};
use crate::settings::{Settings, UsageError};
use crate::versions::history::History;
use crate::write::reserved_names;

#[derive(Default)]
pub(crate) struct Output {
    /// Empty if there are errors.
    pub(crate) files: Vec<File>,
    /// Markdown documentation for the contract.
    pub(crate) page: Option<String>,
    /// The reading's diagnostics, followed by this step's.
    pub(crate) diagnostics: Diagnostics,
    pub(crate) details: Details,
}

/// What callers need to know about the files. [`Generation`](crate::Generation)'s methods explain
/// most fields.
#[derive(Debug, Default)]
pub(crate) struct Details {
    pub(crate) summary: Option<String>,
    pub(crate) notes: Vec<String>,
    pub(crate) publishing_notes: Vec<String>,
    pub(crate) outline: Outline,
    pub(crate) root_attributes: RootAttributes,
    pub(crate) runtime_source: Option<Runtime>,
    /// The options that an OpenAPI document was emitted with, including the shared types. They're
    /// kept because finding those types regenerates their crates.
    pub(crate) options: Option<Options>,
}

/// Fails for the options that only emitting can judge. Errors in the contract are diagnostics.
pub(crate) fn generate(
    settings: &Settings,
    reading: &Reading,
    history: &History,
    progress: &mut dyn FnMut(Stage),
) -> Result<Output, UsageError> {
    let mut output = Output { diagnostics: reading.diagnostics.clone(), ..Output::default() };
    output.details.summary = summary(settings, reading);
    if let Some(contract) = reading.http_contract() {
        output.diagnostics.extend(openapi::lint(settings, contract, history.last.as_ref()));
    }

    if let Some(model) = reading.model.as_ref().filter(|_| !output.diagnostics.has_errors()) {
        progress(Stage::Emit);
        let options = Options { evolution: history.evolution.clone(), ..settings.emit_options() };
        match model {
            Model::OpenApi(_) => openapi::emit(settings, reading, options, &mut output)?,
            Model::Proto(protos) => emit_protos(settings, protos, options, &mut output),
            // The emitter reports nothing, so it only runs for its files.
            Model::Crd(_) if settings.omits_code && settings.layout == Layout::Modules => {}
            Model::Crd(definitions) => {
                let version = settings.kubernetes_version.unwrap_or_default();
                output.files = counterpart_crd::emit_for_version(definitions, &options, version);
            }
        }
        reserved_names::avoid(&mut output.files);
    }
    // Emitting can fail too.
    if output.diagnostics.has_errors() {
        (output.files, output.page) = (Vec::new(), None);
    }

    let limit = match reading.grpc_contract() {
        Some(contract) => RecursionLimit::for_messages(contract),
        None => reading.http_contract().and_then(RecursionLimit::for_schemas),
    };
    output.details.root_attributes = RootAttributes::new(&output.files, limit);
    if let Layout::Crate(package) = &settings.layout {
        output.details.root_attributes.add_to_package(&package.name, &mut output.files);
        output.details.runtime_source = Some(package.runtime.clone());
    }
    manifest::complete(settings, reading, &mut output)?;
    Ok(output)
}

fn emit_protos(
    settings: &Settings,
    protos: &counterpart_proto::Model,
    mut options: Options,
    output: &mut Output,
) {
    // A path names the directory of `counterpart`. That of `counterpart-grpc` is next to it, in a
    // checkout and in the output of `cargo vendor`.
    if let Layout::Crate(package) = &mut options.layout
        && let Runtime::Path(path) = &mut package.runtime
    {
        *path = format!("{}-grpc", path.trim_end_matches('/'));
    }

    let contract = protos.contract();
    let input = rpc::Input { contract, descriptors: protos.descriptors(), options: &options };
    (output.files, output.details.outline) = rpc::emit(input, &mut output.diagnostics);
    if let Layout::Crate(_) = options.layout {
        let text = counterpart_proto::openapi::document(protos, Forms::Portable, &options.header());
        output.files.extend(text.map(|text| File { path: "openapi.json".to_owned(), text }));

        let text = stored::write(protos, &options.header());
        output.files.push(File { path: stored::FILE.to_owned(), text });
    }
    output.page = (!settings.omits_code).then(|| rpc::page(contract));
}

/// Describes the contract's size: `2 services with 14 methods, and 31 messages`.
fn summary(settings: &Settings, reading: &Reading) -> Option<String> {
    if reading.language == Language::OpenApi && !settings.only_types {
        let supported = reading.http_contract().map_or(0, |contract| contract.operations.len());
        return Some(openapi::summary(settings, reading, supported));
    }

    Some(match reading.model.as_ref()? {
        Model::OpenApi(document) => count(document.contract.types.len(), "type"),
        Model::Crd(definitions) => count(definitions.kinds(), "kind"),
        Model::Proto(protos) => {
            let contract = protos.contract();
            let messages = count(contract.messages.len(), "message");
            let methods = count(contract.method_count(), "method");
            match contract.strict_services.len() + contract.services.len() {
                0 => format!("{messages} and no services"),
                services => {
                    format!("{} with {methods}, and {messages}", count(services, "service"))
                }
            }
        }
    })
}
