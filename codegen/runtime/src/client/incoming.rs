//! Matching an HTTP response with the responses of the contract.

use super::Client;
use super::closest::{Match, ResponseTypes, Unlisted};
use super::compressed::{self, Decompressor};
use super::decoded_limit::{DecodedLimit, Exceeded, within};
use super::decoding::{Decoding, Refusal, Visit, sentences};
use super::error::{Cause, DecodeFailure};
use super::reply::RawResponse;
use crate::json::{Mode, Value, error_text};
use crate::message::body::Body;
use crate::message::call_name::CallName;
use crate::message::fields::{Fields, Sources};
use crate::message::media::{choose, choose_lenient, field_text, is_json};
use crate::message::reader::Faults;
use crate::message::received::{Message, Received};
use crate::message::{Format, Media, Read, Reader, Response, ResponseSpec, Retry, Statuses};
use bytes::Bytes;
use http::header::CONTENT_TYPE;
use http::{HeaderMap, StatusCode};
use std::cmp::Reverse;
use std::sync::Mutex;

/// Whether a response is a success or a problem.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Side {
    Response,
    Problem,
}

/// A response that the contract documents.
#[derive(Debug)]
pub(crate) struct Incoming {
    pub(crate) side: Side,
    pub(crate) spec: &'static ResponseSpec,
    pub(crate) head: Head,
    pub(crate) message: Message,
    /// The body as received, unless it is a stream.
    pub(crate) body: Bytes,
    limit: DecodedLimit,
}

/// Status code and header fields.
#[derive(Debug)]
pub(crate) struct Head {
    pub(crate) status: StatusCode,
    pub(crate) headers: HeaderMap,
    /// True if the media type is exactly [`JSON`]. This saves 400 instructions for looking it up
    /// and checking its bytes.
    is_json: bool,
}

const JSON: &str = "application/json";

impl Head {
    pub(super) fn new(status: StatusCode, headers: HeaderMap) -> Self {
        let is_json = headers.get(CONTENT_TYPE).is_some_and(|media_type| media_type == JSON);
        Self { status, headers, is_json }
    }

    pub(crate) fn media_type(&self) -> Option<&str> {
        if self.is_json { Some(JSON) } else { field_text(self.headers.get(CONTENT_TYPE)?) }
    }
}

/// A response extension that marks a webhook subscriber's response.
#[derive(Clone, Copy)]
pub(crate) struct FromSubscriber;

/// The documented responses of an operation.
#[derive(Debug, Clone, Copy)]
pub(crate) struct ExpectedResponses {
    pub(crate) responses: &'static [ResponseSpec],
    pub(crate) problems: &'static [ResponseSpec],
    /// Set for a tolerant client, which needs the types to find the closest response.
    pub(crate) tolerated: Option<&'static ResponseTypes>,
    pub(crate) limit: DecodedLimit,
}

/// The index of a documented response.
#[derive(Clone, Copy)]
pub(crate) struct Candidate {
    pub(crate) side: Side,
    pub(crate) variant: usize,
    pub(crate) spec: &'static ResponseSpec,
    /// Greater for `404` than for `4XX` and `default`.
    pub(crate) fit: u8,
}

impl Candidate {
    /// The most specific responses come first, and among those the coded ones.
    pub(crate) fn rank(&self) -> impl Ord + use<> {
        (Reverse(self.fit), self.spec.code.is_none())
    }
}

impl ExpectedResponses {
    pub(crate) fn of<R: Response + Read, E: Response + Read>(client: &Client) -> Self {
        let types: &'static ResponseTypes = const { &ResponseTypes::of::<R, E>() };
        Self {
            responses: R::SPECS,
            problems: E::SPECS,
            tolerated: client.mode().is_tolerant().then_some(types),
            limit: client.0.decoded_limit,
        }
    }

    /// Converts a whole body to JSON. The inner error completes a sentence about the body.
    #[inline]
    pub(super) fn receive(
        self,
        (candidate, media): Match,
        head: &Head,
        body: &Bytes,
    ) -> Result<Result<Received, String>, Exceeded> {
        let Some(rule) = candidate.spec.media().get(media) else { return Ok(Ok(Received::Absent)) };
        let label = head.media_type().unwrap_or(rule.media_type);
        if matches!(rule.format, Format::Json) {
            return Ok(Received::whole(body.clone(), rule, label));
        }
        if is_text_as_json(rule, label, body) {
            return Ok(Ok(Received::Json(body.clone())));
        }
        within(self.limit, |meter| Received::whole_metered(body.clone(), rule, label, meter))
    }

