//! The defaults for requests and responses, and the options that change them.

use bytes::Bytes;
use counterpart_interop_tests::archive::grpc::rest::RestLayer;
use counterpart_interop_tests::archive::{REST_BINDINGS, archive};
use counterpart_interop_tests::library;
use futures::FutureExt as _;
use http::{Request, Response};
use http_body_util::{BodyExt as _, Full};
use tonic::body::Body;
use tonic::codegen::Service as _;
use tower_layer::Layer as _;

use crate::archive::Archive;
use crate::library::Library;

fn layer() -> RestLayer {
    RestLayer::new(REST_BINDINGS)
}

/// `line` has the method and the path.
pub(super) fn request(line: &str, body: &str) -> Request<Full<Bytes>> {
    let (method, path) = line.split_once(' ').unwrap();
    let body = Full::new(Bytes::from(body.to_owned()));
    Request::builder().method(method).uri(path).body(body).unwrap()
}

async fn call(layer: &RestLayer, line: &str, body: &str) -> Response<Body> {
    layer.layer(archive::service(Archive)).call(request(line, body)).await.unwrap()
}

pub(super) async fn outcome(response: Response<Body>) -> (u16, String) {
    let (head, body) = response.into_parts();
    let bytes = body.collect().await.unwrap().to_bytes();
    (head.status.as_u16(), String::from_utf8(bytes.to_vec()).unwrap())
}

#[tokio::test]
async fn a_part_that_would_be_dropped_is_refused_unless_the_server_is_lenient() {
    let strict = layer();
    let lenient = layer().lenient();
    let rows = include_str!("../../../../grpc/rest/losses.txt").lines();
    for row in rows.filter(|row| !row.is_empty() && !row.starts_with('#')) {
        let cells: Vec<&str> = row.split(" | ").collect();
        let [line, body, expected, excerpt] = cells[..] else { panic!("{row}") };
        let body = if body == "-" { "" } else { body };

        let (status, text) = outcome(call(&strict, line, body).await).await;
        assert!(status.to_string() == expected && text.contains(excerpt), "{row}: {status} {text}");
        assert_eq!(call(&lenient, line, body).await.status(), 200, "{row}");
    }
}

#[tokio::test]
async fn an_unknown_value_in_the_query_is_named() {
    let (status, text) = outcome(call(&layer(), "DELETE /v1/books/1?access=ALL", "").await).await;
    assert!(status == 400 && text.contains("`access`: expected a value of `Access`, found `ALL`"));
}

#[tokio::test]
async fn a_named_parameter_is_ignored() {
    let layer = layer().ignore_parameter("$alt");
    assert_eq!(call(&layer, "POST /v1/books/1:lend?%24alt=json", "{}").await.status(), 200);
    assert_eq!(call(&layer, "POST /v1/books/1:lend?alt=json", "{}").await.status(), 400);
}

#[tokio::test]
async fn the_options_of_a_layer_apply_to_each_of_its_contracts() {
    let status = async |layer: RestLayer| {
        let layer = layer.with_bindings(library::REST_BINDINGS);
        let mut server = layer.layer(library::library::service(Library));
        server.call(request("GET /v1/shelves/1/books?pagesize=1", "")).await.unwrap().status()
    };
    assert_eq!(status(layer()).await, 400);
    assert_eq!(status(layer().lenient()).await, 200);
}

#[tokio::test]
async fn a_wrong_method_gets_the_allowed_ones() {
    let response = call(&layer(), "PUT /v1/books/1", "{}").await;
    assert_eq!(response.headers()["allow"], "DELETE, GET, PATCH");
    let expected = r#"{"code":12,"details":[],"message":"Method Not Allowed"}"#;
    assert_eq!(outcome(response).await, (405, expected.to_owned()));
}

