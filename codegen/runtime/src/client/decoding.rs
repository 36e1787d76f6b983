//! Decoding a response that has been matched with one of the contract.
//!
//! A response is first read exactly as it was sent. Only if that fails are two other readings
//! tried, so they never change a valid response:
//!
//! - A tolerant client repairs the header fields that it cannot read, or goes without them.
//! - A string that the contract describes as JSON can arrive as bare text.
//!
//! If they fail too, a tolerant client makes the second pass of `second_pass.rs`.

use super::decoded_limit::{DecodedLimit, Exceeded, within};
use super::incoming::{Head, Side};
use crate::json::{DecodeError, Mode};
use crate::message::fields::{Fields, json_object};
use crate::message::media::{BodyKind, essence, is_json};
use crate::message::reader::Faults;
use crate::message::received::{Message, Received};
use crate::message::{Format, Media, Reader, ResponseSpec, foreign};
use bytes::Bytes;
use http::{HeaderMap, HeaderName, HeaderValue};

/// Reads a message as the type of a response, and returns false if that fails.
pub(super) type Visit<'v> = &'v mut dyn FnMut(&mut Reader<'_>) -> bool;

/// The reason why a response has no value.
pub(super) enum Refusal {
    Invalid(Faults),
    /// The type accepts the body, but it's [an error or an envelope](foreign::refusal).
    Foreign(DecodeError),
    TooLarge(Exceeded),
}

/// A response, and the settings with which it is decoded.
#[derive(Clone, Copy)]
pub(super) struct Decoding<'r> {
    pub(super) side: Side,
    pub(super) spec: &'static ResponseSpec,
    pub(super) head: &'r Head,
    /// Empty for a stream.
    pub(super) body: &'r Bytes,
    pub(super) mode: Mode,
    pub(super) limit: DecodedLimit,
}

impl Decoding<'_> {
    /// Tries all readings.
    pub(super) fn read(self, message: &mut Message, visit: Visit<'_>) -> Result<(), Refusal> {
        match self.first_pass(message, visit) {
            Err(Refusal::Invalid(faults)) if self.mode.is_tolerant() => {
                self.second_pass(message, faults, visit)
            }
            outcome => outcome,
        }
    }

    /// Tries the readings of this file. The faults are those of the response as it was sent.
    #[inline]
    pub(super) fn first_pass(self, message: &mut Message, visit: Visit<'_>) -> Result<(), Refusal> {
        if self.mode.is_tolerant() {
            let (fields, headers) = (self.spec.fields, &self.head.headers);
            // Split at its commas, JSON would be a valid object without any known property.
            if fields.iter().any(|field| json_object(field, headers).is_some()) {
                message.fields = Fields::read_tolerantly(fields, headers);
            }
            message.fields.unpad();
            if let Some(media) = self.spec.media().get(message.media) {
                message.received.unpad(media);
            }
        }

        if message.received.can_be_respelled() && self.read_as_it_is(message, visit).is_err() {
            message.received.respell();
        }

        // Reading takes streams and files out of a message, so there is no second attempt.
        let is_read_once = matches!(message.received, Received::Stream(_) | Received::Parts(_));
        if is_read_once && self.mode.is_tolerant() {
            self.repair_fields(message, visit);
        }

        match self.read_as_it_is(message, visit) {
            Err(Refusal::Invalid(faults)) if !is_read_once => {
                self.read_otherwise(message, faults, visit)
            }
            outcome => outcome,
        }
    }

    pub(super) fn read_as_it_is(self, message: &Message, visit: Visit<'_>) -> Result<(), Refusal> {
        let mut has_value = false;
        let faults = within(self.limit, |meter| {
            message.visit_metered(self.mode, meter, &mut |reader| has_value = visit(reader))
        });

        let faults = faults.map_err(Refusal::TooLarge)?;
        if has_value && faults.is_empty() { Ok(()) } else { Err(Refusal::Invalid(faults)) }
    }

    /// Judges a body that was read without any declared property. That decodes other values, so an
    /// accepted body is read once more.
    #[cold]
    pub(super) fn read_foreign(
        self,
        message: &mut Message,
        visit: Visit<'_>,
    ) -> Result<(), Refusal> {
        let sent = std::mem::replace(&mut message.received, Received::Absent);
        let refusal = foreign::refusal(sent.json().unwrap_or_default(), &mut |inner| {
            let mut is_foreign = false;
            message.received = Received::Text(inner.to_owned());
            drop(self.read_as_it_is(message, &mut |reader| {
                let has_value = visit(reader);
                is_foreign = reader.has_foreign_content();
                has_value
            }));
            is_foreign
        });

        message.received = sent;
        match refusal {
            Some(error) => Err(Refusal::Foreign(error)),
            None => self.read(message, visit),
        }
    }

    #[cold]
    fn read_otherwise(
        self,
        message: &mut Message,
        faults: Faults,
        visit: Visit<'_>,
    ) -> Result<(), Refusal> {
        if self.mode.is_tolerant() && !faults.fields.is_empty() {
            self.repair_fields(message, visit);
            match self.read_as_it_is(message, visit) {
                Err(Refusal::Invalid(_)) => {}
                outcome => return outcome,
            }
        }

        let Some(text) = self.as_bare_text(message.media) else {
            return Err(Refusal::Invalid(faults));
        };
        let sent = std::mem::replace(&mut message.received, text);
        if self.read_as_it_is(message, visit).is_ok() {
            return Ok(());
        }
        message.received = sent;
        Err(Refusal::Invalid(faults))
    }

    /// The body as a string, if it may be one without the quotes of JSON. Spring sends strings so,
    /// and springdoc describes them with `*/*`.
    fn as_bare_text(self, media: usize) -> Option<Received> {
        let documented = self.spec.media().get(media)?;
        if documented.kind == BodyKind::Other {
            return None;
        }

        let label = self.head.media_type();
        let is_range = essence(documented.media_type).ends_with("/*");
        let is_text = match label {
            Some(label) if is_range && !is_json(label) => true,
            Some(label)
                if !is_json(label) && !essence(label).eq_ignore_ascii_case("text/plain") =>
            {
                false
            }
            _ => self.mode.is_tolerant() && is_no_json_value(self.body) && !is_web_page(self.body),
        };
        if is_text { self.as_text() } else { None }
    }

    pub(super) fn as_text(self) -> Option<Received> {
        let text = Media::new("text/plain", Format::text());
        Received::whole(self.body.clone(), &text, self.head.media_type().unwrap_or_default()).ok()
    }

    /// Rewrites the header fields that cannot be read, and removes those for which that does not
    /// help. If one of these is required, all stay as they were sent, so that its fault is shown.
    fn repair_fields(self, message: &mut Message, visit: Visit<'_>) {
        let mut names = self.unreadable_fields(message, visit);
        if names.is_empty() {
            return;
        }

        let fields_of = |headers: &HeaderMap| Fields::read_tolerantly(self.spec.fields, headers);
        let mut headers = self.head.headers.clone();
        let remove: fn(&mut HeaderMap, &HeaderName) = |headers, name| drop(headers.remove(name));
        for repair in [rewrite, remove] {
            for name in &names {
                repair(&mut headers, name);
            }
            message.fields = fields_of(&headers);
            names = self.unreadable_fields(message, visit);
            if names.is_empty() {
                return;
            }
        }
        message.fields = fields_of(&self.head.headers);
    }

    fn unreadable_fields(self, message: &mut Message, visit: Visit<'_>) -> Vec<HeaderName> {
        let content = std::mem::replace(&mut message.received, Received::Absent);
        let outcome = self.read_as_it_is(message, visit);
        message.received = content;

        let Err(Refusal::Invalid(faults)) = outcome else { return Vec::new() };
        let fields = faults.fields.iter().filter_map(|fault| self.spec.fields.get(fault.index));
        fields.filter_map(|field| field.name.parse().ok()).collect()
    }
}

