//! Executables, archives and checksum files. The lock file knows the tiny executables here, so none
//! has to run.

use std::fs;
use std::path::PathBuf;

use counterpart_plugin_launcher::InstallRequest;
use counterpart_test_signing::Signer;
use counterpart_test_signing::release::{checksums, for_darwin, for_linux, tar_gz, zip};

use crate::support::{AUTHORITY, Folder, SIGNER, entry, platform, sha256};

fn program() -> Vec<u8> {
    for_linux("locked")
}

fn locked() -> Folder {
    let folder = Folder::new();
    folder.lock(&entry(&sha256(&program())));
    folder
}

impl Folder {
    fn write(&self, name: &str, content: impl AsRef<[u8]>) -> PathBuf {
        let path = self.path.path().join(name);
        fs::write(&path, content).unwrap();
        path
    }

    fn signed(&self, name: &str, content: impl AsRef<[u8]>) -> InstallRequest {
        self.write(&format!("{name}.sigstore.json"), AUTHORITY.sign(content.as_ref(), SIGNER));
        InstallRequest::new(self.write(name, content))
    }

    async fn try_install(&self, request: InstallRequest) -> Result<(), String> {
        self.launcher
            .install_release(request, |_| false)
            .await
            .map(drop)
            .map_err(|error| error.to_string())
    }

    async fn refuses(&self, request: InstallRequest, expected: &str) {
        let message = self.try_install(request).await.unwrap_err();
        assert!(message.contains(expected), "{message}\n{expected}");
    }

    async fn is_verified(&self) -> bool {
        self.launcher.verify().await.unwrap()[0].1.is_ok()
    }

    fn installed(&self, name: &str) -> PathBuf {
        self.path.path().join(".counterpart/providers/faulty").join(sha256(&program())).join(name)
    }
}

/// The three ways to publish an executable.
fn packed(program: &[u8], readme: &[u8]) -> [Vec<u8>; 3] {
    let files = [("README.md", readme), ("bin/faulty", program)];
    [program.to_vec(), tar_gz(&files), zip(&files)]
}

#[tokio::test]
async fn each_start_verifies_the_whole_chain_of_each_form() {
    let name = format!("faulty_1.0.0_{}", platform().replace('/', "_"));
    // One folder, so that each form has to replace the files of the one before.
    let folder = locked();
    for (form, file) in packed(&program(), b"read me").into_iter().enumerate() {
        for has_checksums in [true, false] {
            folder.write(&name, &file);
            let list = checksums(&[(&name, &file)]);
            let request = if has_checksums {
                folder.signed("sums", list)
            } else {
                folder.signed(&name, &file)
            };
            folder.try_install(request).await.unwrap();
            assert!(folder.is_verified().await);

            let stranger = Signer { identity: "other@example.com", ..SIGNER };
            let signed = fs::read(folder.installed(if has_checksums {
                "checksums.txt"
            } else {
                "provider"
            }))
            .unwrap();
            let mut changes = vec![
                ("provider", packed(&for_linux("other"), b"read me")[form].clone()),
                ("provider.sigstore.json", AUTHORITY.sign(&signed, stranger).into_bytes()),
                ("checksums.txt", checksums(&[("other", &file)]).into_bytes()),
            ];
            if form > 0 {
                // These have the locked executable, but are not what was signed.
                changes.extend([
                    ("provider", program()),
                    ("provider", packed(&program(), b"new")[form].clone()),
                ]);
            }
            for (name, changed) in changes {
                let original = fs::read(folder.installed(name));
                fs::write(folder.installed(name), changed).unwrap();
                assert!(!folder.is_verified().await, "{form} {has_checksums} {name}");
                match original {
                    Ok(original) => fs::write(folder.installed(name), original).unwrap(),
                    Err(_) => fs::remove_file(folder.installed(name)).unwrap(),
                }
                assert!(folder.is_verified().await);
            }
        }
    }
}

#[tokio::test]
async fn a_signed_archive_with_another_executable_does_not_start() {
    let folder = locked();
    let other = tar_gz(&[("faulty", &for_linux("other"))]);
    folder.store(&sha256(&program()), &other, &AUTHORITY.sign(&other, SIGNER));
    assert!(folder.refusal().await.contains("it contains no executable with the SHA-256 digest"));
}

