//! The client of the service, with a real database and a real SpiceDB.

mod behind;
mod checks;
mod copy;
mod restore;
mod schema;
mod slow_log;

use std::sync::Arc;

use counterpart_provider_bundles_tests::spicedb::server::Server;
use counterpart_relationships::{Checker, Decision, Object, Relationship, Schema, Subject};
use counterpart_spicedb::{Error, Options, SpiceDb};
use counterpart_store::{AccessChange, Actor, Database, RelationshipLog, Sqlite};
use counterpart_test_support::components::component;
use counterpart_test_support::spicedb::KEY;
use counterpart_test_support::wait::PATIENCE;
use tempfile::TempDir;

const SCHEMA: &str = include_str!("../../../../../contracts/provider-bundles/authz.zed");

struct Backends {
    server: Server,
    store: Database,
    folder: TempDir,
}

impl Backends {
    async fn start() -> Option<Self> {
        Some(Self::on(Server::start(&component("COUNTERPART_SPICEDB")?).await).await)
    }

    async fn on(server: Server) -> Self {
        let folder = tempfile::tempdir().unwrap();
        std::fs::write(folder.path().join("token"), KEY).unwrap();
        Self {
            server,
            store: Sqlite::open(folder.path().join("bundles.db")).await.unwrap().into(),
            folder,
        }
    }

    fn options(&self) -> Options {
        Options::new(&self.server.url(), self.folder.path().join("token"))
            .unwrap()
            .timeout(PATIENCE)
    }

    async fn connect<R: RelationshipLog>(&self, log: R) -> Result<SpiceDb<R>, Error> {
        SpiceDb::connect(&self.options(), log, schema()).await
    }

    /// The client of one more replica.
    async fn replica(&self) -> SpiceDb<Database> {
        self.connect(self.store.clone()).await.unwrap()
    }
}

#[tokio::test]
async fn tls_to_a_server_without_it_names_the_other_scheme() {
    let Some(backends) = Backends::start().await else { return };
    let options = Options::new(
        &backends.server.url().replace("http:", "https:"),
        backends.folder.path().join("token"),
    );
    let error =
        SpiceDb::connect(&options.unwrap().timeout(PATIENCE), backends.store.clone(), schema())
            .await
            .unwrap_err();
    assert!(error.to_string().ends_with("begins with `http://`"), "{error}");
}

fn schema() -> Arc<Schema> {
    Arc::new(Schema::parse(SCHEMA).unwrap())
}

fn ada() -> Subject {
    Subject::new("user", "ada").unwrap()
}

fn cloud(id: impl std::fmt::Display) -> Object {
    Object::new("cloud", &id.to_string()).unwrap()
}

/// Lets Ada observe a Cloud.
fn viewer(id: impl std::fmt::Display) -> String {
    format!("cloud:{id}#viewer@user:ada")
}

fn operator() -> Actor {
    Actor { subject: "operator:grace".to_owned(), operation: "Test" }
}

async fn grant(store: &Database, relationship: String) {
    store.change_access(AccessChange::Grant(&[relationship]), &operator()).await.unwrap();
}

async fn revoke(store: &Database, relationship: String) {
    store.change_access(AccessChange::Revoke(&[relationship]), &operator()).await.unwrap();
}

fn parsed(texts: impl IntoIterator<Item = impl AsRef<str>>) -> Vec<Relationship> {
    texts.into_iter().map(|text| text.as_ref().parse().unwrap()).collect()
}

async fn observes(checker: &impl Checker, id: impl std::fmt::Display) -> bool {
    checker.check(&ada(), &cloud(id), "observe").await.unwrap() == Decision::Held
}
