//! The installed providers of a project, and the progress of their downloads.

use std::path::PathBuf;
use std::sync::Arc;

use counterpart_clients::console::{Failure, Line, printable};
use counterpart_plugin_launcher::{DownloadProgress, Launcher, TrustRoot};
use parking_lot::Mutex;

use crate::host::Host;
use crate::reporter::Reporter;

/// Selects where the verified copy of a provider is made.
const COPY: &str = "COUNTERPART_PROVIDER_COPY";
const MIB: u64 = 1 << 20;

impl Host {
    pub(crate) fn lock_file(&self) -> PathBuf {
        self.file.with_file_name("providers.lock.json")
    }

    pub(crate) fn launcher(&self) -> Result<Launcher, Failure> {
        let launcher = match &self.trust_root {
            Some(path) => Launcher::new(self.lock_file(), TrustRoot::read(path)?),
            None => {
                Launcher::new(self.lock_file(), TrustRoot::sigstore()).with_locked_trust_roots()
            }
        };
        match std::env::var_os(COPY).unwrap_or_default().to_str() {
            Some("" | "memory") => Ok(launcher),
            Some("folder") => Ok(launcher.with_copies_in_folders()),
            _ => Err(Failure::usage(format!("`{COPY}` must be `memory` or `folder`"))),
        }
    }
}

/// Shows a line for each download.
pub(crate) fn download_lines(
    reporter: Arc<Reporter>,
) -> impl Fn(DownloadProgress<'_>) + Send + Sync {
    let current: Mutex<Option<Line>> = Mutex::default();
    move |progress| {
        let mut current = current.lock();
        if progress.received == 0 && !progress.is_complete {
            *current = Some(reporter.line(&printable(progress.name, 200)));
        }
        let Some(line) = &*current else { return };
        // Without a terminal each text is a line, so it changes in large steps.
        match progress.total {
            _ if progress.is_complete => {
                line.finish(&format!("downloaded {}", size(progress.received)));
            }
            Some(total) if progress.received >= total => {}
            Some(total) => {
                line.update(&format!(
                    "{}% of {}",
                    progress.received * 10 / total * 10,
                    size(total)
                ));
            }
            None => line.update(&format!("{} MiB", progress.received / (10 * MIB) * 10)),
        }
    }
}

fn size(bytes: u64) -> String {
    if bytes < MIB {
        format!("{bytes} bytes")
    } else {
        format!("{}.{} MiB", bytes / MIB, bytes % MIB * 10 / MIB)
    }
}
