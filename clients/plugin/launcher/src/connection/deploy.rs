//! The optional service for the phases of a deployment.

use plugin_deploy::client::Client;

use super::Connection;

impl Connection {
    /// A client for `deploy-app-phase`. Pass that method to [`start`](crate::Launcher::start),
    /// which refuses a provider without it.
    ///
    /// The messages that it shares with the provider contract have types of their own;
    /// [`transcode`](crate::transcode) converts them.
    pub fn deploy_client(&self) -> Client {
        Client::new(self.channel.clone())
    }
}
