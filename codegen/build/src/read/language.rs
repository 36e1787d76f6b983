//! The languages of contracts, and how an input's language is detected.

use std::fmt;
use std::path::Path;

use counterpart_diff::evolution::judge;
use counterpart_diff::verdict::Rule;

use super::crd;
use crate::settings::{Settings, UsageError};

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

impl Settings {
    /// Detects the inputs' language. Fails unless they make up one contract.
    pub(crate) fn language(&self) -> Result<Language, UsageError> {
        let inputs = self.located_inputs();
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

    /// Returns the rules that [`Build::diff`](crate::Build::diff) applies to contracts in this language.
    pub fn rules(self) -> Vec<&'static Rule> {
        match self {
            Self::OpenApi => judge::rules(),
            Self::Proto => counterpart_proto::RULES.to_vec(),
            Self::Crd => counterpart_crd::RULES.to_vec(),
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
