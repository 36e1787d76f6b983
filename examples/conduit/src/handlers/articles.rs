//! Articles, and the feed.

mod query;

use conduit_api::prelude::*;
use uuid::Uuid;

use self::query::Filter;
use crate::App;
use crate::errors::Mistake;

// The patterns have no `..`, so the build fails when the contract adds an input.
impl Articles for App {
    async fn list_articles(&self, call: Call, request: ListArticlesRequest) -> ListArticlesResult {
        let limit = request.limit();
        let ListArticlesRequest { tag, author, favorited, offset, limit: _ } = request;
        let offset = offset.unwrap_or(0);
        let filter = Filter { tag, author, favorited, followed_by: None };
        Ok(self.articles(call.caller(), &filter, offset, limit).await?)
    }

    async fn get_feed(&self, call: Call, request: GetFeedRequest) -> GetFeedResult {
        let limit = request.limit();
        let GetFeedRequest { offset, limit: _ } = request;
        let offset = offset.unwrap_or(0);
        let filter =
            Filter { followed_by: Some(call.caller().subject().to_owned()), ..Filter::default() };
        Ok(self.articles(call.caller(), &filter, offset, limit).await?)
    }

    async fn get_article(&self, call: Call, request: GetArticleRequest) -> GetArticleResult {
        let GetArticleRequest { slug } = request;
        Ok(self.article(call.caller(), &slug).await?)
    }

    async fn create_article(
        &self,
        call: Call,
        request: CreateArticleRequest,
    ) -> CreateArticleResult {
        let CreateArticleRequest { body: types::CreateArticleBody { article } } = request;
        let types::NewArticle { title, description, body, tag_list } = article;
        let slug = new_slug(&title);
        let mut transaction = self.database.begin().await?;
        let article: i64 = sqlx::query_scalar(
            "insert into articles (slug, title, description, body, author) values (?, ?, ?, ?, ?) \
             returning id",
        )
        .bind(&slug)
        .bind(title)
        .bind(description)
        .bind(body)
        .bind(call.caller().subject())
        .fetch_one(&mut *transaction)
        .await?;
        for tag in tag_list.unwrap_or_default() {
            sqlx::query("insert or ignore into tags (article, tag) values (?, ?)")
                .bind(article)
                .bind(tag)
                .execute(&mut *transaction)
                .await?;
        }
        transaction.commit().await?;
        Ok(self.article(call.caller(), &slug).await?)
    }

    async fn update_article(
        &self,
        call: Call,
        request: UpdateArticleRequest,
    ) -> UpdateArticleResult {
        let UpdateArticleRequest { slug, body: types::UpdateArticleBody { article } } = request;
        let types::ArticleChange { title, description, body } = article;
        let slug: Option<String> = sqlx::query_scalar(
            "update articles set slug = coalesce(?, slug), title = coalesce(?, title),
               description = coalesce(?, description), body = coalesce(?, body),
               updated_at = strftime('%Y-%m-%dT%H:%M:%fZ')
             where slug = ? and author = ? returning slug",
        )
        .bind(title.as_deref().map(new_slug))
        .bind(title)
        .bind(description)
        .bind(body)
        .bind(slug)
        .bind(call.caller().subject())
        .fetch_optional(&self.database)
        .await?;
        let slug = slug.ok_or(Mistake::NotOwnArticle)?;
        Ok(self.article(call.caller(), &slug).await?)
    }

    async fn delete_article(
        &self,
        call: Call,
        request: DeleteArticleRequest,
    ) -> DeleteArticleResult {
        let DeleteArticleRequest { slug } = request;
        let deleted = sqlx::query("delete from articles where slug = ? and author = ?")
            .bind(slug)
            .bind(call.caller().subject())
            .execute(&self.database)
            .await?;
        if deleted.rows_affected() == 0 {
            return Err(Mistake::NotOwnArticle.into());
        }
        Ok(())
    }
}

/// `how-to-train-your-dragon-3f2a9c01` for "How to train your dragon". The end makes it unique.
fn new_slug(title: &str) -> String {
    let title = title.to_lowercase();
    let words = title.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty());
    let id = Uuid::new_v4().simple().to_string();
    words.chain([&id[..8]]).collect::<Vec<_>>().join("-")
}
