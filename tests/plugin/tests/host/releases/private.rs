//! Credentials for private releases.

use std::fs;

use counterpart_test_signing::Authority;
use counterpart_test_signing::release::PLATFORM;
use counterpart_test_signing::server::Server;

use super::{Checkout, NAMED_SIGNER, SIGNER, build};

#[test]
fn the_lock_file_omits_credentials_and_a_clone_uses_a_token() {
    let authority = Authority::new();
    let server = Server::start();
    let program = build("");
    let checkout = Checkout::trusting(&authority);
    for query in ["?ref=main&private_token=hunter2", "?ref=main"] {
        server.publish(&format!("example{query}"), &program);
        server.publish(&format!("example.sigstore.json{query}"), authority.sign(&program, SIGNER));
    }
    let source = server.url("example?ref=main&private_token=hunter2");
    let text =
        checkout.expect(0, &format!("install {source} {NAMED_SIGNER} --trust-root root.json"));
    assert!(
        text.contains("the lock file omits the credentials") && !text.contains("hunter2"),
        "{text}"
    );
    assert!(!fs::read_to_string(checkout.path("providers.lock.json")).unwrap().contains("hunter2"));
    assert_eq!(checkout.entry()["sources"][PLATFORM]["file"], server.url("example?ref=main"));

    let clone = checkout.fresh_clone();
    let wrong =
        clone.command("install").env("COUNTERPART_RELEASE_TOKENS", "hunter2").output().unwrap();
    let problem = String::from_utf8(wrong.stderr).unwrap();
    assert!(
        problem.contains("entry 1 must have the form") && !problem.contains("hunter2"),
        "{problem}"
    );
    clone.write("tokens", format!("{}=hunter2\n", server.url("")));
    let output =
        clone.command("install").env("COUNTERPART_RELEASE_TOKENS_FILE", "tokens").output().unwrap();
    assert!(output.status.success(), "{output:?}");
    let expected = ["/example", "/example.sigstore.json"]
        .map(|path| format!("{path}?ref=main Bearer hunter2"));
    assert_eq!(server.headers("authorization"), expected);
}
