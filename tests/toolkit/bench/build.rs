//! Generates the gRPC services twice: with Counterpart, and with tonic's generator on the same
//! messages.

fn main() -> Result<(), Box<dyn std::error::Error>> {
    counterpart_build::Build::new("protos/echo.proto")
        .include("protos")
        .include("../protos")
        .compile();
    let library = counterpart_build::Build::new("../grpc/rest/library.proto").name("library");
    library
        .include("../grpc/rest")
        .include("../protos")
        .sides(counterpart_build::Sides::Server)
        .compile();
    let descriptors = protox::compile(["echo.proto"], ["protos", "../protos"])?;
    let tonic = tonic_prost_build::configure()
        .build_transport(false)
        .extern_path(".echo", "crate::grpc::ours::types::echo");
    Ok(tonic.compile_fds(descriptors)?)
}
