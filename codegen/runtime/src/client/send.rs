//! The part of a call that does not depend on the operation: from the encoded request to a documented response.

use super::credential::PreviousToken;
use super::error::TransportError;
use super::exchange::{Exchange, Timed, Timeouts};
use super::incoming::{ExpectedResponses, Failure, Incoming};
use super::outgoing::Outgoing;
use super::{Client, retry};
use crate::body::Body;
use crate::message::RequestSpec;
use http::{HeaderMap, HeaderName, HeaderValue, StatusCode};
use std::pin::Pin;
use std::time::Duration;

/// The future of a response that is not decoded yet.
pub(super) type Core<'c> = Pin<Box<dyn Future<Output = Result<Incoming, Failure>> + Send + 'c>>;

/// A call that has not been sent, so that its settings can still change.
pub(super) struct UnsentCall<'c> {
    pub(super) client: &'c Client,
    pub(super) spec: &'static RequestSpec,
    /// The request, or the reasons why it cannot be sent.
    pub(super) outgoing: Result<Outgoing, Vec<String>>,
    pub(super) expected: ExpectedResponses,
    /// The timeout of each attempt.
    pub(super) timeout: Option<Duration>,
}

impl<'c> UnsentCall<'c> {
    /// Sets a header field. `None` stands for an invalid name or value.
    pub(super) fn set_header(&mut self, name: Option<HeaderName>, value: Option<HeaderValue>) {
        let fault = match (name, value) {
            (Some(name), Some(value)) => {
                return self.outgoing.iter_mut().for_each(|outgoing| outgoing.set_header(name.clone(), value.clone()));
            }
            (Some(name), None) => format!("header `{name}` contains characters that are not allowed in headers"),
            (None, _) => "a header has an invalid name".to_owned(),
        };
        match &mut self.outgoing {
            Ok(_) => self.outgoing = Err(vec![fault]),
            Err(faults) => faults.push(fault),
        }
    }

    pub(super) fn send(mut self) -> Core<'c> {
        let options = &self.client.0.options;
        match std::mem::replace(&mut self.outgoing, Err(Vec::new())) {
            Err(sentences) => Box::pin(std::future::ready(Err(Failure::InvalidRequest(sentences)))),
            Ok(outgoing)
                if options.retry_policy.is_some()
                    || options.retries && self.expected.may_be_retried()
                    || outgoing.has_renewable_tokens() =>
            {
                Box::pin(self.repeatedly(outgoing))
            }
            // a request that is sent only once needs no copy
            Ok(outgoing) => Box::pin(self.once(outgoing.into_request())),
        }
    }

    /// Sends the request until it succeeds or may not be repeated.
    async fn repeatedly(self, mut outgoing: Outgoing) -> Result<Incoming, Failure> {
        let mut attempts = 0;
        let mut previous = PreviousToken::Accepted;
        let mut may_have_effect = false;
        loop {
            let tokens = self.limited(outgoing.set_tokens(previous)).await;
            tokens.map_err(|failure| if may_have_effect { after_sending(failure) } else { failure })?;
            attempts += 1;
            let outcome = self.once(outgoing.request()).await;
            let outcome = if may_have_effect { outcome.map_err(after_sending) } else { outcome };
            if !outgoing.is_repeatable() {
                return outcome;
            }
            if outgoing.has_renewable_tokens()
                && previous == PreviousToken::Accepted
                && head(&outcome).is_some_and(|(status, _)| status == StatusCode::UNAUTHORIZED)
            {
                previous = PreviousToken::Rejected;
                continue;
            }
            let Some(delay) = retry::delay(&outcome, attempts, &outgoing, &self.client.0.options) else {
                return outcome;
            };
            may_have_effect |= !matches!(&outcome, Err(Failure::Transport(error)) if error.is_not_sent());
            tracing::debug!(attempts, ?delay, status = head(&outcome).map(|(status, _)| status.as_u16()), "retrying");
            crate::clock::sleep(delay).await;
        }
    }

    /// Requests tokens within the timeout of an attempt.
    async fn limited(&self, tokens: impl Future<Output = Result<(), Failure>>) -> Result<(), Failure> {
        match self.timeout {
            None => tokens.await,
            Some(timeout) => {
                let outcome = crate::clock::timeout(timeout, tokens).await;
                outcome.unwrap_or(Err(Failure::Transport(TransportError::TimedOut)))
            }
        }
    }

    fn once(&self, request: http::Request<Body>) -> Timed<'c> {
        let Client(inner) = self.client;
        let timeouts = Timeouts { call: self.timeout, items: inner.options.stream_timeout };
        Timed::new(Exchange::new(&*inner.transport, request, self.expected, inner.options.body_limit), timeouts)
    }
}

/// The failure of an attempt after an earlier one was sent. The call as a whole then has an unknown outcome.
fn after_sending(failure: Failure) -> Failure {
    match failure {
        Failure::Transport(error) if error.is_not_sent() => Failure::Transport(TransportError::new(error)),
        other => other,
    }
}

/// Status code and header fields, if a response arrived.
pub(super) fn head(outcome: &Result<Incoming, Failure>) -> Option<(StatusCode, &HeaderMap)> {
    match outcome {
        Ok(incoming) => Some((incoming.head.status, &incoming.head.headers)),
        Err(Failure::Undocumented(response)) => Some((response.status, &response.headers)),
        Err(Failure::Decode(failure)) => Some((failure.status, &failure.headers)),
        Err(Failure::Transport(_) | Failure::InvalidRequest(_)) => None,
    }
}
