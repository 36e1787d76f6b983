//! The portal in a real browser.

mod dialogs;
mod issuer;
mod login;
mod navigation;
mod pages;
mod shop;

use crate::browser::Browser;
use crate::sdk::{SHOP, start_quickstart};
use axum::Router;
use axum::response::Html;
use axum::routing::get;
use counterpart_hub_tests::{
    Backend, ENTRIES, ProviderAccess, World, catalogue_entry, eventually, token,
};
use serde_json::{Value, json};

/// WebDriver's code of the key.
const ENTER: &str = "\u{e007}";
const TICKED: &str = "[...document.querySelectorAll('dialog :checked')].map(box => box.value)";

#[tokio::test(flavor = "multi_thread")]
async fn a_tenant_enables_uses_and_disables_a_provider() {
    let Some(browser) = Browser::start().await else { return };
    let world = World::start().await;
    start_quickstart(&world).await;
    let mut hostile = catalogue_entry("hostile", "http://elsewhere");
    hostile["displayName"] = json!("<i>Hostile</i>");
    hostile["dependencies"] = json!([{ "name": "reports" }]);
    world.add_provider("hostile", hostile).await;
    let reports = add_reports(&world).await;
    let cluster = world.add_tenant(SHOP, "ada").await;
    eventually("Ada has her rights", async || {
        world.tenant("ada", SHOP, "enabled", None).await.status == 200
    })
    .await;

    sign_in(&browser, &world).await;
    enable(&browser).await;
    download_kubeconfig(&browser, &world, &cluster).await;
    decide_about_new_claims(&browser, &reports).await;
    open_child_page(&browser).await;
    use_page(&browser).await;
    disable(&browser, &world).await;
    unknown_numbers_do_not_look_like_none(&browser).await;
    only_broken_bindings_look_deleted(&browser).await;
}

async fn unknown_numbers_do_not_look_like_none(browser: &Browser) {
    for (counts, text) in [
        (Value::Null, "Couldn't count the objects"),
        (json!([{ "kind": "a", "count": 0 }, { "kind": "b" }]), "Some objects couldn't be counted"),
    ] {
        let ask = format!("module => void module.askToDisable({{}}, {{}}, {counts})");
        browser.value(&format!("import('/portal/dialogs.js').then({ask})")).await;
        browser.sees("#object-count", text).await;
    }
}

/// The catalogue also lacks the providers of a broken shard. The page gets such responses from
/// here.
async fn only_broken_bindings_look_deleted(browser: &Browser) {
    let items = json!([{ "provider": "away", "state": "enabled" }, { "provider": "gone", "state": "broken" }]);
    let list = format!("{{ items: path.endsWith('/enabled') ? {items} : [], usable: [] }}");
    browser.value(&format!("void (fetch = async path => Response.json({list}))")).await;
    let reasons = "import('/portal/catalogue.js').then(module => module.loadCatalogue())\
                   .then(({ providers }) => providers.map(provider => provider.notReadyReason))";
    assert_eq!(browser.value(reasons).await, json!(["unavailable", "deleted"]));
}

async fn add_reports(world: &World) -> ProviderAccess {
    let backend =
        Backend::serve(Router::new().route("/index.html", get(Html("<p>The index page</p>"))))
            .await;
    let mut spec = catalogue_entry("reports", &backend.url);
    spec["displayName"] = json!("Sales Reports");
    spec["ui"]["children"] = json!([{ "displayName": "Daily", "builtinRoute": "reports.daily" }]);
    world.add_provider("reports", spec).await
}

