//! Calls methods by name, with encoded messages.

use counterpart_grpc::{
    CallError, ContractViolation, EventMessage, EventStream, MethodError, Outcome,
};
use plugin::client::Client;
use plugin::types::{self, OperationError};
use prost::Message;

/// The error of a call, in one type for all methods.
#[derive(Debug, Clone, PartialEq)]
pub enum Failure {
    /// An error with a code from the contract.
    Problem {
        code: &'static str,
        outcome: Outcome,
        retryable: bool,
        /// The message that carried the error.
        detail: OperationError,
    },
    /// The response does not follow the contract.
    Violation(ContractViolation),
    /// There was no response.
    Transport {
        /// What the call left behind.
        outcome: Outcome,
        /// Whether it may be retried.
        retryable: bool,
        /// Whether the deadline passed.
        late: bool,
    },
}

impl<E: MethodError<Detail = OperationError>> From<CallError<E>> for Failure {
    fn from(error: CallError<E>) -> Self {
        let outcome = error.outcome();
        let retryable = error.is_retryable();
        match error {
            CallError::Problem(problem) => {
                let code = problem.code().name;
                Self::Problem { code, outcome, retryable, detail: problem.into_detail() }
            }
            CallError::Violation(violation) => Self::Violation(violation),
            CallError::Transport(error) => {
                Self::Transport { outcome, retryable, late: error.is_timeout() }
            }
        }
    }
}

/// The encoded messages of a response, and the result of the call.
pub type Answer = (Vec<Vec<u8>>, Result<(), Failure>);

/// Calls a method with an empty request, and reads the response to its end.
pub async fn call(client: &Client, method: &str) -> Result<(), Failure> {
    exchange(client, method, &[Vec::new()]).await.1
}

/// Decodes a request.
fn read<M: Message + Default>(request: &[u8]) -> M {
    M::decode(request).expect("requests of a test can be read")
}

fn one<M: Message, E: MethodError<Detail = OperationError>>(
    answer: Result<M, CallError<E>>,
) -> Answer {
    match answer {
        Ok(message) => (vec![message.encode_to_vec()], Ok(())),
        Err(error) => (Vec::new(), Err(error.into())),
    }
}

async fn all<V, E>(answer: Result<EventStream<V, E>, CallError<E>>) -> Answer
where
    V: EventMessage,
    E: MethodError<Detail = OperationError>,
{
    let mut messages = Vec::new();
    let mut events = match answer {
        Ok(events) => events,
        Err(error) => return (messages, Err(error.into())),
    };
    while let Some(next) = events.event().await {
        match next {
            Ok(event) => messages.push(V::assemble(event.head, event.event).encode_to_vec()),
            Err(error) => return (messages, Err(error.into())),
        }
    }
    (messages, Ok(()))
}

/// Calls a method with encoded messages, and reads the response to its end.
///
/// # Panics
///
/// If the method does not exist or does not take these messages.
#[allow(clippy::panic, reason = "a test that names a method that does not exist proves nothing")]
pub async fn exchange(client: &Client, method: &str, requests: &[Vec<u8>]) -> Answer {
    let request = requests.first().map_or(&[][..], Vec::as_slice);
    match method {
        "Describe" => one(client.describe(read(request)).await),
        "ValidateConfig" => one(client.validate_config(read(request)).await),
        "Plan" => one(client.plan(read(request)).await),
        "Preview" => all(client.preview(read(request)).await).await,
        "Apply" => all(client.apply(read(request)).await).await,
        "Destroy" => all(client.destroy(read(request)).await).await,
        "Refresh" => all(client.refresh(read(request)).await).await,
        "Outputs" => one(client.outputs(read(request)).await),
        "RedactedOutputs" => one(client.redacted_outputs(read(request)).await),
        "Status" => one(client.status(read(request)).await),
        "Logs" => all(client.logs(read(request)).await).await,
        "Exec" => {
            let messages: Vec<types::ExecInput> =
                requests.iter().map(|request| read(request)).collect();
            all(client.exec(tokio_stream::iter(messages)).await).await
        }
        "Backup" => all(client.backup(read(request)).await).await,
        "Restore" => all(client.restore(read(request)).await).await,
        "Teardown" => all(client.teardown(read(request)).await).await,
        "RefreshCredentials" => one(client.refresh_credentials(read(request)).await),
        other => panic!("`{other}` is no method of the contract"),
    }
}
