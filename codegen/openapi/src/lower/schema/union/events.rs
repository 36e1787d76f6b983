//! Unions that only the data of server-sent events has.

use super::super::reading::facts::Facts;
use super::super::{Hint, Schemas};
use counterpart_document::load::Node;
use counterpart_model::{Direction, Shape, Type, UnionRule, UnionVariant, UntaggedUnion};

impl<'a> Schemas<'a> {
    /// Defines a union [of events](UntaggedUnion::is_of_events) at the place of `schema`.
    pub(crate) fn union_of_events(
        &mut self,
        schema: Node<'a>,
        variants: Vec<UnionVariant>,
        hint: &Hint,
        direction: Direction,
    ) -> Type {
        let shape =
            Shape::Untagged(UntaggedUnion { rule: UnionRule::AnyOf, variants, selector: None });
        let ty = self.share(shape, Vec::new(), &Facts::anything(Some(schema)), hint);
        self.roots.push((ty.clone(), direction));
        ty
    }

    /// Returns the type that the union in `schema` has without the variant `excluded`. The variant
    /// stays if other keywords next to the union depend on all variants.
    pub(crate) fn lower_without_variant(
        &mut self,
        schema: Node<'a>,
        excluded: Node<'a>,
        hint: &Hint,
        direction: Direction,
    ) -> Type {
        let mut rest = Facts::clone(&self.reader.facts(schema));
        let is_simple =
            rest.unions.len() == 1 && rest.asserted.is_empty() && rest.unevaluated.is_empty();
        let Some(union) = rest.unions.pop().filter(|_| is_simple) else {
            return self.lower(schema, hint, direction);
        };
        rest.nullable = false;
        rest.decided.push(union.variants);
        self.budget.begin_schema();
        let mut variants = self.reader.variants(&rest, &union);
        variants.retain(|variant| variant.node != excluded);
        let lowered = self.union_of(&rest, &union, variants, hint);
        // A component keeps all its variants, so this type belongs to the place that refers to it.
        let place = Facts::anything(Some(schema));
        let ty = self.type_of(lowered, &place, hint);
        self.settle();
        self.roots.push((ty.clone(), direction));
        ty
    }
}
