//! An application's own error type, which a tonic service converts with `From` and `?`.

use std::fmt;

use crate::generated::services::grpc::{self, Call, CallError, Code, Failure, Responses, Status};
use crate::generated::services::shop::{self, BuyError, Client, ListError};
use crate::generated::services::types::shop::v1::{Item, Order};
use crate::logs::Logs;
use crate::shop::{item, order};

#[derive(Debug)]
enum AppError {
    Missing(String),
    Corrupt,
    Closed,
    SignedOut,
}

impl fmt::Display for AppError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{self:?}")
    }
}

impl std::error::Error for AppError {}

impl From<AppError> for Status {
    fn from(error: AppError) -> Self {
        match error {
            AppError::Missing(name) => Self::not_found(name),
            AppError::Corrupt => Self::data_loss("a secret"),
            AppError::Closed => Self::failed_precondition("the shop is closed"),
            AppError::SignedOut => Self::unauthenticated("sign in"),
        }
    }
}

struct App;

impl shop::PartialHandlers for App {
    async fn buy(&self, _: Call, order: Order) -> Result<(), Failure<BuyError>> {
        Err(match order.item.as_str() {
            "corrupt" => AppError::Corrupt.into(),
            "boxed" => Box::new(AppError::Missing(order.item)).into(),
            "boxed status" => Box::new(Status::not_found(order.item)).into(),
            "second type" => fmt::Error.into(),
            "third type" => std::io::Error::other("a secret").into(),
            _ => AppError::Missing(order.item).into(),
        })
    }

    async fn list(
        &self,
        _: Call,
        request: Item,
        responses: Responses<'_, Item>,
    ) -> Result<(), Failure<ListError>> {
        responses.open().send(request).await?;
        Err(AppError::Closed.into())
    }
}

fn service() -> grpc::Server<shop::Routes<App>> {
    shop::service(App)
        .map_error::<AppError>(Status::from)
        .map_error(|_: fmt::Error| Status::not_found("second type"))
}

#[tokio::test]
async fn a_mapped_error_is_sent_as_its_status() {
    let client = Client::new(service());
    for name in ["tea", "boxed", "boxed status", "second type"] {
        let error = client.buy(order(name)).await.unwrap_err();
        assert!(matches!(error, CallError::Problem(BuyError::NotFound(_))), "{name}: {error}");
        assert_eq!(error.message(), name);
    }

    let mut items = client.list(item("tea", 1)).await.unwrap().into_inner();
    assert_eq!(items.message().await.unwrap(), Some(item("tea", 1)));
    assert!(matches!(items.message().await, Err(CallError::Problem(ListError::Closed(_)))));
}

#[tokio::test]
async fn a_mapped_status_must_be_one_of_the_methods_errors() {
    let logs = Logs::capture();
    let error = Client::new(service()).buy(order("corrupt")).await.unwrap_err();
    assert_eq!((error.code(), error.message()), (Code::Internal, "internal error"));
    assert_eq!((logs.count("matches none of the method's errors"), logs.count(file!())), (1, 1));
}

#[tokio::test]
async fn the_log_of_an_unmapped_error_names_map_error() {
    let logs = Logs::capture();
    for (service, name) in [(shop::service(App), "tea"), (service(), "third type")] {
        let error = Client::new(service).buy(order(name)).await.unwrap_err();
        assert_eq!((error.code(), error.message()), (Code::Internal, "internal error"));
    }
    assert_eq!(logs.count("`map_error`"), 2);
}

#[tokio::test]
async fn an_authenticators_error_is_mapped() {
    let service = service().authenticate::<(), _>(async |_| Err(AppError::SignedOut.into()));
    let error = Client::new(service).buy(order("tea")).await.unwrap_err();
    assert_eq!(error.code(), Code::Unauthenticated);
}
