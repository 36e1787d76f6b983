//! Objects, arrays and unions.

use counterpart_model::{
    Additional, Array, Enum, Format, Literal, Map, Object, Shape, Tuple, Type, TypeId, UnionVariant,
};

use super::{Composer, Examples, MAX_DEFINITIONS, Place, examples, parse, to_json};

type Members = Vec<(String, Literal)>;

impl<'d> Composer<'_, 'd> {
    pub(super) fn definition(&mut self, id: TypeId, place: Place<'_, 'd>) -> Option<Literal> {
        if self.enclosing.len() == MAX_DEFINITIONS {
            return None;
        }
        self.enclosing.push(id);
        let (definition, ty) = (self.types().get(id), &Type::Named(id));
        let value = match &definition.shape {
            Shape::Object(object) => self.object(object, place).map(Literal::Object),
            Shape::Enum(values) => self.enum_value(values, place),
            Shape::Tagged(union) => self.union(ty, &union.variants, Some(&union.tag), place),
            Shape::Untagged(union) => {
                self.union(ty, &union.variants, union.selector.as_ref().map(|selector| &*selector.property), place)
            }
            Shape::Newtype(inner) | Shape::Alias(inner) => self.generate(inner, place),
        };
        self.enclosing.pop();
        let has_rules = !definition.assertions.is_empty();
        match (&definition.shape, value) {
            (_, value) if self.is_lenient => value,
            (Shape::Object(object), Some(Literal::Object(members))) if has_rules || has_limits(object) => {
                self.reduced(ty, object, members).or_else(|| self.sampled(ty))
            }
            (Shape::Tagged(_) | Shape::Untagged(_), value) => value.or_else(|| self.sampled(ty)),
            (_, value) if has_rules => self.valid_or_sampled(ty, value),
            (_, value) => value,
        }
    }

    /// The model ignores the `format` of an enum, which some of its values may violate.
    fn enum_value(&mut self, values: &Enum, place: Place<'_, 'd>) -> Option<Literal> {
        let format =
            examples::keyword(self.resolver, place.schema, "format").and_then(|name| Format::from_name(name.as_str()?));
        let fits = |value: &&Literal| format.zip(value.as_str()).is_none_or(|(format, text)| format.is_match(text));
        let values: Vec<&Literal> = values.variants.iter().map(|variant| &variant.value).filter(fits).collect();
        values.get(self.first_choice(values.len())).copied().cloned()
    }

    /// The index of the enum value or variant that is tried first.
    fn first_choice(&mut self, count: usize) -> usize {
        if self.context.examples == Examples::Used { 0 } else { self.sampler.random().below(count) }
    }

    /// With a hint, the object has the optional properties of that hint.
    fn object(&mut self, object: &'d Object, place: Place<'_, 'd>) -> Option<Members> {
        let hints = if let Some(Literal::Object(hints)) = place.hint { Some(hints) } else { None };
        let mut members: Members = object.pins.iter().map(|pin| (pin.wire.clone(), pin.value.clone())).collect();
        for member in &object.members {
            let (name, is_required) = (&member.name.wire, self.validator().requires(member));
            let hint = hints.and_then(|hints| property(hints, name));
            let inner = Place { name, schema: None, hint, depth: place.depth + 1 };
            let is_unwanted = match hints {
                Some(_) => hint.is_none_or(|hint| *hint == Literal::Null && self.check(&member.ty, hint).is_err()),
                None => self.is_omitted(&member.ty, inner),
            };
            if !self.validator().is_sent(member) || !is_required && is_unwanted {
                continue;
            }
            // Equal inline schemas share a definition, so the examples of this place come first.
            let schema = self.property(place.schema, name).or_else(|| self.document.node(&member.origin));
            match self.value(&member.ty, Place { schema, ..inner }) {
                Some(value) => members.push((name.clone(), value)),
                None if is_required => {
                    self.impossible.get_or_insert_with(|| name.clone());
                    return None;
                }
                None => {}
            }
        }
        for (name, hint) in hints.into_iter().flatten() {
            let is_declared =
                object.members.iter().any(|member| member.name.wire == *name) || property(&members, name).is_some();
            let is_allowed = || match &object.additional {
                Additional::Closed => false,
                Additional::Ignored => true,
                Additional::Kept { values, .. } => self.check(values, hint).is_ok(),
            };
            if !is_declared && is_allowed() {
                members.push((name.clone(), hint.clone()));
            }
        }
        Some(members)
    }

    /// The object without the optional properties that its other keywords exclude.
    fn reduced(&self, ty: &Type, object: &Object, members: Members) -> Option<Literal> {
        let is_valid = |members: &Members| self.check(ty, &Literal::Object(members.clone())).is_ok();
        if is_valid(&members) {
            return Some(Literal::Object(members));
        }
        let is_required = |name: &str| {
            let is_field = object.members.iter().any(|one| one.name.wire == name && self.validator().requires(one));
            is_field || object.pins.iter().any(|pin| pin.wire == name && pin.required)
        };
        let (mut kept, optional): (Members, Members) = members.into_iter().partition(|(name, _)| is_required(name));
        for member in optional {
            kept.push(member);
            if !is_valid(&kept) {
                kept.pop();
            }
        }
        is_valid(&kept).then_some(Literal::Object(kept))
    }

    /// The first variant that yields a valid value. Other validators ignore discriminators, so with one, values that match
    /// no other variant are preferred.
    fn union(
        &mut self,
        ty: &Type,
        variants: &'d [UnionVariant],
        tag: Option<&str>,
        place: Place<'_, 'd>,
    ) -> Option<Literal> {
        let mut order: Vec<&UnionVariant> = variants.iter().collect();
        order.rotate_left(self.first_choice(variants.len()));
        order.sort_by_cached_key(|variant| {
            let is_last = variant.ty == Type::Null || self.is_omitted(&variant.ty, Place::new("", None));
            // A property that is an id or a whole resource is usually an id, unless the caller asks for more.
            let is_text = place.depth > 0 && matches!(self.types().behind(&variant.ty), Type::Text(_));
            let is_text = is_text && self.context.examples == Examples::Used;
            (std::cmp::Reverse(self.likeness(variant, tag, place.hint)), is_last, !is_text)
        });
        let mut ambiguous = None;
        for variant in order {
            let Some(mut value) = self.value(&variant.ty, Place { schema: None, ..place }) else { continue };
            if let (Some(tag), Literal::Object(members)) = (tag, &mut value) {
                set_tag(members, tag, variant);
            }
            if self.is_lenient {
                return Some(value);
            }
            let json = to_json(&value);
            if self.validator().check(ty, &json).is_err() {
                continue;
            }
            let accepts =
                |other: &UnionVariant| other.ty != variant.ty && self.validator().check(&other.ty, &json).is_ok();
            if tag.is_none() || !variants.iter().any(accepts) {
                return Some(value);
            }
            ambiguous = ambiguous.or(Some(value));
        }
        if let (Some(_), Some(tag), Some(schema)) =
            (&ambiguous, tag, examples::keyword(self.resolver, place.schema, "oneOf"))
        {
            self.note(format!(
                "only the discriminator `{tag}` distinguishes the alternatives at `#{}`",
                schema.pointer()
            ));
        }
        ambiguous
    }

    /// Greater for a variant that an invalid example more likely means.
    fn likeness(&self, variant: &UnionVariant, tag: Option<&str>, hint: Option<&Literal>) -> usize {
        let ty = self.types().behind(&variant.ty);
        let Some(Literal::Object(hints)) = hint else {
            return usize::from(matches!((hint, ty), (Some(Literal::Array(_)), Type::Array(_))));
        };
        let tag = tag.and_then(|tag| property(hints, tag)?.as_str());
        if variant.tags.iter().any(|own| Some(own.as_str()) == tag) {
            return usize::MAX;
        }
        let shape = super::definition_of(ty).map(|id| &self.types().get(id).shape);
        let Some(Shape::Object(object)) = shape else { return 0 };
        object.members.iter().filter(|member| property(hints, &member.name.wire).is_some()).count()
    }

    pub(super) fn array(&mut self, array: &Array, place: Place<'_, 'd>) -> Option<Literal> {
        let hints = if let Some(Literal::Array(hints)) = place.hint { Some(hints) } else { None };
        let inner = Place { schema: examples::keyword(self.resolver, place.schema, "items"), hint: None, ..place };
        let wanted = match hints {
            Some(hints) => hints.len(),
            None if self.is_omitted(&array.items, inner) => 0,
            None if place.depth <= 1 => self.context.list_length,
            None => 1,
        };
        let size = |limit: u64| usize::try_from(limit).unwrap_or(usize::MAX);
        let (min, max) = (array.min_items.map_or(0, size), array.max_items.map_or(usize::MAX, size));
        // The path of the request identifies no item of a list.
        let known = std::mem::take(&mut self.context.known);
        let mut items = Vec::new();
        for index in 0..wanted.min(max).max(min) {
            let hint = hints.and_then(|hints| hints.get(index));
            let Some(item) = self.value(&array.items, Place { hint, ..inner }) else { break };
            if index < min || hint.is_some() || !items.iter().any(|other| is_same_item(other, &item)) {
                items.push(item);
            }
        }
        self.context.known = known;
        (items.len() >= min).then_some(Literal::Array(items))
    }

    pub(super) fn tuple(&mut self, tuple: &Tuple, place: Place<'_, 'd>) -> Option<Literal> {
        let rest = tuple.rest.iter().cycle().take(tuple.required.saturating_sub(tuple.prefix.len()));
        let types = tuple.prefix.iter().chain(rest);
        let types = types.take(tuple.max_items.and_then(|max| usize::try_from(max).ok()).unwrap_or(usize::MAX));
        let items = types.map(|ty| self.value(ty, Place { schema: None, hint: None, ..place }));
        items.collect::<Option<_>>().map(Literal::Array)
    }

    /// `None` if the map has limits that this does not satisfy.
    pub(super) fn map(&mut self, map: &Map, place: Place<'_, 'd>) -> Option<Literal> {
        let schema = examples::keyword(self.resolver, place.schema, "additionalProperties");
        let inner = Place { name: "", schema, hint: None, depth: place.depth + 1 };
        let is_empty = map.min_members.is_none() && (map.values == Type::Json || self.is_omitted(&map.values, inner));
        let entries: Vec<(&str, Option<&Literal>)> = match place.hint {
            Some(Literal::Object(hints)) => hints.iter().map(|(name, hint)| (name.as_str(), Some(hint))).collect(),
            _ if is_empty => Vec::new(),
            _ => vec![("key", None)],
        };
        let entry =
            |(name, hint): (&str, _)| Some((name.to_owned(), self.value(&map.values, Place { hint, ..inner })?));
        let value = Literal::Object(entries.into_iter().filter_map(entry).collect());
        let limits = Type::Map(Box::new(Map { values: Type::Json, ..map.clone() }));
        self.check(&limits, &value).is_ok().then_some(value)
    }
}

fn has_limits(object: &Object) -> bool {
    object.min_members.is_some() || object.max_members.is_some() || !object.patterns.is_empty()
}

/// Examples of properties would give all items of a list one id.
fn is_same_item(left: &Literal, right: &Literal) -> bool {
    let (Literal::Object(own), Literal::Object(other)) = (left, right) else { return left == right };
    left == right || property(own, "id").is_some_and(|id| property(other, "id") == Some(id))
}

fn property<'m>(members: &'m Members, name: &str) -> Option<&'m Literal> {
    members.iter().find(|(own, _)| own == name).map(|(_, value)| value)
}

fn set_tag(members: &mut Members, name: &str, variant: &UnionVariant) {
    let Some(tag) = variant.tags.first() else { return };
    match members.iter_mut().find(|(own, _)| own == name) {
        Some((_, Literal::String(own))) if variant.tags.contains(own) => {}
        Some((_, value @ Literal::String(_))) => *value = Literal::String(tag.clone()),
        Some((_, value)) => *value = parse(tag).unwrap_or_else(|| Literal::String(tag.clone())),
        None => members.insert(0, (name.to_owned(), Literal::String(tag.clone()))),
    }
}
