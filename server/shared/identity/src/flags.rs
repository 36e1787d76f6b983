//! The settings about tokens, and the command `token`. The doc comments of flags are the texts of
//! `--help`.

use crate::{
    ExpectedClaims, Grant, KeySource, PrincipalType, PrincipalTypeClaim, RequiredClaim, Secret,
    TokenRules, TokenType, encode_subject, mint,
};
#[cfg(feature = "discovery")]
use counterpart_oidc::verification::discovery::is_trustworthy;
use counterpart_process::Failure;
use counterpart_process::command::{CommandResult, print};
use counterpart_process::settings::{SettingsCheck, parse_path};
use std::collections::BTreeMap;
use std::marker::PhantomData;
use std::path::PathBuf;
use std::time::{Duration, SystemTime};

/// The variables of these flags that restrict which tokens are accepted, for
/// [`check_variables`](counterpart_process::settings::check_variables).
pub const ACCESS_VARIABLES: &[&str] = &[
    "COUNTERPART_JWT_AUDIENCE",
    "COUNTERPART_JWT_ISSUER",
    "COUNTERPART_JWT_TYPE",
    "COUNTERPART_PRINCIPAL_TYPE_CLAIM",
    "COUNTERPART_REQUIRED_CLAIM",
];

/// The system that tokens are for.
pub trait Audience {
    /// The default of `--jwt-audience`.
    const NAME: &'static str;
}

/// For commands that sign or verify tokens.
#[derive(Debug, Clone, clap::Args)]
pub struct TokenFlags<A: Audience> {
    /// File containing the token signing secret (HS256), which must be at least 32 bytes long,
    /// excluding a trailing newline. Reloaded when it changes
    #[arg(long, env = "COUNTERPART_JWT_SECRET_FILE", value_name = "FILE")]
    jwt_secret_file: Option<String>,
    /// Required token issuer (the `iss` claim)
    #[arg(
        long,
        env = "COUNTERPART_JWT_ISSUER",
        value_name = "TEXT",
        default_value = "counterpart"
    )]
    jwt_issuer: String,
    /// Required token audience (the `aud` claim)
    #[arg(long, env = "COUNTERPART_JWT_AUDIENCE", value_name = "TEXT", default_value = A::NAME)]
    jwt_audience: String,
    #[arg(skip)]
    system: PhantomData<A>,
}

/// For servers that verify tokens.
#[derive(Debug, Clone, clap::Args)]
pub struct RuleFlags {
    /// Claim that says whether a token belongs to a `user` or a `service_identity`. Tokens without
    /// it are treated as user tokens [default: principal_type]
    #[arg(long, env = "COUNTERPART_PRINCIPAL_TYPE_CLAIM", value_name = "NAME")]
    principal_type_claim: Option<String>,
    /// Comma-separated alternative spellings of the issuer to accept in tokens
    #[arg(long, env = "COUNTERPART_JWT_ISSUER_ALIASES", value_name = "TEXTS")]
    jwt_issuer_aliases: Option<String>,
    /// Required token type (the `typ` header). Use `at+jwt` to reject ID tokens [default: any]
    #[arg(long, env = "COUNTERPART_JWT_TYPE", value_name = "any|at+jwt")]
    jwt_type: Option<String>,
    /// Require a claim to have an exact value, such as `hd=example.com`. For several claims, repeat
    /// the flag, or put one per line in the environment variable
    ///
    /// A token is rejected with 401 unless the claim is a string with exactly this value. As in
    /// Kubernetes, a list containing the value doesn't match, and neither does the boolean `true`.
    /// Tokens from the `token` command don't include these claims, so they're rejected too.
    ///
    /// A token must have all required claims. Commas aren't separators, so
    /// `hd=example.com,team=web` is a single claim with a long value that no token would match.
    ///
    /// `required_claim` in a settings file and `issuer.requiredClaims` in the Helm charts both take
    /// a list. Set all claims in one place, because they aren't merged: the flag overrides the
    /// environment variable, which overrides the file.
    #[arg(long, env = "COUNTERPART_REQUIRED_CLAIM", value_name = "NAME=VALUE")]
    required_claim: Vec<String>,
}

impl RuleFlags {
    /// Sets what these flags decide, and keeps the other rules.
    pub fn apply(self, mut rules: TokenRules) -> Result<TokenRules, String> {
        rules.token_type = match self.jwt_type.as_deref() {
            None | Some("any") => TokenType::Any,
            Some("at+jwt") => TokenType::AccessToken,
            Some(_) => {
                return Err(
                    "COUNTERPART_JWT_TYPE (--jwt-type) is neither `any` nor `at+jwt`".to_owned()
                );
            }
        };
        let aliases = self.jwt_issuer_aliases.unwrap_or_default();
        let aliases = aliases.split(',').map(str::trim).filter(|alias| !alias.is_empty());
        rules.issuer_aliases = aliases.map(str::to_owned).collect();
        rules.principal_type = PrincipalTypeClaim::optional(self.principal_type_claim);
        rules.required_claims.extend(parse_required_claims(&self.required_claim)?);
        Ok(rules)
    }
}

