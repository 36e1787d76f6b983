//! Installation of a release that a person names.
//!
//! The signature is verified first. Then the executable for this platform is started once to learn
//! its ID and version, unless the lock file knows it or it may not replace the locked one.
//! Executables for other platforms are only hashed.

mod locked;
mod offer;
mod outcome;
mod request;
mod voucher;

use std::collections::BTreeMap;
use std::ffi::OsStr;
use std::path::Path;
use std::sync::Arc;

use counterpart_plugin_protocol::PROTOCOL_VERSION;

use self::offer::Offer;
pub(crate) use self::offer::signed;
use self::outcome::compare;
pub use self::outcome::{Comparison, InstallError, Installation, Reproduction};
pub use self::request::InstallRequest;
use self::voucher::{Basis, Voucher};
use crate::error::Reason;
use crate::launcher::{Launcher, blocking};
use crate::lock::{Entry, Lock, Source};
use crate::lock_file::{Digest, ProviderId, Signer};
use crate::platform::{self, platform};
use crate::program::Program;
use crate::release::{Format, Location, Release, Wanted};

impl Launcher {
    /// Verifies a release, stores it, and adds it to the lock file. An entry is changed only if the
    /// request allows it.
    ///
    /// `accept` decides about a signer that neither the request nor the lock file names.
    pub async fn install_release(
        &self,
        request: InstallRequest,
        accept: impl FnOnce(&Signer) -> bool,
    ) -> Result<Installation, InstallError> {
        let location =
            |text: &OsStr| Location::parse(text, Path::new("")).map_err(InstallError::Request);
        let source = location(&request.source)?;
        let signature = request.signature.as_deref().map(location).transpose()?;
        let named: Result<Vec<_>, _> =
            request.platforms.iter().map(|text| platform::parse(text)).collect();
        let named = named.map_err(InstallError::Request)?;
        let lock = Lock::read(&self.lock_file)?;
        let offer = Offer::find(&self.fetcher, &source, signature).await?;
        let launcher = self.clone();
        let signed = offer.signed.clone();
        let known = lock.clone();
        let wish = request.clone();
        let mut voucher =
            blocking(move || Voucher::find(&launcher, &known, &wish, &signed)).await?;
        if let Basis::Undecided(signer) = &voucher.basis {
            if !accept(signer) {
                return Err(InstallError::UnknownSigner(signer.clone()));
            }
            voucher.basis = Basis::User;
        }
        let platforms = offer.platforms(&named)?;
        Installer { launcher: self, request, lock, offer, voucher }.run(platforms).await
    }
}

/// An installation whose signer is settled.
struct Installer<'l> {
    launcher: &'l Launcher,
    request: InstallRequest,
    /// The lock file at the beginning.
    lock: Lock,
    offer: Offer,
    voucher: Voucher,
}

/// The verified release for one platform.
struct Opened {
    release: Release,
    program: Arc<Program>,
}

struct Identity {
    id: ProviderId,
    version: String,
}

