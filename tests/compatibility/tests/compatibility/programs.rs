//! Runs the frozen programs. The frozen provider runs in the test of the hub's data.

use std::process::Command;

use counterpart::server::{Caller, Check, Failure, SecurityRequirement, Unauthenticated};
use counterpart_compatibility::{
    crates_5ef1a01e, crates_6d36906d, crates_7e8d2eb9, crates_29a69570, crates_38fd8646,
    crates_50d1d47, crates_73bfd134, crates_4973a093, crates_b3994ddc, crates_c0f39597,
    release_5ef1a01e, release_6d36906d, release_7e8d2eb9, release_29a69570, release_38fd8646,
    release_50d1d47, release_58d03e5, release_73bfd134, release_4973a093, release_b3994ddc,
    release_c0f39597, release_f3c8d93,
};
use tonic::transport::server::TcpIncoming;
use tonic::transport::{Endpoint, Server};

use crate::sample::output;

#[test]
fn the_programs_of_the_readmes_print_what_the_readmes_show() {
    let first = output(&mut Command::new(env!("CARGO_BIN_EXE_frozen-guestbook-58d03e5")));
    assert_eq!(first, "Ada signed\nrefused: one entry each\n1 entry in the book\n");
    let second = output(&mut Command::new(env!("CARGO_BIN_EXE_frozen-guestbook-f3c8d93")));
    assert_eq!(second, "Ada signed\nrejected: one entry per guest\n1 entry in the book\n");
}

#[tokio::test]
async fn legacy_handlers_respond_as_they_did() {
    let expected = [
        "404 Not Found",
        "first Some(1)",
        "done",
        "invalid (400)",
        "internal (500)",
        "internal (500)",
        "unauthenticated (401)",
    ];
    assert_eq!(release_58d03e5::jobs::run().await, expected);
    assert_eq!(crates_50d1d47::jobs_program::run().await, expected);
}

/// Connects the clients of a release to its servers. The releases have types of their own, with the
/// same names.
macro_rules! clients_and_servers {
    ($tests:ident, $release:ident, $unauthenticated:ty) => {
        mod $tests {
            use super::*;
            use $release::http::gate::{Gate, Refusal};
            use $release::http::server::{Authenticator, Credentials, Router};
            use $release::http_server::Vault;
            use $release::{grpc, grpc_client, grpc_server, http_client};

            struct Open;

            impl Authenticator for Open {
                async fn authenticate(
                    &self,
                    _: Credentials,
                    _: SecurityRequirement,
                ) -> Result<Caller, $unauthenticated> {
                    Ok(Caller::new("user", "ada"))
                }
            }

            impl Gate for Open {
                async fn check(&self, _: &Caller, _: Check<'_>) -> Result<(), Refusal> {
                    Ok(())
                }
            }

            #[tokio::test]
            async fn the_http_client_calls_the_server() {
                let service =
                    Router { chests: Vault, keys: Vault, authenticator: Open, gate: Open }
                        .into_service();
                let client = http_client::connect(service).with_bearer("token");
                assert_eq!(http_client::read(&client).await.unwrap(), 7);
                assert_eq!(http_client::fill(&client).await, "was full");
                assert_eq!(http_client::count(&client).await.unwrap(), 3);
            }

            #[tokio::test]
            async fn the_grpc_client_calls_the_server() {
                let incoming = TcpIncoming::bind(([127, 0, 0, 1], 0).into()).unwrap();
                let endpoint =
                    Endpoint::from_shared(format!("http://{}", incoming.local_addr().unwrap()))
                        .unwrap();
                let server = Server::builder().add_service(grpc::server::vault(grpc_server::Boxes));
                tokio::spawn(server.serve_with_incoming(incoming));
                let client = grpc_client::connect(endpoint.connect().await.unwrap());
                assert_eq!(grpc_client::read(&client).await.unwrap(), 7);
                assert_eq!(grpc_client::fill(&client).await.unwrap(), 4);
            }
        }
    };
}

clients_and_servers!(of_58d03e5, release_58d03e5, Unauthenticated);
clients_and_servers!(of_f3c8d93, release_f3c8d93, Failure<Unauthenticated>);
clients_and_servers!(on_crates_of_50d1d47, crates_50d1d47, Failure<Unauthenticated>);

/// A frozen file with tests, in which `api` is the generated code.
macro_rules! frozen_tests {
    ($name:ident, $file:literal, $($generated:ident)::+) => {
        mod $name {
            use super::$($generated)::+ as api;
            include!(concat!("../../fixtures/", $file));
        }
    };
}

