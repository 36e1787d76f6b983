//! The launcher with its settings, and the verification and start of installed providers.

use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;

use counterpart_files::directory;
use counterpart_plugin_protocol::PROTOCOL_VERSION;
use plugin::counterpart_grpc::Method;

use crate::connection::Connection;
use crate::error::{ProviderError, Reason};
use crate::install::signed;
use crate::lock::{Entry, Lock};
use crate::lock_file::{Digest, LockFile, ProviderId, Signer};
use crate::negotiation::{check_operations, check_release};
use crate::platform::platform;
use crate::program::{Place, Program};
use crate::release::{
    DownloadLimits, DownloadProgress, Fetcher, Format, Location, ReleaseTokens, Trust, Wanted,
};
use crate::start::start;
use crate::store::Store;
use crate::trust::TrustRoot;

/// Default limit for the start of a provider.
const START: Duration = Duration::from_secs(30);

/// Installs and starts the providers of a lock file.
#[derive(Clone)]
pub struct Launcher {
    pub(crate) lock_file: PathBuf,
    pub(crate) trust_root: TrustRoot,
    uses_locked_roots: bool,
    start_limit: Duration,
    pub(crate) fetcher: Fetcher,
}

impl Launcher {
    /// Executables are stored in the folder `.counterpart/providers` next to the lock file.
    pub fn new(lock_file: impl Into<PathBuf>, trust_root: TrustRoot) -> Self {
        let fetcher = Fetcher {
            limits: DownloadLimits::default(),
            observer: None,
            place: Place::Memory,
            tokens: Arc::default(),
        };
        Self {
            lock_file: lock_file.into(),
            trust_root,
            uses_locked_roots: false,
            start_limit: START,
            fetcher,
        }
    }

    /// Sets the time in which a provider has to start and to describe itself. The default is 30
    /// seconds.
    #[must_use]
    pub fn with_start_limit(self, start_limit: Duration) -> Self {
        Self { start_limit, ..self }
    }

    /// Verifies each provider against the trust root that its entry in the lock file names, if it
    /// names one.
    #[must_use]
    pub fn with_locked_trust_roots(self) -> Self {
        Self { uses_locked_roots: true, ..self }
    }

    /// Starts providers from a private temporary folder, as on macOS, and not from memory.
    #[must_use]
    pub fn with_copies_in_folders(mut self) -> Self {
        self.fetcher.place = Place::Folder;
        self
    }

    /// Sets the limits for each download.
    #[must_use]
    pub fn with_download_limits(mut self, limits: DownloadLimits) -> Self {
        self.fetcher.limits = limits;
        self
    }

    /// Sets the tokens for downloads of private releases.
    #[must_use]
    pub fn with_release_tokens(mut self, tokens: ReleaseTokens) -> Self {
        self.fetcher.tokens = Arc::new(tokens);
        self
    }