/// Commas separate nothing, since values such as `OU=Staff,DC=example` contain them.
fn parse_required_claims(texts: &[String]) -> Result<Vec<RequiredClaim>, String> {
    const SETTING: &str = "COUNTERPART_REQUIRED_CLAIM (--required-claim)";
    let mut values = BTreeMap::new();

    // An empty text is a mistake too: a variable that was not expanded must not let everyone in.
    #[expect(clippy::str_split_at_newline, reason = "`lines` would skip an empty text")]
    for line in texts.iter().flat_map(|text| text.trim().split('\n')) {
        let (name, value) = line.split_once('=').unwrap_or_default();
        let name = name.trim();
        let value = value.trim();
        if name.is_empty() || value.is_empty() {
            return Err(format!(
                "{SETTING}: `{}` is not a name and a value, such as `hd=example.com`",
                line.escape_debug()
            ));
        }
        if values.insert(name, value).is_some_and(|earlier| earlier != value) {
            return Err(format!(
                "{SETTING}: `{}` has two values, but a token must match all required claims; \
                 remove one",
                name.escape_debug()
            ));
        }
    }

    // The settings are read once in a process.
    let claim = |(name, value): (&str, &str)| RequiredClaim::new(name.to_owned().leak(), value);
    Ok(values.into_iter().map(claim).collect())
}

#[derive(Debug, clap::Args)]
pub struct GrantFlags {
    /// Token holder's ID, such as `alice`
    #[arg(long, value_name = "ID", value_parser = parse_subject)]
    subject: String,
    /// Token lifetime, such as `1h` or `30m`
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
            (Some(_), Some(_)) => Err("COUNTERPART_JWT_SECRET_FILE and COUNTERPART_JWKS_FILE are \
                                       both set; unset one of them"
                .to_owned()),
            (secret, jwks) => Ok(secret.map(KeySource::Secret).or(jwks.map(KeySource::Jwks))),
        }
    }

    /// Like [`key_file`](Self::key_file), but an issuer that is a URL publishes its keys, so
    /// nothing else needs to be set.
    #[cfg(feature = "discovery")]
    pub fn key_source(&self, jwks_file: Option<String>) -> Result<KeySource, String> {
        let missing = "no keys to verify tokens; set COUNTERPART_JWT_ISSUER (--jwt-issuer) to the https:// \
             URL of an OpenID Connect issuer, COUNTERPART_JWKS_FILE (--jwks-file) or \
             COUNTERPART_JWT_SECRET_FILE (--jwt-secret-file)";
        let issuer = Some(&self.jwt_issuer).filter(|url| is_trustworthy(url));
        self.key_file(jwks_file)?
            .or(issuer.cloned().map(KeySource::Issuer))
            .ok_or_else(|| missing.to_owned())
    }

    /// Prints a token that a server with the same settings accepts.
    pub fn print_token(&self, grant: &GrantFlags, principal_type: PrincipalType) -> CommandResult {
        let mut check = SettingsCheck::default();
        let missing = || {
            "COUNTERPART_JWT_SECRET_FILE (--jwt-secret-file) is required to sign tokens".to_owned()
        };
        let file = check.take(self.secret_file().and_then(|path| path.ok_or_else(missing)));
        let expected = check.take(self.expected_claims());
        let (file, expected) = check.finish(file.zip(expected))?;

        let bytes = std::fs::read(&file).map_err(|error| Failure::in_file(&file, &error))?;
        let secret = Secret::parse(&bytes).map_err(|error| Failure::in_file(&file, &error))?;
        let grant = Grant {
            subject: &grant.subject,
            principal_type,
            from: SystemTime::now(),
            ttl: grant.ttl,
        };
        print(&format!("{}\n", mint(&secret, &expected, &grant)))
    }

    fn secret_file(&self) -> Result<Option<PathBuf>, String> {
        parse_path("COUNTERPART_JWT_SECRET_FILE", self.jwt_secret_file.clone())
    }
}

fn parse_subject(text: &str) -> Result<String, String> {
    let allowed = "use 1 to 1024 visible ASCII characters, of which those outside A-Z a-z 0-9 / _ \
                   | = + - count as three";
    let is_valid =
        text.bytes().all(|byte| byte.is_ascii_graphic()) && encode_subject(text).is_some();
    if is_valid { Ok(text.to_owned()) } else { Err(allowed.to_owned()) }
}
