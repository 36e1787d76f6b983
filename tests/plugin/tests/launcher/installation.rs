//! Installation: verification, copies and the lock file.

mod downloads;
mod forms;
mod private;

use std::fs;
use std::path::{Path, PathBuf};

use counterpart_plugin_launcher::{
    InstallError, InstallRequest, Installation, Launcher, Publisher,
};
use counterpart_test_signing::Signer;
use serde_json::{Value, json};

use crate::support::{
    AUTHORITY, Folder, IDENTITY, SIGNER, entry, platform, provider, sha256, signer,
};
use crate::trust::witness;

/// Writes a signed program outside of the folder for installed ones.
fn download(folder: &Folder, program: &[u8], signer: Signer<'_>) -> PathBuf {
    let path = folder.path.path().join("downloaded");
    fs::write(&path, program).unwrap();
    fs::write(path.with_extension("sigstore.json"), AUTHORITY.sign(program, signer)).unwrap();
    path
}

/// Installs a file that the usual signer must have signed, replacing any other release.
async fn install_file(launcher: &Launcher, path: &Path) -> Result<Installation, InstallError> {
    let request = InstallRequest::new(path).with_publisher(Publisher::Identity(signer()));
    launcher.install_release(request.with_update(), |_| false).await
}

#[tokio::test]
async fn an_installed_provider_starts() {
    let folder = Folder::new();
    let program = provider("");
    let path = download(&folder, &program, SIGNER);
    assert_eq!(folder.launcher.signer(&path).await.unwrap(), signer());
    let Installation { id, provider, .. } = install_file(&folder.launcher, &path).await.unwrap();
    assert_eq!((id.as_str(), provider.version.as_str()), ("faulty", "1.0.0"));
    let locked: Value =
        serde_json::from_str(&fs::read_to_string(folder.lock_file()).unwrap()).unwrap();
    let mut expected = entry(&sha256(&program));
    let source = json!({ "file": "downloaded", "signature": "downloaded.sigstore.json" });
    expected["sources"] = json!({ platform(): source });
    expected["trust_root"] = json!("trust-root.json");
    assert_eq!(locked, json!({ "providers": { "faulty": expected } }));
    fs::remove_file(path).unwrap();
    let connection = folder.launcher.start("faulty", &[&plugin::method::APPLY]).await.unwrap();
    assert_eq!(connection.description().provider_version, "1.0.0");
    assert!(connection.stop().await.unwrap().success());
}

#[tokio::test]
async fn only_verified_programs_are_started_and_installed() {
    let folder = Folder::new();
    let path =
        download(&folder, &provider(""), Signer { identity: "mallory@example.com", ..SIGNER });
    let error = install_file(&folder.launcher, &path).await.unwrap_err();
    let expected = format!("identity mismatch: expected {IDENTITY}, got mallory@example.com");
    assert!(error.to_string().contains(&expected), "{error}");
    assert!(!folder.lock_file().exists());
}

#[tokio::test]
async fn installations_at_the_same_time_keep_all_entries() {
    let folder = Folder::new();
    let ids = ["one", "two", "three", "four"];
    let installations = ids.map(|id| {
        let program = provider(&format!("id {id}"));
        let path = folder.path.path().join(id);
        fs::write(&path, &program).unwrap();
        fs::write(path.with_extension("sigstore.json"), AUTHORITY.sign(&program, SIGNER)).unwrap();
        let launcher = folder.launcher.clone();
        tokio::spawn(async move { install_file(&launcher, &path).await })
    });
    for installation in installations {
        installation.await.unwrap().unwrap();
    }
    let mut installed: Vec<_> = folder
        .launcher
        .lock_file()
        .unwrap()
        .providers
        .into_keys()
        .map(|id| id.to_string())
        .collect();
    installed.sort_by_key(|id| ids.iter().position(|known| known == id));
    assert_eq!(installed, ids);
    assert!(folder.launcher.verify().await.unwrap().iter().all(|(_, result)| result.is_ok()));
}

#[tokio::test]
async fn a_new_version_must_be_semantic() {
    let folder = Folder::new();
    let program = provider("version dev build");
    let path = download(&folder, &program, SIGNER);
    let error = install_file(&folder.launcher, &path).await.unwrap_err().to_string();
    assert!(error.contains("its version `dev build` is not a semantic version"), "{error}");
    assert!(!folder.lock_file().exists());

    // What an earlier host has locked stays usable.
    let mut locked = entry(&sha256(&program));
    locked["version"] = json!("dev build");
    folder.lock(&locked);
    assert_eq!(install_file(&folder.launcher, &path).await.unwrap().provider.version, "dev build");
}

#[tokio::test]
async fn another_build_does_not_run_without_an_update() {
    let folder = Folder::new();
    folder.install(b"the locked build");
    let path = download(&folder, &witness(folder.path.path()), SIGNER);
    let named = InstallRequest::new(&path).with_publisher(Publisher::Identity(signer()));
    for request in
        [InstallRequest::new(&path), named.with_provider("faulty".to_owned().try_into().unwrap())]
    {
        let error = folder.launcher.install_release(request, |_| true).await.unwrap_err();
        assert!(matches!(error, InstallError::OtherDigest { .. }), "{error}");
    }
    assert!(!folder.path.path().join("it-ran").exists());
    folder
        .launcher
        .install_release(InstallRequest::new(&path).with_update(), |_| false)
        .await
        .unwrap_err();
    assert!(folder.path.path().join("it-ran").exists());
}

#[tokio::test]
async fn the_signer_of_one_provider_does_not_get_another() {
    let folder = Folder::new();
    folder.install(b"the locked build");
    let request =
        InstallRequest::new(download(&folder, &provider("id other"), SIGNER)).with_update();
    let error = folder.launcher.install_release(request, |_| false).await.unwrap_err().to_string();
    assert!(error.contains("as the signer of `other`"), "{error}");
    assert_eq!(folder.launcher.lock_file().unwrap().providers.len(), 1);
}