    /// Calls `observer` at the beginning of a download, for each piece, and at its end.
    #[must_use]
    pub fn with_download_progress(
        mut self,
        observer: impl Fn(DownloadProgress<'_>) + Send + Sync + 'static,
    ) -> Self {
        self.fetcher.observer = Some(Arc::new(observer));
        self
    }

    /// Reads the lock file.
    pub fn lock_file(&self) -> Result<LockFile, ProviderError> {
        Ok(Lock::read(&self.lock_file)?.into())
    }

    /// Returns who has signed an executable, for a person who has to decide whether to trust them.
    pub async fn signer(&self, path: &Path) -> Result<Signer, ProviderError> {
        let failed = |reason: Reason| reason.about(path.display());
        let content = self.fetcher.fetch(&Location::Path(path.to_owned())).await.map_err(failed)?;
        let root = self.trust_root.clone();
        let file = signed(&self.fetcher, content).await.map_err(failed)?;
        let signer = blocking(move || {
            let signer = file
                .signature()
                .and_then(|signature| root.signer(&signature, file.content.copy.digest));
            signer.map_err(|problem| file.signature.location.problem(problem))
        });
        signer.await.map_err(failed)
    }

    /// Verifies the installed executables of all providers in the lock file.
    pub async fn verify(
        &self,
    ) -> Result<Vec<(ProviderId, Result<(), ProviderError>)>, ProviderError> {
        let mut results = Vec::new();
        for (id, entry) in Lock::read(&self.lock_file)?.providers {
            let verified = self.verified(&id, &entry).await;
            results.push((id, verified.map(|_| ())));
        }
        Ok(results)
    }

    /// Verifies and starts a provider, which must support the operations in `needed`.
    pub async fn start(
        &self,
        provider: &str,
        needed: &[&'static Method],
    ) -> Result<Connection, ProviderError> {
        let id = ProviderId::try_from(provider.to_owned());
        let id = id.map_err(|problem| Reason::InvalidId(problem).about(provider))?;
        let locked = self.entry(&id)?;
        let program = self.verified(&id, &locked).await?;
        let connection = self.run(provider, &program).await?;
        let description = connection.description();
        let checked = check_release(description, provider, &locked.version)
            .and_then(|()| check_operations(description, needed));
        if let Err(reason) = checked {
            connection.stop().await;
            return Err(reason.about(provider));
        }
        tracing::info!(provider, version = locked.version, digest = %Digest::from(program.digest), "provider started");
        Ok(connection)
    }

    /// Starts a verified copy.
    pub(crate) async fn run(
        &self,
        provider: &str,
        program: &Program,
    ) -> Result<Connection, ProviderError> {
        start(provider, program, self.start_limit).await
    }

    pub(crate) fn entry(&self, id: &ProviderId) -> Result<Entry, ProviderError> {
        let entry = Lock::read(&self.lock_file)?.providers.remove(id);
        entry.ok_or_else(|| Reason::NotInstalled { lock_file: self.lock_file.clone() }.about(id))
    }

    /// Returns a copy of the installed executable, which has the locked digest and signer.
    pub(crate) async fn verified(
        &self,
        id: &ProviderId,
        entry: &Entry,
    ) -> Result<Arc<Program>, ProviderError> {
        let launcher = self.clone();
        let provider = id.clone();
        let entry = entry.clone();
        let checked = blocking(move || launcher.check(&provider, &entry)).await;
        checked.map_err(|reason| reason.of_installed_files().about(id))
    }

    fn check(&self, id: &ProviderId, entry: &Entry) -> Result<Arc<Program>, Reason> {
        let required = locked_digest(entry)?;
        let place = self.fetcher.place;
        let file = self.store().read_file(id, &required, place)?;
        // An archive is searched for the digest, so only a bare executable can have another one.
        let offered = Digest::from(file.copy.digest);
        if !matches!(file.format(), Format::Gzip | Format::Zip) && offered != required {
            return Err(Reason::WrongDigest { offered, required });
        }
        Store::complete(file, place)?.open(&self.trust(entry)?, Wanted::Digest(&required), place)
    }

    pub(crate) fn trust(&self, entry: &Entry) -> Result<Trust, Reason> {
        let root = match entry.trust_root.as_ref().filter(|_| self.uses_locked_roots) {
            Some(path) => {
                TrustRoot::read(&self.folder().join(path)).map_err(|error| error.reason)?
            }
            None => self.trust_root.clone(),
        };
        Ok(Trust { publisher: entry.signer.clone(), root })
    }

    pub(crate) fn store(&self) -> Store {
        Store::next_to(&self.lock_file)
    }

    /// The folder at which paths in the lock file begin.
    pub(crate) fn folder(&self) -> &Path {
        directory(&self.lock_file)
    }
}

/// The digest of the executable that this host may start.
pub(crate) fn locked_digest(entry: &Entry) -> Result<Digest, Reason> {
    if entry.protocol != PROTOCOL_VERSION {
        return Err(Reason::WrongProtocol {
            offered: format!("{}.x", entry.protocol),
            required: PROTOCOL_VERSION,
        });
    }
    let digest = entry.sha256.get(&platform()).cloned();
    digest.ok_or_else(|| Reason::WrongPlatform {
        offered: entry.sha256.keys().cloned().collect(),
        required: platform(),
    })
}

/// Runs work that uses files or much computing time.
pub(crate) async fn blocking<T, E>(
    work: impl FnOnce() -> Result<T, E> + Send + 'static,
) -> Result<T, E>
where
    T: Send + 'static,
    E: From<Reason> + Send + 'static,
{
    tokio::task::spawn_blocking(work)
        .await
        .unwrap_or_else(|error| Err(Reason::Interrupted(error.to_string()).into()))
}
