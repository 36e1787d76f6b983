//! Inputs and options that cannot be used together. An option without effect is refused, not
//! ignored.

use std::fmt;
use std::path::{Path, PathBuf};

use counterpart_emit::{Enums, Interface, Layout, Sides};
use counterpart_proto::Include;

use crate::build::Build;
use crate::language::Language;
use crate::product::Generation;

const WELL_KNOWN: &str = "google.protobuf";

/// The error returned when a [`Build`] has invalid inputs or options. The message refers to options
/// by their CLI flags.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct UsageError(pub(crate) String);

impl fmt::Display for UsageError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

impl std::error::Error for UsageError {}

impl From<UsageError> for String {
    fn from(error: UsageError) -> Self {
        error.0
    }
}

/// The language that all inputs have.
pub(crate) fn language(inputs: &[PathBuf]) -> Result<Language, UsageError> {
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

pub(crate) fn check_options(build: &Build, language: Language) -> Result<(), UsageError> {
    use Language::{Crd, OpenApi, Proto};
    if let Some(path) = build.own.derives.first().filter(|_| language == Proto) {
        return Err(UsageError(format!(
            "`derive` has no effect on protos; add `\".\" = \"#[derive({path})]\"` to \
             `[prost.message-attribute]`, or to `[prost.type-attribute]` to include enums"
        )));
    }
    let options: [(&str, bool, &[Language]); 16] = [
        ("-I", !build.includes.is_empty(), &[Proto]),
        ("--extern-package", !build.extern_packages.is_empty(), &[Proto]),
        ("--dependency", !build.dependencies.is_empty(), &[OpenApi, Proto]),
        (build.own.first_key().unwrap_or_default(), build.own.first_key().is_some(), &[OpenApi]),
        ("--tag", !build.selection.tags.is_empty(), &[OpenApi]),
        ("--operation", !build.selection.operations.is_empty(), &[OpenApi]),
        ("--overlay", !build.overlays.is_empty(), &[OpenApi]),
        ("--only", build.sides != Sides::Both, &[OpenApi, Proto]),
        ("--client", build.is_for_progenitor(), &[OpenApi]),
        ("--enums", build.enums == Some(Enums::Open), &[OpenApi]),
        ("--tolerant", build.is_tolerant, &[OpenApi]),
        ("idempotent", !build.idempotent.is_empty(), &[OpenApi]),
        ("words", !build.naming.words.is_empty(), &[OpenApi]),
        ("keep-repeated-ids", build.naming.keep_repeated_ids.is_some(), &[OpenApi]),
        ("recursive-types", build.recursive_types == Some(true), &[OpenApi]),
        ("--interface legacy", build.interface == Interface::Legacy, &[OpenApi, Proto]),
    ];
    if let Some((flag, ..)) =
        options.iter().find(|(_, is_set, fitting)| *is_set && !fitting.contains(&language))
    {
        return Err(without_effect(flag, &language));
    }
    if build.version.is_some() && build.project.is_none() && language != Crd {
        let place = if language == Proto {
            "`version` in their declarations file"
        } else {
            "`info.version`"
        };
        return Err(UsageError(format!(
            "`--version` has no effect on {language}, which use {place}; remove it"
        )));
    }
    if build.layout == Layout::Modules && !build.dependencies.is_empty() {
        return Err(without_effect(
            "--dependency",
            &"modules, which use your crate's dependencies",
        ));
    }
    match language {
        OpenApi if build.is_for_progenitor() => check_progenitor(build),
        OpenApi if build.is_tolerant && build.sides == Sides::Server => {
            Err(without_effect("--tolerant", &"servers, which use `Service::tolerant` instead"))
        }
        Proto => check_protos(build),
        OpenApi => crate::own_types::check_paths(build),
        Crd => Ok(()),
    }
}

fn check_progenitor(build: &Build) -> Result<(), UsageError> {
    if let Some(key) = build.own.first_key().filter(|key| *key != "derive") {
        return Err(UsageError(format!(
            "`{key}` has no effect on progenitor-style clients; use `convert`, `replace` or \
             `patch` in `[progenitor]`"
        )));
    }
    let options = [
        ("--enums", build.enums == Some(Enums::Open)),
        ("--tolerant", build.is_tolerant),
        ("idempotent", !build.idempotent.is_empty()),
        ("words", !build.naming.words.is_empty()),
        ("keep-repeated-ids", build.naming.keep_repeated_ids.is_some()),
        ("--interface legacy", build.interface == Interface::Legacy),
    ];
    match options.iter().find(|(_, is_set)| *is_set) {
        Some((flag, _)) => Err(without_effect(flag, &"progenitor-style clients")),
        None => Ok(()),
    }
}

fn check_protos(build: &Build) -> Result<(), UsageError> {
    let is_missing = |folder: &PathBuf| folder != Path::new("") && !folder.is_dir();
    if let Some(folder) = build
        .includes
        .iter()
        .map(|include| Include::new(include).folder().to_owned())
        .find(is_missing)
    {
        return Err(UsageError(format!(
            "include path `{}` does not exist or is not a directory",
            folder.display()
        )));
    }
    for (package, module) in build.extern_paths() {
        if !package.split('.').all(is_identifier) {
            return Err(UsageError(format!(
                "`{package}` is not a valid package or type name, such as `google.type`"
            )));
        }
        // Only modules are a part of the user's crate.
        let own = module.strip_prefix("crate::").filter(|_| build.layout == Layout::Modules);
        let path = module.strip_prefix("::").or(own);
        if !path.is_some_and(|path| {
            path.split("::").all(|name| is_identifier(name.trim_start_matches("r#")))
        }) {
            return Err(UsageError(format!(
                "`{module}` is not an absolute path to a module or type in another crate, such as \
                 `::google_types::r#type`"
            )));
        }
    }
    Ok(())
}

/// A misspelled package would be generated after all, and its types would differ from those of the
/// other crate.
pub(crate) fn check_extern_packages(
    build: &Build,
    generation: &Generation,
) -> Result<(), UsageError> {
    let Some(contract) = generation.grpc.as_ref().filter(|_| !generation.product.has_errors())
    else {
        return Ok(());
    };
    // Many projects replace the well-known types before their protos import one.
    let is_known = |outer: &str| {
        let types = contract.extern_types.iter().map(|name| &name.wire);
        outer == WELL_KNOWN
            || generation.packages.iter().chain(types).any(|name| is_within(name, outer))
    };
    let Some((name, _)) = build.extern_paths().find(|(name, _)| !is_known(name)) else {
        return Ok(());
    };
    let option =
        if build.prost.has_extern_path(name) { "prost.extern-path" } else { "--extern-package" };
    Err(without_effect(
        &format!("{option} {name}"),
        &"protos that don't define or import a package or type with this name",
    ))
}

/// Whether a package is another one, or is below it.
fn is_within(package: &str, outer: &str) -> bool {
    package.strip_prefix(outer).is_some_and(|rest| rest.is_empty() || rest.starts_with('.'))
}

pub(crate) fn is_identifier(name: &str) -> bool {
    name.starts_with(|first: char| !first.is_ascii_digit())
        && name.chars().all(|letter| letter.is_ascii_alphanumeric() || letter == '_')
}

pub(crate) fn without_effect(flag: &str, subject: &dyn fmt::Display) -> UsageError {
    UsageError(format!("`{flag}` has no effect on {subject}; remove it"))
}
