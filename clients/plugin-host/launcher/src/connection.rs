//! Running providers.

use std::ops::Deref;
use std::process::ExitStatus;
use std::time::Duration;

use counterpart_plugin_protocol::go_plugin::Empty;
use counterpart_plugin_protocol::go_plugin::grpc_controller_client::GrpcControllerClient;
use plugin::client::Client;
use plugin::counterpart_grpc::{CallError, MethodError};
use plugin::types::DescribeResponse;
use tokio::time::timeout;
use tonic::transport::Channel;

use crate::error::{ProviderError, Reason};
use crate::output::{LogLine, Output};
use crate::process::Process;

/// Time for the response to a request to stop, and again for the end of the process.
const STOP: Duration = Duration::from_secs(2);
/// Time between the end of a connection and the end of the process that has caused it.
const CRASH: Duration = Duration::from_secs(2);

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
    pub(crate) output: Output,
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

    /// Explains the failure of a call, if the reason is that the provider's process has ended.
    ///
    /// [`CallError::outcome`] tells whether the operation may have changed anything.
    pub async fn crash<E: MethodError>(&self, error: &CallError<E>) -> Option<ProviderError> {
        if !matches!(error, CallError::Transport(_)) {
            return None;
        }
        let status = self.process.ended(CRASH).await?;
        let reason = Reason::Ended { operation: Some(E::METHOD.operation), status };
        Some(ProviderError { provider: Some(self.provider.clone()), reason, log: self.output.recent().await })
    }

    /// Asks the provider to end, and kills it if it does not within two seconds.
    pub async fn stop(self) -> Option<ExitStatus> {
        // Any response will do, even an error. Providers may end before they respond.
        let _ = timeout(STOP, GrpcControllerClient::new(self.channel.clone()).shutdown(Empty {})).await;
        if let Some(status) = self.process.ended(STOP).await {
            return Some(status);
        }
        self.process.kill();
        self.process.ended(STOP).await
    }
}
