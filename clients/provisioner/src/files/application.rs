//! The application file.

use std::collections::{BTreeMap, BTreeSet};

use counterpart_clients::console::UnknownEffects;
use counterpart_clients::journal::Location;
use counterpart_secret_names::{has_reference_as_password, looks_like_reference};
use provisioner::types::{ApplicationId, Kind};
use serde::Deserialize;
use serde_json::Value;

use super::Catalogue;
use super::document::Document;
use crate::batch::{MAX_SETTINGS_BYTES, json_bytes};
use crate::moves::{MoveEntry, Moves};
use crate::protection::{Protection, Protections};
use crate::reference::{join, references, visit_texts};
use crate::resource::{Pair, Resource, ResourceKey, Settings};

#[derive(Debug)]
pub struct Application {
    pub id: ApplicationId,
    /// The resources of all environments. Each comes after those that it refers to.
    pub resources: Vec<Resource>,
}

/// What the file says about the past and the future of its resources.
#[derive(Debug)]
pub(crate) struct Lifecycle {
    pub(crate) environments: Vec<String>,
    pub(crate) moves: Moves,
    pub(crate) protections: Protections,
    pub(crate) unknown_effects: UnknownEffects,
    /// A path is relative to the file.
    pub(super) state: Option<Location>,
    /// The errors for the values of `!env` and `!file` that resources lack.
    pub(crate) unavailable: BTreeMap<ResourceKey, Vec<String>>,
    pub(crate) look_alikes: BTreeMap<ResourceKey, Vec<LookAlike>>,
}

/// A text such as `${PASSWORD}` in a setting.
#[derive(Debug, Clone)]
pub(crate) struct LookAlike {
    pub(crate) setting: String,
    /// The text's JSON pointer in the settings.
    pub(crate) pointer: String,
    pub(crate) is_url_password: bool,
}

#[derive(Deserialize)]
struct ApplicationFile {
    id: ApplicationId,
    environments: Vec<String>,
    resources: Vec<ResourceEntry>,
    #[serde(default)]
    moved: Vec<MoveEntry>,
    /// The schema has checked the value.
    #[serde(rename = "unknown-effects")]
    unknown_effects: Option<String>,
    state: Option<String>,
}

#[derive(Deserialize)]
struct ResourceEntry {
    id: String,
    kind: Kind,
    #[serde(rename = "type")]
    resource_type: String,
    environments: Option<Vec<String>>,
    protected: Option<bool>,
    #[serde(default)]
    settings: Settings,
}

/// Place and ID of a resource, by which references find it.
type Name = (Option<String>, String);

/// The resources that were read so far, with their JSON pointers.
type Found = BTreeMap<Name, (Resource, String)>;

impl Application {
    /// Reads the file. Without a catalogue, settings and outputs are not checked.
    ///
    /// The catalogue learns which settings are secrets from variables and files.
    pub(super) fn read(
        document: &mut Document,
        catalogue: Option<&mut Catalogue>,
    ) -> Option<(Self, Lifecycle)> {
        let file: ApplicationFile = document.decode()?;
        let mut found = Found::new();
        let mut protections = Protections::default();
        let mut look_alikes = BTreeMap::new();
        for (index, entry) in file.resources.into_iter().enumerate() {
            let at = format!("/resources/{index}");
            let pair = Pair { kind: entry.kind, resource_type: entry.resource_type.clone() };
            if let Some(catalogue) = catalogue.as_deref() {
                check_settings(document, &at, catalogue, &pair, &entry.settings);
            }
            let own_look_alikes = find_look_alikes(document, &at, &entry.settings);
            if entry.protected == Some(true) {
                let is_limited = entry.environments.as_ref().is_some_and(|own| !own.is_empty());
                let ids = if is_limited {
                    &mut protections.somewhere
                } else {
                    &mut protections.everywhere
                };
                ids.insert(entry.id.clone());
            }
            for environment in environments(document, &at, &entry, &file.environments) {
                let name = (environment.clone(), entry.id.clone());
                let key = ResourceKey { environment, id: entry.id.clone(), pair: pair.clone() };
                if found.contains_key(&name) {
                    document
                        .report(&format!("{at}/id"), format!("`{key}` is declared more than once"));
                }
                if let Some(is_protected) = entry.protected {
                    let protection =
                        if is_protected { Protection::Protected } else { Protection::Lifted };
                    protections.declared.insert(key.clone(), protection);
                }
                look_alikes.insert(key.clone(), own_look_alikes.clone());
                let resource =
                    Resource { key, settings: entry.settings.clone(), uses: BTreeSet::new() };
                found.insert(name, (resource, at.clone()));
            }
        }
        let names: Vec<Name> = found.keys().cloned().collect();
        for name in &names {
            let uses = references_of(document, catalogue.as_deref(), &found, name);
            if let Some((resource, _)) = found.get_mut(name) {
                resource.uses = uses;
            }
        }
        let unknown_effects =
            file.unknown_effects.and_then(|text| text.parse().ok()).unwrap_or_default();
        let lifecycle = Lifecycle {
            environments: file.environments,
            moves: Moves::new(file.moved),
            protections,
            unknown_effects,
            state: file.state.and_then(|text| {
                text.parse::<Location>().map_err(|reason| document.report("/state", reason)).ok()
            }),
            unavailable: unavailable(document, &found),
            look_alikes,
        };
        if let Some(catalogue) = catalogue {
            mark_externals(document, &found, &lifecycle.moves, catalogue);
        }
        Some((Self { id: file.id, resources: sort(document, found) }, lifecycle))
    }
}

