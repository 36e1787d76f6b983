//! The settings of connections that operators change. The doc comments of flags are the texts of
//! `--help`.

use crate::Limits;
use std::time::Duration;

/// Connections read no larger header section.
const MOST_HEADER_BYTES: usize = 64 << 10;

/// The flags `--idle-timeout` and `--header-bytes`, for [`clap`].
#[derive(Debug, Clone, clap::Args)]
pub struct ConnectionFlags {
    #[command(flatten)]
    idle_timeout: IdleTimeoutFlag,
    /// Maximum total size of a request's headers in bytes, up to 65536. Raise this if tokens with
    /// many groups cause 431 errors [default: 16384]
    #[arg(long, env = "COUNTERPART_HEADER_BYTES", value_name = "NUMBER")]
    header_bytes: Option<String>,
}

impl ConnectionFlags {
    /// The value for [`HttpServerBuilder::idle_timeout`](crate::HttpServerBuilder::idle_timeout).
    pub fn idle_timeout(&self) -> Result<Option<Duration>, String> {
        self.idle_timeout.idle_timeout()
    }

    /// The value for [`Limits::header_bytes`].
    pub fn header_bytes(&self) -> Result<usize, String> {
        let Some(text) = &self.header_bytes else { return Ok(Limits::default().header_bytes) };
        match text.parse() {
            Ok(bytes @ 1024..=MOST_HEADER_BYTES) => Ok(bytes),
            _ => Err(format!(
                "COUNTERPART_HEADER_BYTES (--header-bytes): `{text}` is not a number from 1024 to \
                 {MOST_HEADER_BYTES}"
            )),
        }
    }
}

/// The flag `--idle-timeout`, for [`clap`].
#[derive(Debug, Clone, clap::Args)]
pub struct IdleTimeoutFlag {
    /// How long to keep an idle connection open, from `1s` to `24h`. It must exceed your load
    /// balancer's idle timeout [default: 120s]
    ///
    /// Once a request starts, its headers must still arrive within 10 seconds.
    #[arg(long, env = "COUNTERPART_IDLE_TIMEOUT", value_name = "DURATION")]
    idle_timeout: Option<String>,
}

impl IdleTimeoutFlag {
    /// The value for [`HttpServerBuilder::idle_timeout`](crate::HttpServerBuilder::idle_timeout).
    pub fn idle_timeout(&self) -> Result<Option<Duration>, String> {
        let Some(text) = &self.idle_timeout else { return Ok(None) };
        let allowed = Duration::from_secs(1)..=Duration::from_hours(24);
        match humantime::parse_duration(text) {
            Ok(timeout) if allowed.contains(&timeout) => Ok(Some(timeout)),
            _ => Err(format!(
                "COUNTERPART_IDLE_TIMEOUT (--idle-timeout): `{text}` is not a duration from `1s` \
                 to `24h`"
            )),
        }
    }
}
