//! Errors of pagers.

use crate::client::DetailedError;
use crate::message::RequestSpec;
use std::error::Error;
use std::fmt;

/// The reason why a pager stopped before the end of the list. `E` is the error enum of the
/// operation.
#[derive(Debug)]
#[non_exhaustive]
pub enum PagingError<E> {
    /// The call for a page failed.
    Call(DetailedError<E>),
    /// The call succeeded, but its response does not lead to the rest of the list.
    Page(PageError),
}

/// A response that does not fit the rule for pages.
#[derive(Debug, Clone)]
pub struct PageError {
    method: &'static str,
    path: &'static str,
    kind: PageErrorKind,
    reason: String,
}

/// The kinds of [`PageError`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum PageErrorKind {
    /// The server sent a cursor, a URL or a whole page for the second time, so the list would never
    /// end.
    Repeated,
    /// The URL of the next page is invalid, or is not below the base URL. It was not requested.
    ForeignUrl,
    /// The list continues, but the response has nothing that selects the next page.
    NoPosition,
    /// The response is no page of the list, such as a documented redirect, or an error with the
    /// status 200.
    NotAPage,
    /// The responses contradict the numbers of pages or items that the rule leads to, so items
    /// would be missing or repeated. Usually its `first` is wrong.
    Miscounted,
}

impl PageError {
    pub(super) fn new(spec: &RequestSpec, kind: PageErrorKind, reason: impl Into<String>) -> Self {
        Self { method: spec.method, path: spec.path, kind, reason: reason.into() }
    }

    /// The kind of the error.
    pub fn kind(&self) -> PageErrorKind {
        self.kind
    }
}

impl fmt::Display for PageError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(
            f,
            "the pages of `{} {}` cannot be followed: {}",
            self.method, self.path, self.reason
        )
    }
}

impl Error for PageError {}

impl<E> PagingError<E> {
    /// The documented problem that the server responded with, if that is the reason.
    pub fn problem(&self) -> Option<&E> {
        match self {
            Self::Call(error) => error.problem(),
            Self::Page(_) => None,
        }
    }
}

impl<E> fmt::Display for PagingError<E> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Call(error) => fmt::Display::fmt(error, f),
            Self::Page(error) => fmt::Display::fmt(error, f),
        }
    }
}

impl<E: fmt::Debug> Error for PagingError<E> {
    fn source(&self) -> Option<&(dyn Error + 'static)> {
        match self {
            Self::Call(error) => error.source(),
            Self::Page(_) => None,
        }
    }
}
