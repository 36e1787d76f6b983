//! The parts of a request in both versions: parameters, bodies, and the parts of a multipart body.

use counterpart_diff::verdict::{Narrowing, Segment, Start};
use counterpart_model::{
    Content, Media, Operation, Parameter, ParameterStyle, Place, Presence, Type, TypeId,
};
use serde_json::Value;

use crate::vary::Encoding;

/// A part of a request.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Part {
    /// A parameter with this name.
    Parameter(Place, String),
    /// The body with this media type.
    Body(String),
    /// The part of a multipart body with this name.
    Multipart(String),
}

/// A part of the old version with its successor. A type is `None` if the part is new or has no
/// schema.
pub(super) struct Pair<'a> {
    pub(super) part: Part,
    pub(super) old: Option<&'a Type>,
    pub(super) new: Option<&'a Type>,
    pub(super) encoding: Encoding,
    pub(super) became_required: bool,
    /// The definition at which `path` begins; `None` for the part itself.
    pub(super) definition: Option<TypeId>,
    pub(super) path: &'a [Segment],
}

impl Pair<'_> {
    /// Whether the change concerns the part as a whole.
    pub(super) fn is_subject(&self) -> bool {
        self.path.is_empty() && self.definition.is_none()
    }

    /// Whether a request can contain a value in this part, so that the server reads the same value.
    pub(super) fn can_carry(&self, value: &Value) -> bool {
        match (value, &self.part) {
            _ if self.encoding == Encoding::Json => true,
            (Value::Null, _) => false,
            (Value::Array(items), _) => {
                !items.is_empty() && items.iter().all(|item| self.can_carry(item))
            }
            (Value::Object(members), Part::Parameter(..)) => !members.is_empty(),
            (Value::String(text), Part::Parameter(Place::Path, _)) => {
                !matches!(text.as_str(), "" | "." | "..")
            }
            (Value::String(text), Part::Parameter(Place::Header | Place::Cookie, _)) => {
                text.trim() == text && text.bytes().all(|byte| matches!(byte, b' '..=b'~'))
            }
            _ => true,
        }
    }
}

/// The parts of a request in which a change can be.
pub(super) fn pairs<'a>(
    old: &'a Operation,
    new: &'a Operation,
    narrowing: &'a Narrowing,
) -> Vec<Pair<'a>> {
    let definition = if let Start::Definition(id) = narrowing.start { Some(id) } else { None };
    let place = |pair| Pair { definition, path: &narrowing.path, ..pair };
    let is_wanted = |part: &Part| match (&narrowing.start, part) {
        (Start::Definition(_), _) => true,
        (Start::Parameter(wanted, name), Part::Parameter(place, found)) => {
            wanted == place && name == found
        }
        (Start::Body(wanted), Part::Body(found)) => wanted.eq_ignore_ascii_case(found),
        _ => false,
    };
    let mut pairs: Vec<Pair<'_>> =
        new.parameters.iter().map(|found| place(parameter(old, new, found))).collect();
    pairs.retain(|pair| is_wanted(&pair.part));
    let [was_required, is_required] =
        [old, new].map(|side| side.body.as_ref().is_some_and(|body| body.required));
    for media in new.request_media() {
        let before = old
            .request_media()
            .iter()
            .find(|before| before.media_type.eq_ignore_ascii_case(&media.media_type));
        let part = Part::Body(media.media_type.clone());
        if is_wanted(&part) {
            let contents = (before.map(|before| &before.content), &media.content);
            pairs.push(place(of_contents(part, contents, is_required && !was_required)));
            pairs.extend(
                multipart(before, media).into_iter().filter_map(|pair| within_part(place(pair))),
            );
        }
    }
    pairs
}

fn parameter<'a>(old: &'a Operation, new: &Operation, parameter: &'a Parameter) -> Pair<'a> {
    let is_same = |before: &&Parameter| match parameter.place {
        _ if before.place != parameter.place => false,
        Place::Path => path_position(old, before) == path_position(new, parameter),
        Place::Header => before.name.wire.eq_ignore_ascii_case(&parameter.name.wire),
        Place::Query | Place::Cookie => before.name.wire == parameter.name.wire,
    };
    let before = old.parameters.iter().find(is_same);
    let is_json = matches!(&parameter.style, ParameterStyle::Content(media) if matches!(media.content, Content::Json(_)));
    Pair {
        part: Part::Parameter(parameter.place, before.unwrap_or(parameter).name.wire.clone()),
        old: before.map(|before| &before.ty),
        new: Some(&parameter.ty),
        encoding: if is_json { Encoding::Json } else { Encoding::Text },
        became_required: became_required(
            before.map(|before| &before.presence),
            &parameter.presence,
        ),
        definition: None,
        path: &[],
    }
}

fn path_position(operation: &Operation, parameter: &Parameter) -> Option<usize> {
    operation.path.parameters().position(|name| name == parameter.name.wire)
}

fn multipart<'a>(old: Option<&'a Media>, new: &'a Media) -> Vec<Pair<'a>> {
    let (Some(Content::Multipart(old)), Content::Multipart(new)) =
        (old.map(|old| &old.content), &new.content)
    else {
        return Vec::new();
    };
    let pairs = new.iter().map(|part| {
        let before = old.iter().find(|before| before.name.wire == part.name.wire);
        let became_required =
            became_required(before.map(|before| &before.presence), &part.presence);
        let contents = (before.map(|before| &before.content), &part.content);
        of_contents(Part::Multipart(part.name.wire.clone()), contents, became_required)
    });
    pairs.collect()
}

/// Shortens a path from a multipart body to one from its part. `None` if it leads to another part.
fn within_part(pair: Pair<'_>) -> Option<Pair<'_>> {
    let is_array = matches!(pair.old, Some(Type::Array(_)));
    match (pair.path, &pair.part) {
        _ if pair.definition.is_some() => Some(pair),
        ([Segment::Property(name), rest @ ..], Part::Multipart(own)) if name == own => {
            // A repeated part has the type of one item.
            let path = rest.strip_prefix(&[Segment::Items]).filter(|_| !is_array).unwrap_or(rest);
            Some(Pair { path, ..pair })
        }
        _ => None,
    }
}

fn of_contents<'a>(
    part: Part,
    (old, new): (Option<&'a Content>, &'a Content),
    became_required: bool,
) -> Pair<'a> {
    let is_json = matches!(new, Content::Json(_) | Content::JsonLines(_) | Content::EventStream(_));
    let encoding = if is_json { Encoding::Json } else { Encoding::Text };
    Pair {
        part,
        old: old.and_then(Content::value_type),
        new: new.value_type(),
        encoding,
        became_required,
        definition: None,
        path: &[],
    }
}

fn became_required(old: Option<&Presence>, new: &Presence) -> bool {
    *new == Presence::Required && old != Some(&Presence::Required)
}
