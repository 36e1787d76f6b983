//! Determines the faults that can occur in an operation.

use crate::{
    Additional, Bind, Content, Fault, FaultAnswer, FileLength, Media, Operation, PreparedId,
    Presence, Shape, Type, TypeId, Types,
};
use std::collections::BTreeSet;

/// A fault that can occur in an operation.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Raised {
    pub fault: Fault,
    pub parameter: Option<String>,
    /// Whether the fault is not raised if the contract defines no response.
    pub optional: bool,
}

impl Raised {
    pub fn answer(self, answer: PreparedId) -> FaultAnswer {
        FaultAnswer { fault: self.fault, parameter: self.parameter, answer }
    }
}

/// All faults that can occur in an operation, in order.
pub fn raised(operation: &Operation, types: &Types) -> Vec<Raised> {
    let mut all = Vec::new();
    let mut raise = |holds: bool, fault: Fault, optional: bool| {
        if holds {
            all.push(Raised { fault, parameter: None, optional });
        }
    };
    let policy = &operation.policy;
    let asks =
        operation.security.alternatives.iter().any(|alternative| !alternative.schemes.is_empty());
    raise(asks, Fault::Unauthenticated, false);
    raise(true, Fault::NotProvisioned, true);
    let cursor = policy.page.as_ref().map(|page| &page.cursor);
    raise(cursor.is_some(), Fault::CursorInvalid, false);
    raise(
        cursor.is_some_and(|cursor| cursor.bind.contains(&Bind::Caller)),
        Fault::CursorForeign,
        false,
    );
    raise(
        policy.gate.is_some() || operation.security.has_scopes(),
        Fault::Denied,
        policy.gate.is_none(),
    );
    raise(policy.gate.is_some() || policy.rows.is_some(), Fault::GateUnavailable, false);
    raise(policy.pass_through.is_none(), Fault::NotAcceptable, true);
    let media = operation.body.as_ref().map_or_default(|body| body.media.as_slice());
    raise(media.iter().any(|media| media.media_type != "*/*"), Fault::MediaType, false);
    raise(!media.is_empty(), Fault::TooLarge, policy.body_limit.is_none());
    raise(media.iter().any(can_be_unreadable), Fault::Unreadable, false);
    raise(
        media.iter().any(|media| media.refuses_other_parts || has_shape(&media.content)),
        Fault::Shape,
        false,
    );
    let mut walk = Walk { types, seen: BTreeSet::new(), waiting: Vec::new() };
    raise(
        media.iter().any(|media| walk.content(&media.content)) || walk.definitions(),
        Fault::Constraint,
        false,
    );
    raise(true, Fault::Timeout, true);
    raise(true, Fault::Panic, false);
    raise(true, Fault::Answer, false);
    all.extend(operation.parameters.iter().map(|parameter| Raised {
        fault: Fault::Parameter,
        parameter: Some(parameter.name.wire.clone()),
        optional: false,
    }));
    all.sort_by_key(|raised| raised.fault);
    all
}

/// Returns `true` if a body can be invalid text of its media type, or a file that ends too early.
fn can_be_unreadable(media: &Media) -> bool {
    !matches!(media.content, Content::Bytes | Content::Empty) || media.file_length.min.is_some()
}

/// Returns `true` if a value can have the wrong JSON type.
fn has_shape(content: &Content) -> bool {
    match content {
        Content::Json(ty) | Content::JsonLines(ty) | Content::EventStream(ty) => *ty != Type::Json,
        Content::Form { .. } | Content::Xml { .. } => true,
        Content::Multipart(parts) => parts.iter().any(|part| has_shape(&part.content)),
        Content::Text(ty) => !matches!(ty, Type::Text(_)),
        Content::Bytes | Content::Empty => false,
    }
}

/// Searches for restrictions that a value of the right type can violate.
struct Walk<'t> {
    types: &'t Types,
    seen: BTreeSet<TypeId>,
    /// Definitions that are still to be searched. A chain of them can be too long for recursion.
    waiting: Vec<TypeId>,
}

impl Walk<'_> {
    fn content(&mut self, content: &Content) -> bool {
        match content {
            Content::Multipart(parts) => parts.iter().any(|part| {
                part.presence == Presence::Required
                    || part.file_length != FileLength::default()
                    || self.content(&part.content)
            }),
            other => other.value_type().is_some_and(|ty| self.ty(ty)),
        }
    }

    fn ty(&mut self, ty: &Type) -> bool {
        match ty {
            Type::Json | Type::Null | Type::Boolean => false,
            // The type of an integer always has a range.
            Type::Integer(_) | Type::Literal(_) | Type::Tuple(_) | Type::Cursor(_) => true,
            Type::Number(limits) => {
                limits.minimum.is_some()
                    || limits.maximum.is_some()
                    || limits.multiple_of.is_some()
                    || limits.single
            }
            Type::Text(limits) => {
                limits.format.is_some()
                    || limits.min_length.is_some_and(|length| length > 0)
                    || limits.max_length.is_some()
                    || !limits.patterns.is_empty()
            }
            Type::Array(array) => {
                array.min_items.is_some_and(|least| least > 0)
                    || array.max_items.is_some()
                    || array.unique
                    || !array.unique_by.is_empty()
                    || self.ty(&array.items)
            }
            Type::Map(map) => {
                map.keys.is_some()
                    || map.min_members.is_some()
                    || map.max_members.is_some()
                    || self.ty(&map.values)
            }
            Type::Named(id) | Type::Boxed(id) => {
                self.waiting.extend(self.seen.insert(*id).then_some(*id));
                false
            }
            Type::Nullable(inner) => self.ty(inner),
        }
    }

    fn definitions(&mut self) -> bool {
        while let Some(id) = self.waiting.pop() {
            if self.definition(id) {
                return true;
            }
        }
        false
    }

    fn definition(&mut self, id: TypeId) -> bool {
        let definition = self.types.get(id);
        if !definition.assertions.is_empty() {
            return true;
        }
        match &definition.shape {
            Shape::Object(object) => {
                let members = object.members.iter();
                !object.pins.is_empty()
                    || object.min_members.is_some()
                    || object.max_members.is_some()
                    || !object.patterns.is_empty()
                    || members.clone().any(|member| member.presence == Presence::Required)
                    || members.clone().any(|member| self.ty(&member.ty))
                    || matches!(&object.additional, Additional::Kept { values, .. } if self.ty(values))
            }
            Shape::Enum(_) | Shape::Tagged(_) | Shape::Untagged(_) => true,
            Shape::Newtype(inner) | Shape::Alias(inner) => self.ty(inner),
        }
    }
}
