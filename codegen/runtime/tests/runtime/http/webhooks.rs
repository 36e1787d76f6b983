//! Subscribers, receivers and signatures.

use super::harness::run;
use axum::extract::Request;
use counterpart::Body;
use counterpart::client::Transport;
use counterpart::server::{
    self, Call, Exchange, Failure, HandlerFuture, Operation, Options, Phase, Service, Surface,
};
use counterpart::webhooks::{RawRequest, Receiver, Subscriber};
use counterpart::{problems, request, responses};
use std::future::{Ready, ready};
use std::sync::{Arc, Mutex};

request! {
    pub struct PaidRequest: POST "/order%20paid" {
        pub attempt: Option<i32> = query("attempt").whole() => optional i32(1, 9),
    }
}
request! {
    pub struct SentRequest: POST "/sent" {}
}
responses! {
    pub enum Stored {
        204 NoContent,
    }
}
problems! {
    pub enum Never {}
}

static SURFACE: Surface = Surface {
    contract: "shop",
    version: "1.0.0",
    phases: &[Phase::Parameter],
    schemes: &[],
    responses: &[],
    service_errors: &[],
    operations: &[
        Operation { id: "Paid", ..Operation::of::<PaidRequest, Stored>() },
        Operation { id: "Sent", ..Operation::of::<SentRequest, Stored>() },
    ],
};

/// The operation, target and raw body of each call.
#[derive(Clone, Default)]
struct Inbox(Arc<Mutex<Vec<String>>>);

impl Inbox {
    fn service(&self) -> Service {
        let mut options = Options::default();
        options.body_limit = 40;
        Service::new(&SURFACE, self.clone()).with_options(options)
    }

    fn store<Q>(&self, call: &Call, _: &Q) -> Ready<Result<Stored, Failure<Never>>> {
        let body = call.raw_body().map_or("-".into(), String::from_utf8_lossy);
        self.0.lock().unwrap().push(format!("{} {} {body}", call.operation(), call.uri()));
        ready(Ok(Stored::NoContent))
    }

    fn calls(&self) -> Vec<String> {
        self.0.lock().unwrap().clone()
    }
}

impl server::Handler for Inbox {
    fn call<'a>(&'a self, exchange: Exchange<'a>) -> HandlerFuture<'a> {
        match exchange.operation() {
            "Paid" => exchange.respond(|call, request: PaidRequest| self.store(&call, &request)),
            _ => exchange.respond(|call, request: SentRequest| self.store(&call, &request)),
        }
    }
}

/// Stands in for a MAC.
fn signature(body: &[u8]) -> String {
    body.iter().map(|byte| u32::from(*byte)).sum::<u32>().to_string()
}

fn is_signed(request: &RawRequest<'_>) -> bool {
    request.header("x-signature") == Some(&signature(request.body()))
}

fn post(target: &str, body: &'static str, signatures: &[&str]) -> http::Request<Body> {
    let signed = |request: http::request::Builder, text: &&str| {
        request.header("x-signature", signature(text.as_bytes()))
    };
    signatures.iter().fold(http::Request::post(target), signed).body(Body::from(body)).unwrap()
}

async fn status(transport: &impl Transport, request: http::Request<Body>) -> u16 {
    transport.send(request).await.unwrap().status().as_u16()
}

#[test]
fn a_subscriber_keeps_path_and_query() {
    run(async {
        let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
        let origin = format!("http://{}", listener.local_addr().unwrap());
        let echo = axum::Router::new().fallback(async |request: Request| request.uri().to_string());
        tokio::spawn(async move { axum::serve(listener, echo).await });
        for (given, own, sent) in [
            ("", "/paid", "/"),
            ("?a=1", "/paid", "/?a=1"),
            ("/in", "/paid", "/in"),
            ("/in/#top\n", "/paid", "/in/"),
            ("//a%2Fb/?k=%3D&k=b@c&flag", "/paid", "//a%2Fb/?k=%3D&k=b@c&flag"),
            ("/in", "/paid?n=2", "/in?n=2"),
            ("/in?n=1", "/paid?n=2", "/in?n=1&n=2"),
        ] {
            let response = Subscriber::trusted(&format!("{origin}{given}"))
                .send(post(own, "", &[]))
                .await
                .unwrap();
            assert_eq!(response.into_body().bytes(100).await.unwrap(), sent, "{given}");
        }
    });
}

#[test]
fn a_public_subscriber_only_reaches_loopback_as_its_proxy() {
    use counterpart::webhooks::SubscriberPool;

    run(async {
        let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
        let port = listener.local_addr().unwrap().port();
        println!("listening on port {port}");
        let echo = axum::Router::new().fallback(async |request: Request| request.uri().to_string());
        tokio::spawn(async move { axum::serve(listener, echo).await });

        let direct = SubscriberPool::public(reqwest::Client::builder().no_proxy()).unwrap();
        let proxy = reqwest::Proxy::all(format!("http://localhost:{port}")).unwrap();
        let proxied = SubscriberPool::public(reqwest::Client::builder().proxy(proxy)).unwrap();
        let url = |host: &str| format!("http://{host}:{port}/in");
        let hosts =
            ["localhost", "LOCALHOST", "127.0.0.1", "0x7f.1", "2130706433", "[::ffff:7f00:1]"];
        let subscribers = hosts.map(|host| direct.subscriber(&url(host))).into_iter();
        let others = [Subscriber::public(&url("127.0.0.1")), proxied.subscriber(&url("127.0.0.1"))];
        for subscriber in subscribers.chain(others) {
            let error = subscriber.send(post("/", "", &[])).await.unwrap_err();
            assert!(error.is_not_sent() && format!("{error:?}").contains("no public"), "{error:?}");
        }

        let subscriber = proxied.subscriber("http://shop.invalid/in");
        let response = subscriber.send(post("/", "", &[])).await.unwrap();
        assert_eq!(response.into_body().bytes(100).await.unwrap(), "http://shop.invalid/in");
    });
}

