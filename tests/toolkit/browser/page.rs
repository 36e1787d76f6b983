//! Runs in the browser: it calls the server with a generated client, and reports `passed` or the first failure.

use std::time::Duration;

use api::client::Client;
use api::operations::*;
use api::types::Note;
use counterpart::client::{
    CallError, ClientOptions, MiddlewareTransport, OAuth2, ReqwestTransport, RetryPolicy, TokenSource, TransportError,
};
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
        let client = Client::new(ReqwestTransport::new("/api")).with_login(tokens.clone());
        responses(&client).await;
        streams(&client).await;
        timers(&client).await;

        let transport = MiddlewareTransport::with_builder(reqwest::Client::builder(), "api", |client| client).unwrap();
        assert_eq!(put(&Client::new(transport).with_login(tokens), "1").await.unwrap(), "1: Köln");
        report("passed");
    });
}

fn request(id: &str) -> PutNoteRequest {
    PutNoteRequest::new(id.to_owned(), Note::new("Köln".to_owned(), DateTime::now()))
}

async fn put(client: &Client, id: &str) -> Result<String, CallError<PutNoteError>> {
    let PutNoteResponse::Ok(note) = client.put_note(&request(id)).await?;
    Ok(note.text)
}

async fn responses(client: &Client) {
    assert_eq!(put(client, "a/b c").await.unwrap(), "a/b c: Köln");
    assert_eq!(put(client, "packed").await.unwrap(), "unpacked");
    assert_eq!(put(client, "moved").await.unwrap(), "elsewhere: Köln");
    let missing = put(client, "missing").await;
    assert!(matches!(missing, Err(CallError::Problem(PutNoteError::NotFound))), "{missing:?}");
}

async fn streams(client: &Client) {
    let chunks = (0..3).map(|byte| Ok::<_, std::io::Error>(vec![byte; 100_000].into()));
    let request = EchoRequest::new(Body::from_stream(futures_util::stream::iter(chunks)));
    let EchoResponse::Ok(echo) = client.echo(&request).await.unwrap();
    assert!(echo.bytes(1 << 20).await.unwrap() == [[0; 100_000], [1; 100_000], [2; 100_000]].concat());
}

async fn timers(client: &Client) {
    let slow = client.put_note(&request("slow")).with_timeout(Duration::from_millis(50)).await;
    assert!(matches!(slow, Err(CallError::Transport(TransportError::TimedOut))), "{slow:?}");
    client.put_note(&request("1")).with_timeout(Duration::MAX).await.unwrap();

    let mut options = ClientOptions::default();
    options.retry_policy = Some(RetryPolicy::default());
    assert_eq!(put(&client.clone().with_options(options), "busy").await.unwrap(), "later: Köln");
}
