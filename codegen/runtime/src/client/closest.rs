//! The closest documented response, for a status or a media type that the contract does not list.
//!
//! Only tolerant clients look for one. It is used only if it can be decoded, so any other response
//! stays undocumented.

use super::decoding::{Decoding, Refusal, is_web_page, sentences};
use super::incoming::{Candidate, ExpectedResponses, Head, Side, message};
use super::reply::RawResponse;
use crate::json::{DecodeError, Kind, Mode, Value};
use crate::message::media::{choose_lenient, essence, is_json};
use crate::message::reader::Faults;
use crate::message::received::Received;
use crate::message::{Format, Media, Place, Read, Reader, Response, Statuses};
use bytes::Bytes;
use http::StatusCode;
use http::header::CONTENT_DISPOSITION;

/// A documented response, and the index of its media type.
pub(super) type Match = (Candidate, usize);

/// The types of the responses of an operation.
#[derive(Debug)]
pub(crate) struct ResponseTypes {
    reads_success: fn(&mut Reader<'_>) -> Option<()>,
    reads_problem: fn(&mut Reader<'_>) -> Option<()>,
    /// See [`Response::FIELD_TYPES`].
    of_success_fields: &'static [&'static [&'static str]],
}

impl ResponseTypes {
    pub(super) const fn of<R: Response + Read, E: Read>() -> Self {
        Self {
            reads_success: reads::<R>,
            reads_problem: reads::<E>,
            of_success_fields: R::FIELD_TYPES,
        }
    }

    /// The first of the successes, unless their bodies have different types.
    fn unambiguous(&self, mut successes: impl Iterator<Item = Match>) -> Option<Match> {
        let body_type = |(success, _): Match| {
            let body = success.spec.fields.iter().position(|field| field.place == Place::Body)?;
            self.of_success_fields.get(success.variant)?.get(body).copied()
        };
        let first = successes.next()?;
        successes.all(|other| body_type(other) == body_type(first)).then_some(first)
    }
}

fn reads<T: Read>(reader: &mut Reader<'_>) -> Option<()> {
    T::read(reader).is_some().then_some(())
}

/// The difference between an undocumented response and a documented one.
pub(crate) enum Mismatch {
    /// The operation has no response with this status.
    Status,
    /// Only the media type or the code differs.
    Label,
    /// A tolerant client would overlook the status or the label, but the content has these
    /// violations.
    Content(Vec<String>),
}

impl ExpectedResponses {
    #[cold]
    pub(super) fn mismatch(self, response: &RawResponse) -> Mismatch {
        let head = &Head::new(response.status, response.headers.clone());
        let violations = self.tolerated.and_then(|types| {
            Unlisted { head, body: &response.body, expected: self, types, default: None }
                .violations()
        });
        match violations {
            Some(violations) => Mismatch::Content(violations),
            None if self.covering(head.status.as_u16()).next().is_some() => Mismatch::Label,
            None => Mismatch::Status,
        }
    }

    /// The success for an unlisted status, by the media type alone. A stream has to be matched
    /// before it has arrived.
    pub(super) fn closest_by_media_type(self, head: &Head) -> Option<Match> {
        let types = self.tolerated?;
        let media_type = head.media_type().filter(|_| head.status != StatusCode::NO_CONTENT)?;
        let accepting = |success: Candidate| {
            Some((success, choose_lenient(Some(media_type), success.spec.media())?))
        };
        types.unambiguous(self.substitutes(head.status).filter_map(accepting))
    }

    /// The download or the lines of a listed status, whatever their label. They are no events,
    /// because any other text would be a stream without events.
    pub(super) fn mislabelled_stream(self, head: &Head) -> Option<Match> {
        self.tolerated?;
        if is_problem(head) || may_be_web_page(head) {
            return None;
        }

        let covering = || self.covering(head.status.as_u16());
        let accepts =
            |other: Candidate| choose_lenient(head.media_type(), other.spec.media()).is_some();
        let candidate =
            covering().min_by_key(Candidate::rank).filter(|_| !covering().any(accepts))?;
        let is_plain = matches!(only_body(candidate)?.format, Format::Bytes | Format::Lines);
        (is_plain && !may_be_json_error(head, candidate)).then_some((candidate, 0))
    }

    /// The successes that can take the place of a status that at most the `default` for errors
    /// covers.
    fn substitutes(self, status: StatusCode) -> impl Iterator<Item = Candidate> {
        let is_default_error = |candidate: Candidate| {
            candidate.side == Side::Problem && candidate.spec.statuses == Statuses::Default
        };
        let is_unlisted = self.covering(status.as_u16()).all(is_default_error);
        // These two tell that a part of the content is missing, or that a part of the work may have
        // failed.
        let is_partial = matches!(status, StatusCode::PARTIAL_CONTENT | StatusCode::MULTI_STATUS);
        let responses =
            if status.is_success() && is_unlisted && !is_partial { self.responses } else { &[] };
        let all = responses.iter().enumerate().map(|(variant, spec)| Candidate {
            side: Side::Response,
            variant,
            spec,
            fit: 0,
        });
        all.filter(|success| matches!(success.spec.statuses, Statuses::Exact(200..=299)))
    }
}

/// A whole response for which the contract has nothing, or only `default`.
pub(super) struct Unlisted<'r> {
    pub(super) head: &'r Head,
    pub(super) body: &'r Bytes,
    pub(super) expected: ExpectedResponses,
    pub(super) types: &'static ResponseTypes,
    pub(super) default: Option<Match>,
}

/// The ways in which a response may be decoded.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Readings {
    /// Only as it was sent.
    Literal,
    /// Also with the repairs of `decoding.rs`, and as the only body of its status.
    Repaired,
    /// Also with the second pass.
    All,
}

impl Unlisted<'_> {
    /// A response that earlier readings can decode is never taken for another one.
    pub(super) fn closest(&self) -> Option<Match> {
        let by = |readings| {
            let is_settled =
                |_: &Match| readings == Readings::All || self.is_readable_default(readings);
            self.other_success(readings)
                .or_else(|| self.mislabelled(readings))
                .or_else(|| self.default.filter(is_settled))
        };
        [Readings::Literal, Readings::Repaired, Readings::All].into_iter().find_map(by)
    }

