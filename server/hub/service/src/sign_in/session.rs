//! Verifies the tokens that the issuer has sent, and selects the bearer token of the session.

use super::Rejection;
use crate::tenants::UserNameRule;
use counterpart_identity::{TokenError, TokenVerifier, VerifiedToken};
use hub::types::Session;
use oauth2::basic::BasicTokenType;
use oauth2::{AccessToken, RefreshToken, Scope, TokenResponse};
use serde::{Deserialize, Serialize};
use serde_json::Value;
use std::fmt;
use std::time::{Duration, SystemTime, UNIX_EPOCH};

/// Claims with a name to show, best first.
const NAMES: [&str; 3] = ["name", "preferred_username", "email"];

/// A token endpoint's response, whose tokens have not been verified yet.
///
/// The other fields are ignored, so that an issuer's quirks there can't prevent signing in. For
/// example, some send `expires_in` as a string.
#[derive(Serialize, Deserialize)]
pub(super) struct Tokens {
    #[serde(rename = "id_token")]
    id: Option<String>,
    #[serde(rename = "access_token")]
    access: AccessToken,
    #[serde(rename = "refresh_token")]
    refresh: Option<RefreshToken>,
}

impl TokenResponse for Tokens {
    type TokenType = BasicTokenType;

    fn access_token(&self) -> &AccessToken {
        &self.access
    }

    fn token_type(&self) -> &BasicTokenType {
        &BasicTokenType::Bearer
    }

    fn expires_in(&self) -> Option<Duration> {
        None
    }

    fn refresh_token(&self) -> Option<&RefreshToken> {
        self.refresh.as_ref()
    }

    fn scopes(&self) -> Option<&Vec<Scope>> {
        None
    }
}

impl fmt::Debug for Tokens {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Tokens([redacted])")
    }
}

pub(super) struct SessionCheck {
    verifier: TokenVerifier,
    client_id: String,
    names: UserNameRule,
}

impl SessionCheck {
    pub(super) fn new(verifier: TokenVerifier, client_id: String, names: UserNameRule) -> Self {
        Self { verifier, client_id, names }
    }

    /// For the tokens of a code, which must include an ID token with the nonce of the attempt.
    pub(super) async fn first_session(
        &self,
        tokens: Tokens,
        nonce: &str,
    ) -> Result<Session, Rejection> {
        let identity = self.identity(&tokens).await?;
        let identity =
            identity.ok_or_else(|| Rejection("the issuer has sent no ID token".to_owned()))?;
        if text_claim(&identity, "nonce") != Some(nonce) {
            return Err(Rejection("the ID token belongs to another attempt to sign in".to_owned()));
        }
        self.session(tokens, Some(&identity))
    }

    /// For the tokens of a refresh token, which stays valid unless the issuer sends another one.
    pub(super) async fn next_session(
        &self,
        mut tokens: Tokens,
        refresh_token: String,
    ) -> Result<Session, Rejection> {
        let identity = self.identity(&tokens).await?;
        tokens.refresh.get_or_insert(RefreshToken::new(refresh_token));
        self.session(tokens, identity.as_ref())
    }

    /// Verifies the ID token, whose audience is the client and not necessarily the hub.
    async fn identity(&self, tokens: &Tokens) -> Result<Option<VerifiedToken>, Rejection> {
        let Some(token) = &tokens.id else { return Ok(None) };
        let verify =
            || self.verifier.verify_for_audience(token, &self.client_id, SystemTime::now());
        let mut verified = verify();
        if matches!(verified, Err(TokenError::UnknownKey)) {
            // Some issuers use a new key at once. No caller can cause this, since the token comes
            // from the issuer.
            let keys = self.verifier.clone();
            let reload = tokio::task::spawn_blocking(move || keys.reload()).await;
            tracing::info!(?reload, "the issuer signs with an unknown key");
            verified = verify();
        }
        let identity =
            verified.map_err(|error| Rejection(format!("the ID token is invalid: {error}")))?;
        if text_claim(&identity, "azp").is_some_and(|party| party != self.client_id) {
            return Err(Rejection("the ID token was issued to another client".to_owned()));
        }
        Ok(Some(identity))
    }

    /// Selects the ID token, or else the access token, so that a session always has a token that
    /// the hub accepts.
    fn session(
        &self,
        tokens: Tokens,
        identity: Option<&VerifiedToken>,
    ) -> Result<Session, Rejection> {
        let now = SystemTime::now();
        let verify = |token: String| {
            self.verifier.verify_with_claims(&token, now).map(|verified| (token, verified))
        };
        let (token, verified) = match tokens.id.map(verify) {
            Some(Ok(bearer)) => bearer,
            refused => verify(tokens.access.into_secret())
                .map_err(|error| no_bearer_token(refused.and_then(Result::err), error))?,
        };
        self.names.name(&verified.claims).map_err(Rejection)?;
        let named = identity.unwrap_or(&verified);
        let user = NAMES
            .into_iter()
            .find_map(|claim| text_claim(named, claim))
            .unwrap_or(named.caller.subject());
        Ok(Session {
            token,
            expires_in: remaining(&verified, now).as_secs().try_into().unwrap_or(i64::MAX),
            refresh_token: tokens.refresh.map(RefreshToken::into_secret),
            user: user.to_owned(),
        })
    }
}

fn no_bearer_token(id_error: Option<TokenError>, access_error: TokenError) -> Rejection {
    Rejection(match id_error {
        // The ID token is for the hub, but lacks a required claim.
        Some(error @ TokenError::Claim(_)) => {
            format!("the hub does not admit this user: {error}")
        }
        _ => format!(
            "no ID token has the audience of the hub, and the access token is invalid: \
             {access_error}"
        ),
    })
}

fn text_claim<'t>(token: &'t VerifiedToken, name: &str) -> Option<&'t str> {
    token.claims.get(name).and_then(Value::as_str).filter(|text| !text.is_empty())
}

/// The response's `expires_in` is about the access token, so the claim is read instead.
fn remaining(token: &VerifiedToken, now: SystemTime) -> Duration {
    let seconds = token.claims.get("exp").and_then(Value::as_f64).unwrap_or_default();
    let end = Duration::try_from_secs_f64(seconds).unwrap_or_default();
    end.saturating_sub(now.duration_since(UNIX_EPOCH).unwrap_or_default())
}
