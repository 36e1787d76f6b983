//! Parses the text of settings, with defaults for what is not set.

use super::{ControlPlaneFlag, ServeFlags, Settings};
use crate::catalogue::AddressPolicy;
use counterpart_identity::{KeySource, PrincipalTypeClaim};
use counterpart_process::settings::{InvalidSettings, SettingsCheck, parse_listen, parse_path};
use counterpart_process::{Limits, LogFormat};
use std::path::PathBuf;
use std::time::Duration;

const PROVIDER_HOSTS: &str = "*.svc,*.svc.cluster.local,localhost,127.0.0.1,::1";

impl ServeFlags {
    pub(crate) fn into_settings(self) -> Result<Settings, InvalidSettings> {
        let mut check = SettingsCheck::default();
        let listen = check.take(parse_listen(self.listen.as_deref().unwrap_or("127.0.0.1:8080")));
        let kubeconfig = check.take(parse_kubeconfig(self.control_plane.kubeconfig));
        let expected = check.take(self.token.expected_claims());
        let issuer = expected.as_ref().map(|expected| expected.issuer.clone()).unwrap_or_default();
        let keys = check.take(self.token.key_file(self.jwks_file).and_then(|file| or_issuer(file, issuer)));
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
}

impl ControlPlaneFlag {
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
fn or_issuer(key_file: Option<KeySource>, issuer: String) -> Result<KeySource, String> {
    let missing = "no keys to verify tokens; set COUNTERPART_JWT_ISSUER (--jwt-issuer) to the URL of an OpenID Connect \
                   issuer, COUNTERPART_JWKS_FILE (--jwks-file) or COUNTERPART_JWT_SECRET_FILE (--jwt-secret-file)";
    let published = issuer.starts_with("https://").then_some(KeySource::Issuer(issuer));
    key_file.or(published).ok_or_else(|| missing.to_owned())
}

fn parse_timeout(text: &str) -> Result<Duration, String> {
    let timeout = humantime::parse_duration(text).ok().filter(|timeout| (5..=3600).contains(&timeout.as_secs()));
    timeout.ok_or_else(|| format!("COUNTERPART_REQUEST_TIMEOUT: `{text}` is not a duration from `5s` to `1h`"))
}

fn parse_url(variable: &str, value: Option<String>) -> Result<Option<String>, String> {
    let is_url =
        |value: &String| value.parse::<http::Uri>().is_ok_and(|url| matches!(url.scheme_str(), Some("http" | "https")));
    match value {
        // The value is not shown, since a URL can contain a password.
        Some(value) if !is_url(&value) => Err(format!("{variable} is not an HTTP URL")),
        value => Ok(value),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use counterpart_process::settings::{ConfigFlag, parse_from};

    #[derive(clap::Parser)]
    struct CommandLine {
        #[command(flatten)]
        _config: ConfigFlag,
        #[command(flatten)]
        flags: ServeFlags,
    }

    fn settings(text: &str) -> Result<Settings, String> {
        let file = tempfile::NamedTempFile::new().unwrap();
        std::fs::write(&file, text).unwrap();
        let line = parse_from::<CommandLine>(["serve", "--config", file.path().to_str().unwrap()]);
        line.and_then(|line| line.flags.into_settings()).map_err(|invalid| invalid.to_string())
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
            "listen = 'x'\njwt_audience = ''\nprovider_server_url = 'a:hunter2@b'\nlog = 'xml'\nrequest_timeout = '0s'",
        )
        .unwrap_err();
        for name in ["LISTEN", "KUBECONFIG", "AUDIENCE", "JWKS_FILE", "PROVIDER_SERVER_URL", "LOG", "TIMEOUT"] {
            assert!(invalid.contains(name), "{name}: {invalid}");
        }
        assert!(!invalid.contains("hunter2"), "{invalid}");
        assert!(settings("kubeconfg = 'x'").unwrap_err().contains("unknown field"));
    }
}
