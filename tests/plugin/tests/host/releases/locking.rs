//! `install` keeps to the lock file, and changes it only when it is told to.

use std::fs;

use counterpart_test_signing::release::{PLATFORM, checksums, digest, for_darwin, for_linux, zip};
use counterpart_test_signing::server::Server;
use counterpart_test_signing::{Authority, Signer};
use serde_json::json;

use super::{Checkout, NAMED_SIGNER, SIGNER, build, entry_for};

#[test]
fn a_fresh_clone_downloads_what_the_lock_file_names() {
    let authority = Authority::new();
    let server = Server::start();
    let program = build("");
    let url = server.publish("v1/example", &program);
    server.publish("v1/example.sigstore.json", authority.sign(&program, SIGNER));
    let checkout = Checkout::trusting(&authority);
    checkout.prints(
        2,
        &format!("install {url} --trust-root root.json"),
        &["was signed by `a@example.com`"],
    );
    checkout.prints(
        0,
        &format!("install {url} --trust-root root.json {NAMED_SIGNER}"),
        &["installed `example` 1.2.3"],
    );
    let mut expected = entry_for(&program);
    expected["sources"] =
        json!({ PLATFORM: { "file": url, "signature": format!("{url}.sigstore.json") } });
    assert_eq!(checkout.entry(), expected);

    // No command needs the trust root again.
    let clone = checkout.fresh_clone();
    clone.prints(
        0,
        "install",
        &["example: 0% of ", "example: downloaded ", "example 1.2.3 installed"],
    );
    assert_eq!(fs::read_to_string(clone.path(".counterpart/.gitignore")).unwrap(), "*\n");
    server.requests();
    clone.prints(0, "install", &["example 1.2.3 already installed"]);
    clone.expect(0, "validate");
    assert_eq!(server.requests(), Vec::<String>::new());

    // A trust root on the command line still decides.
    clone.write("other.json", Authority::new().trust_root());
    clone.prints(1, "verify --trust-root other.json", &["is not a valid signature"]);

    let replaced = for_linux("replaced");
    server.publish("v1/example", &replaced);
    server.publish("v1/example.sigstore.json", authority.sign(&replaced, SIGNER));
    checkout.fresh_clone().prints(
        1,
        "install",
        &[&format!("but the lock file requires {}", digest(&program))],
    );
}

#[test]
fn the_locked_bytes_need_no_question_and_change_nothing() {
    let authority = Authority::new();
    let program = for_linux("cannot run");
    let checkout = Checkout::trusting(&authority);
    checkout.lock(&entry_for(&program));
    let before = fs::read(checkout.path("providers.lock.json")).unwrap();
    checkout.write_signed(
        "example",
        &program,
        &authority,
        Signer { identity: "b@example.com", ..SIGNER },
    );
    checkout.prints(2, "install example", &["was signed by `b@example.com`"]);
    checkout.write_signed("example", &program, &authority, SIGNER);
    checkout.prints(0, "install example", &["installed `example` 1.2.3"]);
    assert_eq!(fs::read(checkout.path("providers.lock.json")).unwrap(), before);
}

#[test]
fn another_build_of_the_same_version_needs_an_update() {
    let authority = Authority::new();
    let first = for_linux("first");
    let second = build("second");
    let old = digest(&first);
    let new = digest(&second);
    let checkout = Checkout::trusting(&authority);
    checkout.lock(&entry_for(&first));
    checkout.write_signed("example", &second, &authority, SIGNER);
    checkout.prints(1, "install example", &[&old, &new, "add `--update`"]);
    checkout.prints(
        1,
        &format!("install example {NAMED_SIGNER}"),
        &[&format!("{PLATFORM}: {old} -> {new}")],
    );
    checkout.prints(0, "install example --update", &[&format!("{PLATFORM} {old} {new}")]);
    assert_eq!(checkout.entry()["sha256"], json!({ PLATFORM: new }));
    assert_eq!(
        checkout.entry()["sources"][PLATFORM],
        json!({ "file": "example", "signature": "example.sigstore.json" })
    );
}

