//! A tolerant client's last attempt at a body that the contract describes as JSON.
//!
//! It only starts once all readings of `decoding.rs` have failed, so it changes none of their
//! results. The whole body may stand for `null`, a string or Base64. Otherwise, it's decoded with
//! [conversions](crate::json::decoding::conversion).

use super::closest::{has_label, is_problem};
use super::decoding::{Decoding, Refusal, Visit, is_no_json_value};
use super::incoming::Side;
use crate::json::{Mode, encode};
use crate::message::media::{BodyKind, is_json};
use crate::message::reader::Faults;
use crate::message::received::{Message, Received};
use crate::message::{Format, Reader, Statuses};
use crate::types::Base64;
use bytes::Bytes;
use http::StatusCode;
use http::header::CONTENT_ENCODING;

impl Decoding<'_> {
    /// `faults` are those of the first pass. The result omits the ones that conversions resolve.
    #[cold]
    pub(super) fn second_pass(
        self,
        message: &mut Message,
        faults: Faults,
        visit: Visit<'_>,
    ) -> Result<(), Refusal> {
        let media = self.spec.media().get(message.media);
        let has_json = media.is_some_and(|media| matches!(media.format, Format::Json));
        // `default` covers redirects too, whose body isn't the result.
        let is_redirect =
            self.spec.statuses == Statuses::Default && self.head.status.is_redirection();
        if !has_json || is_redirect {
            return Err(Refusal::Invalid(faults));
        }

        if let Some(whole) = self.as_whole_value(message, visit) {
            message.received = whole;
        }

        let mut is_error = false;
        let visit = &mut |reader: &mut Reader<'_>| {
            let has_value = visit(reader);
            is_error = reader.has_error_content();
            has_value
        };
        let outcome = Self { mode: self.mode.converting(), ..self }.read_as_it_is(message, visit);
        match outcome {
            Ok(()) if is_error && self.side == Side::Response => Err(Refusal::Invalid(faults)),
            Err(Refusal::Invalid(left)) => {
                Err(Refusal::Invalid(Faults { content: left.content, ..faults }))
            }
            outcome => outcome,
        }
    }

    /// Returns the value that a body stands for although it isn't JSON.
    fn as_whole_value(self, message: &mut Message, visit: Visit<'_>) -> Option<Received> {
        if self.head.status == StatusCode::NO_CONTENT {
            let null = || Received::Json(Bytes::from_static(b"null"));
            // With tolerance, a list would accept `null` too.
            let is_nullable =
                self.side == Side::Response && self.accepts(Mode::Response, null(), message, visit);
            return is_nullable.then(null);
        }
        // A value couldn't tell its reader that it's still compressed.
        if self.head.headers.get(CONTENT_ENCODING).is_some_and(|coding| coding != "identity") {
            return None;
        }

        match self.spec.media().get(message.media)?.kind {
            BodyKind::PlainString if self.may_be_text() => self.as_text(),
            // An enum or a format vouches for the text. Base64 doesn't, since many words are valid.
            BodyKind::CheckedString if self.may_be_text() => {
                let is_valid = self.accepts(Mode::Strict, self.as_text()?, message, visit);
                self.as_text().filter(|_| is_valid)
            }
            BodyKind::Base64 if self.may_be_file() => {
                Some(Received::Json(encode(&Base64(self.body.to_vec())).into()))
            }
            _ => None,
        }
    }

    /// Returns true if the body's type accepts `content` in this mode, whatever the headers are.
    fn accepts(
        self,
        mode: Mode,
        content: Received,
        message: &mut Message,
        visit: Visit<'_>,
    ) -> bool {
        let sent = std::mem::replace(&mut message.received, content);
        let outcome = Self { mode, ..self }.read_as_it_is(message, visit);
        message.received = sent;
        !matches!(outcome, Err(Refusal::Invalid(faults)) if faults.content.is_some())
    }

    /// Express labels every string as HTML. A proxy's page has tags.
    fn may_be_text(self) -> bool {
        let is_tag = |pair: &[u8]| {
            matches!(pair, [b'<', b'a'..=b'z' | b'A'..=b'Z' | b'/' | b'!' | b'?' | 0])
        };
        has_label(self.head, &["text/html"])
            && is_no_json_value(self.body)
            && !self.body.windows(2).any(is_tag)
    }

    /// Errors are labeled as JSON, a problem, a web page or plain text, or look like one of them.
    fn may_be_file(self) -> bool {
        let Some(label) = self.head.media_type().filter(|label| !label.is_empty()) else {
            return is_no_json_value(self.body) && !starts_with_markup(self.body);
        };
        let is_text = has_label(self.head, &["text/html", "application/xhtml+xml", "text/plain"]);
        !is_json(label) && !is_problem(self.head) && !is_text
    }
}

fn starts_with_markup(body: &[u8]) -> bool {
    body.trim_prefix("\u{feff}".as_bytes()).trim_ascii_start().starts_with(b"<")
}
