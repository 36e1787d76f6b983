//! Users, with tokens that the real authenticator accepts.

use std::path::Path;
use std::time::{Duration, SystemTime};

use counterpart_identity::{
    ExpectedClaims, Grant, KeySource, PrincipalType, Secret, TokenRules, TokenVerifier, mint,
};
use counterpart_provider_bundles::BearerAuthenticator;

/// The issuer of accepted tokens.
pub const EXPECTED_ISSUER: &str = "https://issuer.example.org";

/// The audience of accepted tokens.
pub const EXPECTED_AUDIENCE: &str = "provider-bundles";

const SECRET: &[u8] = b"a secret that only tests know, 32 bytes and more\n";

/// Creates tokens and the authenticator that accepts them.
#[derive(Debug, Clone)]
pub struct People {
    authenticator: BearerAuthenticator,
    expected: ExpectedClaims,
}

impl People {
    /// Writes the secret to a file in this folder.
    ///
    /// # Panics
    ///
    /// If the file cannot be written.
    #[must_use]
    pub fn in_folder(folder: &Path) -> Self {
        let file = folder.join("secret");
        std::fs::write(&file, SECRET).expect("a file can be written");
        let expected = ExpectedClaims {
            issuer: EXPECTED_ISSUER.to_owned(),
            audience: EXPECTED_AUDIENCE.to_owned(),
        };
        let verifier = TokenVerifier::open_with(
            KeySource::Secret(file),
            expected.clone(),
            TokenRules::default(),
        )
        .expect("a secret");
        Self { authenticator: BearerAuthenticator(verifier), expected }
    }

    #[must_use]
    pub fn authenticator(&self) -> BearerAuthenticator {
        self.authenticator.clone()
    }

    /// The token of a user, or of a service if the name is `bot`.
    #[must_use]
    pub fn token(&self, name: &str) -> String {
        let principal_type =
            if name == "bot" { PrincipalType::ServiceIdentity } else { PrincipalType::User };
        self.token_of(name, principal_type)
    }

    /// The token of a user or service.
    ///
    /// # Panics
    ///
    /// Never: the secret is long enough.
    #[must_use]
    pub fn token_of(&self, name: &str, principal_type: PrincipalType) -> String {
        let from = SystemTime::now();
        let ttl = Duration::from_hours(1);
        let secret = Secret::parse(SECRET).expect("a secret");
        mint(&secret, &self.expected, &Grant { subject: name, principal_type, from, ttl })
    }
}
