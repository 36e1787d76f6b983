//! Follows aliases and newtypes to the types that they name.
//!
//! During lowering, aliases can still form a cycle, so no function here takes more steps than a
//! chain without one has.

use crate::{Definition, Literal, Member, Shape, Type, TypeId, Types};

impl Types {
    /// The type itself, and then each type inside of an alias, a newtype or [`Type::Nullable`].
    pub fn chain<'t>(&'t self, ty: &'t Type) -> impl Iterator<Item = &'t Type> {
        let inner = move |ty: &&'t Type| match *ty {
            Type::Nullable(inner) => Some(&**inner),
            other => self.named_by(other),
        };
        // Each definition takes one step, and its `null` another.
        std::iter::successors(Some(ty), inner).take(2 * self.len() + 2)
    }

    /// Resolves aliases, newtypes and `null`.
    pub fn behind<'t>(&'t self, ty: &'t Type) -> &'t Type {
        self.chain(ty).last().unwrap_or(ty)
    }

    /// Resolves aliases and newtypes, but not `null`.
    pub fn target<'t>(&'t self, ty: &'t Type) -> &'t Type {
        self.chain(ty).find(|ty| self.named_by(ty).is_none()).unwrap_or(ty)
    }

    /// The definition for which this one is only another name, or else the definition itself.
    pub fn original(&self, id: TypeId) -> TypeId {
        let next = |id: &TypeId| match self.get(*id).shape {
            Shape::Alias(Type::Named(next)) => Some(next),
            _ => None,
        };
        std::iter::successors(Some(id), next).take(self.len()).last().unwrap_or(id)
    }

    /// The definition that a type refers to.
    pub fn definition_of(&self, ty: &Type) -> Option<&Definition> {
        if let Type::Named(id) | Type::Boxed(id) = ty { Some(self.get(*id)) } else { None }
    }

    /// The shape of the definition that a type refers to.
    pub fn shape_of(&self, ty: &Type) -> Option<&Shape> {
        self.definition_of(ty).map(|definition| &definition.shape)
    }

    /// The only value of a type, if it's a literal or an enum with one variant.
    pub fn constant<'t>(&'t self, ty: &'t Type) -> Option<&'t Literal> {
        let target = self.target(ty);
        match (target, self.shape_of(target)) {
            (Type::Literal(value), _) => Some(value),
            (_, Some(Shape::Enum(set))) if let [only] = set.variants.as_slice() => {
                Some(&only.value)
            }
            _ => None,
        }
    }

    /// The members of the object that a type refers to directly. Empty for any other type.
    pub fn members_of(&self, ty: &Type) -> &[Member] {
        self.definition_of(ty).map_or_default(Definition::members)
    }

    /// The members of every object.
    pub fn all_members(&self) -> impl Iterator<Item = &Member> {
        self.iter().flat_map(|(_, definition)| definition.members())
    }

    fn named_by(&self, ty: &Type) -> Option<&Type> {
        match self.shape_of(ty)? {
            Shape::Alias(inner) | Shape::Newtype(inner) => Some(inner),
            _ => None,
        }
    }
}
