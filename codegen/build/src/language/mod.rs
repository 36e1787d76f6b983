//! The languages of contracts, and how an input's language is detected.

mod crd;
pub(crate) mod merging;
mod openapi;
mod proto;
mod sections;
mod unrolled;

use std::fmt;
use std::path::Path;

use counterpart_check::verdict::Rule;

use crate::build::Build;
use crate::options::UsageError;
use crate::pipeline::{self, Stages as _};
use crate::product::{Generation, Stage};
use crate::versions::diff::{self, Diff};

pub(crate) use self::openapi::Model as DocumentModel;
pub(crate) use self::proto::load_protos;

/// The version of protos and definitions that declare none.
const UNVERSIONED: &str = "0.0.0";

/// The language that a contract is written in.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Language {
    /// An OpenAPI document, in YAML or JSON.
    OpenApi,
    /// Protocol Buffers: `.proto` files, or a descriptor set with a `.binpb`, `.pb`, `.desc` or
    /// `.protoset` extension.
    Proto,
    /// Kubernetes CustomResourceDefinitions, in YAML or JSON.
    Crd,
}

impl Build {
    /// Detects the language of the inputs.
    ///
    /// # Errors
    ///
    /// Fails if an input is missing or doesn't contain a contract, or if the inputs can't be
    /// combined into one contract.
    #[expect(clippy::missing_panics_doc, reason = "`new` sets an input")]
    pub fn language(&self) -> Result<Language, UsageError> {
        let inputs = self.inputs();
        let (first, others) = inputs.split_first().expect("a build has an input");
        let language = Language::of(first)?;
        for other in others {
            let found = Language::of(other)?;
            let first = first.display();
            let other = other.display();
            if found != language {
                return Err(UsageError(format!(
                    "cannot combine `{first}` and `{other}` into one contract; generate {language} \
                     and {found} separately"
                )));
            }
            if language == Language::OpenApi {
                return Err(UsageError(format!(
                    "cannot combine `{first}` and `{other}` into one contract; pass only the root \
                     document, which references the others"
                )));
            }
        }
        Ok(language)
    }
}

impl Language {
    /// A file that is nothing else counts as an OpenAPI document, whose reader explains what it
    /// lacks. In a folder, definitions win: they have to be directly in it, while protos can be
    /// anywhere below.
    fn of(input: &Path) -> Result<Self, UsageError> {
        let shown = input.display();
        if input.to_string_lossy().ends_with(".counterpart.toml") {
            return Err(UsageError(format!(
                "`{shown}` is a declarations file, which is loaded automatically; pass only its \
                 proto"
            )));
        }
        if input.starts_with("http:") || input.starts_with("https:") {
            return Err(UsageError(format!(
                "`{shown}` is a URL; download the document and pass its path"
            )));
        }
        if input.is_file() {
            return Ok(match input {
                _ if counterpart_proto::is_proto_file(input) => Self::Proto,
                _ if crd::has_definitions(input) => Self::Crd,
                _ => Self::OpenApi,
            });
        }
        if !input.is_dir() {
            return Err(UsageError(format!("`{shown}` does not exist or is not a file")));
        }
        std::fs::read_dir(input).map_err(|error| UsageError(format!("`{shown}`: {error}")))?;
        match input {
            _ if crd::has_definitions(input) => Ok(Self::Crd),
            _ if counterpart_proto::has_protos(input) => Ok(Self::Proto),
            _ => Err(UsageError(format!(
                "no protos or CustomResourceDefinitions found in directory `{shown}`; CRDs must \
                 be at its top level, and for OpenAPI, pass the root document"
            ))),
        }
    }

    pub(crate) fn run(self, build: &Build, progress: &mut dyn FnMut(Stage)) -> Generation {
        let mut generation = Generation::new(self);
        match self {
            Self::OpenApi => pipeline::run::<openapi::OpenApi>(build, &mut generation, progress),
            Self::Proto => pipeline::run::<proto::Protos>(build, &mut generation, progress),
            Self::Crd => pipeline::run::<crd::Definitions>(build, &mut generation, progress),
        }
        generation
    }

    pub(crate) fn load(self, build: &Build) -> Generation {
        let mut generation = Generation::new(self);
        match self {
            Self::OpenApi => pipeline::load::<openapi::OpenApi>(build, &mut generation),
            Self::Proto => pipeline::load::<proto::Protos>(build, &mut generation),
            Self::Crd => pipeline::load::<crd::Definitions>(build, &mut generation),
        }
        generation
    }

    pub(crate) fn diff(self, old: &Build, new: &Build) -> Diff {
        match self {
            Self::OpenApi => diff::run::<openapi::OpenApi>(self, old, new),
            Self::Proto => diff::run::<proto::Protos>(self, old, new),
            Self::Crd => diff::run::<crd::Definitions>(self, old, new),
        }
    }

    /// Returns the rules that [`Build::diff`] applies to contracts in this language.
    pub fn rules(self) -> Vec<&'static Rule> {
        match self {
            Self::OpenApi => openapi::OpenApi::rules(),
            Self::Proto => proto::Protos::rules(),
            Self::Crd => crd::Definitions::rules(),
        }
    }
}

/// Describes this kind of contract for use in messages, such as `protos`.
impl fmt::Display for Language {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::OpenApi => "OpenAPI documents",
            Self::Proto => "protos",
            Self::Crd => "CustomResourceDefinitions",
        })
    }
}

/// `1 service`, `2 services`
pub(crate) fn count(number: usize, noun: &str) -> String {
    format!("{number} {noun}{}", if number == 1 { "" } else { "s" })
}
