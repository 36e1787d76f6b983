//! Which options apply to each contract language, and to progenitor-style clients.

use counterpart_emit::{Enums, Layout, Sides};

use super::{Settings, UsageError, without_effect};
use crate::read::Language;

pub(crate) fn check_options(settings: &Settings, language: Language) -> Result<(), UsageError> {
    use Language::{Crd, OpenApi, Proto};
    if let Some(path) = settings.own.derives.first().filter(|_| language == Proto) {
        return Err(UsageError(format!(
            "`derive` has no effect on protos; add `\".\" = \"#[derive({path})]\"` to \
             `[prost.message-attribute]`, or to `[prost.type-attribute]` to include enums"
        )));
    }
    let options: [(&str, bool, &[Language]); 14] = [
        ("-I", !settings.includes.is_empty(), &[Proto]),
        ("--extern-package", !settings.extern_packages.is_empty(), &[Proto]),
        ("--dependency", !settings.dependencies.is_empty(), &[OpenApi, Proto]),
        (
            settings.own.first_key().unwrap_or_default(),
            settings.own.first_key().is_some(),
            &[OpenApi],
        ),
        ("--tag", !settings.selection.tags.is_empty(), &[OpenApi]),
        ("--operation", !settings.selection.operations.is_empty(), &[OpenApi]),
        ("--overlay", !settings.overlays.is_empty(), &[OpenApi]),
        ("--only", settings.sides != Sides::Both, &[OpenApi, Proto]),
        ("--client", settings.is_for_progenitor(), &[OpenApi]),
        ("--enums", settings.enums == Some(Enums::Open), &[OpenApi]),
        ("--tolerant", settings.is_tolerant, &[OpenApi]),
        ("idempotent", !settings.idempotent.is_empty(), &[OpenApi]),
        ("words", !settings.naming.words.is_empty(), &[OpenApi]),
        ("keep-repeated-ids", settings.naming.keep_repeated_ids.is_some(), &[OpenApi]),
    ];
    if let Some((flag, ..)) =
        options.iter().find(|(_, is_set, fitting)| *is_set && !fitting.contains(&language))
    {
        return Err(without_effect(flag, &language));
    }
    if settings.version.is_some() && settings.project.is_none() && language != Crd {
        let place = if language == Proto {
            "`version` in their declarations file"
        } else {
            "`info.version`"
        };
        return Err(UsageError(format!(
            "`--version` has no effect on {language}, which use {place}; remove it"
        )));
    }
    if settings.layout == Layout::Modules && !settings.dependencies.is_empty() {
        return Err(without_effect(
            "--dependency",
            &"modules, which use your crate's dependencies",
        ));
    }
    match language {
        OpenApi if settings.is_for_progenitor() => check_progenitor(settings),
        OpenApi if settings.is_tolerant && settings.sides == Sides::Server => {
            Err(without_effect("--tolerant", &"servers, which use `Service::tolerant` instead"))
        }
        Proto => super::proto_paths::check_options(settings),
        OpenApi => super::custom_types::check_paths(settings),
        Crd => Ok(()),
    }
}

fn check_progenitor(settings: &Settings) -> Result<(), UsageError> {
    if let Some(key) = settings.own.first_key().filter(|key| *key != "derive") {
        return Err(UsageError(format!(
            "`{key}` has no effect on progenitor-style clients; use `convert`, `replace` or \
             `patch` in `[progenitor]`"
        )));
    }
    let options = [
        ("--enums", settings.enums == Some(Enums::Open)),
        ("--tolerant", settings.is_tolerant),
        ("idempotent", !settings.idempotent.is_empty()),
        ("words", !settings.naming.words.is_empty()),
        ("keep-repeated-ids", settings.naming.keep_repeated_ids.is_some()),
    ];
    match options.iter().find(|(_, is_set)| *is_set) {
        Some((flag, _)) => Err(without_effect(flag, &"progenitor-style clients")),
        None => Ok(()),
    }
}
