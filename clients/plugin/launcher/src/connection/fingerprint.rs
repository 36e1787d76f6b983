//! Asking a provider for the fingerprint of a preview.

use counterpart_plugin_protocol::preview::{FINGERPRINT, NEW_FINGERPRINT};
use plugin::client::Client;
use plugin::counterpart_grpc::MAX_MESSAGE_SIZE;
use plugin::counterpart_grpc::standard::Transport;
use plugin::transport::provider_client::ProviderClient;
use plugin::version::V1_0_0;
use tonic::metadata::AsciiMetadataValue;
use tonic::service::Interceptor;
use tonic::service::interceptor::InterceptedService;
use tonic::{Request, Status};

use super::Connection;

impl Connection {
    /// A client whose previews ask for a [fingerprint](crate::preview::FINGERPRINT). `saved` is
    /// that of the plan which is about to be applied.
    pub fn fingerprint_client(&self, saved: Option<&str>) -> Client<impl Transport + use<>> {
        // No provider has made a fingerprint that cannot be sent, so it differs from a new one.
        let value = saved.and_then(|saved| saved.parse().ok());
        let value = value.unwrap_or(AsciiMetadataValue::from_static(NEW_FINGERPRINT));

        let channel = InterceptedService::new(self.channel.clone(), AskForFingerprint(value));
        let transport = ProviderClient::new(channel).max_decoding_message_size(MAX_MESSAGE_SIZE);
        Client::from_tonic_client(transport, V1_0_0)
    }
}

#[derive(Clone)]
struct AskForFingerprint(AsciiMetadataValue);

impl Interceptor for AskForFingerprint {
    fn call(&mut self, mut request: Request<()>) -> Result<Request<()>, Status> {
        request.metadata_mut().insert(FINGERPRINT, self.0.clone());
        Ok(request)
    }
}
