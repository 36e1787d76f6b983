//! Metadata, authentication, deadlines and settings of single calls.

use std::time::Duration;

use crate::generated::services::grpc::details::BadRequest;
use crate::generated::services::grpc::{
    Call, Code, CompressionEncoding, Failure, Request, StatusError,
};
use crate::generated::services::shop::{self, GetError};
use crate::generated::services::types::shop::v1::{Item, Order};
use tonic::service::Routes;
use tonic::service::interceptor::InterceptedService;

use crate::shop::{Shop, connect, item, order, serve};

#[tokio::test]
async fn metadata_travels_in_both_directions() {
    let client = Shop::default().connect().await.with_metadata("token", "of the client").unwrap();
    let response = client.get(item("token", 0)).await.unwrap();
    assert_eq!(response.metadata().get("header").unwrap(), "first");
    assert_eq!(response.metadata().get("trailer").unwrap(), "last");
    assert_eq!(response.into_inner().name, "of the client");

    let mut request = Request::new(item("token", 0));
    request.metadata_mut().insert("token", "of the request".parse().unwrap());
    assert_eq!(client.get(request).await.unwrap().into_inner().name, "of the request");

    assert!(client.with_metadata("token", "a\r\nb: c").is_err());
    assert!(!format!("{client:?}").contains("of the client"));
}

#[tokio::test]
async fn interceptors_wrap_clients_and_servers() {
    let adding = |key: &'static str| {
        move |mut request: Request<()>| {
            request.metadata_mut().insert(key, "added".parse().unwrap());
            Ok(request)
        }
    };
    let address = serve(Routes::new(InterceptedService::new(
        shop::service(Shop::default()),
        adding("server"),
    )));
    let channel =
        crate::generated::services::grpc::connect(format!("http://{address}")).await.unwrap();
    let client = shop::Client::new(InterceptedService::new(channel, adding("client")));
    for key in ["client", "server"] {
        // Calls can move to other threads.
        let client = client.clone();
        let response = tokio::spawn(async move { client.get(item(key, 0)).await }).await.unwrap();
        assert_eq!(response.unwrap().into_inner().name, "added");
    }
}

#[tokio::test]
async fn the_authenticator_runs_before_validation_and_hands_over_the_caller() {
    let service = shop::service(Shop::default()).authenticate(async |call: Call| {
        tokio::task::yield_now().await;
        let token =
            call.metadata().get("token").ok_or(StatusError::Unauthenticated("log in".into()))?;
        Ok(format!("{} {}", token.to_str()?, call.method()))
    });
    let client = shop::Client::new(service);
    assert_eq!(client.get(item("invalid", -1)).await.unwrap_err().code(), Code::Unauthenticated);
    assert_eq!(client.buy(order("a")).await.unwrap_err().code(), Code::Unauthenticated);
    assert_eq!(client.list(item("a", 1)).await.unwrap_err().code(), Code::Unauthenticated);
    assert_eq!(
        client.stock(tokio_stream::empty()).await.unwrap_err().code(),
        Code::Unauthenticated
    );
    assert_eq!(
        client.trade(tokio_stream::empty()).await.unwrap_err().code(),
        Code::Unauthenticated
    );
    let known = client.with_metadata("token", "ada").unwrap();
    assert_eq!(known.get(item("caller", 0)).await.unwrap().into_inner().name, "ada Get");
}

#[tokio::test]
async fn all_violations_arrive_in_one_status() {
    let client = Shop::default().client();
    let error = client.get(item(&"x".repeat(21), -1)).await.unwrap_err();
    assert_eq!(error.code(), Code::InvalidArgument);
    let violations = error.find_detail::<BadRequest>().unwrap().field_violations;
    assert_eq!(
        violations.iter().map(|violation| violation.field.as_str()).collect::<Vec<_>>(),
        ["name", "count"]
    );
    // The declarations require the field.
    assert_eq!(client.buy(order("")).await.unwrap_err().code(), Code::InvalidArgument);
}

#[tokio::test]
async fn a_call_has_a_deadline_only_if_one_is_set() {
    let client = Shop::default().connect().await;
    for (client, expected) in [
        (client.clone(), "false"),
        (client.with_timeout(Duration::MAX), "false"),
        (client.with_timeout(Duration::from_hours(1)), "true"),
    ] {
        assert_eq!(client.get(item("deadline", 0)).await.unwrap().into_inner().name, expected);
    }
    let hasty = client.with_timeout(Duration::from_millis(20));
    assert_eq!(hasty.get(item("forever", 0)).await.unwrap_err().code(), Code::DeadlineExceeded);
    let mut request = Request::new(item("forever", 0));
    request.set_timeout(Duration::from_millis(20));
    assert_eq!(client.get(request).await.unwrap_err().code(), Code::DeadlineExceeded);
}

#[tokio::test]
async fn partial_handlers_leave_the_other_methods_unimplemented() {
    struct OnlyGet;

    impl shop::PartialHandlers for OnlyGet {
        async fn get(&self, _: Call, request: Item) -> Result<Item, Failure<GetError>> {
            Ok(request)
        }
    }

    let client = shop::Client::new(shop::service(OnlyGet));
    assert_eq!(client.get(item("a", 1)).await.unwrap().into_inner(), item("a", 1));
    assert_eq!(client.buy(order("a")).await.unwrap_err().code(), Code::Unimplemented);
    assert_eq!(client.list(item("a", 1)).await.unwrap_err().code(), Code::Unimplemented);
}

#[tokio::test]
async fn both_sides_compress_and_limit_messages() {
    let gzip = CompressionEncoding::Gzip;
    let large = |size: usize| Item { picture: vec![0; size], ..Item::default() };
    let plain = Shop::default().client();
    assert_eq!(
        plain.clone().send_compressed(gzip).get(large(9)).await.unwrap_err().code(),
        Code::Unimplemented
    );
    assert_eq!(plain.get(large(5 << 20)).await.unwrap_err().code(), Code::OutOfRange);

    let service = shop::service(Shop::default()).accept_compressed(gzip).send_compressed(gzip);
    let client = connect(serve(Routes::new(service.max_decoding_message_size(6 << 20)))).await;
    assert_eq!(
        client.get(large(5 << 20)).await.unwrap_err().code(),
        Code::OutOfRange,
        "the limit of the client"
    );
    let client = client.max_decoding_message_size(6 << 20);
    assert_eq!(client.get(large(5 << 20)).await.unwrap().into_inner().picture.len(), 5 << 20);
    let response =
        client.send_compressed(gzip).accept_compressed(gzip).get(large(900)).await.unwrap();
    assert_eq!(response.metadata().get("grpc-encoding").unwrap(), "gzip");

    let limited = shop::Client::new(shop::service(Shop::default()).max_encoding_message_size(100));
    assert_eq!(limited.get(large(900)).await.unwrap_err().code(), Code::OutOfRange);
}

#[test]
fn secret_fields_are_not_printed() {
    let order = Order { item: "tea".to_owned(), card: "4111".to_owned(), pin: "1234".to_owned() };
    assert_eq!(format!("{order:?}"), r#"Order { item: "tea", card: [redacted], pin: [redacted] }"#);
}
