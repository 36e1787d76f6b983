//! Finds inline schemas with the same content. They become one type, with a name for each place.

use crate::lower::schema::reading::facts::Facts;
use crate::lower::schema::{Hint, Schemas};
use counterpart_model::references::{in_assertions, in_shape, in_type};
use counterpart_model::{
    Additional, Assertion, Member, Object, Shape, Type, TypeId, UnionRule, UnionVariant,
};
use std::collections::{BTreeMap, HashMap, HashSet};
use std::fmt::Debug;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::mem::{Discriminant, discriminant};

/// Inline schemas, grouped by their content.
///
/// While schemas are lowered, each place has a definition of its own. At the end one definition of
/// each content stays, and the others become aliases of it.
#[derive(Debug, Default)]
pub(crate) struct Sharing {
    /// The first definition of each content, by a hash of the content.
    first: HashMap<u64, Vec<Content>>,
    /// Each later definition, with the first one of the same content.
    later: BTreeMap<TypeId, TypeId>,
    /// The definition for each content and name.
    places: HashMap<(TypeId, String), TypeId>,
}

/// The content of a definition, as it is compared: references lead to first definitions, and lists
/// whose order has no meaning are sorted.
#[derive(Debug)]
struct Content {
    id: TypeId,
    shape: Shape,
    assertions: Vec<Assertion>,
}

impl Sharing {
    fn use_first(&self) -> impl FnMut(&mut TypeId) {
        |id| *id = self.later.get(id).copied().unwrap_or(*id)
    }
}

impl<'a> Schemas<'a> {
    /// The definition of an inline schema. A place that is lowered again has the same one.
    pub(crate) fn share(
        &mut self,
        shape: Shape,
        assertions: Vec<Assertion>,
        facts: &Facts<'a>,
        hint: &Hint,
    ) -> Type {
        let content = Content::new(&shape, &assertions, &self.sharing);
        let hash = hash_of(&content);
        let known = self.sharing.first.get(&hash).into_iter().flatten();
        let is_literal = self.reader.is_literal;
        let mut same = known.filter(|known| is_same(known, &content));
        let first =
            same.find(|known| is_literal || same_read_only(known, &content)).map(|known| known.id);
        let name = hint.as_str().to_owned();
        if let Some(id) = first.and_then(|first| self.sharing.places.get(&(first, name.clone()))) {
            return Type::Named(*id);
        }
        let id = self.add(shape, assertions, facts, hint);
        self.names.add(id, hint, facts.place());
        self.sharing.places.insert((first.unwrap_or(id), name), id);
        match first {
            Some(first) => drop(self.sharing.later.insert(id, first)),
            None => self.sharing.first.entry(hash).or_default().push(Content { id, ..content }),
        }
        Type::Named(id)
    }

    /// The type with references to first definitions, so that types with the same content are
    /// equal.
    pub(crate) fn comparable(&self, ty: &Type) -> Type {
        let mut ty = ty.clone();
        in_type(&mut ty, &mut self.sharing.use_first());
        ty
    }

    /// Keeps the definition with the best name for each content, and makes aliases of the others.
    pub(crate) fn unify(&mut self) -> Vec<(TypeId, TypeId)> {
        let mut groups: BTreeMap<TypeId, Vec<TypeId>> = BTreeMap::new();
        for (later, first) in &self.sharing.later {
            groups.entry(*first).or_insert_with(|| vec![*first]).push(*later);
        }
        let mut aliases = Vec::new();
        for group in groups.into_values() {
            let Some(main) =
                group.iter().min_by_key(|id| self.names.hint(**id).map(Hint::rank)).copied()
            else {
                continue;
            };
            for alias in group.into_iter().filter(|id| *id != main) {
                let definition = self.types.get_mut(alias);
                definition.shape = Shape::Alias(Type::Named(main));
                definition.assertions.clear();
                aliases.push((alias, main));
            }
        }
        aliases
    }
}

