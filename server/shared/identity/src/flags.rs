//! The settings about tokens, and the command `token`. The doc comments of flags are the texts of `--help`.

use crate::{ExpectedClaims, Grant, KeySource, PrincipalType, Secret, is_subject, mint};
use counterpart_process::Failure;
use counterpart_process::command::{CommandResult, print};
use counterpart_process::settings::{SettingsCheck, parse_path};
use std::marker::PhantomData;
use std::path::PathBuf;
use std::time::{Duration, SystemTime};

/// The system that tokens are for.
pub trait Audience {
    /// The default of `--jwt-audience`.
    const NAME: &'static str;
}

/// For commands that sign or verify tokens.
#[derive(Debug, Clone, clap::Args)]
pub struct TokenFlags<A: Audience> {
    /// File with the secret that signs tokens (HS256), at least 32 bytes long; a newline at the end does not count.
    /// Reloaded when it changes
    #[arg(long, env = "COUNTERPART_JWT_SECRET_FILE", value_name = "FILE")]
    jwt_secret_file: Option<String>,
    /// Issuer that tokens must have (claim `iss`)
    #[arg(long, env = "COUNTERPART_JWT_ISSUER", value_name = "TEXT", default_value = "counterpart")]
    jwt_issuer: String,
    /// Audience that tokens must have (claim `aud`)
    #[arg(long, env = "COUNTERPART_JWT_AUDIENCE", value_name = "TEXT", default_value = A::NAME)]
    jwt_audience: String,
    #[arg(skip)]
    system: PhantomData<A>,
}

#[derive(Debug, clap::Args)]
pub struct GrantFlags {
    /// Id of the holder of the token, such as `alice`
    #[arg(long, value_name = "ID", value_parser = parse_subject)]
    subject: String,
    /// Lifetime of the token, such as `1h` or `30m`
    #[arg(long, value_name = "DURATION", default_value = "1h", value_parser = humantime::parse_duration)]
    ttl: Duration,
}

impl<A: Audience> TokenFlags<A> {
    pub fn expected_claims(&self) -> Result<ExpectedClaims, String> {
        let require = |variable: &str, text: &str| {
            if text.is_empty() { Err(format!("{variable} is empty")) } else { Ok(text.to_owned()) }
        };
        Ok(ExpectedClaims {
            issuer: require("COUNTERPART_JWT_ISSUER", &self.jwt_issuer)?,
            audience: require("COUNTERPART_JWT_AUDIENCE", &self.jwt_audience)?,
        })
    }

    /// Chooses between the secret and the value of `--jwks-file`. Returns `None` if neither is set.
    pub fn key_file(&self, jwks_file: Option<String>) -> Result<Option<KeySource>, String> {
        match (self.secret_file()?, parse_path("COUNTERPART_JWKS_FILE", jwks_file)?) {
            (Some(_), Some(_)) => {
                Err("COUNTERPART_JWT_SECRET_FILE and COUNTERPART_JWKS_FILE are both set; unset one of them".to_owned())
            }
            (secret, jwks) => Ok(secret.map(KeySource::Secret).or(jwks.map(KeySource::Jwks))),
        }
    }

    /// Prints a token that a server with the same settings accepts.
    pub fn print_token(&self, grant: &GrantFlags, principal_type: PrincipalType) -> CommandResult {
        let mut check = SettingsCheck::default();
        let missing = || "COUNTERPART_JWT_SECRET_FILE (--jwt-secret-file) is required to sign tokens".to_owned();
        let file = check.take(self.secret_file().and_then(|path| path.ok_or_else(missing)));
        let expected = check.take(self.expected_claims());
        let (file, expected) = check.finish(file.zip(expected))?;

        let bytes = std::fs::read(&file).map_err(|error| Failure::in_file(&file, &error))?;
        let secret = Secret::parse(&bytes).map_err(|error| Failure::in_file(&file, &error))?;
        let grant = Grant { subject: &grant.subject, principal_type, from: SystemTime::now(), ttl: grant.ttl };
        print(&format!("{}\n", mint(&secret, &expected, &grant)))
    }

    fn secret_file(&self) -> Result<Option<PathBuf>, String> {
        parse_path("COUNTERPART_JWT_SECRET_FILE", self.jwt_secret_file.clone())
    }
}

fn parse_subject(text: &str) -> Result<String, String> {
    let allowed = "use 1 to 1024 characters of A-Z a-z 0-9 / _ | = + -";
    if is_subject(text) { Ok(text.to_owned()) } else { Err(allowed.to_owned()) }
}
