//! Turns the requests that the guard allows into the only type that the sender accepts.
//!
//! The fields of [`Cleared`] are private to this file, so no other code can create or change one.

use counterpart_model::{ApiKeyPlace, Method, Operation, PathPart, SchemeKind};
use counterpart_values::resources::match_path;

use super::forecast::Treatment;
use super::guard::{Objection, Risk};
use super::rules::scope::Action;
use crate::campaign::knowledge::Knowledge;
use crate::campaign::probe::{Edit, Probe, Sent};
use crate::client::Request;
use crate::draft::Draft;
use crate::names::is_destructive_path;
use crate::operation_index::OperationIndex;
use crate::wire;

/// A request that the guard has allowed, exactly as it's sent.
#[derive(Clone)]
pub(crate) struct Cleared {
    at: Option<OperationIndex>,
    sent: Sent,
}

impl Cleared {
    /// `None` if the request belongs to no operation.
    pub(crate) fn operation(&self) -> Option<OperationIndex> {
        self.at
    }

    pub(crate) fn sent(&self) -> &Sent {
        &self.sent
    }

    pub(crate) fn request(&self) -> &Request {
        &self.sent.request
    }

    /// The path without the query.
    pub(crate) fn path(&self) -> &str {
        self.request().path.split('?').next().unwrap_or_default()
    }
}

impl<'c> Knowledge<'c> {
    /// Serializes and checks a request to an operation.
    pub(crate) fn clear(
        &self,
        at: OperationIndex,
        probe: &Probe<'c>,
    ) -> Result<Cleared, Objection> {
        let mut request = self.write_request(at, &probe.draft).ok_or(Objection::Unsendable)?;
        self.add_query_keys(at, &mut request);
        let mut sent = Sent::new(request);
        probe.edits.iter().for_each(|edit| sent.apply(edit));

        if self.operations[at].skip.is_some() || self.reaches_unselected(at, &sent.request) {
            return Err(Objection::Unsendable);
        }
        if probe.edits.iter().any(|edit| self.may_retarget(self.operation(at), edit)) {
            return Err(Objection::Refuse(Risk::Target));
        }

        let cleared = Cleared { at: Some(at), sent };
        if self.reaches_suspect_post(at, cleared.path()) {
            return Err(Objection::Refuse(Risk::Action));
        }
        self.check_request(at, probe).break_value().map_or(Ok(cleared), Err)
    }

    /// Whether an operation's path may get a request before the run knows whose resources are
    /// whose: a `GET` in the search for the base path, or the first read of a page. A handler may
    /// ignore the method, so a `POST` only qualifies if the run would send it to any resource.
    /// That doesn't make it a read.
    pub(crate) fn may_sample(&self, at: OperationIndex) -> bool {
        let operation = self.operation(at);
        self.is_plain_read(at)
            || (operation.method == Method::Post
                && !self.plan.may_overwrite(operation)
                && self.forecast(at) == Treatment::Called)
    }

    /// A `GET` for a draft's path, without a query, to find out whether the server has that path.
    pub(crate) fn clear_sample(&self, at: OperationIndex, draft: &Draft<'c>) -> Option<Cleared> {
        let request = Request::new("GET", wire::path(draft)?);
        let is_allowed = self.may_sample(at)
            && !is_destructive_path(&request.path)
            && !self.reaches_unselected(at, &request);
        is_allowed.then(|| Cleared { at: None, sent: Sent::new(request) })
    }

    /// A `GET` for a path that's made up from a random number.
    pub(crate) fn clear_undeclared_path(&self, number: u64) -> Option<Cleared> {
        self.clear_undeclared(Request::new("GET", format!("/undeclared-{number:x}")))
    }

    /// A request with another method for a draft's path, without a query or body.
    pub(crate) fn clear_undeclared_method(
        &self,
        method: &str,
        draft: &Draft<'c>,
    ) -> Option<Cleared> {
        let request = Request::new(method, wire::path(draft)?);
        let operation = draft.layout.operation;

        // A handler may ignore the method, and the ID that restricted a `POST` is missing here.
        let is_action = self.is_suspect_post(operation)
            || (operation.method == Method::Post
                && matches!(self.action(operation), Action::Change));
        let only_reads =
            matches!(method, "GET" | "TRACE") && !is_action && !is_destructive_path(&request.path);
        if self.is_declared(&request) || !(only_reads || self.allows_undeclared_writes(draft)) {
            return None;
        }
        self.clear_undeclared(request)
    }

    fn clear_undeclared(&self, request: Request) -> Option<Cleared> {
        let is_allowed = self.unselected(&request).next().is_none();
        is_allowed.then(|| Cleared { at: None, sent: Sent::new(request) })
    }

    /// Adds the user's API keys for the query.
    fn add_query_keys(&self, at: OperationIndex, request: &mut Request) {
        let alternatives = &self.operation(at).security.alternatives;
        for scheme in alternatives.iter().flat_map(|alternative| self.schemes(alternative)) {
            if let SchemeKind::ApiKey(ApiKeyPlace::Query, name) = &scheme.kind
                && let Some(key) = self.plan.value(name)
            {
                wire::remove_from_query(request, name);
                wire::add_to_query(request, name, key);
            }
        }
    }

    /// Whether an edit could change which resource a request selects, as removing `X-Tenant` from
    /// a `DELETE` does. The guard only sees the draft.
    fn may_retarget(&self, operation: &Operation, edit: &Edit) -> bool {
        let name = match edit {
            Edit::RemoveHeader(_)
                if operation.method == Method::Post || self.is_unrestricted(operation) =>
            {
                return false;
            }
            Edit::AddHeader(name, _)
            | Edit::RemoveHeader(name)
            | Edit::RemoveQuery(name)
            | Edit::WrongQueryKey(name) => name,
            _ => return false,
        };
        let is_edited = |other: &str| other.eq_ignore_ascii_case(name);
        let mut schemes = self.contract.schemes.iter();
        !["Accept", "Content-Type", "Authorization", "Cookie"].into_iter().any(is_edited)
            && !schemes.any(|one| matches!(&one.kind, SchemeKind::ApiKey(_, key) if is_edited(key)))
    }

    /// Whether a parameter's value turns a path into that of a suspect `POST`, as `empty` does in
    /// `/trash/{name}`.
    fn reaches_suspect_post(&self, at: OperationIndex, path: &str) -> bool {
        self.operations[at].template != path
            && self.operations.iter().any(|other| {
                other.template == path
                    && self.is_suspect_post(other.operation)
                    && !self.plan.may_overwrite(other.operation)
            })
    }

    /// Whether an operation in the document may take a request.
    pub(crate) fn is_declared(&self, request: &Request) -> bool {
        let has_path = |template: &str| match_path(template, &request.path).is_some();
        self.unread(request).any(|one| has_path(&one.template))
            || self.operations.iter().any(|one| {
                (one.operation.method.as_str() == request.method && has_path(&one.template))
                    || is_passed_through(one.operation, &request.path)
            })
    }
}

/// Whether an operation passes requests through, and so may take any method at a path.
fn is_passed_through(operation: &Operation, path: &str) -> bool {
    let mut sent = path.split('/').skip(1);
    let mut prefix =
        operation.path.segments.split_last().into_iter().flat_map(|(_, prefix)| prefix);
    operation.policy.pass_through.is_some()
        && prefix.all(|segment| match (segment.parts.as_slice(), sent.next()) {
            ([PathPart::Literal(literal)], Some(sent)) => literal == sent,
            (_, sent) => sent.is_some(),
        })
}
