//! Removes a union's discriminator field from the structs of its variants.
//!
//! For example, `Pet` is a union of `Cat` and `Dog`, and both schemas declare the `kind`
//! discriminator as a string. If `Cat` had a `kind` field, a program could set it to `"dog"`:
//!
//! ```text
//! Pet::Cat(Cat { kind: "dog".into(), lives: 9 })   // with the field
//! Pet::Cat(Cat { lives: 9 })                       // without it; `Pet` writes `"kind": "cat"`
//! ```
//!
//! So a struct loses the field, and the union reads and writes the property instead, if the variant
//! always determines its value. The struct keeps the field in these cases:
//!
//! - It's also used outside a union, as in `Shelter { mascot: Cat }`, where nothing else would
//!   write `kind`.
//! - Several values select it, such as `cat` and `kitten`, and only the field tells them apart.
//! - Its unions have different discriminators, such as `kind` and `type`.
//! - It's shared with other contracts, which may use it outside a union.
//!
//! The model calls the discriminator a *tag*.

use std::collections::{BTreeMap, BTreeSet};

use counterpart_model::references::{in_assertions, in_contract, in_shape, in_type};
use counterpart_model::{
    Contract, Literal, Member, Presence, Shape, TaggedUnion, Type, TypeId, Types, UnionVariant,
};

/// Whether a discriminator field that a struct has kept can contradict its variant.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Discriminator {
    /// It can't: the field is a required enum, and all of its values select this variant.
    Fixed,
    /// It can, as a `String` can. The union replaces a wrong value when it writes the variant.
    Free,
}

/// Removes the discriminator field from each struct that doesn't need it. Returns true if any
/// struct has changed.
pub(super) fn remove(contract: &mut Contract) -> bool {
    let removable = only_variants(contract);
    for id in contract.types.ids() {
        adopt(&mut contract.types, id, &removable);
    }
    for (id, tag) in &removable {
        if let Shape::Object(object) = &mut contract.types.get_mut(*id).shape {
            object.members.retain(|member| Some(&member.name.wire) != tag.as_ref());
        }
    }
    !removable.is_empty()
}

/// Returns the structs that lose their discriminator field, each with the property's name, which is
/// never `None`.
fn only_variants(contract: &mut Contract) -> BTreeMap<TypeId, Option<String>> {
    let mut removable = removable(&contract.types);
    let others = used_elsewhere(contract);
    removable.retain(|id, tag| {
        tag.is_some() && !others.contains(id) && !contract.types.get(*id).choices.is_shared
    });
    removable
}

/// Makes a union read and write the discriminator for the variants that lose their field. Call it
/// before removing the fields, since it copies whether each one was required.
fn adopt(types: &mut Types, union: TypeId, removable: &BTreeMap<TypeId, Option<String>>) {
    let Shape::Tagged(tagged) = &types.get(union).shape else { return };
    let removed_field = |variant: &UnionVariant| {
        let id = object_of(types, &variant.ty).filter(|id| removable.contains_key(id))?;
        types.get(id).shape.object()?.member(&tagged.tag).map(|member| member.presence.clone())
    };
    let removed: Vec<Option<Presence>> = tagged.variants.iter().map(removed_field).collect();
    if let Shape::Tagged(tagged) = &mut types.get_mut(union).shape {
        for (variant, presence) in tagged.variants.iter_mut().zip(removed) {
            variant.carries_tag &= presence.is_none();
            variant.requires_tag = presence == Some(Presence::Required);
        }
    }
}

/// Returns each struct that has a field for its union's discriminator, with the property's name.
/// The name is `None` if several values select the struct, or if its unions disagree on the name.
fn removable(types: &Types) -> BTreeMap<TypeId, Option<String>> {
    let mut found: BTreeMap<TypeId, Option<String>> = BTreeMap::new();
    for (_, definition) in types.iter() {
        let Shape::Tagged(union) = &definition.shape else { continue };
        for variant in &union.variants {
            let Some(id) =
                object_of(types, &variant.ty).filter(|_| has_field(types, union, variant))
            else {
                continue;
            };
            let tag = (variant.tags.len() == 1).then(|| union.tag.clone());
            let known = found.entry(id).or_insert_with(|| tag.clone());
            if *known != tag {
                *known = None;
            }
        }
    }
    found
}

fn has_field(types: &Types, union: &TaggedUnion, variant: &UnionVariant) -> bool {
    discriminator_of(types, union, variant).is_some()
}

/// Classifies the discriminator field of a variant's struct, if it has such a field.
pub(crate) fn discriminator_of(
    types: &Types,
    union: &TaggedUnion,
    variant: &UnionVariant,
) -> Option<Discriminator> {
    let id = object_of(types, &variant.ty).filter(|_| variant.carries_tag)?;
    let member = types.get(id).shape.object()?.member(&union.tag)?;
    Some(if is_fixed(types, member, &variant.tags) {
        Discriminator::Fixed
    } else {
        Discriminator::Free
    })
}

fn is_fixed(types: &Types, member: &Member, tags: &[String]) -> bool {
    let is_tag =
        |value: &Literal| value.as_str().is_some_and(|value| tags.iter().any(|tag| tag == value));
    let Type::Named(id) = &member.ty else { return false };
    let values = match &types.get(*id).shape {
        Shape::Alias(Type::Named(main)) => &types.get(*main).shape,
        shape => shape,
    };
    member.presence == Presence::Required
        && matches!(values, Shape::Enum(values) if values.variants.iter().all(|variant| is_tag(&variant.value)))
}

/// Returns the structs that appear anywhere other than in a union whose discriminator they have as
/// a field: for example as a body, a property or an array item.
fn used_elsewhere(contract: &mut Contract) -> BTreeSet<TypeId> {
    let mut used = Vec::new();
    for (_, definition) in contract.types.iter() {
        in_assertions(&mut definition.assertions.clone(), &mut |id| used.push(*id));
        match &definition.shape {
            // Declaring an alias isn't a use. Uses of the alias count, through `object_of`.
            Shape::Alias(Type::Named(_)) => {}
            Shape::Tagged(union) => {
                for variant in union
                    .variants
                    .iter()
                    .filter(|variant| !has_field(&contract.types, union, variant))
                {
                    in_type(&mut variant.ty.clone(), &mut |id| used.push(*id));
                }
            }
            shape => in_shape(&mut shape.clone(), &mut |id| used.push(*id)),
        }
    }
    in_contract(contract, &mut |id| used.push(*id));
    used.into_iter().filter_map(|id| object_of(&contract.types, &Type::Named(id))).collect()
}

/// The object that a type refers to, possibly through aliases.
fn object_of(types: &Types, ty: &Type) -> Option<TypeId> {
    let id = types.original(ty.definition_id()?);
    matches!(types.get(id).shape, Shape::Object(_)).then_some(id)
}
