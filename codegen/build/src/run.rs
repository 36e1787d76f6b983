//! The driver: checks a build's options, runs the [pipeline](crate::pipeline) for its language, and
//! completes the generated manifest.

use counterpart_emit::Layout;

use crate::build::Build;
use crate::language::Language;
use crate::options::{UsageError, checks, undeclared_properties, warnings};
use crate::output::{dependencies, package};
use crate::product::{Generation, Stage};

impl Build {
    /// Generates code without writing it to disk. `progress` is called at the start of each stage.
    ///
    /// This doesn't need `OUT_DIR` or `counterpart.toml`. Each entry in the resulting product's
    /// `files` has a `path` and a `text`, both of type `String`. If the contract has errors,
    /// `files` is empty, `has_errors()` returns `true`, and `diagnostics` explains why.
    ///
    /// Even a single proto produces several files, with `mod.rs` as the root. They refer to each
    /// other through `mod`, `include!` and `include_str!`, so a procedural macro should write them
    /// all and expand to an `include!` of `mod.rs`. `generate` doesn't tell Cargo which files it
    /// read, so the macro must also arrange for a rebuild when the contract changes.
    ///
    /// # Errors
    ///
    /// Fails if [`language`](Self::language) does, or if an option is invalid or doesn't apply to
    /// the contract's language. Errors in the contract itself are returned as diagnostics instead.
    pub fn generate(&self, progress: &mut dyn FnMut(Stage)) -> Result<Generation, UsageError> {
        let language = self.language()?;
        let accepted = warnings::accepted_codes(self)?;
        let mut generation = self.run_checked(language, |build| language.run(build, progress))?;
        if let Layout::Crate(package) = &self.layout {
            generation.runtime_source = Some(package.runtime.clone());
        }
        let note = undeclared_properties::note_on_closed_schemas(self, &generation.product);
        generation.notes.extend(note);
        dependencies::add(self, &mut generation.product.files)?;
        package::set_rust_version(self, &mut generation);
        package::complete_manifest(self, &mut generation);
        generation.product.diagnostics.accept(&accepted);
        Ok(generation)
    }

    /// Finds the options that [`generate`](Self::generate) refuses, except those that only emitting
    /// can judge: shared types, and the settings of progenitor.
    pub(crate) fn check_options(&self) -> Result<(), UsageError> {
        let language = self.language()?;
        let load = |build: &Self| {
            if checks::refers_to_contract(build) {
                language.load(build)
            } else {
                Generation::new(language)
            }
        };
        self.run_checked(language, load).map(drop)
    }

    /// Checks the options, runs the stages, and checks the options against their contract.
    fn run_checked(
        &self,
        language: Language,
        stages: impl FnOnce(&Self) -> Generation,
    ) -> Result<Generation, UsageError> {
        checks::before_loading(self, language)?;
        let generation = stages(&Self { inputs: self.inputs(), ..self.clone() });
        checks::after_loading(self, &generation)?;
        Ok(generation)
    }
}
