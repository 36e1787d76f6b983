//! Hidden aliases for the names that types have unless a contract's files are merged.
//!
//! ```text
//! #[doc(hidden)]
//! pub use self::Cat as ModelsCat;
//! ```

use std::collections::BTreeMap;

use counterpart_model::references::in_type;
use counterpart_model::{
    Contract, Definition, Shape, TaggedUnion, Type, TypeId, Types, UntaggedUnion,
};

use super::arranged;
use crate::context::scope::Scope;
use crate::options::Options;
use crate::print::Sheet;
use crate::types::arguments_struct;

/// Returns true if the code for `merged` has every type, field and variant of the code for
/// `unmerged`. `settings` has the former names.
pub fn keeps_items(merged: &Contract, unmerged: &Contract, options: &Options) -> bool {
    let new = arranged(merged, options).types;
    let old = arranged(unmerged, options).types;

    let mut by_name = BTreeMap::new();
    for (id, Definition { name, choices, .. }) in new.iter() {
        let names = choices.former_names.iter().chain([&name.rust]);
        by_name.extend(names.map(|name| (name, new.original(id))));
    }
    let successor = |id: TypeId| by_name.get(&old.get(id).name.rust).copied();

    old.iter().all(|(id, _)| {
        let original = old.original(id);
        successor(id).is_some_and(|now| {
            let before = items(&old, original, |part| successor(part).unwrap_or(TypeId(u32::MAX)));
            Some(now) == successor(original)
                && before == items(&new, now, |part| new.original(part))
        })
    })
}

/// Returns a definition's fields or variants, with `map` applied to the IDs in their types.
pub(super) fn items(
    types: &Types,
    id: TypeId,
    map: impl Fn(TypeId) -> TypeId,
) -> BTreeMap<&str, Type> {
    let mut items: BTreeMap<&str, Type> = match &types.get(id).shape {
        Shape::Object(object) => {
            object.members.iter().map(|one| (&*one.name.rust, one.ty.clone())).collect()
        }
        Shape::Enum(set) => set.variants.iter().map(|one| (&*one.rust, Type::Null)).collect(),
        Shape::Tagged(TaggedUnion { variants, .. })
        | Shape::Untagged(UntaggedUnion { variants, .. }) => {
            variants.iter().map(|one| (&*one.rust, one.ty.clone())).collect()
        }
        Shape::Newtype(ty) | Shape::Alias(ty) => [("0", ty.clone())].into(),
    };
    items.values_mut().for_each(|ty| in_type(ty, &mut |part| *part = map(*part)));
    items
}

/// Records the former names in `arranged`, including those of request types, which are derived from
/// `lowered`.
pub(crate) fn add(arranged: &mut Types, lowered: &Types, options: &Options) {
    if options.former_names.is_empty() {
        return;
    }

    let ids: BTreeMap<String, TypeId> =
        arranged.iter().map(|(id, definition)| (definition.name.rust.clone(), id)).collect();
    let requests: BTreeMap<&String, String> = (lowered.request_types().into_iter())
        .map(|(id, request)| (&lowered.get(id).name.rust, request))
        .collect();
    let mut names = options.former_names.clone();
    for (former, name) in &options.former_names {
        if let Some(request) = requests.get(name) {
            names.entry(format!("{former}Request")).or_insert_with(|| request.clone());
        }
    }

    for (former, name) in names {
        if let Some(id) = ids.get(&name).filter(|_| !ids.contains_key(&former)) {
            arranged.get_mut(*id).choices.former_names.push(former);
        }
    }
}

/// Prints the aliases of a definition, and of the struct that its `new` takes.
pub(crate) fn print(definition: &Definition, scope: &Scope<'_>, sheet: &mut Sheet) {
    let Definition { name, choices, .. } = definition;
    for former in &choices.former_names {
        let mut aliases = vec![format!("{} as {former}", name.rust)];
        if let Shape::Object(object) = &definition.shape
            && choices.import.is_none()
            && let Some(fields) = arguments_struct(&name.rust, object, scope)
            && let Some(former) = arguments_struct(former, object, scope)
        {
            aliases.push(format!("{fields} as {former}"));
        }

        for alias in aliases {
            sheet.blank();
            sheet.line("#[doc(hidden)]");
            sheet.line("#[allow(unused_imports, reason = \"it's for existing code\")]");
            sheet.line(format!("pub use self::{alias};"));
        }
    }
}
