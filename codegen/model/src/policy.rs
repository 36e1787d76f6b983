//! Policies: what `x-counterpart` specifies for an operation in addition to its request and
//! responses.

use crate::{Docs, Literal, Member, Name, Paging, ProblemId, Type};

/// All policies of an operation.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct Policy {
    /// The largest request body, in bytes.
    pub body_limit: Option<u64>,
    /// An authorization check before the handler runs.
    pub gate: Option<Gate>,
    /// An authorization check for each item of a page.
    pub rows: Option<Rows>,
    /// An entry in the audit log.
    pub audit: Option<Audit>,
    /// An event for other systems.
    pub event: Option<Event>,
    /// Pagination.
    pub page: Option<Page>,
    /// The pager of the client. It comes from a rule of the user, and not from the document.
    pub paging: Option<Paging>,
    /// Work that continues after the response.
    pub long_running: Option<LongRunning>,
    /// Properties that are rejected with a code of their own.
    pub reject: Vec<Reject>,
    /// Whether the handler checks the limits of the request body itself, after it has loaded what
    /// it needs.
    pub defer_constraints: bool,
    /// Set if the handler receives the original request and returns any response.
    pub pass_through: Option<PassThrough>,
}

/// An operation for a whole tree of paths, whose messages the contract does not describe. Proxies
/// use it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PassThrough {
    /// The path parameter that takes the rest of the path. It fills the last segment.
    pub rest: String,
    pub methods: PassedMethods,
}

/// The methods of a pass-through operation.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum PassedMethods {
    /// The method under which the document lists it, and `HEAD` if that is `GET`.
    Own,
    Any,
}

/// The source of the id of the object that a permission is for.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum GateId {
    /// A path parameter.
    Path(String),
    /// The same id for all requests.
    Const(String),
}

/// A permission that the caller needs.
///
/// `gate: { object: bundle, id: { path: id }, permission: manage }` lets a caller in who may
/// `manage` the bundle whose id is in the path.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Gate {
    /// The type of the object, and the Rust module of its permissions.
    pub object: Name,
    pub id: GateId,
    /// The permission, and its marker type: `manage`, `Manage`.
    pub permission: Name,
}

/// Removes items from a page for which the caller lacks a permission.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Rows {
    /// The property of the response that holds the items.
    pub items: Name,
    pub object: Name,
    /// The property of an item that holds its id.
    pub id: Name,
    pub permission: Name,
}

/// The outcomes that are recorded.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum AuditWhen {
    /// Successful requests.
    Success,
    /// Requests that passed the authorization check.
    Granted,
    Always,
}

/// The code that writes the record.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum AuditPlace {
    /// Generated code, right after the authorization check.
    Adapter,
    /// The handler, within its transaction.
    Transaction,
}

/// An entry in the audit log.
#[derive(Debug, Clone, PartialEq)]
pub struct Audit {
    /// `provider_bundle.update`
    pub relation: String,
    pub when: AuditWhen,
    pub place: AuditPlace,
    /// Values in addition to relation, subject and object.
    pub context: Vec<Member>,
}

/// The source of the id of an event's aggregate.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Aggregate {
    /// A path parameter.
    Path(String),
    /// The same id for all events.
    Const(String),
    /// A property of the event, for ids that the operation creates.
    Event(Name),
}

/// An event that tells other systems about a change.
#[derive(Debug, Clone, PartialEq)]
pub struct Event {
    pub name: Name,
    /// The type of the event's data.
    pub ty: Type,
    pub aggregate: Aggregate,
}

/// What a cursor is valid for. With `Caller`, another caller cannot use it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Bind {
    Caller,
    Operation,
    /// The values of the path parameters.
    Path,
}

/// The cursor of a page: an opaque, signed string for clients, and a position for the handler.
#[derive(Debug, Clone, PartialEq)]
pub struct Cursor {
    /// The parameter that takes the cursor.
    pub parameter: Name,
    /// The type that the handler gets.
    pub position: Type,
    pub bind: Vec<Bind>,
}

/// Pagination by cursors.
#[derive(Debug, Clone, PartialEq)]
pub struct Page {
    /// The property of the response that holds the items.
    pub items: Name,
    /// The property of the response that holds the next cursor.
    pub next: Name,
    pub item: Type,
    /// The parameter with the greatest number of items.
    pub limit: Option<Name>,
    pub cursor: Cursor,
}

/// Work that continues after the response, and how a client waits for its end.
#[derive(Debug, Clone, PartialEq)]
pub struct LongRunning {
    /// The status of the response that starts the work.
    pub status: u16,
    /// The property of that response that holds the id of the work.
    pub id: Name,
    /// The operation that reports the state of the work: an index into
    /// [`Contract::operations`](crate::Contract::operations).
    pub poll: usize,
    /// The parameter of `poll` that takes the id.
    pub poll_parameter: Name,
    /// The property in the response of `poll` that tells whether the work is unfinished.
    pub running_field: Name,
    /// The value of `running_field` for unfinished work.
    pub running_value: Literal,
    /// The time between two requests, in milliseconds.
    pub interval_ms: u64,
    /// The longest wait, in milliseconds.
    pub wait_ms: u64,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum RejectRule {
    /// A property with this name, whatever its value.
    Member(String),
    /// A request body without any property.
    Empty,
}

/// A mistake in the request body that has an error code of its own.
///
/// `reject: [{ member: slug, problem: slug_immutable }]` tells a client that it may not change
/// `slug`, rather than that the property is unknown.
#[derive(Debug, Clone, PartialEq)]
pub struct Reject {
    pub rule: RejectRule,
    pub problem: ProblemId,
    pub answer: crate::PreparedId,
    pub docs: Docs,
}
