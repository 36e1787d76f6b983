//! The operations of the portal.

use counterpart::server::{Call, Failure};

use crate::App;
use crate::api::operations::*;
use crate::api::server::Portal;
use crate::api::types::{Refusal, Repository};
use crate::billing::operations::CreateChargeRequest;
use crate::billing::types::Charge;
use crate::gitea;
use crate::gitea::operations::{
    CreateCurrentUserRepoError, CreateCurrentUserRepoRequest, UserCurrentListReposRequest,
};
use crate::gitea::types::CreateRepoOption;

const PRICE_IN_CENTS: i32 = 500;

impl Portal for App {
    async fn list_repositories(
        &self,
        _: Call,
        _: ListRepositoriesRequest,
    ) -> Result<ListRepositoriesResponse, Failure<ListRepositoriesError>> {
        let request = UserCurrentListReposRequest { page: None, limit: Some(50) };
        let repositories = self.gitea.user_current_list_repos_pager(&request).collect_all().await?;
        Ok(ListRepositoriesResponse::Ok(repositories.into_iter().map(Repository::from).collect()))
    }

    async fn order_repository(
        &self,
        _: Call,
        request: OrderRepositoryRequest,
    ) -> Result<OrderRepositoryResponse, Failure<OrderRepositoryError>> {
        let option =
            CreateRepoOption { private: Some(true), ..CreateRepoOption::new(request.body.name) };
        let creation = CreateCurrentUserRepoRequest { body: Some(option) };
        let repository = match self.gitea.create_current_user_repo(&creation).detailed().await {
            Ok(reply) => Repository::from(reply.into_value().into_inner()),
            Err(error) if error.problem().is_some_and(is_about_the_name) => {
                // Gitea's document describes no body for these responses, but they have one.
                let message =
                    error.server_message().unwrap_or_else(|| "Gitea refuses this name.".to_owned());
                return Err(Failure::Problem(OrderRepositoryError::UnprocessableContent(
                    Refusal { message },
                )));
            }
            Err(error) => return Err(error.into()),
        };

        let charge =
            Charge { purpose: format!("repository {}", repository.name), cents: PRICE_IN_CENTS };
        self.billing.create_charge(&CreateChargeRequest::new(charge)).detailed().await?;
        Ok(OrderRepositoryResponse::Created(repository))
    }
}

#[allow(
    clippy::unneeded_struct_pattern,
    reason = "with the document that Gitea serves, a variant has fields"
)]
fn is_about_the_name(problem: &CreateCurrentUserRepoError) -> bool {
    use CreateCurrentUserRepoError::{Conflict, UnprocessableContent};
    matches!(problem, Conflict { .. } | UnprocessableContent { .. })
}

impl From<gitea::types::Repository> for Repository {
    fn from(repository: gitea::types::Repository) -> Self {
        // Gitea always sends both, although its document does not require them.
        Self {
            name: repository.name.unwrap_or_default(),
            clone_url: repository.clone_url.unwrap_or_default(),
        }
    }
}
