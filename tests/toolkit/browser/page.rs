//! Runs in the browser: it calls the server with a generated client, and reports `passed` or the first failure.

use std::time::Duration;

use api::client::{Client, PutNoteCall};
use api::operations::PutNoteError;
use api::types::Note;
use counterpart::client::{ErrorKind, MiddlewareTransport, OAuth2, TokenSource};
use counterpart::{Body, DateTime};
use wasm_bindgen::prelude::wasm_bindgen;

#[wasm_bindgen]
extern "C" {
    fn report(text: &str);
}

fn main() {
    std::panic::set_hook(Box::new(|panic| report(&panic.to_string())));
    wasm_bindgen_futures::spawn_local(async {
        let login = OAuth2::client_credentials("page", "secret").with_token_url("/token");
        let tokens = TokenSource::from(login);
        let client = Client::new("/api").with_login(tokens.clone());
        responses(&client).await;
        streams(&client).await;
        timers(&client).await;

        let transport = MiddlewareTransport::with_builder(reqwest::Client::builder(), "api", |client| client).unwrap();
        assert_eq!(put(&Client::new(transport).with_login(tokens), "1").await.unwrap().text, "1: Köln");
        report("passed");
    });
}

fn put(client: &Client, id: &str) -> PutNoteCall {
    client.put_note(id, Note::new("Köln", DateTime::now()))
}

async fn responses(client: &Client) {
    assert_eq!(put(client, "a/b c").await.unwrap().text, "a/b c: Köln");
    assert_eq!(put(client, "packed").await.unwrap().text, "unpacked");
    assert_eq!(put(client, "moved").await.unwrap().text, "elsewhere: Köln");
    let missing = put(client, "missing").await.unwrap_err();
    assert!(matches!(missing.problem(), Some(PutNoteError::NotFound)), "{missing:?}");
}

async fn streams(client: &Client) {
    let chunks = (0..3).map(|byte| Ok::<_, std::io::Error>(vec![byte; 100_000].into()));
    let echo = client.echo(Body::from_stream(futures_util::stream::iter(chunks))).await.unwrap();
    assert!(echo.bytes(1 << 20).await.unwrap() == [[0; 100_000], [1; 100_000], [2; 100_000]].concat());
}

async fn timers(client: &Client) {
    let slow = put(client, "slow").with_timeout(Duration::from_millis(50)).await.unwrap_err();
    assert_eq!(slow.kind(), ErrorKind::TimedOut, "{slow:?}");
    put(client, "1").with_timeout(Duration::MAX).await.unwrap();

    assert_eq!(put(client, "busy").await.unwrap().text, "later: Köln");
}
