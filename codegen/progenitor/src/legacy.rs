//! Earlier entry points, which keep older build scripts compiling. See `docs/upgrading.md`.

#![allow(deprecated, reason = "the items refer to each other")]

use std::path::{Path, PathBuf};
use std::{env, fs, io};

use counterpart_diagnostic::Diagnostics;
use counterpart_model::Contract;

use crate::{GenerationSettings, adapted_client};

#[doc(hidden)]
#[deprecated = "use `adapted_client`"]
pub fn client(contract: &Contract) -> (String, Diagnostics) {
    client_with(contract, &GenerationSettings::default())
}

#[doc(hidden)]
#[deprecated = "use `adapted_client`"]
pub fn client_with(contract: &Contract, settings: &GenerationSettings) -> (String, Diagnostics) {
    let client = adapted_client(contract, settings);
    (client.text, client.omitted)
}

#[doc(hidden)]
#[deprecated = "use `adapted_client`"]
#[derive(Default)]
pub struct Build {
    settings: GenerationSettings,
    folder: Option<PathBuf>,
}

#[doc(hidden)]
#[deprecated = "use `adapted_client`"]
#[derive(Debug)]
pub struct Written {
    pub path: PathBuf,
    pub omitted: Diagnostics,
}

impl Build {
    pub fn new() -> Self {
        Self::default()
    }

    #[must_use]
    pub fn settings(self, settings: GenerationSettings) -> Self {
        Self { settings, ..self }
    }

    #[must_use]
    pub fn folder(self, folder: impl AsRef<Path>) -> Self {
        Self { folder: Some(folder.as_ref().to_owned()), ..self }
    }

    /// Writes the client to a file that is named after the contract, by default in `OUT_DIR`.
    pub fn write(&self, contract: &Contract) -> io::Result<Written> {
        let Some(folder) =
            self.folder.clone().or_else(|| env::var_os("OUT_DIR").map(PathBuf::from))
        else {
            return Err(io::Error::new(
                io::ErrorKind::NotFound,
                "`OUT_DIR` is only set in build scripts; specify an output directory",
            ));
        };
        let (text, omitted) = client_with(contract, &self.settings);
        let path = folder.join(format!("{}.rs", contract.name.snake));
        fs::write(&path, text)?;
        Ok(Written { path, omitted })
    }
}
