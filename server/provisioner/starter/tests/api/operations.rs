//! Change sets that take long.

use std::path::Path;
use std::time::Duration;

use counterpart_provisioner_starter::api::client::Client;
use counterpart_provisioner_starter::api::counterpart::Uuid;
use counterpart_provisioner_starter::api::operations::{ApplyResponse, GetOperationError};
use counterpart_provisioner_starter::api::types::OperationId;
use counterpart_provisioner_starter::api::version::V0_2_0;
use counterpart_provisioner_starter::{Operations, Provisioner};
use serde_json::{Value, json};
use sqlx::sqlite::SqliteConnectOptions;
use sqlx::{Connection, SqliteConnection};

use crate::support::{Memory, apply, change, change_set, decode, end, operation, plan, to_value};

/// A client of a provisioner whose change sets become operations after this time.
async fn client(memory: &Memory, database: &Path, patience: u64) -> Client {
    let provisioner =
        Provisioner::new().with(memory.clone()).with_patience(Duration::from_millis(patience));
    let operations = Operations::open(database).await.unwrap();
    Client::new(provisioner.into_service(operations).await.unwrap(), V0_2_0)
}

/// Runs a part of a test in a runtime of its own. When it ends, the work of the provisioner ends
/// too, as with a process.
fn process<T>(part: impl Future<Output = T>) -> T {
    tokio::runtime::Builder::new_multi_thread()
        .worker_threads(2)
        .enable_all()
        .build()
        .unwrap()
        .block_on(part)
}

/// Runs a statement after a [`process`] has ended. Its connection keeps the lock until a thread of
/// sqlx has closed it.
async fn execute_when_unlocked(database: &Path, sql: &'static str) {
    let options =
        SqliteConnectOptions::new().filename(database).busy_timeout(Duration::from_mins(2));
    let mut connection = SqliteConnection::connect_with(&options).await.unwrap();
    sqlx::query(sql).execute(&mut connection).await.unwrap();
    connection.close().await.unwrap();
}

fn quick(id: &str) -> Value {
    change(id, json!({ "size": 1 }))
}

fn slow(id: &str) -> Value {
    change(id, json!({ "size": 1, "waits": true }))
}

/// Waits until only the change `b` of three is left.
async fn wait_for_b(client: &Client, accepted: &Value) {
    let expected = json!({ "outcome": "in_progress", "description": "2 changes are complete; b: waiting", "results": [] });
    let polls = async {
        while operation(client, accepted).await != expected {
            tokio::time::sleep(Duration::from_millis(5)).await;
        }
    };
    tokio::time::timeout(Duration::from_mins(2), polls).await.unwrap();
}

#[tokio::test]
async fn slow_change_sets_become_operations() {
    let folder = tempfile::tempdir().unwrap();
    let memory = Memory::default();
    let client = client(&memory, &folder.path().join("a.db"), 20).await;
    let set = change_set(&[quick("a"), slow("b"), change("c", json!({}))]);
    let accepted = apply(&client, &set).await;
    assert!(accepted.as_object().unwrap().keys().eq(["operationId"]), "{accepted}");
    wait_for_b(&client, &accepted).await;
    memory.gate.notify_one();
    let outcome = end(&client, &accepted).await;
    let outcomes: Vec<_> =
        outcome["results"].as_array().unwrap().iter().map(|result| &result["outcome"]).collect();
    assert_eq!(outcomes, ["succeeded", "succeeded", "failed"]);
    assert_eq!(outcome["outcome"], "failed");
    apply(&client, &set).await;
    assert_eq!(operation(&client, &accepted).await, outcome, "a final response never changes");
}

#[tokio::test]
async fn without_patience_every_change_set_is_an_operation() {
    let folder = tempfile::tempdir().unwrap();
    let client = client(&Memory::default(), &folder.path().join("a.db"), 0).await;
    let set = change_set(&[change("a", json!({ "size": 1 }))]);
    for accepted in [plan(&client, &set).await, apply(&client, &set).await] {
        assert_eq!(end(&client, &accepted).await["outcome"], "succeeded");
    }
}

#[tokio::test]
async fn unknown_operations_are_not_found() {
    let folder = tempfile::tempdir().unwrap();
    let client = client(&Memory::default(), &folder.path().join("a.db"), 0).await;
    let operation_id = OperationId::new(Uuid::nil()).unwrap();
    let error = client.get_operation(operation_id).await.unwrap_err();
    assert_eq!(error.problem(), Some(&GetOperationError::NotFound), "{error}");
}

