//! The methods `items` and `pages` of a call.

use axum::http::{Request, Response};
use counterpart::Body;
use counterpart::client::{ListItems, PageErrorKind, Transport, TransportFuture};

use super::kennel::prelude::*;
use super::{Dog, client, json};

/// Sends a new cursor with each page, and a dog with the page of this number.
struct Endless(u32);

impl Transport for Endless {
    fn send(&self, request: Request<Body>) -> TransportFuture<'_> {
        let cursor = request.headers().get("x-cursor");
        let page: u32 = cursor.map_or(0, |cursor| cursor.to_str().unwrap().parse().unwrap());
        let dogs = if page == self.0 { r#"{"name":"Rex"}"# } else { "" };
        let body = format!(r#"{{"dogs":[{dogs}],"next":"{}"}}"#, page + 1);
        let response = Response::builder().header("content-type", "application/json");
        Box::pin(std::future::ready(Ok(response.body(Body::from(body)).unwrap())))
    }
}

/// The stream owns all that it needs, so a function can return it.
fn pugs(client: Client) -> ListItems<Dog, ListDogsError> {
    let items = client.list_dogs().breed("pug").with_header("x-tenant", "acme").items();
    drop(client);
    items
}

#[tokio::test]
async fn each_page_has_the_inputs_and_settings_of_the_call() {
    let (client, double) = client();
    double.respond_with_http::<ListDogsRequest>(json(200, r#"{"dogs":[{"name":"A"}],"next":"b"}"#));
    double.fail::<ListDogsRequest>();
    double.respond_with_http::<ListDogsRequest>(json(200, r#"{"dogs":[{"name":"B"}]}"#));

    let dogs = tokio::spawn(pugs(client).collect_all()).await.unwrap().unwrap();
    assert_eq!(dogs, [Dog::new("A"), Dog::new("B")]);

    let requests = double.requests::<ListDogsRequest>();
    let cursors = requests.iter().map(|request| request.headers().get("x-cursor").is_some());
    assert_eq!(cursors.collect::<Vec<_>>(), [false, true, true]);
    for request in requests {
        assert_eq!(request.uri(), "/dogs?breed=pug");
        assert_eq!(request.headers()["x-tenant"], "acme");
    }
}

#[tokio::test]
async fn a_cursor_from_with_header_only_selects_the_first_page() {
    let client = Client::new(Endless(5));
    let mut pages = client.list_dogs().with_header("X-Cursor", "5").pages();
    assert_eq!(pages.next().await.unwrap().unwrap().items(), [Dog::new("Rex")]);
    assert_eq!(pages.next().await.unwrap().unwrap().items(), []);
}

#[tokio::test]
async fn a_list_ends_with_the_error_of_a_call() {
    let (client, double) = client();
    double.respond_with_http::<ListDogsRequest>(json(200, r#"{"dogs":[{"name":"A"}],"next":"b"}"#));
    double.respond_with::<ListDogsRequest>(&ListDogsError::Gone);

    let mut pages = client.list_dogs().pages();
    let first = pages.next().await.unwrap().unwrap();
    let ListDogsResponse::Ok(body) = first.reply().value();
    assert_eq!((first.items(), body.next.is_some()), (&[Dog::new("A")][..], true));
    assert_eq!(pages.next().await.unwrap().unwrap_err().problem(), Some(&ListDogsError::Gone));
    assert!(pages.next().await.is_none());
}

#[tokio::test]
async fn only_too_many_empty_pages_in_a_row_are_an_error() {
    for (page_with_dog, dogs) in [(2, 1), (3, 0)] {
        let client = Client::new(Endless(page_with_dog));
        let mut items = client.list_dogs().items().with_empty_page_limit(3);
        for _ in 0..dogs {
            items.next().await.unwrap().unwrap();
        }
        let error = items.next().await.unwrap().unwrap_err();
        assert_eq!(error.page_error().unwrap().kind(), PageErrorKind::EmptyPages);
        assert!(items.next().await.is_none());
    }

    let error = pugs(Client::new(Endless(0))).collect_all().await.unwrap_err();
    assert!(error.to_string().contains("1000 empty pages"), "{error}");
}
