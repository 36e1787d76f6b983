//! A request to an operation before and after it is written, and its response.

use counterpart_values::resources::Address;
use serde_json::Value;

use crate::client::{Request, Response};
use crate::draft::Draft;
use crate::provenance::visit_scalars;
use crate::wire;

/// From this size on, a server or a proxy may refuse a request as too large without declaring it.
const LARGE: usize = 1_000;

/// A credential that no server has issued.
pub(crate) const WRONG: &str = "wrong-credentials";

pub(crate) const USUAL: &str = "a valid request";
pub(crate) const READ_BY_ID: &str = "a resource is fetched by ID";

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Purpose {
    Valid,
    /// A value breaks its schema.
    Invalid,
    /// The request may be refused before it reaches the operation, with a status that is not
    /// declared.
    Malformed,
    /// The credentials are missing or wrong.
    Unauthenticated,
    /// Removes test data.
    CleanUp,
}

/// A request before it is written.
#[derive(Debug, Clone)]
pub(crate) struct Probe<'c> {
    pub(crate) draft: Draft<'c>,
    pub(crate) purpose: Purpose,
    /// A sentence about the difference from the baseline: ``the parameter `limit` is 0``.
    pub(crate) description: String,
    pub(crate) edits: Vec<Edit>,
}

impl<'c> Probe<'c> {
    pub(crate) fn valid(draft: Draft<'c>, description: &str) -> Self {
        Self {
            draft,
            purpose: Purpose::Valid,
            description: description.to_owned(),
            edits: Vec::new(),
        }
    }
}

/// A change to the serialized request. No variant can add an ID or a name.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum Edit {
    /// The gate refuses it for an update or a deletion, unless it's a credential or media type.
    RemoveHeader(String),
    /// Only for credentials and media types. The gate refuses any other header.
    AddHeader(String, String),
    RemoveQuery(String),
    /// Sends [`WRONG`] as the API key in this query parameter.
    WrongQueryKey(String),
    /// Sends a query parameter a second time, with the value that the guard has checked.
    RepeatQuery(String),
    EmptyBody,
    InvalidUtf8Body,
    CutLastByte,
}

/// A written request.
#[derive(Clone)]
pub(crate) struct Sent {
    pub(crate) request: Request,
    /// The client's header fields that are omitted.
    pub(crate) without: Vec<String>,
    /// True if the request has failed right after it had succeeded, as a duplicate does.
    pub(crate) is_duplicate: bool,
}

impl Sent {
    pub(crate) fn new(request: Request) -> Self {
        Self { request, without: Vec::new(), is_duplicate: false }
    }

    pub(crate) fn apply(&mut self, edit: &Edit) {
        match edit {
            Edit::RemoveHeader(name) => {
                // The cookies of the request itself are parameters.
                self.request
                    .headers
                    .retain(|(known, _)| known == "Cookie" || !known.eq_ignore_ascii_case(name));
                self.without.push(name.clone());
            }
            Edit::AddHeader(name, value) => {
                self.request.headers.push((name.clone(), value.clone()));
            }
            Edit::RemoveQuery(name) => wire::remove_from_query(&mut self.request, name),
            Edit::WrongQueryKey(name) => wire::add_to_query(&mut self.request, name, WRONG),
            Edit::RepeatQuery(name) => wire::repeat_in_query(&mut self.request, name),
            Edit::EmptyBody => self.request.body = Some(Vec::new()),
            Edit::InvalidUtf8Body => self.request.body = Some(b"{\"a\":\"\xff\"}".to_vec()),
            Edit::CutLastByte => drop(self.request.body.as_mut().and_then(Vec::pop)),
        }
    }

    pub(crate) fn is_large(&self) -> bool {
        let Request { path, headers, body, .. } = &self.request;
        path.len()
            + headers.iter().map(|(_, value)| value.len()).sum::<usize>()
            + body.as_ref().map_or(0, Vec::len)
            > LARGE
    }
}

pub(crate) struct Exchange {
    pub(crate) sent: Sent,
    pub(crate) response: Response,
    pub(crate) is_success: bool,
    /// Set if the server treats the request as invalid, rather than as one that it cannot fulfil
    /// now.
    pub(crate) is_refused: bool,
    /// Set if the server was too busy to look at the request.
    pub(crate) is_inconclusive: bool,
    /// The resource with which a `POST` has responded, whether it is new or not.
    pub(crate) addressed: Option<Address>,
    pub(crate) created: Option<Address>,
    /// The values that were sent, if names or references of the probe had to be replaced.
    pub(crate) rewritten: Option<Vec<Option<Value>>>,
}

impl Exchange {
    pub(crate) fn is_absent(&self) -> bool {
        matches!(self.response.status, 404 | 410)
    }
}

pub(crate) fn any_string(value: &Value, is_match: &dyn Fn(&str) -> bool) -> bool {
    let mut is_found = false;
    visit_scalars("", value, &mut |_, scalar| is_found |= scalar.as_str().is_some_and(is_match));
    is_found
}
