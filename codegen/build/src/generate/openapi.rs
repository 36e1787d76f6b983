//! Lints an OpenAPI document's model, and emits its code.

use counterpart_diagnostic::Diagnostics;
use counterpart_emit::{File, Options, Sides};
use counterpart_model::Contract;

use super::{Output, extern_schemas};
use crate::lint::{self, discriminator};
use crate::read::{Model, Reading};
use crate::settings::{Settings, UsageError};
use crate::versions::directory::ignored_snapshots;

/// Finds the warnings that need the whole model. `published` is the last published version.
pub(super) fn lint(
    settings: &Settings,
    contract: &Contract,
    published: Option<&Contract>,
) -> Diagnostics {
    if settings.is_for_progenitor() {
        return Diagnostics::default();
    }
    let mut diagnostics = lint::errors_without_codes(contract);
    diagnostics.extend(ignored_snapshots(settings, contract));
    diagnostics.extend(settings.naming.numbered_problems(contract, published));
    if settings.sides != Sides::Client {
        diagnostics.extend(lint::undocumented_refusals(contract));
    }
    if settings.sides != Sides::Server {
        diagnostics.extend(lint::protocol_switches(contract));
    }
    diagnostics
}

pub(super) fn emit(
    settings: &Settings,
    reading: &Reading,
    mut options: Options,
    output: &mut Output,
) -> Result<(), UsageError> {
    let Some(Model::OpenApi(document)) = &reading.model else { return Ok(()) };
    let contract = &document.contract;

    #[cfg(feature = "progenitor")]
    if settings.is_for_progenitor() {
        // progenitor can skip some of the model's operations.
        let expanded = document.expanded.as_deref();
        let supported = super::progenitor::emit(settings, contract, expanded, output)?;
        output.details.summary = Some(summary(settings, reading, supported));
        return Ok(());
    }

    let notes = &mut output.details.notes;
    *notes = extern_schemas::find(settings, reading, contract, &mut options).map_err(UsageError)?;
    if settings.sides != Sides::Client {
        notes.extend(counterpart_emit::missing_conversions(contract));
    }
    if settings.is_judged {
        notes.extend(discriminator::suggestion(contract));
    }
    output.diagnostics.extend(counterpart_emit::secret_aliases(contract, &options));

    if !settings.omits_code {
        (output.files, output.details.outline) = counterpart_emit::emit(contract, &options);
        if settings.only_types {
            extern_schemas::remove_default_features(&mut output.files);
        }
        let copy = document.expanded.clone();
        output.files.extend(copy.map(|text| File { path: "openapi.json".to_owned(), text }));
        output.page = Some(counterpart_emit::page(contract));
    }
    output.details.options = Some(options);
    Ok(())
}

/// Says how much of the document is in the code: `3 of 4 selected operations are supported`.
pub(super) fn summary(settings: &Settings, reading: &Reading, supported: usize) -> String {
    let facts = &reading.facts;
    let selected = facts.declared.saturating_sub(facts.unselected);
    let kind = if settings.selection.is_empty() { "" } else { "selected " };
    let webhooks = match reading.http_contract() {
        Some(contract) if facts.selected_webhooks > 0 => {
            let supported = contract.webhooks.operations.len();
            format!(" and {supported} of {} webhooks", facts.selected_webhooks)
        }
        _ => String::new(),
    };
    format!("{supported} of {selected} {kind}operations{webhooks} are supported")
}
