//! Names of types: `HostAlias` for the items of `spec.hostAliases`.
//!
//! A type has the name of its property. If different types want a name, the one nearest to the root
//! gets it, and the others put the nearest property above them in front that tells them apart.

use std::collections::HashMap;

use counterpart_openapi::identifiers::{self, Candidates};

use super::types::Declared;
use crate::schema::Schema;

/// Names that the module of a kind uses itself.
const RESERVED: [&str; 7] = ["BTreeMap", "Option", "Self", "Self_", "String", "Value", "Vec"];

/// Words that tell nothing by themselves, or would hide a name of the prelude after `use kind::*`.
const VAGUE: [&str; 14] = [
    "Box", "Clone", "Debug", "Default", "From", "Kind", "Metadata", "Mode", "Name", "Option",
    "Result", "Spec", "Status", "Type",
];

/// The structs of kinds, which keep their spelling: `HTTPRoute`.
pub(super) fn of_kinds(kinds: &[&str]) -> Vec<String> {
    let candidates = |kind: &&str| {
        let is_type =
            kind.starts_with(|first: char| first.is_ascii_uppercase()) && !kind.contains('-');
        let name = if is_type { (*kind).to_owned() } else { identifiers::pascal(kind) };
        Candidates { identifiers: vec![name.clone(), join(&name, "Kind")], has_priority: is_type }
    };
    identifiers::choose(&kinds.iter().map(candidates).collect::<Vec<_>>(), &RESERVED)
}

/// The name of each type in the module of a kind.
pub(super) fn of_types(declared: &[Declared<'_>], kind: &str) -> Vec<String> {
    let mut candidates: Vec<Candidates> = declared
        .iter()
        .map(|one| Candidates { identifiers: spellings(&one.path), has_priority: false })
        .collect();
    let mut nearest: HashMap<Option<String>, usize> = HashMap::new();
    for (one, candidates) in declared.iter().zip(&candidates) {
        let depth = nearest.entry(candidates.identifiers.first().cloned()).or_insert(usize::MAX);
        *depth = one.path.len().min(*depth);
    }
    for (one, candidates) in declared.iter().zip(&mut candidates) {
        candidates.has_priority =
            nearest.get(&candidates.identifiers.first().cloned()) == Some(&one.path.len());
    }
    identifiers::choose(&candidates, &[RESERVED.as_slice(), &[kind]].concat())
}

fn spellings(path: &[String]) -> Vec<String> {
    let Some((own, above)) = path.split_last() else { return Vec::new() };
    let alone = (above.is_empty() || !VAGUE.contains(&own.as_str())).then(|| own.clone());
    let with_one = above.iter().rev().map(|word| join(word, own));
    let with_two =
        above.iter().rev().skip(1).filter_map(|word| Some(join(word, &join(above.last()?, own))));
    alone.into_iter().chain(with_one).chain(with_two).collect()
}

/// Joins identifiers. Only `Self_` ends with an underscore, which is not allowed in front of a
/// letter.
pub(super) fn join(first: &str, second: &str) -> String {
    if first.is_empty() {
        second.to_owned()
    } else {
        [first, second].map(|word| word.trim_end_matches('_')).concat()
    }
}

/// The word for the type within a property: the singular if the property is a list or a map.
pub(super) fn of_innermost(property: &str, schema: &Schema) -> String {
    let is_map = schema.others.is_some() && schema.properties.is_empty();
    if schema.items.is_some() || is_map { singular(property) } else { property.to_owned() }
}

/// Ends of plurals and of their singulars. The first that fits applies.
const ENDINGS: [(&str, &str); 27] = [
    ("series", "series"),
    ("ookies", "ookie"),
    ("ies", "y"),
    ("sses", "ss"),
    ("liases", "lias"),
    ("tatuses", "tatus"),
    ("buses", "bus"),
    ("Buses", "Bus"),
    ("nalyses", "nalysis"),
    ("caches", "cache"),
    ("Caches", "Cache"),
    ("ches", "ch"),
    ("shes", "sh"),
    ("xes", "x"),
    ("ndices", "ndex"),
    ("atrices", "atrix"),
    ("hildren", "hild"),
    ("ss", "ss"),
    ("tatus", "tatus"),
    ("lias", "lias"),
    ("sis", "sis"),
    ("theus", "theus"),
    ("edis", "edis"),
    ("tls", "tls"),
    ("dns", "dns"),
    ("cors", "cors"),
    ("s", ""),
];

fn singular(word: &str) -> String {
    let replaced = ENDINGS
        .iter()
        .find_map(|(plural, singular)| Some(format!("{}{singular}", word.strip_suffix(plural)?)));
    replaced.filter(|singular| singular.len() > 1).unwrap_or_else(|| word.to_owned())
}
