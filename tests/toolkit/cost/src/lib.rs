//! Generated and handwritten code for the same contracts, and the means to compare them.

pub mod by_hand;
pub mod callgrind;
pub mod connection;
pub mod generated;
mod hyper_alone;
pub mod listening;
pub mod requests;
pub mod stack;
pub mod table;
pub mod work;

pub type Outcome<T = ()> = Result<T, Box<dyn std::error::Error>>;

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

/// The tolerant client for `contracts/catalog.yaml`.
#[allow(clippy::wildcard_imports, reason = "generated code")]
pub mod catalog {
    include!(concat!(env!("OUT_DIR"), "/catalog/mod.rs"));
}

/// The server for two list operations in `contracts/catalog.yaml`.
#[allow(clippy::wildcard_imports, reason = "generated code")]
pub mod lists {
    include!(concat!(env!("OUT_DIR"), "/lists/mod.rs"));
}
