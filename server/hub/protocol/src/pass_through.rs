//! What a server needs to pass the requests of other accounts on to a control plane.

use crate::connection::Target;
use crate::kubeconfig::has_credentials;
use crate::{ControlPlane, VirtualWorkspace};
use kube::Config;
use kube::config::AuthInfo;

impl ControlPlane {
    /// The present address of the server, without a workspace, and how to verify it. The token and
    /// the client certificate of the kubeconfig are removed.
    ///
    /// Returns `None` if the kubeconfig has no credentials. Its server is then a proxy that adds
    /// them to any request.
    pub fn config_without_credentials(&self) -> Option<Config> {
        let present = self.connection.present();
        if !has_credentials(&present.config) {
            return None;
        }
        let mut config = present.config.clone();
        (config.cluster_url, config.auth_info) = (present.url().parse().ok()?, AuthInfo::default());
        Some(config)
    }
}

impl VirtualWorkspace {
    /// Scheme and authority of the host that gets its requests; `None` if that is the server of the
    /// kubeconfig.
    pub fn shard(&self) -> Option<&str> {
        match &self.target {
            Target::Shard(origin) => Some(origin),
            Target::Server | Target::Anonymous => None,
        }
    }
}
