//! Calls the service through the generated client, without a network.

use conduit::App;
use conduit_api::prelude::*;

/// A service with an empty database, which is deleted when the test ends.
struct Fixture {
    client: Client,
    _folder: tempfile::TempDir,
}

impl Fixture {
    async fn new() -> Self {
        let folder = tempfile::tempdir().expect("a temporary folder");
        let app = App::open(folder.path().join("conduit.db")).await.expect("a new database");
        Self { client: Client::new(app.into_service()), _folder: folder }
    }

    /// Registers a user, and returns a client that sends their token.
    async fn register(&self, name: &str) -> Client {
        let user = types::NewUser {
            username: name.to_owned(),
            email: format!("{name}@example.com"),
            password: "correct horse battery staple".to_owned(),
        };
        let created = self.client.register(types::RegisterBody { user }).await.expect("a new name");
        self.client.clone().with_token(format!("Token {}", created.user.token))
    }
}

async fn publish(client: &Client, title: &str) -> types::Article {
    let article = types::NewArticle {
        title: title.to_owned(),
        description: "An example.".to_owned(),
        body: "Once upon a time.".to_owned(),
        tag_list: None,
    };
    let created = client.create_article(types::CreateArticleBody { article }).await;
    created.expect("a valid article").article
}

async fn list(client: &Client) -> types::ArticlesResponse {
    client.list_articles().await.expect("a page of articles")
}

#[tokio::test]
async fn readers_see_their_own_favorites() {
    let fixture = Fixture::new().await;
    let ada = fixture.register("ada").await;
    let bob = fixture.register("bob").await;
    let slug = publish(&ada, "How to train your dragon").await.slug;
    bob.add_favorite(slug).await.expect("an article");

    for (reader, favorited) in [(&bob, true), (&ada, false), (&fixture.client, false)] {
        let article = &list(reader).await.articles[0];
        assert_eq!((article.favorited, article.favorites_count), (favorited, 1));
    }
}

#[tokio::test]
async fn only_authors_change_their_articles() {
    let fixture = Fixture::new().await;
    let ada = fixture.register("ada").await;
    let bob = fixture.register("bob").await;
    let slug = publish(&ada, "How to train your dragon").await.slug;

    let error = bob.delete_article(&slug).await.expect_err("an article of another user");
    let Some(DeleteArticleError::UnprocessableContent(invalid)) = error.problem() else {
        panic!("{error}");
    };
    assert_eq!(invalid.errors.body, ["you have no article with this slug"]);

    ada.delete_article(slug).await.expect("an article of her own");
    assert_eq!(list(&ada).await.articles_count, 0);
}