frozen_tests!(shop, "50d1d47/programs/shop.rs", release_50d1d47::shop);
frozen_tests!(shop_on_released_crate, "50d1d47/programs/shop.rs", crates_50d1d47::shop);
frozen_tests!(till, "50d1d47/programs/till.rs", release_50d1d47::till);
frozen_tests!(till_on_released_crate, "50d1d47/programs/till.rs", crates_50d1d47::till);
frozen_tests!(backups, "50d1d47/programs/backups.rs", release_50d1d47::backups);
frozen_tests!(backups_on_released_crate, "50d1d47/programs/backups.rs", crates_50d1d47::backups);
frozen_tests!(own_types, "50d1d47/programs/own_types.rs", release_50d1d47::own_types);
frozen_tests!(
    own_types_on_released_crate,
    "50d1d47/programs/own_types.rs",
    crates_50d1d47::own_types
);
frozen_tests!(
    backups_v1_on_released_crate,
    "50d1d47/programs/backups_v1.rs",
    crates_50d1d47::backups_v1
);

frozen_tests!(library, "29a69570/programs/library.rs", release_29a69570::library);
frozen_tests!(library_on_released_crate, "29a69570/programs/library.rs", crates_29a69570::library);
frozen_tests!(orchard, "29a69570/programs/orchard.rs", release_29a69570::orchard);
frozen_tests!(orchard_on_released_crate, "29a69570/programs/orchard.rs", crates_29a69570::orchard);
frozen_tests!(notes, "29a69570/programs/notes.rs", release_29a69570::notes);
frozen_tests!(notes_on_released_crate, "29a69570/programs/notes.rs", crates_29a69570::notes);
frozen_tests!(workspace, "29a69570/programs/workspace.rs", release_29a69570);
frozen_tests!(workspace_on_released_crates, "29a69570/programs/workspace.rs", crates_29a69570);

frozen_tests!(tracker, "6d36906d/programs/tracker.rs", release_6d36906d::tracker);
frozen_tests!(tracker_on_released_crate, "6d36906d/programs/tracker.rs", crates_6d36906d::tracker);

frozen_tests!(bookings, "b3994ddc/programs/bookings.rs", release_b3994ddc::bookings);
frozen_tests!(
    bookings_on_released_crate,
    "b3994ddc/programs/bookings.rs",
    crates_b3994ddc::bookings
);

frozen_tests!(lockers, "73bfd134/programs/lockers.rs", release_73bfd134::lockers);
frozen_tests!(lockers_on_released_crate, "73bfd134/programs/lockers.rs", crates_73bfd134::lockers);

frozen_tests!(service, "38fd8646/programs/service.rs", release_38fd8646);
frozen_tests!(service_on_released_crates, "38fd8646/programs/service.rs", crates_38fd8646);

frozen_tests!(desk, "7e8d2eb9/programs/service.rs", release_7e8d2eb9);
frozen_tests!(desk_on_released_crates, "7e8d2eb9/programs/service.rs", crates_7e8d2eb9);

frozen_tests!(counter, "c0f39597/programs/service.rs", release_c0f39597);
frozen_tests!(counter_on_released_crates, "c0f39597/programs/service.rs", crates_c0f39597);

frozen_tests!(shelter, "5ef1a01e/programs/service.rs", release_5ef1a01e);
frozen_tests!(shelter_on_released_crates, "5ef1a01e/programs/service.rs", crates_5ef1a01e);

frozen_tests!(prices, "4973a093/programs/service.rs", release_4973a093);
frozen_tests!(prices_on_released_crates, "4973a093/programs/service.rs", crates_4973a093);

mod xtask {
    include!("../../fixtures/29a69570/programs/xtask.rs");
}

mod libraries {
    include!("../../fixtures/50d1d47/programs/libraries.rs");
}

mod plugin {
    use super::release_f3c8d93::my_project;
    include!("../../fixtures/f3c8d93/programs/plugin/tests/life_cycle.rs");
}

mod provisioner {
    include!("../../fixtures/f3c8d93/programs/provisioner/tests/conformance.rs");
}

/// Only crates have the feature `serde`, so the program that also runs on modules cannot use it.
#[test]
fn types_of_a_released_crate_have_the_traits_of_serde() {
    let json = serde_json::json!({ "kind": "card", "last": "4242" });
    let payment: counterpart_compatibility::crates_50d1d47::shop::types::OrderPayment =
        serde_json::from_value(json.clone()).unwrap();
    assert_eq!(serde_json::to_value(payment).unwrap(), json);
}

#[test]
fn messages_of_a_released_crate_are_written_as_proto_json() {
    let json = serde_json::json!({ "name": "notes/7", "viewCount": "3", "seal": "AQI=" });
    let note: crates_29a69570::notes::types::notes::v1::Note =
        serde_json::from_value(json.clone()).unwrap();
    assert_eq!(note.view_count, 3);
    assert_eq!(serde_json::to_value(note).unwrap(), json);
}

/// Only crates have this constant, so the program that also runs on modules can't use it.
#[test]
fn a_released_crate_lists_its_services() {
    let expected = [("library.v1.Till", "till::service")];
    assert_eq!(crates_38fd8646::fines::SERVICE_CONSTRUCTORS, expected);
}
