//! Errors of pagers.

use crate::message::RequestSpec;
use std::error::Error;
use std::fmt;

/// The error returned when a response doesn't match the pagination rule.
#[doc(alias = "PaginationError")]
#[derive(Debug, Clone)]
pub struct PageError {
    method: &'static str,
    path: &'static str,
    kind: PageErrorKind,
    reason: String,
}

/// The category of a [`PageError`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum PageErrorKind {
    /// The server sent the same cursor, URL or page twice, so the list would never end.
    Repeated,
    /// The next page's URL is invalid or isn't under the base URL, so it wasn't requested.
    ///
    /// Some servers link to a different origin, as Gitea does when its `ROOT_URL` differs from your
    /// URL. Use a page number rule for these.
    ForeignUrl,
    /// There are more pages, but the response doesn't say how to fetch the next one.
    NoPosition,
    /// The response isn't a page. For example, it may be a documented redirect, or an error with a
    /// 200 status.
    NotAPage,
    /// The responses contradict the page numbers or offsets implied by the rule, so items would be
    /// skipped or duplicated. This usually means the rule's `first` is wrong.
    ///
    /// The client may send a few extra requests to confirm this. If items can change between
    /// requests, set `id` in the rule so that they're still recognized.
    Miscounted,
    /// The server sent more empty pages in a row than the
    /// [limit](super::ListItems::with_empty_page_limit) allows, so the list may never end.
    EmptyPages,
}

impl PageError {
    pub(super) fn new(spec: &RequestSpec, kind: PageErrorKind, reason: impl Into<String>) -> Self {
        Self { method: spec.method, path: spec.path, kind, reason: reason.into() }
    }

    /// Returns the kind of error.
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
