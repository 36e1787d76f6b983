//! Reads kubeconfig files, together with the files that they refer to.

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use kube::Config;
use kube::config::{AuthInfo, Kubeconfig, KubeconfigError, LoadDataError};
use secrecy::ExposeSecret;
use serde_json::{Value, json};
use std::path::{Path, PathBuf};

/// A kubeconfig cannot be read or used. The text names the file and never quotes it, since it
/// contains a token or a key.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("`{path}` {fault}")]
pub struct InvalidKubeconfig {
    path: PathBuf,
    fault: String,
}

impl InvalidKubeconfig {
    pub(crate) fn new(path: &Path, fault: impl Into<String>) -> Self {
        Self { path: path.to_owned(), fault: fault.into() }
    }
}

/// Reads the current context. The result refers to no other file, so that it shows every change of
/// the credentials.
pub(crate) fn read_kubeconfig(path: &Path) -> Result<Config, InvalidKubeconfig> {
    let config = Kubeconfig::read_from(path).and_then(Config::try_from);
    let mut config =
        config.map_err(|error| InvalidKubeconfig::new(path, describe_fault(&error)))?;
    embed_files(&mut config.auth_info).map_err(|fault| InvalidKubeconfig::new(path, fault))?;
    Ok(config)
}

/// Whether clients for both configurations would behave alike.
pub(crate) fn is_same_access(one: &Config, other: &Config) -> bool {
    let comparable = |config: &Config| -> Value {
        json!({
            "server": config.cluster_url.to_string(),
            "proxy": config.proxy_url.as_ref().map(ToString::to_string),
            "serverName": config.tls_server_name,
            "insecure": config.accept_invalid_certs,
            "user": config.auth_info,
        })
    };
    one.root_cert == other.root_cert && comparable(one) == comparable(other)
}

pub(crate) fn has_credentials(config: &Config) -> bool {
    let user = &config.auth_info;
    user.token.as_ref().is_some_and(|token| !token.expose_secret().is_empty())
        || user.client_key_data.is_some()
        || user.password.is_some()
        || user.exec.is_some()
        || user.auth_provider.is_some()
}

/// Content in the kubeconfig itself takes precedence over a file, as in kubectl.
fn embed_files(user: &mut AuthInfo) -> Result<(), String> {
    let read =
        |path: String| std::fs::read(&path).map_err(|error| unreadable(Path::new(&path), &error));
    if let Some(path) = user.token_file.take().filter(|_| user.token.is_none()) {
        user.token = Some(String::from_utf8_lossy(&read(path)?).trim().into());
    }
    if let Some(path) =
        user.client_certificate.take().filter(|_| user.client_certificate_data.is_none())
    {
        user.client_certificate_data = Some(STANDARD.encode(read(path)?));
    }
    if let Some(path) = user.client_key.take().filter(|_| user.client_key_data.is_none()) {
        user.client_key_data = Some(STANDARD.encode(read(path)?).into());
    }
    Ok(())
}

/// The errors of kube-rs quote parts of the file.
fn describe_fault(error: &KubeconfigError) -> String {
    match error {
        KubeconfigError::ReadConfig(error, _) => format!("cannot be read: {error}"),
        KubeconfigError::Parse(error) => {
            let line = error.location().map_or_default(|at| format!("; check line {}", at.line()));
            format!("is not a kubeconfig{line}")
        }
        KubeconfigError::CurrentContextNotSet | KubeconfigError::LoadContext(_) => {
            "has no context with the name in `current-context`".to_owned()
        }
        KubeconfigError::LoadClusterOfContext(_)
        | KubeconfigError::MissingClusterUrl
        | KubeconfigError::ParseClusterUrl(_) => {
            "has no valid `server` for its current context".to_owned()
        }
        KubeconfigError::ParseProxyUrl(_) => "has an invalid `proxy-url`".to_owned(),
        KubeconfigError::LoadCertificateAuthority(LoadDataError::ReadFile(error, path)) => {
            unreadable(path, error)
        }
        KubeconfigError::LoadCertificateAuthority(_) | KubeconfigError::ParseCertificates(_) => {
            "has an invalid certificate authority".to_owned()
        }
        _ => "is not a valid kubeconfig".to_owned(),
    }
}

fn unreadable(path: &Path, error: &std::io::Error) -> String {
    format!("refers to `{}`, which cannot be read: {error}", path.display())
}
