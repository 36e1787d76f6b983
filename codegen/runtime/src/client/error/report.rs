//! What is known about a failed call, and the text that says it.

use super::hint::{hint, overlay_for_mismatch, overlay_for_redirect};
use super::validation_message::ValidationMessage;
use super::{Cause, DecodeFailure, TransportError, UNSENDABLE};
use crate::client::closest::Mismatch;
use crate::client::reply::RawResponse;
use crate::client::server_message::{one_line, repeats_status, server_message};
use crate::client::span::CallName;
use crate::client::verdict::{History, Idempotence, Verdict};
use crate::client::{Client, Transport};
use crate::json::DecodeError;
use crate::message::{Effect, InternalCause};
use http::header::CONTENT_TYPE;
use std::fmt;
use std::sync::OnceLock;

/// The maximum number of characters in a list of violations, which can quote names from the
/// response.
pub(super) const LONGEST_VIOLATIONS: usize = 2000;

/// The circumstances of a failed call.
pub(crate) struct Report {
    name: CallName,
    /// The response to the last attempt.
    pub(super) response: Option<RawResponse>,
    /// Found on first use. That takes 7% of a call's instructions, and code that handles an error
    /// rarely asks for it.
    server_message: OnceLock<Option<String>>,
    secret_properties: &'static [&'static str],
    validation_message: Option<ValidationMessage>,
    /// The scheme, host and port of a server whose response did not arrive.
    origin: Option<String>,
    /// What a server in this process has logged, so that a failing test shows the cause.
    pub(in crate::client) internal_cause: Option<InternalCause>,
    /// Likely mistakes in the setup of the client.
    pub(in crate::client) hints: Vec<String>,
    /// Only used if the response is undocumented.
    pub(in crate::client) mismatch: Mismatch,
    /// True if an error response is invalid because it's empty, and only `default` covers it.
    pub(in crate::client) is_bare_error: bool,
    is_tolerant: bool,
    history: History,
    pub(crate) verdict: Verdict,
}

impl Report {
    #[cold]
    pub(crate) fn new(
        client: &Client,
        name: CallName,
        response: Option<RawResponse>,
        history: History,
        idempotence: Idempotence,
    ) -> Self {
        let secret_properties = client.0.secret_properties;
        let rejection =
            response.as_ref().filter(|response| matches!(response.status.as_u16(), 400 | 422));
        let validation_message = rejection.and_then(|response| {
            ValidationMessage::find(&response.body, secret_properties)
                .filter(|message| !repeats_status(&message.text, response.status))
        });
        let origin = if response.is_none() { origin(client.transport()) } else { None };
        let hint = response.as_ref().and_then(|response| hint(client, name.spec, response));
        let verdict = history.verdict(idempotence);
        Self {
            name,
            response,
            server_message: OnceLock::new(),
            secret_properties,
            validation_message,
            origin,
            internal_cause: None,
            hints: hint.into_iter().collect(),
            mismatch: Mismatch::Label,
            is_bare_error: false,
            is_tolerant: client.mode().is_tolerant(),
            history,
            verdict,
        }
    }

    pub(crate) fn server_message(&self) -> Option<&str> {
        let refusal = self.response.as_ref().filter(|response| response.status.as_u16() >= 400)?;
        let find = || server_message(&refusal.headers, &refusal.body, self.secret_properties);
        self.server_message.get_or_init(find).as_deref()
    }

    pub(crate) fn is_not_done(&self) -> bool {
        self.history.effect == Effect::None
    }

    pub(super) fn leave_outcome_unknown(&mut self) {
        self.history.effect = Effect::Unknown;
        self.verdict = Verdict::OutcomeUnknown;
    }

    /// Writes the text of the error.
    pub(crate) fn write(&self, cause: &Cause, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}", self.name)?;
        // Tokens can come from another server.
        if let (Some(origin), Cause::Transport(error)) = (&self.origin, cause)
            && !matches!(error, TransportError::Token(_))
        {
            write!(f, " at {origin}")?;
        }

