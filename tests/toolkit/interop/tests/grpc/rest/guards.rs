//! Authenticators, limits and deadlines hold for REST as they do for gRPC.

use std::convert::Infallible;
use std::time::Duration;

use bytes::Bytes;
use counterpart_core::path_template::{PathTemplate, Segment};
use counterpart_interop_tests::library::grpc::rest::RestLayer;
use counterpart_interop_tests::library::grpc::{self, Call, Failure, Status, StatusError};
use counterpart_interop_tests::library::library::{self, Client};
use counterpart_interop_tests::library::types::library::v1::BookName;
use counterpart_interop_tests::library::{FILE_DESCRIPTOR_SET, REST_BINDINGS};
use futures::{StreamExt as _, stream};
use http::{Request, Response};
use http_body::Frame;
use http_body_util::{BodyExt as _, Full, StreamBody};
use serde_json::{Value, json};
use tonic::body::Body;
use tonic::codegen::Service as _;
use tonic::transport::server::TcpIncoming;
use tower::limit::GlobalConcurrencyLimitLayer;
use tower::load_shed::LoadShedLayer;
use tower_layer::Layer as _;

use super::http_client;
use crate::library::{Library, serve_service};

type Server = grpc::Server<library::Routes<Library>>;

const CREATE: &str = "/v1/shelves/1/books?bookId=emma";
const IMPORT: &str = "/v1/books:import";

async fn call(server: Server, request: Request<Body>) -> Response<Body> {
    RestLayer::new(REST_BINDINGS).layer(server).call(request).await.unwrap()
}

/// Returns the status and the `message` of the error, if there is one.
async fn outcome(server: Server, request: Request<Body>) -> (u16, String) {
    let (head, body) = call(server, request).await.into_parts();
    let json: Value = serde_json::from_slice(&body.collect().await.unwrap().to_bytes()).unwrap();
    (head.status.as_u16(), json["message"].as_str().unwrap_or_default().to_owned())
}

fn request(method: &str, path: &str, body: Body) -> Request<Body> {
    Request::builder().method(method).uri(path).body(body).unwrap()
}

fn text(text: &str) -> Body {
    Body::new(Full::new(Bytes::from(text.to_owned())))
}

/// A body that sends some spaces, and then neither more nor its end.
fn stalled(spaces: usize) -> Body {
    let frames = stream::repeat_with(|| Ok::<_, Infallible>(Frame::data(Bytes::from_static(b" "))));
    Body::new(StreamBody::new(frames.take(spaces).chain(stream::pending())))
}

async fn authenticate(call: Call) -> Result<String, Failure<StatusError>> {
    let token = call.metadata().get("authorization").and_then(|token| token.to_str().ok());
    Ok(token.ok_or_else(|| Status::unauthenticated("Bearer"))?.to_owned())
}

