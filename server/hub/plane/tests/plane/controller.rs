//! An unmodified controller of kube-rs, with a finalizer and server-side apply.

use crate::client::{object, widgets};
use counterpart_plane::{Plane, Settings};
use futures_util::StreamExt;
use k8s_openapi::apiextensions_apiserver::pkg::apis::apiextensions::v1::CustomResourceDefinition;
use kube::api::{Api, DeleteParams, DynamicObject, ListParams, Patch, PatchParams, PostParams};
use kube::config::{AuthInfo, Config};
use kube::core::{ApiResource, GroupVersionKind};
use kube::runtime::controller::{Action, Controller};
use kube::runtime::finalizer::{Event, finalizer};
use kube::runtime::watcher;
use kube::{Client, ResourceExt};
use serde_json::json;
use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

const WIDGETS: usize = 20;

type Widgets = Api<DynamicObject>;

fn kind() -> ApiResource {
    ApiResource::from_gvk(&GroupVersionKind::gvk("example.com", "v1", "Widget"))
}

async fn widgets_api(plane: &Plane) -> Widgets {
    let mut config = Config::new(format!("{}/clusters/root", plane.url()).parse().unwrap());
    config.auth_info =
        AuthInfo { token: Some(plane.admin_token().to_owned().into()), ..AuthInfo::default() };
    let client = Client::try_from(config).unwrap();
    let metadata = json!({"name": "widgets.example.com"});
    let definition = json!({"metadata": metadata, "spec": widgets(Some("openAPIV3Schema"))});
    let definitions = Api::<CustomResourceDefinition>::all(client.clone());
    definitions
        .create(&PostParams::default(), &serde_json::from_value(definition).unwrap())
        .await
        .unwrap();
    Api::all_with(client, &kind())
}

/// Sets a finalizer, and copies the size to the status.
async fn reconcile(
    widget: Arc<DynamicObject>,
    api: Arc<Widgets>,
) -> Result<Action, kube::runtime::finalizer::Error<kube::Error>> {
    finalizer(&api, "example.com/cleanup", widget, |event| async {
        if let Event::Apply(widget) = event {
            let status = object(
                "Widget",
                &widget.name_any(),
                json!({"status": {"size": widget.data["spec"]["size"]}}),
            );
            api.patch_status(
                &widget.name_any(),
                &PatchParams::apply("test").force(),
                &Patch::Apply(&status),
            )
            .await?;
        }
        Ok(Action::await_change())
    })
    .await
}

/// Runs a new controller until the condition holds for the names of the objects that it has
/// reconciled.
async fn run(api: &Widgets, is_done: impl Fn(&BTreeSet<String>) -> bool) {
    let controller = Controller::new_with(api.clone(), watcher::Config::default(), kind());
    let events = controller.run(reconcile, |_, _, _| Action::await_change(), Arc::new(api.clone()));
    let mut events = std::pin::pin!(events);
    let mut reconciled = BTreeSet::new();
    while !is_done(&reconciled) {
        let result =
            tokio::time::timeout(Duration::from_mins(1), events.next()).await.unwrap().unwrap();
        reconciled.insert(result.unwrap().0.name);
    }
}

#[tokio::test]
async fn a_controller_converges_and_then_writes_nothing() {
    let plane = Plane::start(Settings::default()).await.unwrap();
    let api = widgets_api(&plane).await;
    for size in 0..WIDGETS {
        let widget = object("Widget", &format!("widget-{size}"), json!({"spec": {"size": size}}));
        api.create(&PostParams::default(), &serde_json::from_value(widget).unwrap()).await.unwrap();
    }
    let created = plane.version();
    run(&api, |reconciled| reconciled.len() == WIDGETS).await;
    // The first run may end between the two writes for an object, and the second one completes
    // them.
    run(&api, |reconciled| reconciled.len() == WIDGETS).await;
    assert_eq!(
        plane.version() - created,
        2 * WIDGETS as u64,
        "a finalizer and a status for each object"
    );
    run(&api, |reconciled| reconciled.len() == WIDGETS).await;
    assert_eq!(
        plane.version() - created,
        2 * WIDGETS as u64,
        "nothing has changed, so nothing is written"
    );

    for widget in api.list(&ListParams::default().limit(7)).await.unwrap() {
        assert_eq!(widget.data["status"]["size"], widget.data["spec"]["size"]);
        assert_eq!(widget.finalizers(), ["example.com/cleanup"]);
    }
    api.delete("widget-0", &DeleteParams::default()).await.unwrap();
    run(&api, |reconciled| reconciled.contains("widget-0")).await;
    assert!(api.get_opt("widget-0").await.unwrap().is_none());
}
