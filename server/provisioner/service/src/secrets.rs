//! Generated secrets, one file for each. The operator serves the folder over HTTPS.

use std::io::{self, Write};
use std::path::{Path, PathBuf};

use base64::Engine;
use base64::engine::general_purpose::STANDARD as BASE64;
use counterpart_files::{
    create_private_directory, if_found, ignore_unless_shared, remove_partial_files, write_durably,
};
use counterpart_provisioner_starter::{Failure, SecretUrl};
use ring::rand::{SecureRandom, SystemRandom};
use ring::{digest, hmac, pbkdf2};
use tokio::fs;
use tokio::task::spawn_blocking;

use crate::file_errors::InFile;

#[derive(Debug, Clone)]
pub(crate) struct Secrets {
    folder: PathBuf,
    url: SecretUrl,
}

/// The content of a secret's file.
pub(crate) enum Stored {
    Missing,
    /// With the reason, which does not quote the file.
    Unusable(String),
    Usable(String),
}

impl Secrets {
    pub(crate) const DEFAULT_DIRECTORY: &str = "secrets";

    pub(crate) fn open(folder: PathBuf, url: SecretUrl) -> Result<Self, Failure> {
        create_directory(&folder).in_file(&folder)?;
        Ok(Self { folder, url })
    }

    pub(crate) fn folder(&self) -> &Path {
        &self.folder
    }

    /// The address of a secret.
    pub(crate) fn url(&self, name: &str) -> SecretUrl {
        self.url.join(name)
    }

    /// Whether a text contains the address of a sensitive output, a key or a password.
    pub(crate) fn has_address(&self, text: &str) -> bool {
        let sample = self.url("_");
        let folder = sample.as_str().strip_suffix('_').unwrap_or_default();
        text.split_once(folder).is_some_and(|(_, rest)| {
            [".output", "directory_", "postgres_"].iter().any(|part| rest.contains(part))
        })
    }

    /// The file of a secret. The path is absolute, so that a message reveals a wrong working
    /// directory.
    pub(crate) fn path(&self, name: &str) -> PathBuf {
        let path = self.folder.join(name);
        std::path::absolute(&path).unwrap_or(path)
    }

    /// Reads a secret. Operators may write the file themselves.
    pub(crate) async fn read(&self, name: &str) -> Result<Stored, Failure> {
        let path = self.folder.join(name);
        let Some(bytes) = if_found(fs::read(&path).await).in_file(&path)? else {
            // Without the folder, for example because a disk is not mounted, it is unknown which
            // secrets exist.
            fs::metadata(&self.folder).await.in_file(&self.folder)?;
            return Ok(Stored::Missing);
        };
        Ok(match parse(&bytes) {
            Ok(secret) => Stored::Usable(secret),
            Err(fault) => Stored::Unusable(format!(
                "the file `{}` {fault}; write a secret into it, or delete it to get a new one",
                path.display()
            )),
        })
    }

    /// Returns a secret, which is created if it does not exist: 64 hexadecimal digits.
    pub(crate) async fn get_or_create(&self, name: &str) -> Result<String, Failure> {
        match self.read(name).await? {
            Stored::Usable(secret) => Ok(secret),
            Stored::Unusable(reason) => Err(Failure::new(reason)),
            Stored::Missing => {
                let secret = hex::encode(random::<32>()?);
                self.write(name, &secret).await.in_file(&self.folder)?;
                Ok(secret)
            }
        }
    }

    /// Checks that [`remove`](Self::remove) will be able to change the folder.
    pub(crate) async fn check_removable(&self, name: &str) -> Result<(), Failure> {
        let probe = self.folder.join(format!("{name}.partial"));
        let tried = async { fs::write(&probe, "").await.and(fs::remove_file(&probe).await) };
        tried.await.in_file(&self.folder)
    }

    /// Removes a secret, and any copy that a killed [`write`](Self::write) left.
    pub(crate) async fn remove(&self, name: &str) -> Result<(), Failure> {
        let path = self.folder.join(name);
        let remove = move || {
            let removed = remove_partial_files(&path).and_then(|()| std::fs::remove_file(&path));
            if_found(removed).map(drop).in_file(&path)
        };
        spawn_blocking(remove).await?
    }

    pub(crate) async fn write(&self, name: &str, secret: &str) -> io::Result<()> {
        create_directory(&self.folder)?;
        let path = self.folder.join(name);
        let secret = secret.to_owned();
        let write = move || {
            remove_partial_files(&path)?;
            write_durably(&path, 0o600, |file| file.write_all(secret.as_bytes()))
        };
        spawn_blocking(write).await?
    }
}

fn create_directory(directory: &Path) -> io::Result<()> {
    create_private_directory(directory)?;
    ignore_unless_shared(directory, &[Secrets::DEFAULT_DIRECTORY]);
    Ok(())
}

/// Editors add line ends, which are no part of the secret.
fn parse(bytes: &[u8]) -> Result<String, &'static str> {
    let text = counterpart_files::decode_text(bytes).map_err(|_| "is not UTF-8")?;
    let secret = text.trim_end_matches(['\r', '\n']);
    if secret.trim().is_empty() {
        Err("is empty")
    } else if secret.contains(char::is_control) {
        Err("has several lines, or control characters")
    } else {
        Ok(secret.to_owned())
    }
}

/// What PostgreSQL stores instead of the password (RFC 5803). The password itself is never part of
/// a statement, because servers can log them.
pub(crate) fn scram_verifier(password: &str) -> Result<String, Failure> {
    const ITERATIONS: std::num::NonZeroU32 =
        std::num::NonZeroU32::new(4096).expect("it is not zero");
    // Clients normalise a password in the same way, and use it as it is if that fails.
    let password = stringprep::saslprep(password).unwrap_or(password.into());
    let salt = random::<16>()?;
    let mut salted = [0; 32];
    pbkdf2::derive(pbkdf2::PBKDF2_HMAC_SHA256, ITERATIONS, &salt, password.as_bytes(), &mut salted);
    let sign = |text: &[u8]| hmac::sign(&hmac::Key::new(hmac::HMAC_SHA256, &salted), text);
    let stored = digest::digest(&digest::SHA256, sign(b"Client Key").as_ref());
    let [salt, stored, server] =
        [&salt, stored.as_ref(), sign(b"Server Key").as_ref()].map(|key| BASE64.encode(key));
    Ok(format!("SCRAM-SHA-256${ITERATIONS}:{salt}${stored}:{server}"))
}

fn random<const LENGTH: usize>() -> Result<[u8; LENGTH], Failure> {
    let mut bytes = [0; LENGTH];
    SystemRandom::new()
        .fill(&mut bytes)
        .map_err(|_| Failure::new("the system provides no random bytes"))?;
    Ok(bytes)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_removal_includes_what_a_killed_write_left() {
        let directory = tempfile::tempdir().unwrap();
        let url = SecretUrl::new("https://vault.example.com").unwrap();
        // Opening an empty directory would add a `.gitignore`.
        std::fs::write(directory.path().join(".db.a1b2c3.partial"), "hunter2").unwrap();
        let secrets = Secrets::open(directory.path().to_owned(), url).unwrap();

        let runtime = tokio::runtime::Builder::new_current_thread().build().unwrap();
        runtime.block_on(secrets.remove("db")).unwrap();
        assert_eq!(directory.path().read_dir().unwrap().count(), 0);
    }
}
