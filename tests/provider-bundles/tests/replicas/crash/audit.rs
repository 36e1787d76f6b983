//! The audit log, compared with the responses.
//!
//! A change and its row are one transaction. So the log tells whether a request without a clear
//! response was committed. If it were wrong about one, the history of the object would not be
//! linearizable.

use std::collections::BTreeMap;
use std::time::Instant;

use counterpart_provider_bundles_tests::process::World;
use serde_json::Value;

use super::exchange::{Action, Exchange, Outcome};

pub(super) struct AuditLog {
    /// By request id.
    rows: BTreeMap<String, Value>,
    /// Every change in the log was committed before this moment.
    pub(super) read_at: Instant,
}

impl AuditLog {
    pub(super) fn read(world: &World) -> Self {
        let mut rows = BTreeMap::new();
        for line in world.done(&["audit", "export"]).lines() {
            let row: Value = serde_json::from_str(line).unwrap();
            // Grants and revocations belong to no request.
            if row["relation"].as_str().unwrap().starts_with("relationship.") {
                continue;
            }
            let earlier = rows.insert(row["request_id"].as_str().unwrap().to_owned(), row);
            assert!(earlier.is_none(), "a request has two rows: {earlier:?} and {line}");
        }
        Self { rows, read_at: Instant::now() }
    }

    /// The id of the object that a request has changed.
    pub(super) fn changed_object(&self, exchange: &Exchange) -> Option<&str> {
        let row = self.rows.get(&exchange.id).filter(|row| row["decision"] == "granted")?;
        let (_, id) = row["object"].as_str()?.split_once(':')?;
        exchange.request.action.is_change().then_some(id)
    }

    pub(super) fn assert_complete(&self, exchanges: &[Exchange]) {
        for exchange in exchanges {
            let row = self.rows.get(&exchange.id);
            let decision = row.and_then(|row| row["decision"].as_str());
            let is_right = match exchange.outcome() {
                Outcome::Success => decision == Some("granted"),
                Outcome::Denied => decision == Some("denied"),
                Outcome::Refused => self.changed_object(exchange).is_none(),
                Outcome::Failed | Outcome::Lost => true,
            };
            assert!(
                is_right && row.is_none_or(|row| describes(row, exchange)),
                "{exchange:?} has the row {row:?}"
            );
        }
        let requested = exchanges.iter().filter(|exchange| self.rows.contains_key(&exchange.id));
        assert_eq!(requested.count(), self.rows.len(), "some rows belong to no request");
    }
}

fn describes(row: &Value, exchange: &Exchange) -> bool {
    let request = &exchange.request;
    let id = if request.action == Action::Create {
        exchange.object()
    } else {
        request.target.as_deref()
    };
    row["subject"] == format!("user:{}", request.subject)
        && row["operation"] == request.operation()
        && id.is_none_or(|id| row["object"] == format!("{}:{id}", request.kind.name()))
}