#[tokio::test]
async fn one_port_serves_both_with_the_same_authenticator() {
    let url = format!(
        "http://{}",
        serve_service(REST_BINDINGS, library::service(Library).authenticate(authenticate))
    );
    let get = || http_client().get(format!("{url}/v1/books/mine"));
    let refused = get().send().await.unwrap();
    assert_eq!(refused.status(), 401);
    assert_eq!(refused.headers()["www-authenticate"], "Bearer");
    let body = get().header("authorization", "Ann").send().await.unwrap().text().await.unwrap();
    assert!(body.contains(r#""title":"Ann""#), "{body}");

    let client = Client::new(grpc::connect(url.as_str()).await.unwrap())
        .with_metadata("authorization", "Bo")
        .unwrap();
    assert_eq!(
        client
            .get_book(BookName { name: "books/mine".to_owned() })
            .await
            .unwrap()
            .into_inner()
            .title,
        "Bo"
    );
}

#[tokio::test(start_paused = true)]
async fn no_body_of_an_unknown_caller_is_read() {
    for binding in REST_BINDINGS.bindings {
        let template = PathTemplate::parse(binding.template).unwrap();
        let segments = template.segments.iter().map(|segment| match segment {
            Segment::Literal(text) => format!("/{text}"),
            _ => "/1".to_owned(),
        });
        let path: String =
            segments.chain(template.verb.iter().map(|verb| format!(":{verb}"))).collect();
        let server = library::service(Library).authenticate(authenticate);
        assert_eq!(
            call(server, request(binding.http_method, &path, stalled(0))).await.status(),
            401,
            "{path}"
        );
    }
}

#[tokio::test(start_paused = true)]
async fn the_limit_of_messages_holds_for_a_body_before_it_is_complete() {
    let server = || library::service(Library).max_decoding_message_size(100);
    let refusal = (400, "the request is larger than 100 bytes".to_owned());
    for path in [CREATE, IMPORT] {
        assert_eq!(
            outcome(server(), request("POST", path, text(&format!("{:100}", "{}")))).await.0,
            200
        );
        assert_eq!(
            outcome(server(), request("POST", path, text(&format!("{:101}", "{}")))).await,
            refusal
        );
        assert_eq!(outcome(server(), request("POST", path, stalled(101))).await, refusal);
    }
    // Each is less than 100 bytes of JSON, and more as messages.
    assert_eq!(outcome(server(), request("POST", IMPORT, text(&"{}".repeat(40)))).await, refusal);
    let notes = json!({ "notes": { "n".repeat(40): { "a": 1, "b": 1, "c": 1 } } }).to_string();
    assert_eq!(
        outcome(server(), request("PATCH", "/v1/shelves/1/books/2", text(&notes))).await,
        refusal
    );
}

#[tokio::test]
async fn ignored_parameters_count_for_each_message_of_a_stream() {
    let bindings = counterpart_grpc::rest_bindings! {
        FILE_DESCRIPTOR_SET;
        "POST" "/authors" => "/library.v1.Library/ImportBooks" body "author",
    };
    let mut server = RestLayer::new(bindings)
        .lenient()
        .layer(library::service(Library).max_decoding_message_size(100));
    let path = format!("/authors?{}", "a&".repeat(30));
    for (messages, status) in [("{}{}", 200), ("{}{}{}", 400)] {
        assert_eq!(
            server.call(request("POST", &path, text(messages))).await.unwrap().status(),
            status
        );
    }
}

#[tokio::test(start_paused = true)]
async fn a_slow_body_ends_at_the_deadline_or_at_its_own_limit() {
    let mut slow = request("POST", CREATE, stalled(1));
    slow.headers_mut().insert("grpc-timeout", "1S".parse().unwrap());
    assert_eq!(
        outcome(library::service(Library), slow).await,
        (504, "the deadline has passed".to_owned())
    );
    let without_deadline =
        outcome(library::service(Library), request("POST", CREATE, stalled(1))).await;
    assert_eq!(without_deadline, (504, "the request body did not arrive in time".to_owned()));
}

/// Returns a listener on loopback, and the URL of a call whose handler never returns.
fn listen() -> (TcpIncoming, String) {
    let incoming = TcpIncoming::bind(([127, 0, 0, 1], 0).into()).unwrap();
    let url = format!("http://{}/v1/books/forever", incoming.local_addr().unwrap());
    (incoming, url)
}

#[tokio::test]
async fn the_timeout_of_the_server_is_an_error() {
    let (incoming, url) = listen();
    let builder = grpc::rest::server(REST_BINDINGS).timeout(Duration::from_millis(1));
    tokio::spawn(builder.add_service(library::service(Library)).serve_with_incoming(incoming));
    assert_eq!(http_client().get(url).send().await.unwrap().status(), 504);
}

#[tokio::test(start_paused = true)]
async fn the_timeout_of_the_server_holds_for_grpc_too() {
    let mut slow = request("POST", "/library.v1.Library/GetBook", stalled(0));
    slow.headers_mut().insert("content-type", "application/grpc".parse().unwrap());
    let mut server = RestLayer::new(REST_BINDINGS)
        .timeout(Duration::from_secs(1))
        .layer(library::service(Library));
    assert_eq!(server.call(slow).await.unwrap().headers()["grpc-status"], "4");
}

#[tokio::test]
async fn a_call_that_is_shed_is_an_error() {
    let (incoming, url) = listen();
    let builder = grpc::rest::server(REST_BINDINGS);
    let builder = builder.layer(LoadShedLayer::new()).layer(GlobalConcurrencyLimitLayer::new(0));
    let serving = builder.add_service(library::service(Library)).serve_with_incoming(incoming);
    let calling = http_client().get(url).send();
    tokio::select! {
        result = serving => panic!("the server has ended: {result:?}"),
        response = calling => assert_eq!(response.unwrap().status(), 429),
    }
}

#[tokio::test]
async fn deep_nesting_is_an_error_of_the_caller() {
    // Each object of a `Struct` is three messages, and `Book` is the first.
    for (depth, status) in [(33, 200), (34, 400), (126, 400), (10_000, 400)] {
        let body = format!("{{\"notes\":{}1{}}}", "{\"a\":".repeat(depth), "}".repeat(depth));
        assert_eq!(
            outcome(library::service(Library), request("POST", CREATE, text(&body))).await.0,
            status,
            "{depth}"
        );
    }
}

#[tokio::test]
async fn a_misspelled_value_does_not_erase_a_field() {
    let patch = |body| {
        outcome(library::service(Library), request("PATCH", "/v1/shelves/1/books/2", text(body)))
    };
    assert_eq!(patch(r#"{"genre":"GENRE_NOVEL"}"#).await.0, 200);
    let refusal = (400, "invalid request body: genre: `Genre` has no value `NOVEL`".to_owned());
    assert_eq!(patch(r#"{"genre":"NOVEL"}"#).await, refusal);

    // A lenient server drops such a value elsewhere, but not from a partial update.
    let mut lenient = RestLayer::new(REST_BINDINGS).lenient().layer(library::service(Library));
    let misspelled = request("PATCH", "/v1/shelves/1/books/2", text(r#"{"genre":"NOVEL"}"#));
    assert_eq!(lenient.call(misspelled).await.unwrap().status(), 400);
}

#[tokio::test]
async fn the_path_replaces_the_body_and_shares_its_oneofs() {
    let bindings = counterpart_grpc::rest_bindings! {
        FILE_DESCRIPTOR_SET;
        "POST" "/born/{author.born}" => "/library.v1.Library/ListBooks" body "*" response "request",
        "POST" "/up/{ascending}" => "/library.v1.Library/ListBooks" body "*",
        "POST" "/down" => "/library.v1.Library/ListBooks" body "descending",
    };
    let post = async |path, body| {
        // By default, a body that contradicts the path is refused.
        let mut server = RestLayer::new(bindings).lenient().layer(library::service(Library));
        let response = server.call(request("POST", path, text(body))).await.unwrap();
        let bytes = response.into_body().collect().await.unwrap().to_bytes();
        serde_json::from_slice::<Value>(&bytes).unwrap()
    };

    // Zero has no record that could follow the one of the body.
    let listed = post("/born/0", r#"{"author":{"givenName":"Jane","born":1775}}"#).await;
    assert_eq!(listed["author"], json!({ "givenName": "Jane", "born": 0 }));
    assert_eq!(
        post("/up/title", r#"{"descending":""}"#).await["message"],
        "invalid path parameter `ascending`: another field of `order` is set"
    );
    assert_eq!(
        post("/down?ascending=title", r#""title""#).await["message"],
        "invalid query parameter `ascending`: another field of `order` is set"
    );
}

#[tokio::test]
async fn rest_over_http_1_passes_the_layer_for_grpc_web() {
    let (incoming, url) = listen();
    let builder = grpc::rest::server(REST_BINDINGS).layer(tonic_web::GrpcWebLayer::new());
    tokio::spawn(builder.add_service(library::service(Library)).serve_with_incoming(incoming));

    let response = http_client().get(url.replace("forever", "1")).send().await.unwrap();
    assert_eq!(response.version(), http::Version::HTTP_11);
    assert!(response.text().await.unwrap().contains(r#""title":"Emma""#));

    let web = http_client().post(url.replace("v1/books/forever", "library.v1.Library/GetBook"));
    let web = web.header("content-type", "application/grpc-web").body(vec![0; 5]);
    let frames = web.send().await.unwrap().text().await.unwrap();
    assert!(frames.contains("Emma") && frames.contains("grpc-status:0"), "{frames:?}");
}

#[tokio::test]
async fn metadata_of_a_handler_can_get_a_prefix() {
    let mut get = request("GET", "/v1/books/2", Body::empty());
    get.headers_mut().insert("te", "trailers".parse().unwrap());
    let mut server =
        RestLayer::new(REST_BINDINGS).prefix_metadata().layer(library::service(Library));
    let (head, body) = server.call(get).await.unwrap().into_parts();
    assert_eq!(head.headers["grpc-metadata-shelf"], "first");
    assert_eq!(head.headers["trailer"], "grpc-trailer-copies");
    assert_eq!(body.collect().await.unwrap().trailers().unwrap()["grpc-trailer-copies"], "2");
}

#[tokio::test]
async fn the_chunks_just_before_a_downloads_error_still_arrive() {
    let address = serve_service(REST_BINDINGS, library::service(Library));
    let url = format!("http://{address}/v1/files/a/b/damaged:download");
    let mut response = http_client().get(url).send().await.unwrap();

    let mut received = Vec::new();
    while let Ok(chunk) = response.chunk().await {
        received.extend(chunk.expect("the download is cut off"));
    }
    assert_eq!(received, b"ab");
}
