//! SpiceDB as the checker of the provider-bundle service.
//!
//! The database remains the place where relationships are written. [`SpiceDb`] copies its changes
//! to SpiceDB, and sends checks there together with the revision of the last copy, which all
//! replicas read from the database. It keeps no relationships in memory.
//!
//! The module `copy` explains how several replicas copy at once without bringing back what was
//! revoked, and how a database notices that it is behind SpiceDB. Only [`SpiceDb::take_over`] ends
//! that state.

mod backoff;
mod check;
mod client;
mod copy;
mod messages;
mod options;
mod owner;
mod schema;
mod take_over;

use std::sync::Arc;
use std::sync::atomic::AtomicBool;

use counterpart_relationships::Schema;
use counterpart_store::RelationshipLog;
use prometheus_client::registry::Registry;
use tokio::sync::Mutex;

use self::client::Client;
pub use self::client::Error;
pub use self::options::Options;
pub use self::take_over::Comparison;

/// Decides checks with a SpiceDB server, and writes relationships to the database and to it. Clones
/// share it.
#[derive(Debug, Clone)]
pub struct SpiceDb<R> {
    log: R,
    client: Arc<Client>,
    schema: Arc<Schema>,
    installation: Option<Arc<str>>,
    /// Tasks of one process would only make each other's writes fail.
    copying: Arc<Mutex<()>>,
    /// Whether the last comparison has found a write of another database.
    is_behind: Arc<AtomicBool>,
}

impl<R: RelationshipLog> SpiceDb<R> {
    /// Connects, checks the schema and adds its missing definitions, and copies the relationships
    /// that SpiceDB lacks.
    ///
    /// A database that is behind SpiceDB is no error here. Checks and writes fail until it has
    /// taken SpiceDB over.
    pub async fn connect(options: &Options, log: R, schema: Arc<Schema>) -> Result<Self, Error> {
        let spicedb = Self::new(options, log, schema)?;
        spicedb.install().await?;
        match spicedb.compare_and_copy().await {
            Err(error) if !error.is_behind() => Err(error),
            Ok(()) | Err(_) => Ok(spicedb),
        }
    }

    /// Makes no call, so that [`compare`](Self::compare) can look at a SpiceDB without changing it.
    pub fn new(options: &Options, log: R, schema: Arc<Schema>) -> Result<Self, Error> {
        let client = Arc::new(Client::new(options)?);
        let installation = options.installation.clone();
        Ok(Self {
            log,
            client,
            schema,
            installation,
            copying: Arc::default(),
            is_behind: Arc::default(),
        })
    }

    pub fn register_metrics(&self, registry: &mut Registry) {
        registry.register(
            "counterpart_spicedb_round_trips",
            "Calls to SpiceDB",
            self.client.calls.clone(),
        );
    }

    /// Adds the missing definitions, and makes sure that SpiceDB belongs to this installation.
    async fn install(&self) -> Result<(), Error> {
        schema::install(&self.client, &self.schema).await?;
        self.claim().await
    }

    async fn claim(&self) -> Result<(), Error> {
        match &self.installation {
            Some(installation) => owner::claim(&self.client, installation).await,
            None => Ok(()),
        }
    }

    async fn refuse_other_owner(&self) -> Result<(), Error> {
        match &self.installation {
            Some(installation) => owner::is_claimed(&self.client, installation).await.map(drop),
            None => Ok(()),
        }
    }
}
