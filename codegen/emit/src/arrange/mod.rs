//! Adapts the types of a contract to Rust, before code is generated from them.
//!
//! A contract describes JSON, where one schema can serve requests and responses, and the
//! discriminator of a union is an ordinary property. In Rust this would allow mistakes:
//!
//! - A type for both directions could send a password back, or lack one in a request.
//!   [`directions`] makes two types.
//! - The discriminator could contradict the variant of the enum. [`discriminators`] removes the
//!   field.
//!
//! [`arranged`] runs all the steps, and each file implements one. [`served`] is separate: it
//! removes the operations that only clients have.
//!
//! The model itself stays as it is, since versions of a contract are compared by what they mean in
//! JSON.

mod descriptions;
mod directions;
mod discriminators;
pub(crate) mod former_names;
mod kept_types;
mod listed_strings;
pub(crate) mod loose_objects;
mod nulls;
mod omitted_lists;
mod response_nulls;
pub(crate) mod served;
#[cfg(test)]
mod tests;
mod undeclared;

pub use discriminators::skipped_operations_change_types;
pub(crate) use discriminators::{Discriminator, discriminator_of};
pub use kept_types::keep_types;
pub(crate) use listed_strings::lists_strings;

use counterpart_model::Contract;
use counterpart_model::interface::Difference;
use counterpart_model::runtime::Capability;

use crate::custom_types;
use crate::extern_types::shared;
use crate::interface::Interface;
use crate::options::{Settings, Sides};

/// Returns the contract with the types that its generated code has.
#[doc(hidden)]
pub fn arranged(contract: &Contract, settings: &Settings, sides: Sides) -> Contract {
    let interface = settings.interface;
    let shared = shared::with_shared(contract, settings);
    let mut chosen = custom_types::with_choices(&shared, settings);
    if settings.keeps_undeclared {
        // This comes first, because the arrangement opens closed types that lose a property.
        undeclared::keep(chosen.to_mut());
    }

    let mut contract = arrange_for(&chosen, interface, sides);
    if interface.has(Difference::LooseObjects) && settings.is_tolerant && !sides.server() {
        loose_objects::loosen(&mut contract);
    }
    if settings.is_tolerant && settings.runtime.has(Capability::OmittedLists) {
        omitted_lists::allow(&mut contract.types);
    }
    former_names::add(&mut contract.types, &chosen.types, settings);
    shared::with_imports(contract, &settings.shared)
}

/// Returns the contract with the types that generated code of an interface has.
pub(crate) fn arrange_for(contract: &Contract, interface: Interface, sides: Sides) -> Contract {
    if !interface.has(Difference::RequestTypes) {
        return arrange_legacy(contract);
    }
    let mut contract = contract.clone();
    let is_split = directions::split(&mut contract, interface);
    if discriminators::remove(&mut contract) || is_split {
        contract.prune();
    }
    if interface.has(Difference::ParametersWithoutNull) {
        nulls::remove(&mut contract);
    }
    if interface.has(Difference::ListedStrings) {
        listed_strings::flatten(&mut contract);
    }
    let sends_null = interface.has(Difference::NullFromServers) && sides.server();
    if interface.has(Difference::ResponsesWithoutNull) && !sends_null {
        response_nulls::read_as_absent(&mut contract);
    }
    if interface.has(Difference::DocumentedLimits) {
        descriptions::complete(&mut contract);
    }
    contract
}

/// The types of the legacy interface keep their discriminators, and serve both directions unless
/// that could send a `writeOnly` property back.
fn arrange_legacy(contract: &Contract) -> Contract {
    let mut contract = contract.clone();
    crate::legacy::restore_fields(&mut contract);
    if directions::split(&mut contract, Interface::Legacy) {
        contract.prune();
    }
    contract
}
