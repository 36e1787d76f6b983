//! Calls with requests for which the contract has no fields.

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
use crate::extensions::YES;

impl Connection {
    /// A client that sends keys of [`extensions`](crate::extensions) or [`preview`](crate::preview)
    /// with each call. A value that is not printable ASCII is sent as [`YES`].
    pub fn client_with(&self, metadata: &[(&'static str, &str)]) -> Client<impl Transport + use<>> {
        let metadata = metadata
            .iter()
            .map(|(key, value)| {
                (*key, value.parse().unwrap_or(AsciiMetadataValue::from_static(YES)))
            })
            .collect();

        let channel = InterceptedService::new(self.channel.clone(), AddMetadata(metadata));
        let transport = ProviderClient::new(channel).max_decoding_message_size(MAX_MESSAGE_SIZE);
        Client::from_tonic_client(transport, V1_0_0)
    }
}

#[derive(Clone)]
struct AddMetadata(Vec<(&'static str, AsciiMetadataValue)>);

impl Interceptor for AddMetadata {
    fn call(&mut self, mut request: Request<()>) -> Result<Request<()>, Status> {
        for (key, value) in &self.0 {
            request.metadata_mut().insert(*key, value.clone());
        }
        Ok(request)
    }
}
