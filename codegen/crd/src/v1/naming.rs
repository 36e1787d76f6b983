//! Names of types: `ProviderStatusCondition` for the items of `status.conditions`.

use std::collections::{BTreeMap, BTreeSet};

use counterpart_model::{Contract, Definition, Shape, Type, Types, references};
use counterpart_openapi::identifiers;
use heck::ToUpperCamelCase;

use crate::definition::SCHEMA;

/// Names all types after their place in objects of a kind. The components of the OpenAPI document
/// only lead to them, and are removed.
pub(super) fn rename(contract: &mut Contract, kind: &str) {
    let old = std::mem::take(&mut contract.types);
    let leads_elsewhere = |definition: &Definition| {
        definition.origin.pointer.starts_with("/components/")
            && matches!(definition.shape, Shape::Alias(Type::Named(_)))
    };
    let mut types = Types::default();
    let mut moved = BTreeMap::new();
    let mut names = BTreeSet::new();
    for (id, definition) in old.iter().filter(|(_, definition)| !leads_elsewhere(definition)) {
        let mut definition = definition.clone();
        let name = type_name(kind, &definition.origin.pointer).unwrap_or(definition.name.rust);
        let numbered = (2..).map(|number| format!("{name}{number}"));
        let free =
            std::iter::once(name.clone()).chain(numbered).find(|name| names.insert(name.clone()));
        definition.name.rust = free.unwrap_or(name);
        moved.insert(id, types.add(definition));
    }
    for id in moved.values() {
        references::in_definition(types.get_mut(*id), &mut |id| {
            *id = moved.get(id).copied().unwrap_or(*id);
        });
    }
    contract.types = types;
}

/// The name for the schema at a pointer; `None` if it is not within a definition.
fn type_name(kind: &str, pointer: &str) -> Option<String> {
    let (_, path) = pointer.split_once(SCHEMA)?;
    let mut words = vec![kind.to_owned()];
    let mut tokens = path.split('/').skip(1);
    while let Some(keyword) = tokens.next() {
        match keyword {
            "properties" => words.extend(tokens.next().map(ToUpperCamelCase::to_upper_camel_case)),
            "items" => {
                let list = words.pop().unwrap_or_default();
                words.push(match (list.strip_suffix("ies"), list.strip_suffix('s')) {
                    (Some(stem), _) => format!("{stem}y"),
                    (None, Some(stem)) => stem.to_owned(),
                    (None, None) => format!("{list}Item"),
                });
            }
            other => words.push(other.to_upper_camel_case()),
        }
    }
    // Not every letter or digit, such as `²`, is allowed in an identifier.
    let is_allowed = |character: &char| {
        character.is_ascii() || identifiers::snake(&format!("a{character}")) != "a"
    };
    Some(words.concat().chars().filter(is_allowed).collect())
}

#[cfg(test)]
mod tests {
    use super::type_name;

    #[test]
    fn names_follow_the_path() {
        let name = |path: &str| {
            type_name("Provider", &format!("/spec/versions/0/schema/openAPIV3Schema{path}"))
        };
        assert_eq!(name("/properties/spec").unwrap(), "ProviderSpec");
        assert_eq!(
            name("/properties/status/properties/conditions/items").unwrap(),
            "ProviderStatusCondition"
        );
        assert_eq!(
            name("/properties/spec/properties/dependencies/items/properties/kind").unwrap(),
            "ProviderSpecDependencyKind"
        );
        assert_eq!(name("/properties/spec/properties/data/items").unwrap(), "ProviderSpecDataItem");
        assert_eq!(
            name("/properties/spec/properties/labels/additionalProperties").unwrap(),
            "ProviderSpecLabelsAdditionalProperties"
        );
        assert_eq!(type_name("Provider", "/components/schemas/ProviderSpec"), None);
    }
}
