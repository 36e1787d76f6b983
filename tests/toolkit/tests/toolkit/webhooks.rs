//! What is generated for webhooks and callbacks. `generated_crates.rs` compiles and calls it.

use std::path::{Path, PathBuf};

use counterpart_build::{Build, Layout, Membership, Package, Product, Runtime, Sides};
use counterpart_test_support::root;

fn shop() -> PathBuf {
    root().join("tests/toolkit/constructs/webhooks.yaml")
}

fn document(name: &str, version: &str, fragment: &str) -> PathBuf {
    let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("webhooks-{name}.yaml"));
    let text = format!("openapi: 3.0.3\ninfo: {{ title: Test, version: {version} }}\n{fragment}");
    std::fs::write(&path, text.replace("OK", "responses: { '204': { description: Done. } }"))
        .unwrap();
    path
}

fn generate(build: Build) -> Product {
    let package = Package {
        name: "api".to_owned(),
        runtime: Runtime::Workspace,
        membership: Membership::Plain,
    };
    build.layout(Layout::Crate(package)).generate(&mut |_| ()).unwrap().into_product()
}

/// The path, the method in Rust and the request of each webhook.
fn webhooks(product: &Product) -> Vec<String> {
    let all = product.contract.as_ref().unwrap().webhooks.operations.iter();
    all.map(|one| format!("{} {} {}", one.path.text, one.names.method, one.names.request)).collect()
}

fn messages(product: &Product) -> Vec<String> {
    let found = product.diagnostics.iter().filter(|found| found.code.id != "CP2021");
    found.map(|found| format!("{}: {}", found.code.id, found.message)).collect()
}

#[test]
fn the_owner_sends_and_callers_receive() {
    let check = |sides, modules: &[&str], features: [&str; 2]| {
        let files = generate(Build::new(shop()).sides(sides)).files;
        let found = files
            .iter()
            .filter_map(|file| file.path.strip_prefix("src/webhooks/")?.strip_suffix(".rs"));
        assert_eq!(found.filter(|module| !module.contains('/')).collect::<Vec<_>>(), modules);
        let manifest = &files.iter().find(|file| file.path == "Cargo.toml").unwrap().text;
        assert!(features.iter().all(|line| manifest.contains(line)), "{manifest}");
    };
    let server = r#"server = ["counterpart/server", "counterpart/client"]"#;
    let client = r#"client = ["counterpart/client", "counterpart/server"]"#;
    check(
        Sides::Server,
        &["operations", "sender"],
        [server, r#"reqwest = ["server", "counterpart/reqwest"]"#],
    );
    check(
        Sides::Client,
        &["operations", "receiver", "surface"],
        [client, r#"serve = ["client", "counterpart/serve"]"#],
    );
    check(Sides::Both, &["operations", "receiver", "sender", "surface"], [client, server]);
}

#[test]
fn a_selection_has_its_webhooks_and_callbacks() {
    let selected = |build: Build| webhooks(&generate(build));
    assert_eq!(
        selected(Build::new(shop()).operation("addUser")),
        ["/verified verified VerifiedRequest"]
    );
    assert_eq!(selected(Build::new(shop()).tag("checks")), ["/verified verified VerifiedRequest"]);
    assert_eq!(
        selected(Build::new(shop()).operation("user added")),
        ["/user%20added user_added UserAddedRequest"]
    );
}

#[test]
fn names_yield_to_operations_and_copies_are_one_callback() {
    let fragment = "
paths:
  /a: { post: { operationId: order, OK, callbacks: { done: { '{$url}': { post: { OK } } } } } }
  /b: { post: { operationId: copy, OK, callbacks: { done: { '{$url}': { post: { OK } } } } } }
  /c: { post: { operationId: other, OK, callbacks: { done: { '{$url}': { post: { summary: Another., OK } } } } } }
  /d:
    post:
      OK
      callbacks:
        invoice_sent: { '{$url}/in/{$request.body.id}': { post: { operationId: invoice_sent__url__in___request_body_id__post, OK } } }
x-webhooks:
  order: { post: { tags: [webhooks], OK } }
  '{both}': { post: { OK }, delete: { OK } }
  new-user: { post: { operationId: new_usernew_user_post, OK } }
";
    let product = generate(Build::new(document("names", "1.0.0", fragment)));
    assert_eq!(messages(&product), [""; 0]);
    let contract = product.contract.as_ref().unwrap();
    assert_eq!(contract.operations.first().unwrap().names.request, "OrderRequest");
    assert_eq!(
        contract.webhooks.services.iter().map(|service| &service.rust).collect::<Vec<_>>(),
        ["Webhooks"]
    );
    let expected = [
        "/order order_webhook OrderWebhookRequest",
        "/%7Bboth%7D post_both PostBothRequest",
        "/%7Bboth%7D delete_both DeleteBothRequest",
        "/new-user new_user NewUserRequest",
        "/copyDone copy_done CopyDoneRequest",
        "/otherDone other_done OtherDoneRequest",
        "/invoice_sent invoice_sent InvoiceSentRequest",
    ];
    assert_eq!(webhooks(&product), expected);
}

#[test]
fn what_a_webhook_cannot_have_is_reported() {
    let fragment = "
webhooks:
  broken: { post: { security: [{ missing: [] }], OK } }
  fine:
    post:
      x-counterpart: { body-limit: 1 }
      parameters: [{ name: id, in: path, required: true, schema: { type: string } }]
      callbacks: { again: {} }
      OK
";
    let product = generate(Build::new(document("reports", "1.0.0", fragment)));
    assert_eq!(webhooks(&product), ["/fine fine FineRequest"]);
    let messages: Vec<&str> =
        product.diagnostics.iter().map(|found| found.message.as_str()).collect();
    let expected = [
        "undefined security scheme `missing`",
        "`x-counterpart` has no effect: webhooks and callbacks don't support policies",
        "path parameter `id` has no effect: the sender takes a complete URL",
        "callback `again` is not generated",
    ];
    assert_eq!(messages, expected);
}

#[test]
fn a_later_version_keeps_the_names_and_lists_the_changes() {
    let published = document("published", "1.0.0", "webhooks: { a-b: { post: { OK } } }");
    let present =
        document("present", "1.1.0", "webhooks: { a-b: { put: { OK } }, a_b: { post: { OK } } }");
    let product = generate(Build::new(present).published(vec![published]));
    assert_eq!(webhooks(&product), ["/a-b a_b ABRequest", "/a_b a_b_2 AB2Request"]);
    assert_eq!(
        product.changes.unwrap().notes,
        ["a-b: method changed from POST to PUT", "a_b: operation was added"]
    );
}
