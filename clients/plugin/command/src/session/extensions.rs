//! Requests to a provider for which the contract has no fields.

use std::time::Duration;

use counterpart_clients::console::Failure;
use counterpart_grpc::standard::Transport;
use counterpart_plugin_launcher::extensions::SLOW_READS;
use counterpart_plugin_launcher::internal::HostRequest;
use plugin::client::Client;

use super::Session;

/// The contract's limit for `Preview`.
const SLOW_READ: Duration = Duration::from_mins(10);

impl Session<'_> {
    /// Fails unless the provider can do what `feature`, a flag or a command, needs.
    pub(crate) fn require_capability(
        &self,
        request: HostRequest<'_>,
        feature: &str,
    ) -> Result<(), Failure> {
        if self.has_capability(request.key()) {
            return Ok(());
        }
        let description = self.provider.description();
        Err(Failure::usage(format!(
            "the provider `{}` {} does not support {feature}; nothing was changed",
            description.provider_id, description.provider_version
        )))
    }

    /// A client that sends these requests with each call.
    pub(crate) fn client_for(
        &self,
        requests: &[HostRequest<'_>],
        timeout: Option<Duration>,
    ) -> Client<impl Transport + use<>> {
        let metadata: Vec<_> = requests.iter().copied().map(HostRequest::to_metadata).collect();
        let client = self.provider.client_with(&metadata);
        match timeout {
            Some(timeout) => client.with_timeout(timeout),
            None => client,
        }
    }

    /// The limit for `Status` and `ValidateConfig`, unless it is that of the contract.
    pub(crate) fn read_timeout(&self) -> Option<Duration> {
        self.has_capability(SLOW_READS).then_some(SLOW_READ)
    }
}
