//! A service with sample data for all operations and all their problems.

use std::collections::BTreeMap;
use std::net::SocketAddr;

use counterpart_provider_bundles_tests::service::{World, attached, bundle, own, send};
use counterpart_test_http::{HttpMessage, exchange, serve};
use serde_json::{Value, json};

use crate::draft::{Draft, OPERATIONS, Operation};

pub(crate) struct Samples {
    pub(crate) world: World,
    /// A bundle with three versions and two Clouds.
    pub(crate) bundle: String,
    /// A bundle without Clouds.
    pub(crate) free: String,
    /// A bundle of another provider.
    pub(crate) other: String,
    /// A deleted bundle whose relationships are still there.
    pub(crate) gone: String,
    /// A bundle whose relationships have not been written yet.
    pub(crate) hidden: String,
    /// A Cloud that uses the declaration of the bundle.
    pub(crate) cloud: String,
    /// A Cloud with a declaration of its own.
    pub(crate) inline: String,
    /// A deleted Cloud whose relationships are still there.
    pub(crate) gone_cloud: String,
    /// The cursors of first pages, by caller and path.
    cursors: BTreeMap<(&'static str, String), String>,
    lit: SocketAddr,
    dark: SocketAddr,
}

impl Samples {
    pub(crate) async fn new() -> Self {
        let world = World::new().await;
        let bundle_id = history(&world, "aws").await;
        let gone = history(&world, "gone").await;
        let free = world.bundle(bundle("free")).await;
        let mut hetzner = bundle("other");
        hetzner["provider"] = json!("hetzner");
        let other = world.bundle(hetzner).await;
        let cloud = world.cloud(attached("one", &bundle_id)).await;
        world.cloud(attached("two", &bundle_id)).await;
        let inline = world.cloud(own("inline")).await;
        let last = [
            world.cloud(attached("last", &gone)).await,
            world.cloud(attached("very-last", &gone)).await,
        ];
        let cursors = cursors(&world, &[&bundle_id, &gone]).await;
        // From here on the outbox is not consumed, so relationships of deleted objects stay and
        // those of new ones are missing.
        for path in [
            format!("/v1/clouds/{}", last[0]),
            format!("/v1/clouds/{}", last[1]),
            format!("/v1/provider-bundles/{gone}"),
        ] {
            assert_eq!(world.ask("ada", "DELETE", &path, Value::Null).await.status(), 204);
        }
        let created = world.create("/v1/provider-bundles", bundle("hidden")).await;
        let hidden = created.json()["id"].as_str().expect("an id").to_owned();
        let lit = world.serve();
        let dark = serve(world.dark());
        let [gone_cloud, _] = last;
        Self {
            world,
            bundle: bundle_id,
            free,
            other,
            gone,
            hidden,
            cloud,
            inline,
            gone_cloud,
            cursors,
            lit,
            dark,
        }
    }

    /// A valid cursor for the caller and path of a draft.
    pub(crate) fn cursor(&self, caller: &'static str, draft: &Draft) -> String {
        self.cursors
            .get(&(caller, draft.path()))
            .cloned()
            .unwrap_or_else(|| self.first_cursor(caller, draft.operation))
    }

    /// A valid cursor for the path with the ID of an existing object, because the draft may have an
    /// invalid one.
    fn first_cursor(&self, caller: &'static str, operation: Operation) -> String {
        self.cursors
            .get(&(caller, operation.path(&self.bundle)))
            .cloned()
            .expect("a cursor of the bundle")
    }

    /// Sends a draft to the router without a network.
    pub(crate) async fn send(&self, draft: &Draft) -> HttpMessage {
        self.prepare(draft);
        let request = draft.request(self);
        let service = if draft.is_dark { self.world.dark() } else { self.world.service.clone() };
        let answer = send(&service, &request).await;
        self.tidy();
        answer
    }

    /// Sends a draft over TCP.
    pub(crate) async fn exchange(&self, draft: &Draft) -> HttpMessage {
        self.prepare(draft);
        let answer =
            exchange(if draft.is_dark { self.dark } else { self.lit }, &draft.request(self)).await;
        self.tidy();
        answer
    }

    fn prepare(&self, draft: &Draft) {
        self.world.store.set(draft.fault);
        if let Some(questions) = draft.cut_after {
            self.world.checker.cut_after(questions);
        }
    }

    fn tidy(&self) {
        self.world.store.set(None);
        self.world.checker.set_unavailable(false);
    }
}

/// Creates a bundle with three versions.
async fn history(world: &World, slug: &str) -> String {
    let id = world.bundle(bundle(slug)).await;
    for version in ["aws.example.org/v2", "aws.example.org/v3"] {
        let patch = json!({ "provider_config_api_version": version });
        let answer = world.ask("ada", "PATCH", &format!("/v1/provider-bundles/{id}"), patch).await;
        assert_eq!(answer.status(), 200, "{answer:?}");
    }
    id
}

async fn cursors(world: &World, bundles: &[&str]) -> BTreeMap<(&'static str, String), String> {
    let mut cursors = BTreeMap::new();
    for operation in OPERATIONS.into_iter().filter(|operation| operation.is_list()) {
        for (caller, path) in ["ada", "zoe"]
            .into_iter()
            .flat_map(|caller| bundles.iter().map(move |bundle| (caller, operation.path(bundle))))
        {
            let page = world.get(caller, &format!("{path}?limit=1")).await;
            let cursor = page.json()["next_cursor"].as_str().expect("more than one row").to_owned();
            cursors.insert((caller, path), cursor);
        }
    }
    cursors
}
