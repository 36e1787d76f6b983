//! Clients made by progenitor, compiled as they are. Requests are recorded instead of sent.

pub mod wire;

/// Includes the clients of a sample contract in both interface styles.
macro_rules! sample {
    ($($name:ident)*) => {
        $(
            #[doc = concat!("progenitor's clients of the sample `", stringify!($name), "`.")]
            pub mod $name {
                #[allow(missing_docs, unused_qualifications, clippy::pedantic, clippy::unwrap_used, reason = "made by progenitor")]
                pub mod positional {
                    include!(concat!(env!("OUT_DIR"), "/positional/", stringify!($name), ".rs"));
                }
                #[allow(missing_docs, unused_qualifications, clippy::pedantic, clippy::unwrap_used, reason = "made by progenitor")]
                pub mod builder {
                    include!(concat!(env!("OUT_DIR"), "/builder/", stringify!($name), ".rs"));
                }
            }

            $crate::progenitor::wire::keep_what_is_sent!($name::positional::Client);
        )*
    };
}

/// Includes the client of one of this repository's contracts.
macro_rules! contract {
    ($($name:ident)*) => {
        $(
            #[doc = concat!("progenitor's client of the contract `", stringify!($name), "`.")]
            #[allow(missing_docs, unused_qualifications, clippy::pedantic, clippy::unwrap_used, reason = "made by progenitor")]
            pub mod $name {
                include!(concat!(env!("OUT_DIR"), "/contracts/", stringify!($name), ".rs"));
            }

            $crate::progenitor::wire::keep_what_is_sent!($name::Client);
        )*
    };
}

contract! { provider_bundles provisioner }

sample! { operations problems bare objects unions bodies values }

/// Includes a client of a document that progenitor accepts.
macro_rules! document {
    ($($name:ident = $file:literal)*) => {
        $(
            #[allow(missing_docs, unused_qualifications, clippy::pedantic, clippy::unwrap_used, reason = "made by progenitor")]
            pub mod $name {
                include!(concat!(env!("OUT_DIR"), "/documents/", $file, "/mod.rs"));
            }

            $crate::progenitor::wire::keep_what_is_sent!($name::Client);
        )*
    };
}

document! {
    keeper = "keeper_positional"
    keeper_builder = "keeper_builder"
    workers = "workers_positional"
    workers_builder = "workers_builder"
}
