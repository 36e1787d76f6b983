//! The list of checks on the settings.

use counterpart_model::Contract;
use counterpart_openapi::Selection;

use super::{
    Settings, UsageError, applicability, custom_types, extern_schemas, fail_with, idempotent,
    kubernetes, naming, package, pagination, prost, proto_paths, sdk, undeclared_properties,
};
use crate::read::{Language, Reading, Subject, read};

/// A check, and what it needs besides the options.
enum Check {
    /// Only needs the contract's language, so it runs before the contract is loaded.
    Options(fn(&Settings, Language) -> Result<(), UsageError>),
    /// Compares options with the loaded contract.
    Contract {
        /// Returns true if the build sets one of those options. Commands that only check the
        /// options don't load the contract otherwise.
        is_needed: fn(&Settings) -> bool,
        run: fn(&Settings, &Reading) -> Result<(), UsageError>,
    },
}

/// The checks in the order they run, with those that need the contract last. Users only see the
/// first failure. `accept`, `[dependencies]`, shared types and progenitor's settings are checked
/// where they're applied.
const CHECKS: &[Check] = &[
    Check::Options(sdk::check_options),
    Check::Options(kubernetes::check_options),
    Check::Options(|settings, _| package::check_keys(settings)),
    Check::Options(extern_schemas::check_options),
    Check::Options(undeclared_properties::check_options),
    Check::Options(applicability::check_options),
    Check::Options(|settings, _| custom_types::check_attributes(settings)),
    Check::Options(|settings, _| naming::check_words(settings)),
    Check::Options(pagination::check_options),
    Check::Options(prost::check_options),
    #[cfg(feature = "progenitor")]
    Check::Options(|settings, _| super::progenitor::check_options(settings)),
    Check::Contract {
        is_needed: |settings| {
            !settings.selection.is_empty() || settings.naming.keep_repeated_ids.is_some()
        },
        run: |_, reading| fail_with(&reading.facts.unknown_selections),
    },
    Check::Contract {
        is_needed: |settings| !settings.pages.rules.is_empty(),
        run: |_, reading| pagination::check_rules(reading),
    },
    Check::Contract {
        is_needed: |settings| {
            !settings.extern_packages.is_empty() || settings.prost != prost::Prost::default()
        },
        run: |settings, reading| {
            proto_paths::check_extern_packages(settings, reading)?;
            prost::check_contract(reading)
        },
    },
    Check::Contract {
        is_needed: |settings| !settings.idempotent.is_empty() || settings.own.first_key().is_some(),
        run: check_named_items,
    },
];

pub(crate) fn before_reading(settings: &Settings, language: Language) -> Result<(), UsageError> {
    CHECKS.iter().try_for_each(|check| match check {
        Check::Options(run) => run(settings, language),
        Check::Contract { .. } => Ok(()),
    })
}

pub(crate) fn after_reading(settings: &Settings, reading: &Reading) -> Result<(), UsageError> {
    CHECKS.iter().try_for_each(|check| match check {
        Check::Options(_) => Ok(()),
        Check::Contract { run, .. } => run(settings, reading),
    })
}

/// Returns true if the contract has to be loaded to check this build's options.
pub(crate) fn refers_to_contract(settings: &Settings) -> bool {
    CHECKS
        .iter()
        .any(|check| matches!(check, Check::Contract { is_needed, .. } if is_needed(settings)))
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
