//! Metrics for every way a call can end. No subscriber is installed, so logging is off.

use counterpart_test_support::wait::eventually;
use tonic::service::Routes;
use tonic::transport::server::TcpIncoming;

use crate::generated::services::grpc::{self, Call, Failure, RequestMetrics, StatusError};
use crate::generated::services::{problem, shop};
use crate::shop::{Shop, connect, item, order};

async fn start(routes: Routes) -> (shop::Client, RequestMetrics) {
    let metrics = RequestMetrics::default();
    let incoming = TcpIncoming::bind(([127, 0, 0, 1], 0).into()).unwrap().with_nodelay(Some(true));
    let address = incoming.local_addr().unwrap();
    let server = grpc::server().layer(metrics.clone()).add_routes(routes);
    tokio::spawn(server.serve_with_incoming(incoming));
    (connect(address).await, metrics)
}

fn counts(metrics: &RequestMetrics) -> String {
    let text = metrics.render("");
    let lines =
        text.lines().filter_map(|line| line.strip_prefix("counterpart_grpc_requests_total"));
    lines.collect::<Vec<_>>().join("\n")
}

#[tokio::test]
async fn calls_are_counted_by_method_status_and_declared_error() {
    let (client, metrics) = start(Routes::new(shop::service(Shop::default()))).await;
    for name in ["tea", "tea", "sold out", "declined", "listed status", "unlisted status"] {
        assert_eq!(client.buy(order(name)).await.is_ok(), name == "tea");
    }
    client.get(item("invalid", -1)).await.unwrap_err();
    client.get(item("panic", 0)).await.unwrap_err();
    client.stock(tokio_stream::iter([item("tea", 1)])).await.unwrap();
    for name in ["tea", "closed"] {
        let mut items = client.list(item(name, 40)).await.unwrap().into_inner();
        while let Ok(Some(_)) = items.message().await {}
    }

    insta::assert_snapshot!(counts(&metrics), @r#"
    {method="shop.v1.Shop/Buy",status="FAILED_PRECONDITION",error="Declined"} 1
    {method="shop.v1.Shop/Buy",status="FAILED_PRECONDITION",error="SoldOut"} 1
    {method="shop.v1.Shop/Buy",status="INTERNAL",error="none"} 1
    {method="shop.v1.Shop/Buy",status="NOT_FOUND",error="NotFound"} 1
    {method="shop.v1.Shop/Buy",status="OK",error="none"} 2
    {method="shop.v1.Shop/Get",status="INTERNAL",error="none"} 1
    {method="shop.v1.Shop/Get",status="INVALID_ARGUMENT",error="none"} 1
    {method="shop.v1.Shop/List",status="FAILED_PRECONDITION",error="Closed"} 1
    {method="shop.v1.Shop/List",status="OK",error="none"} 1
    {method="shop.v1.Shop/Stock",status="OK",error="none"} 1
    "#);
}

#[tokio::test]
async fn an_authenticators_refusal_is_counted() {
    let refuse = async |_: Call| Err::<(), Failure<StatusError>>(problem::Closed::new().into());
    let service = shop::service(Shop::default()).authenticate(refuse);
    let (client, metrics) = start(Routes::new(service)).await;
    client.buy(order("tea")).await.unwrap_err();

    let expected = r#"{method="shop.v1.Shop/Buy",status="FAILED_PRECONDITION",error="Closed"} 1"#;
    assert_eq!(counts(&metrics), expected);
}

#[tokio::test]
async fn a_stream_is_counted_once_its_caller_leaves() {
    let (client, metrics) = start(Routes::new(shop::service(Shop::default()))).await;
    let items = client.list(item("forever", 1)).await.unwrap();
    assert_eq!(counts(&metrics), "");

    drop(items);
    let expected = r#"{method="shop.v1.Shop/List",status="CANCELLED",error="none"} 1"#;
    eventually("the stream is counted", async || counts(&metrics) == expected).await;
}

#[tokio::test]
async fn an_http_rejection_is_counted_with_the_code_that_clients_report() {
    for (status, code) in [
        (400, "INTERNAL"),
        (401, "UNAUTHENTICATED"),
        (403, "PERMISSION_DENIED"),
        (404, "UNIMPLEMENTED"),
        (429, "UNAVAILABLE"),
        (500, "UNKNOWN"),
        (503, "UNAVAILABLE"),
    ] {
        let status = http::StatusCode::from_u16(status).unwrap();
        let router = axum::Router::new().fallback(move || std::future::ready(status));
        let (client, metrics) = start(Routes::from(router)).await;
        client.buy(order("tea")).await.unwrap_err();
        assert_eq!(
            counts(&metrics),
            format!(r#"{{method="none",status="{code}",error="none"}} 1"#)
        );
    }
}
