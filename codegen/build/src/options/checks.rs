//! The list of checks on a build's options.

use counterpart_model::Contract;
use counterpart_openapi::Selection;

use super::{
    UsageError, applicability, custom_types, extern_schemas, fail_with, idempotent, kubernetes,
    naming, package, pagination, prost, proto_paths, sdk, undeclared_properties,
};
use crate::build::Build;
use crate::language::Language;
use crate::product::Generation;

/// A check, and what it needs besides the options.
enum Check {
    /// Only needs the contract's language, so it runs before the contract is loaded.
    Options(fn(&Build, Language) -> Result<(), UsageError>),
    /// Compares options with the loaded contract.
    Contract {
        /// Returns true if the build sets one of those options. Commands that only check the
        /// options don't load the contract otherwise.
        is_needed: fn(&Build) -> bool,
        run: fn(&Build, &Generation) -> Result<(), UsageError>,
    },
}

/// The checks in the order they run, with those that need the contract last. Users only see the
/// first failure. `accept` and `[dependencies]` are checked where `run.rs` applies them.
const CHECKS: &[Check] = &[
    Check::Options(sdk::check_options),
    Check::Options(kubernetes::check_options),
    Check::Options(|build, _| package::check_keys(build)),
    Check::Options(extern_schemas::check_options),
    Check::Options(undeclared_properties::check_options),
    Check::Options(applicability::check_options),
    Check::Options(|build, _| custom_types::check_attributes(build)),
    Check::Options(|build, _| naming::check_words(build)),
    Check::Options(pagination::check_options),
    Check::Options(prost::check_options),
    #[cfg(feature = "progenitor")]
    Check::Options(|build, _| super::progenitor::check_options(build)),
    Check::Contract {
        is_needed: |build| !build.selection.is_empty() || build.naming.keep_repeated_ids.is_some(),
        run: |_, generation| fail_with(&generation.unknown_selections),
    },
    Check::Contract {
        // Only the emitter refuses shared types or progenitor's settings, so loading wouldn't help.
        is_needed: |_| false,
        run: |_, generation| generation.refusal.clone().map_or(Ok(()), Err),
    },
    Check::Contract {
        is_needed: |build| !build.pages.rules.is_empty(),
        run: |_, generation| pagination::check_rules(generation),
    },
    Check::Contract {
        is_needed: |build| {
            !build.extern_packages.is_empty() || build.prost != prost::Prost::default()
        },
        run: |build, generation| {
            proto_paths::check_extern_packages(build, generation)?;
            prost::check_contract(generation)
        },
    },
    Check::Contract {
        is_needed: |build| !build.idempotent.is_empty() || build.own.first_key().is_some(),
        run: check_named_items,
    },
];

pub(crate) fn before_loading(build: &Build, language: Language) -> Result<(), UsageError> {
    CHECKS.iter().try_for_each(|check| match check {
        Check::Options(run) => run(build, language),
        Check::Contract { .. } => Ok(()),
    })
}

pub(crate) fn after_loading(build: &Build, generation: &Generation) -> Result<(), UsageError> {
    CHECKS.iter().try_for_each(|check| match check {
        Check::Options(_) => Ok(()),
        Check::Contract { run, .. } => run(build, generation),
    })
}

/// Returns true if the contract has to be loaded to check this build's options.
pub(crate) fn refers_to_contract(build: &Build) -> bool {
    CHECKS
        .iter()
        .any(|check| matches!(check, Check::Contract { is_needed, .. } if is_needed(build)))
}

/// Checks the options that name an OpenAPI document's operations, schemas or formats. Errors in the
/// document come first, because they can be the reason why a name matches nothing.
fn check_named_items(build: &Build, generation: &Generation) -> Result<(), UsageError> {
    let product = &generation.product;
    if let Some(contract) = product.contract.as_ref().filter(|_| !product.has_errors()) {
        idempotent::check_options(build)?;
        check_spelling(build, contract)?;
        custom_types::check_contract(build, contract)?;
    }
    Ok(())
}

/// Refuses options that name a format, schema or operation that isn't in the document. It's fine if
/// the name is only missing from the selected operations.
fn check_spelling(build: &Build, contract: &Contract) -> Result<(), UsageError> {
    let mut unknown = custom_types::unknown_names(build, contract);
    unknown.extend(counterpart_emit::unknown_idempotent_operations(contract, &build.settings()));

    if !unknown.is_empty() && !build.selection.is_empty() {
        let whole = Build { selection: Selection::default(), ..build.clone() };
        if let Some(contract) = Language::OpenApi.load(&whole).product.contract {
            return check_spelling(&whole, &contract);
        }
    }
    fail_with(&unknown)
}
