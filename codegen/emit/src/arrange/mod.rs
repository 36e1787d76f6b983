//! Adapts the types of a contract to Rust, before code is generated from them.
//!
//! A contract describes JSON, where one schema can serve requests and responses, and the discriminator of a union is an
//! ordinary property. In Rust this would allow mistakes:
//!
//! - A type for both directions could send a password back, or lack one in a request. [`directions`] makes two types.
//! - The discriminator could contradict the variant of the enum. [`discriminators`] removes the field.
//!
//! The model itself stays as it is, since versions of a contract are compared by what they mean in JSON.

mod directions;
mod discriminators;
mod listed_strings;
mod nulls;
mod response_nulls;
#[cfg(test)]
mod tests;

pub(crate) use discriminators::{Discriminator, discriminator_of};
pub(crate) use listed_strings::lists_strings;

use counterpart_model::Contract;

use crate::options::Interface;

/// Returns the contract with the types that generated code of an interface has.
pub(crate) fn arrange_for(contract: &Contract, interface: Interface) -> Contract {
    match interface {
        Interface::Legacy => arrange_legacy(contract),
        Interface::V1 => arrange(contract),
        Interface::V2 => arrange_v2(contract),
        Interface::V3 => arrange_v3(contract),
    }
}

/// Arranges the types for the interface `v1`.
pub(crate) fn arrange(contract: &Contract) -> Contract {
    let mut contract = contract.clone();
    let is_split = directions::split(&mut contract);
    if discriminators::remove(&mut contract) || is_split {
        contract.prune();
    }
    contract
}

/// The interface `v2` also has no `Option` for a `null` that cannot be sent.
pub(crate) fn arrange_v2(contract: &Contract) -> Contract {
    let mut contract = arrange(contract);
    nulls::remove(&mut contract);
    contract
}

/// The interface `v3` also has no enums in an enum of strings, and in responses one `Option` where it is enough.
pub(crate) fn arrange_v3(contract: &Contract) -> Contract {
    let mut contract = arrange_v2(contract);
    listed_strings::flatten(&mut contract);
    response_nulls::read_as_absent(&mut contract);
    contract
}

/// The types of the legacy interface keep their discriminators, and serve both directions unless that could send a
/// `writeOnly` property back.
pub(crate) fn arrange_legacy(contract: &Contract) -> Contract {
    let mut contract = contract.clone();
    crate::legacy::restore_fields(&mut contract);
    if directions::split(&mut contract) {
        contract.prune();
    }
    contract
}
