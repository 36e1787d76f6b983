//! Parses the text of settings, with defaults for what is not set.

use super::{ControlPlaneFlag, ServeFlags, Settings};
use crate::catalogue::AddressPolicy;
use counterpart_identity::TokenRules;
use counterpart_process::settings::{InvalidSettings, SettingsCheck, parse_listen, parse_path};
use counterpart_process::{Limits, LogFormat, ProblemTypeBase};
use std::path::PathBuf;
use std::time::Duration;

impl ServeFlags {
    pub(crate) fn into_settings(self) -> Result<Settings, InvalidSettings> {
        let mut check = SettingsCheck::default();
        check.take(self.check_server_of_providers());
        check.take(self.check_cluster_of_pods());
        let settings = self.parse(&mut check);
        check.finish(settings)
    }

    /// Parses every value before it gives up, so that `check` collects all mistakes.
    fn parse(self, check: &mut SettingsCheck) -> Option<Settings> {
        let listen = check.take(self.listen.as_deref().map(parse_listen).transpose());
        let idle_timeout = check.take(self.connection.idle_timeout());
        let shutdown_delay = check.take(self.shutdown.shutdown_delay());
        let header_bytes = check.take(self.connection.header_bytes());
        let kubeconfig = check.take(parse_kubeconfig(self.control_plane.kubeconfig));
        let expected = check.take(self.token.expected_claims());
        let keys = check.take(self.token.key_source(self.jwks_file));
        let token_rules = check.take(self.rules.apply(TokenRules::default()));
        let provider_server_url =
            check.take(parse_url("COUNTERPART_PROVIDER_SERVER_URL", self.provider_server_url));
        let request_timeout =
            check.take(parse_timeout("COUNTERPART_REQUEST_TIMEOUT", self.request_timeout));
        let tool_timeout = check.take(parse_timeout("COUNTERPART_TOOL_TIMEOUT", self.tool_timeout));
        let public_url = check.take(self.public_url.as_deref().map(parse_public_url).transpose());
        let problem_type_base =
            check.take(self.problem_type_base.as_deref().map(ProblemTypeBase::parse).transpose());
        let secret_file = check
            .take(parse_path("COUNTERPART_OIDC_CLIENT_SECRET_FILE", self.oidc_client_secret_file));
        let provider_ca_file =
            check.take(parse_path("COUNTERPART_PROVIDER_CA_FILE", self.provider_ca_file));
        let public_ca_file =
            check.take(parse_path("COUNTERPART_PUBLIC_CA_FILE", self.public_ca_file));
        let pod_kubeconfig =
            check.take(parse_path("COUNTERPART_POD_KUBECONFIG", self.pod_kubeconfig));
        let provider_requests =
            check.take(self.provider_requests.as_deref().map(parse_requests).transpose());
        let log = check.take(LogFormat::parse(self.log.as_deref()));

        let default = Settings::new(kubeconfig?, keys?, expected?);
        let provider_hosts = self.provider_hosts.as_deref().map(split_list);
        Some(Settings {
            listen: listen?.unwrap_or(default.listen),
            provider_server_url: provider_server_url?,
            provider_hosts: provider_hosts.map_or(default.provider_hosts, AddressPolicy::new),
            log: log?,
            limits: Limits {
                request_timeout: request_timeout?.unwrap_or(default.limits.request_timeout),
                header_bytes: header_bytes?,
                ..default.limits
            },
            public_url: public_url?,
            problem_type_base: problem_type_base?,
            oidc_client_id: self.oidc_client_id.filter(|id| !id.is_empty()),
            oidc_client_secret_file: secret_file?,
            oidc_scopes: self.oidc_scopes.as_deref().map_or(default.oidc_scopes, split_list),
            token_rules: token_rules?,
            kubectl_client_id: self.kubectl_client_id.filter(|id| !id.is_empty()),
            username_claim: self.username_claim.filter(|claim| !claim.is_empty()),
            username_prefix: self.username_prefix.filter(|prefix| !prefix.is_empty()),
            groups_claim: self.groups_claim.unwrap_or(default.groups_claim),
            groups_prefix: self.groups_prefix.unwrap_or(default.groups_prefix),
            provider_ca_file: provider_ca_file?,
            provider_requests: provider_requests?.unwrap_or(default.provider_requests),
            tool_timeout: tool_timeout?.unwrap_or(default.tool_timeout),
            pod_namespace: self.pod_namespace.filter(|name| !name.is_empty()),
            pod_kubeconfig: pod_kubeconfig?,
            pass_through: !self.no_pass_through,
            kubeconfigs_through_hub: self.kubeconfigs_through_hub,
            public_ca_file: public_ca_file?,
            idle_timeout: idle_timeout?,
            shutdown_delay: shutdown_delay?,
            ..default
        })
    }

    fn check_cluster_of_pods(&self) -> Result<(), String> {
        if self.pod_kubeconfig.is_some() && self.pod_namespace.as_deref().is_none_or(str::is_empty)
        {
            let message =
                "COUNTERPART_POD_KUBECONFIG needs COUNTERPART_POD_NAMESPACE (--pod-namespace)";
            return Err(message.to_owned());
        }
        Ok(())
    }

