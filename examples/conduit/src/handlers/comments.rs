//! Comments on articles.

use conduit_api::counterpart::DateTime;
use conduit_api::counterpart::server::Internal;
use conduit_api::prelude::*;
use sqlx::sqlite::SqliteRow;
use sqlx::{QueryBuilder, Row, Sqlite};

use super::profiles::profile;
use crate::App;
use crate::errors::Mistake;

impl Comments for App {
    async fn list_comments(&self, call: Call, request: ListCommentsRequest) -> ListCommentsResult {
        let ListCommentsRequest { slug } = request;
        let article = self.article_id(&slug).await?;
        let mut query = select(call.caller());
        query.push(" where article = ").push_bind(article).push(" order by comments.id");
        let rows = query.build().fetch_all(&self.database).await?;
        let comments = rows.iter().map(comment).collect::<Result<_, _>>()?;
        Ok(types::CommentsResponse { comments })
    }

    async fn create_comment(
        &self,
        call: Call,
        request: CreateCommentRequest,
    ) -> CreateCommentResult {
        let CreateCommentRequest { slug, body } = request;
        let types::CreateCommentBody { comment: types::NewComment { body } } = body;
        let article = self.article_id(&slug).await?;
        let id: i64 = sqlx::query_scalar(
            "insert into comments (article, author, body) values (?, ?, ?) returning id",
        )
        .bind(article)
        .bind(call.caller().subject())
        .bind(body)
        .fetch_one(&self.database)
        .await?;
        let mut query = select(call.caller());
        query.push(" where comments.id = ").push_bind(id);
        let comment = comment(&query.build().fetch_one(&self.database).await?)?;
        Ok(types::CommentResponse { comment })
    }

    async fn delete_comment(
        &self,
        call: Call,
        request: DeleteCommentRequest,
    ) -> DeleteCommentResult {
        let DeleteCommentRequest { slug, id } = request;
        let article = self.article_id(&slug).await?;
        let deleted =
            sqlx::query("delete from comments where id = ? and article = ? and author = ?")
                .bind(id)
                .bind(article)
                .bind(call.caller().subject())
                .execute(&self.database)
                .await?;
        if deleted.rows_affected() == 0 {
            return Err(Mistake::NotOwnComment.into());
        }
        Ok(())
    }
}

impl App {
    async fn article_id(&self, slug: &str) -> Result<i64, Internal> {
        let id = sqlx::query_scalar("select id from articles where slug = ?")
            .bind(slug)
            .fetch_optional(&self.database)
            .await?;
        Ok(id.ok_or(Mistake::NoArticle)?)
    }
}

/// Selects all comments. A condition can follow.
fn select(reader: &Caller) -> QueryBuilder<Sqlite> {
    let mut query = QueryBuilder::new(
        "select comments.*, users.username, users.bio, users.image,
           exists (select 1 from follows where followed = users.id and follower = ",
    );
    query.push_bind(reader.subject());
    query.push(") as following from comments join users on users.id = comments.author");
    query
}

fn comment(row: &SqliteRow) -> Result<types::Comment, Internal> {
    let created_at: DateTime = row.try_get::<&str, _>("created_at")?.parse()?;
    Ok(types::Comment {
        id: row.try_get("id")?,
        body: row.try_get("body")?,
        updated_at: created_at.clone(),
        created_at,
        author: profile(row)?,
    })
}
