//! Errors on the wire, and as the caller receives them.

use std::convert::Infallible;
use std::task::{Context, Poll};

use crate::generated::services::grpc::details::{ErrorInfo, Help, RetryInfo};
use crate::generated::services::grpc::{CallError, Code, MethodError, Status};
use crate::generated::services::problem;
use crate::generated::services::shop::{self, BuyError, GetError};
use tonic::body::Body;
use tonic_types::{ErrorDetail, StatusExt};

use crate::shop::{RETRY, Shop, item, order};

async fn refusal(name: &str) -> BuyError {
    match Shop::default().connect().await.buy(order(name)).await {
        Err(CallError::Problem(error)) => error,
        other => panic!("{name}: {other:?}"),
    }
}

#[tokio::test]
async fn declared_errors_arrive_as_their_variants() {
    let BuyError::SoldOut(sold_out) = refusal("sold out").await else { panic!("another variant") };
    assert_eq!(sold_out.message(), "none left");
    assert_eq!(sold_out.find_detail::<RetryInfo>(), Some(RETRY));
    assert_eq!(sold_out.find_detail::<ErrorInfo>().unwrap().metadata["stock"], "0");
    assert!(
        matches!(refusal("declined").await, BuyError::Declined(error) if error.detail().bank == "Central")
    );
    assert!(
        matches!(refusal("closed").await, BuyError::Closed(error) if error.message() == "the shop is closed")
    );
    assert!(matches!(refusal("busy").await, BuyError::Busy(error) if *error.detail() == RETRY));
    assert!(matches!(refusal("other").await, BuyError::FailedPrecondition(_)));
    assert!(
        matches!(refusal("listed status").await, BuyError::NotFound(error) if error.message() == "as in tonic")
    );
}

#[test]
fn other_libraries_read_declared_errors() {
    let status = |error: BuyError| error.into_status("shop.v1.Shop");
    let info = status(problem::SoldOut::new("none left").into()).get_details_error_info().unwrap();
    assert_eq!([info.reason, info.domain], ["SOLD_OUT", "shop.example"]);
    let busy = status(problem::Busy::new("later", RETRY).into());
    assert_eq!(busy.get_details_error_info().unwrap().domain, "shop.v1.Shop");
    assert_eq!(busy.get_details_retry_info().unwrap().retry_delay.unwrap().as_secs(), 3);
    let plain = status(problem::NotFound::new("no tea").into());
    assert_eq!(
        (plain.code(), plain.message(), plain.details()),
        (Code::NotFound, "no tea", &[][..])
    );
}

#[tokio::test]
async fn a_method_without_declarations_has_every_status() {
    let client = Shop::default().connect().await;
    for number in 1..=16 {
        let Err(CallError::Problem(error)) = client.get(item("code", number)).await else {
            panic!("{number}")
        };
        assert_eq!(error.code(), Code::from_i32(number));
        assert_eq!(error.find_detail::<RetryInfo>(), Some(RETRY));
        assert_eq!(error.metadata().get("trailer").unwrap(), "last");
    }
    let error = client.get(item("declared", 0)).await.unwrap_err();
    assert!(matches!(error, CallError::Problem(GetError::FailedPrecondition(_))));
    assert_eq!(error.find_detail::<ErrorInfo>().unwrap().reason, "SOLD_OUT");
}

#[tokio::test]
async fn other_failures_are_internal_and_reveal_nothing() {
    let client = Shop::default().connect().await;
    for name in ["io", "panic"] {
        let error = client.get(item(name, 0)).await.unwrap_err();
        assert_eq!((error.code(), error.message()), (Code::Internal, "internal error"), "{name}");
    }
    let error = client.buy(order("unlisted status")).await.unwrap_err();
    assert_eq!((error.code(), error.message()), (Code::Internal, "internal error"));
}

#[tokio::test]
async fn a_huge_error_is_shortened_and_keeps_its_code() {
    let error = Shop::default().connect().await.get(item("huge", 0)).await.unwrap_err();
    assert_eq!((error.code(), error.message()), (Code::Aborted, "é".repeat(512).as_str()));
    assert_eq!(error.find_detail::<RetryInfo>(), Some(RETRY));
    assert_eq!(error.find_detail::<Help>(), None);
}

/// A server that we did not generate, or a proxy.
#[derive(Clone)]
struct Foreign(Status);

impl tonic::codegen::Service<http::Request<Body>> for Foreign {
    type Response = http::Response<Body>;
    type Error = Infallible;
    type Future = std::future::Ready<Result<Self::Response, Infallible>>;

    fn poll_ready(&mut self, _: &mut Context<'_>) -> Poll<Result<(), Infallible>> {
        Poll::Ready(Ok(()))
    }

    fn call(&mut self, _: http::Request<Body>) -> Self::Future {
        std::future::ready(Ok(self.0.clone().into_http()))
    }
}

async fn received(status: Status) -> CallError<BuyError> {
    shop::Client::new(Foreign(status)).buy(order("tea")).await.unwrap_err()
}

fn with_details(code: Code, message: &str, reason: &str, domain: &str) -> Status {
    let info = tonic_types::ErrorInfo::new(reason, domain, []);
    let details: [ErrorDetail; 2] = [tonic_types::RetryInfo::new(None).into(), info.into()];
    Status::with_error_details_vec(code, message, details)
}

#[tokio::test]
async fn the_most_specific_error_is_chosen_whatever_else_a_status_has() {
    let closed = "the shop is closed";
    let precondition =
        |message, reason, domain| with_details(Code::FailedPrecondition, message, reason, domain);
    let cases = [
        (precondition(closed, "SOLD_OUT", "shop.example"), "SoldOut"),
        (precondition(closed, "SOLD_OUT", "other.example"), "Closed"),
        (precondition("no", "NEWER", "shop.example"), "FailedPrecondition"),
        (with_details(Code::Unavailable, "", "BUSY", "any.example"), "Busy"),
        (Status::not_found(closed), "NotFound"),
    ];
    for (status, expected) in cases {
        let CallError::Problem(error) = received(status).await else {
            panic!("{expected} was not recognized")
        };
        assert!(
            error.to_string().starts_with(&format!("{expected}: ")),
            "{error} is not {expected}"
        );
    }
}

#[tokio::test]
async fn any_other_status_reaches_the_caller_whole() {
    let malformed = Status::with_details(Code::NotFound, "odd", vec![0xff].into());
    for mut sent in [
        Status::unavailable("no upstream"),
        with_details(Code::Aborted, "a", "SOLD_OUT", "b"),
        malformed,
    ] {
        sent.metadata_mut().insert("via", "proxy".parse().unwrap());
        let CallError::Status(status) = received(sent.clone()).await else {
            panic!("{sent:?} was recognized")
        };
        assert_eq!(
            (status.code(), status.message(), status.details()),
            (sent.code(), sent.message(), sent.details())
        );
        assert_eq!(status.metadata().get("via").unwrap(), "proxy");
    }
}
