//! The choices for objects, arrays and unions.

use counterpart_model::{Array, Enum, Format, Literal, Map, Member, Type, TypeId, UnionVariant};
use counterpart_values::Validator;
use counterpart_values::build::{Policy, Step, walk};
use counterpart_values::json::{literal, property};

use super::{Composer, Examples, MAX_STEPS, Part, Source, examples};

impl<'d> Policy<'d> for Composer<'_, 'd> {
    type Source = Source<'d>;

    const VARIES_ITEMS: bool = true;
    const KEY: Option<&'static str> = Some("key");

    fn validator(&self) -> &Validator<'d> {
        self.sampler.validator()
    }

    fn value(&mut self, ty: &Type, place: Part<'_, 'd>) -> Option<Literal> {
        self.steps += 1;
        if self.steps > MAX_STEPS {
            return None;
        }
        let place = self.with_schema(ty, place);
        match self.given(ty, place) {
            Ok(value) => Some(value),
            Err(invalid) => {
                walk::value(self, ty, Part { hint: place.hint.or(invalid.as_ref()), ..place })
            }
        }
    }

    fn scalar(&mut self, ty: &Type, place: Part<'_, 'd>) -> Option<Literal> {
        match ty {
            Type::Json => Some(Literal::Object(Vec::new())),
            Type::Cursor(cursor) => self.generated(&Type::Text(cursor.text.clone()), place),
            _ => self.generated(ty, place),
        }
    }

    fn wants(&mut self, member: &Member, _: usize, place: Part<'_, 'd>) -> bool {
        !self.is_omitted(&member.ty, place)
    }

    fn item_count(&mut self, array: &Array, place: Part<'_, 'd>) -> usize {
        match place.objects {
            _ if self.is_omitted(&array.items, place) => 0,
            0 | 1 => self.context.list_length,
            _ => 1,
        }
    }

    fn entry_count(&mut self, map: &Map, place: Part<'_, 'd>) -> usize {
        let inner = Part { name: "", objects: place.objects + 1, ..place };
        usize::from(map.values != Type::Json && !self.is_omitted(&map.values, inner))
    }

    /// A random value. The search is expensive, so it counts as many steps.
    fn fallback(&mut self, ty: &Type) -> Option<Literal> {
        self.steps += MAX_STEPS / 100;
        self.sampler.value(ty).map(literal)
    }

    fn choose(&mut self, count: usize, _: Part<'_, 'd>) -> usize {
        if self.context.examples == Examples::Used { 0 } else { self.sampler.random().below(count) }
    }

    fn is_null(&mut self, inner: &Type, place: Part<'_, 'd>) -> bool {
        self.is_omitted(inner, place)
    }

    fn accepts(&self, ty: &Type, value: &Literal) -> bool {
        self.is_lenient || self.check(ty, value).is_ok()
    }

    fn definition(&mut self, id: TypeId, place: Part<'_, 'd>) -> Option<Literal> {
        self.enclosing.push(id);
        let value = walk::definition(self, id, place);
        self.enclosing.pop();
        value
    }

    fn property(&mut self, member: &Member, place: Part<'_, 'd>) -> Option<Literal> {
        let value = self.value(&member.ty, place);
        if value.is_none() && self.validator().requires(member) {
            self.impossible.get_or_insert_with(|| member.name.wire.clone());
        }
        value
    }

    fn item(&mut self, ty: &Type, position: usize, mut place: Part<'_, 'd>) -> Option<Literal> {
        place.source.position = Some(position);
        self.value(ty, place)
    }

    /// The model ignores the `format` of an enum, which some of its values may violate.
    fn listed(&mut self, values: &Enum, place: Part<'_, 'd>) -> Option<Literal> {
        let format = examples::keyword(self.resolver, place.source.schema, "format");
        let format = format.and_then(|name| Format::from_name(name.as_str()?));
        let fits = |value: &&Literal| {
            format.zip(value.as_str()).is_none_or(|(format, text)| format.is_match(text))
        };
        let values: Vec<&Literal> =
            values.variants.iter().map(|variant| &variant.value).filter(fits).collect();
        walk::chosen(self, &values, place).copied().cloned()
    }

    fn order(&self, variants: &mut Vec<&UnionVariant>, tag: Option<&str>, place: Part<'_, 'd>) {
        variants.sort_by_cached_key(|variant| {
            let is_last = variant.ty == Type::Null || self.is_omitted(&variant.ty, Part::default());
            // A property that is an id or a whole resource is usually an id, unless the caller asks
            // for more.
            let is_text =
                place.objects > 0 && matches!(self.types().behind(&variant.ty), Type::Text(_));
            let is_text = is_text && self.context.examples == Examples::Used;
            (std::cmp::Reverse(self.likeness(variant, tag, place.hint)), is_last, !is_text)
        });
    }

    fn note_ambiguity(&mut self, tag: &str, place: Part<'_, 'd>) {
        if let Some(schema) = examples::keyword(self.resolver, place.source.schema, "oneOf") {
            let pointer = schema.pointer();
            self.note(format!(
                "the variants at `#{pointer}` can only be told apart by the `{tag}` discriminator"
            ));
        }
    }

    /// Examples of properties would give all items of a list one id.
    fn identity(&self, item: &Literal) -> String {
        property(item, "id").unwrap_or(item).to_json()
    }

    fn source(&self, outer: Source<'d>, step: Step<'_>) -> Source<'d> {
        let schema = match step {
            // Equal inline schemas share a definition, so the examples of this place come first.
            Step::Property(member) => Composer::property(self, outer.schema, &member.name.wire)
                .or_else(|| self.document.node(&member.origin)),
            Step::Entry => examples::keyword(self.resolver, outer.schema, "additionalProperties"),
            Step::Item => examples::keyword(self.resolver, outer.schema, "items"),
            Step::Position | Step::Variant => None,
        };
        Source { schema, ..outer }
    }
}

impl Composer<'_, '_> {
    /// Greater for a variant that an invalid example more likely means.
    fn likeness(&self, variant: &UnionVariant, tag: Option<&str>, hint: Option<&Literal>) -> usize {
        let ty = self.types().behind(&variant.ty);
        let Some(hints @ Literal::Object(_)) = hint else {
            return usize::from(matches!((hint, ty), (Some(Literal::Array(_)), Type::Array(_))));
        };
        let tag = tag.and_then(|tag| property(hints, tag)?.as_str());
        if variant.tags.iter().any(|own| Some(own.as_str()) == tag) {
            return usize::MAX;
        }
        let members = self.types().members_of(ty).iter();
        members.filter(|member| property(hints, &member.name.wire).is_some()).count()
    }
}
