//! Writing a message field by field, then its content.

mod fields;
mod labeled;
mod overlap;

use super::cookies::keeping_cookies;
use super::media::{essence, parameter};
use super::show::{HeaderNames, Length};
use super::unrepresentable::null_properties;
use super::write_style::{exploded, members, pairs, scalar};
use super::{Format, Media, Parameter, Statuses};
use crate::json::encoding::written_into;
use crate::json::{Encode, Kind, Tape, Value, Writer, error_text};
use crate::message::body::Body;
use crate::message::streams::{Events, Framing, Lines};
use bytes::Bytes;
use http::header::{CONTENT_LENGTH, CONTENT_TYPE, COOKIE, TRANSFER_ENCODING};
use http::{HeaderMap, HeaderName, HeaderValue};
use std::borrow::Cow;
use std::fmt;

/// The content of a message before it is sent.
#[derive(Default)]
pub(crate) enum Payload {
    #[default]
    None,
    Whole(Bytes),
    Stream(Body),
}

impl fmt::Debug for Payload {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::None => f.write_str("None"),
            Self::Whole(bytes) => Length(bytes).fmt(f),
            Self::Stream(body) => body.fmt(f),
        }
    }
}

impl Payload {
    /// The number of bytes, if it's known.
    pub(crate) fn length(&self) -> Option<u64> {
        match self {
            Self::None => Some(0),
            Self::Whole(bytes) => Some(bytes.len() as u64),
            Self::Stream(body) => body.length(),
        }
    }
}

#[derive(Debug, Default, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Direction {
    Request,
    #[default]
    Response,
}

/// A message that is being written. Generated code adds one field after the other.
#[derive(Default)]
#[expect(clippy::struct_excessive_bools, reason = "they describe different parts of the message")]
pub struct Draft {
    direction: Direction,
    pub(crate) status: u16,
    /// Path parameters, percent-encoded.
    pub(crate) path: Vec<(&'static str, String)>,
    /// The query without its question mark.
    pub(crate) query: String,
    pub(crate) headers: HeaderMap,
    pub(crate) cookies: String,
    pub(crate) media_type: Option<Cow<'static, str>>,
    pub(crate) payload: Payload,
    /// True if the payload consists of whole events, between which comments can be inserted.
    #[cfg_attr(not(feature = "server"), allow(dead_code, reason = "only servers send heartbeats"))]
    pub(crate) has_events: bool,
    /// True if the payload is JSON Lines or a JSON text sequence.
    #[cfg_attr(not(feature = "server"), allow(dead_code, reason = "only servers advise proxies"))]
    pub(crate) has_lines: bool,
    /// True if `%` in a cookie is not escaped, for servers that do not decode cookies.
    pub(crate) keeps_percent_signs: bool,
    /// True once an object has been written. Only its properties can overlap with other parameters,
    /// so most requests skip that check.
    may_overlap: bool,
    /// True if the content is text, and its value is `null`.
    pub(super) is_null_text: bool,
    /// The code, if the message is a coded problem.
    pub(crate) code: Option<&'static str>,
    /// The path of the request that this message responds to.
    pub(crate) instance: String,
    /// The reasons why the message cannot be sent.
    pub(crate) faults: Vec<String>,
    /// The fields of a request that have not been written yet.
    unwritten: &'static [Parameter],
    /// Holds the JSON of one field after the other, and then becomes the content.
    buffer: Vec<u8>,
}

impl fmt::Debug for Draft {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Draft")
            .field("headers", &HeaderNames(&self.headers))
            .field("payload", &self.payload)
            .finish_non_exhaustive()
    }
}

impl Draft {
    /// Starts a response to a request for the path `instance`.
    #[cfg(feature = "server")]
    pub(crate) fn response_to(instance: &str) -> Self {
        Self { instance: instance.to_owned(), ..Self::default() }
    }

    /// Starts a request with these fields.
    #[cfg(feature = "client")]
    pub(crate) fn request(unwritten: &'static [Parameter]) -> Self {
        let path = Vec::with_capacity(
            unwritten.iter().filter(|field| field.place == super::Place::Path).count(),
        );
        Self { direction: Direction::Request, path, unwritten, ..Self::default() }
    }

    /// Starts a part of a multipart body.
    pub(super) fn part(direction: Direction) -> Self {
        Self { direction, ..Self::default() }
    }

    /// Sets the status.
    pub fn status(&mut self, status: u16) {
        self.status = status;
    }

    /// Sets the status from the form that generated code uses, such as `"4XX"`. A status in the
    /// message itself replaces it.
    pub fn under(&mut self, statuses: &str) {
        self.status = Statuses::of(statuses).typical();
    }

