//! Where tokens for private releases go, and where they do not.

use counterpart_plugin_launcher::Reproduction;
use counterpart_test_signing::release::for_linux;
use counterpart_test_signing::server::Server;
use serde_json::json;

use super::downloads::Checkout;
use crate::support::{AUTHORITY, SIGNER, entry, platform, sha256};

fn with_token(mut checkout: Checkout, server: &str) -> Checkout {
    let tokens = format!("{server}=hunter2").parse().unwrap();
    checkout.folder.launcher = checkout.folder.launcher.with_release_tokens(tokens);
    checkout
}

#[tokio::test]
async fn a_lock_file_cannot_send_a_token_to_another_server() {
    let checkout = with_token(Checkout::new(&for_linux("")), &Server::start().url(""));
    assert_eq!(checkout.install().await, Ok(Reproduction::Installed));
    assert_eq!(checkout.server.headers("authorization"), Vec::<String>::new());
}

#[tokio::test]
async fn a_token_follows_redirects_until_they_leave_its_origin() {
    let checkout = Checkout::new(&for_linux(""));
    let storage = Server::start();
    let server = checkout.server.clone();
    let redirect = |from: &Server, path: &str, to: &str| {
        from.script(path, &format!("302 Found\r\nlocation: {to}"), b"")
    };
    redirect(&server, "provider", "/moved");
    redirect(
        &server,
        "moved",
        &redirect(&storage, "stored", &server.publish("back", for_linux(""))),
    );
    assert_eq!(with_token(checkout, &server.url("")).install().await, Ok(Reproduction::Installed));
    let expected = ["/provider", "/moved", "/bundle"].map(|path| format!("{path} Bearer hunter2"));
    assert_eq!(server.headers("authorization"), expected);
    assert_eq!(storage.headers("authorization"), Vec::<String>::new());
}

#[tokio::test]
async fn assets_on_github_are_fetched_through_its_api() {
    const API: &str = "api/v3/repos/team/aws/releases";
    let program = for_linux("");
    let checkout = Checkout::new(&program);
    let server = checkout.server.clone();
    let listing = json!({ "assets": [{ "id": 7, "name": "aws.sig" }, { "id": 8, "name": "aws" }] });
    server.publish(&format!("{API}/tags/aws/v1"), listing.to_string());
    server.publish(&format!("{API}/assets/7"), AUTHORITY.sign(&program, SIGNER));
    server.publish(&format!("{API}/assets/8"), &program);
    let mut locked = entry(&sha256(&program));
    let file = server.url("team/aws/releases/download/aws/v1/aws");
    locked["sources"] = json!({ platform(): { "file": file, "signature": format!("{file}.sig") } });
    checkout.folder.lock(&locked);

    checkout.is_refused("404 Not Found; a private release needs a token for this server").await;
    assert_eq!(
        with_token(checkout, &server.url("api/v3")).install().await,
        Ok(Reproduction::Installed)
    );
    assert_eq!(server.headers("authorization").len(), 4);
    assert!(
        server.headers("accept").contains(&format!("/{API}/assets/8 application/octet-stream"))
    );
}

#[tokio::test]
async fn credentials_that_an_earlier_host_has_locked_are_used_but_not_shown() {
    let program = for_linux("");
    let checkout = Checkout::new(&program);
    let mut locked = entry(&sha256(&program));
    let file = checkout.server.url("private?private_token=hunter2");
    locked["sources"] =
        json!({ platform(): { "file": file, "signature": checkout.server.url("bundle") } });
    checkout.folder.lock(&locked);
    checkout.is_refused("/private` cannot be used").await;
    checkout.server.publish("private?private_token=hunter2", &program);
    assert_eq!(checkout.install().await, Ok(Reproduction::Installed));
}
