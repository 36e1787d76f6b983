//! Measures how long a generated crate takes to compile, without its dependencies.

use std::path::{Path, PathBuf};

use super::step::{cargo_step, folder};
use crate::corpus::crate_name;
use crate::cost::Cost;
use crate::workspace::{Outcome, cargo, root, run};

/// A generated crate.
pub(super) struct Generated {
    package: String,
    folder: PathBuf,
    /// An empty crate with the same dependencies, which is compiled first. Crates of this
    /// repository have none; they are compiled twice instead.
    empty: Option<PathBuf>,
}

const BOTH_SIDES: &str = "client,server";

impl Generated {
    /// The generated crate of one of this repository's contracts.
    pub(super) fn contract(package: &str) -> Self {
        Self { package: package.to_owned(), folder: root(), empty: None }
    }

    /// The crate that `bench-step` has written for a document.
    pub(super) fn document(name: &str) -> Outcome<Self> {
        let package = crate_name(name);
        let folder = folder(name);
        let empty = folder.with_extension("dependencies");
        let fault = |error: std::io::Error| format!("{}: {error}", empty.display());
        std::fs::create_dir_all(empty.join("src")).map_err(fault)?;
        std::fs::write(empty.join("src/lib.rs"), "//! Nothing.\n").map_err(fault)?;
        std::fs::copy(folder.join("Cargo.toml"), empty.join("Cargo.toml")).map_err(fault)?;
        // The versions that this repository is tested with. They need no download.
        for folder in [&folder, &empty] {
            std::fs::copy(root().join("Cargo.lock"), folder.join("Cargo.lock")).map_err(fault)?;
        }
        Ok(Self { package, folder, empty: Some(empty) })
    }

    /// The cost of `cargo check` or `cargo build` when all dependencies are compiled.
    pub(super) fn cost(&self, what: &str) -> Outcome<Cost> {
        let features = ["--no-default-features", "--features", BOTH_SIDES];
        let before = self.empty.as_ref().unwrap_or(&self.folder);
        run(cargo().args(self.arguments(what, before)).args(features))?;
        run(cargo().args(self.arguments("clean", &self.folder)))?;
        let mut arguments = self.arguments(what, &self.folder);
        arguments.extend(["--offline", "--quiet"].into_iter().chain(features).map(str::to_owned));
        cargo_step(&arguments)
    }

    fn arguments(&self, what: &str, folder: &Path) -> Vec<String> {
        let manifest = folder.join("Cargo.toml").display().to_string();
        let target = root().join("target/bench/build").display().to_string();
        [what, "--package", &self.package, "--manifest-path", &manifest, "--target-dir", &target]
            .map(str::to_owned)
            .into()
    }
}