        f.write_str(" failed")?;
        if self.history.attempts > 1 {
            write!(f, " after {} attempts", self.history.attempts)?;
        }
        if self.verdict == Verdict::OutcomeUnknown {
            f.write_str(" with an unknown outcome")?;
        }

        f.write_str(": ")?;
        self.write_cause(cause, f)?;
        self.write_messages(f)?;
        if let Cause::Undocumented(response) = cause
            && response.status.as_u16() >= 400
        {
            f.write_str(" (")?;
            response.write_mismatch(&self.mismatch, f)?;
            f.write_str(")")?;
        }
        self.hints.iter().try_for_each(|hint| write!(f, "; {hint}"))?;
        self.repair(cause).iter().try_for_each(|repair| write!(f, "; {repair}"))?;
        self.internal_cause.iter().try_for_each(|cause| write!(f, "; the server logged: {cause}"))
    }

    /// How to repair the document, if a body or a path doesn't match it.
    fn repair(&self, cause: &Cause) -> Option<String> {
        let is_mismatch = match cause {
            // A client tries to read a body without a specific media type as JSON.
            Cause::Decode(failure) => {
                matches!(failure.error, Some(DecodeError::Invalid(_)))
                    || failure
                        .response
                        .headers
                        .get(CONTENT_TYPE)
                        .is_some_and(|label| label == "application/octet-stream")
            }
            Cause::Undocumented(_) => true,
            _ => false,
        };
        let response = self.response.as_ref().filter(|_| self.is_tolerant)?;
        overlay_for_redirect(self.name, response)
            .or_else(|| overlay_for_mismatch(self.name, response).filter(|_| is_mismatch))
    }

    /// Quotes the server, without repeating the status or a message.
    fn write_messages(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let validation = self.validation_message.as_ref();
        if let (Some(message), Some(response)) = (self.server_message(), &self.response)
            && !repeats_status(message, response.status)
            && validation.is_none_or(|validation| validation.text != message)
        {
            write!(f, ": {message}")?;
        }
        validation.map_or(Ok(()), |validation| write!(f, ": {validation}"))
    }

    fn write_cause(&self, cause: &Cause, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match cause {
            // The text of the problem itself can have any length and any characters.
            Cause::Problem(_) => self.response.iter().try_for_each(|response| {
                write!(f, "the server responded with {}", response.status)?;
                response.code.map_or(Ok(()), |code| write!(f, " and the code `{code}`"))
            }),
            Cause::Undocumented(response) if response.status.as_u16() >= 400 => {
                write!(f, "the server responded with {}", response.status)
            }
            Cause::Undocumented(response) => response.write_mismatch(&self.mismatch, f),
            Cause::Transport(error) => match error.misconfiguration() {
                Some(fault) => write!(f, "{UNSENDABLE}: {fault}"),
                None => write!(f, "{error}"),
            },
            Cause::Decode(failure) if self.is_bare_error => {
                write!(f, "the server responded with {} and no body", failure.response.status)
            }
            Cause::Decode(failure) => {
                f.write_str(&one_line(&failure.to_string(), LONGEST_VIOLATIONS))
            }
            Cause::TooLarge(failure) => {
                let DecodeFailure { response: RawResponse { status, .. }, sentences, .. } =
                    &**failure;
                write!(f, "the response {status} is too large: {}", sentences.join("; "))
            }
            Cause::InvalidRequest(sentences) => {
                write!(f, "{UNSENDABLE}: {}", sentences.join("; "))
            }
            // These have no report.
            Cause::Page(_) | Cause::Events(_) | Cause::Unfinished(_) => Ok(()),
        }
    }

    /// Adds the report's fields to an error's `Debug` output.
    pub(super) fn show(&self, output: &mut fmt::DebugStruct<'_, '_>) {
        output.field("verdict", &self.verdict);
        if let Some(response) = &self.response {
            response.show(output);
        }
    }
}

/// Every other part of the base URL can contain a password or a key.
fn origin(transport: &dyn Transport) -> Option<String> {
    let url = transport.base_url()?;
    let port = url.port_u16().map_or_default(|port| format!(":{port}"));
    Some(format!("{}://{}{port}", url.scheme_str()?, url.host()?))
}
