//! Named types as schemas under `components`.

use counterpart_diagnostic::codes;
use counterpart_model::{
    Additional, Definition, Enum, Literal, Member, Object, Presence, Shape, TaggedUnion, Type,
};
use openapiv3::{AdditionalProperties, ObjectType, ReferenceOr, Schema};

use super::make;
use super::schemas::{Place, Resolved, Schemas, UnsupportedType};
use super::spelling::{distinct, distinct_variants, snake};
use super::types::constants;

impl<'a> Schemas<'a> {
    pub(super) fn definition(
        &mut self,
        definition: &'a Definition,
        place: &Place<'a>,
    ) -> Result<ReferenceOr<Schema>, UnsupportedType> {
        match &definition.shape {
            Shape::Object(object) => self.object(object, place, None),
            Shape::Enum(values) => self.closed_set(values, place),
            Shape::Tagged(union) => self.tagged(union, place),
            Shape::Untagged(union) => {
                let variants = union
                    .variants
                    .iter()
                    .map(|variant| self.schema(&variant.ty, &place.part(&variant.rust)));
                Ok(make::one_of(variants.collect::<Result<_, _>>()?))
            }
            Shape::Newtype(Type::Nullable(inner)) | Shape::Alias(Type::Nullable(inner)) => {
                Ok(make::nullable(self.schema(inner, &place.part("Inner"))?))
            }
            Shape::Newtype(ty) | Shape::Alias(ty) => self.bare(ty, place),
        }
    }

    /// An object. If it is a variant of a tagged union and does not declare the tag itself, the tag
    /// is added.
    pub(super) fn object(
        &mut self,
        object: &'a Object,
        place: &Place<'a>,
        tag: Option<(&str, &[String])>,
    ) -> Result<ReferenceOr<Schema>, UnsupportedType> {
        let mut ty = ObjectType {
            additional_properties: self.additional(object, place)?,
            min_properties: make::limit(object.min_members),
            max_properties: make::limit(object.max_members),
            ..ObjectType::default()
        };
        if let Some((wire, values)) = tag {
            let values: Vec<Literal> = values.iter().cloned().map(Literal::String).collect();
            let schema = self.hoist(&place.member(wire, place.origin).name, constants(&values)?);
            ty.properties.insert(wire.to_owned(), make::boxed(schema));
            ty.required.push(wire.to_owned());
        }
        for pin in object.pins.iter().filter(|pin| tag.is_none_or(|(wire, _)| wire != pin.wire)) {
            let schema = self.constant(&pin.value, &place.member(&pin.wire, place.origin))?;
            ty.properties.insert(pin.wire.clone(), make::boxed(schema));
            ty.required.extend(pin.required.then(|| pin.wire.clone()));
        }
        for member in object
            .members
            .iter()
            .filter(|member| tag.is_none_or(|(wire, _)| wire != member.name.wire))
        {
            let schema = self.member(member, place)?;
            ty.properties.insert(member.name.wire.clone(), make::boxed(schema));
            ty.required
                .extend((member.presence == Presence::Required).then(|| member.name.wire.clone()));
        }
        fields_differ(&ty)?;
        Ok(make::typed(openapiv3::Type::Object(ty)))
    }

    fn additional(
        &mut self,
        object: &'a Object,
        place: &Place<'a>,
    ) -> Result<Option<AdditionalProperties>, UnsupportedType> {
        if !object.patterns.is_empty() {
            let message = "`patternProperties` is ignored because OpenAPI 3.0 does not support it";
            self.unsupported(
                codes::progenitor::NOT_CHECKED,
                message,
                place.origin,
                "declared here",
            );
        }
        Ok(match &object.additional {
            Additional::Closed if object.patterns.is_empty() => {
                Some(AdditionalProperties::Any(false))
            }
            Additional::Closed | Additional::Ignored => None,
            Additional::Kept { values, .. } => {
                let values = self.schema(values, &place.part("ExtraValue"))?;
                Some(AdditionalProperties::Schema(Box::new(values)))
            }
        })
    }

    fn member(
        &mut self,
        member: &'a Member,
        object: &Place<'a>,
    ) -> Result<ReferenceOr<Schema>, UnsupportedType> {
        let wire = &member.name.wire;
        let place = object.member(wire, &member.origin);
        let schema = self.schema(&member.ty, &place)?;
        let is_text = matches!(&member.ty, Type::Text(text) if text.secret);
        if member.secret && !is_text {
            let message = format!(
                "the `Debug` output of progenitor's types contains the secret property `{wire}`"
            );
            self.unsupported(codes::progenitor::SECRET, message, place.origin, "this secret");
        }
        let default = match &member.presence {
            Presence::Required => None,
            Presence::Optional => {
                self.optional(member, &place);
                None
            }
            Presence::Defaulted(value) => self.default(value, &member.ty, &place),
        };
        let description = make::prose(&member.docs);
        Ok(make::remarked(
            schema,
            make::Remarks { description, default, deprecated: member.deprecated },
        ))
    }

