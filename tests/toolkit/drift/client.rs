//! A client of the contract `vault`, written by hand against the base version.

use vault::DocumentedError;
use vault::counterpart::client::Error;
use vault::prelude::*;

pub fn connect(service: Service) -> Client {
    Client::new(service, version::V1_4_0)
}

pub async fn read(client: &Client) -> Result<i64, Error> {
    let types::Chest { id, health } = client.get_chest(7).await?;
    match health {
        types::Health::Up => Ok(id),
        types::Health::Down | types::Health::Idle => Ok(0),
    }
}

pub async fn fill(client: &Client) -> String {
    let body = types::Filling { mode: types::Mode::Soft, weight: 3 };
    match client.fill_chest(7, body).limit(10).await {
        Ok(FillChestResponse::Ok(_)) => "filled".to_owned(),
        Ok(FillChestResponse::NoContent) => "was full".to_owned(),
        Err(error) => error.into_problem().map_or_else(|_| "no answer".to_owned(), refused),
    }
}

fn refused(problem: FillChestError) -> String {
    match problem {
        FillChestError::ChestFull(problem::ChestFull { detail, left }) => format!("{detail} {left:?}"),
        FillChestError::ChestLocked(_) => "locked".to_owned(),
        FillChestError::ChestNotFound(_) => "gone".to_owned(),
        FillChestError::InvalidRequest(_) | FillChestError::PermissionDenied(_) => "no".to_owned(),
        FillChestError::Unauthenticated(_) | FillChestError::Internal(_) | FillChestError::GateUnavailable(_) => "?".to_owned(),
    }
}

pub async fn count(client: &Client) -> Result<i64, Error> {
    let types::Count { count } = client.count_keys().await?;
    Ok(count)
}

pub async fn restock(client: &Client) -> Result<(), Error> {
    client.set_stock("nails", "attic", types::Stock::new(3)).await?;
    Ok(())
}

pub fn upstream_status(error: &Error) -> Option<u16> {
    match DocumentedError::from_error(error)? {
        DocumentedError::ChestFull(_) | DocumentedError::ChestLocked(_) => Some(409),
        DocumentedError::ChestNotFound(_) | DocumentedError::Gone => Some(404),
        DocumentedError::Internal(_) | DocumentedError::GateUnavailable(_) => Some(502),
        DocumentedError::Unauthenticated(_) | DocumentedError::PermissionDenied(_) => Some(403),
        DocumentedError::InvalidRequest(_) => None,
    }
}
