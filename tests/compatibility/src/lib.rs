//! Programs of earlier releases, compiled against the code that the build script has just
//! generated.

// The programs use both sides.
#![cfg(all(feature = "client", feature = "server"))]

/// A module that takes the place of a generated crate.
macro_rules! generated {
    ($name:ident, $folder:literal) => {
        pub mod $name {
            pub use counterpart;
            include!(concat!(env!("OUT_DIR"), "/", $folder, "/mod.rs"));
        }
    };
}

/// A frozen file, in which `$dependency` is the name of the generated crate.
macro_rules! frozen {
    ($name:ident, $file:literal, $generated:ident as $dependency:ident) => {
        pub mod $name {
            use super::$generated as $dependency;
            include!(concat!("../fixtures/", $file));
        }
    };
}

pub mod release_58d03e5 {
    generated!(guestbook, "legacy/guestbook");
    generated!(http, "legacy/http");
    generated!(jobs_api, "legacy/jobs");
    include!(concat!(env!("OUT_DIR"), "/legacy/grpc.rs"));

    frozen!(http_client, "58d03e5/programs/http_client.rs", http as vault);
    frozen!(http_server, "58d03e5/programs/http_server.rs", http as vault);
    frozen!(grpc_client, "58d03e5/programs/grpc_client.rs", grpc as vault);
    frozen!(grpc_server, "58d03e5/programs/grpc_server.rs", grpc as vault);
    frozen!(jobs, "58d03e5/programs/jobs.rs", jobs_api as jobs);
}

pub mod release_f3c8d93 {
    generated!(guestbook, "guestbook");
    generated!(http, "http");
    generated!(open_client, "open-client");
    include!(concat!(env!("OUT_DIR"), "/grpc.rs"));

    frozen!(http_client, "f3c8d93/programs/http_client.rs", http as vault);
    frozen!(http_server, "f3c8d93/programs/http_server.rs", http as vault);
    frozen!(grpc_client, "f3c8d93/programs/grpc_client.rs", grpc as vault);
    frozen!(grpc_server, "f3c8d93/programs/grpc_server.rs", grpc as vault);

    pub mod my_project {
        include!("../fixtures/f3c8d93/programs/plugin/src/lib.rs");
    }
}

/// What the present generator writes for the build script of `50d1d47`.
pub mod release_50d1d47 {
    generated!(shop, "50d1d47/shop");
    generated!(own_types, "50d1d47/own_types");
    generated!(till, "50d1d47/till");
    generated!(backups, "50d1d47/backups");
}

/// The crates that `50d1d47` generated, with the programs of earlier releases for the same
/// contracts.
#[allow(rustdoc::all)]
pub mod crates_50d1d47 {
    include!(concat!(env!("OUT_DIR"), "/crates_50d1d47.rs"));

    frozen!(http_client, "f3c8d93/programs/http_client.rs", http as vault);
    frozen!(http_server, "f3c8d93/programs/http_server.rs", http as vault);
    frozen!(grpc_client, "f3c8d93/programs/grpc_client.rs", grpc as vault);
    frozen!(grpc_server, "f3c8d93/programs/grpc_server.rs", grpc as vault);
    frozen!(jobs_program, "58d03e5/programs/jobs.rs", jobs as jobs);
}

/// What the present generator writes for the build script of `29a69570`.
#[allow(rustdoc::all)]
pub mod release_29a69570 {
    generated!(library, "29a69570/library");
    generated!(notes, "29a69570/notes");
    generated!(shop_types, "29a69570/shop_types");
    generated!(orders, "29a69570/orders");
    generated!(billing, "29a69570/billing");
    // The SDK `orchard`.
    include!(concat!(env!("OUT_DIR"), "/release_29a69570.rs"));
}

/// The crates that `29a69570` generated.
#[allow(rustdoc::all)]
pub mod crates_29a69570 {
    include!(concat!(env!("OUT_DIR"), "/crates_29a69570.rs"));
}

/// The code that the present generator writes for the build script of `6d36906d`.
#[allow(rustdoc::all)]
pub mod release_6d36906d {
    generated!(tracker, "6d36906d/tracker");
}