    /// Returns true if the caller gets the body as bytes. `matched` is the response, if its headers
    /// are enough to identify it.
    fn returns_bytes(self, matched: Option<Match>, head: &Head) -> bool {
        let is_bytes = |media: &Media| matches!(media.format, Format::Bytes);
        if let Some((candidate, media)) = matched {
            return candidate.spec.media().get(media).is_some_and(is_bytes);
        }
        // JSON may contain an error code.
        !head.media_type().is_some_and(is_json)
            && self.covering(head.status.as_u16()).flat_map(|one| one.spec.media()).any(is_bytes)
    }

    /// Returns the response that a subscriber's 2xx status stands for: the webhook's only success,
    /// if that has no body. Subscribers are third-party programs, which acknowledge as they like.
    fn acknowledgment(self, status: StatusCode) -> Option<Match> {
        let is_success = |(_, spec): &(usize, &ResponseSpec)| match spec.statuses {
            Statuses::Exact(status) => (200..300).contains(&status),
            statuses => statuses.fit(200) > 0,
        };
        let mut successes = self.responses.iter().enumerate().filter(is_success);
        let (variant, spec) = successes.next()?;
        let applies = status.is_success() && spec.media().is_empty() && successes.next().is_none();
        applies.then_some((Candidate { side: Side::Response, variant, spec, fit: 0 }, 0))
    }

    /// The responses that cover a status, in the order of the contract.
    pub(crate) fn covering(self, status: u16) -> impl Iterator<Item = Candidate> {
        let side = move |side, list: &'static [ResponseSpec]| {
            let candidate = move |(variant, spec): (usize, &'static ResponseSpec)| Candidate {
                side,
                variant,
                spec,
                fit: spec.statuses.fit(status),
            };
            list.iter().enumerate().map(candidate).filter(|candidate| candidate.fit > 0)
        };
        // `default` can be among the successful responses, and covers errors too
        let successes = if status < 400 { self.responses } else { &[] };
        side(Side::Response, successes).chain(side(Side::Problem, self.problems))
    }
}

/// A response whose header fields have arrived.
#[allow(
    clippy::large_enum_variant,
    reason = "it is moved once, and a box would cost each call an allocation"
)]
pub(crate) enum Arrived {
    /// The body is passed on as a stream.
    Streamed(Box<Incoming>),
    /// The body has to arrive before the response can be matched.
    Awaited(Awaited, Body),
}

/// The part of a match that is known before the body has arrived.
pub(crate) struct Awaited {
    pub(super) head: Head,
    expected: ExpectedResponses,
    /// The response and the index of its media type, unless they depend on a code in the body.
    settled: Option<(Candidate, usize)>,
}

/// Matches a response by status and media type.
pub(crate) fn arrived(
    response: http::Response<Body>,
    expected: ExpectedResponses,
    head_only: bool,
) -> Arrived {
    let (parts, body) = response.into_parts();
    let mut head = Head::new(parts.status, parts.headers);
    let mut body = if head_only { Body::empty() } else { body };
    let first = expected.covering(head.status.as_u16()).min_by_key(Candidate::rank);
    let uncoded = first.filter(|first| first.spec.code.is_none());
    let settled = uncoded
        .and_then(|first| Some((first, choose_lenient(head.media_type(), first.spec.media())?)));
    let is_documented = first.is_some_and(|first| first.side == Side::Response);
    let settled = if !is_documented && parts.extensions.get::<FromSubscriber>().is_some() {
        expected.acknowledgment(head.status).or(settled)
    } else {
        settled
    };
    let is_streamed = |(first, media): &(Candidate, usize)| {
        first.spec.media().get(*media).is_some_and(|media| media.format.is_streamed())
    };
    let closest =
        || expected.closest_by_media_type(&head).or_else(|| expected.mislabelled_stream(&head));
    let matched = settled.or_else(closest);
    if let Some(decompressor) = parts.extensions.get::<Decompressor>()
        && !head_only
        && !expected.returns_bytes(matched, &head)
    {
        body = decompressor.apply(&mut head, body, expected);
    }

    let Some((candidate, media)) = matched.filter(is_streamed) else {
        return Arrived::Awaited(Awaited { head, expected, settled }, body);
    };
    let received = Received::streamed(body, head.media_type());
    Arrived::Streamed(Box::new(incoming(
        expected,
        (candidate, media),
        head,
        received,
        Bytes::new(),
    )))
}

