//! Facts about types that decide how parameters, form fields and multipart parts are read.

use crate::{
    Content, Field, HeaderField, Literal, OneWay, Parameter, Part, Place, Presence, Shape, Type,
    Types,
};

impl Parameter {
    /// Returns true if the parameter is required and nullable. Text has no `null`, so a missing
    /// value stands for it.
    pub fn is_null_if_missing(&self, types: &Types) -> bool {
        self.place != Place::Path && is_required_nullable(types, &self.ty, &self.presence)
    }
}

impl HeaderField {
    /// Like [`Parameter::is_null_if_missing`], for a response header.
    pub fn is_null_if_missing(&self, types: &Types) -> bool {
        is_required_nullable(types, &self.ty, &self.presence)
    }
}

impl Field {
    /// Returns true if the name has brackets, so that a list or an object would take its value
    /// unless the runtime knows the field.
    pub fn has_brackets(&self) -> bool {
        self.wire.contains('[')
    }

    /// Returns true if the field is a string whose format or enumeration excludes the empty text,
    /// which a browser sends for an input that was left empty. `form` is the type of the whole
    /// form.
    pub fn is_never_empty(&self, types: &Types, form: &Type) -> bool {
        let Some(Shape::Object(object)) = shape(types, form) else { return false };
        object
            .members
            .iter()
            .any(|member| member.name.wire == self.wire && is_never_empty(types, &member.ty))
    }

    /// Like [`Parameter::is_null_if_missing`]. If `form` is a union, all variants must agree.
    pub fn is_null_if_missing(&self, types: &Types, form: &Type) -> bool {
        let variants = match shape(types, form) {
            Some(Shape::Object(object)) => {
                return object.members.iter().any(|member| {
                    member.name.wire == self.wire
                        && member.one_way != Some(OneWay::ReadOnly)
                        && is_required_nullable(types, &member.ty, &member.presence)
                });
            }
            Some(Shape::Tagged(union)) => &union.variants,
            Some(Shape::Untagged(union)) => &union.variants,
            _ => return false,
        };
        variants.iter().all(|variant| self.is_null_if_missing(types, &variant.ty))
    }
}

impl Part {
    /// Like [`Field::is_never_empty`], for a part with text.
    pub fn is_never_empty(&self, types: &Types) -> bool {
        matches!(&self.content, Content::Text(ty) if is_never_empty(types, ty))
    }

    /// Like [`Parameter::is_null_if_missing`], for a single part with text.
    pub fn is_null_if_missing(&self, types: &Types) -> bool {
        let Content::Text(ty) = &self.content else { return false };
        !self.repeated && is_required_nullable(types, ty, &self.presence)
    }

    /// Returns true if a JSON array in a repeated part can only be a list of its items.
    pub fn takes_lists(&self, types: &Types) -> bool {
        let Content::Json(item) = &self.content else { return false };
        self.repeated
            && match shape(types, item) {
                Some(Shape::Untagged(union)) => {
                    union.variants.iter().all(|one| is_never_array(types, &one.ty))
                }
                _ => is_never_array(types, item),
            }
    }
}

fn shape<'t>(types: &'t Types, ty: &'t Type) -> Option<&'t Shape> {
    types.shape_of(types.behind(ty))
}

fn is_required_nullable(types: &Types, ty: &Type, presence: &Presence) -> bool {
    *presence == Presence::Required && matches!(types.target(ty), Type::Nullable(_) | Type::Null)
}

fn is_never_empty(types: &Types, ty: &Type) -> bool {
    let is_word = |value: &Literal| matches!(value, Literal::String(text) if !text.is_empty());
    match (types.behind(ty), shape(types, ty)) {
        (Type::Text(text), _) => text.format.is_some_and(|format| !format.is_match("")),
        (_, Some(Shape::Enum(set))) => set.variants.iter().all(|variant| is_word(&variant.value)),
        _ => false,
    }
}

fn is_never_array(types: &Types, ty: &Type) -> bool {
    match shape(types, ty) {
        Some(Shape::Object(_) | Shape::Tagged(_)) => true,
        Some(Shape::Enum(set)) => {
            set.variants.iter().all(|variant| !matches!(variant.value, Literal::Array(_)))
        }
        Some(_) => false,
        None => matches!(
            types.behind(ty),
            Type::Null
                | Type::Boolean
                | Type::Integer(_)
                | Type::Number(_)
                | Type::Text(_)
                | Type::Map(_)
        ),
    }
}
