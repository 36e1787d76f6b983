//! Unions of any string with some listed ones, by which documents suggest values without excluding
//! others.
//!
//! `anyOf: [{ type: string }, { const: small }, { enum: [large, huge] }]` would be an enum of
//! enums, with values such as `Size::Small(SizeSmall::Small)`. Here each listed string becomes a
//! variant with [`Type::Literal`], which holds no data.

use std::collections::BTreeSet;

use counterpart_model::{
    Contract, Docs, Enum, Shape, Type, TypeId, UnionRule, UnionVariant, UntaggedUnion,
};

use crate::print::free_name::with_suffix;

/// Gives such unions a variant for each listed string. The variant for all other strings is the
/// last one.
pub(super) fn flatten(contract: &mut Contract) {
    let flattened = contract.types.iter().filter_map(|(id, definition)| match &definition.shape {
        // An enum would not check the assertions in responses.
        Shape::Untagged(union) if definition.assertions.is_empty() => {
            Some((id, flattened(contract, union)?))
        }
        _ => None,
    });
    let flattened: Vec<(TypeId, UntaggedUnion)> = flattened.collect();
    if flattened.is_empty() {
        return;
    }
    for (id, union) in flattened {
        contract.types.get_mut(id).shape = Shape::Untagged(union);
    }
    contract.prune();
}

/// Returns true for a union that [`flatten`] has changed.
pub(crate) fn lists_strings(union: &UntaggedUnion) -> bool {
    union.variants.first().is_some_and(|variant| matches!(variant.ty, Type::Literal(_)))
}

fn flattened(contract: &Contract, union: &UntaggedUnion) -> Option<UntaggedUnion> {
    let is_any_string =
        |variant: &&UnionVariant| matches!(&variant.ty, Type::Text(text) if text.is_plain());
    let any_string = union.variants.iter().find(is_any_string)?;
    if union.rule != UnionRule::AnyOf || !any_string.tags.is_empty() {
        return None;
    }
    let mut variants = Vec::new();
    let mut values = BTreeSet::new();
    let mut names = BTreeSet::new();
    for variant in union.variants.iter().filter(|variant| !is_any_string(variant)) {
        let set = inline_enum(contract, &variant.ty)?;
        for listed in &set.variants {
            if !values.insert(listed.value.as_str()?) {
                continue;
            }
            // Values of different enums, such as `a-b` and `a_b`, can have one name. The union then
            // stays as it is.
            names.insert(listed.rust.as_str()).then_some(())?;
            let describes_value = set.variants.len() == 1 && variant.docs != Docs::default();
            let docs = if describes_value { &variant.docs } else { &listed.docs };
            let rust = listed.rust.clone();
            let ty = Type::Literal(listed.value.clone());
            variants.push(UnionVariant { rust, docs: docs.clone(), ty, ..variant.clone() });
        }
    }
    let other = with_suffix("Other", "Value", |name| names.contains(name));
    variants.push(UnionVariant { rust: other, ..any_string.clone() });
    Some(UntaggedUnion { variants, ..union.clone() })
}

/// An enum with a name in the document stays a variant, since programs pass its values on.
fn inline_enum<'c>(contract: &'c Contract, ty: &Type) -> Option<&'c Enum> {
    let Type::Named(id) = ty else { return None };
    let definition = contract.types.get(contract.types.original(*id));
    let is_inline = !contract.types.get(*id).has_name() && definition.assertions.is_empty();
    if let (Shape::Enum(set), true) = (&definition.shape, is_inline) { Some(set) } else { None }
}