async fn sign_in(browser: &Browser, world: &World) {
    let link = |workspace: &str| {
        format!("{}/#token={}&org=acme&workspace={workspace}", world.url, token("ada"))
    };
    browser.open(&world.url).await;
    browser.type_into("[name=token]", &format!("forged{ENTER}")).await;
    browser.sees("#error", "Your token is invalid").await;
    assert_eq!(browser.value("document.querySelector('#at-issuer').hidden").await, true);
    browser.open(&link("shpo")).await;
    browser.sees("#error", "Not a member").await;
    browser.sees("main", "Sign in").await;
    assert_eq!(browser.value("[location.hash, sessionStorage.length]").await, json!(["", 0]));

    browser.open(&format!("{}/#token={}", world.url, token("<i>eve</i>"))).await;
    browser.sees("#workspace-note", "Ask an administrator for access").await;
    browser
        .sees(
            "#workspaces .names",
            "your username is <i>eve</i> and your groups are system:authenticated",
        )
        .await;
    browser.click("#sign-out").await;

    // Her only workspace opens by itself.
    browser.reload().await;
    browser.type_into("[name=token]", &format!("{}{ENTER}", token("ada"))).await;
    browser.sees("#workspace", "acme / shop").await;
    browser.click("#sign-out").await;

    browser.open(&link("shop")).await;
    browser.sees("#provider-quickstart", "Ready").await;
    browser.sees("#provider-hostile", "<i>Hostile</i>").await;
    browser.sees("#provider-hostile", "Not ready: the address").await;
    assert_eq!(browser.value("location.hash").await, "", "the token leaves the address bar");
}

async fn enable(browser: &Browser) {
    // A card is replaced when its icon fails to load, which would end a click on it.
    browser
        .holds("document.querySelector('#provider-hostile img, #provider-reports img') == null")
        .await;
    browser.sees("#provider-hostile", "Enable Sales Reports first.").await;
    let card = "document.querySelector('#provider-hostile')";
    assert_eq!(browser.value(&format!("{card}.innerText.includes('Requires')")).await, false);
    assert_eq!(browser.value(&format!("{card}.querySelector('.enable').disabled")).await, true);

    browser.type_into("#provider-quickstart .enable", ENTER).await;
    browser.sees("dialog", "configmaps: get, list, watch").await;
    browser
        .sees("dialog", "Adds these resource kinds: greetings.quickstart.providers.kedge.faros.sh")
        .await;
    assert_eq!(browser.value(TICKED).await, json!([]));
    browser.type_into("#confirm", ENTER).await;
    browser.sees("#provider-quickstart", "No access to configmaps").await;
    browser.sees("#provider-quickstart", "Enabled").await;
    assert_eq!(
        browser.value("document.activeElement.id").await,
        "provider-quickstart",
        "the focus stays nearby"
    );
}

async fn download_kubeconfig(browser: &Browser, world: &World, cluster: &str) {
    browser.sees("#kinds", "Quickstart: greetings.quickstart.providers.kedge.faros.sh").await;
    browser.click("#with-kubelogin").await;
    browser.sees("#error", "kubelogin requires TLS").await;
    let file = browser.download("#with-own-token", "acme-shop.kubeconfig").await;
    let file: Value = serde_json::from_str(&file).unwrap();
    let token = browser.value("JSON.parse(sessionStorage.session).token").await;
    let origin = world.url.replace("://", &format!("://user:{}@", token.as_str().unwrap()));
    assert_eq!(file["clusters"][0]["cluster"]["server"], format!("{origin}/clusters/{cluster}"));
    assert_eq!(file["users"][0]["user"], json!({ "token": token }));
}

async fn decide_about_new_claims(browser: &Browser, reports: &ProviderAccess) {
    browser.click("#provider-reports .enable").await;
    browser.click("dialog [value=configmaps]").await;
    browser.click("#confirm").await;
    browser.sees("#provider-reports", "Enabled").await;
    browser.sees("#provider-hostile:has(.enable:enabled)", "Requires Sales Reports").await;

    declare_claims(reports, &["get", "list"]).await;
    browser.sees("#provider-reports", "this provider is requesting new access to secrets").await;
    browser.click("#provider-reports .permissions").await;
    browser.sees("dialog label:has([value=secrets])", "New").await;
    browser.screenshot("permissions").await;
    assert_eq!(browser.value(TICKED).await, json!(["configmaps"]));
    browser.click("#confirm").await;
    browser.sees("#provider-reports", "No access to secrets").await;

    // A verb is added while the dialog is open, and its tick must not grant that.
    browser.click("#provider-reports .permissions").await;
    declare_claims(reports, &["get", "list", "delete"]).await;
    browser.sees("#provider-reports", "new access to configmaps").await;
    browser.click("#confirm").await;
    browser.sees("#notice", "Please review it again").await;
    browser.sees("dialog", "Currently granted: get, list.").await;
    assert_eq!(browser.value(TICKED).await, json!([]));
    browser.click("#cancel").await;
}

