//! Calls that are written for the base contract.

use ::vault::DocumentedError;
use ::vault::grpc::CallError;
use ::vault::types::vault::Key;
use ::vault::vault::{Client, OpenError};

pub async fn coins(client: &Client) -> i32 {
    match client.open(Key::default()).await {
        Ok(chest) => chest.into_inner().coins,
        Err(CallError::Problem(error)) => match error {
            OpenError::NotFound(_) => 0,
            OpenError::PermissionDenied(_) => -1,
        },
        Err(_) => -2,
    }
}

pub async fn lock(client: &Client) -> Option<String> {
    Some(client.lock(Key::default()).await.ok()?.into_inner().id)
}

pub fn http_status(error: &CallError) -> Option<u16> {
    match DocumentedError::from_error(error)? {
        DocumentedError::NotFound(_) => Some(404),
        DocumentedError::PermissionDenied(_) => Some(403),
    }
}
