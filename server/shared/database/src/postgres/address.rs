//! URLs of PostgreSQL servers.
//!
//! sqlx ignores the parameters and variables that it does not know. A connection that the operator
//! believes to be encrypted or verified would then be neither, so each setting is either honoured
//! or refused here.

use std::fmt;
use std::path::Path;
use std::str::FromStr;
use std::time::Duration;

use sqlx::ConnectOptions;
use sqlx::postgres::{PgConnectOptions, PgConnection, PgSslMode};
use url::Url;

use super::hosts::{Hosts, Target, split_url};
use super::{differences, explain};
use crate::OpenError;

const DEFAULT_TIMEOUT: Duration = Duration::from_secs(10);

const HOST_LIST: &str = "several hosts must be listed as in \
                         `postgres://USER@HOST1:PORT1,HOST2:PORT2/DATABASE`, without the \
                         parameters `host` and `hostaddr`";

/// The parameters that sqlx honours.
const PARAMETERS: &[&str] = &[
    "application_name",
    "dbname",
    "host",
    "hostaddr",
    "options",
    "password",
    "port",
    "ssl-ca",
    "ssl-cert",
    "ssl-key",
    "ssl-mode",
    "ssl-root-cert",
    "sslcert",
    "sslkey",
    "sslmode",
    "sslrootcert",
    "statement-cache-capacity",
    "user",
];

/// Variables with which libpq protects a connection, and which sqlx does not read, with the values
/// that ask for nothing.
const UNSUPPORTED_VARIABLES: &[(&str, &[&str])] = &[
    ("PGCHANNELBINDING", &["disable", "prefer"]),
    ("PGGSSENCMODE", &["disable", "prefer"]),
    ("PGREQUIREAUTH", &[]),
    ("PGREQUIRESSL", &["0"]),
    ("PGSSLCRL", &[]),
    ("PGSSLCRLDIR", &[]),
];

/// A server with the credentials for it, from a URL such as
/// `postgres://shop@db.example.com/shop?sslmode=verify-full`.
///
/// The variables `PGPASSWORD`, `PGSSLMODE` and others fill what the URL omits. It is printed
/// without its password. With several hosts, as in `db1,db2:6432`, a connection goes to one that
/// fits `target_session_attrs`.
#[derive(Clone)]
pub struct Address {
    hosts: Hosts,
    timeout: Duration,
    warnings: Vec<String>,
}

/// Why a URL was refused. It never contains the password.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("invalid PostgreSQL URL: {0}")]
pub struct AddressError(String);

impl Address {
    /// Whether a text is meant as the URL of a PostgreSQL server, be it valid or not.
    pub fn is_url(text: &str) -> bool {
        let scheme = text.trim_start().split_once(':').map_or("", |(scheme, _)| scheme);
        ["postgres", "postgresql"].iter().any(|known| scheme.eq_ignore_ascii_case(known))
    }

    /// Selects this database unless the URL names one. PostgreSQL's default is the name of the
    /// user.
    #[must_use]
    pub fn or_database(self, name: &str) -> Self {
        if self.options().get_database().is_some() {
            self
        } else {
            self.with_options(|options| options.database(name))
        }
    }

    /// Of several hosts, uses only one that accepts writes, unless `target_session_attrs` selects
    /// another kind than `any`.
    ///
    /// A server needs this. Otherwise it moves to a standby while the primary restarts, and stays
    /// there.
    #[must_use]
    pub fn for_writing(self) -> Self {
        Self { hosts: self.hosts.for_writing(), ..self }
    }

    /// Changes the options of all hosts.
    #[must_use]
    pub fn with_options(self, adjust: impl Fn(PgConnectOptions) -> PgConnectOptions) -> Self {
        Self { hosts: self.hosts.map(adjust), ..self }
    }

    /// The options for a pool, or for a connection as another user. Statements are not logged.
    ///
    /// Of several hosts, they name the one that this address or a clone has connected to last, or
    /// else the first.
    pub fn options(&self) -> &PgConnectOptions {
        self.hosts.current()
    }

    /// How long to wait for a connection to one host: `connect_timeout` of the URL, or 10 seconds.
    pub fn timeout(&self) -> Duration {
        self.timeout
    }

