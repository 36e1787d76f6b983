//! Our options take nothing away: a strict service has validation, interceptors and the peer too.

use std::time::Duration;

use crate::generated::services::grpc::{self, Request};
use crate::generated::services::ledger::client::Client;
use crate::generated::services::ledger::operations::BookError;
use crate::generated::services::ledger::server::{Ledger, ledger};
use crate::generated::services::shop;
use crate::generated::services::transport::ledger_client::LedgerClient;
use crate::generated::services::types::ledger::v1::Entry;
use counterpart_grpc::{Call, CallError};
use counterpart_test_support::wait::eventually;
use tonic::service::Routes;
use tonic::transport::server::TcpConnectInfo;

use crate::shop::{Shop, serve};

struct Books;

impl Ledger for Books {
    async fn book(&self, call: Call, entry: Entry) -> Result<Entry, BookError> {
        let peer = call.extensions().get::<TcpConnectInfo>().unwrap().remote_addr().unwrap().ip();
        Ok(Entry {
            text: format!("{} by {:?} at {peer}", entry.text, call.metadata().get("user").unwrap()),
        })
    }
}

#[tokio::test]
async fn a_strict_service_validates_requests_and_has_what_tonic_offers() {
    let channel =
        grpc::connect(format!("http://{}", serve(Routes::new(ledger(Books))))).await.unwrap();
    let log_in = |mut request: Request<()>| {
        request.metadata_mut().insert("user", "ada".parse().unwrap());
        Ok(request)
    };
    let client = Client::from_tonic_client(LedgerClient::with_interceptor(channel, log_in))
        .with_timeout(Duration::MAX);
    assert_eq!(
        client.book(Entry { text: "tea".to_owned() }).await.unwrap().text,
        "tea by \"ada\" at 127.0.0.1"
    );

    let Err(CallError::Problem(BookError::Invalid(invalid))) = client.book(Entry::default()).await
    else {
        panic!("an empty text is booked")
    };
    assert!(invalid.to_string().contains("text"), "{invalid}");
}

#[tokio::test]
async fn dropping_the_responses_cancels_a_call_whose_requests_are_open() {
    let shop = Shop::default();
    let channel =
        grpc::connect(format!("http://{}", serve(Routes::new(shop::service(shop.clone())))))
            .await
            .unwrap();
    let mut transport = tonic::client::Grpc::new(channel);
    transport.ready().await.unwrap();
    // A generated client does the same for a method with two streams.
    let send = |request: Request<tokio_stream::Pending<Entry>>| async move {
        let codec = tonic_prost::ProstCodec::<Entry, Entry>::default();
        transport.streaming(request, "/shop.v1.Shop/Trade".parse().unwrap(), codec).await
    };
    drop(
        counterpart_grpc::client::stream::<_, _, BookError, _>(None, tokio_stream::pending(), send)
            .await
            .unwrap(),
    );
    eventually("the handler is dropped", async || shop.ended() == 1).await;
    assert_eq!(shop.complete(), 0);
}
