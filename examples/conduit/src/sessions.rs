//! Sessions: users log in once, and present a token from then on.

use conduit_api::counterpart::server::{Internal, Token};
use conduit_api::prelude::*;
use sha2::{Digest, Sha256};
use uuid::Uuid;

use crate::App;

impl Authenticator for App {
    async fn authenticate(
        &self,
        credentials: Credentials,
        _: SecurityRequirement,
    ) -> Result<Caller, Failure<Unauthenticated>> {
        let Credentials { token } = credentials;
        let header = token.as_ref().map_or("", Token::reveal);
        let token = header
            .strip_prefix("Token ")
            .ok_or_else(|| Unauthenticated::new("expected `Token …`"))?;
        let user: Option<String> = sqlx::query_scalar(
            "select user from sessions where token_hash = ? and expires_at > datetime('now')",
        )
        .bind(hash(token))
        .fetch_optional(&self.database)
        .await?;
        let user = user.ok_or_else(|| Unauthenticated::new("unknown or expired token"))?;
        Ok(caller(user, token))
    }
}

impl App {
    /// Starts a session for a user who has logged in.
    pub(crate) async fn start_session(&self, user: String) -> Result<Caller, Internal> {
        let token = Uuid::new_v4().simple().to_string();
        // Without the token itself, a stolen copy of the database opens no session.
        sqlx::query("insert into sessions (token_hash, user) values (?, ?)")
            .bind(hash(&token))
            .bind(&user)
            .execute(&self.database)
            .await?;
        Ok(caller(user, &token))
    }
}

/// Handlers get the user's id from `caller.subject()`, and the token from `caller.get::<Token>()`.
fn caller(user: String, token: &str) -> Caller {
    Caller::new("user", user).with(Token::new(token))
}

fn hash(token: &str) -> Vec<u8> {
    Sha256::digest(token).to_vec()
}