    /// Where `psql` would check more, or reach another server. Show them to the operator.
    pub fn warnings(&self) -> &[String] {
        &self.warnings
    }

    /// Opens a connection.
    pub async fn connect(&self) -> Result<PgConnection, OpenError> {
        // A difference to `psql` may be the cause.
        let failed =
            |error| self.failed([&[explain(&error)][..], self.warnings()].concat().join("; "));
        self.connect_sqlx().await.map_err(failed)
    }

    /// Like [`connect`](Self::connect), for a caller that interprets the error. That of several
    /// hosts is an I/O error with the reason for each.
    pub async fn connect_sqlx(&self) -> Result<PgConnection, sqlx::Error> {
        self.hosts.connect(self.timeout).await
    }

    pub(super) fn failed(&self, reason: String) -> OpenError {
        OpenError::Server { address: self.to_string(), reason }
    }

    fn parse(text: &str, variable: &dyn Fn(&str) -> Option<String>) -> Result<Self, AddressError> {
        let urls = split_url(text.trim());
        let [first, others @ ..] = urls.as_slice() else {
            return Err(AddressError::new(HOST_LIST));
        };
        let mut address = Self::parse_host(first, variable)?;
        for url in others {
            let Self { hosts, warnings, timeout: _ } = Self::parse_host(url, variable)?;
            address.hosts.append(hosts);
            address.warnings.extend(warnings);
        }
        address.warnings.dedup();
        // A parameter would replace all hosts. An empty host becomes such a parameter.
        let is_replaced =
            |url: Url| url.query_pairs().any(|(name, _)| name == "host" || name == "hostaddr");
        let is_unclear = |url: &String| parse_url(url, variable).is_ok_and(is_replaced);
        if !others.is_empty() && urls.iter().any(is_unclear) {
            Err(AddressError::new(HOST_LIST))
        } else {
            Ok(address)
        }
    }

    fn parse_host(
        text: &str,
        variable: &dyn Fn(&str) -> Option<String>,
    ) -> Result<Self, AddressError> {
        let mut url = parse_url(text, variable)?;
        let mut parameters = Parameters::read(&url)?;
        check_variables(variable)?;
        let name = parameters
            .last("host")
            .or_else(|| url.host_str().map(str::to_owned))
            .or_else(|| variable("PGHOST"));
        let numeric = parameters.last("hostaddr").or_else(|| variable("PGHOSTADDR"));
        url.query_pairs_mut().clear().extend_pairs(&parameters.passed_on);
        let options = PgConnectOptions::from_url(&url);
        // The error could quote a part of a password that contains `&`.
        let options = options.map_err(|_| {
            AddressError::new("`sslmode`, `port` or `hostaddr` has an invalid value")
        })?;
        parameters.has_authority |= variable("PGSSLROOTCERT").is_some();
        let mode = parameters.ssl_mode(options.get_ssl_mode())?;
        // PgBouncer refuses `extra_float_digits`.
        let options = options.ssl_mode(mode).extra_float_digits(None).disable_statement_logging();
        // Without a name, sqlx would verify and print its default host.
        let options = match (name, numeric) {
            (None, Some(numeric)) => options.host(&numeric),
            _ => options,
        };
        let hosts = Hosts::new(options, parameters.target);
        let address = Self { hosts, timeout: parameters.timeout, warnings: Vec::new() };
        let names_authority = parameters.has_authority || parameters.uses_public_authorities;
        let authority = variable("HOME")
            .filter(|_| !names_authority)
            .and_then(|home| differences::default_authority(&home));
        Ok(match authority {
            Some(authority) => address.with_default_authority(&authority),
            None => address,
        })
    }

    fn with_default_authority(mut self, authority: &Path) -> Self {
        let warning = differences::unused_authority(self.options(), authority);
        self.warnings.extend(warning);
        // Only the modes that verify read it.
        self.with_options(|options| options.ssl_root_cert(authority))
    }
}

impl FromStr for Address {
    type Err = AddressError;

    fn from_str(text: &str) -> Result<Self, AddressError> {
        Self::parse(text, &|name| std::env::var(name).ok().filter(|value| !value.is_empty()))
    }
}

