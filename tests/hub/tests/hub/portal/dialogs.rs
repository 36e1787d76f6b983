//! The buttons on a provider's card, and their dialogs.

use super::shop::{Shop, control_network};
use super::{ENTER, TICKED, declare_claims};
use crate::sdk::SHOP;
use counterpart_hub_tests::eventually;
use serde_json::{Value, json};

const RBAC: &str = "rbac.authorization.k8s.io";

#[tokio::test(flavor = "multi_thread")]
async fn a_double_tap_does_not_answer_a_dialog() {
    let Some(shop) = Shop::open().await else { return };
    let browser = &shop.browser;
    shop.accept(&[]).await;
    browser.resize(390, 720).await;
    shop.sign_in("ada").await;

    // The page's clock stops at the 300 ms between two taps, however slow this machine is.
    let stop_clock = "(real => { window.overdue = []; setTimeout = (task, delay) => \
                      delay > 300 ? void overdue.push(task) : real(task, delay) })(setTimeout)";
    browser.value(stop_clock).await;
    browser.tap("#provider-reports .disable").await;
    browser.tap("#confirm").await;
    assert_eq!(browser.value("document.querySelector('dialog')?.open").await, true);
    assert_eq!(shop.granted().await, json!([]));

    browser.value("overdue.forEach(task => task())").await;
    browser.tap("#confirm").await;
    browser.sees("#provider-reports .enable", "Enable").await;
}

#[tokio::test(flavor = "multi_thread")]
async fn an_outdated_dialog_grants_nothing_and_asks_again() {
    let Some(shop) = Shop::open().await else { return };
    let Shop { browser, world, reports, .. } = &shop;
    shop.accept(&["configmaps"]).await;
    shop.sign_in("ada").await;

    browser.click("#provider-reports .permissions").await;
    assert_eq!(browser.value(TICKED).await, json!(["configmaps"]));
    shop.accept(&[]).await;
    browser.click("#confirm").await;
    browser.sees("#notice", "the permissions for Sales Reports were changed").await;
    assert_eq!(browser.value(TICKED).await, json!([]));
    assert_eq!(shop.granted().await, json!([]));

    eventually("the provider is disabled", async || {
        world.tenant("ada", SHOP, "reports/disable", None).await.status == 204
    })
    .await;
    browser.click("#confirm").await;
    browser.sees("#notice", "Sales Reports was disabled").await;
    browser.sees("dialog", "Enable Sales Reports in acme / shop?").await;
    assert_eq!(shop.granted().await, Value::Null);

    // With the polls held, only the hub can notice the new verbs.
    control_network(browser).await;
    browser.value("network.hold(/GET .*enabled/)").await;
    browser.click("dialog [value=configmaps]").await;
    let verbs = ["get", "list", "create", "delete"];
    declare_claims(reports, &verbs).await;
    eventually("the hub lists the new verbs", async || {
        world.listed("reports").await["permissionClaims"][0]["verbs"] == json!(verbs)
    })
    .await;
    browser.click("#confirm").await;
    browser.value("network.restore()").await;
    browser.sees("#notice", "Sales Reports changed its requested permissions").await;
    browser.sees("dialog", "configmaps: get, list, create, delete").await;
    browser.screenshot("asked-again").await;
    assert_eq!(browser.value(TICKED).await, json!([]));
    assert_eq!(shop.granted().await, Value::Null);

    browser.click("dialog [value=configmaps]").await;
    browser.click("#confirm").await;
    browser.sees("#provider-reports", "Enabled").await;
    assert_eq!(shop.granted().await[0]["verbs"], json!(verbs));
}

