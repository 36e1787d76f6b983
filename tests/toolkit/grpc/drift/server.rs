//! Handlers that are written for the base contract.

use ::vault::grpc::{Call, Failure};
use ::vault::types::vault::{Chest, Key};
use ::vault::{problem, vault};

pub struct Cellar;

impl vault::Handlers for Cellar {
    async fn open(&self, _: Call, key: Key) -> Result<Chest, Failure<vault::OpenError>> {
        if key.id.is_empty() {
            return Err(problem::PermissionDenied::new("no key").into());
        }
        Ok(Chest { coins: 7_i32 })
    }

    async fn lock(&self, _: Call, key: Key) -> Result<Key, Failure<vault::LockError>> {
        Ok(key)
    }
}
