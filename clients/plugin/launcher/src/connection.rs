//! Running providers.

mod checkpoints;
mod cleanup;
mod deploy;
mod metadata;

use std::ops::Deref;
use std::process::ExitStatus;
use std::time::Duration;

use counterpart_plugin_protocol::go_plugin::Empty;
use counterpart_plugin_protocol::go_plugin::grpc_controller_client::GrpcControllerClient;
use nix::unistd::Pid;
use plugin::client::Client;
use plugin::counterpart_grpc::{CallError, MethodError};
use plugin::types::DescribeResponse;
use tokio::time::timeout;
use tonic::Code;
use tonic::transport::Channel;

pub use self::checkpoints::{Checkpoints, PendingCheckpoint};
use crate::error::{ProviderError, Reason};
use crate::output::{LogLine, Output};
use crate::process::{PATIENCE, Process};
use crate::program::CopyGuard;

/// How long to wait for remaining log output after the provider has exited. It is short, because
/// each stop takes that long if a child process of the provider keeps the output open.
const LAST_LINES: Duration = Duration::from_secs(1);

/// A running provider. Its operations are the methods of [`Client`].
///
/// Dropping a connection kills the provider. Use [`Connection::stop`] to let it finish.
#[derive(Debug)]
pub struct Connection {
    pub(crate) provider: String,
    pub(crate) client: Client,
    pub(crate) description: DescribeResponse,
    pub(crate) channel: Channel,
    pub(crate) process: Process,
    /// The provider, and the processes that it has started before its first operation.
    pub(crate) helpers: Vec<Pid>,
    pub(crate) output: Output,
    /// Without `/proc`, a provider starts itself again from the path of its verified copy.
    pub(crate) _copy: CopyGuard,
}

impl Deref for Connection {
    type Target = Client;

    fn deref(&self) -> &Client {
        &self.client
    }
}

impl Connection {
    /// The provider's ID, version, operations, runtimes and configuration schema.
    pub fn description(&self) -> &DescribeResponse {
        &self.description
    }

    /// Waits for the next line of the provider's log. Returns `None` after the last one.
    ///
    /// Lines that are not received in time are dropped, and a line reports how many.
    pub async fn log_line(&self) -> Option<LogLine> {
        self.output.line().await
    }

    /// The lines of the provider's log that have arrived and were not received yet.
    pub fn waiting_log_lines(&self) -> Vec<LogLine> {
        self.output.waiting_lines()
    }

    /// Whether the provider's process has not ended yet.
    pub fn is_running(&self) -> bool {
        self.process.is_running()
    }

    /// Explains the failure of a call, if the reason is that the provider's process has ended.
    ///
    /// [`CallError::outcome`] tells whether the operation may have changed anything.
    pub async fn crash<E: MethodError>(&self, error: &CallError<E>) -> Option<ProviderError> {
        let CallError::Transport(error) = error else { return None };
        // A connection breaks shortly before its process has ended. A timeout is no sign of that.
        let status =
            self.process.ended(if error.is_timeout() { Duration::ZERO } else { PATIENCE }).await?;
        let reason = Reason::Ended { operation: Some(E::METHOD.operation), status };
        Some(ProviderError {
            provider: Some(self.provider.clone()),
            reason,
            log: self.output.recent().await,
        })
    }

    /// Asks the provider to end, and [terminates](Self::terminate) it if it does not within ten
    /// seconds.
    ///
    /// Providers do not wait for their handlers then. After cancelling a call, use
    /// [`drain`](Self::drain) first.
    pub async fn stop(self) -> Option<ExitStatus> {
        self.shut_down().await
    }

    /// Like [`stop`](Self::stop), and the rest of the log can be read afterwards.
    pub async fn shut_down(&self) -> Option<ExitStatus> {
        let obeyed = async {
            // Any other response will do, even an error. Providers may end before they respond.
            match GrpcControllerClient::new(self.channel.clone()).shutdown(Empty {}).await {
                Err(status) if status.code() == Code::Unimplemented => None,
                _ => self.process.ended(PATIENCE).await,
            }
        };
        let status = match timeout(PATIENCE, obeyed).await {
            Ok(Some(status)) => Some(status),
            Ok(None) | Err(_) => self.terminate().await,
        };
        self.output.ended(LAST_LINES).await;
        status
    }

    /// Sends SIGTERM to the provider and its children, and SIGKILL to those that still run after
    /// five seconds.
    pub async fn terminate(&self) -> Option<ExitStatus> {
        self.process.terminate().await
    }
}
