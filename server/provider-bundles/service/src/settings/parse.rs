//! Parses the text of settings, with defaults for what is not set.

use super::{ApiSwitch, DatabaseFlag, ServeFlags, Settings};
use counterpart_identity::KeySource;
use counterpart_process::settings::{InvalidSettings, SettingsCheck, parse_listen, parse_path};
use counterpart_process::{Limits, LogFormat};
use std::path::PathBuf;
use std::time::Duration;

impl ServeFlags {
    pub(crate) fn into_settings(self) -> Result<Settings, InvalidSettings> {
        let mut check = SettingsCheck::default();
        let listen = check.take(parse_listen(self.listen.as_deref().unwrap_or("127.0.0.1:8080")));
        let database = check.take(parse_database_url(self.database.database_url.as_deref()));
        let keys = check.take(self.token.key_file(self.jwks_file).and_then(require_keys));
        let expected = check.take(self.token.expected_claims());
        let cursor_keys = check.take(parse_path("COUNTERPART_CURSOR_KEYS_FILE", self.cursor_keys_file));
        let relationships = check.take(parse_path("COUNTERPART_RELATIONSHIPS_FILE", self.relationships_file));
        let outbox_interval = check.take(parse_interval(self.outbox_interval.as_deref().unwrap_or("200ms")));
        let api = check.take(parse_api_switch(self.provider_bundles.as_deref()));
        let log = check.take(LogFormat::parse(self.log.as_deref()));
        let settings = || {
            Some(Settings {
                listen: listen?,
                database: database?,
                keys: keys?,
                expected: expected?,
                cursor_keys: cursor_keys?,
                relationships: relationships?,
                outbox_interval: outbox_interval?,
                api: api?,
                log: log?,
                limits: Limits::default(),
            })
        };
        let settings = settings();
        check.finish(settings)
    }
}

impl DatabaseFlag {
    pub(crate) fn into_database(self) -> Result<PathBuf, InvalidSettings> {
        let mut check = SettingsCheck::default();
        let database = check.take(parse_database_url(self.database_url.as_deref()));
        check.finish(database)
    }
}

fn parse_database_url(url: Option<&str>) -> Result<PathBuf, String> {
    let invalid = |reason: &str| {
        format!("COUNTERPART_DATABASE_URL (--database-url) {reason}; set it to a file, such as `sqlite://bundles.db`")
    };
    let url = url.ok_or_else(|| invalid("is required"))?;
    let path = url.strip_prefix("sqlite://").ok_or_else(|| invalid("does not begin with `sqlite://`"))?;
    if path.is_empty() || path.contains(['?', '#', '\0']) || path.starts_with(":memory:") {
        return Err(invalid("does not contain the path of a file"));
    }
    Ok(PathBuf::from(path))
}

fn require_keys(key_file: Option<KeySource>) -> Result<KeySource, String> {
    let missing = "no keys to verify tokens; set COUNTERPART_JWT_SECRET_FILE (--jwt-secret-file) or \
                   COUNTERPART_JWKS_FILE (--jwks-file)";
    key_file.ok_or_else(|| missing.to_owned())
}

fn parse_interval(value: &str) -> Result<Duration, String> {
    let invalid = |reason: &str| format!("COUNTERPART_OUTBOX_INTERVAL (--outbox-interval): `{value}` {reason}");
    let interval = humantime::parse_duration(value)
        .map_err(|error| invalid(&format!("is not a duration, such as `200ms`: {error}")))?;
    let range = Duration::from_millis(1)..=Duration::from_hours(1);
    if range.contains(&interval) { Ok(interval) } else { Err(invalid("is not between 1ms and 1h")) }
}

fn parse_api_switch(value: Option<&str>) -> Result<ApiSwitch, String> {
    match value {
        None | Some("on") => Ok(ApiSwitch::On),
        Some("off") => Ok(ApiSwitch::Off),
        Some(other) => {
            Err(format!("COUNTERPART_PROVIDER_BUNDLES (--provider-bundles): `{other}` is neither `on` nor `off`"))
        }
    }
}
