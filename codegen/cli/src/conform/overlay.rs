//! Tells the user which types a written overlay changes, and how to apply it.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use counterpart_build::config::{self, is_same_file, relative};
use counterpart_diagnostic::render::escape;
use counterpart_model::{Contract, ErrorKind, Media, Shape, Type, Types};

use crate::source::Source;

/// The most fields that are named for one type.
const MAX_FIELDS: usize = 4;

pub(super) fn next_step(path: &Path, source: &Source) -> Result<String, String> {
    let Some(owner) = &source.owner else {
        return Ok(format!(
            "pass it as the last `--overlay` to `counterpart init`, or add it to the end of \
             `overlay` in your crate's `{}` and run `counterpart generate`",
            config::FILE
        ));
    };
    let mut overlays = owner.overlays();
    if overlays.iter().any(|saved| is_same_file(saved, path)) {
        return Ok("run `counterpart generate`".to_owned());
    }

    overlays.push(path.to_owned());
    let folder = Path::new(".").join(&owner.folder);
    let paths: Result<Vec<_>, _> = overlays.iter().map(|one| relative(one, &folder)).collect();
    Ok(format!(
        "set `overlay = {}` at the top of `{}`, and run `counterpart generate`",
        serde_json::Value::from(paths?),
        owner.folder.join(config::FILE).display()
    ))
}

pub(super) fn print_changes(before: &Contract, after: &Contract) {
    let (before, after) = (outlines(before), outlines(after));
    let mut lines = Vec::new();
    for (name, old) in &before {
        let Some(new) = after.get(name) else { continue };
        let changed = new.difference(old).map(|(part, _)| match part {
            Some(name) => format!("`{name}`"),
            None => "its underlying type".to_owned(),
        });
        let mut changed: Vec<String> = changed.collect();
        if changed.len() > MAX_FIELDS {
            let others = changed.split_off(MAX_FIELDS).len();
            changed.push(format!("and {others} more"));
        }
        if !changed.is_empty() {
            lines.push(format!("  {name}: {}", escape(&changed.join(", "))));
        }
    }
    if !lines.is_empty() {
        eprintln!("these types change for callers:\n{}", lines.join("\n"));
    }
}

/// The fields or variants of a generated type, each with a text that differs if its type does.
/// An alias or a newtype has one entry without a name.
type Outline = BTreeSet<(Option<String>, String)>;

fn outlines(contract: &Contract) -> BTreeMap<String, Outline> {
    let types = &contract.types;
    let mut all = BTreeMap::new();
    for (_, definition) in types.iter() {
        let outline = match &definition.shape {
            Shape::Object(object) => {
                let fields = object.members.iter().map(|member| {
                    let ty = type_key(&member.ty, types);
                    (Some(member.name.rust.clone()), format!("{:?} {ty}", member.presence))
                });
                fields.collect()
            }
            Shape::Enum(values) => {
                values.variants.iter().map(|one| (Some(one.rust.clone()), String::new())).collect()
            }
            Shape::Untagged(union) => {
                union.variants.iter().map(|one| (Some(one.rust.clone()), String::new())).collect()
            }
            Shape::Alias(ty) | Shape::Newtype(ty) => [(None, type_key(ty, types))].into(),
            Shape::Tagged(_) => continue,
        };
        all.insert(definition.name.rust.clone(), outline);
    }

    let body = |media: &[Media]| -> String {
        let keys = media.iter().map(|one| one.json().map(|ty| type_key(ty, types)));
        keys.map(|key| key.unwrap_or_default() + ",").collect()
    };
    for operation in &contract.operations {
        let successes =
            operation.responses.iter().map(|one| (Some(one.rust.clone()), body(&one.media)));
        let errors = operation.errors.iter().map(|one| match &one.kind {
            ErrorKind::Codeless { media, .. } => (Some(one.rust.clone()), body(media)),
            _ => (Some(one.rust.clone()), String::new()),
        });
        all.insert(operation.names.response.clone(), successes.collect());
        all.insert(operation.names.error.clone(), errors.collect());
    }
    all
}

/// Identifies a type across two contracts, whose definitions have different indexes.
fn type_key(ty: &Type, types: &Types) -> String {
    match ty {
        Type::Named(id) | Type::Boxed(id) => types.get(*id).name.rust.clone(),
        Type::Nullable(inner) => format!("Option<{}>", type_key(inner, types)),
        Type::Array(array) => format!("Vec<{}>", type_key(&array.items, types)),
        Type::Map(map) => format!("Map<{}>", type_key(&map.values, types)),
        // A repair never replaces one scalar with another.
        _ => String::new(),
    }
}
