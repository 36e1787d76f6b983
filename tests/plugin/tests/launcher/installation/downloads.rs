//! Downloads of what the lock file names, and their limits.

use std::fs;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use counterpart_plugin_launcher::{DownloadLimits, Reproduction};
use counterpart_test_signing::Signer;
use counterpart_test_signing::release::for_linux;
use counterpart_test_signing::server::Server;
use serde_json::json;

use crate::support::{AUTHORITY, Folder, SIGNER, entry, platform, sha256};
use crate::trust::witness;

/// A fresh clone, whose lock file names `/provider` on the server.
pub(super) struct Checkout {
    pub(super) folder: Folder,
    pub(super) server: Server,
}

impl Checkout {
    pub(super) fn new(program: &[u8]) -> Self {
        let folder = Folder::new();
        let server = Server::start();
        let file = server.publish("provider", program);
        let signature = server.publish("bundle", AUTHORITY.sign(program, SIGNER));
        let mut entry = entry(&sha256(program));
        entry["sources"] = json!({ platform(): { "file": file, "signature": signature } });
        folder.lock(&entry);
        Self { folder, server }
    }

    fn with_limits(mut self, limits: DownloadLimits) -> Self {
        self.folder.launcher = self.folder.launcher.with_download_limits(limits);
        self
    }

    pub(super) async fn install(&self) -> Result<Reproduction, String> {
        let locked = fs::read(self.folder.lock_file()).unwrap();
        let result =
            self.folder.launcher.install_locked(&"faulty".to_owned().try_into().unwrap()).await;
        assert_eq!(fs::read(self.folder.lock_file()).unwrap(), locked);
        result.map_err(|error| error.to_string())
    }

    pub(super) async fn is_refused(&self, expected: &str) {
        let message = self.install().await.unwrap_err();
        assert!(message.contains(expected), "{message}\n{expected}");
        assert!(!self.folder.path.path().join(".counterpart").exists());
    }
}

#[tokio::test]
async fn the_locked_release_is_downloaded_once_and_not_started() {
    let evidence = tempfile::tempdir().unwrap();
    let program = witness(evidence.path());
    let mut checkout = Checkout::new(&program);
    let reports = Arc::new(Mutex::new(Vec::new()));
    let seen = Arc::clone(&reports);
    checkout.folder.launcher = checkout.folder.launcher.with_download_progress(move |progress| {
        seen.lock().unwrap().push((
            progress.name.to_owned(),
            progress.received,
            progress.total,
            progress.is_complete,
        ));
    });
    assert_eq!(checkout.install().await, Ok(Reproduction::Installed));
    assert_eq!(checkout.install().await, Ok(Reproduction::AlreadyInstalled));
    assert_eq!(checkout.server.requests(), ["/provider", "/bundle"]);
    assert!(!evidence.path().join("it-ran").exists());
    let reports = reports.lock().unwrap();
    let size = program.len() as u64;
    assert_eq!(reports.first(), Some(&("provider".to_owned(), 0, Some(size), false)));
    assert_eq!(reports.last(), Some(&("provider".to_owned(), size, Some(size), true)));
}

#[tokio::test]
async fn another_digest_or_signer_is_refused_and_not_started() {
    let evidence = tempfile::tempdir().unwrap();
    let locked = for_linux("locked");
    let checkout = Checkout::new(&locked);
    let other = witness(evidence.path());
    checkout.server.publish("provider", &other);
    checkout.is_refused("artifact does not match").await;
    checkout.server.publish("bundle", AUTHORITY.sign(&other, SIGNER));
    checkout
        .is_refused(&format!(
            "digest is {}, but the lock file requires {}",
            sha256(&other),
            sha256(&locked)
        ))
        .await;
    checkout.server.publish("provider", &locked);
    checkout.server.publish(
        "bundle",
        AUTHORITY.sign(&locked, Signer { identity: "other@example.com", ..SIGNER }),
    );
    checkout.is_refused("identity mismatch").await;
    assert!(!evidence.path().join("it-ran").exists());
}

#[tokio::test]
async fn sizes_are_limited_whether_or_not_they_are_announced() {
    let checkout = Checkout::new(&for_linux(""));
    checkout.server.script("provider", "200 OK\r\ncontent-length: 3221225472", b"");
    checkout.is_refused("larger than the limit of 2147483648 bytes").await;
    checkout.server.publish("provider", for_linux(""));
    checkout.server.script("bundle", "200 OK", &vec![b' '; (1 << 20) + 1]);
    checkout
        .is_refused("/bundle` cannot be used: it is larger than the limit of 1048576 bytes")
        .await;
    let checkout = checkout.with_limits(DownloadLimits::default().with_size(10));
    checkout.server.script("provider", "200 OK", &[0; 11]);
    checkout.is_refused("/provider` cannot be used: it is larger than the limit of 10 bytes").await;
}

#[tokio::test]
async fn a_server_that_fails_or_hangs_is_reported() {
    let checkout = Checkout::new(&for_linux(""));
    checkout.server.script("provider", "503 Service Unavailable", b"");
    checkout.is_refused("the server responded with 503 Service Unavailable").await;
    assert_eq!(checkout.server.requests().len(), 4);
    checkout.server.script("provider", "200 OK\r\ncontent-length: 4", b"\x7f");
    checkout.is_refused("end of file before message length reached").await;
    checkout.server.script("provider", "", b"");
    let limits = DownloadLimits::default().with_time(Duration::from_millis(50));
    checkout.with_limits(limits).is_refused("the download did not finish within 50ms").await;
}

#[tokio::test]
async fn passing_failures_are_retried_and_others_are_not() {
    let checkout = Checkout::new(&for_linux(""));
    checkout.server.fail_once("400 Bad Request");
    checkout.is_refused("400 Bad Request").await;
    assert_eq!(checkout.server.requests(), ["/provider"]);
    for head in [
        "502 Bad Gateway",
        "429 Too Many Requests\r\nretry-after: 1",
        "200 OK\r\ncontent-length: 4",
    ] {
        checkout.server.fail_once(head);
    }
    assert_eq!(checkout.install().await, Ok(Reproduction::Installed));
    assert_eq!(
        checkout.server.requests(),
        ["/provider", "/provider", "/provider", "/provider", "/bundle"]
    );
}

#[tokio::test]
async fn redirects_are_limited_and_checked() {
    let checkout = Checkout::new(&for_linux(""));
    let redirect = |target: &str| {
        checkout.server.script("provider", &format!("302 Found\r\nlocation: {target}"), b"")
    };
    redirect("/provider");
    checkout.is_refused("too many redirects (more than 10)").await;
    assert_eq!(checkout.server.requests().len(), 11);
    redirect(&checkout.server.url("stored").replace("http:", "ftp:"));
    checkout.is_refused("refusing to follow a redirect: the URL starts with `ftp:`").await;
    redirect("stored?token=1");
    checkout.server.publish("stored?token=1", for_linux(""));
    assert_eq!(checkout.install().await, Ok(Reproduction::Installed));
}

#[tokio::test]
async fn a_lock_file_without_a_source_says_what_to_do() {
    let checkout = Checkout::new(&for_linux(""));
    checkout.folder.lock(&entry(&sha256(&for_linux(""))));
    checkout.is_refused("install the release with `counterpart-plugins install PATH`").await;
}
