//! Build scripts: from a contract to modules in `OUT_DIR`.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use counterpart_diagnostic::Severity;
use counterpart_diagnostic::codes;
use counterpart_diagnostic::render;

use crate::build::Build;
use crate::product::{Generation, Product};
use crate::read::Language;
use crate::versions::directory::{published_folder, snapshot_folder};
use crate::write;

impl Build {
    /// Generates modules in a subdirectory of `OUT_DIR` named after the input, such as `openapi/`
    /// for `openapi.yaml`. Cargo reruns the build script whenever one of the contract's files
    /// changes.
    ///
    /// ```no_run
    /// use counterpart_build::Build;
    ///
    /// Build::new("openapi.yaml").compile();
    /// ```
    ///
    /// rust-analyzer can find the code in `OUT_DIR` as long as `cargo.buildScripts.enable` is on.
    /// To write to a different directory, call `compile_into` and update the path in `include!`.
    ///
    /// # Panics
    ///
    /// Panics if the contract has errors, an option doesn't apply to it, or `OUT_DIR` isn't
    /// writable.
    pub fn compile(&self) {
        let out = std::env::var_os("OUT_DIR")
            .map(PathBuf::from)
            .expect("cargo sets `OUT_DIR` for build scripts");
        if let Err(message) = self.compile_into(&out) {
            #[expect(
                clippy::panic,
                reason = "a build script fails by a panic; cargo shows the message"
            )]
            {
                panic!("{message}");
            }
        }
    }

    /// Generates modules in a subdirectory of `folder`, and tells Cargo which files to watch.
    ///
    /// # Errors
    ///
    /// Returns the formatted diagnostics, or a message about an invalid option or a file that
    /// couldn't be written.
    pub fn compile_into(&self, folder: &Path) -> Result<(), String> {
        let generation = self.generate(&mut |_| ());
        for path in self.watched(generation.as_ref().ok(), folder) {
            println!("cargo::rerun-if-changed={}", path.display());
        }
        let generation = generation?;
        let product = generation.product();
        let input = self.settings.first_input().display();
        if product.has_errors() {
            let text = product.diagnostics_text();
            return Err(format!("{input} has errors\n{text}"));
        }
        let package = std::env::var_os("CARGO_MANIFEST_DIR").map(PathBuf::from);
        let note = generation.recursion_limit_note(package.as_slice());
        for warning in self.warnings(product).into_iter().chain(note) {
            println!("cargo::warning={}", render::escape(&warning));
        }
        let written = write::write(&folder.join(self.settings.contract_name()), &product.files);
        written.map(drop).map_err(|error| format!("{}: {error}", folder.display()))
    }

    /// The lines that cargo shows. The other diagnostics would be too many, and are left to
    /// `counterpart check`.
    fn warnings(&self, product: &Product) -> Vec<String> {
        let input = self.settings.first_input().display();
        let mut warnings = Vec::new();
        let skipped = product.count(Severity::Skipped);
        if skipped > 0 {
            warnings.push(format!(
                "{input}: skipped {skipped} unsupported parts; run `counterpart check` to list \
                 them"
            ));
        }
        let untyped = product.diagnostics.losses().types;
        if untyped > 0 {
            warnings.push(format!(
                "{input}: {untyped} of the schemas fell back to `Json`; run `counterpart check` \
                 to list them"
            ));
        }
        // Nothing else would tell that a file of the user has no effect, or that data is lost.
        let shown = [
            codes::load::UNRELATED_FILE,
            codes::proto::STRAY_DECLARATIONS,
            codes::proto::RULE_EXPRESSION,
            codes::operation::FIRST_POSITION,
        ];
        let shown =
            product.diagnostics.iter().filter(|diagnostic| shown.contains(&diagnostic.code));
        warnings.extend(shown.map(|diagnostic| diagnostic.message.clone()));
        let omitted = product
            .diagnostics
            .iter()
            .filter(|diagnostic| diagnostic.code == codes::proto::IMPORTED_SERVICES);
        for diagnostic in omitted.filter(|diagnostic| diagnostic.severity == Severity::Warning) {
            warnings.push(format!("{}; add it with `.input(…)`", diagnostic.message));
        }
        warnings
    }

    /// The files and folders on which the result depends. `output` is the folder that is written
    /// to.
    fn watched(&self, generation: Option<&Generation>, output: &Path) -> BTreeSet<PathBuf> {
        let inputs = self.inputs();
        let mut paths = BTreeSet::from_iter(inputs.clone());
        paths.extend(self.settings.overlays.iter().cloned());
        if let Some(generation) = generation {
            paths.extend(
                generation.product.documents.iter().chain(&generation.facts.folders).cloned(),
            );
            let published = match generation.language {
                Language::OpenApi => published_folder(self.settings.first_input()),
                Language::Proto | Language::Crd => snapshot_folder(&inputs),
            };
            // Cargo runs the script in every build if a path does not exist.
            paths.extend(Some(published).filter(|folder| folder.exists()));
            paths.extend(self.settings.published.iter().flatten().cloned());
        }
        // Cargo watches everything below a folder, and build output and git's own files change all
        // the time.
        let output = output.canonicalize().unwrap_or_else(|_| output.to_owned());
        let is_restless = |path: &PathBuf| {
            path.canonicalize().is_ok_and(|path| output.starts_with(path))
                || [".git", "target/CACHEDIR.TAG"].iter().any(|name| path.join(name).exists())
        };
        paths.retain(|path| !is_restless(path));
        paths
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const DOCUMENT: &str = "
        openapi: 3.1.0
        info: { title: Shop, version: 1.0.0 }
        paths:
          /orders: { delete: { operationId: purge, security: [{ login: [staff] }], responses: &done { '204': { description: Done. } } } }
        webhooks: { paid: { post: { responses: *done } }, sent: { post: { responses: *done } } }
        components: { securitySchemes: { login: { type: http, scheme: bearer } } }";

    #[test]
    fn a_refused_hidden_file_gets_a_warning() {
        let folder =
            std::env::temp_dir().join(format!("counterpart-hidden-{}", std::process::id()));
        std::fs::create_dir_all(&folder).unwrap();
        std::fs::write(folder.join(".env"), "TOKEN=dummy").unwrap();
        let document = format!("{DOCUMENT}\n        x-logo: {{ $ref: .env }}");
        std::fs::write(folder.join("shop.yaml"), document).unwrap();

        let build = Build::new(folder.join("shop.yaml"));
        let warnings = build.warnings(build.generate(&mut |_| ()).unwrap().product());
        assert!(
            matches!(&warnings[..], [one] if one.starts_with("refused to use")),
            "{warnings:?}"
        );
        std::fs::remove_dir_all(&folder).unwrap();
    }
}