impl Awaited {
    /// Completes the match with the body.
    pub(crate) fn with(self, body: Bytes) -> Result<Incoming, Cause> {
        let mut found = self.settled.or_else(|| self.chosen(&body));
        if let Some(types) = self.expected.tolerated
            && found.is_none_or(|(candidate, _)| candidate.spec.statuses == Statuses::Default)
        {
            found = Unlisted {
                head: &self.head,
                body: &body,
                expected: self.expected,
                types,
                default: found,
            }
            .closest();
        }
        let Some((candidate, media)) = found else {
            return Err(Cause::Undocumented(Box::new(RawResponse::without_code(self.head, body))));
        };
        let Self { head, expected, .. } = self;
        match expected.receive((candidate, media), &head, &body) {
            Ok(Ok(received)) => Ok(incoming(expected, (candidate, media), head, received, body)),
            Ok(Err(sentence)) => {
                let sentences = vec![format!("the body {sentence}")];
                Err(Cause::Decode(undecoded(head, sentences, None, body)))
            }
            Err(exceeded) => Err(too_large(head, exceeded, body)),
        }
    }

    /// The first response with the code and the media type that were received.
    fn chosen(&self, body: &Bytes) -> Option<(Candidate, usize)> {
        let mut candidates: Vec<_> = self.expected.covering(self.head.status.as_u16()).collect();
        candidates.sort_by_key(Candidate::rank);
        let media_type = self.head.media_type();
        // the body is only parsed here if a code has to be found in it; decoding then judges a byte
        // order mark
        let coded = candidates.iter().any(|candidate| candidate.spec.code.is_some());
        let is_tolerant = self.expected.tolerated.is_some();
        let accepts =
            |candidate: &Candidate| choose_lenient(media_type, candidate.spec.media()).is_some();
        let has_code = coded
            && (media_type.is_none_or(is_json) || is_tolerant && !candidates.iter().any(accepts));
        let repaired = if has_code && is_tolerant { Mode::Tolerant.repaired(body) } else { None };
        let json: &[u8] = repaired.as_deref().unwrap_or(body.as_ref());
        let tape = if has_code { Mode::Tolerant.tape(json).ok() } else { None };
        let code = |name: &str| {
            tape.as_ref()
                .and_then(|tape| Value::root(tape).get(name))
                .and_then(crate::message::plain_text)
        };
        candidates.iter().find_map(|candidate| {
            let spec = candidate.spec;
            if let Some(own) = spec.code {
                return code(spec.discriminator)
                    .is_some_and(|code| code == own)
                    .then_some((*candidate, 0));
            }
            let media = spec.media();
            if media.is_empty() {
                return Some((*candidate, 0));
            }
            choose_lenient(media_type, media).map(|media| (*candidate, media))
        })
    }
}

/// ASP.NET sends a text as a string of JSON to a client that accepts JSON at all. A text under a
/// label that the contract allows keeps its quotes, and so does CSV that begins with one.
fn is_text_as_json(documented: &Media, label: &str, body: &[u8]) -> bool {
    matches!(documented.format, Format::Text(_))
        && is_json(label)
        && choose(label, std::slice::from_ref(documented)).is_none()
        && body.starts_with(b"\"")
        && Mode::Tolerant.scan(body).is_ok()
}

fn incoming(
    expected: ExpectedResponses,
    (candidate, media): Match,
    head: Head,
    received: Received,
    body: Bytes,
) -> Incoming {
    let message = message(candidate, &head, media, received);
    let Candidate { side, spec, .. } = candidate;
    Incoming { side, spec, head, message, body, limit: expected.limit }
}

#[inline]
pub(crate) fn message(
    candidate: Candidate,
    head: &Head,
    media: usize,
    received: Received,
) -> Message {
    let fields = Fields::read(candidate.spec.fields, &Sources::of_headers(&head.headers));
    Message { status: head.status.as_u16(), variant: candidate.variant, fields, media, received }
}

