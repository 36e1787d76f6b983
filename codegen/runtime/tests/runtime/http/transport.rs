//! Requests and errors of the transport over reqwest.

use super::bank::{CancelRequest, ChargeRequest};
use super::client::Client;
use super::operations::{UploadOk, UploadResponse};
use super::ping::{PingError, PingRequest};
use counterpart::client::{
    Credential, Error, ErrorKind, MiddlewareTransport, Repetition, ReqwestTransport, Verdict,
};
use counterpart::webhooks::{Subscriber, SubscriberPool};
use reqwest_middleware::{ClientBuilder, Next, RequestBuilder};
use std::io::Write;
use std::pin::Pin;
use std::time::Duration;
use tokio::io::{AsyncBufReadExt, AsyncWriteExt, BufReader};
use tokio::net::TcpListener;
use tokio::task::JoinHandle;

/// A server for one request, which it returns. Afterwards its port is closed.
async fn once(response: Vec<u8>) -> (String, JoinHandle<String>) {
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let address = listener.local_addr().unwrap().to_string();
    let server = tokio::spawn(async move {
        let mut stream = BufReader::new(listener.accept().await.unwrap().0);
        let mut request = String::new();
        drop(listener);
        while !request.ends_with("\r\n\r\n") {
            assert_ne!(stream.read_line(&mut request).await.unwrap(), 0);
        }
        stream.write_all(&response).await.unwrap();
        request
    });
    (address, server)
}

fn client(base: &str) -> Client {
    Client::new(ReqwestTransport::new(base))
        .without_repetition()
        .with_scheme("key", Credential::query("api_key", "SECRET"))
}

async fn call(client: &Client) -> Result<UploadResponse, Error<PingError>> {
    client.call_as(PingRequest {}).await
}

#[tokio::test]
async fn errors_tell_whether_the_request_was_sent_and_hide_its_key() {
    let (address, server) = once(Vec::new()).await;
    let broken = call(&client(&format!("http://{address}"))).await.unwrap_err();
    assert!(server.await.unwrap().starts_with("GET /ping?api_key=SECRET "));
    assert!(!broken.is_not_done());
    let text = "no response arrived, but the server may have received the request";
    assert!(broken.to_string().ends_with(text), "{broken}");
    assert!(!format!("{broken:?}").contains("SECRET"), "{broken:?}");

    for (base, text) in [
        (
            &*format!("http://{address}"),
            "the server cannot be reached, so the request was not sent",
        ),
        ("localhost:8080", "the request cannot be sent"),
    ] {
        let error = call(&client(base)).await.unwrap_err();
        assert!(error.is_not_done() && error.to_string().contains(text), "{error:?}");
        assert!(!format!("{error:?}").contains("SECRET"), "{error:?}");
    }
}

#[tokio::test]
async fn an_error_names_the_origin_or_the_fault_of_the_base_url() {
    let (address, _server) = once(Vec::new()).await;
    let broken = client(&format!("http://ada:SECRET@{address}/SECRET?key=SECRET"));
    let text = broken.call(CancelRequest {}).await.unwrap_err().to_string();
    assert!(
        text.starts_with(&format!(
            "Cancel (DELETE /charges) at http://{address} failed: no response"
        )),
        "{text}"
    );

    let invalid = client("/api/v1").with_repetition(Repetition::default());
    let error = invalid.call(CancelRequest {}).await.unwrap_err();
    let expected = "Cancel (DELETE /charges) failed: the request cannot be sent: the text is not \
                    a valid base URL: it must begin with `http://` or `https://`";
    assert_eq!((error.to_string().as_str(), error.verdict()), (expected, Verdict::Final));
}

#[tokio::test]
async fn the_outcome_stays_unknown_if_only_the_retry_is_not_sent() {
    let policy = Repetition::default().attempts(2).backoff(Duration::ZERO, Duration::ZERO);
    let (address, _server) = once(Vec::new()).await;
    let client = client(&format!("http://{address}")).with_repetition(policy);
    let error = call(&client).await.unwrap_err();
    assert!(!error.is_not_done(), "{error:?}");
    let cause = std::error::Error::source(&error).unwrap().to_string();
    assert_eq!(cause, "the server cannot be reached, so the request was not sent");
}

