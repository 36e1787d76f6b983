//! The calls to SpiceDB, each with token, deadline, span and count.

use std::fmt;
use std::time::{Duration, Instant};

use counterpart_process::with_causes;
use counterpart_relationships::{CheckError, WriteError};
use counterpart_store::StoreError;
use prometheus_client::metrics::counter::Counter;
use prometheus_client::metrics::family::Family;
use spicedb::grpc::details::ErrorInfo;
use spicedb::grpc::{CallError, Code, StatusError};
use spicedb::types::authzed::api::v1 as api;
use spicedb::{permissions_service, schema_service};
use tokio::sync::Mutex;
use tracing::Instrument;

use crate::backoff::{Backoff, NEEDS_REPAIR};
use crate::options::Options;

/// How often a call is sent if it fails for a moment.
const ATTEMPTS: u32 = 5;

/// Why SpiceDB, or the database that it follows, cannot be used. The message never contains the
/// token.
#[derive(Debug, Clone, thiserror::Error)]
#[error("{message}")]
pub struct Error {
    message: String,
    pub(crate) kind: ErrorKind,
}

/// The errors that a caller handles. SpiceDB uses one status for several, so most are told apart by
/// their reason.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum ErrorKind {
    /// Another write came first.
    Conflict,
    /// A write's precondition failed. [`Client::write`] decides whether that's a conflict.
    FailedPrecondition,
    /// There is no schema, or it lacks a definition.
    Undefined,
    /// The consistency token may be from another datastore, or from a state that a restore has
    /// undone.
    RefusedRevision,
    /// SpiceDB has a write that the database has not announced.
    Behind,
    Other,
}

impl Error {
    /// The message of an error that [`is_behind`](Self::is_behind).
    pub const BEHIND: &'static str = "the database is behind SpiceDB: after a restore or a \
                                      failover, run `counterpart-server relationships take-over \
                                      --keep-revocations`; give a copy of the database its own \
                                      SpiceDB";

    /// Whether SpiceDB has writes that the database does not know. Only the operator can end that.
    pub fn is_behind(&self) -> bool {
        self.kind == ErrorKind::Behind
    }

    pub(crate) fn behind() -> Self {
        Self { message: Self::BEHIND.to_owned(), kind: ErrorKind::Behind }
    }

    pub(crate) fn new(message: impl Into<String>) -> Self {
        Self { message: message.into(), kind: ErrorKind::Other }
    }
}

impl From<StoreError> for Error {
    fn from(error: StoreError) -> Self {
        Self::new(error.to_string())
    }
}

impl From<Error> for CheckError {
    fn from(error: Error) -> Self {
        Self::Unavailable(error.message)
    }
}

/// Relationships are validated before they are written, so no error of SpiceDB is the fault of an
/// event.
impl From<Error> for WriteError {
    fn from(error: Error) -> Self {
        Self::Unavailable(error.message)
    }
}

pub(crate) struct Client {
    permissions: permissions_service::Client,
    schemas: schema_service::Client,
    token: String,
    backoff: Mutex<Backoff>,
    pub(crate) url: String,
    pub(crate) timeout: Duration,
    pub(crate) calls: Family<[(&'static str, &'static str); 1], Counter>,
}

impl fmt::Debug for Client {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Client").field("url", &self.url).finish_non_exhaustive()
    }
}

impl Client {
    pub(crate) fn new(options: &Options) -> Result<Self, Error> {
        let token = options.read_token()?;
        let channel = options.channel()?;
        let timeout = options.timeout;
        let bearer = format!("Bearer {token}");
        let invalid = |_| Error::new("the token for SpiceDB contains control characters");
        let permissions = permissions_service::Client::new(channel.clone()).with_timeout(timeout);
        let schemas = schema_service::Client::new(channel).with_timeout(timeout);
        Ok(Self {
            permissions: permissions.with_metadata("authorization", &bearer).map_err(invalid)?,
            schemas: schemas.with_metadata("authorization", &bearer).map_err(invalid)?,
            token,
            backoff: Mutex::default(),
            url: options.url(),
            timeout,
            calls: Family::default(),
        })
    }

    pub(crate) async fn check(
        &self,
        request: api::CheckRequest,
    ) -> Result<Vec<api::CheckResult>, Error> {
        let call = || async { self.permissions.check_bulk_permissions(request.clone()).await };
        Ok(self.call("CheckBulkPermissions", call).await?.into_inner().results)
    }

    /// Returns the token of the new revision.
    pub(crate) async fn write(&self, request: api::WriteRequest) -> Result<String, Error> {
        let call = || async { self.permissions.write_relationships(request.clone()).await };
        // Working on a copy makes concurrent writes that lose the same race count only once.
        let mut backoff = self.backoff.lock().await.clone();
        let error = match self.call("WriteRelationships", call).await {
            Ok(response) => {
                *self.backoff.lock().await = Backoff::default();
                return Ok(response.into_inner().revision.unwrap_or_default().token);
            }
            Err(error) if error.kind == ErrorKind::FailedPrecondition => error,
            Err(error) => return Err(error),
        };

        backoff.record_failure(request.conditions);
        self.backoff.lock().await.clone_from(&backoff);
        tokio::time::sleep(backoff.delay()).await;
        if backoff.is_stuck() {
            return Err(Error::new(NEEDS_REPAIR));
        }
        Err(Error { kind: ErrorKind::Conflict, ..error })
    }

