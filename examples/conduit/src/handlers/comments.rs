//! Comments on articles.

use conduit_api::counterpart::DateTime;
use conduit_api::counterpart::server::{Call, Caller, Failure, Internal};
use conduit_api::operations::*;
use conduit_api::{server, types};
use sqlx::sqlite::SqliteRow;
use sqlx::{QueryBuilder, Row, Sqlite};

use super::invalid;
use super::profiles::profile;
use crate::App;

impl server::Comments for App {
    async fn list_comments(
        &self,
        call: Call,
        request: ListCommentsRequest,
    ) -> Result<ListCommentsResponse, Failure<ListCommentsError>> {
        let article = self.article_id(&request.slug).await?;
        let mut query = select(call.caller());
        query.push(" where article = ").push_bind(article).push(" order by comments.id");
        let rows = query.build().fetch_all(&self.database).await?;
        let comments = rows.iter().map(comment).collect::<Result<_, _>>()?;
        Ok(ListCommentsResponse::Ok(types::CommentsResponse { comments }))
    }

    async fn create_comment(
        &self,
        call: Call,
        request: CreateCommentRequest,
    ) -> Result<CreateCommentResponse, Failure<CreateCommentError>> {
        let article = self.article_id(&request.slug).await?;
        let id: i64 = sqlx::query_scalar(
            "insert into comments (article, author, body) values (?, ?, ?) returning id",
        )
        .bind(article)
        .bind(call.caller().subject())
        .bind(request.body.comment.body)
        .fetch_one(&self.database)
        .await?;
        let mut query = select(call.caller());
        query.push(" where comments.id = ").push_bind(id);
        let comment = comment(&query.build().fetch_one(&self.database).await?)?;
        Ok(CreateCommentResponse::Ok(types::CommentResponse { comment }))
    }

    async fn delete_comment(
        &self,
        call: Call,
        request: DeleteCommentRequest,
    ) -> Result<DeleteCommentResponse, Failure<DeleteCommentError>> {
        let article = self.article_id(&request.slug).await?;
        let deleted =
            sqlx::query("delete from comments where id = ? and article = ? and author = ?")
                .bind(request.id)
                .bind(article)
                .bind(call.caller().subject())
                .execute(&self.database)
                .await?;
        if deleted.rows_affected() == 0 {
            return Err(invalid("you have no comment with this id on the article").into());
        }
        Ok(DeleteCommentResponse::NoContent)
    }
}

impl App {
    async fn article_id<E: From<types::Invalid>>(&self, slug: &str) -> Result<i64, Failure<E>> {
        let id = sqlx::query_scalar("select id from articles where slug = ?")
            .bind(slug)
            .fetch_optional(&self.database)
            .await?;
        Ok(id.ok_or_else(|| invalid("there is no article with this slug"))?)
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
