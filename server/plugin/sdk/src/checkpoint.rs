//! States that the host stores in the middle of a change.

use std::collections::HashMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use counterpart_grpc::{Call, Outcome};
use plugin::problem::Internal;
use plugin::types::{CallContext, ProviderState};
use plugin_checkpoints::checkpoints::{AcknowledgeError, DrainError, Handlers, WatchError};
use plugin_checkpoints::grpc::{self, Failure, Interrupted};
use plugin_checkpoints::types::provider::checkpoints::v1 as wire;
use tokio::sync::{mpsc, oneshot};
use tonic::service::Interceptor;
use tonic::{Request, Status};

use crate::shutdown::Shutdown;
use crate::state::State;

/// The result of [`checkpoint()`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Checkpoint {
    /// The state is durable. The next operation receives it, even if this one fails or the host is
    /// killed.
    Stored,
    /// The host does not take checkpoints. It stores only the state that the operation returns.
    Unsupported,
}

/// Passes the present state of a stack to the host, and waits until the host has stored it.
///
/// Call it in `apply`, `destroy`, `refresh` or `restore`, whenever the state has gained something
/// that cannot be found again, such as a generated password or ID. It also works after the call was
/// cancelled.
///
/// ```
/// use counterpart_plugin_sdk::{Call, State, checkpoint, operations::ApplyError};
///
/// #[derive(serde::Serialize, serde::Deserialize)]
/// struct Site {
///     database: Option<String>,
/// }
///
/// impl State for Site {}
///
/// async fn remember_database(call: &Call, site: &mut Site, id: String) -> Result<(), ApplyError> {
///     site.database = Some(id);
///     checkpoint(call, site).await?;
///     Ok(())
/// }
/// ```
///
/// # Errors
///
/// If the host cannot store the state or is gone, or if the call is not a running one of these four
/// operations. Pass the error on, so that nothing more is created that no state would name.
pub async fn checkpoint(call: &Call, state: &impl State) -> Result<Checkpoint, Internal> {
    // Only `serve` and `TestPlugin` have a connection for checkpoints.
    let Some(link) = call.extensions().get::<Link>() else { return Ok(Checkpoint::Unsupported) };
    let failed = |reason: &str| {
        Internal::new(Outcome::Unknown, format!("a checkpoint was not stored: {reason}"))
    };
    let operation_id = lock(&link.operation_id).clone();
    let operation_id = operation_id.ok_or_else(|| {
        failed("only a running `apply`, `destroy`, `refresh` or `restore` has checkpoints")
    })?;
    link.relay.send(operation_id, state.store()?).await.map_err(|reason| failed(&reason))
}

/// Connects one call of the provider with the relay.
#[derive(Clone)]
struct Link {
    relay: Relay,
    /// Set while a [`Change`] exists.
    operation_id: Arc<Mutex<Option<String>>>,
}

/// Allows checkpoints for a call until it is dropped. A later one could replace the result of the
/// operation.
pub(crate) struct Change(Link);

impl Change {
    pub(crate) fn begin(call: &Call, context: Option<&CallContext>) -> Option<Self> {
        let link = call.extensions().get::<Link>()?;
        *lock(&link.operation_id) =
            Some(context.map_or_default(|context| context.operation_id.clone()));
        Some(Self(link.clone()))
    }
}

impl Drop for Change {
    fn drop(&mut self) {
        *lock(&self.0.operation_id) = None;
    }
}

/// Passes checkpoints from handlers to the host, and its acknowledgements back.
#[derive(Clone)]
pub(crate) struct Relay {
    exchange: Arc<Mutex<Exchange>>,
    shutdown: Shutdown,
}

#[derive(Default)]
struct Exchange {
    /// Leads to the latest stream, even if it is closed: a host that is gone differs from one
    /// without checkpoints.
    host: Option<mpsc::Sender<wire::WatchResponse>>,
    last_id: u64,
    unacknowledged: HashMap<u64, oneshot::Sender<Option<String>>>,
}

impl Relay {
    pub(crate) fn new(shutdown: Shutdown) -> Self {
        Self { exchange: Arc::default(), shutdown }
    }

    async fn send(&self, operation_id: String, state: ProviderState) -> Result<Checkpoint, String> {
        let (sender, acknowledgement) = oneshot::channel();
        let (host, id) = {
            let mut exchange = lock(&self.exchange);
            let Some(host) = exchange.host.clone() else { return Ok(Checkpoint::Unsupported) };
            exchange.last_id += 1;
            let id = exchange.last_id;
            exchange.unacknowledged.retain(|_, sender| !sender.is_closed());
            exchange.unacknowledged.insert(id, sender);
            (host, id)
        };
        let ProviderState { content, format, sha256 } = state;
        let checkpoint = Some(wire::Checkpoint { id, operation_id, content, format, sha256 });
        // If this fails, the stream is closed.
        let _ = host.send(wire::WatchResponse { checkpoint }).await;
        tokio::select! {
            biased;
            Ok(failure) = acknowledgement => failure.map_or(Ok(Checkpoint::Stored), Err),
            () = host.closed() => Err("the host has stopped receiving checkpoints".to_owned()),
        }
    }
}

impl Interceptor for Relay {
    fn call(&mut self, mut request: Request<()>) -> Result<Request<()>, Status> {
        request.extensions_mut().insert(Link { relay: self.clone(), operation_id: Arc::default() });
        Ok(request)
    }
}

impl Handlers for Relay {
    async fn watch(
        &self,
        _: grpc::Call,
        _: wire::WatchRequest,
        responses: grpc::Responses<'_, wire::WatchResponse>,
    ) -> Result<(), Failure<WatchError>> {
        let _attending = self.shutdown.attend();
        let (host, mut checkpoints) = mpsc::channel(1);
        lock(&self.exchange).host = Some(host);
        let responses = responses.open();
        responses.send(wire::WatchResponse::default()).await?;

        let forwarding = async {
            while let Some(checkpoint) = checkpoints.recv().await {
                responses.send(checkpoint).await?;
            }
            Ok::<(), Interrupted>(())
        };
        let shutdown = async {
            self.shutdown.clone().started().await;
            self.shutdown.idle().await;
        };
        tokio::select! {
            Err(interrupted) = forwarding => Err(interrupted.into()),
            () = shutdown => Ok(()),
        }
    }

    async fn acknowledge(
        &self,
        _: grpc::Call,
        request: wire::AcknowledgeRequest,
    ) -> Result<wire::AcknowledgeResponse, Failure<AcknowledgeError>> {
        if let Some(handler) = lock(&self.exchange).unacknowledged.remove(&request.id) {
            // The handler may have stopped waiting.
            let _ = handler.send(request.failure);
        }
        Ok(wire::AcknowledgeResponse {})
    }

    async fn drain(
        &self,
        _: grpc::Call,
        _: wire::DrainRequest,
    ) -> Result<wire::DrainResponse, Failure<DrainError>> {
        let _attending = self.shutdown.attend();
        self.shutdown.idle().await;
        Ok(wire::DrainResponse {})
    }
}

pub(crate) fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}
