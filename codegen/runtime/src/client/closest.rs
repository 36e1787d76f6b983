//! The closest documented response, for a status or a media type that the contract does not list.
//!
//! Only tolerant clients look for one. It is used only if it can be decoded, so any other response
//! stays undocumented.

use super::incoming::{Candidate, ExpectedResponses, Head, Side, message};
use crate::json::Mode;
use crate::message::media::{choose_lenient, is_json};
use crate::message::received::Received;
use crate::message::{Format, Place, Read, Reader, Response, Statuses};
use bytes::Bytes;
use http::StatusCode;

/// A documented response, and the index of its media type.
type Match = (Candidate, usize);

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

impl ExpectedResponses {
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

impl Unlisted<'_> {
    pub(super) fn closest(&self) -> Option<Match> {
        self.other_success().or_else(|| self.mislabelled()).or(self.default)
    }

    fn other_success(&self) -> Option<Match> {
        let substitutes = || self.expected.substitutes(self.head.status);
        // If some success has a body, a body that it cannot hold must not be dropped.
        let may_drop_body = substitutes().all(|success| success.spec.media().is_empty());
        let holding = |success: Candidate| {
            let found = match (success.spec.media().is_empty(), self.body.is_empty()) {
                (true, is_empty) => (is_empty || may_drop_body).then_some((success, 0)),
                (false, false) => self.with_media_type(success),
                (false, true) => None,
            };
            found.filter(|found| self.can_decode(*found))
        };
        let success = self.types.unambiguous(substitutes().filter_map(holding))?;
        // An error that the client can read must not become a success.
        (!self.is_readable_default()).then_some(success)
    }

    fn is_readable_default(&self) -> bool {
        self.default.is_some_and(|default @ (candidate, _)| {
            (self.body.is_empty() || !candidate.spec.media().is_empty()) && self.can_decode(default)
        })
    }

    /// The most specific response for the status, if the body is its JSON under another media type.
    fn mislabelled(&self) -> Option<Match> {
        let uncoded = self
            .expected
            .covering(self.head.status.as_u16())
            .filter(|other| other.spec.code.is_none());
        let candidate = uncoded.min_by_key(Candidate::rank)?;
        if self.default.is_some_and(|(default, _)| default.fit == candidate.fit) {
            return None;
        }
        self.with_media_type(candidate).filter(|found| self.can_decode(*found))
    }

    /// A JSON media type that the response does not accept names another version, so it is not
    /// replaced.
    fn with_media_type(&self, candidate: Candidate) -> Option<Match> {
        let sent = self.head.media_type();
        let media = candidate.spec.media();
        let json = media.iter().position(|media| matches!(media.format, Format::Json));
        let index = choose_lenient(sent, media).or(json.filter(|_| !sent.is_some_and(is_json)))?;
        Some((candidate, index))
    }

    fn can_decode(&self, (candidate, media): Match) -> bool {
        let received = match candidate.spec.media().get(media) {
            Some(rule) => Received::whole(
                self.body.clone(),
                rule,
                self.head.media_type().unwrap_or(rule.media_type),
            ),
            None => Ok(Received::Absent),
        };
        let reads = match candidate.side {
            Side::Response => self.types.reads_success,
            Side::Problem => self.types.reads_problem,
        };
        received.is_ok_and(|received| {
            message(candidate, self.head, media, received).read(Mode::Tolerant, reads).is_ok()
        })
    }
}
