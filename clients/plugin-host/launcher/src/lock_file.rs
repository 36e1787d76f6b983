//! The lock file: providers that may be started, and who must have signed them.

use std::collections::BTreeMap;
use std::fmt::{self, Display};
use std::fs::{self, File, Permissions};
use std::io::{self, Read};
use std::marker::PhantomData;
use std::os::unix::fs::PermissionsExt;
use std::path::Path;

use serde::de::{Error as _, MapAccess, Visitor};
use serde::{Deserialize, Deserializer, Serialize};
use sigstore_verify::types::Sha256Hash;

/// Largest lock file or bundle that is read, in bytes.
const MAX_SIZE: u64 = 1 << 20;

/// The installed providers by their IDs.
///
/// Files with unknown properties, duplicate keys or anything after the end are rejected.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct LockFile {
    #[serde(deserialize_with = "without_duplicates")]
    pub providers: BTreeMap<ProviderId, LockedProvider>,
}

/// The only release of a provider that may be started.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct LockedProvider {
    pub version: String,
    /// Major version of the provider protocol, so that a host for another one need not start the provider to find out.
    pub protocol: u32,
    pub signer: Signer,
    /// Digests of the executables by platform, such as `linux/amd64`.
    #[serde(deserialize_with = "without_duplicates")]
    pub sha256: BTreeMap<String, Digest>,
}

/// The person or workflow that has to have signed a provider. Both values are compared exactly.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Signer {
    /// An email address, or the URI of a workflow.
    pub identity: String,
    /// URL of the service that has authenticated the signer.
    pub issuer: String,
}

impl Display for Signer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "`{}`, authenticated by `{}`", self.identity, self.issuer)
    }
}

/// The ID of a provider: `[a-z][a-z0-9-]{0,62}`. It is the name of a folder, too.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(try_from = "String")]
pub struct ProviderId(String);

impl ProviderId {
    pub fn as_str(&self) -> &str {
        &self.0
    }
}

impl TryFrom<String> for ProviderId {
    type Error = &'static str;

    fn try_from(text: String) -> Result<Self, Self::Error> {
        let is_valid = (1..=63).contains(&text.len())
            && text.starts_with(|first: char| first.is_ascii_lowercase())
            && text.bytes().all(|byte| matches!(byte, b'a'..=b'z' | b'0'..=b'9' | b'-'));
        if is_valid {
            Ok(Self(text))
        } else {
            Err("not the ID of a provider: use lowercase letters, digits and hyphens")
        }
    }
}

impl Display for ProviderId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

/// A SHA-256 digest as 64 lowercase hexadecimal digits.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "String")]
pub struct Digest(String);

impl TryFrom<String> for Digest {
    type Error = &'static str;

    fn try_from(text: String) -> Result<Self, Self::Error> {
        let is_valid = text.len() == 64 && text.bytes().all(|byte| matches!(byte, b'a'..=b'f' | b'0'..=b'9'));
        if is_valid { Ok(Self(text)) } else { Err("not a SHA-256 digest in lowercase hexadecimal digits") }
    }
}

impl From<Sha256Hash> for Digest {
    fn from(hash: Sha256Hash) -> Self {
        Self(hash.to_hex())
    }
}

impl Display for Digest {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

impl LockFile {
    /// Reads a lock file. A file that does not exist is the same as one without providers.
    pub(crate) fn read(path: &Path) -> io::Result<Self> {
        match read_small_file(path) {
            Ok(text) => Ok(serde_json::from_str(&text)?),
            Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(Self::default()),
            Err(error) => Err(error),
        }
    }

    /// Changes a lock file. Programs that do this at the same time wait for each other, and readers see the old or the new
    /// file.
    pub(crate) fn update<T>(path: &Path, change: impl FnOnce(&mut Self) -> T) -> io::Result<T> {
        let folder = path.parent().filter(|folder| !folder.as_os_str().is_empty()).unwrap_or(Path::new("."));
        // The lock is on the folder, since the file is replaced.
        let lock = File::open(folder)?;
        lock.lock()?;
        let mut file = Self::read(path)?;
        let result = change(&mut file);
        let text = serde_json::to_string_pretty(&file)? + "\n";
        replace(path, folder, text.as_bytes(), 0o644)?;
        lock.sync_all()?;
        Ok(result)
    }

    /// Adds a provider, or a platform to one with the same version and signer. Returns the new entry.
    pub(crate) fn add(&mut self, id: ProviderId, provider: LockedProvider) -> LockedProvider {
        let entry = self.providers.entry(id).or_insert_with(|| provider.clone());
        if (&entry.version, entry.protocol, &entry.signer) == (&provider.version, provider.protocol, &provider.signer) {
            entry.sha256.extend(provider.sha256);
        } else {
            *entry = provider;
        }
        entry.clone()
    }
}

/// Writes a file in such a way that it is never seen incomplete.
pub(crate) fn replace(path: &Path, folder: &Path, mut content: impl Read, mode: u32) -> io::Result<()> {
    let mut file =
        tempfile::Builder::new().prefix(".").permissions(Permissions::from_mode(mode)).tempfile_in(folder)?;
    io::copy(&mut content, &mut file)?;
    file.as_file().sync_all()?;
    file.persist(path).map(|_| ()).map_err(|error| error.error)
}

/// Reads a text file of at most 1 MiB.
pub(crate) fn read_small_file(path: &Path) -> io::Result<String> {
    if !fs::metadata(path)?.is_file() {
        return Err(io::Error::other("not a regular file"));
    }
    let mut text = String::new();
    File::open(path)?.take(MAX_SIZE + 1).read_to_string(&mut text)?;
    if text.len() as u64 > MAX_SIZE { Err(io::Error::other("larger than 1 MiB")) } else { Ok(text) }
}

/// The platform of this program as in names of container images, such as `linux/amd64`.
pub(crate) fn platform() -> String {
    let architecture = match std::env::consts::ARCH {
        "x86_64" => "amd64",
        "aarch64" => "arm64",
        other => other,
    };
    format!("{}/{architecture}", std::env::consts::OS)
}

/// Maps of serde keep the last value of a duplicate key. This rejects duplicates.
fn without_duplicates<'de, D, K, V>(deserializer: D) -> Result<BTreeMap<K, V>, D::Error>
where
    D: Deserializer<'de>,
    K: Deserialize<'de> + Ord + Display,
    V: Deserialize<'de>,
{
    struct Entries<K, V>(PhantomData<(K, V)>);

    impl<'de, K: Deserialize<'de> + Ord + Display, V: Deserialize<'de>> Visitor<'de> for Entries<K, V> {
        type Value = BTreeMap<K, V>;

        fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
            f.write_str("an object")
        }

        fn visit_map<A: MapAccess<'de>>(self, mut access: A) -> Result<Self::Value, A::Error> {
            let mut entries = BTreeMap::new();
            while let Some((key, value)) = access.next_entry::<K, V>()? {
                if entries.contains_key(&key) {
                    return Err(A::Error::custom(format_args!("duplicate key `{key}`")));
                }
                entries.insert(key, value);
            }
            Ok(entries)
        }
    }

    deserializer.deserialize_map(Entries(PhantomData))
}
