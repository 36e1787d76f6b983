//! A workspace with generated crates, and a program that checks them.

use std::path::{Path, PathBuf};

use counterpart_build::write::{self, File};
use counterpart_build::{Build, Layout, Membership, Package, Runtime};
use counterpart_diagnostic::render;
use counterpart_test_support::dependencies::{manifest_table, reusing_cargo};
use counterpart_test_support::drift::write_if_changed;
use counterpart_test_support::random::{sample_or_all, seed};
use counterpart_test_support::root;
use serde_json::Value;

pub(super) struct Project {
    name: &'static str,
    folder: PathBuf,
    crates: Vec<String>,
    /// Items of the program, and statements of its `main`.
    items: String,
    statements: String,
}

impl Project {
    pub(super) fn new(name: &'static str) -> Self {
        let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("crds-{name}"));
        Self { name, folder, crates: Vec::new(), items: String::new(), statements: String::new() }
    }

    /// Saves definitions as a file.
    pub(super) fn input(&self, name: &str, definitions: &Value) -> PathBuf {
        let path = self.folder.join(format!("inputs/{name}.json"));
        write_if_changed(&path, &format!("{definitions:#}"));
        path
    }

    pub(super) fn add_crate(&mut self, name: &str, input: &Path) {
        let runtime = Runtime::Path(root().join("codegen/runtime").display().to_string());
        let package = Package { name: name.to_owned(), runtime, membership: Membership::Plain };
        let files = generate(input, Layout::Crate(package));
        write::write(&self.folder.join(name), &files).unwrap();
        self.crates.push(name.to_owned());
        self.try_kinds(name, &files);
    }

    /// Includes code as that of a build script is included, in the module `kinds`.
    pub(super) fn add_modules(&mut self, input: &Path) {
        let files = generate(input, Layout::Modules);
        write::write(&self.folder.join("out"), &files).unwrap();
        self.items += "mod kinds { include!(\"../out/mod.rs\"); }\n";
        self.try_kinds("kinds", &files);
    }

    /// Adds a module whose function `check` is called.
    pub(super) fn add_checks(&mut self, source: &str) {
        let module = format!("checks{}", self.items.lines().count());
        write_if_changed(&self.folder.join(format!("src/{module}.rs")), source);
        self.items += &format!("mod {module};\n");
        self.statements += &format!("{module}::check();\n");
    }

    fn try_kinds(&mut self, root: &str, files: &[File]) {
        let before = self.statements.len();
        for file in files {
            let Some((_, declaration)) = file.text.split_once("\nkind! {\n") else { continue };
            let head =
                declaration.lines().find_map(|line| line.strip_prefix("    pub struct ")).unwrap();
            let module =
                file.path.trim_start_matches("src/").trim_end_matches(".rs").replace('/', "::");
            let kind = format!("{root}::{module}::{}", head.trim_end_matches(" {"));
            let objects = sample_or_all(20, 200);
            self.statements += &format!(
                "round_trip::check::<{kind}>({kind}::DEFINITION, {}, {objects});\n",
                seed()
            );
        }
        assert!(self.statements.len() > before, "{root} has no kind");
    }

    pub(super) fn run(&self) {
        let Self { name, folder, crates, items, statements } = self;
        let mut manifest = format!(
            "[package]\nname = \"crds-{name}\"\nedition = \"2024\"\n[workspace]\n[dependencies]\n\
             counterpart-kube = {{ path = {:?}, features = [\"cel\", \"schemars\"] }}\nschemars = \"1\"\n\
             kube = {{ version = \"*\", default-features = false, features = [\"derive\"] }}\nfastrand = \"*\"\nserde = \"*\"\nserde_json = \"*\"\n\
             serde-saphyr = {{ version = \"*\", default-features = false, features = [\"deserialize\"] }}\n",
            root().join("codegen/runtime-kube").display().to_string()
        );
        manifest.extend(crates.iter().map(|name| format!("{name}.path = {name:?}\n")));
        write_if_changed(&folder.join("Cargo.toml"), &(manifest + &manifest_table()));
        write_if_changed(
            &folder.join("src/round_trip.rs"),
            include_str!("../../../crds/fixtures/round_trip.rs"),
        );
        write_if_changed(
            &folder.join("src/main.rs"),
            &format!("mod round_trip;\n{items}fn main() {{\n{statements}}}\n"),
        );
        std::fs::copy(root().join("Cargo.lock"), folder.join("Cargo.lock")).unwrap();
        let output = reusing_cargo(folder).args(["run", "--quiet"]).output().unwrap();
        let text = String::from_utf8_lossy(&output.stderr);
        assert!(output.status.success() && !text.contains("warning"), "{text}");
    }
}

pub(super) fn generate(input: &Path, layout: Layout) -> Vec<File> {
    let product = Build::new(input).layout(layout).generate(&mut |_| ()).unwrap().into_product();
    assert!(
        !product.has_errors(),
        "{}",
        render::text(&product.diagnostics, &product.sources, render::Style::Plain)
    );
    product.files
}
