//! Settings of calls: tokens, timeouts, header fields, retries and tracing spans.

use super::client::Client;
use super::harness::logged;
use super::operations::*;
use super::types;
use counterpart::Body;
use counterpart::client::{
    AccessToken, Credential, ErrorKind, Repetition, TestDouble, TokenSource, Transport,
    TransportError, TransportFuture,
};
use http::{HeaderMap, Request, Response};
use std::collections::VecDeque;
use std::io::Error;
use std::sync::{Arc, Mutex};
use std::time::Duration;

/// Responds with these status codes, one after the other; 0 is a broken connection. Afterwards it
/// never responds.
#[derive(Clone, Default)]
struct Script {
    statuses: Arc<Mutex<VecDeque<u16>>>,
    requests: Arc<Mutex<Vec<HeaderMap>>>,
}

impl Script {
    fn new(statuses: &[u16]) -> Self {
        Self {
            statuses: Arc::new(Mutex::new(statuses.iter().copied().collect())),
            ..Self::default()
        }
    }

    fn client(&self) -> Client {
        Client::new(self.clone()).without_repetition()
    }

    /// The values of a header field in the requests so far.
    fn sent(&self, name: &str) -> Vec<String> {
        let value = |headers: &HeaderMap| {
            headers.get(name).map_or("", |value| value.to_str().unwrap()).to_owned()
        };
        self.requests.lock().unwrap().iter().map(value).collect()
    }

    fn attempts(&self) -> usize {
        self.requests.lock().unwrap().len()
    }
}

impl Transport for Script {
    fn send(&self, request: Request<Body>) -> TransportFuture<'_> {
        self.requests.lock().unwrap().push(request.headers().clone());
        let status = self.statuses.lock().unwrap().pop_front();
        Box::pin(async move {
            match status {
                None => std::future::pending().await,
                Some(0) => Err(TransportError::new("the connection broke")),
                Some(status) => Ok(Response::builder().status(status).body(Body::empty()).unwrap()),
            }
        })
    }
}

const DELETE: DeletePetRequest = DeletePetRequest { id: 1 };

#[tokio::test(start_paused = true)]
async fn a_timeout_for_one_call() {
    let client = Script::default().client();
    let start = tokio::time::Instant::now();
    for (call, seconds) in [
        (client.call(DELETE).with_timeout(Duration::from_secs(5)), 5),
        (client.call(DELETE), 5 + 30),
    ] {
        let error = call.await.unwrap_err();
        assert_eq!(error.kind(), ErrorKind::TimedOut, "{error:?}");
        assert_eq!(start.elapsed().as_secs(), seconds);
    }
}

#[tokio::test]
async fn header_fields_for_one_call() {
    let script = Script::new(&[204, 204]);
    let client = script.client();
    client
        .call(DELETE)
        .with_header("accept", "text/x")
        .with_header("x-tenant", "acme")
        .await
        .unwrap();
    client.call(DELETE).await.unwrap();
    assert_eq!(script.sent("x-tenant"), ["acme", ""]);
    assert_eq!(script.sent("accept")[0], "text/x");

    let invalid = client.call(DELETE).with_header("x-tenant", "a\nb").with_header("a b", "c").await;
    let error = invalid.unwrap_err();
    assert_eq!(error.kind(), ErrorKind::InvalidRequest);
    let expected = [
        "header `x-tenant` contains characters that are not allowed in headers",
        "a header has an invalid name",
    ];
    assert_eq!(error.violations(), expected);
    assert_eq!(script.attempts(), 2);
}

/// Tokens `t1`, `t2` and so on, each valid for 100 seconds.
fn tokens() -> TokenSource {
    let count = Arc::new(Mutex::new(0));
    TokenSource::renewable(move || {
        *count.lock().unwrap() += 1;
        let token = AccessToken::new(format!("t{}", count.lock().unwrap()))
            .valid_for(Duration::from_secs(100));
        async { Ok::<_, Error>(token) }
    })
}

