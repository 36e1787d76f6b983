//! Tags of articles.

use conduit_api::counterpart::server::{Call, Failure};
use conduit_api::operations::*;
use conduit_api::{server, types};

use crate::App;

impl server::Tags for App {
    async fn list_tags(
        &self,
        _: Call,
        _: ListTagsRequest,
    ) -> Result<ListTagsResponse, Failure<ListTagsError>> {
        let tags = sqlx::query_scalar("select distinct tag from tags order by tag")
            .fetch_all(&self.database)
            .await?;
        Ok(ListTagsResponse::Ok(types::TagsResponse { tags }))
    }
}
