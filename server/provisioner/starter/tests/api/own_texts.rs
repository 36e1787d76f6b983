//! What a resource adds to plans and inspections.

use std::collections::BTreeSet;

use counterpart_provisioner_starter::api::client::Client;
use counterpart_provisioner_starter::api::operations::PlanResponse;
use counterpart_provisioner_starter::api::version::V0_2_0;
use counterpart_provisioner_starter::{
    DAMAGE, Effect, Failure, Kind, Operations, Provisioner, Resource, Target,
};
use serde_json::{Value, json};

use crate::support::{Settings, change, change_set, decode, inspect, plan, to_value};

/// The id of a disk tells its state. Those that exist have the size 2.
struct Disks;

impl Resource for Disks {
    const KIND: Kind = Kind::ManagedResource;
    const TYPE: &'static str = "memory";
    type Settings = Settings;
    type Outputs = ();

    async fn describe_apply(
        &self,
        _: &Target,
        settings: &Settings,
    ) -> Result<Option<String>, Failure> {
        Ok((settings.size < 2).then(|| "the disk is empty afterwards".to_owned()))
    }

    async fn effect_of_apply(&self, _: &Target, settings: &Settings) -> Result<Effect, Failure> {
        Ok(if settings.size < 2 { Effect::MayDeleteData } else { Effect::KeepsData })
    }

    async fn plan_removal(&self, _: &Target) -> Result<Option<String>, Failure> {
        Err(Failure::new("the disk is mounted"))
    }

    async fn apply(&self, _: &Target, _: Settings) -> Result<(), Failure> {
        Ok(())
    }

    async fn remove(&self, _: &Target) -> Result<(), Failure> {
        Ok(())
    }

    async fn inspect(&self, target: &Target) -> Result<Option<Settings>, Failure> {
        Ok((target.id() != "new").then(|| Settings { size: 2, ..Settings::default() }))
    }

    async fn damage(
        &self,
        target: &Target,
        compared: &BTreeSet<String>,
    ) -> Result<Vec<String>, Failure> {
        assert!(compared.contains("size"));
        match target.id() {
            "damaged" => Ok(vec!["it is locked".to_owned(), "it has\nno label".to_owned()]),
            "silent" => Err(Failure::new("it does not respond")),
            _ => Ok(Vec::new()),
        }
    }
}

async fn client() -> Client {
    let service =
        Provisioner::new().with(Disks).into_service(Operations::in_memory().await.unwrap());
    Client::new(service.await.unwrap(), V0_2_0)
}

#[tokio::test]
async fn plans_contain_the_texts_of_the_resource() {
    let client = client().await;
    for (id, size, expected) in [
        ("new", 1, "new will be created: the disk is empty afterwards"),
        ("old", 2, "old is up to date"),
        ("old", 1, "old will change: size from 2 to 1; the disk is empty afterwards"),
        (
            "damaged",
            3,
            "damaged will change: size from 2 to 3. It will be repaired: it is locked; it has no \
             label",
        ),
        ("silent", 2, "silent may be damaged: it does not respond"),
    ] {
        assert_eq!(
            plan(&client, &change_set(&[change(id, json!({ "size": size }))])).await["description"],
            expected
        );
    }
    let removal = plan(&client, &change_set(&[change("old", Value::Null)])).await;
    assert_eq!(
        (&removal["outcome"], &removal["description"]),
        (&json!("failed"), &json!("the disk is mounted"))
    );
}

#[tokio::test]
async fn inspections_report_damage() {
    let client = client().await;
    let settings = || json!({ "size": 2 });
    assert_eq!(inspect(&client, "old", settings()).await["spec"], settings());
    let damaged = json!({ "size": 2, DAMAGE: "it is locked; it has no label" });
    assert_eq!(inspect(&client, "damaged", settings()).await["spec"], damaged);
    assert_eq!(inspect(&client, "silent", settings()).await["state"], "unknown");
}

#[tokio::test]
async fn plans_state_their_effect_only_on_request() {
    let client = client().await;
    for (size, unresolved, prefer, expected) in [
        (1, json!([]), "x-effect", json!({ "x-effect": "may-delete-data" })),
        (3, json!([]), "wait=5, X-Effect", json!({ "x-effect": "keep-data" })),
        (3, json!(["size"]), "x-effect", Value::Null),
        (1, json!([]), "wait=5", Value::Null),
    ] {
        let mut change = change("old", json!({ "size": size }));
        change["unresolvedFields"] = unresolved;
        let changes = decode(&change_set(&[change]));
        let response = client.plan(changes).with_header("prefer", prefer).await.unwrap();
        let PlanResponse::Ok(outcome) = response else { panic!("{response:?}") };
        assert_eq!(to_value(&outcome)["results"][0]["outputs"], expected, "{size} {prefer}");
    }
}
