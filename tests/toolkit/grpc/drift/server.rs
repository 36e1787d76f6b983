//! Handlers that are written for the base contract.

use ::vault::grpc::{Call, Failure};
use ::vault::types::vault::{Chest, Key, Metal};
use ::vault::{problem, vault};

pub struct Cellar;

impl vault::Handlers for Cellar {
    async fn open(&self, _: Call, key: Key) -> Result<Chest, Failure<vault::OpenError>> {
        let Key { id, turns } = key;
        if id.is_empty() || turns > 3_i32 {
            return Err(problem::PermissionDenied::new("no key").into());
        }
        Ok(Chest { coins: 7_i32, metal: Metal::Gold.into() })
    }

    async fn lock(&self, _: Call, key: Key) -> Result<Key, Failure<vault::LockError>> {
        let Key { id, turns } = key;
        Ok(Key { id, turns })
    }
}
