//! `cargo xtask demo`: takes `examples/guestbook` from its contract to a call, then to a change
//! that does not compile.

use std::path::PathBuf;
use std::process::Command;

use counterpart_build::{Build, Layout, Membership, Package, Runtime, write};

use crate::workspace::{self, Outcome, nested_cargo, root, target};

pub(crate) const DOCUMENT: &str = include_str!("../../examples/guestbook/openapi.yaml");
const PROGRAM: &str = include_str!("../../examples/guestbook/main.rs");

/// Without TLS, so that no C library is compiled.
pub(crate) const MANIFEST: &str = r#"[package]
name = "guestbook-demo"
edition = "2024"

[workspace]

[dependencies]
guestbook = { path = "guestbook", features = ["plain-http", "serve"] }
tokio = { version = "1", features = ["macros", "net", "rt-multi-thread"] }
"#;

const ONE_ERROR: &str = "code: { const: already_signed }";
const TWO_ERRORS: &str = "code: { enum: [already_signed, closed_today] }";

/// `cargo xtask demo`
pub(crate) fn run() -> Outcome {
    let project = Project::create(target().join("demo"), root().join("codegen/runtime"))?;
    println!("1. Generate a server and a client from examples/guestbook/openapi.yaml.\n");
    for file in project.generate(DOCUMENT)? {
        println!("guestbook/{}", file.path);
    }

    println!(
        "\n2. Compile examples/guestbook/main.rs, which implements the server, serves it and calls it.\n"
    );
    workspace::run(&mut project.cargo("run"))?;

    println!("\n3. Add an error to the contract, generate again, and compile the same program.\n");
    println!("- {ONE_ERROR}\n+ {TWO_ERRORS}\n");
    project.generate(&DOCUMENT.replace(ONE_ERROR, TWO_ERRORS))?;
    let output = project
        .cargo("build")
        .arg("--quiet")
        .output()
        .map_err(|error| format!("cargo: {error}"))?;
    let errors = String::from_utf8_lossy(&output.stderr);
    println!("{errors}");
    if !errors.contains("ClosedToday(_))` not covered") {
        return Err("the compiler should have reported the new error".to_owned());
    }
    println!("As intended, the program does not compile until it handles the new error.");
    println!("The project is in {}; the next run replaces it.", project.folder.display());
    Ok(())
}

/// A cargo project with the README's program.
pub(crate) struct Project {
    pub(crate) folder: PathBuf,
    /// The folder of the crate `counterpart`.
    runtime: PathBuf,
}

impl Project {
    pub(crate) fn create(folder: PathBuf, runtime: PathBuf) -> Outcome<Self> {
        let project = Self { folder, runtime };
        let lock = std::fs::read_to_string(root().join("Cargo.lock"))
            .map_err(|error| format!("Cargo.lock: {error}"))?;
        project.write("Cargo.lock", &lock)?;
        project.write("Cargo.toml", MANIFEST)?;
        project.write("src/main.rs", PROGRAM)?;
        Ok(project)
    }

    pub(crate) fn generate(&self, document: &str) -> Outcome<Vec<write::File>> {
        self.write("openapi.yaml", document)?;
        let name = "guestbook".to_owned();
        let runtime = Runtime::Path(self.runtime.display().to_string());
        let layout =
            Layout::Crate(Package { name: name.clone(), runtime, membership: Membership::Plain });
        let build = Build::new(self.folder.join("openapi.yaml")).name(name);
        let product = build.layout(layout).generate(&mut |_| ())?.into_product();
        if product.has_errors() {
            return Err("the contract has errors; `counterpart check` lists them".to_owned());
        }
        write::write(&self.folder.join("guestbook"), &product.files)
            .map_err(|error| error.to_string())?;
        Ok(product.files)
    }

    fn cargo(&self, subcommand: &str) -> Command {
        let mut command = nested_cargo();
        command.arg(subcommand).arg("--manifest-path").arg(self.folder.join("Cargo.toml"));
        command
    }

    pub(crate) fn write(&self, file: &str, text: &str) -> Outcome {
        let path = self.folder.join(file);
        let folder = path.parent().map_or(Ok(()), std::fs::create_dir_all);
        folder
            .and_then(|()| std::fs::write(&path, text))
            .map_err(|error| format!("{}: {error}", path.display()))
    }
}
