//! A complete service with a temporary database.

use std::path::Path;
use std::sync::Arc;

use axum::body::Body;
use counterpart::server::{
    Caller, CursorKeys, Failure, Options, SecurityRequirement, Service, Unauthenticated,
};
use counterpart_provider_bundles::{AuthzSync, Composition, LiveGraph, SyncOptions};
use counterpart_relationships::{Relationship, Schema, Writer};
use counterpart_store::{AuditLog, AuditRow, Database, Sqlite};
use http::{HeaderMap, Request};
use http_body_util::BodyExt;
use provider_bundles::server::{Authenticator, Credentials};
use serde_json::{Value, json};
use tempfile::TempDir;

use counterpart_provider_bundles_tests::service::{Faulty, Recording};

/// The key of all cursors in these tests.
const KEY: &str = "k1:AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8";

/// An id that does not exist.
pub(crate) const UNKNOWN: &str = "0198c2f4-7a10-7c3e-9b2a-4f1d2e3c5a60";

/// Accepts the name of the caller as the token. `bot` is a service, and all others are users.
#[derive(Debug, Clone, Copy)]
struct NameAuthenticator;

impl Authenticator for NameAuthenticator {
    async fn authenticate(
        &self,
        credentials: Credentials,
        _demand: SecurityRequirement,
    ) -> Result<Caller, Failure<Unauthenticated>> {
        let token = credentials.bearer.ok_or_else(|| Unauthenticated::new("there is no token"))?;
        let kind = if token.reveal() == "bot" { "service_identity" } else { "user" };
        Ok(Caller::new(kind, token.reveal()))
    }
}

#[derive(Debug, Clone)]
pub(crate) struct Response {
    pub(crate) status: u16,
    pub(crate) headers: HeaderMap,
    pub(crate) text: String,
    pub(crate) json: Value,
}

impl Response {
    /// Status and problem code.
    pub(crate) fn problem(&self) -> (u16, &str) {
        (self.status, self.json["code"].as_str().unwrap_or_default())
    }

    /// A string property of the body.
    pub(crate) fn text(&self, member: &str) -> String {
        self.json[member].as_str().unwrap_or_default().to_owned()
    }

    /// One property of each item in a list.
    pub(crate) fn items(&self, member: &str) -> Vec<Value> {
        let items = self.json["items"].as_array().cloned().unwrap_or_default();
        items.into_iter().map(|item| item[member].clone()).collect()
    }
}

/// The service with its parts. `ada` administers the platform, `oscar` audits it, and `eve` has no
/// access.
pub(crate) struct World {
    pub(crate) store: Faulty<Database>,
    pub(crate) checker: Arc<Recording<LiveGraph<Database>>>,
    pub(crate) service: Service,
    pub(crate) directory: TempDir,
}

impl World {
    pub(crate) async fn new() -> Self {
        let directory = tempfile::tempdir().expect("a directory");
        let world = Self::in_directory(directory).await;
        world.grant("platform:plexsphere#admin@user:ada").await;
        world.grant("platform:plexsphere#auditor@user:oscar").await;
        world
    }

    /// Opens the database that another instance has left.
    pub(crate) async fn in_directory(directory: TempDir) -> Self {
        let sqlite = Sqlite::open(directory.path().join("world.db")).await.expect("a database");
        let database = Database::from(sqlite);
        let graph = LiveGraph::load(database.clone(), Arc::new(schema())).await.expect("a graph");
        let store = Faulty::new(database);
        let checker = Arc::new(Recording::new(graph));
        let composition = Composition {
            store: store.clone(),
            checker: checker.clone(),
            authenticator: NameAuthenticator,
            cursors: CursorKeys::parse(KEY).expect("a key"),
            options: Options::default(),
        };
        Self { store, checker, service: composition.into_service(), directory }
    }

    pub(crate) fn graph(&self) -> &LiveGraph<Database> {
        self.checker.inner()
    }

    pub(crate) fn database(&self) -> &Database {
        self.store.inner()
    }

    pub(crate) async fn grant(&self, relationship: &str) {
        let relationship: Relationship = relationship.parse().expect("a relationship");
        self.graph().touch(vec![relationship]).await.expect("it is written");
    }

