//! Signing out, switching workspaces, and the browser's history.

use super::ENTER;
use super::shop::{Shop, control_network};
use crate::browser::OTHER_SITE;
use counterpart_hub_tests::{Backend, token};
use serde_json::json;

const LAB: (&str, &str) = ("acme", "lab");

#[tokio::test(flavor = "multi_thread")]
async fn back_does_not_undo_sign_out() {
    let Some(shop) = Shop::open().await else { return };
    let Shop { browser, world, .. } = &shop;
    let elsewhere = Backend::start().await.url.replace("127.0.0.1", OTHER_SITE);
    shop.accept(&[]).await;
    shop.sign_in("ada").await;
    browser.click("#pages a").await;
    browser.holds("frames.length == 1").await;
    browser.value("addEventListener('pageshow', event => window.isCached = event.persisted)").await;

    browser.open(&elsewhere).await;
    browser.back().await;
    browser.holds("window.isCached").await;
    browser.sees("#workspace", "acme / shop").await;

    browser.open(&elsewhere).await;
    browser.open(&world.url).await;
    browser.sees("#workspace", "acme / shop").await;
    browser.click("#sign-out").await;
    browser.back().await;
    browser.back().await;
    browser.holds("window.isCached").await;
    browser.sees("#sign-in", "Sign in").await;
    assert_eq!(browser.value("[frames.length, sessionStorage.session]").await, json!([0, "null"]));
    browser.reload().await;
    browser.sees("#sign-in", "Sign in").await;

    // A tab that is opened from the portal starts with a copy of the session.
    shop.sign_in("ada").await;
    browser.value("void (window.copy = open(location.href))").await;
    browser.holds("copy.document.querySelector('#user').textContent == 'ada'").await;
    browser.value("copy.document.querySelector('#sign-out').click()").await;
    browser.sees("#sign-in", "Sign in").await;
}

#[tokio::test(flavor = "multi_thread")]
async fn the_last_chosen_workspace_wins_and_is_part_of_the_address() {
    let Some(shop) = Shop::open().await else { return };
    let Shop { browser, world, .. } = &shop;
    world.add_tenant(LAB, "ada").await;
    shop.accept(&[]).await;
    shop.sign_in("ada").await;

    control_network(browser).await;
    browser.value("network.hold(/lab.providers/)").await;
    browser.click("#workspace").await;
    browser.click("[value='acme/lab']").await;
    browser.click("[value='acme/shop']").await;
    browser.sees("#summary", "1 of 1 enabled").await;
    browser.value("network.restore()").await;
    let place = "[location.search, document.querySelector('#workspace').textContent]";
    assert_eq!(browser.value(place).await, json!(["?org=acme&workspace=shop", "acme / shop"]));

    browser.click("#pages a").await;
    browser.holds("frames.length == 1").await;
    let link = browser.value("location.href").await;
    browser.click("#workspace").await;
    browser.click("[value='acme/lab']").await;
    browser.sees("#summary", "0 of 1 enabled").await;
    browser.back().await;
    browser.back().await;
    browser.holds("frames.length == 1").await;
    browser.sees("#workspace", "acme / shop").await;

    // A link leads to its workspace and page, even if the user has to sign in first.
    browser.click("#sign-out").await;
    browser.open(link.as_str().unwrap()).await;
    browser.type_into("[name=token]", &format!("{}{ENTER}", token("ada"))).await;
    browser.holds("frames.length == 1").await;
    assert_eq!(browser.value("location.href").await, link);

    browser.open(&format!("{}/?org=acme&workspace=vault", world.url)).await;
    browser.sees("#error", "You don't have access to acme / vault.").await;
    browser.sees("#workspace-note", "Choose a workspace.").await;
}

#[tokio::test(flavor = "multi_thread")]
async fn names_ignore_case_and_the_next_user_finds_empty_fields() {
    let Some(shop) = Shop::open().await else { return };
    let browser = &shop.browser;
    shop.sign_in("ada").await;
    browser.type_into("#search", "sales").await;
    browser.click("#workspace").await;
    browser.sees("#workspace-note", "Choose a workspace.").await;
    browser.click("#by-name summary").await;
    browser.type_into("#by-name [name=org]", "Acme").await;
    browser.type_into("#by-name [name=workspace]", &format!("Shop!{ENTER}")).await;
    browser.sees("#error", "\"Shop!\" isn't a valid name. Use up to 63 letters").await;
    browser.type_into("#by-name [name=workspace]", &format!("\u{e003}{ENTER}")).await;
    browser.sees("#summary", "0 of 1 enabled").await;

    browser.click("#sign-out").await;
    browser.type_into("[name=token]", &format!("{}{ENTER}", token("bob"))).await;
    browser.sees("#user", "bob").await;
    let typed = "[...document.querySelectorAll('input')].map(input => input.value).join('')";
    assert_eq!(browser.value(typed).await, "");
}

#[tokio::test(flavor = "multi_thread")]
async fn the_reason_for_a_failed_link_stays_when_the_only_workspace_opens() {
    let Some(shop) = Shop::open().await else { return };
    let Shop { browser, world, .. } = &shop;
    shop.sign_in("ada").await;

    for (link, reason) in [
        (format!("#token={}&org=acme&workspace=vault", token("ada")), "Not a member"),
        ("#token=expired".to_owned(), "Your token is invalid"),
    ] {
        browser.open(&format!("{}/{link}", world.url)).await;
        browser.sees("#summary", "0 of 1 enabled").await;
        browser.sees("#error", reason).await;
    }
}