    fn check_server_of_providers(&self) -> Result<(), String> {
        const THROUGH_HUB: &str = "COUNTERPART_KUBECONFIGS_THROUGH_HUB (--kubeconfigs-through-hub)";
        let Self { kubeconfigs_through_hub, no_pass_through, public_url, .. } = self;
        if *kubeconfigs_through_hub && public_url.is_none() {
            Err(format!("{THROUGH_HUB} needs COUNTERPART_PUBLIC_URL (--public-url)"))
        } else if *kubeconfigs_through_hub && self.provider_server_url.is_some() {
            Err(format!(
                "{THROUGH_HUB} and COUNTERPART_PROVIDER_SERVER_URL both set the server URL for \
                 providers; remove one"
            ))
        } else if *kubeconfigs_through_hub && *no_pass_through {
            Err(format!(
                "{THROUGH_HUB} requires pass-through, which COUNTERPART_NO_PASS_THROUGH \
                 (--no-pass-through) turns off; remove one"
            ))
        } else {
            Ok(())
        }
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

/// Items are separated by commas or spaces, since OAuth writes scopes with spaces.
fn split_list(text: &str) -> Vec<String> {
    text.split([',', ' '])
        .map(str::trim)
        .filter(|item| !item.is_empty())
        .map(str::to_owned)
        .collect()
}

fn parse_requests(text: &str) -> Result<usize, String> {
    let number = text.parse().ok().filter(|number| (1..=100_000).contains(number));
    number.ok_or_else(|| {
        format!("COUNTERPART_PROVIDER_REQUESTS: `{text}` is not a number from 1 to 100000")
    })
}

/// The portal and the pages of providers use absolute paths, so the hub cannot be below one.
fn parse_public_url(text: &str) -> Result<String, String> {
    let origin = text.parse::<http::Uri>().ok().and_then(|url| {
        let scheme = url.scheme_str().filter(|scheme| matches!(*scheme, "http" | "https"))?;
        let authority = url.authority().filter(|authority| !authority.as_str().contains('@'))?;
        (url.path() == "/" && url.query().is_none())
            .then(|| format!("{scheme}://{authority}").to_ascii_lowercase())
    });
    origin.ok_or_else(|| {
        "COUNTERPART_PUBLIC_URL (--public-url) must begin with `https://` or `http://`, and have \
         no path"
            .to_owned()
    })
}

fn parse_timeout(variable: &str, value: Option<String>) -> Result<Option<Duration>, String> {
    let Some(text) = value else { return Ok(None) };
    match humantime::parse_duration(&text) {
        Ok(timeout) if (5..=3600).contains(&timeout.as_secs()) => Ok(Some(timeout)),
        _ => Err(format!("{variable}: `{text}` is not a duration from `5s` to `1h`")),
    }
}

fn parse_url(variable: &str, value: Option<String>) -> Result<Option<String>, String> {
    let is_url = |value: &String| {
        value
            .parse::<http::Uri>()
            .is_ok_and(|url| matches!(url.scheme_str(), Some("http" | "https")))
    };
    match value {
        // The value is not shown, since a URL can contain a password.
        Some(value) if !is_url(&value) => Err(format!("{variable} is not an HTTP URL")),
        value => Ok(value),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use counterpart_identity::{KeySource, PrincipalTypeClaim};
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
        let parsed = line.and_then(|line| line.flags.into_settings());
        parsed.map_err(|invalid| invalid.to_string())
    }

    #[test]
    fn an_issuer_needs_no_key_file() {
        let settings = settings("kubeconfig = 'admin'\njwt_issuer = 'https://id.example'").unwrap();
        assert_eq!(settings.keys, KeySource::Issuer("https://id.example".to_owned()));
        assert_eq!(
            settings.token_rules.principal_type,
            PrincipalTypeClaim::Optional("principal_type".to_owned())
        );
        assert_eq!(settings.expected.audience, "hub");
    }

    #[test]
    fn mistakes_in_options_are_named() {
        for (line, name) in [
            ("public_url = 'https://example.com/hub'", "PUBLIC_URL"),
            ("public_url = 'hub.example.com'", "PUBLIC_URL"),
            ("problem_type_base = 'docs'", "PROBLEM_TYPE_BASE"),
            ("provider_hosts = ['a', 'b']", "separate them with commas"),
            ("provider_requests = '0'", "PROVIDER_REQUESTS"),
            ("tool_timeout = '10'", "TOOL_TIMEOUT"),
            ("pod_kubeconfig = 'cluster'", "POD_NAMESPACE"),
            ("kubeconfigs_through_hub = true", "PUBLIC_URL"),
            (
                "kubeconfigs_through_hub = true\npublic_url = 'http://a'\nprovider_server_url = 'http://b'",
                "remove one",
            ),
        ] {
            let invalid = settings(&format!(
                "kubeconfig = 'admin'\njwt_issuer = 'https://id.example'\n{line}"
            ));
            assert!(invalid.unwrap_err().contains(name), "{line}");
        }
    }

    #[test]
    fn all_mistakes_are_reported_together() {
        let invalid = settings(
            "listen = 'x'\njwt_audience = ''\nprovider_server_url = 'a:hunter2@b'\nlog = 'xml'\nrequest_timeout = '0s'",
        )
        .unwrap_err();
        for name in [
            "LISTEN",
            "KUBECONFIG",
            "AUDIENCE",
            "JWKS_FILE",
            "PROVIDER_SERVER_URL",
            "LOG",
            "TIMEOUT",
        ] {
            assert!(invalid.contains(name), "{name}: {invalid}");
        }
        assert!(!invalid.contains("hunter2"), "{invalid}");
        assert!(settings("kubeconfg = 'x'").unwrap_err().contains("unknown field"));
    }
}