#[tokio::test(start_paused = true)]
async fn tokens_are_renewed_when_they_expire_or_are_rejected() {
    let script = Script::new(&[500, 500, 500, 401, 500, 401, 401]);
    let client = script.client().with_scheme("bearer", Credential::bearer(tokens()));
    let call =
        async || client.call(ListPetsRequest { cursor: None, limit: None }).await.unwrap_err();
    call().await;
    tokio::time::advance(Duration::from_secs(80)).await;
    call().await;
    tokio::time::advance(Duration::from_secs(15)).await;
    call().await;
    assert_eq!(script.sent("authorization"), ["Bearer t1", "Bearer t1", "Bearer t2"]);
    // the token is replaced once for each call
    call().await;
    assert_eq!(call().await.status().unwrap(), 401);
    assert_eq!(
        script.sent("authorization")[3..],
        ["Bearer t2", "Bearer t3", "Bearer t3", "Bearer t4"]
    );
}

#[tokio::test]
async fn a_failed_renewal() {
    let script = Script::default();
    let source =
        TokenSource::renewable(|| async { Err::<AccessToken, _>(Error::other("no network")) });
    let client = script.client().with_scheme("bearer", Credential::bearer(source));
    let error = client.call(ListPetsRequest { cursor: None, limit: None }).await.unwrap_err();
    assert_eq!(error.kind(), ErrorKind::Token, "{error:?}");
    assert_eq!(script.attempts(), 0);
}

#[tokio::test(start_paused = true)]
async fn a_failed_renewal_does_not_deny_the_effect_of_an_earlier_attempt() {
    let script = Script::new(&[503, 401]);
    let is_spent = std::sync::atomic::AtomicBool::new(false);
    let source = TokenSource::renewable(move || {
        let is_spent = is_spent.swap(true, std::sync::atomic::Ordering::Relaxed);
        async move { if is_spent { Err(Error::other("no network")) } else { Ok(AccessToken::new("t")) } }
    });
    let client = Client::new(script.clone()).with_scheme("bearer", Credential::bearer(source));
    let error = client.call(ListPetsRequest { cursor: None, limit: None }).await.unwrap_err();
    assert_eq!((error.kind(), error.is_not_done()), (ErrorKind::Token, false), "{error:?}");
    assert_eq!(script.attempts(), 2);
}

#[tokio::test(start_paused = true)]
async fn retries_of_idempotent_calls() {
    let delete = async |statuses: &[u16]| {
        let script = Script::new(statuses);
        let outcome = script.client().with_repetition(Repetition::default()).call(DELETE).await;
        (script.attempts(), outcome.is_ok())
    };
    assert_eq!(delete(&[0, 502, 204]).await, (3, true));
    assert_eq!(delete(&[504, 429, 502, 204]).await, (3, false));
    assert_eq!(delete(&[500]).await, (1, false));

    for (header, attempts) in [("x-key", 1), ("idempotency-key", 3)] {
        let script = Script::new(&[502, 502, 502]);
        let client = script.client().with_repetition(Repetition::default());
        let call = client.call(StartJobRequest { body: "paint".to_owned() });
        call.with_header(header, "1").await.unwrap_err();
        assert_eq!(script.attempts(), attempts, "{header}");
    }
}

#[tokio::test]
async fn each_call_has_a_span() {
    let client = Script::new(&[204]).client().named("pets");
    let log = logged(async { client.call(DELETE).await.unwrap() }).await;
    let expected = r#"call{otel.kind="client" contract="pets" operation="DeletePet" method="DELETE" path="/v1/pets/{id}" status=204}"#;
    assert!(log.contains(expected), "{log}");
}

#[tokio::test]
async fn a_test_double() {
    let double = TestDouble::default();
    let client = Client::new(double.clone()).without_repetition();
    let request =
        || PatchPetRequest { id: 7, body: types::PetPatch { name: None, age: None }.into() };
    double.respond::<PatchPetRequest>(200, &types::StoredPet { id: 7, name: "Rex".to_owned() });
    double.fail::<PatchPetRequest>();
    double.respond::<DeletePetRequest>(204, &());

    let PatchPetResponse::Ok(pet) = client.call(request()).await.unwrap();
    assert_eq!(pet.name, "Rex");
    for _ in 0..2 {
        let error = client.call(request()).await.unwrap_err();
        assert_eq!(error.kind(), ErrorKind::Transport, "{error:?}");
    }
    client.call(DELETE).await.unwrap();
    assert_eq!(double.requests::<PatchPetRequest>().len(), 3);
    assert_eq!(double.requests::<DeletePetRequest>()[0].uri(), "/v1/pets/1");

    let error = client.call(ListPetsRequest { cursor: None, limit: None }).await.unwrap_err();
    let cause = std::error::Error::source(&error).unwrap().to_string();
    assert_eq!(cause, "the test has no response for `GET /v1/pets`");
}
