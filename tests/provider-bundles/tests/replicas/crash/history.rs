//! Gives the history of each object to Porcupine. `porcupine/model.go` states what the operations
//! mean.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::Once;
use std::time::Instant;

use counterpart_provider_bundles_tests::process::{World, run};
use counterpart_test_support::components::component;
use serde_json::{Value, json};

use super::audit::AuditLog;
use super::exchange::{Action, Exchange, Kind, VERSIONS};

/// The operations of each object, by its id.
pub(super) struct Histories(pub(super) BTreeMap<String, Vec<Value>>);

impl Histories {
    pub(super) fn new(exchanges: &[Exchange], audit: &AuditLog) -> Self {
        let origin = exchanges.iter().map(|exchange| exchange.start).min().unwrap();
        let micros = |moment: Instant| u64::try_from((moment - origin).as_micros()).unwrap();
        let mut histories: BTreeMap<_, Vec<_>> = BTreeMap::new();
        for exchange in exchanges {
            let request = &exchange.request;
            let changed = audit.changed_object(exchange);
            let is_missing = exchange.status() == Some(404);
            let Some(id) = changed.or(request.target.as_deref()) else { continue };
            // Without a clear response, the commit may have come after the client gave up.
            let end = match changed {
                _ if exchange.succeeded() || is_missing => exchange.end,
                Some(_) => audit.read_at,
                None => continue,
            };
            let action = if is_missing {
                "missing".to_owned()
            } else {
                format!("{:?}", request.action).to_lowercase()
            };
            let versions: Vec<_> =
                exchange.items().iter().map(|row| properties(request.kind, row)).collect();
            histories.entry(id.to_owned()).or_default().push(json!({
                "request": exchange.id,
                "action": action,
                "start": micros(exchange.start),
                "end": micros(end),
                "sent": properties(request.kind, &request.body),
                "seen": exchange.object().map(|_| properties(request.kind, exchange.body())),
                "versions": versions,
                "limit": (request.action == Action::Versions).then_some(VERSIONS),
            }));
        }
        Self(histories)
    }
}

fn properties(kind: Kind, object: &Value) -> Value {
    match kind {
        Kind::Cloud => json!({ "name": object["display_name"] }),
        Kind::Bundle => json!({
            "name": object["display_name"],
            // Only the first package differs between requests.
            "packages": object["provider_packages"][0]["version"],
            "api": object["provider_config_api_version"],
            "version": object.get("latest_version").or(object.get("version")),
        }),
    }
}

pub(super) struct Porcupine(PathBuf);

impl Porcupine {
    /// `None` if Go is not installed.
    pub(super) fn build() -> Option<Self> {
        static BUILD: Once = Once::new();
        let mut build = Command::new(component("COUNTERPART_GO")?);
        let program = Path::new(env!("CARGO_TARGET_TMPDIR")).join("porcupine");
        build
            .current_dir(counterpart_test_support::root().join("tests/provider-bundles/porcupine"));
        build.args(["build", "-buildvcs=false", "-o"]).arg(&program);
        // Another test may be running the program.
        BUILD.call_once(|| assert!(build.status().unwrap().success()));
        Some(Self(program))
    }

    /// The ids of the objects whose history is not linearizable.
    pub(super) fn violations(&self, world: &World, histories: &Histories) -> Vec<String> {
        let file = world.write("histories.json", serde_json::to_string(&histories.0).unwrap());
        let (code, text) = run(Command::new(&self.0).arg(file));
        assert_eq!(code, Some(0), "{text}");
        text.lines().map(str::to_owned).collect()
    }
}