#[test]
fn nothing_is_sent_with_an_invalid_url_or_signature() {
    run(async {
        let inbox = Inbox::default();
        let subscriber = |url| Subscriber::with_transport(inbox.service(), url);
        let urls = [
            "/sent?secret",
            "ftp://a.example/sent?secret",
            "http://a.example/sent?secret b",
            "http://a\\@b/sent?secret",
        ];
        let unsignable = subscriber("http://a.example/sent?secret")
            .with_signature(|_| [("x-signature", "a\nb")]);
        for subscriber in urls.map(subscriber).into_iter().chain([unsignable]) {
            let error = subscriber.send(post("/sent", "", &[])).await.unwrap_err();
            assert!(
                error.is_not_sent() && !format!("{error:?} {subscriber:?}").contains("secret"),
                "{error:?}"
            );
        }
        assert_eq!(inbox.calls(), [""; 0]);
    });
}

#[test]
fn a_signature_covers_a_stream_and_replaces_a_placeholder() {
    run(async {
        let inbox = Inbox::default();
        let receiver =
            Receiver::one::<SentRequest>(inbox.service()).with_signature_check(is_signed);
        let subscriber =
            Subscriber::with_transport(axum::Router::from(receiver), "https://a.example/in")
                .with_signature(|request| [("x-signature", signature(request.body()))]);
        let stream = post("/sent", " [ 1 ]", &["placeholder"]).map(Body::from_http);
        assert_eq!(status(&subscriber, stream).await, 204);
        assert_eq!(inbox.calls(), ["Sent /in  [ 1 ]"]);
    });
}

#[test]
fn a_receiver_checks_the_signature_before_anything_else() {
    const PAID: &str = r#"{ "type": "order paid" }"#;
    const SENT: &str = r#"{"type":"Sent"}"#;
    const UNKNOWN: &str = r#"{"type":"lost"}"#;
    const LARGE: &str = r#"{"type":"Sent","more":"than the limit of bytes"}"#;
    run(async {
        let inbox = Inbox::default();
        let select = |request: &RawRequest<'_>| {
            assert!(is_signed(request) && request.body() != b"panic");
            request.property("type")
        };
        let receiver = Receiver::select(inbox.service(), select).with_signature_check(is_signed);
        let app = axum::Router::new().route_service("/in", receiver);
        for (request, expected) in [
            (post("/in?attempt=2", PAID, &[PAID]), 204),
            (post("/in", SENT, &[SENT]), 204),
            (post("/in", PAID, &[]), 401),
            (post("/in", PAID, &[SENT]), 401),
            (post("/in", PAID, &[PAID, SENT]), 401),
            (post("/in?attempt=0", PAID, &[]), 401),
            (post("/in?attempt=0", PAID, &[PAID]), 400),
            (post("/in", UNKNOWN, &[UNKNOWN]), 404),
            (post("/in", "{", &["{"]), 404),
            (post("/in", LARGE, &[LARGE]), 413),
            (post("/in", "panic", &["panic"]), 500),
        ] {
            let shown = format!("{request:?}");
            assert_eq!(status(&app, request).await, expected, "{shown}");
        }
        let mut put = post("/in", SENT, &[SENT]);
        *put.method_mut() = http::Method::PUT;
        assert_eq!(status(&app, put).await, 405);
        assert_eq!(
            inbox.calls(),
            [format!("Paid /in?attempt=2 {PAID}"), format!("Sent /in {SENT}")]
        );
    });
}

#[test]
fn selected_operations_of_a_service_need_a_signature() {
    run(async {
        let inbox = Inbox::default();
        let service = inbox
            .service()
            .for_webhooks()
            .with_signature_check(|operation| operation.id == "Sent", is_signed);
        let receiver = Receiver::one::<SentRequest>(service.clone()).without_signature_check();
        let receiver = axum::Router::from(receiver);
        assert_eq!(status(&receiver, post("/order%20paid", "a", &[])).await, 401);
        let refused = service.send(post("/%73ent", "a", &["b"])).await.unwrap();
        assert_eq!(
            (refused.status().as_u16(), &refused.headers()["www-authenticate"]),
            (401, &"Signature".parse().unwrap())
        );
        assert_eq!(status(&service, post("/sent", "a", &["a"])).await, 204);
        assert_eq!(status(&service, post("/order%20paid", "", &[])).await, 204);
        assert_eq!(inbox.calls(), ["Sent /sent a", "Paid /order%20paid -"]);
    });
}
