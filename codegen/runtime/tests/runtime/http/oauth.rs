//! Tokens from an authorization server, and credentials that the document does not describe.

use super::client::Client;
use super::credentials::{Health, Session};
use super::ping::{PingError, PingRequest, PingResponse};
use axum::response::{IntoResponse, Redirect};
use counterpart::Body;
use counterpart::client::{
    Credential, Error, ErrorKind, MiddlewareTransport, OAuth2, OAuth2Error, OAuth2Flows,
    ReqwestTransport, TokenSource, Transport, TransportFuture, Verdict,
};
use http::{Request, Response, StatusCode};
use std::collections::VecDeque;
use std::error::Error as _;
use std::sync::{Arc, Mutex};
use std::time::Duration;
use tokio::time::{advance, sleep};

const SECRET: &str = "top-secret";

/// Keeps a line for each request, and sends the prepared responses after a second each. Afterwards
/// it sends 204.
#[derive(Clone, Default)]
struct Script {
    responses: Arc<Mutex<VecDeque<(u16, &'static str)>>>,
    requests: Arc<Mutex<Vec<String>>>,
}

impl Script {
    fn new(responses: &[(u16, &'static str)]) -> Self {
        Self {
            responses: Arc::new(Mutex::new(responses.iter().copied().collect())),
            ..Self::default()
        }
    }

    fn take(&self) -> Vec<String> {
        std::mem::take(&mut *self.requests.lock().unwrap())
    }

    fn note<B>(&self, request: &Request<B>, body: &[u8]) {
        let login =
            request.headers().get("authorization").map_or("-", |value| value.to_str().unwrap());
        let line = format!("{} {login} {}", request.uri(), String::from_utf8_lossy(body));
        self.requests.lock().unwrap().push(line.trim_end().to_owned());
    }

    /// Makes this the token endpoint.
    fn issuing(&self, login: OAuth2) -> OAuth2 {
        login.with_token_url("https://login.example/token?tenant=1").with_transport(self.clone())
    }

    fn client(&self, token: impl Into<TokenSource>) -> Client {
        Client::new(self.clone()).with_scheme("login", Credential::bearer(token))
    }
}

impl Transport for Script {
    fn send(&self, mut request: Request<Body>) -> TransportFuture<'_> {
        Box::pin(async move {
            let body = std::mem::take(request.body_mut()).bytes(1000).await.unwrap();
            self.note(&request, &body);
            sleep(Duration::from_secs(1)).await;
            let (status, body) = self.responses.lock().unwrap().pop_front().unwrap_or((204, ""));
            Ok(Response::builder().status(status).body(Body::from(body)).unwrap())
        })
    }
}

async fn ping(client: &Client) -> Result<PingResponse, Error<PingError>> {
    client.call(PingRequest {}).await
}

/// The reason why a single attempt gets no token.
async fn failure(client: &Client) -> OAuth2Error {
    let error = ping(&client.clone().without_repetition()).await.unwrap_err();
    assert!(error.is_not_done() && !format!("{error:?} {client:?}").contains(SECRET), "{error:?}");
    assert_eq!(error.kind(), ErrorKind::Token);
    error.source().unwrap().downcast_ref::<OAuth2Error>().unwrap().clone()
}

#[tokio::test(start_paused = true)]
async fn both_ways_to_authenticate_the_client() {
    let login = || OAuth2::client_credentials("a b", "c:d");
    for (login, expected) in [
        (login(), "Basic YStiOmMlM0Fk grant_type=client_credentials"),
        (
            login().with_secret_in_body(),
            "- grant_type=client_credentials&client_id=a+b&client_secret=c%3Ad",
        ),
        (
            login().with_scopes(["x", "y"]).with_parameter("audience", "a&b"),
            "Basic YStiOmMlM0Fk grant_type=client_credentials&scope=x+y&audience=a%26b",
        ),
        (
            OAuth2::refresh_token("app", "r1"),
            "- grant_type=refresh_token&refresh_token=r1&client_id=app",
        ),
        (
            OAuth2::refresh_token("a b", "r1").with_client_secret("c:d"),
            "Basic YStiOmMlM0Fk grant_type=refresh_token&refresh_token=r1",
        ),
    ] {
        let issuer = Script::new(&[(200, r#"{"access_token":"t1"}"#)]);
        let api = Script::default();
        ping(&api.client(issuer.issuing(login))).await.unwrap();
        assert_eq!(issuer.take(), [format!("/token?tenant=1 {expected}")]);
        assert_eq!(api.take(), ["/ping Bearer t1"]);
    }
}

#[tokio::test(start_paused = true)]
async fn a_token_is_taken_from_any_success() {
    for (status, media_type) in [
        (StatusCode::CREATED, "application/json"),
        (StatusCode::OK, "application/vnd.api+json"),
        (StatusCode::OK, "text/plain"),
    ] {
        let response = (status, [("content-type", media_type)], r#"{"access_token":"t1"}"#);
        let login = OAuth2::client_credentials("app", SECRET)
            .with_token_url("https://login.example/token")
            .with_transport(axum::Router::new().route("/token", axum::routing::post(response)));
        let api = Script::default();
        ping(&api.client(login)).await.unwrap();
        assert_eq!(api.take(), ["/ping Bearer t1"], "{status} {media_type}");
    }
}

#[tokio::test(start_paused = true)]
async fn tokens_are_kept_for_their_lifetime() {
    for (response, last) in [
        (r#"{"access_token":"t1","token_type":"bearer","expires_in":100}"#, "t2"),
        (r#"{"access_token":"t1","expires_in":"100","scope":["a"]}"#, "t2"),
        (r#"{"access_token":"t1","expires_in":99.5,"refresh_token":null}"#, "t2"),
        (r#"{"access_token":"t1","expires_in":-1}"#, "t1"),
        (r#"{"access_token":"t1","expires_in":1e300}"#, "t1"),
        (r#"{"access_token":"t1"}"#, "t1"),
    ] {
        let issuer = Script::new(&[(200, response), (200, r#"{"access_token":"t2"}"#)]);
        let api = Script::default();
        let client = api.client(issuer.issuing(OAuth2::client_credentials("app", SECRET)));
        for _ in 0..3 {
            ping(&client).await.unwrap();
            advance(Duration::from_secs(50)).await;
        }
        assert_eq!(
            api.take(),
            ["t1", "t1", last].map(|token| format!("/ping Bearer {token}")),
            "{response}"
        );
    }
}

#[tokio::test(start_paused = true)]
async fn errors_name_the_code_and_no_secret() {
    for (status, body, expected) in [
        (
            401,
            r#"{"error":"invalid_client","error_description":"top-secret"}"#,
            "and the error `invalid_client`",
        ),
        (200, r#"{"error":"bad_refresh_token"}"#, "and the error `bad_refresh_token`"),
        (201, r#"{"error":"bad_refresh_token"}"#, "and the error `bad_refresh_token`"),
        (202, "<p>top-secret</p>", "and no token"),
        (302, r#"{"access_token":"top-secret"}"#, "and no token"),
        (400, r#"{"error":"top-secret"}"#, "and no token"),
        (400, r#"{"error":"a\nb"}"#, "and no token"),
        (200, r#"{"access_token":["top-secret"]}"#, "and no token"),
        (200, r#"{"access_token":""}"#, "and no token"),
        (502, "<p>top-secret</p>", "and no token"),
        (503, "", "and no token"),
    ] {
        let issuer = Script::new(&[(status, body)]);
        let client =
            Script::default().client(issuer.issuing(OAuth2::client_credentials("app", SECRET)));
        let status = StatusCode::from_u16(status).unwrap();
        let errors: [OAuth2Error; 2] = tokio::join!(failure(&client), failure(&client)).into();
        for error in errors {
            assert_eq!(
                error.to_string(),
                format!("the token endpoint responded with {status} {expected}")
            );
            assert_eq!(error.status(), Some(status));
            assert_eq!(error.code(), expected.split('`').nth(1));
            assert_eq!(error.description(), (status == 401).then_some(SECRET));
        }
        assert_eq!(issuer.take().len(), 1);
    }
}

#[tokio::test(start_paused = true)]
async fn invalid_client_names_the_alternative_if_encoding_changed_the_credentials() {
    for (settings, is_named) in [
        (OAuth2::client_credentials("app", "ab+cd/ef="), true),
        (OAuth2::client_credentials("urn:app", "abcdef"), true),
        (OAuth2::client_credentials("app", "a-b_c.d*"), false),
        (OAuth2::client_credentials("app", "ab+cd/ef=").with_secret_in_body(), false),
    ] {
        let issuer = Script::new(&[(401, r#"{"error":"invalid_client"}"#)]);
        let text = failure(&Script::default().client(issuer.issuing(settings))).await.to_string();
        assert_eq!(text.ends_with("try `OAuth2::with_secret_in_body`"), is_named, "{text}");
    }
}

#[tokio::test(start_paused = true)]
async fn refused_credentials_are_not_sent_again() {
    for (status, requests, verdict) in
        [(401, 1, Verdict::Final), (429, 3, Verdict::Repeat), (500, 3, Verdict::Repeat)]
    {
        let issuer = Script::new(&[(status, ""); 3]);
        let client =
            Script::default().client(issuer.issuing(OAuth2::client_credentials("app", SECRET)));
        let error = ping(&client).await.unwrap_err();
        assert_eq!((issuer.take().len(), error.verdict()), (requests, verdict), "{status}");
    }
}

#[tokio::test]
async fn incomplete_settings_are_explained() {
    let login = || OAuth2::client_credentials("app", SECRET);
    for (login, expected) in [
        (login(), "`OAuth2::with_token_url`"),
        (login().with_token_url("/token"), "`OAuth2::with_transport`"),
        (login().with_token_url("localhost:8080/token"), "the token URL is invalid"),
    ] {
        assert!(!format!("{login:?}").contains(SECRET));
        let error = failure(&Script::default().client(login)).await;
        assert!(error.to_string().contains(expected), "{error}");
    }
}

/// A client with the refresh token `r1`, and the tokens that it has tried to store. Storing
/// `unstorable` fails once.
fn rotating(issuer: &Script, api: &Script) -> (Client, Arc<Mutex<Vec<String>>>) {
    let stored = Arc::new(Mutex::new(Vec::new()));
    let store = Arc::clone(&stored);
    let login = OAuth2::refresh_token("app", "r1").on_rotation(move |token: String| {
        let mut store = store.lock().unwrap();
        let fails = token == "unstorable" && !store.contains(&token);
        store.push(token);
        std::future::ready(if fails { Err("the disk is full") } else { Ok(()) })
    });
    (api.client(issuer.issuing(login)), stored)
}

fn refresh_tokens(issuer: &Script) -> Vec<String> {
    issuer.take().iter().map(|line| line.split(['=', '&']).nth(4).unwrap().to_owned()).collect()
}

#[tokio::test(start_paused = true)]
async fn a_new_refresh_token_is_stored_and_used() {
    let issuer = Script::new(&[
        (200, r#"{"access_token":"t1","refresh_token":"r2"}"#),
        (200, r#"{"access_token":"t2","refresh_token":"r2"}"#),
        (200, r#"{"access_token":"t3"}"#),
    ]);
    let api = Script::new(&[(401, ""), (204, ""), (401, "")]);
    let (client, stored) = rotating(&issuer, &api);
    ping(&client).await.unwrap();
    ping(&client).await.unwrap();
    assert_eq!(api.take(), ["t1", "t2", "t2", "t3"].map(|token| format!("/ping Bearer {token}")));
    assert_eq!(refresh_tokens(&issuer), ["r1", "r2", "r2"]);
    assert_eq!(*stored.lock().unwrap(), ["r2"]);
}

#[tokio::test(start_paused = true)]
async fn neither_a_cancelled_call_nor_a_failure_to_store_loses_the_refresh_token() {
    let issuer = Script::new(&[
        (200, r#"{"access_token":"t1","refresh_token":"r2"}"#),
        (200, r#"{"access_token":"t2","refresh_token":"unstorable"}"#),
        (200, r#"{"access_token":"t3"}"#),
    ]);
    let (client, stored) = rotating(&issuer, &Script::new(&[(401, "")]));
    assert!(tokio::time::timeout(Duration::from_millis(500), ping(&client)).await.is_err());
    assert_eq!(failure(&client).await.to_string(), "the new refresh token could not be stored");
    ping(&client).await.unwrap();
    assert_eq!(refresh_tokens(&issuer), ["r1", "r2", "unstorable"]);
    assert_eq!(*stored.lock().unwrap(), ["r2", "unstorable", "unstorable"]);
}

#[tokio::test(start_paused = true)]
async fn the_token_of_a_cancelled_call_is_used_while_it_is_fresh() {
    for (pause, expected) in [(0, "t1"), (10, "t1"), (200, "t2")] {
        let issuer = Script::new(&[
            (200, r#"{"access_token":"t1","expires_in":100}"#),
            (200, r#"{"access_token":"t2"}"#),
        ]);
        let api = Script::default();
        let client = api.client(issuer.issuing(OAuth2::client_credentials("app", SECRET)));
        for _ in 0..3 {
            assert!(tokio::time::timeout(Duration::from_millis(100), ping(&client)).await.is_err());
        }
        sleep(Duration::from_secs(pause)).await;
        ping(&client).await.unwrap();
        assert_eq!(api.take(), [format!("/ping Bearer {expected}")], "{pause}");
    }
}

#[test]
fn a_login_on_an_idle_runtime_blocks_no_other_runtime() {
    let runtime = || {
        let mut builder = tokio::runtime::Builder::new_current_thread();
        builder.enable_time().start_paused(true).build().unwrap()
    };
    let stored_slowly = OAuth2::refresh_token("app", "r1").on_rotation(|_| async {
        sleep(Duration::from_secs(1)).await;
        Ok::<_, std::io::Error>(())
    });
    // The first call ends while its token is being requested, or else stored.
    for (login, milliseconds) in [
        (OAuth2::client_credentials("app", SECRET), 500),
        (OAuth2::refresh_token("app", "r1"), 500),
        (stored_slowly, 1500),
    ] {
        let issuer = Script::new(&[(200, r#"{"access_token":"t","refresh_token":"r2"}"#); 2]);
        let client = Script::default().client(issuer.issuing(login)).without_repetition();
        let [idle, busy] = [runtime(), runtime()];
        let call_timeout = Duration::from_millis(milliseconds);

        idle.block_on(async {
            tokio::time::timeout(call_timeout, ping(&client)).await.unwrap_err()
        });
        busy.block_on(ping(&client)).unwrap();
        assert_eq!(issuer.take().len(), 2);
    }
}

/// Starts a server that issues tokens at every path that ends with `token`. Returns its address.
async fn serve(log: Script) -> String {
    let router = axum::Router::new().fallback(move |request: axum::extract::Request| {
        log.note(&request, b"");
        std::future::ready(match request.uri().path().rsplit('/').next() {
            Some("token") => {
                ([("content-type", "application/json")], r#"{"access_token":"t1"}"#).into_response()
            }
            Some("moved") => Redirect::temporary("/token").into_response(),
            _ => StatusCode::NO_CONTENT.into_response(),
        })
    });
    let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
    let address = listener.local_addr().unwrap().to_string();
    tokio::spawn(async move { axum::serve(listener, router).await });
    address
}

fn signed_in(transport: impl Transport + 'static, url: &str) -> Client {
    let login = OAuth2::client_credentials("app", SECRET).with_secret_in_body().with_token_url(url);
    Client::new(transport).with_scheme("login", Credential::bearer(login))
}

#[tokio::test]
async fn token_urls_are_resolved_against_the_base_url_without_its_credentials() {
    let api = Script::default();
    let issuer = Script::default();
    let base = format!("http://ada:pw@{}/api/v1?key=1", serve(api.clone()).await);
    let call = "/api/v1/ping?key=1 Bearer t1";
    for (url, target) in
        [("token", "/api/v1/token"), ("../token?a=b", "/api/token?a=b"), ("/token", "/token")]
    {
        ping(&signed_in(ReqwestTransport::new(&base), url)).await.unwrap();
        assert_eq!(api.take(), [format!("{target} -"), call.to_owned()]);
    }
    let url = format!("http://{}/token", serve(issuer.clone()).await);
    ping(&signed_in(Arc::new(ReqwestTransport::new(&base)), &url)).await.unwrap();
    assert_eq!(issuer.take(), ["/token -"]);
    assert_eq!(api.take(), [call]);
}

#[tokio::test]
async fn an_https_client_only_uses_an_http_token_url_if_it_is_told_to() {
    let issuer = Script::default();
    let url = &*format!("http://{}/token", serve(issuer.clone()).await).leak();
    let api = serve(Script::default()).await;
    let client = |scheme: &str, login: OAuth2| {
        let flows = OAuth2Flows { token_url: Some(url), refresh_url: Some(url), scopes: &[] };
        let base = format!("{scheme}://{api}");
        let transport = ReqwestTransport::with_builder(super::harness::reqwest_builder(), base);
        let client = Client::new(transport.unwrap()).without_repetition();
        client.with_scheme("login", Credential::oauth2(login, flows))
    };

    let logins: [fn() -> OAuth2; 2] =
        [|| OAuth2::client_credentials("app", SECRET), || OAuth2::refresh_token("app", SECRET)];
    for login in logins {
        let error = failure(&client("https", login())).await.to_string();
        assert!(error.contains("uses `http`") && error.contains("with_token_url"), "{error}");
        assert_eq!(issuer.take(), [""; 0]);

        // The API's server has no TLS, so the call fails after it has its token.
        let error = ping(&client("https", login().with_token_url(url))).await.unwrap_err();
        assert_ne!(error.kind(), ErrorKind::Token);
        ping(&client("http", login())).await.unwrap();
        assert_eq!(issuer.take().len(), 2);
    }
}

#[tokio::test]
async fn the_secret_follows_no_redirect() {
    let log = Script::default();
    let base = format!("http://{}", serve(log.clone()).await);
    let builder = super::harness::reqwest_builder;
    for client in [
        signed_in(ReqwestTransport::new(&base), "moved"),
        signed_in(ReqwestTransport::with_builder(builder(), &base).unwrap(), "moved"),
        signed_in(
            MiddlewareTransport::with_builder(builder(), &base, |client| client).unwrap(),
            "moved",
        ),
    ] {
        assert_eq!(failure(&client).await.status(), Some(StatusCode::TEMPORARY_REDIRECT));
        assert_eq!(log.take(), ["/moved -"]);
    }
}

#[tokio::test(start_paused = true)]
async fn an_undocumented_credential_is_sent_unless_the_operation_is_public() {
    let api = Script::default();
    let client = Client::new(api.clone()).with_credential(Credential::basic("ada", "pw"));
    ping(&client).await.unwrap();
    client.call(Health {}).await.unwrap();
    let client = client.with_scheme("session", Credential::cookie("sid", "1"));
    client.call(Session { note: None }).await.unwrap();
    assert_eq!(api.take(), ["/ping Basic YWRhOnB3", "/health -", "/session Basic YWRhOnB3"]);
}
