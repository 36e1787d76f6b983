//! Installation, verification and start of providers.

use std::ffi::OsString;
use std::fmt::Display;
use std::fs::{self, File};
use std::io::{self, Seek};
use std::path::{Path, PathBuf};
use std::time::Duration;

use counterpart_plugin_protocol::PROTOCOL_VERSION;
use plugin::counterpart_grpc::Method;

use crate::connection::Connection;
use crate::error::{ProviderError, Reason};
use crate::lock_file::{Digest, LockFile, LockedProvider, ProviderId, Signer, platform, read_small_file, replace};
use crate::negotiation::{check_operations, check_release};
use crate::program::{Place, Program, open_installed, open_named};
use crate::start::start;
use crate::temporary::PrivateFolder;
use crate::trust::TrustRoot;

/// Default limit for the start of a provider.
const START: Duration = Duration::from_secs(30);

/// Installs and starts the providers of a lock file.
#[derive(Clone)]
pub struct Launcher {
    lock_file: PathBuf,
    trust_root: TrustRoot,
    start_limit: Duration,
}

/// A copy of an executable, signed by the required signer, and the folder for its socket.
struct Verified {
    program: Program,
    folder: PrivateFolder,
}

impl Launcher {
    /// Executables are stored in the folder `.counterpart/providers` next to the lock file.
    pub fn new(lock_file: impl Into<PathBuf>, trust_root: TrustRoot) -> Self {
        Self { lock_file: lock_file.into(), trust_root, start_limit: START }
    }

    /// Sets the time in which a provider has to start and to describe itself. The default is 30 seconds.
    #[must_use]
    pub fn with_start_limit(self, start_limit: Duration) -> Self {
        Self { start_limit, ..self }
    }

    /// Reads the lock file.
    pub fn lock_file(&self) -> Result<LockFile, ProviderError> {
        LockFile::read(&self.lock_file).map_err(|error| self.lock_file_problem(&error).into())
    }

    fn lock_file_problem(&self, error: &io::Error) -> Reason {
        Reason::LockFile { path: self.lock_file.clone(), problem: error.to_string() }
    }

    /// Returns who has signed an executable, for a person who has to decide whether to trust them.
    pub async fn signer(&self, path: &Path) -> Result<Signer, ProviderError> {
        let (launcher, source) = (self.clone(), path.to_owned());
        let signer = blocking(move || {
            let Verified { program, .. } = copy(open_named(&source), &source)?;
            let (bundle, text) = read_bundle(&source)?;
            let signer = launcher.trust_root.signer(&text, program.digest);
            signer.map_err(|problem| Reason::File { path: bundle, problem })
        });
        signer.await.map_err(|reason| about(path.display(), reason))
    }

    /// Verifies an executable, starts it to learn its ID and version, stores it, and adds it to the lock file.
    ///
    /// The bundle of `provider` is `provider.sigstore.json`. Another release of the same provider is replaced.
    pub async fn install(&self, path: &Path, signer: Signer) -> Result<(ProviderId, LockedProvider), ProviderError> {
        let failed = |reason| about(path.display(), reason);
        let (launcher, source, required) = (self.clone(), path.to_owned(), signer.clone());
        let checked = blocking(move || {
            let verified = copy(open_named(&source), &source)?;
            let bundle = launcher.verify_bundle(&source, &verified.program, required)?;
            Ok((verified, bundle))
        });
        let (Verified { program, folder }, bundle) = checked.await.map_err(failed)?;
        let connection = start(&path.to_string_lossy(), &program, folder.path(), self.start_limit).await?;
        let description = connection.description().clone();
        connection.stop().await;
        let id = ProviderId::try_from(description.provider_id).map_err(|error| failed(Reason::InvalidId(error)))?;
        let digest = [(platform(), Digest::from(program.digest))];
        let provider = LockedProvider {
            version: description.provider_version,
            protocol: PROTOCOL_VERSION,
            signer,
            sha256: digest.into(),
        };
        let launcher = self.clone();
        let installed = blocking(move || {
            launcher.store(&id, program, &bundle)?;
            let locked = LockFile::update(&launcher.lock_file, |file| file.add(id.clone(), provider));
            locked.map(|locked| (id, locked)).map_err(|error| launcher.lock_file_problem(&error))
        });
        installed.await.map_err(failed)
    }

    /// Verifies the installed executables of all providers in the lock file.
    pub async fn verify(&self) -> Result<Vec<(ProviderId, Result<(), ProviderError>)>, ProviderError> {
        let mut results = Vec::new();
        for (id, provider) in self.lock_file()?.providers {
            let verified = self.verified(id.clone(), provider).await;
            results.push((id, verified.map(|_| ())));
        }
        Ok(results)
    }

