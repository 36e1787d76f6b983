//! Runs the frozen build scripts, which generate the code for the frozen programs with the present generator.

use std::path::PathBuf;

use counterpart_build::{Interface, Project, generate_proto_with_interface, projects, write};

mod release_58d03e5 {
    include!("fixtures/58d03e5/programs/build.rs");
}
mod release_f3c8d93 {
    include!("fixtures/f3c8d93/programs/build.rs");
}

fn main() -> Result<(), Box<dyn std::error::Error>> {
    release_58d03e5::main();
    release_f3c8d93::main();

    let out = PathBuf::from(std::env::var("OUT_DIR")?);
    let project = projects("fixtures/58d03e5/data/contracts".as_ref())?.remove(0);
    let unpublished = Project { published: Vec::new(), ..project };
    let product = generate_proto_with_interface(&unpublished, "cargo build", Interface::Legacy);
    assert!(!product.has_errors(), "{:?}", product.diagnostics);
    write::write(&out.join("legacy/grpc"), &product.files)?;

    // gRPC is generated as a crate. `include!` rejects the inner attributes of its root, but `#[path]` accepts them.
    for folder in ["grpc", "legacy/grpc"] {
        let root = out.join(folder).join("src/lib.rs");
        std::fs::write(out.join(folder).with_extension("rs"), format!("#[path = {root:?}]\npub mod grpc;\n"))?;
    }
    Ok(())
}
