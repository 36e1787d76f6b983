//! Handling the errors of other services: `DocumentedError`, and `map_error` for `client::Error`.

use super::client::Client;
use super::operations::{DeletePetError, DeletePetRequest};
use super::problem::{Overloaded, PetBusy};
use api::prelude::*;
use counterpart::client::{Error, ErrorKind, TestDouble};
use counterpart::server::MappedRouter;
use gitea::operations::{CreateCurrentUserRepoError, CreateCurrentUserRepoRequest};
use gitea::operations::{UserCurrentListReposError, UserCurrentListReposRequest};
use std::sync::Arc;
use tower_service::Service as _;

#[derive(Debug)]
enum ShopError {
    Conflict,
    Gone,
    Overloaded(#[expect(dead_code, reason = "no response has this code")] Overloaded),
    PetBusy(PetBusy),
}

counterpart::documented_errors! {
    impl ShopError for Client {
        Conflict = 409,
        Gone = 410,
        Overloaded(Overloaded),
        PetBusy(PetBusy),
    }
}

async fn shop_error(response: DeletePetError) -> Error<DeletePetError> {
    let double = TestDouble::default();
    double.respond_with::<DeletePetRequest>(&response);
    Client::new(double).call(DeletePetRequest { id: 1 }).await.unwrap_err()
}

#[tokio::test]
async fn errors_are_classified_by_code_or_else_by_status() {
    let busy = shop_error(PetBusy::new("it is eating").into()).await.erase();
    let found = ShopError::from_error(&busy);
    assert!(matches!(found, Some(ShopError::PetBusy(problem)) if problem.detail == "it is eating"));

    let gone = shop_error(DeletePetError::Gone).await;
    assert!(matches!(ShopError::from_error(&gone), Some(ShopError::Gone)));
}

#[tokio::test]
async fn contracts_with_the_same_error_are_not_confused() {
    let double = TestDouble::default();
    double.respond_with::<CreateCurrentUserRepoRequest>(&CreateCurrentUserRepoError::Conflict);
    let error = gitea::client::Client::new(double).create_current_user_repo().await.unwrap_err();

    assert_eq!(gitea::DocumentedError::from_error(&error), Some(gitea::DocumentedError::Conflict));
    assert!(ShopError::from_error(&error).is_none());
}

struct Portal(gitea::client::Client);

impl Api for Portal {
    async fn list_repositories(
        &self,
        _: Call,
        _: ListRepositoriesRequest,
    ) -> ListRepositoriesResult {
        self.0.user_current_list_repos().items().collect_all().await?;
        Ok(Vec::new())
    }

    async fn order_repository(&self, _: Call, _: OrderRepositoryRequest) -> OrderRepositoryResult {
        self.0.create_current_user_repo().await.map_err(|error| Wrapper(Arc::new(error)))?;
        unreachable!("every test makes the call fail")
    }
}

#[derive(Debug)]
struct Wrapper(Arc<Error<CreateCurrentUserRepoError>>);

impl std::fmt::Display for Wrapper {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("failed to create the repository")
    }
}

impl std::error::Error for Wrapper {
    fn source(&self) -> Option<&(dyn std::error::Error + 'static)> {
        Some(&self.0)
    }
}

/// A portal that maps the errors of one kind to 502.
fn portal(double: &TestDouble, kind: ErrorKind) -> MappedRouter<Problem> {
    Router { api: Portal(gitea::client::Client::new(double.clone())) }
        .map_error(move |error: &Error| (error.kind() == kind).then_some(Problem::BadGateway))
}

async fn status(router: MappedRouter<Problem>, method: &str) -> u16 {
    let request = http::Request::builder().method(method).uri("/repositories");
    let request = request.header("content-type", "application/json");
    let request = request.body(axum::body::Body::from(r#"{"name":"site"}"#)).unwrap();
    router.into_service().call(request).await.unwrap().status().as_u16()
}

#[tokio::test]
async fn one_function_receives_the_errors_of_all_calls_and_pagers() {
    let double = TestDouble::default();
    assert_eq!(status(portal(&double, ErrorKind::Transport), "GET").await, 502);
    assert_eq!(status(portal(&double, ErrorKind::TimedOut), "GET").await, 500);

    // Every page is the same, so the pager gives up.
    double.succeed::<UserCurrentListReposRequest>(vec![gitea::types::Repository::new()]);
    assert_eq!(status(portal(&double, ErrorKind::Page), "GET").await, 502);

    double.respond_with::<CreateCurrentUserRepoRequest>(&CreateCurrentUserRepoError::Conflict);
    assert_eq!(status(portal(&double, ErrorKind::Problem), "POST").await, 502);
}

#[tokio::test]
async fn a_function_for_an_exact_type_takes_precedence() {
    let double = TestDouble::default();
    let typed = portal(&double, ErrorKind::Transport)
        .map_error(|_: &Error<UserCurrentListReposError>| Some(Problem::GatewayTimeout));
    assert_eq!(status(typed, "GET").await, 504);

    let wrapped = portal(&double, ErrorKind::Transport).map_error(|_: &Wrapper| None);
    assert_eq!(status(wrapped, "POST").await, 500);
}
