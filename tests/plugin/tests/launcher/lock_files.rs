//! Lock files as people save and merge them, and those that are rejected as a whole.

use std::fs;

use counterpart_test_support::root;
use serde_json::{Value, json};

use crate::support::{Folder, entry};

async fn check(text: &str, expected: &str) {
    let folder = Folder::new();
    fs::write(folder.lock_file(), text).unwrap();
    let message = folder.refusal().await;
    assert!(message.starts_with(&format!("lock file `lock.json`: {expected}")), "{message}");
}

#[tokio::test]
async fn lock_files_are_read_strictly() {
    let entry = entry(&"a".repeat(64)).to_string();
    let file = |entry: &str| format!(r#"{{"providers":{{"faulty":{entry}}}}}"#);
    let changed = |from: &str, to: &str| {
        assert!(entry.contains(from), "{from}");
        file(&entry.replacen(from, to, 1))
    };
    check("", "EOF while parsing a value").await;
    check(&(file(&entry) + "{}"), "trailing characters").await;
    check(&changed(r#""version""#, r#""mode":"fast","version""#), "unknown field `mode`").await;
    check(&changed(r#""version""#, r#""version":"2","version""#), "duplicate field `version`")
        .await;
    check(&changed(r#""linux"#, r#""linux/amd64":"","linux"#), "expected a SHA-256 digest").await;
    check(&changed("aaaa", "AAAA"), "expected a SHA-256 digest").await;
    check(&format!(r#"{{"providers":{{"a":{entry},"a":{entry}}}}}"#), "duplicate key `a`").await;
    check(&changed(r#""identity""#, r#""key":"AAAA","identity""#), "a signer needs either").await;
    for id in ["", "../faulty", "a/b", "-a", "A", "a.b", &"a".repeat(64)] {
        check(&json!({ "providers": { id: 1 } }).to_string(), "invalid provider ID").await;
    }
    check(&(file(&entry) + &" ".repeat(1 << 20)), "it is larger than 1 MiB").await;
    check(&"[".repeat(100_000), "").await;
}

#[tokio::test]
async fn providers_that_are_not_installed_are_named() {
    let folder = Folder::new();
    let expected = "provider `faulty`: it is not installed (no entry in `lock.json`); you need a \
                    release that supports version 1.x of the provider protocol; to install it, \
                    run `counterpart-plugins install PATH`";
    assert_eq!(folder.refusal().await, expected);
    let error = folder.launcher.start("../faulty", &[]).await.unwrap_err();
    let expected = "provider `../faulty`: invalid provider ID: use lowercase letters, digits and \
                    hyphens";
    assert_eq!(error.to_string(), expected);
}

#[tokio::test]
async fn a_conflict_of_a_merge_is_named_with_advice_that_helps() {
    let expected = "merge conflict at line 3; fix it, or restore it from version control";
    check("{\n  \"providers\": {\n<<<<<<< HEAD\n=======\n>>>>>>> other\n  }\n}\n", expected).await;
}

#[tokio::test]
async fn lock_files_as_editors_save_them() {
    let folder = Folder::new();
    folder.install(b"program");
    let value: Value =
        serde_json::from_str(&fs::read_to_string(folder.lock_file()).unwrap()).unwrap();
    let text = format!("\u{feff}{value:#}\n\n").replace('\n', "\r\n");
    let utf16 =
        |bytes: fn(u16) -> [u8; 2]| text.encode_utf16().flat_map(bytes).collect::<Vec<u8>>();
    for saved in [text.clone().into_bytes(), utf16(u16::to_le_bytes), utf16(u16::to_be_bytes)] {
        fs::write(folder.lock_file(), saved).unwrap();
        folder.launcher.verify().await.unwrap().remove(0).1.unwrap();
    }
}

#[tokio::test]
async fn a_released_lock_file_keeps_its_entries_when_another_is_removed() {
    let released =
        root().join("tests/compatibility/fixtures/f3c8d93/data/plugins/providers.lock.json");
    let released = fs::read_to_string(released).unwrap();
    let mut value: Value = serde_json::from_str(&released).unwrap();
    value["providers"]["faulty"] = entry(&"a".repeat(64));
    let folder = Folder::new();
    fs::write(folder.lock_file(), value.to_string()).unwrap();
    folder.launcher.uninstall(&"faulty".to_owned().try_into().unwrap()).await.unwrap().unwrap();
    assert_eq!(fs::read_to_string(folder.lock_file()).unwrap(), released);
}

#[tokio::test]
async fn macos_is_another_name_of_darwin() {
    let folder = Folder::new();
    let mut entry = entry(&"a".repeat(64));
    entry["sha256"] = json!({ "macos/arm64": "a".repeat(64) });
    folder.lock(&entry);
    let locked = folder.launcher.lock_file().unwrap().providers.into_values().next().unwrap();
    assert_eq!(locked.sha256.into_keys().collect::<Vec<_>>(), ["darwin/arm64"]);
    entry["sha256"]["darwin/arm64"] = json!("b".repeat(64));
    let text = json!({ "providers": { "faulty": entry } }).to_string();
    check(&text, "the platform `darwin/arm64` has two different entries").await;
}
