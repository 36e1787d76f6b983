//! Audit entries and events: which ones are written in the transaction, and which ones before the
//! response.

use counterpart::server::AuditOutcome;

use crate::journal::Journal;
use crate::people::Backend;
use crate::stub_server::{BUNDLE, CLOUD, StubServer, good};

async fn journal(operation: &str) -> Journal {
    let stub = StubServer::success(operation);
    let answer = stub.send(&good(operation)).await;
    assert!(answer.status() < 300, "{answer:?}");
    stub.journal
}

#[tokio::test]
async fn changes_are_recorded_with_their_event() {
    for (operation, relation, context, name, aggregate) in [
        ("CreateProviderBundle", "provider_bundle.create", "{}", "ProviderBundleCreated", BUNDLE),
        ("PatchProviderBundle", "provider_bundle.update", FIELDS, "ProviderBundleUpdated", BUNDLE),
        ("DeleteProviderBundle", "provider_bundle.delete", "{}", "ProviderBundleDeleted", BUNDLE),
        ("CreateCloud", "cloud.create", "{}", "CloudCreated", CLOUD),
        ("PatchCloud", "cloud.update", FIELDS, "CloudUpdated", CLOUD),
        ("DeleteCloud", "cloud.delete", "{}", "CloudDeleted", CLOUD),
    ] {
        journal(operation).await.rows(|rows| {
            let [(audit, event)] = &*rows.in_transaction else { panic!("{operation}: {rows:?}") };
            assert_eq!((audit.relation, audit.operation), (relation, operation));
            assert_eq!(
                (audit.caller.subject(), audit.outcome),
                ("ada", AuditOutcome::Succeeded),
                "{operation}"
            );
            let on_platform = operation.starts_with("Create");
            assert_eq!(
                audit.id.as_deref(),
                Some(if on_platform { "plexsphere" } else { aggregate }),
                "{operation}"
            );
            assert_eq!(audit.context.as_raw(), context, "{operation}");
            assert_eq!((event.name, &*event.aggregate), (name, aggregate));
            assert_eq!(
                event.event.get("id").and_then(|id| id.as_str()).as_deref(),
                Some(aggregate),
                "{operation}"
            );
            assert_eq!(event.request_id, audit.request_id, "{operation}");
            assert!(rows.by_adapter.is_empty(), "{operation}: the transaction has it");
        });
    }
}

const FIELDS: &str = r#"{"fields":["provider_packages","provider_config_api_version"]}"#;

#[tokio::test]
async fn reads_are_logged_before_the_response() {
    for (operation, relation, id, context) in [
        ("GetProviderBundle", "provider_bundle.read", Some(BUNDLE), "{}"),
        ("ListProviderBundles", "provider_bundle.read", None, r#"{"item_count":2}"#),
        ("ListProviderBundleClouds", "provider_bundle.read", Some(BUNDLE), r#"{"item_count":2}"#),
        ("ListProviderBundleVersions", "provider_bundle.read", Some(BUNDLE), r#"{"item_count":2}"#),
        ("GetCloud", "cloud.read", Some(CLOUD), "{}"),
        ("ListClouds", "cloud.read", None, r#"{"item_count":2}"#),
    ] {
        journal(operation).await.rows(|rows| {
            let [audit] = &*rows.by_adapter else { panic!("{operation}: {rows:?}") };
            assert_eq!(
                (audit.relation, audit.operation, audit.id.as_deref()),
                (relation, operation, id)
            );
            assert_eq!(audit.context.as_raw(), context, "{operation}");
            assert!(rows.in_transaction.is_empty(), "{operation}");
        });
        let mut stub = StubServer::success(operation);
        stub.journal.is_lost = true;
        let answer = stub.send(&good(operation)).await;
        assert_eq!(
            (answer.status(), &*answer.code()),
            (500, "internal"),
            "{operation}: what is not written is not said"
        );
    }
}

#[tokio::test]
async fn audit_entries_count_the_filtered_rows() {
    let stub = StubServer::success("ListProviderBundles");
    let answer =
        stub.send(&good("ListProviderBundles").with("Authorization", "Bearer grace")).await;
    let items = answer.json()["items"].as_array().map_or(0, Vec::len);
    assert_eq!((answer.status(), items), (200, 1));
    assert!(answer.json()["next_cursor"].is_string(), "the next cursor stays");
    stub.journal
        .rows(|rows| assert_eq!(rows.by_adapter[0].context.as_raw(), r#"{"item_count":1}"#));
}

#[tokio::test]
async fn the_row_filter_decides_about_every_row() {
    let mut stub = StubServer::success("ListClouds");
    stub.backend = Backend::Forgetful;
    let answer = stub.send(&good("ListClouds")).await;
    assert_eq!((answer.status(), &*answer.code()), (503, "authz_unavailable"));
    stub.journal.rows(|rows| assert!(rows.by_adapter.is_empty(), "nothing was read"));
}

#[tokio::test]
async fn denials_are_logged_without_context() {
    for (operation, relation) in
        [("DeleteProviderBundle", "provider_bundle.delete"), ("GetCloud", "cloud.read")]
    {
        let stub = StubServer::success(operation);
        let answer = stub.send(&good(operation).with("Authorization", "Bearer eve")).await;
        assert_eq!(answer.status(), 403, "{operation}");
        stub.journal.rows(|rows| {
            let [audit] = &*rows.by_adapter else { panic!("{operation}: {rows:?}") };
            assert_eq!((audit.relation, audit.outcome), (relation, AuditOutcome::Failed(403)));
            assert_eq!(
                (audit.caller.subject(), audit.context.as_raw()),
                ("eve", "null"),
                "{operation}"
            );
            let told =
                audit.problem.as_ref().and_then(|problem| problem.get("correlation_id")?.as_str());
            assert_eq!(told.as_deref(), answer.json()["correlation_id"].as_str(), "{operation}");
            assert!(rows.in_transaction.is_empty(), "{operation}");
        });
    }
}