/// The crate that `6d36906d` generated.
#[allow(rustdoc::all)]
pub mod crates_6d36906d {
    include!(concat!(env!("OUT_DIR"), "/crates_6d36906d.rs"));
}

/// The code that the present generator writes for the build script of `b3994ddc`.
#[allow(rustdoc::all)]
pub mod release_b3994ddc {
    generated!(bookings, "b3994ddc/bookings");
}

/// The crate that `b3994ddc` generated.
#[allow(rustdoc::all)]
pub mod crates_b3994ddc {
    include!(concat!(env!("OUT_DIR"), "/crates_b3994ddc.rs"));
}

/// The code that the current generator writes for the build script of `73bfd134`.
#[allow(rustdoc::all)]
pub mod release_73bfd134 {
    generated!(lockers, "73bfd134/lockers");
}

/// The crate that `73bfd134` generated.
#[allow(rustdoc::all)]
pub mod crates_73bfd134 {
    include!(concat!(env!("OUT_DIR"), "/crates_73bfd134.rs"));
}

/// The code that the current generator writes for the build script of `38fd8646`.
#[allow(rustdoc::all)]
pub mod release_38fd8646 {
    generated!(library, "38fd8646/library");
    generated!(fines, "38fd8646/fines");
}

/// The crates that `38fd8646` generated.
#[allow(rustdoc::all)]
#[allow(unused_attributes, reason = "`library` allows lints that only apply to a whole crate")]
pub mod crates_38fd8646 {
    include!(concat!(env!("OUT_DIR"), "/crates_38fd8646.rs"));
}

/// The code that the current generator writes for the build script of `7e8d2eb9`.
#[allow(rustdoc::all)]
pub mod release_7e8d2eb9 {
    generated!(desk, "7e8d2eb9/desk");
    generated!(catalog, "7e8d2eb9/catalog");
    generated!(holds, "7e8d2eb9/holds");
}

/// The crates that `7e8d2eb9` generated.
#[allow(rustdoc::all)]
#[allow(unused_attributes, reason = "they allow lints that only apply to a whole crate")]
pub mod crates_7e8d2eb9 {
    include!(concat!(env!("OUT_DIR"), "/crates_7e8d2eb9.rs"));
}

/// The code that the current generator writes for the build script of `c0f39597`.
#[allow(rustdoc::all)]
pub mod release_c0f39597 {
    generated!(counter, "c0f39597/counter");
    generated!(depot, "c0f39597/depot");
    generated!(editor, "c0f39597/editor");
    generated!(tracker, "c0f39597/tracker");
}

/// The crates that `c0f39597` generated.
#[allow(rustdoc::all)]
#[allow(unused_attributes, reason = "they allow lints that only apply to a whole crate")]
pub mod crates_c0f39597 {
    include!(concat!(env!("OUT_DIR"), "/crates_c0f39597.rs"));
}

/// The code that the current generator writes for the build script of `5ef1a01e`.
#[allow(rustdoc::all)]
pub mod release_5ef1a01e {
    generated!(narrator, "5ef1a01e/narrator");
    generated!(shelter, "5ef1a01e/shelter");
}

/// The crates that `5ef1a01e` generated.
#[allow(rustdoc::all)]
#[allow(unused_attributes, reason = "they allow lints that only apply to a whole crate")]
pub mod crates_5ef1a01e {
    include!(concat!(env!("OUT_DIR"), "/crates_5ef1a01e.rs"));
}

/// The code that the current generator writes for the build script of `4973a093`.
#[allow(rustdoc::all)]
pub mod release_4973a093 {
    generated!(buyer, "4973a093/buyer");
    generated!(shop, "4973a093/shop");
    generated!(till, "4973a093/till");
}

/// The crates that `4973a093` generated.
#[allow(rustdoc::all)]
#[allow(unused_attributes, reason = "they allow lints that only apply to a whole crate")]
pub mod crates_4973a093 {
    include!(concat!(env!("OUT_DIR"), "/crates_4973a093.rs"));
}
