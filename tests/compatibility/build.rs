//! Runs the frozen build scripts, which generate the code for the frozen programs with the present
//! generator.

use std::path::{Path, PathBuf};
use std::{fs, io};

use counterpart_build::{Interface, Project, generate_proto_with_interface, projects, write};

mod release_58d03e5 {
    include!("fixtures/58d03e5/programs/build.rs");
}
mod release_f3c8d93 {
    include!("fixtures/f3c8d93/programs/build.rs");
}
mod release_50d1d47 {
    include!("fixtures/50d1d47/programs/build.rs");
}

fn main() -> Result<(), Box<dyn std::error::Error>> {
    release_58d03e5::main();
    release_f3c8d93::main();
    release_50d1d47::main();

    let out = PathBuf::from(std::env::var("OUT_DIR")?);
    let project = projects("fixtures/58d03e5/data/contracts".as_ref())?.remove(0);
    let unpublished = Project { published: Vec::new(), ..project };
    let product = generate_proto_with_interface(&unpublished, "cargo build", Interface::Legacy);
    assert!(!product.has_errors(), "{:?}", product.diagnostics);
    write::write(&out.join("legacy/grpc"), &product.files)?;

    // gRPC is generated as a crate. `include!` rejects the inner attributes of its root, but
    // `#[path]` accepts them.
    for folder in ["grpc", "legacy/grpc"] {
        let root = out.join(folder).join("src/lib.rs");
        fs::write(
            out.join(folder).with_extension("rs"),
            format!("#[path = {root:?}]\npub mod grpc;\n"),
        )?;
    }
    crates_as_modules("50d1d47", &out)?;
    Ok(())
}

/// Writes `crates_RELEASE.rs`, which has a module for each crate that the release generated.
///
/// As packages, each of them would be a member of the workspace or need a nested run of cargo.
fn crates_as_modules(release: &str, out: &Path) -> io::Result<()> {
    let crates = format!("fixtures/{release}/crates");
    let parent = format!("crates_{release}");
    println!("cargo::rerun-if-changed={crates}");
    let mut modules = String::new();
    for entry in fs::read_dir(&crates)? {
        let entry = entry?;
        let name = entry.file_name().display().to_string();
        let copy = out.join(&parent).join(&name);
        copy_into_module(&entry.path(), &copy, &format!("crate::{parent}::{name}::"))?;
        modules += &format!("#[path = {:?}]\npub mod {name};\n", copy.join("src/lib.rs"));
    }
    fs::write(out.join(parent).with_extension("rs"), modules)
}

/// Copies a crate. The only change is that paths from its root begin at the module.
fn copy_into_module(from: &Path, to: &Path, module: &str) -> io::Result<()> {
    if from.is_dir() {
        fs::create_dir_all(to)?;
        for entry in fs::read_dir(from)? {
            let name = entry?.file_name();
            copy_into_module(&from.join(&name), &to.join(&name), module)?;
        }
        Ok(())
    } else if from.extension().is_some_and(|extension| extension == "rs") {
        fs::write(to, fs::read_to_string(from)?.replace("crate::", module))
    } else {
        fs::copy(from, to).map(drop)
    }
}
