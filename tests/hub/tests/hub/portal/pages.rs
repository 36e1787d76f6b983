//! Providers' pages, including the one in the `provider` template, and the API's documentation.

use super::ENTER;
use super::shop::{Shop, control_network};
use crate::browser::Browser;
use crate::sdk::{GROUP, SHOP, start_quickstart};
use axum::Router;
use axum::response::Html;
use counterpart_hub_tests::{World, catalogue_entry};
use counterpart_test_support::ports::reserve_address;
use serde_json::json;
use tokio::net::TcpListener;
use tokio::sync::oneshot;

const TYPED: &str = "document.querySelector('input').value";

#[tokio::test(flavor = "multi_thread")]
async fn the_quickstart_page_copes_with_a_slow_and_failing_network() {
    let Some(shop) = Shop::open().await else { return };
    let Shop { browser, world, cluster, .. } = &shop;
    start_quickstart(world).await;
    world.enable(SHOP, "quickstart").await;

    // Outside the portal, the token never arrives.
    browser.open(&format!("{}/ui/providers/quickstart/", world.url)).await;
    browser.type_into("input", &format!("Early{ENTER}")).await;
    assert_eq!(browser.value(TYPED).await, "Early");
    let texts = "[...document.querySelectorAll('p')].map(node => node.textContent).join('')";
    assert_eq!(browser.value(texts).await, "Waiting for the portal…");

    shop.sign_in("ada").await;
    browser.click("#pages [href='#/providers/quickstart/']").await;
    browser.select_frame(Some(0)).await;
    browser.sees("p", "Greetings in acme / shop").await;
    control_network(browser).await;
    a_slow_save_happens_once_and_keeps_the_next_name(browser).await;
    an_error_lasts_until_its_request_succeeds(browser).await;
    polls_keep_the_selection(browser).await;

    browser.type_into("input", &format!("   {ENTER}")).await;
    assert_eq!(browser.value("network.count(/POST/)").await, 5, "spaces aren't a name");
    let list = format!("/clusters/{cluster}/apis/{GROUP}/v1alpha1/greetings");
    assert_eq!(world.admin.names(&list).await.len(), 2);
}

async fn a_slow_save_happens_once_and_keeps_the_next_name(browser: &Browser) {
    browser.value("network.hold(/POST/)").await;
    browser.type_into("input", " Grace ").await;
    browser.click("button").await;
    browser.value("document.querySelector('button').click()").await;
    browser.type_into("input", "Alan").await;
    browser.value("network.restore()").await;
    assert_eq!(browser.value("network.count(/POST/)").await, 1);
    assert_eq!(browser.value(TYPED).await, "Alan");
    browser.sees("ul", "Hello, Grace!").await;
}

async fn an_error_lasts_until_its_request_succeeds(browser: &Browser) {
    browser.value("network.fail(/./)").await;
    browser.click("button").await;
    browser.sees("#load-error", "Couldn't load the greetings: Failed to fetch").await;
    browser.screenshot("page-errors").await;
    browser.value("network.restore()").await;
    browser.holds("document.querySelector('#load-error').textContent == ''").await;
    browser.sees("#save-error", "Alan may or may not have been greeted").await;

    browser.value("network.respond(/POST/, 403, { detail: 'Not today.' })").await;
    browser.click("button").await;
    browser.sees("#save-error", "Couldn't greet Alan: Not today.").await;

    // This one is stored, so the last attempt must not store another.
    browser.value("network.drop(/POST/)").await;
    browser.click("button").await;
    browser.sees("#save-error", "Alan may or may not have been greeted").await;
    browser.value("network.restore()").await;

    browser.click("button").await;
    browser.sees("ul", "Hello, Alan!").await;
    browser.holds("!document.body.innerText.includes('Failed')").await;
}

async fn polls_keep_the_selection(browser: &Browser) {
    browser.value("getSelection().selectAllChildren(document.querySelector('li'))").await;
    let selection = browser.value("getSelection().toString()").await;
    assert_ne!(selection, "");

    browser.value("network.awaitNext(/GET/)").await;
    assert_eq!(browser.value("getSelection().toString()").await, selection);
}

#[tokio::test(flavor = "multi_thread")]
async fn an_unreachable_page_is_explained_and_opens_when_its_provider_is_back() {
    let Some(shop) = Shop::open().await else { return };
    let Shop { browser, world, .. } = &shop;
    let address = reserve_address();
    world.add_provider("flaky", catalogue_entry("flaky", &format!("http://{address}"))).await;
    world.enable(SHOP, "flaky").await;
    shop.sign_in("ada").await;

    browser.click("#pages a").await;
    browser.sees("#page", "Couldn't reach flaky.").await;
    browser.screenshot("unreachable").await;

    let listener = TcpListener::bind(address).await.unwrap();
    let (running, stopped) = oneshot::channel::<()>();
    let routes = Router::new().fallback(async || Html("<a href='next.html'>Next</a>"));
    let server = axum::serve(listener, routes).with_graceful_shutdown(async {
        let _ = stopped.await;
    });
    let server = tokio::spawn(server.into_future());
    browser.select_frame(Some(0)).await;
    browser.sees("a", "Next").await;

    drop(running);
    server.await.unwrap().unwrap();
    browser.value("void setTimeout(() => document.querySelector('a').click())").await;
    browser.select_frame(None).await;
    browser.sees("#page", "Couldn't reach flaky.").await;
    assert_eq!(browser.value("frames.length").await, 0);
}

#[tokio::test(flavor = "multi_thread")]
async fn the_documentation_fits_the_smallest_phone() {
    let Some(browser) = Browser::start().await else { return };
    let world = World::start().await;
    browser.resize(320, 568).await;
    browser.open(&format!("{}/docs", world.url)).await;
    browser.click("#operations-enablement-EnableProvider .opblock-summary-control").await;
    browser.sees(".responses-table", "The API can be used.").await;
    browser.screenshot("docs").await;
    let overflow = "document.documentElement.scrollWidth - document.documentElement.clientWidth";
    assert_eq!(browser.value(overflow).await, json!(0));
}
