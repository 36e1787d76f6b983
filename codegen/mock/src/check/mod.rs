//! Checks requests against the model.
//!
//! This module makes the calls of the runtime that generated types make when they are decoded. The runtime records the
//! violations, so their pointers and messages are those of a generated server.

mod callbacks;
mod rules;
mod value;

use std::future::poll_fn;
use std::pin::pin;

use counterpart::message::{Read, Reader, Request, RequestSpec};
use counterpart::{Body, BodyError, Events, Lines};
use counterpart_model::{Content, Part, Place, Presence, Type};
use futures_core::Stream;

use crate::values::is_page_size;
use crate::visit::Visit;
use callbacks::{FIRST, with_type, with_types};
pub(crate) use rules::DefinitionRules;
use value::Checker;

tokio::task_local! {
    /// The index of the media type of the request body.
    static MEDIA: usize;
}

/// The parts of a request that are needed after it was checked.
#[derive(Default)]
pub(crate) struct CheckedRequest {
    /// The names of the path parameters, with their values as JSON.
    pub(crate) path: Vec<(String, String)>,
    /// The value of a query parameter such as `limit`.
    pub(crate) page_size: Option<usize>,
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
        let (visit, mut request) = (Visit::current(), Self::default());
        let Some(operation) = visit.operation() else { return Some(request) };
        for parameter in &operation.parameters {
            let value = if parameter.presence == Presence::Required { reader.required() } else { reader.optional() };
            let Some(value) = value else { continue };
            if Checker(&visit.document).value(&parameter.ty, value).is_none() {
                continue;
            }
            let json = || value.value::<counterpart::Json>().map(|json| json.as_raw().to_owned());
            match parameter.place {
                Place::Path => request.path.extend(json().map(|json| (parameter.name.wire.clone(), json))),
                Place::Query if is_page_size(&parameter.name.wire) => {
                    request.page_size = json().and_then(|json| json.parse().ok());
                }
                _ => {}
            }
        }
        request.stream = reader.choice(read_body);
        Some(request)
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
    let media = &visit.operation()?.body.as_ref()?.media;
    let (index, media) = media.iter().enumerate().find(|_| reader.is_next_variant())?;
    let types = &visit.document.contract.types;
    match &media.content {
        Content::Json(ty) | Content::Text(ty) | Content::Form { ty, .. } | Content::Xml { ty, .. } => {
            Checker(&visit.document).value(ty, reader.content()?);
            None
        }
        Content::Multipart(_) => MEDIA.sync_scope(index, || reader.multipart(read_parts)).and(None),
        Content::Bytes => reader.bytes().map(BodyStream::Bytes),
        Content::EventStream(ty) => {
            let is_text = matches!(types.behind(ty), Type::Text(_));
            Some(BodyStream::Events(reader.events(is_text, FIRST)?, ty.clone()))
        }
        Content::JsonLines(ty) => Some(BodyStream::Lines(reader.lines(FIRST)?, ty.clone())),
        Content::Empty => None,
    }
}

fn read_parts(reader: &mut Reader<'_>) -> Option<()> {
    let visit = Visit::current();
    let media = visit.operation()?.body.as_ref()?.media.get(MEDIA.get())?;
    let Content::Multipart(parts) = &media.content else { return None };
    parts.iter().for_each(|part| read_part(reader, part));
    Some(())
}

fn read_part(reader: &mut Reader<'_>, part: &Part) {
    let is_required = part.presence == Presence::Required;
    let Some(ty) = crate::values::content_type(&part.content) else {
        return match (part.repeated, is_required) {
            (true, true) => drop(reader.some_bytes()),
            (true, false) => drop(reader.repeated_bytes()),
            (false, true) => drop(reader.required_bytes()),
            (false, false) => drop(reader.optional_bytes()),
        };
    };
    with_types([ty.clone()], || match (part.repeated, is_required) {
        (true, true) => reader.some(FIRST).map(drop),
        (true, false) => reader.repeated(FIRST).map(drop),
        (false, true) => reader.required().and_then(FIRST),
        (false, false) => reader.optional().and_then(FIRST),
    });
}
