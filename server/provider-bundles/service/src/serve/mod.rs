//! Composes the service from its settings, and starts it.

mod background;
mod relationships_file;
mod running;

pub use self::running::RunningServer;

use self::background::Background;
use self::relationships_file::RelationshipsFile;
use crate::checker::{AnyChecker, MeasuredChecker};
use crate::metrics::ServiceMetrics;
use crate::probe::EngineProbe;
use crate::server_lock::KeptLock;
use crate::settings::{ApiSwitch, Settings};
use counterpart::server::{CursorKeys, Service};
use counterpart_identity::TokenVerifier;
use counterpart_process::{ApiDocument, Application, Failure, HttpServer, Metrics, cursor_keys};
use counterpart_provider_bundles::{BearerAuthenticator, Composition, LiveGraph, SyncOptions};
use counterpart_relationships::Schema;
use counterpart_spicedb::SpiceDb;
use counterpart_store::{Database, Location, Postgres, PostgresOptions, ServerRole};
use std::sync::Arc;
use tokio::net::TcpListener;

/// The document that clients are written against: the contract with all shorthands expanded.
const DOCUMENT: &str = include_str!("../../../../../generated/provider-bundles/openapi.json");
const AUTHORIZATION_SCHEMA: &str =
    include_str!("../../../../../contracts/provider-bundles/authz.zed");

/// Parses the authorization schema of the contract.
pub(crate) fn schema() -> Result<Arc<Schema>, Failure> {
    Ok(Arc::new(Schema::parse(AUTHORIZATION_SCHEMA)?))
}

/// Starts a server. It accepts requests when this returns.
pub async fn start(settings: Settings) -> Result<RunningServer, Failure> {
    let verifier = TokenVerifier::open_with(
        settings.keys.clone(),
        settings.expected.clone(),
        settings.token_rules.clone().for_header_bytes(settings.limits.header_bytes),
    )?;
    let store = open_database(&settings).await?;
    let started = Box::pin(start_on(store.clone(), &settings, verifier)).await;
    if started.is_err() {
        store.close().await;
    }
    started
}

async fn start_on(
    store: Database,
    settings: &Settings,
    verifier: TokenVerifier,
) -> Result<RunningServer, Failure> {
    let role = if settings.spicedb.is_some() { ServerRole::Replica } else { ServerRole::Only };
    let lock = KeptLock::take(store.clone(), role).await?;
    let cursors = load_cursor_keys(&store, settings).await?;
    let checker = match &settings.spicedb {
        Some(spicedb) => {
            let spicedb = spicedb.clone().installation(&store.installation().await?);
            AnyChecker::SpiceDb(SpiceDb::connect(&spicedb, store.clone(), schema()?).await?)
        }
        None => AnyChecker::Embedded(LiveGraph::load(store.clone(), schema()?).await?),
    };
    let relationships = RelationshipsFile {
        path: settings.relationships.clone(),
        store: store.clone(),
        checker: checker.clone(),
    };
    relationships.load().await?;
    let listener = bind(settings).await?;
    let address = listener.local_addr()?;

    let own = ServiceMetrics::new();
    let service = Composition {
        store: store.clone(),
        checker: Arc::new(MeasuredChecker {
            checker: checker.clone(),
            lock: lock.status(),
            metrics: own.clone(),
        }),
        authenticator: BearerAuthenticator(verifier.clone()),
        cursors,
        options: service_options(settings),
    };
    let application = Application {
        service: with_switch(service.into_service(), settings.api),
        document: ApiDocument::with_problem_type_base(
            DOCUMENT,
            settings.problem_type_base.clone(),
        )?,
        metrics: Metrics::new(|registry| {
            own.register(registry);
            checker.register_metrics(registry);
        }),
        probe: EngineProbe {
            store: store.clone(),
            checker: checker.clone(),
            lock: lock.status(),
            metrics: own,
        },
        limits: settings.limits,
    };
    let outbox = SyncOptions { interval: settings.outbox_interval, ..SyncOptions::default() };
    let background = Background::start(store.clone(), checker, verifier, outbox);
    let http = HttpServer::builder()
        .idle_timeout(settings.idle_timeout)
        .shutdown_delay(settings.shutdown_delay)
        .start(listener, application);
    tracing::info!(%address, database = %settings.database, "listening");
    Ok(RunningServer { address, http, background, relationships, store, lock })
}

async fn open_database(settings: &Settings) -> Result<Database, Failure> {
    let Location::Server(address) = &settings.database else {
        return Ok(Database::open(&settings.database).await?);
    };
    let mut options = PostgresOptions::new(address.clone().for_writing());
    if let Some(connections) = settings.postgres_connections {
        options = options.max_connections(connections);
    }
    Ok(Postgres::open(options).await?.into())
}

/// Replicas have no folder in common, so without a configured file they keep their keys in
/// PostgreSQL.
async fn load_cursor_keys(store: &Database, settings: &Settings) -> Result<CursorKeys, Failure> {
    let postgres = match (store, &settings.cursor_keys) {
        (_, Some(file)) => return cursor_keys::read(file),
        (Database::Sqlite(sqlite), None) => return cursor_keys::load(None, sqlite.path()),
        (Database::Postgres(postgres), None) => postgres,
    };
    let text = postgres.cursor_keys(&CursorKeys::generate("1")?).await?;
    CursorKeys::parse(&text)
        .map_err(|error| Failure::new(format!("invalid cursor keys in the database: {error}")))
}

async fn bind(settings: &Settings) -> Result<TcpListener, Failure> {
    TcpListener::bind(&*settings.listen).await.map_err(|error| {
        let addresses =
            settings.listen.iter().map(ToString::to_string).collect::<Vec<_>>().join(", ");
        Failure::new(format!("failed to listen on {addresses}: {error}"))
    })
}

fn with_switch(service: Service, api: ApiSwitch) -> Service {
    match api {
        ApiSwitch::On => service,
        ApiSwitch::Off => service.without("provider-bundles").without("clouds"),
    }
}

fn service_options(settings: &Settings) -> counterpart::server::Options {
    let mut options = counterpart::server::Options::default();
    options.body_timeout = settings.limits.request_timeout;
    options.deadline = Some(settings.limits.request_timeout);
    options
}