fn undecoded(
    head: Head,
    mut sentences: Vec<String>,
    error: Option<crate::json::DecodeError>,
    body: Bytes,
) -> Box<DecodeFailure> {
    sentences.extend(compressed::hint(&head.headers, &body));
    Box::new(DecodeFailure { response: RawResponse::without_code(head, body), sentences, error })
}

fn too_large(head: Head, exceeded: Exceeded, body: Bytes) -> Cause {
    Cause::TooLarge(undecoded(head, vec![exceeded.sentence()], None, body))
}

impl Incoming {
    /// Decodes the response.
    pub(crate) fn read<T: Read>(mut self, mode: Mode, call: CallName) -> Result<T, Cause> {
        let mut value = None;
        let mut visit = |reader: &mut Reader<'_>| {
            // The value of an earlier attempt must not take memory during this one.
            drop(value.take());
            value = T::read(reader);
            value.is_some()
        };
        match self.decode(mode, call, &mut visit) {
            Ok(()) => value.ok_or_else(|| self.failure(Faults::default(), None)),
            Err(refusal) => Err(self.explain(refusal, mode, &mut visit)),
        }
    }

    fn decode(&mut self, mode: Mode, call: CallName, visit: Visit<'_>) -> Result<(), Refusal> {
        if self.spec.fields.first().is_some_and(|field| field.is_passed) {
            self.keep_whole();
        } else if matches!(self.message.received, Received::Stream(_)) {
            self.limit_items();
        }

        let mut is_foreign = false;
        let observed = &mut |reader: &mut Reader<'_>| {
            reader.call = Some(call);
            let has_value = visit(reader);
            is_foreign = reader.has_foreign_content() && !reader.is_page;
            has_value
        };
        let Self { side, spec, head, body, limit, message } = self;
        let decoding = Decoding { side: *side, spec, head, body, mode, limit: *limit };
        decoding.read(message, observed)?;
        if is_foreign && *side == Side::Response {
            return decoding.read_foreign(message, visit);
        }
        Ok(())
    }

    #[cold]
    fn explain(mut self, refusal: Refusal, mode: Mode, visit: Visit<'_>) -> Cause {
        let faults = match refusal {
            Refusal::Invalid(faults) => faults,
            Refusal::Foreign(error) => {
                return self.failure(Faults { fields: Vec::new(), content: Some(error) }, None);
            }
            Refusal::TooLarge(exceeded) => return too_large(self.head, exceeded, self.body),
        };

        let Self { side, spec, head, body, limit, message } = &mut self;
        let trial = Decoding { side: *side, spec, head, body, mode: Mode::Trial, limit: *limit };
        let is_tolerable = !mode.is_tolerant() && trial.read(message, visit).is_ok();
        self.failure(faults, is_tolerable.then_some(error_text::TOLERABLE))
    }

    fn limit_items(&mut self) {
        let media = self.spec.media().get(self.message.media);
        let has_items = media.is_some_and(|media| !matches!(media.format, Format::Bytes));
        if has_items && let Some(body) = self.message.received.stream() {
            self.message.received = Received::streamed(self.limit.for_items_of(body), None);
        }
    }

    /// Puts the status and the header fields back to the body.
    fn keep_whole(&mut self) {
        let mut response = http::Response::new(self.message.received.stream().unwrap_or_default());
        *response.status_mut() = self.head.status;
        *response.headers_mut() = std::mem::take(&mut self.head.headers);
        self.message.received = Received::Passed(Mutex::new(Some(Box::new(response))));
    }

    fn failure(self, faults: Faults, advice: Option<&str>) -> Cause {
        let mut sentences = sentences(&faults, self.spec, &self.message.received);
        if sentences.is_empty() {
            sentences.push("the body is missing".to_owned());
        }
        sentences.extend(advice.map(str::to_owned));
        Cause::Decode(undecoded(self.head, sentences, faults.content, self.body))
    }

    /// The retry policy, if the response is a problem with one.
    pub(crate) fn retry(&self) -> Option<Retry> {
        self.spec.retry.filter(|_| self.side == Side::Problem)
    }
}
