//! Build scripts: from a contract to modules in `OUT_DIR`.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use counterpart_diagnostic::Severity;
use counterpart_diagnostic::codes;
use counterpart_diagnostic::render::{self, Style};

use crate::build::Build;
use crate::language::Language;
use crate::product::Generation;
use crate::published::{published_folder, snapshot_folder};
use crate::write;

/// Generates modules from a contract into `OUT_DIR`, in a folder that is named after the input: those of `openapi.yaml`
/// are in `openapi/`. Cargo runs the build script again when a file of the contract changes.
///
/// ```no_run
/// counterpart_build::compile("openapi.yaml");
/// ```
///
/// # Panics
///
/// If the contract has errors, or `OUT_DIR` cannot be written to. Cargo then shows the diagnostics and fails the build.
pub fn compile(document: impl AsRef<Path>) {
    Build::new(document).compile();
}

impl Build {
    /// Generates the modules, as [`compile`] does.
    ///
    /// # Panics
    ///
    /// If the contract has errors, an option has no effect on it, or `OUT_DIR` cannot be written to.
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
    /// The diagnostics as text, a wrong option, or the file that cannot be written.
    pub fn compile_into(&self, folder: &Path) -> Result<(), String> {
        let generation = self.generate(&mut |_| ());
        for path in self.watched(generation.as_ref().ok(), folder) {
            println!("cargo::rerun-if-changed={}", path.display());
        }
        let (product, input) = (generation?.into_product(), self.first_input().display());
        if product.has_errors() {
            let text = render::text(&product.diagnostics, &product.sources, Style::Plain);
            return Err(format!("{input} has errors\n{text}"));
        }
        let skipped = product.count(Severity::Skipped);
        if skipped > 0 {
            println!("cargo::warning={input}: {skipped} unsupported parts are skipped; `counterpart check` lists them");
        }
        let untyped = product.diagnostics.losses().types;
        if untyped > 0 {
            println!("cargo::warning={input}: {untyped} of the schemas became `Json`; `counterpart check` lists them");
        }
        // Nothing else would tell that a file of the user has no effect, or that data is lost.
        let shown = [codes::proto::STRAY_DECLARATIONS, codes::lint::LOSSY_UNION];
        for diagnostic in product.diagnostics.iter().filter(|diagnostic| shown.contains(&diagnostic.code)) {
            println!("cargo::warning={}", render::escape(&diagnostic.message));
        }
        let written = write::write(&folder.join(self.contract_name()), &product.files);
        written.map(drop).map_err(|error| format!("{}: {error}", folder.display()))
    }

    /// The files and folders on which the result depends. `output` is the folder that is written to.
    fn watched(&self, generation: Option<&Generation>, output: &Path) -> BTreeSet<PathBuf> {
        let inputs = self.inputs();
        let mut paths = BTreeSet::from_iter(inputs.clone());
        paths.extend(self.overlays.iter().cloned());
        if let Some(generation) = generation {
            paths.extend(generation.product.documents.iter().chain(&generation.folders).cloned());
            let published = match generation.language {
                Language::OpenApi => published_folder(self.first_input()),
                Language::Proto | Language::Crd => snapshot_folder(&inputs),
            };
            // Cargo runs the script in every build if a path does not exist.
            paths.extend(Some(published).filter(|folder| folder.exists()));
            paths.extend(self.published.iter().flatten().cloned());
        }
        // Cargo watches everything below a folder, and build output and git's own files change all the time.
        let output = output.canonicalize().unwrap_or_else(|_| output.to_owned());
        let is_restless = |path: &PathBuf| {
            path.canonicalize().is_ok_and(|path| output.starts_with(path))
                || [".git", "target/CACHEDIR.TAG"].iter().any(|name| path.join(name).exists())
        };
        paths.retain(|path| !is_restless(path));
        paths
    }
}
