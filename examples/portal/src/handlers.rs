//! The operations of the portal.

use api::prelude::*;
use api::types::Repository;
use billing::types::Charge;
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
        request: ListRepositoriesRequest,
    ) -> ListRepositoriesResult {
        let ListRepositoriesRequest {} = request;
        let all = self.gitea.user_current_list_repos().limit(50).items().collect_all().await?;
        Ok(all.into_iter().map(from_gitea).collect())
    }

    async fn order_repository(
        &self,
        _: Call,
        request: OrderRepositoryRequest,
    ) -> OrderRepositoryResult {
        let OrderRepositoryRequest { body: types::Order { name } } = request;
        let option = CreateRepoOption::new(name).with_private(true);
        let repository = from_gitea(self.gitea.create_current_user_repo().body(option).await?);

        let purpose = format!("repository {}", repository.name);
        self.billing.create_charge(Charge { purpose, cents: PRICE_IN_CENTS }).await?;
        Ok(repository)
    }
}

fn from_gitea(repository: gitea::types::Repository) -> Repository {
    // Gitea always sends both, although its document does not require them.
    Repository {
        name: repository.name.unwrap_or_default(),
        clone_url: repository.clone_url.unwrap_or_default(),
    }
}
