//! Supplies the parts for the changes of a request, with the ids of existing resources.

use counterpart_model::{Array, Member, Shape, Type, UnionVariant};
use counterpart_values::build::{Policy, walk};
use counterpart_values::json::constant;
use counterpart_values::names::is_secret;
use counterpart_values::vary::Supplier;
pub(crate) use counterpart_values::vary::{Change, Intent, Variator};
use serde_json::Value;

use crate::names::is_opaque;
use crate::values::{Builder, Fill};
use crate::wire::typed;
use crate::{Sampler, Validator};

impl<'c> Supplier<'c> for Builder<'_, 'c> {
    fn validator(&self) -> &Validator<'c> {
        self.sampler.validator()
    }

    fn sampler(&mut self) -> &mut Sampler<'c> {
        self.sampler
    }

    fn sends(&self, member: &Member) -> bool {
        self.is_sent(member)
    }

    fn property(&mut self, member: &Member) -> Option<Value> {
        constant(&Policy::property(self, member, self.part(&member.name.wire, 1))?)
    }

    fn entry(&mut self, ty: &Type) -> Option<Value> {
        self.build("", ty, 1)
    }

    fn array(&mut self, name: &str, array: &Array, count: u64) -> Option<Value> {
        let count = usize::try_from(count).ok()?;
        constant(&walk::items(self, array, count..=count, self.part(name, 1))?)
    }

    fn usual_variant(
        &mut self,
        name: &str,
        union: &Shape,
        variant: &UnionVariant,
    ) -> Option<Value> {
        constant(&walk::variant(self, union, variant, self.part(name, 2))?)
    }

    fn full_variant(&mut self, union: &Shape, variant: &UnionVariant) -> Option<Value> {
        let fill = std::mem::replace(&mut self.recipe.fill, Fill::Most);
        let value = self.usual_variant("", union, variant);
        self.recipe.fill = fill;
        value
    }

    fn unknown(&mut self, name: &str, ty: &Type) -> Option<Value> {
        self.invented(name, ty)
    }

    fn seen(&self, name: &str, ty: &Type) -> Option<Value> {
        typed(self.sampler.validator(), ty, self.resources.seen(name)?)
    }

    /// A report would show a part of the user's password, or the password in capitals.
    fn substitute(&mut self, name: &str, ty: &Type) -> Option<Value> {
        if is_secret(name) && self.named(name, ty).is_some() {
            self.invented(name, ty)
        } else {
            None
        }
    }

    fn refers_to_data(&self, name: &str, ty: &Type) -> bool {
        is_opaque(name) || self.reference(name, ty).is_some()
    }

    fn opaque_count(&self) -> usize {
        self.opaque
    }

    fn holds_number(&self, name: &str) -> bool {
        self.hints.is_numeral(self.operation, name)
    }
}
