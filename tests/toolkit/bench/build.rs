//! Generates the gRPC services twice: with Counterpart, and with tonic's generator on the same
//! messages. Also generates the HTTP server and client for file transfers.

fn main() -> Result<(), Box<dyn std::error::Error>> {
    // reqwest's `http2` feature would change the workspace's tests, so only `cargo xtask bench`
    // enables it, and then sets this variable.
    println!("cargo::rerun-if-env-changed=COUNTERPART_REQWEST_HTTP2");
    println!("cargo::rustc-check-cfg=cfg(reqwest_http2)");
    if std::env::var_os("COUNTERPART_REQWEST_HTTP2").is_some() {
        println!("cargo::rustc-cfg=reqwest_http2");
    }

    counterpart_build::Build::new("files.yaml").compile();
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
