//! Comparison of two versions of a contract that are given as files.

use std::path::PathBuf;

use counterpart_check::evolution::Versioned as _;
use counterpart_check::verdict::Report;
use counterpart_diagnostic::{Diagnostics, Sources};
use counterpart_model::Contract;

use crate::build::Build;
use crate::language::Language;
use crate::pipeline::Stages;
use crate::product::Generation;
use crate::usage::{self, UsageError};

/// Result of [`Build::diff`].
#[derive(Debug)]
#[non_exhaustive]
pub struct Diff {
    /// The language of both versions.
    pub language: Language,
    /// The files of both versions, to which positions and diagnostics refer.
    pub sources: Sources,
    /// The old version.
    pub old: Compared,
    /// The new version.
    pub new: Compared,
    /// The changes; `None` if a version has errors.
    pub report: Option<Report>,
}

/// One of the two versions of a [`Diff`].
#[derive(Debug)]
#[non_exhaustive]
pub struct Compared {
    /// The version that the contract declares.
    pub version: Option<String>,
    /// Problems, in the order of the document.
    pub diagnostics: Diagnostics,
    /// True if the contract has an error or a broken reference.
    pub is_faulty: bool,
    /// Files of the contract, the root document first.
    pub documents: Vec<PathBuf>,
    /// The model of an OpenAPI document.
    pub contract: Option<Contract>,
}

impl Build {
    /// Compares the contract with an older version, and judges each change. Published versions play no part.
    ///
    /// # Errors
    ///
    /// Those of [`language`](Self::language), versions in different languages, and options that have no effect on the
    /// language. Errors in a contract are diagnostics of the result.
    pub fn diff(&self, old: &Self) -> Result<Diff, UsageError> {
        let (old_language, language) = (old.language()?, self.language()?);
        if old_language != language {
            return Err(UsageError(format!("{old_language} cannot be compared with {language}")));
        }
        usage::check_options(old, language)?;
        usage::check_options(self, language)?;
        // Generated names derive from the name of the contract, which must not differ just because the files' names do.
        let prepare = |build: &Self| Self { inputs: build.inputs(), name: Some(self.contract_name()), ..build.clone() };
        Ok(language.diff(&prepare(old), &prepare(self)))
    }
}

pub(crate) fn run<S: Stages>(language: Language, old: &Build, new: &Build) -> Diff {
    let mut sources = Sources::default();
    let mut old = Loaded::<S>::new(language, old, &mut sources);
    let mut new = Loaded::<S>::new(language, new, &mut sources);
    let report = old.contract().zip(new.contract()).map(|(old, new)| S::judge(old, new));
    Diff { language, sources, old: old.finish(), new: new.finish(), report }
}

struct Loaded<S> {
    stages: Option<S>,
    generation: Generation,
}

impl<S: Stages> Loaded<S> {
    fn new(language: Language, build: &Build, sources: &mut Sources) -> Self {
        let mut generation = Generation::new(language);
        generation.product.sources = std::mem::take(sources);
        let stages = S::load_to_compare(build, &mut generation);
        *sources = std::mem::take(&mut generation.product.sources);
        Self { stages, generation }
    }

    fn contract(&mut self) -> Option<&S::Contract> {
        let stages = self.stages.as_mut().filter(|_| !self.generation.product.has_errors())?;
        Some(stages.contract())
    }

    fn finish(mut self) -> Compared {
        let version = self.contract().map(|contract| contract.version().text.clone());
        let Self { stages, mut generation } = self;
        if let Some(stages) = stages {
            stages.finish(&mut generation);
        }
        let product = generation.product;
        Compared {
            version: version.filter(|_| generation.version_place.is_some()),
            is_faulty: product.is_faulty(),
            diagnostics: product.diagnostics,
            documents: product.documents,
            contract: product.contract,
        }
    }
}