    pub(crate) fn consumer(
        &self,
        options: SyncOptions,
    ) -> AuthzSync<Database, LiveGraph<Database>> {
        AuthzSync::new(self.database().clone(), self.graph().clone(), options)
    }

    /// Runs the consumer of the outbox until nothing is due.
    pub(crate) async fn drain(&self) {
        let consumer = self.consumer(SyncOptions::default());
        while consumer.process_due().await.expect("the outbox") > 0 {}
    }

    pub(crate) async fn request(
        &self,
        who: &str,
        method: &str,
        path: &str,
        body: Value,
    ) -> Response {
        let request = Request::builder()
            .method(method)
            .uri(path)
            .header("Authorization", format!("Bearer {who}"));
        let request = if body.is_null() {
            request.body(Body::empty())
        } else {
            request.header("Content-Type", "application/json").body(Body::from(body.to_string()))
        };
        let response = self.service.handle(request.expect("a request")).await.expect("a response");
        let (parts, body) = response.into_parts();
        let bytes = body.collect().await.expect("a body").to_bytes();
        let text = String::from_utf8(bytes.to_vec()).expect("text");
        let json = serde_json::from_str(&text).unwrap_or(Value::Null);
        Response { status: parts.status.as_u16(), headers: parts.headers, text, json }
    }

    pub(crate) async fn get(&self, who: &str, path: &str) -> Response {
        self.request(who, "GET", path, Value::Null).await
    }

    pub(crate) async fn post(&self, path: &str, body: Value) -> Response {
        self.request("ada", "POST", path, body).await
    }

    pub(crate) async fn patch(&self, path: &str, body: Value) -> Response {
        self.request("ada", "PATCH", path, body).await
    }

    pub(crate) async fn delete(&self, path: &str) -> Response {
        self.request("ada", "DELETE", path, Value::Null).await
    }

    /// Creates a bundle that `ada` can read, and returns its path and id.
    pub(crate) async fn bundle(&self, slug: &str) -> (String, String) {
        self.create("/v1/provider-bundles", bundle(slug)).await
    }

    /// Creates a Cloud that `ada` can read, and returns its path and id.
    pub(crate) async fn cloud(&self, body: Value) -> (String, String) {
        self.create("/v1/clouds", body).await
    }

    async fn create(&self, path: &str, body: Value) -> (String, String) {
        let response = self.post(path, body).await;
        assert_eq!(response.status, 201, "{response:?}");
        self.drain().await;
        (response.headers["Location"].to_str().expect("text").to_owned(), response.text("id"))
    }

    pub(crate) async fn log(&self) -> Vec<AuditRow> {
        self.database().rows(0, 1000).await.expect("the log")
    }
}

/// The authorization schema of the contract.
pub(crate) fn schema() -> Schema {
    let path =
        Path::new(env!("CARGO_MANIFEST_DIR")).join("../../../contracts/provider-bundles/authz.zed");
    Schema::parse(&std::fs::read_to_string(path).expect("the schema")).expect("a schema")
}

pub(crate) fn packages(versions: &[(&str, &str)]) -> Value {
    versions
        .iter()
        .map(|(source, version)| json!({ "source": source, "version": version }))
        .collect()
}

/// The body of a request that creates a bundle.
pub(crate) fn bundle(slug: &str) -> Value {
    json!({
        "display_name": "Hetzner, shared",
        "slug": slug,
        "provider": "hetzner",
        "provider_packages": packages(&[("xpkg.example.org/net", "v1"), ("xpkg.example.org/compute", "v2")]),
        "provider_config_api_version": "hcloud.example.org/v1",
    })
}

/// The body of a request that creates a Cloud with a bundle.
pub(crate) fn with_bundle(slug: &str, bundle: &str) -> Value {
    json!({ "display_name": "Shop", "slug": slug, "provider": "hetzner", "provider_bundle_id": bundle })
}

/// The body of a request that creates a Cloud with a declaration of its own.
pub(crate) fn without_bundle(slug: &str) -> Value {
    json!({
        "display_name": "Shop",
        "slug": slug,
        "provider": "hetzner",
        "provider_packages": packages(&[("xpkg.example.org/own", "v1")]),
        "provider_config_api_version": "own.example.org/v1",
    })
}
