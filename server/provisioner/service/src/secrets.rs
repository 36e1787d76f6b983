//! Generated secrets, one file for each. The operator serves the folder over HTTPS.

use std::fs::DirBuilder;
use std::io::ErrorKind;
use std::os::unix::fs::DirBuilderExt;
use std::path::PathBuf;

use base64::Engine;
use base64::engine::general_purpose::STANDARD as BASE64;
use counterpart_provisioner_starter::{Failure, SecretUrl};
use ring::rand::{SecureRandom, SystemRandom};
use ring::{digest, hmac, pbkdf2};
use tokio::fs;
use tokio::io::AsyncWriteExt;

#[derive(Debug, Clone)]
pub(crate) struct Secrets {
    folder: PathBuf,
    url: SecretUrl,
}

impl Secrets {
    pub(crate) fn open(folder: PathBuf, url: SecretUrl) -> Result<Self, Failure> {
        let created = DirBuilder::new().recursive(true).mode(0o700).create(&folder);
        created.map_err(|error| Failure::in_file(&folder, &error))?;
        Ok(Self { folder, url })
    }

    /// The address of a secret.
    pub(crate) fn url(&self, name: &str) -> SecretUrl {
        self.url.join(name)
    }

    /// Returns a secret, which is created if it does not exist: 64 hexadecimal digits.
    pub(crate) async fn get_or_create(&self, name: &str) -> Result<String, Failure> {
        let path = self.folder.join(name);
        match fs::read_to_string(&path).await {
            Err(error) if error.kind() == ErrorKind::NotFound => {}
            found => return Ok(found?),
        }
        let secret = random::<32>()?.iter().fold(String::new(), |text, byte| text + &format!("{byte:02x}"));
        // Renamed at the end, so that a crash cannot leave half a secret.
        let partial = self.folder.join(format!("{name}.partial"));
        let mut file =
            fs::OpenOptions::new().write(true).create(true).truncate(true).mode(0o600).open(&partial).await?;
        file.write_all(secret.as_bytes()).await?;
        file.sync_all().await?;
        fs::rename(&partial, &path).await?;
        Ok(secret)
    }

    pub(crate) async fn remove(&self, name: &str) -> Result<(), Failure> {
        match fs::remove_file(self.folder.join(name)).await {
            Err(error) if error.kind() != ErrorKind::NotFound => Err(error.into()),
            _ => Ok(()),
        }
    }
}

/// What PostgreSQL stores instead of the password (RFC 5803). The password itself is never part of a statement, because
/// servers can log them.
pub(crate) fn scram_verifier(password: &str) -> Result<String, Failure> {
    const ITERATIONS: std::num::NonZeroU32 = std::num::NonZeroU32::new(4096).expect("it is not zero");
    let (salt, mut salted) = (random::<16>()?, [0; 32]);
    pbkdf2::derive(pbkdf2::PBKDF2_HMAC_SHA256, ITERATIONS, &salt, password.as_bytes(), &mut salted);
    let sign = |text: &[u8]| hmac::sign(&hmac::Key::new(hmac::HMAC_SHA256, &salted), text);
    let stored = digest::digest(&digest::SHA256, sign(b"Client Key").as_ref());
    let [salt, stored, server] = [&salt, stored.as_ref(), sign(b"Server Key").as_ref()].map(|key| BASE64.encode(key));
    Ok(format!("SCRAM-SHA-256${ITERATIONS}:{salt}${stored}:{server}"))
}

fn random<const LENGTH: usize>() -> Result<[u8; LENGTH], Failure> {
    let mut bytes = [0; LENGTH];
    SystemRandom::new().fill(&mut bytes).map_err(|_| Failure::new("the system provides no random bytes"))?;
    Ok(bytes)
}