    /// Encodes content. A server would take the null that replaces NaN as the caller's intention.
    fn written(&mut self, value: &(impl Encode + ?Sized)) -> Writer {
        let w = written_into(std::mem::take(&mut self.buffer), value);
        if w.has_non_finite && self.direction == Direction::Request {
            self.faults.push(format!("the body {}", error_text::NOT_FINITE));
        }
        self.faults.extend(w.has_unfit.then(|| format!("the body {}", error_text::UNFIT)));
        w
    }

    fn set(&mut self, media_type: impl Into<Cow<'static, str>>, payload: Payload) {
        self.media_type = Some(media_type.into());
        self.payload = payload;
    }

    /// Writes JSON content. Cursors in responses are sealed.
    pub fn json(&mut self, media_type: &'static str, value: &(impl Encode + ?Sized)) {
        let w = self.written(value);
        if w.unsealed {
            self.faults.push("the body contains a cursor that was not sealed".to_owned());
        }
        self.whole(media_type, Format::Json, w.into_bytes());
    }

    /// Writes a problem with its code. `members` writes the properties and receives the path of the
    /// request.
    pub fn problem(
        &mut self,
        media_type: &'static str,
        code: &'static str,
        members: &dyn Fn(&mut Writer, &str),
    ) {
        self.code = Some(code);
        let mut w = Writer::default();
        members(&mut w, &self.instance);
        self.faults.extend(w.has_unfit.then(|| format!("the body {}", error_text::UNFIT)));
        self.whole(media_type, Format::Json, w.into_bytes());
    }

    /// Sets content that is already encoded.
    pub(crate) fn whole(&mut self, media_type: &'static str, format: Format, bytes: Vec<u8>) {
        let media_type = Media::new(media_type, format).written();
        let (bytes, media_type) = labeled::fit(bytes, format, media_type);
        self.set(media_type, Payload::Whole(bytes.into()));
    }

    /// Writes text content.
    pub fn text(&mut self, media_type: &'static str, value: &(impl Encode + ?Sized)) {
        let earlier_faults = self.faults.len();
        let json = self.written(value).into_bytes();
        let text =
            Tape::new(&json).ok().and_then(|tape| scalar(Value::root(&tape)).map(Cow::into_owned));
        // NaN is written as `null` too. It has its own fault, which an omitted part would lose.
        self.is_null_text = json == b"null" && self.faults.len() == earlier_faults;
        if self.is_null_text && self.direction == Direction::Request {
            self.faults.push("the body is `null`, which text cannot represent".to_owned());
        }
        let media_type = Media::new(media_type, Format::text()).written();
        let (bytes, media_type) = labeled::fit_text(text.unwrap_or_default(), media_type);
        self.set(media_type, Payload::Whole(bytes.into()));
    }

    /// Writes XML content.
    #[cfg(feature = "xml")]
    pub fn xml(
        &mut self,
        media_type: &'static str,
        document: &'static super::xml::Document,
        value: &(impl Encode + ?Sized),
    ) {
        let w = self.written(value);
        if w.unsealed {
            self.faults.push("the body contains a cursor that was not sealed".to_owned());
        }
        let text = super::xml::write(&w.into_bytes(), document);
        let text = text.unwrap_or_else(|why| {
            self.faults.push(format!("the body {why}"));
            String::new()
        });
        self.whole(media_type, Format::Xml(document), text.into_bytes());
    }

    /// Writes `application/x-www-form-urlencoded` content.
    pub fn form(
        &mut self,
        media_type: &'static str,
        fields: &'static [Parameter],
        value: &(impl Encode + ?Sized),
    ) {
        let json = self.written(value).into_bytes();
        let form = self.pairs(fields, &json);
        self.whole(media_type, Format::Form(fields), form.into_bytes());
    }

    /// The properties of an object as form pairs. Properties without a field description are
    /// written as text.
    fn pairs(&mut self, fields: &'static [Parameter], json: &[u8]) -> String {
        let mut form = String::new();
        let Ok(tape) = Tape::new(json) else {
            self.faults.push(format!("the body {}", error_text::TOO_DEEP));
            return form;
        };
        let value = Value::root(&tape);
        if value.kind() != Kind::Object {
            return form;
        }
        // NaN is written as `null` too, and already has its fault.
        if self.direction == Direction::Request && self.faults.is_empty() {
            let is_omitted =
                |name: &str| fields.iter().any(|own| own.name == name && own.is_nullable);
            let lost = null_properties(value).filter(|name| !is_omitted(name));
            self.faults.extend(
                lost.map(|name| format!("field `{name}` is `null`, which a form cannot represent")),
            );
        }

        let others = Parameter::others_of(fields);
        for (member, value) in members(value) {
            let described = fields.iter().find(|field| field.name == member);
            if let Some(field) = described {
                if let Some(objection) = self.objection(field, value) {
                    self.fault(field, &objection);
                }
                pairs(field, value)
                    .iter()
                    .for_each(|(name, value)| add(&mut form, "&", name, value));
            } else {
                exploded(others, &member, value)
                    .iter()
                    .for_each(|(name, value)| add(&mut form, "&", name, value));
            }
        }
        form
    }

