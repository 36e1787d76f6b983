//! Finds the types that a contract takes from other crates, through `[extern-schemas]`.
//!
//! Each entry names either a types-only crate (`types_crate.rs`), or another contract's client or
//! server (`contract_crate.rs`). `tolerance.rs` covers crates that differ in `tolerant` or `enums`.

mod contract_crate;
mod tolerance;
mod types_crate;

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

use counterpart_diagnostic::Sources;
use counterpart_emit::{Options, SchemaCrate};
use counterpart_model::{Contract, Definition, TypeId};

use self::contract_crate::Lender;
use self::types_crate::SchemaFile;
pub(super) use self::types_crate::remove_default_features;
use crate::read::Reading;
use crate::settings::Settings;
use crate::settings::extern_schemas::KEY;

/// Adds the types that a contract takes from other crates to the emitter's `options`. Returns notes
/// for the user.
pub(super) fn find(
    settings: &Settings,
    reading: &Reading,
    contract: &Contract,
    options: &mut Options,
) -> Result<Vec<String>, String> {
    let mut notes = Vec::new();
    let Some(dialect) = reading.facts.dialect.filter(|_| !settings.extern_schemas.is_empty())
    else {
        return Ok(notes);
    };

    let mut files = Vec::new();
    let mut lenders = Vec::new();
    for (path, module) in &settings.extern_schemas {
        match Lender::read(settings, path, module)? {
            Some(lender) => lenders.push((real_path(path), lender)),
            None => files.push(SchemaFile::read(settings, path, module, reading)?),
        }
    }
    notes.extend(files.iter().filter_map(|file| file.note_on_unknown_crate(settings)));

    // A file that another one refers to can have a crate of its own.
    let (lent, mut places): (BTreeMap<_, _>, BTreeMap<_, _>) =
        named_schemas(contract, &reading.sources)
            .into_iter()
            .partition(|(place, _)| lenders.iter().any(|(file, _)| *file == place.file));
    let mut crates = Vec::new();
    for file in &files {
        let mut borrowed = Vec::new();
        let mut schemas = BTreeMap::new();
        for (place, id) in &places {
            let owner = files.iter().find(|other| other.path == place.file);
            let owner =
                owner.or_else(|| files.iter().find(|other| other.schemas.contains_key(place)));
            if owner.is_some_and(|owner| std::ptr::eq(owner, file)) {
                borrowed.push((place, *id));
                schemas.insert(*id, file.schema(place, dialect)?);
            }
        }
        let lender = (&file.settings, &file.contract);
        let local =
            tolerance::remove_reconciled((settings, contract), lender, &borrowed, &mut schemas);
        notes.extend(note_on_local_types(&local, &unfit(file.module)));
        crates.push(SchemaCrate { module: file.module, contract: &file.contract, schemas });
    }
    options.shared =
        counterpart_emit::shared_types(contract, &crates, options).map_err(|mut messages| {
            messages.extend(files.iter().filter_map(|file| file.advice_on_dialect(dialect)));
            messages.join("\n")
        })?;

    places.retain(|_, id| !crates.iter().any(|one| one.schemas.contains_key(id)));
    for (path, lender) in &lenders {
        let own = lent.iter().filter(|(place, _)| place.file == *path);
        let referenced = places.iter().filter(|(place, _)| lender.has_schema(place));
        let all: Vec<_> = own.chain(referenced).map(|(place, id)| (place, *id)).collect();
        if all.is_empty() {
            return Err(unreferenced(path));
        }
        notes.extend(lender.lend(settings, (contract, dialect), &all, options)?);
    }

    let modules: BTreeSet<&String> = settings.extern_schemas.values().collect();
    for module in modules {
        notes.extend(tolerance::note_on_enums((settings, contract), module, &options.shared));
    }
    Ok(notes)
}

fn note_on_local_types(names: &[String], reason: &str) -> Option<String> {
    let list = names.join("`, `");
    (!names.is_empty()).then(|| format!("this crate declares its own `{list}`, because {reason}"))
}

fn unfit(module: &str) -> String {
    format!("`{module}` has no type that fits how this contract uses the schema")
}

fn unreferenced(file: &Path) -> String {
    format!(
        "the contract does not refer to `{}`; point its `$ref`s at that file, or remove it from \
         `{KEY}`",
        file.display()
    )
}

/// Identifies a schema across contracts.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Place {
    file: PathBuf,
    pointer: String,
}

fn named_schemas(contract: &Contract, sources: &Sources) -> BTreeMap<Place, TypeId> {
    let place = |definition: &Definition| Place {
        file: real_path(Path::new(sources.get(definition.origin.span.source).name())),
        pointer: definition.origin.pointer.clone(),
    };
    let mut schemas = BTreeMap::new();
    for (id, definition) in contract.types.iter().filter(|(_, definition)| definition.has_name()) {
        // A part of a schema, such as one of its JSON types, has the same place and comes later.
        schemas.entry(place(definition)).or_insert(id);
    }
    schemas
}

fn real_path(path: &Path) -> PathBuf {
    path.canonicalize().unwrap_or_else(|_| path.to_owned())
}