    /// Reports optional properties whose default or `null` progenitor does not send.
    fn optional(&mut self, member: &Member, place: &Place<'_>) {
        let wire = &member.name.wire;
        match &member.ty {
            _ if !place.sent => {}
            Type::Nullable(_) => {
                let message =
                    format!("progenitor's client cannot send `null` for property `{wire}`");
                self.unsupported(
                    codes::progenitor::NULL,
                    message,
                    place.origin,
                    "optional and nullable",
                );
            }
            Type::Array(array)
                if !array.unique && array.min_items.is_none_or(|least| least == 0) =>
            {
                self.empty(wire, place);
            }
            Type::Map(map) if map.min_members.is_none_or(|least| least == 0) => {
                self.empty(wire, place);
            }
            _ => {}
        }
    }

    fn empty(&mut self, wire: &str, place: &Place<'_>) {
        let message = format!("progenitor's client does not send property `{wire}` if it is empty");
        self.unsupported(
            codes::progenitor::EMPTY,
            message,
            place.origin,
            "optional, and may be empty",
        );
    }

    /// A constant, under a name of its own if progenitor needs one.
    pub(super) fn constant(
        &mut self,
        value: &Literal,
        place: &Place<'_>,
    ) -> Result<ReferenceOr<Schema>, UnsupportedType> {
        let schema = constants(std::slice::from_ref(value))?;
        let named = matches!(value, Literal::String(_) | Literal::Integer(_) | Literal::Number(_));
        Ok(if named { self.hoist(&place.name, schema) } else { schema })
    }

    fn closed_set(
        &mut self,
        values: &Enum,
        place: &Place<'_>,
    ) -> Result<ReferenceOr<Schema>, UnsupportedType> {
        let values: Vec<Literal> =
            values.variants.iter().map(|variant| variant.value.clone()).collect();
        let strings = values.iter().filter_map(Literal::as_str);
        distinct_variants(strings)
            .ok_or_else(|| UnsupportedType::new("two values map to the same Rust name"))?;
        let mut groups: Vec<Vec<Literal>> = Vec::new();
        for value in values {
            let fits = |group: &&mut Vec<Literal>| {
                group.first().is_some_and(|first| kind(first) == kind(&value))
            };
            match groups.iter_mut().find(fits) {
                Some(group) => group.push(value),
                None => groups.push(vec![value]),
            }
        }
        if let [only] = groups.as_slice() {
            return constants(only);
        }
        let variants = groups.iter().map(|group| {
            let word = group.first().map_or("", kind);
            Ok(self.hoist(&place.part(word).name, constants(group)?))
        });
        let variants: Vec<_> = variants.collect::<Result<_, UnsupportedType>>()?;
        if variants.is_empty() {
            Err(UnsupportedType::new("an enum with no values"))
        } else {
            Ok(make::one_of(variants))
        }
    }

    /// Variants that declare the tag stay as they are; the others become objects with the tag.
    fn tagged(
        &mut self,
        union: &'a TaggedUnion,
        place: &Place<'a>,
    ) -> Result<ReferenceOr<Schema>, UnsupportedType> {
        let mut variants = Vec::new();
        for variant in &union.variants {
            let Some(object) = self.object_of(&variant.ty) else {
                return Err(UnsupportedType::new(format!(
                    "variant `{}` is not an object, so it cannot carry the tag",
                    variant.rust
                )));
            };
            variants.push(if object.pins.iter().any(|pin| pin.wire == union.tag && pin.required) {
                self.schema(&variant.ty, &place.part(&variant.rust))?
            } else {
                let place = place.part(&variant.rust);
                let schema = self.object(object, &place, Some((&union.tag, &variant.tags)))?;
                self.hoist(&place.name, schema)
            });
        }
        Ok(make::one_of(variants))
    }

    /// The object behind any number of aliases.
    pub(super) fn object_of(&self, ty: &'a Type) -> Option<&'a Object> {
        match self.resolved(ty) {
            Resolved::Shape(Shape::Object(object)) => Some(object),
            _ => None,
        }
    }
}

fn kind(value: &Literal) -> &'static str {
    match value {
        Literal::Null => "Null",
        Literal::Boolean(_) => "Boolean",
        Literal::Integer(_) | Literal::Number(_) => "Number",
        Literal::String(_) => "String",
        Literal::Array(_) => "Array",
        Literal::Object(_) => "Object",
    }
}

/// progenitor turns properties into fields and collects the undeclared ones in a field called
/// `extra`.
fn fields_differ(ty: &ObjectType) -> Result<(), UnsupportedType> {
    let extra = matches!(ty.additional_properties, Some(AdditionalProperties::Schema(_)))
        && !ty.properties.is_empty();
    let fields =
        ty.properties.keys().map(|wire| snake(wire)).chain(extra.then(|| "extra".to_owned()));
    if distinct(fields) {
        Ok(())
    } else {
        Err(UnsupportedType::new("two properties map to the same Rust name"))
    }
}
