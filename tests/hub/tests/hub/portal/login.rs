//! Signing in at an issuer that is not our code, with a full catalogue.

use super::issuer::Issuer;
use crate::browser::Browser;
use counterpart_hub_tests::{Backend, World, catalogue_entry, eventually};
use counterpart_test_support::components::component;
use futures::future::join_all;
use serde_json::{Map, Value, json};

const SHOP: (&str, &str) = ("acme", "shop");
const LAB: (&str, &str) = ("acme", "lab");

#[tokio::test(flavor = "multi_thread")]
async fn a_user_signs_in_at_the_issuer_and_works_with_the_rights_of_a_group() {
    let Some(modules) = component("COUNTERPART_OIDC_PROVIDER") else { return };
    let Some(browser) = Browser::start().await else { return };
    let (issuer, world) = tokio::join!(Issuer::start(&modules), World::start());
    add_providers(&world).await;
    add_workspaces(&world).await;
    let hub = issuer.spawn_hub(&world).await;

    foreign_responses_are_refused(&browser, &hub.url, &issuer).await;
    browser.click("#at-issuer").await;
    log_in(&browser, "ada").await;
    browser.sees("#user", "Ada Lovelace").await;
    assert_eq!(
        browser.value("location.href").await,
        format!("{}/", hub.url),
        "the code leaves the address bar"
    );
    choose_workspace(&browser).await;
    twelve_providers_fit(&browser).await;
    the_session_goes_on(&browser).await;
    secrets_stay_out_of_kubeconfigs(&browser).await;
    a_guest_cannot_change_anything(&browser).await;

    // The issuer still knows Ada, and must not let the next person in as her.
    browser.click("#sign-out").await;
    browser.sees("#sign-in", "Sign in").await;
    assert_eq!(browser.value("sessionStorage.session").await, "null");
    browser.click("#at-issuer").await;
    log_in(&browser, "bob").await;
    browser.sees("#workspace-note", "You don't have any workspaces yet").await;
    browser.sees("#workspaces .names code", "bob").await;
}

async fn add_providers(world: &World) {
    let backend = Backend::start().await;
    let entries: Map<String, Value> =
        serde_saphyr::from_str(include_str!("catalogue.yaml")).unwrap();
    join_all(entries.iter().map(|(name, texts)| {
        let mut spec = catalogue_entry(name, &backend.url);
        spec.as_object_mut().unwrap().extend(texts.as_object().unwrap().clone());
        world.add_provider(name, spec)
    }))
    .await;
}

/// Only her group gives Ada rights: all in `shop`, that to enter `lab`, and none in `vault`.
async fn add_workspaces(world: &World) {
    for (workspace, role) in [(SHOP, "cluster-admin"), (LAB, "system:kcp:workspace:access")] {
        let cluster = world.add_tenant(workspace, "grace").await;
        let binding = json!({
            "apiVersion": "rbac.authorization.k8s.io/v1",
            "kind": "ClusterRoleBinding",
            "metadata": { "name": "shopkeepers" },
            "roleRef": { "apiGroup": "rbac.authorization.k8s.io", "kind": "ClusterRole", "name": role },
            "subjects": [{ "apiGroup": "rbac.authorization.k8s.io", "kind": "Group", "name": "shopkeepers" }],
        });
        let list =
            format!("/clusters/{cluster}/apis/rbac.authorization.k8s.io/v1/clusterrolebindings");
        world.admin.create(&list, &binding).await;
    }
    world.add_tenant(("acme", "vault"), "grace").await;
    for provider in ["infrastructure", "postgres", "monitoring"] {
        let path = format!("{provider}/enable");
        let body = json!({ "acceptedClaims": [{ "resource": "configmaps" }] });
        let is_enabled =
            async || world.tenant("grace", SHOP, &path, Some(body.clone())).await.status == 200;
        eventually("the provider is enabled", is_enabled).await;
    }
}

async fn foreign_responses_are_refused(browser: &Browser, hub: &str, issuer: &Issuer) {
    let attempt = r#"sessionStorage.attempt = '{"state": "own"}'"#;
    browser.open(hub).await;
    for (query, message) in [
        ("code=c&state=other".to_owned(), "wasn't started in this tab"),
        ("code=c&state=own&iss=https://else.example".to_owned(), "unexpected identity provider"),
        (
            format!("error=e&error_description=<i>no</i>&state=own&iss={}", issuer.url),
            "(e: <i>no</i>)",
        ),
    ] {
        browser.value(attempt).await;
        browser.open(&format!("{hub}/?{query}")).await;
        browser.sees("#error", message).await;
        assert_eq!(browser.value("location.search").await, "");
    }
    browser.sees("#at-issuer", "Sign in with 127.0.0.1").await;
    browser.screenshot("sign-in").await;
    browser.click("#at-issuer").await;
    browser.click("a[href$='/abort']").await;
    browser.sees("#error", "didn't sign you in (access_denied").await;
}

/// Fills in the pages of the issuer.
async fn log_in(browser: &Browser, user: &str) {
    browser.type_into("[name=login]", user).await;
    browser.type_into("[name=password]", "any").await;
    browser.click("[value=login] ~ button").await;
    browser.click("[value=consent] ~ button").await;
}

