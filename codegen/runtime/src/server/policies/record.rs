//! Responses that may only be sent after their audit entry and event are stored.

use super::audit::{AuditEntry, EventEntry};
use crate::json::Encode;
use crate::message::{Draft, Read, Reader, Response, ResponseSpec, Write};

/// A response whose audit entry and event were written in the same transaction as the change. It
/// can only be created by [`Call::record`](crate::server::Call::record).
#[derive(Debug)]
pub struct Recorded<R>(R);

impl<R> Recorded<R> {
    pub(crate) fn new(response: R) -> Self {
        Self(response)
    }

    /// Returns the inner response.
    pub fn response(&self) -> &R {
        &self.0
    }
}

impl<R: Write> Write for Recorded<R> {
    fn write(&self, w: &mut Draft) {
        self.0.write(w);
    }
}

// only the check of responses reads it
impl<R: Read> Read for Recorded<R> {
    fn read(r: &mut Reader<'_>) -> Option<Self> {
        R::read(r).map(Self)
    }
}

impl<R: Response> Response for Recorded<R> {
    const SPECS: &'static [ResponseSpec] = R::SPECS;
}

/// Associates a response with its audit context and event types. Either type is [`Nothing`] if the
/// contract doesn't require it.
pub trait Record {
    /// The audit entry's context type.
    type Audit: Encode + Send;
    /// The event type.
    type Event: Encode + Send;
}

/// A placeholder for when there's no audit context or event.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Nothing;

impl Encode for Nothing {
    fn encode(&self, w: &mut crate::json::Writer) {
        w.begin();
        w.end();
    }
}

/// A transaction that can store audit entries and events alongside a change. Implement this for
/// your database's transaction type.
///
/// A handler makes its change, passes the transaction to
/// [`Call::record`](crate::server::Call::record), and then commits it. If the type is from another
/// crate, wrap it:
///
/// ```
/// use counterpart::encode_to_string;
/// use counterpart::server::{AuditEntry, EventEntry, Transaction};
/// # mod database {
/// #     pub use std::io::Error;
/// #     pub struct Transaction;
/// #     impl Transaction {
/// #         pub async fn execute(&mut self, _: &str, _: &[&str]) -> Result<(), Error> { Ok(()) }
/// #     }
/// # }
///
/// struct Change(database::Transaction);
///
/// impl Transaction for Change {
///     type Error = database::Error;
///
///     async fn append(
///         &mut self,
///         audit: Option<AuditEntry>,
///         event: Option<EventEntry>,
///     ) -> Result<(), Self::Error> {
///         if let Some(entry) = audit {
///             let values = [entry.relation, entry.caller.subject()];
///             self.0.execute("insert into audit values ($1, $2)", &values).await?;
///         }
///         if let Some(entry) = event {
///             let json = encode_to_string(&entry.event);
///             self.0.execute("insert into outbox values ($1, $2)", &[entry.name, &json]).await?;
///         }
///         Ok(())
///     }
/// }
/// ```
pub trait Transaction: Send {
    /// The database's error type.
    type Error;

    /// Writes the audit entry and event, if the contract requires them.
    fn append(
        &mut self,
        audit: Option<AuditEntry>,
        event: Option<EventEntry>,
    ) -> impl Future<Output = Result<(), Self::Error>> + Send;
}
