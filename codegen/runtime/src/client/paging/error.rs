//! Errors of pagers.

use crate::message::RequestSpec;
use std::error::Error;
use std::fmt;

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
    ///
    /// Some servers name another origin, as Gitea does when its `ROOT_URL` differs from your URL.
    /// For these, use a rule with page numbers.
    ForeignUrl,
    /// The list continues, but the response has nothing that selects the next page.
    NoPosition,
    /// The response is no page of the list, such as a documented redirect, or an error with the
    /// status 200.
    NotAPage,
    /// The responses contradict the numbers of pages or items that the rule leads to, so items
    /// would be missing or repeated. Usually its `first` is wrong.
    ///
    /// To confirm that, the client may send a few further requests. If items can change between two
    /// requests, set `id` in the rule, so that they are still recognized.
    Miscounted,
    /// The server sent more empty pages in a row than the
    /// [limit](super::ListItems::with_empty_page_limit) allows, so the list may never end.
    EmptyPages,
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
