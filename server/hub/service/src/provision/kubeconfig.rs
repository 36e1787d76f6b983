//! The kubeconfig of a provider.

use crate::Settings;
use crate::proxy::read_authorities;
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use counterpart_process::Failure;
use itertools::Itertools;
use serde_json::{Value, json};

/// The hub as the server in kubeconfigs.
#[derive(Clone)]
pub(super) struct HubAddress {
    pub(super) url: String,
    /// Certificates in DER. `None` leaves the choice to the system of the provider.
    pub(super) authority: Option<Vec<Vec<u8>>>,
}

impl HubAddress {
    pub(super) fn new(settings: &Settings) -> Result<Self, Failure> {
        let url = settings
            .public_url
            .clone()
            .ok_or_else(|| Failure::new("`kubeconfigs_through_hub` needs `public_url`"))?;
        Ok(Self { url, authority: public_authority(settings)? })
    }
}

/// The certificates that verify the public URL, in DER.
pub(crate) fn public_authority(settings: &Settings) -> Result<Option<Vec<Vec<u8>>>, Failure> {
    let certificates = settings.public_ca_file.as_deref().map(read_authorities).transpose()?;
    Ok(certificates.map(|all| all.iter().map(|one| one.as_ref().to_vec()).collect()))
}

/// The value of `certificate-authority-data`.
pub(crate) fn authority_data(certificates: &[Vec<u8>]) -> String {
    STANDARD.encode(certificates.iter().map(|certificate| pem(certificate)).collect::<String>())
}

/// Returns the file as JSON, which is valid YAML.
pub(super) fn text(server: &str, certificate_authority: Option<&[Vec<u8>]>, token: &str) -> String {
    // `kubectl` only sends the token over TLS. The hub and the embedded control plane accept it in
    // the address too.
    let server = match server.strip_prefix("http://") {
        Some(address) => format!("http://provider:{token}@{address}"),
        None => server.to_owned(),
    };
    let mut cluster = json!({ "server": server });
    if let Some(certificates) = certificate_authority {
        cluster["certificate-authority-data"] = authority_data(certificates).into();
    }
    let file = json!({
        "apiVersion": "v1",
        "kind": "Config",
        "clusters": [{ "name": "provider", "cluster": cluster }],
        "users": [{ "name": "provider", "user": { "token": token } }],
        "contexts": [{ "name": "provider", "context": { "cluster": "provider", "user": "provider" } }],
        "current-context": "provider",
    });
    format!("{file:#}\n")
}

/// Whether a file that [`text`] has returned contains this token.
pub(super) fn has_token(text: &str, token: &str) -> bool {
    serde_json::from_str::<Value>(text).is_ok_and(|file| file["users"][0]["user"]["token"] == token)
}

fn pem(certificate: &[u8]) -> String {
    let encoded = STANDARD.encode(certificate);
    let lines = encoded.as_bytes().chunks(64).map(String::from_utf8_lossy).join("\n");
    format!("-----BEGIN CERTIFICATE-----\n{lines}\n-----END CERTIFICATE-----\n")
}

#[cfg(test)]
mod tests {
    use super::*;
    use kube::config::{Config, KubeConfigOptions, Kubeconfig};

    #[tokio::test]
    async fn kube_reads_the_file() {
        let text =
            text("https://hub.example/clusters/abc", Some(&[vec![1; 100], vec![2; 5]]), "secret");
        let file = Kubeconfig::from_yaml(&text).unwrap();
        let config =
            Config::from_custom_kubeconfig(file, &KubeConfigOptions::default()).await.unwrap();
        assert_eq!(config.cluster_url, "https://hub.example/clusters/abc");
        assert_eq!(config.root_cert.unwrap(), [vec![1; 100], vec![2; 5]]);
        assert!(!config.accept_invalid_certs);
    }
}
