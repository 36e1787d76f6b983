//! The body of a response. The runtime writes it in its media type.

use std::pin::Pin;
use std::task::{Context, Poll};

use counterpart::message::{Draft, Format, Framing};
use counterpart::{Body, Event, Events, Json, Lines};
use counterpart_core::media_type::essence;
use counterpart_document::load::Node;
use counterpart_model::{Content, Literal, Media, MemberSource, Part, Problem, Type};
use futures_core::Stream;

use super::offer::Offer;
use crate::state::Effect;
use crate::statics::text;
use crate::surface::format;
use crate::values::{Composer, Example, Examples, Place};

/// A stream without an example has this many items.
const STREAM_ITEMS: usize = 3;

/// A list has at most this many parts, whatever its `minItems` is.
const MOST_PARTS: u64 = 100;

/// One transparent pixel.
const PNG: &[u8] =
    b"\x89PNG\r\n\x1a\n\0\0\0\rIHDR\0\0\0\x01\0\0\0\x01\x08\x06\0\0\0\x1f\x15\xc4\x89\
    \0\0\0\x0bIDATx\x9cc`\0\x02\0\0\x05\0\x01z^\xab?\0\0\0\0IEND\xaeB`\x82";

pub(super) struct Payload {
    media_type: &'static str,
    data: Data,
}

enum Data {
    Bytes(Vec<u8>),
    Value(Format, Json),
    /// The items of a stream. Its events must have the `name`.
    Items {
        format: Format,
        items: Vec<Json>,
        name: Option<String>,
        ends_with_done: bool,
    },
    Parts(Vec<(&'static str, Payload)>),
}

/// The error is the reason why there is no body.
pub(super) fn media<'d>(
    composer: &mut Composer<'_, 'd>,
    media: &'d Media,
    offer: &Offer<'d>,
    effect: Option<&Effect<'_>>,
) -> Result<Payload, String> {
    let document = composer.document;
    let format = document.formats.of(media, || format(&document.contract.types, &media.content));
    let schema = offer.media_node().and_then(|node| node.get("schema"));
    let place = Place::new("", schema);
    let media_type = text(&media.media_type);
    let examples =
        if composer.context.examples == Examples::Used { offer.examples.as_slice() } else { &[] };
    let has_state =
        effect.is_some() && matches!(media.content, Content::Form { .. } | Content::Xml { .. });
    if let Some(serialized) =
        examples.first().and_then(|example| serialized(&media.content, example.value))
        && !has_state
    {
        let mut body = serialized.to_owned();
        if matches!(media.content, Content::EventStream(_)) {
            // Examples rarely end as a complete stream must.
            let lacks_done = media.ends_with_done && !body.trim_end().ends_with("[DONE]");
            body = format!(
                "{}\n\n{}",
                body.trim_end(),
                if lacks_done { "data: [DONE]\n\n" } else { "" }
            );
        }
        return Ok(Payload::bytes(media_type, body.into()));
    }
    let data = match &media.content {
        Content::Text(Type::Text(limits))
            if effect.is_none()
                && limits.is_plain()
                && examples.is_empty()
                && !composer.has_example(schema) =>
        {
            Data::Value(format, Json::of(placeholder(media_type)))
        }
        Content::Json(ty)
        | Content::Text(ty)
        | Content::Form { ty, .. }
        | Content::Xml { ty, .. } => {
            let generated = composer.compose(ty, place, examples)?;
            let value = match effect {
                Some(effect) => effect.body(composer, ty, &generated)?,
                None => generated,
            };
            Data::Value(format, json(&value)?)
        }
        Content::EventStream(ty) | Content::JsonLines(ty) => {
            let count = if examples.is_empty() { STREAM_ITEMS } else { 1 };
            let items = (0..count).map(|_| json(&composer.compose(ty, place, examples)?));
            let items = items.collect::<Result<_, _>>()?;
            let event = offer.media_node().and_then(|node| node.get("itemSchema"));
            let format =
                if media.has_quoted_strings { Format::Events { plain: false } } else { format };
            let name = composer.required_event_name(event).map(str::to_owned);
            Data::Items { format, items, name, ends_with_done: media.ends_with_done }
        }
        Content::Multipart(parts) => {
            let copies =
                |one: &'d Part| (0..one.min_items.unwrap_or(1).min(MOST_PARTS)).map(move |_| one);
            let parts = parts.iter().flat_map(copies).map(|one| part(composer, one, schema));
            Data::Parts(parts.collect::<Result<_, _>>()?)
        }
        Content::Bytes => return Ok(file(media_type, examples)),
        Content::Empty => Data::Bytes(Vec::new()),
    };
    Ok(Payload { media_type, data })
}

pub(super) fn problem<'d>(
    composer: &mut Composer<'_, 'd>,
    problem: &'d Problem,
    offer: &Offer<'d>,
    instance: &str,
) -> Result<Payload, String> {
    let example = offer.examples.first().filter(|_| composer.context.examples == Examples::Used);
    let mut members = Vec::new();
    for member in &problem.members {
        let given = example.and_then(|example| {
            Some(Example { value: example.value.get(&member.wire)?, ..*example })
        });
        let value = match &member.source {
            MemberSource::Pinned(value) => value.clone(),
            MemberSource::Instance => Literal::String(instance.to_owned()),
            MemberSource::Field(field) => {
                let is_required = composer.validator().requires(field);
                if !composer.validator().is_sent(field)
                    || !is_required && example.is_some() && given.is_none()
                {
                    continue;
                }
                let is_detail = problem.detail.as_ref() == Some(&member.wire);
                let sentence =
                    problem.docs.summary.as_ref().or(problem.title.as_ref()).filter(|_| is_detail);
                let sentence = sentence.map(|sentence| Literal::String(sentence.clone()));
                let place = Place::new(&member.wire, composer.document.node(&field.origin))
                    .with_hint(sentence.as_ref());
                match composer.compose(&field.ty, place, given.as_slice()) {
                    Err(_) if !is_required => continue,
                    result => result?,
                }
            }
        };
        members.push((member.wire.clone(), value));
    }
    Ok(Payload {
        media_type: text(&problem.media_type),
        data: Data::Value(Format::Json, json(&Literal::Object(members))?),
    })
}

