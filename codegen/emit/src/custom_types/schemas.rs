//! Records the user's types, derives and attributes in the definitions of named schemas.

use std::borrow::Cow;
use std::collections::BTreeSet;

use counterpart_model::{Choices, Contract, Definition, Docs, OwnType, Shape, Type, TypeId, Types};

use crate::options::Options;
use crate::print::free_name::with_suffix;

/// Returns the contract with the choices of the settings.
/// [`refused_choices`](super::refused_choices) reports those that are passed over.
pub(crate) fn with_choices<'c>(contract: &'c Contract, options: &Options) -> Cow<'c, Contract> {
    if options.schema_types.is_empty()
        && annotated(options).is_empty()
        && options.derives.is_empty()
    {
        return Cow::Borrowed(contract);
    }
    let mut contract = contract.clone();
    let types = &mut contract.types;
    for id in types.ids() {
        types.get_mut(id).choices.derives.clone_from(&options.derives);
    }
    for (name, derives) in &options.schema_derives {
        for id in deriving(types, name) {
            types.get_mut(id).choices.derives.extend_from_slice(derives);
        }
    }
    for (name, attributes) in &options.schema_attributes {
        for id in deriving(types, name) {
            types.get_mut(id).choices.attributes.extend_from_slice(attributes);
        }
    }
    let replaced = options.schema_types.iter().map(|(name, own)| (named(types, name), own));
    for (ids, own) in replaced.collect::<Vec<_>>() {
        for id in &ids {
            // A component that only refers to a file of the same name.
            if !matches!(&types.get(*id).shape, Shape::Alias(Type::Named(target)) if ids.contains(target))
            {
                replace(types, *id, own);
            }
        }
    }
    Cow::Owned(contract)
}

/// The names of the schemas that have their own derives or attributes.
pub(crate) fn annotated(options: &Options) -> BTreeSet<&String> {
    options.schema_derives.keys().chain(options.schema_attributes.keys()).collect()
}

/// The definitions of the schemas with a name, in any file.
pub(crate) fn named(types: &Types, name: &str) -> Vec<TypeId> {
    let found = types
        .iter()
        .filter(|(_, definition)| definition.name.wire == name && definition.has_name());
    found.map(|(id, _)| id).collect()
}

/// The definitions that get the derives for the name of a schema, or else for that of a Rust type.
pub(crate) fn deriving(types: &Types, name: &str) -> Vec<TypeId> {
    let mut ids = named(types, name);
    if ids.is_empty() {
        ids.extend(
            types.iter().filter(|(_, definition)| definition.name.rust == name).map(|(id, _)| id),
        );
    }
    let target = |id: &TypeId| match &types.get(*id).shape {
        Shape::Alias(Type::Named(target)) if types.get(*id).assertions.is_empty() => Some(*target),
        _ => None,
    };
    ids.into_iter()
        .filter_map(|id| std::iter::successors(Some(id), target).take(types.len()).last())
        .collect()
}

/// Makes a definition an alias of the user's type. Unless it is a scalar, its content moves to a
/// type that checks values.
fn replace(types: &mut Types, id: TypeId, own: &OwnType) {
    let own = Some(Box::new(own.clone()));
    let definition = types.get_mut(id);
    if let Shape::Alias(ty) | Shape::Newtype(ty) = &mut definition.shape
        && definition.assertions.is_empty()
        && let Some(slot) = ty.own_mut()
    {
        *slot = own;
        definition.shape = Shape::Alias(ty.clone());
        return;
    }
    let checker = checker(types, id);
    let checker = types.add(checker);
    let definition = types.get_mut(id);
    definition.shape = Shape::Alias(Type::Named(checker));
    definition.assertions.clear();
    definition.choices = Choices { own, ..Choices::default() };
}

fn checker(types: &Types, id: TypeId) -> Definition {
    let original = types.get(id);
    let requests = types.request_types();
    let taken = types.iter().map(|(_, other)| &other.name.rust).chain(requests.values());
    let taken: BTreeSet<&str> = taken.map(String::as_str).collect();
    let name = format!("{}Schema", original.name.rust.trim_start_matches("r#"));

    let mut checker = original.clone();
    checker.name.rust = with_suffix(&name, "Check", |name| taken.contains(name));
    let summary = format!("Validates values before they're converted to `{}`.", original.name.rust);
    checker.docs = Docs { summary: Some(summary), description: None };
    checker.choices = Choices::default();
    if let Shape::Alias(ty) = checker.shape {
        checker.shape = Shape::Newtype(ty);
    }
    checker
}
