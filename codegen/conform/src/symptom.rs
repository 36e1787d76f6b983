//! The results of a run before they are grouped.

use crate::excerpt::Excerpt;
use crate::id::Gist;
use crate::report::{Check, Outcome};

/// The kinds of results, the worst first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum Kind {
    /// The run, or one operation, has not succeeded or was not made. This qualifies all other
    /// results.
    Note,
    /// Some trials of an operation did not take place.
    Untested,
    ServerError,
    NoResponse,
    Body,
    MediaType,
    Header,
    Credentials,
    LifeCycle,
    ValidRefused,
    InvalidAccepted,
    Status,
    Outside,
}

impl Kind {
    /// Users store these names as a part of ids.
    pub(crate) fn as_str(self) -> &'static str {
        match self {
            Self::Note => "no-success",
            Self::Untested => "untested",
            Self::ServerError => "server-error",
            Self::NoResponse => "no-response",
            Self::Body => "response-body",
            Self::MediaType => "response-media-type",
            Self::Header => "response-header",
            Self::Credentials => "credentials",
            Self::LifeCycle => "life-cycle",
            Self::ValidRefused => "valid-refused",
            Self::InvalidAccepted => "invalid-accepted",
            Self::Status => "response-status",
            Self::Outside => "undeclared-request",
        }
    }
}

/// A rule for which the report lists the requests that break it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Heading {
    ServerError,
    InvalidAccepted,
    InvalidConverted,
    ValidRefused,
    RefusedByHiddenRule,
    AcceptedWithoutCredentials,
    CredentialsRefused,
}

impl Heading {
    pub(crate) fn outcome(self) -> Outcome {
        match self {
            Self::InvalidConverted | Self::RefusedByHiddenRule => Outcome::Warn,
            _ => Outcome::Fail,
        }
    }

    pub(crate) fn text(self) -> &'static str {
        match self {
            Self::ServerError => "requests caused a server error:",
            Self::InvalidAccepted => "invalid requests were accepted:",
            Self::InvalidConverted => "invalid values were coerced instead of rejected:",
            Self::ValidRefused => "valid requests were rejected:",
            Self::RefusedByHiddenRule => "the server enforces an undocumented constraint:",
            Self::AcceptedWithoutCredentials => {
                "requests succeeded without the required credentials:"
            }
            Self::CredentialsRefused => "requests with the declared credentials returned 401:",
        }
    }
}

/// A difference in one operation, or a note about it.
#[derive(Debug)]
pub(crate) struct Symptom {
    pub(crate) kind: Kind,
    /// If there is a case, the message is the heading of a list.
    pub(crate) check: Check,
    pub(crate) case: Option<String>,
    /// The same for the symptoms that one change of the server or the document is likely to fix.
    pub(crate) cause: String,
    /// Notes have none, since they cannot be accepted.
    pub(crate) id: Option<String>,
    pub(crate) response: Option<Excerpt>,
    /// Follows the operation in the list of those that share a cause.
    pub(crate) remark: Option<String>,
}

impl Symptom {
    /// `cause` is the message for several operations.
    pub(crate) fn note(check: Check, cause: &str) -> Self {
        Self {
            kind: Kind::Note,
            check,
            case: None,
            cause: cause.to_owned(),
            id: None,
            response: None,
            remark: None,
        }
    }

    /// `has_succeeded` is true if any request to the operation has.
    pub(crate) fn difference(
        check: Check,
        case: Option<String>,
        gist: &Gist,
        has_succeeded: bool,
    ) -> Self {
        let id = gist.id(&check, has_succeeded);
        Self { kind: gist.kind, case, id: Some(id), ..Self::note(check, &gist.cause()) }
    }

    /// The message with the case.
    pub(crate) fn sentence(&self) -> String {
        let message = &self.check.message;
        self.case.as_ref().map_or_else(|| message.clone(), |case| format!("{message} {case}"))
    }
}