#[test]
fn a_downgrade_another_signer_and_a_lost_platform_are_shown() {
    let authority = Authority::new();
    let lost = "d".repeat(64);
    let checkout = Checkout::trusting(&authority);
    let mut entry = entry_for(b"newer");
    entry["version"] = json!("2.0.0");
    entry["sha256"]["darwin/arm64"] = json!(lost);
    checkout.lock(&entry);
    checkout.write_signed(
        "example",
        &build(""),
        &authority,
        Signer { identity: "b@example.com", ..SIGNER },
    );
    let line = "install example --identity b@example.com --issuer https://accounts.example.com";
    let signers = "signer: `a@example.com`, authenticated by `https://accounts.example.com` -> \
                   `b@example.com`";
    checkout.prints(
        1,
        line,
        &["version (downgrade): 2.0.0 -> 1.2.3", signers, &format!("darwin/arm64: {lost} -> none")],
    );
    // An update does not accept a signer.
    checkout.prints(2, "install example --update", &["was signed by `b@example.com`"]);
    let shown = [
        "version (downgrade) 2.0.0 1.2.3",
        "signer `a@example.com`",
        &format!("darwin/arm64 {lost}"),
    ];
    checkout.prints(0, &format!("{line} --update"), &shown);
    assert_eq!(checkout.entry()["signer"]["identity"], "b@example.com");
    checkout.expect(0, "verify");
}

#[test]
fn a_file_for_another_platform_is_locked_without_running() {
    let authority = Authority::new();
    let foreign = for_darwin("cannot run");
    let checkout = Checkout::trusting(&authority);
    checkout.lock(&entry_for(b"own"));
    checkout.write_signed("mac", &foreign, &authority, SIGNER);
    checkout.prints(
        1,
        "install mac --update",
        &["the executable is for darwin/arm64", "`--platform`"],
    );
    checkout.prints(1, "install mac --update --platform darwin/amd64", &["not for darwin/amd64"]);
    checkout.prints(2, "install mac --update --platform mac", &["`mac` is not a platform"]);
    checkout.prints(
        1,
        "install mac --platform darwin/arm64",
        &["darwin/arm64: none -> ", "add `--update`"],
    );
    checkout.expect(0, "install mac --update --platform darwin/arm64");
    assert_eq!(
        checkout.entry()["sha256"],
        json!({ PLATFORM: digest(b"own"), "darwin/arm64": digest(&foreign) })
    );
}

#[test]
fn an_update_from_a_checksum_file_keeps_the_locked_platforms() {
    let authority = Authority::new();
    let server = Server::start();
    let own = build("");
    let foreign = for_darwin("cannot run");
    let own_name = format!("example_{}", PLATFORM.replace('/', "_"));
    let archive = zip(&[("example", &foreign)]);
    let files = [(&*own_name, &own[..]), ("example_Darwin_arm64.zip", &archive)];
    let list =
        checksums(&[&files[..], &[("example_windows_amd64.zip", b"not published")]].concat());
    for (name, content) in files {
        server.publish(name, content);
    }
    server.publish("checksums.txt.sigstore.json", authority.sign(list.as_bytes(), SIGNER));
    let url = server.publish("checksums.txt", list);

    let checkout = Checkout::trusting(&authority);
    let mut entry = entry_for(b"older");
    entry["version"] = json!("1.0.0");
    entry["sha256"]["darwin/arm64"] = json!(digest(b"older"));
    checkout.lock(&entry);
    checkout.prints(
        1,
        &format!("install {url} --update --platform plan9/mips"),
        &["it doesn't list a file for plan9/mips"],
    );
    checkout.prints(0, &format!("install {url} --update"), &["version 1.0.0 1.2.3"]);
    assert_eq!(
        checkout.entry()["sha256"],
        json!({ PLATFORM: digest(&own), "darwin/arm64": digest(&foreign) })
    );
    let source = json!({
        "file": server.url("example_Darwin_arm64.zip"), "checksums": url, "signature": format!("{url}.sigstore.json"),
    });
    assert_eq!(checkout.entry()["sources"]["darwin/arm64"], source);
}

#[test]
fn old_copies_and_providers_are_removed() {
    let authority = Authority::new();
    let [old, new] = ["old", "new"].map(for_linux);
    let checkout = Checkout::trusting(&authority);
    for program in [&old, &new] {
        checkout.lock(&entry_for(program));
        checkout.write_signed("example", program, &authority, SIGNER);
        checkout.expect(0, "install example");
    }
    let copy = |program| checkout.path(".counterpart/providers/example").join(digest(program));
    checkout.write(".counterpart/stacks.db", "the states");
    assert!(copy(&old).exists());
    checkout.prints(0, "prune", &["deleted 1 release", &digest(&old)]);
    assert_eq!((copy(&old).exists(), copy(&new).exists()), (false, true));
    checkout.prints(0, "uninstall example", &["uninstalled `example` 1.2.3"]);
    assert!(
        checkout.entry().is_null() && !checkout.path(".counterpart/providers/example").exists()
    );
    assert_eq!(fs::read_to_string(checkout.path(".counterpart/stacks.db")).unwrap(), "the states");
}
