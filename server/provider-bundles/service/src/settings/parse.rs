//! Parses the text of settings, with defaults for what is not set.

use super::{ApiSwitch, DatabaseFlag, ServeFlags, Settings, SpiceDbFlags};
use counterpart_identity::TokenRules;
use counterpart_process::settings::{InvalidSettings, SettingsCheck, parse_listen, parse_path};
use counterpart_process::{Limits, LogFormat, ProblemTypeBase};
use counterpart_store::{Address, Location};
use std::path::PathBuf;
use std::time::Duration;

const DATABASE_URL: &str = "COUNTERPART_DATABASE_URL (--database-url)";

impl ServeFlags {
    pub(crate) fn into_settings(self) -> Result<Settings, InvalidSettings> {
        let mut check = SettingsCheck::default();
        let listen = check.take(parse_listen(self.listen.as_deref().unwrap_or("127.0.0.1:8080")));
        let idle_timeout = check.take(self.connection.idle_timeout());
        let shutdown_delay = check.take(self.shutdown.shutdown_delay());
        let header_bytes = check.take(self.connection.header_bytes());
        let database =
            check.take(parse_database_url(DATABASE_URL, self.database.database_url.as_deref()));
        let connections =
            check.take(self.database_connections.as_deref().map(parse_connections).transpose());
        let spicedb = check.take(self.spicedb.into_options());
        let keys = check.take(self.token.key_source(self.jwks_file));
        let mut token_rules = TokenRules::for_relationships();
        token_rules.client_id_as_audience = self.jwt_client_id_as_audience;
        let token_rules = check.take(self.rules.apply(token_rules));
        let expected = check.take(self.token.expected_claims());
        let cursor_keys =
            check.take(parse_path("COUNTERPART_CURSOR_KEYS_FILE", self.cursor_keys_file));
        let relationships =
            check.take(parse_path("COUNTERPART_RELATIONSHIPS_FILE", self.relationships_file));
        let outbox_interval = check.take(parse_duration(
            "COUNTERPART_OUTBOX_INTERVAL (--outbox-interval)",
            self.outbox_interval.as_deref().unwrap_or("200ms"),
        ));
        let api = check.take(parse_api_switch(self.provider_bundles.as_deref()));
        let problem_type_base =
            check.take(self.problem_type_base.as_deref().map(ProblemTypeBase::parse).transpose());
        let log = check.take(LogFormat::parse(self.log.as_deref()));
        let settings = || {
            Some(Settings {
                listen: listen?,
                database: database?,
                postgres_connections: connections?,
                spicedb: spicedb?,
                keys: keys?,
                expected: expected?,
                token_rules: token_rules?,
                cursor_keys: cursor_keys?,
                relationships: relationships?,
                outbox_interval: outbox_interval?,
                api: api?,
                log: log?,
                limits: Limits { header_bytes: header_bytes?, ..Limits::default() },
                problem_type_base: problem_type_base?,
                idle_timeout: idle_timeout?,
                shutdown_delay: shutdown_delay?,
            })
        };
        let settings = settings();
        check.finish(settings)
    }
}

impl DatabaseFlag {
    pub(crate) fn into_database(self) -> Result<Location, InvalidSettings> {
        let mut check = SettingsCheck::default();
        let database = check.take(parse_database_url(DATABASE_URL, self.database_url.as_deref()));
        check.finish(database)
    }
}

impl SpiceDbFlags {
    pub(crate) fn into_options(self) -> Result<Option<counterpart_spicedb::Options>, String> {
        const URL: &str = "COUNTERPART_SPICEDB_URL (--spicedb-url)";
        const TOKEN_FILE: &str = "COUNTERPART_SPICEDB_TOKEN_FILE (--spicedb-token-file)";
        const CA_FILE: &str = "COUNTERPART_SPICEDB_CA_FILE (--spicedb-ca-file)";
        let Some(url) = self.url else {
            // Otherwise a misspelt name would select the embedded checker without a word.
            let has_others =
                self.token_file.is_some() || self.ca_file.is_some() || self.timeout.is_some();
            return if has_others {
                Err(format!("{URL} is required when any other SpiceDB setting is set"))
            } else {
                Ok(None)
            };
        };
        let token_file = parse_path(TOKEN_FILE, self.token_file)?
            .ok_or_else(|| format!("{TOKEN_FILE} is required for SpiceDB"))?;
        let mut options = counterpart_spicedb::Options::new(url.trim(), token_file)
            .map_err(|reason| format!("{URL} {reason}"))?;
        if let Some(path) = parse_path(CA_FILE, self.ca_file)? {
            options =
                options.authority_file(path).map_err(|reason| format!("{CA_FILE} {reason}"))?;
        }
        if let Some(timeout) = self.timeout {
            options = options.timeout(parse_duration(
                "COUNTERPART_SPICEDB_TIMEOUT (--spicedb-timeout)",
                &timeout,
            )?);
        }
        Ok(Some(options))
    }
}

/// No error repeats the URL, which can contain a password.
pub(crate) fn parse_database_url(setting: &str, url: Option<&str>) -> Result<Location, String> {
    let invalid = |reason: &str| {
        format!(
            "{setting} {reason}; set it to a file, such as `sqlite://bundles.db`, or to \
             `postgres://user@host/name`"
        )
    };
    // A variable can have the whole content of a file, as from a Secret of Kubernetes.
    let url = url.ok_or_else(|| invalid("is required"))?.trim_start_matches('\u{feff}');
    if Address::is_url(url) {
        return url.parse().map(Location::Server).map_err(|error| format!("{setting}: {error}"));
    }
    let path = url
        .strip_prefix("sqlite://")
        .ok_or_else(|| invalid("does not begin with `sqlite://` or `postgres://`"))?;
    if path.is_empty() || path.contains(['?', '#', '\0']) || path.starts_with(":memory:") {
        return Err(invalid("does not contain a file path"));
    }
    Ok(Location::File(PathBuf::from(path)))
}

fn parse_connections(value: &str) -> Result<u32, String> {
    value.parse().ok().filter(|connections| (2..=1000).contains(connections)).ok_or_else(|| {
        format!(
            "COUNTERPART_DATABASE_CONNECTIONS (--database-connections): `{value}` is not a number \
             from 2 to 1000"
        )
    })
}

fn parse_duration(setting: &str, value: &str) -> Result<Duration, String> {
    let invalid = |reason: &str| format!("{setting}: `{value}` {reason}");
    let interval = humantime::parse_duration(value)
        .map_err(|error| invalid(&format!("is not a duration, such as `200ms`: {error}")))?;
    let range = Duration::from_millis(1)..=Duration::from_hours(1);
    if range.contains(&interval) { Ok(interval) } else { Err(invalid("is not between 1ms and 1h")) }
}

fn parse_api_switch(value: Option<&str>) -> Result<ApiSwitch, String> {
    match value {
        None | Some("on") => Ok(ApiSwitch::On),
        Some("off") => Ok(ApiSwitch::Off),
        Some(other) => Err(format!(
            "COUNTERPART_PROVIDER_BUNDLES (--provider-bundles): `{other}` is neither `on` nor `off`"
        )),
    }
}
