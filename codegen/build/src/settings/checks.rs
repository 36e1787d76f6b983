//! The checks on the settings, in the order they run. Users only see the first failure.
//!
//! `accept`, `[dependencies]`, shared types and progenitor's settings are checked where they're
//! applied.

use counterpart_model::Contract;
use counterpart_openapi::Selection;

use super::{
    Settings, UsageError, applicability, custom_types, extern_schemas, fail_with, idempotent,
    kubernetes, naming, package, pagination, prost, proto_paths, sdk, undeclared_properties,
};
use crate::read::{Language, Reading, Subject, read};

/// Runs the checks that only need the contract's language.
pub(crate) fn before_reading(settings: &Settings, language: Language) -> Result<(), UsageError> {
    sdk::check_options(settings, language)?;
    kubernetes::check_options(settings, language)?;
    package::check_keys(settings)?;
    extern_schemas::check_options(settings, language)?;
    undeclared_properties::check_options(settings, language)?;
    applicability::check_options(settings, language)?;
    custom_types::check_attributes(settings)?;
    naming::check_words(settings)?;
    pagination::check_options(settings, language)?;
    prost::check_options(settings, language)?;
    #[cfg(feature = "progenitor")]
    super::progenitor::check_options(settings)?;
    Ok(())
}

/// Compares options with the loaded contract. List each option that this checks in
/// [`refers_to_contract`].
pub(crate) fn after_reading(settings: &Settings, reading: &Reading) -> Result<(), UsageError> {
    fail_with(&reading.facts.unknown_selections)?;
    pagination::check_rules(reading)?;
    proto_paths::check_extern_packages(settings, reading)?;
    prost::check_contract(reading)?;
    check_named_items(settings, reading)
}

/// Returns true if the build sets an option that [`after_reading`] checks. Commands that only check
/// the options don't load the contract otherwise.
pub(crate) fn refers_to_contract(settings: &Settings) -> bool {
    !settings.selection.is_empty()
        || settings.naming.keep_repeated_ids.is_some()
        || !settings.pages.rules.is_empty()
        || !settings.extern_packages.is_empty()
        || settings.prost != prost::Prost::default()
        || !settings.idempotent.is_empty()
        || settings.own.first_key().is_some()
}

/// Checks the options that name an OpenAPI document's operations, schemas or formats. Errors in the
/// document come first, because they can be the reason why a name matches nothing.
fn check_named_items(settings: &Settings, reading: &Reading) -> Result<(), UsageError> {
    if let Some(contract) = reading.http_contract().filter(|_| !reading.has_errors()) {
        idempotent::check_options(settings)?;
        check_spelling(settings, contract)?;
        custom_types::check_contract(settings, contract)?;
    }
    Ok(())
}

/// Refuses options that name a format, schema or operation that isn't in the document. It's fine if
/// the name is only missing from the selected operations.
fn check_spelling(settings: &Settings, contract: &Contract) -> Result<(), UsageError> {
    let mut unknown = custom_types::unknown_names(settings, contract);
    unknown.extend(counterpart_emit::unknown_idempotent_operations(
        contract,
        &settings.emit_options(),
    ));

    if !unknown.is_empty() && !settings.selection.is_empty() {
        let whole = Settings { selection: Selection::default(), ..settings.clone() };
        let reading = read(&whole, Language::OpenApi, Subject::Current, &mut |_| ());
        if let Some(contract) = reading.http_contract() {
            return check_spelling(&whole, contract);
        }
    }
    fail_with(&unknown)
}
