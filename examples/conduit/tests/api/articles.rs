//! Calls the service through the generated client, without a network.

use conduit::App;
use conduit_api::client::Client;
use conduit_api::counterpart::client::CallError;
use conduit_api::operations::*;
use conduit_api::types;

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
        let request = RegisterRequest { body: types::RegisterBody { user } };
        let RegisterResponse::Created(created) =
            self.client.register(&request).await.expect("a new name");
        self.client.clone().with_token(format!("Token {}", created.user.token))
    }
}

async fn publish(client: &Client, title: &str) -> types::Article {
    let article = types::NewArticle::new(
        title.to_owned(),
        "An example.".to_owned(),
        "Once upon a time.".to_owned(),
    );
    let request = CreateArticleRequest { body: types::CreateArticleBody { article } };
    let CreateArticleResponse::Created(created) =
        client.create_article(&request).await.expect("a valid article");
    created.article
}

async fn list(client: &Client) -> types::ArticlesResponse {
    let request = ListArticlesRequest::default();
    let ListArticlesResponse::Ok(page) =
        client.list_articles(&request).await.expect("a page of articles");
    page
}

#[tokio::test]
async fn readers_see_their_own_favorites() {
    let fixture = Fixture::new().await;
    let ada = fixture.register("ada").await;
    let bob = fixture.register("bob").await;
    let slug = publish(&ada, "How to train your dragon").await.slug;
    bob.add_favorite(&AddFavoriteRequest { slug }).await.expect("an article");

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

    let request = DeleteArticleRequest { slug };
    match bob.delete_article(&request).await {
        Err(CallError::Problem(DeleteArticleError::UnprocessableContent(invalid))) => {
            assert_eq!(invalid.errors.body, ["you have no article with this slug"]);
        }
        other => panic!("{other:?}"),
    }
    ada.delete_article(&request).await.expect("an article of her own");
    assert_eq!(list(&ada).await.articles_count, 0);
}