#[tokio::test]
async fn the_base_url_gzip_and_charsets_are_honoured() {
    let head = "HTTP/1.1 200 OK\r\ncontent-type: text/plain;charset=ISO-8859-1\r\ncontent-encoding: gzip\r\n\r\n";
    let mut encoder =
        flate2::write::GzEncoder::new(head.as_bytes().to_vec(), flate2::Compression::fast());
    encoder.write_all(b"K\xf6ln").unwrap();
    let (address, server) = once(encoder.finish().unwrap()).await;
    let response =
        call(&client(&format!("http://ada:p%40ss@{address}/v1?api-version=1"))).await.unwrap();
    assert!(
        matches!(&response, UploadResponse::Ok(UploadOk::Text(text)) if text == "Köln"),
        "{response:?}"
    );
    let request = server.await.unwrap();
    for line in [
        "GET /v1/ping?api-version=1&api_key=SECRET HTTP/1.1\r\n",
        "authorization: Basic YWRhOnBAc3M=\r\n",
        "accept-encoding: gzip\r\n",
        "user-agent: counterpart/",
    ] {
        assert!(request.contains(line), "{request}");
    }
}

counterpart::responses! {
    pub enum Download {
        200 Json(String) = json("application/json").plain_string() => string,
        201 Bytes(counterpart::Body) = bytes("*/*"),
        202 Lines(counterpart::Lines<String>) = lines("application/json") => string,
    }
}

/// Asks for `encoding` explicitly, and receives `body` labeled with it.
async fn download(
    status: u16,
    encoding: &'static str,
    body: &[u8],
) -> Result<Download, Error<PingError>> {
    let head = format!(
        "HTTP/1.1 {status} OK\r\ncontent-type: application/json\r\n\
         content-encoding: {encoding}\r\n\r\n"
    );
    let (address, _server) = once([head.as_bytes(), body].concat()).await;
    let client = client(&format!("http://{address}")).with_header("accept-encoding", encoding);
    client.with_body_limit(1000).call_as(PingRequest {}).await
}

fn gzip(text: &str) -> Vec<u8> {
    let mut encoder = flate2::write::GzEncoder::new(Vec::new(), flate2::Compression::fast());
    encoder.write_all(text.as_bytes()).unwrap();
    encoder.finish().unwrap()
}

#[tokio::test]
async fn with_an_explicit_accept_encoding_only_bytes_stay_compressed() {
    let packed = gzip("\"a\"\n");
    let json = download(200, "gzip", &packed).await.unwrap();
    assert!(matches!(json, Download::Json(text) if text == "a"));
    let Ok(Download::Bytes(body)) = download(201, "gzip", &packed).await else {
        panic!("no bytes")
    };
    assert_eq!(body.bytes(1000).await.unwrap(), packed);
    let Ok(Download::Lines(mut lines)) = download(202, "gzip", &packed).await else {
        panic!("no lines")
    };
    assert_eq!(super::shop::next(&mut lines).await.unwrap().unwrap(), "a");

    let large = download(200, "gzip", &gzip(&" ".repeat(2000))).await.unwrap_err();
    assert_eq!(large.kind(), ErrorKind::TooLarge, "{large:?}");
    let brotli = download(200, "br", b"\x8b\x01").await.unwrap_err();
    assert!(brotli.to_string().contains("can't decompress `br`"), "{brotli}");
}

