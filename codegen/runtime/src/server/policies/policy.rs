//! Policies of a contract as data: authorization, audit, events and cursors.

use crate::json::{Decode, Encode, Tape, Value, encode};

/// The source of the id of the checked object.
#[derive(Debug, Clone, Copy)]
pub enum GateId {
    /// A path parameter of type string.
    Path(&'static str),
    /// A path parameter of another type, normalised by [`canonical`].
    Typed(&'static str, Canonical),
    /// A constant.
    Const(&'static str),
}

/// Normalises the text of a value.
pub type Canonical = fn(Value<'_>) -> Option<String>;

/// Decodes and encodes a value as its type, so that each id has a single spelling however it was
/// sent.
pub fn canonical<T: Decode + Encode>(value: Value<'_>) -> Option<String> {
    let json = encode(&T::decode(value)?);
    let tape = Tape::new(&json).ok()?;
    crate::message::scalar_text(Value::root(&tape))
}

/// The permission that an operation requires.
#[derive(Debug, Clone, Copy)]
pub struct GateRule {
    /// The type of the object.
    pub object: &'static str,
    /// The id of the object.
    pub id: GateId,
    /// The permission.
    pub permission: &'static str,
}

/// The permission that decides which rows of a list are visible.
#[derive(Debug, Clone, Copy)]
pub struct RowsRule {
    /// The type of the objects.
    pub object: &'static str,
    /// The permission.
    pub permission: &'static str,
}

/// A circumstance that a cursor is bound to.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Bind {
    /// The caller.
    Caller,
    /// The operation.
    Operation,
    /// The path parameters.
    Path,
}

/// The cursor of a paged operation.
#[derive(Debug, Clone, Copy)]
pub struct CursorRule {
    /// The parameter that receives the cursor.
    pub parameter: &'static str,
    /// The circumstances that the cursor is bound to.
    pub bind: &'static [Bind],
    /// The number of bytes to a multiple of which positions are padded.
    pub length: usize,
}

/// The condition for writing an audit entry.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum AuditWhen {
    /// The operation succeeded.
    Success,
    /// Access was granted and the operation succeeded.
    Granted,
    /// Any outcome.
    Always,
}

/// The place where an audit entry is written.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum AuditPlace {
    /// The runtime writes it before the response is sent.
    Adapter,
    /// The handler writes it in the transaction of the change.
    Transaction,
}

/// The audit entry that an operation requires.
#[derive(Debug, Clone, Copy)]
pub struct AuditRule {
    /// The relation, such as `provider_bundle.update`.
    pub relation: &'static str,
    /// The condition for writing it.
    pub when: AuditWhen,
    /// The place where it is written.
    pub place: AuditPlace,
}

/// The source of the id of the object that an event is about.
#[derive(Debug, Clone, Copy)]
pub enum Aggregate {
    /// A path parameter of type string.
    Path(&'static str),
    /// A path parameter of another type, normalised by [`canonical`].
    Typed(&'static str, Canonical),
    /// A constant.
    Const(&'static str),
    /// A property of the event.
    Event(&'static str),
}

/// The event that an operation produces.
#[derive(Debug, Clone, Copy)]
pub struct EventRule {
    /// The name, such as `ProviderBundleUpdated`.
    pub name: &'static str,
    /// The source of the id of the object that changed.
    pub aggregate: Aggregate,
}
