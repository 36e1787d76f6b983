//! A type of resource that behaves as its settings demand, and calls with JSON.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use counterpart_provisioner_starter::api::client::Client;
use counterpart_provisioner_starter::api::counterpart::{self, Encode, encode_to_string};
use counterpart_provisioner_starter::api::operations::{ApplyResponse, PlanResponse};
use counterpart_provisioner_starter::api::version::V0_2_0;
use counterpart_provisioner_starter::{
    Failure, Kind, Operations, Provisioner, Resource, SecretUrl, Target,
};
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

/// Resources in memory. Clones share them.
#[derive(Debug, Clone, Default)]
pub(crate) struct Memory {
    pub(crate) resources: Arc<Mutex<BTreeMap<String, Settings>>>,
    /// The ids of all calls of `apply` and `remove`, in their order.
    pub(crate) calls: Arc<Mutex<Vec<String>>>,
    /// The saved fingerprints that calls of `apply` have received, by their ids.
    pub(crate) fingerprints: Arc<Mutex<BTreeMap<String, String>>>,
    /// Lets one change with the setting `waits` continue.
    pub(crate) gate: Arc<tokio::sync::Notify>,
}

#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub(crate) struct Settings {
    pub(crate) size: u32,
    /// Only written, never read back.
    pub(crate) secret: Option<String>,
    /// The reason why each call fails.
    pub(crate) fails: Option<String>,
    pub(crate) panics: Option<bool>,
    /// Whether `apply` waits at the gate.
    pub(crate) waits: Option<bool>,
}

#[derive(Debug, Serialize)]
pub(crate) struct Outputs {
    size: u32,
    password: SecretUrl,
}

impl Resource for Memory {
    const KIND: Kind = Kind::ManagedResource;
    const TYPE: &'static str = "memory";
    type Settings = Settings;
    type Outputs = Outputs;

    async fn plan(&self, _: &Target, settings: &Settings) -> Result<(), Failure> {
        settings.fails.as_ref().map_or(Ok(()), |reason| Err(Failure::new(reason)))
    }

    async fn apply(&self, target: &Target, settings: Settings) -> Result<Outputs, Failure> {
        self.calls.lock().unwrap().push(target.id().to_owned());
        let saved = target.saved_fingerprint().map(|it| (target.id().to_owned(), it.to_owned()));
        self.fingerprints.lock().unwrap().extend(saved);
        self.plan(target, &settings).await?;
        assert_ne!(settings.panics, Some(true), "as the settings demand");
        if settings.waits == Some(true) {
            target.report_progress("waiting");
            self.gate.notified().await;
        }
        let size = settings.size;
        self.resources.lock().unwrap().insert(target.safe_name(), settings);
        Ok(Outputs {
            size,
            password: SecretUrl::new("https://vault.example.com")?.join(&target.safe_name()),
        })
    }

    async fn remove(&self, target: &Target) -> Result<(), Failure> {
        self.calls.lock().unwrap().push(target.id().to_owned());
        self.resources.lock().unwrap().remove(&target.safe_name());
        Ok(())
    }

    async fn inspect(&self, target: &Target) -> Result<Option<Settings>, Failure> {
        if target.id() == "unreachable" {
            return Err(Failure::new(
                "the backend\ndoes not respond".to_owned() + &"!".repeat(600),
            ));
        }
        let found = self.resources.lock().unwrap().get(&target.safe_name()).cloned();
        Ok(found.map(|settings| Settings { size: settings.size, ..Settings::default() }))
    }
}

pub(crate) async fn client(memory: &Memory) -> Client {
    let provisioner = Provisioner::new().with(memory.clone());
    Client::new(
        provisioner.into_service(Operations::in_memory().await.unwrap()).await.unwrap(),
        V0_2_0,
    )
}

/// A change set with the changes of the type `memory`.
pub(crate) fn change_set(changes: &[Value]) -> Value {
    let application = "3fa85f64-5717-4562-b3fc-2c963f66afa6";
    json!({ "applicationId": application, "kind": "managed-resource", "resourceType": "memory", "changes": changes })
}

/// A change that creates or updates a resource, or removes it if `settings` is null.
pub(crate) fn change(id: &str, settings: Value) -> Value {
    let action = if settings.is_null() { "removed" } else { "created" };
    let mut change = json!({ "id": id, "environment": "test", "action": action, "description": "", "unresolvedFields": [] });
    change["spec"] = settings;
    change
}

pub(crate) fn decode<T: counterpart::Decode>(value: &Value) -> T {
    counterpart::decode(value.to_string().as_bytes()).unwrap()
}

pub(crate) fn to_value(response: &impl Encode) -> Value {
    serde_json::from_str(&encode_to_string(response)).unwrap()
}

/// The body of the response, with status 200 or 202.
pub(crate) async fn apply(client: &Client, set: &Value) -> Value {
    match client.apply(decode(set)).await.unwrap() {
        ApplyResponse::Ok(outcome) => to_value(&outcome),
        ApplyResponse::Accepted(accepted) => to_value(&accepted),
    }
}

pub(crate) async fn plan(client: &Client, set: &Value) -> Value {
    match client.plan(decode(set)).await.unwrap() {
        PlanResponse::Ok(outcome) => to_value(&outcome),
        PlanResponse::Accepted(accepted) => to_value(&accepted),
    }
}

/// The result for one resource.
pub(crate) async fn inspect(client: &Client, id: &str, settings: Value) -> Value {
    let resource =
        json!({ "kind": "managed-resource", "resourceType": "memory", "id": id, "spec": settings });
    inspect_all(client, &[resource]).await["results"][0].take()
}

pub(crate) async fn inspect_all(client: &Client, resources: &[Value]) -> Value {
    let application = "3fa85f64-5717-4562-b3fc-2c963f66afa6";
    let body =
        json!({ "applicationId": application, "environment": "test", "resources": resources });
    to_value(&client.inspect(decode(&body)).await.unwrap())
}

/// The present response for an accepted change set.
pub(crate) async fn operation(client: &Client, accepted: &Value) -> Value {
    to_value(&client.get_operation(decode(&accepted["operationId"])).await.unwrap())
}

/// Polls until an accepted change set has ended.
pub(crate) async fn end(client: &Client, accepted: &Value) -> Value {
    loop {
        let outcome = operation(client, accepted).await;
        if outcome["outcome"] != "in_progress" {
            return outcome;
        }
        assert_eq!(outcome["results"], json!([]));
        tokio::time::sleep(Duration::from_millis(5)).await;
    }
}
