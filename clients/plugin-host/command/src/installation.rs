//! The installed providers of a project.

use counterpart_console::Failure;
use counterpart_plugin_launcher::{Launcher, TrustRoot};

use crate::host::Host;

impl Host {
    pub(crate) fn launcher(&self) -> Result<Launcher, Failure> {
        let trust_root = self.trust_root.as_deref().map_or_else(|| Ok(TrustRoot::sigstore()), TrustRoot::read)?;
        Ok(Launcher::new(self.file.with_file_name("providers.lock.json"), trust_root))
    }
}
