//! Settings from flags, environment variables and a file, in this order of precedence.
//!
//! Each setting has one name in three spellings: the flag `--log`, the variable `COUNTERPART_LOG`,
//! and the key `log` in the file. A system declares its flags with clap, and [`parse`] fills them
//! from all three sources. Flags that are text can then be parsed with [`SettingsCheck`], which
//! collects mistakes so that they are reported together:
//!
//! ```
//! use counterpart_process::LogFormat;
//! use counterpart_process::settings::{SettingsCheck, parse_path};
//!
//! let mut check = SettingsCheck::default();
//! let log = check.take(LogFormat::parse(Some("xml")));
//! let keys = check.take(parse_path("COUNTERPART_JWKS_FILE", Some(String::new())));
//! let errors = check.finish(log.zip(keys)).unwrap_err().to_string();
//! assert_eq!(errors.lines().count(), 2);
//! ```

mod command_line;
mod connection_flags;
mod file;
mod shutdown_flag;
mod variables;

pub use self::command_line::{parse, parse_from};
pub use self::connection_flags::{ConnectionFlags, IdleTimeoutFlag};
pub use self::file::ConfigFlag;
pub use self::shutdown_flag::ShutdownFlag;
pub use self::variables::check_variables;

use std::fmt;
use std::net::{SocketAddr, ToSocketAddrs};
use std::path::PathBuf;

/// All mistakes in the settings, one per line.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct InvalidSettings(Vec<String>);

impl fmt::Display for InvalidSettings {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0.join("\nerror: "))
    }
}

/// Collects mistakes while settings are parsed.
#[derive(Debug, Default)]
pub struct SettingsCheck(Vec<String>);

impl SettingsCheck {
    /// Returns the parsed value, or records the mistake.
    pub fn take<T>(&mut self, parsed: Result<T, String>) -> Option<T> {
        parsed.map_err(|mistake| self.0.push(mistake)).ok()
    }

    /// Returns the settings if there was no mistake.
    pub fn finish<T>(self, settings: Option<T>) -> Result<T, InvalidSettings> {
        settings.filter(|_| self.0.is_empty()).ok_or(InvalidSettings(self.0))
    }
}

/// Parses `COUNTERPART_LISTEN`. A host name can have several addresses; the server uses the first
/// that can be bound.
pub fn parse_listen(value: &str) -> Result<Vec<SocketAddr>, String> {
    let invalid = |reason: &str| {
        format!(
            "COUNTERPART_LISTEN (--listen): `{value}` is not an address and a port, such as \
             `127.0.0.1:8080`: {reason}"
        )
    };
    let addresses: Vec<_> =
        value.to_socket_addrs().map_err(|error| invalid(&error.to_string()))?.collect();
    if addresses.is_empty() { Err(invalid("the host name has no address")) } else { Ok(addresses) }
}

/// Parses the optional path of a file. An empty value is rejected: it is usually a variable that
/// was not expanded.
pub fn parse_path(variable: &str, value: Option<String>) -> Result<Option<PathBuf>, String> {
    match value {
        Some(path) if path.is_empty() => {
            Err(format!("{variable} is empty; set it to the path of a file, or unset it"))
        }
        value => Ok(value.map(PathBuf::from)),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::collections::BTreeMap;

    #[test]
    fn errors_contain_the_path_of_the_settings_file() {
        let read =
            |config: Option<PathBuf>| ConfigFlag { config }.read::<BTreeMap<String, String>>();
        assert_eq!(read(None), Ok(BTreeMap::new()));
        let error = read(Some("no/such/file.toml".into())).unwrap_err().to_string();
        assert!(error.contains("no/such/file.toml"), "{error}");
    }

    #[test]
    fn listen_addresses_need_a_port() {
        assert_eq!(parse_listen("[::1]:80").unwrap(), ["[::1]:80".parse::<SocketAddr>().unwrap()]);
        for value in ["", "localhost", "127.0.0.1:99999"] {
            assert!(
                parse_listen(value).unwrap_err().contains("not an address and a port"),
                "{value}"
            );
        }
    }
}
