//! The errors that standard and strict services record, and the report about them.

use crate::generated::services::grpc;
use crate::generated::services::ledger::client::Client;
use crate::generated::services::ledger::operations::BookError;
use crate::generated::services::ledger::problem::Internal;
use crate::generated::services::ledger::server::{Ledger, ledger};
use crate::generated::services::types::ledger::v1::Entry;
use counterpart_build::Build;
use counterpart_build::coverage::{Coverage, State};
use counterpart_grpc::{Call, Outcome};
use counterpart_test_support::records::Records;
use counterpart_test_support::root;
use tonic::service::Routes;

use crate::shop::{Shop, item, order, serve};

struct Broken;

impl Ledger for Broken {
    async fn book(&self, _: Call, _: Entry) -> Result<Entry, BookError> {
        Err(Internal::new(Outcome::NothingChanged, "the book is lost").into())
    }
}

async fn provoke() {
    let shop = Shop::default().client();
    // The first three have the same status.
    for name in ["sold out", "declined", "other", "listed status", "unlisted status"] {
        shop.buy(order(name)).await.unwrap_err();
    }
    // This error follows a message.
    let mut items = shop.list(item("closed", 1)).await.unwrap().into_inner();
    while let Ok(Some(_)) = items.message().await {}

    let channel =
        grpc::connect(format!("http://{}", serve(Routes::new(ledger(Broken))))).await.unwrap();
    // The first entry is invalid, and does not reach the handler.
    for text in ["", "tea"] {
        Client::new(channel.clone()).book(Entry { text: text.to_owned() }).await.unwrap_err();
    }
}

#[tokio::test]
async fn missing_errors_are_named() {
    let Some(records) = Records::of("coverage::missing_errors_are_named", provoke).await else {
        return;
    };
    let protos = root().join("tests/toolkit/grpc/protos");
    let build =
        Build::new(protos.join("shop.proto")).input(protos.join("ledger.proto")).include(&protos);
    let coverage =
        Coverage::default().contract(&build.include(root().join("tests/toolkit/protos"))).unwrap();

    let report = coverage.clone().handlers("grpc_services").report(records.folder()).unwrap();
    let mut missing = report.lines(State::Missing);
    missing.sort();
    let expected = [
        "shop ledger.v1.Ledger/Book CANCELLED",
        "shop ledger.v1.Ledger/Book TIMEOUT",
        "shop shop.v1.Shop/Buy Busy",
        "shop shop.v1.Shop/Buy Closed",
    ];
    assert_eq!(missing, expected);
    assert_eq!(report.lines(State::Provoked).len(), 7);

    // The handlers of both services belong to an integration test.
    let doubles = coverage.report(records.folder()).unwrap();
    assert_eq!(doubles.lines(State::Provoked), [""; 0]);
}