/// An example that is a string with the whole body, as is usual for XML and for streams.
fn serialized<'d>(content: &Content, example: Node<'d>) -> Option<&'d str> {
    example.as_str().filter(|text| match content {
        Content::Xml { .. } => text.trim_start().starts_with('<'),
        Content::EventStream(_) => text.lines().any(|line| line.starts_with("data:")),
        Content::JsonLines(_) => text.trim_start().starts_with(['{', '[', '\u{1e}']),
        Content::Form { .. } | Content::Bytes => true,
        Content::Json(_) | Content::Text(_) | Content::Multipart(_) | Content::Empty => false,
    })
}

fn part<'d>(
    composer: &mut Composer<'_, 'd>,
    part: &Part,
    body: Option<Node<'d>>,
) -> Result<(&'static str, Payload), String> {
    let media_type = text(part.media_type.split(',').next().unwrap_or_default());
    let payload = match part.content.value_type() {
        Some(ty) => {
            let format = if matches!(part.content, Content::Text(_)) {
                Format::text()
            } else {
                Format::Json
            };
            let schema = composer.property(body, &part.name.wire).filter(|_| !part.repeated);
            let value = composer.compose(ty, Place::new(&part.name.wire, schema), &[])?;
            Payload { media_type, data: Data::Value(format, json(&value)?) }
        }
        None => file(media_type, &[]),
    };
    Ok((text(&part.name.wire), payload))
}

/// Content without a schema that the model could follow.
fn file(media_type: &'static str, examples: &[Example<'_>]) -> Payload {
    match (media_type, examples.first()) {
        // JSON is also YAML.
        (_, Some(example)) => {
            Payload::bytes(media_type, counterpart_openapi::literal(example.value).to_json().into())
        }
        ("image/*" | "image/png", None) => Payload::bytes("image/png", PNG.to_vec()),
        (range, None) if range.starts_with("multipart/") => {
            Payload { media_type, data: Data::Parts(vec![("file", file("text/plain", &[]))]) }
        }
        (_, None) => Payload::bytes(media_type, placeholder(media_type).into()),
    }
}

fn placeholder(media_type: &str) -> &'static str {
    match essence(media_type).rsplit(['/', '+']).next().unwrap_or_default() {
        "json" => "\"example\"",
        "html" => "<!doctype html>\n<title>Example</title>\n<p>An example page.</p>\n",
        "xml" => "<example/>",
        "csv" => "id,name\r\n1,example\r\n",
        _ => "example",
    }
}

fn json(value: &Literal) -> Result<Json, String> {
    value
        .to_json()
        .parse()
        .map_err(|error| format!("failed to serialize its example as JSON: {error}"))
}

impl Payload {
    pub(super) fn bytes(media_type: &'static str, bytes: Vec<u8>) -> Self {
        // The runtime sends other ranges as `application/octet-stream`. RFC 4735 reserves the
        // subtype `example`.
        let media_type = match media_type.strip_suffix("/*") {
            Some("text") => "text/plain",
            Some(main) if main != "*" && main != "application" => text(&format!("{main}/example")),
            _ => media_type,
        };
        Self { media_type, data: Data::Bytes(bytes) }
    }

    /// The content, if it is one value.
    pub(super) fn value(&self) -> Option<serde_json::Value> {
        let Data::Value(_, value) = &self.data else { return None };
        serde_json::from_str(value.as_raw()).ok()
    }

    pub(super) fn write(&self, draft: &mut Draft) {
        let media_type = self.media_type;
        match &self.data {
            Data::Bytes(bytes) => draft.bytes(media_type, &Body::from(bytes.clone())),
            Data::Value(Format::Text(_), value) => draft.text(media_type, value),
            Data::Value(Format::Form(fields), value) => draft.form(media_type, fields, value),
            Data::Value(Format::Xml(document), value) => draft.xml(media_type, document, value),
            Data::Value(_, value) => draft.json(media_type, value),
            Data::Items { format: Format::Events { plain }, items, name, ends_with_done } => {
                let event = |item: &Json| Event { name: name.clone(), ..Event::from(item.clone()) };
                let events: Vec<Event<Json>> = items.iter().map(event).collect();
                let events = Events::new(Ready(events.into_iter()));
                let framing = if *plain { Framing::json().plain() } else { Framing::json() };
                draft.events(
                    media_type,
                    framing,
                    &if *ends_with_done { events.with_done() } else { events },
                );
            }
            Data::Items { items, .. } => {
                draft.lines(media_type, &Lines::new(Ready(items.clone().into_iter())));
            }
            Data::Parts(parts) => draft.multipart(media_type, |all| {
                for (name, payload) in parts {
                    match &payload.data {
                        Data::Bytes(bytes) => {
                            all.file(name, payload.media_type, &Body::from(bytes.clone()));
                        }
                        _ => all.part(name, |part| payload.write(part)),
                    }
                }
            }),
        }
    }
}

/// A stream whose items all exist already.
struct Ready<T>(std::vec::IntoIter<T>);

impl<T: Unpin> Stream for Ready<T> {
    type Item = T;

    fn poll_next(mut self: Pin<&mut Self>, _: &mut Context<'_>) -> Poll<Option<T>> {
        Poll::Ready(self.0.next())
    }
}