fn check_settings(
    document: &mut Document,
    at: &str,
    catalogue: &Catalogue,
    pair: &Pair,
    settings: &Settings,
) {
    if json_bytes(settings) > MAX_SETTINGS_BYTES {
        let message = format!(
            "the settings are larger than {} MiB, and don't fit in a request",
            MAX_SETTINGS_BYTES >> 20
        );
        document.report(&format!("{at}/settings"), message);
    }
    match catalogue.types.get(pair) {
        Some(known) => document.check(
            &format!("{at}/settings"),
            &known.settings,
            &Value::Object(settings.clone()),
        ),
        None => {
            document.report(
                &format!("{at}/type"),
                format!("the catalog doesn't define the type `{pair}`"),
            );
        }
    }
}

/// Also warns about each. A plan refuses those that it would hide, which only the provisioner can
/// tell. The message omits the text, since it can be a password.
fn find_look_alikes(document: &mut Document, at: &str, settings: &Settings) -> Vec<LookAlike> {
    let message = "this looks like a variable, but will be sent literally; to pass a secret, write \
                   `!env NAME` or `!file PATH` without quotes";
    let mut found = Vec::new();
    for (name, value) in settings {
        visit_texts(value, &join("", name), &mut |pointer, text| {
            let in_file = format!("{at}/settings{pointer}");
            let text = text.replace("${{", " ");
            let is_url_password = has_reference_as_password(&text);
            if (is_url_password || looks_like_reference(&text)) && !document.has_external(&in_file)
            {
                document.warn(&in_file, message);
                found.push(LookAlike {
                    setting: name.clone(),
                    pointer: pointer.to_owned(),
                    is_url_password,
                });
            }
        });
    }
    found
}

fn unavailable(document: &Document, found: &Found) -> BTreeMap<ResourceKey, Vec<String>> {
    let errors =
        found.values().map(|(resource, at)| (resource.key.clone(), document.unavailable(at)));
    errors.filter(|(_, errors)| !errors.is_empty()).collect()
}

/// The record of a resource that is about to move still has a former name, and may have the secret
/// in clear.
fn mark_externals(document: &Document, found: &Found, moves: &Moves, catalogue: &mut Catalogue) {
    for (Resource { key, settings, .. }, at) in found.values() {
        let Some(known) = catalogue.types.get_mut(&key.pair) else { continue };
        for name in settings
            .keys()
            .filter(|name| document.has_external(&join(&format!("{at}/settings"), name)))
        {
            for key in moves.former_names(key).into_iter().chain([key.clone()]) {
                known.sensitive.external.entry(key).or_default().insert(name.clone());
            }
        }
    }
}

/// The environments of a resource. Tools are in none.
fn environments(
    document: &mut Document,
    at: &str,
    entry: &ResourceEntry,
    all: &[String],
) -> Vec<Option<String>> {
    let at = format!("{at}/environments");
    let own = entry.environments.as_deref();
    if entry.kind == Kind::Tool {
        if own.is_some() {
            document.report(&at, "a tool can't belong to an environment");
        }
        return vec![None];
    }
    for (index, name) in
        own.unwrap_or_default().iter().enumerate().filter(|(_, name)| !all.contains(name))
    {
        document.report(
            &format!("{at}/{index}"),
            format!("the application doesn't define the environment `{name}`"),
        );
    }
    own.unwrap_or(all).iter().cloned().map(Some).collect()
}

/// The resources that the settings of a resource refer to: of the same environment, or tools.
fn references_of(
    document: &mut Document,
    catalogue: Option<&Catalogue>,
    found: &Found,
    name: &Name,
) -> BTreeSet<ResourceKey> {
    let Some((resource, at)) = found.get(name) else { return BTreeSet::new() };
    let mut uses = BTreeSet::new();
    let mut visit = |pointer: &str, text: &str| {
        let references = references(text).unwrap_or_else(|error| {
            document.report(pointer, error);
            Vec::new()
        });
        for reference in references {
            let place = |environment: &Option<String>| {
                found.get(&(environment.clone(), reference.id.to_owned()))
            };
            let Some((target, _)) = place(&name.0).or_else(|| place(&None)) else {
                document.report(
                    pointer,
                    format!("`{}` doesn't refer to a resource in the environment", reference.id),
                );
                continue;
            };
            let known = catalogue.and_then(|catalogue| catalogue.types.get(&target.key.pair));
            if known.is_some_and(|known| !known.has_output(reference.output)) {
                let message = format!("`{}` has no output `{}`", target.key.pair, reference.output);
                document.report(pointer, message);
            }
            uses.insert(target.key.clone());
        }
    };
    for (setting, value) in &resource.settings {
        visit_texts(value, &join(&format!("{at}/settings"), setting), &mut visit);
    }
    uses
}

/// Orders resources so that each comes after those that it refers to.
fn sort(document: &mut Document, found: Found) -> Vec<Resource> {
    let mut open: Vec<(Resource, String)> = found.into_values().collect();
    let mut sorted = Vec::new();
    let mut placed = BTreeSet::new();
    while !open.is_empty() {
        let (ready, waiting): (Vec<_>, Vec<_>) =
            open.into_iter().partition(|(resource, _)| resource.uses.is_subset(&placed));
        if ready.is_empty() {
            for (resource, at) in &waiting {
                document.report(at, format!("the references in `{}` form a cycle", resource.key));
            }
            return sorted;
        }
        placed.extend(ready.iter().map(|(resource, _)| resource.key.clone()));
        sorted.extend(ready.into_iter().map(|(resource, _)| resource));
        open = waiting;
    }
    sorted
}
