//! Checks requests against the model.
//!
//! This module makes the calls of the runtime that generated types make when they are decoded. The
//! runtime records the violations, so their pointers and messages are those of a generated server.

mod callbacks;
mod rules;
mod value;

use std::future::poll_fn;
use std::pin::pin;

use counterpart::message::{Framing, Read, Reader, Request, RequestSpec};
use counterpart::{Body, BodyError, Events, Json, Lines, Value};
use counterpart_model::{Content, Part, Presence, Type};
use futures_core::Stream;

use crate::sent::SentBody;
use crate::statics::lock;
use crate::visit::Visit;
use callbacks::{FIRST, with_type, with_types};
pub(crate) use rules::DefinitionRules;
use value::Checker;

tokio::task_local! {
    /// The index of the media type of the request body.
    static MEDIA: usize;
}

/// A request that has passed the checks. Its values are in [`Visit::sent`].
pub(crate) struct CheckedRequest {
    pub(crate) stream: Option<BodyStream>,
}

/// A body that the runtime checks while it is read.
pub(crate) enum BodyStream {
    Bytes(Body),
    Events(Events<()>, Type),
    Lines(Lines<()>, Type),
}

impl Request for CheckedRequest {
    /// Each operation replaces it.
    const SPEC: &'static RequestSpec =
        &RequestSpec { name: "", method: "", path: "", rivals: &[], security: &[], fields: &[] };
}

impl Read for CheckedRequest {
    fn read(reader: &mut Reader<'_>) -> Option<Self> {
        let visit = Visit::current();
        // A rejected request only comes again if the checks are turned off, and then without its
        // fields.
        let Some(operation) = visit.operation().filter(|_| !visit.is_rejected()) else {
            return Some(Self { stream: None });
        };
        let parameters = operation.parameters.iter().map(|parameter| {
            let value = if parameter.presence == Presence::Required {
                reader.required()
            } else {
                reader.optional()
            }?;
            Checker(&visit.document).parameter(&parameter.ty, value);
            serde_json::from_str(raw(value)?.as_raw()).ok()
        });
        let parameters = parameters.collect();
        lock(&visit.sent).parameters = parameters;
        Some(Self { stream: reader.choice(read_body) })
    }
}

impl BodyStream {
    /// Reads the body to its end or its first error.
    pub(crate) async fn drain(self) -> Result<(), BodyError> {
        match self {
            Self::Bytes(bytes) => drain(bytes).await,
            Self::Events(events, ty) => with_type(ty, drain(events)).await,
            Self::Lines(lines, ty) => with_type(ty, drain(lines)).await,
        }
    }
}

async fn drain<T>(stream: impl Stream<Item = Result<T, BodyError>>) -> Result<(), BodyError> {
    let mut stream = pin!(stream);
    while poll_fn(|context| stream.as_mut().poll_next(context)).await.transpose()?.is_some() {}
    Ok(())
}

fn read_body(reader: &mut Reader<'_>) -> Option<BodyStream> {
    let visit = Visit::current();
    let media = visit.operation()?.request_media();
    let (index, media) = media.iter().enumerate().find(|_| reader.is_next_variant())?;
    let types = &visit.document.contract.types;
    let keep = |value: Option<serde_json::Value>| {
        lock(&visit.sent).body = value.map(|value| SentBody { media: index, value });
    };
    match &media.content {
        Content::Json(ty)
        | Content::Text(ty)
        | Content::Form { ty, .. }
        | Content::Xml { ty, .. } => {
            let value = reader.content()?;
            Checker(&visit.document).value(ty, value);
            keep(copy(value));
            None
        }
        Content::Multipart(_) => {
            keep(MEDIA.sync_scope(index, || reader.multipart(read_parts)));
            None
        }
        Content::Bytes => reader.bytes().map(BodyStream::Bytes),
        Content::EventStream(ty) => {
            let is_text = matches!(types.behind(ty), Type::Text(_));
            let framing = if is_text { Framing::json().plain() } else { Framing::json() };
            let framing = if media.has_quoted_strings { framing.quoted() } else { framing };
            Some(BodyStream::Events(reader.events(framing, FIRST)?, ty.clone()))
        }
        Content::JsonLines(ty) => {
            Some(BodyStream::Lines(reader.lines(&Framing::json(), FIRST)?, ty.clone()))
        }
        Content::Empty => None,
    }
}

fn read_parts(reader: &mut Reader<'_>) -> Option<serde_json::Value> {
    let visit = Visit::current();
    let media = visit.operation()?.request_media().get(MEDIA.get())?;
    let Content::Multipart(parts) = &media.content else { return None };
    Some(
        parts
            .iter()
            .filter_map(|part| Some((part.name.wire.clone(), read_part(reader, part)?)))
            .collect(),
    )
}

/// Checks a part. Returns its value, unless it is a file.
fn read_part(reader: &mut Reader<'_>, part: &Part) -> Option<serde_json::Value> {
    let is_required = part.presence == Presence::Required;
    let length = |limit: u64| usize::try_from(limit).unwrap_or(usize::MAX);
    let limits = (part.min_items.map_or(0, length), part.max_items.map_or(usize::MAX, length));
    let Some(ty) = part.content.value_type() else {
        match (part.repeated, is_required) {
            (true, true) => drop(reader.some_bytes(limits)),
            (true, false) => drop(reader.repeated_bytes(limits)),
            (false, true) => drop(reader.required_bytes()),
            (false, false) => drop(reader.optional_bytes()),
        }
        return None;
    };
    with_types([ty.clone()], || {
        let checked = |value: Value<'_>| FIRST(value).map(|()| copy(value));
        if !part.repeated {
            return checked(if is_required { reader.required() } else { reader.optional() }?)?;
        }
        let items = if is_required {
            reader.some(limits, checked)
        } else {
            reader.repeated(limits, checked)
        };
        items.filter(|items| !items.is_empty())?.into_iter().collect()
    })
}

/// Copies a value in a body, with all the digits of its numbers.
fn copy(value: Value<'_>) -> Option<serde_json::Value> {
    crate::digits::parse(raw(value)?.as_raw())
}

/// It is only an attempt, because a generated server accepts what [`Json`] refuses in a property
/// that it ignores.
fn raw(value: Value<'_>) -> Option<Json> {
    value.attempt(Value::value::<Json>)
}