/// Claims ConfigMaps with these verbs, and Secrets.
async fn declare_claims(reports: &ProviderAccess, verbs: &[&str]) {
    let claim = |resource: &str, verbs: &[&str]| json!({ "group": "", "resource": resource, "verbs": verbs });
    let claims = json!([claim("configmaps", verbs), claim("secrets", &["get", "update"])]);
    let export = "/apis/apis.kcp.io/v1alpha2/apiexports/reports.example.com";
    reports.account.patch(export, &json!({ "spec": { "permissionClaims": claims } })).await;
    let entry = json!({ "spec": { "apiExport": { "permissionClaims": claims } } });
    reports.account.patch(&format!("{ENTRIES}/reports"), &entry).await;
}

async fn open_child_page(browser: &Browser) {
    browser.click("#pages [href='#/providers/reports/']").await;
    browser.click("#pages .child").await;
    browser.holds("document.querySelector('iframe').src.endsWith('/reports/reports.daily')").await;
    browser.select_frame(Some(0)).await;
    browser.sees("p", "The index page").await;
    browser.select_frame(None).await;

    // The page of one provider must not get the token of another.
    for route in ["../quickstart/", "%2e%2E/quickstart/", "a\\\\..\\\\..\\\\quickstart/"] {
        browser.click("#pages [href='#/providers/reports/']").await;
        browser.holds("document.querySelector('#catalogue').hidden").await;
        browser.value(&format!("location.hash = '#/providers/reports/{route}'")).await;
        browser.sees("#catalogue", "Providers").await;
        // The links are replaced a moment later, which would end the next click.
        browser.holds("document.querySelector('#pages [aria-current]') == null").await;
        assert_eq!(browser.value("frames.length").await, 0, "{route}");
    }
}

async fn use_page(browser: &Browser) {
    browser.click("#pages [href='#/providers/quickstart/']").await;
    browser.select_frame(Some(0)).await;
    browser.sees("p", "Greetings in acme / shop").await;
    browser.type_into("input", &format!("Grace{ENTER}")).await;
    browser.sees("ul", "Hello, Grace!").await;
    browser.screenshot("page").await;
    for theft in
        ["parent.document.title", "parent.sessionStorage.session", "sessionStorage.session"]
    {
        let attempt = format!(
            "(() => {{ try {{ return {theft} }} catch (error) {{ return error.name }} }})()"
        );
        assert_eq!(browser.value(&attempt).await, "SecurityError", "{theft}");
    }
    browser.select_frame(None).await;
    browser.click("nav > a").await;
}

async fn disable(browser: &Browser, world: &World) {
    let enabled = async || {
        world.tenant("ada", SHOP, "enabled", None).await.json()["items"].as_array().unwrap().len()
    };
    browser.click("#provider-reports .disable").await;
    browser.sees("dialog", "this provider's objects in acme / shop will be deleted").await;
    browser.sees("#object-count", "no objects to delete").await;
    // The event `close` of the first dialog must not end the second.
    let clicks = "['#cancel', '#provider-quickstart .disable'].forEach(button => \
                  document.querySelector(button).click())";
    browser.value(clicks).await;
    browser.sees("dialog", "Disable Quickstart?").await;
    browser.sees("#object-count", "This will delete 1 object:").await;
    browser.sees("dialog li", "greetings.quickstart.providers.kedge.faros.sh: 1").await;
    browser.screenshot("disable").await;
    assert_eq!(enabled().await, 2);
    browser.click("#confirm").await;
    browser.sees("#provider-quickstart .enable", "Enable").await;
    assert_eq!(enabled().await, 1);
}
