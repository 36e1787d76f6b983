//! The starting point of most portal tests.

use super::add_reports;
use crate::browser::Browser;
use crate::sdk::SHOP;
use counterpart_hub_tests::{ProviderAccess, World, eventually, token};
use serde_json::{Value, json};

/// A browser, a workspace that `ada` administers, and the `reports` provider.
pub(super) struct Shop {
    pub(super) browser: Browser,
    pub(super) world: World,
    pub(super) reports: ProviderAccess,
    pub(super) cluster: String,
}

impl Shop {
    /// Returns `None` if no browser is installed.
    pub(super) async fn open() -> Option<Self> {
        let (browser, world) = tokio::join!(Browser::start(), World::start());
        let browser = browser?;
        let reports = add_reports(&world).await;
        let cluster = world.add_tenant(SHOP, "ada").await;
        Some(Self { browser, world, reports, cluster })
    }

    /// Opens the workspace's catalog as a user.
    pub(super) async fn sign_in(&self, user: &str) {
        let link = format!("{}/#token={}&org=acme&workspace=shop", self.world.url, token(user));
        self.browser.open(&link).await;
        self.browser.sees("#user", user).await;
        self.browser.sees("#provider-reports", "Sales Reports").await;
        // A card is replaced when its icon fails to load, which would end a click on it.
        self.browser.holds("document.querySelector('#provider-reports img') == null").await;
    }

    /// Enables `reports` or changes its permissions, outside the browser.
    pub(super) async fn accept(&self, resources: &[&str]) {
        let claims: Vec<_> = resources.iter().map(|name| json!({ "resource": name })).collect();
        let body = json!({ "acceptedClaims": claims });
        eventually("the claims are accepted", async || {
            self.world.tenant("ada", SHOP, "reports/enable", Some(body.clone())).await.status == 200
        })
        .await;
    }

    /// The claims that `reports` has been granted, or `null` if it isn't enabled.
    pub(super) async fn granted(&self) -> Value {
        let list = self.world.tenant("ada", SHOP, "enabled", None).await;
        assert_eq!(list.status, 200, "{list:?}");
        list.json()["items"][0]["acceptedClaims"].clone()
    }
}

/// Adds the `network` object to the current page or frame.
pub(super) async fn control_network(browser: &Browser) {
    browser.value(&format!("void (\n{})", include_str!("network.js"))).await;
}
