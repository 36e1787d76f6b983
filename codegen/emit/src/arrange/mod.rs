//! Adapts the types of a contract to Rust, before code is generated from them.
//!
//! A contract describes JSON, where one schema can serve requests and responses, and the
//! discriminator of a union is an ordinary property. In Rust this would allow mistakes:
//!
//! - A type for both directions could send a password back, or let a caller set a `readOnly`
//!   property. [`directions`] makes two types.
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
mod listed_strings;
pub(crate) mod loose_objects;
mod nulls;
mod omitted_lists;
mod response_nulls;
pub(crate) mod served;
#[cfg(test)]
mod tests;
mod undeclared;

pub(crate) use discriminators::{Discriminator, discriminator_of};
pub(crate) use listed_strings::lists_strings;

use counterpart_model::Contract;

use crate::custom_types;
use crate::extern_types::shared;
use crate::options::{Options, Sides, Undeclared};

/// Returns the contract with the types that its generated code has.
#[doc(hidden)]
pub fn arranged(contract: &Contract, options: &Options) -> Contract {
    let shared = shared::with_shared(contract, options);
    let mut chosen = custom_types::with_choices(&shared, options);
    if options.undeclared == Undeclared::KeptEverywhere {
        undeclared::open_all(&mut chosen.to_mut().types);
    }

    let mut contract = arrange_for(&chosen, options.sides);
    if options.is_tolerant && !options.sides.server() {
        loose_objects::loosen(&mut contract);
    }
    if options.is_tolerant {
        omitted_lists::allow(&mut contract.types);
    }

    let mut contract = shared::with_imports(contract, &options.shared);
    if options.undeclared != Undeclared::Dropped {
        undeclared::add_fields(&mut contract.types, options.undeclared);
    }
    contract
}

/// Runs the steps that don't depend on the user's choices.
pub(crate) fn arrange_for(contract: &Contract, sides: Sides) -> Contract {
    let mut contract = contract.clone();
    let is_split = directions::split(&mut contract);
    if discriminators::remove(&mut contract) || is_split {
        contract.prune();
    }
    nulls::remove(&mut contract);
    listed_strings::flatten(&mut contract);
    if !sides.server() {
        response_nulls::read_as_absent(&mut contract);
    }
    descriptions::complete(&mut contract);
    contract
}