fn parse_url(text: &str, variable: &dyn Fn(&str) -> Option<String>) -> Result<Url, AddressError> {
    const EXPECTED: &str = "expected `postgres://USER:PASSWORD@HOST:PORT/DATABASE`; characters \
                            such as `/`, `?`, `#` and `@` in a password must be percent-encoded";
    // An unencoded character ends the password early, and its rest would be printed as a host or
    // database.
    let is_whole =
        |url: &Url| url.has_authority() && url.fragment().is_none() && !url.path().contains('@');
    let url = Url::parse(text.trim()).ok().or_else(|| parse_without_host(text.trim(), variable));
    url.filter(|url| Address::is_url(text) && is_whole(url))
        .ok_or_else(|| AddressError::new(EXPECTED))
}

/// Reads a URL such as `postgres://team@/state?host=/run/postgresql`. Only libpq allows a user or a
/// port without a host.
fn parse_without_host(text: &str, variable: &dyn Fn(&str) -> Option<String>) -> Option<Url> {
    let (scheme, rest) = text.split_once("://")?;
    let (authority, tail) = rest.split_at(rest.find(['/', '?']).unwrap_or(rest.len()));
    let (credentials, port) = authority.split_at(authority.rfind('@').map_or(0, |at| at + 1));
    if !port.is_empty() && !port.starts_with(':') {
        return None;
    }
    // A parameter replaces this host. For a socket it stays, as the name under which `.pgpass` has
    // the password.
    let mut url = Url::parse(&format!("{scheme}://{credentials}localhost{port}{tail}")).ok()?;
    let parameter =
        |key: &str| Some(url.query_pairs().find(|(name, _)| name == key)?.1.into_owned());
    if parameter("host").is_none() {
        let host = parameter("hostaddr")
            .or_else(|| variable("PGHOSTADDR"))
            .unwrap_or_else(|| PgConnectOptions::new_without_pgpass().get_host().to_owned());
        url.query_pairs_mut().append_pair("host", &host);
    }
    Some(url)
}

fn check_variables(variable: &dyn Fn(&str) -> Option<String>) -> Result<(), AddressError> {
    if variable("PGSSLMODE").is_some_and(|mode| mode.parse::<PgSslMode>().is_err()) {
        return Err(AddressError::new("the variable PGSSLMODE has an invalid value"));
    }
    for (name, harmless) in UNSUPPORTED_VARIABLES {
        if variable(name).is_some_and(|value| !harmless.contains(&value.as_str())) {
            return Err(AddressError(format!(
                "the variable {name} is not supported; use `sslmode=verify-full`"
            )));
        }
    }
    Ok(())
}

/// The query of a URL.
struct Parameters {
    passed_on: Vec<(String, String)>,
    timeout: Duration,
    target: Target,
    /// `ssl=true`, as JDBC and Node.js write it.
    requires_tls: bool,
    has_authority: bool,
    /// `sslrootcert=system`.
    uses_public_authorities: bool,
}

impl Parameters {
    fn read(url: &Url) -> Result<Self, AddressError> {
        let mut read = Self {
            passed_on: Vec::new(),
            timeout: DEFAULT_TIMEOUT,
            target: Target::Any,
            requires_tls: false,
            has_authority: false,
            uses_public_authorities: false,
        };
        for (name, value) in url.query_pairs() {
            match (&*name, &*value) {
                ("ssl", "true" | "1") => read.requires_tls = true,
                ("ssl", "false" | "0")
                | ("channel_binding" | "gssencmode", "disable" | "prefer") => {}
                ("sslrootcert", "system") => read.uses_public_authorities = true,
                ("connect_timeout", seconds) => read.timeout = parse_timeout(seconds)?,
                ("target_session_attrs", value) => {
                    read.target = Target::parse(value).ok_or_else(|| unsupported(&name))?;
                }
                ("host" | "hostaddr" | "port", list)
                    if list.contains(',') && !list.starts_with('/') =>
                {
                    return Err(AddressError::new(HOST_LIST));
                }
                (name, value) if PARAMETERS.contains(&name) || name.starts_with("options[") => {
                    read.has_authority |=
                        ["sslrootcert", "ssl-root-cert", "ssl-ca"].contains(&name);
                    read.passed_on.push((name.to_owned(), value.to_owned()));
                }
                (name, _) => return Err(unsupported(name)),
            }
        }
        Ok(read)
    }

