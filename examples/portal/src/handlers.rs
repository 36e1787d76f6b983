//! The operations of the portal.

use api::prelude::*;
use api::types::{Refusal, Repository};
use billing::types::Charge;
use gitea::operations::CreateCurrentUserRepoError;
use gitea::types::CreateRepoOption;

const PRICE_IN_CENTS: i32 = 500;

/// The clients that the handlers use.
pub struct App {
    pub gitea: gitea::client::Client,
    pub billing: billing::client::Client,
}

impl Api for App {
    async fn list_repositories(
        &self,
        _: Call,
        _: ListRepositoriesRequest,
    ) -> ListRepositoriesResult {
        let all = self.gitea.user_current_list_repos().limit(50).items().collect_all().await?;
        Ok(all.into_iter().map(from_gitea).collect())
    }

    async fn order_repository(
        &self,
        _: Call,
        request: OrderRepositoryRequest,
    ) -> OrderRepositoryResult {
        let option = CreateRepoOption::new(request.body.name).with_private(true);
        let repository = match self.gitea.create_current_user_repo().body(option).await {
            Ok(repository) => from_gitea(repository),
            Err(error) if error.problem().is_some_and(is_about_the_name) => {
                // Gitea's document describes no body for these responses, but they have one.
                let message = error.server_message().unwrap_or("Gitea refuses this name.");
                return Err(Refusal::new(message).into());
            }
            Err(error) => return Err(error.into()),
        };

        let purpose = format!("repository {}", repository.name);
        self.billing.create_charge(Charge { purpose, cents: PRICE_IN_CENTS }).await?;
        Ok(repository)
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

fn from_gitea(repository: gitea::types::Repository) -> Repository {
    // Gitea always sends both, although its document does not require them.
    Repository {
        name: repository.name.unwrap_or_default(),
        clone_url: repository.clone_url.unwrap_or_default(),
    }
}