    /// Verifies and starts a provider, which must support the operations in `needed`.
    pub async fn start(&self, provider: &str, needed: &[&'static Method]) -> Result<Connection, ProviderError> {
        let failed = |reason| about(provider, reason);
        let id = ProviderId::try_from(provider.to_owned()).map_err(|problem| failed(Reason::InvalidId(problem)))?;
        let locked = self.lock_file()?.providers.remove(&id);
        let locked = locked.ok_or_else(|| failed(Reason::NotInstalled { lock_file: self.lock_file.clone() }))?;
        let Verified { program, folder } = self.verified(id, locked.clone()).await?;
        let connection = start(provider, &program, folder.path(), self.start_limit).await?;
        let description = connection.description();
        let checked =
            check_release(description, provider, &locked.version).and_then(|()| check_operations(description, needed));
        if let Err(reason) = checked {
            connection.stop().await;
            return Err(failed(reason));
        }
        tracing::info!(provider, version = locked.version, digest = %Digest::from(program.digest), "provider started");
        Ok(connection)
    }

    async fn verified(&self, id: ProviderId, provider: LockedProvider) -> Result<Verified, ProviderError> {
        let (launcher, name) = (self.clone(), id.to_string());
        blocking(move || launcher.check(&id, provider)).await.map_err(|reason| about(name, reason))
    }

    fn check(&self, id: &ProviderId, provider: LockedProvider) -> Result<Verified, Reason> {
        if provider.protocol != PROTOCOL_VERSION {
            return Err(Reason::WrongProtocol {
                offered: format!("{}.x", provider.protocol),
                required: PROTOCOL_VERSION,
            });
        }
        let platform = platform();
        let Some(required) = provider.sha256.get(&platform) else {
            return Err(Reason::WrongPlatform { offered: provider.sha256.into_keys().collect(), required: platform });
        };
        let path = self.folder(id, required).join("provider");
        let verified = copy(open_installed(&path), &path)?;
        let offered = Digest::from(verified.program.digest);
        if offered != *required {
            return Err(Reason::WrongDigest { offered, required: required.clone() });
        }
        self.verify_bundle(&path, &verified.program, provider.signer)?;
        Ok(verified)
    }

    /// Returns the text of the bundle.
    fn verify_bundle(&self, path: &Path, program: &Program, required: Signer) -> Result<String, Reason> {
        let (bundle, text) = read_bundle(path)?;
        match self.trust_root.verify(&text, program.digest, &required) {
            Ok(()) => Ok(text),
            Err(problem) => Err(Reason::Untrusted { bundle, required, problem }),
        }
    }

    /// The parts of this path contain neither separators nor `..`.
    fn folder(&self, id: &ProviderId, digest: &Digest) -> PathBuf {
        let providers = self.lock_file.with_file_name(".counterpart").join("providers");
        providers.join(id.as_str()).join(digest.to_string())
    }

    fn store(&self, id: &ProviderId, mut program: Program, bundle: &str) -> Result<(), Reason> {
        let folder = self.folder(id, &program.digest.into());
        let stored = fs::create_dir_all(&folder)
            .and_then(|()| program.file.rewind())
            .and_then(|()| replace(&folder.join("provider"), &folder, &program.file, 0o755))
            .and_then(|()| replace(&folder.join("provider.sigstore.json"), &folder, bundle.as_bytes(), 0o644));
        stored.map_err(|error| Reason::File { path: folder, problem: error.to_string() })
    }
}

fn about(provider: impl Display, reason: Reason) -> ProviderError {
    ProviderError { provider: Some(provider.to_string()), reason, log: Vec::new() }
}

/// Runs work that uses files or much computing time.
async fn blocking<T: Send + 'static>(work: impl FnOnce() -> Result<T, Reason> + Send + 'static) -> Result<T, Reason> {
    tokio::task::spawn_blocking(work).await.unwrap_or_else(|error| Err(Reason::Interrupted(error.to_string())))
}

fn copy(file: io::Result<File>, path: &Path) -> Result<Verified, Reason> {
    let failed = |error: io::Error| Reason::File { path: path.to_owned(), problem: error.to_string() };
    let file = file.map_err(failed)?;
    let folder = PrivateFolder::for_socket()?;
    Ok(Verified { program: Program::copy(&file, Place::Memory).map_err(failed)?, folder })
}

/// Reads the bundle of an executable, and returns its path too.
fn read_bundle(path: &Path) -> Result<(PathBuf, String), Reason> {
    let mut bundle = OsString::from(path);
    bundle.push(".sigstore.json");
    let bundle = PathBuf::from(bundle);
    match read_small_file(&bundle) {
        Ok(text) => Ok((bundle, text)),
        Err(error) => Err(Reason::File { path: bundle, problem: error.to_string() }),
    }
}
