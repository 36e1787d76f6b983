//! Parses the text of settings, with defaults for what is not set.

use super::{RawSettings, Settings};
use crate::catalogue::AddressPolicy;
use counterpart_identity::{ExpectedClaims, KeySource, PrincipalTypeClaim};
use counterpart_process::settings::{InvalidSettings, SettingsCheck, parse_listen, parse_path};
use counterpart_process::{Limits, LogFormat};
use std::path::PathBuf;
use std::time::Duration;

const PROVIDER_HOSTS: &str = "*.svc,*.svc.cluster.local,localhost,127.0.0.1,::1";

impl RawSettings {
    /// The settings of `serve`.
    pub(crate) fn into_settings(self) -> Result<Settings, InvalidSettings> {
        let mut check = SettingsCheck::default();
        let listen = check.take(parse_listen(self.listen.as_deref().unwrap_or("127.0.0.1:8080")));
        let kubeconfig = check.take(parse_kubeconfig(self.kubeconfig));
        let expected = check.take(parse_expected_claims(self.jwt_issuer, self.jwt_audience));
        let issuer = expected.as_ref().map(|expected| expected.issuer.clone()).unwrap_or_default();
        let keys = check.take(parse_keys(self.jwt_secret_file, self.jwks_file, issuer));
        let claim = self.principal_type_claim.unwrap_or_else(|| "principal_type".to_owned());
        let provider_server_url = check.take(parse_url("COUNTERPART_PROVIDER_SERVER_URL", self.provider_server_url));
        let hosts = self.provider_hosts.as_deref().unwrap_or(PROVIDER_HOSTS).split(',');
        let hosts = hosts.map(|host| host.trim().to_owned()).filter(|host| !host.is_empty());
        let request_timeout = check.take(parse_timeout(self.request_timeout.as_deref().unwrap_or("30s")));
        let log = check.take(LogFormat::parse(self.log.as_deref()));
        let settings = || {
            Some(Settings {
                listen: listen?,
                kubeconfig: kubeconfig?,
                keys: keys?,
                expected: expected?,
                principal_type: PrincipalTypeClaim::Optional(claim),
                provider_server_url: provider_server_url?,
                provider_hosts: AddressPolicy::new(hosts),
                log: log?,
                limits: Limits { request_timeout: request_timeout?, ..Limits::default() },
            })
        };
        let settings = settings();
        check.finish(settings)
    }

    /// The settings of `token`: the file of the secret, and the claims that the hub expects.
    pub(crate) fn into_token_settings(self) -> Result<(PathBuf, ExpectedClaims), InvalidSettings> {
        let mut check = SettingsCheck::default();
        let missing = || "COUNTERPART_JWT_SECRET_FILE (--jwt-secret-file) is required to sign tokens".to_owned();
        let secret = parse_path("COUNTERPART_JWT_SECRET_FILE", self.jwt_secret_file);
        let secret = check.take(secret.and_then(|path| path.ok_or_else(missing)));
        let expected = check.take(parse_expected_claims(self.jwt_issuer, self.jwt_audience));
        check.finish(secret.zip(expected))
    }

    /// The only setting of commands that read the control plane.
    pub(crate) fn into_kubeconfig(self) -> Result<PathBuf, InvalidSettings> {
        let mut check = SettingsCheck::default();
        let kubeconfig = check.take(parse_kubeconfig(self.kubeconfig));
        check.finish(kubeconfig)
    }
}

fn parse_kubeconfig(path: Option<String>) -> Result<PathBuf, String> {
    let missing = || "COUNTERPART_KUBECONFIG (--kubeconfig) is required".to_owned();
    parse_path("COUNTERPART_KUBECONFIG", path)?.ok_or_else(missing)
}

/// An issuer that is a URL publishes its keys, so that nothing else needs to be set.
fn parse_keys(secret: Option<String>, jwks: Option<String>, issuer: String) -> Result<KeySource, String> {
    let secret = parse_path("COUNTERPART_JWT_SECRET_FILE", secret)?;
    match (secret, parse_path("COUNTERPART_JWKS_FILE", jwks)?) {
        (Some(secret), None) => Ok(KeySource::Secret(secret)),
        (None, Some(jwks)) => Ok(KeySource::Jwks(jwks)),
        (None, None) if issuer.starts_with("https://") => Ok(KeySource::Issuer(issuer)),
        (None, None) => {
            Err("no keys to verify tokens; set COUNTERPART_JWT_ISSUER (--jwt-issuer) to the URL of an OpenID \
                             Connect issuer, COUNTERPART_JWKS_FILE (--jwks-file) or COUNTERPART_JWT_SECRET_FILE \
                             (--jwt-secret-file)"
                .to_owned())
        }
        (Some(_), Some(_)) => {
            Err("COUNTERPART_JWT_SECRET_FILE and COUNTERPART_JWKS_FILE are both set; unset one of them".to_owned())
        }
    }
}

fn parse_expected_claims(issuer: Option<String>, audience: Option<String>) -> Result<ExpectedClaims, String> {
    let text = |variable: &str, value: Option<String>, default: &str| match value {
        Some(text) if text.is_empty() => Err(format!("{variable} is empty")),
        value => Ok(value.unwrap_or_else(|| default.to_owned())),
    };
    Ok(ExpectedClaims {
        issuer: text("COUNTERPART_JWT_ISSUER", issuer, "counterpart")?,
        audience: text("COUNTERPART_JWT_AUDIENCE", audience, "hub")?,
    })
}

fn parse_timeout(text: &str) -> Result<Duration, String> {
    let timeout = humantime::parse_duration(text).ok().filter(|timeout| (5..=3600).contains(&timeout.as_secs()));
    timeout.ok_or_else(|| format!("COUNTERPART_REQUEST_TIMEOUT: `{text}` is not a duration from `5s` to `1h`"))
}

fn parse_url(variable: &str, value: Option<String>) -> Result<Option<String>, String> {
    let is_url =
        |value: &String| value.parse::<http::Uri>().is_ok_and(|url| matches!(url.scheme_str(), Some("http" | "https")));
    match value {
        Some(value) if !is_url(&value) => Err(format!("{variable}: `{value}` is not an HTTP URL")),
        value => Ok(value),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn settings(text: &str) -> Result<Settings, String> {
        let raw: RawSettings = toml::from_str(text).map_err(|error| error.to_string())?;
        raw.into_settings().map_err(|invalid| invalid.to_string())
    }

    #[test]
    fn an_issuer_needs_no_key_file() {
        let settings = settings("kubeconfig = 'admin'\njwt_issuer = 'https://id.example'").unwrap();
        assert_eq!(settings.keys, KeySource::Issuer("https://id.example".to_owned()));
        assert_eq!(settings.principal_type, PrincipalTypeClaim::Optional("principal_type".to_owned()));
        assert_eq!(settings.expected.audience, "hub");
    }

    #[test]
    fn all_mistakes_are_reported_together() {
        let invalid = settings(
            "listen = 'x'\njwt_audience = ''\nprovider_server_url = 'hub'\nlog = 'xml'\nrequest_timeout = '0s'",
        )
        .unwrap_err();
        for name in ["LISTEN", "KUBECONFIG", "AUDIENCE", "JWKS_FILE", "PROVIDER_SERVER_URL", "LOG", "TIMEOUT"] {
            assert!(invalid.contains(name), "{name}: {invalid}");
        }
        assert!(settings("kubeconfg = 'x'").unwrap_err().contains("unknown field"));
    }
}
