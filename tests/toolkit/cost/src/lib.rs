//! Generated and handwritten code for the same contracts, and the requests with which they are compared.

pub mod by_hand;
pub mod generated;
pub mod requests;

/// The modules for `contracts/orders.yaml`.
#[allow(clippy::wildcard_imports, reason = "generated code")]
pub mod orders {
    include!(concat!(env!("OUT_DIR"), "/orders/mod.rs"));
}

/// The modules for `contracts/listing.yaml`, which has an operation with a large response.
#[allow(clippy::wildcard_imports, reason = "generated code")]
pub mod listing {
    include!(concat!(env!("OUT_DIR"), "/listing/mod.rs"));
}
