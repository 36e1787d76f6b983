//! Generates the protos twice: with Counterpart, and with tonic and pbjson.

use counterpart_build::{Build, Sides};

pub(crate) fn generate() -> Result<(), Box<dyn std::error::Error>> {
    for proto in ["contracts/shapes.proto", "contracts/shop.proto"] {
        let ours = Build::new(proto).include("contracts").include("../protos");
        ours.sides(Sides::Server).compile();
    }

    Build::new("contracts/echo.proto").include("contracts").compile();
    tonic_prost_build::configure().compile_fds(protox::compile(["echo.proto"], ["contracts"])?)?;

    let descriptors = protox::compile(["shapes.proto", "shop.proto"], ["contracts", "../protos"])?;
    let mut pbjson = pbjson_build::Builder::new();
    for file in &descriptors.file {
        pbjson.register_file_descriptor(file.clone());
    }
    pbjson.build(&[".shapes", ".shop"])?;

    let tonic = tonic_prost_build::configure()
        .build_client(false)
        .compile_well_known_types(true)
        .extern_path(".google.protobuf", "::pbjson_types");
    Ok(tonic.compile_fds(descriptors)?)
}