    /// The violations of the response that this one would be taken for. A body that does not even
    /// have the syntax of that response is something else, such as the page of a proxy.
    fn violations(&self) -> Option<Vec<String>> {
        let mut candidates =
            self.expected.substitutes(self.head.status).chain(self.most_specific());
        let found = candidates
            .find_map(|one| self.with_media_type(one).or_else(|| self.as_only_body(one)))?;
        let (faults, received) = self.faults(found, Readings::All)?;

        let is_foreign =
            faults.is_empty() || matches!(faults.content, Some(DecodeError::Syntax(_)));
        (!is_foreign).then(|| sentences(&faults, found.0.spec, &received))
    }

    fn other_success(&self, readings: Readings) -> Option<Match> {
        // The result isn't ready yet, so `{}` is no empty list, and a job's status is no file.
        if readings == Readings::All && self.head.status == StatusCode::ACCEPTED {
            return None;
        }

        let substitutes = || self.expected.substitutes(self.head.status);
        // If some success has a body, a body that it cannot hold must not be dropped.
        let may_drop_body = substitutes().all(|success| success.spec.media().is_empty());
        let holding = |success: Candidate| {
            let found = match (success.spec.media().is_empty(), self.body.is_empty()) {
                (true, is_empty) => (is_empty || may_drop_body).then_some((success, 0)),
                (false, false) => self.with_media_type(success),
                (false, true) if self.head.status == StatusCode::NO_CONTENT => json_index(success)
                    .filter(|_| readings == Readings::All)
                    .map(|media| (success, media)),
                (false, true) => None,
            };
            found.filter(|found| self.can_decode(*found, readings))
        };
        let success = self.types.unambiguous(substitutes().filter_map(holding))?;
        // An error that the client can read must not become a success.
        (!self.is_readable_default(readings)).then_some(success)
    }

    fn is_readable_default(&self, readings: Readings) -> bool {
        self.default.is_some_and(|default @ (candidate, _)| {
            (self.body.is_empty() || !candidate.spec.media().is_empty())
                && self.can_decode(default, readings)
        })
    }

    /// The most specific response for the status, if the body is its own under another media type.
    fn mislabelled(&self, readings: Readings) -> Option<Match> {
        let candidate = self.most_specific()?;
        if self.default.is_some_and(|(default, _)| default.fit == candidate.fit) {
            return None;
        }
        let only = || self.as_only_body(candidate).filter(|_| readings != Readings::Literal);
        self.with_media_type(candidate)
            .or_else(only)
            .filter(|found| self.can_decode(*found, readings))
    }

    /// The response without a code that fits the status best.
    fn most_specific(&self) -> Option<Candidate> {
        let covering = self.expected.covering(self.head.status.as_u16());
        covering.filter(|other| other.spec.code.is_none()).min_by_key(Candidate::rank)
    }

    /// A JSON media type that the response does not accept names another version, so it is not
    /// replaced.
    fn with_media_type(&self, candidate: Candidate) -> Option<Match> {
        let sent = self.head.media_type();
        let json = json_index(candidate).filter(|_| !sent.is_some_and(is_json));
        let index = choose_lenient(sent, candidate.spec.media()).or(json)?;
        Some((candidate, index))
    }

