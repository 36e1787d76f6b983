//! Errors that are declared next to a proto: how a server marks them, and how a client recognizes
//! them.

use prost::Message;
use tonic::{Code, Status};

use super::details::{Detail, ErrorInfo};
use super::{Problem, StatusError};

/// A generated struct in the module `problem`.
pub trait Declared: Sized {
    /// The declaration.
    const IDENTITY: Identity;

    /// `None` if the declared detail does not decode.
    fn from_problem(problem: Problem) -> Option<Self>;

    /// The problem, with the declared detail.
    fn into_problem(self) -> Problem;

    /// The error as it is sent. Without a declared domain, the server fills in the name of its
    /// service.
    fn into_status_error(self) -> StatusError {
        let mut problem = self.into_problem();
        if let Some(reason) = Self::IDENTITY.reason {
            // A handler can add an `ErrorInfo` for the sake of its metadata.
            let metadata = problem.find_detail::<ErrorInfo>().map_or_default(|info| info.metadata);
            let domain = Self::IDENTITY.domain.unwrap_or_default().to_owned();
            problem = problem.led_by(
                ErrorInfo::NAME,
                &ErrorInfo { reason: reason.to_owned(), domain, metadata },
            );
        }
        StatusError::new(Self::IDENTITY.status, problem)
    }
}

/// Everything by which a client recognizes an error.
#[derive(Debug)]
#[expect(missing_docs, reason = "the fields are the keys of a declaration")]
pub struct Identity {
    pub status: Code,
    pub reason: Option<&'static str>,
    pub domain: Option<&'static str>,
    pub detail: Option<&'static str>,
    pub message: Option<&'static str>,
}

impl Identity {
    /// An error that only its status identifies.
    pub const fn of(status: Code) -> Self {
        Self { status, reason: None, domain: None, detail: None, message: None }
    }

    fn fits(&self, code: Code, problem: &Problem) -> bool {
        let has_reason = |reason: &str| {
            let infos = problem
                .details_named(ErrorInfo::NAME)
                .flat_map(|any| ErrorInfo::decode(any.value.as_slice()));
            let mut with_reason = infos.filter(|info| info.reason == reason);
            with_reason.any(|info| self.domain.is_none_or(|domain| info.domain == domain))
        };
        self.status == code
            && self.reason.is_none_or(has_reason)
            && self.detail.is_none_or(|name| problem.details_named(name).next().is_some())
            && self.message.is_none_or(|message| problem.message() == message)
    }

    /// Compares from left to right: a reason is made for recognizing errors, while a message is
    /// made for people.
    fn specificity(&self) -> [bool; 4] {
        [self.reason, self.detail, self.message, self.domain].map(|key| key.is_some())
    }
}

/// A variant of the error enum `E`.
#[derive(Debug)]
pub struct Candidate<E> {
    /// The declaration.
    pub identity: Identity,
    /// Creates the variant.
    pub build: fn(Problem) -> Option<E>,
}

/// The most specific of the candidates that a status fits.
pub fn recognize<E>(status: &Status, candidates: &[Candidate<E>]) -> Option<E> {
    let problem = Problem::from_status(status)?;
    let mut fitting: Vec<_> =
        candidates.iter().filter(|one| one.identity.fits(status.code(), &problem)).collect();
    fitting.sort_by_key(|candidate| std::cmp::Reverse(candidate.identity.specificity()));
    fitting.into_iter().find_map(|candidate| (candidate.build)(problem.clone()))
}
