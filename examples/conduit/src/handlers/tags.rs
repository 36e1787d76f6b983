//! Tags of articles.

use conduit_api::prelude::*;

use crate::App;

impl Tags for App {
    async fn list_tags(&self, _: Call, request: ListTagsRequest) -> ListTagsResult {
        let ListTagsRequest {} = request;
        let tags = sqlx::query_scalar("select distinct tag from tags order by tag")
            .fetch_all(&self.database)
            .await?;
        Ok(types::TagsResponse { tags })
    }
}
