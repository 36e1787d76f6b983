//! Failures within a client are errors, and are not taken for errors of the server.

use std::convert::Infallible;
use std::task::{Context, Poll};

use crate::generated::services::grpc::{CallError, Code};
use crate::generated::services::ledger;
use crate::generated::services::shop::Client;
use crate::generated::services::transport::ledger_client::LedgerClient;
use crate::generated::services::types::ledger::v1::Entry;
use crate::generated::services::types::shop::v1::Item;
use bytes::Bytes;
use counterpart_grpc::ContractViolation;
use http::HeaderMap;
use http_body_util::{BodyExt, Full};
use tonic::body::Body;

use crate::shop::{Shop, item};

fn large(size: usize) -> Item {
    Item { picture: vec![0; size], ..Item::default() }
}

#[tokio::test]
async fn a_response_that_is_too_large_is_no_error_of_the_server() {
    let client = Shop::default().connect().await.max_decoding_message_size(100);
    let error = client.get(large(900)).await.unwrap_err();
    assert!(
        matches!(&error, CallError::Status(status) if status.code() == Code::OutOfRange),
        "{error:?}"
    );
    let mut responses = client.trade(tokio_stream::once(large(900))).await.unwrap().into_inner();
    assert!(matches!(responses.message().await, Err(CallError::Status(_))));

    let Err(CallError::Problem(sent)) = client.get(item("code", Code::OutOfRange.into())).await
    else {
        panic!("the error of the server is not recognized")
    };
    assert!(!format!("{sent:?}").contains("counterpart"), "{sent:?}");
}

#[tokio::test]
async fn a_second_response_is_an_error() {
    // This server has made every method's response a stream.
    let mut newer = Fixed { body: &[0; 10], ..Fixed::default() };
    newer.trailers.insert("grpc-status", "0".parse().unwrap());

    let strict = ledger::client::Client::from_tonic_client(LedgerClient::new(newer.clone()));
    let error = strict.book(Entry::default()).await.unwrap_err();
    assert!(matches!(error, counterpart_grpc::CallError::Violation(_)), "{error:?}");

    let client = Client::new(newer);
    assert_eq!(client.get(item("a", 0)).await.unwrap_err().code(), Code::Internal);
    assert_eq!(client.stock(tokio_stream::empty()).await.unwrap_err().code(), Code::Internal);
    let items = client.list(item("a", 0)).await.unwrap().into_inner();
    assert_eq!(
        tokio_stream::StreamExt::collect::<Result<Vec<_>, _>>(items).await.unwrap().len(),
        2
    );
}

#[tokio::test]
async fn a_request_that_is_too_large_fails_with_both_sizes() {
    let client = Shop::default().connect().await.max_encoding_message_size(100);
    let without_socket = Shop::default().client().max_encoding_message_size(100);
    let trade =
        async { client.trade(tokio_stream::once(large(900))).await?.into_inner().message().await };
    let errors = [
        client.get(large(900)).await.unwrap_err(),
        without_socket.get(large(900)).await.unwrap_err(),
        trade.await.unwrap_err(),
    ];
    for error in errors {
        let CallError::Status(status) = error else { panic!("{error:?}") };
        assert_eq!(status.code(), Code::OutOfRange);
        assert!(
            status.message().contains("903 bytes") && status.message().contains("100 bytes"),
            "{status}"
        );
    }
    assert_eq!(client.get(large(9)).await.unwrap().into_inner(), large(9));
}

/// A server that sends the same response to every request.
#[derive(Clone, Default)]
struct Fixed {
    status: http::StatusCode,
    headers: HeaderMap,
    body: &'static [u8],
    trailers: HeaderMap,
}

impl tonic::codegen::Service<http::Request<Body>> for Fixed {
    type Response = http::Response<Body>;
    type Error = Infallible;
    type Future = std::future::Ready<Result<Self::Response, Infallible>>;

