//! Generates the code that the tests call.

mod progenitor;

use counterpart_build::{Build, Interface, Sides};

fn main() {
    billing();
    fastapi();
    grpc();
    validation();
    progenitor::generate();
}

/// The second service of the example `portal`.
fn billing() {
    Build::new("../../../examples/portal/contracts/billing.yaml")
        .interface(Interface::V2)
        .sides(Sides::Server)
        .compile();
}

/// A tolerant client from the document of `service.py`.
fn fastapi() {
    Build::new("../fastapi/openapi.json")
        .name("kilns")
        .interface(Interface::V2)
        .sides(Sides::Client)
        .tolerant()
        .compile();
}

/// The services that the tests call.
fn grpc() {
    Build::new("../grpc/protos/shop.proto")
        .input("../grpc/protos/ledger.proto")
        .include("../grpc/protos")
        .include("../protos")
        .name("shop")
        .compile();
    Build::new("../grpc/rest/library.proto").include("../grpc/rest").include("../protos").name("library").compile();
}

/// The messages whose checks the tests run.
fn validation() {
    Build::new("../validation/protos/rules.proto")
        .input("../validation/protos/old.proto")
        .include("../validation/protos")
        .include("../protos")
        .compile();
    Build::new("../validation/protos/front.proto")
        .include("../validation/protos")
        .include("../protos")
        .extern_package("rules", "::counterpart_interop_tests::validation::rules::types::rules")
        .extern_package("configured", "crate::extern_messages::configured")
        .compile();
}