#[tokio::test]
async fn no_transport_follows_redirects() {
    type Connect<'a> = &'a dyn Fn(&str) -> Client;
    let builder =
        || super::harness::reqwest_builder().redirect(reqwest::redirect::Policy::limited(5));
    let cases: [Connect; 5] = [
        &|url| Client::new(ReqwestTransport::new(url)),
        &|url| Client::new(ReqwestTransport::with_builder(builder(), url).unwrap()),
        &|url| Client::new(Subscriber::trusted(url)),
        &|url| Client::new(SubscriberPool::trusted(builder()).unwrap().subscriber(url)),
        &|url| {
            Client::new(MiddlewareTransport::with_builder(builder(), url, |client| client).unwrap())
        },
    ];
    for (index, connect) in cases.into_iter().enumerate() {
        let (other, _other_server) =
            once(b"HTTP/1.1 418 Other\r\ncontent-length: 0\r\n\r\n".to_vec()).await;
        let redirect =
            format!("HTTP/1.1 307 Moved\r\nlocation: http://{other}/\r\ncontent-length: 0\r\n\r\n");
        let (address, _server) = once(redirect.into_bytes()).await;
        let error = call(&connect(&format!("http://{address}"))).await.unwrap_err();
        assert_eq!(error.status().unwrap(), 307, "case {index}");
    }
}

type MiddlewareFuture<'a> =
    Pin<Box<dyn Future<Output = reqwest_middleware::Result<reqwest::Response>> + Send + 'a>>;

/// Middleware that fetches the `Location` of each response.
fn follow<'a>(
    request: reqwest::Request,
    extensions: &'a mut http::Extensions,
    next: Next<'a>,
) -> MiddlewareFuture<'a> {
    Box::pin(async move {
        let redirect = next.clone().run(request, extensions).await?;
        let location = redirect.headers()["location"].to_str().unwrap().parse().unwrap();
        next.run(reqwest::Request::new(http::Method::GET, location), extensions).await
    })
}

#[tokio::test]
async fn a_refusal_after_a_redirect_does_not_deny_the_work() {
    let (other, _other_server) =
        once(b"HTTP/1.1 429 Later\r\ncontent-length: 0\r\n\r\n".to_vec()).await;
    let created =
        format!("HTTP/1.1 303 Done\r\nlocation: http://{other}/\r\ncontent-length: 0\r\n\r\n");
    let (address, _server) = once(created.into_bytes()).await;

    let builder = super::harness::reqwest_builder();
    let add = |client: ClientBuilder| client.with(follow);
    let transport =
        MiddlewareTransport::with_builder(builder, format!("http://{address}"), add).unwrap();
    let error = Client::new(transport).call(ChargeRequest {}).await.unwrap_err();
    assert_eq!(
        (error.status().map(u16::from), error.verdict()),
        (Some(429), Verdict::OutcomeUnknown)
    );
}

/// Middleware that sends each request again after a failure.
fn twice<'a>(
    request: reqwest::Request,
    extensions: &'a mut http::Extensions,
    next: Next<'a>,
) -> MiddlewareFuture<'a> {
    Box::pin(async move {
        let first = next.clone().run(request.try_clone().unwrap(), extensions).await;
        if first.is_ok() { first } else { next.run(request, extensions).await }
    })
}

#[tokio::test]
async fn a_request_that_middleware_has_repeated_does_not_count_as_not_sent() {
    let (address, server) = once(Vec::new()).await;
    let builder = super::harness::reqwest_builder();
    let add = |client: ClientBuilder| {
        client.with(twice).with_init(|request: RequestBuilder| request.header("x-tenant", "acme"))
    };
    let transport =
        MiddlewareTransport::with_builder(builder, format!("http://{address}/v1"), add).unwrap();
    let client = Client::new(transport)
        .without_repetition()
        .with_scheme("key", Credential::query("api_key", "SECRET"));
    let error = call(&client).await.unwrap_err();
    let request = server.await.unwrap();
    for line in [
        "GET /v1/ping?api_key=SECRET HTTP/1.1\r\n",
        "x-tenant: acme\r\n",
        "accept-encoding: gzip\r\n",
    ] {
        assert!(request.contains(line), "{request}");
    }
    let cause = std::error::Error::source(&error)
        .unwrap()
        .downcast_ref::<reqwest_middleware::Error>()
        .unwrap();
    assert!(cause.is_connect() && !error.is_not_done(), "{error:?}");
    assert!(!format!("{error:?}").contains("SECRET"), "{error:?}");
}