#[test]
fn operations_continue_after_a_restart() {
    let folder = tempfile::tempdir().unwrap();
    let memory = Memory::default();
    let database = folder.path().join("a.db");
    let accepted = process(async {
        let client = client(&memory, &database, 0).await;
        let accepted = apply(&client, &change_set(&[quick("a"), slow("b"), quick("c")])).await;
        wait_for_b(&client, &accepted).await;
        accepted
    });
    let calls = std::mem::take(&mut *memory.calls.lock().unwrap());
    assert_eq!(calls.len(), 3);
    process(async {
        execute_when_unlocked(&database, "SELECT count(*) FROM operations").await;
        let client = client(&memory, &database, 0).await;
        // Newer changes of the same application wait for their turn.
        let newer = apply(&client, &change_set(&[change("b", json!(null))])).await;
        wait_for_b(&client, &accepted).await;
        assert_eq!(operation(&client, &newer).await["outcome"], "in_progress");
        assert_eq!(*memory.calls.lock().unwrap(), ["b"], "complete changes are not repeated");
        memory.gate.notify_one();
        for accepted in [&accepted, &newer] {
            assert_eq!(end(&client, accepted).await["outcome"], "succeeded");
        }
    });
}

#[test]
fn the_fingerprints_of_a_saved_plan_outlast_a_restart() {
    let folder = tempfile::tempdir().unwrap();
    let memory = Memory::default();
    let database = folder.path().join("a.db");
    let changes = change_set(&[quick("a"), slow("b"), quick("c")]);
    let apply_saved = async |client: &Client, header: &str| match client
        .apply(decode(&changes))
        .with_header("x-fingerprint", header)
        .await
        .unwrap()
    {
        ApplyResponse::Accepted(accepted) => to_value(&accepted),
        ApplyResponse::Ok(_) => panic!("the change set is no operation"),
    };
    let take_received = || json!(std::mem::take(&mut *memory.fingerprints.lock().unwrap()));

    let accepted = process(async {
        let client = client(&memory, &database, 0).await;
        let refused = end(&client, &apply_saved(&client, "first,second").await).await;
        assert_eq!(
            refused["results"][0]["description"],
            "the header `x-fingerprint` needs an item for each of the 3 changes, but has 2"
        );

        let accepted = apply_saved(&client, "first, second, -").await;
        wait_for_b(&client, &accepted).await;
        accepted
    });
    assert_eq!(take_received(), json!({ "a": "first", "b": "second" }));

    process(async {
        execute_when_unlocked(&database, "SELECT count(*) FROM operations").await;
        wait_for_b(&client(&memory, &database, 0).await, &accepted).await;
    });
    assert_eq!(take_received(), json!({ "b": "second" }));

    // Earlier releases open the file only if its header still has the schema version 1.
    process(async {
        let options =
            SqliteConnectOptions::new().filename(&database).busy_timeout(Duration::from_mins(2));
        let mut connection = SqliteConnection::connect_with(&options).await.unwrap();
        let version = sqlx::query_scalar("PRAGMA user_version").fetch_one(&mut connection).await;
        assert_eq!(version.ok(), Some(1_i64));
    });
}

#[test]
fn operations_end_after_half_an_hour() {
    let folder = tempfile::tempdir().unwrap();
    let memory = Memory::default();
    let database = folder.path().join("a.db");
    let accepted = process(async {
        apply(&client(&memory, &database, 0).await, &change_set(&[slow("a"), slow("b")])).await
    });
    memory.calls.lock().unwrap().clear();
    process(async {
        execute_when_unlocked(&database, "UPDATE operations SET accepted = accepted - 1801").await;
        let outcome = end(&client(&memory, &database, 0).await, &accepted).await;
        assert_eq!(
            outcome["results"][1]["description"],
            "the change did not end within 30 minutes"
        );
        assert_eq!(memory.calls.lock().unwrap().len(), 0, "newer changes could be undone");
    });
}

#[tokio::test]
async fn only_one_process_uses_a_database() {
    let folder = tempfile::tempdir().unwrap();
    let database = folder.path().join("a.db");
    let _first = Operations::open(&database).await.unwrap();
    let failure = Operations::open(&database).await.unwrap_err().to_string();
    assert!(failure.contains("a.db` is in use by another process"), "{failure}");
    let database = folder.path().join("b.db");
    std::fs::write(&database, "no database".repeat(100)).unwrap();
    assert!(Operations::open(&database).await.unwrap_err().to_string().contains("b.db"));
}

#[tokio::test]
async fn the_database_of_another_program_is_left_unchanged() {
    let folder = tempfile::tempdir().unwrap();
    let database = folder.path().join("other.db");
    let mut other = SqliteConnection::connect(&format!("sqlite://{}?mode=rwc", database.display()))
        .await
        .unwrap();
    sqlx::query("CREATE TABLE song (title TEXT)").execute(&mut other).await.unwrap();
    other.close().await.unwrap();
    let before = std::fs::read(&database).unwrap();
    let failure = Operations::open(&database).await.unwrap_err().to_string();
    assert!(failure.contains("belongs to another program"), "{failure}");
    assert_eq!(std::fs::read(&database).unwrap(), before);
}
