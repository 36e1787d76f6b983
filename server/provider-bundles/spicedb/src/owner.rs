//! The relationship in SpiceDB that names the installation whose database it follows.
//!
//! All installations have the same platform. If two shared a SpiceDB, the administrators of each
//! would administer both, and each would keep replacing the marker of the other.

use spicedb::types::authzed::api::v1 as api;

use crate::client::{Client, Error, ErrorKind};
use crate::copy::marker;
use crate::messages;

pub(crate) const RELATION: &str = "installation";
/// A write can conflict with that of another replica, which need not succeed either.
const ATTEMPTS: u32 = 10;

/// Records the installation as the owner if there is none, and fails if there is another.
pub(crate) async fn claim(client: &Client, installation: &str) -> Result<(), Error> {
    for _ in 1..ATTEMPTS {
        match try_claim(client, installation).await {
            Err(error) if error.kind == ErrorKind::Conflict => {
                tokio::time::sleep(std::time::Duration::from_millis(fastrand::u64(1..50))).await;
            }
            result => return result,
        }
    }
    try_claim(client, installation).await
}

async fn try_claim(client: &Client, installation: &str) -> Result<(), Error> {
    if !is_claimed(client, installation).await? {
        client.write(first_claim(installation)).await?;
    }
    Ok(())
}

/// Fails if the owner is another installation.
pub(crate) async fn is_claimed(client: &Client, installation: &str) -> Result<bool, Error> {
    let request = api::ReadRequest {
        freshness: Some(messages::newest()),
        filter: Some(marker::filter(RELATION, None)),
        limit: 1,
    };
    match client.read(request).await?.pop().and_then(messages::target) {
        None => Ok(false),
        Some(owner) if owner.id == installation => Ok(true),
        Some(_) => Err(Error::new(format!(
            "SpiceDB at {} has the relationships of another database, which would grant access to \
             this one; check the URL of the database, or use an empty SpiceDB",
            client.url
        ))),
    }
}

fn first_claim(installation: &str) -> api::WriteRequest {
    api::WriteRequest {
        updates: vec![api::Update {
            action: api::Action::Touch.into(),
            relationship: Some(marker::relationship(RELATION, installation)),
        }],
        conditions: vec![api::Condition {
            expectation: api::Expectation::None.into(),
            filter: Some(marker::filter(RELATION, None)),
        }],
    }
}
