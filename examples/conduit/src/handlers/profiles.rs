//! Profiles of users, and who follows whom.

use conduit_api::counterpart::server::Internal;
use conduit_api::prelude::*;
use sqlx::Row;
use sqlx::sqlite::SqliteRow;

use crate::App;
use crate::errors::Mistake;

impl Profiles for App {
    async fn get_profile(&self, call: Call, request: GetProfileRequest) -> GetProfileResult {
        let GetProfileRequest { username } = request;
        Ok(self.profile(call.caller(), &username).await?)
    }

    async fn follow(&self, call: Call, request: FollowRequest) -> FollowResult {
        let FollowRequest { username } = request;
        sqlx::query(
            "insert or ignore into follows (follower, followed) select ?, id from users where \
             username = ?",
        )
        .bind(call.caller().subject())
        .bind(&username)
        .execute(&self.database)
        .await?;
        Ok(self.profile(call.caller(), &username).await?)
    }

    async fn unfollow(&self, call: Call, request: UnfollowRequest) -> UnfollowResult {
        let UnfollowRequest { username } = request;
        sqlx::query(
            "delete from follows where follower = ? and followed = (select id from users where \
             username = ?)",
        )
        .bind(call.caller().subject())
        .bind(&username)
        .execute(&self.database)
        .await?;
        Ok(self.profile(call.caller(), &username).await?)
    }
}

impl App {
    async fn profile(
        &self,
        reader: &Caller,
        username: &str,
    ) -> Result<types::ProfileResponse, Internal> {
        let row = sqlx::query(
            "select username, bio, image,
               exists (select 1 from follows where follower = ? and followed = users.id) as following
             from users where username = ?",
        )
        .bind(reader.subject())
        .bind(username)
        .fetch_optional(&self.database)
        .await?;
        let row = row.ok_or(Mistake::NoUser)?;
        Ok(types::ProfileResponse { profile: profile(&row)? })
    }
}

/// Reads the columns `username`, `bio`, `image` and `following`.
pub(super) fn profile(row: &SqliteRow) -> Result<types::Profile, sqlx::Error> {
    Ok(types::Profile {
        username: row.try_get("username")?,
        bio: row.try_get("bio")?,
        image: row.try_get("image")?,
        following: row.try_get("following")?,
    })
}