    /// Decoding tells whether a body is XML or multipart. Any text is a form and a stream of
    /// events, so those have to look like one.
    fn as_only_body(&self, candidate: Candidate) -> Option<Match> {
        if is_problem(self.head) || may_be_web_page(self.head) && is_web_page(self.body) {
            return None;
        }

        let body = self.body.trim_ascii();
        let fits = match only_body(candidate)?.format {
            Format::Json | Format::Empty => false,
            Format::Bytes | Format::Text(_) => {
                !(may_be_json_error(self.head, candidate) && is_json_object(body))
            }
            Format::Form(_) => body.contains(&b'=') && body.iter().all(|byte| is_in_forms(*byte)),
            Format::Events { .. } => ["data:", "event:", "id:", "retry:", ":"]
                .iter()
                .any(|it| body.starts_with(it.as_bytes())),
            _ => true,
        };
        fits.then_some((candidate, 0))
    }

    /// A response beyond the limit counts too, so that its error names the limit.
    fn can_decode(&self, found: Match, readings: Readings) -> bool {
        self.faults(found, readings).is_none()
    }

    /// The reasons why the response cannot be decoded as a documented one, and its content.
    fn faults(
        &self,
        found @ (candidate, media): Match,
        readings: Readings,
    ) -> Option<(Faults, Received)> {
        let Self { head, body, expected, .. } = *self;
        let mut message = match expected.receive(found, head, body) {
            Ok(Ok(received)) => message(candidate, head, media, received),
            Ok(Err(_)) => return Some((Faults::default(), Received::Absent)),
            Err(_) => return None,
        };

        let reads = match candidate.side {
            Side::Response => self.types.reads_success,
            Side::Problem => self.types.reads_problem,
        };
        let visit = &mut |reader: &mut Reader<'_>| reads(reader).is_some();
        let decoding = Decoding {
            side: candidate.side,
            spec: candidate.spec,
            head,
            body,
            mode: Mode::Tolerant,
            limit: expected.limit,
        };
        let outcome = match readings {
            Readings::Literal => decoding.read_as_it_is(&message, visit),
            Readings::Repaired => decoding.first_pass(&mut message, visit),
            Readings::All => decoding.read(&mut message, visit),
        };
        let Err(Refusal::Invalid(faults)) = outcome else { return None };
        Some((faults, message.received))
    }
}

/// The index of a response's first JSON media type.
fn json_index(candidate: Candidate) -> Option<usize> {
    candidate.spec.media().iter().position(|media| matches!(media.format, Format::Json))
}

/// The body of a response with a listed status, if it has no choice between different ones.
fn only_body(candidate: Candidate) -> Option<&'static Media> {
    let media = candidate.spec.media();
    let is_one = media.len() == 1 || media.iter().all(|one| matches!(one.format, Format::Bytes));
    let is_listed = candidate.spec.statuses != Statuses::Default && candidate.spec.code.is_none();
    media.first().filter(|_| is_one && is_listed)
}

/// Returns true if the response calls itself an error, as in RFC 9457.
pub(super) fn is_problem(head: &Head) -> bool {
    has_label(head, &["application/problem+json", "application/problem+xml"])
}

/// A proxy sends its sign-in page with the status 200, and so does a web server for a wrong path.
/// Only the body tells, because PHP labels everything as HTML. A download has a disposition.
fn may_be_web_page(head: &Head) -> bool {
    has_label(head, &["text/html", "application/xhtml+xml"])
        && !head.headers.contains_key(CONTENT_DISPOSITION)
}

/// Many APIs send their errors as JSON with the status 200, also in place of a PDF. Only the body
/// tells, because others label everything as JSON. A file of any type may be a stored JSON file.
fn may_be_json_error(head: &Head, candidate: Candidate) -> bool {
    let excludes_json = |media: &Media| {
        let documented = essence(media.media_type);
        // Most other text may be JSON, but an export is a file whose schema is a string.
        (matches!(media.format, Format::Bytes) || documented.eq_ignore_ascii_case("text/csv"))
            && !is_json(documented)
            && !documented.contains('*')
            && !documented.eq_ignore_ascii_case("application/octet-stream")
    };
    head.media_type().is_some_and(is_json)
        && !head.headers.contains_key(CONTENT_DISPOSITION)
        && candidate.spec.media().iter().all(excludes_json)
}

fn is_json_object(body: &[u8]) -> bool {
    Mode::Tolerant.tape(body).is_ok_and(|tape| Value::root(&tape).kind() == Kind::Object)
}

pub(super) fn has_label(head: &Head, media_types: &[&str]) -> bool {
    let label = head.media_type().map_or("", essence);
    media_types.iter().any(|media_type| label.eq_ignore_ascii_case(media_type))
}

fn is_in_forms(byte: u8) -> bool {
    byte.is_ascii_graphic() && !b"\"<>{}".contains(&byte)
}
