//! Favorite articles.

use conduit_api::prelude::*;

use crate::App;

impl Favorites for App {
    async fn add_favorite(&self, call: Call, request: AddFavoriteRequest) -> AddFavoriteResult {
        let AddFavoriteRequest { slug } = request;
        sqlx::query(
            "insert or ignore into favorites (user, article) select ?, id from articles where \
             slug = ?",
        )
        .bind(call.caller().subject())
        .bind(&slug)
        .execute(&self.database)
        .await?;
        Ok(self.article(call.caller(), &slug).await?)
    }

    async fn remove_favorite(
        &self,
        call: Call,
        request: RemoveFavoriteRequest,
    ) -> RemoveFavoriteResult {
        let RemoveFavoriteRequest { slug } = request;
        sqlx::query(
            "delete from favorites where user = ? and article = (select id from articles where \
             slug = ?)",
        )
        .bind(call.caller().subject())
        .bind(&slug)
        .execute(&self.database)
        .await?;
        Ok(self.article(call.caller(), &slug).await?)
    }
}
