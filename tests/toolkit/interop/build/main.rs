//! Generates the code that the tests call.

mod evolution;
mod progenitor;

use counterpart_build::{Build, Prost, Sides};

fn main() {
    billing();
    evolution::generate();
    fastapi();
    field_guards();
    grpc();
    library_client();
    validation();
    tuned();
    profiles();
    progenitor::generate();
}

/// The second service of the example `portal`.
fn billing() {
    Build::new("../../../examples/portal/contracts/billing.yaml").sides(Sides::Server).compile();
}

/// A tolerant client from the document of `service.py`.
fn fastapi() {
    Build::new("../fastapi/openapi.json").name("kilns").sides(Sides::Client).tolerant().compile();
}

/// Services with `INPUT_ONLY`, `OUTPUT_ONLY` and enum fields.
fn field_guards() {
    let protos = |name: &str| {
        let build = Build::new(format!("../grpc/guards/{name}.proto"));
        build.include("../grpc/guards").include("../protos")
    };
    protos("locks").compile();
    protos("accounts").extern_package("locks", "crate::accounts::locks::types::locks").compile();
}

/// The services that the tests call.
fn grpc() {
    Build::new("../grpc/rest/library.proto")
        .include("../grpc/rest")
        .include("../protos")
        .name("library")
        .compile();
    Build::new("../grpc/rest/archive.proto").include("../grpc/rest").include("../protos").compile();
    Build::new("../grpc/connect/chat.proto")
        .include("../grpc/connect")
        .include("../protos")
        .compile();
}

/// A client from the OpenAPI document of protos. `compile` would make cargo watch that file, which
/// each run writes.
fn library_client() {
    let out = std::path::PathBuf::from(std::env::var_os("OUT_DIR").expect("cargo sets it"));
    let protos =
        Build::new("../grpc/rest/library.proto").include("../grpc/rest").include("../protos");
    let document = out.join("library.json");
    std::fs::write(&document, protos.rest_document().expect("the protos are valid"))
        .expect("the folder exists");
    let build = Build::new(document).sides(Sides::Client);
    let product = build.generate(&mut |_| ()).expect("the options are valid").into_product();
    assert!(!product.has_errors(), "{:?}", product.diagnostics);
    counterpart_build::write::write(&out.join("library-client"), &product.files)
        .expect("the folder can be written");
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
    Build::new("../validation/protos/booking.proto")
        .include("../validation/protos")
        .include("../protos")
        .extern_package("configured", "crate::extern_messages::configured")
        .prost(Prost::new().btree_map("Booking.rooms").bytes("Booking.token"))
        .compile();
}

/// Messages with each setting of prost.
fn tuned() {
    let prost = Prost::new()
        .bytes(".tuned.Shipment")
        .btree_map("Shipment.labels")
        .type_attribute(".tuned.Address", "#[derive(serde::Serialize)]")
        .message_attribute("Address", "#[serde(rename_all = \"camelCase\")]")
        .enum_attribute("Address.Kind", "#[serde(rename_all = \"kebab-case\")]")
        .field_attribute("Kind.KIND_HOME", "#[serde(rename = \"house\")]")
        .extern_path(
            ".rules.Tag",
            "::counterpart_interop_tests::validation::rules::types::rules::Tag",
        )
        .extern_path(
            ".google.protobuf.Int32Value",
            "crate::extern_messages::configured::Int32Value",
        )
        .type_name_domain(".", "type.googleapis.com")
        .type_name_domain("Address", "example.com");
    let build = Build::new("../validation/protos/tuned.proto")
        .include("../validation/protos")
        .include("../protos");
    build.prost(prost).compile();
}

/// A resource for partial updates.
fn profiles() {
    Build::new("../validation/protos/profiles.proto")
        .include("../validation/protos")
        .include("../protos")
        .compile();
}
