//! Generates a crate from each of Spector's documents.

use std::path::{Path, PathBuf};

use counterpart_build::write::File;
use counterpart_build::{Build, Layout, Membership, Package, Runtime};
use counterpart_model::Contract;
use counterpart_test_support::root;

/// The OpenAPI versions of the documents: their name in the score, and their folder.
pub const SETS: &[(&str, &str)] = &[("3.0", "3.0.0"), ("3.1", "3.1.0")];

#[derive(Debug)]
pub struct Document {
    /// The OpenAPI version.
    pub set: &'static str,
    /// The name of the crate, such as `encode-bytes`.
    pub name: String,
    pub contract: Contract,
    pub files: Vec<File>,
}

/// Generates the documents that the folder of a spec has for an OpenAPI version.
///
/// # Panics
///
/// If the folder cannot be read, or if nothing is generated from a document.
#[must_use]
pub fn of_spec(spec: &Path, (set, version): (&'static str, &str)) -> Vec<Document> {
    let name = spec.file_name().expect("a spec has a name").to_string_lossy();
    let generate = |path: &PathBuf| {
        let stem = path.file_stem().expect("a document has a name").to_string_lossy();
        let name = format!("{name}{}", stem.trim_start_matches("openapi"));
        Document::generate(set, &name, Build::new(path))
    };
    entries(&spec.join(version)).iter().map(generate).collect()
}

/// The entries of a folder, sorted; none if it does not exist.
///
/// # Panics
///
/// If an entry cannot be read.
#[must_use]
pub fn entries(folder: &Path) -> Vec<PathBuf> {
    let mut entries: Vec<PathBuf> = std::fs::read_dir(folder)
        .into_iter()
        .flatten()
        .map(|entry| entry.expect("the folder can be read").path())
        .collect();
    entries.sort();
    entries
}

impl Document {
    /// Generates a crate with a server and a client.
    ///
    /// # Panics
    ///
    /// If nothing is generated from the document.
    #[must_use]
    pub fn generate(set: &'static str, name: &str, build: Build) -> Self {
        let name = crate_name(name);
        let package =
            Package { name: name.clone(), runtime: runtime(), membership: Membership::Plain };
        let build =
            build.name(&name).shown("openapi.json").published(Vec::new()).command("cargo test");
        let generation = build.layout(Layout::Crate(package)).generate(&mut |_| ());
        let product = generation.expect("the options are valid").into_product();
        assert!(!product.files.is_empty(), "nothing is generated for {name}");
        let contract = product.contract.expect("what is generated has a model");
        Self { set, name, contract, files: product.files }
    }
}

fn runtime() -> Runtime {
    Runtime::Path(root().join("codegen/runtime").display().to_string())
}

/// `versioning_madeOptional.v1` → `versioning-madeoptional-v1`
fn crate_name(name: &str) -> String {
    name.chars()
        .map(|c| if c.is_ascii_alphanumeric() { c.to_ascii_lowercase() } else { '-' })
        .collect()
}
