//! Registration, login, and the caller's own data.

use conduit_api::counterpart::server::{Internal, Token};
use conduit_api::prelude::*;
use password_auth::{generate_hash, verify_password};
use sqlx::Row;
use tokio::task::spawn_blocking;

use crate::App;
use crate::errors::Mistake;

impl Users for App {
    async fn register(&self, _: Call, request: RegisterRequest) -> RegisterResult {
        let RegisterRequest { body: types::RegisterBody { user } } = request;
        let types::NewUser { username, email, password } = user;
        let user: Option<String> = sqlx::query_scalar(
            "insert into users (username, email, password_hash) values (?, ?, ?) on conflict do \
             nothing returning id",
        )
        .bind(username)
        .bind(email)
        .bind(hash(password).await?)
        .fetch_optional(&self.database)
        .await?;
        let user = user.ok_or(Mistake::NameTaken)?;
        let caller = self.start_session(user).await?;
        Ok(self.user(&caller).await?)
    }

    async fn login(&self, _: Call, request: LoginRequest) -> LoginResult {
        let LoginRequest { body: types::LoginBody { user } } = request;
        let types::Login { email, password } = user;
        let found: Option<(String, String)> =
            sqlx::query_as("select id, password_hash from users where email = ?")
                .bind(email)
                .fetch_optional(&self.database)
                .await?;
        let (user, password_hash) = found.ok_or(LoginError::Unauthorized)?;
        if spawn_blocking(move || verify_password(password, &password_hash)).await?.is_err() {
            return Err(LoginError::Unauthorized.into());
        }
        let caller = self.start_session(user).await?;
        Ok(self.user(&caller).await?)
    }

    async fn get_current_user(
        &self,
        call: Call,
        request: GetCurrentUserRequest,
    ) -> GetCurrentUserResult {
        let GetCurrentUserRequest {} = request;
        Ok(self.user(call.caller()).await?)
    }

    async fn update_current_user(
        &self,
        call: Call,
        request: UpdateCurrentUserRequest,
    ) -> UpdateCurrentUserResult {
        let UpdateCurrentUserRequest { body: types::UpdateCurrentUserBody { user } } = request;
        let types::UserChange { username, email, password, bio, image } = user;
        let password_hash = match password {
            Some(password) => Some(hash(password).await?),
            None => None,
        };
        let updated = sqlx::query(
            "update or ignore users set username = coalesce(?, username), email = coalesce(?, email),
             password_hash = coalesce(?, password_hash), bio = coalesce(?, bio), image = coalesce(?, image) where id = ?",
        )
        .bind(username)
        .bind(email)
        .bind(password_hash)
        .bind(bio)
        .bind(image)
        .bind(call.caller().subject())
        .execute(&self.database)
        .await?;
        if updated.rows_affected() == 0 {
            return Err(Mistake::NameTaken.into());
        }
        Ok(self.user(call.caller()).await?)
    }
}

impl App {
    async fn user(&self, caller: &Caller) -> Result<types::UserResponse, Internal> {
        let row = sqlx::query("select username, email, bio, image from users where id = ?")
            .bind(caller.subject())
            .fetch_one(&self.database)
            .await?;
        let user = types::User {
            username: row.try_get("username")?,
            email: row.try_get("email")?,
            bio: row.try_get("bio")?,
            image: row.try_get("image")?,
            token: caller.get().map_or("", Token::reveal).to_owned(),
        };
        Ok(types::UserResponse { user })
    }
}

/// Hashes a password. This takes long on purpose, so other requests must not wait for it.
async fn hash(password: String) -> Result<String, Internal> {
    Ok(spawn_blocking(|| generate_hash(password)).await?)
}