    fn poll_ready(&mut self, _: &mut Context<'_>) -> Poll<Result<(), Infallible>> {
        Poll::Ready(Ok(()))
    }

    fn call(&mut self, _: http::Request<Body>) -> Self::Future {
        let trailers = std::future::ready(Some(Ok::<_, Infallible>(self.trailers.clone())));
        let body = Full::new(Bytes::from_static(self.body)).with_trailers(trailers);
        let mut response = http::Response::new(Body::new(body));
        *response.status_mut() = self.status;
        *response.headers_mut() = self.headers.clone();
        std::future::ready(Ok(response))
    }
}

fn status_with(name: &'static str, value: &str) -> HeaderMap {
    let mut headers = HeaderMap::new();
    headers.insert("grpc-status", "5".parse().unwrap());
    headers.insert(name, value.parse().unwrap());
    headers
}

#[tokio::test]
async fn only_a_status_that_was_sent_is_a_problem() {
    let undecodable = Fixed { body: &[0, 0, 0, 0, 1, 0xff], ..Fixed::default() };
    let proxy = Fixed { status: http::StatusCode::SERVICE_UNAVAILABLE, ..Fixed::default() };
    for (server, code) in [(undecodable, Code::Internal), (proxy, Code::Unavailable)] {
        let error = Client::new(server).get(Item::default()).await.unwrap_err();
        assert!(matches!(&error, CallError::Status(status) if status.code() == code), "{error:?}");
    }
    // The message is one that tonic also has for a failure of its own.
    let server = Fixed {
        trailers: status_with("grpc-message", "Unexpected EOF decoding stream."),
        ..Fixed::default()
    };
    assert!(matches!(Client::new(server).get(Item::default()).await, Err(CallError::Problem(_))));
}

#[tokio::test]
async fn the_page_of_a_proxy_has_the_code_of_its_http_status() {
    let proxy = |status: u16| {
        let mut headers = HeaderMap::new();
        headers.insert("content-type", "text/html".parse().unwrap());
        Fixed { status: status.try_into().unwrap(), headers, body: b"<html>", ..Fixed::default() }
    };
    for (status, code) in [
        (200, Code::Unknown),
        (401, Code::Unauthenticated),
        (404, Code::Unimplemented),
        (502, Code::Unavailable),
        (503, Code::Unavailable),
    ] {
        let client = Client::new(proxy(status));
        let single = client.get(Item::default()).await.unwrap_err();
        let stream = client.trade(tokio_stream::once(Item::default())).await.unwrap_err();
        for error in [single, stream] {
            assert!(matches!(error, CallError::Status(_)), "{error:?}");
            assert_eq!(error.code(), code, "{status}");
            assert!(error.message().contains(&status.to_string()), "{error}");
        }
    }

    let mut with_status = proxy(502);
    with_status.headers.extend(status_with("grpc-message", "gone"));
    let error = Client::new(with_status).get(Item::default()).await.unwrap_err();
    assert_eq!((error.code(), error.message()), (Code::NotFound, "gone"));
}

#[tokio::test]
async fn details_that_are_not_base64_are_an_error() {
    let status = status_with("grpc-status-details-bin", "not base64!");
    let servers = [
        Fixed { headers: status.clone(), ..Fixed::default() },
        Fixed { trailers: status, ..Fixed::default() },
    ];
    for server in servers {
        let error = Client::new(server.clone()).get(Item::default()).await.unwrap_err();
        assert!(
            matches!(&error, CallError::Status(status) if status.code() == Code::NotFound),
            "{error:?}"
        );

        let strict = ledger::client::Client::from_tonic_client(LedgerClient::new(server));
        let error = strict.book(Entry::default()).await.unwrap_err();
        let is_violation = matches!(
            error,
            counterpart_grpc::CallError::Violation(ContractViolation::InvalidDetails(_))
        );
        assert!(is_violation, "{error:?}");
    }
}
