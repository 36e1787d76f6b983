//! Settings of the hub.
//!
//! `flags` declares flags and variables, `RawSettings` holds their text together with that of the settings file, and
//! `parse` turns the text into [`Settings`].

mod flags;
mod parse;

pub(crate) use self::flags::{ControlPlaneFlag, ServeFlags, TokenFlags};

use crate::catalogue::AddressPolicy;
use counterpart_identity::{ExpectedClaims, KeySource, PrincipalTypeClaim};
use counterpart_process::settings::{ConfigFlag, InvalidSettings};
use counterpart_process::{Limits, LogFormat};
use serde::Deserialize;
use std::net::SocketAddr;
use std::path::PathBuf;

/// Everything that a hub needs to start.
#[derive(Debug, Clone)]
pub struct Settings {
    /// The server listens on the first of these addresses that can be bound.
    pub listen: Vec<SocketAddr>,
    /// The kubeconfig of an administrator of the control plane.
    pub kubeconfig: PathBuf,
    /// The keys that verify users' tokens.
    pub keys: KeySource,
    pub expected: ExpectedClaims,
    pub principal_type: PrincipalTypeClaim,
    /// The URL of the control plane for providers. `None` selects that of the kubeconfig.
    pub provider_server_url: Option<String>,
    /// The hosts that providers may name as their addresses.
    pub provider_hosts: AddressPolicy,
    pub log: LogFormat,
    pub limits: Limits,
}

/// Settings as text, before they are parsed. The field names are the keys of the settings file.
#[derive(Debug, Clone, Default, PartialEq, Eq, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct RawSettings {
    pub(crate) listen: Option<String>,
    pub(crate) kubeconfig: Option<String>,
    pub(crate) jwt_secret_file: Option<String>,
    pub(crate) jwks_file: Option<String>,
    pub(crate) jwt_issuer: Option<String>,
    pub(crate) jwt_audience: Option<String>,
    pub(crate) principal_type_claim: Option<String>,
    pub(crate) provider_server_url: Option<String>,
    pub(crate) provider_hosts: Option<String>,
    pub(crate) request_timeout: Option<String>,
    pub(crate) log: Option<String>,
}

impl RawSettings {
    /// Takes settings that are not set here from the settings file.
    pub(crate) fn or_file(self, config: &ConfigFlag) -> Result<Self, InvalidSettings> {
        Ok(self.or(config.read()?))
    }

    fn or(self, file: Self) -> Self {
        Self {
            listen: self.listen.or(file.listen),
            kubeconfig: self.kubeconfig.or(file.kubeconfig),
            jwt_secret_file: self.jwt_secret_file.or(file.jwt_secret_file),
            jwks_file: self.jwks_file.or(file.jwks_file),
            jwt_issuer: self.jwt_issuer.or(file.jwt_issuer),
            jwt_audience: self.jwt_audience.or(file.jwt_audience),
            principal_type_claim: self.principal_type_claim.or(file.principal_type_claim),
            provider_server_url: self.provider_server_url.or(file.provider_server_url),
            provider_hosts: self.provider_hosts.or(file.provider_hosts),
            request_timeout: self.request_timeout.or(file.request_timeout),
            log: self.log.or(file.log),
        }
    }
}
