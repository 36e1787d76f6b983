//! An implementation of the contract `vault`, written by hand against the base version.

use vault::gate::chest::Manage;
use vault::prelude::*;

pub struct Vault;

fn load(id: i64) -> Result<i64, problem::ChestNotFound> {
    if id == 0 { Err(problem::ChestNotFound::new("there is no chest 0")) } else { Ok(id) }
}

fn fit(weight: i32) -> Result<(), problem::ChestFull> {
    if weight > 10 { Err(problem::ChestFull { detail: "ten at most".to_owned(), left: Some(10) }) } else { Ok(()) }
}

fn find<E: From<status::Gone>>(keys: usize) -> Result<(), Failure<E>> {
    if keys == 0 { Err(status::Gone.into()) } else { Ok(()) }
}

pub fn problem_of(error: &std::fs::TryLockError) -> Option<Problem> {
    Some(Problem::ChestLocked(problem::ChestLocked::new(error.to_string())))
}

impl Chests for Vault {
    type Implements = version::V1_4_0;

    async fn get_chest(&self, _call: Call<Granted<Manage>>, request: GetChestRequest) -> GetChestResult {
        let GetChestRequest { id } = request;
        let id = load(id)?;
        Ok(types::Chest { id, health: types::Health::Up })
    }

    async fn fill_chest(
        &self,
        _call: Call<Granted<Manage>>,
        request: FillChestRequest,
    ) -> FillChestResult {
        let FillChestRequest { id, limit: _, body } = request;
        let types::Filling { mode, weight } = body;
        let id = load(id)?;
        fit(weight)?;
        match mode {
            types::Mode::Soft => Ok(FillChestResponse::NoContent),
            types::Mode::Hard | types::Mode::Firm => Ok(FillChestResponse::Ok(types::Chest { id, health: types::Health::Down })),
        }
    }
}

impl Keys for Vault {
    type Implements = version::V1_4_0;

    async fn count_keys(&self, _call: Call<()>, request: CountKeysRequest) -> CountKeysResult {
        let CountKeysRequest {} = request;
        find(3)?;
        Ok(types::Count { count: 3 })
    }
}

impl Stock for Vault {
    type Implements = version::V1_4_0;

    async fn set_stock(&self, _call: Call, request: SetStockRequest) -> SetStockResult {
        let SetStockRequest { sku, site, body } = request;
        let types::Stock { pieces, note } = body;
        println!("{pieces} of {sku} at {site}: {note:?}");
        Ok(())
    }
}

impl Authenticator for Vault {
    async fn authenticate(
        &self,
        credentials: Credentials,
        _: SecurityRequirement,
    ) -> Result<Caller, Failure<Unauthenticated>> {
        let Credentials { bearer, partner } = credentials;
        if bearer.is_some() || partner.is_some() { Ok(Caller::new("member", "ada")) } else { Err(Unauthenticated::new("unknown").into()) }
    }
}

pub fn guard(service: Service) -> Service {
    service
        .with_layers(|operation| operation.id == vault::operation_ids::COUNT_KEYS, |router| router)
        .with_layers(|operation| operation.service == vault::operation_tags::KEYS, |router| router)
        .without(vault::operation_tags::CHESTS)
}
