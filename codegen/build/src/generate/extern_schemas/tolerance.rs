//! Sharing types between a tolerant crate and a strict one.

use std::collections::BTreeMap;

use counterpart_emit::{Enums, SharedTypes};
use counterpart_model::{Contract, Shape, TypeId};

use super::{Place, named_schemas};
use crate::read::{Language, Subject, read};
use crate::settings::Settings;
use crate::versions::history::History;

/// Removes the pairs of schemas that only differ because one of the crates is a tolerant client,
/// which keeps a property whose schemas contradict each other. Returns the names of the types that
/// the borrower declares instead.
pub(super) fn remove_reconciled(
    (borrower, ours): (&Settings, &Contract),
    (lender, theirs): (&Settings, &Contract),
    places: &[(&Place, TypeId)],
    schemas: &mut BTreeMap<TypeId, TypeId>,
) -> Vec<String> {
    let reconciles_properties = borrower.reads_as_tolerant_client();
    if reconciles_properties == lender.reads_as_tolerant_client() {
        return Vec::new();
    }
    let differing = SharedTypes::differing_schemas(ours, theirs, schemas);
    if differing.is_empty() {
        return Vec::new();
    }

    // A difference that remains if both read the schemas alike is still an error.
    let alike = Settings { is_tolerant: false, reconciles_properties, ..lender.clone() };
    let mut reading = read(&alike, Language::OpenApi, Subject::Current, &mut |_| ());
    // The published versions decide the types' names.
    History::read(&alike, &mut reading);
    let Some(theirs) = reading.http_contract() else { return Vec::new() };
    let their_ids = named_schemas(theirs, &reading.sources);
    let pairs = places.iter().filter_map(|(place, id)| Some((*id, *their_ids.get(place)?)));
    let remaining = SharedTypes::differing_schemas(ours, theirs, &pairs.collect());

    let mut names = Vec::new();
    for id in differing.difference(&remaining) {
        schemas.remove(id);
        let definition = ours.types.get(*id);
        if !matches!(definition.shape, Shape::Alias(_)) {
            names.push(definition.name.rust.clone());
        }
    }
    names
}

/// Returns a note if the borrower's `enums`, which `tolerant` implies, conflicts with the enums
/// that it takes from `module`.
pub(super) fn note_on_enums(
    (borrower, contract): (&Settings, &Contract),
    module: &str,
    shared: &SharedTypes,
) -> Option<String> {
    let lender = borrower.extern_options(module)?;
    let (own, other) = (borrower.enums(), lender.enums());
    if own == other || !shared.depends_on_enums(contract, module) {
        return None;
    }

    let open = "set `enums = \"open\"` in";
    match (own, lender.only_types) {
        (Enums::Open, true) => Some(format!(
            "this crate won't compile, because its enums are open and those of `{module}` are \
             closed; {open} that crate"
        )),
        (Enums::Closed, true) => Some(format!(
            "this crate won't compile, because its enums are closed and those of `{module}` are \
             open; {open} this crate"
        )),
        (Enums::Open, false) => Some(format!(
            "the enums from `{module}` are closed, so this crate rejects values that they don't \
             list; {open} that crate"
        )),
        // This is the usual backend, and requests are still decoded strictly.
        (Enums::Closed, false) => None,
    }
}