#[tokio::test]
async fn a_verb_of_another_method_is_no_part_of_a_name() {
    for (line, allowed) in [
        ("GET /v1/books/1:lend", "POST"),
        ("DELETE /v1/books/1:lend", "POST"),
        ("PUT /v1/books/1:lend", "POST"),
        ("DELETE /v1/books/1:watch", "GET"),
    ] {
        let response = call(&layer(), line, "").await;
        assert_eq!(response.status(), 405, "{line}");
        assert_eq!(response.headers()["allow"], allowed, "{line}");
    }

    for (id, name) in [("1:other", "books/1:other"), ("1%3Alend", "books/1:lend")] {
        let (_, text) = outcome(call(&layer(), &format!("GET /v1/books/{id}"), "").await).await;
        assert!(text.contains(name), "{text}");
    }
}

#[tokio::test]
async fn metadata_becomes_header_fields_also_with_an_error() {
    for (line, status) in [("GET /v1/books/1", 200), ("GET /v1/books/missing", 404)] {
        let response = call(&layer(), line, "").await;
        let headers = response.headers();
        assert_eq!(response.status(), status);
        assert_eq!(headers["cache-control"], "max-age=60");
        assert_eq!(headers["content-type"], "application/json");
        assert_eq!(headers.get_all("set-cookie").iter().collect::<Vec<_>>(), ["a=1", "b=2"]);
        for name in ["content-encoding", "content-length", "grpc-status", "transfer-encoding"] {
            assert!(!headers.contains_key(name), "{line}: {name}");
        }
    }

    let prefixed = call(&layer().prefix_metadata(), "GET /v1/books/1", "").await;
    assert_eq!(prefixed.headers()["grpc-metadata-cache-control"], "max-age=60");
    assert!(!prefixed.headers().contains_key("cache-control"));
}

#[tokio::test]
async fn responses_can_have_the_names_of_the_proto() {
    let layer = layer().proto_field_names();
    let body = r#"{"title":"a","author":{"givenName":"Jane"},"chapters":{"partOne":1}}"#;
    let (_, text) = outcome(call(&layer, "POST /v1/books", body).await).await;
    let expected = r#""create_time":null,"author":{"given_name":"Jane"},"earlier_access":[]"#;
    assert!(text.contains(expected) && text.contains("partOne"), "{text}");

    let (_, error) = outcome(call(&layer, "POST /v1/books", "{}").await).await;
    assert!(error.contains("field_violations"), "{error}");
}

#[tokio::test(start_paused = true)]
async fn a_quiet_stream_sends_its_head() {
    let quiet = call(&layer(), "GET /v1/books/1:watch", "").await;
    assert_eq!(quiet.status(), 200);
    assert_eq!(quiet.headers()["content-type"], "application/x-ndjson");
    assert!(quiet.into_body().frame().now_or_never().is_none());

    for (book, expected) in [("early", 404), ("late", 200), ("delayed", 404)] {
        let line = format!("GET /v1/books/{book}:watch");
        let (status, text) = outcome(call(&layer(), &line, "").await).await;
        assert!(status == expected && text.starts_with(r#"{"error":{"code":5"#), "{book}: {text}");
    }
}

#[tokio::test]
async fn the_status_of_another_call_is_masked_unless_it_is_forwarded() {
    let line = "GET /v1/books/remote";
    assert_eq!(call(&layer(), line, "").await.status(), 500);

    let mut proxy = layer().layer(archive::service(Archive).forward_backend_statuses());
    assert_eq!(proxy.call(request(line, "")).await.unwrap().status(), 401);
}

#[tokio::test]
async fn a_duration_in_a_query_can_have_the_units_of_go() {
    for (text, expected, excerpt) in [
        ("5m", 200, r#""grace":"300s""#),
        ("-1h0.5s", 200, r#""grace":"-3600.500s""#),
        ("-250ms", 200, r#""grace":"-0.250s""#),
        ("315576000000s", 200, r#""grace":"315576000000s""#),
        ("5minutes", 400, "query parameter `grace`"),
    ] {
        let line = format!("DELETE /v1/books/1?grace={text}");
        let (status, body) = outcome(call(&layer(), &line, "").await).await;
        assert!(status == expected && body.contains(excerpt), "{text}: {status} {body}");
    }
}
