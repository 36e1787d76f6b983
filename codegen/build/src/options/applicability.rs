//! Which options apply to each contract language, and to progenitor-style clients.

use counterpart_emit::{Enums, Layout, Sides};

use super::{UsageError, without_effect};
use crate::build::Build;
use crate::language::Language;

pub(crate) fn check_options(build: &Build, language: Language) -> Result<(), UsageError> {
    use Language::{Crd, OpenApi, Proto};
    if let Some(path) = build.own.derives.first().filter(|_| language == Proto) {
        return Err(UsageError(format!(
            "`derive` has no effect on protos; add `\".\" = \"#[derive({path})]\"` to \
             `[prost.message-attribute]`, or to `[prost.type-attribute]` to include enums"
        )));
    }
    let options: [(&str, bool, &[Language]); 18] = [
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
        ("merge-files", build.merges_files, &[OpenApi]),
        ("query-method", build.has_query_method, &[OpenApi]),
        ("portable-openapi", build.has_portable_openapi, &[OpenApi, Proto]),
        ("recursive-types", build.recursive_types == Some(true), &[OpenApi]),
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
        // For protos, it also applies to `Build::rest_document`.
        OpenApi if build.has_portable_openapi && build.layout == Layout::Modules => {
            Err(without_effect("portable-openapi", &"modules, which have no `openapi.json`"))
        }
        Proto => super::proto_paths::check_options(build),
        OpenApi => super::custom_types::check_paths(build),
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
        ("query-method", build.has_query_method),
        ("portable-openapi", build.has_portable_openapi),
    ];
    match options.iter().find(|(_, is_set)| *is_set) {
        Some((flag, _)) => Err(without_effect(flag, &"progenitor-style clients")),
        None => Ok(()),
    }
}