#[tokio::test(flavor = "multi_thread")]
async fn disable_counts_again_before_it_deletes() {
    let Some(shop) = Shop::open().await else { return };
    let Shop { browser, world, cluster, .. } = &shop;
    let list = format!("/clusters/{cluster}/apis/reports.example.com/v1/greetings");
    shop.accept(&[]).await;
    eventually("the kind is served", async || world.admin.get(&list).await).await;
    shop.sign_in("ada").await;
    control_network(browser).await;

    browser.click("#provider-reports .disable").await;
    browser.sees("#object-count", "no objects to delete").await;
    for name in ["a", "b", "c"] {
        let greeting = json!({ "apiVersion": "reports.example.com/v1", "kind": "Greeting", "metadata": { "name": name } });
        world.admin.create(&list, &greeting).await;
    }
    browser.click("#confirm").await;
    browser.sees("#object-count", "This will delete 3 objects").await;
    browser.sees("#notice", "Nothing was deleted").await;
    browser.screenshot("counted-again").await;

    browser.value("network.fail(/inventory/)").await;
    browser.click("#confirm").await;
    browser.sees("#object-count", "Couldn't count the objects").await;
    browser.value("network.restore()").await;
    browser.click("#confirm").await;
    browser.sees("#object-count", "This will delete 3 objects").await;
    assert_eq!(world.admin.names(&list).await, ["a", "b", "c"]);

    // Fewer objects than the dialog has shown are no reason to ask again.
    world.admin.delete(&format!("{list}/a")).await;
    browser.click("#confirm").await;
    browser.sees("#provider-reports .enable", "Enable").await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_failed_save_stays_visible_after_the_next_poll() {
    let Some(shop) = Shop::open().await else { return };
    let browser = &shop.browser;
    shop.sign_in("ada").await;
    control_network(browser).await;
    let shows_only = async |text: &str| {
        browser.holds(&format!("document.querySelector('#error').textContent == {text:?}")).await;
    };

    for (button, action) in [(".enable", "enable"), (".permissions", "save the permissions for")] {
        let subject = format!("{action} Sales Reports in acme / shop");
        let cause = "Couldn't reach the hub.";
        browser.click(&format!("#provider-reports {button}")).await;
        browser.click("dialog [value=configmaps]").await;
        browser.value("network.fail(/./)").await;
        browser.click("#confirm").await;
        let doubt = format!("The request to {subject} may or may not have succeeded. {cause}");
        browser.sees("#error", &doubt).await;
        browser.screenshot("errors").await;
        browser.value("network.awaitNext(/GET .api.providers$/)").await;
        shows_only(&format!("Couldn't {subject}. {cause}")).await;

        browser.click(&format!("#provider-reports {button}")).await;
        browser.click("#confirm").await;
        shows_only("").await;
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn a_save_whose_response_is_lost_is_confirmed_by_the_catalog() {
    let Some(shop) = Shop::open().await else { return };
    let browser = &shop.browser;
    shop.accept(&[]).await;
    shop.sign_in("ada").await;
    control_network(browser).await;

    browser.click("#provider-reports .permissions").await;
    browser.click("dialog [value=configmaps]").await;
    browser.value("network.drop(/./)").await;
    browser.click("#confirm").await;
    browser.sees("#error", "may or may not have succeeded").await;
    browser.value("network.restore()").await;
    browser.holds("document.querySelector('#error').textContent == ''").await;
    assert_eq!(shop.granted().await[0]["resource"], "configmaps");

    // A poll that never gets a response doesn't stop the later ones.
    browser.value("network.hang(/GET .api.providers$/)").await;
    browser.sees("#error", "Couldn't reach the hub.").await;
    shop.accept(&[]).await;
    browser.sees("#provider-reports", "No access to configmaps").await;
}

#[tokio::test(flavor = "multi_thread")]
async fn enter_saves_permissions_and_never_deletes() {
    let Some(shop) = Shop::open().await else { return };
    let browser = &shop.browser;
    shop.accept(&["configmaps"]).await;
    shop.sign_in("ada").await;

    browser.click("#provider-reports .permissions").await;
    browser.click("dialog [value=configmaps]").await;
    browser.type_into("dialog [value=configmaps]", ENTER).await;
    browser.sees("#provider-reports", "No access to configmaps").await;

    browser.click("#provider-reports .disable").await;
    browser.type_into("#confirm", ENTER).await;
    assert_eq!(browser.value("document.querySelector('dialog')?.open").await, true);
    browser.type_into("#cancel", ENTER).await;
    browser.holds("!document.querySelector('dialog')?.open").await;
    assert_eq!(shop.granted().await, json!([]));
}

#[tokio::test(flavor = "multi_thread")]
async fn a_card_offers_exactly_what_the_roles_allow() {
    let Some(shop) = Shop::open().await else { return };
    let browser = &shop.browser;
    shop.accept(&[]).await;
    let buttons = "[...document.querySelectorAll('article button')].map(node => node.textContent)";

    for (user, verbs, names, expected) in [
        ("ken", json!(["use", "create"]), json!([]), json!([])),
        ("rob", json!(["update", "delete"]), json!(["other"]), json!([])),
        ("dennis", json!(["delete"]), json!(["reports"]), json!(["Disable"])),
        ("brian", json!(["update"]), json!([]), json!(["Permissions"])),
        (
            "linus",
            json!(["patch", "delete"]),
            json!(["reports"]),
            json!(["Permissions", "Disable"]),
        ),
    ] {
        grant(&shop, user, &verbs, &names).await;
        shop.sign_in(user).await;
        assert_eq!(browser.value(buttons).await, expected, "{user}");
    }

    browser.click("#provider-reports .permissions").await;
    browser.click("dialog [value=configmaps]").await;
    browser.click("#confirm").await;
    eventually("the claim is granted", async || shop.granted().await != json!([])).await;
    browser.click("#provider-reports .disable").await;
    browser.click("#confirm").await;
    eventually("the provider is disabled", async || shop.granted().await.is_null()).await;
}

/// Lets a user enter the workspace, and use some verbs on the named bindings, or on all of them if
/// `names` is empty.
async fn grant(shop: &Shop, user: &str, verbs: &Value, names: &Value) {
    let Shop { world, cluster, .. } = shop;
    let role = json!({
        "apiVersion": format!("{RBAC}/v1"),
        "kind": "ClusterRole",
        "metadata": { "name": user },
        "rules": [
            { "nonResourceURLs": ["/"], "verbs": ["access"] },
            { "apiGroups": ["apis.kcp.io"], "resources": ["apibindings"], "resourceNames": names, "verbs": verbs },
        ],
    });
    let binding = json!({
        "apiVersion": format!("{RBAC}/v1"),
        "kind": "ClusterRoleBinding",
        "metadata": { "name": user },
        "roleRef": { "apiGroup": RBAC, "kind": "ClusterRole", "name": user },
        "subjects": [{ "apiGroup": RBAC, "kind": "User", "name": user }],
    });
    let lists = format!("/clusters/{cluster}/apis/{RBAC}/v1");
    world.admin.create(&format!("{lists}/clusterroles"), &role).await;
    world.admin.create(&format!("{lists}/clusterrolebindings"), &binding).await;
    eventually("the role is in force", async || {
        world.tenant(user, SHOP, "enabled", None).await.status == 200
    })
    .await;
}