    /// A read without a limit has no deadline either.
    pub(crate) async fn read(
        &self,
        request: api::ReadRequest,
    ) -> Result<Vec<api::Relationship>, Error> {
        let permissions = self.permissions.with_timeout(if request.limit == 0 {
            Duration::MAX
        } else {
            self.timeout
        });
        let call = || async {
            let mut responses = permissions.read_relationships(request.clone()).await?.into_inner();
            let mut relationships = Vec::new();
            while let Some(response) = responses.message().await? {
                relationships.extend(response.relationship);
            }
            Ok(relationships)
        };
        self.call("ReadRelationships", call).await
    }

    /// The text is empty if there is no schema.
    pub(crate) async fn read_schema(&self) -> Result<String, Error> {
        let call = || async {
            match self.schemas.read_schema(api::ReadSchemaRequest {}).await {
                Err(error) if error.code() == Code::NotFound => Ok(String::new()),
                response => Ok(response?.into_inner().text),
            }
        };
        self.call("ReadSchema", call).await
    }

    pub(crate) async fn write_schema(&self, text: String) -> Result<(), Error> {
        let call = || async {
            self.schemas.write_schema(api::WriteSchemaRequest { text: text.clone() }).await
        };
        self.call("WriteSchema", call).await.map(drop)
    }

    /// Limits the duration of several calls together, including those to the database.
    pub(crate) async fn within<T>(
        &self,
        timeout: Duration,
        work: impl Future<Output = Result<T, Error>>,
    ) -> Result<T, Error> {
        let late = |_| {
            Error::new(format!(
                "no result from the database and SpiceDB at {} within {timeout:?}",
                self.url
            ))
        };
        tokio::time::timeout(timeout, work).await.map_err(late)?
    }

    /// Repeats a call that has failed for a moment. That is routine: SpiceDB closes each connection
    /// after 30 seconds. A repeated write of relationships is safe, since its condition fails if
    /// the first took effect.
    async fn call<T, F>(&self, method: &'static str, call: impl Fn() -> F) -> Result<T, Error>
    where
        F: Future<Output = Result<T, CallError<StatusError>>>,
    {
        let since = Instant::now();
        let mut attempts = 0;
        loop {
            attempts += 1;
            self.calls.get_or_create(&[("method", method)]).inc();
            let span = tracing::debug_span!(
                "spicedb",
                otel.kind = "client",
                rpc.system = "grpc",
                rpc.method = method
            );
            // The futures of tonic are large, and would be part of that of every request.
            match Box::pin(call()).instrument(span).await {
                Err(error)
                    if is_transient(&error)
                        && attempts < ATTEMPTS
                        && since.elapsed() < self.timeout => {}
                result => return result.map_err(|error| self.describe(method, &error)),
            }
        }
    }

    fn describe(&self, method: &str, error: &CallError<StatusError>) -> Error {
        // A proxy might repeat the headers in its error.
        let reason = with_causes(error).replace(&self.token, "[token]");
        // This is how rustls reports a response that is not TLS.
        let is_plain = reason.contains("received corrupt message");
        let help = if is_plain {
            "; if SpiceDB runs without TLS, its URL begins with `http://`"
        } else {
            ""
        };
        Error {
            message: format!("SpiceDB at {}: {method}: {reason}{help}", self.url),
            kind: classify(error),
        }
    }
}

/// SpiceDB reports a broken connection to its own database as `UNKNOWN`. Under load that happens
/// without any outage.
fn is_transient(error: &CallError<StatusError>) -> bool {
    matches!(error, CallError::Transport(_))
        || matches!(error.code(), Code::Unknown | Code::Unavailable)
}

fn classify(error: &CallError<StatusError>) -> ErrorKind {
    match error.find_detail::<ErrorInfo>().unwrap_or_default().reason.as_str() {
        "ERROR_REASON_WRITE_OR_DELETE_PRECONDITION_FAILURE" => ErrorKind::FailedPrecondition,
        "ERROR_REASON_SERIALIZATION_FAILURE"
        | "ERROR_REASON_INMEMORY_TOO_MANY_CONCURRENT_UPDATES" => ErrorKind::Conflict,
        "ERROR_REASON_UNKNOWN_DEFINITION" => ErrorKind::Undefined,
        _ if error.code() == Code::Aborted => ErrorKind::Conflict,
        // These have no reason. The last is from `--mismatch-zed-token-behavior=error`.
        _ if matches!(error.code(), Code::InvalidArgument | Code::OutOfRange) => {
            ErrorKind::RefusedRevision
        }
        _ if with_causes(error).contains("different datastore instance") => {
            ErrorKind::RefusedRevision
        }
        _ => ErrorKind::Other,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_aborted_write_is_a_conflict_and_an_exhausted_pool_is_not() {
        let kind = |code| classify(&CallError::Problem(StatusError::new(code, "")));
        assert_eq!(kind(Code::Aborted), ErrorKind::Conflict);
        assert_eq!(kind(Code::ResourceExhausted), ErrorKind::Other);
    }

    #[test]
    fn a_failed_query_of_spicedb_is_repeated_and_a_refusal_is_not() {
        let is_repeated = |code| is_transient(&CallError::Problem(StatusError::new(code, "")));
        assert!(is_repeated(Code::Unknown) && is_repeated(Code::Unavailable));
        assert!(!is_repeated(Code::PermissionDenied) && !is_repeated(Code::ResourceExhausted));
    }
}