    /// Sends a stream of bytes.
    pub fn bytes(&mut self, media_type: &'static str, body: &Body) {
        let wild = essence(media_type).contains('*');
        // a multipart body that is passed on already has a boundary
        let parts = essence(media_type).starts_with("multipart/");
        let bounded = |own: &str| {
            parts
                && essence(own).eq_ignore_ascii_case(essence(media_type))
                && parameter(own, "boundary").is_some()
        };
        let own = body
            .media_type()
            .filter(|own| wild || bounded(own))
            .map(|own| Cow::Owned(own.to_owned()));
        if parts && own.is_none() {
            self.faults.push("the media type of the multipart body has no boundary".to_owned());
        }
        let media_type =
            own.unwrap_or(Cow::Borrowed(Media::new(media_type, Format::Bytes).written()));
        let payload = body.whole().map_or_else(|| Payload::Stream(body.take()), Payload::Whole);
        self.set(media_type, payload);
    }

    /// Sends server-sent events.
    pub fn events<T: Encode + 'static>(
        &mut self,
        media_type: &'static str,
        framing: Framing<T>,
        events: &Events<T>,
    ) {
        let media_type = Media::new(media_type, Format::Events { plain: false }).written();
        self.has_events = true;
        self.set(media_type, Payload::Stream(events.to_body(framing, self.direction)));
    }

    /// Sends JSON lines.
    pub fn lines<T: Encode + 'static>(&mut self, media_type: &'static str, lines: &Lines<T>) {
        let media_type = Media::new(media_type, Format::Lines).written();
        let body = lines.to_body(media_type, self.direction);
        self.has_lines = true;
        self.set(media_type, Payload::Stream(body));
    }

    /// Sends an empty body with a media type.
    pub fn nothing(&mut self, media_type: &'static str) {
        self.whole(media_type, Format::Empty, Vec::new());
    }

    /// Sends a multipart body.
    pub fn multipart(
        &mut self,
        media_type: &'static str,
        write: impl FnOnce(&mut super::parts_draft::PartsDraft),
    ) {
        let mut parts = super::parts_draft::PartsDraft::default();
        parts.direction = self.direction;
        write(&mut parts);
        let essence = essence(Media::new(media_type, Format::Multipart(&[])).written());
        let media_type = format!("{essence}; boundary={}", parts.boundary());
        self.faults.append(&mut parts.faults);
        self.set(media_type, parts.payload());
    }

    /// Takes the header fields, including those for the content and cookies.
    pub(crate) fn take_headers(&mut self) -> HeaderMap {
        let mut headers = std::mem::take(&mut self.headers);
        let media_type = match self.media_type.take() {
            Some(Cow::Borrowed(media_type)) => header_value(media_type),
            Some(Cow::Owned(media_type)) => HeaderValue::try_from(media_type).ok(),
            None => None,
        };
        if let Some(media_type) = media_type {
            headers.insert(CONTENT_TYPE, media_type);
        }
        if let Some(cookies) = (!self.cookies.is_empty())
            .then(|| HeaderValue::from_str(&self.cookies))
            .and_then(Result::ok)
        {
            keeping_cookies(&mut headers, |headers| drop(headers.insert(COOKIE, cookies)));
        }
        headers
    }
}

/// Replaces the length of the body that a header field declares by its actual length, if that is
/// known. After a wrong one, the recipient looks for the next message at the wrong place.
pub(crate) fn correct_length(headers: &mut HeaderMap, length: Option<u64>) {
    if !has_any(headers, [&TRANSFER_ENCODING, &CONTENT_LENGTH]) {
        return;
    }
    headers.remove(TRANSFER_ENCODING);
    if let Some(length) = length.filter(|_| headers.contains_key(CONTENT_LENGTH)) {
        headers.insert(CONTENT_LENGTH, length.into());
    }
}

/// Returns true if one of these fields is set. Among the few fields of a message, comparing is
/// quicker than hashing.
pub(crate) fn has_any(headers: &HeaderMap, names: [&HeaderName; 2]) -> bool {
    headers.keys().any(|name| names.contains(&name))
}

/// The media type as a header value. The generator ensures that it is a valid one.
pub(crate) fn header_value(media_type: &'static str) -> Option<HeaderValue> {
    if media_type == "application/json" {
        return Some(const { HeaderValue::from_static("application/json") });
    }
    let held = media_type.bytes().all(|byte| (0x20..0x7f).contains(&byte));
    held.then(|| HeaderValue::from_static(media_type))
}

pub(crate) fn add(list: &mut String, separator: &str, name: &str, value: &str) {
    if !list.is_empty() {
        list.push_str(separator);
    }
    list.push_str(name);
    list.push('=');
    list.push_str(value);
}
