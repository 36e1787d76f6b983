//! A tolerant client's last attempt at a body that the contract describes as JSON.
//!
//! It only starts once all readings of `decoding.rs` have failed, so it changes none of their
//! results. The whole body may stand for `null`, a string or Base64. Otherwise, it's decoded with
//! [conversions](crate::json::decoding::conversion).
//!
//! Generated code doesn't tell the type of a body, so the type is asked which values it accepts.

use super::closest::{has_label, is_problem};
use super::decoding::{Decoding, Refusal, Visit, is_no_json_value, is_web_page};
use super::incoming::Side;
use crate::json::{Mode, encode};
use crate::message::Format;
use crate::message::media::is_json;
use crate::message::reader::Faults;
use crate::message::received::{Message, Received};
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
        if !media.is_some_and(|media| matches!(media.format, Format::Json)) {
            return Err(Refusal::Invalid(faults));
        }

        if let Some(whole) = self.as_whole_value(message, visit) {
            message.received = whole;
        }
        match (Self { mode: self.mode.converting(), ..self }).read_as_it_is(message, visit) {
            Err(Refusal::Invalid(left)) => {
                Err(Refusal::Invalid(Faults { content: left.content, ..faults }))
            }
            outcome => outcome,
        }
    }

    /// Returns the value that a body stands for although it isn't JSON.
    fn as_whole_value(self, message: &mut Message, visit: Visit<'_>) -> Option<Received> {
        let json = |text: &'static str| Received::Json(Bytes::from_static(text.as_bytes()));
        let mut accepts = |mode, text| {
            let sent = std::mem::replace(&mut message.received, json(text));
            let outcome = Self { mode, ..self }.read_as_it_is(message, visit);
            message.received = sent;
            !matches!(outcome, Err(Refusal::Invalid(faults)) if faults.content.is_some())
        };

        if self.head.status == StatusCode::NO_CONTENT {
            // With tolerance, a list would accept `null` too.
            let is_nullable = self.side == Side::Response && accepts(Mode::Response, "null");
            return is_nullable.then(|| json("null"));
        }
        if self.may_be_text() {
            // Only a plain string needs a conversion to accept a number.
            let is_string = accepts(Mode::Converting, "0.5") && !accepts(Mode::Tolerant, "0.5");
            return self.as_text().filter(|_| is_string);
        }

        let is_base64 = self.may_be_file()
            && accepts(Mode::Tolerant, r#""AA==""#)
            && !accepts(Mode::Tolerant, r#""!""#);
        is_base64.then(|| Received::Json(encode(&Base64(self.body.to_vec())).into()))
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
        let Some(label) = self.head.media_type() else {
            return is_no_json_value(self.body) && !is_web_page(self.body) && self.is_unencoded();
        };
        let is_text = has_label(self.head, &["text/html", "application/xhtml+xml", "text/plain"]);
        !is_json(label) && !is_problem(self.head) && !is_text && self.is_unencoded()
    }

    /// A `Base64` couldn't tell its reader that it's still compressed.
    fn is_unencoded(self) -> bool {
        self.head.headers.get(CONTENT_ENCODING).is_none_or(|coding| coding == "identity")
    }
}
