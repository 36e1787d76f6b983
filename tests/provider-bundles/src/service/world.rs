//! The complete service with a database of its own.

use std::net::SocketAddr;
use std::sync::Arc;

use counterpart::server::{CursorKeys, Options, Service};
use counterpart_provider_bundles::{AuthzSync, Composition, LiveGraph, SyncOptions};
use counterpart_relationships::{Relationship, Schema, Writer};
use counterpart_store::{AuditLog, AuditRow, Clock, Database};
use counterpart_test_http::{HttpMessage, serve};
use serde_json::Value;
use tempfile::TempDir;

use crate::service::bodies::MEDIA_TYPE;
use crate::service::engine;
use crate::service::faulty::Faulty;
use crate::service::people::People;
use crate::service::recording::Recording;
use crate::service::send::send;

/// The key that encrypts cursors.
pub const KEY: &str = "k1:AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8";

/// An ID that does not exist.
pub const UNKNOWN: &str = "0198c2f4-7a10-7c3e-9b2a-4f1d2e3c5a60";

/// The tags of the contract's operations.
const TAGS: [&str; 2] = ["provider-bundles", "clouds"];

/// The service and the parts behind it. Ada and Zoe administer the platform, Oscar audits it, and
/// Eve has no permissions.
#[derive(Debug)]
pub struct World {
    pub store: Faulty<Database>,
    pub checker: Arc<Recording<LiveGraph<Database>>>,
    pub people: People,
    pub service: Service,
    /// Contains the secret for tokens, and the database if it is a file.
    pub folder: TempDir,
}

impl World {
    pub async fn new() -> Self {
        Self::with_clock(Clock::default()).await
    }

    /// A service with this clock.
    ///
    /// # Panics
    ///
    /// If the temporary folder cannot be created.
    pub async fn with_clock(clock: Clock) -> Self {
        let folder = tempfile::tempdir().expect("a folder");
        Self::on(engine::new_database(folder.path(), clock).await, folder).await
    }

    /// A service on this database.
    ///
    /// # Panics
    ///
    /// If the database cannot be used.
    pub async fn on(database: Database, folder: TempDir) -> Self {
        let kept = LiveGraph::load(database.clone(), Arc::new(schema())).await.expect("a graph");
        let store = Faulty::new(database);
        let checker = Arc::new(Recording::new(kept));
        let people = People::in_folder(folder.path());
        let service = compose(&store, &checker, &people, KEY);
        let world = Self { store, checker, people, service, folder };
        for name in ["ada", "zoe"] {
            world.grant(&format!("platform:plexsphere#admin@user:{name}")).await;
        }
        world.grant("platform:plexsphere#auditor@user:oscar").await;
        world
    }

    /// The same service with other cursor keys, one on each line.
    #[must_use]
    pub fn with_keys(&self, keys: &str) -> Service {
        compose(&self.store, &self.checker, &self.people, keys)
    }

    /// The same service with all operations disabled.
    #[must_use]
    pub fn dark(&self) -> Service {
        TAGS.into_iter().fold(self.service.clone(), Service::without)
    }

    /// Serves over TCP until the test ends.
    #[must_use]
    pub fn serve(&self) -> SocketAddr {
        serve(self.service.clone())
    }

    /// The relationship graph.
    #[must_use]
    pub fn kept(&self) -> &LiveGraph<Database> {
        self.checker.inner()
    }

    /// The database without its wrapper.
    #[must_use]
    pub fn database(&self) -> &Database {
        self.store.inner()
    }

    /// Adds a relationship.
    ///
    /// # Panics
    ///
    /// If it has a syntax error.
    pub async fn grant(&self, relationship: &str) {
        let relationship: Relationship = relationship.parse().expect("a relationship");
        self.kept().touch(vec![relationship]).await.expect("it is written");
    }

    /// The consumer of the outbox, which writes relationships for new and deleted objects.
    #[must_use]
    pub fn consumer(&self, options: SyncOptions) -> AuthzSync<Database, LiveGraph<Database>> {
        AuthzSync::new(self.database().clone(), self.kept().clone(), options)
    }

    /// Writes all pending relationships.
    ///
    /// # Panics
    ///
    /// If the outbox cannot be read.
    pub async fn drain(&self) {
        let consumer = self.consumer(SyncOptions::default());
        while consumer.process_due().await.expect("the outbox") > 0 {}
    }

    /// Clears the recorded calls of the database and of the authorization backend.
    pub fn forget(&self) {
        drop((self.store.taken(), self.checker.taken()));
    }

    /// The audit log.
    ///
    /// # Panics
    ///
    /// If it cannot be read.
    pub async fn log(&self) -> Vec<AuditRow> {
        self.database().rows(0, 10_000).await.expect("the log")
    }

    /// A request with the credentials of a user.
    #[must_use]
    pub fn request(&self, who: &str, method: &str, target: &str) -> HttpMessage {
        HttpMessage::request(method, target)
            .with("Authorization", &format!("Bearer {}", self.people.token(who)))
    }

    /// Sends a request of a user. It has a body unless the value is null.
    pub async fn ask(&self, who: &str, method: &str, target: &str, body: Value) -> HttpMessage {
        let request = self.request(who, method, target);
        let request = if body.is_null() { request } else { request.with_json(MEDIA_TYPE, &body) };
        send(&self.service, &request).await
    }

    /// Sends a GET request of a user.
    pub async fn get(&self, who: &str, target: &str) -> HttpMessage {
        self.ask(who, "GET", target, Value::Null).await
    }

    /// Creates an object as Ada and returns the response.
    ///
    /// # Panics
    ///
    /// If the request fails.
    pub async fn create(&self, path: &str, body: Value) -> HttpMessage {
        let answer = self.ask("ada", "POST", path, body).await;
        assert_eq!(answer.status(), 201, "{answer:?}");
        answer
    }

    /// Creates a bundle as Ada and returns its ID.
    pub async fn bundle(&self, body: Value) -> String {
        self.settled("/v1/provider-bundles", body).await
    }

    /// Creates a Cloud as Ada and returns its ID.
    pub async fn cloud(&self, body: Value) -> String {
        self.settled("/v1/clouds", body).await
    }

    async fn settled(&self, path: &str, body: Value) -> String {
        let answer = self.create(path, body).await;
        self.drain().await;
        answer.json()["id"].as_str().unwrap_or_default().to_owned()
    }
}

fn compose(
    store: &Faulty<Database>,
    checker: &Arc<Recording<LiveGraph<Database>>>,
    people: &People,
    keys: &str,
) -> Service {
    let composition = Composition {
        store: store.clone(),
        checker: checker.clone(),
        authenticator: people.authenticator(),
        cursors: CursorKeys::parse(keys).expect("keys"),
        options: Options::default(),
    };
    composition.into_service()
}

/// The authorization schema of the contract.
///
/// # Panics
///
/// If it cannot be read.
#[must_use]
pub fn schema() -> Schema {
    let path = counterpart_test_support::root().join("contracts/provider-bundles/authz.zed");
    Schema::parse(&std::fs::read_to_string(path).expect("the schema")).expect("a schema")
}