/// A sentence for each fault of a response, with the types that have arrived in place of others.
pub(super) fn sentences(faults: &Faults, spec: &ResponseSpec, received: &Received) -> Vec<String> {
    let mut shown = Faults { fields: faults.fields.clone(), content: faults.content.clone() };
    if let Some(DecodeError::Invalid(invalid)) = &mut shown.content {
        // Other formats have no types of their own.
        if let Received::Json(json) = received {
            invalid.name_arrived_types(json);
        }
        for whole in invalid.violations.iter_mut().filter(|one| one.pointer.is_empty()) {
            whole.message.insert_str(0, "the body ");
        }
    }
    shown.sentences(spec.fields)
}

/// Returns true if a body begins like a whole document of HTML.
pub(super) fn is_web_page(body: &[u8]) -> bool {
    /// Comments and a declaration of XML can come before the first tag.
    const SEARCHED_BYTES: usize = 1024;

    let start = body.get(..SEARCHED_BYTES).unwrap_or(body);
    let has = |tag: &[u8]| start.windows(tag.len()).any(|text| text.eq_ignore_ascii_case(tag));
    let markup = start.trim_prefix("\u{feff}".as_bytes()).trim_ascii_start();
    markup.starts_with(b"<") && (has(b"<!doctype html") || has(b"<html"))
}

/// Returns false for what begins like a string, an array or an object, and for no value at all.
pub(super) fn is_no_json_value(body: &[u8]) -> bool {
    !matches!(body.trim_ascii(), [] | b"null" | [b'"' | b'[' | b'{', ..])
}

/// Converts the lines of a field to UTF-8, and keeps one of those that are equal, as a proxy and
/// its server both add them.
fn rewrite(headers: &mut HeaderMap, name: &HeaderName) {
    let mut lines: Vec<HeaderValue> = headers.get_all(name).iter().map(in_utf8).collect();
    lines.dedup();

    headers.remove(name);
    for line in lines {
        headers.append(name, line);
    }
}

/// Other bytes are ISO-8859-1, which HTTP once prescribed (RFC 9110, 5.5).
fn in_utf8(line: &HeaderValue) -> HeaderValue {
    if std::str::from_utf8(line.as_bytes()).is_ok() {
        return line.clone();
    }
    let text: String = line.as_bytes().iter().copied().map(char::from).collect();
    HeaderValue::from_bytes(text.as_bytes()).unwrap_or_else(|_| line.clone())
}
