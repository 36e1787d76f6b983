//! Reads articles as a reader sees them: with their own favorites, and the authors that they
//! follow.

use conduit_api::counterpart::server::{Caller, Internal};
use conduit_api::{counterpart, types};
use sqlx::sqlite::SqliteRow;
use sqlx::{QueryBuilder, Row, Sqlite};

use crate::App;
use crate::errors::Mistake;
use crate::handlers::profiles::profile;

/// The articles to list. Each field that is set excludes others.
#[derive(Default)]
pub(super) struct Filter {
    pub(super) tag: Option<String>,
    /// The name of the author.
    pub(super) author: Option<String>,
    /// The name of a user who has the articles as favorites.
    pub(super) favorited: Option<String>,
    /// The id of a user who follows the authors.
    pub(super) followed_by: Option<String>,
}

impl Filter {
    fn push_to(&self, query: &mut QueryBuilder<Sqlite>) {
        let conditions = [
            (&self.tag, "articles.id in (select article from tags where tag = "),
            (&self.author, "(users.username = "),
            (
                &self.favorited,
                "articles.id in (select article from favorites join users on users.id = user \
                 where username = ",
            ),
            (&self.followed_by, "users.id in (select followed from follows where follower = "),
        ];
        for (value, condition) in conditions {
            if let Some(value) = value {
                query.push(" and ").push(condition).push_bind(value).push(")");
            }
        }
    }
}

impl App {
    pub(in crate::handlers) async fn article(
        &self,
        reader: &Caller,
        slug: &str,
    ) -> Result<types::ArticleResponse, Internal> {
        let mut query = select(reader);
        query.push(" and slug = ").push_bind(slug);
        let row = query.build().fetch_optional(&self.database).await?;
        let row = row.ok_or(Mistake::NoArticle)?;
        Ok(types::ArticleResponse { article: article(&row)? })
    }

    pub(super) async fn articles(
        &self,
        reader: &Caller,
        filter: &Filter,
        offset: i64,
        limit: i64,
    ) -> Result<types::ArticlesResponse, Internal> {
        let mut count = QueryBuilder::new(
            "select count(*) from articles join users on users.id = articles.author where true",
        );
        filter.push_to(&mut count);
        let articles_count = count.build_query_scalar().fetch_one(&self.database).await?;

        let mut page = select(reader);
        filter.push_to(&mut page);
        page.push(" order by articles.id desc limit ").push_bind(limit);
        page.push(" offset ").push_bind(offset);
        let rows = page.build().fetch_all(&self.database).await?;
        let articles =
            rows.iter().map(|row| Ok(preview(article(row)?))).collect::<Result<_, Internal>>()?;
        Ok(types::ArticlesResponse { articles, articles_count })
    }
}

/// Selects all articles. More conditions can follow.
fn select(reader: &Caller) -> QueryBuilder<Sqlite> {
    let mut query = QueryBuilder::new(
        "select articles.*, users.username, users.bio, users.image,
           (select json_group_array(tag order by tag) from tags where article = articles.id) as tags,
           (select count(*) from favorites where article = articles.id) as favorites_count,
           exists (select 1 from favorites where article = articles.id and user = ",
    );
    query.push_bind(reader.subject());
    query.push(
        ") as favorited, exists (select 1 from follows where followed = users.id and follower = ",
    );
    query.push_bind(reader.subject());
    query.push(") as following from articles join users on users.id = articles.author where true");
    query
}

fn article(row: &SqliteRow) -> Result<types::Article, Internal> {
    Ok(types::Article {
        slug: row.try_get("slug")?,
        title: row.try_get("title")?,
        description: row.try_get("description")?,
        body: row.try_get("body")?,
        tag_list: counterpart::decode(row.try_get("tags")?)?,
        created_at: row.try_get::<&str, _>("created_at")?.parse()?,
        updated_at: row.try_get::<&str, _>("updated_at")?.parse()?,
        favorited: row.try_get("favorited")?,
        favorites_count: row.try_get("favorites_count")?,
        author: profile(row)?,
    })
}

fn preview(article: types::Article) -> types::ArticlePreview {
    let types::Article { slug, title, description, tag_list, created_at, updated_at, .. } = article;
    let types::Article { favorited, favorites_count, author, .. } = article;
    types::ArticlePreview {
        slug,
        title,
        description,
        tag_list,
        created_at,
        updated_at,
        favorited,
        favorites_count,
        author,
    }
}