impl Installer<'_> {
    async fn run(self, mut platforms: Vec<String>) -> Result<Installation, InstallError> {
        let own = if platforms.contains(&platform()) {
            Some(self.open(&platform()).await?)
        } else {
            None
        };
        let Identity { id, version } = match &own {
            Some(own) => self.identify(own).await?,
            None => self.locked_identity()?,
        };
        let mut new = Entry {
            version,
            protocol: PROTOCOL_VERSION,
            signer: self.voucher.trust.publisher.clone(),
            trust_root: self.voucher.root_name.clone(),
            sha256: BTreeMap::new(),
            sources: BTreeMap::new(),
        };
        if let Some(own) = &own {
            self.record(&mut new, platform(), own);
            platforms.extend(self.platforms_to_renew(&id, &new));
        }
        for platform in platforms {
            if !new.sha256.contains_key(&platform) {
                let opened = self.open(&platform).await?;
                self.record(&mut new, platform, &opened);
            }
        }
        let launcher = self.launcher.clone();
        let request = self.request;
        blocking(move || commit(&launcher, &request, (id, new), own.as_ref())).await
    }

    async fn open(&self, platform: &str) -> Result<Opened, Reason> {
        let release = self.offer.release(&self.launcher.fetcher, platform).await?;
        let trust = self.voucher.trust.clone();
        let name = self.request.executable.clone();
        let place = self.launcher.fetcher.place;
        let platform = platform.to_owned();
        blocking(move || {
            let program =
                release.open(&trust, name.as_deref().map_or(Wanted::Only, Wanted::Named), place)?;
            let suits = Format::of_file(&program.file).check_platform(&platform);
            suits.map_err(|problem| release.file().location.problem(problem))?;
            Ok(Opened { release, program })
        })
        .await
    }

    async fn identify(&self, own: &Opened) -> Result<Identity, InstallError> {
        let offered = Digest::from(own.program.digest);
        let locked = self
            .lock
            .providers
            .iter()
            .find(|(_, entry)| entry.sha256.get(&platform()) == Some(&offered));
        let identity = match locked {
            Some((id, entry)) if !self.request.may_update => {
                Identity { id: id.clone(), version: entry.version.clone() }
            }
            _ => {
                self.check_may_start(offered)?;
                self.describe(own, locked.map(|(_, entry)| entry.version.as_str())).await?
            }
        };
        if let Some(named) = self.request.provider.as_ref().filter(|named| **named != identity.id) {
            let problem = format!("it contains the provider `{}`, not `{named}`", identity.id);
            return Err(own.release.file().location.problem(problem).into());
        }
        // The signer of one provider is not thereby trusted with another.
        let publisher = &self.voucher.trust.publisher;
        let is_locked_signer =
            self.lock.providers.get(&identity.id).is_some_and(|entry| entry.signer == *publisher);
        if matches!(self.voucher.basis, Basis::Lock(_)) && !is_locked_signer {
            let id = &identity.id;
            return Err(InstallError::Request(format!(
                "the lock file doesn't list {publisher} as the signer of `{id}`; if you trust \
                 this signer, specify them explicitly"
            )));
        }
        Ok(identity)
    }

    /// An unknown executable runs only if it may replace a locked one, or may be a new provider.
    fn check_may_start(&self, offered: Digest) -> Result<(), InstallError> {
        let meant = match &self.voucher.basis {
            Basis::Lock(id) => Some(id),
            Basis::User | Basis::Undecided(_) => self.request.provider.as_ref(),
        };
        match meant.and_then(|id| self.lock.providers.get_key_value(id)) {
            Some((id, entry)) if !self.request.may_update => {
                let required = entry.sha256.get(&platform()).cloned();
                Err(InstallError::OtherDigest { provider: id.clone(), offered, required })
            }
            _ => Ok(()),
        }
    }

    /// Starts the provider. A version that the lock file has for this executable stays valid,
    /// whatever its form.
    async fn describe(
        &self,
        own: &Opened,
        locked_version: Option<&str>,
    ) -> Result<Identity, InstallError> {
        let location = &own.release.file().location;
        let connection = self.launcher.run(&location.to_string(), &own.program).await?;
        let description = connection.description().clone();
        connection.stop().await;
        let id = ProviderId::try_from(description.provider_id);
        let id = id.map_err(|problem| Reason::InvalidId(problem).about(location))?;
        let version = description.provider_version;
        if locked_version != Some(&version) && semver::Version::parse(&version).is_err() {
            let problem = format!(
                "its version `{version}` is not a semantic version such as `1.4.0` or `0.1.0-dev`"
            );
            return Err(location.problem(problem).into());
        }
        Ok(Identity { id, version })
    }

    /// A file for another platform cannot tell what it is, so it joins an entry with the same
    /// signer.
    fn locked_identity(&self) -> Result<Identity, InstallError> {
        let publisher = &self.voucher.trust.publisher;
        let mut entries = self.lock.providers.iter().filter(|(id, entry)| {
            entry.signer == *publisher
                && self.request.provider.as_ref().is_none_or(|named| named == *id)
        });
        let problem = match (entries.next(), entries.next()) {
            (Some((id, entry)), None) => {
                return Ok(Identity { id: id.clone(), version: entry.version.clone() });
            }
            (Some(_), Some(_)) => {
                format!("{publisher} signs several providers; specify this one with `--provider`")
            }
            (None, _) => format!(
                "a file for another platform can only be added to a locked release, and no locked \
                 release is signed by {publisher}; install the release for {} first",
                platform()
            ),
        };
        Err(InstallError::Request(problem))
    }

    /// Another release covers the platforms of the locked one, as far as its checksum file lists
    /// them.
    fn platforms_to_renew(&self, id: &ProviderId, new: &Entry) -> Vec<String> {
        let old = self.lock.providers.get(id);
        let old = old.filter(|old| self.request.may_update || !covers(old, new));
        old.into_iter()
            .flat_map(|old| old.sha256.keys())
            .filter(|platform| self.offer.lists(platform))
            .cloned()
            .collect()
    }

    fn record(&self, entry: &mut Entry, platform: String, Opened { release, program }: &Opened) {
        if let Some(source) = source_of(release, self.launcher.folder()) {
            entry.sources.insert(platform.clone(), source);
        }
        entry.sha256.insert(platform, program.digest.into());
    }
}

