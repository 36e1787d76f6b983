//! The portal in a real browser.

use crate::browser::Browser;
use crate::sdk::{SHOP, start_quickstart};
use counterpart_hub_tests::{World, catalogue_entry, eventually, token};
use serde_json::json;

#[tokio::test(flavor = "multi_thread")]
async fn a_tenant_enables_uses_and_disables_a_provider() {
    let Some(browser) = Browser::start().await else { return };
    let world = World::start().await;
    start_quickstart(&world).await;
    let mut hostile = catalogue_entry("hostile", "http://elsewhere");
    hostile["displayName"] = json!("<i>Hostile</i>");
    hostile["dependencies"] = json!([{ "name": "quickstart" }]);
    world.add_provider("hostile", hostile).await;
    world.add_tenant(SHOP, "ada").await;

    sign_in(&browser, &world).await;
    enable(&browser).await;
    use_page(&browser).await;
    disable(&browser, &world).await;
}

async fn sign_in(browser: &Browser, world: &World) {
    browser.open(&world.url).await;
    for (name, value) in [("org", "acme"), ("workspace", "shop"), ("token", "forged")] {
        browser.type_into(&format!("[name={name}]"), value).await;
    }
    browser.click("#sign-in button").await;
    browser.sees("#error", "Sign in again").await;
    browser.open(&format!("{}/#token={}&org=acme&workspace=shop", world.url, token("ada"))).await;
    browser.sees("#provider-quickstart", "Ready").await;
    browser.sees("#provider-hostile", "<i>Hostile</i>").await;
    browser.sees("#provider-hostile", "Not ready: the address").await;
    assert_eq!(browser.evaluate("location.hash").await, Ok(json!("")), "the token leaves the address bar");
}

async fn enable(browser: &Browser) {
    browser.click("#provider-hostile .enable").await;
    browser.click("#confirm").await;
    browser.sees("#error", "requires first (quickstart)").await;

    browser.click("#provider-quickstart .enable").await;
    browser.sees("dialog", "configmaps: get, list, watch").await;
    browser.screenshot("enable").await;
    browser.click("dialog input").await;
    browser.click("#confirm").await;
    browser.sees("#provider-quickstart", "No access to configmaps").await;
    browser.screenshot("catalogue").await;
}

async fn use_page(browser: &Browser) {
    browser.click("#pages a").await;
    browser.select_frame(Some(0)).await;
    browser.sees("p", "Greetings in acme / shop").await;
    // U+E007 is the key Enter.
    browser.type_into("input", "Grace\u{e007}").await;
    browser.sees("ul", "Hello, Grace!").await;
    browser.screenshot("page").await;
    for theft in ["parent.document.title", "parent.sessionStorage.session", "sessionStorage.session"] {
        let attempt = format!("(() => {{ try {{ return {theft} }} catch (error) {{ return error.name }} }})()");
        assert_eq!(browser.evaluate(&attempt).await, Ok(json!("SecurityError")), "{theft}");
    }
    browser.select_frame(None).await;
    browser.click("nav > a").await;
}

async fn disable(browser: &Browser, world: &World) {
    let enabled = async || world.tenant("ada", SHOP, "enabled", None).await.json()["items"].as_array().unwrap().len();
    for button in ["#cancel", "#confirm"] {
        browser.click("#provider-quickstart .disable").await;
        browser.sees("dialog", "All objects of this provider in acme / shop will be deleted").await;
        assert_eq!(enabled().await, 1);
        // The event `close` is queued. If the dialog were open again by then, the event would cancel it.
        let listen = "document.querySelector('dialog').addEventListener('close', () => window.wasClosed = true)";
        browser.evaluate(&format!("(window.wasClosed = false, {listen})")).await.unwrap();
        browser.click(button).await;
        eventually("the dialog is closed", async || browser.evaluate("wasClosed").await == Ok(json!(true))).await;
    }
    browser.sees("#provider-quickstart .enable", "Enable").await;
    assert_eq!(enabled().await, 0);
}
