//! The steps of a pager for a program that has no generated types, and sends requests by itself.
//!
//! `counterpart conform` checks rules with it, so that it requests what a client would request.

use super::error::{PageError, PageErrorKind};
use super::numbering::Treatment;
use super::omitted::Declarations;
use super::progress::{Next, Progress, RawPage};
use super::rule::Paging;
use crate::client::Tolerance;
use crate::json::{Decode, Json, Mode};
use crate::message::draft::Payload;
use crate::message::{Draft, RequestSpec};
use bytes::Bytes;
use http::{Request, Response, StatusCode, Uri};

/// The first request of a list, and what a generated client would know about its operation.
#[derive(Debug, Clone)]
pub struct ListStart {
    /// The operation, for messages.
    pub spec: &'static RequestSpec,
    /// The base URL, below which the URLs of further pages must be.
    pub base: Option<Uri>,
    /// The encoded path below the base URL.
    pub path: String,
    /// The encoded query parameters.
    pub parameters: String,
    /// The other pairs of the query: credentials, and constants of the contract.
    pub constants: String,
    /// The request body.
    pub body: Option<Bytes>,
    /// The properties that the response declares; `None` if it may have any.
    pub properties: Option<&'static [&'static str]>,
    /// How responses are read.
    pub tolerance: Tolerance,
}

/// The position in a list. Call [`next_request`](Self::next_request) and
/// [`receive`](Self::receive) in turn.
pub struct ListWalk {
    start: ListStart,
    progress: Progress,
}

impl ListWalk {
    /// The position before the first page.
    pub fn new(paging: Paging, start: ListStart) -> Self {
        let mut draft = Draft::request(&[]);
        draft.query.clone_from(&start.parameters);
        draft.payload = start.body.clone().map_or(Payload::None, Payload::Whole);

        let declarations = Declarations::Listed(start.properties);
        Self { progress: Progress::new(start.spec, paging, draft, declarations), start }
    }

    /// The target and the body of the next request, and the header fields that the rule adds to it.
    /// `None` at the end of the list.
    pub fn next_request(&mut self) -> Result<Option<Request<Option<Bytes>>>, PageError> {
        let url = match self.progress.take_next() {
            Next::Draft => None,
            Next::Url(url) => Some(url),
            Next::Error(error) => return Err(error),
            Next::End => return Ok(None),
        };

        let draft = self.progress.draft();
        let mut target = self.target(&draft)?;
        if let Some(url) = url {
            target = self.progress.resolve(&url, self.start.base.as_ref(), &target)?;
        }

        let body = if let Payload::Whole(body) = draft.payload { Some(body) } else { None };
        let mut request = Request::new(body);
        *request.uri_mut() = target;
        *request.headers_mut() = draft.headers;
        Ok(Some(request))
    }

    /// Returns true if a response with this error status leaves the list complete.
    pub fn ends_despite(&self, status: StatusCode) -> bool {
        self.progress.ends_despite(Some(status))
    }

    /// The items of a successful response; `None` if it adds no page to the list.
    pub fn receive(&mut self, response: &Response<Bytes>) -> Result<Option<Vec<Json>>, PageError> {
        let is_tolerant = matches!(self.start.tolerance, Tolerance::Tolerant);
        let mode = if is_tolerant { Mode::Tolerant } else { Mode::Response };
        let page = RawPage {
            status: response.status(),
            headers: response.headers(),
            body: response.body(),
            outline: None,
        };

        let mut items = Vec::new();
        let treatment = self.progress.receive(page, mode, &mut |array| {
            items = array.array(0, usize::MAX, Json::decode)?;
            Some(())
        })?;
        Ok((treatment == Treatment::Deliver).then_some(items))
    }

    fn target(&self, draft: &Draft) -> Result<Uri, PageError> {
        let unsendable = |reason: &str| {
            let reason = format!("the request for the next page cannot be sent: {reason}");
            self.progress.error(PageErrorKind::NoPosition, reason)
        };
        if let Some(fault) = draft.faults.first() {
            return Err(unsendable(fault));
        }

        let parts = [self.start.constants.as_str(), draft.query.as_str()];
        let parts: Vec<&str> = parts.into_iter().filter(|part| !part.is_empty()).collect();
        let separator = if parts.is_empty() { "" } else { "?" };
        let target = format!("{}{separator}{}", self.start.path, parts.join("&"));
        target.parse().map_err(|_| unsendable("its URL is invalid"))
    }
}

impl std::fmt::Debug for ListWalk {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("ListWalk").finish_non_exhaustive()
    }
}
