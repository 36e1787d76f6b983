//! Build scripts: from a document to modules in `OUT_DIR`.

use std::path::{Path, PathBuf};

use counterpart_diagnostic::Severity;
use counterpart_diagnostic::render::{self, Style};
use counterpart_emit::{Enums, Interface, Sides};

use crate::pipeline::{Settings, generate_with_interface};
use crate::published::published_folder;
use crate::write;

/// Generates modules from an OpenAPI document into `OUT_DIR`, in a folder that is named after the document: those of
/// `openapi.yaml` are in `openapi/`. Cargo runs the build script again when a file of the document changes.
///
/// ```no_run
/// counterpart_build::compile("openapi.yaml");
/// ```
///
/// # Panics
///
/// If the document has errors, or `OUT_DIR` cannot be written to. Cargo then shows the diagnostics and fails the build.
pub fn compile(document: impl AsRef<Path>) {
    Build::new(document).compile();
}

/// Options for [`compile`].
///
/// ```no_run
/// use counterpart_build::{Build, Sides};
///
/// Build::new("petstore.yaml").name("pets").sides(Sides::Client).compile();
/// ```
#[derive(Debug, Clone)]
pub struct Build {
    settings: Settings,
    interface: Interface,
}

impl Build {
    /// Generates a client and a server, in a folder that is named after the document.
    pub fn new(document: impl AsRef<Path>) -> Self {
        Self { settings: Settings::new(document.as_ref()), interface: Interface::default() }
    }

    /// Sets the name of the contract, which is also the folder below `OUT_DIR`.
    #[must_use]
    pub fn name(mut self, name: impl Into<String>) -> Self {
        self.settings.name = name.into();
        self
    }

    /// Generates only the client or only the server.
    #[must_use]
    pub fn sides(mut self, sides: Sides) -> Self {
        self.settings.sides = sides;
        self
    }

    /// Decides what happens to values that enumerations do not list.
    #[must_use]
    pub fn enums(mut self, enums: Enums) -> Self {
        self.settings.enums = enums;
        self
    }

    /// Selects the shapes and names of the generated code. The default is [`Interface::V1`].
    #[must_use]
    pub fn interface(mut self, interface: Interface) -> Self {
        self.interface = interface;
        self
    }

    /// Generates the modules, as [`compile`] does.
    ///
    /// # Panics
    ///
    /// If the document has errors, or `OUT_DIR` cannot be written to.
    pub fn compile(&self) {
        let out = std::env::var_os("OUT_DIR").map(PathBuf::from).expect("cargo sets `OUT_DIR` for build scripts");
        if let Err(message) = self.compile_into(&out) {
            #[expect(clippy::panic, reason = "a build script fails by a panic; cargo shows the message")]
            {
                panic!("{message}");
            }
        }
    }

    /// Generates the modules into a folder below `folder`, and prints the files that cargo has to watch.
    ///
    /// # Errors
    ///
    /// The diagnostics as text, or the file that cannot be written.
    pub fn compile_into(&self, folder: &Path) -> Result<(), String> {
        let document = &self.settings.document;
        let product = generate_with_interface(&self.settings, self.interface, &mut |_| ());
        let published = Some(published_folder(document)).filter(|folder| folder.exists());
        for path in [document].into_iter().chain(&product.documents).chain(&published) {
            println!("cargo::rerun-if-changed={}", path.display());
        }
        let text = render::text(&product.diagnostics, &product.sources, Style::Plain);
        if product.has_errors() {
            return Err(format!("{} has errors\n{text}", document.display()));
        }
        let skipped = product.count(Severity::Skipped);
        if skipped > 0 {
            println!(
                "cargo::warning={}: {skipped} unsupported parts are skipped; `counterpart check` lists them",
                document.display()
            );
        }
        let written = write::write(&folder.join(&self.settings.name), &product.files);
        written.map(drop).map_err(|error| format!("{}: {error}", folder.display()))
    }
}
