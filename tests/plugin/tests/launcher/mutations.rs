//! Small changes of lock files and bundles never lead to other programs or other signers.

use std::fs;
use std::path::Path;

use counterpart_test_support::random::{Random, seed};
use serde_json::Value;

use crate::support::{AUTHORITY, Folder, SIGNER, bundle_of, entry, platform, sha256};

/// Changes in each test. `cargo xtask soak plugin` repeats the tests with other seeds.
const COUNT: u64 = 250;

/// Changes, removes, repeats or exchanges a part of the text. `other` is a valid text of an
/// attacker.
fn damage(random: &mut Random, text: &[u8], other: &[u8]) -> Vec<u8> {
    let start = random.below(text.len());
    let length = 1 + random.below(40);
    let end = text.len().min(start + length);
    let part = &text[start..end];
    let replacement = match random.below(6) {
        0 => vec![part[0] ^ (1 << random.below(8))],
        1 => Vec::new(),
        2 => part.repeat(2),
        3 => vec![b"0123456789abcdef\"{}[]:,/+= \\"[random.below(28)]],
        4 => other.get(start..end).unwrap_or_default().to_vec(),
        _ => return exchange_value(random, text, other),
    };
    let end = if replacement.len() == 1 { start + 1 } else { end };
    [&text[..start], &replacement, &text[end..]].concat()
}

/// Replaces one string of a JSON document by the one at the same place in the other document.
fn exchange_value(random: &mut Random, text: &[u8], other: &[u8]) -> Vec<u8> {
    let [text, other] = [text, other].map(|text| std::str::from_utf8(text).unwrap());
    let mut parts: Vec<_> = text.split('"').collect();
    let index = random.below(parts.len());
    parts[index] = other.split('"').nth(index).unwrap_or_default();
    parts.join("\"").into_bytes()
}

/// Verifies the installed provider after each change of a file. `check` receives the changed text
/// if it was accepted.
async fn mutate(folder: &Folder, file: &Path, other: &str, check: impl Fn(&str)) {
    let original = fs::read(file).unwrap();
    let mut accepted = 0;
    let round = seed();
    for seed in (1..=COUNT).map(|number| round * COUNT + number) {
        let changed = damage(&mut Random::new(seed), &original, other.as_bytes());
        fs::write(file, &changed).unwrap();
        let verified = folder.launcher.verify().await.unwrap_or_default();
        if verified.iter().any(|(_, result)| result.is_ok()) {
            accepted += 1;
            check(std::str::from_utf8(&changed).unwrap());
        }
    }
    assert!(accepted < COUNT / 2, "{accepted} of {COUNT} changes were accepted");
}

fn installed() -> (Folder, [String; 2], [String; 2]) {
    let folder = Folder::new();
    let mallory = counterpart_test_signing::Signer {
        identity: "mallory@example.com",
        issuer: "https://mallory.test",
    };
    let good = &b"good"[..];
    let bad = &b"bad"[..];
    let digests = [good, bad].map(sha256);
    let bundles = [AUTHORITY.sign(good, SIGNER), AUTHORITY.sign(bad, mallory)];
    folder.store(&digests[0], good, &bundles[0]);
    folder.store(&digests[1], bad, &bundles[1]);
    folder.lock(&entry(&digests[0]));
    (folder, digests, bundles)
}

#[tokio::test]
async fn changed_lock_files() {
    let (folder, [good, bad], _) = installed();
    let mut other = entry(&bad);
    other["signer"] =
        serde_json::json!({ "identity": "mallory@example.com", "issuer": "https://mallory.test" });
    let other = serde_json::json!({ "providers": { "faulty": other } }).to_string();
    mutate(&folder, &folder.lock_file(), &other, |text| {
        let locked: Value = serde_json::from_str(text).unwrap();
        let locked = &locked["providers"]["faulty"];
        assert_eq!(
            (&locked["signer"], &locked["sha256"][platform()]),
            (&entry(&good)["signer"], &good.as_str().into())
        );
    })
    .await;
}

#[tokio::test]
async fn changed_bundles() {
    let (folder, [good, _], [bundle, other]) = installed();
    let file = bundle_of(
        &folder.path.path().join(".counterpart/providers/faulty").join(good).join("provider"),
    );
    let original: Value = serde_json::from_str(&bundle).unwrap();
    mutate(&folder, &file, &other, |text| {
        let changed: Value = serde_json::from_str(text).unwrap();
        for proof in ["/verificationMaterial/certificate/rawBytes", "/messageSignature/signature"] {
            assert_eq!(changed.pointer(proof), original.pointer(proof));
        }
    })
    .await;
}

/// The attacker has put the digest of their program into the lock file, and borrows from the bundle
/// of the real signer.
#[tokio::test]
async fn changed_bundles_of_an_attacker() {
    let (folder, [_, bad], [genuine, _]) = installed();
    folder.lock(&entry(&bad));
    let file = bundle_of(
        &folder.path.path().join(".counterpart/providers/faulty").join(bad).join("provider"),
    );
    mutate(&folder, &file, &genuine, |text| panic!("accepted: {text}")).await;
}