/// Returns `None` for paths that are not UTF-8.
fn source_of(release: &Release, folder: &Path) -> Option<Source> {
    let checksums = match release.listed {
        Some(_) => Some(release.signed.content.location.for_lock_file(folder)?),
        None => None,
    };
    let signature = release.signed.signature.location.for_lock_file(folder)?;
    Some(Source { file: release.file().location.for_lock_file(folder)?, checksums, signature })
}

/// Decides on the lock file as it is now, which another installation may have changed.
fn commit(
    launcher: &Launcher,
    request: &InstallRequest,
    (id, new): (ProviderId, Entry),
    own: Option<&Opened>,
) -> Result<Installation, InstallError> {
    Lock::update(&launcher.lock_file, |lock| {
        let old = lock.providers.get(&id);
        let entry = match old {
            None => new,
            Some(old) if request.may_update => merge(old, new),
            Some(old) if covers(old, &new) => old.clone(),
            Some(old) => {
                return Err(InstallError::OtherRelease {
                    provider: id,
                    changes: compare(old, &merge(old, new)),
                });
            }
        };
        let changes = old.filter(|old| **old != entry).map_or_default(|old| compare(old, &entry));
        if let Some(Opened { release, program }) = own {
            launcher.store().write(&id, &program.digest.into(), release)?;
        }
        lock.providers.insert(id.clone(), entry.clone());
        Ok(Installation { id, publisher: entry.signer.clone(), provider: entry.into(), changes })
    })
}

fn is_same_release(old: &Entry, new: &Entry) -> bool {
    (&old.version, old.protocol, &old.signer) == (&new.version, new.protocol, &new.signer)
}

/// Whether `old` allows every executable of `new`.
fn covers(old: &Entry, new: &Entry) -> bool {
    is_same_release(old, new)
        && new.sha256.iter().all(|(platform, digest)| old.sha256.get(platform) == Some(digest))
}

/// Keeps the other platforms of the same release.
fn merge(old: &Entry, mut new: Entry) -> Entry {
    if is_same_release(old, &new) {
        for (platform, digest) in &old.sha256 {
            let is_kept =
                new.sha256.entry(platform.clone()).or_insert_with(|| digest.clone()) == digest;
            if let Some(source) = old.sources.get(platform).filter(|_| is_kept) {
                new.sources.entry(platform.clone()).or_insert_with(|| source.clone());
            }
        }
    }
    new
}
