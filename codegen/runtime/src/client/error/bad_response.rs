//! Responses that the contract doesn't document, or whose content violates it.

use super::report::LONGEST_VIOLATIONS;
use crate::client::closest::Mismatch;
use crate::client::reply::RawResponse;
use crate::client::server_message::one_line;
use crate::json::{DecodeError, Tape, Value};
use crate::message::media::essence;
use crate::message::plain_text;
use http::StatusCode;
use http::header::CONTENT_TYPE;
use std::fmt;

/// A response whose content violates the contract.
pub(crate) struct DecodeFailure {
    pub(crate) response: RawResponse,
    /// The violations, one sentence each. If a tolerant client accepts the response, a last
    /// sentence says so.
    pub(crate) sentences: Vec<String>,
    /// The error that decoding the body returned.
    pub(crate) error: Option<DecodeError>,
}

impl RawResponse {
    /// Writes why the response counts as undocumented.
    pub(super) fn write_mismatch(
        &self,
        mismatch: &Mismatch,
        f: &mut fmt::Formatter<'_>,
    ) -> fmt::Result {
        let media_type = match mismatch {
            Mismatch::Status => None,
            Mismatch::Label => self.headers.get(CONTENT_TYPE).and_then(|value| value.to_str().ok()),
            Mismatch::Content(violations) => {
                let violations = one_line(&violations.join("; "), LONGEST_VIOLATIONS);
                return write!(
                    f,
                    "the response {} violates the contract: {violations}",
                    self.status
                );
            }
        };

        write!(f, "the contract does not document the response {}", self.status)?;
        match (problem_code(&self.body, self.status), media_type) {
            (Some(code), _) if !self.status.is_success() => {
                write!(f, " with the code `{}`", printable(&code))
            }
            (_, Some(media_type)) if essence(media_type) != "application/problem+json" => {
                write!(f, " with the media type `{}`", printable(media_type))
            }
            _ => Ok(()),
        }
    }
}

impl fmt::Display for DecodeFailure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(
            f,
            "the response {} violates the contract: {}",
            self.response.status,
            self.sentences.join("; ")
        )
    }
}

/// The code in a body, under one of the names that contracts give it.
fn problem_code(body: &[u8], status: StatusCode) -> Option<String> {
    let tape = Tape::new(body).ok()?;
    let root = Value::root(&tape);
    let names = ["code", "errorCode", "error_code", "type", "error", "kind", "reason"];
    // Many frameworks copy the reason phrase to `error`. A code such as `conflict` stays, since the
    // contract may document the status with other codes.
    let is_filler = |name: &str, code: &str| {
        code == "about:blank"
            || code == status.as_str()
            || name == "error" && status.canonical_reason() == Some(code)
    };
    names.into_iter().find_map(|name| plain_text(root.get(name)?).filter(|it| !is_filler(name, it)))
}

/// The start of a server's text, without control characters.
fn printable(text: &str) -> String {
    text.chars().take(100).flat_map(char::escape_debug).collect()
}