    fn last(&self, name: &str) -> Option<String> {
        self.passed_on.iter().rfind(|(known, _)| known == name).map(|(_, value)| value.clone())
    }

    /// The mode that libpq would use with these parameters, except that the name of the host is
    /// always verified with the certificate. sqlx trusts the public authorities next to a private
    /// one, so anybody could pass `verify-ca`.
    fn ssl_mode(&self, stated: PgSslMode) -> Result<PgSslMode, AddressError> {
        Ok(match stated {
            PgSslMode::Disable if self.requires_tls || self.uses_public_authorities => {
                return Err(AddressError::new(
                    "`sslmode=disable` contradicts another parameter that asks for TLS",
                ));
            }
            _ if self.uses_public_authorities => PgSslMode::VerifyFull,
            PgSslMode::Allow | PgSslMode::Prefer if self.requires_tls && self.has_authority => {
                PgSslMode::VerifyFull
            }
            PgSslMode::Allow | PgSslMode::Prefer if self.requires_tls => PgSslMode::Require,
            // With `allow`, sqlx would never try TLS.
            PgSslMode::Allow => PgSslMode::Prefer,
            PgSslMode::Require if self.has_authority => PgSslMode::VerifyFull,
            PgSslMode::VerifyCa => PgSslMode::VerifyFull,
            mode => mode,
        })
    }
}

fn parse_timeout(seconds: &str) -> Result<Duration, AddressError> {
    let seconds = seconds.parse().ok().filter(|seconds| (1..=3600).contains(seconds));
    seconds
        .map(Duration::from_secs)
        .ok_or_else(|| AddressError::new("`connect_timeout` must be 1 to 3600 seconds"))
}

fn unsupported(name: &str) -> AddressError {
    // Anything else may be a part of a password.
    let is_name = name.len() <= 40
        && name.bytes().all(|byte| byte.is_ascii_lowercase() || b"_-".contains(&byte));
    let subject =
        if is_name { format!("the parameter `{name}`") } else { "a parameter".to_owned() };
    let is_about = |topics: &[&str]| topics.iter().any(|topic| name.starts_with(topic));
    let limit = if name == "target_session_attrs" {
        " with this value; use `any`, `read-write`, `read-only`, `primary` or `standby`"
    } else if is_about(&["keepalives", "tcp_"]) {
        "; client-side TCP options can't be set, but you can set the server's with \
         `options=-c%20tcp_keepalives_idle%3D60`"
    } else if is_about(&["ssl", "gss", "channel_binding", "require"]) {
        " with this value; TLS is set with `sslmode`, `sslrootcert`, `sslcert` and `sslkey`"
    } else {
        "; apart from TLS settings, the supported parameters are `application_name`, \
         `connect_timeout`, `dbname`, `host`, `hostaddr`, `options`, `password`, `port`, \
         `target_session_attrs` and `user`"
    };
    AddressError(format!("{subject} is not supported{limit}"))
}

impl fmt::Display for Address {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let user = self.options().get_username();
        let database = self.options().get_database().unwrap_or_default();
        write!(f, "postgres://{user}@{}/{database}", self.hosts.names())
    }
}

impl fmt::Debug for Address {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, f)
    }
}