#[tokio::test]
async fn old_bundles_of_cosign_2_are_verified() {
    let folder = locked();
    let request = InstallRequest::new(folder.write("faulty", program()));
    folder.write("faulty.bundle", AUTHORITY.sign_in_old_format(b"another file", SIGNER));
    folder.refuses(request.clone(), "faulty.bundle` cannot be used").await;
    let bundle = AUTHORITY.sign_in_old_format(&program(), SIGNER);
    let mut unlogged: serde_json::Value = serde_json::from_str(&bundle).unwrap();
    unlogged.as_object_mut().unwrap().remove("rekorBundle");
    folder.write("faulty.bundle", unlogged.to_string());
    folder.refuses(request.clone(), "does not prove that the signature was logged").await;
    folder.write("faulty.bundle", bundle);
    folder.try_install(request).await.unwrap();
    assert!(folder.is_verified().await);
}

#[tokio::test]
async fn the_checksum_file_next_to_an_archive_is_found() {
    let folder = locked();
    let archive = tar_gz(&[("faulty", &program())]);
    let request = InstallRequest::new(folder.write("faulty_1.0.0_Linux_x86_64.tar.gz", &archive));
    folder.refuses(request.clone(), "no Cosign signature was found next to it").await;
    folder.signed(
        "checksums.txt",
        checksums(&[("faulty_1.0.0_Linux_x86_64.tar.gz", b"another build")]),
    );
    folder.refuses(request.clone(), "is not listed in").await;
    let saved_on_windows =
        format!("\u{feff}{}", checksums(&[("any", &archive)])).replace('\n', "\r\n");
    folder.signed("faulty_1.0.0_checksums.txt", saved_on_windows);
    folder.try_install(request).await.unwrap();
}

#[tokio::test]
async fn an_archive_must_have_one_executable_or_a_name() {
    let folder = locked();
    let files = [("tools/helper", &for_linux("helper")[..]), ("bin/faulty", &program())];
    for archive in [tar_gz(&files), zip(&files)] {
        let request = folder.signed("archive", archive);
        let expected = "it contains the executables `tools/helper`, `bin/faulty`; select the \
                        provider with `--executable`";
        folder.refuses(request.clone(), expected).await;
        folder
            .refuses(
                request.clone().with_executable("aulty"),
                "it doesn't contain `aulty`, only `tools/helper`",
            )
            .await;
        folder.try_install(request.with_executable("faulty")).await.unwrap();
        assert!(folder.is_verified().await);
    }
    let link = format!("faulty -> {}", folder.write("target", program()).display());
    let archive = tar_gz(&[(&link, b""), ("run", b"#!/bin/sh")]);
    folder.refuses(folder.signed("archive", archive), "it contains no native executable").await;
    folder
        .refuses(
            folder.signed("archive", &tar_gz(&files)[..20]),
            "it is not a valid `.tar.gz` archive",
        )
        .await;
    folder
        .refuses(folder.signed("archive", &zip(&files)[..60]), "it is not a valid `.zip` archive")
        .await;
}

#[tokio::test]
async fn other_forms_are_named() {
    let folder = locked();
    let sha512 = format!("{}  faulty\n", "a".repeat(128));
    for (content, expected) in [
        (&b"#!/bin/sh\n"[..], "it is a script"),
        (b"\xfd7zXZ\0", "it is compressed with xz"),
        (b"!<arch>\ndebian-binary", "it is a Debian package"),
        (b"\n<!doctype html>", "it is a web page"),
        (b"", "it is in an unknown format"),
        (sha512.as_bytes(), "line 1 has a checksum that isn't SHA-256"),
        (checksums(&[("a_plan9_mips", b""), ("b", b"")]).as_bytes(), "only `a_plan9_mips`, `b`"),
        (&for_darwin(""), "the executable is for darwin/arm64, not for linux"),
    ] {
        folder.refuses(folder.signed("file", content), expected).await;
    }
    for (signature, expected) in [
        (
            &b"\x89\x01\x33\x04\0\x01\x08"[..],
            "GnuPG, minisign and SSH signatures are not supported",
        ),
        (
            b"-----BEGIN PGP SIGNATURE-----\n",
            "GnuPG, minisign and SSH signatures are not supported",
        ),
        (b"MAYCAQECAQE=", "a bare signature can only be verified with `--key`"),
        (
            br#"{"payloadType": "application/vnd.in-toto+json"}"#,
            "the bundle contains an attestation",
        ),
    ] {
        let request = InstallRequest::new(folder.write("faulty", program()));
        folder
            .refuses(request.with_signature(folder.write("signature", signature)), expected)
            .await;
    }
}