async fn choose_workspace(browser: &Browser) {
    // On kcp, the role bindings take a moment.
    let names =
        "[...document.querySelectorAll('#workspace-list button')].map(button => button.value)";
    browser.value("location.hash = '#/workspaces'").await;
    eventually("Ada's workspaces are listed, and no other", async || {
        browser.reload().await;
        browser
            .holds(
                "document.querySelector('#workspace-note').innerText.match(/Choose|You have no/) \
                 != null",
            )
            .await;
        browser.value(names).await == json!(["acme/lab", "acme/shop"])
    })
    .await;
    browser.screenshot("workspaces").await;
    browser.click("[value='acme/shop']").await;
    browser.sees("#summary", "3 of 12 enabled").await;
    // A card is replaced when its icon fails to load, which would end a click on it.
    browser.holds("document.querySelector('#provider-buckets img') == null").await;
    browser.click("#provider-buckets .enable").await;
    browser.click("dialog input").await;
    browser.click("#confirm").await;
    browser.sees("#summary", "4 of 12 enabled").await;
    browser.sees("#provider-previews", "Requires Application Templates").await;
    browser.sees("#kubectl .names", "your username is ada and your groups are shopkeepers").await;
}

async fn twelve_providers_fit(browser: &Browser) {
    browser.resize(1280, 800).await;
    browser.value("(document.activeElement.blur(), scrollTo(0, 0))").await;
    let height = browser.value("document.documentElement.scrollHeight").await.as_u64().unwrap();
    assert!(height <= 2 * 800, "the page is {height} pixels high");
    let picture = browser.screenshot("catalogue").await;
    if std::env::var_os("COUNTERPART_UPDATE_SCREENSHOT").is_some() {
        std::fs::copy(picture, counterpart_test_support::root().join("docs/hub/portal.png"))
            .unwrap();
    }
    browser.resize(360, 740).await;
    browser.screenshot("narrow").await;
    let overflow = "document.documentElement.scrollWidth - document.documentElement.clientWidth";
    assert_eq!(browser.value(overflow).await, 0, "a narrow screen only scrolls down");
    browser.resize(1280, 800).await;
    browser.type_into("#search", "DATABASES").await;
    browser.sees("#summary", "1 of 2 enabled").await;
}

async fn the_session_goes_on(browser: &Browser) {
    let change = async |fields: &str| {
        let script =
            format!("JSON.stringify({{ ...JSON.parse(sessionStorage.session), {fields} }})");
        browser.value(&format!("sessionStorage.session = {script}")).await;
        browser.reload().await;
    };
    let refresh_token =
        async || browser.value("JSON.parse(sessionStorage.session).refreshToken").await;
    // The issuer replaces the refresh token at each use, and ends the session if one is used twice.
    for fields in ["renewAt: 0", "token: 'expired'"] {
        let before = refresh_token().await;
        change(fields).await;
        browser.sees("#summary", "4 of 12 enabled").await;
        let after = refresh_token().await;
        assert!(after.is_string() && after != before, "{fields}");
    }
    // Without a valid refresh token, the way leads through the issuer, and back into the same
    // workspace.
    change("token: 'expired', refreshToken: 'revoked', obtainedAt: 0").await;
    browser.sees("#summary", "4 of 12 enabled").await;
    assert_ne!(refresh_token().await, "revoked");
}

async fn secrets_stay_out_of_kubeconfigs(browser: &Browser) {
    let file = browser.download("#with-own-token", "acme-shop.kubeconfig").await;
    let session = browser.value("JSON.parse(sessionStorage.session)").await;
    assert!(file.contains(session["token"].as_str().unwrap()));
    assert!(!file.contains(session["refreshToken"].as_str().unwrap()));
    let cluster = "fetch('/api/portal/orgs/acme/workspaces/shop/cluster', \
                   { headers: { authorization: `Bearer ${JSON.parse(sessionStorage.session).token}` } })";
    let properties = browser
        .value(&format!("{cluster}.then(response => response.json()).then(Object.keys)"))
        .await;
    assert_eq!(properties, json!(["id"]), "a confidential client is not offered to kubelogin");
}

async fn a_guest_cannot_change_anything(browser: &Browser) {
    // A real list is only incomplete with hundreds of workspaces, so the page gets one from here.
    let incomplete = "(real => fetch = (path, options) => path == '/api/workspaces' ? \
                      Promise.resolve(Response.json({ items: [], complete: false })) : real(path, \
                      options))(fetch)";
    browser.value(&format!("void {incomplete}")).await;
    browser.click("#workspace").await;
    browser.sees("#workspace-note", "too many workspaces").await;
    browser.type_into("#by-name [name=org]", "acme").await;
    browser.click("#by-name button").await;
    browser.sees("#workspace-list", "lab").await;
    browser.type_into("#by-name [name=workspace]", "vault").await;
    browser.click("#by-name button").await;
    browser.sees("#error", "Not a member").await;
    browser.sees("#workspace", "acme / shop").await;
    browser.click("[value='acme/lab']").await;
    browser.sees("#summary", "0 of 12 enabled. You don't have permission to enable").await;
    assert_eq!(
        browser.value("document.querySelectorAll('article button, #pages a').length").await,
        0
    );
}
