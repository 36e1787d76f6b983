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
mod release_29a69570 {
    include!("fixtures/29a69570/programs/build.rs");
}
mod release_6d36906d {
    include!("fixtures/6d36906d/programs/build.rs");
}
mod release_b3994ddc {
    include!("fixtures/b3994ddc/programs/build.rs");
}
mod release_73bfd134 {
    include!("fixtures/73bfd134/programs/build.rs");
}
mod release_38fd8646 {
    include!("fixtures/38fd8646/programs/build.rs");
}
mod release_7e8d2eb9 {
    include!("fixtures/7e8d2eb9/programs/build.rs");
}
mod release_c0f39597 {
    include!("fixtures/c0f39597/programs/build.rs");
}
mod release_5ef1a01e {
    include!("fixtures/5ef1a01e/programs/build.rs");
}
mod release_4973a093 {
    include!("fixtures/4973a093/programs/build.rs");
}

fn main() -> Result<(), Box<dyn std::error::Error>> {
    release_58d03e5::main();
    release_f3c8d93::main();
    release_50d1d47::main();
    release_29a69570::main();
    release_6d36906d::main();
    release_b3994ddc::main();
    release_73bfd134::main();
    release_38fd8646::main();
    release_7e8d2eb9::main();
    release_c0f39597::main();
    release_5ef1a01e::main();
    release_4973a093::main();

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

    for release in [
        "50d1d47", "29a69570", "6d36906d", "b3994ddc", "73bfd134", "38fd8646", "7e8d2eb9",
        "c0f39597", "5ef1a01e", "4973a093",
    ] {
        let crates = format!("fixtures/{release}/crates");
        println!("cargo::rerun-if-changed={crates}");
        crates_as_modules(crates.as_ref(), &format!("crates_{release}"), &out)?;
    }
    crates_as_modules(&out.join("29a69570/crates"), "release_29a69570", &out)?;
    Ok(())
}

/// Writes `PARENT.rs`, the content of a module that has a child for each crate in a folder.
///
/// As packages, each of them would be a member of the workspace or need a nested run of cargo.
fn crates_as_modules(crates: &Path, parent: &str, out: &Path) -> io::Result<()> {
    let mut modules = String::new();
    for entry in fs::read_dir(crates)? {
        let entry = entry?;
        let name = entry.file_name().display().to_string();
        let copy = out.join(parent).join(&name);

        // `shop_types` and `depot` are the only crates on which others depend.
        let move_paths = |code: &str| {
            code.replace("crate::", &format!("crate::{parent}::{name}::"))
                .replace(" ::shop_types::", &format!(" crate::{parent}::shop_types::"))
                .replace(" ::depot::", &format!(" crate::{parent}::depot::"))
        };
        copy_crate(&entry.path(), &copy, &move_paths)?;
        modules += &format!("#[path = {:?}]\npub mod {name};\n", copy.join("src/lib.rs"));
    }
    fs::write(out.join(parent).with_extension("rs"), modules)
}

/// Copies a folder, and passes the text of each Rust file through `edit`.
fn copy_crate(from: &Path, to: &Path, edit: &dyn Fn(&str) -> String) -> io::Result<()> {
    if from.is_dir() {
        fs::create_dir_all(to)?;
        for entry in fs::read_dir(from)? {
            let name = entry?.file_name();
            copy_crate(&from.join(&name), &to.join(&name), edit)?;
        }
        Ok(())
    } else if from.extension().is_some_and(|extension| extension == "rs") {
        fs::write(to, edit(&fs::read_to_string(from)?))
    } else {
        fs::copy(from, to).map(drop)
    }
}