impl Content {
    fn new(shape: &Shape, assertions: &[Assertion], sharing: &Sharing) -> Self {
        let mut shape = shape.clone();
        let mut assertions = assertions.to_vec();
        in_shape(&mut shape, &mut sharing.use_first());
        in_assertions(&mut assertions, &mut sharing.use_first());
        sort(&mut shape);
        assertions.sort_by_cached_key(text_of);
        Self { id: TypeId(0), shape, assertions }
    }
}

fn sort(shape: &mut Shape) {
    match shape {
        Shape::Object(object) => {
            object.members.sort_by(|left, right| left.name.wire.cmp(&right.name.wire));
            object.pins.sort_by(|left, right| left.wire.cmp(&right.wire));
        }
        Shape::Enum(values) => values.variants.sort_by(|left, right| left.rust.cmp(&right.rust)),
        Shape::Tagged(union) => union.variants.sort_by(|left, right| left.rust.cmp(&right.rust)),
        Shape::Untagged(union)
            if union.rule == UnionRule::OneOf || are_of_different_kinds(&union.variants) =>
        {
            union.variants.sort_by(|left, right| left.rust.cmp(&right.rust));
        }
        // Of several variants that accept a value, `anyOf` uses the first.
        Shape::Untagged(_) | Shape::Newtype(_) | Shape::Alias(_) => {}
    }
}

/// Returns whether every variant holds another kind of type, such as a string and a list.
fn are_of_different_kinds(variants: &[UnionVariant]) -> bool {
    let kinds: HashSet<Discriminant<Type>> =
        variants.iter().map(|variant| discriminant(&variant.ty)).collect();
    kinds.len() == variants.len()
}

/// A hash of the content, to compare few definitions.
fn hash_of(content: &Content) -> u64 {
    let mut hasher = DefaultHasher::new();
    match &content.shape {
        Shape::Object(object) => {
            for member in &object.members {
                member.name.wire.hash(&mut hasher);
                text_of(&member.ty).hash(&mut hasher);
            }
            text_of(&object.pins).hash(&mut hasher);
        }
        Shape::Enum(values) => {
            values.variants.iter().for_each(|variant| text_of(&variant.value).hash(&mut hasher));
        }
        Shape::Tagged(_) | Shape::Untagged(_) | Shape::Newtype(_) | Shape::Alias(_) => {
            content.shape.parts().into_iter().for_each(|ty| text_of(ty).hash(&mut hasher));
        }
    }
    content.assertions.len().hash(&mut hasher);
    hasher.finish()
}

fn text_of(value: &impl Debug) -> String {
    format!("{value:?}")
}

fn is_same(left: &Content, right: &Content) -> bool {
    left.assertions == right.assertions && same_shape(&left.shape, &right.shape)
}

/// Returns whether two objects with the same properties agree on which ones requests lack.
fn same_read_only(left: &Content, right: &Content) -> bool {
    let (Shape::Object(left), Shape::Object(right)) = (&left.shape, &right.shape) else {
        return true;
    };
    left.members.iter().zip(&right.members).all(|(left, right)| left.read_only == right.read_only)
}

/// Returns whether two types are equal. Documentation of the types themselves, and their places,
/// make no difference.
fn same_shape(left: &Shape, right: &Shape) -> bool {
    match (left, right) {
        (Shape::Object(left), Shape::Object(right)) => same_object(left, right),
        (left, right) => left == right,
    }
}

fn same_object(left: &Object, right: &Object) -> bool {
    let additional = match (&left.additional, &right.additional) {
        (Additional::Kept { values: left, .. }, Additional::Kept { values: right, .. }) => {
            left == right
        }
        (left, right) => left == right,
    };
    additional
        && left.pins == right.pins
        && left.patterns == right.patterns
        && left.min_members == right.min_members
        && left.max_members == right.max_members
        && left.members.len() == right.members.len()
        && left.members.iter().zip(&right.members).all(|(left, right)| same_member(left, right))
}

fn same_member(left: &Member, right: &Member) -> bool {
    left.name == right.name
        && left.ty == right.ty
        && left.presence == right.presence
        && left.one_way == right.one_way
        && left.deprecated == right.deprecated
        && left.secret == right.secret
        && left.docs == right.docs
}
