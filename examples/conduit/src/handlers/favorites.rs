//! Favorite articles.

use conduit_api::counterpart::server::{Call, Failure};
use conduit_api::operations::*;
use conduit_api::server;

use crate::App;

impl server::Favorites for App {
    async fn add_favorite(
        &self,
        call: Call,
        request: AddFavoriteRequest,
    ) -> Result<AddFavoriteResponse, Failure<AddFavoriteError>> {
        sqlx::query(
            "insert or ignore into favorites (user, article) select ?, id from articles where \
             slug = ?",
        )
        .bind(call.caller().subject())
        .bind(&request.slug)
        .execute(&self.database)
        .await?;
        Ok(AddFavoriteResponse::Ok(self.article(call.caller(), &request.slug).await?))
    }

    async fn remove_favorite(
        &self,
        call: Call,
        request: RemoveFavoriteRequest,
    ) -> Result<RemoveFavoriteResponse, Failure<RemoveFavoriteError>> {
        sqlx::query(
            "delete from favorites where user = ? and article = (select id from articles where \
             slug = ?)",
        )
        .bind(call.caller().subject())
        .bind(&request.slug)
        .execute(&self.database)
        .await?;
        Ok(RemoveFavoriteResponse::Ok(self.article(call.caller(), &request.slug).await?))
    }
}