impl AddressError {
    fn new(reason: &str) -> Self {
        Self(reason.to_owned())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn mode(query: &str, variables: &[(&str, &str)]) -> String {
        let variable = |name: &str| {
            variables.iter().find(|(known, _)| *known == name).map(|(_, v)| (*v).to_owned())
        };
        match Address::parse(&format!("postgres://shop@db/shop?{query}"), &variable) {
            Ok(address) => format!("{:?}", address.options().get_ssl_mode()),
            Err(error) => error.0,
        }
    }

    #[test]
    fn settings_for_tls_are_honoured_or_refused() {
        for (query, expected) in [
            ("ssl=true", "Require"),
            ("ssl=true&sslmode=verify-full", "VerifyFull"),
            ("sslmode=require&sslrootcert=ca.pem", "VerifyFull"),
            ("sslmode=verify-ca", "VerifyFull"),
            ("sslrootcert=system", "VerifyFull"),
            ("sslmode=allow", "Prefer"),
            ("ssl=true&sslmode=disable", "`sslmode=disable` contradicts"),
            ("channel_binding=require", "the parameter `channel_binding` is not supported"),
            ("sslmod=require", "the parameter `sslmod` is not supported"),
            ("sslmode=required", "`sslmode`, `port` or `hostaddr` has an invalid value"),
        ] {
            assert!(mode(query, &[]).starts_with(expected), "{query}: {}", mode(query, &[]));
        }
        assert!(mode("", &[("PGSSLMODE", "verify_full")]).contains("PGSSLMODE"));
        assert!(mode("", &[("PGCHANNELBINDING", "require")]).contains("PGCHANNELBINDING"));
    }

    #[test]
    fn a_url_without_a_host_uses_the_numeric_address_from_the_environment() {
        let variable = |name: &str| (name == "PGHOSTADDR").then(|| "192.0.2.7".to_owned());
        let address = Address::parse("postgres://shop@/shop", &variable).unwrap();
        assert_eq!(address.options().get_host(), "192.0.2.7");
    }

    #[test]
    fn a_refusal_names_the_limit() {
        for (query, expected) in [
            ("keepalives_idle=30", "TCP options can't be set"),
            ("target_session_attrs=prefer-standby", "use `any`, `read-write`"),
            ("load_balance_hosts=random", "the supported parameters are `application_name`"),
            ("host=a,b", "several hosts must be listed"),
        ] {
            assert!(mode(query, &[]).contains(expected), "{query}: {}", mode(query, &[]));
        }
    }

    #[test]
    fn several_hosts_share_the_rest_of_the_url() {
        let parse = |url| Address::parse(url, &|_| None).map(|address| address.to_string());
        let listed =
            parse("postgres://shop:a,b@db:1,[::1]:2,%2Frun/shop?target_session_attrs=read-write");
        assert_eq!(listed.unwrap(), "postgres://shop@db:1,[::1]:2,%2Frun/shop");
        for url in ["postgres://shop@a,/shop", "postgres://shop@a,b/shop?host=c"] {
            assert_eq!(parse(url), Err(AddressError::new(HOST_LIST)), "{url}");
        }
        assert!(!parse("postgres://shop:12,Hunter2/x@db/shop").unwrap_err().0.contains("Hunter2"));
    }

    #[test]
    fn a_user_or_a_port_needs_no_host() {
        for (url, expected) in [
            ("postgres://team@/state?host=/run/pg", "postgres://team@%2Frun%2Fpg/state"),
            ("postgres://team:p%40ss@:6432/state?host=db", "postgres://team@db:6432/state"),
            (
                "postgres://:6432/state?user=team&hostaddr=127.0.0.1",
                "postgres://team@127.0.0.1:6432/state",
            ),
        ] {
            assert_eq!(Address::parse(url, &|_| None).unwrap().to_string(), expected);
        }
    }

    #[test]
    fn hostaddr_only_names_the_host_if_nothing_else_does() {
        for (url, host) in [
            ("postgres://shop@db/shop?hostaddr=127.0.0.1", "db"),
            ("postgres:///shop?hostaddr=127.0.0.1&host=db", "db"),
            ("postgres:///shop?hostaddr=127.0.0.1", "127.0.0.1"),
        ] {
            assert_eq!(Address::parse(url, &|_| None).unwrap().options().get_host(), host, "{url}");
        }
    }

    #[test]
    fn no_part_of_a_password_is_printed() {
        for password in [
            "Hunter2",
            "12/Hunter2",
            "12#Hunter2",
            "12?Hunter2",
            "a@Hunter2",
            "x/Hunter2",
            "a@/Hunter2",
            "a@?Hunter2",
        ] {
            let printed =
                match Address::parse(&format!("postgres://shop:{password}@db/shop"), &|_| None) {
                    Ok(address) => format!("{address} {address:?}"),
                    Err(error) => error.to_string(),
                };
            assert!(!printed.contains("Hunter2"), "{printed}");
        }
    }
}
